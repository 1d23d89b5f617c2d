import type { components, operations } from "./contract.js";

type Schemas = components["schemas"];

/** The contract takes an amount as a string or a number. A number may have been rounded already, so here it is a string or `Also`. */
type Exact<T, Also> = unknown extends T ? T : [string | number] extends [T] ? Exclude<T, number> | Also : Members<T, Also>;
type Members<T, Also> = T extends object ? { [Name in keyof T]: Exact<T[Name], Also> } : T;

/** A schema of the contract, as it is sent: amounts are `bigint`s or decimal strings, in minor units. */
export type Sent<Name extends keyof Schemas> = Exact<Schemas[Name], bigint>;
/** A schema of the contract, as it comes: amounts are decimal strings, which `BigInt()` takes. */
export type Received<Name extends keyof Schemas> = Exact<Schemas[Name], never>;
/** The query parameters of an operation of the contract. The methods take the filters that are objects as `metadata.NAME` and `annotations.NAME`. */
export type Query<Name extends keyof operations> = Omit<NonNullable<operations[Name]["parameters"]["query"]>, "metadata" | "annotations">;
type Json<Content> = Content extends { content: { "application/json": infer Document } } ? Document : never;
type Responses<Name extends keyof operations> = operations[Name]["responses"];
/** A 202 counts only where it is the only success. Elsewhere it is an unknown outcome, or has the same type. */
type Success<All> = 200 extends keyof All ? All[200] : 201 extends keyof All ? All[201] : 202 extends keyof All ? All[202] : never;
/** The body of an operation of the contract, as it is sent. */
export type Body<Name extends keyof operations> = Exact<Json<NonNullable<operations[Name]["requestBody"]>>, bigint>;
/** What an operation of the contract returns. */
export type Result<Name extends keyof operations> = Exact<Json<Success<Responses<Name>>>, never>;

export type NewAccount = Sent<"NewAccount">;
export type NewTransfer = Sent<"NewTransfer">;
/** A transaction whose legs have an `amount` or a `share`. */
export type NewOrder = Sent<"NewTransaction">;
/** A transaction whose legs all have an `amount`. */
export type NewTransaction = Omit<NewOrder, "transfers"> & { transfers: (NewOrder["transfers"][number] & { amount: string | bigint })[] };
export type Account = Received<"Account">;
export type Transfer = Received<"Transfer">;
export type Transaction = Received<"Transaction">;
export type Problem = Received<"Problem">;
export type LedgerEvent = Received<"TypedEvent">;
export type WebhookMessage = Received<"WebhookMessage">;

/** An id under which nothing was booked, and nothing ever will be. */
export interface Cancelled {
  id: string;
  status: "cancelled";
}

/** What a write made. */
export type Written<T> = T & {
  /** The id had this outcome before: by an earlier call, or by an attempt of this one whose answer was lost. */
  replayed: boolean;
  /** Given as `after` to a call of any client, that call is ordered after this write. */
  consistencyToken: string | undefined;
};

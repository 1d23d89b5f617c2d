// The access journal and approvals store the first name that a route had. The manual uses these.
const STANDARD_NAMES: [RegExp, string][] = [
  [/^(\/v1\/ledgers\/[^/]+\/(?:transfers|transactions)\/[^/]+)\/reverse$/, "$1/refund"],
  [/^(\/v1\/ledgers\/[^/]+\/(?:transfers|transactions)\/[^/]+)\/post$/, "$1/capture"],
  [/^(\/v1\/ledgers\/[^/]+)\/four-eyes$/, "$1/approval-rules"],
  [/^(\/v1\/cluster\/changes\/[^/]+)\/undo$/, "$1/rollback"],
  [/^\/v1\/cluster\/level$/, "/v1/cluster/format-level"],
  [/^\/v1\/access\/refused-tokens$/, "/v1/access/blocked-tokens"],
];

export function standardPath(path: string): string {
  return STANDARD_NAMES.reduce((text, [old, standard]) => text.replace(old, standard), path);
}

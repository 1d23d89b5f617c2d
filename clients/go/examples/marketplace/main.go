// Marketplace runs the steps of docs/guides/marketplace.md, and prints what that tutorial checks.
package main

import (
	"context"
	"fmt"
	"log"

	"paxledger"
)

var cents = paxledger.NewAmount

func must[T any](result T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return result
}

func printBalances(ctx context.Context, market *paxledger.Ledger) {
	rows := market.IterTrialBalanceAccounts(ctx, nil)
	for rows.Next() {
		if row := rows.Value(); row.Balance.Sign() != 0 {
			fmt.Println(row.Account, row.NormalSide, row.Balance)
		}
	}
	must(rows, rows.Err())
}

// sale returns the legs of an order with a commission of 10%.
func sale(total int64) []paxledger.NewLeg {
	return []paxledger.NewLeg{
		{DebitAccount: "processor", CreditAccount: "seller:7", Amount: cents(total), Code: "sale"},
		{DebitAccount: "seller:7", CreditAccount: "commission", Amount: cents(total / 10), Code: "commission"},
	}
}

func main() {
	ctx, client := context.Background(), must(paxledger.NewClientFromEnv())
	defer client.Close()

	// 1. Create the accounts.
	must(client.CreateLedger(ctx, paxledger.CreateLedgerRequest{ID: "market"}))
	market := client.Ledger("market")
	for _, result := range must(market.OpenAccounts(ctx, []paxledger.NewAccount{
		{ID: "bank", Asset: "USD/2", NormalSide: "debit"},
		{ID: "processor", Asset: "USD/2", NormalSide: "debit"},
		{ID: "seller:7", Asset: "USD/2", Limit: "debits_must_not_exceed_credits"},
		{ID: "payouts", Asset: "USD/2", Limit: "debits_must_not_exceed_credits"},
		{ID: "commission", Asset: "USD/2"},
		{ID: "card-fees", Asset: "USD/2", NormalSide: "debit"},
	})) {
		if result.Status != "opened" && result.Status != "exists" {
			log.Fatalf("account %s: %s %s", result.ID, result.Status, result.Code)
		}
	}

	// 2. Authorise and capture an order.
	order := must(market.PostTransaction(ctx, paxledger.NewTransaction{
		ID: "order-1", Reference: "cart-1", Pending: paxledger.Ptr(true), TimeoutSeconds: paxledger.Ptr[int64](604800), Transfers: sale(10000)}))
	fmt.Println(order.Status)
	must(market.CaptureTransaction(ctx, "order-1", paxledger.TransactionCapture{ID: "shipment-1"}))
	printBalances(ctx, market)

	// 3. Refund part of the order.
	must(market.RefundTransaction(ctx, "order-1", paxledger.TransactionRefund{ID: "refund-1", Code: "refund", Amount: cents(4000)}))
	printBalances(ctx, market)
	totals := must(market.ReadTransaction(ctx, "order-1", nil)).Totals[0]
	fmt.Println(totals.Captured, totals.Refunded, totals.Refundable)

	// 4. Record the processor's settlement.
	must(market.PostTransaction(ctx, paxledger.NewTransaction{ID: "settlement-1", Transfers: []paxledger.NewLeg{
		{DebitAccount: "bank", CreditAccount: "processor", Amount: cents(5700), Code: "settlement"},
		{DebitAccount: "card-fees", CreditAccount: "processor", Amount: cents(300), Code: "card-fee"},
	}}))

	// 5. Pay the seller.
	payout := must(market.PostTransfer(ctx, paxledger.NewTransfer{
		ID: "payout-1", DebitAccount: "seller:7", CreditAccount: "payouts", Amount: cents(1000000), AmountMode: "up_to", Code: "payout"}))
	fmt.Println(payout.Status, payout.Amount)
	must(market.PostTransfer(ctx, paxledger.NewTransfer{
		ID: "payout-1:paid", DebitAccount: "payouts", CreditAccount: "bank", Amount: payout.Amount, Code: "payout"}))
	printBalances(ctx, market)

	// 6. Charge back after the payout.
	must(market.RefundTransaction(ctx, "order-1", paxledger.TransactionRefund{
		ID: "chargeback-1", Code: "chargeback", Amount: cents(2000), Force: paxledger.Ptr(true)}))
	fmt.Println(must(market.ReadAccount(ctx, "seller:7", nil)).Balances.Balance)
	must(market.PostTransaction(ctx, paxledger.NewTransaction{ID: "order-2", Transfers: sale(5000)}))

	// 7. Check the totals.
	printBalances(ctx, market)
}

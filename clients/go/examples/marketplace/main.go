// Marketplace runs docs/guides/marketplace.md from step 2, and prints what that tutorial checks. Run step 1 in a shell first.
package main

import (
	"context"
	"fmt"
	"log"
	"strings"
	"time"

	"paxledger"
)

const (
	via      = "clearing:rides"
	card     = "processor:cards"
	driver   = "driver:omar:payable"
	retained = "equity:retained"
)

var (
	cents = paxledger.NewAmount
	yes   = paxledger.Ptr(true)
)

func must[T any](result T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return result
}

// printAll prints the items of all pages on one line.
func printAll[T any](items *paxledger.Iterator[T], text func(T) string) {
	var words []string
	for items.Next() {
		words = append(words, text(items.Value()))
	}
	fmt.Println(strings.Join(must(words, items.Err()), " "))
}

func printOwed(ctx context.Context, market *paxledger.Ledger) {
	fmt.Println(must(market.ReadAccount(ctx, driver, nil)).Balances.Balance)
}

func takeRide(ctx context.Context, market *paxledger.Ledger) {
	rider := &paxledger.Customer{Pays: []string{"fare", "tip"}}
	must(market.PostTransaction(ctx, paxledger.NewTransaction{ID: "ride-1", Pending: yes, Customer: rider, Transfers: []paxledger.NewLeg{
		{Name: "fare", CreditAccount: via, Amount: cents(2200),
			Sources: []paxledger.Source{{Account: "rider:ann:promo"}, {Account: "rider:ann:cash"}, {Account: card, Unlimited: yes}}},
		{Name: "tax", DebitAccount: via, CreditAccount: "tax:vat", Share: &paxledger.Share{Of: "fare", Rate: "10/110"}},
		{Name: "booking", DebitAccount: via, CreditAccount: "revenue:booking", Share: &paxledger.Share{Of: "fare", Fixed: cents(250)}},
		{Name: "commission", DebitAccount: via, CreditAccount: "revenue:commission",
			Share: &paxledger.Share{Of: "fare", Less: []string{"tax", "booking"}, Rate: "20/100"}},
		{Name: "driver", Code: "ride", DebitAccount: via, CreditAccount: driver, Share: &paxledger.Share{Of: "fare", Rest: yes}},
		{Name: "tip", Code: "tip", DebitAccount: card, CreditAccount: driver, Amount: cents(0)},
	}}))
	ride := must(market.CaptureTransaction(ctx, "ride-1", paxledger.TransactionCapture{
		ID: "ride-1:done", Transfers: map[string]*paxledger.Amount{"fare": cents(3300), "tip": cents(400)}, OverCapture: yes}))
	var legs []string
	for _, leg := range ride.Transfers {
		legs = append(legs, fmt.Sprintf("%s=%v", leg.Name, leg.Amount))
	}
	fmt.Println(strings.Join(legs, " "))
}

func settle(ctx context.Context, market *paxledger.Ledger, id string, until *time.Time) {
	payout := must(market.PostTransfer(ctx, paxledger.NewTransfer{
		ID: id, Code: "payout", DebitAccount: driver, CreditAccount: "bank:operating", Amount: cents(1000000),
		AmountMode: "settle", Until: until, Reserve: &paxledger.Reserve{Rate: "10/100", Days: 30}, Pending: yes}))
	fmt.Println(payout.Amount, payout.Settlement.BroughtForward, payout.Settlement.Reserved)
}

func closeYear(ctx context.Context, market *paxledger.Ledger) {
	var legs []paxledger.NewLeg
	rows := market.IterTrialBalanceAccounts(ctx, nil)
	for rows.Next() {
		if row := rows.Value(); strings.HasPrefix(row.Account, "revenue:") {
			legs = append(legs, paxledger.NewLeg{DebitAccount: row.Account, CreditAccount: retained, Amount: row.Balance})
		} else if strings.HasPrefix(row.Account, "expense:") {
			legs = append(legs, paxledger.NewLeg{DebitAccount: retained, CreditAccount: row.Account, Amount: row.Balance})
		}
	}
	must(market.PostTransaction(ctx, paxledger.NewTransaction{ID: "closing-1", Code: "closing", Transfers: must(legs, rows.Err())}))
	fmt.Println(must(market.ReadIncomeStatement(ctx, nil)).Data[0].NetIncome)
}

func main() {
	ctx, client := context.Background(), must(paxledger.NewClientFromEnv())
	defer client.Close()
	market := client.Ledger("market")

	// 2. Top up a wallet.
	fmt.Println(must(market.PostTransaction(ctx, paxledger.NewTransaction{ID: "top-up-1", Transfers: []paxledger.NewLeg{
		{DebitAccount: card, CreditAccount: "rider:ann:cash", Amount: cents(1000)},
		{DebitAccount: "expense:promotions", CreditAccount: "rider:ann:promo", Amount: cents(200)},
		{DebitAccount: "expense:card-fees", CreditAccount: card, Amount: cents(59)},
	}})).Status)

	// 3. Hold and capture a ride.
	takeRide(ctx, market)

	// 4. Refund, and keep a fee.
	fare := []string{"fare"}
	refund := must(market.RefundTransaction(ctx, "ride-1", paxledger.TransactionRefund{
		ID: "refund-1", Amount: cents(605), Only: fare, Keep: []string{"booking"}}))
	printOwed(ctx, market)

	// 5. Pay the driver.
	settle(ctx, market, "payout-1", refund.CommittedAt)
	settle(ctx, market, "payout-2", must(market.VoidTransaction(ctx, "payout-1", paxledger.VoidRequest{})).CommittedAt)
	must(market.CaptureTransaction(ctx, "payout-2", paxledger.TransactionCapture{}))
	settle(ctx, market, "payout-3", must(market.RefundTransaction(ctx, "payout-2", paxledger.TransactionRefund{ID: "returned-2"})).CommittedAt)
	must(market.CaptureTransaction(ctx, "payout-3", paxledger.TransactionCapture{}))
	printAll(market.IterPostings(ctx, driver, &paxledger.ListPostingsParams{Settlement: "payout-1"}),
		func(line paxledger.StatementLine) string { return line.Amount.String() })

	// 6. Charge back after the payout.
	must(market.RefundTransaction(ctx, "ride-1", paxledger.TransactionRefund{
		ID: "refund-2", Amount: cents(330), Only: fare, PaidBy: map[string]string{"driver": "expense:goodwill"}}))
	printOwed(ctx, market)
	must(market.RefundTransaction(ctx, "ride-1", paxledger.TransactionRefund{
		ID: "chargeback-1", Code: "chargeback", Only: []string{"tip"}, Force: yes}))
	printOwed(ctx, market)
	dispute := paxledger.AnnotationsChange{Annotations: map[string]any{"dispute": "dp_114"}}
	fmt.Println(must(market.ChangeAnnotations(ctx, "ride-1", dispute)).Annotations["dispute"])

	// 7. Close the year.
	printAll(market.IterAccountTotals(ctx, driver, &paxledger.ListAccountTotalsParams{FromDate: fmt.Sprintf("%d-01-01", refund.CommittedAt.Year())}),
		func(row paxledger.CodeTotal) string { return fmt.Sprintf("%s=%v", row.Code, row.Net) })
	closeYear(ctx, market)
}

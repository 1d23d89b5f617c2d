// See README.md.
package main

import (
	"bufio"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"log"
	"math/big"
	"net/http"
	"os"
	"reflect"
	"strconv"
	"strings"
	"time"

	"paxledger"
)

var ctx = context.Background()

func must[T any](result T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return result
}

func values(ledger *paxledger.Ledger, account string, amount *paxledger.Amount) {
	payment := paxledger.NewTransfer{ID: account + "-1", DebitAccount: account + "-source", CreditAccount: account, Amount: amount,
		Metadata: map[string]any{"n": 7}}
	withoutID := payment
	withoutID.ID = ""
	_, err := ledger.PostTransfer(ctx, withoutID, paxledger.Unsure())
	fmt.Println(strings.Contains(fmt.Sprint(err), "needs the id"))
	fmt.Println(must(ledger.PostTransfer(ctx, payment, paxledger.DryRun())).DryRun)
	var info paxledger.ResponseInfo
	for i := 0; i < 2; i++ {
		transfer := must(ledger.PostTransfer(ctx, payment, paxledger.WithResponseInfo(&info)))
		fmt.Println(new(big.Int).Add(&transfer.Amount.Int, big.NewInt(1)), info.Replayed, transfer.Metadata["n"], transfer.CommittedAt.Year() > 2000)
	}
	read := must(ledger.ReadAccount(ctx, account, &paxledger.ReadAccountParams{Consistency: "local"}, paxledger.After(info.ConsistencyToken)))
	fmt.Println(new(big.Int).Sub(&read.Balances.Balance.Int, big.NewInt(1)))
	changed := must(ledger.ChangeAccount(ctx, account, paxledger.AccountChange{LowBalance: paxledger.NewAmount(5)}))
	fmt.Println(strings.Trim(string(must(json.Marshal(*changed.LowBalance))), `"`))
	fmt.Println(must(ledger.ChangeAccount(ctx, account, paxledger.AccountChange{Frozen: "debits"})).LowBalance)
	fmt.Println(must(ledger.ChangeAccount(ctx, account, paxledger.AccountChange{NullFields: []string{"low_balance"}})).LowBalance == nil)
}

func reconcile(client *paxledger.Client, ledger *paxledger.Ledger, account string) {
	file := []byte("date,text,amount,balance\n2021-03-02,Charge,-3.00,-3.00\n")
	job := must(ledger.ReconcileLedgerFile(ctx, file, &paxledger.ReconcileLedgerFileParams{Account: account}))
	must(client.WaitForReconciliation(ctx, job.ID))
	must(ledger.SetReconciliationSettings(ctx, account, paxledger.NewReconciliationSettings{Rules: []paxledger.MatchingRule{{
		Name: "charges", Line: &paxledger.LineCondition{Text: "charge", Max: paxledger.NewAmount(500)},
		Fee: &paxledger.FeeLimit{Account: "fees"},
	}}}))
	settings := must(ledger.ReadReconciliationSettings(ctx, account))
	fmt.Println(settings.Version, settings.Rules[0].Name, settings.Rules[0].Line.Max)
	job = must(ledger.ReconcileAgain(ctx, account, nil))
	fee := must(client.WaitForReconciliation(ctx, job.ID)).Result.Suggested[0].Transfer
	fmt.Println(fee.Amount, fee.CreditAccount)
	query := &paxledger.ReadAccountReconciliationParams{Strict: paxledger.Ptr(true), Through: "2021-03-03"}
	state := must(ledger.ReadAccountReconciliation(ctx, account, query))
	fmt.Println(state.ReconciliationID == job.ID, state.CoveredThrough, len(state.Findings))
}

func advice(ledger *paxledger.Ledger, account string) {
	yes, cents := paxledger.Ptr(true), paxledger.NewAmount
	capture := paxledger.HoldItem{ID: account + "-late", Capture: account + "-hold", Amount: cents(1500), Advice: yes}
	late := must(ledger.ResolveHolds(ctx, []paxledger.HoldItem{capture}))[0]
	read := must(ledger.ReadTransfer(ctx, late.ID, nil))
	fmt.Println(late.Status, read.Advice, read.Author.Caller)
	balances := must(ledger.ChangeAccount(ctx, account, paxledger.AccountChange{Overdraft: cents(100), Force: yes})).Balances
	fmt.Println(balances.OverdraftUsed, balances.OverdraftLeft)
	items := must(ledger.PostTransfers(ctx, []paxledger.NewTransfer{
		{DebitAccount: account, CreditAccount: "shop", Amount: cents(5), Force: yes},
		{DebitAccount: account, CreditAccount: "shop", Amount: cents(9000), Advice: yes},
	}))
	fmt.Println(items[0].Status, items[1].Status, items[1].Code)
}

func order(ledger *paxledger.Ledger, id string) {
	yes, cents := paxledger.Ptr(true), paxledger.NewAmount
	must(ledger.PostTransaction(ctx, paxledger.NewTransaction{ID: id, Pending: yes, Transfers: []paxledger.NewLeg{
		{Name: "sale", Sources: []paxledger.Source{{Account: id, Overdraft: yes}, {Account: "bank", Unlimited: yes}}, CreditAccount: "shop",
			Amount: cents(900)},
		{Name: "fee", DebitAccount: "shop", CreditAccount: "fees", Share: &paxledger.Share{Of: "sale", Rate: "1/3", Round: "down", Max: cents(400)}},
	}}))
	must(ledger.AdjustTransaction(ctx, id, paxledger.HoldAdjustment{Transfers: map[string]*paxledger.Amount{"sale": cents(1500)}}))
	must(ledger.CaptureTransaction(ctx, id, paxledger.TransactionCapture{}))
	must(ledger.RefundTransaction(ctx, id, paxledger.TransactionRefund{Rest: yes}))
	must(ledger.RefundTransaction(ctx, id, paxledger.TransactionRefund{Amount: cents(300), Force: yes, OverRefund: yes}))
	annotate := func(patch map[string]any, options ...paxledger.Option) (*paxledger.TransactionAnnotations, error) {
		return ledger.ChangeAnnotations(ctx, id, paxledger.AnnotationsChange{Annotations: patch}, options...)
	}
	first := paxledger.WithHeader("If-Match", `"0"`)
	must(annotate(map[string]any{"case": id, "old": "x"}, first))
	var rejected *paxledger.RejectedError
	if _, err := annotate(map[string]any{"old": "y"}, first); errors.As(err, &rejected) {
		fmt.Println(rejected.Code)
	}
	must(annotate(map[string]any{"old": nil}))
	shown := must(ledger.ReadTransaction(ctx, id, &paxledger.ReadTransactionParams{WithAnnotations: yes}))
	for _, leg := range shown.Transfers {
		fmt.Println(leg.Name, leg.Captured, leg.Refunded)
	}
	for name := range shown.Annotations {
		fmt.Println(shown.AnnotationsVersion, name)
	}
	for found := ledger.IterTransactions(ctx, &paxledger.ListTransactionsParams{Annotations: map[string]string{"case": id}}); found.Next(); {
		fmt.Println(found.Value().ID)
	}
	sheet := must(ledger.ReadBalanceSheet(ctx, &paxledger.ReadBalanceSheetParams{In: "EUR/2", Rate: []string{"USD/2:0.5"}}))
	fmt.Println(sheet.In, sheet.Rates[0].Rate)
	cart, items := id+":cart", []string{"lamp", "rug"}
	customer := &paxledger.Customer{Pays: items, Receives: []string{"coupon"}}
	must(ledger.PostTransaction(ctx, paxledger.NewTransaction{ID: cart, Customer: customer, Transfers: []paxledger.NewLeg{
		{Name: "lamp", DebitAccount: "bank", CreditAccount: "shop", Amount: cents(600)},
		{Name: "rug", DebitAccount: "bank", CreditAccount: "shop", Amount: cents(400)},
		{Name: "coupon", DebitAccount: "fees", CreditAccount: "bank", Share: &paxledger.Share{OfAll: items, Amount: cents(100)}},
	}}))
	for _, leg := range must(ledger.RefundTransaction(ctx, cart, paxledger.TransactionRefund{Only: items[1:]})).Transfers {
		fmt.Println(leg.Customer, leg.Amount)
	}
}

func read(owner any, name string, path []string) {
	method := reflect.ValueOf(owner).MethodByName(name)
	arguments := []reflect.Value{reflect.ValueOf(ctx)}
	for i := 1; i < method.Type().NumIn()-1; i++ {
		argument := reflect.New(method.Type().In(i)).Elem()
		if argument.Kind() == reflect.String {
			argument.SetString(path[i-1])
		} else if argument.Kind() == reflect.Int64 {
			argument.SetInt(must(strconv.ParseInt(path[i-1], 10, 64)))
		}
		arguments = append(arguments, argument)
	}
	var described *paxledger.APIError
	if err, _ := method.Call(arguments)[1].Interface().(error); errors.As(err, &described) {
		fmt.Println(described.Code)
	} else {
		fmt.Println(must("ok", err))
	}
}

func combine(account string, count int64) {
	config := must(paxledger.ConfigFromEnv())
	config.Combine, config.Timeout = true, 8*time.Second
	ledger, lines := must(paxledger.NewClient(config)).Ledger(""), make(chan string)
	for n := int64(1); n <= count; n++ {
		go func(n int64) {
			paid, err := ledger.PostTransfer(ctx, paxledger.NewTransfer{ID: fmt.Sprint(account, "-", n), CreditAccount: account,
				DebitAccount: map[bool]string{true: "missing", false: "bank"}[n%10 == 0], Amount: paxledger.NewAmount(n)})
			var unknown *paxledger.OutcomeUnknownError
			var described *paxledger.APIError
			switch {
			case errors.As(err, &unknown):
				lines <- fmt.Sprintln(n, "unknown")
			case errors.As(err, &described):
				lines <- fmt.Sprintln(n, described.Code)
			default:
				lines <- fmt.Sprintln(n, must(paid, err).Amount)
			}
		}(n)
	}
	for ; count > 0; count-- {
		fmt.Print(<-lines)
	}
}

func printIfStopped[T any](_ T, err error) {
	fmt.Println(map[bool]string{true: "stopped", false: "sent"}[strings.Contains(fmt.Sprint(err), "nothing was sent")])
}

func main() {
	client, arguments := must(paxledger.NewClientFromEnv()), append(os.Args[2:], "")
	ledger := client.Ledger("")
	switch os.Args[1] {
	case "batch":
		transfers := make([]paxledger.NewTransfer, must(strconv.Atoi(arguments[1])))
		for n := range transfers {
			transfers[n] = paxledger.NewTransfer{ID: fmt.Sprint(arguments[0], "-", n), DebitAccount: "bank", CreditAccount: arguments[0],
				Amount: paxledger.NewAmount(1)}
		}
		for _, item := range must(ledger.PostTransfers(ctx, transfers, paxledger.WithTimeout(must(time.ParseDuration(arguments[2]+"s"))))) {
			fmt.Println(item.Status)
		}
	case "combine":
		combine(arguments[0], must(strconv.ParseInt(arguments[1], 10, 64)))
	case "ids":
		for _, account := range os.Args[2:] {
			one := paxledger.NewTransfer{DebitAccount: account, CreditAccount: "shop", Amount: paxledger.NewAmount(1)}
			whole := paxledger.NewTransaction{Transfers: []paxledger.NewLeg{{DebitAccount: account, CreditAccount: "shop", Amount: one.Amount}}}
			fmt.Println(must(ledger.PostTransfer(ctx, one)).ID, must(ledger.PostTransaction(ctx, whole)).ID,
				must(ledger.PostTransfers(ctx, []paxledger.NewTransfer{one}))[0].ID)
		}
	case "accounts":
		accounts := ledger.IterAccounts(ctx, &paxledger.ListAccountsParams{Prefix: arguments[0], Limit: 2})
		for accounts.Next() {
			fmt.Println(accounts.Value().ID)
		}
		must(0, accounts.Err())
	case "events":
		pages := ledger.FollowEvents(ctx, &paxledger.ListEventsParams{Cursor: arguments[1], Start: "oldest"})
		for left := must(strconv.Atoi(arguments[0])); left > 0 && pages.Next(); left -= len(pages.Value().Data) {
			for _, event := range pages.Value().Data {
				fmt.Println(event.Transaction.ID)
			}
		}
		fmt.Println(must(pages, pages.Err()).Value().NextCursor)
	case "webhook":
		header := http.Header{"Webhook-Id": {arguments[1]}, "Webhook-Timestamp": {arguments[2]}, "Webhook-Signature": {arguments[3]}}
		if message, err := paxledger.VerifyWebhook(arguments[0], header, []byte(arguments[4])); errors.Is(err, paxledger.ErrInvalidWebhook) {
			fmt.Println("invalid")
		} else {
			fmt.Println(must(message, err).Data[0].Transaction.Transfers[0].Amount)
		}
	case "values":
		values(ledger, arguments[0], must(paxledger.ParseAmount(arguments[1])))
	case "reconcile":
		reconcile(client, ledger, arguments[0])
	case "order":
		order(ledger, arguments[0])
	case "advice":
		advice(ledger, arguments[0])
	case "void":
		item := must(ledger.ResolveHolds(ctx, []paxledger.HoldItem{{ID: "stop", Void: arguments[0]}}))[0]
		fmt.Println(item.Status, item.Code)
	case "metadata":
		for _, id := range os.Args[2:] {
			transfer := must(ledger.ReadTransfer(ctx, id, nil))
			fmt.Println(transfer.ID, string(must(json.Marshal(transfer.Metadata))))
		}
	case "audit":
		job := must(ledger.WaitForAudit(ctx, must(ledger.RunLedgerAudit(ctx)).ID))
		fmt.Println(must(ledger.ReadLedgerAuditReport(ctx, job.Result.Report)).Verdict)
	case "mistakes":
		config := must(paxledger.ConfigFromEnv())
		config.Strict = true
		strict := must(paxledger.NewClient(config))
		printIfStopped(ledger.CancelTransfer(ctx, ""))
		printIfStopped(strict.Ledger("").CancelTransfer(ctx, "t"))
		printIfStopped(strict.Ledger("main").RefundTransaction(ctx, "t", paxledger.TransactionRefund{Transfers: map[string]*paxledger.Amount{}}))
		printIfStopped(ledger.RefundTransaction(ctx, "t", paxledger.TransactionRefund{Only: []string{}}))
	case "print":
		config, token := must(paxledger.ConfigFromEnv()), must(client.CreateToken(ctx, paxledger.TokenRequest{}))
		for _, one := range []any{client, ledger, config, &config, token, *token} {
			fmt.Printf("%v %+v %#v\n", one, one, one)
		}
	case "preview":
		must(ledger.PreviewImport(ctx, make([]byte, must(strconv.Atoi(arguments[0]))), nil))
	case "export":
		must(0, ledger.Export(ctx, os.Stdout, &paxledger.ExportParams{Format: "csv"}))
	case "read":
		for lines := bufio.NewScanner(os.Stdin); lines.Scan(); {
			words := strings.Fields(lines.Text())
			read(map[string]any{"client": client, "ledger": ledger}[words[0]], words[1], words[2:])
		}
	}
}

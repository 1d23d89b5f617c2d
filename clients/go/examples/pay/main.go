// Pay posts a payment for each line "DEBIT CREDIT AMOUNT [ID]" of its input, and prints its id and its outcome.
//
// Usage: PAXLEDGER_ENDPOINTS=URL,... PAXLEDGER_CA=FILE PAXLEDGER_API_KEY=KEY [PAXLEDGER_LEDGER=main] pay [SECONDS FOR EACH]
package main

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"log"
	"os"
	"strings"
	"time"

	"paxledger"
)

func main() {
	log.SetFlags(0)
	config, err := paxledger.ConfigFromEnv()
	if err == nil && len(os.Args) > 1 {
		config.Timeout, err = time.ParseDuration(os.Args[1] + "s")
	}
	if err != nil {
		log.Fatal(err)
	}
	client, err := paxledger.NewClient(config)
	if err != nil {
		log.Fatal(err)
	}
	defer client.Close()
	for lines := bufio.NewScanner(os.Stdin); lines.Scan(); {
		fields := append(strings.Fields(lines.Text()), "", "", "", "")
		amount, err := paxledger.ParseAmount(fields[2])
		if err != nil {
			log.Fatal(err)
		}
		pay(client.Ledger(""), paxledger.NewTransfer{ID: fields[3], DebitAccount: fields[0], CreditAccount: fields[1], Amount: amount})
	}
}

func pay(ledger *paxledger.Ledger, payment paxledger.NewTransfer) {
	transfer, err := ledger.PostTransfer(context.Background(), payment)
	var declined *paxledger.DeclinedError
	var rejected *paxledger.RejectedError
	var unknown *paxledger.OutcomeUnknownError
	var notDone *paxledger.NotDoneError
	switch {
	case errors.As(err, &declined):
		fmt.Println(declined.ID, "refused", declined.Code)
		log.Println("declined:", err)
	case errors.As(err, &rejected):
		fmt.Println(rejected.ID, "refused", rejected.Code)
		log.Println("rejected:", err)
	case errors.As(err, &unknown):
		fmt.Println(unknown.ID, "unknown") // give the line again, with this id
		log.Println(err)
	case errors.As(err, &notDone):
		fmt.Println(notDone.ID, "not_done")
		log.Println(err)
	default:
		fmt.Println(transfer.ID, transfer.Status)
	}
}

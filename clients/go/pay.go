// Posts a payment for each line "DEBIT CREDIT AMOUNT [ID]" of its input, and prints its id and what became of it.
// No library: types that quicktype makes of the contract, and the ten rules of docs/clients.md, by their numbers.
//
// usage: PAXLEDGER_ENDPOINTS=URL,... PAXLEDGER_CA=FILE PAXLEDGER_API_KEY=KEY [PAXLEDGER_LEDGER=main] pay [SECONDS FOR EACH]
package main

import (
	"bufio"
	"bytes"
	"context"
	cryptorand "crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"fmt"
	"io"
	"log"
	"math/rand"
	"net/http"
	"net/http/httptrace"
	"os"
	"strconv"
	"strings"
	"time"
)

// An unsure call gives up after this many rejections that are not recorded.
const rejectionsMax = 3

// problemDocument has the fields of a problem document that the rules need.
type problemDocument struct {
	Code      string `json:"code"`
	Retryable bool   `json:"retryable"`
	Recorded  bool   `json:"recorded"`
}

type payer struct {
	doors  []string
	door   int // 10: the one in use
	key    string
	ledger string
	client *http.Client
}

// send makes one attempt. Without an answer, sent says whether the request may have reached the door.
func (p *payer) send(method, path string, body []byte) (answer *http.Response, text []byte, sent bool) {
	trace := &httptrace.ClientTrace{GotConn: func(httptrace.GotConnInfo) { sent = true }}
	request, err := http.NewRequestWithContext(httptrace.WithClientTrace(context.Background(), trace), method, p.doors[p.door]+path, bytes.NewReader(body))
	if err != nil {
		log.Print(err)
		return nil, nil, false
	}
	request.Header.Set("Authorization", "Bearer "+p.key) // 9
	request.Header.Set("Content-Type", "application/json")
	request.Header.Set("Request-Timeout-Ms", "2000") // 8
	if answer, err = p.client.Do(request); err == nil {
		defer answer.Body.Close()
		text, err = io.ReadAll(answer.Body)
	}
	if err != nil {
		log.Print(err)
		return nil, nil, sent
	}
	return answer, text, true
}

// isRecorded says whether the ledger stores this decline or conflict under the id, so that it holds for every attempt.
func isRecorded(response *http.Response, problem problemDocument) bool {
	replayed := response.Header.Get("Idempotent-Replayed") == "true" // older servers do not send "recorded"
	return problem.Code != "" && (problem.Recorded || replayed || problem.Code == "idempotency_conflict")
}

func (p *payer) pay(id string, body []byte, deadline time.Time) string {
	unsure := false // an attempt may have been booked
	rejections := 0
	for pause := 10 * time.Millisecond; ; {
		answer, text, sent := p.send("POST", "/v1/ledgers/"+p.ledger+"/transfers", body)
		var transfer Transfer
		var problem problemDocument
		wait := pause/2 + time.Duration(rand.Int63n(int64(pause/2))) // 8
		if answer != nil && answer.StatusCode >= 400 {
			_ = json.Unmarshal(text, &problem) // a proxy's page leaves it empty
		}
		switch {
		case answer == nil: // 4
			unsure = unsure || sent
			p.door = (p.door + 1) % len(p.doors)
		case answer.StatusCode == 202: // 5
			unsure = true
			if location := answer.Header.Get("Location"); strings.HasPrefix(location, "/") {
				p.send("GET", location, nil)
			}
		case answer.StatusCode < 300 && json.Unmarshal(text, &transfer) == nil && transfer.ID == id: // 3
			return string(transfer.Status)
		case answer.StatusCode == 429: // 6
			seconds, _ := strconv.Atoi(answer.Header.Get("Retry-After"))
			wait += time.Duration(seconds) * time.Second
		case problem.Code != "" && problem.Retryable: // 6
			p.door = (p.door + 1) % len(p.doors)
		case answer.StatusCode/100 != 4: // 4
			unsure = true
			p.door = (p.door + 1) % len(p.doors)
		case !unsure || isRecorded(answer, problem): // 7
			return "refused " + problem.Code
		default: // 7
			if rejections++; rejections == rejectionsMax {
				return "unknown"
			}
			p.door = (p.door + 1) % len(p.doors)
		}
		if time.Now().Add(wait).After(deadline) {
			break
		}
		time.Sleep(wait)
		if pause < time.Second {
			pause *= 2
		}
	}
	if unsure { // 8
		return "unknown"
	}
	return "not_done"
}

func must[T any](value T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return value
}

func main() {
	rand.Seed(time.Now().UnixNano())
	seconds := 30
	if len(os.Args) > 1 {
		seconds = must(strconv.Atoi(os.Args[1]))
	}
	authority := x509.NewCertPool()
	authority.AppendCertsFromPEM(must(os.ReadFile(os.Getenv("PAXLEDGER_CA"))))
	p := payer{
		doors:  strings.Split(os.Getenv("PAXLEDGER_ENDPOINTS"), ","),
		key:    os.Getenv("PAXLEDGER_API_KEY"),
		ledger: "main",
		client: &http.Client{
			Timeout:   3 * time.Second,
			Transport: &http.Transport{TLSClientConfig: &tls.Config{RootCAs: authority}},
			// The API never redirects, and Go would follow a proxy's redirect with a GET.
			CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
		},
	}
	if ledger, given := os.LookupEnv("PAXLEDGER_LEDGER"); given {
		p.ledger = ledger
	}
	for lines := bufio.NewScanner(os.Stdin); lines.Scan(); {
		random := make([]byte, 16)
		must(cryptorand.Read(random))
		words := append(strings.Fields(lines.Text()), fmt.Sprintf("%x", random)) // 1
		if len(words) < 4 {
			log.Fatal("each line must be DEBIT CREDIT AMOUNT [ID]")
		}
		transfer := NewTransfer{ID: &words[3], DebitAccount: words[0], CreditAccount: words[1], Amount: &Amount{String: &words[2]}} // 2
		fmt.Println(words[3], p.pay(words[3], must(json.Marshal(transfer)), time.Now().Add(time.Duration(seconds)*time.Second)))
	}
}

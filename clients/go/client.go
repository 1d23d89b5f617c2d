// Package paxledger is the client of PaxLedger, a transactional payment ledger.
//
//	client, err := paxledger.NewClientFromEnv()
//	transfer, err := client.Ledger("main").PostTransfer(ctx, paxledger.NewTransfer{
//		ID: "order-1", DebitAccount: "alice", CreditAccount: "shop", Amount: paxledger.NewAmount(1050)})
//
// A call retries under one id and fails over between data centres. It ends with its result, or with a
// *DeclinedError, *RejectedError, *OutcomeUnknownError or *NotDoneError.
package paxledger

import (
	"context"
	"net"
	"net/http"
	"os"
	"strings"
	"time"
)

// Client is a client of all data centres of one cluster. Keep one for the life of your process. It is safe for concurrent use.
type Client struct {
	config    Config
	http      *http.Transport // not an http.Client, which would follow redirects
	endpoints *endpoints
	budget    *retryBudget
	pace      *pace
	combiner  *combiner
	// background ends the probes and the discovery when the client is closed.
	background context.Context
	cancel     context.CancelFunc
}

// Ledger is one ledger of a cluster. A write without an ID gets one, which all its attempts share.
// If a payment must not double when your program crashes, choose the id yourself and store it before the call.
type Ledger struct {
	client *Client
	name   string
}

// NewClientFromEnv is NewClient with ConfigFromEnv.
func NewClientFromEnv() (*Client, error) {
	config, err := ConfigFromEnv()
	if err != nil {
		return nil, err
	}
	return NewClient(config)
}

// NewClient checks the configuration. It does not connect yet.
func NewClient(config Config) (*Client, error) {
	known, err := newEndpoints(config.Endpoints, config.DataCentre)
	if err != nil {
		return nil, err
	}
	proxy, err := parseProxy(config.Proxy)
	if err != nil {
		return nil, err
	}
	// The secrets stay in closures, which no logger can print.
	if token := config.Token; config.TokenSource == nil {
		config.TokenSource = func(context.Context) (string, error) { return token, nil }
	}
	config.Token, config.Proxy = "", ""
	for _, origin := range known.origins() { // the nodes' own addresses would bypass a gateway
		config.DisableDiscovery = config.DisableDiscovery || strings.Count(origin, "/") > 2
	}
	config.AttemptTimeout = orDefault(config.AttemptTimeout, 5*time.Second)
	config.ConnectTimeout = orDefault(config.ConnectTimeout, 2*time.Second)
	client := &Client{config: config, endpoints: known, budget: newRetryBudget(500, 50, 0.1), http: &http.Transport{
		Proxy:               http.ProxyURL(proxy),
		DialContext:         (&net.Dialer{Timeout: config.ConnectTimeout}).DialContext,
		TLSClientConfig:     config.TLS,
		TLSHandshakeTimeout: config.ConnectTimeout,
		MaxIdleConnsPerHost: 100,
		IdleConnTimeout:     20 * time.Second, // the server may close an older one
	}}
	client.pace = &pace{allowance: newRetryBudget(10, 1, 0.01)}
	client.combiner = &combiner{groups: map[string][]part{}}
	client.background, client.cancel = context.WithCancel(context.Background())
	return client, nil
}

// Ledger returns a handle for a ledger. An empty name stands for PAXLEDGER_LEDGER, or else main. With Config.Strict, its calls fail.
func (c *Client) Ledger(name string) *Ledger {
	if c.config.Strict {
		return &Ledger{c, name}
	}
	return &Ledger{c, orDefault(name, orDefault(os.Getenv("PAXLEDGER_LEDGER"), "main"))}
}

// Endpoints returns the configured endpoints and those that were discovered.
func (c *Client) Endpoints() []string { return c.endpoints.origins() }

// Close releases the connections. Calls make no further attempt.
func (c *Client) Close() {
	c.cancel()
	c.http.CloseIdleConnections()
}

// Name returns the ledger's id.
func (l *Ledger) Name() string { return l.name }

// Ptr returns a pointer to v, for optional fields.
func Ptr[T any](v T) *T { return &v }

func orDefault[T comparable](value, otherwise T) T {
	var zero T
	if value == zero {
		return otherwise
	}
	return value
}

func shorter(a, b time.Duration) time.Duration {
	if a < b {
		return a
	}
	return b
}

func longer(a, b time.Duration) time.Duration { return a + b - shorter(a, b) }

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
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"net"
	"net/http"
	"os"
	"strings"
	"time"
)

// Config describes a cluster and how to reach it. Only Endpoints is required.
type Config struct {
	// Endpoints are URLs such as https://db1.example:7101, the nearest first.
	Endpoints []string
	// Token is an API key or a JWT.
	Token string
	// TokenSource replaces Token for tokens that expire. It is called before each attempt.
	TokenSource func(context.Context) (string, error)
	// TLS has the CA to trust and a client certificate. By default, the system's CAs are trusted.
	TLS *tls.Config
	// DataCentre names the data centre whose nodes are used while they work.
	DataCentre string
	// DisableDiscovery ignores the endpoints that the cluster lists. Set it behind a load balancer.
	DisableDiscovery bool
	// Timeout limits a call with all its attempts, unless its context ends sooner. The default is 30 s.
	Timeout time.Duration
	// AttemptTimeout limits one attempt. The default is 5 s.
	AttemptTimeout time.Duration
	// ConnectTimeout limits opening a connection. The default is 2 s.
	ConnectTimeout time.Duration
}

// Client is a client of all data centres of one cluster. Keep one for the life of your process. It is safe for concurrent use.
type Client struct {
	config    Config
	http      *http.Transport // not an http.Client, which would follow redirects
	endpoints *endpoints
	budget    *retryBudget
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

// ConfigFromEnv reads PAXLEDGER_ENDPOINTS, PAXLEDGER_CA, and PAXLEDGER_API_KEY or PAXLEDGER_API_KEY_FILE.
func ConfigFromEnv() (Config, error) {
	config := Config{Endpoints: strings.Split(os.Getenv("PAXLEDGER_ENDPOINTS"), ","), Token: strings.TrimSpace(os.Getenv("PAXLEDGER_API_KEY"))}
	if config.Endpoints[0] == "" {
		return config, errors.New("paxledger: PAXLEDGER_ENDPOINTS is not set; set it to the cluster's URLs, separated by commas")
	}
	if file := os.Getenv("PAXLEDGER_API_KEY_FILE"); config.Token == "" && file != "" {
		key, err := os.ReadFile(file)
		if err != nil {
			return config, fmt.Errorf("paxledger: PAXLEDGER_API_KEY_FILE: %w", err)
		}
		config.Token = strings.TrimSpace(string(key))
	}
	if file := os.Getenv("PAXLEDGER_CA"); file != "" {
		pem, err := os.ReadFile(file)
		if err != nil {
			return config, fmt.Errorf("paxledger: PAXLEDGER_CA: %w", err)
		}
		config.TLS = &tls.Config{RootCAs: x509.NewCertPool(), MinVersion: tls.VersionTLS12}
		if !config.TLS.RootCAs.AppendCertsFromPEM(pem) {
			return config, fmt.Errorf("paxledger: PAXLEDGER_CA: %s has no certificate in PEM format", file)
		}
	}
	return config, nil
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
	config.Timeout = orDefault(config.Timeout, 30*time.Second)
	config.AttemptTimeout = orDefault(config.AttemptTimeout, 5*time.Second)
	config.ConnectTimeout = orDefault(config.ConnectTimeout, 2*time.Second)
	client := &Client{config: config, endpoints: known, budget: newRetryBudget(), http: &http.Transport{
		DialContext:         (&net.Dialer{Timeout: config.ConnectTimeout}).DialContext,
		TLSClientConfig:     config.TLS,
		TLSHandshakeTimeout: config.ConnectTimeout,
		MaxIdleConnsPerHost: 100,
		IdleConnTimeout:     20 * time.Second, // the server may close an older one
	}}
	client.background, client.cancel = context.WithCancel(context.Background())
	return client, nil
}

// Ledger returns a handle for a ledger. An empty name stands for PAXLEDGER_LEDGER, or else main.
func (c *Client) Ledger(name string) *Ledger {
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

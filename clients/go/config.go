package paxledger

import (
	"bytes"
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"net/url"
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
	// Timeout limits a call with all its attempts, unless its context ends sooner.
	// The default is 30 s, plus 1 s for each 64 KiB of the request body.
	Timeout time.Duration
	// AttemptTimeout limits one attempt. The default is 5 s. An attempt gets 1 s more for each 64 KiB of the request body.
	AttemptTimeout time.Duration
	// ConnectTimeout limits opening a connection. The default is 2 s.
	ConnectTimeout time.Duration
	// Proxy is a forward proxy, as http://USER:PASSWORD@HOST:PORT.
	Proxy string
	// Strict makes a call fail if its ledger's name is empty, or if a capture or refund has an empty map of Transfers.
	Strict bool
	// Combine lets payments that are ready at the same moment share an HTTP request. Each keeps its own result.
	Combine bool
	// DisableHedging keeps a call at its endpoint, even if that is late or silent, until the attempt times out.
	DisableHedging bool
}

// ConfigFromEnv reads PAXLEDGER_ENDPOINTS, PAXLEDGER_CA, PAXLEDGER_PROXY, and PAXLEDGER_API_KEY or PAXLEDGER_API_KEY_FILE.
func ConfigFromEnv() (Config, error) {
	config := Config{Endpoints: strings.Split(os.Getenv("PAXLEDGER_ENDPOINTS"), ","), Token: strings.TrimSpace(os.Getenv("PAXLEDGER_API_KEY"))}
	config.Proxy = os.Getenv("PAXLEDGER_PROXY")
	if config.Endpoints[0] == "" {
		return config, errors.New("paxledger: PAXLEDGER_ENDPOINTS is not set; set it to the cluster's URLs, separated by commas")
	}
	if file := os.Getenv("PAXLEDGER_API_KEY_FILE"); config.Token == "" && file != "" {
		key, err := readASCII(file)
		if err != nil {
			return config, fmt.Errorf("paxledger: PAXLEDGER_API_KEY_FILE: %w", err)
		}
		config.Token = strings.TrimSpace(string(key))
	}
	if file := os.Getenv("PAXLEDGER_CA"); file != "" {
		pem, err := readASCII(file)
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

// readASCII also reads UTF-16, with or without a byte order mark, because keys and PEM are ASCII.
func readASCII(file string) ([]byte, error) {
	content, err := os.ReadFile(file)
	for _, mark := range []string{"\xef\xbb\xbf", "\xff\xfe", "\xfe\xff"} {
		content = bytes.TrimPrefix(content, []byte(mark))
	}
	return bytes.ReplaceAll(content, []byte{0}, nil), err
}

// Format leaves out the token, the private key and the proxy's password.
func (c Config) Format(to fmt.State, _ rune) {
	fmt.Fprintf(to, "paxledger.Config{Endpoints: %q, DataCentre: %q, Strict: %t, ...}", c.Endpoints, c.DataCentre, c.Strict)
}

func parseProxy(text string) (*url.URL, error) {
	if text == "" {
		return nil, nil
	}
	proxy, err := url.Parse(text)
	if err != nil || proxy.Scheme != "http" || proxy.Host == "" { // the URL is not repeated, because it may have a password
		return nil, errors.New("paxledger: the proxy must be http://HOST:PORT or http://USER:PASSWORD@HOST:PORT")
	}
	return proxy, nil
}

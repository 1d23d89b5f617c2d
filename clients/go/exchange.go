package paxledger

import (
	"bytes"
	"context"
	"crypto/x509"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptrace"
	"strings"
	"sync/atomic"
	"time"
)

// exchange is one HTTP request.
type exchange struct {
	method, target string
	header         http.Header
	content        []byte
	timeout        time.Duration // for the whole response; with a sink, for each piece
	sink           io.Writer     // takes the body of a 200
}

type reply struct {
	status  int
	header  http.Header
	content []byte
}

func (r *reply) isHTML() bool {
	return strings.Contains(strings.ToLower(r.header.Get("Content-Type")), "html")
}

// isFromNode is for a successful response that is not JSON. A node adds the header to every response.
func (r *reply) isFromNode() bool {
	return r.status == http.StatusOK && r.header.Get("Request-Id") != ""
}

// silence says why no whole response came.
type silence struct {
	error
	sent       bool // the request may have reached the server
	hasWritten bool // to the sink, so that it cannot be repeated
}

// send makes the exchange, and notes what the response says about the endpoint.
func (c *Client) send(ctx context.Context, to *endpoint, x exchange) (*reply, *silence) {
	header := http.Header{"User-Agent": {"paxledger-go/" + Version}}
	token, err := c.config.TokenSource(ctx)
	if err != nil {
		return nil, &silence{error: fmt.Errorf("no token: %w", err)}
	}
	token = strings.TrimSpace(strings.TrimPrefix(token, "\ufeff"))
	if token != "" {
		if !printable.MatchString(token) {
			return nil, &silence{error: errors.New("the token has a character that a header cannot have")}
		}
		header.Set("Authorization", "Bearer "+token)
	}
	c.endpoints.locked(func() {
		if c.endpoints.booksID != "" {
			header.Set("Books-Id", c.endpoints.booksID)
		}
	})
	for name, values := range x.header {
		header[name] = values
	}
	x.header = header
	got, silent := c.combinedTrip(ctx, to.origin, x)
	c.endpoints.locked(func() {
		to.badCertificate = silent != nil && !silent.sent && isBadCertificate(silent.error)
		switch {
		case silent != nil && ctx.Err() == nil, got != nil && got.header.Get("Door-Closing") == "true":
			to.failed()
		case got != nil && got.status < 300 && !got.isHTML():
			to.failures, to.isProbing = 0, false
		}
		if got != nil {
			to.heardAt = time.Now()
		}
		// These two are never shed, so they do not show the cutoff.
		if got != nil && x.target != "/readyz" && x.target != "/v1/endpoints" {
			to.noteCutoff(got.header.Get("Admission-Level"))
		}
	})
	if got != nil && !c.config.DisableDiscovery && c.endpoints.takeDiscovery(got.header.Get("Doors-Version")) {
		go c.discover(to)
	}
	return got, silent
}

func isBadCertificate(err error) bool {
	return errors.As(err, &x509.UnknownAuthorityError{}) || errors.As(err, &x509.HostnameError{}) || errors.As(err, &x509.CertificateInvalidError{})
}

func (c *Client) roundTrip(parent context.Context, origin string, x exchange) (*reply, *silence) {
	ctx, cancel := context.WithCancel(parent)
	defer cancel()
	timer := time.AfterFunc(x.timeout, cancel)
	defer timer.Stop()
	var connected atomic.Bool
	fail := func(err error, hasWritten bool) (*reply, *silence) {
		if ctx.Err() != nil && parent.Err() == nil {
			err = errors.New("no response in time")
		}
		return nil, &silence{fmt.Errorf("%s: %w", origin, err), connected.Load(), hasWritten}
	}
	trace := &httptrace.ClientTrace{GotConn: func(httptrace.GotConnInfo) { connected.Store(true) }}
	outgoing, err := http.NewRequestWithContext(httptrace.WithClientTrace(ctx, trace), x.method, origin+x.target, bytes.NewReader(x.content))
	if err != nil {
		return fail(err, false)
	}
	// With GetBody, net/http would repeat a request that has an Idempotency-Key, and hide the first attempt from us.
	outgoing.Header, outgoing.GetBody = x.header, nil
	incoming, err := c.http.RoundTrip(outgoing)
	if err != nil {
		return fail(err, false)
	}
	defer incoming.Body.Close()
	got := &reply{status: incoming.StatusCode, header: incoming.Header}
	streams := x.sink != nil && got.isFromNode() && !got.isHTML()
	if streams {
		_, err = io.Copy(progressWriter{x.sink, timer, x.timeout}, incoming.Body)
	} else {
		got.content, err = io.ReadAll(incoming.Body)
	}
	if err != nil {
		return fail(err, streams)
	}
	return got, nil
}

// progressWriter restarts a timer with each piece.
type progressWriter struct {
	to      io.Writer
	timer   *time.Timer
	timeout time.Duration
}

func (w progressWriter) Write(piece []byte) (int, error) {
	w.timer.Stop()
	defer w.timer.Reset(w.timeout)
	return w.to.Write(piece)
}

func (c *Client) probe(to *endpoint) {
	c.send(c.background, to, exchange{method: http.MethodGet, target: "/readyz", timeout: grace})
	c.endpoints.locked(func() {
		if to.isProbing {
			to.failed()
		}
	})
}

func (c *Client) discover(at *endpoint) {
	got, _ := c.send(c.background, at, exchange{method: http.MethodGet, target: "/v1/endpoints", timeout: 5 * time.Second})
	var list EndpointList
	switch {
	case got == nil || got.status >= 500:
		c.endpoints.endDiscovery(nil, 500*time.Millisecond)
	case got.status == http.StatusOK && unmarshal(got.content, &list) == nil:
		c.endpoints.endDiscovery(&list, 500*time.Millisecond)
	default:
		c.endpoints.endDiscovery(nil, 30*time.Second)
	}
}

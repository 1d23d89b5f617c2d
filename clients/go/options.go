package paxledger

import (
	"net/http"
	"time"
)

// Option changes one call.
type Option func(*callOptions)

type callOptions struct {
	timeout time.Duration
	unsure  bool
	dryRun  bool
	key     string
	header  http.Header
	info    *ResponseInfo
}

func optionsOf(options []Option) callOptions {
	all := callOptions{header: http.Header{}}
	for _, option := range options {
		option(&all)
	}
	return all
}

// ResponseInfo is what the status and the headers of a response say.
type ResponseInfo struct {
	Status int
	// Replayed says that the id had this outcome before: from an earlier call, or from an attempt whose response was lost.
	Replayed bool
	// ConsistencyToken can be given to After.
	ConsistencyToken string
	ETag             string
	RequestID        string
}

// Unsure marks a write that you send again after an unknown outcome. The call then ends with a recorded outcome, or is unknown again.
func Unsure() Option { return func(o *callOptions) { o.unsure = true } }

// DryRun shows what a write would do, and changes nothing. The server rejects it for a batch, and outside a ledger.
func DryRun() Option { return func(o *callOptions) { o.dryRun = true } }

// After orders the call after the one that returned this consistency token.
func After(token string) Option { return WithHeader("Consistency-Token", token) }

// WithTimeout replaces Config.Timeout.
func WithTimeout(timeout time.Duration) Option { return func(o *callOptions) { o.timeout = timeout } }

// WithIdempotencyKey is for a route whose body has no ID. By default, each call gets a new key.
func WithIdempotencyKey(key string) Option { return func(o *callOptions) { o.key = key } }

// WithHeader adds a header such as If-Match, traceparent or Sandbox-Outcome to every attempt.
func WithHeader(name, value string) Option { return func(o *callOptions) { o.header.Set(name, value) } }

// WithResponseInfo fills in info when the call succeeds.
func WithResponseInfo(info *ResponseInfo) Option { return func(o *callOptions) { o.info = info } }

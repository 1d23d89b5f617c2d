package paxledger

import (
	"bufio"
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"regexp"
	"runtime"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"time"
)

const (
	partsMax     = 64
	partBytesMax = 8 << 10
)

var combinable = regexp.MustCompile(`^/v1/ledgers/[^/?]+/(transfers|transactions)$`)

// The other headers go on the combined request, so calls are combined only if they agree on them.
var partHeaders = []string{"Consistency-Token", "Content-Type", "Idempotency-Key", "Request-Id", "Request-Timeout-Ms", "Sandbox-Outcome",
	"Traceparent", "Tracestate"}

// combiner lets concurrent payments share an HTTP request (docs/reference/combined-requests.md). Retries stay with each call.
type combiner struct {
	sync.Mutex
	groups      map[string][]part
	unsupported atomic.Bool
}

type part struct {
	encoded []byte
	timeout time.Duration
	outcome chan partOutcome
}

// partOutcome is empty if the caller must send its request alone.
type partOutcome struct {
	got    *reply
	silent *silence
}

// end delivers the first outcome. Nobody reads a second one.
func (p part) end(outcome partOutcome) {
	select {
	case p.outcome <- outcome:
	default:
	}
}

// combinedTrip is roundTrip, in a combined request if other calls are ready at the same moment.
func (c *Client) combinedTrip(ctx context.Context, origin string, x exchange) (*reply, *silence) {
	if !c.config.Combine || c.combiner.unsupported.Load() || x.method != http.MethodPost || len(x.content) > partBytesMax ||
		!combinable.MatchString(x.target) {
		return c.roundTrip(ctx, origin, x)
	}
	outer := exchange{method: x.method, target: x.target, header: x.header.Clone()}
	head := fmt.Appendf(nil, "POST %s HTTP/1.1\r\nHost: part\r\nContent-Length: %d\r\n", x.target, len(x.content))
	for _, name := range partHeaders {
		for _, value := range x.header[name] {
			if !printable.MatchString(value) {
				return c.roundTrip(ctx, origin, x)
			}
			head = fmt.Appendf(head, "%s: %s\r\n", name, value)
		}
		delete(outer.header, name)
	}
	outer.header.Set("Content-Type", "application/http")
	own := part{fmt.Appendf(head, "\r\n%s", x.content), x.timeout, make(chan partOutcome, 1)}
	c.join(origin, outer, own)
	waiting, cancel := context.WithTimeout(ctx, x.timeout)
	defer cancel()
	select {
	case outcome := <-own.outcome:
		if outcome == (partOutcome{}) {
			return c.roundTrip(ctx, origin, x)
		}
		return outcome.got, outcome.silent
	case <-waiting.Done():
		return nil, &silence{error: fmt.Errorf("%s: no response in time", origin), sent: true}
	}
}

// join adds the part to its group. The first caller lets the goroutines that are ready run, and then sends the group.
func (c *Client) join(origin string, outer exchange, own part) {
	key := fmt.Sprintf("%s%s%q", origin, outer.target, outer.header)
	c.combiner.Lock()
	c.combiner.groups[key] = append(c.combiner.groups[key], own)
	isFirst := len(c.combiner.groups[key]) == 1
	c.combiner.Unlock()
	if !isFirst {
		return
	}
	runtime.Gosched()
	c.combiner.Lock()
	parts := c.combiner.groups[key]
	delete(c.combiner.groups, key)
	c.combiner.Unlock()
	for ; len(parts) > partsMax; parts = parts[partsMax:] {
		go c.sendParts(origin, outer, parts[:partsMax])
	}
	if len(parts) == 1 {
		parts[0].end(partOutcome{})
		return
	}
	go c.sendParts(origin, outer, parts)
}

func (c *Client) sendParts(origin string, outer exchange, parts []part) {
	for _, one := range parts {
		outer.content, outer.timeout = append(outer.content, one.encoded...), longer(outer.timeout, one.timeout)
	}
	responses, sink := io.Pipe()
	outer.sink = sink
	ended := make(chan partOutcome, 1)
	go func() {
		got, silent := c.roundTrip(context.Background(), origin, outer)
		sink.Close()
		ended <- partOutcome{got, silent}
	}()
	readParts(responses, parts)
	responses.Close()
	outcome := <-ended
	switch {
	case outcome.silent != nil:
		outcome.silent.hasWritten = false
	case rejectsCombining(outcome.got):
		c.combiner.unsupported.Store(true)
		outcome = partOutcome{}
	case outcome.got.status < 300:
		readParts(bytes.NewReader(outcome.got.content), parts) // not empty if a proxy dropped Request-Id
		outcome = partOutcome{silent: &silence{error: errors.New("the combined response has no part for this call"), sent: true}}
	}
	for _, one := range parts {
		one.end(outcome)
	}
}

// rejectsCombining reports whether an older server, a proxy or a firewall rejected the combined request, and so processed no part.
func rejectsCombining(got *reply) bool {
	if got.status/100 != 4 {
		return false
	}
	var problem struct{ Type string }
	isFromAPI := unmarshal(got.content, &problem) == nil && strings.HasPrefix(problem.Type, "urn:paxledger:problem:")
	return got.status == http.StatusRequestEntityTooLarge || got.status == http.StatusUnsupportedMediaType || !isFromAPI
}

// readParts ends each part as soon as its response is complete.
func readParts(responses io.Reader, parts []part) {
	for buffered := bufio.NewReader(responses); ; {
		response, err := http.ReadResponse(buffered, nil)
		if err != nil {
			return
		}
		content, err := io.ReadAll(response.Body)
		if number, bad := strconv.Atoi(response.Header.Get("Part")); err == nil && bad == nil && number >= 0 && number < len(parts) {
			parts[number].end(partOutcome{got: &reply{response.StatusCode, response.Header, content}})
		}
	}
}

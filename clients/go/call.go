package paxledger

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"math/rand"
	"net/http"
	"strconv"
	"strings"
	"time"
)

const (
	defaultTimeout = 30 * time.Second
	uploadRate     = 64 << 10 // bytes per second: the slowest upload that a node accepts
	pauseMin       = 10 * time.Millisecond
	pauseMax       = time.Second
	attemptMin     = 50 * time.Millisecond
	attemptMax     = time.Minute // of Request-Timeout-Ms
	grace          = time.Second // after the server's own deadline
	pieceTimeout   = time.Minute // of an export
	faultsMax      = 3           // after so many, it is not a node that stops, but a fault that lasts
	rejectionsMax  = 3           // at least 2: an older server shows that a decline is stored only by replaying it
	shedPause      = 100 * time.Millisecond
	probeShare     = 0.01 // of the requests above a cutoff are sent anyway
)

// call takes a request through its attempts, by the rules of docs/guides/clients.md.
type call struct {
	client  *Client
	request *request
	*encoded
	decode   func([]byte) error // takes the body of a successful response
	deadline time.Time
	rank     int
	tried    map[*endpoint]bool
	stayAt   *endpoint
	// encoded.unsure says that an attempt may have had an effect. From then on, only a recorded outcome ends a write.
	faults, rejections int
	last               error
}

// retry is what an attempt ends with if the call goes on.
type retry struct{ leastPause time.Duration }

func (retry) Error() string { return "retry" }

func newCall(ctx context.Context, c *Client, r *request, decode func([]byte) error) (*call, error) {
	e, err := r.encode(c.config.Strict)
	k := &call{client: c, request: r, encoded: e, decode: decode, tried: map[*endpoint]bool{}, last: errors.New("no attempt was made")}
	if err != nil {
		k.last = err
		return nil, k.givenUp(ctx)
	}
	k.rank = rankOf(r.route.priority, e.id)
	timeout := orDefault(e.timeout, orDefault(c.config.Timeout, defaultTimeout+uploadTime(e.content)))
	k.deadline = time.Now().Add(timeout + r.waits)
	if deadline, ok := ctx.Deadline(); ok && deadline.Before(k.deadline) {
		k.deadline = deadline
	}
	return k, nil
}

func uploadTime(content []byte) time.Duration {
	return time.Duration(len(content)/uploadRate) * time.Second
}

func (c *Client) run(ctx context.Context, r *request, decode func([]byte) error) error {
	k, err := newCall(ctx, c, r, decode)
	if err != nil {
		return err
	}
	return k.run(ctx)
}

func callForValue[T any](ctx context.Context, c *Client, r request) (T, error) {
	var result T
	err := c.run(ctx, &r, func(content []byte) (err error) {
		var fresh T
		switch raw := any(&fresh).(type) {
		case *string:
			*raw = string(content)
		case *[]byte:
			*raw = content
		default:
			err = unmarshal(content, raw)
		}
		if err == nil {
			result = fresh
		}
		return err
	})
	return result, err
}

func callForStruct[T any](ctx context.Context, c *Client, r request) (*T, error) {
	return callForValue[*T](ctx, c, r)
}

func (c *Client) download(ctx context.Context, r request) error {
	return c.run(ctx, &r, func([]byte) error { return nil })
}

func (k *call) run(ctx context.Context) error {
	for attempts := 1; ; attempts++ {
		to := k.admittingEndpoint(ctx)
		if to == nil {
			return k.givenUp(ctx)
		}
		var err error
		switch one := k.race(ctx, to); {
		case one.silent != nil:
			err = k.afterSilence(ctx, one.silent)
		case one.got.status >= 200 && one.got.status < 300:
			err = k.afterSuccess(ctx, one.at, one.got)
		default:
			err = k.afterError(ctx, one.at, one.got)
		}
		again, goesOn := err.(retry)
		if !goesOn {
			return err
		}
		if !k.pause(ctx, attempts, again.leastPause) {
			return k.givenUp(ctx)
		}
	}
}

func (k *call) writes() bool { return k.request.route.writes && !k.dryRun }

func (k *call) canRepeat() bool { return k.request.route.identity != identityNone || !k.writes() }

func (k *call) givenUp(ctx context.Context) error {
	last := k.last
	if ctx.Err() != nil {
		last = contextEnded{ctx.Err(), last}
	} else if deadline, ok := ctx.Deadline(); ok && deadline.Equal(k.deadline) && time.Until(deadline) <= pauseMax {
		last = contextEnded{context.DeadlineExceeded, last} // too little of its time is left for another attempt
	}
	if k.writes() && k.unsure {
		return &OutcomeUnknownError{k.id, last}
	}
	return &NotDoneError{k.id, last}
}

// jittered returns between half and all of the duration. The clock is mixed in, because Go 1.19 seeds every process alike.
func jittered(d time.Duration) time.Duration {
	return d/2 + time.Duration((rand.Uint64()^uint64(time.Now().UnixNano()))%uint64(d/2))
}

func sleep(ctx context.Context, d time.Duration) bool {
	timer := time.NewTimer(d)
	defer timer.Stop()
	select {
	case <-timer.C:
		return true
	case <-ctx.Done():
		return false
	}
}

// pause waits before a retry, longer after each attempt. It returns false if there is no time for one.
func (k *call) pause(ctx context.Context, attempts int, least time.Duration) bool {
	backoff := pauseMin
	for i := 1; i < attempts && backoff < pauseMax; i++ {
		backoff *= 2
	}
	pause, left := least+jittered(shorter(backoff, pauseMax)), time.Until(k.deadline)
	if pause >= left {
		return false
	}
	wait, ok := k.client.budget.take(left)
	return ok && sleep(ctx, longer(pause, wait))
}

// admittingEndpoint waits while the endpoint's Admission-Level says that it would reject the request.
func (k *call) admittingEndpoint(ctx context.Context) *endpoint {
	known, probes := k.client.endpoints, rand.Float64() < probeShare
	for ctx.Err() == nil {
		if k.client.background.Err() != nil {
			k.last = errors.New("the client is closed")
			break
		}
		for _, failed := range known.takeProbes() {
			go k.client.probe(failed)
		}
		to, sheds := k.stayAt, false
		if to == nil {
			to = known.choose(k.tried, k.rank)
		}
		known.locked(func() { sheds = to.sheds(k.rank) })
		if probes || !sheds {
			k.stayAt, k.tried[to] = nil, true
			return to
		}
		k.last = fmt.Errorf("%s is overloaded and is shedding load", to.origin)
		if time.Until(k.deadline) <= shedPause {
			break
		}
		sleep(ctx, jittered(shedPause))
	}
	return nil
}

func (k *call) attempt(ctx context.Context, to *endpoint, method, target string) (*reply, *silence) {
	r := k.request
	limit := shorter(k.client.config.AttemptTimeout, attemptMax)
	if method != http.MethodGet {
		limit += uploadTime(k.content)
	}
	within := longer(shorter(limit, time.Until(k.deadline)-r.waits), attemptMin)
	x := exchange{method: method, target: target, header: k.header.Clone(), timeout: within + r.waits + grace, sink: r.sink}
	if x.header.Get("Request-Timeout-Ms") == "" {
		x.header.Set("Request-Timeout-Ms", strconv.FormatInt(shorter(within, attemptMax).Milliseconds(), 10))
	}
	if r.sink != nil {
		x.timeout = pieceTimeout
	}
	switch {
	case method == http.MethodGet:
		x.header.Del("Idempotency-Key")
	case r.body != nil:
		x.content = k.content
		x.header.Set("Content-Type", "application/json")
	case k.content != nil:
		x.content = k.content
		x.header.Set("Content-Type", "application/octet-stream")
	}
	got, silent := k.client.send(ctx, to, x)
	if got != nil {
		k.client.budget.onResponse()
	}
	return got, silent
}

func (k *call) afterSilence(ctx context.Context, silent *silence) error {
	k.last, k.unsure = silent.error, k.unsure || silent.sent
	if silent.hasWritten {
		k.last = fmt.Errorf("the export is incomplete: %w", silent.error)
	}
	if silent.hasWritten || (silent.sent && !k.canRepeat()) || k.client.endpoints.every(func(one *endpoint) bool { return one.badCertificate }) {
		return k.givenUp(ctx)
	}
	return retry{}
}

func (k *call) afterSuccess(ctx context.Context, from *endpoint, got *reply) error {
	route := k.request.route
	var members map[string]json.RawMessage
	fits := got.isFromNode() && !(got.isHTML() && strings.HasPrefix(route.path, "/v1/"))
	if route.shape != shapeAny {
		fits = json.Unmarshal(got.content, &members) == nil && members != nil
	}
	var named string
	if json.Unmarshal([]byte(orDefault(string(members["id"]), string(members["account"]))), &named) == nil && isOtherID(named, k.about) {
		return k.afterForeign(ctx, from, got, "about another id")
	}
	fits = fits && (route.shape != shapeResource || strings.HasPrefix(string(members["id"]), `"`))
	fits = fits && (route.shape != shapeList || strings.HasPrefix(string(members["data"]), "["))
	inDoubt := k.writes() && (string(members["status"]) == `"in_doubt"` || (got.status == http.StatusAccepted && !route.accepts202))
	if fits && !inDoubt && k.decode(got.content) == nil {
		if header := got.header; k.info != nil {
			*k.info = ResponseInfo{got.status, header.Get("Idempotent-Replayed") == "true", header.Get("Consistency-Token"), header.Get("ETag"),
				header.Get("Request-Id")}
		}
		return nil
	}
	if !inDoubt {
		return k.afterForeign(ctx, from, got, "not with the API's JSON")
	}
	k.unsure, k.last = true, fmt.Errorf("the outcome is not known yet (%d)", got.status)
	if !k.canRepeat() {
		return k.givenUp(ctx)
	}
	// This read makes the server resolve the transaction. Its result is not used, because a 404 only means "not yet".
	if location := got.header.Get("Location"); strings.HasPrefix(location, "/") {
		k.attempt(ctx, from, http.MethodGet, location)
	}
	return retry{}
}

// afterForeign takes a response that is not the API's to this request, and so says nothing about the outcome.
func (k *call) afterForeign(ctx context.Context, from *endpoint, got *reply, how string) error {
	k.client.endpoints.locked(from.failed)
	k.unsure, k.last = true, fmt.Errorf("%s responded with %d, but %s", from.origin, got.status, how)
	if k.faults++; !k.canRepeat() || k.faults >= faultsMax {
		return k.givenUp(ctx)
	}
	return retry{}
}

func errorOf(got *reply, id string) (APIError, error) {
	described := APIError{Status: got.status, ID: id, RequestID: got.header.Get("Request-Id")}
	var problem Problem
	if unmarshal(got.content, &problem) != nil || problem.Code == "" {
		return described, &RejectedError{described}
	}
	described.Code, described.Problem = problem.Code, &problem
	// Older servers do not send "recorded", but they mark a stored decline as a replay when it is sent again.
	described.Recorded = got.status < 500 && (problem.Code == "idempotency_conflict" || problem.Code == "account_exists_with_other_fields" ||
		problem.Recorded || got.header.Get("Idempotent-Replayed") == "true")
	if got.status == http.StatusUnprocessableEntity {
		return described, &DeclinedError{described}
	}
	return described, &RejectedError{described}
}

func (k *call) afterError(ctx context.Context, from *endpoint, got *reply) error {
	described, err := errorOf(got, k.id)
	k.last = err
	switch {
	case got.status >= 500 && described.Problem == nil:
		return k.afterForeign(ctx, from, got, "not with the API's JSON")
	case described.Recorded && isOtherID(declinedID(described.Problem), k.about):
		return k.afterForeign(ctx, from, got, "about another id")
	case got.status == http.StatusTooManyRequests || (described.Problem != nil && described.Problem.Retryable):
		return k.afterNoEffect(from, got, described.Code)
	case got.status >= 500:
		k.unsure = true
		if k.faults++; k.faults < faultsMax && k.canRepeat() {
			return retry{}
		}
		if !k.writes() {
			return err
		}
	case !k.writes() || !k.unsure || described.Recorded:
		return err
	default:
		// This rejection says nothing about the earlier attempt. Another endpoint may still have the recorded outcome.
		if k.rejections++; k.rejections < rejectionsMax {
			return retry{}
		}
	}
	return k.givenUp(ctx)
}

func (k *call) afterNoEffect(from *endpoint, got *reply, code string) error {
	seconds, _ := strconv.ParseUint(got.header.Get("Retry-After"), 10, 20)
	wait := retry{time.Duration(seconds) * time.Second}
	// Every data centre applies every write, so another endpoint does not help against overload of the cluster.
	if code == "overloaded" && got.header.Get("Admission-Level") != "" {
		k.stayAt = from
		return wait
	}
	if code == "unavailable" || code == "access_not_confirmed" {
		k.client.endpoints.locked(from.failed)
	}
	if k.client.endpoints.every(func(one *endpoint) bool { return k.tried[one] }) {
		return wait
	}
	return retry{}
}

package paxledger

// This file sends a late call to a second endpoint too (docs/reference/client-failover.md).

import (
	"context"
	"net/http"
	"regexp"
	"strings"
	"sync"
	"time"
)

const (
	delayMin      = 50 * time.Millisecond
	delayMax      = 500 * time.Millisecond
	paceSamples   = 16
	hedgeBytesMax = 64 << 10
	lateTick      = 50 * time.Millisecond // how often a late attempt is looked at
	checkTimeout  = 500 * time.Millisecond
)

// These calls all take about the same time, so a late one says something about its endpoint.
var quickCall = regexp.MustCompile(`^(POST /v1/ledgers/[^/]+/(transfers|transactions)(/[^/]+/(capture|post|void|adjust|refund|reverse))?` +
	`|GET /v1/ledgers/[^/]+/(accounts|transfers|transactions)/[^/?]+(/balance)?)$`)

// pace knows how long quick calls usually take, and how many hedges are left.
type pace struct {
	sync.Mutex
	count, mean, deviation time.Duration
	allowance              *retryBudget
}

// delay returns after how long an attempt is late.
func (p *pace) delay() time.Duration {
	p.Lock()
	defer p.Unlock()
	if p.count < paceSamples {
		return delayMax
	}
	return shorter(longer(p.mean+longer(p.mean, 4*p.deviation), delayMin), delayMax)
}

func (p *pace) record(took time.Duration) {
	took = shorter(took, p.delay())
	p.Lock()
	defer p.Unlock()
	p.count = shorter(p.count+1, paceSamples)
	p.deviation += ((took - p.mean).Abs() - p.deviation) / paceSamples
	p.mean += (took - p.mean) / p.count
}

// ended is an attempt with its outcome.
type ended struct {
	at     *endpoint
	got    *reply
	silent *silence
}

// canOverlap reports whether two attempts may be in flight at once. A late copy of a write without an id could undo a later write.
func (k *call) canOverlap() bool {
	route := k.request.route
	hasIDs := (route.identity != identityNone && route.identity != identityItself) || strings.HasSuffix(route.path, "/batch")
	return !k.client.config.DisableHedging && (hasIDs || !k.writes()) && k.request.sink == nil && len(k.content) < hedgeBytesMax
}

// race makes an attempt and its hedges. It returns the first outcome that settles the call, or else the last one.
func (k *call) race(ctx context.Context, first *endpoint) ended {
	attempt := func(to *endpoint) ended {
		got, silent := k.attempt(ctx, to, k.request.route.method, k.target)
		return ended{to, got, silent}
	}
	if !k.canOverlap() {
		return attempt(first)
	}
	running, outcomes := map[*endpoint]time.Time{}, make(chan ended, 2)
	start := func(to *endpoint) {
		running[to] = time.Now()
		go func() { outcomes <- attempt(to) }()
	}
	start(first)
	delay, quick, overlapped := k.client.pace.delay(), quickCall.MatchString(k.request.route.method+" "+k.target), false
	timer := time.NewTimer(delay)
	defer timer.Stop()
	for {
		select {
		case <-timer.C:
			timer.Reset(lateTick)
			if hedge := k.hedgeFor(running, delay, quick); hedge != nil && ctx.Err() == nil {
				start(hedge)
				overlapped = true
			}
		case one := <-outcomes:
			settles := k.settles(one.got)
			// An attempt may carry on what another one began, so not even a 503 says that nothing happened.
			hadNoEffect := (one.got != nil && one.got.status/100 == 4) || (one.got == nil && !one.silent.sent)
			k.unsure = k.unsure || (overlapped && (settles || !hadNoEffect))
			if settles && quick {
				k.notePace(one.at, running, delay)
			}
			if delete(running, one.at); settles || len(running) == 0 {
				return one
			}
		}
	}
}

func (k *call) hedgeFor(running map[*endpoint]time.Time, delay time.Duration, quick bool) *endpoint {
	c := k.client
	for late, began := range running {
		other := c.endpoints.chooseHedge(late, k.tried)
		if other == nil || len(running) > 1 || time.Since(began) < delay || time.Now().After(k.deadline) || c.background.Err() != nil {
			break
		}
		var checks, hasFailed, isSuspect bool
		c.endpoints.locked(func() {
			checks, hasFailed, isSuspect = late.takeCheck(delay), late.failures > 0, late.outrun >= streak
		})
		if checks {
			go c.check(late)
		}
		if (hasFailed || (quick && (isSuspect || c.pace.allowance.takeNow(0)))) && c.budget.takeNow(0.5) {
			k.tried[other] = true
			return other
		}
	}
	return nil
}

// settles reports whether no other attempt can have another outcome.
func (k *call) settles(got *reply) bool {
	if got == nil || got.status == http.StatusAccepted || got.status == http.StatusTooManyRequests || got.status >= 500 {
		return false
	}
	if got.status < 300 || !k.writes() {
		return true
	}
	described, _ := errorOf(got, k.id)
	return described.Recorded
}

func (k *call) notePace(winner *endpoint, running map[*endpoint]time.Time, delay time.Duration) {
	k.client.pace.allowance.onResponse()
	k.client.endpoints.locked(func() {
		if winner.noteTime(running[winner], delay) {
			k.client.pace.record(time.Since(running[winner]))
		}
		for loser, began := range running {
			if began.Before(running[winner]) {
				loser.outrun, loser.laggedAt = loser.outrun+1, time.Now()
			}
		}
	})
}

// check probes an endpoint that is in use. A gateway may have no /readyz, so only silence and 503 count.
func (c *Client) check(to *endpoint) {
	got, _ := c.send(c.background, to, exchange{method: http.MethodGet, target: "/readyz", timeout: checkTimeout})
	if got != nil && got.status == http.StatusServiceUnavailable {
		c.endpoints.locked(to.failed)
	}
}

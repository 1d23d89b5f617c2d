package paxledger

import (
	"math"
	"sync"
	"time"
)

// retryBudget is shared by all calls of a client. When it is empty, retries wait, so that a cluster in trouble is not hit harder.
type retryBudget struct {
	sync.Mutex
	burst, perSecond, perResponse float64
	left                          float64
	filledAt                      time.Time
}

func newRetryBudget(burst, perSecond, perResponse float64) *retryBudget {
	return &retryBudget{burst: burst, perSecond: perSecond, perResponse: perResponse, left: burst, filledAt: time.Now()}
}

func (b *retryBudget) refill() {
	now := time.Now()
	b.left, b.filledAt = math.Min(b.burst, b.left+now.Sub(b.filledAt).Seconds()*b.perSecond), now
}

// take returns how long the retry has to wait. If that is not within the given time, it takes nothing.
func (b *retryBudget) take(within time.Duration) (wait time.Duration, ok bool) {
	b.Lock()
	defer b.Unlock()
	b.refill()
	wait = time.Duration(math.Max(0, (1-b.left)/b.perSecond) * float64(time.Second))
	if wait >= within {
		return 0, false
	}
	b.left--
	return wait, true
}

// takeNow takes nothing if less than that share of the budget would be left.
func (b *retryBudget) takeNow(reserve float64) bool {
	b.Lock()
	defer b.Unlock()
	if b.refill(); b.left-1 < reserve*b.burst {
		return false
	}
	b.left--
	return true
}

func (b *retryBudget) onResponse() {
	b.Lock()
	defer b.Unlock()
	b.left = math.Min(b.burst, b.left+b.perResponse)
}

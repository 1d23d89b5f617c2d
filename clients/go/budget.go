package paxledger

import (
	"math"
	"sync"
	"time"
)

const (
	retriesBurst       = 500
	retriesPerSecond   = 50
	retriesPerResponse = 0.1
)

// retryBudget is shared by all calls of a client. When it is empty, retries wait, so that a cluster in trouble is not hit harder.
type retryBudget struct {
	sync.Mutex
	left     float64
	filledAt time.Time
}

func newRetryBudget() *retryBudget { return &retryBudget{left: retriesBurst, filledAt: time.Now()} }

// take returns how long the retry has to wait. If that is not within the given time, it takes nothing.
func (b *retryBudget) take(within time.Duration) (wait time.Duration, ok bool) {
	b.Lock()
	defer b.Unlock()
	now := time.Now()
	b.left, b.filledAt = math.Min(retriesBurst, b.left+now.Sub(b.filledAt).Seconds()*retriesPerSecond), now
	wait = time.Duration(math.Max(0, (1-b.left)/retriesPerSecond) * float64(time.Second))
	if wait >= within {
		return 0, false
	}
	b.left--
	return wait, true
}

func (b *retryBudget) onResponse() {
	b.Lock()
	defer b.Unlock()
	b.left = math.Min(retriesBurst, b.left+retriesPerResponse)
}

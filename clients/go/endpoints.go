package paxledger

import (
	"errors"
	"fmt"
	"net/url"
	"regexp"
	"strconv"
	"strings"
	"sync"
	"time"
)

const (
	buckets      = 128
	noRank       = -1 // of a request that is not held back
	restMin      = 250 * time.Millisecond
	restMax      = 8 * time.Second
	endpointsMax = 1024
	streak       = 3
	avoidSlow    = 3 * time.Second
	checkEvery   = time.Second
)

var (
	cutoffHeader = regexp.MustCompile(`^([0-4])\.(\d{1,3});ttl=(\d{1,2})(;door)?$`)
	printable    = regexp.MustCompile(`^[!-~]+$`)
)

// rankOf returns a request's place under overload (docs/operating/overload.md).
func rankOf(priority int, mark string) int {
	if priority < 0 || mark == "" {
		return noRank
	}
	return priority*buckets + int(xxh64([]byte(mark))%buckets)
}

// endpoint is one node's address. All other fields are guarded by the mutex of its endpoints.
type endpoint struct {
	origin         string
	isSeed         bool
	dataCentre     string
	isSpare        bool // it is draining or cordoned, or the cluster does not list it
	failures       int  // in a row; with any, it is used only if no other is left, until it has responded to a probe
	probeAt        time.Time
	isProbing      bool
	badCertificate bool
	lastRank       int // that it admits
	shedsUntil     time.Time
	shedsAlone     bool // only this node is overloaded
	heardAt        time.Time
	checkAt        time.Time
	outrun         int // how often in a row a hedge responded before it
	late           int // how often in a row it responded late; calls that overlap count once
	laggedAt       time.Time
}

func (e *endpoint) isSlow() bool {
	return (e.outrun >= streak || e.late >= streak) && time.Since(e.laggedAt) < avoidSlow
}

// noteTime notes a response. It returns false if this endpoint alone may be late, so that the time must not count as usual.
func (e *endpoint) noteTime(began time.Time, delay time.Duration) bool {
	if time.Since(began) < delay {
		e.outrun, e.late = 0, 0
		return true
	}
	isOnTrial := e.late > 0 && e.late < streak
	if !began.Before(e.laggedAt) {
		e.late, e.laggedAt = e.late+1, time.Now()
	}
	return !isOnTrial
}

// takeCheck says whether the caller should probe an endpoint that is in use, because it has been silent for so long.
func (e *endpoint) takeCheck(silence time.Duration) bool {
	if e.failures > 0 || time.Now().Before(e.checkAt) || time.Since(e.heardAt) < silence {
		return false
	}
	e.checkAt = time.Now().Add(checkEvery)
	return true
}

func (e *endpoint) sheds(rank int) bool { return rank > e.lastRank && time.Now().Before(e.shedsUntil) }

func (e *endpoint) failed() {
	rest := restMin
	for i := 0; i < e.failures && rest < restMax; i++ {
		rest *= 2
	}
	e.probeAt, e.isProbing = time.Now().Add(rest), false
	e.failures++
}

func (e *endpoint) noteCutoff(header string) {
	e.shedsUntil = time.Time{}
	if found := cutoffHeader.FindStringSubmatch(header); found != nil {
		class, _ := strconv.Atoi(found[1])
		bucket, _ := strconv.Atoi(found[2])
		seconds, _ := strconv.Atoi(found[3])
		if bucket < buckets && seconds <= 60 {
			e.lastRank, e.shedsUntil, e.shedsAlone = class*buckets+bucket, time.Now().Add(time.Duration(seconds)*time.Second), found[4] != ""
		}
	}
}

// endpoints has the seeds in their order, then those that the cluster lists.
type endpoints struct {
	sync.Mutex
	all        []*endpoint
	dataCentre string
	turn       int
	// booksID is of the first list. It is sent with each request from then on, so that a cluster with other data accepts none.
	booksID       string
	version       int64
	discoverAt    time.Time
	isDiscovering bool
}

func originOf(text string) string {
	parsed, err := url.Parse(strings.TrimSpace(text))
	if err != nil || parsed.Scheme != "https" || parsed.Host == "" {
		return ""
	}
	prefix := strings.TrimRight(parsed.EscapedPath(), "/")
	if strings.HasPrefix(prefix+"/", "/v1/") { // the API's own path, and not a gateway's
		prefix = ""
	}
	return "https://" + strings.ToLower(parsed.Host) + prefix
}

func newEndpoints(seeds []string, dataCentre string) (*endpoints, error) {
	if len(seeds) == 0 {
		return nil, errors.New("paxledger: Config.Endpoints is empty")
	}
	known := &endpoints{dataCentre: dataCentre, version: -1}
	for _, seed := range seeds {
		if originOf(seed) == "" {
			return nil, fmt.Errorf("paxledger: %q is not an https URL", seed)
		}
		known.all = append(known.all, &endpoint{origin: originOf(seed), isSeed: true})
	}
	return known, nil
}

func (s *endpoints) locked(action func()) {
	s.Lock()
	defer s.Unlock()
	action()
}

func (s *endpoints) origins() (origins []string) {
	s.Lock()
	defer s.Unlock()
	for _, one := range s.all {
		origins = append(origins, one.origin)
	}
	return origins
}

func (s *endpoints) every(holds func(*endpoint) bool) bool {
	s.Lock()
	defer s.Unlock()
	for _, one := range s.all {
		if !holds(one) {
			return false
		}
	}
	return true
}

// choose returns the best endpoint that a call has not tried yet. Those of the preferred data centre take turns.
func (s *endpoints) choose(tried map[*endpoint]bool, rank int) *endpoint {
	if s.every(func(one *endpoint) bool { return tried[one] }) {
		for one := range tried {
			delete(tried, one)
		}
	}
	s.Lock()
	defer s.Unlock()
	isNear := func(one *endpoint) bool { return s.dataCentre != "" && one.dataCentre == s.dataCentre }
	var best []*endpoint
	least := 0
	for _, one := range s.all {
		cost := costOf(tried[one], one.failures > 0, one.isSpare, one.isSlow(), one.sheds(rank) && one.shedsAlone, !isNear(one))
		if best == nil || cost < least {
			best, least = nil, cost
		}
		if cost == least {
			best = append(best, one)
		}
	}
	if !isNear(best[0]) {
		return best[0]
	}
	s.turn++
	return best[s.turn%len(best)]
}

// costOf takes the drawbacks of an endpoint, the worst first.
func costOf(drawbacks ...bool) (cost int) {
	for _, isBad := range drawbacks {
		cost *= 2
		if isBad {
			cost++
		}
	}
	return cost
}

// chooseHedge prefers another data centre, because a fault may be that of a whole one. It also returns nil under overload.
func (s *endpoints) chooseHedge(late *endpoint, tried map[*endpoint]bool) (best *endpoint) {
	s.Lock()
	defer s.Unlock()
	cost := func(one *endpoint) int {
		return costOf(one.isSpare, one.dataCentre == late.dataCentre, one.dataCentre != s.dataCentre)
	}
	for _, one := range s.all {
		if time.Now().Before(one.shedsUntil) {
			return nil
		}
		if !tried[one] && one.failures == 0 && !one.isSlow() && (best == nil || cost(one) < cost(best)) {
			best = one
		}
	}
	return best
}

func (s *endpoints) takeProbes() (due []*endpoint) {
	s.Lock()
	defer s.Unlock()
	for _, one := range s.all {
		if one.failures > 0 && !one.isProbing && !time.Now().Before(one.probeAt) {
			one.isProbing = true
			due = append(due, one)
		}
	}
	return due
}

// takeDiscovery says whether the caller should read the list now. If so, it must call endDiscovery.
func (s *endpoints) takeDiscovery(header string) bool {
	version, err := strconv.ParseInt(header, 10, 64)
	s.Lock()
	defer s.Unlock()
	if err != nil || version <= s.version || s.isDiscovering || time.Now().Before(s.discoverAt) {
		return false
	}
	s.isDiscovering = true
	return true
}

func (s *endpoints) endDiscovery(list *EndpointList, againAfter time.Duration) {
	s.Lock()
	defer s.Unlock()
	s.isDiscovering, s.discoverAt = false, time.Now().Add(againAfter)
	if list == nil || !printable.MatchString(list.Books) {
		return
	}
	s.booksID = orDefault(s.booksID, list.Books)
	if list.Books != s.booksID || list.Version < s.version {
		return
	}
	s.version = list.Version
	listed := map[string]Endpoint{}
	known := map[string]bool{}
	for _, one := range s.all {
		known[one.origin] = true
	}
	for _, entry := range list.Data {
		if origin := originOf(entry.URL); origin != "" && len(listed) < endpointsMax {
			listed[origin] = entry
			if !known[origin] {
				s.all, known[origin] = append(s.all, &endpoint{origin: origin}), true
			}
		}
	}
	var kept []*endpoint
	for _, one := range s.all {
		if entry, isListed := listed[one.origin]; isListed || one.isSeed {
			one.dataCentre, one.isSpare = entry.DataCentre, len(listed) > 0 && entry.State != "active"
			kept = append(kept, one)
		}
	}
	s.all = kept
}

package paxledger

import (
	"context"
	"time"
)

const eventsWait = 10 * time.Second // below the 15 s after which many proxies give up

// Iterator reads items as they are needed.
//
//	for accounts := ledger.IterAccounts(ctx, nil); accounts.Next(); {
//		fmt.Println(accounts.Value().ID)
//	}
//
// Check Err when Next returns false.
type Iterator[T any] struct {
	read    func() (items []T, hasMore bool, err error)
	items   []T
	current T
	isDone  bool
	err     error
}

// Next moves to the next item. It returns false at the end, and after an error.
func (it *Iterator[T]) Next() bool {
	for len(it.items) == 0 {
		if it.isDone {
			return false
		}
		var hasMore bool
		it.items, hasMore, it.err = it.read()
		it.isDone = !hasMore || it.err != nil
	}
	it.current, it.items = it.items[0], it.items[1:]
	return true
}

// Value returns the item that Next moved to.
func (it *Iterator[T]) Value() T { return it.current }

// Err returns the error that ended the iteration, or nil.
func (it *Iterator[T]) Err() error { return it.err }

type page[T any] struct {
	Data       []T    `json:"data"`
	HasMore    bool   `json:"has_more"`
	NextCursor string `json:"next_cursor"`
}

func iterate[T any](ctx context.Context, c *Client, r request) *Iterator[T] {
	return &Iterator[T]{read: func() ([]T, bool, error) {
		got, err := callForValue[page[T]](ctx, c, r)
		r.cursor = got.NextCursor
		return got.Data, got.HasMore && got.NextCursor != "", err
	}}
}

// FollowEvents yields pages of events, and waits for new ones until ctx ends. Types defaults to "all".
//
// Store each page's NextCursor together with its effects, and pass it as Cursor next time. Then you miss and repeat no event.
func (l *Ledger) FollowEvents(ctx context.Context, params *ListEventsParams, options ...Option) *Iterator[*EventPage] {
	query := *orDefault(params, &ListEventsParams{})
	query.Types, query.Wait = orDefault(query.Types, "all"), orDefault(query.Wait, int64(eventsWait/time.Second))
	r := request{route: routeListEvents, path: []any{l.name}, query: &query, options: options, cursor: query.Cursor,
		waits: time.Duration(query.Wait) * time.Second}
	return &Iterator[*EventPage]{read: func() ([]*EventPage, bool, error) {
		got, err := callForStruct[EventPage](ctx, l.client, r)
		if err != nil {
			return nil, false, err
		}
		r.cursor = got.NextCursor
		if len(got.Data) == 0 {
			return nil, true, nil
		}
		return []*EventPage{got}, true, nil
	}}
}

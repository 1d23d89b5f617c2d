package paxledger

import (
	"context"
	"errors"
	"reflect"
	"time"
)

// itemResult is the JSON of one item's result.
type itemResult map[string]any

// next returns the item's result after one more call, which said latest about it, if anything.
func (before itemResult) next(latest itemResult, isUnsure bool) itemResult {
	result := itemResult{"status": "in_doubt"}
	if found, _ := latest["id"].(string); latest["status"] != "invalid" && isOtherID(found, before["id"].(string)) {
		latest = nil
	}
	for name, value := range latest {
		result[name] = value
	}
	result["id"] = before["id"]
	// These two describe only the latest attempt.
	if (result["status"] == "aborted" || result["status"] == "invalid") && (isUnsure || before["status"] == "in_doubt") {
		result["status"], result["retryable"] = "in_doubt", nil
	}
	if result["status"] == "in_doubt" && result["recovery"] == nil {
		result["recovery"] = before["recovery"]
	}
	return result
}

// runBatch sends a batch, and sends again the items that have no outcome yet. It returns an error only if the call changed nothing.
func runBatch[Result, Item any](ctx context.Context, c *Client, r request, name string, given []Item) ([]Result, error) {
	items, results, waiting := make([]any, len(given)), make([]itemResult, len(given)), make([]int, len(given))
	for i, item := range given {
		if optionsOf(r.options).unsure && reflect.ValueOf(item).FieldByName("ID").IsZero() {
			return nil, &OutcomeUnknownError{Last: errUnsureWithoutID}
		}
		var id string
		items[i], id = r.withField(item, "ID", "")
		results[i], waiting[i] = itemResult{"id": id, "status": "aborted"}, i
	}
	var deadline time.Time
	for attempts := 1; len(waiting) > 0; attempts++ {
		sent := make([]any, len(waiting))
		for place, i := range waiting {
			sent[place] = items[i]
		}
		r.body = map[string]any{name: sent}
		var response struct{ Data []itemResult }
		k, err := newCall(ctx, c, &r, func(content []byte) error {
			response.Data = nil
			var typed struct{ Data []Result }
			if err := unmarshal(content, &typed); err != nil || len(typed.Data) != len(sent) {
				return errors.New("not the results of this batch")
			}
			return unmarshal(content, &response)
		})
		if err == nil {
			deadline = orDefault(deadline, k.deadline)
			k.deadline = deadline
			err = k.run(ctx)
		}
		if _, isUnknown := err.(*OutcomeUnknownError); err != nil && !isUnknown {
			if attempts == 1 {
				return nil, err
			}
			break
		}
		var still []int
		for place, i := range waiting {
			if err != nil {
				results[i] = results[i].next(nil, true)
				continue
			}
			results[i] = results[i].next(response.Data[place], k.unsure)
			// An item with errors was invalid, and would be so again.
			if status := results[i]["status"]; (status == "in_doubt" || status == "aborted") && results[i]["errors"] == nil {
				still = append(still, i)
			}
		}
		if waiting = still; len(waiting) > 0 && !k.pause(ctx, attempts, 0) {
			break
		}
	}
	var typed []Result
	text, err := marshal(results)
	if err == nil {
		err = unmarshal(text, &typed)
	}
	return typed, err
}

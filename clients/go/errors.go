package paxledger

import "fmt"

// APIError is an error response, after which the call has changed nothing. errors.As finds it in a *DeclinedError and a *RejectedError.
type APIError struct {
	Status int
	// Code is empty, and Problem is nil, if something else responded, such as a proxy.
	Code    string
	Problem *Problem
	// ID is the id under which the request was sent, if it has one.
	ID        string
	RequestID string
	// Recorded says that the ledger stores this outcome under the id. Only then does it also settle an earlier call with that id.
	Recorded bool
}

func (e *APIError) Error() string {
	if e.Problem == nil {
		return fmt.Sprintf("paxledger: HTTP %d", e.Status)
	}
	if e.Code == "approval_needed" && e.ID != "" { // without its id, a repeated call would ask for a second approval
		return fmt.Sprintf("paxledger: %d %s: %s (repeat it with the id %s)", e.Status, e.Code, e.Problem.Detail, e.ID)
	}
	return fmt.Sprintf("paxledger: %d %s: %s", e.Status, e.Code, e.Problem.Detail)
}

// DeclinedError says that a rule of the ledger does not allow the request (422). A new payment needs a new id.
type DeclinedError struct{ APIError }

func (e *DeclinedError) Unwrap() error { return &e.APIError }

// RejectedError is any other error response, such as an invalid field, a missing permission or a missing account.
type RejectedError struct{ APIError }

func (e *RejectedError) Unwrap() error { return &e.APIError }

// OutcomeUnknownError says that the request may have been booked. Send it again under ID, with the option Unsure. Never use a new id.
type OutcomeUnknownError struct {
	ID string
	// Last is what went wrong last. Unwrap returns it only if it is the context's error, so that errors.As cannot take this for a decline.
	Last error
}

func (e *OutcomeUnknownError) Error() string {
	if e.ID == "" {
		return fmt.Sprintf("paxledger: the outcome is unknown: %v", e.Last)
	}
	return fmt.Sprintf("paxledger: the outcome of %s is unknown: %v", e.ID, e.Last)
}

func (e *OutcomeUnknownError) Unwrap() error { return contextErrorIn(e.Last) }

// NotDoneError says that the call changed nothing, because no endpoint processed it. That says nothing about an earlier call with the same id.
type NotDoneError struct {
	ID string
	// Last is what went wrong last. Unwrap returns it only if it is the context's error.
	Last error
}

func (e *NotDoneError) Error() string { return fmt.Sprintf("paxledger: nothing was done: %v", e.Last) }

func (e *NotDoneError) Unwrap() error { return contextErrorIn(e.Last) }

// contextEnded is the reason of a call that its caller's context has ended.
type contextEnded struct{ cause, before error }

func (e contextEnded) Error() string { return fmt.Sprintf("%v, after: %v", e.cause, e.before) }

func contextErrorIn(err error) error {
	ended, _ := err.(contextEnded)
	return ended.cause
}

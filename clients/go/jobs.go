package paxledger

import (
	"context"
	"fmt"
	"time"
)

// JobError says that an audit or a reconciliation has failed, and so has no result.
type JobError struct{ ID, Failure string }

func (e *JobError) Error() string {
	return fmt.Sprintf("paxledger: the job %s has failed: %s", e.ID, e.Failure)
}

func waitForJob(ctx context.Context, id string, read func() (status, failure string, err error)) error {
	for pause := 50 * time.Millisecond; ; pause = shorter(2*pause, 2*time.Second) {
		switch status, failure, err := read(); {
		case err != nil || status == "done":
			return err
		case status == "failed":
			return &JobError{id, failure}
		case !sleep(ctx, pause):
			return ctx.Err()
		}
	}
}

// WaitForAudit returns the job when it is done. It returns a *JobError if the job fails, and an error of ctx if that ends first.
func (c *Client) WaitForAudit(ctx context.Context, jobID string) (job *AuditReport, err error) {
	err = waitForJob(ctx, jobID, func() (string, string, error) {
		if job, err = c.ReadAuditReport(ctx, jobID); err != nil {
			return "", "", err
		}
		return job.Status, job.Failure, nil
	})
	return job, err
}

// WaitForAudit returns the job when it is done. It returns a *JobError if the job fails, and an error of ctx if that ends first.
func (l *Ledger) WaitForAudit(ctx context.Context, jobID string) (job *AuditReport, err error) {
	err = waitForJob(ctx, jobID, func() (string, string, error) {
		if job, err = l.ReadLedgerAuditReport(ctx, jobID); err != nil {
			return "", "", err
		}
		return job.Status, job.Failure, nil
	})
	return job, err
}

// WaitForReconciliation returns the job when it is done. It returns a *JobError if the job fails, and an error of ctx if that ends first.
func (c *Client) WaitForReconciliation(ctx context.Context, jobID string) (job *Reconciliation, err error) {
	err = waitForJob(ctx, jobID, func() (string, string, error) {
		if job, err = c.ReadReconciliation(ctx, jobID); err != nil {
			return "", "", err
		}
		return job.Status, job.Failure, nil
	})
	return job, err
}

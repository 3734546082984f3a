package export

import (
	"context"
	"errors"
	"slices"
	"sync"
	"time"

	"phonghop/server/internal/auth/audit"
	"phonghop/server/internal/engine"
	"phonghop/server/internal/store/kvstore"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

const approvalKeyPrefix kvstore.Prefix[protocol.ExportApproval] = "export-approval/"

// How long a request waits, and how long an approval allows exports. A broken download must be able to start again.
const requestLifetime, approvalLifetime = 7 * 24 * time.Hour, 24 * time.Hour

// Approvals keeps the requests to export the whole office, at most one for each room secretary (SPEC [X9]). Set all fields.
// It is safe for concurrent use, and its refusals are of type *meeting.Refusal.
type Approvals struct {
	Registry *engine.Registry
	KV       kvstore.Store
	AuditLog *audit.Log

	mu sync.Mutex // held while a request changes
}

// MayReview reports whether a person may list, approve and withdraw requests.
func MayReview(p roster.Person) bool { return p.IsSecretary() || p.Has(roster.Leader) }

// List returns the requests that have not expired. An approval by somebody who has since lost their role is dropped.
func (a *Approvals) List(ctx context.Context) (protocol.ExportApprovals, error) {
	room := a.Registry.Roster().State()
	out := protocol.ExportApprovals{SecondPerson: room.Profile.Policy().SecondPersonForExporting}

	requesters, err := approvalKeyPrefix.IDs(ctx, a.KV)
	for _, requester := range requesters {
		r, ok, err := approvalKeyPrefix.Key(requester).Get(ctx, a.KV)
		if err != nil && !errors.Is(err, kvstore.ErrDecode) { // an unreadable request counts as missing
			return out, err
		}
		if !ok || !a.Registry.Now().Before(r.Expires) {
			continue
		}
		if !MayReview(room.People[roster.PersonID(r.ApprovedBy)]) {
			r.ApprovedBy = ""
		}
		if room.People[roster.PersonID(r.RequestedBy)].IsSecretary() {
			out.Requests = append(out.Requests, r)
		}
	}

	return out, err
}

// CountWaiting counts the requests that a person could approve now.
func (a *Approvals) CountWaiting(ctx context.Context, p roster.Person) (int, error) {
	if !MayReview(p) || !a.Registry.Roster().State().Profile.Policy().SecondPersonForExporting {
		return 0, nil
	}
	all, err := a.List(ctx)
	return len(slices.DeleteFunc(all.Requests, func(r protocol.ExportApproval) bool {
		return r.ApprovedBy != "" || r.RequestedBy == string(p.ID)
	})), err
}

// Request asks for approval on behalf of a room secretary. It replaces that person's earlier request.
func (a *Approvals) Request(ctx context.Context, by string) error {
	a.mu.Lock()
	defer a.mu.Unlock()
	return a.save(ctx, "export_requested", protocol.ExportApproval{RequestedBy: by}, requestLifetime)
}

// Approve approves another person's request. Approving it again changes nothing.
func (a *Approvals) Approve(ctx context.Context, by, requester string) error {
	a.mu.Lock()
	defer a.mu.Unlock()

	r, err := a.find(ctx, requester)
	switch {
	case err != nil || r.ApprovedBy != "":
		return err
	case by == requester:
		return refuse(protocol.CodeSecondPerson, "")
	}

	r.ApprovedBy = by
	return a.save(ctx, "export_approved", r, approvalLifetime)
}

// Withdraw deletes a request, approved or not. A running export then stops before its next meeting.
func (a *Approvals) Withdraw(ctx context.Context, requester string) error {
	a.mu.Lock()
	defer a.mu.Unlock()

	if _, err := a.find(ctx, requester); err != nil {
		return err
	}
	if err := approvalKeyPrefix.Key(requester).Delete(ctx, a.KV); err != nil {
		return err
	}

	return a.record(ctx, "export_withdrawn", requester)
}

// check fails unless the person may export the whole office now.
func (a *Approvals) check(ctx context.Context, person roster.PersonID) error {
	if !a.Registry.Roster().State().People[person].IsSecretary() {
		return refuse(meeting.NotAllowed, "role")
	}

	all, err := a.List(ctx)
	isApproved := func(r protocol.ExportApproval) bool { return r.RequestedBy == string(person) && r.ApprovedBy != "" }
	if err == nil && all.SecondPerson && !slices.ContainsFunc(all.Requests, isApproved) {
		return refuse(protocol.CodeSecondPerson, "")
	}

	return err
}

func (a *Approvals) find(ctx context.Context, requester string) (protocol.ExportApproval, error) {
	all, err := a.List(ctx)
	if err != nil {
		return protocol.ExportApproval{}, err
	}

	for _, r := range all.Requests {
		if r.RequestedBy == requester {
			return r, nil
		}
	}

	return protocol.ExportApproval{}, refuse(meeting.NotFound, "person")
}

// save writes the audit record first, so that no approval is in force without one.
func (a *Approvals) save(ctx context.Context, action string, r protocol.ExportApproval, lifetime time.Duration) error {
	now := a.Registry.Now().UTC().Truncate(time.Second)
	r.Expires = now.Add(lifetime)

	if err := a.record(ctx, action, r.RequestedBy); err != nil {
		return err
	}

	return approvalKeyPrefix.Key(r.RequestedBy).Put(ctx, a.KV, r, kvstore.Metadata{By: r.RequestedBy, At: now})
}

func (a *Approvals) record(ctx context.Context, action, requester string) error {
	name := a.Registry.Roster().State().People[roster.PersonID(requester)].Name
	return a.AuditLog.Record(ctx, audit.Entry{
		Action:   action,
		Category: protocol.AuditDocuments,
		Object:   requester,
		Title:    name,
	})
}

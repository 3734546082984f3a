package api

import (
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"log/slog"
	"sync"
	"time"

	"phonghop/server/internal/admission"
	"phonghop/server/internal/engine"
	"phonghop/server/internal/notify/mailqueue"
	"phonghop/server/internal/store/kvstore"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// scheduleNoticeKeyPrefix, followed by a meeting ID, is the storage key of the ID of the meeting's last handled change.
const scheduleNoticeKeyPrefix kvstore.Prefix[string] = "schedule-notice/"

// scheduleAnnouncer e-mails the invitees of cancelled and rescheduled meetings (SPEC H34). It derives the e-mails from
// the meetings' committed state, so neither a lost request nor a crash can skip them. It is safe for concurrent use.
type scheduleAnnouncer struct {
	handler *OfficialHandler

	mu      sync.Mutex
	handled map[string]engine.Schedule // by meeting ID; saves loading meetings that have not changed
}

// announceChanges handles every change that is not handled yet. It returns false if one failed and must be retried.
func (a *scheduleAnnouncer) announceChanges(ctx context.Context) (ok bool) {
	a.mu.Lock()
	defer a.mu.Unlock()

	schedules := a.handler.Registry.Catalog().Schedules()
	ok = true
	for id, schedule := range schedules {
		if old, known := a.handled[id]; known && old == schedule {
			continue
		}
		if err := a.announceChange(ctx, id); err != nil {
			if ctx.Err() == nil && !errors.Is(err, engine.ErrClosed) {
				slog.Error("cannot queue e-mails about a cancelled or rescheduled meeting; will retry", "meeting", id, "err", err)
			}
			delete(schedules, id)
			ok = false
		}
	}

	a.handled = schedules
	return ok
}

// scheduleChangeID identifies the meeting's cancellation or latest rescheduling. It is "" if there is none. A change
// without a reason does not count, because it may come from a form that saves while the user types.
func scheduleChangeID(meetingID string, s meeting.State) string {
	at := s.Cancelled.At
	if s.AwaitsSitting() && s.Rescheduled.Reason != "" {
		at = s.Rescheduled.At
	}
	if at.IsZero() {
		return ""
	}

	sum := sha256.Sum256(fmt.Appendf(nil, "%s %d %t %d %d %s",
		meetingID, at.UnixMilli(), s.IsCancelled(), s.Starts.Unix(), s.Ends.Unix(), cmp.Or(string(s.Hall), s.Place)))
	return fmt.Sprintf("schedule-%x", sum[:16])
}

func (a *scheduleAnnouncer) announceChange(ctx context.Context, meetingID string) error {
	h := a.handler
	key := scheduleNoticeKeyPrefix.Key(meetingID)

	state, err := h.Registry.Meetings().UnfilteredState(ctx, meetingID)
	if err != nil || scheduleChangeID(meetingID, state) == "" {
		return err
	}

	handledID, _, err := key.Get(ctx, h.KV)
	if err != nil || handledID == scheduleChangeID(meetingID, state) {
		return err
	}

	ticket, err := h.Admission.Enter(ctx, admission.Invitation, "") // a secretary may be sending the same e-mails
	if err != nil {
		return err
	}
	defer ticket.Close()

	if state, err = h.Registry.Meetings().UnfilteredState(ctx, meetingID); err != nil || scheduleChangeID(meetingID, state) == "" {
		return err
	}

	changeID := scheduleChangeID(meetingID, state)
	// An issued invitation with the old schedule must not arrive after this mailing.
	h.distribution().QueueIssued(ctx)

	inv, err := h.loadEditedInvitation(ctx, meetingID, state)
	if err != nil {
		return err
	}
	if err := errors.Join(a.queueNotices(ctx, changeID, inv), a.dropOutdatedEmails(ctx, inv)); err != nil {
		return err
	}

	return key.Put(ctx, h.KV, changeID, kvstore.Metadata{At: inv.At})
}

// maxNoticeDelay is how long after the planned start a notice is still worth sending.
const maxNoticeDelay = 24 * time.Hour

func (a *scheduleAnnouncer) queueNotices(ctx context.Context, changeID string, inv invitationWithDeliveries) error {
	mail := a.handler.Mail
	recipients, err := inv.recipients(nil)

	isLongPast := !inv.State.Starts.IsZero() && inv.At.Sub(inv.State.Starts) > maxNoticeDelay
	if err != nil || len(recipients) == 0 || !mail.Enabled() || isLongPast {
		return err
	}

	mailing, err := inv.BuildMailing(changeID, mail.Sender(), recipients)
	if err != nil {
		return err
	}

	return mail.Send(ctx, mailing)
}

// dropOutdatedEmails removes the queued invitations with the old schedule that no notice has replaced.
func (a *scheduleAnnouncer) dropOutdatedEmails(ctx context.Context, inv invitationWithDeliveries) error {
	for _, p := range inv.people {
		changes := inv.Revision.ChangesSince(p.LastRevision)
		if p.LastDelivery.State != mailqueue.Waiting || p.LastRevision.Cancelled || len(changes) == 0 {
			continue
		}

		switch changes[0] {
		case protocol.ChangedCancelled, protocol.ChangedTime, protocol.ChangedPlace:
			p.LastDelivery.State = mailqueue.Replaced
			p.LastDelivery.At = inv.At
			if err := a.handler.Mail.Store.SaveOutcome(ctx, p.LastDelivery); err != nil {
				return err
			}
		}
	}

	return nil
}

package officialdocs

import (
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"time"

	"phonghop/server/internal/admission"
	"phonghop/server/internal/engine"
	"phonghop/server/internal/notify/sendqueue"
	"phonghop/server/internal/store/kvstore"
	"phonghop/shared/domain/meeting"
)

// scheduleNoticeKeyPrefix, followed by a meeting ID, is the storage key of the ID of the meeting's last handled change.
const scheduleNoticeKeyPrefix kvstore.Prefix[string] = "schedule-notice/"

// announceScheduleChanges e-mails the invitees of cancelled, restored and rescheduled meetings (SPEC H34). It derives the e-mails from
// the meetings' committed state, so neither a lost request nor a crash can skip them. It returns false if it must be retried.
func (s *Service) announceScheduleChanges(ctx context.Context) (ok bool) {
	s.schedulesMu.Lock()
	defer s.schedulesMu.Unlock()

	schedules := s.Registry.Catalog().Schedules()
	ok = true
	for id, schedule := range schedules {
		if old, known := s.handledSchedules[id]; known && old == schedule {
			continue
		}
		if err := s.announceScheduleChange(ctx, id); err != nil {
			if ctx.Err() == nil && !errors.Is(err, engine.ErrClosed) {
				s.Log.Error("cannot queue e-mails about a cancelled or rescheduled meeting; will retry", "meeting", id, "err", err)
			}
			delete(schedules, id)
			ok = false
		}
	}

	s.handledSchedules = schedules
	return ok
}

// scheduleChangeID identifies the meeting's cancellation, its restoration or its latest rescheduling. It is "" if there is none. A
// change without a reason does not count, because it may come from a form that saves while the user types.
func scheduleChangeID(meetingID string, s meeting.State) string {
	at := s.Cancelled.At
	switch {
	case s.AwaitsSitting() && s.Rescheduled.Reason != "" && !s.Rescheduled.At.Before(s.Reopened.At):
		at = s.Rescheduled.At
	case s.Phase == meeting.Published:
		at = s.Reopened.At
	}
	if at.IsZero() {
		return ""
	}

	sum := sha256.Sum256(fmt.Appendf(nil, "%s %d %t %d %d %s",
		meetingID, at.UnixMilli(), s.IsCancelled(), s.Starts.Unix(), s.Ends.Unix(), cmp.Or(string(s.Hall), s.Place)))
	return fmt.Sprintf("schedule-%x", sum[:16])
}

func (s *Service) announceScheduleChange(ctx context.Context, meetingID string) error {
	key := scheduleNoticeKeyPrefix.Key(meetingID)

	state, err := s.Registry.Meetings().UnfilteredState(ctx, meetingID)
	if err != nil || scheduleChangeID(meetingID, state) == "" {
		return err
	}

	handledID, _, err := key.Get(ctx, s.KV)
	if err != nil || handledID == scheduleChangeID(meetingID, state) {
		return err
	}

	ticket, err := s.Admission.Enter(ctx, admission.Invitation, "") // a secretary may be sending the same e-mails
	if err != nil {
		return err
	}
	defer ticket.Close()

	if state, err = s.Registry.Meetings().UnfilteredState(ctx, meetingID); err != nil || scheduleChangeID(meetingID, state) == "" {
		return err
	}

	changeID := scheduleChangeID(meetingID, state)
	// An issued invitation with the old schedule must not arrive after this mailing.
	s.distribution.QueueIssued(ctx)

	inv, err := s.loadEditedInvitation(ctx, meetingID, state)
	if err != nil {
		return err
	}
	if err := errors.Join(s.queueNotices(ctx, changeID, inv), s.dropOutdatedEmails(ctx, inv)); err != nil {
		return err
	}

	return key.Put(ctx, s.KV, changeID, kvstore.Metadata{At: inv.At})
}

// maxNoticeDelay is how long after the planned start a notice is still worth sending.
const maxNoticeDelay = 24 * time.Hour

func (s *Service) queueNotices(ctx context.Context, changeID string, inv invitationWithDeliveries) error {
	recipients, err := inv.recipients(nil)
	isLongPast := !inv.State.Starts.IsZero() && inv.At.Sub(inv.State.Starts) > maxNoticeDelay
	if err != nil || len(recipients) == 0 || !s.Mail.Enabled() || isLongPast {
		return err
	}

	inv.OmitsFile = hasIssuedInvitation(inv.State)
	return s.mailInvitations(ctx, "", inv, changeID, recipients)
}

// dropOutdatedEmails removes the queued invitations with the old schedule that no notice has replaced.
func (s *Service) dropOutdatedEmails(ctx context.Context, inv invitationWithDeliveries) error {
	for _, d := range inv.emails {
		if d.State != sendqueue.Waiting || !inv.IsScheduleOutdated(d) {
			continue
		}

		d.State = sendqueue.Replaced
		d.At = inv.At
		if err := s.Mail.Store.SaveOutcome(ctx, d); err != nil {
			return err
		}
	}

	return nil
}

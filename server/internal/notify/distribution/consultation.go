package distribution

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"log/slog"
	"net/mail"
	"slices"
	"strings"
	"time"

	"phonghop/server/internal/engine"
	"phonghop/server/internal/notify/mailqueue"
	"phonghop/server/internal/notify/reminder"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/workday"
)

// requestCheckInterval is the longest delay of an e-mail about a consultation or an invitation to a unit.
const requestCheckInterval = time.Minute

// RunRequests calls QueueRequests at once and then periodically, until ctx is done.
func (s Service) RunRequests(ctx context.Context) {
	repeat(ctx, requestCheckInterval, s.QueueRequests)
}

// QueueRequests queues e-mails to the members who have not answered an open consultation: when it is sent, at
// each reminder, and on the morning of the deadline. It also asks invited units to name who attends. Each occasion is
// queued once, also across restarts. It only logs failures, because RunRequests tries again.
func (s Service) QueueRequests(ctx context.Context) {
	if !s.Mail.Enabled() {
		return
	}
	s.queueUnitInvitations(ctx)
	for _, id := range s.Registry.OpenConsultations() {
		if err := s.queueConsultation(ctx, id); err != nil && ctx.Err() == nil && !errors.Is(err, engine.ErrClosed) {
			slog.Error("cannot queue e-mails for a consultation; will retry", "meeting", id, "err", err)
		}
	}
}

// lastOccasion returns the time of the latest reason to write to the members.
func lastOccasion(state meeting.State, now time.Time) time.Time {
	year, month, day := state.Ends.In(workday.VietnamTimeZone).Date()
	lastMorning := time.Date(year, month, day, 0, 0, 0, 0, workday.VietnamTimeZone).Add(reminder.DailySendTime)
	occasions := []time.Time{state.Consultation.Sent.At, state.RemindedAt}
	if !now.Before(lastMorning) {
		occasions = append(occasions, lastMorning)
	}
	return slices.MaxFunc(occasions, time.Time.Compare)
}

func (s Service) queueConsultation(ctx context.Context, id string) error {
	state, err := s.Registry.UnfilteredState(ctx, id)
	now := s.Registry.Now()
	if err != nil || !now.Before(state.Ends) {
		return err
	}
	occasion, sum := lastOccasion(state, now), sha256.Sum256([]byte(id))
	out := mailqueue.Mailing{MeetingID: fmt.Sprintf("consultation-%x", sum[:16]), QueuedAt: s.Mail.Now(), Expires: state.Ends}
	out.ID = fmt.Sprint(out.MeetingID, "-", occasion.UnixMilli())
	subject := "Lấy ý kiến bằng văn bản: "
	if occasion.After(state.Consultation.Sent.At) {
		subject = "Nhắc trả lời phiếu lấy ý kiến: "
	}
	deadline := datefmt.LongTimeAndDate(state.Ends.In(workday.VietnamTimeZone))
	if slices.ContainsFunc(state.ConsultationQuestions(), func(v meeting.Voting) bool { return v.Plan.CountsSilenceAsConsent() }) {
		deadline += ". Theo quy chế, quá thời hạn mà không trả lời thì được coi là đồng ý"
	}
	// E-mail passes through external servers, so it has neither the questions nor the documents.
	return s.sendOnce(ctx, out, state.AwaitedMembers(s.Registry.Roster().State().RemovedPersonIDs), subject+state.Title,
		"Đề nghị cho ý kiến về: "+state.Title+".\nHạn trả lời: "+deadline+".\nTài liệu và phiếu có trong ứng dụng Phòng họp không giấy.")
}

// sendOnce queues a mailing to those of the people who have an address, unless it has been queued before.
func (s Service) sendOnce(ctx context.Context, out mailqueue.Mailing, people []meeting.PersonID, subject, text string) error {
	queued, err := s.Mail.Store.Deliveries(ctx, out.MeetingID)
	if err != nil || slices.ContainsFunc(queued, func(d mailqueue.Delivery) bool { return d.MailingID == out.ID }) {
		return err
	}
	contacts, err := s.Mail.Store.Contacts(ctx)
	if err != nil {
		return fmt.Errorf("read contacts: %w", err)
	}
	room := s.Registry.Roster().State()
	for _, who := range people {
		if p, address := room.People[who], contacts[who].Mail; address != "" {
			greeting := "Kính gửi: " + strings.TrimSuffix(p.Name+", "+p.FullPosition(), ", ")
			out.Emails = append(out.Emails, mailqueue.Email{Person: who, To: mail.Address{Name: p.Name, Address: address},
				Subject: subject, Text: greeting + "\n\n" + text + "\n\n" + room.Name})
		}
	}
	if len(out.Emails) == 0 {
		return nil
	}
	return s.Mail.Send(ctx, out)
}

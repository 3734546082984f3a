package owed

import (
	"cmp"
	"context"
	"reflect"
	"slices"
	"strings"
	"time"

	"github.com/google/uuid"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/task"
	"phonghop/shared/protocol"
)

// The server does not announce deliveries, so a list that is on the screen is fetched again: often for a while after a change, and
// otherwise seldom.
const (
	quickPollInterval = 2 * time.Second
	quickPollPeriod   = 20 * time.Second
	slowPollInterval  = 30 * time.Second
)

// waitingList is the server's last answer.
type waitingList struct {
	rows        []protocol.WaitingRow
	isPending   bool
	requestedAt time.Time
	changedAt   time.Time // of anything that may change the rows
	// meetings and tasks are the user's lists at the last request.
	meetings []protocol.MeetingSummary
	tasks    task.List
	timer    *time.Timer
}

// Waiting returns what others owe the user, most urgent first. It returns the last known rows, which must not be modified, and fetches
// newer ones in the background.
func (svc *Service) Waiting() []protocol.WaitingRow {
	v := svc.device.SessionView()
	now := svc.device.Now()

	svc.mu.Lock()
	state := svc.state
	list := &state.waiting
	hasChanged := !isSameSlice(list.meetings, v.List.Meetings) || !list.tasks.SharesStorageWith(v.Tasks)
	interval := slowPollInterval
	if now.Sub(list.changedAt).Abs() < quickPollPeriod {
		interval = quickPollInterval
	}

	isDue := hasChanged || now.Sub(list.requestedAt).Abs() >= interval
	isDue = isDue && !list.isPending && v.ConnState == session.ConnLive && (len(list.rows) > 0 || mayWait(v))
	if isDue {
		list.isPending = true
		list.requestedAt = now
		list.meetings = v.List.Meetings
		list.tasks = v.Tasks
	}
	if isDue && hasChanged {
		list.changedAt = now
	}
	rows := list.rows
	svc.mu.Unlock()

	if isDue {
		svc.fetchWaiting(state)
	}
	return rows
}

func isSameSlice(a, b []protocol.MeetingSummary) bool {
	return len(a) == len(b) && (len(a) == 0 || &a[0] == &b[0])
}

// mayWait is false for most members, whose devices then send no request.
func mayWait(v session.View) bool {
	runs := func(m protocol.MeetingSummary) bool {
		return slices.Contains(m.Roles, string(meeting.Secretary)) || slices.Contains(m.Roles, string(meeting.Chair))
	}
	return v.Tasks.Len() > 0 || len(v.List.SubmissionRequests) > 0 ||
		slices.ContainsFunc(v.List.Meetings, runs) || slices.ContainsFunc(v.List.NonMeetings, runs)
}

func (svc *Service) fetchWaiting(state *loginState) {
	var reply protocol.Waiting
	svc.device.Send(protocol.ListWaiting.At().Call, &reply, func(err error) {
		svc.mu.Lock()
		list := &state.waiting
		list.isPending = false
		if err == nil && !reflect.DeepEqual(list.rows, reply.Rows) {
			list.rows = reply.Rows
			state.outcome.update(reply.Rows, true)
		}

		// A screen that still shows the list then asks again.
		next := slowPollInterval
		if len(list.rows) > 0 && svc.device.Now().Sub(list.changedAt).Abs() < quickPollPeriod-quickPollInterval {
			next = quickPollInterval
		}
		if list.timer != nil {
			list.timer.Stop()
		}
		list.timer = time.AfterFunc(next, svc.device.MarkChanged)
		svc.mu.Unlock()

		svc.device.MarkChanged()
	})
}

// Outcome is the result of the user's latest reminder.
type Outcome struct {
	// Revision changes with Rows. It is 0 if there is no outcome.
	Revision int
	Rows     []protocol.WaitingRow
}

// update takes over the later contacts of its rows. If rows is the whole list, it drops what is no longer owed.
func (o *Outcome) update(rows []protocol.WaitingRow, isWholeList bool) {
	contacts := map[protocol.Debtor]protocol.Contact{}
	for _, r := range rows {
		contacts[r.Debtor()] = r.Contact
	}

	var next []protocol.WaitingRow
	for _, r := range o.Rows {
		c, isOwed := contacts[r.Debtor()]
		if isOwed && !c.NoticeAt.Before(r.Contact.NoticeAt) && !c.CalledAt.Before(r.Contact.CalledAt) {
			r.Contact = c
		}
		if isOwed || !isWholeList {
			next = append(next, r)
		}
	}
	if !reflect.DeepEqual(next, o.Rows) {
		*o = Outcome{Revision: o.Revision + 1, Rows: next}
	}
}

// People returns one row for each person, in the order of Rows. It is the row whose contact says least, so that nothing is claimed of a
// person that is true of only some of what they owe.
func (o Outcome) People() (out []protocol.WaitingRow) {
	for _, r := range o.Rows {
		switch at := slices.IndexFunc(out, r.IsOfSamePerson); {
		case at < 0:
			out = append(out, r)
		case CompareContacts(r, out[at]) < 0:
			out[at] = r
		}
	}
	return out
}

// CompareContacts orders rows by their protocol.ContactState, from the weakest to the strongest.
func CompareContacts(a, b protocol.WaitingRow) int {
	x, _, _ := a.Contact.State()
	y, _, _ := b.Contact.State()
	return cmp.Compare(x, y)
}

// Of returns the part of the outcome that concerns the person of a row.
func (o Outcome) Of(person protocol.WaitingRow) Outcome {
	o.Rows = slices.DeleteFunc(slices.Clone(o.Rows), func(r protocol.WaitingRow) bool { return !r.IsOfSamePerson(person) })
	return o
}

// Unreached returns the rows of the people to whom the reminder has not left, and who are not known to know of it.
func (o Outcome) Unreached() []protocol.WaitingRow {
	return slices.DeleteFunc(slices.Clone(o.Rows), func(r protocol.WaitingRow) bool {
		state, _, _ := r.Contact.State()
		return state.IsReached()
	})
}

// TextForChat returns the reminder for the unreached people, with one paragraph for each matter. It is "" if the server gave no texts.
func (o Outcome) TextForChat() string {
	var texts []string
	namesByText := map[string][]string{}
	for _, r := range o.Unreached() {
		if r.Text != "" && namesByText[r.Text] == nil {
			texts = append(texts, r.Text)
		}
		namesByText[r.Text] = append(namesByText[r.Text], r.Name)
	}

	for i, text := range texts {
		texts[i] = "Kính gửi: " + strings.Join(namesByText[text], ", ") + "\n" + text
	}
	return strings.Join(texts, "\n\n")
}

// Outcome returns the result of the latest reminder, and keeps it up to date, until DismissOutcome.
func (svc *Service) Outcome() Outcome {
	svc.mu.Lock()
	outcome := svc.state.outcome
	svc.mu.Unlock()

	if len(outcome.Rows) == 0 {
		return Outcome{}
	}
	svc.Waiting()
	return outcome
}

// DismissOutcome forgets the result of the latest reminder.
func (svc *Service) DismissOutcome() {
	svc.mu.Lock()
	svc.state.outcome.Rows = nil
	svc.mu.Unlock()
	svc.device.MarkChanged()
}

// Remind reminds the people of those rows of the server's present list for which selects is true. It needs the server, because its result
// says who was reached. done is called once, on any goroutine. Its error has the code "nobody_to_remind" if no row is left.
func (svc *Service) Remind(selects func(protocol.WaitingRow) bool, done func(error)) {
	state := svc.currentState()
	device.FetchInBackground(svc.device, func(reply protocol.Waiting, err error) {
		if err == nil && len(reply.Rows) == 0 {
			err = device.NewError("nobody_to_remind")
		}
		if err == nil {
			svc.mu.Lock()
			state.outcome = Outcome{Revision: state.outcome.Revision + 1, Rows: reply.Rows}
			svc.mu.Unlock()
		}

		svc.Reload()
		done(err)
	}, func(ctx context.Context, s *session.Server) (protocol.Waiting, error) {
		present, err := session.Fetch(ctx, s, protocol.ListWaiting.At())
		if err != nil {
			return present, err
		}

		rows := slices.DeleteFunc(present.Rows, func(r protocol.WaitingRow) bool { return !selects(r) })
		return session.Fetch(ctx, s, protocol.SendReminders.With(newRequest(rows)))
	})
}

// RecordCalls records that the user has spoken to the people of the rows. done is called once, on any goroutine.
func (svc *Service) RecordCalls(rows []protocol.WaitingRow, done func(error)) {
	state := svc.currentState()
	var reply protocol.Waiting
	svc.device.Send(protocol.RecordCalls.With(newRequest(rows)).Call, &reply, func(err error) {
		svc.mu.Lock()
		state.outcome.update(reply.Rows, false)
		svc.mu.Unlock()

		svc.Reload()
		done(err)
	})
}

// Reload makes the next call of Waiting fetch the list.
func (svc *Service) Reload() {
	svc.mu.Lock()
	svc.state.waiting.requestedAt = time.Time{}
	svc.state.waiting.changedAt = svc.device.Now()
	svc.mu.Unlock()
	svc.device.MarkChanged()
}

func (svc *Service) currentState() *loginState {
	svc.mu.Lock()
	defer svc.mu.Unlock()
	return svc.state
}

func newRequest(rows []protocol.WaitingRow) protocol.ContactRequest {
	out := protocol.ContactRequest{ID: uuid.NewString()}
	for _, r := range rows {
		out.Debtors = append(out.Debtors, r.Debtor())
	}
	return out
}

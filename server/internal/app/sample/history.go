package sample

import (
	"context"
	"fmt"
	"slices"
	"sync/atomic"
	"time"

	"phonghop/server/internal/app"
	"phonghop/server/internal/app/demodata"
	"phonghop/server/internal/engine"
	"phonghop/server/internal/officialdocs"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/task"
	"phonghop/shared/domain/workday"
)

// Clock is a room's clock that Seed can set back, so that past meetings are recorded at their own times. The zero value
// follows the system clock. It is safe for concurrent use.
type Clock struct{ offset atomic.Int64 }

// Now returns the current time of the clock.
func (c *Clock) Now() time.Time { return time.Now().Add(time.Duration(c.offset.Load())) }

func (c *Clock) set(t time.Time) { c.offset.Store(int64(time.Until(t))) }

// Past is what Seed needs to record the office's earlier work. Both fields belong to the room that is seeded.
type Past struct {
	Clock     *Clock
	Documents *officialdocs.Service
}

// The people who run the past meetings.
const secretaryID, chairID meeting.PersonID = "van", "tuong"

// issuedWithinDays limits the meetings whose documents are issued, because signing takes seconds for each.
const issuedWithinDays = 45

// history records the past meetings with their documents and tasks, the library, and an open consultation.
type history struct {
	*Past
	services *app.Services
	files    map[string]uploadedFile
	// steps must run in the order of their times, because the times in a log never decrease.
	steps []step
}

type step struct {
	at  time.Time
	run func(context.Context) error
}

// pastStart returns 08:00 on the last weekday that is at least daysAgo days before day.
func pastStart(day time.Time, daysAgo int) time.Time {
	t := time.Date(day.Year(), day.Month(), day.Day()-daysAgo, 8, 0, 0, 0, workday.VietnamTimeZone)
	for t.Weekday() == time.Saturday || t.Weekday() == time.Sunday {
		t = t.AddDate(0, 0, -1)
	}
	return t
}

// record holds the meetings before day, and leaves the clock at the present.
func (h *history) record(ctx context.Context, day time.Time) error {
	defer h.Clock.offset.Store(0)

	documents := &issuer{history: h, keys: map[string]signingKey{}}
	h.steps = []step{{pastStart(day, 5), h.fillLibrary}, {pastStart(day, 2), h.openConsultation}}
	for n, m := range demodata.PastMeetings() {
		h.plan(n, m, pastStart(day, m.DaysAgo), documents)
	}

	slices.SortStableFunc(h.steps, func(a, b step) int { return a.at.Compare(b.at) })
	for _, s := range h.steps {
		h.Clock.set(s.at)
		if err := s.run(ctx); err != nil {
			return fmt.Errorf("sample history on %s: %w", s.at.Format(time.DateOnly), err)
		}
	}

	return nil
}

// plan adds the steps of the nth past meeting.
func (h *history) plan(n int, past demodata.PastMeeting, start time.Time, documents *issuer) {
	const item, minutes = "item-1", 90
	m, members := newPastMeeting(n, past, start)
	secretary := h.submitter(m.Key, secretaryID)
	chair := h.submitter(m.Key, chairID)

	at := func(minute int, by *commandSubmitter, commands ...meeting.Command) {
		h.steps = append(h.steps, step{
			at:  start.Add(time.Duration(minute) * time.Minute),
			run: func(ctx context.Context) error { return by.submit(ctx, commands...) },
		})
	}

	h.steps = append(h.steps, step{
		at:  start.AddDate(0, 0, -7),
		run: func(ctx context.Context) error { return createMeeting(ctx, h.services, m, h.files) },
	})

	reporter := meeting.PersonID(past.ReporterKey)
	deputy := members[1+n%3]
	absent := slices.DeleteFunc(
		[]meeting.PersonID{members[4+n%15], members[4+(n+7)%15]}[:1+n%2],
		func(p meeting.PersonID) bool { return p == reporter },
	)
	present := slices.DeleteFunc(slices.Clone(members), func(p meeting.PersonID) bool { return slices.Contains(absent, p) })
	at(-10, secretary, meeting.RecordPresence{People: append(present, secretaryID), As: attendance.Present})

	for _, p := range absent {
		at(-10, secretary, meeting.RecordPresence{People: []meeting.PersonID{p}, As: attendance.Absent})
	}

	due := start.AddDate(0, 0, past.DueInDays)
	order := fmt.Sprintf("Giao %s %s, hoàn thành trước ngày %s.", m.Items[0].Unit, past.Task, datefmt.Date(due))
	at(0, chair, meeting.OpenSitting{}, meeting.SetItemState{Item: item, To: meeting.Running}, meeting.GiveFloor{Item: item, To: reporter})
	at(25, chair, meeting.EndSpeech{Item: item, Person: reporter}, meeting.GiveFloor{Item: item, To: deputy})
	at(35, chair, meeting.EndSpeech{Item: item, Person: deputy})
	at(minutes-5, secretary, meeting.RecordConclusion{Item: item, Text: "Thống nhất với báo cáo của " + m.Items[0].Unit + ".\n" + order})
	at(minutes, chair, meeting.ApproveConclusion{Item: item, Number: 1}, meeting.Close{})

	ref := task.Ref{Task: task.ID(m.Key)}

	h.planTask(start.Add(2*time.Hour), members[0], task.Assign{
		Ref:         ref,
		Description: order,
		Due:         due.Format(time.DateOnly),
		Assignee:    task.Party{Person: reporter},
		Source:      task.Source{Meeting: m.Key, Item: item, Conclusion: 1},
	})

	if past.DaysAgo <= issuedWithinDays {
		h.steps = append(h.steps, step{start.Add(7 * time.Hour), func(ctx context.Context) error { return documents.issue(ctx, m.Key) }})
	}

	h.planTask(start.Add(6*time.Hour), reporter, task.Accept{Ref: ref})
	if past.DoneInDays > 0 {
		h.planTask(start.AddDate(0, 0, past.DoneInDays), members[0], task.Confirm{Ref: ref})
	}
}

func (h *history) submitter(meetingID string, person meeting.PersonID) *commandSubmitter {
	return &commandSubmitter{services: h.services, meetingID: meetingID, personID: string(person), clientID: "history"}
}

// newPastMeeting returns the nth past meeting, and the committee's members in order of precedence.
func newPastMeeting(n int, past demodata.PastMeeting, start time.Time) (m demodata.Meeting, members []meeting.PersonID) {
	item := demodata.Item{
		Title:           "Báo cáo về " + past.Subject,
		Kind:            demodata.KindDecide,
		ReporterKey:     past.ReporterKey,
		DurationMinutes: 90,
	}
	if past.DocumentKey != "" {
		item.DocumentKeys = []string{past.DocumentKey}
	}

	m = demodata.Meeting{
		Key:    fmt.Sprintf("chuyen-de-%d", n+1),
		Title:  "Phiên họp chuyên đề về " + past.Subject,
		Place:  demodata.Meetings(start)[0].Place,
		Start:  start,
		Status: demodata.StatusPublished,
		Body:   official.CommitteeBody,
	}

	for _, p := range demodata.People() {
		if p.IsCommitteeMember {
			members = append(members, meeting.PersonID(p.Key))
		}
		if p.IsCommitteeMember || p.Key == string(secretaryID) {
			m.Participants = append(m.Participants, demodata.Participant{PersonKey: p.Key, Role: p.Role})
		}
		if p.Key == past.ReporterKey {
			item.Unit = p.Unit
		}
	}

	m.Items = []demodata.Item{item}
	return m, members
}

func (h *history) planTask(at time.Time, by meeting.PersonID, c task.Command) {
	key := engine.CommandKey{PersonID: string(by), ClientID: "history", CommandID: fmt.Sprintf("task-%d", len(h.steps))}
	h.steps = append(h.steps, step{at, func(ctx context.Context) error {
		r, err := h.services.Registry.Tasks().Do(ctx, engine.TaskCommand{Key: key, Payload: c})
		if err == nil && r.Code != "" {
			return fmt.Errorf("%s: %s: %s", c.Kind(), r.Code, r.RefusalSubject)
		}
		return err
	}})
}

package task_test

import (
	"errors"
	"strings"
	"time"

	"pgregory.net/rapid"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/task"
	"phonghop/shared/domain/workday"
)

// Test participants. The chair assigns tasks, the clerk enters them for the chair, and admin manages the roster.
const (
	chair        task.PersonID = "chair"
	clerk        task.PersonID = "clerk"
	leadAssignee task.PersonID = "lead"
	helper       task.PersonID = "helper"
	staff        task.PersonID = "staff"
	junior       task.PersonID = "junior"
	admin        task.PersonID = "desk"
	guest        task.PersonID = "guest"
)

var allPeople = []task.PersonID{chair, clerk, leadAssignee, helper, staff, junior, admin, guest}

// parseTime parses a time in Vietnam's zone.
func parseTime(s string) time.Time {
	t, err := time.ParseInLocation("2006-01-02 15:04", s, workday.VietnamTimeZone)
	if err != nil {
		panic(err)
	}
	return t.UTC()
}

var noon = parseTime("2026-11-24 12:00")

func newParty(who task.PersonID) task.Party {
	return task.Party{Person: who, Name: "Ông " + string(who), Unit: "Sở " + string(who)}
}

func actor(who task.PersonID) task.Actor {
	a := task.Actor{Person: who, MayAssign: who == chair, IsRoomSecretary: who == admin, IsServer: who == ""}
	if who == clerk {
		a.MayAssignFor = []task.PersonID{chair}
	}
	return a
}

// fixture is an in-memory task server with all tasks and each person's list.
type fixture struct {
	allTasks      task.List
	listsByPerson map[task.PersonID]task.List
	events        []task.Event
	now           time.Time
}

func newFixture() *fixture {
	return &fixture{allTasks: task.List{}.WithoutSizeLimit(), listsByPerson: map[task.PersonID]task.List{}, now: noon}
}

func (w *fixture) do(who task.PersonID, c task.Command) ([]task.Event, error) {
	events, err := task.Decide(w.allTasks, actor(who), c, w.now)
	for _, e := range events {
		before, _ := w.allTasks.Task(e.Body.TaskID())
		w.allTasks = task.Apply(w.allTasks, e)
		after, _ := w.allTasks.Task(e.Body.TaskID())
		for _, c := range task.DeliveriesForEvent(before, after, e) {
			w.listsByPerson[c.To] = task.Apply(w.listsByPerson[c.To], w.listsByPerson[c.To].EventOrFullTaskToSend(c.Event, after))
		}
	}

	w.events = append(w.events, events...)
	w.now = w.now.Add(time.Minute)
	return events, err
}

func (w *fixture) mustDo(t rapid.TB, who task.PersonID, commands ...task.Command) {
	t.Helper()
	for _, c := range commands {
		if events, err := w.do(who, c); err != nil || len(events) == 0 {
			t.Fatalf("%s by %q: %d events, %v", c.Kind(), who, len(events), err)
		}
	}
}

// wantRefusal checks that each command is refused with the code.
func (w *fixture) wantRefusal(t rapid.TB, code meeting.Code, who task.PersonID, commands ...task.Command) {
	t.Helper()
	for _, c := range commands {
		_, err := w.do(who, c)
		var r *meeting.Refusal
		if !errors.As(err, &r) || r.Code != code {
			t.Errorf("%s by %q: %v, want %s", c.Kind(), who, err, code)
		}
	}
}

// wantNoOp checks that the command yields no events and no error.
func (w *fixture) wantNoOp(t rapid.TB, who task.PersonID, c task.Command) {
	t.Helper()
	if events, err := w.do(who, c); err != nil || len(events) > 0 {
		t.Errorf("%s by %q once more: %+v, %v", c.Kind(), who, events, err)
	}
}

func (w *fixture) task(t rapid.TB, id task.ID) task.Task {
	t.Helper()
	got, there := w.allTasks.Task(id)
	if !there {
		t.Fatalf("there is no task %s", id)
	}
	return got
}

var taskRef = task.Ref{Task: "t1"}

func newMessage(step string, text ...string) task.Message {
	return task.Message{Step: task.StepID(step), Text: strings.Join(text, "\n")}
}

// newFixtureWithTask returns a fixture with one task. The chair is the assigner, the test person "lead" is the
// assignee, and the task has one helper.
func newFixtureWithTask(t rapid.TB) *fixture { return newFixtureWithRepeat(t, "") }

// newFixtureWithRepeat is like newFixtureWithTask for a task that repeats.
func newFixtureWithRepeat(t rapid.TB, every task.Interval) *fixture {
	w := newFixture()
	w.mustDo(t, clerk, task.Assign{
		Ref:         taskRef,
		Description: "Trình phương án sắp xếp trụ sở",
		Due:         "2026-12-15",
		Every:       every,
		Assignee:    newParty(leadAssignee),
		Helpers:     []task.Party{newParty(helper)},
		Assigner:    newParty(chair),
		Source:      task.Source{Meeting: "m-0041", Item: "i-03", Conclusion: 1, Title: "Thông báo kết luận số 45/TB-VP"},
	})

	return w
}

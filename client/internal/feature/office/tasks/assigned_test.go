//go:build !js

package tasks

import (
	"strings"
	"testing"
	"time"

	"phonghop/client/internal/core/device/devicetest"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/task"
	"phonghop/shared/protocol"
)

// A task that another person changed stays unread until the user views it, even after the app restarts. On a new
// device, earlier changes are treated as already read.
func TestUnreadTasks(t *testing.T) {
	v := sampleView()
	d := devicetest.New(t, v, now)
	d.SimulateSignIn()
	a := New(d, nil)

	news := func(a *Service) (out string) {
		b := a.Board()
		for _, r := range append(b.AssignedToUser, b.AssignedByUser...) {
			if r.HasUnseenChange {
				out += string(r.ID) + " "
			}
		}
		return out
	}
	if got := news(a); got != "" {
		t.Errorf("on a new device %q is new", got)
	}

	later := now.Add(time.Hour)
	v.Tasks = task.Apply(v.Tasks,
		task.Event{
			By:   "tuong",
			At:   later,
			Body: task.Answered{Ref: task.Ref{Task: "soon"}, Message: task.Message{Step: "a1", Text: "Đúng vậy"}},
		},
		task.Event{
			By:   "ngan",
			At:   later,
			Body: task.Reported{Ref: task.Ref{Task: "late"}, Message: task.Message{Step: "r1", Text: "Đang làm"}},
		})

	d.SetView(v)
	if got := news(a); got != "soon " {
		t.Errorf("new is %q", got)
	}

	d.SetNow(now.Add(13*time.Hour + time.Minute))
	if w := a.TakeTaskAlerts(); len(w.ChangedTasks) != 0 {
		t.Errorf("alerts during quiet hours: %+v", w)
	}

	d.SetNow(now.Add(21 * time.Hour))
	if w := a.TakeTaskAlerts(); len(w.ChangedTasks) != 1 || w.ChangedTasks[0].ID != "soon" {
		t.Errorf("told: %+v", w)
	}
	if w := a.TakeTaskAlerts(); len(w.ChangedTasks) != 0 {
		t.Errorf("told twice: %+v", w)
	}

	a.MarkTaskSeen("soon")
	if got := news(a); got != "" {
		t.Errorf("after viewing, %q is new", got)
	}

	d.Wait()
	if got := news(New(d, nil)); got != "" {
		t.Errorf("after a restart %q is new", got)
	}

	v.Tasks = task.Apply(v.Tasks, task.Event{By: "tuong", At: later, Body: task.Hidden{Ref: task.Ref{Task: "soon"}}})
	d.SetView(v)
	for _, want := range []int{1, 0} { // it was reassigned while the app was closed
		if w := New(d, nil).TakeTaskAlerts(); len(w.RemovedTasks) != want {
			t.Errorf("removed tasks: %+v, want %d", w.RemovedTasks, want)
		}
		d.Wait()
	}

	a = New(d, nil)
	a.Board()
	if len(a.RemovedTasks()) != 1 {
		t.Error("the removed task is not kept until it is dismissed")
	}

	a.DismissRemovedTask("soon")
	if len(a.RemovedTasks()) != 0 {
		t.Error("the dismissed task is still listed")
	}
}

func TestAssignedTasksByUnit(t *testing.T) {
	a := New(devicetest.New(t, sampleView(), now), nil)
	said := func(in AssignedTaskQuery) (out string) {
		for _, g := range a.AssignedTasks(in) {
			out += g.Name + ":"
			for _, r := range g.Rows {
				out += " " + string(r.ID)
			}
			out += ";"
		}
		return out
	}

	for want, in := range map[string]AssignedTaskQuery{
		": judge asks theirs;": {},
		": theirs;":            {Status: FilterLate},
		": judge asks;":        {Status: FilterNeedsAction},
		"":                     {Status: FilterFinished},
		": asks;":              {Search: "ask", GroupBy: ByMeeting},
	} {
		if got := said(in); got != want {
			t.Errorf("%+v: %q, want %q", in, got, want)
		}
	}

	units := task.NewList(
		task.Task{ID: "a", Description: "a", Assigner: task.Party{Person: "ngan"}, Assignee: task.Party{Person: "x", Unit: "Sở Xây dựng"}},
		task.Task{
			ID:          "b",
			Description: "b",
			Due:         "2027-01-04",
			Assigner:    task.Party{Person: "ngan"},
			Assignee:    task.Party{Person: "y", Unit: "Sở Tài chính"},
			State:       task.Accepted,
		})

	v := sampleView()
	v.Tasks = units

	a = New(devicetest.New(t, v, now), nil)
	if got := said(AssignedTaskQuery{GroupBy: ByUnit}); got != "Sở Tài chính: b;Sở Xây dựng: a;" {
		t.Errorf("by unit %q", got)
	}
}

func TestCanAssignTasks(t *testing.T) {
	v := sampleView()
	if New(devicetest.New(t, v, now), nil).CanAssignTasks() {
		t.Error("a member can assign tasks")
	}

	v.List.Meetings = []protocol.MeetingSummary{{ID: "m", Roles: []string{"chair"}}}
	if !New(devicetest.New(t, v, now), nil).CanAssignTasks() {
		t.Error("a chair cannot assign tasks")
	}

	v.List.Meetings = nil
	v.Me.Admin = true
	v.Roster.People = map[roster.PersonID]roster.Person{
		"van":  {ID: "van", Name: "Lê Văn"},
		"tc":   {ID: "tc", Name: "Sở Tài chính"},
		"wall": {ID: "wall", Kind: roster.KindProjector},
	}

	a := New(devicetest.New(t, v, now), nil)
	g := a.TaskAssignOptions()
	if !g.CanAssignInOwnName || len(g.People) != 2 || len(g.RecentAssignees) != 1 || g.RecentAssignees[0].ID != "van" {
		t.Errorf("%+v", g)
	}
	if lead, _, due := a.ParseTaskSentence("Sở Tài chính báo cáo trước ngày 5/2", task.Source{}); lead != "tc" || due != "2027-02-05" {
		t.Errorf("read: %q until %q", lead, due)
	}
	if lead, _, due := a.ParseTaskSentence("Báo cáo trước ngày 5/2", task.Source{}); lead != "" || due != "2027-02-05" {
		t.Errorf("read: %q until %q", lead, due)
	}
}

func TestMonthCalendarMarksHolidays(t *testing.T) {
	d := New(devicetest.New(t, sampleView(), now), nil).TaskMonthCalendar(now.AddDate(0, 1, -20))
	work := ""
	for _, off := range d.DaysOff {
		work += map[bool]string{true: "-", false: "x"}[off]
	}
	if d.TodayDate != "2027-01-28" || len(work) != 28 || !strings.HasPrefix(work, "xxx") || strings.Count(work, "x") >= 20 {
		t.Errorf("%s: %s", d.TodayDate, work)
	}
}

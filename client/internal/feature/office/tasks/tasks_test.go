//go:build !js

package tasks

import (
	"testing"
	"time"

	"phonghop/client/internal/core/device/devicetest"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/meeting/agenda/agendatest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/task"
	"phonghop/shared/domain/workday"
)

// now is a Thursday, a week before the Lunar New Year holidays.
var now = time.Date(2027, 1, 28, 9, 0, 0, 0, workday.VietnamTimeZone)

// sampleTasks returns the tasks of member Ngân: those the chair assigned to her and those she assigned.
func sampleTasks() task.List {
	var all []task.Event
	give := func(id, due string, giver, lead task.PersonID) {
		all = append(all, task.Event{
			By: giver,
			At: now.AddDate(0, 0, -20),
			Body: task.Assigned{
				Ref:         task.Ref{Task: task.ID(id)},
				Description: id,
				Due:         due,
				Assigner:    task.Party{Person: giver},
				Assignee:    task.Party{Person: lead},
			},
		})
	}

	then := func(by task.PersonID, b task.Body) { all = append(all, task.Event{By: by, At: now, Body: b}) }
	on := func(id string) task.Ref { return task.Ref{Task: task.ID(id)} }
	give("new", "2027-02-26", "tuong", "ngan")

	for _, id := range []string{"late", "soon", "holidays", "someday", "done"} {
		give(id, map[string]string{"late": "2027-01-26", "soon": "2027-01-29", "holidays": "2027-02-05"}[id], "tuong", "ngan")
		then("ngan", task.TaskAccepted{Ref: on(id)})
	}

	then("tuong", task.TaskConfirmed{Ref: on("done")})
	give("asks", "2027-03-01", "ngan", "van")
	then("van", task.ExtensionRequested{Ref: on("asks"), Step: "w1", Due: "2027-03-10", Text: "Chờ số liệu"})
	give("judge", "2027-01-20", "ngan", "van")
	then("van", task.TaskSubmitted{Ref: on("judge"), Message: task.Message{Step: "h1"}})
	give("theirs", "2027-01-20", "ngan", "van")
	then("van", task.TaskAccepted{Ref: on("theirs")})

	return task.Apply(task.List{}, all...)
}

func sampleView() session.View {
	return session.View{Me: roster.Person{ID: "ngan"}, Tasks: sampleTasks(), TasksLoaded: true}
}

func TestBoardSortsByUrgency(t *testing.T) {
	d := devicetest.New(t, sampleView(), now)
	b := New(d, nil).Board()

	order := func(all []TaskRow) (out string) {
		for _, r := range all {
			out += string(r.ID) + " "
		}
		return out
	}
	if got := order(b.AssignedToUser); got != "late soon holidays new someday done " {
		t.Errorf("mine: %s", got)
	}
	if got := order(b.AssignedByUser); got != "judge asks theirs " {
		t.Errorf("given: %s", got)
	}
	if !b.Loaded {
		t.Error("the board is not loaded")
	}

	for _, c := range []struct {
		row  TaskRow
		late bool
		days int
	}{
		{b.AssignedToUser[0], true, 2},
		{b.AssignedToUser[1], false, 1},
		{b.AssignedToUser[2], false, 5},
		{b.AssignedToUser[4], false, 0},
		{b.AssignedByUser[0], false, 6},
	} {
		if c.row.Overdue != c.late || c.row.DaysFromDeadline != c.days {
			t.Errorf("%s: late %t, %d days", c.row.ID, c.row.Overdue, c.row.DaysFromDeadline)
		}
	}
}

func TestCommandsReferToTaskResultShownToUser(t *testing.T) {
	d := devicetest.New(t, sampleView(), now)
	a := New(d, nil)

	r, ok := a.Task("judge")
	if !ok || !r.IsApprover || !r.NeedsAction {
		t.Fatalf("%+v", r)
	}

	a.ConfirmTaskComplete(r)
	open, _ := a.Task("theirs")
	a.ConfirmTaskComplete(open)
	id, _ := a.AssignTask(TaskDraft{Description: "Việc", DueDate: "2027-02-02", Assignee: "van", Helpers: []task.PersonID{"tuong"}})
	all := d.TakeCommands()

	given := all[2].(task.Assign)
	if all[0].(task.Confirm).Result != "h1" ||
		all[1].(task.Confirm).Result != "" ||
		given.Task != id ||
		!given.IssuedAt.Equal(now) ||
		len(given.Helpers) != 1 {
		t.Errorf("%+v", all)
	}

	if _, ok := a.Task("nothing"); ok {
		t.Error("an unknown task was found")
	}
}

// A conclusion yields one draft per task and skips those already assigned.
func TestSuggestConclusionTasks(t *testing.T) {
	m := agendatest.New(t)
	m.AddItem("1", 0)
	m.MustExecute("van", meeting.Publish{})
	m.MustExecute("tuong", meeting.OpenSitting{})
	m.MustExecute("van", meeting.RecordConclusion{
		Item: "1",
		Text: "Thống nhất.\nGiao Sở Tài chính hoàn thiện phương án trước ngày 15/12/2026.\nGiao Sở Nội vụ tham mưu văn bản.",
	})
	v := m.View("van")
	v.Roster = roster.State{
		People: map[roster.PersonID]roster.Person{"tc": {ID: "tc", Name: "Sở Tài chính"}, "nv": {ID: "nv", Name: "Sở Nội vụ"}},
	}
	d := devicetest.New(t, v, agendatest.CommandTime)

	all := New(d, nil).SuggestConclusionTasks("m", "1")
	if len(all) != 2 ||
		all[0].Assignee != "tc" ||
		all[0].DueDate != "2026-12-15" ||
		all[0].Assigner != "tuong" ||
		all[0].Source.Conclusion != 1 {
		t.Fatalf("%+v", all)
	}

	v.Tasks = task.Apply(task.List{}, task.Event{
		By: "van",
		At: agendatest.CommandTime,
		Body: task.Assigned{
			Ref:         task.Ref{Task: "t"},
			Description: all[0].Description,
			Source:      all[0].Source,
			Assigner:    task.Party{Person: "tuong"},
			Assignee:    task.Party{Person: "tc"},
		},
	})

	left := New(devicetest.New(t, v, agendatest.CommandTime), nil).SuggestConclusionTasks("m", "1")
	if len(left) != 1 || left[0].Assignee != "nv" {
		t.Errorf("after the first was given: %+v", left)
	}
	if !New(devicetest.New(t, v, agendatest.CommandTime), nil).HasUnassignedTasks("m", "1") {
		t.Error("the second task counts as assigned")
	}

	v.Tasks = task.Apply(v.Tasks, task.Event{By: "van", At: agendatest.CommandTime, Body: task.Assigned{
		Ref:         task.Ref{Task: "u"},
		Description: "Soạn công văn",
		Source:      task.Source{Meeting: "m", Item: "1"},
		Assigner:    task.Party{Person: "tuong"},
		Assignee:    task.Party{Person: "nv"},
	}})

	if New(devicetest.New(t, v, agendatest.CommandTime), nil).HasUnassignedTasks("m", "1") {
		t.Error("a task in other words does not count as assigned")
	}
}

func TestRestrictedConclusionSuggestsOnlyPeopleWhoMaySeeIt(t *testing.T) {
	m := agendatest.New(t)
	m.AddItem("1", 0)
	m.MustExecute("van", meeting.SetAudience{ID: "1", Restricted: true, Audience: []meeting.PersonID{"tuong", "van", "ngan"}})
	m.MustExecute("van", meeting.Publish{})
	m.MustExecute("tuong", meeting.OpenSitting{})
	m.MustExecute("van", meeting.RecordConclusion{
		Item: "1",
		Text: "Giao Sở Tài chính rà soát quy hoạch cán bộ.\nGiao Sở Nội vụ tham mưu văn bản.",
	})
	v := m.View("van")

	v.Roster = roster.State{
		People: map[roster.PersonID]roster.Person{
			"tc":   {ID: "tc", Name: "Sở Tài chính"},
			"nv":   {ID: "nv", Name: "Giám đốc", Unit: "Sở Nội vụ"},
			"ngan": {ID: "ngan", Name: "Phó Giám đốc", Unit: "Sở Nội vụ", Order: 2},
		},
	}

	a := New(devicetest.New(t, v, agendatest.CommandTime), nil)
	all := a.SuggestConclusionTasks("m", "1")
	if len(all) != 2 || all[0].Assignee != "" || all[1].Assignee != "ngan" {
		t.Fatalf("%+v", all)
	}

	lead, helpers, _ := a.ParseTaskSentence("Giao Sở Tài chính phối hợp với Sở Nội vụ rà soát", all[0].Source)
	if lead == "tc" || (len(helpers) > 0 && helpers[0] != "ngan") {
		t.Errorf("%q, %q", lead, helpers)
	}
}

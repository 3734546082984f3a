//go:build !js

package assigning

import (
	"testing"
	"time"

	"phonghop/client/internal/agenda/agendatest"
	"phonghop/client/internal/device/devicetest"
	"phonghop/client/internal/session"
	"phonghop/shared/meeting"
	"phonghop/shared/roster"
	"phonghop/shared/task"
	"phonghop/shared/workday"
)

// now is a Thursday, a week before the holidays of the new year.
var now = time.Date(2027, 1, 28, 9, 0, 0, 0, workday.Zone)

// tasks are what the member Ngân sees: what the chair gave her, and what she gave.
func tasks() task.List {
	var all []task.Event
	give := func(id, due string, giver, lead task.PersonID) {
		all = append(all, task.Event{By: giver, At: now.AddDate(0, 0, -20), Body: task.Assigned{Ref: task.Ref{Task: task.ID(id)}, Description: id, Due: due, Assigner: task.Party{Person: giver}, Assignee: task.Party{Person: lead}}})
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

func view() session.View {
	return session.View{Me: roster.Person{ID: "ngan"}, Tasks: tasks(), TasksKnown: true}
}

func TestWhatIsToBeLookedAtFirst(t *testing.T) {
	d := devicetest.New(t, view(), now)
	b := New(d, nil).Tasks()
	order := func(all []Row) (out string) {
		for _, r := range all {
			out += string(r.ID) + " "
		}
		return out
	}
	if got := order(b.Mine); got != "new late soon holidays someday done " {
		t.Errorf("mine: %s", got)
	}
	if got := order(b.Given); got != "judge asks theirs " {
		t.Errorf("given: %s", got)
	}
	if b.Waiting != 3 || b.Late != 2 || !b.Known {
		t.Errorf("%d wait, %d are late", b.Waiting, b.Late)
	}
	for _, c := range []struct {
		row  Row
		late bool
		days int
	}{{b.Mine[1], true, 2}, {b.Mine[2], false, 1}, {b.Mine[3], false, 5}, {b.Mine[4], false, 0}, {b.Given[0], false, 6}} {
		if c.row.Late != c.late || c.row.Days != c.days {
			t.Errorf("%s: late %t, %d days", c.row.ID, c.row.Late, c.row.Days)
		}
	}
}

// What is tapped on what one has read names what was read.
func TestStepsNameWhatWasRead(t *testing.T) {
	d := devicetest.New(t, view(), now)
	a := New(d, nil)
	r, ok := a.Task("judge")
	if !ok || !r.Decides || !r.Waits {
		t.Fatalf("%+v", r)
	}
	a.ConfirmTask(r)
	a.ReturnTask(r, "Thiếu phụ lục")
	open, _ := a.Task("theirs")
	a.ConfirmTask(open)
	id, _ := a.GiveTask(Wish{What: "Việc", Due: "2027-02-02", Lead: "van", Helpers: []task.PersonID{"tuong"}})
	all := d.Wishes()
	given := all[3].(task.Assign)
	if all[0].(task.Confirm).Result != "h1" || all[1].(task.Return).Result != "h1" || all[2].(task.Confirm).Result != "" || given.Task != id || !given.IssuedAt.Equal(now) || len(given.Helpers) != 1 {
		t.Errorf("%+v", all)
	}
	if _, ok := a.Task("nothing"); ok {
		t.Error("there is a task that nobody gave")
	}
}

// A conclusion becomes tasks with a tap each, and none twice.
func TestTasksOfAConclusion(t *testing.T) {
	m := agendatest.New(t)
	m.Item("1", 0)
	m.Do("van", meeting.Publish{})
	m.Do("tuong", meeting.OpenSitting{})
	m.Do("van", meeting.RecordConclusion{Item: "1", Text: "Thống nhất.\nGiao Sở Tài chính hoàn thiện phương án trước ngày 15/12/2026.\nGiao Sở Nội vụ tham mưu văn bản."})
	v := m.View("van")
	v.Roster = roster.State{People: map[roster.PersonID]roster.Person{"tc": {ID: "tc", Name: "Sở Tài chính"}, "nv": {ID: "nv", Name: "Sở Nội vụ"}}}
	d := devicetest.New(t, v, agendatest.Noon)
	all := New(d, nil).ConclusionTasks("m", "1")
	if len(all) != 2 || all[0].Lead != "tc" || all[0].Due != "2026-12-15" || all[0].Giver != "tuong" || all[0].Source.Conclusion != 1 {
		t.Fatalf("%+v", all)
	}
	v.Tasks = task.Apply(task.List{}, task.Event{By: "van", At: agendatest.Noon, Body: task.Assigned{Ref: task.Ref{Task: "t"}, Description: all[0].What, Source: all[0].Source, Assigner: task.Party{Person: "tuong"}, Assignee: task.Party{Person: "tc"}}})
	if left := New(devicetest.New(t, v, agendatest.Noon), nil).ConclusionTasks("m", "1"); len(left) != 1 || left[0].Lead != "nv" {
		t.Errorf("after the first was given: %+v", left)
	}
}

// The words of a restricted item are proposed to nobody who may not know them.
func TestARestrictedConclusionStaysAmongItsPeople(t *testing.T) {
	m := agendatest.New(t)
	m.Item("1", 0)
	m.Do("van", meeting.SetAudience{ID: "1", Restricted: true, Audience: []meeting.PersonID{"tuong", "van", "ngan"}})
	m.Do("van", meeting.Publish{})
	m.Do("tuong", meeting.OpenSitting{})
	m.Do("van", meeting.RecordConclusion{Item: "1", Text: "Giao Sở Tài chính rà soát quy hoạch cán bộ.\nGiao Sở Nội vụ tham mưu văn bản."})
	v := m.View("van")
	v.Roster = roster.State{People: map[roster.PersonID]roster.Person{"tc": {ID: "tc", Name: "Sở Tài chính"}, "nv": {ID: "nv", Name: "Giám đốc", Unit: "Sở Nội vụ"}, "ngan": {ID: "ngan", Name: "Phó Giám đốc", Unit: "Sở Nội vụ", Order: 2}}}
	a := New(devicetest.New(t, v, agendatest.Noon), nil)
	all := a.ConclusionTasks("m", "1")
	if len(all) != 1 || all[0].Lead != "ngan" {
		t.Fatalf("%+v", all)
	}
	if lead, helpers, _ := a.ReadTask("Giao Sở Tài chính phối hợp với Sở Nội vụ rà soát", all[0].Source); lead == "tc" || len(helpers) > 0 && helpers[0] != "ngan" {
		t.Errorf("%q, %q", lead, helpers)
	}
}

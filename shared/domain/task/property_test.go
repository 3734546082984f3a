package task_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"pgregory.net/rapid"

	"phonghop/shared/domain/task"
)

func snapshot(t rapid.TB, list task.List) string {
	t.Helper()
	data, err := list.Snapshot()
	if err != nil {
		t.Fatal(err)
	}
	return string(data)
}

func genCommand(t *rapid.T) task.Command {
	id := func(all ...string) string { return rapid.SampledFrom(all).Draw(t, "id") }
	on := task.Ref{Task: task.ID(id("t1", "t1", "t2", "t3", "t4", "t9"))}
	who := func() task.Party { return newParty(rapid.SampledFrom(allPeople).Draw(t, "who")) }

	text := id("", "Một", "Hai")
	day := id("", "2026-11-23", "2026-12-01", "2026-12-31")
	said := newMessage(id("s1", "s2", "s3", "s4"), text)
	switch rapid.IntRange(0, 16).Draw(t, "kind") {
	case 0, 1:
		return task.Assign{
			Ref:         on,
			Description: "Việc",
			Due:         day,
			Assignee:    who(),
			Helpers:     []task.Party{who(), who()},
			Parent:      task.ID(id("", "t1", "t2")),
		}
	case 2:
		return task.Accept{Ref: on}
	case 3:
		return task.Report{Ref: on, Message: said}
	case 4:
		return task.Ask{Ref: on, Message: said}
	case 5:
		return task.Answer{Ref: on, Message: said}
	case 6, 7:
		return task.SetDue{Ref: on, Step: said.Step, Due: day, Text: text}
	case 8:
		return task.Reassign{Ref: on, Step: said.Step, To: who(), Text: text}
	case 9:
		return task.Decline{Ref: on, Request: said.Step, Text: text}
	case 10, 11:
		if rapid.Bool().Draw(t, "entered") {
			return task.EnterResult{Ref: on, Message: said, Last: task.StepID(id("", "s1", "s2", "s3"))}
		}
		return task.Submit{Ref: on, Message: said, Last: task.StepID(id("", "s1", "s2", "s3"))}
	case 12:
		return task.Confirm{Ref: on, Result: task.StepID(id("", "s1", "s2", "s3"))}
	case 13:
		return task.Return{Ref: on, Result: task.StepID(id("", "s1", "s2", "s3")), Text: text}
	case 14:
		return task.Withdraw{Ref: on, Text: text}
	case 15:
		return task.Amend{Ref: on, Description: "Việc " + text, Helpers: []task.Party{who()}}
	}

	return task.RemovePerson{Ref: on, Person: who().Person}
}

// runRandomCommands runs random commands by random actors and calls afterEach after each command.
func runRandomCommands(
	t *rapid.T,
	afterEach func(w *fixture, before task.List, who task.PersonID, c task.Command, events []task.Event, err error),
) *fixture {
	w := newFixtureWithTask(t)
	for range rapid.IntRange(1, 30).Draw(t, "commands") {
		who := rapid.SampledFrom(append([]task.PersonID{""}, allPeople...)).Draw(t, "actor")
		c := genCommand(t)
		before := w.allTasks
		events, err := w.do(who, c)
		if afterEach != nil {
			afterEach(w, before, who, c, events, err)
		}
	}

	return w
}

// Each person has their own event stream. Replaying that stream alone must produce exactly the tasks that involve the
// person.
func TestEachPersonsTaskListIsRebuiltFromOwnStream(t *testing.T) {
	rapid.Check(t, func(rt *rapid.T) {
		w := runRandomCommands(rt, nil)
		for _, who := range allPeople {
			var his []task.Task
			for _, x := range w.allTasks.All() {
				if x.Involves(who) {
					his = append(his, x)
				}
			}
			if want, got := snapshot(rt, task.NewList(his...)), snapshot(rt, w.listsByPerson[who]); want != got {
				rt.Fatalf("the book of %s\nwant %s\ngot  %s", who, want, got)
			}
		}
	})
}

func TestReplayOfTheLogEqualsTheLiveState(t *testing.T) {
	rapid.Check(t, func(rt *rapid.T) {
		w := runRandomCommands(rt, nil)
		var again []task.Event
		for _, e := range w.events {
			data, err := task.EncodeBody(e.Body)
			if err != nil {
				rt.Fatal(err)
			}
			if e.Body, err = task.DecodeBody(data); err != nil {
				rt.Fatal(err)
			}
			again = append(again, e)
		}

		want := snapshot(rt, w.allTasks)
		if got := snapshot(rt, task.Apply(task.List{}, again...)); want != got {
			rt.Fatalf("replayed\nwant %s\ngot  %s", want, got)
		}

		restored, err := task.Restore([]byte(want))
		if err != nil || snapshot(rt, restored) != want {
			rt.Fatalf("restored %s, %v", snapshot(rt, restored), err)
		}
	})
}

// Repeating a command from a second device changes nothing, and a refused command has no effect.
func TestCommandsAreIdempotent(t *testing.T) {
	rapid.Check(t, func(rt *rapid.T) {
		runRandomCommands(rt, func(w *fixture, before task.List, who task.PersonID, c task.Command, events []task.Event, err error) {
			if err != nil {
				if len(events) > 0 || snapshot(rt, before) != snapshot(rt, w.allTasks) {
					rt.Fatalf("%s was refused and has left something", c.Kind())
				}
				return
			}

			again, err := task.Decide(w.allTasks, actor(who), c, w.now)
			if t, there := w.allTasks.Task(c.TaskID()); len(events) > 0 && there && who != "" && !t.Involves(who) {
				return // the actor gave up the right
			}
			if len(again) > 0 || err != nil {
				rt.Fatalf("%+v by %s once more: %+v, %v", c, who, again, err)
			}
		})
	})
}

// A task is never assigned to the assigner of one of its ancestors. A finished task stays finished unless its assigner
// reopens it. No subtask stays unfinished after its parent is finished.
func TestInvariants(t *testing.T) {
	rapid.Check(t, func(rt *rapid.T) {
		runRandomCommands(rt, func(w *fixture, before task.List, who task.PersonID, c task.Command, _ []task.Event, _ error) {
			for _, x := range w.allTasks.All() {
				old, _ := before.Task(x.ID)
				parent, _ := w.allTasks.Task(x.Parent)
				switch {
				case slices.Contains(x.AncestorAssigners, x.Assignee.Person):
					rt.Fatalf("%s leads a part of what he gave: %+v", x.Assignee.Person, x)
				case old.IsFinished() && !x.IsFinished() && !old.MayActAsAssigner(who):
					rt.Fatalf("%s by %s has opened what was over", c.Kind(), who)
				case parent.IsFinished() && !x.IsFinished():
					rt.Fatalf("the part %s has outlived its whole", x.ID)
				case x.Assignee.Person == "" || x.Assigner.Person == "" || x.IsHelper(x.Assignee.Person):
					rt.Fatalf("whose is %+v", x)
				case x.Due != old.Due && old.ID != "" && !old.MayActAsAssigner(who):
					rt.Fatalf("%s has moved his own last day", who)
				}
			}
		})
	})
}

// A list stays within its limits, with thousands of tasks or with very long texts.
func TestListSizeIsBounded(t *testing.T) {
	novel := make([]byte, task.MaxText)
	for i := range novel {
		novel[i] = '<' // six bytes each, as JSON
	}

	long := task.Task{Description: string(novel), Assigner: newParty(chair), Assignee: newParty(leadAssignee)}
	for n := range task.MaxSteps {
		long.Steps = append(long.Steps, task.HistoryStep{Kind: "task.reported", At: noon.Add(time.Duration(n)), Text: string(novel[:300])})
	}

	var all []task.Task
	for n := range 60 {
		long.ID = task.ID(fmt.Sprint("n", n))
		long.AssignedAt = noon
		long.UpdatedAt = noon.Add(time.Duration(n) * time.Minute)
		all = append(all, long)
	}

	b := task.Apply(task.NewList(all...), task.Event{
		By:   chair,
		At:   noon.Add(time.Hour * 9),
		Body: task.Assigned{Ref: taskRef, Description: "Việc", Assigner: newParty(chair), Assignee: newParty(leadAssignee)},
	})
	if size := len(snapshot(t, b)); size > task.MaxListSize+100 || b.Len() != 61 {
		t.Errorf("%d bytes, %d tasks", size, b.Len())
	}
	if newest, _ := b.Task("n59"); len(newest.Steps) != task.MaxSteps {
		t.Errorf("what was touched last has lost steps: %d", len(newest.Steps))
	}
	if oldest, _ := b.Task("n0"); len(oldest.Steps) != 1 {
		t.Errorf("what has rested longest keeps %d steps", len(oldest.Steps))
	}
}

func TestListEvictsOldestFinishedTasks(t *testing.T) {
	var all []task.Event
	for n := range 300 {
		on := task.Ref{Task: task.ID(fmt.Sprintf("t%03d", n))}
		at := noon.Add(time.Duration(n) * time.Minute)
		all = append(all, task.Event{
			By:   chair,
			At:   at,
			Body: task.Assigned{Ref: on, Description: "Việc", Assigner: newParty(chair), Assignee: newParty(leadAssignee)},
		})
		if n != 0 {
			all = append(all, task.Event{By: chair, At: at, Body: task.TaskConfirmed{Ref: on}})
		}
	}

	b := task.Apply(task.List{}, all...)
	_, open := b.Task("t000")
	_, old := b.Task("t099")

	_, kept := b.Task("t100")
	if b.Len() != 201 || !open || old || !kept {
		t.Errorf("%d stay: what is open %t, what ended long ago %t, lately %t", b.Len(), open, old, kept)
	}
}

func TestReturningEvictedTaskPutsItBackInList(t *testing.T) {
	w := newFixture()
	for n := range 210 {
		on := task.Ref{Task: task.ID(fmt.Sprint("t", n))}
		w.mustDo(t, chair, task.Assign{Ref: on, Description: "Việc", Assignee: newParty(leadAssignee)}, task.Confirm{Ref: on})
	}

	if _, there := w.listsByPerson[leadAssignee].Task("t0"); there || w.allTasks.Len() != 210 {
		t.Fatalf("of %d tasks the first is still in his book: %t", w.allTasks.Len(), there)
	}

	w.mustDo(t, chair, task.Return{Ref: task.Ref{Task: "t0"}, Text: "Bổ sung số liệu"})
	if got, _ := w.listsByPerson[leadAssignee].Task("t0"); got.State != task.Accepted || len(got.Steps) != 3 {
		t.Errorf("he knows %+v", got)
	}
}

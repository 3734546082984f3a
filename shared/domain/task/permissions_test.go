package task_test

import (
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/task"
)

// sampleCommands returns one valid command of each kind.
func sampleCommands() []task.Command {
	return []task.Command{
		task.Assign{
			Ref:         task.Ref{Task: "t2"},
			Description: "Báo cáo tiến độ",
			Due:         "2026-12-10",
			Assignee:    newParty(staff),
			IssuedAt:    noon,
		},
		task.Assign{Ref: task.Ref{Task: "t3"}, Description: "Rà soát số liệu", Assignee: newParty(staff), Parent: "t1"},
		task.Accept{Ref: taskRef},
		task.Report{Ref: taskRef, Message: newMessage("s1", "Đã xong phần một")},
		task.Ask{Ref: taskRef, Message: newMessage("s2", "Có gồm trụ sở cũ không?")},
		task.Answer{Ref: taskRef, Message: newMessage("s3", "Có")},
		task.SetDue{Ref: taskRef, Step: "s4", Due: "2026-12-31", Text: "Chờ số liệu"},
		task.Reassign{Ref: taskRef, Step: "s5", To: newParty(junior), Text: "Đi công tác"},
		task.Decline{Ref: taskRef, Request: "wish", Text: "Cần đúng hạn"},
		task.Submit{Ref: taskRef, Message: newMessage("s6", "Đã trình")},
		task.EnterResult{Ref: taskRef, Message: newMessage("s7", "Đã xong")},
		task.Confirm{Ref: taskRef, Result: "result"},
		task.Return{Ref: taskRef, Result: "result", Text: "Thiếu phụ lục"},
		task.Withdraw{Ref: taskRef, Text: "Không cần nữa"},
		task.Amend{Ref: taskRef, Description: "Trình phương án khác"},
		task.SetReminders{Ref: taskRef, Rules: &task.ReminderRules{Before: []int{1}}},
		task.StopRepeating{Ref: taskRef},
		task.TakeOver{Ref: taskRef, By: newParty(admin)},
	}
}

// The golden file lists the permissions in each state. Change that file only when a permission is meant to change.
func TestPermissionMatrix(t *testing.T) {
	var out strings.Builder
	for _, state := range []string{
		"given", "accepted", "asked for more time", "handed in", "confirmed", "withdrawn", "the giver has left",
	} {
		fmt.Fprintf(&out, "== %s\n%-16s", state, "")
		for _, who := range allPeople {
			fmt.Fprintf(&out, "%-14s", who)
		}

		out.WriteString("\n")
		w := newFixtureInState(t, state)
		for _, c := range sampleCommands() {
			name := strings.TrimPrefix(c.Kind(), "task.")
			if g, ok := c.(task.Assign); ok && g.Parent != "" {
				name = "give a part"
			}
			fmt.Fprintf(&out, "%-16s", name)
			for _, who := range allPeople {
				fmt.Fprintf(&out, "%-14s", commandOutcome(w, who, c))
			}
			out.WriteString("\n")
		}
	}

	table := strings.ReplaceAll(out.String(), " \n", "\n")
	for strings.Contains(table, " \n") {
		table = strings.ReplaceAll(table, " \n", "\n")
	}

	const path = "testdata/rights.txt"
	if *update {
		if err := os.WriteFile(path, []byte(table), 0o644); err != nil {
			t.Fatal(err)
		}
	}

	want, err := os.ReadFile(path)
	if err != nil || string(want) != table {
		t.Errorf("rights have changed (go test -update writes them): %v\n%s", err, table)
	}
}

func commandOutcome(w *fixture, who task.PersonID, c task.Command) string {
	events, err := task.Decide(w.allTasks, actor(who), c, w.now)
	var r *meeting.Refusal
	switch {
	case errors.As(err, &r):
		return string(r.Code)
	case len(events) == 0:
		return "-"
	}

	return "yes"
}

func newFixtureInState(t *testing.T, state string) *fixture {
	w := newFixtureWithRepeat(t, task.Monthly)
	if state != "given" {
		w.mustDo(t, leadAssignee, task.Accept{Ref: taskRef})
	}

	switch state {
	case "asked for more time":
		w.mustDo(t, leadAssignee, task.SetDue{Ref: taskRef, Step: "wish", Due: "2026-12-20", Text: "Chờ ý kiến"})
	case "handed in":
		w.mustDo(t, leadAssignee, task.Submit{Ref: taskRef, Message: newMessage("result", "Xong")})
	case "confirmed":
		w.mustDo(t, leadAssignee, task.Submit{Ref: taskRef, Message: newMessage("result", "Xong")})
		w.mustDo(t, chair, task.Confirm{Ref: taskRef, Result: "result"})
	case "withdrawn":
		w.mustDo(t, chair, task.Withdraw{Ref: taskRef, Text: "Đã có chỉ đạo khác"})
	case "the giver has left":
		w.mustDo(t, "", task.RemovePerson{Ref: taskRef, Person: chair})
	}

	return w
}

// Every command kind must have a sample, so that the permission table covers it.
func TestEveryCommandKindHasSample(t *testing.T) {
	var kinds []string
	for _, c := range sampleCommands() {
		kinds = append(kinds, c.Kind())
	}
	slices.Sort(kinds)
	if got := slices.Compact(kinds); !slices.Equal(got, task.CommandKinds()) {
		t.Errorf("%v, want %v", got, task.CommandKinds())
	}
}

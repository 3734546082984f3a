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

// samples returns one valid command of each kind.
func samples() []task.Command {
	return []task.Command{
		task.Assign{Ref: task.Ref{Task: "t2"}, Description: "Báo cáo tiến độ", Due: "2026-12-10", Assignee: party(staff), IssuedAt: noon},
		task.Assign{Ref: task.Ref{Task: "t3"}, Description: "Rà soát số liệu", Assignee: party(staff), Parent: "t1"},
		task.Accept{Ref: on},
		task.Report{Ref: on, Message: message("s1", "Đã xong phần một")},
		task.Ask{Ref: on, Message: message("s2", "Có gồm trụ sở cũ không?")},
		task.Answer{Ref: on, Message: message("s3", "Có")},
		task.SetDue{Ref: on, Step: "s4", Due: "2026-12-31", Text: "Chờ số liệu"},
		task.Reassign{Ref: on, Step: "s5", To: party(junior), Text: "Đi công tác"},
		task.Decline{Ref: on, Request: "wish", Text: "Cần đúng hạn"},
		task.Submit{Ref: on, Message: message("s6", "Đã trình")},
		task.Confirm{Ref: on, Result: "result"},
		task.Return{Ref: on, Result: "result", Text: "Thiếu phụ lục"},
		task.Withdraw{Ref: on, Text: "Không cần nữa"},
		task.Amend{Ref: on, Description: "Trình phương án khác"},
		task.SetReminders{Ref: on, Rules: &task.ReminderRules{Before: []int{1}}},
		task.TakeOver{Ref: on, By: party(admin)},
	}
}

// The golden table lists the permissions in each state. Change it only when a permission is meant to change.
func TestPermissionMatrix(t *testing.T) {
	var out strings.Builder
	for _, state := range []string{"given", "accepted", "asked for more time", "handed in", "confirmed", "withdrawn", "the giver has left"} {
		fmt.Fprintf(&out, "== %s\n%-16s", state, "")
		for _, who := range allPeople {
			fmt.Fprintf(&out, "%-14s", who)
		}
		out.WriteString("\n")
		w := inState(t, state)
		for _, c := range samples() {
			name := strings.TrimPrefix(c.Kind(), "task.")
			if g, ok := c.(task.Assign); ok && g.Parent != "" {
				name = "give a part"
			}
			fmt.Fprintf(&out, "%-16s", name)
			for _, who := range allPeople {
				fmt.Fprintf(&out, "%-14s", verdict(w, who, c))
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

func verdict(w *fixture, who task.PersonID, c task.Command) string {
	events, err := task.Decide(w.all, actor(who), c, w.now)
	var r *meeting.Refusal
	switch {
	case errors.As(err, &r):
		return string(r.Code)
	case len(events) == 0:
		return "-"
	}
	return "yes"
}

func inState(t *testing.T, state string) *fixture {
	w := newFixtureWithTask(t)
	if state != "given" {
		w.must(t, lead, task.Accept{Ref: on})
	}
	switch state {
	case "asked for more time":
		w.must(t, lead, task.SetDue{Ref: on, Step: "wish", Due: "2026-12-20", Text: "Chờ ý kiến"})
	case "handed in":
		w.must(t, lead, task.Submit{Ref: on, Message: message("result", "Xong")})
	case "confirmed":
		w.must(t, lead, task.Submit{Ref: on, Message: message("result", "Xong")})
		w.must(t, chair, task.Confirm{Ref: on, Result: "result"})
	case "withdrawn":
		w.must(t, chair, task.Withdraw{Ref: on, Text: "Đã có chỉ đạo khác"})
	case "the giver has left":
		w.must(t, "", task.RemovePerson{Ref: on, Person: chair})
	}
	return w
}

// Every command kind must be in the table.
func TestSamplesAreComplete(t *testing.T) {
	var kinds []string
	for _, c := range samples() {
		kinds = append(kinds, c.Kind())
	}
	slices.Sort(kinds)
	if got := slices.Compact(kinds); !slices.Equal(got, task.CommandKinds()) {
		t.Errorf("%v, want %v", got, task.CommandKinds())
	}
}

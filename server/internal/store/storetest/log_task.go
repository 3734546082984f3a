package storetest

import (
	"errors"
	"fmt"
	"reflect"
	"testing"
	"time"

	"phonghop/server/internal/engine"
)

// testLogAppendsBatchForSeveralOwners checks a batch with events for several stream owners, such as a task and the
// task lists of the people involved. The batch must be stored completely or not at all.
func testLogAppendsBatchForSeveralOwners(t *testing.T, open func() engine.Log) {
	l := open()
	batchFor := func(name string, seq uint64) engine.LogWriteBatch {
		return engine.LogWriteBatch{Owner: name, Entries: []engine.LogEntry{newEntry(name, seq)}}
	}
	receipt := engine.Receipt{CommandKey: engine.CommandKey{PersonID: "an", ClientID: "c", CommandID: "k1"}}
	mustAppend(t, l, engine.LogWriteBatch{
		Owner:       "tasks",
		Receipts:    []engine.Receipt{receipt},
		OtherOwners: []engine.LogWriteBatch{batchFor("task/t1", 1), batchFor("tasks/an", 1), batchFor("tasks/binh", 1)},
	})

	row := engine.TaskRow{TaskID: "t9", RootTaskID: "t9", People: []string{"an"}}
	err := l.Append(t.Context(), engine.LogWriteBatch{
		Owner:       "tasks",
		Tasks:       []engine.TaskRow{row},
		OtherOwners: []engine.LogWriteBatch{batchFor("task/t1", 2), batchFor("tasks/an", 2), batchFor("tasks/binh", 1)},
	})
	if !errors.Is(err, engine.ErrConflict) {
		t.Fatalf("Append with a used sequence number: %v", err)
	}

	for range 2 {
		for _, name := range []string{"task/t1", "tasks/an", "tasks/binh"} {
			wantEntries(t, loadOwnerStreams(t, l, name, testReducerVersion), newEntry(name, 1))
		}
		if _, ok, err := l.Receipt(t.Context(), "tasks", receipt.CommandKey); !ok || err != nil {
			t.Errorf("the receipt: %t, %v", ok, err)
		}
		if all, err := l.Tasks(t.Context(), engine.TaskFilter{}); len(all) != 0 || err != nil {
			t.Errorf("Tasks after a rejected batch = %+v, %v, want none", all, err)
		}
		l = open()
	}
}

func testLogTasks(t *testing.T, open func() engine.Log) {
	l := open()
	row := func(id, assigner, meeting string, finished bool, people ...string) engine.TaskRow {
		return engine.TaskRow{
			TaskID:     id,
			RootTaskID: "t1",
			AssignerID: assigner,
			MeetingID:  meeting,
			DueDate:    "2026-12-15",
			People:     people,
			Finished:   finished,
			ChangedAt:  testTime,
			Body:       fmt.Appendf(nil, "{%q}", id),
		}
	}

	all := []engine.TaskRow{
		row("t1", "an", "m1", false, "an", "binh"),
		row("t2", "an", "", true, "an", "binh"),
		row("t3", "binh", "m1", false, "binh", "chi"),
		row("t4", "chi", "m2", false, "chi"),
	}

	local := all[3]
	local.ChangedAt = testTime.In(time.FixedZone("", 7*3600))
	mustAppend(t, l, engine.LogWriteBatch{
		Owner: "tasks",
		Tasks: []engine.TaskRow{row("t1", "dung", "m9", true, "dung", "an"), all[1], all[2], local},
	})
	mustAppend(t, l, engine.LogWriteBatch{Owner: "tasks", Tasks: all[:1]}) // replaces the first

	for range 2 {
		for _, c := range []struct {
			filter engine.TaskFilter
			want   []int
		}{
			{engine.TaskFilter{}, []int{0, 1, 2, 3}},
			{engine.TaskFilter{Task: "t3"}, []int{2}},
			{engine.TaskFilter{Task: "t"}, nil},
			{engine.TaskFilter{Assigner: "an"}, []int{0, 1}},
			{engine.TaskFilter{Assigner: "an", OnlyOpen: true}, []int{0}},
			{engine.TaskFilter{Assigner: "dung"}, nil},
			{engine.TaskFilter{Person: "binh"}, []int{0, 1, 2}},
			{engine.TaskFilter{Person: "binh", Meeting: "m1"}, []int{0, 2}},
			{engine.TaskFilter{Person: "dung"}, nil},
			{engine.TaskFilter{Meeting: "m2"}, []int{3}},
			{engine.TaskFilter{Meeting: "m9"}, nil},
			{engine.TaskFilter{OnlyOpen: true}, []int{0, 2, 3}},
		} {
			var want []engine.TaskRow
			for _, n := range c.want {
				want = append(want, all[n])
			}
			if got, err := l.Tasks(t.Context(), c.filter); err != nil || !reflect.DeepEqual(got, want) {
				t.Errorf("%+v:\n got %+v, %v\nwant %+v", c.filter, got, err, want)
			}
		}

		l = open()
	}
}

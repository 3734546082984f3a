package task_test

import (
	"testing"
	"time"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/secretariat/entry"
	"phonghop/shared/domain/task"
	"phonghop/shared/domain/workday"
)

func resultByPhone(step string, doneAt time.Time) task.EnterResult {
	return task.EnterResult{Ref: taskRef, Message: newMessage(step, "Đã xong"), Entry: entry.Source{At: doneAt, Evidence: entry.Phone}}
}

func TestEnteredResultCountsFromTheDayItWasDone(t *testing.T) { // [Z11]
	w := newFixtureWithTask(t) // due on 15 December
	w.now = parseTime("2026-12-18 09:00")
	done := resultByPhone("e1", parseTime("2026-12-14 12:00"))

	w.wantRefusal(t, meeting.Invalid, clerk, resultByPhone("e1", w.now.Add(time.Hour)))
	w.mustDo(t, clerk, done)
	w.wantNoOp(t, clerk, done)
	w.mustDo(t, chair, task.Confirm{Ref: taskRef, Result: "e1"})

	got := w.task(t, "t1")
	stats := task.ComputeStats([]task.Task{got}, workday.Calendar{}, w.now)
	if stats[0].CompletedOnTimeCount != 1 || got.Result.By != clerk || got.Result.For != leadAssignee {
		t.Errorf("statistics %+v, result %+v", stats, got.Result)
	}

	objection := task.Ask{Ref: taskRef, Message: newMessage("o1", "Việc này chưa xong")}
	w.wantRefusal(t, meeting.BadState, helper, objection)
	w.mustDo(t, leadAssignee, objection)
}

func TestEntryNeverReplacesTheAssigneesOwnResult(t *testing.T) { // [Z11]
	w := newFixtureWithTask(t)
	w.mustDo(t, clerk, resultByPhone("e1", noon))

	correction := resultByPhone("e2", noon)
	w.wantRefusal(t, meeting.ChangedSinceRead, clerk, correction)
	correction.Last = "e1"
	w.mustDo(t, clerk, correction)
	w.mustDo(t, leadAssignee, task.Submit{Ref: taskRef, Message: newMessage("own", "Đã xong")})

	again := resultByPhone("e3", noon)
	again.Last = "own"
	w.wantRefusal(t, meeting.GivenInPerson, clerk, again)
}

package task_test

import (
	"math"
	"slices"
	"testing"

	"phonghop/shared/domain/ink"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/task"
)

func assignWithExcerpt(to task.PersonID) task.Assign {
	line := ink.Stroke{ID: "s", Tool: ink.Line, Text: "private"}
	line.Ink, _ = ink.Box{MinX: 85, MinY: 400, MaxX: 320, MaxY: 416}.Pack()
	return task.Assign{
		Ref:         taskRef,
		Description: "Kiểm tra lại số liệu",
		Assignee:    newParty(to),
		Source:      task.Source{Meeting: "m", Item: "i", Document: "d", Version: 1, Page: 2},
		Excerpt:     &task.Excerpt{Box: [4]float64{85, 400, 320, 416}, Strokes: []ink.Stroke{line}},
	}
}

func TestExcerptIsBoundedAndPassesToSubtasks(t *testing.T) { // [Z16]
	w := newFixture()
	for _, spoil := range []func(*task.Assign){
		func(c *task.Assign) { c.Source.Page = 0 },
		func(c *task.Assign) { c.Excerpt.Box[0] = math.NaN() },
		func(c *task.Assign) { c.Excerpt.Strokes[0].Ink = "?" },
	} {
		c := assignWithExcerpt(leadAssignee)
		spoil(&c)
		w.wantRefusal(t, meeting.Invalid, chair, c)
	}

	c := assignWithExcerpt(leadAssignee)
	c.Excerpt.Strokes = slices.Repeat(c.Excerpt.Strokes, task.MaxExcerptStrokes+1)
	w.wantRefusal(t, meeting.TooMany, chair, c)

	w.mustDo(t, chair, assignWithExcerpt(leadAssignee))
	w.mustDo(t, leadAssignee, task.Assign{Ref: task.Ref{Task: "part"}, Description: "Rà soát", Assignee: newParty(staff), Parent: "t1"})
	if got := w.task(t, "part"); got.Excerpt == nil || got.Excerpt.Strokes[0].Text != "" || got.IsOfMeeting() {
		t.Errorf("%+v", got)
	}
}

func TestPassageForInformationIsOnlyRead(t *testing.T) { // [Z16]
	w := newFixture()
	c := assignWithExcerpt(leadAssignee)
	w.wantRefusal(t, meeting.NotAllowed, staff, c)

	c.IsForInformation = true
	w.mustDo(t, staff, c)
	w.wantRefusal(t, meeting.BadState, staff, task.Reassign{Ref: taskRef, To: newParty(chair)})
	w.mustDo(t, leadAssignee, task.Accept{Ref: taskRef})
	if got := w.task(t, "t1"); !got.IsFinished() {
		t.Errorf("after reading, it is %s", got.State)
	}
}

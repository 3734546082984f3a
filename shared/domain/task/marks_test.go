package task_test

import (
	"testing"
	"time"

	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/task"
	"phonghop/shared/text"
)

var markedPeople = []roster.Person{
	{ID: "nam", Name: "Lê Văn Nam", Unit: "Sở Xây dựng", Order: 1},
	{ID: "mai", Name: "Trần Thị Mai", Unit: "Sở Xây dựng", Order: 2},
}

func markingTask(description, due string, assignee roster.Person) task.Task {
	return task.Task{
		Description: description,
		Due:         due,
		Assignee:    task.Party{Person: assignee.ID, Name: assignee.Name, Unit: assignee.Unit},
		Source:      task.Source{Meeting: "m", Item: "i", Conclusion: 1},
	}
}

func describeMark(m task.Mark) string {
	switch {
	case m.IsGone:
		return "gone"
	case m.HasOtherDue:
		return "due"
	case m.HasOtherAssignee:
		return "assignee"
	case m.IsReworded:
		return "reworded"
	}
	return "same"
}

func TestMarkComparesATaskWithItsSentence(t *testing.T) {
	const road = "Giao Lê Văn Nam sửa đường liên thôn trước ngày 20/1"
	const unit = "Giao Sở Xây dựng sửa cầu"
	const unknown = "Giao Trạm y tế xã tổ chức tiêm chủng cho trẻ em trong toàn xã"
	nam := markedPeople[0]
	mai := markedPeople[1]
	for _, c := range []struct {
		task       task.Task
		text, want string
	}{
		{markingTask(road+".", "2027-01-20", nam), "Thống nhất.\n2. " + road + "; việc khác để sau.", "same"},
		{markingTask(road, "2027-01-20", nam), "Giao Lê Văn Nam sửa đường liên xã trước ngày 20/1", "reworded"},
		{markingTask(road, "2027-01-20", nam), "Giao Lê Văn Nam sửa đường liên thôn trước ngày 12/1", "due"},
		{markingTask(road, "2027-01-20", nam), "Giao Lê Văn Nam sửa đường liên thôn", "due"},
		{markingTask(road, "2027-01-20", nam), "Giao Trần Thị Mai sửa đường liên thôn trước ngày 20/1", "assignee"},
		{markingTask(road, "2027-01-20", nam), "Giao Trần Thị Mai lập dự toán trước ngày 20/1", "gone"},
		{markingTask(road, "2027-01-20", nam), "", "gone"},
		{markingTask(road, "2027-01-30", nam), road, "due"},
		{markingTask(road, "2027-01-20", mai), road, "assignee"},
		{markingTask(unit, "2027-01-20", mai), unit, "same"},
		{markingTask(unit, "2027-01-20", nam), unit + "; hoàn thành trước 25/1", "due"},
		{markingTask(unit, "", nam), unit + " qua suối ở hai thôn vùng cao bằng vốn dự phòng của năm nay", "reworded"},
		{markingTask(unit+". Báo cáo lại.", "", nam), unit + ". Báo cáo lại.", "same"},
		{markingTask(unknown, "", nam), unknown + " ta", "reworded"},
		{markingTask(unknown, "", nam), "Giao Trường mầm non tổ chức tiêm chủng cho trẻ em trong toàn xã", "assignee"},
	} {
		if got := describeMark(task.Read(c.text, markedPeople, "2027-01-02").Marks(c.task)[0]); got != c.want {
			t.Errorf("%q in %q: got %s, want %s", c.task.Description, c.text, got, c.want)
		}
	}
}

func TestQuotedSentenceIsNotTheChangedFormOfAnother(t *testing.T) {
	const kept = "Giao Lê Văn Nam sửa đường thôn Đông."
	const conclusion = "Đồng ý. " + kept + "\nHết."
	marks := task.Read(conclusion, markedPeople, "2027-01-02").Marks(
		markingTask("Giao Lê Văn Nam sửa đường thôn Tây", "", markedPeople[0]),
		markingTask(kept, "", markedPeople[0]),
		task.Task{Description: "Việc khác"},
	)

	if len(marks) != 2 || !marks[0].IsGone {
		t.Fatalf("%+v", marks)
	}
	if s := marks[1].Sentence; string([]rune(conclusion)[s.From:s.To]) != kept {
		t.Errorf("the sentence is at %d to %d", s.From, s.To)
	}
}

func TestTaskOfAPastMeeting(t *testing.T) {
	ref := task.Ref{Task: "t"}
	list := task.List{}
	do := func(c task.Command) task.Task {
		t.Helper()
		events, err := task.Decide(list, task.Actor{Person: "van", MayAssign: true}, c, time.Date(2027, 3, 1, 3, 0, 0, 0, time.UTC))
		if err != nil {
			t.Fatalf("%s: %v", c.Kind(), err)
		}
		list = task.Apply(list, events...)
		x, _ := list.Task("t")
		return x
	}

	source := task.Source{Meeting: "m", Item: "i", Conclusion: 5000}
	do(task.Assign{Ref: ref, Description: "Sửa cầu", Due: "2027-01-20", Assignee: task.Party{Person: "nam"}, Source: source})
	do(task.SetDue{Ref: ref, Step: "s", Due: "2027-01-25"})
	do(task.Confirm{Ref: ref})
	reword := task.Amend{Ref: ref, Description: "Sửa cầu treo", Conclusion: 5000, Replaces: text.BaseOf("Sửa cầu")}
	if x := do(reword); !x.IsMark() || x.Description != "Sửa cầu treo" {
		t.Errorf("a completed task did not follow its sentence: %+v", x)
	}
	if x := do(task.Amend{Ref: ref, Description: "Sửa cầu treo", Unmark: true}); x.IsMark() || x.Source.Item != "i" {
		t.Errorf("the task is still a mark, or has lost its item: %+v", x)
	}
}

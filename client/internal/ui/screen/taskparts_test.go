package screen

import (
	"slices"
	"testing"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/assigning"
	"phonghop/client/internal/device"
	"phonghop/client/internal/ui/words"
	"phonghop/shared/task"
)

func (f *fake) Subtasks(id task.ID) []assigning.Row {
	return slices.DeleteFunc(slices.Concat(f.board.Mine, f.board.Assigned), func(r assigning.Row) bool { return r.Parent != id })
}

// SubtaskAssignOptions leaves out the chairman, who gave it, and herself.
func (f *fake) SubtaskAssignOptions(task.ID) assigning.AssignOptions {
	no := func(p device.PersonRow) bool { return p.ID == "khoi" || p.ID == hoa.ID || p.Screen }
	return assigning.AssignOptions{CanAssign: true, InOwnName: true, People: slices.DeleteFunc(people(), no), Recent: people()[2:3]}
}

func (f *fake) NewSubtask(whole task.ID) assigning.Draft {
	r, _ := f.Task(whole)
	return assigning.Draft{Parent: whole, Due: r.Due}
}

// divided has a task that she leads, and what she gave of it to others.
func divided() *fake {
	f := busy()
	going := &f.board.Mine[3]
	going.CanDivide = true
	part := func(id, what, due string, lead task.Party, state task.State) assigning.Row {
		return assigning.Row{IsApprover: true, Days: 12, Task: task.Task{ID: task.ID(id), Description: what, Due: due, Assigner: me, Assignee: lead, State: state, Parent: going.ID, AssignedAt: monday, UpdatedAt: monday}}
	}
	nam := task.Party{Person: "nam", Name: "Nguyễn Hoài Nam", Position: "Chánh Văn phòng"}
	late := part("p2", "Lập dự toán kinh phí chuyển đổi số", "2026-11-19", ha, task.Accepted)
	late.Late, late.Days = true, 2
	f.board.Assigned = append(f.board.Assigned, late,
		part("p1", "Tổng hợp hiện trạng hạ tầng số của các xã, phường", "2026-12-10", nam, task.Accepted),
		part("p3", "Lấy ý kiến các sở về dự thảo kế hoạch", "2026-12-18", nam, task.Open),
		part("p4", "Mời chuyên gia góp ý", "", ha, task.Confirmed))
	f.past = f.past[2:]
	return f
}

func dividedScreens() map[string]taskScreen {
	upright := fyne.NewSize(800, 1280)
	give := func(s *stand) {
		s.openTask("going")
		s.top().(*taskPage).givePart()
		s.window.Canvas().Unfocus()
	}
	return map[string]taskScreen{
		"task-parts": {upright, vi(1), divided, open("going")},
		"task-parts-phone": {phone, vi(1), divided, func(s *stand) {
			s.openTask("going")
			scroll := s.top().(*taskPage).scroll
			scroll.Offset = fyne.NewPos(0, 580)
			scroll.Refresh()
		}},
		"task-give-part":       {upright, vi(1), divided, give},
		"task-give-part-phone": {phone, vi(1), divided, give},
	}
}

func TestPicturesOfParts(t *testing.T) { pictures(t, dividedScreens()) }

func TestPartsAreSeenWhole(t *testing.T) { seenWhole(t, dividedScreens()) }

// Who leads a task gives a part of it to somebody, whether he gives tasks otherwise or not, and finds it in the task.
func TestATaskIsDivided(t *testing.T) {
	f := divided()
	s := newStand(t, f, vi(1), tablet)
	s.openTask("going")
	if !s.shows(words.T("task.parts_done", "1", "4")) {
		t.Error("it is not said how far the parts are")
	}
	s.press(words.T("common.more"))
	s.press(words.T("task.do.part"))
	s.types("Sở Tài chính lập dự toán")
	s.press(words.T("task.give_now"))
	if want := (assigning.Draft{Description: "Sở Tài chính lập dự toán", Assignee: "ha", Due: "2026-12-31", Parent: "going"}); len(f.given) != 1 || !slices.EqualFunc(f.given, []assigning.Draft{want}, sameWish) {
		t.Fatalf("%+v", f.given)
	}
	if _, back := s.top().(*taskPage); !back {
		t.Error("after it was given one is elsewhere")
	}
	s.press("Lập dự toán kinh phí chuyển đổi số")
	s.press(words.T("task.whole"))
	if at := s.top().(*taskPage); at.id != "going" {
		t.Errorf("a part leads to %s", at.id)
	}
}

// A part goes back to nobody who gave the task, whatever the sentence says; its own day comes before that of the whole.
func TestAPartIsNotGivenBack(t *testing.T) {
	f := divided()
	s := newStand(t, f, vi(1), tablet)
	s.openTask("going")
	s.top().(*taskPage).givePart()
	v := s.top().(*taskGive)
	if v.takes("khoi") || v.takes(hoa.ID) || !v.takes("nam") {
		t.Errorf("to choose from are %+v", v.giving.People)
	}
	s.types("Góp ý trước ngày 15/12")
	if v.wish.Due != "2026-12-15" {
		t.Errorf("until %s", v.wish.Due)
	}
}

func sameWish(a, b assigning.Draft) bool {
	return a.Description == b.Description && a.Assignee == b.Assignee && a.Due == b.Due && a.Assigner == b.Assigner && a.Parent == b.Parent
}

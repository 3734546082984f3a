package screen

import (
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/task"
	"phonghop/shared/domain/workday"
)

func (f *fakeActions) AmendTask(id task.ID, what string, helpers []meeting.PersonID) string {
	return f.recordCommand("amend %s: %s, %s", id, what, helpers)
}

func (f *fakeActions) SetTaskReminders(id task.ID, rules *task.ReminderRules) string {
	code := f.recordCommand("remind of %s", id)
	for i := range f.board.Assigned {
		if f.board.Assigned[i].ID == id && code == "" {
			f.board.Assigned[i].Rules = rules
		}
	}
	return code
}

// fakeWithHelper returns a fake in which a task assigned by the user has a helper.
func fakeWithHelper() *fakeActions {
	f := fakeWithTasks()
	f.board.Assigned[2].Helpers = []task.Party{{Person: "nam", Name: "Nguyễn Hoài Nam"}}
	return f
}

func taskEditScreens() map[string]taskScreen {
	upright := fyne.NewSize(800, 1280)
	amend := func(s *harness) {
		s.openTask("theirs")
		s.top().(*taskPage).amend()
	}
	remind := func(s *harness) {
		s.openTask("theirs")
		s.top().(*taskPage).openReminders()
	}
	more := func(s *harness) {
		s.openTask("theirs")
		s.tap(i18n.T("common.more"))
	}
	return map[string]taskScreen{
		"task-amend":        {upright, viOptions(1), fakeWithHelper, amend},
		"task-amend-phone":  {phone, viOptions(1), fakeWithHelper, amend},
		"task-remind":       {upright, viOptions(1), fakeWithHelper, remind},
		"task-remind-phone": {phone, viOptions(1), fakeWithHelper, remind},
		"task-more-phone":   {phone, viOptions(1), fakeWithHelper, more},
	}
}

func TestTaskEditScreenshots(t *testing.T) { assertScreenshots(t, taskEditScreens()) }

func TestTaskEditScreensAreNotClipped(t *testing.T) { assertNotClipped(t, taskEditScreens()) }

// The assigner edits the description and the helpers.
func TestEditAssignedTask(t *testing.T) {
	f := fakeWithHelper()
	s := newHarness(t, f, viOptions(1), tablet)
	s.openTask("theirs")
	f.commands = nil
	s.tap(i18n.T("common.more"))
	s.tap(i18n.T("task.do.amend"))
	v := s.top().(*taskEditor)
	if v.text.Text() != "Lập danh mục dự án trọng điểm" {
		t.Errorf("it begins with %q", v.text.Text())
	}
	v.text.SetText("Lập danh mục dự án")
	s.tap("Nguyễn Hoài Nam")
	s.tap(i18n.T("task.add_helper"))
	s.tap("Lê Thu Hà") // the assignee cannot be a helper
	s.tap(i18n.T("task.add_helper"))
	s.tap("Trần Minh Khôi")
	f.code = "bad_state"
	s.tap(i18n.T("common.save"))
	if s.top() != view(v) || !s.shows(i18n.Refusal("bad_state")) {
		t.Error("what was refused is gone")
	}
	f.code, f.commands = "", nil
	s.tap(i18n.T("common.save"))
	s.expectCommands("amend theirs: Lập danh mục dự án, [khoi]")
	if _, back := s.top().(*taskPage); !back || len(f.Texts) != 0 {
		t.Error("one is still asked for what was changed")
	}
}

// One tap selects a schedule. The task shows it unless it is the default.
func TestRemindersAreChosen(t *testing.T) {
	s := newHarness(t, fakeWithHelper(), viOptions(1), tablet)
	s.openTask("theirs")
	for _, r := range append(reminderPresets[1:], reminderPresets[0]) {
		s.tap(i18n.T("common.more"))
		s.tap(i18n.T("task.remind"))
		s.tap(i18n.T(r.labelKey))
		if now, _ := s.fake.Task("theirs"); !now.Rules.Equal(r.rules) {
			t.Errorf("%s: %+v", r.labelKey, now.Rules)
		}
		if on := s.shows(i18n.T(r.labelKey)); on != (r.rules != nil) {
			t.Errorf("%s is told in the task: %t", r.labelKey, on)
		}
	}
}

func TestReminderPresetsMatchDescriptions(t *testing.T) {
	due := time.Date(2026, 10, 16, 8, 0, 0, 0, workday.Zone) // a Friday
	x := task.Task{ID: "t", Due: due.Format(time.DateOnly), State: task.Accepted, AssignedAt: due.AddDate(0, -1, 0), Assigner: me, Assignee: ha}
	mornings := task.NewSchedule(workday.Calendar{}, 7*time.Hour, due)
	for _, r := range reminderPresets {
		x.Rules = r.rules
		told := "" // each day from two weeks before to five days after the due date
		for day := -14; day <= 5; day++ {
			now := due.AddDate(0, 0, day)
			said := "."
			for _, one := range task.Reminders(x, task.DefaultReminderRules, mornings, now.AddDate(0, 0, -1), now) {
				if one.To == ha.Person {
					said = "x"
				}
			}
			told += said
		}
		want := map[string]string{
			"task.remind.usual": ".......x....x.x..x..", // five and two days before, and when overdue
			"task.remind.often": "x......x...xxxx..xxx",
			"task.remind.last":  "..............x..x..",
			"task.remind.never": "....................",
		}[r.labelKey]
		if told != want {
			t.Errorf("%s: %s", r.labelKey, told)
		}
	}
}

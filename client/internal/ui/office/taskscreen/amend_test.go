package taskscreen

import (
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/shell"
	"phonghop/client/internal/ui/uitest/screentest"
	"phonghop/shared/domain/task"
	"phonghop/shared/domain/workday"
)

// fakeWithHelper returns a fake in which a task assigned by the user has a helper.
func fakeWithHelper() *screentest.Fake {
	f := fakeWithTasks()
	f.TaskBoard.AssignedByUser[2].Helpers = []task.Party{{Person: "nam", Name: "Nguyễn Hoài Nam"}}
	return f
}

func taskEditScreens() map[string]taskScreenCase {
	upright := fyne.NewSize(800, 1280)
	amend := func(s *screentest.Harness) {
		areaUnderTest(s).OpenTask("theirs")
		s.TopView().(*taskPage).openTaskEditor()
	}
	remind := func(s *screentest.Harness) {
		areaUnderTest(s).OpenTask("theirs")
		s.TopView().(*taskPage).openReminders()
	}
	more := func(s *screentest.Harness) {
		areaUnderTest(s).OpenTask("theirs")
		s.Tap(i18n.T("common.more_actions"))
	}

	return map[string]taskScreenCase{
		"task-amend":        {upright, screentest.VietnameseOptions(1), fakeWithHelper, amend},
		"task-amend-phone":  {screentest.PhoneSize, screentest.VietnameseOptions(1), fakeWithHelper, amend},
		"task-remind":       {upright, screentest.VietnameseOptions(1), fakeWithHelper, remind},
		"task-remind-phone": {screentest.PhoneSize, screentest.VietnameseOptions(1), fakeWithHelper, remind},
		"task-more-phone":   {screentest.PhoneSize, screentest.VietnameseOptions(1), fakeWithHelper, more},
	}
}

func TestTaskEditScreenshots(t *testing.T) { assertScreenshots(t, taskEditScreens()) }

func TestTaskEditScreensAreNotClipped(t *testing.T) { assertNotClipped(t, taskEditScreens()) }

// The assigner edits the description and the helpers.
func TestEditAssignedTask(t *testing.T) {
	f := fakeWithHelper()
	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
	areaUnderTest(s).OpenTask("theirs")
	f.RecordedCommands = nil
	s.Tap(i18n.T("common.more_actions"))
	s.Tap(i18n.T("task.do.amend"))

	v := s.TopView().(*taskEditor)
	if v.Field.Text() != "Lập danh mục dự án trọng điểm" {
		t.Errorf("initial text = %q", v.Field.Text())
	}

	v.Field.SetText("Lập danh mục dự án")
	s.OpenDropDown(i18n.T("task.helpers"))
	if s.DialogShowsText("Lê Thu Hà") || !s.DialogShowsText("Trần Minh Khôi") {
		t.Error("the assignee is offered as a helper, or others are not")
	}

	s.Window.Canvas().OnTypedKey()(&fyne.KeyEvent{Name: fyne.KeyEscape})
	s.Choose(i18n.T("task.helpers"), "Nguyễn Hoài Nam", "Trần Minh Khôi")
	f.CommandErr = device.NewError("bad_state")
	s.Tap(i18n.T("common.save"))
	if s.TopView() != shell.View(v) || !s.ShowsText(i18n.Refusal("bad_state")) {
		t.Error("the input is lost after a refusal")
	}

	f.CommandErr = nil
	f.RecordedCommands = nil
	s.Tap(i18n.T("common.save"))
	s.ExpectCommands(task.Amend{Ref: task.Ref{Task: "theirs"}, Description: "Lập danh mục dự án", Helpers: []task.Party{{Person: "khoi"}}})
	if _, back := s.TopView().(*taskPage); !back || len(f.TextsByName) != 0 {
		t.Error("the editor or its draft remains after saving")
	}
}

// One tap selects a reminder schedule. The task page then shows the name of the selected schedule, unless the default
// schedule is selected.
func TestSelectReminderSchedule(t *testing.T) {
	s := screentest.New(t, fakeWithHelper(), screentest.VietnameseOptions(1), screentest.TabletSize)
	areaUnderTest(s).OpenTask("theirs")
	for _, r := range append(reminderPresets[1:], reminderPresets[0]) {
		s.Tap(i18n.T("common.more_actions"))
		s.Tap(i18n.T("task.remind"))
		s.Tap(i18n.T(r.labelTranslationKey))
		if now, _ := s.Fake.Task("theirs"); !now.Rules.Equal(r.rules) {
			t.Errorf("%s: %+v", r.labelTranslationKey, now.Rules)
		}
		if on := s.ShowsText(i18n.T(r.labelTranslationKey)); on != (r.rules != nil) {
			t.Errorf("%s is shown in the task: %t", r.labelTranslationKey, on)
		}
	}
}

func TestReminderPresetsMatchDescriptions(t *testing.T) {
	due := time.Date(2026, 10, 16, 8, 0, 0, 0, workday.VietnamTimeZone) // a Friday
	x := task.Task{
		ID:         "t",
		Due:        due.Format(time.DateOnly),
		State:      task.Accepted,
		AssignedAt: due.AddDate(0, -1, 0),
		Assigner:   currentUser,
		Assignee:   sampleDirector,
	}

	mornings := task.NewReminderSchedule(workday.Calendar{}, 7*time.Hour, due)
	for _, r := range reminderPresets {
		x.Rules = r.rules
		reported := "" // each day from two weeks before to five days after the due date
		for day := -14; day <= 5; day++ {
			now := due.AddDate(0, 0, day)
			caption := "."
			for _, one := range task.Reminders(x, task.DefaultReminderRules, mornings, now.AddDate(0, 0, -1), now) {
				if one.To == sampleDirector.Person {
					caption = "x"
				}
			}
			reported += caption
		}

		want := map[string]string{
			"task.remind.usual": ".......x....x.x..x..", // five and two days before, and when overdue
			"task.remind.often": "x......x...xxxx..xxx",
			"task.remind.last":  "..............x..x..",
			"task.remind.never": "....................",
		}[r.labelTranslationKey]
		if reported != want {
			t.Errorf("%s: %s", r.labelTranslationKey, reported)
		}
	}
}

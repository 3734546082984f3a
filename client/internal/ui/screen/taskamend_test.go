package screen

import (
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/ui/words"
	"phonghop/shared/meeting"
	"phonghop/shared/task"
	"phonghop/shared/workday"
)

func (f *fake) AmendTask(id task.ID, what string, helpers []meeting.PersonID) string {
	return f.wish("amend %s: %s, %s", id, what, helpers)
}

func (f *fake) SetTaskReminders(id task.ID, rules *task.ReminderRules) string {
	code := f.wish("remind of %s", id)
	for i := range f.board.Assigned {
		if f.board.Assigned[i].ID == id && code == "" {
			f.board.Assigned[i].Rules = rules
		}
	}
	return code
}

// helped has a task of hers with which somebody helps.
func helped() *fake {
	f := busy()
	f.board.Assigned[2].Helpers = []task.Party{{Person: "nam", Name: "Nguyễn Hoài Nam"}}
	return f
}

func givenScreens() map[string]taskScreen {
	upright := fyne.NewSize(800, 1280)
	amend := func(s *stand) {
		s.openTask("theirs")
		s.top().(*taskPage).amend()
	}
	remind := func(s *stand) {
		s.openTask("theirs")
		s.top().(*taskPage).remind()
	}
	more := func(s *stand) {
		s.openTask("theirs")
		s.press(words.T("common.more"))
	}
	return map[string]taskScreen{
		"task-amend":        {upright, vi(1), helped, amend},
		"task-amend-phone":  {phone, vi(1), helped, amend},
		"task-remind":       {upright, vi(1), helped, remind},
		"task-remind-phone": {phone, vi(1), helped, remind},
		"task-more-phone":   {phone, vi(1), helped, more},
	}
}

func TestPicturesOfChanges(t *testing.T) { pictures(t, givenScreens()) }

func TestChangesAreSeenWhole(t *testing.T) { seenWhole(t, givenScreens()) }

// The giver says anew what is to be done, and who helps.
func TestAGivenTaskIsChanged(t *testing.T) {
	f := helped()
	s := newStand(t, f, vi(1), tablet)
	s.openTask("theirs")
	f.did = nil
	s.press(words.T("common.more"))
	s.press(words.T("task.do.amend"))
	v := s.top().(*taskAmend)
	if v.text.Text() != "Lập danh mục dự án trọng điểm" {
		t.Errorf("it begins with %q", v.text.Text())
	}
	v.text.SetText("Lập danh mục dự án")
	s.press("Nguyễn Hoài Nam")
	s.press(words.T("task.add_helper"))
	s.press("Lê Thu Hà") // she leads it
	s.press(words.T("task.add_helper"))
	s.press("Trần Minh Khôi")
	f.code = "bad_state"
	s.press(words.T("common.save"))
	if s.top() != view(v) || !s.shows(words.Refusal("bad_state")) {
		t.Error("what was refused is gone")
	}
	f.code, f.did = "", nil
	s.press(words.T("common.save"))
	s.wants("amend theirs: Lập danh mục dự án, [khoi]")
	if _, back := s.top().(*taskPage); !back || len(f.Texts) != 0 {
		t.Error("one is still asked for what was changed")
	}
}

// One tap says when people are reminded; the task tells it where it is not as usual.
func TestRemindersAreChosen(t *testing.T) {
	s := newStand(t, helped(), vi(1), tablet)
	s.openTask("theirs")
	for _, r := range append(remindings[1:], remindings[0]) {
		s.press(words.T("common.more"))
		s.press(words.T("task.remind"))
		s.press(words.T(r.word))
		if now, _ := s.fake.Task("theirs"); !now.Rules.Equal(r.rules) {
			t.Errorf("%s: %+v", r.word, now.Rules)
		}
		if on := s.shows(words.T(r.word)); on != (r.rules != nil) {
			t.Errorf("%s is told in the task: %t", r.word, on)
		}
	}
}

// What stands under each choice is what happens by it.
func TestWhatIsSaidOfReminders(t *testing.T) {
	due := time.Date(2026, 10, 16, 8, 0, 0, 0, workday.Zone) // a Friday
	x := task.Task{ID: "t", Due: due.Format(time.DateOnly), State: task.Accepted, AssignedAt: due.AddDate(0, -1, 0), Assigner: me, Assignee: ha}
	mornings := task.NewSchedule(workday.Calendar{}, 7*time.Hour, due)
	for _, r := range remindings {
		x.Rules = r.rules
		told := "" // on each day from two weeks before to five days after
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
			"task.remind.usual": ".......x....x.x..x..", // five and two days before, and when it is late
			"task.remind.often": "x......x...xxxx..xxx",
			"task.remind.last":  "..............x..x..",
			"task.remind.never": "....................",
		}[r.word]
		if told != want {
			t.Errorf("%s: %s", r.word, told)
		}
	}
}

package speakscreen

import (
	"testing"
	"time"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/speakers"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/screentest"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/floor"
)

// areaOf returns the Area that the harness runs.
func areaOf(s *screentest.Harness) *Area { return screentest.AreaOf[*Area](s) }

var (
	floorAvailable = speakers.FloorView{Item: "i2", CanRequestFloor: true, CanRaisePointOfOrder: true}
	floorQueued    = speakers.FloorView{Item: "i2", QueuePosition: 3, QueueLength: 5, Kind: floor.NewPoint, CanWithdraw: true, CanRaisePointOfOrder: true}
)

// viewWithFloor returns the view of a user who has the floor with the given time left.
func viewWithFloor(left time.Duration) speakers.FloorView {
	return speakers.FloorView{Item: "i2", IsSpeaking: true, Speaker: speakers.Speaker{Remaining: left, HasTimeLimit: true}}
}

func fakeDelegate(v speakers.FloorView) *screentest.Fake {
	f := screentest.SignedInFake()
	f.FloorView = v
	f.MeetingView.IsChair, f.MeetingView.IsSecretary, f.MeetingView.Me.Roles = false, false, nil
	return f
}

func TestFloorScreenshots(t *testing.T) {
	uitest.SkipUnderRace(t)
	toMeeting := func(s *screentest.Harness) { s.Pop(); s.OpenAgenda("m") }
	toReader := func(s *screentest.Harness) { s.OpenReader("m") }
	for _, p := range []screentest.Case{
		{"speak-agenda-vi", func() *screentest.Fake { return fakeDelegate(floorAvailable) }, screentest.VietnameseOptions(1), screentest.Tablet, toMeeting},
		{"speak-agenda-waits-vi-phone", func() *screentest.Fake { return fakeDelegate(floorQueued) }, screentest.VietnameseOptions(1), screentest.Phone, toMeeting},
		{"speak-reader-vi", func() *screentest.Fake { return fakeDelegate(floorAvailable) }, screentest.VietnameseOptions(1), screentest.Tablet, toReader},
		{"speak-reader-vi-phone", func() *screentest.Fake { return fakeDelegate(floorAvailable) }, screentest.VietnameseOptions(1), screentest.Phone, toReader},
		{"speak-reader-waits-en", func() *screentest.Fake { return fakeDelegate(floorQueued) }, screentest.EnglishOptions(theme.Dark), screentest.Tablet, toReader},
		{"speak-reader-floor-vi", func() *screentest.Fake { return fakeDelegate(viewWithFloor(4 * time.Minute)) }, screentest.VietnameseOptions(1), screentest.Tablet, toReader},
		{"speak-reader-last-vi-phone", func() *screentest.Fake { return fakeDelegate(viewWithFloor(40 * time.Second)) }, screentest.VietnameseOptions(1), screentest.Phone, toReader},
		{"speak-sheet-vi", func() *screentest.Fake { return fakeDelegate(floorQueued) }, screentest.VietnameseOptions(1), screentest.Tablet, func(s *screentest.Harness) {
			toMeeting(s)
			s.Tap(i18n.T("floor.turn", 3))
		}},
	} {
		t.Run(p.Name, func(t *testing.T) {
			s := screentest.New(t, p.Fake(), p.Options, p.Size)
			p.Setup(s)
			s.AssertScreenshot(p.Name)
		})
	}
}

// A user who is already queued gets a dialog, so that a tap cannot lose their position.
func TestRequestFloorWithOneTap(t *testing.T) {
	f := fakeDelegate(floorAvailable)
	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.Tablet)
	s.Pop()
	s.OpenAgenda("m")
	s.Tap(i18n.T("floor.ask"))
	if !s.HasCommand("speak point") {
		t.Errorf("commands after one tap: %q", f.Commands)
	}
	f.FloorView, f.Commands = floorQueued, nil
	s.Update()
	s.Tap(i18n.T("floor.turn", 3))
	if s.HasCommand("drop speak") {
		t.Fatal("a single tap withdrew the request")
	}
	s.TapDialogButton(i18n.T("floor.withdraw"))
	if !s.HasCommand("drop speak") {
		t.Errorf("commands after withdrawing: %q", f.Commands)
	}
	f.FloorView = viewWithFloor(90 * time.Second)
	s.Update()
	if !s.Shows(i18n.T("floor.yours_left", 2)) {
		t.Error("the speaker's banner is missing")
	}
	s.Tap(i18n.T("floor.done"))
	if !s.HasCommand("end speech") {
		t.Errorf("commands after finishing: %q", f.Commands)
	}
}

func fakeWithQuestion() *screentest.Fake {
	f := fakeDelegate(floorAvailable)
	f.QuestionsView = speakers.QuestionsView{Enabled: true, CanAsk: true, Rows: []speakers.QuestionRow{{ID: "q1", AskedByUser: true, CanWithdraw: true,
		Addressee: screentest.SamplePeople()[0], Text: "Đề nghị cho biết khi nào hoàn thành việc giải ngân vốn đầu tư công?"}}}
	return f
}

func TestQuestionScreenshots(t *testing.T) {
	uitest.SkipUnderRace(t)
	whom := func(s *screentest.Harness) { areaOf(s).OpenQuestions("m") }
	form := func(s *screentest.Harness) { s.Push(newQuestionForm(areaOf(s), "m", screentest.SamplePeople()[0])) }
	for _, p := range []screentest.Case{
		{"question-agenda-vi", fakeWithQuestion, screentest.VietnameseOptions(1), screentest.Tablet, func(s *screentest.Harness) { s.Pop(); s.OpenAgenda("m") }},
		{"question-whom-vi", fakeWithQuestion, screentest.VietnameseOptions(1), screentest.Tablet, whom},
		{"question-whom-en-phone", fakeWithQuestion, screentest.EnglishOptions(theme.Dark), screentest.Phone, whom},
		{"question-form-vi-phone", fakeWithQuestion, screentest.VietnameseOptions(1), screentest.Phone, form},
	} {
		t.Run(p.Name, func(t *testing.T) {
			s := screentest.New(t, p.Fake(), p.Options, p.Size)
			p.Setup(s)
			s.AssertScreenshot(p.Name)
		})
	}
}

func TestQuestionIsSentToSelectedPerson(t *testing.T) {
	f := fakeWithQuestion()
	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.Tablet)
	areaOf(s).OpenQuestions("m")
	s.Tap(i18n.T("question.withdraw"))
	if !s.HasCommand("withdraw question q1") {
		t.Errorf("commands after withdrawing: %q", f.Commands)
	}
	s.Tap(screentest.SamplePeople()[1].Name)
	form := s.Top().(*questionForm)
	form.send()
	form.Field.SetText("Vì sao chậm?")
	f.Err = device.NewError("bad_state")
	form.send()
	if s.Top() != form || form.Field.Text() == "" {
		t.Fatal("the input is lost after a refusal")
	}
	f.Err, f.Commands = nil, nil
	form.send()
	if !s.HasCommand("question to "+string(screentest.SamplePeople()[1].ID)+": Vì sao chậm?") || s.Top() == form {
		t.Errorf("commands after sending: %q", f.Commands)
	}
}

func TestASecretaryEntersRaisedHands(t *testing.T) {
	f := fakeDelegate(speakers.FloorView{Item: "i2", CanRequestFloor: true, CanAddSpeakers: true, QueueLength: 2})
	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.Tablet)
	s.Pop()
	s.OpenAgenda("m")
	s.Tap(i18n.T("floor.enter"))
	s.AssertScreenshot("speak-raised-vi")
	for _, p := range screentest.SamplePeople()[1:3] {
		s.Tap(p.Name)
		if !s.HasCommand("speak " + string(p.ID) + "point") {
			t.Errorf("commands after a tap on %s: %q", p.Name, f.Commands)
		}
	}
}

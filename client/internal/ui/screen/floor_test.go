package screen

import (
	"testing"
	"time"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/speakers"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/floor"
	"phonghop/shared/domain/meeting"
)

func (f *fakeActions) Floor(string) speakers.FloorView       { return f.floor }
func (f *fakeActions) FloorPeople(string) []device.PersonRow { return samplePeople()[:4] }
func (f *fakeActions) RequestFloor(_ string, who meeting.PersonID, kind floor.Kind) string {
	return f.recordCommand("speak %s%s", who, kind)
}
func (f *fakeActions) WithdrawFloorRequest(string, meeting.PersonID) string {
	return f.recordCommand("drop speak")
}
func (f *fakeActions) EndFloor(string, meeting.PersonID) string { return f.recordCommand("end speech") }

func (f *fakeActions) Questions(string) speakers.QuestionsView  { return f.questions }
func (f *fakeActions) QuestionPeople(string) []device.PersonRow { return samplePeople()[:4] }
func (f *fakeActions) AskQuestion(_ string, to meeting.PersonID, text string) string {
	return f.recordCommand("question to %s: %s", to, text)
}
func (f *fakeActions) WithdrawQuestion(_ string, q floor.QuestionID) string {
	return f.recordCommand("withdraw question %s", q)
}

var (
	floorAvailable = speakers.FloorView{Item: "i2", CanAsk: true, CanRaisePointOfOrder: true}
	floorQueued    = speakers.FloorView{Item: "i2", QueuePosition: 3, Waiting: 5, Kind: floor.NewPoint, CanWithdraw: true, CanRaisePointOfOrder: true}
)

// floorHeld returns the view of a user who has the floor with the given time left.
func floorHeld(left time.Duration) speakers.FloorView {
	return speakers.FloorView{Item: "i2", IsSpeaking: true, Speaker: speakers.Speaker{Remaining: left, Limited: true}}
}

func fakeDelegate(v speakers.FloorView) *fakeActions {
	f := signedInFake()
	f.floor = v
	f.meeting.IsChair, f.meeting.IsSecretary, f.meeting.Me.Roles = false, false, nil
	return f
}

func TestFloorScreenshots(t *testing.T) {
	uitest.SkipUnderRace(t)
	toMeeting := func(s *harness) { s.pop(); s.push(newAgendaPage(s.Shell, "m")) }
	toReader := func(s *harness) { s.push(newReaderPage(s.Shell, "m")) }
	for _, p := range []screenCase{
		{"speak-agenda-vi", func() *fakeActions { return fakeDelegate(floorAvailable) }, viOptions(1), tablet, toMeeting},
		{"speak-agenda-waits-vi-phone", func() *fakeActions { return fakeDelegate(floorQueued) }, viOptions(1), phone, toMeeting},
		{"speak-reader-vi", func() *fakeActions { return fakeDelegate(floorAvailable) }, viOptions(1), tablet, toReader},
		{"speak-reader-vi-phone", func() *fakeActions { return fakeDelegate(floorAvailable) }, viOptions(1), phone, toReader},
		{"speak-reader-waits-en", func() *fakeActions { return fakeDelegate(floorQueued) }, enOptions(theme.Dark), tablet, toReader},
		{"speak-reader-floor-vi", func() *fakeActions { return fakeDelegate(floorHeld(4 * time.Minute)) }, viOptions(1), tablet, toReader},
		{"speak-reader-last-vi-phone", func() *fakeActions { return fakeDelegate(floorHeld(40 * time.Second)) }, viOptions(1), phone, toReader},
		{"speak-sheet-vi", func() *fakeActions { return fakeDelegate(floorQueued) }, viOptions(1), tablet, func(s *harness) {
			toMeeting(s)
			s.top().(*agendaPage).floorControls.onTapped()
		}},
	} {
		t.Run(p.name, func(t *testing.T) {
			s := newHarness(t, p.fake(), p.options, p.size)
			p.setup(s)
			s.assertScreenshot(p.name)
		})
	}
}

// A user who is already queued gets a dialog, so that a tap cannot lose their position.
func TestRequestFloorWithOneTap(t *testing.T) {
	f := fakeDelegate(floorAvailable)
	s := newHarness(t, f, viOptions(1), tablet)
	s.pop()
	s.push(newAgendaPage(s.Shell, "m"))
	s.tap(i18n.T("floor.ask"))
	if !s.hasCommand("speak point") {
		t.Errorf("one tap did %q", f.commands)
	}
	f.floor, f.commands = floorQueued, nil
	s.Update()
	s.tap(i18n.T("floor.turn", 3))
	if s.hasCommand("drop speak") {
		t.Fatal("one tap gave the place away")
	}
	s.tapDialogButton(i18n.T("floor.withdraw"))
	if !s.hasCommand("drop speak") {
		t.Errorf("withdrawing did %q", f.commands)
	}
	f.floor = floorHeld(90 * time.Second)
	s.Update()
	if !s.shows(i18n.T("floor.yours_left", 2)) {
		t.Error("who has the floor is not told")
	}
	s.tap(i18n.T("floor.done"))
	if !s.hasCommand("end speech") {
		t.Errorf("having finished did %q", f.commands)
	}
}

func fakeWithQuestion() *fakeActions {
	f := fakeDelegate(floorAvailable)
	f.questions = speakers.QuestionsView{Enabled: true, CanAsk: true, Rows: []speakers.QuestionRow{{ID: "q1", Mine: true, CanWithdraw: true,
		To: samplePeople()[0], Text: "Đề nghị cho biết khi nào hoàn thành việc giải ngân vốn đầu tư công?"}}}
	return f
}

func TestQuestionScreenshots(t *testing.T) {
	uitest.SkipUnderRace(t)
	whom := func(s *harness) { s.push(newQuestionsPage(s.Shell, "m")) }
	form := func(s *harness) { s.push(newQuestionForm(s.Shell, "m", samplePeople()[0])) }
	for _, p := range []screenCase{
		{"question-agenda-vi", fakeWithQuestion, viOptions(1), tablet, func(s *harness) { s.pop(); s.push(newAgendaPage(s.Shell, "m")) }},
		{"question-whom-vi", fakeWithQuestion, viOptions(1), tablet, whom},
		{"question-whom-en-phone", fakeWithQuestion, enOptions(theme.Dark), phone, whom},
		{"question-form-vi-phone", fakeWithQuestion, viOptions(1), phone, form},
	} {
		t.Run(p.name, func(t *testing.T) {
			s := newHarness(t, p.fake(), p.options, p.size)
			p.setup(s)
			s.assertScreenshot(p.name)
		})
	}
}

func TestAQuestionIsSentToSomebody(t *testing.T) {
	f := fakeWithQuestion()
	s := newHarness(t, f, viOptions(1), tablet)
	s.push(newQuestionsPage(s.Shell, "m"))
	s.tap(i18n.T("question.withdraw"))
	if !s.hasCommand("withdraw question q1") {
		t.Errorf("withdrawing did %q", f.commands)
	}
	s.tap(samplePeople()[1].Name)
	form := s.top().(*questionForm)
	form.send()
	form.text.SetText("Vì sao chậm?")
	f.code = "bad_state"
	form.send()
	if s.top() != form || form.text.Text() == "" {
		t.Fatal("what was refused is gone")
	}
	f.code, f.commands = "", nil
	form.send()
	if !s.hasCommand("question to "+string(samplePeople()[1].ID)+": Vì sao chậm?") || s.top() == form {
		t.Errorf("sending did %q", f.commands)
	}
}

func TestASecretaryEntersRaisedHands(t *testing.T) {
	f := fakeDelegate(speakers.FloorView{Item: "i2", CanAsk: true, CanAddSpeakers: true, Waiting: 2})
	s := newHarness(t, f, viOptions(1), tablet)
	s.pop()
	s.push(newAgendaPage(s.Shell, "m"))
	s.tap(i18n.T("floor.enter"))
	s.assertScreenshot("speak-raised-vi")
	for _, p := range samplePeople()[1:3] {
		s.tap(p.Name)
		if !s.hasCommand("speak " + string(p.ID) + "point") {
			t.Errorf("a tap on %s did %q", p.Name, f.commands)
		}
	}
}

package screen

import (
	"testing"
	"time"

	"phonghop/client/internal/device"
	"phonghop/client/internal/speaking"
	"phonghop/client/internal/ui/theme"
	"phonghop/client/internal/ui/uitest"
	"phonghop/client/internal/ui/words"
	"phonghop/shared/floor"
	"phonghop/shared/meeting"
)

func (f *fake) Floor(string) speaking.FloorView       { return f.floor }
func (f *fake) FloorPeople(string) []device.PersonRow { return people()[:4] }
func (f *fake) RequestFloor(_ string, who meeting.PersonID, kind floor.Kind) string {
	return f.wish("speak %s%s", who, kind)
}
func (f *fake) WithdrawFloorRequest(string, meeting.PersonID) string { return f.wish("drop speak") }
func (f *fake) EndFloor(string, meeting.PersonID) string             { return f.wish("end speech") }

func (f *fake) Questions(string) speaking.QuestionsView  { return f.questions }
func (f *fake) QuestionPeople(string) []device.PersonRow { return people()[:4] }
func (f *fake) AskQuestion(_ string, to meeting.PersonID, text string) string {
	return f.wish("question to %s: %s", to, text)
}
func (f *fake) WithdrawQuestion(_ string, q floor.QuestionID) string {
	return f.wish("withdraw question %s", q)
}

var (
	maySpeak = speaking.FloorView{Item: "i2", CanAsk: true, CanRaisePointOfOrder: true}
	waits    = speaking.FloorView{Item: "i2", QueuePosition: 3, Waiting: 5, Kind: floor.NewPoint, CanWithdraw: true, CanRaisePointOfOrder: true}
)

// speaks is a person who has the floor for so long still.
func speaks(left time.Duration) speaking.FloorView {
	return speaking.FloorView{Item: "i2", IsSpeaking: true, Speaker: speaking.Speaker{Remaining: left, Limited: true}}
}

func delegated(v speaking.FloorView) *fake {
	f := inside()
	f.floor = v
	f.meeting.IsChair, f.meeting.IsSecretary, f.meeting.Me.Roles = false, false, nil
	return f
}

func TestPicturesOfSpeaking(t *testing.T) {
	uitest.SkipUnderRace(t)
	toMeeting := func(s *stand) { s.pop(); s.push(newAgenda(s.Shell, "m")) }
	toReader := func(s *stand) { s.push(newReader(s.Shell, "m")) }
	for _, p := range []state{
		{"speak-agenda-vi", func() *fake { return delegated(maySpeak) }, vi(1), tablet, toMeeting},
		{"speak-agenda-waits-vi-phone", func() *fake { return delegated(waits) }, vi(1), phone, toMeeting},
		{"speak-reader-vi", func() *fake { return delegated(maySpeak) }, vi(1), tablet, toReader},
		{"speak-reader-vi-phone", func() *fake { return delegated(maySpeak) }, vi(1), phone, toReader},
		{"speak-reader-waits-en", func() *fake { return delegated(waits) }, en(theme.Dark), tablet, toReader},
		{"speak-reader-floor-vi", func() *fake { return delegated(speaks(4 * time.Minute)) }, vi(1), tablet, toReader},
		{"speak-reader-last-vi-phone", func() *fake { return delegated(speaks(40 * time.Second)) }, vi(1), phone, toReader},
		{"speak-sheet-vi", func() *fake { return delegated(waits) }, vi(1), tablet, func(s *stand) {
			toMeeting(s)
			s.top().(*agendaPage).speaking.press()
		}},
	} {
		t.Run(p.name, func(t *testing.T) {
			s := newStand(t, p.fake(), p.options, p.size)
			p.then(s)
			s.looksLike(p.name)
		})
	}
}

// One tap asks; who waits already is asked before his place is lost.
func TestAskingToSpeakIsOneTap(t *testing.T) {
	f := delegated(maySpeak)
	s := newStand(t, f, vi(1), tablet)
	s.pop()
	s.push(newAgenda(s.Shell, "m"))
	s.press(words.T("floor.ask"))
	if !s.saw("speak point") {
		t.Errorf("one tap did %q", f.did)
	}
	f.floor, f.did = waits, nil
	s.Update()
	s.press(words.T("floor.turn", 3))
	if s.saw("drop speak") {
		t.Fatal("one tap gave the place away")
	}
	s.answer(words.T("floor.withdraw"))
	if !s.saw("drop speak") {
		t.Errorf("withdrawing did %q", f.did)
	}
	f.floor = speaks(90 * time.Second)
	s.Update()
	if !s.shows(words.T("floor.yours_left", 2)) {
		t.Error("who has the floor is not told")
	}
	s.press(words.T("floor.done"))
	if !s.saw("end speech") {
		t.Errorf("having finished did %q", f.did)
	}
}

func questioned() *fake {
	f := delegated(maySpeak)
	f.questions = speaking.QuestionsView{Enabled: true, CanAsk: true, Rows: []speaking.QuestionRow{{ID: "q1", Mine: true, CanWithdraw: true,
		To: people()[0], Text: "Đề nghị cho biết khi nào hoàn thành việc giải ngân vốn đầu tư công?"}}}
	return f
}

func TestPicturesOfQuestions(t *testing.T) {
	uitest.SkipUnderRace(t)
	whom := func(s *stand) { s.push(newQuestions(s.Shell, "m")) }
	form := func(s *stand) { s.push(newQuestionForm(s.Shell, "m", people()[0])) }
	for _, p := range []state{
		{"question-agenda-vi", questioned, vi(1), tablet, func(s *stand) { s.pop(); s.push(newAgenda(s.Shell, "m")) }},
		{"question-whom-vi", questioned, vi(1), tablet, whom},
		{"question-whom-en-phone", questioned, en(theme.Dark), phone, whom},
		{"question-form-vi-phone", questioned, vi(1), phone, form},
	} {
		t.Run(p.name, func(t *testing.T) {
			s := newStand(t, p.fake(), p.options, p.size)
			p.then(s)
			s.looksLike(p.name)
		})
	}
}

func TestAQuestionIsSentToSomebody(t *testing.T) {
	f := questioned()
	s := newStand(t, f, vi(1), tablet)
	s.push(newQuestions(s.Shell, "m"))
	s.press(words.T("question.withdraw"))
	if !s.saw("withdraw question q1") {
		t.Errorf("withdrawing did %q", f.did)
	}
	s.press(people()[1].Name)
	form := s.top().(*questionForm)
	form.send()
	form.text.SetText("Vì sao chậm?")
	f.code = "bad_state"
	form.send()
	if s.top() != form || form.text.Text() == "" {
		t.Fatal("what was refused is gone")
	}
	f.code, f.did = "", nil
	form.send()
	if !s.saw("question to "+string(people()[1].ID)+": Vì sao chậm?") || s.top() == form {
		t.Errorf("sending did %q", f.did)
	}
}

// A secretary enters one raised hand after the other, each with one tap.
func TestASecretaryEntersRaisedHands(t *testing.T) {
	f := delegated(speaking.FloorView{Item: "i2", CanAsk: true, CanAddSpeakers: true, Waiting: 2})
	s := newStand(t, f, vi(1), tablet)
	s.pop()
	s.push(newAgenda(s.Shell, "m"))
	s.press(words.T("floor.enter"))
	s.looksLike("speak-raised-vi")
	for _, p := range people()[1:3] {
		s.press(p.Name)
		if !s.saw("speak " + string(p.ID) + "point") {
			t.Errorf("a tap on %s did %q", p.Name, f.did)
		}
	}
}

package speakscreen

import (
	"slices"
	"strings"
	"testing"
	"time"

	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/sitting/speakers"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/uitest"
	"phonghop/client/internal/ui/uitest/screentest"
	"phonghop/shared/domain/floor"
	"phonghop/shared/domain/meeting"
)

// areaUnderTest returns the Area that the harness runs.
func areaUnderTest(s *screentest.Harness) *Area { return screentest.ScreensOf[*Area](s) }

var (
	viewThatAllowsSpeakRequest = speakers.SpeakerQueueView{Item: "i2", CanRequestToSpeak: true, CanRaisePointOfOrder: true}
	viewOfQueuedSpeaker        = speakers.SpeakerQueueView{
		Item:                 "i2",
		MeetingTitle:         "Phiên họp thường kỳ tháng 11",
		ItemNumber:           "2",
		QueuePosition:        3,
		QueueLength:          5,
		RequestKind:          floor.NewPoint,
		CanWithdrawRequest:   true,
		CanRaisePointOfOrder: true,
	}
)

// viewOfCurrentSpeaker returns the view of a user who is speaking and has the given time left.
func viewOfCurrentSpeaker(left time.Duration) speakers.SpeakerQueueView {
	return speakers.SpeakerQueueView{Item: "i2", IsSpeaking: true, Speaker: speakers.Speaker{SpeechClock: screentest.SpeechWith(left)}}
}

func fakeDelegate(v speakers.SpeakerQueueView) *screentest.Fake {
	f := screentest.SignedInFake()
	f.FloorView = v
	f.ReaderView.Phase = meeting.Open
	f.MeetingView.IsChair = false
	f.MeetingView.IsSecretary = false
	f.MeetingView.Me.Roles = nil
	return f
}

func TestFloorScreenshots(t *testing.T) {
	uitest.SkipUnderRace(t)
	toMeeting := func(s *screentest.Harness) {
		s.Pop()
		s.OpenAgenda("m")
	}
	toReader := func(s *screentest.Harness) { s.OpenReader("m") }
	for _, p := range []screentest.Case{
		{
			"speak-agenda-vi",
			func() *screentest.Fake { return fakeDelegate(viewThatAllowsSpeakRequest) },
			screentest.VietnameseOptions(1),
			screentest.TabletSize,
			toMeeting,
		},
		{
			"speak-agenda-waits-vi-phone",
			func() *screentest.Fake { return fakeDelegate(viewOfQueuedSpeaker) },
			screentest.VietnameseOptions(1),
			screentest.PhoneSize,
			toMeeting,
		},
		{
			"speak-reader-vi",
			func() *screentest.Fake { return fakeDelegate(viewThatAllowsSpeakRequest) },
			screentest.VietnameseOptions(1),
			screentest.TabletSize,
			toReader,
		},
		{
			"speak-reader-vi-phone",
			func() *screentest.Fake { return fakeDelegate(viewThatAllowsSpeakRequest) },
			screentest.VietnameseOptions(1),
			screentest.PhoneSize,
			toReader,
		},
		{
			"speak-reader-waits-en",
			func() *screentest.Fake { return fakeDelegate(viewOfQueuedSpeaker) },
			screentest.EnglishOptions(theme.Dark),
			screentest.TabletSize,
			toReader,
		},
		{
			"speak-reader-floor-vi",
			func() *screentest.Fake { return fakeDelegate(viewOfCurrentSpeaker(4 * time.Minute)) },
			screentest.VietnameseOptions(1),
			screentest.TabletSize,
			toReader,
		},
		{
			"speak-reader-last-vi-phone",
			func() *screentest.Fake { return fakeDelegate(viewOfCurrentSpeaker(40 * time.Second)) },
			screentest.VietnameseOptions(1),
			screentest.PhoneSize,
			toReader,
		},
		{
			"speak-sheet-vi",
			func() *screentest.Fake { return fakeDelegate(viewOfQueuedSpeaker) },
			screentest.VietnameseOptions(1),
			screentest.TabletSize,
			func(s *screentest.Harness) {
				toMeeting(s)
				s.Tap(i18n.T("floor.turn_short", 3))
			},
		},
	} {
		t.Run(p.Name, func(t *testing.T) {
			s := screentest.New(t, p.Fake(), p.Options, p.Size)
			p.Setup(s)
			s.AssertScreenshot(p.Name)
			uitest.AssertAccessible(t, s.Window.Canvas())
			s.AssertMessagesDisturbNothing()
		})
	}
}

// One tap sends a request to speak. If the user is already in the speaker queue, a tap opens a dialog instead, so that
// an accidental tap cannot withdraw the request.
func TestRequestToSpeakWithOneTap(t *testing.T) {
	f := fakeDelegate(viewThatAllowsSpeakRequest)
	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
	s.Pop()
	s.OpenAgenda("m")
	s.Tap(i18n.T("floor.ask_short"))
	if !s.HasRecordedCommand(meeting.RequestFloor{Item: "i2", Type: floor.NewPoint}) {
		t.Errorf("commands after one tap: %q", f.RecordedCommands)
	}

	f.FloorView = viewOfQueuedSpeaker
	f.RecordedCommands = nil
	s.Update()
	s.Tap(i18n.T("floor.turn_short", 3))
	if s.HasRecordedCommand("drop speak new_point") {
		t.Fatal("a single tap withdrew the request")
	}

	s.Tap(i18n.T("floor.withdraw"))
	if !s.HasRecordedCommand("drop speak new_point") {
		t.Errorf("commands after withdrawing: %q", f.RecordedCommands)
	}

	f.FloorView = viewOfCurrentSpeaker(90 * time.Second)
	s.Update()
	if !s.ShowsText(i18n.T("floor.yours_left", 2)) {
		t.Error("the speaker's banner is missing")
	}

	s.Tap(i18n.T("floor.done"))
	if !s.HasRecordedCommand("end speech") {
		t.Errorf("commands after finishing: %q", f.RecordedCommands)
	}
}

func fakeWithQuestion() *screentest.Fake {
	f := fakeDelegate(viewThatAllowsSpeakRequest)
	f.QuestionsView = speakers.QuestionsView{Item: "i2", Enabled: true, CanAsk: true, Rows: []speakers.QuestionRow{{
		ID:          "q1",
		AskedByUser: true,
		CanWithdraw: true,
		Addressee:   screentest.SamplePeople()[0],
		Text:        "Đề nghị cho biết khi nào hoàn thành việc giải ngân vốn đầu tư công?",
	}}}

	return f
}

func TestQuestionScreenshots(t *testing.T) {
	uitest.SkipUnderRace(t)
	whom := func(s *screentest.Harness) { areaUnderTest(s).OpenQuestions("m") }
	form := func(s *screentest.Harness) {
		(&questionsPage{Area: areaUnderTest(s), meetingID: "m"}).openQuestionForm(screentest.SamplePeople()[0])
	}
	for _, p := range []screentest.Case{
		{"question-agenda-vi", fakeWithQuestion, screentest.VietnameseOptions(1), screentest.TabletSize, func(s *screentest.Harness) {
			s.Pop()
			s.OpenAgenda("m")
		}},
		{"question-whom-vi", fakeWithQuestion, screentest.VietnameseOptions(1), screentest.TabletSize, whom},
		{"question-whom-en-phone", fakeWithQuestion, screentest.EnglishOptions(theme.Dark), screentest.PhoneSize, whom},
		{"question-form-vi-phone", fakeWithQuestion, screentest.VietnameseOptions(1), screentest.PhoneSize, form},
	} {
		t.Run(p.Name, func(t *testing.T) {
			s := screentest.New(t, p.Fake(), p.Options, p.Size)
			p.Setup(s)
			s.AssertScreenshot(p.Name)
			uitest.AssertAccessible(t, s.Window.Canvas())
			s.AssertMessagesDisturbNothing()
		})
	}
}

func TestQuestionIsSentToSelectedPerson(t *testing.T) {
	f := fakeWithQuestion()
	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
	areaUnderTest(s).OpenQuestions("m")
	s.Tap(i18n.T("question.withdraw"))
	if !s.HasRecordedCommand(meeting.WithdrawQuestion{Item: "i2", Question: "q1"}) {
		t.Errorf("commands after withdrawing: %q", f.RecordedCommands)
	}

	s.Tap(screentest.SamplePeople()[1].Name)
	field := s.DialogFields()[0]
	s.Tap(i18n.T("common.send"))
	field.SetText("Vì sao chậm?")
	f.CommandErr = device.NewError("bad_state")
	s.Tap(i18n.T("common.send"))
	if s.DialogFields() == nil || field.Text() == "" {
		t.Fatal("the input is lost after a refusal")
	}

	f.CommandErr = nil
	f.RecordedCommands = nil
	s.Tap(i18n.T("common.send"))
	if !s.HasRecordedCommand("question to "+string(screentest.SamplePeople()[1].ID)+": Vì sao chậm?") || s.DialogFields() != nil {
		t.Errorf("commands after sending: %q", f.RecordedCommands)
	}
}

func TestASecretaryEntersRaisedHands(t *testing.T) {
	f := fakeDelegate(speakers.SpeakerQueueView{Item: "i2", CanRequestToSpeak: true, CanAddSpeakers: true, QueueLength: 2})
	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
	s.Pop()
	s.OpenAgenda("m")
	s.Tap(i18n.T("floor.enter"))
	s.AssertScreenshot("speak-raised-vi")

	for _, p := range screentest.SamplePeople()[1:3] {
		s.Tap(p.Name)
		if !s.HasRecordedCommand(meeting.RequestFloor{Item: "i2", Type: floor.NewPoint, Person: p.ID}) {
			t.Errorf("commands after a tap on %s: %q", p.Name, f.RecordedCommands)
		}
	}
}

func TestQueuedRequestShowsNoTurn(t *testing.T) {
	s := screentest.New(t, fakeDelegate(viewOfQueuedSpeaker), screentest.VietnameseOptions(1), screentest.TabletSize)
	s.OpenReader("m")
	s.Fake.FloorView.IsRequestUnsent = true
	s.Update()
	if s.ShowsText(i18n.T("floor.turn_short", 3)) || !s.ShowsText(i18n.T("state.unsent")) {
		t.Error("the request looks registered")
	}
}

func TestSecretaryMustSayWhoseQuestionItIs(t *testing.T) {
	f := fakeWithQuestion()
	people := screentest.SamplePeople()
	f.QuestionsView.AsksForOthers = true
	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
	areaUnderTest(s).OpenQuestions("m")
	s.Tap(people[1].Name)
	s.DialogFields()[0].SetText("Vì sao chậm?")
	s.Tap(i18n.T("common.send"))
	if s.DialogFields() == nil {
		t.Fatalf("sent without an asker: %q", f.RecordedCommands)
	}

	isError := func(e uitest.Element) bool { return e.Text == i18n.T("question.asker_needed") }
	s.DialogFields()[0].SetError("")
	if !slices.ContainsFunc(uitest.VisibleElements(s.Window.Canvas()), isError) {
		t.Error("the error is missing, or belongs to the text field")
	}
	if problems := uitest.LayoutProblems(s.Window.Canvas()); len(problems) > 0 {
		t.Error(problems)
	}

	for _, o := range test.LaidOutObjects(s.Window.Canvas().Overlays().Top()) {
		if asker, ok := o.(*input.DropDown); ok {
			asker.OnSelected(1) // the addressee is not offered
		}
	}

	s.Tap(i18n.T("common.send"))
	if !s.HasRecordedCommand("question to " + string(people[1].ID) + ": Vì sao chậm? for " + string(people[2].ID)) {
		t.Errorf("commands: %q", f.RecordedCommands)
	}
}

func TestRefusedQuestionCanBeReadAndSentAgain(t *testing.T) {
	const text = "Bao giờ sửa đèn?"
	f := fakeWithQuestion()
	to := screentest.SamplePeople()[1]
	f.QuestionsView = speakers.QuestionsView{}
	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
	s.Pop()
	s.OpenAgenda("m")
	f.QuestionsView.Refused = []speakers.QuestionRow{{Addressee: to, Text: text}}
	s.Update()
	s.TapInMenu(i18n.T("question.title"))
	if !s.ShowsText(text) {
		t.Error("the text is not shown after question time")
	}

	f.QuestionsView.Refused = []speakers.QuestionRow{{Addressee: to, Text: text, CanSendAgain: true}}
	s.Update()
	s.Tap(i18n.T("question.send_again"))
	if f.QuestionsView.Refused != nil || !strings.Contains(strings.Join(f.RecordedCommands, " "), text) {
		t.Errorf("commands: %q", f.RecordedCommands)
	}
}

func TestQuestionTypedInARestrictedItemIsSentOnlyThere(t *testing.T) {
	const text = "Vì sao kỷ luật?"
	f := fakeWithQuestion()
	to := screentest.SamplePeople()[1]
	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
	areaUnderTest(s).OpenQuestions("m")
	run := func(item, restricted meeting.ItemID) {
		f.QuestionsView.Item = item
		f.QuestionsView.RestrictedItem = restricted
		s.Update()
	}

	run("i1", "")
	s.Tap(to.Name)
	run("i2", "i2")
	s.DialogFields()[0].SetText(text)

	for _, restricted := range []meeting.ItemID{"", "i3"} {
		run("i3", restricted)
		s.Tap(i18n.T("common.send"))
		if s.DialogFields() == nil {
			t.Fatalf("sent in another item: %q", f.RecordedCommands)
		}
	}

	if problems := uitest.LayoutProblems(s.Window.Canvas()); len(problems) > 0 {
		t.Error(problems)
	}

	s.Window.Canvas().Overlays().Top().Hide()
	run("i3", "")
	s.Tap(to.Name)
	if s.DialogFields()[0].Text() != "" {
		t.Error("the draft is offered in another item")
	}

	s.Window.Canvas().Overlays().Top().Hide()
	run("i2", "i2")
	s.Tap(to.Name)
	s.Tap(i18n.T("common.send"))
	if !s.HasRecordedCommand("question to " + string(to.ID) + ": " + text) {
		t.Errorf("commands: %q", f.RecordedCommands)
	}
}

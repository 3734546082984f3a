package chairscreen

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/sitting/chair"
	"phonghop/client/internal/feature/sitting/requests"
	"phonghop/client/internal/feature/sitting/speakers"
	"phonghop/client/internal/feature/sitting/votes"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/reader/pageview"
	"phonghop/client/internal/ui/uitest"
	"phonghop/client/internal/ui/uitest/screentest"
	"phonghop/shared/domain/floor"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
)

// busySitting has a long queue, long titles, and every kind of thing that can wait for the chair.
func busySitting() *fakeConsoleServices {
	r := &fakeConsoleServices{
		view:          viewWithGuests(),
		scripts:       map[meeting.ItemID]string{"i2": "Mời Sở Tài chính trình bày trong 10 phút."},
		announcements: []requests.Announcement{{ID: "n", SenderName: "Đặng Thị Hòa", Text: "Khách đã đến.", Private: true}},
	}

	v := &r.view
	v.Items[1].Title = longTitle
	v.Waiting = screentest.SampleWaiting()
	v.DraftConclusions = []meeting.ItemID{"i1"}
	v.Stage = chair.StageDiscussion
	v.Waiting.RequestsToSpeak = 20
	v.Waiting.Guests = 4
	v.Alternative = v.NextStep
	v.NextStep = chair.Step{Kind: chair.StepCallSpeaker, LabelTranslationKey: "floor.invite_short", Item: "i2", Person: "0", Enabled: true}

	r.floor = speakers.SpeakerQueueView{Item: "i2", QueueLength: 20, CanGiveFloor: true, CanAddSpeakers: true, Speaker: speakers.Speaker{
		PersonRow:   device.PersonRow{ID: "khoat", Name: "Lê Bá Khoát"},
		SpeechClock: screentest.SpeechWith(200 * time.Second),
	}}
	for n := range 20 {
		who := device.PersonRow{
			ID:       meeting.PersonID(fmt.Sprint(n)),
			Name:     "Phạm Thị Ngọc Ánh",
			Position: "Giám đốc Sở Nông nghiệp và Môi trường",
		}
		r.floor.Queue = append(r.floor.Queue, speakers.WaitingSpeaker{PersonRow: who, Kind: floor.NewPoint})
	}

	r.questions.Rows = []speakers.QuestionRow{{ID: "q", Text: "Vì sao giải ngân chậm?"}}
	r.votes = votes.VoteListView{CurrentItem: "i2", Votes: []votes.VoteRow{{
		VoteRef:     agenda.VoteRef{Meeting: "m", Item: "i2", Vote: "v1"},
		Question:    "Thông qua kế hoạch vốn?",
		Mode:        poll.NamesShownLive,
		State:       meeting.AcceptingBallots,
		VotedCount:  12,
		VoterCount:  19,
		NotYetVoted: []votes.VoterRow{{Name: "An", ConnectionKnown: true}},
	}}}

	return r
}

func isTextInView(c fyne.Canvas, part string) bool {
	return slices.ContainsFunc(uitest.VisibleElements(c), func(e uitest.Element) bool { return strings.Contains(e.Text, part) })
}

func TestWhateverWaitsIsVisibleWithoutScrolling(t *testing.T) {
	for _, size := range uitest.ReferenceSizes {
		t.Run(fmt.Sprint(size), func(t *testing.T) {
			s, c := showConsole(t, busySitting(), theme.Options{Mode: theme.Light}, size)
			uitest.AssertAccessible(t, c)
			if !s.hasSidePanel() {
				screentest.AssertWaitingIsVisible(t, c)
				test.Tap(findAll[*WaitingBar](c)[0])
			}

			for _, text := range []string{"Lê Bá Khoát", "3:20", i18n.T("floor.waiting", 20), "Ngọc Ánh", i18n.T("chair.draft_of", "1"),
				i18n.T("question.waiting", 3), i18n.T("chair.wishes", 2), i18n.T("waiting.guests", 4), i18n.T("waiting.notices", 1),
				i18n.T("vote.turnout", 12, 19), i18n.T("script.title")} {
				if !isTextInView(c, text) {
					t.Errorf("%q is not in view", text)
				}
			}

			s.closingSheet(func() { s.openItem("i3") })()
			screentest.AssertWaitingIsVisible(t, c)
		})
	}
}

func TestEachRowOpensItsDetails(t *testing.T) {
	for row, detail := range map[string]string{
		i18n.T("floor.waiting", 20):    i18n.T("floor.extend", 2),
		i18n.T("question.waiting", 3):  "giải ngân",
		i18n.T("waiting.guests", 4):    "Vũ Thị Mời",
		i18n.T("waiting.notices", 1):   "Khách đã đến.",
		i18n.T("vote.turnout", 12, 19): "kế hoạch vốn",
	} {
		t.Run(row, func(t *testing.T) {
			s, c := showConsole(t, busySitting(), theme.Options{}, screentest.PhoneSize)
			s.panel.openSheet()
			openCard(t, c, row)
			if !isTextInView(c, detail) {
				t.Errorf("%q is not in view", detail)
			}
		})
	}
}

func TestLiveUpdatesLeaveThePageAndTheBigButtonInPlace(t *testing.T) {
	for _, size := range uitest.ReferenceSizes {
		t.Run(fmt.Sprint(size), func(t *testing.T) {
			r := busySitting()
			s, c := showConsole(t, r, theme.Options{}, size)
			layout := func() []any {
				big := s.footer.next.button
				page := screentest.FindAll[*pageview.PageView](r.harness)[0]
				return []any{
					r.harness.LastDrawnObject(),
					page.Size(),
					big.Size(),
					fyne.CurrentApp().Driver().AbsolutePositionForObject(big),
				}
			}

			s.shell.Update() // the first draw has chosen the zoom
			before := layout()
			controls := findAll[fyne.Widget](c)
			r.floor.Speaker.SpeechClock = screentest.SpeechWith(199 * time.Second)
			s.shell.Update()
			if !isTextInView(c, "3:19") || !slices.Equal(controls, findAll[fyne.Widget](c)) {
				t.Error("the clock is not updated in place")
			}

			r.view = viewOfMeetingInProgress()
			r.floor = speakers.SpeakerQueueView{}
			r.announcements = nil
			s.shell.Update()
			if !slices.Equal(before, layout()) {
				t.Errorf("the layout changes from %v to %v", before, layout())
			}
		})
	}
}

// Two people have the same name, so only the step changes, and not the label.
func TestKeyboardCallsOnlyTheSpeakerWhoWasShown(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r := busySitting()
		s, c := showConsole(t, r, theme.Options{}, screentest.TabletSize)
		for n := 0; n < 40 && !s.footer.next.button.HasFocus; n++ {
			c.FocusNext()
		}

		enter := func() { c.Focused().TypedKey(&fyne.KeyEvent{Name: fyne.KeyReturn}) }
		time.Sleep(widget.DoubleTapGuardDelay)
		enter()
		r.floor.Queue = r.floor.Queue[1:]
		r.view.NextStep.Person = "1"
		r.view.Alternative = chair.Step{}
		s.shell.Update()
		enter()
		time.Sleep(widget.DoubleTapGuardDelay)
		enter()
		if !slices.Equal(r.recordedCommands, []string{"call 0", "call 1"}) {
			t.Errorf("commands: %q", r.recordedCommands)
		}
	})
}

func TestBusyConsoleIsNotClipped(t *testing.T) {
	uitest.RequireScreenshots(t)
	for _, d := range uitest.Devices {
		t.Run(d.String(), func(t *testing.T) {
			i18n.SetLanguage(d.Language)
			r := busySitting()
			s, c := showConsole(t, r, theme.Options{Scale: d.Scale}, d.Sizes[0])
			d.CheckLayout(t, c, s.shell.Update)
			r.harness.TypeText("p") // the pen
			d.CheckLayout(t, c, s.shell.Update)
		})
	}
}

func TestBusyConsoleScreenshots(t *testing.T) {
	uitest.RequireScreenshots(t)
	for _, p := range []struct {
		name    string
		size    fyne.Size
		options theme.Options
	}{
		{"busy-1024", fyne.NewSize(1024, 768), theme.Options{Mode: theme.Light}},
		{"busy-upright-dark", fyne.NewSize(768, 1024), theme.Options{Mode: theme.Dark}},
		{"busy-phone", screentest.PhoneSize, theme.Options{Mode: theme.Light}},
		{"busy-phone-200", screentest.PhoneSize, theme.Options{Mode: theme.Light, Scale: 2}},
	} {
		t.Run(p.name, func(t *testing.T) {
			r := busySitting()
			showConsole(t, r, p.options, p.size)
			r.harness.AssertScreenshot(p.name)
		})
	}
}

func TestUndoIsOfferedOnlyWhileItIsPossible(t *testing.T) {
	r := &fakeConsoleServices{view: viewOfMeetingInProgress()}
	s, c := showConsole(t, r, theme.Options{}, screentest.TabletSize)
	for _, undoable := range []chair.ConsoleView{viewAfterOpeningMeeting(), viewAfterMovingToNextItem()} {
		for i, view := range []chair.ConsoleView{undoable, viewOfMeetingInProgress()} {
			r.view = view
			s.shell.Update()
			if isTextInView(c, i18n.T("chair.undo")) != (i == 0) {
				t.Errorf("undo is offered = %t", i != 0)
			}
		}
	}
}

func TestQueueNamesTheSpeakersUnit(t *testing.T) {
	r := busySitting()
	r.floor.Queue[0].Position = "Giám đốc"
	r.floor.Queue[0].Unit = "Sở Y tế"
	if _, c := showConsole(t, r, theme.Options{}, screentest.TabletSize); !isTextInView(c, "Giám đốc Sở Y tế") {
		t.Error("the unit is missing")
	}
}

func TestAttendanceIsGreenWithAQuorum(t *testing.T) {
	r := busySitting()
	r.view.Quorum.Present = 13
	r.view.Quorum.Members = 19
	r.view.Quorum.Needed = 13
	_, c := showConsole(t, r, theme.Options{}, screentest.TabletSize)

	want := widget.NewChip(i18n.T("chair.present", 13, 19), widget.ChipPositive).WithIcon(icons.Users)
	if !slices.ContainsFunc(findAll[*widget.Chip](c), want.HasSameAppearance) {
		t.Error("there is no green chip")
	}
}

func TestLosingTheConnectionDoesNotMoveTheAttendanceButton(t *testing.T) {
	runWithConsole(t, viewAfterMovingToNextItem(), func(t *testing.T, r *fakeConsoleServices, s *Screen, c fyne.Canvas) {
		attendance := func() uitest.Element {
			all := uitest.VisibleElements(c)
			return all[slices.IndexFunc(all, func(e uitest.Element) bool { return e.Text == "17/19 có mặt" })]
		}
		before := attendance()
		r.view.Status.ConnState = session.ConnOffline
		r.harness.Fake.ReaderView.Status.ConnState = session.ConnOffline
		s.shell.Update()
		if attendance() != before || !showsTextContaining(c, i18n.T("state.offline_short")) {
			t.Errorf("it moved from %v to %v, or the console does not say that it is offline", before, attendance())
		}
	})
}

func TestArrivalsMoveNoRow(t *testing.T) {
	for _, size := range uitest.ReferenceSizes {
		t.Run(fmt.Sprint(size), func(t *testing.T) {
			r := busySitting()
			queue := r.floor.Queue
			r.floor.Queue = queue[:1]
			r.announcements = nil
			r.votes = votes.VoteListView{}
			r.view.Waiting.Questions = 0
			r.view.Waiting.Guests = 0
			r.view.PresenterRequests = nil

			s, c := showConsole(t, r, theme.Options{}, size)
			if !s.hasSidePanel() {
				s.panel.openSheet()
			}

			rows := func() (out []string) {
				for _, card := range findAll[*widget.Card](c) {
					out = append(out, fmt.Sprintf("%s %.0f",
						card.Data().Title, fyne.CurrentApp().Driver().AbsolutePositionForObject(card).Y))
				}
				return out
			}

			before := rows()
			r.floor.Queue = queue[:2]
			r.view.Waiting.Questions = 1
			s.shell.Update()

			after := rows()
			if len(after) != len(before)+2 || slices.ContainsFunc(before, func(row string) bool { return !slices.Contains(after, row) }) {
				t.Errorf("the rows change from %q to %q", before, after)
			}
		})
	}
}

func TestConsoleShowsTheQuestionThatIsBeingAnswered(t *testing.T) {
	r := busySitting()
	r.questions.Rows[0].BeingAnswered = true
	r.questions.Rows[0].Text = "Bao giờ hoàn thành?"

	s, _ := showConsole(t, r, theme.Options{Mode: theme.Light}, screentest.TabletSize)
	if _, title, _ := s.placeholderContent(); title != r.questions.Rows[0].Text {
		t.Errorf("the page area says %q", title)
	}
	if rows, _ := s.rows(); !slices.ContainsFunc(rows, func(row widget.CardData) bool { return row.Subtitle == r.questions.Rows[0].Text }) {
		t.Error("the question is not beside a presented page")
	}
}

func TestConsoleShowsAllQuestionsThatAreAnsweredTogether(t *testing.T) {
	r := busySitting()
	r.questions.Rows[0].BeingAnswered = true
	r.questions.Rows[0].Text = "Bao giờ?"
	second := r.questions.Rows[0]
	second.ID = "second"
	second.Text = "Ở đâu?"
	r.questions.Rows = append(r.questions.Rows, second)

	s, _ := showConsole(t, r, theme.Options{Mode: theme.Light}, screentest.TabletSize)
	if _, title, _ := s.placeholderContent(); !strings.Contains(title, "Bao giờ?") || !strings.Contains(title, "Ở đâu?") {
		t.Errorf("the page area says %q", title)
	}
}

package voteview

import (
	"bytes"
	"fmt"
	"image"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/sitting/votes"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/mainthread"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/sitting/ballotsheet"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
)

var (
	smallTabletSize = fyne.NewSize(1024, 768)
	ballotScreens   = []fyne.Size{
		{Width: 360, Height: 740}, {Width: 740, Height: 360}, // a phone
		smallTabletSize, {Width: 1180, Height: 820}, {Width: 768, Height: 1024},
	}
)

// forEachScreen runs check at every text size, on every screen and in both languages.
func forEachScreen(t *testing.T, check func(t *testing.T, o theme.Options, size fyne.Size)) {
	t.Helper()
	uitest.RequireScreenshots(t)
	defer i18n.SetLanguage(i18n.Vietnamese)

	for _, language := range []i18n.Language{i18n.Vietnamese, i18n.English} {
		i18n.SetLanguage(language)
		for _, scale := range []float32{1, 1.25, 1.5, 1.75, 2} {
			for _, size := range ballotScreens {
				name := fmt.Sprintf("%s-%.0f-%.0fx%.0f", language, 100*scale, size.Width, size.Height)
				t.Run(name, func(t *testing.T) { check(t, theme.Options{Mode: theme.Light, Scale: scale}, size) })
			}
		}
	}
}

func showOneBallot(t *testing.T, v votes.BallotView, o theme.Options, size fyne.Size) (*Ballot, fyne.Canvas) {
	t.Helper()
	b, c := showBallot(t, &fakeBallotActions{views: []votes.BallotView{v}}, o, size)
	b.Open(v.VoteRef)
	return b, c
}

func secretBallot() votes.BallotView {
	return modifiedCopy(newlyOpenedBallot(), func(v *votes.BallotView) { v.Mode = poll.Secret })
}

// crowdedBallot has everything that takes room from the answers.
func crowdedBallot() votes.BallotView {
	v := newlyOpenedBallot()
	v.Question = strings.Repeat(sampleQuestion+". ", 8)
	v.MeetingTitle = "Phiên họp thường kỳ tháng 11 năm 2026"
	v.Item.Number = "12a"
	v.Status.ConnState = session.ConnOffline
	v.SubjectOutdated = true
	v.EarlierRounds = 1
	v.ReminderCount = 1

	return v
}

func ballotWithOptions(method poll.Method, count int) votes.BallotView {
	v := electionBallot()
	v.Method = method
	v.Choices = nil
	for i := range count {
		v.Choices = append(v.Choices, votes.Choice{Label: poll.LiteralPhrase(fmt.Sprint("Phương án ", i+1))})
	}
	return v
}

// visibleOfKind returns the visible parts of the widgets of a type.
func visibleOfKind(c fyne.Canvas, kind string) []uitest.Element {
	return slices.DeleteFunc(uitest.VisibleElements(c), func(e uitest.Element) bool { return e.Kind != kind })
}

func assertLayout(t *testing.T, c fyne.Canvas, step string) {
	t.Helper()
	for _, problem := range uitest.LayoutProblems(c) {
		t.Errorf("%s: %s", step, problem)
	}
}

// assertAnswersInView checks that all answers are whole and equally large.
func assertAnswersInView(t *testing.T, c fyne.Canvas) {
	t.Helper()
	buttons := findAll[*widget.BallotButton](c)

	visible := visibleOfKind(c, "widget.BallotButton")
	if len(buttons) == 0 || len(visible) != len(buttons) {
		t.Fatalf("%d of %d answers are in view", len(visible), len(buttons))
	}

	for i, button := range buttons {
		size := button.Size()
		if size != buttons[0].Size() {
			t.Errorf("%q is %v, and the first answer %v", button.LabelText(), size, buttons[0].Size())
		}
		if float32(visible[i].W) < size.Width-1.5 || float32(visible[i].H) < size.Height-1.5 {
			t.Errorf("only %+v of %v is in view", visible[i], size)
		}
	}
}

func assertTextInView(t *testing.T, c fyne.Canvas, text string) {
	t.Helper()
	const minLineHeight = 18
	showsLine := func(e uitest.Element) bool { return e.H >= minLineHeight && strings.Contains(e.Text, text) }
	if !slices.ContainsFunc(visibleOfKind(c, "widget.Text"), showsLine) {
		t.Errorf("%q is not in view", text)
	}
}

// assertLaterSteps checks the pages from the confirmation to the receipt.
func assertLaterSteps(t *testing.T, b *Ballot, c fyne.Canvas) {
	t.Helper()
	if b.step != stepConfirming {
		t.Fatal("the confirmation is not shown")
	}

	assertLayout(t, c, "confirming")
	assertTextInView(t, c, b.selectionLines(b.selection)[0])
	assertTextInView(t, c, i18n.T("vote.send"))

	for _, state := range []votes.BallotState{votes.BallotSending, votes.BallotWaitingForConnection, votes.BallotCounted} {
		v := b.view
		v.BallotState = state
		v.MayVote = false
		v.MayChangeBallot = v.Mode != poll.Secret
		v.OwnBallot = &poll.Ballot{Marks: b.selection}
		switchToView(v)(b)
		assertLayout(t, c, string(state))
		assertTextInView(t, c, b.overlay.status)
		assertTextInView(t, c, i18n.T("vote.dismiss"))
	}
}

func TestAllAnswersAreInViewAndEquallyLarge(t *testing.T) {
	for name, v := range map[string]votes.BallotView{
		"open":    newlyOpenedBallot(),
		"secret":  secretBallot(),
		"crowded": crowdedBallot(),
		"opinion": opinionBallot(),
		"options": ballotWithOptions(poll.ChooseOne, 4),
	} {
		t.Run(name, func(t *testing.T) {
			forEachScreen(t, func(t *testing.T, o theme.Options, size fyne.Size) {
				b, c := showOneBallot(t, v, o, size)
				assertAnswersInView(t, c)
				assertTextInView(t, c, string([]rune(v.Question)[:3]))
				assertLayout(t, c, "choosing")

				b.choiceButtons[2].Tapped(nil)
				assertLaterSteps(t, b, c)
			})
		})
	}
}

func TestAnswersStayInViewWhenTheDeviceIsTurned(t *testing.T) {
	b, c := showOneBallot(t, crowdedBallot(), largeText, ballotScreens[0])
	first := b.choiceButtons[0]

	windows := fyne.CurrentApp().Driver().AllWindows()
	for _, size := range ballotScreens {
		windows[len(windows)-1].Resize(size)
		b.Refresh()
		assertAnswersInView(t, c)
	}

	if b.choiceButtons[0] != first {
		t.Error("the answers were replaced, which loses a tap")
	}
}

func TestAnswersOnBehalfAreInView(t *testing.T) {
	forEachScreen(t, func(t *testing.T, o theme.Options, size fyne.Size) {
		vote := oralVoteRow()
		panel, c := showChairPanel(t, &fakeVotePanelActions{view: votesView(vote)}, o, size, nil)
		panel.openVoteOnBehalf(vote, votes.VoterRow{ID: "p01", Name: sampleNames[0]})
		assertAnswersInView(t, c)
		assertTextInView(t, c, sampleNames[0])
		assertLayout(t, c, "on behalf")
	})
}

func TestErrorMovesNoButtonOfTheBallot(t *testing.T) {
	forEachScreen(t, func(t *testing.T, o theme.Options, size fyne.Size) {
		b, c := showOneBallot(t, secretBallot(), o, size)
		b.actions.(*fakeBallotActions).err = device.NewError(meeting.BadState)
		b.selectAndAskToConfirm([]int{0})
		before := visibleOfKind(c, "widget.Button")

		b.castBallot()
		if after := visibleOfKind(c, "widget.Button"); !slices.Equal(before, after) {
			t.Errorf("the buttons moved from %v to %v", before, after)
		}
		if len(visibleOfKind(c, "widget.Banner")) != 1 {
			t.Error("the error is not in view")
		}
	})
}

// showNextEntries taps the button that scrolls the list, with or without its label.
func showNextEntries(t *testing.T, c fyne.Canvas) {
	t.Helper()
	for _, b := range findAll[*widget.IconButton](c) {
		if b.Name() == i18n.T("vote.show_next") {
			b.Tapped(nil)
			return
		}
	}
	tapButton(t, c, "vote.show_next")
}

func TestListCannotBeSentBeforeAllWereInView(t *testing.T) {
	for name, v := range map[string]votes.BallotView{
		"election":   electionBallot(),
		"long list":  ballotWithOptions(poll.ChooseMany, 14),
		"one of 14":  ballotWithOptions(poll.ChooseOne, 14),
		"confidence": confidenceBallot(),
	} {
		t.Run(name, func(t *testing.T) {
			forEachScreen(t, func(t *testing.T, o theme.Options, size fyne.Size) {
				b, c := showOneBallot(t, v, o, size)
				assertLayout(t, c, "choosing")
				shown := map[string]bool{}
				note := func() {
					for _, e := range visibleOfKind(c, "widget.Text") {
						shown[e.Text] = true
					}
				}

				note()
				if b.seen.Missing() == 0 {
					assertAnswersInView(t, c)
				}

				selection := []int{0}
				if v.Method == poll.Grade {
					selection = []int{0, 1, 2}
				}

				for taps := 0; b.seen.Missing() > 0; taps++ {
					assertTextInView(t, c, i18n.T("vote.entries_unseen", b.seen.Missing(), len(v.Choices)))
					b.selectAndAskToConfirm(selection)
					if b.step != stepChoosing || b.continueButton.Enabled() || taps > 30 {
						t.Fatalf("after %d taps, with %d unseen: step %d", taps, b.seen.Missing(), b.step)
					}
					showNextEntries(t, c)
					note()
				}

				for _, choice := range v.Choices {
					if !shown[translatePhrase(choice.Label)] {
						t.Errorf("%q was never in view", translatePhrase(choice.Label))
					}
				}

				b.selectAndAskToConfirm(selection)
				assertLaterSteps(t, b, c)
			})
		})
	}
}

func scrollList(c fyne.Canvas, distance float32) {
	findAll[*widget.Scroll](c)[1].Scrolled(&fyne.ScrollEvent{Scrolled: fyne.NewDelta(0, -distance)})
}

// useAsUIGoroutine returns a function that runs the UI's work for a while on the calling goroutine. Fyne's test driver would
// run it on the goroutine of the timer that scheduled it.
func useAsUIGoroutine(t *testing.T) (runFor func(time.Duration)) {
	queue := make(chan func(), 16)
	t.Cleanup(mainthread.ReplaceRunner(func(f func()) { queue <- f }))
	return func(d time.Duration) {
		for end := time.After(d); ; {
			select {
			case f := <-queue:
				f()
			case <-end:
				return
			}
		}
	}
}

func TestSkippedEntriesDoNotCountAsSeen(t *testing.T) {
	for name, c := range map[string]struct {
		step     float32
		interval time.Duration
		seesAll  bool
	}{
		"jump":    {5000, time.Second, false},
		"fling":   {100, 16 * time.Millisecond, false},
		"reading": {8, 16 * time.Millisecond, true},
		"paging":  {300, time.Second, true},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				b, on := showOneBallot(t, ballotWithOptions(poll.ChooseMany, 40), lightTheme, smallTabletSize)
				runFor := useAsUIGoroutine(t)
				for done := float32(0); done < 3000; done += c.step {
					scrollList(on, c.step)
					runFor(c.interval)
				}
				runFor(3 * ballotsheet.MinTimeInView)
				if b.continueButton.Enabled() != c.seesAll {
					t.Errorf("%d entries count as unseen", b.seen.Missing())
				}
			})
		})
	}
}

func TestKeyboardAndScreenReaderCanSeeTheWholeList(t *testing.T) {
	v := ballotWithOptions(poll.ChooseMany, 40)
	synctest.Test(t, func(t *testing.T) {
		b, c := showOneBallot(t, v, lightTheme, smallTabletSize)
		for range len(v.Choices) + 1 {
			c.FocusNext()
		}

		if !b.continueButton.Enabled() {
			t.Errorf("Tab leaves %d entries unseen", b.seen.Missing())
		}

		b, c = showOneBallot(t, v, lightTheme, smallTabletSize)
		reader := uitest.NewScreenReader(t, c, nil)
		for presses := 0; b.seen.Missing() > 0 && presses < len(v.Choices); presses++ {
			reader.PressButton(i18n.T("vote.show_next"))
		}

		reader.Find("text " + i18n.T("vote.entries_seen", len(v.Choices)))
	})
}

func TestSeenEntriesBelongToOneVote(t *testing.T) {
	v := ballotWithOptions(poll.ChooseMany, 40)
	b, c := showOneBallot(t, v, lightTheme, smallTabletSize)
	atFirst := b.seen.Missing()
	showNextEntries(t, c)
	afterTap := b.seen.Missing()
	before := visibleOfKind(c, "widget.BallotButton")[1].Text

	v.ReminderCount++
	switchToView(v)(b)
	if now := visibleOfKind(c, "widget.BallotButton")[1].Text; now != before {
		t.Errorf("a reminder scrolled the list from %q to %q", before, now)
	}

	b.minimize()
	tapButton(t, c, "vote.return")
	if afterTap >= atFirst || b.seen.Missing() > afterTap {
		t.Errorf("unseen: %d at first, %d after scrolling, %d after reading the document", atFirst, afterTap, b.seen.Missing())
	}

	v.Vote = "next"
	v.ReminderCount = 0
	switchToView(v)(b)
	if b.seen.Missing() != atFirst {
		t.Errorf("the next vote starts with %d unseen entries, want %d", b.seen.Missing(), atFirst)
	}
}

// captureWithoutText returns the pixels of c without the letters of the texts that contain one of the given words.
func captureWithoutText(c fyne.Canvas, words ...string) []byte {
	for _, text := range findAll[*widget.Text](c) {
		if slices.ContainsFunc(words, func(w string) bool { return strings.Contains(text.Text(), w) }) {
			text.Hide()
		}
	}
	return c.Capture().(*image.NRGBA).Pix
}

func TestSecretBallotLooksTheSameForEveryChoice(t *testing.T) {
	for _, size := range []fyne.Size{phoneSize, smallTabletSize} {
		first := map[string][]byte{}
		for choice := range 3 {
			v := secretBallot()
			v.HasDeadline = false
			b, c := showOneBallot(t, v, theme.Options{Mode: theme.Light, Scale: 1.5}, size)

			compare := func(step string, pixels []byte) {
				if choice == 0 {
					first[step] = pixels
				} else if !bytes.Equal(pixels, first[step]) {
					t.Errorf("%v, %s: choice %d looks different from the first", size, step, choice)
				}
			}

			b.choiceButtons[choice].Tapped(nil)
			compare("confirming", captureWithoutText(c, i18n.T("vote.yours", "")))
			b.back()
			compare("choosing again", captureWithoutText(c))

			for _, state := range []votes.BallotState{votes.BallotSending, votes.BallotWaitingForConnection, votes.BallotCounted} {
				v.BallotState = state
				v.MayVote = false
				v.OwnBallot = &poll.Ballot{Marks: []int{choice}}
				switchToView(v)(b)
				b.Open(v.VoteRef)
				compare(string(state), captureWithoutText(c))
				b.minimize()
				compare(string(state)+" banner", captureWithoutText(c))
			}
		}
	}
}

func TestSecretAnswersHaveNoColourOfTheirOwn(t *testing.T) {
	for name, v := range map[string]votes.BallotView{"motion": secretBallot(), "election": electionBallot(), "grades": confidenceBallot()} {
		b, c := showOneBallot(t, v, lightTheme, smallTabletSize)
		if !b.isSingleChoice() {
			b.choiceButtons[1].Tapped(nil)
		}

		looks := map[string]bool{}
		for _, box := range findAll[*canvas.Rectangle](c) {
			if box.Size() == b.choiceButtons[0].Size() {
				looks[fmt.Sprint(box.FillColor, box.StrokeColor, box.StrokeWidth)] = true
			}
		}

		if len(looks) != 1 {
			t.Errorf("%s: the answers have the looks %v", name, looks)
		}
	}
}

package voteview_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/sitting/ballotsheet"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/meeting"
)

var ballotSizes = []fyne.Size{
	{Width: 360, Height: 740}, {Width: 740, Height: 360}, // a phone
	{Width: 1024, Height: 768}, {Width: 1180, Height: 820}, {Width: 768, Height: 1024},
}

// ballotDisplays leave the least room for a real ballot. ballotpages_test.go checks its pages on all other displays.
var ballotDisplays = []uitest.Device{{Language: i18n.Vietnamese, Scale: 2, Sizes: ballotSizes}}

// allDisplays returns ballotSizes in each language and text scale.
func allDisplays() (devices []uitest.Device) {
	for _, language := range []i18n.Language{i18n.Vietnamese, i18n.English} {
		for _, scale := range []float32{1, 1.25, 1.5, 1.75, 2} {
			devices = append(devices, uitest.Device{Language: language, Scale: scale, Sizes: ballotSizes})
		}
	}
	return devices
}

func expectLayout(w *apptest.Window, display string) {
	w.T.Helper()
	for _, problem := range uitest.LayoutProblems(w.Canvas) {
		w.T.Errorf("%s: %s", display, problem)
	}
}

// expectAnswersInView checks that all answers are whole and equally large.
func expectAnswersInView(w *apptest.Window, display string) {
	w.T.Helper()
	buttons := answers(w)
	visible := visibleOfKind(w.Canvas, "widget.BallotButton")
	if len(buttons) == 0 || len(visible) != len(buttons) {
		w.T.Fatalf("%s: %d of %d answers are in view", display, len(visible), len(buttons))
	}

	for i, button := range buttons {
		size := button.Size()
		if size != buttons[0].Size() {
			w.T.Errorf("%s: %q is %v, and the first answer %v", display, button.LabelText(), size, buttons[0].Size())
		}
		if float32(visible[i].W) < size.Width-1.5 || float32(visible[i].H) < size.Height-1.5 {
			w.T.Errorf("%s: only %+v of %v is in view", display, visible[i], size)
		}
	}
}

// expectChoicesInView checks that the answers and a text are in view.
func expectChoicesInView(w *apptest.Window, displays []uitest.Device, text string) {
	w.T.Helper()
	w.ForEachDisplay(displays, func(display string) {
		expectAnswersInView(w, display)
		expectTextInView(w.T, w.Canvas, display, text)
		expectLayout(w, display)
	})
}

// expectKeysInView checks on ballotDisplays that the texts with these translation keys are in view.
func expectKeysInView(w *apptest.Window, keys ...string) {
	w.T.Helper()
	w.ForEachDisplay(ballotDisplays, func(display string) {
		for _, key := range keys {
			expectTextInView(w.T, w.Canvas, display, i18n.T(key))
		}
		expectLayout(w, display)
	})
}

func expectConfirmationInView(w *apptest.Window, choiceKey string) {
	w.T.Helper()
	expectKeysInView(w, choiceKey, "vote.send")
}

func TestBallotSnapshotsAndLayouts(t *testing.T) {
	uitest.RequireScreenshots(t)
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSitting()
		plan := motionOn(sampleQuestion)
		plan.About = meeting.PageRef{Document: apptest.Budget, Page: 4}
		plan.Seconds = 90
		openVote(r, "v1", plan)

		w := r.Open(apptest.Member)
		w.ExpectSnapshot("open")
		w.Restart(apptest.Phone)
		w.ExpectSnapshot("open-phone")
		w.Restart(apptest.LargeText, apptest.English)
		w.ExpectSnapshot("open-phone-200-en")

		cancelVote(r, "v1")
		openVote(r, "v2", motionOn(longQuestion))
		w = r.Open(apptest.Member)
		w.CheckLayouts("ballot", func() {})

		w.Back()
		w.CheckCurrentLayout("line")
	})
}

func TestEveryStepOfACrowdedBallotIsInView(t *testing.T) {
	uitest.RequireScreenshots(t)
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSitting()
		plan := motionOn(strings.Repeat(sampleQuestion+". ", 8))
		plan.About = meeting.PageRef{Document: apptest.Budget, Page: 4}
		plan.Seconds = 600
		openVote(r, "v1", plan)
		announceVote(r, "v1")
		r.Do(apptest.Chair,
			meeting.RepeatVote{Item: item, Vote: "v1", NewID: "v2"},
			meeting.OpenVote{Item: item, Vote: "v2"},
			meeting.RemindVoters{Item: item, Vote: "v2"},
		)

		w := r.Open(apptest.Member)
		r.Disconnect()
		w.Wait(stallDetection)
		w.ExpectText(i18n.T("vote.round", 2), i18n.T("vote.reminded"), i18n.T("state.offline_short"))
		expectChoicesInView(w, ballotDisplays, "Thô")

		tapAnswers(w, abstain)
		expectConfirmationInView(w, "vote.option.no_vote")

		tap(w, "vote.send")
		expectKeysInView(w, "vote.waiting", "vote.dismiss")

		r.Reconnect()
		expectKeysInView(w, "vote.counted", "vote.dismiss")

		tap(w, "vote.change", "vote.option.approve")
		r.Stall()
		tap(w, "vote.send")
		expectKeysInView(w, "vote.sending", "vote.dismiss")
	})
}

func TestSecretAnswersAndFourOptionsAreInView(t *testing.T) {
	uitest.RequireScreenshots(t)
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSittingWithoutDocuments()
		w := r.Open(apptest.Member)

		plan := secretMotion()
		plan.Question = sampleQuestion
		plan.Seconds = 600
		openVote(r, "secret", plan)
		expectChoicesInView(w, ballotDisplays, "Thô")
		cancelVote(r, "secret")

		openVote(r, "options", listPlan(meeting.TemplateChoiceAmongProposals, apptest.NumberedNames("Phương án", 4)))
		expectChoicesInView(w, ballotDisplays, "Thô")
	})
}

func TestListsWithTheLongestTextsAreNotClipped(t *testing.T) {
	uitest.RequireScreenshots(t)
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSittingWithoutDocuments()
		w := r.Open(apptest.Member)

		labels := slices.Concat(apptest.NumberedNames(longName, 40), apptest.NumberedNames(strings.Repeat("ượng", 74), 40))
		for id, plan := range map[meeting.VoteID]meeting.VotePlan{"election": election(3, labels), "confidence": confidence(labels)} {
			plan.Question = longWord
			openVote(r, id, plan)
			tapAnswers(w, 1)
			w.CheckCurrentLayout(string(id))
			cancelVote(r, id)
		}
	})
}

// countUnseen returns how many of a list's entries the ballot says were not in view yet.
func countUnseen(w *apptest.Window, total int) int {
	texts := strings.Join(w.Texts(), "\n")
	for n := total; n > 0; n-- {
		if strings.Contains(texts, i18n.T("vote.entries_unseen", n, total)) {
			return n
		}
	}
	return 0
}

func canContinue(w *apptest.Window) bool {
	button := w.Button(i18n.T("vote.go_on"))
	return button != nil && button.Enabled()
}

// pageThroughList checks that a list cannot be confirmed before each of its labels was in view.
func pageThroughList(w *apptest.Window, display string, labels []string) {
	w.T.Helper()
	wasInView := map[string]bool{}
	for taps := 0; ; taps++ {
		for _, e := range visibleOfKind(w.Canvas, "widget.Text") {
			wasInView[e.Text] = true
		}

		unseen := countUnseen(w, len(labels))
		if unseen == 0 {
			break
		}

		expectTextInView(w.T, w.Canvas, display, i18n.T("vote.entries_unseen", unseen, len(labels)))
		if canContinue(w) || taps > 30 {
			w.T.Fatalf("%s: after %d taps, %d entries are unseen: %q", display, taps, unseen, w.Texts())
		}
		tap(w, "vote.show_next")
	}

	for _, label := range labels {
		if !wasInView[label] {
			w.T.Errorf("%s: %q was never in view", display, label)
		}
	}
}

func TestListCannotBeSentBeforeAllWereInView(t *testing.T) {
	uitest.RequireScreenshots(t)
	proposals := apptest.NumberedNames("Phương án", 14)

	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSittingWithoutDocuments()
		w := r.Open(apptest.Member)

		for _, d := range []struct {
			name    string
			options []apptest.Option
		}{
			{"tablet", []apptest.Option{apptest.Size(1024, 768)}},
			{"phone 200", []apptest.Option{apptest.Phone, apptest.LargeText}},
			{"turned phone en 200", []apptest.Option{apptest.Size(740, 360), apptest.English}},
		} {
			w.Restart(d.options...)
			for _, c := range []struct {
				plan    meeting.VotePlan
				labels  []string
				answers []int
			}{
				{election(3, proposals), proposals, []int{0}},
				{listPlan(meeting.TemplateChoiceAmongProposals, proposals), proposals, []int{0}},
				{confidence(sampleNames[:3]), sampleNames[:3], []int{0, 4, 8}},
			} {
				id := meeting.VoteID(fmt.Sprint("v", len(r.State().Contents[item].Votes)))
				display := d.name + ", " + c.plan.Template
				openVote(r, id, c.plan)
				expectLayout(w, display)

				if countUnseen(w, len(c.labels)) == 0 {
					expectAnswersInView(w, display)
					tapAnswers(w, c.answers...)
				} else {
					tapAnswers(w, c.answers...)
					pageThroughList(w, display, c.labels)
				}

				if canContinue(w) { // a single choice in a list that fits needs no further tap
					tap(w, "vote.go_on")
				}
				expectLayout(w, display)
				expectTextInView(r.T, w.Canvas, display, c.labels[0])
				expectTextInView(r.T, w.Canvas, display, i18n.T("vote.send"))
				cancelVote(r, id)
			}
		}
	})
}

const longListLength = 40

func longList() meeting.VotePlan {
	return election(3, apptest.NumberedNames("Phương án", longListLength))
}

func TestSkippedEntriesDoNotCountAsSeen(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSittingWithoutDocuments()
		w := r.Open(apptest.Member, apptest.Size(1024, 768))

		for id, c := range map[meeting.VoteID]struct {
			step     float32
			interval time.Duration
			seesAll  bool
		}{
			"jump":    {5000, time.Second, false},
			"fling":   {100, 16 * time.Millisecond, false},
			"reading": {24, 48 * time.Millisecond, true},
			"paging":  {300, time.Second, true},
		} {
			openVote(r, id, longList())
			list := apptest.FindAll[*widget.Scroll](w)[1]
			for done := float32(0); done < 3000; done += c.step {
				list.Scrolled(&fyne.ScrollEvent{Scrolled: fyne.NewDelta(0, -c.step)})
				w.Wait(c.interval)
			}

			w.Wait(3 * ballotsheet.MinTimeInView)
			if canContinue(w) != c.seesAll {
				r.T.Errorf("%s: %d entries count as unseen", id, countUnseen(w, longListLength))
			}
			cancelVote(r, id)
		}
	})
}

func TestSeenEntriesBelongToOneVoteAndNeedNoPointer(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSittingWithoutDocuments()
		openVote(r, "v1", longList())
		w := r.Open(apptest.Member, apptest.Size(1024, 768))

		atFirst := countUnseen(w, longListLength)
		tap(w, "vote.show_next")
		afterTap := countUnseen(w, longListLength)

		before := visibleOfKind(w.Canvas, "widget.BallotButton")[1].Text
		r.Do(apptest.Chair, meeting.RemindVoters{Item: item, Vote: "v1"})
		if now := visibleOfKind(w.Canvas, "widget.BallotButton")[1].Text; now != before {
			r.T.Errorf("a reminder scrolled the list from %q to %q", before, now)
		}

		w.Back()
		tap(w, "vote.return")
		if now := countUnseen(w, longListLength); afterTap >= atFirst || now > afterTap {
			r.T.Errorf("unseen: %d at first, %d after scrolling, %d after minimising", atFirst, afterTap, now)
		}

		cancelVote(r, "v1")
		openVote(r, "v2", longList())
		if now := countUnseen(w, longListLength); now != atFirst {
			r.T.Errorf("the next vote starts with %d unseen entries, want %d", now, atFirst)
		}

		for range longListLength + 1 {
			w.Canvas.FocusNext()
		}
		if !canContinue(w) {
			r.T.Errorf("Tab leaves %d entries unseen", countUnseen(w, longListLength))
		}

		cancelVote(r, "v2")
		openVote(r, "v3", longList())
		reader := uitest.NewScreenReader(r.T, w.Canvas, nil)
		for presses := 0; countUnseen(w, longListLength) > 0 && presses < longListLength; presses++ {
			reader.PressButton(i18n.T("vote.show_next"))
		}
		reader.Find("text " + i18n.T("vote.entries_seen", longListLength))
	})
}

func TestFurtherStatesOfABallotAreNotClipped(t *testing.T) {
	uitest.RequireScreenshots(t)
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSittingWithoutDocuments()
		w := r.Open(apptest.Member)
		plan := motionOn(longQuestion)
		plan.Poll.AllowRemarks = true
		openVote(r, "v1", plan)

		tap(w, "vote.option.disapprove")
		w.CheckCurrentLayout("confirm-remark")
		r.Disconnect()
		tap(w, "vote.send")
		w.CheckCurrentLayout("waiting")
		r.Reconnect()
		w.CheckCurrentLayout("counted")

		tap(w, "vote.dismiss")
		announceVote(r, "v1")
		expectForm(w, banner)
		w.CheckCurrentLayout("result-line")

		openVote(r, "v2", motion())
		r.Do(apptest.Chair, meeting.CloseVote{Item: item, Vote: "v2"})
		expectForm(w, page, i18n.T("vote.ended"))
		w.CheckCurrentLayout("ended")
	})
}

package voteview_test

import (
	"bytes"
	"fmt"
	"image"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"

	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
	"phonghop/shared/protocol"
)

// Times after which a secret ballot is in its next state.
const (
	stallDetection  = 15 * time.Second
	secretSendDelay = 5 * time.Second
)

// captureWithoutText returns the pixels of the window without the texts that contain one of the given words.
func captureWithoutText(w *apptest.Window, words ...string) []byte {
	for _, text := range apptest.FindAll[*widget.Text](w) {
		if slices.ContainsFunc(words, func(word string) bool { return strings.Contains(text.Text(), word) }) {
			text.Hide()
		}
	}
	return w.Canvas.Capture().(*image.NRGBA).Pix
}

func expectAnswersLookAlike(w *apptest.Window) {
	w.T.Helper()
	looks := map[string]bool{}
	for _, box := range apptest.FindAll[*canvas.Rectangle](w) {
		if box.Size() == answers(w)[0].Size() {
			looks[fmt.Sprint(box.FillColor, box.StrokeColor, box.StrokeWidth)] = true
		}
	}

	if len(looks) != 1 {
		w.T.Errorf("the answers have the looks %v", looks)
	}
}

func TestSecretBallotLooksTheSameForEveryChoiceOnAPhone(t *testing.T) {
	compareSecretChoices(t, apptest.Size(360, 780))
}

func TestSecretBallotLooksTheSameForEveryChoiceOnATablet(t *testing.T) {
	compareSecretChoices(t, apptest.Size(1024, 768))
}

func compareSecretChoices(t *testing.T, size apptest.Option) {
	uitest.SkipUnderRace(t)
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSittingWithoutDocuments()
		openVote(r, "v1", secretMotion())

		first := map[string][]byte{}
		for choice, voter := range []meeting.PersonID{apptest.ViceChair, apptest.Reporter, apptest.Member} {
			w := r.Open(voter, size, func(s *apptest.Setup) { s.Preferences.Scale = 1.5 })
			compare := func(step string, look []byte) {
				if choice == 0 {
					first[step] = look
				} else if !bytes.Equal(look, first[step]) {
					r.T.Errorf("%s: choice %d looks different from the first", step, choice)
				}
			}
			compareStatus := func(key string) {
				expectForm(w, page, i18n.T(key))
				compare(key, captureWithoutText(w, "đã gửi phiếu", "lúc 08:"))

				w.Back()
				if w.Shell.IsBallotShown() {
					compare(key+" banner", []byte(expandBanner(w)))
					compare(key+" banner's pixels", captureBanner(w))
					tap(w, "common.open")
				}
			}

			expectAnswersLookAlike(w)
			tapAnswers(w, choice)
			compare("confirming", captureWithoutText(w, i18n.T("vote.yours", "")))
			w.Back()
			compare("choosing again", captureWithoutText(w))

			tapAnswers(w, choice)
			r.Stall()
			tap(w, "vote.send")
			compareStatus("vote.sending")

			w.Wait(stallDetection)
			compareStatus("vote.waiting")

			r.Reconnect()
			w.Wait(secretSendDelay)
			compareStatus("vote.counted")
		}
	})
}

func TestSelectedEntryOfASecretListHasNoColourOfItsOwn(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSittingWithoutDocuments()
		w := r.Open(apptest.Member, apptest.Size(1024, 768))

		openVote(r, "election", secretly(election(3, sampleNames)))
		tapAnswers(w, 1)
		expectAnswersLookAlike(w)
		cancelVote(r, "election")

		openVote(r, "grades", secretly(confidence(sampleNames[:3])))
		tapAnswers(w, 1)
		expectAnswersLookAlike(w)

		// Tab skips the headings, so each grade must name the person to whom it applies.
		reader := uitest.NewScreenReader(r.T, w.Canvas, nil)
		for _, name := range sampleNames[:3] {
			for _, grade := range poll.ConfidenceGrades() {
				reader.Find("button " + name + ", " + grade.LabelPhrase().Render(i18n.T))
			}
		}
	})
}

// A screen reader speaks the live region and whatever gets the focus. Neither may reveal the choice.
func TestSecretChoiceIsNeverSpokenUnasked(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSittingWithoutDocuments()
		openVote(r, "v1", secretMotion())
		w := r.Open(apptest.Member)
		reader := uitest.NewScreenReader(r.T, w.Canvas, nil)
		if lines := reader.Lines(); lines[1] != "dialog "+question {
			r.T.Errorf("the ballot is not the only content: %q", lines)
		}

		choice := i18n.T("vote.option.approve")
		expectNoChoiceSpoken := func(after time.Duration) {
			w.Wait(after)
			reader.Update()
			if spoken := reader.Focused(); spoken == "" || strings.Contains(spoken, choice) {
				r.T.Errorf("the focus moved to %q", spoken)
			}
		}

		reader.PressButton(choice)
		reader.Find("text " + i18n.T("vote.yours", choice)) // the voter can read it
		expectNoChoiceSpoken(apptest.ActionTime)

		r.Stall()
		reader.PressButton(i18n.T("vote.send"))
		expectNoChoiceSpoken(apptest.ActionTime)
		expectNoChoiceSpoken(stallDetection)
		r.Reconnect()
		expectNoChoiceSpoken(secretSendDelay)

		want := []string{i18n.T("vote.title") + ": " + question, i18n.T("vote.sending"), i18n.T("vote.waiting"), i18n.T("vote.counted")}
		isAboutConnection := func(text string) bool { return strings.HasPrefix(text, i18n.T("state.offline_short")) }
		if got := slices.DeleteFunc(reader.Announced, isAboutConnection); !slices.Equal(got, want) {
			r.T.Errorf("announced %q, want %q", got, want)
		}

		announceVote(r, "v1") // the voter then learns that the ballot is in the published list
		expectForm(w, page, i18n.T("vote.result"), i18n.T("vote.check.found"))
	})
}

func TestSecondDeviceIsToldThatTheBallotWasTaken(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSittingWithoutDocuments()
		openVote(r, "v1", secretMotion())
		w := r.Open(apptest.Member)

		r.Do(apptest.Member, meeting.TakeBallot{Item: item, Vote: "v1"})
		expectForm(w, page, i18n.T("vote.away"), i18n.T("vote.away_help"))
		w.CheckCurrentLayout("away")

		w = r.Open(apptest.Chair, apptest.Phone)
		w.Back()
		openPage(w, question)
		w.ExpectText(i18n.T("vote.turnout", 1, 4), i18n.T("vote.chair.in_box", 0))

		r.Do(apptest.Chair, meeting.CloseVote{Item: item, Vote: "v1"})
		w.ExpectText(i18n.T("vote.chair.counting"), i18n.T("vote.chair.on_their_way", 1))
		w.CheckCurrentLayout("chair-counting")
	})
}

func TestResultWithAWrongBallotListOutlastsItsItem(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSittingWithoutDocuments()
		plan := secretMotion()
		plan.Question = longWord
		openVote(r, "v1", plan)
		r.Intercept(protocol.ListBallots, apptest.Reply(http.StatusOK, protocol.BallotList{})) // an honest server has no wrong list
		w := r.Open(apptest.Member)

		tap(w, "vote.option.approve")
		w.ExpectText(i18n.T("vote.no_change_later"))
		w.CheckCurrentLayout("confirm-secret")
		expectConfirmationInView(w, "vote.option.approve")

		tap(w, "vote.send")
		w.Wait(secretSendDelay)
		announceVote(r, "v1")
		r.Do(apptest.Chair, meeting.SetItemState{Item: item, To: meeting.Done})
		expectForm(w, page, i18n.T("vote.check.invalid"))
		w.CheckCurrentLayout("result")
	})
}

// captureBanner returns the pixels of the expanded banner. The page below it differs between voters.
func captureBanner(w *apptest.Window) (pixels []byte) {
	floating := overlayObjects(w)[0]
	at := fyne.CurrentApp().Driver().AbsolutePositionForObject(floating)
	end := at.Add(floating.Size())
	const corner = 16 // the page shows through the rounded corners

	all := w.Canvas.Capture().(*image.NRGBA)
	for y := int(at.Y) + corner; y < int(end.Y)-corner; y++ {
		pixels = append(pixels, all.Pix[all.PixOffset(int(at.X)+corner, y):all.PixOffset(int(end.X)-corner, y)]...)
	}
	if len(pixels) == 0 {
		w.T.Fatal("the banner has no area")
	}

	return pixels
}

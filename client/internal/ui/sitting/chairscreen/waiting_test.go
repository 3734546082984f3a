package chairscreen

import (
	"slices"
	"strings"
	"testing"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/sitting/chair"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
)

func showsTextContaining(c fyne.Canvas, part string) bool {
	return slices.ContainsFunc(findAll[*widget.Text](c), func(x *widget.Text) bool { return strings.Contains(x.Text(), part) })
}

func TestEveryWayOfLeavingAnItemAsksOnce(t *testing.T) {
	current := viewOfMeetingInProgress().Items[1].Title
	for _, c := range []struct {
		command, card, menu, button string
		lastItem                    bool
	}{
		{command: "do next i3", button: i18n.T("chair.next_item", 3)},
		{command: "do end i2", button: i18n.T("chair.end_item", 2), lastItem: true},
		{command: "go back", button: i18n.T("chair.undo")},
		{command: withUndo(meeting.SetItemState{Item: "i3", To: meeting.Running}), card: longTitle, button: i18n.T("chair.start_item", 3)},
		{command: withUndo(meeting.SetItemState{Item: "i2", To: meeting.Suspended}), card: current, button: i18n.T("chair.suspend_item")},
		{command: withUndo(meeting.SetItemState{Item: "i2", To: meeting.Done}), card: current, button: i18n.T("chair.end_item", 2)},
		{
			command: withUndo(meeting.SetItemState{Item: "i2", To: meeting.Postponed, Reason: "hết giờ"}),
			card:    current,
			button:  i18n.T("chair.postpone"),
		},
		{
			command: withUndo(meeting.SetItemState{Item: "i2", To: meeting.Withdrawn, Reason: "hết giờ"}),
			card:    current,
			menu:    i18n.T("common.more_actions"),
			button:  i18n.T("chair.withdraw"),
		},
		{command: forSitting(meeting.EndSitting{}), menu: i18n.T("common.more"), button: i18n.T("chair.end_sitting")},
		{command: forSitting(meeting.Close{}), menu: i18n.T("common.more"), button: i18n.T("chair.close_meeting")},
	} {
		v := viewAfterMovingToNextItem()
		v.Waiting = agenda.WaitingForChair{Meeting: "m", ItemNumber: "2", RequestsToSpeak: 1, NextSpeaker: "Lê Thu Hà"}
		if c.lastItem {
			v.NextStep = chair.Step{
				Kind:                chair.StepEndLastItem,
				LabelTranslationKey: "chair.end_item",
				LabelArgs:           []string{"2"},
				Item:                "i2",
				Enabled:             true,
			}
		}

		t.Run(c.command, func(t *testing.T) {
			runWithConsole(t, v, func(t *testing.T, r *fakeConsoleServices, _ *Screen, on fyne.Canvas) {
				if c.card != "" {
					openItemPage(t, on, c.card)
				}
				if c.menu != "" {
					pressButton(t, on, c.menu)
				}

				pressButton(t, on, c.button)
				if len(r.recordedCommands) > 0 || !showsTextContaining(on, i18n.T("waiting.in_item", 2)) {
					t.Fatalf("the chair was not told who waits; commands: %q", r.recordedCommands)
				}

				for _, field := range findAll[*input.TextField](on) {
					field.SetText("hết giờ")
				}

				pressButton(t, on, c.button)
				if !slices.Equal(r.recordedCommands, []string{c.command}) {
					t.Errorf("commands after one confirmation: %q", r.recordedCommands)
				}
			})
		})
	}
}

func TestScriptIsWrittenOnTheItemPageAndShownWhileTheItemRuns(t *testing.T) {
	runWithConsole(t, viewOfMeetingInProgress(), func(t *testing.T, r *fakeConsoleServices, s *Screen, c fyne.Canvas) {
		const script = "Mời Sở Tài chính trình bày trong 10 phút."
		r.scripts = map[meeting.ItemID]string{}
		r.err = device.NewError("bad_state")
		s.openItem("i2")
		pressButton(t, c, i18n.T("script.write"))
		findAll[*input.TextField](c)[0].SetText(script)
		pressButton(t, c, i18n.T("common.save"))
		if fields := findAll[*input.TextField](c); len(fields) != 1 || fields[0].Text() != script {
			t.Fatal("the text is lost after a refusal")
		}

		r.err = nil
		pressButton(t, c, i18n.T("common.save"))
		s.shell.GoBack()
		pressButton(t, c, i18n.T("script.title"))
		if !hasExactText(c, script) {
			t.Error("the console does not show the script of the running item")
		}
	})
}

func TestQuestionStillWaitsWhenNoItemRuns(t *testing.T) {
	v := viewOfMeetingInProgress()
	v.CurrentItem = ""
	v.Items[1].IsCurrent = false
	v.Items[1].State = meeting.Done
	v.Waiting = agenda.WaitingForChair{Meeting: "m", QuestionsElsewhere: 1, QuestionItem: "i2"}
	runWithConsole(t, v, func(t *testing.T, _ *fakeConsoleServices, _ *Screen, on fyne.Canvas) {
		if !showsTextContaining(on, i18n.T("chair.reopen_for_questions", 2)) {
			t.Error("the chair is not told of the question")
		}
	})

	v.NextStep = chair.Step{
		Kind:                chair.StepStartItem,
		LabelTranslationKey: "chair.start_item",
		LabelArgs:           []string{"3"},
		Item:                v.Items[2].ID,
	}

	runWithConsole(t, v, func(t *testing.T, _ *fakeConsoleServices, _ *Screen, on fyne.Canvas) {
		if !showsTextContaining(on, i18n.T("chair.start_for_questions", v.Items[2].Number)) {
			t.Error("the chair is sent back to a finished item")
		}
	})
}

func TestChairIsLedBackToACountedVote(t *testing.T) {
	v := viewOfMeetingInProgress()
	v.Waiting = agenda.WaitingForChair{Meeting: "m", CountedItem: v.Items[0].ID, IsTallied: true}
	v.Items[0].State = meeting.Suspended

	runWithConsole(t, v, func(t *testing.T, f *fakeConsoleServices, s *Screen, on fyne.Canvas) {
		if !showsTextContaining(on, i18n.T("chair.counted_item", v.Items[0].Number)) {
			t.Error("the chair is not told of the counts")
		}
		s.itemAction("", v.Items[0], false, meeting.Running)()
		want := withUndo(meeting.SetItemState{Item: v.Items[0].ID, To: meeting.Running, Previous: meeting.Suspended})
		if !slices.Contains(f.recordedCommands, want) {
			t.Errorf("calls = %q", f.recordedCommands)
		}
	})
}

func TestEndingTheSittingEndsADecidedItem(t *testing.T) {
	v := viewOfMeetingInProgress()
	v.IsItemSettled = true
	v.Waiting = agenda.WaitingForChair{Meeting: "m"}

	runWithConsole(t, v, func(t *testing.T, f *fakeConsoleServices, s *Screen, on fyne.Canvas) {
		s.confirmEndSitting()
		pressButton(t, on, i18n.T("chair.end_sitting"))
		want := []string{withUndo(meeting.SetItemState{Item: "i2", To: meeting.Done}), forSitting(meeting.EndSitting{})}
		if !slices.Equal(f.recordedCommands, want) {
			t.Errorf("calls = %q", f.recordedCommands)
		}
	})
}

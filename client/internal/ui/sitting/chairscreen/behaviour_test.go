package chairscreen

import (
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/device/devicetest"
	"phonghop/client/internal/feature/sitting/chair"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/uitest"
	"phonghop/client/internal/ui/uitest/screentest"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
)

// findAll returns the visible objects of type T on the canvas, or in its top dialog if one is open.
func findAll[T fyne.CanvasObject](c fyne.Canvas) []T {
	root := c.Content()
	if top := c.Overlays().Top(); top != nil {
		root = top
	}

	var out []T
	var walk func(o fyne.CanvasObject)
	walk = func(o fyne.CanvasObject) {
		if !o.Visible() {
			return
		}
		if t, ok := o.(T); ok {
			out = append(out, t)
		}

		switch o := o.(type) {
		case *fyne.Container:
			for _, child := range o.Objects {
				walk(child)
			}
		case fyne.Widget:
			for _, child := range test.WidgetRenderer(o).Objects() {
				walk(child)
			}
		}
	}

	walk(root)
	return out
}

func findButton(t *testing.T, c fyne.Canvas, label string) *widget.Button {
	t.Helper()
	for _, b := range findAll[*widget.Button](c) {
		if b.Label() == label {
			return b
		}
	}
	t.Fatalf("no button %q on the screen", label)
	return nil
}

// pressButton waits until the double-tap guard has ended, and taps the control with the given label. It looks in the
// console's menu if the screen has none.
func pressButton(t *testing.T, c fyne.Canvas, label string) {
	t.Helper()
	time.Sleep(2 * widget.DoubleTapGuardDelay) // advances synctest's fake clock
	if !uitest.TapText(c, label) && !(uitest.TapText(c, i18n.T("common.more")) && uitest.TapText(c, label)) {
		t.Fatalf("no control says %q", label)
	}
}

func openItemPage(t *testing.T, c fyne.Canvas, title string) {
	t.Helper()
	pressButton(t, c, i18n.T("chair.item_of", 2, 6))
	openCard(t, c, title)
}

func openCard(t *testing.T, c fyne.Canvas, title string) {
	t.Helper()
	for _, card := range findAll[*widget.Card](c) {
		if card.Data().Title == title {
			card.Tapped(nil)
			return
		}
	}
	t.Fatalf("no row %q", title)
}

// runWithConsole calls run with a console on a test canvas, inside a synctest bubble.
func runWithConsole(t *testing.T, view chair.ConsoleView, run func(t *testing.T, actions *fakeConsoleServices, s *Screen, c fyne.Canvas)) {
	synctest.Test(t, func(t *testing.T) {
		r := &fakeConsoleServices{view: view}
		s, c := showConsole(t, r, theme.Options{Mode: theme.Light}, screentest.TabletSize)
		run(t, r, s, c)
	})
}

func TestButtonsSendTheirCommands(t *testing.T) {
	const third = longTitle
	for _, c := range []struct {
		name string
		view chair.ConsoleView
		do   func(t *testing.T, c fyne.Canvas)
		want any
	}{
		{
			"next",
			viewOfMeetingInProgress(),
			func(t *testing.T, c fyne.Canvas) { pressButton(t, c, i18n.T("chair.next_item", 3)) },
			"do next i3",
		},
		{
			"open",
			viewOfPublishedMeeting(),
			func(t *testing.T, c fyne.Canvas) { pressButton(t, c, i18n.T("chair.open_meeting")) },
			"do open ",
		},
		{"open with few", noQuorumView(), func(t *testing.T, c fyne.Canvas) {
			pressButton(t, c, i18n.T("chair.open_meeting"))
			pressButton(t, c, i18n.T("attendance.open_anyway"))
		}, []any{meeting.RecordPresence{As: attendance.Present}, "do open "}},
		{
			"undo opening",
			viewAfterOpeningMeeting(),
			func(t *testing.T, c fyne.Canvas) { pressButton(t, c, i18n.T("chair.undo")) },
			forSitting(meeting.EndSitting{Undo: true}),
		},
		{"undo", viewAfterMovingToNextItem(), func(t *testing.T, c fyne.Canvas) { pressButton(t, c, i18n.T("chair.undo")) }, "go back"},
		{
			"take the chair",
			viewOfDeputyChair(),
			func(t *testing.T, c fyne.Canvas) { pressButton(t, c, i18n.T("alone.preside")) },
			"pass chair to tuan",
		},
		{"wish", viewOfMeetingInProgress(), func(t *testing.T, c fyne.Canvas) {
			pressButton(t, c, i18n.T("chair.wishes", 2))
			pressButton(t, c, i18n.T("chair.invite"))
		},
			meeting.GivePresenter{Item: "i2", To: "bao"}},
		{"decline", viewOfMeetingInProgress(), func(t *testing.T, c fyne.Canvas) {
			pressButton(t, c, i18n.T("chair.wishes", 2))
			pressButton(t, c, i18n.T("chair.decline"))
		},
			meeting.CancelPresenterRequest{Item: "i2", Person: "bao"}},
		{
			"roll call",
			viewOfMeetingInProgress(),
			func(t *testing.T, c fyne.Canvas) { pressButton(t, c, i18n.T("chair.present", 17, 19)) },
			"roll call",
		},
		{"document", viewOfMeetingInProgress(), func(t *testing.T, c fyne.Canvas) {
			openItemPage(t, c, third)
			openCard(t, c, "Tờ trình")
		}, "document d1"},
		{"give", viewOfMeetingInProgress(), func(t *testing.T, c fyne.Canvas) {
			pressButton(t, c, i18n.T("presenter.give"))
			openCard(t, c, "Nguyễn Quốc Bảo")
		}, meeting.GivePresenter{Item: "i2", To: "bao"}},
		{"stop acting", actingSecretaryView(), func(t *testing.T, c fyne.Canvas) { pressButton(t, c, i18n.T("chair.stop_acting")) },
			meeting.AllowActing{Person: "lan"}},
		{"pause", viewOfMeetingInProgress(), func(t *testing.T, c fyne.Canvas) {
			pressButton(t, c, i18n.T("chair.pause"))
			openCard(t, c, i18n.T("chair.pause_open"))
		}, forSitting(meeting.PauseSitting{})},
		{"pause until", viewOfMeetingInProgress(), func(t *testing.T, c fyne.Canvas) {
			pressButton(t, c, i18n.T("chair.pause"))
			openCard(t, c, i18n.T("chair.pause_minutes", 15, datefmt.Time(roundedBreakEndTime(viewOfMeetingInProgress().Now, 15).Local())))
		}, forSitting(meeting.PauseSitting{Until: roundedBreakEndTime(viewOfMeetingInProgress().Now, 15)})},
		{"prolong", viewDuringBreak(), func(t *testing.T, c fyne.Canvas) {
			pressButton(t, c, i18n.T("chair.prolong"))
			openCard(t, c, i18n.T("chair.prolong_until", datefmt.Time(roundedBreakEndTime(viewOfMeetingInProgress().Now, 15).Local())))
		}, forSitting(meeting.PauseSitting{Until: roundedBreakEndTime(viewOfMeetingInProgress().Now, 15)})},
		{"wall", viewOfMeetingInProgress(), func(t *testing.T, c fyne.Canvas) {
			pressButton(t, c, i18n.T("common.more"))
			pressButton(t, c, i18n.T("chair.wall_choose"))
			openCard(t, c, i18n.T("chair.wall_agenda"))
		}, meeting.SetProjectorView{Show: meeting.ProjectorAgenda}},
		{"seats on the wall", viewWithSeats(), func(t *testing.T, c fyne.Canvas) {
			pressButton(t, c, i18n.T("common.more"))
			pressButton(t, c, i18n.T("chair.wall_choose"))
			openCard(t, c, i18n.T("chair.wall_seats"))
		}, meeting.SetProjectorView{Show: meeting.ProjectorSeats}},
		{"jump", viewOfMeetingInProgress(), func(t *testing.T, c fyne.Canvas) {
			openItemPage(t, c, third)
			pressButton(t, c, i18n.T("chair.start_item", 3))
		}, withUndo(meeting.SetItemState{Item: "i3", To: meeting.Running})},
		{"suspend", viewOfMeetingInProgress(), func(t *testing.T, c fyne.Canvas) {
			openItemPage(t, c, viewOfMeetingInProgress().Items[1].Title)
			pressButton(t, c, i18n.T("chair.suspend_item"))
		}, withUndo(meeting.SetItemState{Item: "i2", To: meeting.Suspended})},
		{"end item", viewOfMeetingInProgress(), func(t *testing.T, c fyne.Canvas) {
			openItemPage(t, c, viewOfMeetingInProgress().Items[1].Title)
			pressButton(t, c, i18n.T("chair.end_item", 2))
		}, withUndo(meeting.SetItemState{Item: "i2", To: meeting.Done})},
		{"end sitting", viewOfMeetingInProgress(), func(t *testing.T, c fyne.Canvas) {
			pressButton(t, c, i18n.T("common.more"))
			pressButton(t, c, i18n.T("chair.end_sitting"))
			pressButton(t, c, i18n.T("chair.end_sitting"))
		}, forSitting(meeting.EndSitting{})},
		{"close", viewOfMeetingInProgress(), func(t *testing.T, c fyne.Canvas) {
			pressButton(t, c, i18n.T("common.more"))
			pressButton(t, c, i18n.T("chair.close_meeting"))
			pressButton(t, c, i18n.T("chair.close_meeting"))
		}, forSitting(meeting.Close{})},
		{"pass chair", viewOfMeetingInProgress(), func(t *testing.T, c fyne.Canvas) {
			pressButton(t, c, i18n.T("common.more"))
			pressButton(t, c, i18n.T("chair.hand_over"))
			openCard(t, c, "Trần Anh Tuấn")
			pressButton(t, c, i18n.T("chair.hand_over"))
		}, "pass chair to tuan"},
		{"allow", viewOfMeetingInProgress(), func(t *testing.T, c fyne.Canvas) {
			pressButton(t, c, i18n.T("common.more"))
			pressButton(t, c, i18n.T("chair.secretaries"))
			findAll[*input.Choice](c)[0].OnSelected(1)
		}, meeting.AllowActing{Person: "lan", On: true}},
	} {
		t.Run(c.name, func(t *testing.T) {
			runWithConsole(t, c.view, func(t *testing.T, r *fakeConsoleServices, _ *Screen, canvas fyne.Canvas) {
				c.do(t, canvas)
				want, isList := c.want.([]any)
				if !isList {
					want = []any{c.want}
				}
				if !slices.Equal(r.recordedCommands, devicetest.Calls(want...)) {
					t.Errorf("asked for %q, want %+v", r.recordedCommands, c.want)
				}
			})
		})
	}
}

// If the command is refused, the form keeps the typed reason and shows the error.
func TestTypedReasonIsKeptWhenCommandIsRefused(t *testing.T) {
	runWithConsole(t, viewOfMeetingInProgress(), func(t *testing.T, r *fakeConsoleServices, s *Screen, c fyne.Canvas) {
		openItemPage(t, c, longTitle)
		pressButton(t, c, i18n.T("common.more_actions"))
		uitest.TapText(c, i18n.T("chair.withdraw"))
		pressButton(t, c, i18n.T("chair.withdraw"))
		if len(r.recordedCommands) != 0 || s.pageStack.Depth() != 2 {
			t.Fatalf("withdrew without a reason: %q", r.recordedCommands)
		}

		r.err = device.NewError("bad_state")
		field := findAll[*input.TextField](c)[0]
		field.SetText("cơ quan trình xin rút")
		pressButton(t, c, i18n.T("chair.withdraw"))
		if field.Text() != "cơ quan trình xin rút" || s.pageStack.Depth() != 2 {
			t.Error("what was typed is gone after a refusal")
		}

		r.err = nil
		field.OnSubmitted(field.Text())

		want := withUndo(meeting.SetItemState{Item: "i3", To: meeting.Withdrawn, Reason: "cơ quan trình xin rút"})
		if !slices.Equal(r.recordedCommands, []string{want, want}) || s.pageStack.Depth() != 0 {
			t.Errorf("asked %q, %d pages left", r.recordedCommands, s.pageStack.Depth())
		}
	})
}

// The primary button changes its label and action as the meeting proceeds. A tap just after such a change was meant for
// the old action, so the button must ignore it.
func TestPrimaryButtonIgnoresTapAfterLabelChange(t *testing.T) {
	runWithConsole(t, viewOfMeetingInProgress(), func(t *testing.T, r *fakeConsoleServices, s *Screen, c fyne.Canvas) {
		pressButton(t, c, i18n.T("chair.next_item", 3))
		r.view.NextStep.LabelArgs = []string{"4"}
		r.view.NextStep.Item = "i4"
		s.shell.Update()
		test.Tap(findButton(t, c, i18n.T("chair.next_item", 4)))
		if len(r.recordedCommands) != 1 {
			t.Errorf("a press right after the change was taken: %q", r.recordedCommands)
		}

		pressButton(t, c, i18n.T("chair.next_item", 4))
		if len(r.recordedCommands) != 2 {
			t.Errorf("the button stayed dead: %q", r.recordedCommands)
		}
	})
}

func TestCloseMeetingNeedsConfirmation(t *testing.T) {
	v := viewOfMeetingInProgress()
	v.NextStep = chair.Step{
		Kind:                chair.StepCloseMeeting,
		LabelTranslationKey: "chair.close_meeting",
		NeedsConfirmation:   true,
		Enabled:             true,
	}

	runWithConsole(t, v, func(t *testing.T, r *fakeConsoleServices, _ *Screen, c fyne.Canvas) {
		pressButton(t, c, i18n.T("chair.close_meeting"))
		pressButton(t, c, i18n.T("common.cancel"))
		if len(r.recordedCommands) != 0 {
			t.Fatalf("asked for %q", r.recordedCommands)
		}
		pressButton(t, c, i18n.T("chair.close_meeting"))
		pressButton(t, c, i18n.T("chair.close_meeting"))
		if !slices.Equal(r.recordedCommands, []string{"do close "}) {
			t.Errorf("asked for %q", r.recordedCommands)
		}
	})
}

func TestRefusedCommandShowsError(t *testing.T) {
	runWithConsole(t, viewOfMeetingInProgress(), func(t *testing.T, r *fakeConsoleServices, s *Screen, c fyne.Canvas) {
		r.err = device.NewError("conflict")
		pressButton(t, c, i18n.T("chair.next_item", 3))
		if n := len(findAll[*widget.Banner](c)); n != 1 {
			t.Errorf("%d banners", n)
		}
	})
}

func TestUndoIsOfferedInAMessage(t *testing.T) {
	for _, after := range []chair.ConsoleView{viewAfterOpeningMeeting(), viewAfterMovingToNextItem()} {
		runWithConsole(t, viewOfMeetingInProgress(), func(t *testing.T, r *fakeConsoleServices, s *Screen, c fyne.Canvas) {
			r.view = after
			for _, problem := range uitest.MessageProblems(c, s.shell.Update) {
				t.Error(problem)
			}
			findButton(t, c, i18n.T("chair.undo")).Tapped(nil)
			if len(r.recordedCommands) != 1 {
				t.Errorf("commands: %q", r.recordedCommands)
			}
		})
	}
}

// A page that is open in the chair's console closes when the user presses Back, or when the page's agenda item is
// removed.
func TestPageClosesOnBackOrItemRemoval(t *testing.T) {
	runWithConsole(t, viewOfMeetingInProgress(), func(t *testing.T, r *fakeConsoleServices, s *Screen, c fyne.Canvas) {
		openItemPage(t, c, longTitle)
		s.shell.GoBack()
		if s.pageStack.Depth() != 0 || !hasExactText(c, i18n.T("common.more")) {
			t.Error("the way back is not there, or twice")
		}

		openItemPage(t, c, longTitle)
		r.view.Items = r.view.Items[:2]
		s.shell.Update()
		if s.pageStack.Depth() != 0 {
			t.Error("the page of an item that is gone stays")
		}
	})
}

func TestRefreshUpdatesElapsedTimes(t *testing.T) {
	runWithConsole(t, viewOfMeetingInProgress(), func(t *testing.T, r *fakeConsoleServices, s *Screen, c fyne.Canvas) {
		r.view.Items[1].UsedTime += 7 * time.Minute
		s.shell.Update()
		if !slices.ContainsFunc(findAll[*widget.Text](c), func(x *widget.Text) bool {
			return x.Text() == i18n.T("agenda.minutes_used", 25, 30)
		}) {
			t.Error("the used time stands still")
		}
	})
}

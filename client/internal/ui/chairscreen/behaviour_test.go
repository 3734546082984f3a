package chairscreen

import (
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/chair"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/uitest"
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

// pressButton waits until a guarded button accepts taps, and taps it.
func pressButton(t *testing.T, c fyne.Canvas, label string) {
	t.Helper()
	time.Sleep(2 * widget.PressGuardDelay) // advances synctest's fake clock
	test.Tap(findButton(t, c, label))
}

func openCard(t *testing.T, c fyne.Canvas, title string) {
	t.Helper()
	for _, card := range findAll[*widget.Card](c) {
		if card.Data().Title == title {
			test.Tap(card)
			return
		}
	}
	t.Fatalf("no row %q", title)
}

// withConsole calls run with a console on a test canvas, inside a synctest bubble.
func withConsole(t *testing.T, view chair.ConsoleView, run func(t *testing.T, actions *fakeActions, s *Screen, c fyne.Canvas)) {
	synctest.Test(t, func(t *testing.T) {
		uitest.App(theme.Options{Mode: theme.Light})
		r := &fakeActions{view: view}
		s := New(fakeServices(r), "m", Options{})
		defer s.Close()
		w := test.NewWindow(s.Object())
		defer w.Close()
		w.SetPadded(false)
		w.Resize(fyne.NewSize(1280, 800))
		run(t, r, s, w.Canvas())
	})
}

func TestButtonsSendTheirCommands(t *testing.T) {
	const third = longTitle
	for _, c := range []struct {
		name string
		view chair.ConsoleView
		do   func(t *testing.T, c fyne.Canvas)
		want string
	}{
		{"next", sittingView(), func(t *testing.T, c fyne.Canvas) { pressButton(t, c, i18n.T("chair.next_item", 3)) }, "do next i3"},
		{"open", publishedView(), func(t *testing.T, c fyne.Canvas) { pressButton(t, c, i18n.T("chair.open_meeting")) }, "do open "},
		{"open with few", noQuorumView(), func(t *testing.T, c fyne.Canvas) {
			pressButton(t, c, i18n.T("chair.open_meeting"))
			pressButton(t, c, i18n.T("attendance.open_anyway"))
		}, "do open "},
		{"undo opening", justOpenedView(), func(t *testing.T, c fyne.Canvas) { pressButton(t, c, i18n.T("chair.undo")) }, "undo opening"},
		{"undo", justLeftItemView(), func(t *testing.T, c fyne.Canvas) { pressButton(t, c, i18n.T("chair.undo")) }, "go back"},
		{"take the chair", deputyView(), func(t *testing.T, c fyne.Canvas) { pressButton(t, c, i18n.T("alone.preside")) }, "pass chair to tuan"},
		{"recall", sittingView(), func(t *testing.T, c fyne.Canvas) { pressButton(t, c, i18n.T("presenter.bring_back")) }, "recall"},
		{"take", sittingView(), func(t *testing.T, c fyne.Canvas) { pressButton(t, c, i18n.T("presenter.take")) }, "give minh"},
		{"wish", sittingView(), func(t *testing.T, c fyne.Canvas) { pressButton(t, c, i18n.T("chair.invite")) }, "give bao"},
		{"decline", sittingView(), func(t *testing.T, c fyne.Canvas) { pressButton(t, c, i18n.T("chair.decline")) }, "decline bao"},
		{"give", sittingView(), func(t *testing.T, c fyne.Canvas) {
			pressButton(t, c, i18n.T("presenter.give"))
			openCard(t, c, "Nguyễn Quốc Bảo")
		}, "give bao"},
		{"turn", actingSecretaryView(), func(t *testing.T, c fyne.Canvas) { pressButton(t, c, i18n.T("reader.next")) }, "show d1 page 5"},
		{"turn back", actingSecretaryView(), func(t *testing.T, c fyne.Canvas) { pressButton(t, c, i18n.T("reader.previous")) }, "show d1 page 3"},
		{"stop acting", actingSecretaryView(), func(t *testing.T, c fyne.Canvas) { pressButton(t, c, i18n.T("chair.stop_acting")) }, "allow lan false"},
		{"pause", sittingView(), func(t *testing.T, c fyne.Canvas) {
			pressButton(t, c, i18n.T("chair.pause"))
			openCard(t, c, i18n.T("chair.pause_open"))
		}, "pause"},
		{"pause until", sittingView(), func(t *testing.T, c fyne.Canvas) {
			pressButton(t, c, i18n.T("chair.pause"))
			openCard(t, c, i18n.T("chair.pause_minutes", 15, i18n.Clock(breakEnd(sittingView().Now, 15).Local())))
		}, "pause until " + breakEnd(sittingView().Now, 15).Format("15:04")},
		{"prolong", breakView(), func(t *testing.T, c fyne.Canvas) {
			pressButton(t, c, i18n.T("chair.prolong_short"))
			openCard(t, c, i18n.T("chair.prolong_until", i18n.Clock(breakEnd(sittingView().Now, 15).Local())))
		}, "pause until " + breakEnd(sittingView().Now, 15).Format("15:04")},
		{"wall", sittingView(), func(t *testing.T, c fyne.Canvas) {
			pressButton(t, c, i18n.T("common.more"))
			pressButton(t, c, i18n.T("chair.wall_choose"))
			openCard(t, c, i18n.T("chair.wall_agenda"))
		}, "wall agenda"},
		{"seats on the wall", viewWithSeats(), func(t *testing.T, c fyne.Canvas) {
			pressButton(t, c, i18n.T("common.more"))
			pressButton(t, c, i18n.T("chair.wall_choose"))
			openCard(t, c, i18n.T("chair.wall_seats"))
		}, "wall seats"},
		{"jump", sittingView(), func(t *testing.T, c fyne.Canvas) {
			openCard(t, c, third)
			pressButton(t, c, i18n.T("chair.start_item", 3))
		}, "start i3"},
		{"suspend", sittingView(), func(t *testing.T, c fyne.Canvas) {
			openCard(t, c, sittingView().Items[1].Title)
			pressButton(t, c, i18n.T("chair.suspend_item"))
		}, "suspend i2"},
		{"end item", sittingView(), func(t *testing.T, c fyne.Canvas) {
			openCard(t, c, sittingView().Items[1].Title)
			pressButton(t, c, i18n.T("chair.end_item", 2))
		}, "end i2"},
		{"end sitting", sittingView(), func(t *testing.T, c fyne.Canvas) {
			pressButton(t, c, i18n.T("common.more"))
			pressButton(t, c, i18n.T("chair.end_sitting"))
			pressButton(t, c, i18n.T("chair.end_sitting"))
		}, "end sitting"},
		{"close", sittingView(), func(t *testing.T, c fyne.Canvas) {
			pressButton(t, c, i18n.T("common.more"))
			pressButton(t, c, i18n.T("chair.close_meeting"))
			pressButton(t, c, i18n.T("chair.close_meeting"))
		}, "close"},
		{"pass chair", sittingView(), func(t *testing.T, c fyne.Canvas) {
			pressButton(t, c, i18n.T("common.more"))
			pressButton(t, c, i18n.T("chair.hand_over"))
			openCard(t, c, "Trần Anh Tuấn")
			pressButton(t, c, i18n.T("chair.hand_over"))
		}, "pass chair to tuan"},
		{"allow", sittingView(), func(t *testing.T, c fyne.Canvas) {
			pressButton(t, c, i18n.T("common.more"))
			findAll[*input.Choice](c)[0].OnSelected(1)
		}, "allow lan true"},
	} {
		t.Run(c.name, func(t *testing.T) {
			withConsole(t, c.view, func(t *testing.T, r *fakeActions, _ *Screen, canvas fyne.Canvas) {
				c.do(t, canvas)
				if !slices.Equal(r.commands, []string{c.want}) {
					t.Errorf("asked for %q, want %q", r.commands, c.want)
				}
			})
		})
	}
}

// A refusal keeps the typed text and shows the error.
func TestReasonIsKeptWhenRefused(t *testing.T) {
	withConsole(t, sittingView(), func(t *testing.T, r *fakeActions, s *Screen, c fyne.Canvas) {
		openCard(t, c, longTitle)
		pressButton(t, c, i18n.T("chair.withdraw"))
		pressButton(t, c, i18n.T("chair.withdraw"))
		if len(r.commands) != 0 || s.stack.Depth() != 2 {
			t.Fatalf("withdrew without a reason: %q", r.commands)
		}
		r.err = device.NewError("bad_state")
		field := findAll[*input.TextField](c)[0]
		field.SetText("cơ quan trình xin rút")
		pressButton(t, c, i18n.T("chair.withdraw"))
		if field.Text() != "cơ quan trình xin rút" || s.stack.Depth() != 2 {
			t.Error("what was typed is gone after a refusal")
		}
		r.err = nil
		field.OnSubmitted(field.Text())
		want := "withdraw i3: cơ quan trình xin rút"
		if !slices.Equal(r.commands, []string{want, want}) || s.stack.Depth() != 0 {
			t.Errorf("asked %q, %d pages left", r.commands, s.stack.Depth())
		}
	})
}

// A tap meant for the old label must not trigger the new action.
func TestPrimaryButtonIgnoresTapAfterLabelChange(t *testing.T) {
	withConsole(t, sittingView(), func(t *testing.T, r *fakeActions, s *Screen, c fyne.Canvas) {
		pressButton(t, c, i18n.T("chair.next_item", 3))
		r.view.NextStep.LabelArgs, r.view.NextStep.Item = []string{"4"}, "i4"
		s.Refresh()
		test.Tap(findButton(t, c, i18n.T("chair.next_item", 4)))
		if len(r.commands) != 1 {
			t.Errorf("a press right after the change was taken: %q", r.commands)
		}
		pressButton(t, c, i18n.T("chair.next_item", 4))
		if len(r.commands) != 2 {
			t.Errorf("the button stayed dead: %q", r.commands)
		}
	})
}

func TestCloseMeetingNeedsConfirmation(t *testing.T) {
	v := sittingView()
	v.NextStep = chair.Step{Kind: chair.StepClose, LabelKey: "chair.close_meeting", NeedsConfirmation: true, Enabled: true}
	withConsole(t, v, func(t *testing.T, r *fakeActions, _ *Screen, c fyne.Canvas) {
		pressButton(t, c, i18n.T("chair.close_meeting"))
		pressButton(t, c, i18n.T("common.cancel"))
		if len(r.commands) != 0 {
			t.Fatalf("asked for %q", r.commands)
		}
		pressButton(t, c, i18n.T("chair.close_meeting"))
		pressButton(t, c, i18n.T("chair.close_meeting"))
		if !slices.Equal(r.commands, []string{"do close "}) {
			t.Errorf("asked for %q", r.commands)
		}
	})
}

func TestRefusalIsShown(t *testing.T) {
	withConsole(t, sittingView(), func(t *testing.T, r *fakeActions, s *Screen, c fyne.Canvas) {
		r.err = device.NewError("conflict")
		pressButton(t, c, i18n.T("presenter.bring_back"))
		if n := len(findAll[*widget.Banner](c)); n != 1 {
			t.Errorf("%d banners", n)
		}
		pressButton(t, c, i18n.T("common.close"))
		if n := len(findAll[*widget.Banner](c)); n != 0 {
			t.Error("the refusal stays after it was closed")
		}
	})
}

// Transient banners appear and disappear while the console is open.
func TestBannersUpdateWithView(t *testing.T) {
	withConsole(t, sittingView(), func(t *testing.T, r *fakeActions, s *Screen, c fyne.Canvas) {
		for name, now := range map[string]chair.ConsoleView{"opened": justOpenedView(), "left": justLeftItemView()} {
			for _, v := range []chair.ConsoleView{now, sittingView()} {
				r.view = v
				s.Refresh()
				want := map[bool]int{true: 1}[v.CanUndoOpening || v.Undo.ID != ""]
				if n := len(findAll[*widget.Banner](c)); n != want {
					t.Errorf("%s: %d notices, want %d", name, n, want)
				}
			}
		}
	})
}

// A page closes on Back, or when its item is removed.
func TestPageClosesOnBackOrItemRemoval(t *testing.T) {
	withConsole(t, sittingView(), func(t *testing.T, r *fakeActions, s *Screen, c fyne.Canvas) {
		openCard(t, c, longTitle)
		if !s.Back() || s.Back() {
			t.Error("the way back is not there, or twice")
		}
		openCard(t, c, longTitle)
		r.view.Items = r.view.Items[:2]
		s.Refresh()
		if s.stack.Depth() != 0 {
			t.Error("the page of an item that is gone stays")
		}
	})
}

func TestNavigationCallbacks(t *testing.T) {
	uitest.App(theme.Options{})
	left, read := 0, meeting.ItemID("")
	s := New(fakeServices(&fakeActions{view: sittingView()}), "m", Options{OnLeave: func() { left++ }, OnOpenDocuments: func(i meeting.ItemID) { read = i }})
	defer s.Close()
	w := test.NewTempWindow(t, s.Object())
	w.Resize(fyne.NewSize(1280, 800))
	test.Tap(findButton(t, w.Canvas(), i18n.T("chair.read")))
	test.Tap(findAll[*widget.IconButton](w.Canvas())[0])
	if left != 1 || read != "i2" {
		t.Errorf("left %d times, read %q", left, read)
	}
}

func TestRefreshUpdatesElapsedTimes(t *testing.T) {
	withConsole(t, sittingView(), func(t *testing.T, r *fakeActions, s *Screen, c fyne.Canvas) {
		r.view.Items[1].UsedTime += 7 * time.Minute
		s.Refresh()
		if !slices.ContainsFunc(findAll[*widget.Text](c), func(x *widget.Text) bool { return x.Text() == "25" }) {
			t.Error("the used time stands still")
		}
	})
}

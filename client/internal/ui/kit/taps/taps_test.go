package taps_test

import (
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/test"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/taps"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/uitest"
)

// spot is where the tests tap. The fixture's last object covers it.
var spot = fyne.NewPos(100, 50)

const (
	betweenHalves = 200 * time.Millisecond
	stall         = 3 * time.Second
)

type fixture struct {
	*uitest.Touchscreen
	t      *testing.T
	window fyne.Window
	box    *fyne.Container
	ran    []string
}

func run(t *testing.T, name string, play func(f *fixture)) {
	t.Run(name, func(t *testing.T) {
		uitest.App(theme.Options{})
		synctest.Test(t, func(t *testing.T) {
			f := &fixture{t: t, box: container.NewStack()}
			f.window = test.NewTempWindow(t, f.box)
			f.window.Resize(fyne.NewSize(400, 700))
			f.Touchscreen = uitest.NewTouchscreen(f.window.Canvas())
			play(f)
		})
	})
}

// put replaces the content without drawing it.
func (f *fixture) put(objects ...fyne.CanvasObject) {
	f.box.Objects = objects
	f.box.Refresh()
}

// show draws new content, and lets the user look at it.
func (f *fixture) show(objects ...fyne.CanvasObject) {
	f.put(objects...)
	f.Draw()
	time.Sleep(stall)
}

// action returns an action that records its name, and then runs the others.
func (f *fixture) action(name string, then ...func()) func() {
	return func() {
		f.ran = append(f.ran, name)
		for _, do := range then {
			do()
		}
	}
}

func (f *fixture) button(label string, then ...func()) *widget.Button {
	return widget.NewButton(label, widget.ButtonFilled, f.action(label, then...))
}

func (f *fixture) expect(want string) {
	f.t.Helper()
	got := strings.Join(f.ran, " ")
	if got != want {
		f.t.Errorf("ran %q, want %q", got, want)
	}
}

// doubleTaps are the ways in which the halves of a double tap can be handled.
var doubleTaps = map[string]func(f *fixture, at fyne.Position){
	"at once": func(f *fixture, at fyne.Position) {
		f.Tap(at)
		time.Sleep(betweenHalves)
		f.Tap(at)
	},
	"both queued": func(f *fixture, at fyne.Position) {
		made := time.Now()
		time.Sleep(stall)
		f.Handle(at, made)
		f.Handle(at, made.Add(betweenHalves))
		f.Draw()
	},
	"seconds apart": func(f *fixture, at fyne.Position) {
		made := time.Now()
		for half := range 2 {
			time.Sleep(stall)
			f.Handle(at, made.Add(time.Duration(half)*betweenHalves))
			f.Draw()
		}
	},
}

func TestSecondHalfDoesNothingToWhatTheFirstChanged(t *testing.T) {
	screens := map[string]func(f *fixture){
		"new label": func(f *fixture) {
			var b *widget.Button
			b = f.button("first", func() { b.SetLabel("second") })
			f.show(b)
		},
		"another control": func(f *fixture) {
			f.show(f.button("first", func() { f.put(widget.NewCard(widget.CardData{Title: "row"}, f.action("row"))) }))
		},
		"the same label in the next step": func(f *fixture) {
			f.show(f.button("first", func() { f.put(f.button("first")) }))
		},
		"a ballot": func(f *fixture) {
			f.show(f.button("first", func() { f.put(widget.NewBallotButton(widget.AnswerFor, "for", "", f.action("for"))) }))
		},
		"a change that is still to come":             func(f *fixture) { f.show(f.button("first", taps.ExpectChange)) },
		"a guarded button before the server answers": func(f *fixture) { f.show(f.button("first").WithDoubleTapGuard()) },
	}

	for screen, build := range screens {
		for how, doubleTap := range doubleTaps {
			run(t, screen+"/"+how, func(f *fixture) {
				build(f)
				doubleTap(f, spot)
				f.expect("first")

				time.Sleep(stall)
				f.Tap(spot)
				if len(f.ran) != 2 {
					f.t.Error("a later tap did nothing")
				}
			})
		}
	}
}

func TestRepeatedTapsGetThrough(t *testing.T) {
	run(t, "an impatient voter", func(f *fixture) {
		f.show(f.button("choose", func() { f.put(f.button("send")) }))
		for range 3 {
			f.Tap(spot)
			time.Sleep(taps.DoubleTapInterval * 3 / 4)
		}
		f.expect("choose send")
	})

	run(t, "a triple tap", func(f *fixture) {
		f.show(f.button("start", func() { f.put(f.button("end")) }))
		for range 3 {
			f.Tap(spot)
			time.Sleep(betweenHalves)
		}
		f.expect("start")
	})
}

func TestSecondHalfDoesNothingToWhatTheServerChanged(t *testing.T) {
	run(t, "between the halves", func(f *fixture) {
		f.show(f.button("start"))
		f.Tap(spot)
		time.Sleep(betweenHalves)
		f.put(f.button("end"))
		f.Draw()
		time.Sleep(betweenHalves)
		f.Tap(spot)
		f.expect("start")
	})
}

func TestTapOnOneBallotDoesNotAnswerTheNext(t *testing.T) {
	run(t, "the same answers", func(f *fixture) {
		answer := func(vote string) fyne.CanvasObject {
			b := widget.NewBallotButton(widget.AnswerFor, "for", "", f.action(vote))
			b.Vote = vote
			return b
		}

		f.show(answer("first"))
		made := time.Now()
		time.Sleep(stall)
		f.show(answer("second"))

		f.Handle(spot, made)
		f.expect("")
		f.Tap(spot)
		f.expect("second")
	})
}

func TestUnchangedControlsStayQuick(t *testing.T) {
	for how, doubleTap := range doubleTaps {
		run(t, "a stepper that sends a command/"+how, func(f *fixture) {
			f.show(f.button("next", taps.ExpectChange).Repeating())
			doubleTap(f, spot)
			f.expect("next next")
		})

		run(t, "PIN/"+how, func(f *fixture) {
			f.show(input.NewPINPad(func(pin string) { f.ran = append(f.ran, pin) }))
			for _, digit := range []string{"1", "1", "5"} {
				doubleTap(f, f.CentreOfText(digit))
			}
			f.box.Objects[0].(*input.PINPad).TypedKey(&fyne.KeyEvent{Name: fyne.KeyReturn})
			f.expect("111155")
		})

		run(t, "page turn that rebuilds its bar/"+how, func(f *fixture) {
			var rebuild func()
			rebuild = func() { f.put(widget.NewIconButton(icons.ChevronRight, "", f.action("turn", rebuild)).Repeating()) }
			rebuild()
			f.Draw()
			doubleTap(f, spot)
			f.expect("turn turn")
		})
	}
}

func TestPressDoesNothingToWhatWasNotDrawn(t *testing.T) {
	screens := map[string]func(f *fixture) (change func()){
		"new": func(f *fixture) func() {
			return func() { f.put(f.button("late")) }
		},
		"shown again": func(f *fixture) func() {
			b := f.button("late")
			f.show(b)
			b.Hide()
			return b.Show
		},
		"enabled": func(f *fixture) func() {
			b := f.button("late")
			b.Disable()
			f.show(b)
			return b.Enable
		},
		"uncovered": func(f *fixture) func() {
			f.show(f.button("late"))
			dialog := widget.NewDialog(widget.NewText("?", widget.StyleBody), 300)
			dialog.ShowOn(f.window.Canvas())
			return dialog.Hide
		},
		"recycled row": func(f *fixture) func() {
			row := widget.NewCard(widget.CardData{Title: "An"}, f.action("late"))
			f.show(row)
			return func() { row.Set(widget.CardData{Title: "Bình"}) }
		},
		"equal button of the next row": func(f *fixture) func() {
			remove := func() fyne.CanvasObject { return widget.NewButton("Xóa", widget.ButtonTinted, f.action("late")) }
			f.show(widget.NewText("Bình", widget.StyleBody), remove(), widget.NewText("An", widget.StyleBody), remove())
			return func() { f.put(widget.NewText("Bình", widget.StyleBody), remove()) }
		},
	}

	for name, build := range screens {
		run(t, name, func(f *fixture) {
			change := build(f)
			f.Draw()
			change()

			f.Handle(spot, time.Now())
			time.Sleep(stall)
			made := time.Now()
			time.Sleep(stall)
			f.Draw()
			f.Handle(spot, made)
			f.expect("")

			f.Tap(spot)
			f.expect("late")
		})
	}
}

func TestLiveUpdateKeepsATap(t *testing.T) {
	for name, isDrawn := range map[string]bool{"drawn": true, "not yet drawn": false} {
		run(t, name, func(f *fixture) {
			f.show(widget.NewText("11/19", widget.StyleBody), f.button("close"))
			made := time.Now()
			time.Sleep(stall)
			f.put(widget.NewText("12/19", widget.StyleBody), f.button("close"))
			if isDrawn {
				f.Draw()
			}
			f.Handle(spot, made)
			f.expect("close")
		})
	}
}

func TestDeadTimeRunsFromTheFrameToThePress(t *testing.T) {
	run(t, "slow device", func(f *fixture) {
		b := f.button("step").WithDoubleTapGuard()
		f.show(b)
		b.SetLabel("end")
		time.Sleep(stall)
		f.Draw()
		drawn := time.Now()
		time.Sleep(stall)

		f.Handle(spot, drawn.Add(widget.DoubleTapGuardDelay-time.Millisecond))
		f.expect("")
		f.Handle(spot.AddXY(100, 0), drawn.Add(widget.DoubleTapGuardDelay))
		f.expect("step")
	})
}

func TestKeysPressAControlThatWasNotDrawn(t *testing.T) {
	run(t, "Enter", func(f *fixture) {
		b := f.button("key")
		f.put(b)
		b.TypedKey(&fyne.KeyEvent{Name: fyne.KeyReturn})
		b.TypedKey(&fyne.KeyEvent{Name: fyne.KeySpace})
		f.expect("key key")
	})
}

package settingsscreen_test

import (
	"slices"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"

	"phonghop/client/internal/feature/account/guide"
	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/account/guideview"
	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/meeting"
)

func openGuide(w *apptest.Window, file string) {
	w.T.Helper()
	w.Go(route.Help{})
	w.Tap(guide.Find(file).Title)
}

// visibleLines returns the lines of text that are not scrolled out of view.
func visibleLines(w *apptest.Window) (lines []string) {
	for _, e := range uitest.VisibleElements(w.Canvas) {
		if e.Kind == "line" {
			lines = append(lines, e.Text)
		}
	}
	return lines
}

func TestHelpKeysOpenItOnce(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w := r.Open(apptest.Member)
		w.Type("?")
		w.ExpectText(i18n.T("help.guides"))

		w.PressKey(fyne.KeyF1)
		w.Back()
		w.ExpectNoText(i18n.T("help.guides"))
	})
}

func TestHelpFollowsTheRole(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.PublishMeeting()
		tips := []string{"help.delegate_follow", "help.presenter_ask", "help.chair_next", "help.secretary_drop", "help.projector_start"}

		for person, want := range map[meeting.PersonID]struct {
			firstGuide string
			tips       []string
		}{
			apptest.Member:    {guide.DelegateGuideFile, tips[:2]},
			apptest.Chair:     {guide.ChairGuideFile, tips[:3]},
			apptest.Secretary: {guide.DeskGuideFile, slices.Concat(tips[:2], tips[3:])},
		} {
			w := r.Open(person, apptest.Phone)
			w.Go(route.Help{})
			if got := apptest.FindAll[*widget.Card](w)[0].Data().Title; got != guide.Find(want.firstGuide).Title {
				r.T.Errorf("%s: the first guide is %q, want %s", person, got, want.firstGuide)
			}

			shown := slices.DeleteFunc(slices.Clone(tips), func(key string) bool { return !w.Shows(i18n.T(key)) })
			if !slices.Equal(shown, want.tips) {
				r.T.Errorf("%s: tips %q, want %q", person, shown, want.tips)
			}
		}
	})
}

func TestEveryGuideOpensBeforeJoiningARoom(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w := r.Show(r.NewDevice(nil), apptest.English, apptest.Phone)
		w.Tap("Settings")
		w.Tap("Help")
		w.ExpectText("in Vietnamese")

		for _, g := range guide.All() {
			w.Tap(g.Title)
			if len(apptest.FindAll[*guideview.View](w)) != 1 {
				r.T.Fatalf("%s did not open", g.File)
			}

			w.PressKey(fyne.KeyF1) // must not open a second help
			w.PressKey(fyne.KeyEscape)
			w.ExpectText("in Vietnamese")
		}
	})
}

func TestBackFromALinkedGuideKeepsThePosition(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w := r.Open(apptest.Chair, apptest.Phone)
		openGuide(w, guide.ChairGuideFile)
		w.PressKey(fyne.KeyPageDown)
		before := visibleLines(w)

		w.Tap("Các bước")
		if lines := visibleLines(w); !slices.Contains(lines, "Giao việc và theo dõi") {
			r.T.Errorf("the link leads to %q", lines)
		}

		w.PressKey(fyne.KeyEscape)
		if after := visibleLines(w); !slices.Equal(after, before) {
			r.T.Errorf("the text moved from %q to %q", before, after)
		}
	})
}

func TestPicturesAppearWithoutMovingTheText(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w := r.Open(apptest.Member, apptest.Phone)
		for _, key := range []fyne.KeyName{fyne.KeyHome, fyne.KeyEnd} {
			w.Restart()
			r.Stall()
			openGuide(w, guide.DelegateGuideFile)
			w.PressKey(key)
			before := visibleLines(w)
			icons := apptest.FindAll[*canvas.Image](w)

			r.Reconnect()
			if after := visibleLines(w); !slices.Equal(before, after) {
				r.T.Errorf("%s: the text moved from %q to %q", key, before, after)
			}

			isIcon := func(i *canvas.Image) bool { return slices.Contains(icons, i) }
			pictures := slices.DeleteFunc(apptest.FindAll[*canvas.Image](w), isIcon)
			if len(pictures) == 0 {
				r.T.Error("no picture has appeared")
			}
			for _, p := range pictures {
				if size := p.Size(); size.Height < 100 || size.Width > w.Canvas.Size().Width {
					r.T.Errorf("a picture has the size %v", size)
				}
			}
		}
	})
}

func TestHelpLayout(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w := r.Open(apptest.Secretary)
		w.CheckLayouts("help", func() { w.Go(route.Help{}) })
	})
}

func TestGuideLayout(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w := r.Open(apptest.Member, apptest.Phone)
		w.CheckLayouts("guide", func() { openGuide(w, guide.DelegateGuideFile) })
		w.ExpectSnapshot("guide-vi-phone")
	})
}

package app

import (
	"slices"
	"strings"
	"testing"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/ui/kit/a11y"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/uitest"
	"phonghop/client/internal/ui/uitest/screentest"
)

func TestDelegateScreensNameEveryControl(t *testing.T) {
	reader := func(keys string) func(*screentest.Harness) {
		return func(s *screentest.Harness) {
			s.OpenReader("m")
			s.TypeText(keys)
		}
	}

	for name, open := range map[string]func(*screentest.Harness){
		"meetings": func(*screentest.Harness) {}, "agenda": func(s *screentest.Harness) { s.OpenAgenda("m") },
		"item":     func(s *screentest.Harness) { appUnderTest(s).Agenda.OpenItem("m", "i2") },
		"settings": func(s *screentest.Harness) { s.OpenSettings() },
		"reader":   reader(""), "pen": reader("p"), "pages": reader("g"), "search": reader("/"), "large text": reader("t"),
	} {
		for _, size := range []fyne.Size{screentest.PhoneSize, fyne.NewSize(1180, 820)} {
			t.Run(name, func(t *testing.T) {
				s := screentest.New(t, screentest.SignedInFake(), screentest.VietnameseOptions(1), size)
				open(s)

				r := uitest.NewScreenReader(t, s.Window.Canvas(), s.AccessibleScreen)
				if len(r.Lines()) < 4 || r.Focused() == "" {
					t.Errorf("the focus is on %q in %q", r.Focused(), r.Lines())
				}

				for n := range r.Tree.All() {
					// A button with an unknown icon gets the icon's identifier, such as "chevron-up".
					if n.Name == "" ||
						(n.Role == a11y.RoleButton && strings.Trim(n.Name, "abcdefghijklmnopqrstuvwxyz-2") == "" && n.Name != "2") {
						t.Errorf("a %s is named %q in %q", n.Role, n.Name, r.Lines())
					}
				}
			})
		}
	}
}

func TestPageTurnsAndSpeakersAreAnnouncedOnce(t *testing.T) {
	f := screentest.SignedInFake()
	s := screentest.New(t, f, screentest.VietnameseOptions(1), fyne.NewSize(1180, 820))
	s.OpenReader("m")
	r := uitest.NewScreenReader(t, s.Window.Canvas(), s.AccessibleScreen)
	r.Announced = nil
	f.ReaderView.Page++
	f.FloorView.Speaker.PersonRow = device.PersonRow{ID: "ngan", Name: "Ngân"}

	for range 2 {
		s.Update()
		r.Update()
	}

	if want := []string{i18n.T("a11y.speaker", "Ngân"), r.Find("page").Name}; !slices.Equal(r.Announced, want) {
		t.Errorf("got %q, want %q", r.Announced, want)
	}
}

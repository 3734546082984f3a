package chairscreen

import (
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/running"
	"phonghop/client/internal/ui/theme"
	"phonghop/client/internal/ui/uitest"
	"phonghop/client/internal/ui/words"
)

func showConsole(t *testing.T, r *fakeActions, leads Options, o theme.Options, size fyne.Size) (*Screen, fyne.Canvas) {
	t.Helper()
	uitest.App(o)
	s := New(r, "m", leads)
	t.Cleanup(s.Close)
	w := test.NewTempWindow(t, s.Object())
	w.SetPadded(false)
	w.Resize(size)
	return s, w.Canvas()
}

// The golden images in testdata have been reviewed by a person.
func TestScreenshots(t *testing.T) {
	uitest.RequireScreenshots(t)
	tablet, upright, phone := fyne.NewSize(1280, 800), fyne.NewSize(800, 1280), fyne.NewSize(360, 640)
	light := theme.Options{Mode: theme.Light}
	for _, p := range []struct {
		name     string
		view     func() running.ChairView
		size     fyne.Size
		language words.Language
		options  theme.Options
		then     func(*Screen)
	}{
		{"sitting", sittingView, tablet, words.Vietnamese, light, nil},
		{"sitting-en-dark", sittingView, tablet, words.English, theme.Options{Mode: theme.Dark}, nil},
		{"sitting-200", sittingView, tablet, words.Vietnamese, theme.Options{Mode: theme.Light, Scale: 2}, nil},
		{"sitting-upright", sittingView, upright, words.Vietnamese, light, nil},
		{"sitting-phone", sittingView, phone, words.Vietnamese, light, nil},
		{"before", publishedView, tablet, words.Vietnamese, light, nil},
		{"few", noQuorumView, tablet, words.Vietnamese, light, nil},
		{"few-asks-phone", noQuorumView, phone, words.Vietnamese, light, func(s *Screen) { s.footer.runNextStep() }},
		{"overfull", longAgendaView, tablet, words.Vietnamese, light, nil},
		{"overfull-upright-en", longAgendaView, upright, words.English, light, nil},
		{"behalf", actingSecretaryView, tablet, words.Vietnamese, light, nil},
		{"arriving", func() running.ChairView { return running.ChairView{} }, tablet, words.Vietnamese, light, nil},
		{"item", sittingView, tablet, words.Vietnamese, light, func(s *Screen) { s.openItem("i3") }},
		{"item-phone-en", sittingView, phone, words.English, light, func(s *Screen) { s.openItem("i2") }},
		{"reason-phone", sittingView, phone, words.Vietnamese, light, func(s *Screen) { i, _ := s.findItem("i3"); s.askReason(i, words.T("chair.postpone"), nil) }},
		{"more", sittingView, tablet, words.Vietnamese, light, (*Screen).openMore},
		{"more-phone", sittingView, phone, words.Vietnamese, light, (*Screen).openMore},
		{"guests", withGuests, tablet, words.Vietnamese, light, nil},
		{"guests-phone-en-dark", withGuests, phone, words.English, theme.Options{Mode: theme.Dark}, nil},
		{"guests-each-200", withGuests, tablet, words.Vietnamese, theme.Options{Mode: theme.Light, Scale: 2}, (*Screen).openGuests},
		{"guests-each-phone", withGuests, phone, words.Vietnamese, light, (*Screen).openGuests},
		{"left", justLeftItemView, tablet, words.Vietnamese, light, nil},
		{"left-phone-en", justLeftItemView, phone, words.English, light, nil},
		{"deputy", deputyView, tablet, words.Vietnamese, light, nil},
		{"item-postponed", sittingView, tablet, words.Vietnamese, light, func(s *Screen) { s.openItem("i4") }},
		{"conclusion", withConclusion, tablet, words.Vietnamese, light, nil},
		{"conclusion-phone-en-dark", withConclusion, phone, words.English, theme.Options{Mode: theme.Dark}, nil},
		{"wall", sittingView, tablet, words.Vietnamese, light, (*Screen).pickProjectorMode},
		{"break", sittingView, tablet, words.Vietnamese, light, (*Screen).pickBreak},
		{"break-phone-en", sittingView, phone, words.English, light, (*Screen).pickBreak},
		{"in-break", breakView, tablet, words.Vietnamese, light, nil},
		{"in-break-phone", breakView, phone, words.Vietnamese, light, nil},
		{"prolong-phone", breakView, phone, words.Vietnamese, light, (*Screen).pickBreak},
		{"presenter", sittingView, upright, words.Vietnamese, light, (*Screen).pickPresenter},
		{"refused", sittingView, tablet, words.Vietnamese, light, func(s *Screen) { s.handleResult("conflict") }},
		{"close", sittingView, tablet, words.Vietnamese, light, (*Screen).confirmClose},
	} {
		uitest.AssertScreenshot(t, p.name, p.language, p.options, p.size, func(t *testing.T, o theme.Options, size fyne.Size) fyne.Canvas {
			s, c := showConsole(t, &fakeActions{view: p.view()}, Options{OnAttendance: func() {}}, o, size)
			if p.then != nil {
				p.then(s)
			}
			return c
		})
	}
}

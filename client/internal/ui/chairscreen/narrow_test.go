package chairscreen

import (
	"testing"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/running"
	"phonghop/client/internal/ui/theme"
	"phonghop/client/internal/ui/uitest"
	"phonghop/client/internal/ui/words"
)

// Every page fits a small phone, also at 200 % scale.
func TestNothingIsWiderThanASmallPhone(t *testing.T) {
	uitest.SkipUnderRace(t)
	for _, scale := range []float32{1, 2} {
		for _, language := range []words.Language{words.Vietnamese, words.English} {
			for name, p := range narrowPages() {
				t.Run(name, func(t *testing.T) {
					words.SetLanguage(language)
					defer words.SetLanguage(words.Vietnamese)
					s, c := showConsole(t, &fakeActions{view: p.view()}, Options{}, theme.Options{Mode: theme.Light, Scale: scale}, fyne.NewSize(360, 640))
					if p.then != nil {
						p.then(s)
					}
					for _, what := range uitest.HorizontalOverflows(c) {
						t.Errorf("at %.0f %%, %s: %s", 100*scale, language, what)
					}
				})
			}
		}
	}
}

type narrowPage struct {
	view func() running.ChairView
	then func(*Screen)
}

func narrowPages() map[string]narrowPage {
	hidden := func() running.ChairView {
		v := sittingView()
		v.HiddenFromProjector = true
		return v
	}
	return map[string]narrowPage{
		"sitting": {sittingView, nil}, "before": {publishedView, nil}, "overfull": {longAgendaView, nil}, "behalf": {actingSecretaryView, nil}, "hidden": {hidden, nil},
		"item":      {sittingView, func(s *Screen) { s.openItem("i3") }},
		"reason":    {sittingView, func(s *Screen) { i, _ := s.findItem("i3"); s.askReason(i, words.T("chair.postpone"), nil) }},
		"more":      {sittingView, (*Screen).openMore},
		"presenter": {sittingView, (*Screen).pickPresenter},
		"close":     {sittingView, (*Screen).confirmClose},
		"guests":    {withGuests, nil}, "each guest": {withGuests, (*Screen).openGuests},
	}
}

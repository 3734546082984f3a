package screen

import (
	"testing"

	"phonghop/client/internal/agenda"
	"phonghop/client/internal/reading"
	"phonghop/client/internal/ui/words"
	"phonghop/shared/meeting"
)

// The text describes what the audience sees, not what the presenter sees.
func TestPresenterStatusText(t *testing.T) {
	at := agenda.PresentingView{IsMe: true, Document: "Tờ trình", Position: agenda.Position{Item: "i", Place: meeting.PageRef{Document: "d", Version: 1, Page: 3}}}
	for _, c := range []struct {
		name string
		view reading.ReaderView
		want string
	}{
		{"with them", reading.ReaderView{Presenting: at, CanTurnForAll: true}, words.T("presenter.you")},
		{"apart", reading.ReaderView{Presenting: at}, words.T("presenter.you_apart", "Tờ trình", 3)},
		{"in the new version", reading.ReaderView{Presenting: modified(at, func(p *agenda.PresentingView) { p.Outdated = true })}, words.T("presenter.you_apart", words.T("presenter.old_version", "Tờ trình"), 3)},
		{"without the server", reading.ReaderView{Presenting: modified(at, func(p *agenda.PresentingView) { p.Unsent = true }), CanTurnForAll: true}, words.T("presenter.unsent")},
		{"nothing yet", reading.ReaderView{Presenting: agenda.PresentingView{IsMe: true}}, words.T("projector.no_page")},
	} {
		if got := presenterStatusText(c.view); got != c.want {
			t.Errorf("%s: %q, want %q", c.name, got, c.want)
		}
	}
}

func modified(p agenda.PresentingView, change func(*agenda.PresentingView)) agenda.PresentingView {
	change(&p)
	return p
}

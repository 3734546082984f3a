package screen

import (
	"testing"

	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/feature/reader"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/shared/domain/meeting"
)

// The text describes what the audience sees, not what the presenter sees.
func TestPresenterStatusText(t *testing.T) {
	at := agenda.PresentingView{IsMe: true, Document: "Tờ trình", Position: agenda.Position{Item: "i", Place: meeting.PageRef{Document: "d", Version: 1, Page: 3}}}
	for _, c := range []struct {
		name string
		view reader.ReaderView
		want string
	}{
		{"with them", reader.ReaderView{Presenting: at, CanTurnForAll: true}, i18n.T("presenter.you")},
		{"apart", reader.ReaderView{Presenting: at}, i18n.T("presenter.you_apart", "Tờ trình", 3)},
		{"in the new version", reader.ReaderView{Presenting: modified(at, func(p *agenda.PresentingView) { p.Outdated = true })}, i18n.T("presenter.you_apart", i18n.T("presenter.old_version", "Tờ trình"), 3)},
		{"without the server", reader.ReaderView{Presenting: modified(at, func(p *agenda.PresentingView) { p.Unsent = true }), CanTurnForAll: true}, i18n.T("presenter.unsent")},
		{"nothing yet", reader.ReaderView{Presenting: agenda.PresentingView{IsMe: true}}, i18n.T("projector.no_page")},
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

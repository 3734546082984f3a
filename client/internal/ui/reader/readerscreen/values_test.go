package readerscreen

import (
	"strings"
	"testing"

	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/reader"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/shared/domain/meeting"
)

func TestLoadDoesNotChangeAnEarlierView(t *testing.T) {
	viewAt := func(at agenda.Position) reader.View { return reader.File{}.View(at.Place.Page) }
	p := &readingPosition{Cursor: reader.NewCursor(reader.File{}.View(6).Position, viewAt)}
	p.load()
	before := p.current()

	if err := p.ShowPage(7); err != nil {
		t.Fatal(err)
	}
	p.load()
	if before.Page != 6 || p.current().Page != 7 {
		t.Errorf("the earlier view has page %d, and the current one %d", before.Page, p.current().Page)
	}
}

// Official document numbers contain a slash, which is not allowed in a file name.
func TestExportFileName(t *testing.T) {
	i18n.SetLanguage(i18n.Vietnamese)
	for which, want := range map[session.DownloadVariant]string{
		session.OriginalDocument: "Tờ trình 112-TTr-UBND.pdf",
		session.WithPrivateNotes: "Tờ trình 112-TTr-UBND (bản sao kèm ghi chú).pdf",
	} {
		if got := exportFileName("Tờ trình 112/TTr-UBND", which); got != want {
			t.Errorf("%q, want %q", got, want)
		}
	}
}

// The presenter's status text describes what the other participants see, which may differ from the presenter's own
// screen.
func TestPresenterStatusText(t *testing.T) {
	at := agenda.PresentationView{
		UserIsPresenter: true,
		DocumentTitle:   "Tờ trình",
		Position:        agenda.Position{Item: "i", Place: meeting.PageRef{Document: "d", Version: 1, Page: 3}},
	}

	for _, c := range []struct {
		name string
		view reader.View
		want string
	}{
		{"with them", reader.View{Presenting: at, CanTurnPageForAll: true}, i18n.T("presenter.you")},
		{"apart", reader.View{Presenting: at}, i18n.T("presenter.you_apart", "Tờ trình", 3)},
		{
			"in the new version",
			reader.View{Presenting: modifiedCopy(at, func(p *agenda.PresentationView) { p.HasNewerVersion = true })},
			i18n.T("presenter.you_apart", i18n.T("presenter.old_version", "Tờ trình"), 3),
		},
		{
			"without the server",
			reader.View{
				Presenting:        modifiedCopy(at, func(p *agenda.PresentationView) { p.PageTurnUnsent = true }),
				CanTurnPageForAll: true,
			},
			i18n.T("presenter.unsent"),
		},
		{"nothing yet", reader.View{Presenting: agenda.PresentationView{UserIsPresenter: true}}, i18n.T("projector.no_page")},
	} {
		if got := display.PresenterStatusText(c.view, maxBarTitleRunes); got != c.want {
			t.Errorf("%s: %q, want %q", c.name, got, c.want)
		}
	}
}

func modifiedCopy(p agenda.PresentationView, change func(*agenda.PresentationView)) agenda.PresentationView {
	change(&p)
	return p
}

func TestTruncateURL(t *testing.T) {
	long := "https://example.vn/" + strings.Repeat("ủ", 2000)
	if got := []rune(display.TruncateURL(long)); len(got) != 161 || got[160] != '…' {
		t.Errorf("%d runes", len(got))
	}
	if got := display.TruncateURL("https://a.vn"); got != "https://a.vn" {
		t.Errorf("got %q", got)
	}
}

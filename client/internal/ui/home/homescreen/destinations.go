package homescreen

import (
	"strings"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/text"
)

// destination is a page that the search offers by its name or number, without asking the server.
type destination struct {
	icon            icons.Name
	title, subtitle string
	open            func()
	meetingID       string // of a document
}

// findDestinations returns the places that a phrase names, or else the sections of the administration, or else the issued
// documents with that number. The scan of a signed paper has its number only in handwriting, which no text search finds.
func findDestinations(env shell.Env, phrase string) (out []destination) {
	const maxDocuments = 8
	goTo := func(icon icons.Name, labelKey, subtitle string, open func()) {
		out = append(out, destination{
			icon:      icon,
			title:     i18n.T("search_meetings.go_to", i18n.T(labelKey)),
			subtitle:  subtitle,
			open:      open,
			meetingID: "",
		})
	}
	for _, p := range env.Shell.FindPlaces(phrase) {
		goTo(p.Icon, p.LabelKey, "", func() { env.Shell.OpenPlace(p.ID) })
	}

	if len(out) > 0 {
		return out
	}

	for _, s := range env.Shell.FindSections(env.Agenda.Meetings(), phrase) {
		goTo(icons.Settings, s.LabelKey, i18n.T("admin.title"), func() { env.Shell.Go(route.Administration{Section: s.ID}) })
	}

	for _, e := range env.Official.Issued() {
		if len(out) < maxDocuments && hasNumber(e.Number, phrase) {
			out = append(out, destination{
				icon:     icons.FileText,
				title:    i18n.JoinWithDots(e.Number, display.OfficialName(e.Row)),
				subtitle: e.MeetingTitle,
				open: func() {
					env.Shell.Go(route.ListedOfficialDocument{Meeting: e.Meeting, Ref: e.Ref, Page: 0, IsExternal: e.IsExternal})
				},
				meetingID: e.Meeting,
			})
		}
	}

	return out
}

// hasNumber reports whether a phrase such as "số 7/tb" is the start of a number such as "07/TB-UBND", and has its whole serial.
func hasNumber(number, phrase string) bool {
	clean := func(s string) (serial, symbol string) {
		s = strings.TrimPrefix(strings.ReplaceAll(text.LowerWithoutAccents(s), " ", ""), "so")
		serial, symbol, _ = strings.Cut(strings.TrimLeft(s, ":0"), "/")
		return serial, symbol
	}
	serial, symbol := clean(number)
	wantedSerial, wantedSymbol := clean(phrase)
	return serial != "" && serial == wantedSerial && strings.HasPrefix(symbol, wantedSymbol)
}

func (f *searchPage) buildDestinations() fyne.CanvasObject {
	rows := widget.Column(0)
	for _, d := range f.destinations {
		rows.Add(widget.NewCard(widget.CardData{
			Badge:       widget.Badge{Icon: d.icon},
			Title:       d.title,
			Subtitle:    d.subtitle,
			ShowChevron: true,
		}, d.open))
	}

	return rows
}

package chairscreen

import (
	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
)

// agendaRow holds the display data of one agenda row.
type agendaRow struct {
	ID         meeting.ItemID
	Number     string
	Title      string
	Subtitle   string
	IsCurrent  bool
	IsDone     bool
	Restricted bool
	IsSubItem  bool // true for a sub-item
}

func newAgendaRow(i agenda.ItemRow) agendaRow {
	r := agendaRow{
		ID:         i.ID,
		Number:     i.Number,
		Title:      display.ItemTitle(i),
		IsCurrent:  i.IsCurrent,
		IsDone:     i.State == meeting.Done,
		Restricted: i.Restricted,
		IsSubItem:  i.Parent != "",
	}

	used := wholeMinutes(i.UsedTime)
	planned := wholeMinutes(i.PlannedTime)
	switch {
	case used > 0 && planned > 0:
		r.Subtitle = i18n.T("agenda.minutes_used", used, planned)
	case used > 0:
		r.Subtitle = i18n.T("agenda.minutes", used)
	case planned > 0:
		r.Subtitle = i18n.T("agenda.minutes", planned)
	}

	if i.State != meeting.Waiting {
		r.Subtitle = i18n.JoinWithDots(i18n.T(i.StateTranslationKey), r.Subtitle)
	}
	if i.ReasonPostponedOrWithdrawn != "" {
		r.Subtitle += "\n" + i18n.T("chair.reason") + ": " + i.ReasonPostponedOrWithdrawn
	}

	return r
}

// openAgenda lists the items in a sheet.
func (s *Screen) openAgenda() {
	v := s.view
	head := i18n.T("agenda.title")
	if total := wholeMinutes(v.TotalPlannedTime); total > 0 {
		head = i18n.JoinWithDots(head, i18n.T("agenda.minutes_used", wholeMinutes(v.TotalUsedTime), total))
	}

	objects := []fyne.CanvasObject{widget.NewText(head, widget.StyleStrong.Colored(theme.SecondaryTextColor))}
	if len(v.Items) == 0 {
		objects = append(objects, widget.NewText(i18n.T("agenda.empty"), widget.StyleSecondary))
	}

	for _, i := range v.Items {
		r := newAgendaRow(i)
		data := widget.CardData{
			Badge:       widget.Badge{Text: r.Number, IsCurrent: r.IsCurrent, ShowsCheckMark: r.IsDone},
			Title:       r.Title,
			Subtitle:    r.Subtitle,
			Selected:    r.IsCurrent,
			Compact:     true,
			ClampsTitle: true,
		}
		if r.Restricted && i.Title != "" {
			data.Chips = []*widget.Chip{widget.NewChip(i18n.T("state.restricted"), widget.ChipNeutral).WithIcon(icons.Lock)}
		}

		var card fyne.CanvasObject = widget.NewCard(data, s.closingSheet(func() { s.openItem(r.ID) }))
		if r.IsSubItem {
			card = widget.Indent(20, card)
		}

		objects = append(objects, card)
	}

	s.showSheet(widget.Column(2, objects...))
}

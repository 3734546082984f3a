package display

import (
	"strconv"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
)

// DocumentCard builds the card of a document, including its download progress.
// If shouldBeOnDevice is set, the card also says that a download has not started.
func DocumentCard(d agenda.DocumentRow, shouldBeOnDevice bool, onTap func()) fyne.CanvasObject {
	data := widget.CardData{
		Badge:       widget.Badge{Icon: icons.FileText},
		Title:       d.Title,
		Subtitle:    JoinWithDots(d.Kind, i18n.N("agenda.pages", d.PageCount), readingProgressText(d)),
		ShowChevron: true,
	}

	data.Chips = readingStatusChips(d)
	if d.PresentedPage > 0 {
		data.Chips = append(data.Chips, widget.NewChip(i18n.T("reader.presenter_on", d.PresentedPage), widget.ChipAccent))
		data.Selected = true
	}

	if label := FileStateLabel(d); label != "" {
		data.Chips = append(data.Chips, widget.NewChip(label, widget.ChipNeutral).WithIcon(icons.Lock))
	}
	if d.AddedAfterClose {
		data.Chips = append(data.Chips, widget.NewChip(i18n.T("agenda.afterwards"), widget.ChipNeutral))
	}

	switch {
	case d.File.IsErased():
		data.Chips = []*widget.Chip{widget.NewChip(i18n.T("erase.chip"), widget.ChipNeutral)}
	case d.Progress.IsComplete(): // the usual state needs no chip
	case d.Progress.CachedPages > 0:
		data.Chips = append(data.Chips,
			widget.NewChip(
				i18n.T("agenda.loading_pages", strconv.Itoa(d.Progress.CachedPages), strconv.Itoa(d.Progress.TotalPages)),
				widget.ChipNeutral,
			).WithIcon(icons.Download),
		)
	case shouldBeOnDevice && FileStateLabel(d) == "":
		data.Chips = append(data.Chips, widget.NewChip(i18n.T("agenda.not_on_device"), widget.ChipNeutral).WithIcon(icons.Download))
	}

	return widget.NewCard(data, onTap)
}

// FileStateLabel returns the short label of the state of a document's file, or "" for an ordinary one.
func FileStateLabel(d agenda.DocumentRow) string {
	switch {
	case d.File.IsErased():
		return i18n.T("erase.chip")
	case d.File.Withheld == meeting.Recalled:
		return i18n.T("handling.recalled")
	case d.File.Withheld == meeting.HeldAfterRestore:
		return i18n.T("handling.held")
	case d.File.Withheld == meeting.ConfidentialElsewhere:
		return i18n.T("reader.withheld")
	case d.File.Handling.Grade != "":
		return i18n.T("handling.label_secret")
	case d.File.Handling.NoOffline:
		return i18n.T("handling.label_online")
	case d.File.Handling.IsConfidential():
		return i18n.T("handling.title")
	}

	return ""
}

// readingProgressText describes how much of a document the user has read. It returns "" for an unread document.
func readingProgressText(d agenda.DocumentRow) string {
	switch {
	case d.HasUnreadVersion():
		return i18n.T("reading_list.read_old", d.LastReadPage)
	case d.LastReadPage > 0:
		return i18n.T("reading_list.read_to", d.LastReadPage)
	}
	return ""
}

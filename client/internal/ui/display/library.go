package display

import (
	"strings"

	"phonghop/client/internal/feature/office/library"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
)

// maxNamedReaders limits the names in the question of ConfirmExposure.
const maxNamedReaders = 5

// ShelfTitle returns the name of the shared or the private shelf.
func ShelfTitle(isPrivate bool) string {
	if isPrivate {
		return i18n.T("library.private")
	}
	return i18n.T("library.shared")
}

// ReaderBackLabel returns the label of the button that leaves a document of a meeting or a shelf.
func ReaderBackLabel(meetingID string) string {
	if meeting.IsShelfID(meetingID) {
		return i18n.T("library.title")
	}
	return i18n.T("agenda.title")
}

// ItemLabel returns the label of an agenda item, or "" for a library folder, which has no number.
func ItemLabel(number string) string {
	if number == "" {
		return ""
	}
	return i18n.T("agenda.item", number)
}

// ConfirmExposure calls copyFile, after asking with confirm if the copy gives more people access to the file.
func ConfirmExposure(e library.Exposure, confirm func(widget.Confirmation, func()), copyFile func()) {
	if !e.Widens {
		copyFile()
		return
	}

	help := i18n.T("library.widens_help")
	if n := len(e.Names); n > 0 {
		names := strings.Join(e.Names[:min(n, maxNamedReaders)], ", ")
		if n > maxNamedReaders {
			names += "…"
		}
		help = i18n.N("library.widens_names", n, names)
	}

	confirm(widget.Confirmation{
		Title:    i18n.T("library.widens"),
		HelpText: help,
		YesLabel: i18n.T("library.add_anyway"),
	}, copyFile)
}

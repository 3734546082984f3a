package deskscreen

import (
	"strings"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/shared/domain/meeting"
)

// handleDrop handles files dropped on the window. A single file goes to the item shown beside the agenda; several
// files open the assignment page. Unsupported files are rejected and listed.
func (d *desk) handleDrop(uris []fyne.URI) {
	if !d.view.CanAttach {
		return
	}
	var rejected []string
	var files []admin.File
	for _, u := range uris {
		if isSupportedFile(u.Name()) {
			files = append(files, fileFromURI(u))
		} else {
			rejected = append(rejected, u.Name())
		}
	}
	other := meeting.ItemID("")
	if chosen, ok := d.findItem(d.selected); ok && chosen.Readable && d.isWide() {
		other = chosen.ID
	}
	d.acceptFiles(files, rejected, other)
}

// acceptFiles unpacks archives and uploads the files. For several files it first opens the page that assigns them to
// items.
func (d *desk) acceptFiles(files []admin.File, rejected []string, other meeting.ItemID) {
	d.screen.unpackArchives(files, rejected, func(files []admin.File, rejected []string, problem string) {
		d.notice = problem
		if len(rejected) > 0 {
			d.notice = strings.TrimPrefix(problem+"\n"+unsupportedFilesText(rejected), "\n")
		}
		d.screen.Refresh()
		switch {
		case len(files) == 0 || len(d.view.Items) == 0 || !d.view.CanEdit && other == "":
		case (len(files) == 1 || !d.view.CanEdit) && other != "":
			d.attach(other, files)
		default:
			d.openAssignPage(files, other, rejected)
		}
	})
}

// unsupportedFilesText returns a message that names the first few rejected files.
func unsupportedFilesText(names []string) string {
	const named = 5
	out := i18n.T("desk.unsupported_drop") + ": " + strings.Join(names[:min(len(names), named)], ", ")
	if len(names) > named {
		out += ", " + i18n.T("desk.files_others", i18n.Number(len(names)-named))
	}
	return out
}

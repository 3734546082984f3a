package documents

import (
	"maps"
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/desk"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
)

// uploadTracker keeps a progress row for each visible upload. It updates the rows in place, because rebuilding a row
// while the user presses its button would lose the press.
type uploadTracker struct {
	host     *pane.Host
	service  *desk.MeetingService
	uploads  []desk.Upload
	rowsByID map[string]*widget.ProgressRow
	// fileSizesByUploadID maps an upload ID to the file's size in bytes, if the size is known. It covers all files
	// queued since the upload list was last empty. totalProgressRow shows the combined progress of these files.
	fileSizesByUploadID map[string]int64
	totalProgressRow    *widget.ProgressRow
	// cancelled holds the IDs of the uploads that the user cancelled or dismissed.
	cancelled []string
}

// uploadModel holds some fields of an upload. When one of these fields changes, the rows of the upload's agenda item
// must be rebuilt.
type uploadModel struct {
	ID        string
	Finished  bool
	ErrorCode string
}

// update shows the current states of the uploads. A completed upload appears in the document list, so its progress row
// is removed unless the upload has a warning.
func (u *uploadTracker) update(list []desk.Upload) {
	u.uploads = slices.DeleteFunc(slices.Clone(list), func(x desk.Upload) bool { return x.Stage == desk.UploadDone && !x.HasWarnings() })
	under := make(map[string]bool, len(u.uploads))
	for _, x := range u.uploads {
		under[x.ID] = true
	}

	maps.DeleteFunc(u.rowsByID, func(id string, _ *widget.ProgressRow) bool { return !under[id] })
	for _, x := range u.uploads {
		if row, ok := u.rowsByID[x.ID]; ok {
			u.updateRow(row, x)
		}
	}

	u.updateTotalProgress()
}

func (u *uploadTracker) updateRow(row *widget.ProgressRow, upload desk.Upload) {
	svc := u.service
	row.OnCancel = func() { u.cancel(upload.ID) }
	row.OnRetry = nil

	fraction := float32(0)
	if upload.TotalBytes > 0 {
		fraction = float32(upload.SentBytes) / float32(upload.TotalBytes)
	}

	switch upload.Stage {
	case desk.UploadFailed:
		if isRetryable(upload.ErrorCode) {
			row.OnRetry = func() {
				svc.RetryUpload(upload.ID)
				u.host.Refresh()
			}
		}
		row.Set(widget.Failed, fraction, i18n.Refusal(upload.ErrorCode))
	case desk.UploadDone:
		row.Set(widget.Warning, 1, display.UploadWarnings(upload))
	case desk.UploadSending:
		row.Set(widget.Running, fraction, i18n.T(
			"desk.sent_of",
			i18n.FormatFileSize(upload.SentBytes),
			i18n.FormatFileSize(max(upload.TotalBytes, upload.SentBytes)),
		))
	case desk.UploadProcessing:
		row.Set(widget.Running, 1, i18n.T("desk.reading_file"))
	default:
		row.Set(widget.Running, 0, i18n.T("desk.upload_waits"))
	}
}

// notice returns the text about an upload for the editor's footer: success once it has succeeded, and "" if it has
// failed or was cancelled.
func (u *uploadTracker) notice(id, success string) string {
	at := slices.IndexFunc(u.uploads, func(x desk.Upload) bool { return x.ID == id })
	switch {
	case slices.Contains(u.cancelled, id), at >= 0 && u.uploads[at].Stage == desk.UploadFailed:
		return ""
	case at >= 0 && u.uploads[at].Stage != desk.UploadDone:
		return i18n.T("desk.adding_documents")
	}
	return success
}

// cancel cancels an upload and removes it from the list.
func (u *uploadTracker) cancel(id string) {
	delete(u.fileSizesByUploadID, id)
	u.cancelled = append(u.cancelled, id)
	u.service.CancelUpload(id)
	u.host.Refresh()
}

// updateTotalProgress updates the row that shows the combined progress of all uploads. The totals start again from zero
// when no uploads remain.
func (u *uploadTracker) updateTotalProgress() {
	left := u.unfinishedOrFailedUploads()
	if len(left) == 0 {
		clear(u.fileSizesByUploadID)
		return
	}

	failed := 0
	missing := int64(0)
	whole := int64(0)

	for _, x := range left {
		u.fileSizesByUploadID[x.ID] = max(x.TotalBytes, x.SentBytes, 1)
		missing += u.fileSizesByUploadID[x.ID]
		if x.Stage == desk.UploadFailed {
			failed++
		} else {
			missing -= x.SentBytes
		}
	}

	for _, size := range u.fileSizesByUploadID {
		whole += size
	}

	fraction := float32(whole-missing) / float32(whole)
	u.totalProgressRow.OnCancel = nil
	u.totalProgressRow.OnRetry = nil

	done := len(u.fileSizesByUploadID) - len(left)
	if failed < len(left) {
		u.totalProgressRow.OnCancel = u.cancelAll
		u.totalProgressRow.Set(widget.Running, fraction, i18n.T("desk.all_files", done, len(u.fileSizesByUploadID)))
		return
	}

	if slices.ContainsFunc(left, func(x desk.Upload) bool { return isRetryable(x.ErrorCode) }) {
		u.totalProgressRow.OnRetry = u.retryAll
	}

	u.totalProgressRow.Set(widget.Failed, fraction, i18n.T("desk.all_files_failed", done, len(u.fileSizesByUploadID), failed))
}

// unfinishedOrFailedUploads returns the uploads that have not succeeded yet.
func (u *uploadTracker) unfinishedOrFailedUploads() []desk.Upload {
	return slices.DeleteFunc(slices.Clone(u.uploads), func(x desk.Upload) bool { return x.Stage == desk.UploadDone })
}

// showsTotalProgress reports whether enough files are being uploaded together to show a row with their combined
// progress.
func (u *uploadTracker) showsTotalProgress() bool {
	return len(u.fileSizesByUploadID) > 3 && len(u.unfinishedOrFailedUploads()) > 0
}

func (u *uploadTracker) cancelAll() {
	u.host.Confirm(widget.Confirmation{
		Title:       i18n.T("desk.cancel_all_ask"),
		YesLabel:    i18n.T("desk.cancel_all"),
		NoLabel:     i18n.T("common.no"),
		Destructive: true,
	}, func() {
		for _, x := range u.unfinishedOrFailedUploads() {
			if x.Stage != desk.UploadFailed {
				u.cancel(x.ID)
			}
		}
	})
}

func (u *uploadTracker) retryAll() {
	for _, x := range u.uploads {
		if x.Stage == desk.UploadFailed && isRetryable(x.ErrorCode) {
			u.service.RetryUpload(x.ID)
		}
	}
	u.host.Refresh()
}

// isRetryable reports whether an upload that failed with the given error code may succeed on retry. A retry cannot help
// if the file's content caused the error.
func isRetryable(code string) bool { return !strings.HasPrefix(code, "pdf_") || code == "pdf_timeout" }

// maxUploadRows limits the uploads listed individually for an item. Failed ones are listed first.
const maxUploadRows = 20

// visibleUploads returns the uploads to list for an agenda item, and the number of uploads that are left out because
// the list is limited.
func (u *uploadTracker) visibleUploads(item meeting.ItemID) (out []desk.Upload, omitted int) {
	for _, x := range u.uploads {
		if x.Item == item {
			out = append(out, x)
		}
	}

	if len(out) <= maxUploadRows {
		return out, 0
	}

	slices.SortStableFunc(out, func(a, b desk.Upload) int { return uploadSortOrder(a) - uploadSortOrder(b) })
	return out[:maxUploadRows], len(out) - maxUploadRows
}

// uploadSortOrder orders uploads for display: 0 for errors and warnings, 1 for active and 2 for queued uploads.
func uploadSortOrder(upload desk.Upload) int {
	switch upload.Stage {
	case desk.UploadFailed, desk.UploadDone:
		return 0
	case desk.UploadSending, desk.UploadProcessing:
		return 1
	}
	return 2
}

// model returns the state of an item's uploads that affects the layout.
func (u *uploadTracker) model(item meeting.ItemID) []uploadModel {
	var out []uploadModel
	list, more := u.visibleUploads(item)
	for _, x := range list {
		out = append(out, uploadModel{ID: x.ID, Finished: isFinished(x), ErrorCode: x.ErrorCode})
	}

	if more > 0 {
		out = append(out, uploadModel{ID: i18n.FormatNumber(more)})
	}

	return out
}

// isFinished reports whether an upload has failed or completed. Its row stays until it is dismissed.
func isFinished(upload desk.Upload) bool {
	return upload.Stage == desk.UploadFailed || upload.Stage == desk.UploadDone
}

// buildProgressRows returns the progress rows of an item, with a dismiss button below each finished one.
func (u *uploadTracker) buildProgressRows(item meeting.ItemID) []fyne.CanvasObject {
	var out []fyne.CanvasObject
	list, more := u.visibleUploads(item)
	for _, x := range list {
		row, ok := u.rowsByID[x.ID]
		if !ok {
			row = widget.NewProgressRow(icons.FileText, x.Name)
			u.rowsByID[x.ID] = row
			u.updateRow(row, x)
		}

		out = append(out, row)
		if isFinished(x) {
			label := i18n.T("desk.dismiss_file")
			if x.Stage == desk.UploadDone {
				label = i18n.T("common.close") // the document itself is kept
			}
			out = append(out, widget.NewWrappingRow(8, widget.NewButton(label, widget.ButtonTinted, func() {
				u.cancel(x.ID)
			}).WithIcon(icons.X)))
		}
	}

	if more > 0 {
		note := i18n.T("desk.more_files", i18n.FormatNumber(more))
		out = append(out, widget.NewText(note, widget.StyleSecondary))
	}

	return out
}

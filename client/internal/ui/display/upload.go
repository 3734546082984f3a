package display

import (
	"strings"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/desk"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
)

// uploadProgressSteps is the number of steps in which upload progress is shown.
const uploadProgressSteps = 5

// RoundUploadProgress rounds upload progress to steps, so that the screen is not redrawn for every byte.
func RoundUploadProgress(u *desk.Upload) {
	u.SentBytes = (int64(completedUploadSteps(*u))*max(u.TotalBytes, 0) + uploadProgressSteps - 1) / uploadProgressSteps
}

func completedUploadSteps(u desk.Upload) int {
	if u.TotalBytes <= 0 {
		return 0
	}
	return int(min(u.SentBytes, u.TotalBytes) * uploadProgressSteps / u.TotalBytes)
}

// UploadBanner returns one banner with the warnings of a finished upload, or nothing if it has none.
func UploadBanner(u desk.Upload) []fyne.CanvasObject {
	if !u.HasWarnings() {
		return nil
	}
	return []fyne.CanvasObject{widget.NewBanner(widget.BannerNotice, UploadWarnings(u), "", nil)}
}

// UploadRow returns a row that shows the progress of an upload. Its buttons call the cancel or retry function with the
// upload's ID, and then update the shell.
func UploadRow(s *shell.Shell, u desk.Upload, cancel, retry func(uploadID string)) fyne.CanvasObject {
	row := widget.NewProgressRow(icons.FileText, u.Name)
	row.OnCancel = func() {
		cancel(u.ID)
		s.Update()
	}

	part := float32(completedUploadSteps(u)) / uploadProgressSteps
	switch u.Stage {
	case desk.UploadFailed:
		if !strings.HasPrefix(u.ErrorCode, "pdf_") { // retrying cannot fix an invalid file
			row.OnRetry = func() {
				retry(u.ID)
				s.Update()
			}
		}
		row.Set(widget.Failed, part, i18n.Refusal(u.ErrorCode))
	case desk.UploadDone:
		row.Set(widget.Warning, 1, UploadWarnings(u))
	case desk.UploadProcessing:
		row.Set(widget.Running, 1, i18n.T("desk.reading_file"))
	default:
		row.Set(widget.Running, part, i18n.T("submission.sending"))
	}

	if u.Stage != desk.UploadFailed && u.Stage != desk.UploadDone {
		return row
	}

	return widget.Column(4, row, widget.NewWrappingRow(
		8,
		widget.NewButton(i18n.T("common.close"), widget.ButtonTinted, row.OnCancel).WithIcon(icons.X),
	))
}

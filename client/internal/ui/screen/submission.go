package screen

import (
	"strings"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/mainthread"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/secretariat"
	"phonghop/shared/protocol"
)

// submissionRows returns the items for which the user submits documents, with upload progress rounded to steps.
func (s *Shell) submissionRows() []admin.SubmissionDueRow {
	all := s.actions.SubmissionsDue()
	for n := range all {
		for m := range all[n].Uploads {
			quantizeUpload(&all[n].Uploads[m])
		}
	}
	return all
}

// uploadProgressSteps is the number of steps in which upload progress is shown.
const uploadProgressSteps = 5

// quantizeUpload rounds upload progress to steps, so that the screen is not redrawn for every byte.
func quantizeUpload(u *admin.Upload) {
	u.Sent = (int64(completedUploadSteps(*u))*max(u.Bytes, 0) + uploadProgressSteps - 1) / uploadProgressSteps
}

func completedUploadSteps(u admin.Upload) int {
	if u.Bytes <= 0 {
		return 0
	}
	return int(min(u.Sent, u.Bytes) * uploadProgressSteps / u.Bytes)
}

// submissionPanels returns one panel, with an upload button, per requested submission.
func (s *Shell) submissionPanels(all []admin.SubmissionDueRow) []fyne.CanvasObject {
	if len(all) == 0 || s.options.Consoles.Pick == nil {
		return nil
	}
	out := []fyne.CanvasObject{widget.Inset(0, 6, widget.NewText(i18n.T("handin.title"), widget.StyleHeading))}
	for _, x := range all {
		out = append(out, s.submissionPanel(x))
	}
	return out
}

func (s *Shell) submissionPanel(x admin.SubmissionDueRow) fyne.CanvasObject {
	of := x.MeetingTitle
	if !x.Starts.IsZero() {
		of = joinWithDots(of, i18n.ShortDate(x.Starts.Local()))
	}
	objects := []fyne.CanvasObject{widget.NewText(x.Title, widget.StyleLead), widget.NewText(of, widget.StyleSecondary)}
	if x.Late {
		objects = append(objects, widget.Flow(8, widget.NewChip(i18n.T("handin.late", formatDueDate(x.Due)), widget.ChipNotice).WithIcon(icons.TriangleAlert)))
	} else if x.Awaited {
		objects = append(objects, widget.Row(10, 1, widget.NewIcon(icons.Clock, theme.Secondary, 22), widget.NewText(i18n.T("handin.due", formatDueDate(x.Due)), widget.StyleStrong)))
	}
	if x.Awaited && !x.Reminded.IsZero() {
		objects = append(objects, widget.NewText(i18n.T("handin.reminded"), widget.StyleBody))
	}
	for n, p := range x.Submissions {
		if p.State == string(secretariat.Returned) && n < len(x.Submissions)-1 {
			continue // a later submission has replaced the returned one
		}
		objects = append(objects, s.submittedFileRow(x, p))
	}
	for _, u := range x.Uploads {
		objects = append(objects, s.submissionUploadRow(u))
	}
	kind, word, edge := widget.Outlined, "handin.more", theme.Border
	if x.Awaited && len(x.Uploads) == 0 {
		kind, word, edge = widget.Filled, "handin.do", theme.Accent
	}
	give := widget.NewButton(i18n.T(word), kind, func() { s.submitFiles(x.SubmissionRequest) }).WithHeight(widget.HeightLarge).WithIcon(icons.Upload)
	objects = append(objects, widget.Flow(theme.Gap, give))
	return widget.NewPanel(widget.Column(theme.Gap, objects...)).Colored(theme.Surface, edge)
}

// formatDueDate formats a YYYY-MM-DD date in the current language. An invalid date is returned unchanged.
func formatDueDate(due string) string {
	day, err := time.Parse(time.DateOnly, due)
	if err != nil {
		return due
	}
	return i18n.Date(day)
}

// submittedFileRow shows a submitted file and its review state. A pending file can be withdrawn.
func (s *Shell) submittedFileRow(x admin.SubmissionDueRow, p protocol.Submission) fyne.CanvasObject {
	icon, color, said := icons.Clock, theme.Secondary, i18n.T("handin.waits")
	switch secretariat.SubmissionState(p.State) {
	case secretariat.Accepted:
		icon, color, said = icons.Check, theme.Yes, i18n.T("handin.accepted")
	case secretariat.Returned:
		icon, color, said = icons.Undo2, theme.No, i18n.T("handin.returned", p.Text)
	}
	actions := []fyne.CanvasObject{widget.NewIconButton(icons.BookOpen, i18n.T("handin.read"), func() { s.push(newSubmissionViewer(s, x.SubmissionRequest, p)) }).WithLabelBeside()}
	if p.State == string(secretariat.Submitted) {
		actions = append(actions, widget.NewIconButton(icons.X, i18n.T("handin.take_back"), func() {
			s.actions.WithdrawSubmission(x.Meeting, x.Item, p.ID, func(code string) { s.showRefusalAsync(code) })
		}).WithLabelBeside())
	}
	what := widget.Column(2, widget.NewText(p.Name, widget.StyleStrong), widget.NewText(said, widget.StyleBody))
	return widget.Column(2, widget.Row(10, 1, widget.NewIcon(icon, color, 24), what), widget.Flow(8, actions...))
}

// showRefusalAsync shows a refusal. It is safe to call from any goroutine.
func (s *Shell) showRefusalAsync(code string) {
	mainthread.Do(func() {
		if s.ctx.Err() == nil {
			s.showResult(code)
		}
	})
}

// submissionUploadRow shows the progress of a submission upload.
func (s *Shell) submissionUploadRow(u admin.Upload) fyne.CanvasObject {
	return s.uploadRow(u, func() { s.actions.CancelUpload(u.ID) })
}

func (s *Shell) uploadRow(u admin.Upload, cancel func()) fyne.CanvasObject {
	row := widget.NewProgressRow(icons.FileText, u.Name)
	row.OnCancel = func() { cancel(); s.Update() }
	part := float32(completedUploadSteps(u)) / uploadProgressSteps
	switch u.Stage {
	case admin.UploadFailed:
		if !strings.HasPrefix(u.Code, "pdf_") { // retrying cannot fix an invalid file
			row.OnRetry = func() { s.actions.RetryUpload(u.ID); s.Update() }
		}
		row.Set(widget.Failed, part, i18n.Refusal(u.Code))
	case admin.UploadDone:
		row.Set(widget.Done, 1, i18n.T("desk.lacks_letters"))
	case admin.UploadProcessing:
		row.Set(widget.Running, 1, i18n.T("desk.reading_file"))
	default:
		row.Set(widget.Running, part, i18n.T("handin.sending"))
	}
	if u.Stage != admin.UploadFailed && u.Stage != admin.UploadDone {
		return row
	}
	return widget.Column(4, row, widget.Flow(8, widget.NewButton(i18n.T("common.close"), widget.Outlined, row.OnCancel).WithIcon(icons.X)))
}

// submitFiles lets the user choose files and uploads them.
func (s *Shell) submitFiles(x protocol.SubmissionRequest) {
	s.options.Consoles.Pick(s.window, func(files []admin.File) {
		for _, f := range files {
			s.actions.SubmitDocument(x.Meeting, meeting.ItemID(x.Item), f)
		}
		s.Update()
	})
}

package homescreen

import (
	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/fileviewer"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/secretariat"
	"phonghop/shared/protocol"
)

// requestedSubmissions returns the agenda items for which the user has been asked to submit documents. The progress of
// each upload is rounded to fixed steps.
func (a *Area) requestedSubmissions() []admin.SubmissionDueRow {
	all := a.Admin.SubmissionsDue()
	for n := range all {
		for m := range all[n].Uploads {
			display.RoundUploadProgress(&all[n].Uploads[m])
		}
	}
	return all
}

// submissionPanels returns one panel for each request to submit documents. Each panel has an upload button.
func (a *Area) submissionPanels(submissions []admin.SubmissionDueRow) []fyne.CanvasObject {
	if len(submissions) == 0 || a.Shell.Options.PickFiles == nil {
		return nil
	}
	out := []fyne.CanvasObject{widget.WithPadding(0, 6, widget.NewText(i18n.T("submission.title"), widget.StyleHeading))}
	for _, x := range submissions {
		out = append(out, a.submissionPanel(x))
	}
	return out
}

func (a *Area) submissionPanel(request admin.SubmissionDueRow) fyne.CanvasObject {
	of := request.MeetingTitle
	if !request.Starts.IsZero() {
		of = display.JoinWithDots(of, datefmt.Date(request.Starts.Local()))
	}
	objects := []fyne.CanvasObject{widget.NewText(request.Title, widget.StyleCardTitle), widget.NewText(of, widget.StyleSecondary)}
	if request.Overdue {
		objects = append(objects, widget.NewWrappingRow(8, widget.NewChip(i18n.T("submission.late", display.FormatDueDate(request.Due)), widget.ChipNegative).WithIcon(icons.TriangleAlert)))
	} else if request.Awaited {
		objects = append(objects, widget.Row(10, 1, widget.NewIcon(icons.Clock, theme.SecondaryTextColor, 22), widget.NewText(i18n.T("submission.due", display.FormatDueDate(request.Due)), widget.StyleStrong)))
	}
	if request.Awaited && !request.Reminded.IsZero() {
		objects = append(objects, widget.NewText(i18n.T("submission.reminded"), widget.StyleBody))
	}
	for n, p := range request.Submissions {
		if p.State == string(secretariat.Returned) && n < len(request.Submissions)-1 {
			continue // a later submission has replaced the returned one
		}
		objects = append(objects, a.submittedFileRow(request, p))
	}
	for _, u := range request.Uploads {
		objects = append(objects, display.UploadRow(a.Shell, u, a.Admin.CancelUpload, a.Admin.RetryUpload))
	}
	kind, word, edge := widget.ButtonTinted, "submission.more", theme.BorderColor
	if request.Awaited && len(request.Uploads) == 0 {
		kind, word, edge = widget.ButtonFilled, "submission.do", theme.AccentColor
	}
	give := widget.NewButton(i18n.T(word), kind, func() { a.submitFiles(request.SubmissionRequest) }).WithHeight(widget.ButtonHeightLarge).WithIcon(icons.Upload)
	objects = append(objects, widget.NewWrappingRow(theme.Gap, give))
	return widget.NewPanel(widget.Column(theme.Gap, objects...)).WithColors(theme.CardBackground, edge)
}

// submittedFileRow shows a submitted file and its review state. A pending file can be withdrawn.
func (a *Area) submittedFileRow(request admin.SubmissionDueRow, p protocol.Submission) fyne.CanvasObject {
	icon, color, caption := icons.Clock, theme.SecondaryTextColor, i18n.T("submission.waits")
	switch secretariat.SubmissionState(p.State) {
	case secretariat.Accepted:
		icon, color, caption = icons.Check, theme.PositiveColor, i18n.T("submission.accepted")
	case secretariat.Returned:
		icon, color, caption = icons.Undo2, theme.NegativeColor, i18n.T("submission.returned", p.Text)
	}
	actions := []fyne.CanvasObject{widget.NewIconButton(icons.BookOpen, i18n.T("submission.read"), func() {
		fileviewer.Open(a.Shell, p.Name, func() (display.Document, error) {
			return a.LoadDocument(request.Meeting, meeting.ItemID(request.Item), p.Hash)
		})
	}).WithLabelBeside()}
	if p.State == string(secretariat.Submitted) {
		actions = append(actions, widget.NewIconButton(icons.X, i18n.T("submission.take_back"), func() {
			withdraw := meeting.WithdrawSubmission{Item: meeting.ItemID(request.Item), Submission: secretariat.SubmissionID(p.ID)}
			a.Shell.Host.Send(session.Command(request.Meeting, withdraw), a.Shell.ShowCommandResult)
		}).WithLabelBeside())
	}
	what := widget.Column(2, widget.NewText(p.Name, widget.StyleStrong), widget.NewText(caption, widget.StyleBody))
	return widget.Column(2, widget.Row(10, 1, widget.NewIcon(icon, color, 24), what), widget.NewWrappingRow(8, actions...))
}

// submitFiles lets the user choose files and uploads them.
func (a *Area) submitFiles(request protocol.SubmissionRequest) {
	a.Shell.Options.PickFiles(a.Shell.Window, func(files []admin.File) {
		for _, f := range files {
			a.Admin.SubmitDocument(request.Meeting, meeting.ItemID(request.Item), f)
		}
		a.Shell.Update()
	})
}

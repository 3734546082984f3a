package homescreen

import (
	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/desk"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/secretariat"
	"phonghop/shared/protocol"
)

// requestedSubmissions returns the agenda items for which the user has been asked to submit documents. The progress of
// each upload is rounded to fixed steps.
func (a *Area) requestedSubmissions() []desk.SubmissionDueRow {
	if a.Shell.Options.PickFiles == nil {
		return nil
	}

	all := a.Admin.SubmissionsDue()
	for n := range all {
		for m := range all[n].Uploads {
			display.RoundUploadProgress(&all[n].Uploads[m])
		}
	}

	return all
}

func (a *Area) submissionCards(requests []desk.SubmissionDueRow) (out []fyne.CanvasObject) {
	for _, r := range requests {
		data := widget.CardData{
			Badge:       widget.Badge{Icon: icons.Upload, ShowsCheckMark: !r.Awaited},
			Title:       r.Title,
			ShowChevron: true,
			Subtitle:    display.JoinWithDots(r.MeetingTitle, i18n.T("submission.due", display.FormatDueDate(r.Due))),
		}
		out = append(out, widget.NewCard(data, func() { a.openSubmission(r.Meeting, r.Item) }))
	}

	return out
}

func (a *Area) openSubmission(meetingID, item string) {
	a.Shell.Push(&submissionPage{Area: a, meetingID: meetingID, item: item, scroll: pane.NewScroll()})
}

// submissionPage shows one request to submit documents.
type submissionPage struct {
	shell.BaseView
	*Area
	meetingID, item string
	request         desk.SubmissionDueRow // zero once the request has ended
	status          agenda.Status
	scroll          *widget.Scroll
}

func (v *submissionPage) Title() string { return i18n.T("submission.title") }

func (v *submissionPage) Model() any {
	v.request = desk.SubmissionDueRow{}
	v.status = v.Agenda.Meetings().Status
	for _, r := range v.requestedSubmissions() {
		if r.Meeting == v.meetingID && r.Item == v.item {
			v.request = r
		}
	}
	return []any{v.request, v.status}
}

func (v *submissionPage) Draw() fyne.CanvasObject {
	h := widget.PageHeader{Title: v.Title()}
	if v.request.Meeting == "" {
		return v.Shell.ListPage(h, v.status, v.scroll, widget.EmptyState(icons.Check, i18n.T("inbox.none"), "", nil))
	}

	kind := widget.ButtonTinted
	labelKey := "submission.more"
	if v.request.Awaited && len(v.request.Uploads) == 0 {
		kind = widget.ButtonFilled
		labelKey = "submission.do"
	}

	submit := widget.NewButton(i18n.T(labelKey), kind, func() { v.submitFiles(v.request.SubmissionRequest) })
	h.Actions = append(h.Actions, submit.WithIcon(icons.Upload))
	return v.Shell.ListPage(h, v.status, v.scroll, v.submissionPanel(v.request))
}

func (a *Area) submissionPanel(request desk.SubmissionDueRow) fyne.CanvasObject {
	of := request.MeetingTitle
	if !request.Starts.IsZero() {
		of = display.JoinWithDots(of, datefmt.Date(request.Starts.Local()))
	}

	objects := []fyne.CanvasObject{widget.NewText(request.Title, widget.StyleCardTitle), widget.NewText(of, widget.StyleSecondary)}
	if request.Overdue {
		objects = append(objects, widget.NewWrappingRow(
			8,
			widget.NewChip(i18n.T("submission.late", display.FormatDueDate(request.Due)), widget.ChipNegative).
				WithIcon(icons.TriangleAlert),
		))
	} else if request.Awaited {
		objects = append(objects, widget.Row(
			10,
			1,
			widget.NewIcon(icons.Clock, theme.SecondaryTextColor, 22),
			widget.NewText(i18n.T("submission.due", display.FormatDueDate(request.Due)), widget.StyleBody),
		))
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

	return widget.NewPanel(widget.Column(theme.Gap, objects...))
}

// submittedFileRow shows a submitted file and its review state. A pending file can be withdrawn.
func (a *Area) submittedFileRow(request desk.SubmissionDueRow, p protocol.Submission) fyne.CanvasObject {
	icon := icons.Clock
	color := theme.SecondaryTextColor
	caption := i18n.T("submission.waits")
	switch secretariat.SubmissionState(p.State) {
	case secretariat.Accepted:
		icon = icons.Check
		color = theme.PositiveColor
		caption = i18n.T("submission.accepted")
	case secretariat.Returned:
		icon = icons.Undo2
		color = theme.NegativeColor
		caption = i18n.T("submission.returned", p.Text)
	}

	actions := []fyne.CanvasObject{widget.NewIconButton(icons.BookOpen, i18n.T("submission.read"), func() {
		a.OpenFile(p.Name, session.DocumentRef{Meeting: request.Meeting, Item: meeting.ItemID(request.Item), Hash: p.Hash})
	}).WithLabelBeside()}
	if p.State == string(secretariat.Submitted) {
		actions = append(actions, widget.NewIconButton(icons.X, i18n.T("submission.take_back"), func() {
			withdraw := meeting.WithdrawSubmission{Item: meeting.ItemID(request.Item), Submission: secretariat.SubmissionID(p.ID)}
			a.Shell.Host.Send(session.Command(request.Meeting, withdraw), a.Shell.ShowCommandResult)
		}).WithLabelBeside())
	}

	what := widget.Column(2, widget.NewText(p.Name, widget.StyleBody), widget.NewText(caption, widget.StyleSecondary))
	return widget.Column(2, widget.Row(10, 1, widget.NewIcon(icon, color, 24), what), widget.NewWrappingRow(8, actions...))
}

// submitFiles lets the user choose files and uploads them.
func (a *Area) submitFiles(request protocol.SubmissionRequest) {
	a.Shell.Options.PickFiles(true, func(files []desk.File) {
		for _, f := range files {
			a.Admin.SubmitDocument(request.Meeting, meeting.ItemID(request.Item), f)
		}
		a.Shell.Update()
	})
}

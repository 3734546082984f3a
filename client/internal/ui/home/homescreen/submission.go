package homescreen

import (
	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/desk"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/route"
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
func requestedSubmissions(env shell.Env) []desk.SubmissionDueRow {

	all := env.MeetingAdmin.SubmissionsDue()
	for n := range all {
		for m := range all[n].Uploads {
			display.RoundUploadProgress(&all[n].Uploads[m])
		}
	}

	return all
}

func submissionCards(env shell.Env, requests []desk.SubmissionDueRow) (out []fyne.CanvasObject) {
	for _, r := range requests {
		data := widget.CardData{
			Badge:       widget.Badge{Icon: icons.Upload, ShowsCheckMark: !r.Awaited},
			Title:       r.Title,
			ShowChevron: true,
			Subtitle:    display.JoinWithDots(r.MeetingTitle, i18n.T("submission.due", display.FormatDueDate(r.Due))),
		}
		out = append(out, widget.NewCard(data, func() { openSubmission(env, r.Meeting, r.Item) }))
	}

	return out
}

func openSubmission(env shell.Env, meetingID, item string) {
	env.Shell.Push(&submissionPage{searchable: searchable{env}, meetingID: meetingID, item: item, scroll: pane.NewScroll()})
}

// submissionPage shows one request to submit documents.
type submissionPage struct {
	pane.BaseView
	searchable
	meetingID, item string
	model           submissionModel
	scroll          *widget.Scroll
}

type submissionModel struct {
	request desk.SubmissionDueRow // zero once the request has ended
	status  agenda.Status
}

func (v *submissionPage) Title() string { return i18n.T("submission.title") }

func (v *submissionPage) Model() any {
	v.model = submissionModel{status: v.Agenda.Meetings().Status}
	for _, r := range requestedSubmissions(v.Env) {
		if r.Meeting == v.meetingID && r.Item == v.item {
			v.model.request = r
		}
	}
	return v.model
}

func (v *submissionPage) Draw() fyne.CanvasObject {
	h := widget.PageHeader{Title: v.Title()}
	if v.model.request.Meeting == "" {
		return v.Shell.ListPage(h, v.model.status, v.scroll, widget.EmptyState(icons.Check, i18n.T("inbox.none"), "", nil))
	}

	kind := widget.ButtonTinted
	labelKey := "submission.more"
	if v.model.request.Awaited && len(v.model.request.Uploads) == 0 {
		kind = widget.ButtonFilled
		labelKey = "submission.do"
	}

	submit := widget.NewButton(i18n.T(labelKey), kind, func() { submitFiles(v.Env, v.model.request.SubmissionRequest) })
	h.Actions = append(h.Actions, submit.WithIcon(icons.Upload))
	return v.Shell.ListPage(h, v.model.status, v.scroll, submissionPanel(v.Env, v.model.request))
}

func submissionPanel(env shell.Env, request desk.SubmissionDueRow) fyne.CanvasObject {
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

	for n, p := range request.Submissions {
		if p.State == string(secretariat.Returned) && n < len(request.Submissions)-1 {
			continue // a later submission has replaced the returned one
		}
		objects = append(objects, submittedFileRow(env, request, p))
	}

	for _, u := range request.Uploads {
		objects = append(objects, display.UploadRow(env.Shell, u, env.MeetingAdmin.CancelUpload, env.MeetingAdmin.RetryUpload))
	}

	return widget.NewPanel(widget.Column(theme.Gap, objects...))
}

// submittedFileRow shows a submitted file and its review state. A pending file can be withdrawn.
func submittedFileRow(env shell.Env, request desk.SubmissionDueRow, p protocol.Submission) fyne.CanvasObject {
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
		file := session.DocumentRef{Meeting: request.Meeting, Item: meeting.ItemID(request.Item), Hash: p.Hash}
		env.Shell.Go(route.File{Title: p.Name, Ref: file})
	}).WithLabelBeside()}
	if p.State == string(secretariat.Submitted) {
		actions = append(actions, widget.NewIconButton(icons.X, i18n.T("submission.take_back"), func() {
			withdraw := meeting.WithdrawSubmission{Item: meeting.ItemID(request.Item), Submission: secretariat.SubmissionID(p.ID)}
			env.Shell.Host.Send(session.Command(request.Meeting, withdraw), env.Shell.ShowCommandResult)
		}).WithLabelBeside())
	}

	what := widget.Column(2, widget.NewText(p.Name, widget.StyleBody), widget.NewText(caption, widget.StyleSecondary))
	return widget.Column(2, widget.Row(10, 1, widget.NewIcon(icon, color, 24), what), widget.NewWrappingRow(8, actions...))
}

// submitFiles lets the user choose files and uploads them.
func submitFiles(env shell.Env, request protocol.SubmissionRequest) {
	env.Shell.Files.Pick(true, func(files []desk.File) {
		for _, f := range files {
			env.MeetingAdmin.SubmitDocument(request.Meeting, meeting.ItemID(request.Item), f)
		}
		env.Shell.Update()
	})
}

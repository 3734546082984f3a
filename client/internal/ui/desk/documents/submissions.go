package documents

import (
	"slices"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/desk"
	"phonghop/client/internal/feature/desk/filematch"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/desk/deskui"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/form"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/obligation"
	"phonghop/shared/domain/roster"
	desks "phonghop/shared/domain/secretariat"
)

// submissionsOf returns the request to prepare documents for an agenda item, and the documents that were submitted for
// the item.
func (d *Section) submissionsOf(item meeting.ItemID) desk.ItemSubmissionsRow {
	at := slices.IndexFunc(d.meeting.View.Submissions, func(r desk.ItemSubmissionsRow) bool { return r.Item == item })
	if at < 0 {
		return desk.ItemSubmissionsRow{Item: item}
	}
	return d.meeting.View.Submissions[at]
}

// remindButton returns a button that sends a reminder to the person who was asked to prepare documents.
func (d *Section) remindButton(r desk.ItemSubmissionsRow) fyne.CanvasObject {
	return widget.NewWrappingRow(theme.Gap, widget.NewButton(i18n.T("approving.remind"), widget.ButtonTinted, func() {
		d.env.Shell.Remind(obligation.Documents, obligation.Subject{Meeting: d.meeting.ID, Item: r.Item})
	}).WithIcon(icons.Bell))
}

// buildDocumentPreparerLines shows who prepares an item's documents. If nobody was asked and a document is missing,
// it offers to ask somebody.
func (d *Section) buildDocumentPreparerLines(n ItemNotices) []fyne.CanvasObject {
	r := n.submissions
	if i, _ := d.meeting.FindItem(n.item); r.Submitter == "" && n.lacksDocuments {
		ask := widget.NewButton(i18n.T("approving.ask"), widget.ButtonTinted, func() { d.openDocumentRequestForm(i) })
		return []fyne.CanvasObject{ask.WithIcon(icons.UserCheck)}
	} else if r.Submitter == "" {
		return nil
	}

	icon := icons.UserCheck
	key := "approving.from"
	if r.Overdue {
		icon = icons.TriangleAlert
		key = "approving.late"
	}

	out := []fyne.CanvasObject{deskui.TextLineWithIcon(icon, i18n.T(key, r.SubmitterName, datefmt.Day(r.DueDate)))}
	if r.SubmissionExpected && d.meeting.View.CanEdit {
		out = append(out, d.remindButton(r))
	}

	return out
}

// submissionPanel shows a submission that awaits approval, with buttons to accept, preview or return it.
func (d *Section) submissionPanel(item meeting.ItemID, submission desk.SubmissionRow) fyne.CanvasObject {
	at := submission.At.Local()
	objects := []fyne.CanvasObject{
		widget.NewWrappingRow(8, widget.NewChip(i18n.T("approving.waits"), widget.ChipWaiting)),
		widget.NewText(submission.FileName, widget.StyleStrong),
		widget.NewText(
			i18n.JoinWithDots(
				submission.SubmitterName,
				datefmt.Time(at)+" "+datefmt.Date(at),
				i18n.T("desk.pages_size", i18n.FormatNumber(submission.Pages), i18n.FormatFileSize(submission.Bytes)),
			),
			widget.StyleSecondary,
		),
	}
	if submission.ReplacedDocumentTitle != "" {
		objects = append(objects, widget.NewText(i18n.T("approving.next", submission.ReplacedDocumentTitle), widget.StyleSecondary))
	}

	if d.meeting.View.CanEdit {
		objects = append(objects, widget.NewWrappingRow(theme.Gap,
			widget.NewButton(i18n.T("approving.accept"), widget.ButtonTinted, func() { d.acceptSubmission(item, submission) }).
				WithIcon(icons.Check),
			widget.NewButton(i18n.T("approving.look"), widget.ButtonTinted, func() {
				ref := session.DocumentRef{Meeting: d.meeting.ID, Item: item, Hash: submission.Hash}
				d.env.Shell.Go(route.File{Title: submission.FileName, Ref: ref})
			}).WithIcon(icons.BookOpen),
			widget.NewButton(i18n.T("approving.return"), widget.ButtonTinted, func() { d.openReturnSubmissionForm(item, submission.ID) }).
				WithIcon(icons.Undo2)))
	}

	return widget.NewPanel(widget.Column(8, objects...)).WithColors(theme.CardBackground, theme.AccentColor)
}

func (d *Section) acceptSubmission(item meeting.ItemID, submission desk.SubmissionRow) {
	kind := filematch.New(nil, d.env.RoomAdmin.People().SuggestionEntries(roster.ListOfDocumentKinds)).
		GuessDocumentKind(submission.FileName)
	d.meeting.ShowCommandResult(
		d.env.MeetingAdmin.AcceptSubmission(d.meeting.ID, item, submission.ID, filematch.TitleFromFileName(submission.FileName), kind),
	)
}

// openReturnSubmissionForm asks for a comment and returns the submission to its author.
func (d *Section) openReturnSubmissionForm(item meeting.ItemID, submission desks.SubmissionID) {
	f := form.New(d.host, "return", d.meeting.ID, string(item), string(submission))
	comment := f.AddInput(i18n.T("approving.word"), i18n.T("approving.word_hint"), "", true, desks.MaxReturnText)
	f.Save = func() error {
		err := d.meeting.Submit(meeting.ReturnSubmission{Item: item, Submission: submission, Text: comment.Value()})
		if err == nil {
			f.Close()
			d.meeting.ShowCommandResult(nil)
		}
		return err
	}

	f.Open(i18n.T("approving.return"), i18n.T("approving.return"), comment.Field)
}

// openDocumentRequestForm opens a form that asks who must prepare an agenda item's documents, and by when. By default,
// the person is the item's presenter and the date is the meeting's deadline for documents.
func (d *Section) openDocumentRequestForm(i agenda.ItemRow) {
	r := d.submissionsOf(i.ID)
	from := r.Submitter

	due := datefmt.Day(r.DueDate)
	if from == "" {
		from = i.ReporterID
		due = form.FormatDate(d.meeting.View.ProposedSubmissionDeadline)
	}

	f := form.New(d.host, "papers", d.meeting.ID, string(i.ID))
	until := f.AddInput(i18n.T("approving.due"), i18n.T("desk.date_hint"), due, true, 20)
	f.ConfigureAsDateInput(until)

	who := deskui.NewPersonDropDown(
		i18n.T("approving.who"),
		i18n.T("desk.nobody_chosen"),
		d.meeting.PresenterOrAudienceCandidates(false),
		from,
	)

	f.NonTextControlValues = func() any { return who.Selected() }
	f.Save = func() error {
		day, _ := form.ParseDate(until.Value(), time.Now())
		err := d.meeting.Submit(meeting.RequestSubmission{
			Item: i.ID,
			From: who.Selected(),
			Due:  day.AtMinuteOfDay(12 * 60).Format(time.DateOnly),
		})
		if err == nil {
			f.Close()
			d.meeting.ShowCommandResult(nil)
		}

		return err
	}

	f.Open(i18n.T("approving.ask"), i18n.T("common.done"), widget.NewText(display.ItemTitle(i), widget.StyleHeading),
		who.Field, until.Field, widget.NewText(i18n.T("approving.help"), widget.StyleSecondary))
}

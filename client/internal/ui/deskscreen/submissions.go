package deskscreen

import (
	"slices"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	desks "phonghop/shared/domain/secretariat"
)

// submissionsOf returns the document request and the submissions of an item.
func (d *desk) submissionsOf(item meeting.ItemID) admin.ItemSubmissionsRow {
	at := slices.IndexFunc(d.view.Submissions, func(r admin.ItemSubmissionsRow) bool { return r.Item == item })
	if at < 0 {
		return admin.ItemSubmissionsRow{Item: item}
	}
	return d.view.Submissions[at]
}

// urgentSubmissions returns the items whose documents are overdue or await approval.
func urgentSubmissions(v admin.EditorView) (out []admin.ItemSubmissionsRow) {
	if !v.CanEdit {
		return nil
	}
	for _, r := range v.Submissions {
		if r.Late || len(r.Waiting) > 0 {
			out = append(out, r)
		}
	}
	return out
}

// urgentCards returns the cards above the agenda that remind a late submitter or open a submission that awaits
// approval.
func (d *desk) urgentCards() []fyne.CanvasObject {
	var out []fyne.CanvasObject
	for _, r := range urgentSubmissions(d.view) {
		title := joinNonEmpty(". ", r.Number, r.Title)
		if n := len(r.Waiting); n > 0 {
			out = append(out, widget.NewCard(widget.CardData{Badge: widget.Badge{Icon: icons.FileText}, Title: title, Subtitle: i18n.N("approving.wait", n), Chevron: true},
				func() { d.selectItem(r.Item) }))
			continue
		}
		out = append(out, widget.NewPanel(widget.Column(8, widget.NewText(title, widget.StyleStrong), iconLine(icons.TriangleAlert, i18n.T("approving.late", r.Name, dueDayText(r.Due))),
			d.remindButton(r))).Colored(theme.Surface, theme.No))
	}
	return out
}

// remindButton returns a button that reminds the person asked for documents, with the time of the last reminder.
func (d *desk) remindButton(r admin.ItemSubmissionsRow) fyne.CanvasObject {
	objects := []fyne.CanvasObject{widget.NewButton(i18n.T("approving.remind"), widget.Outlined, func() { d.showResult(d.screen.actions.RemindSubmitter(d.id, r.Item)) }).WithIcon(icons.Bell)}
	if !r.Reminded.IsZero() {
		at := r.Reminded.Local()
		objects = append(objects, widget.NewText(i18n.T("answer.reminded_at", i18n.ShortDate(at), i18n.Clock(at)), widget.StyleSecondary))
	}
	return widget.Flow(theme.Gap, objects...)
}

func dueDayText(due string) string {
	day, err := time.Parse(time.DateOnly, due)
	if err != nil {
		return due
	}
	return i18n.ShortDate(day)
}

// assigneeLines shows who prepares an item's documents. It returns nil if nobody was asked.
func (d *desk) assigneeLines(item meeting.ItemID) []fyne.CanvasObject {
	r := d.submissionsOf(item)
	if r.From == "" {
		return nil
	}
	out := []fyne.CanvasObject{iconLine(icons.UserCheck, i18n.T("approving.from", r.Name, dueDayText(r.Due)))}
	if r.Awaited && d.view.CanEdit {
		out = append(out, d.remindButton(r))
	}
	return out
}

// submissionPanel shows a submission that awaits approval, with buttons to accept, preview or return it.
func (d *desk) submissionPanel(item meeting.ItemID, p admin.SubmissionRow) fyne.CanvasObject {
	at := p.At.Local()
	objects := []fyne.CanvasObject{widget.Flow(8, widget.NewChip(i18n.T("approving.waits"), widget.ChipNotice)), widget.NewText(p.File, widget.StyleStrong),
		widget.NewText(joinWithDot(p.Name, i18n.Clock(at)+" "+i18n.ShortDate(at), i18n.T("desk.pages_size", i18n.Number(p.Pages), i18n.Bytes(p.Bytes))), widget.StyleSecondary)}
	if p.ReplacesTitle != "" {
		objects = append(objects, widget.NewText(i18n.T("approving.next", p.ReplacesTitle), widget.StyleSecondary))
	}
	if d.view.CanEdit {
		objects = append(objects, widget.Flow(theme.Gap,
			widget.NewButton(i18n.T("approving.accept"), widget.Filled, func() { d.acceptSubmission(item, p) }).WithIcon(icons.Check),
			widget.NewButton(i18n.T("approving.look"), widget.Outlined, func() { d.previewSubmission(item, p) }).WithIcon(icons.BookOpen),
			widget.NewButton(i18n.T("approving.return"), widget.Outlined, func() { d.openReturnForm(item, p.ID) }).WithIcon(icons.Undo2)))
	}
	return widget.NewPanel(widget.Column(8, objects...)).Colored(theme.Surface, theme.Accent)
}

func (d *desk) acceptSubmission(item meeting.ItemID, p admin.SubmissionRow) {
	kind := newFileMatcher(nil, d.screen.listEntries(roster.ListDocuments)).guessKind(p.File)
	d.showResult(d.screen.actions.AcceptSubmission(d.id, item, p.ID, titleFromFileName(p.File), kind))
}

// openReturnForm asks for a comment and returns the submission to its author.
func (d *desk) openReturnForm(item meeting.ItemID, paper desks.SubmissionID) {
	f := newForm(d.screen, "return", d.id, string(item), string(paper))
	word := f.addInput(i18n.T("approving.word"), i18n.T("approving.word_hint"), "", true, desks.MaxReturnText)
	f.save = func() string {
		code := d.screen.actions.ReturnSubmission(d.id, item, paper, word.value())
		if code == "" {
			f.close()
			d.showResult("")
		}
		return code
	}
	f.open(i18n.T("approving.return"), i18n.T("approving.return"), word.field)
}

// openDocumentRequestForm asks who prepares an item's documents and by when. The defaults are the presenter and the
// meeting's document deadline.
func (d *desk) openDocumentRequestForm(i agenda.ItemRow) {
	r := d.submissionsOf(i.ID)
	from, due := r.From, dueDayText(r.Due)
	if from == "" {
		from, due = i.ReporterID, formatDay(d.view.Due)
	}
	f := newForm(d.screen, "papers", d.id, string(i.ID))
	until := f.addInput(i18n.T("approving.due"), i18n.T("desk.date_hint"), due, true, 20)
	d.screen.makeDateInput(until)
	card := widget.NewCard(widget.CardData{}, nil)
	paint := func() {
		name, sub := i18n.T("desk.nobody_chosen"), ""
		if p, ok := d.participant(from); ok {
			name, sub = p.Name, joinWithDot(p.Position, p.Unit)
		}
		card.Set(widget.CardData{Badge: widget.Badge{Icon: icons.User}, Title: name, Subtitle: sub, Chevron: true})
	}
	card.OnTapped = func() {
		p := newPersonPicker(d.candidates(false), []meeting.PersonID{from})
		p.onPick = func(id meeting.PersonID) {
			from = id
			paint()
			f.scheduleAutosave()
			d.screen.back()
		}
		none := widget.NewButton(i18n.T("desk.nobody_chosen"), widget.Outlined, func() { p.onPick("") })
		d.screen.stack.Push(p.page(i18n.T("approving.who"), d.screen.back, none, i18n.T("desk.nobody_yet")))
	}
	paint()
	f.extraState = func() any { return from }
	f.save = func() string {
		day, _ := parseDay(until.value(), d.screen.now())
		code := d.screen.actions.RequestSubmission(d.id, i.ID, from, day.at(12*60).Format(time.DateOnly))
		if code == "" {
			f.close()
			d.showResult("")
		}
		return code
	}
	f.open(i18n.T("approving.ask"), i18n.T("common.done"), widget.NewText(itemTitle(i), widget.StyleHeading),
		widget.Column(4, labelText(i18n.T("approving.who")), card), until.field, widget.NewText(i18n.T("approving.help"), widget.StyleSecondary))
}

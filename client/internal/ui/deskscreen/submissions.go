package deskscreen

import (
	"slices"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/agenda"
	"phonghop/client/internal/preparing"
	"phonghop/client/internal/ui/theme"
	"phonghop/client/internal/ui/widget"
	"phonghop/client/internal/ui/words"
	desks "phonghop/shared/desk"
	"phonghop/shared/meeting"
	"phonghop/shared/roster"
)

// submissionsOf returns the document request and the submissions of an item.
func (d *desk) submissionsOf(item meeting.ItemID) preparing.ItemSubmissionsRow {
	at := slices.IndexFunc(d.view.Submissions, func(r preparing.ItemSubmissionsRow) bool { return r.Item == item })
	if at < 0 {
		return preparing.ItemSubmissionsRow{Item: item}
	}
	return d.view.Submissions[at]
}

// urgentSubmissions returns the items whose documents are overdue or await approval.
func urgentSubmissions(v preparing.EditorView) (out []preparing.ItemSubmissionsRow) {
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
			out = append(out, widget.NewCard(widget.CardData{Badge: widget.Badge{Icon: icons.FileText}, Title: title, Subtitle: words.N("approving.wait", n), Chevron: true},
				func() { d.selectItem(r.Item) }))
			continue
		}
		out = append(out, widget.NewPanel(widget.Column(8, widget.NewText(title, widget.StyleStrong), iconLine(icons.TriangleAlert, words.T("approving.late", r.Name, dueDayText(r.Due))),
			d.remindButton(r))).Colored(theme.Surface, theme.No))
	}
	return out
}

// remindButton returns a button that reminds the person asked for documents, with the time of the last reminder.
func (d *desk) remindButton(r preparing.ItemSubmissionsRow) fyne.CanvasObject {
	objects := []fyne.CanvasObject{widget.NewButton(words.T("approving.remind"), widget.Outlined, func() { d.showResult(d.screen.actions.RemindSubmitter(d.id, r.Item)) }).WithIcon(icons.Bell)}
	if !r.Reminded.IsZero() {
		at := r.Reminded.Local()
		objects = append(objects, widget.NewText(words.T("answer.reminded_at", words.ShortDate(at), words.Clock(at)), widget.StyleSecondary))
	}
	return widget.Flow(theme.Gap, objects...)
}

func dueDayText(due string) string {
	day, err := time.Parse(time.DateOnly, due)
	if err != nil {
		return due
	}
	return words.ShortDate(day)
}

// assigneeLines shows who prepares an item's documents. It returns nil if nobody was asked.
func (d *desk) assigneeLines(item meeting.ItemID) []fyne.CanvasObject {
	r := d.submissionsOf(item)
	if r.From == "" {
		return nil
	}
	out := []fyne.CanvasObject{iconLine(icons.UserCheck, words.T("approving.from", r.Name, dueDayText(r.Due)))}
	if r.Awaited && d.view.CanEdit {
		out = append(out, d.remindButton(r))
	}
	return out
}

// submissionPanel shows a submission that awaits approval, with buttons to accept, preview or return it.
func (d *desk) submissionPanel(item meeting.ItemID, p preparing.SubmissionRow) fyne.CanvasObject {
	at := p.At.Local()
	objects := []fyne.CanvasObject{widget.Flow(8, widget.NewChip(words.T("approving.waits"), widget.ChipNotice)), widget.NewText(p.File, widget.StyleStrong),
		widget.NewText(joinWithDot(p.Name, words.Clock(at)+" "+words.ShortDate(at), words.T("desk.pages_size", words.Number(p.Pages), words.Bytes(p.Bytes))), widget.StyleSecondary)}
	if p.ReplacesTitle != "" {
		objects = append(objects, widget.NewText(words.T("approving.next", p.ReplacesTitle), widget.StyleSecondary))
	}
	if d.view.CanEdit {
		objects = append(objects, widget.Flow(theme.Gap,
			widget.NewButton(words.T("approving.accept"), widget.Filled, func() { d.acceptSubmission(item, p) }).WithIcon(icons.Check),
			widget.NewButton(words.T("approving.look"), widget.Outlined, func() { d.previewSubmission(item, p) }).WithIcon(icons.BookOpen),
			widget.NewButton(words.T("approving.return"), widget.Outlined, func() { d.openReturnForm(item, p.ID) }).WithIcon(icons.Undo2)))
	}
	return widget.NewPanel(widget.Column(8, objects...)).Colored(theme.Surface, theme.Accent)
}

func (d *desk) acceptSubmission(item meeting.ItemID, p preparing.SubmissionRow) {
	kind := newFileMatcher(nil, d.screen.listEntries(roster.ListDocuments)).guessKind(p.File)
	d.showResult(d.screen.actions.AcceptSubmission(d.id, item, p.ID, titleFromFileName(p.File), kind))
}

// openReturnForm asks for a comment and returns the submission to its author.
func (d *desk) openReturnForm(item meeting.ItemID, paper desks.SubmissionID) {
	f := newForm(d.screen, "return", d.id, string(item), string(paper))
	word := f.addInput(words.T("approving.word"), words.T("approving.word_hint"), "", true, desks.MaxReturnText)
	f.save = func() string {
		code := d.screen.actions.ReturnSubmission(d.id, item, paper, word.value())
		if code == "" {
			f.close()
			d.showResult("")
		}
		return code
	}
	f.open(words.T("approving.return"), words.T("approving.return"), word.field)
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
	until := f.addInput(words.T("approving.due"), words.T("desk.date_hint"), due, true, 20)
	d.screen.makeDateInput(until)
	card := widget.NewCard(widget.CardData{}, nil)
	paint := func() {
		name, sub := words.T("desk.nobody_chosen"), ""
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
		none := widget.NewButton(words.T("desk.nobody_chosen"), widget.Outlined, func() { p.onPick("") })
		d.screen.stack.Push(p.page(words.T("approving.who"), d.screen.back, none, words.T("desk.nobody_yet")))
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
	f.open(words.T("approving.ask"), words.T("common.done"), widget.NewText(itemTitle(i), widget.StyleHeading),
		widget.Column(4, labelText(words.T("approving.who")), card), until.field, widget.NewText(words.T("approving.help"), widget.StyleSecondary))
}

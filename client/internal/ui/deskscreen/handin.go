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

// papersOf is what an item's documents wait for.
func (d *desk) papersOf(item meeting.ItemID) preparing.ItemSubmissionsRow {
	at := slices.IndexFunc(d.view.Submissions, func(r preparing.ItemSubmissionsRow) bool { return r.Item == item })
	if at < 0 {
		return preparing.ItemSubmissionsRow{Item: item}
	}
	return d.view.Submissions[at]
}

// urgentPapers are the items that somebody is late with, and those of which documents wait for a word.
func urgentPapers(v preparing.EditorView) (out []preparing.ItemSubmissionsRow) {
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

// urgentCards stand above the agenda: one tap reminds who is late, or leads to what waits for a word.
func (d *desk) urgentCards() []fyne.CanvasObject {
	var out []fyne.CanvasObject
	for _, r := range urgentPapers(d.view) {
		title := joinedBy(". ", r.Number, r.Title)
		if n := len(r.Waiting); n > 0 {
			out = append(out, widget.NewCard(widget.CardData{Badge: widget.Badge{Icon: icons.FileText}, Title: title, Subtitle: words.N("approving.wait", n), Chevron: true},
				func() { d.choose(r.Item) }))
			continue
		}
		out = append(out, widget.NewPanel(widget.Column(8, widget.NewText(title, widget.StyleStrong), iconLine(icons.TriangleAlert, words.T("approving.late", r.Name, dueDayText(r.Due))),
			d.remindButton(r))).Colored(theme.Surface, theme.No))
	}
	return out
}

// remindButton asks again who was asked for documents, and says when that was done last.
func (d *desk) remindButton(r preparing.ItemSubmissionsRow) fyne.CanvasObject {
	objects := []fyne.CanvasObject{widget.NewButton(words.T("approving.remind"), widget.Outlined, func() { d.took(d.screen.actions.RemindSubmitter(d.id, r.Item)) }).WithIcon(icons.Bell)}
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

// askedFor says who prepares an item's documents; nothing where nobody was asked.
func (d *desk) askedFor(item meeting.ItemID) []fyne.CanvasObject {
	r := d.papersOf(item)
	if r.From == "" {
		return nil
	}
	out := []fyne.CanvasObject{iconLine(icons.UserCheck, words.T("approving.from", r.Name, dueDayText(r.Due)))}
	if r.Awaited && d.view.CanEdit {
		out = append(out, d.remindButton(r))
	}
	return out
}

// waitingPaper is a document that waits for a word: one tap makes it a document of the item.
func (d *desk) waitingPaper(item meeting.ItemID, p preparing.SubmissionRow) fyne.CanvasObject {
	at := p.At.Local()
	objects := []fyne.CanvasObject{widget.Flow(8, widget.NewChip(words.T("approving.waits"), widget.ChipNotice)), widget.NewText(p.File, widget.StyleStrong),
		widget.NewText(joined(p.Name, words.Clock(at)+" "+words.ShortDate(at), words.T("desk.pages_size", words.Number(p.Pages), words.Bytes(p.Bytes))), widget.StyleSecondary)}
	if p.ReplacesTitle != "" {
		objects = append(objects, widget.NewText(words.T("approving.next", p.ReplacesTitle), widget.StyleSecondary))
	}
	if d.view.CanEdit {
		objects = append(objects, widget.Flow(theme.Gap,
			widget.NewButton(words.T("approving.accept"), widget.Filled, func() { d.acceptPaper(item, p) }).WithIcon(icons.Check),
			widget.NewButton(words.T("approving.look"), widget.Outlined, func() { d.lookAt(item, p) }).WithIcon(icons.BookOpen),
			widget.NewButton(words.T("approving.return"), widget.Outlined, func() { d.returnPaper(item, p.ID) }).WithIcon(icons.Undo2)))
	}
	return widget.NewPanel(widget.Column(8, objects...)).Colored(theme.Surface, theme.Accent)
}

func (d *desk) acceptPaper(item meeting.ItemID, p preparing.SubmissionRow) {
	kind := newFinder(nil, d.screen.listed(roster.ListDocuments)).kind(p.File)
	d.took(d.screen.actions.AcceptSubmission(d.id, item, p.ID, titled(p.File), kind))
}

// returnPaper asks for the word with which a document goes back.
func (d *desk) returnPaper(item meeting.ItemID, paper desks.SubmissionID) {
	f := newForm(d.screen, "return", d.id, string(item), string(paper))
	word := f.line(words.T("approving.word"), words.T("approving.word_hint"), "", true, desks.MaxReturnText)
	f.save = func() string {
		code := d.screen.actions.ReturnSubmission(d.id, item, paper, word.value())
		if code == "" {
			f.away()
			d.took("")
		}
		return code
	}
	f.open(words.T("approving.return"), words.T("approving.return"), word.field)
}

// askPapers names who prepares an item's documents, and until when: the presenter, and the day on which documents are due, are proposed.
func (d *desk) askPapers(i agenda.ItemRow) {
	r := d.papersOf(i.ID)
	from, due := r.From, dueDayText(r.Due)
	if from == "" {
		from, due = i.ReporterID, dayText(d.view.Due)
	}
	f := newForm(d.screen, "papers", d.id, string(i.ID))
	until := f.line(words.T("approving.due"), words.T("desk.date_hint"), due, true, 20)
	d.screen.asDay(until)
	card := widget.NewCard(widget.CardData{}, nil)
	paint := func() {
		name, sub := words.T("desk.nobody_chosen"), ""
		if p, ok := d.participant(from); ok {
			name, sub = p.Name, joined(p.Position, p.Unit)
		}
		card.Set(widget.CardData{Badge: widget.Badge{Icon: icons.User}, Title: name, Subtitle: sub, Chevron: true})
	}
	card.OnTapped = func() {
		p := newPicker(d.candidates(false), []meeting.PersonID{from})
		p.onPick = func(id meeting.PersonID) {
			from = id
			paint()
			f.changed()
			d.screen.back()
		}
		none := widget.NewButton(words.T("desk.nobody_chosen"), widget.Outlined, func() { p.onPick("") })
		d.screen.stack.Push(p.page(words.T("approving.who"), d.screen.back, none, words.T("desk.nobody_yet")))
	}
	paint()
	f.rest = func() any { return from }
	f.save = func() string {
		day, _ := parseDay(until.value(), d.screen.now())
		code := d.screen.actions.RequestSubmission(d.id, i.ID, from, day.at(12*60).Format(time.DateOnly))
		if code == "" {
			f.away()
			d.took("")
		}
		return code
	}
	f.open(words.T("approving.ask"), words.T("common.done"), widget.NewText(titleOf(i), widget.StyleHeading),
		widget.Column(4, labelText(words.T("approving.who")), card), until.field, widget.NewText(words.T("approving.help"), widget.StyleSecondary))
}

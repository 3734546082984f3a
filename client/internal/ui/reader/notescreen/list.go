package notescreen

import (
	"cmp"
	"reflect"
	"slices"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/reader"
	"phonghop/client/internal/feature/reader/annotations"
	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/reader/passageview"
	"phonghop/client/internal/ui/reader/readerscreen"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/notesummary"
)

// pagesPerStep is how many pages are listed at first, and how many the "show more" button adds.
const pagesPerStep = 30

// list is the summary of one meeting.
type list struct {
	shell.Env
	meetingID string
	isPanel   bool // it closes when the user opens an entry
	pictures  *pictureLoader
	content   *pane.Component

	model         listModel
	totalPages    int
	pages         map[pageKey]*page // the listed ones
	points        map[meeting.ItemID]*passageview.Points
	isLoadingText bool
}

type listModel struct {
	summary        annotations.Summary
	points         map[meeting.ItemID][]passageview.PointModel
	tasks          map[meeting.ItemID][]givenTask
	maxPages       int
	revision       int // counts the changes of the listed pages' content
	isSavingPDF    bool
	exportProgress *annotations.DownloadProgress // see windowState
}

func newList(env shell.Env, meetingID string, pictures *pictureLoader) *list {
	return &list{
		Env:       env,
		meetingID: meetingID,
		pictures:  pictures,
		content:   pane.NewComponent(),
		points:    map[meeting.ItemID]*passageview.Points{},
		model:     listModel{maxPages: pagesPerStep},
	}
}

// load updates the list and returns its model. It drops what it holds of pages that have left the summary.
func (l *list) load() listModel {
	old := l.pages
	l.model.summary = l.Annotations.Summary(l.meetingID)

	l.pages = map[pageKey]*page{}
	l.totalPages = 0
	var listed []*page
	l.model.tasks = l.loadGivenTasks()
	l.model.points = map[meeting.ItemID][]passageview.PointModel{}
	for _, item := range l.model.summary.Items {
		l.points[item.ID] = cmp.Or(l.points[item.ID], &passageview.Points{})
		l.model.points[item.ID] = l.points[item.ID].Load(l.Env, l.meetingID, item.ID, item.Points)
		for _, d := range item.Documents {
			for _, noted := range d.Pages {
				l.totalPages++
				if l.totalPages > l.model.maxPages {
					continue
				}

				key := keyOf(item.ID, d, noted)
				p := old[key]
				if p == nil {
					p = &page{pageKey: key}
				}

				p.setNotes(noted)
				l.describeWarnings(p)
				l.pages[key] = p
				listed = append(listed, p)
			}
		}
	}

	l.loadText(listed)
	l.model.exportProgress = stateOf(l.Env).exportProgress
	return l.model
}

func (l *list) describeWarnings(p *page) {
	for _, e := range p.entries {
		layer := meeting.LayerID{Item: p.item, Document: p.at.Document}
		described := l.Annotations.Describe(l.meetingID, layer, p.notes.Hash, e.Warnings...)
		if !reflect.DeepEqual(described, e.warnings) {
			e.warnings = described
			l.model.revision++
		}
	}
}

func (l *list) draw() fyne.CanvasObject {
	l.content.RebuildIfChanged(l.model, l.build)
	return l.content.Object()
}

func (l *list) build() fyne.CanvasObject {
	var objects []fyne.CanvasObject
	listed := 0
	for _, item := range l.model.summary.Items {
		isEmpty := item.IsEmpty() && len(l.model.tasks[item.ID]) == 0
		if isEmpty || (listed >= l.model.maxPages && l.totalPages > l.model.maxPages) {
			continue
		}

		heading := widget.StyleCardTitle
		heading.MaxLines = 2

		objects = append(objects, widget.NewText(itemHeading(item), heading))
		objects = append(objects, l.buildOutcome(item)...)
		if len(item.Points) > 0 {
			objects = append(objects, l.pointsCard(item))
		}

		for _, d := range item.Documents {
			objects = append(objects, l.buildDocument(item.ID, d)...)
			listed += len(d.Pages)
		}
	}

	return l.withActions(objects)
}

// withActions puts the notes between their buttons. A panel has the button for the PDF in its header.
func (l *list) withActions(objects []fyne.CanvasObject) fyne.CanvasObject {
	var write *widget.Button
	above := widget.NewWrappingRow(8)

	below := widget.NewWrappingRow(8)
	if l.isPanel {
		above = below
	}

	if l.model.summary.OffersPoints && len(l.model.summary.Items) > 0 {
		write = widget.NewButton(i18n.T("summary.speaking_write"), widget.ButtonTinted, l.chooseItemToSpeakOn).WithIcon(icons.Pencil)
		above.Add(write)
	}

	if len(objects) == 0 {
		return emptyState(write)
	}

	if !l.isPanel {
		above.Objects = append(above.Objects, l.saveActions()...)
		objects = slices.Insert(objects, 0, fyne.CanvasObject(above))
	}

	if l.totalPages > l.model.maxPages {
		objects = append(objects, moreButton(l.Env, func() { l.model.maxPages += pagesPerStep }))
	}
	if b := l.exportAllButton(); b != nil && l.totalPages > 0 {
		below.Add(b)
	}

	return widget.Column(theme.Gap, append(objects, below)...)
}

func emptyState(action *widget.Button) fyne.CanvasObject {
	return widget.EmptyState(icons.Pencil, i18n.T("library.no_notes"), i18n.T("library.notes_help"), action)
}

func moreButton(env shell.Env, showMore func()) fyne.CanvasObject {
	return widget.NewWrappingRow(0, widget.NewButton(i18n.T("library.more_notes"), widget.ButtonTinted, func() {
		showMore()
		env.Shell.Update()
	}))
}

func itemHeading(item notesummary.Item) string {
	if item.ID == official.RouteItem {
		return i18n.T("summary.official")
	}
	return i18n.Join(". ", item.Number, item.Title)
}

func secondary(key string, args ...any) fyne.CanvasObject {
	return widget.NewText(i18n.T(key, args...), widget.StyleSecondary)
}

// buildDocument returns the title and the listed entries of a document.
func (l *list) buildDocument(item meeting.ItemID, d notesummary.Document) []fyne.CanvasObject {
	var rows []fyne.CanvasObject
	for _, noted := range d.Pages {
		if p := l.pages[keyOf(item, d, noted)]; p != nil {
			for _, e := range p.entries {
				rows = append(rows, widget.Divider(), l.buildEntry(d, p, e))
			}
		}
	}

	if len(rows) == 0 {
		return nil
	}

	style := widget.StyleSecondary
	style.MaxLines = 2

	name := cmp.Or(d.Title, i18n.T("summary.replaced"))
	title := widget.Column(2, widget.NewText(name, style))
	if d.IsConfidential {
		title.Add(secondary("summary.confidential"))
	}

	return []fyne.CanvasObject{title, widget.NewTightPanel(widget.Column(0, rows[1:]...))}
}

func (l *list) buildEntry(d notesummary.Document, p *page, e *entry) fyne.CanvasObject {
	var parts []fyne.CanvasObject
	addRemark := func(applies bool, key string, args ...any) {
		if applies {
			parts = append(parts, secondary(key, args...))
		}
	}

	switch {
	case e.Kind == notesummary.Bookmark:
		parts = append(parts, withIcon(icons.Bookmark, "summary.bookmarked"))
	case e.HasPicture():
		parts = append(parts, passageview.NewPicture(e.Entry, e.picture, l.pictures.schedule))
	case e.Quote != "":
		parts = append(parts, passageview.NewQuote(e.Quote, e.Colour, widget.StyleBody))
	case e.Kind == notesummary.Highlight:
		parts = append(parts, withIcon(icons.Highlighter, "summary.highlighted"))
	}

	addRemark(e.IsMachineRead, "reader.machine_read")
	if e.Note != "" {
		parts = append(parts, pane.Paragraphs(e.Note, widget.StyleBody))
	}

	addRemark(e.IsOnBlankPage, "summary.blank_page")
	addRemark(p.notes.IsOnOldVersion && !p.notes.IsGone, "summary.old_version", p.at.Version)
	addRemark(p.notes.IsWithheld, "summary.withheld")
	addRemark(p.notes.IsGone, "summary.gone", p.at.Version)
	for _, w := range e.warnings {
		parts = append(parts, display.MarkWarning(w))
	}
	addRemark(!p.failedAt.IsZero() && (e.HasPicture() || e.Kind == notesummary.Highlight), "summary.not_loaded")

	label := i18n.T("summary.page", p.at.Page)
	open := func() { l.openEntry(d, e) }
	if !e.HasPicture() {
		return passageview.NewRow(label, widget.Column(4, parts...), open)
	}

	r := &picturedRow{entry: e}
	r.Init(r, label, widget.Column(4, parts...), open)
	r.HasPicture = true
	return r
}

func (l *list) openEntry(d notesummary.Document, e *entry) {
	switch p := e.page; {
	case p.notes.IsWithheld:
		l.Shell.ShowToast(i18n.T("summary.withheld"))
	case d.IsReplaced:
		l.Shell.ShowToast(i18n.T("summary.replaced"))
	case d.IsFile:
		file := session.DocumentRef{Meeting: l.meetingID, Item: p.item, Hash: p.notes.Hash}
		readerscreen.OpenWith(l.Env, display.ReaderOptions{File: reader.File{DocumentRef: file, Title: d.Title}, FirstPage: p.at.Page})
	default:
		if l.isPanel {
			l.Shell.Pop()
		}
		l.Shell.Go(route.MarkedArea{Meeting: l.meetingID, At: agenda.Position{Item: p.item, Place: p.at}, Box: e.Box})
	}
}

func withIcon(icon icons.Name, key string) fyne.CanvasObject {
	return widget.Row(6, 1, widget.NewIcon(icon, theme.SecondaryTextColor, 18), widget.NewText(i18n.T(key), widget.StyleBody))
}

func keyOf(item meeting.ItemID, d notesummary.Document, p notesummary.Page) pageKey {
	return pageKey{item: item, at: p.PageRef, hidesContent: d.IsConfidential || d.IsReplaced || p.IsWithheld}
}

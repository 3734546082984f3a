package comparescreen

import (
	"cmp"
	"slices"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/feature/reader"
	"phonghop/client/internal/ui/kit/bar"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pageview"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/meeting"
)

// sideBySidePage shows two documents of a meeting with their annotations. Each has its own page, zoom and bars.
type sideBySidePage struct {
	shell.FullWindowView
	*Area
	meetingID string
	items     []agenda.ItemRow
	sides     [2]*documentSide
	choosing  *documentSide // the side whose document the user is choosing, or nil
	isLocked  bool          // the chair has forbidden reading ahead
	scroll    *widget.Scroll
}

// documentSide is one of the two documents.
type documentSide struct {
	*comparedVersion
	title    string
	position agenda.Position
}

func newSideBySidePage(a *Area, meetingID string, position agenda.Position) *sideBySidePage {
	p := &sideBySidePage{Area: a, meetingID: meetingID, scroll: pane.NewScroll()}
	for i := range p.sides {
		s := &documentSide{comparedVersion: newComparedVersion(a)}
		s.pageView.SetFitMode(pageview.FitWidth)
		s.pageView.OnPageTurn = func(page int) { p.turnTo(s, page) }
		p.sides[i] = s
	}
	p.sides[0].position, p.choosing = position, p.sides[1]
	return p
}

type sideModel struct {
	Title    string
	Position agenda.Position
	Document comparedVersionModel
}

type sideBySideModel struct {
	Sides                [2]sideModel
	Choices              []string
	IsLocked, IsPortrait bool
}

func (p *sideBySidePage) Model() any {
	p.items, p.isLocked = p.Agenda.Meeting(p.meetingID).Items, p.Reader.View(p.meetingID).LastAllowedPage > 0
	m := sideBySideModel{IsLocked: p.isLocked, IsPortrait: p.isPortrait()}
	for i, s := range p.sides {
		p.load(s)
		m.Sides[i] = sideModel{s.title, s.position, s.model()}
	}
	if p.choosing != nil {
		for _, item := range p.items {
			for _, d := range item.Documents {
				m.Choices = append(m.Choices, d.Title)
			}
		}
	}
	return m
}

func (p *sideBySidePage) isPortrait() bool {
	size := p.Shell.Window.Canvas().Size()
	return size.Height > size.Width
}

// load loads the document and the annotations of a side. A document that the user may no longer read is removed.
func (p *sideBySidePage) load(s *documentSide) {
	at := s.position
	title, versions := p.Reader.Versions(p.meetingID, at.Item, at.Place.Document)
	i := slices.IndexFunc(versions, func(v reader.VersionRow) bool { return v.Number == at.Place.Version })
	if at.IsZero() || i < 0 {
		s.title, s.version, s.doc = "", reader.VersionRow{}, nil
		return
	}
	s.title, s.version = title, versions[i]
	s.load(p.Area, p.meetingID, at.Item)
	s.inkView.Show(p.Ink.InkAt(p.meetingID, at))
}

func (p *sideBySidePage) turnTo(s *documentSide, page int) {
	s.position.Place.Page = min(max(page, 1), s.version.PageCount)
	p.Shell.Refresh()
}

func (p *sideBySidePage) choose(s *documentSide) {
	p.choosing = s
	p.Shell.Redraw()
}

func (p *sideBySidePage) Title() string { return i18n.T("compare.side_by_side") }

func (p *sideBySidePage) Close() {
	for _, s := range p.sides {
		s.inkView.Close()
		s.pageView.Close()
	}
}

// Back returns from the list of documents, if both documents have been chosen.
func (p *sideBySidePage) Back() bool {
	if p.choosing == nil || p.choosing.position.IsZero() {
		return false
	}
	p.choose(nil)
	return true
}

func (p *sideBySidePage) Draw() fyne.CanvasObject {
	var body fyne.CanvasObject
	switch {
	case p.isLocked:
		body = pane.FillScrollWithColumn(p.scroll, pane.ListWidth, widget.EmptyState(icons.Users, i18n.T("presenter.together"), "", nil))
	case p.choosing != nil:
		body = pane.FillScrollWithColumn(p.scroll, pane.ListWidth, p.documentCards()...)
	case p.isPortrait():
		body = container.NewGridWithRows(2, p.drawSide(p.sides[0]), p.drawSide(p.sides[1]))
	default:
		body = pane.EqualHalves(p.drawSide(p.sides[0]), p.drawSide(p.sides[1]))
	}
	return widget.NewTopMiddleBottomLayout(bar.NewHeader(bar.CompactHeight, i18n.T("common.back"), p.Shell.GoBack, bar.NewTitle(p.Title(), p.Title())), body, nil)
}

// documentCards lists the documents that the user may read.
func (p *sideBySidePage) documentCards() []fyne.CanvasObject {
	out := []fyne.CanvasObject{widget.NewText(i18n.T("compare.choose_document"), widget.StyleHeading)}
	for _, item := range p.items {
		for _, d := range item.Documents {
			data := widget.CardData{Badge: widget.Badge{Text: item.Number}, Title: d.Title, Subtitle: i18n.N("agenda.pages", d.PageCount), Compact: true}
			out = append(out, widget.NewCard(data, func() {
				page := min(max(p.Reader.LastReadPage(p.meetingID, d.Item, d.ID), 1), d.PageCount)
				p.choosing.position = agenda.Position{Item: d.Item, Place: meeting.PageRef{Document: d.ID, Version: d.Version, Page: page}}
				p.choosing.doc, p.choosing.err = nil, nil
				p.choose(nil)
			}))
		}
	}
	return out
}

// drawSide builds one document under a row with its title and page buttons. A tap on the title chooses another one.
func (p *sideBySidePage) drawSide(s *documentSide) fyne.CanvasObject {
	page := s.position.Place.Page
	title := bar.NewTitle(cmp.Or(s.title, i18n.T("compare.choose_document")), "").WithIcon(icons.ChevronDown)
	title.OnPress = func() { p.choose(s) }
	previous := widget.NewIconButton(icons.ChevronLeft, "", func() { p.turnTo(s, page-1) })
	next := widget.NewIconButton(icons.ChevronRight, "", func() { p.turnTo(s, page+1) })
	previous.SetEnabled(page > 1)
	next.SetEnabled(page < s.version.PageCount)
	head := widget.WithPadding(4, 0, widget.Row(0, 0, title, previous, widget.NewText(i18n.T("reader.page_short", page, s.version.PageCount), widget.StyleStrong), next))
	var body fyne.CanvasObject = s.pageView
	switch {
	case s.version.Hash == "":
		body = widget.EmptyState(icons.Lock, i18n.Refusal("not_found"), "", nil)
	case s.err != nil:
		retry := widget.NewButton(i18n.T("common.retry"), widget.ButtonTinted, func() { s.err = nil; p.Shell.Redraw() })
		body = widget.EmptyState(icons.CloudOff, i18n.T("reader.failed"), i18n.ErrorMessage(s.err), retry)
	case s.doc == nil:
		body = widget.EmptyState(icons.FileText, i18n.T("reader.loading"), "", nil)
	}
	s.showPage(page)
	return widget.NewTopMiddleBottomLayout(head, body, nil)
}

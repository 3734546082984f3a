package agendascreen

import (
	"slices"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/meeting"
)

const (
	subItemIndent = 20
	// maxListedDocuments limits the documents below the current item in a narrow window.
	maxListedDocuments = 3
)

// itemList is the scrolling list of agenda items. It is its own layout, because it can scroll to an item only once it
// has a size.
type itemList struct {
	pane.FillLayout
	scroll *widget.Scroll
	// rows holds the last card of each item, so that only changed items are rebuilt. An agenda may have 200 items.
	rows map[meeting.ItemID]listRow
	// The next layout puts the item anchor, unless it is "", at anchorY in the viewport.
	anchor      meeting.ItemID
	anchorY     float32
	isRevealing bool // the layout chooses anchorY
}

type listRow struct {
	model rowModel
	card  fyne.CanvasObject
}

// rowModel is what a row shows.
type rowModel struct {
	badge                 widget.Badge
	title, subtitle       string
	chipKey               string
	chipKind              widget.ChipKind
	isSelected, isSubItem bool
}

func newItemList() *itemList { return &itemList{scroll: pane.NewScroll()} }

func (l *itemList) forgetCards() {
	for id, row := range l.rows {
		l.rows[id] = listRow{card: row.card} // keepPosition still needs its position
	}
}

// reveal scrolls to an item at the next layout.
func (l *itemList) reveal(id meeting.ItemID) {
	l.anchor = id
	l.isRevealing = true
}

// keepPosition makes the first visible row stay where it is, whatever changes above it.
func (l *itemList) keepPosition(items []agenda.ItemRow) {
	if l.anchor != "" || l.scroll.Offset.Y == 0 {
		return
	}

	for _, i := range items {
		row, ok := l.rows[i.ID]
		if !ok {
			continue
		}
		if y := row.card.Position().Y - l.scroll.Offset.Y; y >= 0 && (l.anchor == "" || y < l.anchorY) {
			l.anchor = i.ID
			l.anchorY = y
		}
	}
}

// Layout implements fyne.Layout.
func (l *itemList) Layout(_ []fyne.CanvasObject, size fyne.Size) {
	if size.Width <= 0 || size.Height <= 0 {
		return
	}

	l.scroll.Resize(size)
	if row, ok := l.rows[l.anchor]; ok {
		if l.isRevealing && row.card.Position().Y < size.Height/3 {
			l.anchorY = row.card.Position().Y // near the start, so show the start too
		} else if l.isRevealing {
			l.anchorY = size.Height / 6
		}
		end := l.scroll.Content.MinSize().Height - size.Height
		l.scroll.ScrollToOffset(fyne.NewPos(0, max(min(row.card.Position().Y-l.anchorY, end), 0)))
	}

	l.anchor = ""
	l.isRevealing = false
}

func (v *Page) buildList() fyne.CanvasObject {
	m := v.view
	l := v.list
	l.keepPosition(m.Items)
	var objects []fyne.CanvasObject

	addLine := func(text string) {
		objects = append(objects, widget.WithPadding(12, 4, widget.NewText(text, widget.StyleSecondary)))
	}
	if v.Shell.IsCompact() {
		addLine(scheduleText(m))
	}

	rows := make(map[meeting.ItemID]listRow, len(m.Items))
	starts := plannedStarts(m)
	selected := v.SelectedItem().ID
	for n, i := range m.Items {
		row := l.rows[i.ID]
		model := newRowModel(i, starts[n], i.ID == selected)
		model.badge.IsCurrent = i.IsCurrent || (model.isSelected && m.CurrentItem == "")

		if model != row.model {
			row = listRow{model, model.build(func() { v.selectItem(i.ID) })}
		}

		rows[i.ID] = row
		objects = append(objects, row.card)
		if i.ID == v.openingItem && i.CanReadDocuments && !v.Shell.FitsWidth(minSplitWidth) {
			objects = append(objects, v.buildDocumentLinks(i)...)
		}
	}

	switch st := m.Status; {
	case len(m.Items) == 0:
		objects = append(objects, widget.EmptyState(icons.List, i18n.T("agenda.empty"), "", nil))
	case st.ConnState == session.ConnConnecting:
		addLine(i18n.T("state.connecting"))
	case st.ConnState == session.ConnLive && st.CachedDocuments < st.TotalDocuments:
		addLine(i18n.T("state.loading_of", st.CachedDocuments+1, st.TotalDocuments))
	}

	l.rows = rows
	pane.SetScrollContent(l.scroll, widget.WithPadding(10, 10, widget.Column(0, objects...)))
	return container.New(l, l.scroll)
}

func (v *Page) buildDocumentLinks(i agenda.ItemRow) (out []fyne.CanvasObject) {
	for _, d := range i.Documents[:min(len(i.Documents), maxListedDocuments)] {
		data := widget.CardData{
			Badge:       widget.Badge{Icon: icons.FileText},
			Title:       d.Title,
			Compact:     true,
			ClampsTitle: true,
		}
		open := func() { v.Shell.Go(route.Document{Meeting: v.MeetingID, Row: d}) }
		out = append(out, widget.Indent(subItemIndent, widget.NewCard(data, open)))
	}

	return out
}

func newRowModel(i agenda.ItemRow, start time.Time, isSelected bool) rowModel {
	m := rowModel{
		title:      display.ItemTitle(i),
		subtitle:   itemSummary(i),
		isSelected: isSelected,
		isSubItem:  i.Parent != "",
		badge:      widget.Badge{Text: i.Number, ShowsCheckMark: i.State == meeting.Done},
	}
	if !start.IsZero() {
		m.subtitle = display.JoinWithDots(datefmt.Time(start.Local()), m.subtitle)
	}

	switch {
	case slices.ContainsFunc(i.Votes, func(v agenda.ItemVote) bool { return v.NeedsOpinion }):
		m.chipKey = "vote.ahead.waits"
		m.chipKind = widget.ChipWaiting
	case i.NotYetSeenByUser:
		m.chipKey = "reading_list.new"
		m.chipKind = widget.ChipAccent
	case slices.ContainsFunc(i.Documents, agenda.DocumentRow.HasUnreadVersion):
		m.chipKey = "reading_list.version"
		m.chipKind = widget.ChipAccent
	}

	return m
}

func (m rowModel) build(onTap func()) fyne.CanvasObject {
	data := widget.CardData{
		Badge:       m.badge,
		Title:       m.title,
		Subtitle:    m.subtitle,
		Selected:    m.isSelected,
		Compact:     true,
		ClampsTitle: true,
	}
	if m.chipKey != "" {
		data.Chips = []*widget.Chip{widget.NewChip(i18n.T(m.chipKey), m.chipKind)}
	}
	if m.isSubItem {
		return widget.Indent(subItemIndent, widget.NewCard(data, onTap))
	}

	return widget.NewCard(data, onTap)
}

// itemSummary returns the most important fact about an item. It is never empty, so that a row keeps its height when the
// item starts or ends.
func itemSummary(i agenda.ItemRow) string {
	switch {
	case i.State != meeting.Waiting && i.State != meeting.Done: // any other state matters more than the details
	case i.Restricted && i.Title != "":
		return i18n.T("state.restricted")
	case i.State == meeting.Waiting &&
		(i.Kind == meeting.ItemVote || slices.ContainsFunc(i.Votes, func(v agenda.ItemVote) bool { return v.IsUndecided })):
		return i18n.T("vote.title")
	case i.PlannedTime > 0:
		return i18n.T("agenda.minutes", int(i.PlannedTime/time.Minute))
	}

	return i18n.T(i.StateTranslationKey)
}

// plannedStarts returns the planned start of each item. It is zero for an item that will not be taken, and for all that
// follow an item of unknown length.
func plannedStarts(m agenda.MeetingView) []time.Time {
	out := make([]time.Time, len(m.Items))
	next := m.Starts
	if next.IsZero() || m.HasSeveralSittings {
		return out
	}

	for n, i := range m.Items {
		if i.State == meeting.Postponed || i.State == meeting.Withdrawn {
			continue
		}
		out[n], next = next, next.Add(i.PlannedTime)
		if i.PlannedTime == 0 && i.SubItemCount == 0 {
			break
		}
	}

	return out
}

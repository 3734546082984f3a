// Package section has the frame that the sections of the administration share. A [View] is a body with the actions for its
// header. [NewTable] and [NewColumn] create the two usual bodies. Use the package only on the main goroutine.
package section

import (
	"fmt"
	"slices"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/table"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/workday"
	"phonghop/shared/protocol"
)

// View is a section, or a tab of one. Only Tab is required.
type View struct {
	pane.Tab
	// Register is the table of a view from NewTable.
	Register *table.Register
	// Actions returns what the header offers now. The header keeps the functions until a label changes, so they must read
	// the models when they run.
	Actions func() Actions
	// Undo and Redo handle the shortcuts.
	Undo, Redo func()

	// model and buildInline are the body for Join. withNotices repeats the call of WithNotices on the joined view.
	model       func() any
	buildInline func() fyne.CanvasObject
	withNotices func(*View) *View
}

// Actions are the actions of a View. A button without a label is left out, and one without Run is disabled.
type Actions struct {
	Next    widget.MenuItem // the filled button
	Buttons []widget.MenuItem
	Menu    []widget.MenuItem
}

// Action returns an action whose label is the translation of key.
func Action(key string, icon icons.Name, run func()) widget.MenuItem {
	return widget.MenuItem{Icon: icon, Label: i18n.T(key), Run: run}
}

// headerModel is a header without its functions, which cannot be compared.
type headerModel struct {
	view    string // the address of the View whose functions the buttons call
	header  widget.PageHeader
	hasBack bool
	actions []actionModel
}

type actionModel struct {
	label     string
	isEnabled bool
}

func actionModels(items []widget.MenuItem) (out []actionModel) {
	for _, item := range items {
		out = append(out, actionModel{label: item.Label, isEnabled: item.Run != nil})
	}
	return out
}

// RefreshHeader builds h, with the view's actions, into target if it has changed. It reports whether it did.
func (v *View) RefreshHeader(target *pane.Component, h widget.PageHeader) bool {
	var a Actions
	if v.Actions != nil {
		a = v.Actions()
	}

	if h.IsCompact && a.Next.Label != "" { // a phone has room for one button
		a.Menu = slices.Concat(a.Buttons, a.Menu)
		a.Buttons = nil
	}

	buttons := append(slices.Clip(a.Buttons), a.Next)
	model := headerModel{
		view:    fmt.Sprintf("%p", v),
		header:  h,
		hasBack: h.OnBack != nil,
		actions: actionModels(slices.Concat(buttons, a.Menu)),
	}
	model.header.OnBack = nil
	model.header.OnTab = nil

	return target.RebuildIfChanged(model, func() fyne.CanvasObject {
		for i, item := range buttons {
			b := widget.NewButton(item.Label, widget.ButtonTinted, v.afterCommit(item.Run)).WithIcon(item.Icon)
			b.SetEnabled(item.Run != nil)
			if i == len(buttons)-1 {
				b.SetKind(widget.ButtonFilled)
			}
			if item.Label != "" {
				h.Actions = append(h.Actions, b)
			}
		}

		h.Menu = a.Menu
		return h.Build(nil)
	})
}

// Commit saves a cell that is being edited. It returns false if the typed text is invalid.
func (v *View) Commit() bool { return v.Register == nil || v.Register.Table.CommitEdit() }

func (v *View) afterCommit(run func()) func() {
	return func() {
		if v.Commit() {
			run()
		}
	}
}

// Push opens the view as a page of its own, for a screen outside the administration.
func (v *View) Push(h *pane.Host, title string) {
	header := pane.NewComponent()
	page := widget.NewTopMiddleBottomLayout(header.Object(), v.Object(), nil)
	load := func() (any, bool) {
		v.Refresh()
		isCompact := h.Stack.Object().Size().Width < theme.Scaled(pane.ListWidth)
		if v.RefreshHeader(header, widget.PageHeader{Title: title, OnBack: h.Back, IsCompact: isCompact}) {
			page.Refresh()
		}
		return nil, true
	}

	h.Push(&pane.Page{Object: page, Load: load, OnUndo: v.Undo, OnRedo: v.Redo})
}

// body is a pane.Tab with a component that is rebuilt from a model.
type body struct {
	object fyne.CanvasObject
	part   *pane.Component
	model  func() any
	build  func() fyne.CanvasObject
}

func (b body) Object() fyne.CanvasObject { return b.object }

func (b body) Refresh() {
	if b.part.RebuildIfChanged(b.model(), b.build) {
		b.object.Refresh()
	}
}

// WithNotices shows banners over the view, and asks for them again whenever model changes; see widget.WithNotices.
func (v *View) WithNotices(model func() any, banners func() []fyne.CanvasObject) *View {
	v.withNotices = func(joined *View) *View { return joined.WithNotices(model, banners) }
	inner := v.Tab
	refreshThenModel := func() any {
		inner.Refresh()
		return model()
	}
	v.Tab = pane.NewTab(refreshThenModel, func() fyne.CanvasObject {
		return widget.WithNotices(inner.Object(), pane.BannerStack(banners()))
	})

	return v
}

// Footer returns objects as a bar for the bottom edge, or nil if there are none.
func Footer(objects ...fyne.CanvasObject) fyne.CanvasObject {
	if len(objects) == 0 {
		return nil
	}
	content := widget.WithPadding(16, 8, widget.Column(8, objects...))
	return widget.NewBar(widget.Column(0, widget.Divider(), content))
}

// NewColumn returns a view with a scrolling column, which is built again whenever model changes.
func NewColumn(model func() any, build func() []fyne.CanvasObject) *View {
	part := pane.NewComponent()
	padded := widget.WithPadding(16, 16, part.Object())
	// The single column takes the width of the window, even if a row would like to be wider.
	scroll := widget.NewScroll(pane.EqualColumnsOrStack(0, 0, padded))
	part.ParentScroll = func() *widget.Scroll { return scroll }
	column := func() fyne.CanvasObject { return widget.Column(theme.Gap, build()...) }
	return &View{Tab: body{object: scroll, part: part, model: model, build: column}, model: model, buildInline: column}
}

// Listing is the content of a table.
type Listing struct {
	Columns []table.Column
	Rows    []table.Row
	// Empty replaces a table without rows. It may be nil.
	Empty fyne.CanvasObject
	// Notes stand below the table, such as the state of a request.
	Notes []fyne.CanvasObject
}

// Inline returns a short listing for a scrolling column, without a search field. open is as for NewTable.
func (l Listing) Inline(open func(id string)) fyne.CanvasObject {
	column := widget.Column(8)
	if len(l.Rows) > 0 {
		t := table.New(l.Columns...)
		t.OnActivated = open
		t.SetRows(l.Rows)
		column.Add(widget.NewTightPanel(t))
	} else if l.Empty != nil {
		column.Add(l.Empty)
	}

	column.Objects = append(column.Objects, l.Notes...)
	return column
}

// NewTable returns a view with a table.Register, which is filled again whenever model changes. open gets the ID of a
// pressed row, and may be nil.
func NewTable(model func() any, list func() Listing, open func(id string)) *View {
	register := table.NewRegister()
	notes := pane.NewComponent()
	register.Table.OnActivated = open
	object := widget.NewTopMiddleBottomLayout(nil, register.Object(), notes.Object())
	inline := func() fyne.CanvasObject { return list().Inline(open) }

	return &View{Register: register, model: model, buildInline: inline, Tab: body{
		object: object,
		part:   notes,
		model:  model,
		build: func() fyne.CanvasObject {
			l := list()
			register.Empty = nil
			if l.Empty != nil {
				register.Empty = func() fyne.CanvasObject { return l.Empty }
			}
			register.Set(l.Columns, l.Rows)
			return Footer(l.Notes...)
		},
	}}
}

// NewRemoteTable is NewTable for a value from the server. It shows the state of the requests, and Listing.Empty only once
// the value has loaded.
func NewRemoteTable[T any](r *pane.Remote[T], list func() Listing, open func(id string)) *View {
	return NewTable(func() any { return r.Revision }, func() Listing {
		l := list()
		l.Notes = append(l.Notes, r.Notices()...)
		if !r.IsLoaded {
			l.Empty = nil
		}
		return l
	}, open)
}

// Column returns a column whose title is the translation of key; see table.Column.
func Column(key string, width, stretch float32) table.Column {
	return table.Column{Title: i18n.T(key), Width: width, Stretch: stretch}
}

// Filter is Column for a column that a register offers as a filter.
func Filter(key string, width, stretch float32) table.Column {
	return table.Column{Title: i18n.T(key), Width: width, Stretch: stretch, IsFilter: true}
}

// Whole is Column for people's names and for messages, which are never cut.
func Whole(key string, width, stretch float32) table.Column {
	return table.Column{Title: i18n.T(key), Width: width, Stretch: stretch, Wraps: true}
}

// FormatTime formats a time and its date in the room's time zone. It returns "" for the zero time.
func FormatTime(t time.Time) string {
	if t.IsZero() {
		return ""
	}
	return datefmt.TimeAndDate(t.In(workday.VietnamTimeZone))
}

// TimeCell returns a cell with FormatTime that sorts by time.
func TimeCell(t time.Time) table.Cell {
	return table.Cell{Text: FormatTime(t), SortKey: table.TimeKey(t)}
}

// Heading returns the heading of a group.
func Heading(text string) fyne.CanvasObject { return widget.NewText(text, widget.StyleStrong) }

// Note returns an explanation.
func Note(text string) fyne.CanvasObject { return widget.NewText(text, widget.StyleSecondary) }

// Row returns objects at their natural widths, in as many lines as they need.
func Row(objects ...fyne.CanvasObject) fyne.CanvasObject {
	return widget.NewWrappingRow(theme.Gap, objects...)
}

// Button returns a tinted button whose label is the translation of key.
func Button(key string, icon icons.Name, onTapped func()) *widget.Button {
	return widget.NewButton(i18n.T(key), widget.ButtonTinted, onTapped).WithIcon(icon)
}

// Facts returns each value under its label. pairs holds translation keys and values in turn; empty values are left out.
func Facts(pairs ...string) fyne.CanvasObject {
	column := widget.Column(theme.Gap)
	for pair := range slices.Chunk(pairs, 2) {
		if pair[1] != "" {
			label := Note(i18n.T(pair[0]))
			column.Objects = append(column.Objects, widget.Column(0, label, widget.NewText(pair[1], widget.StyleBody)))
		}
	}
	return column
}

// Print fetches a PDF and prints it, or saves it on a device that cannot print. done is as for pane.Host.Download.
func Print(h *pane.Host, request protocol.Request[protocol.File], done func(error)) {
	printer := *h
	if h.Print != nil {
		printer.Save = h.Print
	}
	printer.Download(request, "", done)
}

package desktest

import (
	"slices"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/feature/official/officialdocs"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/widget"
)

// MeetingPage stands in for the meeting's page around a desk: it shows the tabs, the next step and the menu.
type MeetingPage struct {
	Desk interface {
		Refresh()
		Tabs() (agenda, people, invitation pane.Tab)
		NextStep() pane.Step
		Menu() []widget.MenuItem
	}
	Stack *pane.Stack

	shown  pane.Tab
	header *pane.Component
}

// NewMeetingPage creates the page. Set Desk before calling Refresh.
func NewMeetingPage() *MeetingPage {
	return &MeetingPage{Stack: pane.NewStack(widget.Column(0)), header: pane.NewComponent()}
}

// Show brings a tab to the front.
func (p *MeetingPage) Show(tab pane.Tab) {
	p.shown = tab
	p.Stack.SetBase(func() fyne.CanvasObject { return widget.NewTopMiddleBottomLayout(p.header.Object(), tab.Object(), nil) })
	p.Refresh()
}

// Refresh updates the desk and the page.
func (p *MeetingPage) Refresh() {
	agenda, people, invitation := p.Desk.Tabs()
	if p.shown == nil {
		p.Show(agenda)
		return
	}

	p.Desk.Refresh()
	p.shown.Refresh()
	tabs := []pane.Tab{agenda, people, invitation}
	step := p.Desk.NextStep()
	menu := p.Desk.Menu()

	h := widget.PageHeader{
		Subtitle:    step.Missing,
		Menu:        menu,
		SelectedTab: slices.Index(tabs, p.shown),
		OnTab:       func(i int) { p.Show(tabs[i]) },
		Tabs:        []string{i18n.T("agenda.title"), i18n.T("agenda.people"), i18n.T("desk.tab_invitation")},
		IsCompact:   true,
	}
	if step.Run != nil {
		h.Actions = []fyne.CanvasObject{widget.NewButton(step.Label, widget.ButtonFilled, func() { p.Desk.NextStep().Run() })}
	}

	if p.header.RebuildIfChanged([]any{step.Label, step.Missing, len(menu), h.SelectedTab}, func() fyne.CanvasObject {
		return h.Build(nil)
	}) {
		p.Stack.Base().Refresh()
	}

	p.Stack.Refresh()
}

// ShowTab presses the tab whose label is the translation of key.
func (d Driver) ShowTab(key string) {
	d.T.Helper()
	for _, tab := range FindAll[*widget.Tab](d.Canvas) {
		if tab.Label() == i18n.T(key) {
			test.Tap(tab)
			return
		}
	}
	d.T.Fatalf("no tab %q", key)
}

// PressMenuItem opens the menu of the icon button whose name is the translation of buttonKey, and presses an entry.
func (d Driver) PressMenuItem(buttonKey, label string) {
	d.T.Helper()
	d.TapIconButton(i18n.T(buttonKey))
	d.TapCard(label)
}

// PressRowMenuItem runs an entry of the context menu of the table row that contains rowText.
func (d Driver) PressRowMenuItem(rowText, label string) {
	d.T.Helper()
	t, id := d.FindRow(rowText)
	for _, item := range t.Menu([]string{id}) {
		if item.Label == label {
			item.Run()
			return
		}
	}

	d.T.Fatalf("the menu of %q lacks %q", rowText, label)
}

// Rows returns OfficialRows.
func (r *Fake) Rows(string) []officialdocs.Row { return r.OfficialRows }

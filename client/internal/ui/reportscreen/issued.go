package reportscreen

import (
	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/feature/officialdocs"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
)

// issuedPageSize is how many documents are listed at first, and how many the "show more" button adds.
const issuedPageSize = 50

// OpenIssued shows the issued documents that the user may read, and the register of numbers to those who prepare meetings.
func (a *Area) OpenIssued() {
	v := &issuedPage{Area: a, maxListed: issuedPageSize, scroll: pane.NewScroll()}
	if a.Agenda.Meetings().CanCreate {
		v.register, v.showsRegister = a.newNumberRegister(), true
	}
	a.Shell.Push(v)
}

type issuedPage struct {
	shell.BaseView
	*Area
	entries       []officialdocs.InboxEntry
	status        agenda.Status
	maxListed     int
	scroll        *widget.Scroll
	register      *numberRegister // nil if the user may not see it
	showsRegister bool
}

func (v *issuedPage) Title() string { return i18n.T("place.documents") }

// StartSearch implements shell.SearchShortcutHandler.
func (v *issuedPage) StartSearch() {
	if v.showsRegister {
		v.register.table.StartSearch()
		return
	}
	v.Shell.OpenPlace(shell.PlaceSearch)
}

func (v *issuedPage) Model() any {
	if v.status = v.Agenda.Meetings().Status; v.showsRegister {
		v.register.refresh()
		return []any{v.status}
	}
	v.entries = v.Official.Issued()
	return []any{v.entries, v.status}
}

func (v *issuedPage) Draw() fyne.CanvasObject {
	h := widget.PageHeader{Title: v.Title()}
	if v.register != nil {
		h.Tabs, h.OnTab = []string{i18n.T("register.title"), i18n.T("register.readable")}, func(i int) {
			v.showsRegister = i == 0
			v.Shell.Refresh()
		}
		if v.showsRegister {
			return v.Shell.TablePage(h, v.status, v.register.table)
		}
		h.SelectedTab = 1
	}
	if len(v.entries) == 0 {
		return v.Shell.ListPage(h, v.status, v.scroll, widget.EmptyState(icons.FileText, i18n.T("issuing.none"), i18n.T("issuing.none_help"), nil))
	}
	h.Actions = append(h.Actions, widget.NewButton(i18n.T("common.search"), widget.ButtonTinted, v.StartSearch).WithIcon(icons.Search))
	var rows []fyne.CanvasObject
	for _, e := range v.entries[:min(len(v.entries), v.maxListed)] {
		data := documentCard(e.Row)
		if data.Subtitle, data.Chips = display.JoinWithDots(data.Subtitle, e.MeetingTitle), nil; e.IsNew {
			data.Chips = append(data.Chips, widget.NewChip(i18n.T("reading_list.new"), widget.ChipAccent))
		}
		rows = append(rows, widget.NewCard(data, func() { v.OpenFromList(e.Meeting, e.Ref, 0, e.IsExternal) }))
	}
	if len(v.entries) > v.maxListed {
		rows = append(rows, widget.NewWrappingRow(0, widget.NewButton(i18n.T("search_meetings.more"), widget.ButtonTinted, func() {
			v.maxListed += issuedPageSize
			v.Shell.Redraw()
		})))
	}
	return v.Shell.ListPage(h, v.status, v.scroll, rows...)
}

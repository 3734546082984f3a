package agendascreen

import (
	"slices"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/official/officialscreen"
	"phonghop/client/internal/ui/reader/notescreen"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
)

// Tab names a tab of the Page in an address.
type Tab string

// The tabs.
const (
	TabAgenda    Tab = ""
	TabPeople    Tab = "people"
	TabNotes     Tab = "notes"
	TabDocuments Tab = "documents"
	// Only a secretary has these.
	TabInvitation  Tab = "invitation"
	TabProceedings Tab = "proceedings"
	TabDossier     Tab = "dossier"
)

type tabInfo struct {
	id       Tab
	icon     icons.Name
	labelKey string
}

var (
	agendaTab    = tabInfo{id: TabAgenda, icon: icons.List, labelKey: "agenda.title"}
	peopleTab    = tabInfo{id: TabPeople, icon: icons.Users, labelKey: "agenda.people"}
	notesTab     = tabInfo{id: TabNotes, icon: icons.Pencil, labelKey: "ink.my_notes"}
	documentsTab = tabInfo{id: TabDocuments, icon: icons.FileText, labelKey: "place.documents"}

	memberTabs = []tabInfo{agendaTab, peopleTab, notesTab, documentsTab}
	// deskTabs are in working order.
	deskTabs = []tabInfo{agendaTab, peopleTab, {TabInvitation, icons.Send, "desk.tab_invitation"},
		{TabProceedings, icons.NotebookPen, "desk.tab_proceedings"}, documentsTab, {TabDossier, icons.FolderOpen, "desk.tab_dossier"}}
)

// tabs returns the tabs of the header. A secretary opens the notes from the menu, and has their tab only while it is shown.
func (v *Page) tabs() []tabInfo {
	switch {
	case v.desk == nil:
		return memberTabs
	case v.tab == TabNotes:
		return append(slices.Clip(deskTabs), notesTab)
	}
	return deskTabs
}

// Tab returns the tab that is shown.
func (v *Page) Tab() Tab { return v.tab }

// ShowTab selects a tab. It ignores an unknown one.
func (v *Page) ShowTab(id Tab) {
	for _, t := range slices.Concat(deskTabs, []tabInfo{notesTab}) { // the user's role may not be known yet
		if t.id == id {
			v.tab = id
			v.showsItem = false
			v.scroll.ScrollToTop()
			v.Shell.Refresh()
			v.Shell.ScheduleUpdate() // for the address
		}
	}
}

// addTabs adds the date and the tabs to a header. A phone has them in the list and in the menu.
func (v *Page) addTabs(h *widget.PageHeader) {
	var labels []string
	tabs := v.tabs()
	for i, t := range tabs {
		labels = append(labels, i18n.T(t.labelKey))
		if t.id == v.frame.tab {
			h.SelectedTab = i
		}
		if t.id == TabPeople && v.desk != nil {
			labels[i] = i18n.JoinWithDots(labels[i], i18n.FormatNumber(v.frame.participantCount))
		}
	}

	if !v.Shell.IsCompact() {
		h.Subtitle = v.frame.schedule
		h.Tabs = labels
		h.OnTab = func(i int) { v.onTabPressed(tabs[i].id) }
		v.addDeskTitle(h)
	} else if v.frame.tab != TabAgenda {
		h.Title = labels[h.SelectedTab]
	}
}

func (v *Page) tabSection() display.Section {
	switch v.tab {
	case TabPeople:
		return v.peopleTab()
	case TabNotes:
		if v.notesSection == nil {
			v.notesSection = notescreen.NewSection(v.Env, v.MeetingID, v.scroll)
		}
		return v.notesSection()
	case TabDocuments:
		return v.documentsTab()
	default:
		return v.overview.DebateSection(v.SelectedItem().ID)
	}
}

type peopleTabModel struct {
	people any
	quorum string // "" unless the user sees the roll call
}

func (v *Page) peopleTab() display.Section {
	m := v.view
	people := v.overview.PeopleSection()
	model := peopleTabModel{people: people.Model}

	seesRollCall := (m.IsSecretary || m.IsChair) && m.Phase != meeting.Draft
	if seesRollCall {
		q := v.RollCall.Attendance(v.MeetingID).Quorum
		model.quorum = i18n.FormatQuorum(q.Present, q.Members, q.Needed)
	}

	return display.Section{Model: model, Draw: func() (out []fyne.CanvasObject) {
		own := invitationReplyText(m.Invitation)
		if in := m.CheckIn; in.IsUnsent {
			own = display.JoinWithDots(i18n.T("attendance.title"), i18n.T("state.will_send"))
		} else if in.Presence == attendance.Present && !in.Since.IsZero() && in.IsEntered {
			own = i18n.T("attendance.entered", datefmt.Time(in.Since.Local()))
		} else if in.Presence == attendance.Present && !in.Since.IsZero() {
			own = i18n.T("attendance.noted", datefmt.Time(in.Since.Local()))
		}

		if own != "" {
			out = append(out, widget.NewCard(widget.CardData{Badge: widget.Badge{Icon: icons.User}, Title: own}, nil))
		}
		if seesRollCall {
			data := widget.CardData{
				Badge:       widget.Badge{Icon: icons.UserCheck},
				Title:       i18n.T("attendance.title"),
				Subtitle:    model.quorum,
				ShowChevron: true,
			}
			out = append(out, widget.NewCard(data, func() { v.Shell.Go(route.Attendance{Meeting: v.MeetingID}) }))
		}

		return append(out, people.Draw()...)
	}}
}

func (v *Page) documentsTab() display.Section {
	issued := officialscreen.MeetingSection(v.Env, v.view)
	return display.Section{Model: issued.Model, Draw: func() []fyne.CanvasObject {
		out := issued.Draw()
		if len(out) == 0 {
			out = append(out, widget.EmptyState(icons.FileText, i18n.T("agenda.no_official"), i18n.T("agenda.no_official_help"), nil))
		}
		return out
	}}
}

// onTabPressed drops the focus of a control in the old tab, which would otherwise pass to an unrelated one in the new tab.
func (v *Page) onTabPressed(id Tab) {
	c := v.Shell.Window.Canvas()
	if _, isByKeyboard := c.Focused().(*widget.Tab); !isByKeyboard && id != v.tab {
		c.Unfocus()
	}
	v.ShowTab(id)
}

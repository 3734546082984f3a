package invitations

import (
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/desk"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/official/officialdocs"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/table"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

// sideWidth is the width of the column beside the recipients, at 100 % scale.
const sideWidth = 364

// tab lists who gets what by which way, and how each delivery and reply stands.
type tab struct {
	*Pages
	register   *table.Register
	rows, side *pane.Component // rows only tracks the register's model
	content    fyne.CanvasObject
}

// recipientList is the model of the register.
type recipientList struct {
	details   *meetingDetails
	status    protocol.Invitations
	responses desk.InvitationResponsesView
	units     []desk.InvitedUnitRow
	phase     meeting.Phase
}

// sideModel is the model of the column beside the register.
type sideModel struct {
	checks      any // display.Section.Model
	document    officialdocs.Row
	status      protocol.Invitations
	isPending   bool
	err         error
	responses   desk.InvitationResponsesView
	phase       meeting.Phase
	isUnitDraft bool
	isAvailable bool
}

// NewTab returns the invitation's tab.
func (inv *Pages) NewTab() pane.Tab {
	t := &tab{Pages: inv, register: table.NewRegister(), rows: pane.NewComponent(), side: pane.NewComponent()}
	t.register.Empty = func() fyne.CanvasObject {
		return widget.EmptyState(icons.Users, i18n.T("desk.nobody_invited"), i18n.T("desk.nobody_invited_help"), nil)
	}

	t.register.Table.OnActivated = func(id string) {
		if !strings.HasPrefix(id, unitPrefix) {
			inv.openInviteeDeliveryStatus(meeting.PersonID(id))
		} else if inv.meeting.View.CanEdit {
			inv.participants.OpenInvitedUnits()
		}
	}

	side := pane.ScrollColumn(t.side.Object())
	t.content = pane.NewResponsive(func(isWide bool) fyne.CanvasObject {
		t.register.SetActions()
		if isWide {
			return pane.WithSidebar(t.register.Object(), side, sideWidth)
		}
		t.register.SetActions(widget.NewButton(i18n.T("desk.send_details"), widget.ButtonTinted, t.openSide))
		return t.register.Object()
	})

	return t
}

// openSide shows the column in a panel. It builds objects of its own, because the tab shows the column too once the window is wide.
func (t *tab) openSide() {
	t.host.Push(&pane.Page{
		IsPanel: true,
		Load: func() (any, bool) {
			model, _ := t.loadSide()
			return model, true
		},
		Build: func() fyne.CanvasObject {
			_, build := t.loadSide()
			return pane.FormLayout(i18n.T("desk.invitation"), t.host.Back, nil, build())
		},
	})
}

func (t *tab) Object() fyne.CanvasObject { return t.content }

func (t *tab) Refresh() {
	v := t.meeting.View
	t.isShown = true
	if v.Exists {
		t.reloadIfChanged()
	}

	list := recipientList{
		details:   detailsOf(v),
		status:    t.status.Value,
		responses: v.InvitationResponses,
		units:     v.UnitRows,
		phase:     v.Phase,
	}
	t.rows.RebuildIfChanged(list, func() fyne.CanvasObject {
		t.fillRegister(list)
		return nil
	})

	if model, build := t.loadSide(); t.side.RebuildIfChanged(model, build) {
		t.content.Refresh()
	}
}

// loadSide returns the model of the checks and the details, and the function that draws it.
func (t *tab) loadSide() (sideModel, func() fyne.CanvasObject) {
	v := t.meeting.View
	checks := t.checks()
	side := sideModel{
		checks:      checks.Model,
		document:    t.document(),
		status:      t.status.Value,
		isPending:   t.status.IsPending(),
		err:         t.status.Err,
		responses:   v.InvitationResponses,
		phase:       v.Phase,
		isUnitDraft: v.IsUnitDraft,
		isAvailable: t.isAvailable(),
	}

	return side, func() fyne.CanvasObject {
		return widget.Column(theme.Gap, append(t.buildSide(side), checks.Draw()...)...)
	}
}

// invitees returns the participants who get an invitation.
func (inv *Pages) invitees() []desk.ParticipantRow {
	return slices.DeleteFunc(slices.Clone(inv.meeting.View.People), func(p desk.ParticipantRow) bool {
		return p.HasRole(meeting.Projector)
	})
}

// unitPrefix starts the ID of an invited unit's row.
const unitPrefix = "unit/"

func (t *tab) fillRegister(m recipientList) {
	columns := []table.Column{{Title: i18n.T("desk.column_recipient"), Width: 190, Stretch: 1, Wraps: true},
		{Title: i18n.T("desk.column_receives"), Width: 170, Stretch: 1}, {Title: i18n.T("desk.column_channel"), Width: 150, Stretch: 2}}
	if m.phase != meeting.Draft {
		columns = append(columns, table.Column{
			Title:    i18n.T("desk.column_delivery"),
			Width:    190,
			Stretch:  3,
			IsFilter: true,
		},
			table.Column{Title: i18n.T("desk.column_reply"), Width: 170, Stretch: 3, IsFilter: true})
	}

	var rows []table.Row
	add := func(id string, cells ...table.Cell) {
		rows = append(rows, table.Row{ID: id, Cells: cells[:len(columns)]})
	}
	for _, u := range m.units {
		channel := table.Cell{Text: i18n.T("desk.channel_unit", strings.Join(u.AdminNames, ", "))}
		named := table.Cell{Text: i18n.T("units.not_named")}
		if u.IsUnreachable() {
			channel = table.ChipCell(i18n.T("desk.unit_unreachable"), widget.ChipNegative)
		} else if len(u.AdminNames) == 0 {
			channel = table.Cell{Text: strings.Join(u.AttendeeNames, ", ")}
		}

		if len(u.AttendeeNames) > 0 {
			named = table.ChipCell(i18n.T("desk.unit_named", len(u.AttendeeNames)), widget.ChipPositive)
		}

		add(unitPrefix+string(u.ID), table.Cell{Text: u.Name, Icon: icons.Landmark}, table.Cell{}, channel, table.Cell{}, named)
	}

	replies := t.participants.ReplyCells(m.responses)
	deliveries := map[meeting.PersonID]protocol.Invitee{}
	for _, p := range m.status.People {
		deliveries[p.Person] = p
	}

	for _, p := range t.invitees() {
		delivery := deliveries[p.Person]
		delete(deliveries, p.Person)
		add(
			string(p.Person),
			nameCell(p.Name),
			receivesCell(m.details.items, p.Participant),
			t.channelCell(delivery),
			t.deliveryCell(delivery),
			replies[p.Person],
		)
	}

	for _, p := range m.status.People { // those who are no longer invited
		if _, ok := deliveries[p.Person]; ok {
			add(
				string(p.Person),
				nameCell(p.Name),
				table.Cell{Text: i18n.T("desk.no_items")},
				t.channelCell(p),
				t.deliveryCell(p),
				table.Cell{},
			)
		}
	}

	t.register.Set(columns, rows)
}

func nameCell(name string) table.Cell { return table.Cell{Text: name, SortKey: text.NameSortKey(name)} }

// receivesCell names the items whose documents a participant receives. It leaves out restricted items whose audience the user
// may not see.
func receivesCell(items []agenda.ItemRow, p meeting.Participant) table.Cell {
	var included, excluded []string
	for _, i := range items {
		switch {
		case slices.Contains(i.Audience, p.Person) || (!i.Restricted && !p.HasRole(meeting.Guest)):
			included = append(included, i.Number)
		case i.CanReadDocuments:
			excluded = append(excluded, i.Number)
		}
	}

	switch {
	case len(included) == 0 && len(items) > 0:
		return table.ChipCell(i18n.T("desk.no_items"), widget.ChipWaiting)
	case len(included) == len(items):
		return table.Cell{Text: i18n.T("desk.all_items")}
	case len(excluded) < len(included) && len(included)+len(excluded) == len(items):
		return table.Cell{Text: i18n.T("desk.all_items_except", strings.Join(excluded, ", "))}
	}

	return table.Cell{Text: i18n.T("desk.some_items", strings.Join(included, ", "))}
}

func (inv *Pages) channelCell(p protocol.Invitee) table.Cell {
	switch {
	case !inv.status.IsLoaded || inv.meeting.View.IsUnitDraft: // the server withholds the contacts
		return table.Cell{}
	case inv.status.Value.Mail && isNumber(p.Mail):
		return table.Cell{Text: i18n.T("desk.channel_mail", "SMS "+p.Mail)}
	case inv.status.Value.Mail && p.Mail != "":
		return table.Cell{Text: i18n.T("desk.channel_mail", p.Mail)}
	}
	return table.Cell{Text: i18n.T("desk.channel_app"), Color: theme.SecondaryTextColor}
}

// chipsByDeliveryState has the states that are not grey.
var chipsByDeliveryState = map[string]widget.ChipKind{protocol.EmailRefused: widget.ChipNegative, "old": widget.ChipWaiting,
	"missing": widget.ChipWaiting, protocol.EmailSent: widget.ChipPositive}

func (inv *Pages) deliveryCell(p protocol.Invitee) table.Cell {
	state := inv.deliveryState(p)
	if p.Person == "" || (state == "due" && !inv.status.Value.Mail) { // no e-mail is due without a mail server
		return table.Cell{}
	}
	return table.ChipCell(inv.stateLabel(p), chipsByDeliveryState[state])
}

func (t *tab) buildSide(m sideModel) []fyne.CanvasObject {
	objects := slices.Concat(t.buildProblems(m), t.buildDocument(m))
	if m.phase != meeting.Draft && !t.isCancelled() && m.responses.InviteeCount() > 0 {
		objects = append(objects, t.participants.BuildReplySummary(m.responses)...)
	}
	return objects
}

func (t *tab) buildProblems(m sideModel) (out []fyne.CanvasObject) {
	if m.err != nil {
		out = append(out, widget.NewBanner(widget.BannerError, i18n.ErrorMessage(m.err), i18n.T("common.retry"), t.reloadStatus))
	} else {
		for _, outage := range t.describeOutages() {
			out = append(out, widget.NewBanner(widget.BannerOffline, outage, "", nil))
		}
	}

	if !m.isAvailable {
		return out
	}

	return slices.Concat(out, t.outdatedCopyBanners(m.status.Copies), t.retryAllButton(m))
}

// buildDocument shows whether the invitation is signed and numbered, and the ways to pass it on by hand.
func (t *tab) buildDocument(m sideModel) []fyne.CanvasObject {
	state := i18n.T("desk.invitation_unsigned")
	buttons := widget.NewWrappingRow(6)
	switch m.document.State {
	case official.Issued:
		state = i18n.T("desk.invitation_issued", m.document.Number)
	case official.Submitted, official.Approved:
		state = i18n.T("desk.invitation_in_progress")
	}

	openKey := "desk.invitation_view"
	if m.isAvailable && !t.isCancelled() && m.document.State != official.Issued {
		openKey = "desk.invitation_open"
	}

	buttons.Add(widget.NewButton(i18n.T(openKey), widget.ButtonTinted, t.openDocument).WithIcon(icons.FileText))
	if m.phase == meeting.Draft && t.meeting.View.CanEdit && !m.isUnitDraft {
		buttons.Add(widget.NewButton(i18n.T("desk.send_sign_first"), widget.ButtonTinted, t.confirmSending))
	}
	if m.isAvailable && t.status.IsLoaded {
		buttons.Add(widget.NewButton(i18n.T("emails.copy"), widget.ButtonPlain, func() { t.copyTextMessage("") }))
	}

	more := widget.NewIconButton(icons.Ellipsis, i18n.T("desk.row_actions"), nil).WithoutLabel()
	more.OnTapped = func() { widget.ShowMenu(pane.CanvasOf(more), t.menu()...) }
	more.Hidden = len(t.menu()) == 0
	heading := widget.Row(8, 0, widget.NewText(i18n.T("desk.invitation"), widget.StyleCardTitle), more)

	return []fyne.CanvasObject{widget.Column(0, heading, widget.NewText(state, widget.StyleSecondary)), buttons}
}

func (inv *Pages) menu() (out []widget.MenuItem) {
	add := func(isOffered bool, icon icons.Name, label string, run func()) {
		if isOffered {
			out = append(out, widget.MenuItem{Icon: icon, Label: label, Run: run})
		}
	}

	status := inv.status.Value
	mayMail := inv.isAvailable() && !inv.isCancelled()
	for _, format := range [][2]string{{"official.draft_pdf", ".pdf"}, {"official.draft_word", ".docx"}} {
		add(inv.document().State != official.Issued, icons.Download, i18n.T(format[0]), func() {
			inv.recordDocumentCopy()
			inv.download(protocol.GetOfficialDraft.At(inv.meeting.ID, protocol.DraftInvitation+format[1]), "")
		})
	}

	add(!inv.meeting.View.Form.Starts.IsZero(), icons.Calendar, i18n.T("desk.invitation_ics"), func() {
		inv.download(protocol.GetMeetingCalendar.At(inv.meeting.ID), i18n.T("invitation.file"))
	})
	add(!inv.meeting.View.IsUnitDraft, icons.Download, i18n.T("emails.phones"), inv.downloadPhoneList)
	add(mayMail && status.Withdrawn && status.Due > 0, icons.Send, i18n.N("emails.send", status.Due), inv.confirmSending)
	add(mayMail && !status.Withdrawn && slices.ContainsFunc(status.People, func(p protocol.Invitee) bool {
		return p.State == protocol.EmailSent || p.State == protocol.EmailWaiting
	}), icons.X, i18n.T("emails.withdraw"), inv.confirmAndWithdrawInvitations)

	return out
}

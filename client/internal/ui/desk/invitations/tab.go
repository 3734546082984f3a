package invitations

import (
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/desk"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/ui/display"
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
			inv.options.Participants.OpenInvitedUnits()
		}
	}

	side := pane.ScrollColumn(t.side.Object())
	t.content = pane.NewResponsive(func(isWide bool) fyne.CanvasObject {
		t.register.SetActions()
		if isWide {
			return pane.WithSidebar(t.register.Object(), side, sideWidth)
		}
		t.register.SetActions(widget.NewButton(i18n.T("desk.send_details"), widget.ButtonTinted, func() {
			inv.host.Stack.Push(pane.Page{IsPanel: true, Object: pane.PageLayout(i18n.T("desk.invitation"), inv.host.Back, nil, side)})
		}))
		return t.register.Object()
	})

	return t
}

func (t *tab) Object() fyne.CanvasObject { return t.content }

func (t *tab) Refresh() {
	v := t.meeting.View
	t.isShown = true
	if v.Exists {
		t.reloadIfChanged()
	}

	t.rows.RebuildIfChanged(
		[]any{invitationFingerprint(v), t.status.Value, v.InvitationResponses, v.UnitRows, v.Phase},
		func() fyne.CanvasObject {
			t.fillRegister()
			return nil
		},
	)

	checks := t.options.Checks()
	model := []any{
		checks.Model,
		t.document(),
		t.status.Value,
		t.status.IsPending(),
		device.ErrorCode(t.status.Err),
		v.InvitationResponses,
		v.Phase,
		v.IsUnitDraft,
		t.isAvailable(),
	}
	if t.side.RebuildIfChanged(model, func() fyne.CanvasObject { return widget.Column(theme.Gap, t.buildSide(checks)...) }) {
		t.content.Refresh()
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

func (t *tab) fillRegister() {
	v := t.meeting.View
	columns := []table.Column{{Title: i18n.T("desk.column_recipient"), Width: 190, Stretch: 1, Wraps: true},
		{Title: i18n.T("desk.column_receives"), Width: 170, Stretch: 1}, {Title: i18n.T("desk.column_channel"), Width: 150, Stretch: 2}}
	if v.Phase != meeting.Draft {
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
	for _, u := range v.UnitRows {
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

	replies := t.options.Participants.ReplyCells()
	deliveries := map[meeting.PersonID]protocol.Invitee{}
	for _, p := range t.status.Value.People {
		deliveries[p.Person] = p
	}

	for _, p := range t.invitees() {
		delivery := deliveries[p.Person]
		delete(deliveries, p.Person)
		add(
			string(p.Person),
			nameCell(p.Name),
			receivesCell(v.Items, p.Participant),
			t.channelCell(delivery),
			t.deliveryCell(delivery),
			replies[p.Person],
		)
	}

	for _, p := range t.status.Value.People { // those who are no longer invited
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
	return table.ChipCell(inv.stateLabel(state), chipsByDeliveryState[state])
}

func (t *tab) buildSide(checks display.Section) []fyne.CanvasObject {
	v := t.meeting.View
	objects := slices.Concat(t.buildProblems(), t.buildDocument())
	if v.Phase != meeting.Draft && !t.isCancelled() && v.InvitationResponses.InviteeCount() > 0 {
		objects = append(objects, t.options.Participants.BuildReplySummary()...)
	}
	return append(objects, checks.Draw()...)
}

func (t *tab) buildProblems() (out []fyne.CanvasObject) {
	if err := t.status.Err; err != nil {
		out = append(out, widget.NewBanner(widget.BannerError, i18n.ErrorMessage(err), i18n.T("common.retry"), t.reloadStatus))
	} else if code := t.mailServerError(); code != "" {
		out = append(out, widget.NewBanner(widget.BannerOffline, i18n.T("emails.why."+code), "", nil))
	}

	if !t.isAvailable() {
		return out
	}

	return slices.Concat(out, t.outdatedCopyBanners(), t.retryAllButton())
}

// buildDocument shows whether the invitation is signed and numbered, and the ways to pass it on by hand.
func (t *tab) buildDocument() []fyne.CanvasObject {
	state := i18n.T("desk.invitation_unsigned")
	buttons := widget.NewWrappingRow(6)
	switch row := t.document(); row.State {
	case official.Issued:
		state = i18n.T("desk.invitation_issued", row.Number)
	case official.Submitted, official.Approved:
		state = i18n.T("desk.invitation_in_progress")
	}

	openKey := "desk.invitation_view"
	if t.isAvailable() && !t.isCancelled() && t.document().State != official.Issued {
		openKey = "desk.invitation_open"
	}

	buttons.Add(widget.NewButton(i18n.T(openKey), widget.ButtonTinted, t.openDocument).WithIcon(icons.FileText))
	if v := t.meeting.View; v.Phase == meeting.Draft && v.CanEdit && !v.IsUnitDraft {
		buttons.Add(widget.NewButton(i18n.T("desk.send_sign_first"), widget.ButtonTinted, t.confirmSending))
	}
	if t.isAvailable() && t.status.IsLoaded {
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
		add(inv.host.Save != nil && inv.document().State != official.Issued, icons.Download, i18n.T(format[0]), func() {
			inv.recordDocumentCopy()
			inv.download(protocol.GetOfficialDraft.At(inv.meeting.ID, protocol.DraftInvitation+format[1]), "")
		})
	}

	add(inv.host.Save != nil && !inv.meeting.View.Form.Starts.IsZero(), icons.Calendar, i18n.T("desk.invitation_ics"), func() {
		inv.download(protocol.GetMeetingCalendar.At(inv.meeting.ID), i18n.T("invitation.file"))
	})
	add(inv.host.Save != nil && !inv.meeting.View.IsUnitDraft, icons.Download, i18n.T("emails.phones"), inv.downloadPhoneList)
	add(mayMail && status.Withdrawn && status.Due > 0, icons.Send, i18n.N("emails.send", status.Due), inv.confirmSending)
	add(mayMail && !status.Withdrawn && slices.ContainsFunc(status.People, func(p protocol.Invitee) bool {
		return p.State == protocol.EmailSent || p.State == protocol.EmailWaiting
	}), icons.X, i18n.T("emails.withdraw"), inv.confirmAndWithdrawInvitations)

	return out
}

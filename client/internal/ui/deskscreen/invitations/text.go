package invitations

import (
	"strings"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/ui/deskscreen/meetingedit"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// invitationText returns a meeting's invitation in the usual Vietnamese layout. Number, date and signature are added
// when it is issued. The titles of restricted items are hidden, because everybody receives the invitation.
func invitationText(v admin.EditorView, people admin.PeopleView) string {
	var b strings.Builder
	line := func(text string) { b.WriteString(text + "\n") }
	line(i18n.T("invitation.country"))
	line(i18n.T("invitation.motto"))
	line("")
	line(i18n.T("invitation.number"))
	line("")
	line(i18n.T("invitation.title"))
	line(v.Form.Title)
	line("")
	line(i18n.T("invitation.body", invitationIssuer(v, people)))
	for _, p := range v.People {
		if !p.Has(meeting.Projector) {
			line("- " + i18n.Join(", ", p.Name, p.Position, p.Unit) + ";")
		}
	}
	line("")
	line(i18n.T("invitation.to_attend", v.Form.Title))
	if chair := chairText(v); chair != "" {
		line(i18n.T("invitation.chair", chair))
	}
	if when := i18n.TimeRange(v.Form.Starts, v.Form.Ends); when != "" {
		line(i18n.T("invitation.time", strings.ReplaceAll(when, "\n", " ")))
	}
	if v.Form.Place != "" {
		line(i18n.T("invitation.place", v.Form.Place))
	}
	if len(v.Items) > 0 {
		line("")
		line(i18n.T("invitation.agenda"))
		b.WriteString(agendaText(v))
	}
	line("")
	line(i18n.T("invitation.closing"))
	return b.String()
}

// invitationIssuer returns the inviting body: the chair's unit, or else the first entry of the room's own issuer list,
// or else the room's name.
func invitationIssuer(v admin.EditorView, people admin.PeopleView) string {
	for _, p := range v.People {
		if p.Has(meeting.Chair) && p.Unit != "" {
			return p.Unit
		}
	}
	if own := people.SuggestionLists[roster.ListIssuers]; len(own) > 0 {
		return own[0]
	}
	return people.RoomName
}

func chairText(v admin.EditorView) string {
	for _, p := range v.People {
		if p.Has(meeting.Chair) {
			return i18n.Join(", ", p.Name, p.Position)
		}
	}
	return ""
}

// agendaText lists the items, one per line, without the details of restricted ones.
func agendaText(v admin.EditorView) string {
	var b strings.Builder
	for _, i := range v.Items {
		if i.State == meeting.Withdrawn || i.State == meeting.Postponed {
			continue
		}
		text, minutes := meetingedit.ItemTitle(i), ""
		by := i18n.Join(", ", i.Reporter, i.Unit)
		if i.Restricted {
			text, by = i18n.T("invitation.restricted"), ""
		}
		if m := admin.ItemFormOf(i).PlannedMinutes; m > 0 {
			minutes = i18n.T("invitation.minutes", m)
		}
		if by = i18n.Join("; ", by, minutes); by != "" {
			text += " (" + by + ")"
		}
		if i.Parent != "" {
			b.WriteString("    ")
		}
		b.WriteString(i18n.T("desk.item_line", i.Number, text) + "\n")
	}
	return b.String()
}

// OpenInvitationText shows the invitation, with buttons to copy it or to download it as a document or calendar entry.
func (inv *Pages) OpenInvitationText() {
	h := inv.host
	done := ""
	people := inv.services.RoomAdmin.People()
	h.Push(func() (any, bool) {
		return []any{inv.meeting.View.Form, invitationText(inv.meeting.View, people), done}, inv.meeting.View.Exists
	}, func() fyne.CanvasObject {
		v := inv.meeting.View
		var objects, notices []fyne.CanvasObject
		if done != "" {
			notices = append(notices, widget.NewBanner(widget.BannerNotice, done, "", nil))
		}
		objects = append(objects, widget.NewText(i18n.T("desk.invitation_help"), widget.StyleSecondary), widget.NewPanel(widget.NewText(invitationText(v, people), widget.StyleBody)))
		notify := func(text string) {
			done = text
			h.Refresh()
		}
		buttons := []fyne.CanvasObject{widget.NewButton(i18n.T("desk.invitation_copy"), widget.Filled, func() {
			fyne.CurrentApp().Clipboard().SetContent(invitationText(inv.meeting.View, people))
			notify(i18n.T("desk.copied"))
		}).WithIcon(icons.Copy)}
		if h.Save != nil {
			for _, f := range []struct{ key, format string }{{"papers.pdf", "pdf"}, {"papers.word", "docx"}} {
				buttons = append(buttons, widget.NewButton(i18n.T(f.key), widget.Outlined, func() { inv.saveInvitation(f.format, notify) }).WithIcon(icons.Download))
			}
		}
		if h.Save != nil && !v.Form.Starts.IsZero() {
			buttons = append(buttons, widget.NewButton(i18n.T("desk.invitation_ics"), widget.Outlined, func() {
				inv.downloadFile(i18n.T("invitation.file"), inv.services.RoomAdmin.CalendarEntry, notify)
			}).WithIcon(icons.Calendar))
		}
		if h.Save != nil && !inv.emails.Mail { // otherwise the button is on the e-mail page
			buttons = append(buttons, widget.NewButton(i18n.T("letters.phones"), widget.Outlined, func() {
				inv.downloadFile(i18n.T("letters.phones_file"), inv.services.RoomAdmin.PhoneList, notify)
			}).WithIcon(icons.Download))
		}
		return pane.FormLayout(i18n.T("desk.invitation"), h.Back, pane.Footer(widget.Flow(theme.Gap, buttons...), notices...), objects...)
	})
}

// saveInvitation downloads the invitation as a generated document, for signing or editing.
func (inv *Pages) saveInvitation(format string, notify func(text string)) {
	inv.downloadFile("giay-moi."+format, func(id string, done func([]byte, error)) {
		inv.services.RollCall.GeneratedDocument(id, protocol.ReportInvitation, format, "", done)
	}, notify)
}

// downloadFile fetches a file of the meeting and saves it on the device.
func (inv *Pages) downloadFile(name string, fetch func(meetingID string, done func(data []byte, err error)), notify func(text string)) {
	h := inv.host
	onResult := h.Lifecycle.Callback(func(err error) {
		if err != nil {
			notify(i18n.ErrorMessage(err))
			return
		}
		notify(i18n.T("vote.chair.saved"))
	})
	fetch(inv.meeting.ID, func(data []byte, err error) {
		if err != nil {
			onResult(err)
			return
		}
		h.Lifecycle.Post(func() { h.Save(name, data, onResult) })
	})
}

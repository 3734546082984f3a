package deskscreen

import (
	"strings"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/admin"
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
			line("- " + joinNonEmpty(", ", p.Name, p.Position, p.Unit) + ";")
		}
	}
	line("")
	line(i18n.T("invitation.to_attend", v.Form.Title))
	if chair := chairText(v); chair != "" {
		line(i18n.T("invitation.chair", chair))
	}
	if when := formatTimeRange(v.Form.Starts, v.Form.Ends); when != "" {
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
	if own := people.Lists[roster.ListIssuers]; len(own) > 0 {
		return own[0]
	}
	return people.Room
}

func chairText(v admin.EditorView) string {
	for _, p := range v.People {
		if p.Has(meeting.Chair) {
			return joinNonEmpty(", ", p.Name, p.Position)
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
		text, minutes := itemTitle(i), ""
		by := joinNonEmpty(", ", i.Reporter, i.Unit)
		if i.Restricted {
			text, by = i18n.T("invitation.restricted"), ""
		}
		if m := admin.ItemFormOf(i).Minutes; m > 0 {
			minutes = i18n.T("invitation.minutes", m)
		}
		if by = joinNonEmpty("; ", by, minutes); by != "" {
			text += " (" + by + ")"
		}
		if i.Parent != "" {
			b.WriteString("    ")
		}
		b.WriteString(i18n.T("desk.item_line", i.Number, text) + "\n")
	}
	return b.String()
}

// openInvitation shows the invitation, with buttons to copy it or to download it as a document or calendar entry.
func (d *desk) openInvitation() {
	s := d.screen
	done := ""
	people := s.actions.People()
	s.push(func() (any, bool) { return []any{d.view.Form, agendaRows(d.view), d.view.People, done}, d.view.Exists }, func() fyne.CanvasObject {
		v := d.view
		var objects, notices []fyne.CanvasObject
		if done != "" {
			notices = append(notices, widget.NewBanner(widget.BannerNotice, done, "", nil))
		}
		objects = append(objects, widget.NewText(i18n.T("desk.invitation_help"), widget.StyleSecondary), widget.NewPanel(widget.NewText(invitationText(v, people), widget.StyleBody)))
		notify := func(text string) {
			done = text
			s.Refresh()
		}
		buttons := []fyne.CanvasObject{widget.NewButton(i18n.T("desk.invitation_copy"), widget.Filled, func() {
			fyne.CurrentApp().Clipboard().SetContent(invitationText(d.view, people))
			notify(i18n.T("desk.copied"))
		}).WithIcon(icons.Copy)}
		if s.callbacks.Save != nil {
			for _, f := range []struct{ key, form string }{{"papers.pdf", "pdf"}, {"papers.word", "docx"}} {
				buttons = append(buttons, widget.NewButton(i18n.T(f.key), widget.Outlined, func() { d.saveInvitation(f.form, notify) }).WithIcon(icons.Download))
			}
		}
		if s.callbacks.Save != nil && !v.Form.Starts.IsZero() {
			buttons = append(buttons, widget.NewButton(i18n.T("desk.invitation_ics"), widget.Outlined, func() {
				d.downloadFile(i18n.T("invitation.file"), s.actions.CalendarEntry, notify)
			}).WithIcon(icons.Calendar))
		}
		if s.callbacks.Save != nil && !d.emails.status.Mail { // otherwise the button is on the e-mail page
			buttons = append(buttons, widget.NewButton(i18n.T("letters.phones"), widget.Outlined, func() {
				d.downloadFile(i18n.T("letters.phones_file"), s.actions.PhoneList, notify)
			}).WithIcon(icons.Download))
		}
		return pane.FormLayout(i18n.T("desk.invitation"), s.back, pane.Footer(widget.Flow(theme.Gap, buttons...), notices...), objects...)
	})
}

// saveInvitation downloads the invitation as a generated document, for signing or editing.
func (d *desk) saveInvitation(form string, notify func(text string)) {
	d.downloadFile("giay-moi."+form, func(id string, done func([]byte, string)) {
		d.screen.actions.GeneratedDocument(id, protocol.ReportInvitation, form, "", done)
	}, notify)
}

// downloadFile fetches a file of the meeting and saves it on the device.
func (d *desk) downloadFile(name string, fetch func(meeting string, done func(data []byte, code string)), notify func(text string)) {
	s := d.screen
	told := s.lifecycle.Callback(func(code string) {
		if code != "" {
			notify(i18n.Refusal(code))
			return
		}
		notify(i18n.T("vote.chair.saved"))
	})
	fetch(d.id, func(data []byte, code string) {
		if code != "" {
			told(code)
			return
		}
		s.lifecycle.Post(func() { s.callbacks.Save(name, data, told) })
	})
}

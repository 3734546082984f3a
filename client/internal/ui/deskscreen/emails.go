package deskscreen

import (
	"fmt"
	"slices"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// invitationEmails shows the delivery status of a meeting's invitation e-mails. It is hidden if the room has no mail
// server.
type invitationEmails struct {
	desk        *desk
	status      protocol.Invitations
	meetingKey  string // the meeting's details at the last request
	requestSeq  int    // used to ignore stale responses
	editSeq     int    // counts editContact calls; only the latest opens a form
	pending     bool
	refusalCode string
	pageOpen    bool
	notice      string // result of the last action
}

// Intervals for polling queued e-mails: while their list is open, and while only the desk is open.
const (
	emailPollInterval           = 2 * time.Second
	emailBackgroundPollInterval = 30 * time.Second
)

// reloadIfChanged fetches the status again if the meeting changed in a way that concerns the invitees.
func (l *invitationEmails) reloadIfChanged() {
	v := l.desk.view
	if !v.Exists || !v.CanEdit || v.Phase == meeting.Draft || v.Phase == meeting.Closed {
		return
	}
	about := fmt.Sprint(v.Form.Title, v.Form.Starts, v.Form.Ends, v.Form.Place, len(v.People), v.Status.Link)
	if about != l.meetingKey {
		l.meetingKey = about
		l.request(l.desk.screen.actions.Invitations)
	}
}

// request updates the status by calling by, which either fetches or sends the invitations.
func (l *invitationEmails) request(by func(meeting string, done func(protocol.Invitations, string))) {
	s := l.desk.screen
	l.requestSeq++
	now := l.requestSeq
	l.pending, l.refusalCode = true, ""
	by(l.desk.id, func(found protocol.Invitations, code string) {
		s.lifecycle.Post(func() {
			if now != l.requestSeq {
				return
			}
			l.pending, l.refusalCode = false, code
			if code == "" {
				l.status = found
				l.schedulePoll(now)
			}
			s.Refresh()
		})
	})
}

// schedulePoll schedules another request while the desk is open and e-mails are queued.
func (l *invitationEmails) schedulePoll(now int) {
	if l.count("waiting") == 0 {
		return
	}
	after := emailBackgroundPollInterval
	if l.pageOpen {
		after = emailPollInterval
	}
	time.AfterFunc(after, func() {
		l.desk.screen.lifecycle.Post(func() {
			if now == l.requestSeq && l.desk.screen.desk == l.desk {
				l.request(l.desk.screen.actions.Invitations)
			}
		})
	})
}

// deliveryStates lists the delivery states in display order: those that need the secretary's attention come first.
var deliveryStates = []struct {
	key  string
	icon icons.Name
}{{"refused", icons.TriangleAlert}, {"missing", icons.TriangleAlert}, {"due", icons.Send}, {"waiting", icons.Clock}, {"sent", icons.Check}, {"withdrawn", icons.X}}

func deliveryState(p protocol.Invitee) string {
	switch {
	case p.State == protocol.EmailRefused, p.State == protocol.EmailQueued, p.State == protocol.EmailWithdrawn:
		return p.State
	case p.Mail == "" && (p.State == "" || p.Outdated):
		return "missing"
	case p.State == "", p.Outdated:
		return "due"
	}
	return p.State
}

func (l *invitationEmails) count(kind string) (n int) {
	for _, p := range l.status.People {
		if deliveryState(p) == kind {
			n++
		}
	}
	return n
}

// summary returns the delivery status in one line.
func (l *invitationEmails) summary() string {
	switch {
	case l.status.Withdrawn:
		return i18n.T("letters.kind.withdrawn")
	case l.status.Due > 0:
		return i18n.N("letters.due", l.status.Due)
	}
	var parts []string
	for _, k := range deliveryStates {
		if n := l.count(k.key); n > 0 {
			parts = append(parts, i18n.T("letters.kind."+k.key)+" "+i18n.Number(n))
		}
	}
	return joinWithDot(parts...)
}

// card returns the overview card that opens the e-mail page, or nil without a mail server.
func (l *invitationEmails) card() []fyne.CanvasObject {
	if !l.status.Mail {
		return nil
	}
	return []fyne.CanvasObject{widget.NewCard(widget.CardData{Badge: widget.Badge{Icon: icons.Send}, Title: i18n.T("letters.title"), Subtitle: l.summary(), Chevron: true}, l.openPage)}
}

// model returns the data that the card depends on.
func (l *invitationEmails) model() any { return []any{l.status.Mail, l.status.Due, l.status.People} }

// openPage lists who received an e-mail, and who did not and why.
func (l *invitationEmails) openPage() {
	s := l.desk.screen
	l.pageOpen = true
	l.request(s.actions.Invitations)
	part := pane.NewFillComponent()
	refresh := func() bool {
		part.Show([]any{l.status, l.pending, l.refusalCode, l.notice, i18n.Current()}, l.buildPage)
		return l.desk.view.Exists
	}
	refresh()
	s.stack.Push(pane.Page{Object: part.Object(), Refresh: refresh, OnBack: l.leave})
}

func (l *invitationEmails) leave() {
	l.pageOpen, l.notice = false, ""
	l.desk.screen.back()
}

func (l *invitationEmails) buildPage() fyne.CanvasObject {
	var objects []fyne.CanvasObject
	if l.status.Due > 0 || l.status.Withdrawn { // otherwise the list is enough
		objects = append(objects, widget.NewText(l.summary(), widget.StyleHeading))
	}
	mailError := l.mailServerError()
	for _, k := range deliveryStates {
		if n := l.count(k.key); n > 0 {
			objects = append(objects, labelText(joinWithDot(i18n.T("letters.kind."+k.key), i18n.Number(n))))
		}
		for _, p := range l.status.People {
			if deliveryState(p) == k.key {
				objects = append(objects, l.row(p, k.icon, mailError))
			}
		}
	}
	var notices []fyne.CanvasObject
	switch {
	case l.notice != "":
		notices = append(notices, widget.NewBanner(widget.BannerNotice, l.notice, "", nil))
	case l.refusalCode != "":
		notices = append(notices, widget.NewBanner(widget.BannerError, i18n.Refusal(l.refusalCode), i18n.T("common.retry"), func() { l.request(l.desk.screen.actions.Invitations); l.desk.screen.Refresh() }))
	case mailError != "":
		notices = append(notices, widget.NewBanner(widget.BannerOffline, i18n.T("letters.why."+mailError), "", nil))
	}
	buttons := []fyne.CanvasObject{widget.NewButton(i18n.T("letters.copy"), widget.Outlined, l.copyText).WithIcon(icons.Copy)}
	if l.status.Due > 0 {
		kind := widget.Filled
		if l.status.Withdrawn { // avoid inviting people again by accident
			kind = widget.Outlined
		}
		send := widget.NewButton(i18n.N("letters.send", l.status.Due), kind, func() { l.send(protocol.SendInvitations{}) }).WithIcon(icons.Send)
		send.SetEnabled(!l.pending)
		buttons = append(buttons, send)
	}
	return pane.FormLayout(i18n.T("letters.title"), l.leave, pane.Footer(widget.Flow(theme.Gap, buttons...), notices...), append(objects, l.secondaryButtons()...)...)
}

// secondaryButtons returns the rarely used buttons below the list.
func (l *invitationEmails) secondaryButtons() []fyne.CanvasObject {
	var buttons []fyne.CanvasObject
	if l.desk.screen.callbacks.Save != nil {
		buttons = append(buttons, widget.NewButton(i18n.T("letters.phones"), widget.Outlined, l.downloadPhoneList).WithIcon(icons.Download))
	}
	if !l.status.Withdrawn && slices.ContainsFunc(l.status.People, func(p protocol.Invitee) bool {
		return p.State == protocol.EmailSent || p.State == protocol.EmailQueued
	}) {
		withdraw := widget.NewButton(i18n.T("letters.withdraw"), widget.Danger, l.withdraw).WithIcon(icons.X)
		withdraw.SetEnabled(!l.pending)
		buttons = append(buttons, withdraw)
	}
	if len(buttons) == 0 {
		return nil
	}
	return []fyne.CanvasObject{widget.Divider(), widget.Flow(theme.Gap, buttons...)}
}

// mailServerError returns the error code of the office's mail server, or "". All queued e-mails share this code.
func (l *invitationEmails) mailServerError() string {
	for _, p := range l.status.People {
		if p.State == protocol.EmailQueued && isMailServerError(p.Code) {
			return p.Code
		}
	}
	return ""
}

// row builds the card of one person. It omits mailError, which the page already shows once.
func (l *invitationEmails) row(p protocol.Invitee, icon icons.Name, mailError string) fyne.CanvasObject {
	why := deliveryDetails(p)
	if p.State == protocol.EmailQueued && p.Code == mailError {
		why = ""
	}
	data := widget.CardData{Badge: widget.Badge{Icon: icon}, Title: p.Name, Subtitle: joinNonEmpty("\n", joinWithDot(p.Mail, p.Phone), why), Compact: true}
	open := func() { l.openPerson(p.Person) }
	if p.Mail == "" {
		if !l.desk.screen.actions.Meetings().CanCreate {
			return widget.NewCard(data, nil)
		}
		open = func() { l.editContact(p) }
	}
	data.Chevron = true
	return widget.NewCard(data, open)
}

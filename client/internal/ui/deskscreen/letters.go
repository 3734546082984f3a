package deskscreen

import (
	"fmt"
	"slices"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/pane"
	"phonghop/client/internal/ui/theme"
	"phonghop/client/internal/ui/widget"
	"phonghop/client/internal/ui/words"
	"phonghop/shared/meeting"
	"phonghop/shared/protocol"
)

// letters are the invitations that left the room by mail. A room without a mail server shows nothing of them.
type letters struct {
	desk   *desk
	found  protocol.Invitations
	about  string // the meeting as it was when they were asked for
	asked  int    // counts questions, so that a late answer does not overtake a newer one
	edits  int    // counts the wishes to change an address, of which the last one counts
	under  bool
	failed string
	open   bool   // their page is
	said   string // what was done last
}

// How long until letters that are leaving are asked for again: while their list is open, and while the desk is.
const (
	lookAgain = 2 * time.Second
	lookLater = 30 * time.Second
)

// follow asks anew where something of the meeting has changed that those invited have to know.
func (l *letters) follow() {
	v := l.desk.view
	if !v.Exists || !v.CanEdit || v.Phase == meeting.Draft || v.Phase == meeting.Closed {
		return
	}
	about := fmt.Sprint(v.Form.Title, v.Form.Starts, v.Form.Ends, v.Form.Place, len(v.People), v.Status.Link)
	if about != l.about {
		l.about = about
		l.ask(l.desk.screen.actions.Invitations)
	}
}

// ask gets the letters by one of the two ways.
func (l *letters) ask(by func(meeting string, done func(protocol.Invitations, string))) {
	s := l.desk.screen
	l.asked++
	now := l.asked
	l.under, l.failed = true, ""
	by(l.desk.id, func(found protocol.Invitations, code string) {
		s.life.Post(func() {
			if now != l.asked {
				return
			}
			l.under, l.failed = false, code
			if code == "" {
				l.found = found
				l.watch(now)
			}
			s.Refresh()
		})
	})
}

// watch asks again while the desk is open and letters are leaving.
func (l *letters) watch(now int) {
	if l.count("waiting") == 0 {
		return
	}
	after := lookLater
	if l.open {
		after = lookAgain
	}
	time.AfterFunc(after, func() {
		l.desk.screen.life.Post(func() {
			if now == l.asked && l.desk.screen.desk == l.desk {
				l.ask(l.desk.screen.actions.Invitations)
			}
		})
	})
}

// What of a letter concerns the secretary, in the order in which it is listed: what needs him first.
var letterKinds = []struct {
	key  string
	icon icons.Name
}{{"refused", icons.TriangleAlert}, {"missing", icons.TriangleAlert}, {"due", icons.Send}, {"waiting", icons.Clock}, {"sent", icons.Check}, {"withdrawn", icons.X}}

func kindOf(p protocol.Invitee) string {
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

func (l *letters) count(kind string) (n int) {
	for _, p := range l.found.People {
		if kindOf(p) == kind {
			n++
		}
	}
	return n
}

// summary is what the desk says of the letters in one line.
func (l *letters) summary() string {
	switch {
	case l.found.Withdrawn:
		return words.T("letters.kind.withdrawn")
	case l.found.Due > 0:
		return words.N("letters.due", l.found.Due)
	}
	var parts []string
	for _, k := range letterKinds {
		if n := l.count(k.key); n > 0 {
			parts = append(parts, words.T("letters.kind."+k.key)+" "+words.Number(n))
		}
	}
	return joined(parts...)
}

// card leads to them from the desk.
func (l *letters) card() []fyne.CanvasObject {
	if !l.found.Mail {
		return nil
	}
	return []fyne.CanvasObject{widget.NewCard(widget.CardData{Badge: widget.Badge{Icon: icons.Send}, Title: words.T("letters.title"), Subtitle: l.summary(), Chevron: true}, l.show)}
}

// model is what the card shows.
func (l *letters) model() any { return []any{l.found.Mail, l.found.Due, l.found.People} }

// show lists who got a letter, and who did not and why.
func (l *letters) show() {
	s := l.desk.screen
	l.open = true
	l.ask(s.actions.Invitations)
	part := pane.NewFillComponent()
	refresh := func() bool {
		part.Show([]any{l.found, l.under, l.failed, l.said, words.Current()}, l.page)
		return l.desk.view.Exists
	}
	refresh()
	s.stack.Push(pane.Page{Object: part.Object(), Refresh: refresh, OnBack: l.leave})
}

func (l *letters) leave() {
	l.open, l.said = false, ""
	l.desk.screen.back()
}

func (l *letters) page() fyne.CanvasObject {
	var objects []fyne.CanvasObject
	if l.found.Due > 0 || l.found.Withdrawn { // else the list says all
		objects = append(objects, widget.NewText(l.summary(), widget.StyleHeading))
	}
	trouble := l.trouble()
	for _, k := range letterKinds {
		if n := l.count(k.key); n > 0 {
			objects = append(objects, labelText(joined(words.T("letters.kind."+k.key), words.Number(n))))
		}
		for _, p := range l.found.People {
			if kindOf(p) == k.key {
				objects = append(objects, l.row(p, k.icon, trouble))
			}
		}
	}
	var notices []fyne.CanvasObject
	switch {
	case l.said != "":
		notices = append(notices, widget.NewBanner(widget.BannerNotice, l.said, "", nil))
	case l.failed != "":
		notices = append(notices, widget.NewBanner(widget.BannerError, words.Refusal(l.failed), words.T("common.retry"), func() { l.ask(l.desk.screen.actions.Invitations); l.desk.screen.Refresh() }))
	case trouble != "":
		notices = append(notices, widget.NewBanner(widget.BannerOffline, words.T("letters.why."+trouble), "", nil))
	}
	buttons := []fyne.CanvasObject{widget.NewButton(words.T("letters.copy"), widget.Outlined, l.copy).WithIcon(icons.Copy)}
	if l.found.Due > 0 {
		kind := widget.Filled
		if l.found.Withdrawn { // nobody is invited again by the way
			kind = widget.Outlined
		}
		send := widget.NewButton(words.N("letters.send", l.found.Due), kind, func() { l.send(protocol.SendInvitations{}) }).WithIcon(icons.Send)
		send.SetEnabled(!l.under)
		buttons = append(buttons, send)
	}
	return pane.FormLayout(words.T("letters.title"), l.leave, pane.Footer(widget.Flow(theme.Gap, buttons...), notices...), append(objects, l.rare()...)...)
}

// rare is what is seldom done, below the list.
func (l *letters) rare() []fyne.CanvasObject {
	var buttons []fyne.CanvasObject
	if l.desk.screen.leads.Save != nil {
		buttons = append(buttons, widget.NewButton(words.T("letters.phones"), widget.Outlined, l.savePhones).WithIcon(icons.Download))
	}
	if !l.found.Withdrawn && slices.ContainsFunc(l.found.People, func(p protocol.Invitee) bool {
		return p.State == protocol.EmailSent || p.State == protocol.EmailQueued
	}) {
		withdraw := widget.NewButton(words.T("letters.withdraw"), widget.Danger, l.withdraw).WithIcon(icons.X)
		withdraw.SetEnabled(!l.under)
		buttons = append(buttons, withdraw)
	}
	if len(buttons) == 0 {
		return nil
	}
	return []fyne.CanvasObject{widget.Divider(), widget.Flow(theme.Gap, buttons...)}
}

// trouble is what is the matter with the office's mail server, "" for nothing: all that wait have the same.
func (l *letters) trouble() string {
	for _, p := range l.found.People {
		if p.State == protocol.EmailQueued && ofTheOffice(p.Code) {
			return p.Code
		}
	}
	return ""
}

// row is one person; what is said above of all who wait is not said again.
func (l *letters) row(p protocol.Invitee, icon icons.Name, trouble string) fyne.CanvasObject {
	why := whyOf(p)
	if p.State == protocol.EmailQueued && p.Code == trouble {
		why = ""
	}
	data := widget.CardData{Badge: widget.Badge{Icon: icon}, Title: p.Name, Subtitle: joinedBy("\n", joined(p.Mail, p.Phone), why), Compact: true}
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

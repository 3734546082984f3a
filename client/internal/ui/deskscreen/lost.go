package deskscreen

import (
	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/pane"
	"phonghop/client/internal/ui/widget"
	"phonghop/client/internal/ui/words"
	"phonghop/shared/meeting"
	"phonghop/shared/protocol"
	"phonghop/shared/workday"
)

// lostDevice lets one of a person's devices be chosen that is lost.
type lostDevice struct {
	screen *Screen
	person meeting.PersonID
	part   *pane.Component

	devices []protocol.SignedInDevice
	asked   int // counts answers
	under   bool
	failed  string
}

func (s *Screen) openLostDevice(who meeting.PersonID) {
	l := &lostDevice{screen: s, person: who, part: pane.NewFillComponent()}
	l.ask()
	l.refresh()
	s.stack.Push(pane.Page{Object: l.part.Object(), Refresh: l.refresh})
}

// ask fetches where the person is signed in.
func (l *lostDevice) ask() {
	l.under, l.failed = true, ""
	l.screen.actions.Devices(l.person, func(found []protocol.SignedInDevice, code string) {
		l.screen.life.Post(func() {
			l.under, l.failed = false, code
			l.asked++
			if code == "" {
				l.devices = found
			}
			l.screen.stack.Refresh()
		})
	})
}

func (l *lostDevice) refresh() bool {
	p, there := l.screen.rosterPerson(l.person)
	if there {
		l.part.Show([]any{p.Name, l.asked, l.under, l.failed, words.Current()}, func() fyne.CanvasObject {
			objects := []fyne.CanvasObject{widget.NewText(p.Name, widget.StyleHeading), widget.NewText(words.T("lost.help"), widget.StyleSecondary)}
			return pane.FormLayout(words.T("lost.title"), l.screen.back, nil, append(objects, l.rows(p.Name)...)...)
		})
	}
	return there
}

func (l *lostDevice) rows(name string) (out []fyne.CanvasObject) {
	for _, d := range l.devices {
		out = append(out, l.row(name, d))
	}
	switch {
	case l.failed != "":
		out = append(out, widget.NewBanner(widget.BannerError, words.Refusal(l.failed), words.T("common.retry"), func() { l.ask(); l.refresh() }))
	case l.under:
		out = append(out, widget.NewText(words.T("common.loading"), widget.StyleSecondary))
	case len(l.devices) == 0:
		out = append(out, widget.NewText(words.T("lost.none"), widget.StyleSecondary))
	}
	return out
}

// row is one device. The one in hand is not lost, and one that was reported need not be again.
func (l *lostDevice) row(name string, d protocol.SignedInDevice) fyne.CanvasObject {
	title := d.Device.Name
	if title == "" {
		title = words.T("lost.unnamed")
	}
	since := d.Since.In(workday.Zone)
	data := widget.CardData{Badge: widget.Badge{Icon: icons.Monitor}, Title: title, Subtitle: words.T("lost.since", words.Clock(since), words.Date(since))}
	switch {
	case d.Current:
		data.Subtitle = joinedBy("\n", data.Subtitle, words.T("lost.here"))
		return widget.NewCard(data, nil)
	case d.Wipe == protocol.WipeAll:
		data.Subtitle = joinedBy("\n", data.Subtitle, words.T("lost.reported"))
		return widget.NewCard(data, nil)
	case d.Wipe != "":
		data.Subtitle = joinedBy("\n", data.Subtitle, words.T("lost.signed_out"))
	}
	data.Chevron = true
	return widget.NewCard(data, func() {
		l.screen.ask(widget.Confirmation{Title: words.T("lost.ask", title), Help: words.T("lost.ask_help", name), Yes: words.T("lost.report"), No: words.T("common.cancel"), Destructive: true},
			func() { l.report(d.ID) })
	})
}

func (l *lostDevice) report(device string) {
	l.under = true
	l.refresh()
	l.screen.actions.ReportDeviceLost(l.person, device, func(code string) {
		l.screen.life.Post(func() {
			if code == "" || code == protocol.CodeNotFound { // it has signed out meanwhile
				l.ask()
			} else {
				l.under, l.failed = false, code
			}
			l.screen.stack.Refresh()
		})
	})
}

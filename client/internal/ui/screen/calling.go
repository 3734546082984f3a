package screen

import (
	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/calling"
	"phonghop/client/internal/device"
	"phonghop/client/internal/ui/theme"
	"phonghop/client/internal/ui/widget"
	"phonghop/client/internal/ui/words"
	"phonghop/shared/desk"
	"phonghop/shared/meeting"
)

// CallActions is calling for what one needs, seeing to it, and telling the others something; *controller.Controller has it.
type CallActions interface {
	AssistanceRequests(id string) calling.View
	RequestAssistance(id string, kind desk.ServiceKind, text string) (code string)
	SetRequestState(id string, call desk.ServiceRequestID, to desk.ServiceState) (code string)
	SendAnnouncement(id string, item meeting.ItemID, to meeting.PersonID, text string) (code string)
	// AnnouncementRecipients are those to whom something can be told alone.
	AnnouncementRecipients(id string) []device.PersonRow
	Announcements(id string) []calling.Announcement
	DismissAnnouncement(id string, n desk.AnnouncementID)
}

// callCard leads to who serves, or to the calls of others; nil where there is neither.
func (s *Shell) callCard(id string) fyne.CanvasObject {
	v := s.act.AssistanceRequests(id)
	data := widget.CardData{Badge: widget.Badge{Icon: icons.Bell}, Title: words.T("call.title"), Subtitle: words.T("call.lead"), Chevron: true, Compact: true}
	switch {
	case v.CanHandle && len(v.Waiting) > 0:
		data.Subtitle = words.N("call.waiting", len(v.Waiting))
	case v.CanHandle:
		data.Subtitle = words.T("call.nobody")
	case !v.CanRequest:
		return nil
	case len(v.Mine) > 0:
		last := v.Mine[len(v.Mine)-1]
		data.Subtitle = dotted(callWord(last.Kind), callState(last))
	}
	return widget.NewCard(data, func() { s.push(&callPage{shell: s, id: id, scroll: newScroll()}) })
}

func callWord(kind desk.ServiceKind) string { return words.T("call.kind." + string(kind)) }

func callState(c desk.ServiceRequest) string {
	if c.State == desk.Requested {
		return words.T("call.state.called")
	}
	return words.T("call.state." + string(c.State))
}

// noticeBanner is the oldest notice that was not put away; nil where there is none.
func (s *Shell) noticeBanner(id string) fyne.CanvasObject {
	all := s.act.Announcements(id)
	if len(all) == 0 {
		return nil
	}
	n := all[0]
	return widget.NewBanner(widget.BannerNotice, words.T("notice.from", n.From, n.Text), words.T("notice.read"), func() {
		s.act.DismissAnnouncement(id, n.ID)
		s.Update()
	})
}

// callPage has one button for each thing that one can need. Secretaries see above them who waits.
type callPage struct {
	still
	composing // a question to the secretary
	shell     *Shell
	id        string
	seen      calling.View
	scroll    *widget.Scroll
}

func (v *callPage) name() string { return words.T("call.title") }

func (v *callPage) model() any {
	v.seen = v.shell.act.AssistanceRequests(v.id)
	return []any{v.seen, words.Current()}
}

func (v *callPage) draw() fyne.CanvasObject {
	var objects []fyne.CanvasObject
	if v.seen.CanAnnounce { // first: many may wait
		objects = append(objects, widget.Flow(theme.Gap, widget.NewButton(words.T("notice.title"), widget.Outlined, func() {
			v.shell.push(&noticeForm{shell: v.shell, id: v.id, item: v.seen.Item, scroll: newScroll()})
		}).WithIcon(icons.Send), widget.NewButton(words.T("notice.alone"), widget.Outlined, func() {
			v.shell.push(&noticePeople{shell: v.shell, id: v.id, scroll: newScroll()})
		}).WithIcon(icons.User)))
	}
	if v.seen.CanHandle && len(v.seen.Waiting) == 0 {
		objects = append(objects, widget.NewText(words.T("call.nobody"), widget.StyleLead))
	}
	for _, c := range v.seen.Waiting {
		objects = append(objects, v.waiting(c))
	}
	if v.seen.CanRequest {
		objects = append(objects, v.own()...)
	}
	return widget.Frame(widget.NewTopBar(words.T("common.back"), v.shell.pop, v.name()), body(v.scroll, 680, objects...), nil)
}

// waiting is somebody who needs something, with what is done about it in one tap.
func (v *callPage) waiting(c calling.Request) fyne.CanvasObject {
	mark := func(key string, kind widget.ButtonKind, to desk.ServiceState) fyne.CanvasObject {
		return widget.NewButton(words.T(key), kind, func() { v.took(v.shell.act.SetRequestState(v.id, c.ID, to)) }).WithHeight(widget.HeightLarge)
	}
	seat := ""
	if c.Seat > 0 {
		seat = words.T("call.seat", c.Seat)
	}
	seen := ""
	if c.State == desk.Seen {
		seen = callState(c.ServiceRequest)
	}
	objects := []fyne.CanvasObject{widget.NewText(dotted(callWord(c.Kind), c.Who.Name), widget.StyleHeading),
		widget.NewText(dotted(words.Clock(c.Since.Local()), seat, c.Who.Position, seen), widget.StyleSecondary)}
	if c.Text != "" {
		objects = append(objects, widget.NewText(c.Text, widget.StyleBody))
	}
	buttons := []fyne.CanvasObject{mark("call.done", widget.Outlined, desk.Served)}
	if c.Kind == desk.Question && !c.Removed {
		buttons = append(buttons, widget.NewButton(words.T("call.answer"), widget.Outlined, func() {
			v.shell.push(&noticeForm{shell: v.shell, id: v.id, to: c.Who, answers: c.ID, scroll: newScroll()})
		}).WithHeight(widget.HeightLarge))
	}
	if c.State == desk.Requested {
		buttons = append([]fyne.CanvasObject{mark("call.seen", widget.Outlined, desk.Seen)}, buttons...)
	}
	return widget.NewPanel(widget.Column(8, append(objects, widget.Flow(theme.Gap, buttons...))...))
}

// own is what this person can call for, and where his calls stand.
func (v *callPage) own() []fyne.CanvasObject {
	objects := []fyne.CanvasObject{widget.NewText(words.T("call.need"), widget.StyleHeading)}
	for _, c := range v.seen.Mine {
		said := widget.NewText(dotted(callWord(c.Kind), callState(c)), widget.StyleBody)
		if !c.IsPending() {
			objects = append(objects, said)
			continue
		}
		objects = append(objects, widget.Row(theme.Gap, 0, said, widget.NewButton(words.T("call.withdraw"), widget.Outlined, func() { v.took(v.shell.act.SetRequestState(v.id, c.ID, desk.Withdrawn)) })))
	}
	var buttons []fyne.CanvasObject
	for _, kind := range desk.ServiceKinds {
		if kind != desk.Question {
			buttons = append(buttons, widget.NewButton(callWord(kind), widget.Outlined, func() { v.took(v.shell.act.RequestAssistance(v.id, kind, "")) }).WithHeight(widget.HeightLarge))
		}
	}
	v.compose(v.shell, "call/"+v.id, func() *widget.TextField {
		text := widget.NewTextField(words.T("call.ask"), "")
		text.OnSubmitted = func(string) { v.ask() }
		return text
	})
	return append(objects, widget.Flow(theme.Gap, buttons...), v.text, widget.Flow(theme.Gap, widget.NewButton(words.T("common.send"), widget.Outlined, v.ask).WithIcon(icons.Send)))
}

func (v *callPage) ask() {
	if v.text.Text() == "" {
		return // who has nothing to ask has pressed the wrong button
	}
	if !v.give(desk.MaxServiceText, func(text string) string { return v.shell.act.RequestAssistance(v.id, desk.Question, text) }) {
		v.scroll.Refresh()
		return
	}
	v.text.SetText("")
	v.written.MarkSaved()
	v.shell.Update()
}

func (v *callPage) took(code string) {
	v.shell.refused(code)
	v.shell.Update()
}

// noticeForm is where the chair or a secretary tells the others something.
type noticeForm struct {
	still
	composing
	shell  *Shell
	id     string
	item   meeting.ItemID // the running one, "" where none runs
	onItem bool
	to     device.PersonRow // the only one it is for; without ID it is for all
	// answers is the question that is answered by it, "" for none.
	answers desk.ServiceRequestID
	scroll  *widget.Scroll
}

func (v *noticeForm) name() string { return words.T("notice.title") }
func (v *noticeForm) model() any   { return words.Current() }

func (v *noticeForm) draw() fyne.CanvasObject {
	v.compose(v.shell, "notice/"+v.id+"/"+string(v.to.ID), func() *widget.TextField { return widget.NewTextArea(words.T("notice.text"), "", 3) })
	objects := []fyne.CanvasObject{v.text}
	if v.to.ID != "" {
		objects = []fyne.CanvasObject{widget.NewText(words.T("notice.to", v.to.Name), widget.StyleHeading), v.text}
	}
	if v.item != "" {
		at := map[bool]int{true: 1}[v.onItem]
		objects = append(objects, widget.NewChoice([]string{words.T("notice.all"), words.T("notice.item")}, at, func(i int) { v.onItem = i == 1 }))
	}
	return widget.Frame(widget.NewTopBar(words.T("common.back"), v.shell.pop, v.name()), body(v.scroll, 640,
		append(objects, widget.Flow(theme.Gap, widget.NewButton(words.T("common.send"), widget.Filled, v.send).WithHeight(widget.HeightLarge).WithIcon(icons.Send)))...), nil)
}

func (v *noticeForm) send() {
	item := meeting.ItemID("")
	if v.onItem {
		item = v.item
	}
	if !v.give(desk.MaxAnnouncementText, func(text string) string { return v.shell.act.SendAnnouncement(v.id, item, v.to.ID, text) }) {
		v.scroll.Refresh()
		return
	}
	if v.answers != "" {
		v.shell.act.SetRequestState(v.id, v.answers, desk.Served) // refused only where somebody was quicker
	}
	v.written.Discard()
	v.shell.pop()
	v.shell.note.show(words.T(v.shell.act.Meeting(v.id).Status.ConfirmationKey("notice.sent")))
}

// noticePeople is where who runs the meeting picks the one to whom he tells something alone.
type noticePeople struct {
	still
	shell  *Shell
	id     string
	seen   []device.PersonRow
	scroll *widget.Scroll
}

func (v *noticePeople) name() string { return words.T("notice.alone") }

func (v *noticePeople) model() any {
	v.seen = v.shell.act.AnnouncementRecipients(v.id)
	return []any{v.seen, words.Current()}
}

func (v *noticePeople) draw() fyne.CanvasObject {
	var objects []fyne.CanvasObject
	for _, p := range v.seen {
		objects = append(objects, widget.NewCard(widget.CardData{Badge: widget.Badge{Icon: icons.User}, Title: p.Name, Subtitle: dotted(p.Position, p.Unit), Compact: true}, func() {
			v.shell.pop()
			v.shell.push(&noticeForm{shell: v.shell, id: v.id, to: p, scroll: newScroll()})
		}))
	}
	return widget.Frame(widget.NewTopBar(words.T("common.back"), v.shell.pop, v.name()), body(v.scroll, 680, objects...), nil)
}

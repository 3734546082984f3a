package screen

import (
	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/requests"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/secretariat"
)

// ServiceCallActions covers service calls (requests for help) and announcements. *controller.Controller implements it.
type ServiceCallActions interface {
	AssistanceRequests(id string) requests.View
	RequestAssistance(id string, kind secretariat.ServiceKind, text string) (code string)
	SetRequestState(id string, call secretariat.ServiceRequestID, to secretariat.ServiceState) (code string)
	SendAnnouncement(id string, item meeting.ItemID, to meeting.PersonID, text string) (code string)
	// AnnouncementRecipients returns the people who can receive a private announcement.
	AnnouncementRecipients(id string) []device.PersonRow
	Announcements(id string) []requests.Announcement
	DismissAnnouncement(id string, n secretariat.AnnouncementID)
}

// callCard returns the card that opens the service call screen, or nil if the user can neither make nor serve calls.
func (s *Shell) callCard(id string) fyne.CanvasObject {
	v := s.actions.AssistanceRequests(id)
	data := widget.CardData{Badge: widget.Badge{Icon: icons.Bell}, Title: i18n.T("call.title"), Subtitle: i18n.T("call.lead"), Chevron: true, Compact: true}
	switch {
	case v.CanHandle && len(v.Waiting) > 0:
		data.Subtitle = i18n.N("call.waiting", len(v.Waiting))
	case v.CanHandle:
		data.Subtitle = i18n.T("call.nobody")
	case !v.CanRequest:
		return nil
	case len(v.Mine) > 0:
		last := v.Mine[len(v.Mine)-1]
		data.Subtitle = joinWithDots(callKindLabel(last.Kind), callStateLabel(last))
	}
	return widget.NewCard(data, func() { s.push(&callPage{shell: s, id: id, scroll: newScroll()}) })
}

func callKindLabel(kind secretariat.ServiceKind) string { return i18n.T("call.kind." + string(kind)) }

func callStateLabel(c secretariat.ServiceRequest) string {
	if c.State == secretariat.Requested {
		return i18n.T("call.state.called")
	}
	return i18n.T("call.state." + string(c.State))
}

// announcementBanner returns a banner for the oldest announcement that is not dismissed, or nil.
func (s *Shell) announcementBanner(id string) fyne.CanvasObject {
	all := s.actions.Announcements(id)
	if len(all) == 0 {
		return nil
	}
	n := all[0]
	return widget.NewBanner(widget.BannerNotice, i18n.T("notice.from", n.From, n.Text), i18n.T("notice.read"), func() {
		s.actions.DismissAnnouncement(id, n.ID)
		s.Update()
	})
}

// callPage is the service call screen, with one button per kind of request. Secretaries also see the pending calls
// above the buttons.
type callPage struct {
	baseView
	draftField // a question to the secretary
	shell      *Shell
	id         string
	data       requests.View
	scroll     *widget.Scroll
}

func (v *callPage) name() string { return i18n.T("call.title") }

func (v *callPage) model() any {
	v.data = v.shell.actions.AssistanceRequests(v.id)
	return []any{v.data, i18n.Current()}
}

func (v *callPage) draw() fyne.CanvasObject {
	var objects []fyne.CanvasObject
	if v.data.CanAnnounce { // placed first because the list of calls may be long
		objects = append(objects, widget.Flow(theme.Gap, widget.NewButton(i18n.T("notice.title"), widget.Outlined, func() {
			v.shell.push(&announcementForm{shell: v.shell, id: v.id, item: v.data.Item, scroll: newScroll()})
		}).WithIcon(icons.Send), widget.NewButton(i18n.T("notice.alone"), widget.Outlined, func() {
			v.shell.push(&recipientPicker{shell: v.shell, id: v.id, scroll: newScroll()})
		}).WithIcon(icons.User)))
	}
	if v.data.CanHandle && len(v.data.Waiting) == 0 {
		objects = append(objects, widget.NewText(i18n.T("call.nobody"), widget.StyleLead))
	}
	for _, c := range v.data.Waiting {
		objects = append(objects, v.pendingCallPanel(c))
	}
	if v.data.CanRequest {
		objects = append(objects, v.ownCallsSection()...)
	}
	return widget.Frame(widget.NewTopBar(i18n.T("common.back"), v.shell.pop, v.name()), scrollBody(v.scroll, 680, objects...), nil)
}

// pendingCallPanel shows a pending call with the buttons to handle it.
func (v *callPage) pendingCallPanel(c requests.Request) fyne.CanvasObject {
	mark := func(key string, kind widget.ButtonKind, to secretariat.ServiceState) fyne.CanvasObject {
		return widget.NewButton(i18n.T(key), kind, func() { v.handleResult(v.shell.actions.SetRequestState(v.id, c.ID, to)) }).WithHeight(widget.HeightLarge)
	}
	seat := ""
	if c.Seat > 0 {
		seat = i18n.T("call.seat", c.Seat)
	}
	seen := ""
	if c.State == secretariat.Seen {
		seen = callStateLabel(c.ServiceRequest)
	}
	objects := []fyne.CanvasObject{widget.NewText(joinWithDots(callKindLabel(c.Kind), c.Who.Name), widget.StyleHeading),
		widget.NewText(joinWithDots(i18n.Clock(c.Since.Local()), seat, c.Who.Position, seen), widget.StyleSecondary)}
	if c.Text != "" {
		objects = append(objects, widget.NewText(c.Text, widget.StyleBody))
	}
	buttons := []fyne.CanvasObject{mark("call.done", widget.Outlined, secretariat.Served)}
	if c.Kind == secretariat.Question && !c.Removed {
		buttons = append(buttons, widget.NewButton(i18n.T("call.answer"), widget.Outlined, func() {
			v.shell.push(&announcementForm{shell: v.shell, id: v.id, to: c.Who, replyTo: c.ID, scroll: newScroll()})
		}).WithHeight(widget.HeightLarge))
	}
	if c.State == secretariat.Requested {
		buttons = append([]fyne.CanvasObject{mark("call.seen", widget.Outlined, secretariat.Seen)}, buttons...)
	}
	return widget.NewPanel(widget.Column(8, append(objects, widget.Flow(theme.Gap, buttons...))...))
}

// ownCallsSection returns the status of the user's own calls and the controls to make a new one.
func (v *callPage) ownCallsSection() []fyne.CanvasObject {
	objects := []fyne.CanvasObject{widget.NewText(i18n.T("call.need"), widget.StyleHeading)}
	for _, c := range v.data.Mine {
		said := widget.NewText(joinWithDots(callKindLabel(c.Kind), callStateLabel(c)), widget.StyleBody)
		if !c.IsPending() {
			objects = append(objects, said)
			continue
		}
		objects = append(objects, widget.Row(theme.Gap, 0, said, widget.NewButton(i18n.T("call.withdraw"), widget.Outlined, func() { v.handleResult(v.shell.actions.SetRequestState(v.id, c.ID, secretariat.Withdrawn)) })))
	}
	var buttons []fyne.CanvasObject
	for _, kind := range secretariat.ServiceKinds {
		if kind != secretariat.Question {
			buttons = append(buttons, widget.NewButton(callKindLabel(kind), widget.Outlined, func() { v.handleResult(v.shell.actions.RequestAssistance(v.id, kind, "")) }).WithHeight(widget.HeightLarge))
		}
	}
	v.ensureField(v.shell, "call/"+v.id, func() *input.TextField {
		text := input.NewTextField(i18n.T("call.ask"), "")
		text.OnSubmitted = func(string) { v.sendQuestion() }
		return text
	})
	return append(objects, widget.Flow(theme.Gap, buttons...), v.text, widget.Flow(theme.Gap, widget.NewButton(i18n.T("common.send"), widget.Outlined, v.sendQuestion).WithIcon(icons.Send)))
}

func (v *callPage) sendQuestion() {
	if v.text.Text() == "" {
		return // an empty question is an accidental tap
	}
	if !v.submitText(secretariat.MaxServiceText, func(text string) string { return v.shell.actions.RequestAssistance(v.id, secretariat.Question, text) }) {
		v.scroll.Refresh()
		return
	}
	v.text.SetText("")
	v.draft.MarkSaved()
	v.shell.Update()
}

func (v *callPage) handleResult(code string) {
	v.shell.showResult(code)
	v.shell.Update()
}

// announcementForm is the screen on which the chair or a secretary writes an announcement.
type announcementForm struct {
	baseView
	draftField
	shell  *Shell
	id     string
	item   meeting.ItemID // the running item, or "" if there is none
	onItem bool
	to     device.PersonRow // the only recipient; an empty ID means everybody
	// replyTo is the service call that the announcement answers, or "".
	replyTo secretariat.ServiceRequestID
	scroll  *widget.Scroll
}

func (v *announcementForm) name() string { return i18n.T("notice.title") }
func (v *announcementForm) model() any   { return i18n.Current() }

func (v *announcementForm) draw() fyne.CanvasObject {
	v.ensureField(v.shell, "notice/"+v.id+"/"+string(v.to.ID), func() *input.TextField { return input.NewTextArea(i18n.T("notice.text"), "", 3) })
	objects := []fyne.CanvasObject{v.text}
	if v.to.ID != "" {
		objects = []fyne.CanvasObject{widget.NewText(i18n.T("notice.to", v.to.Name), widget.StyleHeading), v.text}
	}
	if v.item != "" {
		at := map[bool]int{true: 1}[v.onItem]
		objects = append(objects, input.NewChoice([]string{i18n.T("notice.all"), i18n.T("notice.item")}, at, func(i int) { v.onItem = i == 1 }))
	}
	return widget.Frame(widget.NewTopBar(i18n.T("common.back"), v.shell.pop, v.name()), scrollBody(v.scroll, 640,
		append(objects, widget.Flow(theme.Gap, widget.NewButton(i18n.T("common.send"), widget.Filled, v.send).WithHeight(widget.HeightLarge).WithIcon(icons.Send)))...), nil)
}

func (v *announcementForm) send() {
	item := meeting.ItemID("")
	if v.onItem {
		item = v.item
	}
	if !v.submitText(secretariat.MaxAnnouncementText, func(text string) string { return v.shell.actions.SendAnnouncement(v.id, item, v.to.ID, text) }) {
		v.scroll.Refresh()
		return
	}
	if v.replyTo != "" {
		v.shell.actions.SetRequestState(v.id, v.replyTo, secretariat.Served) // fails only if someone else has already served the call
	}
	v.draft.Discard()
	v.shell.pop()
	v.shell.toast.show(i18n.T(v.shell.actions.Meeting(v.id).Status.ConfirmationKey("notice.sent")))
}

// recipientPicker is the screen for choosing the recipient of a private announcement.
type recipientPicker struct {
	baseView
	shell  *Shell
	id     string
	data   []device.PersonRow
	scroll *widget.Scroll
}

func (v *recipientPicker) name() string { return i18n.T("notice.alone") }

func (v *recipientPicker) model() any {
	v.data = v.shell.actions.AnnouncementRecipients(v.id)
	return []any{v.data, i18n.Current()}
}

func (v *recipientPicker) draw() fyne.CanvasObject {
	var objects []fyne.CanvasObject
	for _, p := range v.data {
		objects = append(objects, widget.NewCard(widget.CardData{Badge: widget.Badge{Icon: icons.User}, Title: p.Name, Subtitle: joinWithDots(p.Position, p.Unit), Compact: true}, func() {
			v.shell.pop()
			v.shell.push(&announcementForm{shell: v.shell, id: v.id, to: p, scroll: newScroll()})
		}))
	}
	return widget.Frame(widget.NewTopBar(i18n.T("common.back"), v.shell.pop, v.name()), scrollBody(v.scroll, 680, objects...), nil)
}

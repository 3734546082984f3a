package requestscreen

import (
	"slices"

	"fyne.io/fyne/v2"
	"github.com/google/uuid"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/sitting/requests"
	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/secretariat"
)

func serviceRequestKindLabel(kind secretariat.ServiceKind) string {
	return i18n.T("service.kind." + string(kind))
}

func serviceRequestStateLabel(c secretariat.ServiceRequest) string {
	if c.State == secretariat.ServiceRequestNew {
		return i18n.T("service.state.called")
	}
	return i18n.T("service.state." + string(c.State))
}

// PendingCallsSection returns a banner with the oldest pending assistance request, for screens on which a secretary
// stays for long. Its button opens the list of requests. The section is empty if nobody waits.
func PendingCallsSection(env shell.Env, meetingID string) display.Section {
	calls := env.Requests.AssistanceRequests(meetingID).OpenRequests
	return display.Section{Model: calls, Draw: func() []fyne.CanvasObject {
		if len(calls) == 0 {
			return nil
		}
		text := display.JoinWithDots(i18n.N("service.waiting", len(calls)), serviceRequestKindLabel(calls[0].Kind), calls[0].Requester.Name)
		open := func() { env.Shell.Go(route.ServiceRequests{Meeting: meetingID}) }
		return []fyne.CanvasObject{widget.NewBanner(widget.BannerNotice, text, i18n.T("common.open"), open)}
	}}
}

// AnnouncementBanner returns a banner for the oldest announcement that is not dismissed, or nil.
func AnnouncementBanner(env shell.Env, meetingID string) fyne.CanvasObject {
	all := env.Requests.Announcements(meetingID)
	if len(all) == 0 {
		return nil
	}

	n := all[0]
	return widget.NewBanner(widget.BannerNotice, display.AnnouncementText(n), i18n.T("announcement.read"), func() {
		env.Requests.DismissAnnouncement(meetingID, n.ID)
		env.Shell.Update()
	})
}

var _ = shell.Handle(openRequests)

// openRequests shows the assistance requests of a meeting.
func openRequests(env shell.Env, r route.ServiceRequests) {
	env.Shell.Push(&serviceRequestPage{Env: env, meetingID: r.Meeting, scroll: pane.NewScroll()})
}

// serviceRequestPage is the screen for assistance requests, with one button per kind of request. Secretaries also see
// the pending requests above the buttons.
type serviceRequestPage struct {
	pane.PanelView
	shell.TextFieldWithDraft // a question to the secretary
	shell.Env
	meetingID    string
	requestsView requests.View
	scroll       *widget.Scroll
}

func (v *serviceRequestPage) Title() string { return i18n.T("service.title") }

func (v *serviceRequestPage) Model() any {
	v.requestsView = v.Requests.AssistanceRequests(v.meetingID)
	return v.requestsView
}

func (v *serviceRequestPage) Draw() fyne.CanvasObject {
	var objects []fyne.CanvasObject
	if v.requestsView.CanSendAnnouncements { // placed first because the list of calls may be long
		objects = append(objects,
			widget.NewWrappingRow(theme.Gap, widget.NewButton(i18n.T("announcement.title"), widget.ButtonTinted, func() {
				(&announcementForm{Env: v.Env, meetingID: v.meetingID, item: v.requestsView.Item}).show()
			}).WithIcon(icons.Send), widget.NewButton(i18n.T("announcement.alone"), widget.ButtonTinted, func() {
				v.Shell.Push(&recipientPicker{Env: v.Env, meetingID: v.meetingID, scroll: pane.NewScroll()})
			}).WithIcon(icons.User)),
		)
	}

	if v.requestsView.CanHandleRequests && len(v.requestsView.OpenRequests) == 0 {
		objects = append(objects, widget.NewText(i18n.T("service.nobody"), widget.StyleSecondary))
	}

	for _, c := range v.requestsView.OpenRequests {
		objects = append(objects, v.buildPendingRequestPanel(c))
	}

	if v.requestsView.CanRequestAssistance {
		objects = append(objects, v.buildOwnRequestsSection()...)
	}

	return v.Shell.ColumnPage(v.Title(), v.scroll, 680, objects...)
}

// buildPendingRequestPanel shows a pending assistance request with the buttons to handle it.
func (v *serviceRequestPage) buildPendingRequestPanel(c requests.AssistanceRequest) fyne.CanvasObject {
	mark := func(key string, kind widget.ButtonKind, to secretariat.ServiceState) fyne.CanvasObject {
		return widget.NewButton(i18n.T(key), kind, func() {
			v.Shell.ShowCommandResult(v.Device.Submit(v.meetingID, meeting.SetServiceState{Call: c.ID, State: to}))
		})
	}

	seat := ""
	if c.SeatNumber > 0 {
		seat = i18n.T("service.seat", c.SeatNumber)
	}

	seen := ""
	if c.State == secretariat.ServiceRequestSeen {
		seen = serviceRequestStateLabel(c.ServiceRequest)
	}

	objects := []fyne.CanvasObject{
		widget.NewText(display.JoinWithDots(serviceRequestKindLabel(c.Kind), c.Requester.Name), widget.StyleHeading),
		widget.NewText(
			display.JoinWithDots(datefmt.Time(c.RequestedAt.Local()), seat, c.Requester.FullPosition(), seen),
			widget.StyleSecondary,
		),
	}
	if c.Text != "" {
		objects = append(objects, widget.NewText(c.Text, widget.StyleBody))
	}

	buttons := []fyne.CanvasObject{mark("service.done", widget.ButtonTinted, secretariat.ServiceRequestDone)}
	if c.Kind == secretariat.ServiceKindQuestion && !c.RequesterRemoved {
		buttons = append(buttons, widget.NewButton(i18n.T("service.answer"), widget.ButtonTinted, func() {
			(&announcementForm{Env: v.Env, meetingID: v.meetingID, recipient: c.Requester, requestBeingAnswered: c.ID}).show()
		}))
	}

	if c.State == secretariat.ServiceRequestNew {
		buttons = append([]fyne.CanvasObject{mark("service.seen", widget.ButtonTinted, secretariat.ServiceRequestSeen)}, buttons...)
	}

	objects = append(objects, widget.NewWrappingRow(theme.Gap, buttons...))
	return widget.NewPanel(widget.Column(8, objects...))
}

// buildOwnRequestsSection returns the status of the user's own assistance requests and the controls to make a new one.
func (v *serviceRequestPage) buildOwnRequestsSection() []fyne.CanvasObject {
	var buttons []fyne.CanvasObject
	for _, kind := range secretariat.ServiceKinds {
		if kind != secretariat.ServiceKindQuestion {
			buttons = append(buttons, widget.NewButton(serviceRequestKindLabel(kind), widget.ButtonTinted, func() {
				v.Shell.ShowCommandResult(v.Device.Submit(v.meetingID, meeting.RequestService{
					Call: secretariat.ServiceRequestID(uuid.NewString()),
					Type: kind,
				}))
			}))
		}
	}

	objects := []fyne.CanvasObject{
		widget.NewText(i18n.T("service.need"), widget.StyleHeading),
		widget.NewWrappingRow(theme.Gap, buttons...),
	}
	for _, c := range v.requestsView.OwnRequests {
		state := serviceRequestStateLabel(c)
		if slices.Contains(v.requestsView.UnsentRequests, c.ID) {
			state = i18n.T("vote.waiting")
		}

		caption := widget.NewText(display.JoinWithDots(serviceRequestKindLabel(c.Kind), state), widget.StyleBody)
		if !c.IsPending() {
			objects = append(objects, caption)
			continue
		}

		objects = append(objects,
			widget.Row(theme.Gap, 0, caption, widget.NewButton(i18n.T("service.withdraw"), widget.ButtonTinted, func() {
				v.Shell.ShowCommandResult(v.Device.Submit(v.meetingID, meeting.SetServiceState{
					Call:  c.ID,
					State: secretariat.ServiceRequestWithdrawn,
				}))
			})),
		)
	}

	v.EnsureField(v.Shell, "call/"+v.meetingID, func() *input.TextField {
		text := input.NewTextField(i18n.T("service.ask"), "")
		text.OnSubmitted = func(string) { v.sendQuestion() }
		return text
	})

	return append(objects, v.Field, widget.NewWrappingRow(
		theme.Gap,
		widget.NewButton(i18n.T("common.send"), widget.ButtonTinted, v.sendQuestion).WithIcon(icons.Send),
	))
}

func (v *serviceRequestPage) sendQuestion() {
	if v.Field.Text() == "" {
		return // an empty question is an accidental tap
	}

	if !v.SubmitText(secretariat.MaxServiceTextLen, func(text string) error {
		return v.Device.Submit(v.meetingID, meeting.RequestService{
			Call: secretariat.ServiceRequestID(uuid.NewString()),
			Type: secretariat.ServiceKindQuestion,
			Text: text,
		})
	}) {
		v.scroll.Refresh()
		return
	}

	v.Field.SetText("")
	v.Draft.MarkSaved()
	v.Shell.Update()
}

// announcementForm is the dialog in which the chair or a secretary writes an announcement.
type announcementForm struct {
	shell.TextFieldWithDraft
	shell.Env
	meetingID                string
	item                     meeting.ItemID // the running item, or "" if there is none
	isAboutCurrentAgendaItem bool
	recipient                device.PersonRow // the only recipient; an empty ID means everybody
	// requestBeingAnswered is the assistance request that the announcement answers, or "".
	requestBeingAnswered secretariat.ServiceRequestID
}

func (v *announcementForm) show() {
	v.EnsureField(v.Shell, "notice/"+v.meetingID+"/"+string(v.recipient.ID), func() *input.TextField {
		return input.NewTextArea(i18n.T("announcement.text"), "", 3)
	})

	objects := []fyne.CanvasObject{v.Field}
	if v.recipient.ID != "" {
		objects = []fyne.CanvasObject{widget.NewText(i18n.T("announcement.to", v.recipient.Name), widget.StyleBody), v.Field}
	}

	if v.item != "" {
		at := map[bool]int{true: 1}[v.isAboutCurrentAgendaItem]
		objects = append(objects, input.NewChoice(
			[]string{i18n.T("announcement.all"), i18n.T("announcement.item")},
			at,
			func(i int) { v.isAboutCurrentAgendaItem = i == 1 },
		))
	}

	v.Shell.ShowForm(shell.FormDialog{
		Title:       i18n.T("announcement.title"),
		SubmitLabel: i18n.T("common.send"),
		Objects:     objects,
		Submit:      v.send,
	})
}

func (v *announcementForm) send() bool {
	item := meeting.ItemID("")
	if v.isAboutCurrentAgendaItem {
		item = v.item
	}

	if !v.SubmitText(secretariat.MaxAnnouncementTextLen, func(text string) error {
		return v.Device.Submit(v.meetingID, meeting.Announce{
			Notice: secretariat.AnnouncementID(uuid.NewString()),
			Item:   item,
			To:     v.recipient.ID,
			Text:   text,
		})
	}) {
		return false
	}

	if v.requestBeingAnswered != "" {
		// fails only if someone else has already served the call
		_ = v.Device.Submit(v.meetingID, meeting.SetServiceState{Call: v.requestBeingAnswered, State: secretariat.ServiceRequestDone})
	}

	v.Draft.Discard()
	v.Shell.ShowSent(v.Agenda.Meeting(v.meetingID).Status, "announcement.sent")
	return true
}

// recipientPicker is the screen for choosing the recipient of a private announcement.
type recipientPicker struct {
	pane.PanelView
	shell.Env
	meetingID  string
	recipients []device.PersonRow
	scroll     *widget.Scroll
}

func (v *recipientPicker) Title() string { return i18n.T("announcement.alone") }

func (v *recipientPicker) Model() any {
	v.recipients = v.Requests.AnnouncementRecipients(v.meetingID)
	return v.recipients
}

func (v *recipientPicker) Draw() fyne.CanvasObject {
	var objects []fyne.CanvasObject
	for _, p := range v.recipients {
		objects = append(objects,
			widget.NewCard(widget.CardData{Badge: widget.Badge{Icon: icons.User}, Title: p.Name, Subtitle: p.FullPosition()}, func() {
				v.Shell.Pop()
				(&announcementForm{Env: v.Env, meetingID: v.meetingID, recipient: p}).show()
			}),
		)
	}

	return v.Shell.ColumnPage(v.Title(), v.scroll, 680, objects...)
}

package speakscreen

import (
	"time"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/speakers"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/a11y"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/floor"
	"phonghop/shared/domain/meeting"
)

// floorControls provides the user's controls for speaking: the request button, the queue position, and a banner during
// the user's turn.
type floorControls struct {
	*Area
	meetingID string
	floorView speakers.SpeakerQueueView
}

// floorControlsModel is the state that the request-to-speak controls show. The remaining speaking time is shown in
// whole minutes, because a countdown in seconds would make the speaker feel rushed.
type floorControlsModel struct {
	HasRequestToSpeakButton, IsLastSpeakingMinute bool
	CanQueueOtherSpeakers                         bool
	QueuePosition                                 int
	Kind                                          floor.Kind
	SpeakingTurnText                              string
}

func (s *floorControls) Model() any {
	s.floorView = s.Speakers.Floor(s.meetingID)
	s.announceSpeaker()
	return floorControlsModel{HasRequestToSpeakButton: s.hasRequestToSpeakButton(), CanQueueOtherSpeakers: s.canQueueOtherSpeakers(), IsLastSpeakingMinute: s.floorView.Speaker.InLastMinute(), QueuePosition: s.floorView.QueuePosition, Kind: s.floorView.RequestKind, SpeakingTurnText: s.speakingTurnText()}
}

// announceSpeaker has a screen reader name each new speaker.
func (s *floorControls) announceSpeaker() {
	speaker := s.floorView.Speaker
	switch {
	case speaker.ID == s.announcedSpeaker || speaker.ID == "":
	case s.floorView.IsSpeaking:
		a11y.Announce(i18n.T("a11y.your_turn"))
	default:
		a11y.Announce(i18n.T("a11y.speaker", speaker.Name))
	}
	s.announcedSpeaker = speaker.ID
}

// IsSpeaking implements display.RequestToSpeakControls.
func (s *floorControls) IsSpeaking() bool { return s.floorView.IsSpeaking }

// hasRequestToSpeakButton reports whether the user is in the speaker queue or may ask to speak.
func (s *floorControls) hasRequestToSpeakButton() bool {
	return s.floorView.CanRequestToSpeak || s.floorView.CanRaisePointOfOrder || s.floorView.CanWithdrawRequest
}

// canQueueOtherSpeakers reports whether these controls let the user add other people to the speaker queue. They do so
// for a user who manages the queue but has no chair's console to do it in.
func (s *floorControls) canQueueOtherSpeakers() bool {
	return s.floorView.CanAddSpeakers && !s.floorView.CanGiveFloor
}

// speakingTurnText returns the message that it is the user's turn to speak, with the remaining time. At other times it
// returns "".
func (s *floorControls) speakingTurnText() string {
	at := s.floorView.Speaker
	switch {
	case !s.floorView.IsSpeaking:
		return ""
	case !at.HasTimeLimit:
		return i18n.T("floor.yours")
	case at.Remaining <= 0:
		return i18n.T("floor.time_over")
	case at.InLastMinute():
		return i18n.T("floor.last_minute")
	}
	return i18n.T("floor.yours_left", int((at.Remaining+time.Minute-1)/time.Minute))
}

// Banner returns a banner with a finish button during the user's turn to speak, and nil at other times.
func (s *floorControls) Banner() fyne.CanvasObject {
	mine := s.speakingTurnText()
	if mine == "" {
		return nil
	}
	return widget.NewBanner(widget.BannerNotice, display.JoinWithDots(mine, display.MeetingAndItem("", s.floorView.ItemNumber)), i18n.T("floor.done"), func() { s.Shell.ShowCommandResult(s.Speakers.EndSpeech(s.meetingID, "")) })
}

// Button returns the button that asks to speak or shows the queue position, or nil if the user cannot ask.
func (s *floorControls) Button() fyne.CanvasObject {
	if s.canQueueOtherSpeakers() && s.floorView.QueuePosition == 0 { // that list includes the user
		return widget.NewButton(i18n.T("floor.enter"), widget.ButtonTinted, func() { s.Shell.Push(newRaisedHandsPage(s.Area, s.meetingID)) }).WithHeight(widget.ButtonHeightLarge).WithIcon(icons.Hand)
	}
	if !s.hasRequestToSpeakButton() {
		return nil
	}
	word := i18n.T("floor.ask")
	if s.floorView.QueuePosition > 0 {
		word = i18n.T("floor.turn", s.floorView.QueuePosition)
	}
	return widget.NewButton(word, widget.ButtonTinted, s.onTapped).WithHeight(widget.ButtonHeightLarge).WithIcon(icons.Hand)
}

// ToolbarButton is the toolbar variant of Button.
func (s *floorControls) ToolbarButton() *widget.IconButton {
	if !s.hasRequestToSpeakButton() {
		return nil
	}
	word := i18n.T("floor.ask_short")
	if s.floorView.QueuePosition > 0 {
		word = i18n.T("floor.turn_short", s.floorView.QueuePosition)
	}
	b := widget.NewIconButton(icons.Hand, word, s.onTapped)
	b.SetSelected(s.floorView.QueuePosition > 0)
	return b
}

// onTapped sends an ordinary request to speak. If the user cannot make such a request now, onTapped shows the dialog
// with the speaking options instead.
func (s *floorControls) onTapped() {
	if s.floorView.CanRequestToSpeak {
		s.requestToSpeak(floor.NewPoint)
		return
	}
	s.showOptions()
}

func (s *floorControls) requestToSpeak(kind floor.Kind) {
	err := s.Commands.Submit(s.meetingID, meeting.RequestFloor{Item: s.floorView.Item, Type: kind})
	s.Shell.ShowCommandResult(err)
	if err == nil {
		s.Shell.ShowSent(s.Agenda.Meeting(s.meetingID).Status, "floor.asked")
	}
}

// showOptions shows the queue position and lets the user add a topic, change the kind of request or withdraw it.
func (s *floorControls) showOptions() {
	v := s.floorView
	var popup *widget.Dialog
	button := func(key string, icon icons.Name, do func()) fyne.CanvasObject {
		return widget.NewButton(i18n.T(key), widget.ButtonTinted, func() {
			popup.Hide()
			do()
		}).WithIcon(icon)
	}
	withdraw := func(key string, kind floor.Kind) fyne.CanvasObject {
		return button(key, icons.X, func() { s.Shell.ShowCommandResult(s.Speakers.WithdrawRequestToSpeak(s.meetingID, "", kind)) })
	}
	title := i18n.T("floor.closed")
	if v.QueuePosition > 0 {
		title = i18n.T("floor.turn", v.QueuePosition)
	}
	objects := []fyne.CanvasObject{widget.Column(2, widget.NewText(display.MeetingAndItem(v.MeetingTitle, v.ItemNumber), widget.StyleSecondary), widget.NewText(title, widget.StyleHeading))}
	if v.QueuePosition > 0 {
		objects = append(objects, s.topicField(func() { popup.Hide() }, func() { popup.Refresh() }))
	}
	hasOrdinaryRequest := v.QueuePosition > 0 && v.RequestKind != floor.PointOfOrder
	for _, kind := range []floor.Kind{floor.NewPoint, floor.Reply} {
		if kind != v.RequestKind && (hasOrdinaryRequest || !v.QueueClosed) {
			objects = append(objects, button("floor.kind."+string(kind), icons.Hand, func() { s.requestToSpeak(kind) }))
		}
	}
	if v.HasPointOfOrder {
		objects = append(objects, withdraw("floor.withdraw_order", floor.PointOfOrder))
	} else {
		objects = append(objects, button("floor.kind.point_of_order", icons.TriangleAlert, func() { s.requestToSpeak(floor.PointOfOrder) }))
	}
	if hasOrdinaryRequest {
		objects = append(objects, withdraw("floor.withdraw", v.RequestKind))
	}
	objects = append(objects, button("overview.title", icons.Users, func() { s.openOverview(s.meetingID) }),
		widget.NewButton(i18n.T("common.close"), widget.ButtonPlain, func() { popup.Hide() }))
	popup = widget.NewDialog(widget.NewScroll(widget.WithPadding(4, 0, widget.Column(theme.Gap, objects...))), 460)
	popup.ShowOn(s.Shell.Window.Canvas())
}

// topicField returns the text field and the send button for the topic of a request to speak. onRefused is called
// after an error is shown under the field.
func (s *floorControls) topicField(onSent, onRefused func()) fyne.CanvasObject {
	topic := shell.TextFieldWithDraft{Field: input.NewTextField(i18n.T("floor.topic"), i18n.T("floor.topic_hint"))}
	topic.Field.SetText(s.floorView.Topic)
	send := func() {
		if !topic.SubmitText(floor.MaxTopic, func(text string) error { return s.Speakers.SetTopic(s.meetingID, text) }) {
			onRefused()
			return
		}
		onSent()
		s.Shell.ShowSent(s.Agenda.Meeting(s.meetingID).Status, "floor.topic_sent")
	}
	topic.Field.OnSubmitted = func(string) { send() }
	return widget.Column(8, topic.Field, widget.NewButton(i18n.T("floor.topic_send"), widget.ButtonFilled, send).WithIcon(icons.Send), widget.Divider())
}

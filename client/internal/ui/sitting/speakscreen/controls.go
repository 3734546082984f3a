package speakscreen

import (
	"time"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/sitting/speakers"
	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/a11y"
	"phonghop/client/internal/ui/kit/clock"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/floor"
	"phonghop/shared/domain/meeting"
)

// FloorControls are the user's controls for speaking in one meeting: the request button, the queue position, and a banner during
// the user's turn. The agenda and the reader show them.
type FloorControls struct {
	shell.Env
	meetingID string
	floorView speakers.SpeakerQueueView
	aid       *speakingAid
}

// NewFloorControls creates the controls for a meeting.
func NewFloorControls(env shell.Env, meetingID string) *FloorControls {
	return &FloorControls{Env: env, meetingID: meetingID}
}

// floorControlsModel is the state that the request-to-speak controls show. The remaining speaking time is shown in
// whole minutes, because a countdown in seconds would make the speaker feel rushed.
type floorControlsModel struct {
	HasRequestToSpeakButton, IsLastSpeakingMinute bool
	CanQueueOtherSpeakers, IsRequestUnsent        bool
	QueuePosition                                 int
	Kind                                          floor.Kind
	SpeakingTurnText                              string
	Aid                                           aidModel
}

// Model loads and returns what the controls show. The other methods use the state of its last call.
func (s *FloorControls) Model() any {
	s.floorView = s.Speakers.Floor(s.meetingID)
	s.announceSpeaker()
	if at := s.floorView.Speaker; s.floorView.IsSpeaking && at.HasTimeLimit() {
		clock.UpdateAtNext(time.Minute, at.Since.Add(at.Limit))
	}

	return floorControlsModel{
		HasRequestToSpeakButton: s.hasRequestToSpeakButton(),
		CanQueueOtherSpeakers:   s.canQueueOtherSpeakers(),
		IsLastSpeakingMinute:    s.floorView.IsSpeaking && s.floorView.Speaker.InLastMinute(clock.Now()),
		QueuePosition:           s.floorView.QueuePosition,
		Kind:                    s.floorView.RequestKind,
		Aid:                     s.loadAid(),
		SpeakingTurnText:        s.speakingTurnText(),
		IsRequestUnsent:         s.floorView.IsRequestUnsent,
	}
}

// announcedSpeaker is shared by all controls of a window, so that each speaker is named once. Its id is "" while nobody has the floor.
type announcedSpeaker struct{ id meeting.PersonID }

// announceSpeaker has a screen reader name each new speaker.
func (s *FloorControls) announceSpeaker() {
	speaker := s.floorView.Speaker
	announced := shell.State[announcedSpeaker](s.Shell)
	switch {
	case speaker.ID == announced.id || speaker.ID == "": // no new speaker
	case s.floorView.IsSpeaking:
		a11y.Announce(i18n.T("a11y.your_turn"))
	default:
		a11y.Announce(i18n.T("a11y.speaker", speaker.Name))
	}

	announced.id = speaker.ID
}

// IsSpeaking reports whether the user has the floor.
func (s *FloorControls) IsSpeaking() bool { return s.floorView.IsSpeaking }

// hasRequestToSpeakButton reports whether the user is in the speaker queue or may ask to speak.
func (s *FloorControls) hasRequestToSpeakButton() bool {
	return s.floorView.CanRequestToSpeak || s.floorView.CanRaisePointOfOrder || s.floorView.CanWithdrawRequest
}

// canQueueOtherSpeakers reports whether these controls let the user add other people to the speaker queue. They do so
// for a user who manages the queue but has no chair's console to do it in.
func (s *FloorControls) canQueueOtherSpeakers() bool {
	return s.floorView.CanAddSpeakers && !s.floorView.CanGiveFloor
}

// speakingTurnText returns the message that it is the user's turn to speak, with the remaining time. At other times it
// returns "".
func (s *FloorControls) speakingTurnText() string {
	at := s.floorView.Speaker
	now := clock.Now()
	switch {
	case !s.floorView.IsSpeaking:
		return ""
	case !at.HasTimeLimit():
		return i18n.T("floor.yours")
	case at.Remaining(now) <= 0:
		return i18n.T("floor.time_over")
	case at.InLastMinute(now):
		return i18n.T("floor.last_minute")
	}

	return i18n.T("floor.yours_left", int((at.Remaining(now)+time.Minute-1)/time.Minute))
}

// Banner returns a banner with a finish button, and the points, during the user's turn to speak, and nil at other times.
func (s *FloorControls) Banner() fyne.CanvasObject {
	mine := s.speakingTurnText()
	if mine == "" {
		return nil
	}

	end := s.EndAction()
	text := display.JoinWithDots(mine, display.MeetingAndItem("", s.floorView.ItemNumber))
	banner := widget.NewBanner(widget.BannerNotice, text, end.Label, end.Run)
	if s.aid == nil {
		return banner
	}
	return s.withAid(banner)
}

// EndAction returns the action that ends the user's turn.
func (s *FloorControls) EndAction() widget.MenuItem {
	end := func() { s.Shell.ShowCommandResult(s.Speakers.EndSpeech(s.meetingID, "")) }
	return widget.MenuItem{Icon: icons.Mic, Label: i18n.T("floor.done"), Run: end}
}

// Button returns a button that asks to speak or shows the user's queue position. It returns nil if the user cannot ask.
func (s *FloorControls) Button() fyne.CanvasObject {
	action := s.Action()
	if action.Run == nil {
		return nil
	}
	return widget.NewButton(action.Label, widget.ButtonTinted, action.Run).WithIcon(action.Icon)
}

// Action returns what Button does. Its Run is nil if the user cannot ask.
func (s *FloorControls) Action() widget.MenuItem {
	action := widget.MenuItem{Icon: icons.Hand}
	switch {
	case s.floorView.IsRequestUnsent:
		action.Label = i18n.T("state.unsent")
		action.Run = s.onTapped
	case s.floorView.QueuePosition > 0:
		action.Label = i18n.T("floor.turn_short", s.floorView.QueuePosition)
		action.Run = s.onTapped
	case s.canQueueOtherSpeakers(): // that list includes the user
		action.Label = i18n.T("floor.enter")
		action.Run = func() { s.Shell.Push(newRaisedHandsPage(s.Env, s.meetingID)) }
	case s.hasRequestToSpeakButton():
		action.Label = i18n.T("floor.ask_short")
		action.Run = s.onTapped
	}

	return action
}

// SpeakerName returns who has the floor, or "" if that is nobody or the user.
func (s *FloorControls) SpeakerName() string {
	if s.floorView.IsSpeaking {
		return ""
	}
	return s.floorView.Speaker.Name
}

// onTapped sends an ordinary request to speak. If the user cannot make such a request now, onTapped shows the dialog
// with the speaking options instead.
func (s *FloorControls) onTapped() {
	if s.floorView.CanRequestToSpeak {
		s.requestToSpeak(floor.NewPoint)
		return
	}
	s.showOptions()
}

func (s *FloorControls) requestToSpeak(kind floor.Kind) {
	err := s.Device.Submit(s.meetingID, meeting.RequestFloor{Item: s.floorView.Item, Type: kind})
	s.Shell.ShowCommandResult(err)
	if err == nil {
		s.Shell.ShowSent(s.Agenda.Meeting(s.meetingID).Status, "floor.asked")
	}
}

// showOptions lets the user add a topic, change the kind of request or withdraw it.
func (s *FloorControls) showOptions() {
	v := s.floorView
	var items []widget.MenuItem
	add := func(key string, icon icons.Name, run func()) {
		items = append(items, widget.MenuItem{Icon: icon, Label: i18n.T(key), Run: run})
	}
	addWithdrawal := func(key string, kind floor.Kind) {
		add(key, icons.X, func() { s.Shell.ShowCommandResult(s.Speakers.WithdrawRequestToSpeak(s.meetingID, "", kind)) })
	}

	openList := func() { s.Shell.Go(route.Meeting{ID: s.meetingID, Item: v.Item}) }
	if v.QueuePosition > 0 {
		add("floor.list", icons.Users, openList)
		add("floor.topic_add", icons.Pencil, s.openTopicForm)
	} else {
		add("floor.closed", icons.Users, openList)
	}

	hasOrdinaryRequest := v.QueuePosition > 0 && v.RequestKind != floor.PointOfOrder
	for _, kind := range []floor.Kind{floor.NewPoint, floor.Reply} {
		if kind != v.RequestKind && (hasOrdinaryRequest || !v.QueueClosed) {
			add("floor.kind."+string(kind), icons.Hand, func() { s.requestToSpeak(kind) })
		}
	}

	if v.HasPointOfOrder {
		addWithdrawal("floor.withdraw_order", floor.PointOfOrder)
	} else {
		add("floor.kind.point_of_order", icons.TriangleAlert, func() { s.requestToSpeak(floor.PointOfOrder) })
	}

	if hasOrdinaryRequest {
		addWithdrawal("floor.withdraw", v.RequestKind)
	}

	widget.ShowMenu(s.Shell.Window.Canvas(), items...)
}

func (s *FloorControls) openTopicForm() {
	topic := shell.TextFieldWithDraft{Field: input.NewTextField(i18n.T("floor.topic"), i18n.T("floor.topic_hint"))}
	topic.Field.SetText(s.floorView.Topic)

	title := i18n.T("floor.turn", s.floorView.QueuePosition)
	if s.floorView.IsRequestUnsent {
		title = i18n.T("floor.topic_add")
	}

	s.Shell.ShowForm(shell.FormDialog{
		Title:       title,
		SubmitLabel: i18n.T("floor.topic_send"),
		Objects:     []fyne.CanvasObject{topic.Field},
		Submit: func() bool {
			isSent := topic.SubmitText(floor.MaxTopic, func(text string) error { return s.Speakers.SetTopic(s.meetingID, text) })
			if isSent {
				s.Shell.ShowSent(s.Agenda.Meeting(s.meetingID).Status, "floor.topic_sent")
			}
			return isSent
		},
	})
}

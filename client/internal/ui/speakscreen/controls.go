package speakscreen

import (
	"time"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/speakers"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/floor"
)

// floorControls provides the user's controls for the floor: the request button, the queue position, and a banner while
// the user is speaking.
type floorControls struct {
	*Area
	meetingID string
	view      speakers.FloorView
}

// floorState is the visible state of the floor controls. Remaining time is in minutes, so that the speaker is not
// rushed.
type floorState struct {
	HasButton, LastMinute bool
	EntersRaisedHands     bool
	QueuePosition         int
	Kind                  floor.Kind
	TurnText              string
}

func (s *floorControls) Model() any {
	s.view = s.Speakers.Floor(s.meetingID)
	return floorState{HasButton: s.HasButton(), EntersRaisedHands: s.entersRaisedHands(), LastMinute: s.view.Speaker.InLastMinute(), QueuePosition: s.view.QueuePosition, Kind: s.view.Kind, TurnText: s.turnText()}
}

// HasButton reports whether the user is in the queue or may request the floor.
func (s *floorControls) HasButton() bool {
	return s.view.CanRequestFloor || s.view.CanRaisePointOfOrder || s.view.CanWithdraw
}

// entersRaisedHands reports whether the user enters requests for others and has no console for that.
func (s *floorControls) entersRaisedHands() bool {
	return s.view.CanAddSpeakers && !s.view.CanGiveFloor
}

// turnText returns the message that the user has the floor, with the remaining time, or "" if they do not.
func (s *floorControls) turnText() string {
	at := s.view.Speaker
	switch {
	case !s.view.IsSpeaking:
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

// Banner returns the banner, with a button to finish, while the user has the floor; otherwise nil.
func (s *floorControls) Banner() fyne.CanvasObject {
	mine := s.turnText()
	if mine == "" {
		return nil
	}
	return widget.NewBanner(widget.BannerNotice, mine, i18n.T("floor.done"), func() { s.Shell.ShowResult(s.Speakers.EndFloor(s.meetingID, "")) })
}

// Button returns the button that requests the floor or shows the queue position, or nil if no request is possible.
func (s *floorControls) Button() fyne.CanvasObject {
	if s.entersRaisedHands() && s.view.QueuePosition == 0 { // that list includes the user
		return widget.NewButton(i18n.T("floor.enter"), widget.Outlined, func() { s.Shell.Push(newRaisedHandsPage(s.Area, s.meetingID)) }).WithHeight(widget.HeightLarge).WithIcon(icons.Hand)
	}
	if !s.HasButton() {
		return nil
	}
	word := i18n.T("floor.ask")
	if s.view.QueuePosition > 0 {
		word = i18n.T("floor.turn", s.view.QueuePosition)
	}
	return widget.NewButton(word, widget.Outlined, s.onTapped).WithHeight(widget.HeightLarge).WithIcon(icons.Hand)
}

// ToolbarButton is the toolbar variant of Button.
func (s *floorControls) ToolbarButton() *widget.IconButton {
	if !s.HasButton() {
		return nil
	}
	word := i18n.T("floor.ask_short")
	if s.view.QueuePosition > 0 {
		word = i18n.T("floor.turn_short", s.view.QueuePosition)
	}
	b := widget.NewIconButton(icons.Hand, word, s.onTapped)
	b.SetSelected(s.view.QueuePosition > 0)
	return b
}

// onTapped requests the floor, or shows the options if the user cannot make a plain request.
func (s *floorControls) onTapped() {
	if s.view.CanRequestFloor {
		s.request(floor.NewPoint)
		return
	}
	s.showOptions()
}

func (s *floorControls) request(kind floor.Kind) {
	err := s.Speakers.RequestFloor(s.meetingID, "", kind)
	s.Shell.ShowResult(err)
	if err == nil {
		s.Shell.Toast(i18n.T(s.Agenda.Meeting(s.meetingID).Status.ConfirmationKey("floor.asked")))
	}
}

// showOptions shows the queue position and lets the user change the kind of request or withdraw it.
func (s *floorControls) showOptions() {
	var popup *widget.Dialog
	title := i18n.T("floor.closed")
	if s.view.QueuePosition > 0 {
		title = i18n.T("floor.turn", s.view.QueuePosition)
	}
	objects := []fyne.CanvasObject{widget.NewText(title, widget.StyleHeading)}
	if s.view.QueuePosition > 0 {
		objects = append(objects, widget.NewText(i18n.T("floor.change"), widget.StyleSecondary))
	}
	add := func(key string, icon icons.Name, do func()) {
		objects = append(objects, widget.NewButton(i18n.T(key), widget.Outlined, func() {
			popup.Hide()
			do()
		}).WithIcon(icon))
	}
	for _, kind := range []floor.Kind{floor.NewPoint, floor.Reply, floor.PointOfOrder} {
		if kind != s.view.Kind && (kind == floor.PointOfOrder || !s.view.QueueClosed) {
			add("floor.kind."+string(kind), icons.Hand, func() { s.request(kind) })
		}
	}
	if s.view.CanWithdraw {
		add("floor.withdraw", icons.X, func() { s.Shell.ShowResult(s.Speakers.WithdrawFloorRequest(s.meetingID, "")) })
	}
	objects = append(objects, widget.NewButton(i18n.T("common.close"), widget.Plain, func() { popup.Hide() }))
	popup = widget.NewDialog(widget.Column(theme.Gap, objects...), 460)
	popup.ShowOn(s.Shell.Window.Canvas())
}

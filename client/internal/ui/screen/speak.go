package screen

import (
	"time"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/device"
	"phonghop/client/internal/speaking"
	"phonghop/client/internal/ui/theme"
	"phonghop/client/internal/ui/widget"
	"phonghop/client/internal/ui/words"
	"phonghop/shared/floor"
	"phonghop/shared/meeting"
)

// FloorActions is asking to speak, as the screens need it; *controller.Controller has it.
type FloorActions interface {
	Floor(id string) speaking.FloorView
	// FloorPeople are those whose raised hand a secretary can enter.
	FloorPeople(id string) []device.PersonRow
	RequestFloor(id string, who meeting.PersonID, kind floor.Kind) (code string)
	WithdrawFloorRequest(id string, who meeting.PersonID) (code string)
	EndFloor(id string, who meeting.PersonID) (code string)
}

// speakPart is a person's own part in who speaks: one button to ask, his place among those who wait, and a sign while he has the floor.
type speakPart struct {
	shell *Shell
	id    string
	view  speaking.FloorView
}

// speakLook is what is seen of it. The time that is left is told in minutes: nobody is hurried by seconds.
type speakLook struct {
	Can, Last bool
	Enters    bool
	Turn      int
	Kind      floor.Kind
	Mine      string
}

func (s *speakPart) look() speakLook {
	s.view = s.shell.act.Floor(s.id)
	return speakLook{Can: s.can(), Enters: s.enters(), Last: s.view.Speaker.InLastMinute(), Turn: s.view.QueuePosition, Kind: s.view.Kind, Mine: s.mine()}
}

// can tells whether there is a button: this person waits, or may ask.
func (s *speakPart) can() bool {
	return s.view.CanAsk || s.view.CanRaisePointOfOrder || s.view.CanWithdraw
}

// enters tells whether this person enters the hands that others raise, and has no console to do so.
func (s *speakPart) enters() bool { return s.view.CanAddSpeakers && !s.view.CanGiveFloor }

// mine says that this person has the floor, and for how long; "" while he has not.
func (s *speakPart) mine() string {
	at := s.view.Speaker
	switch {
	case !s.view.IsSpeaking:
		return ""
	case !at.Limited:
		return words.T("floor.yours")
	case at.Remaining <= 0:
		return words.T("floor.time_over")
	case at.InLastMinute():
		return words.T("floor.last_minute")
	}
	return words.T("floor.yours_left", int((at.Remaining+time.Minute-1)/time.Minute))
}

// banner is the sign while this person has the floor, with the way to end; nil while he has not.
func (s *speakPart) banner() fyne.CanvasObject {
	mine := s.mine()
	if mine == "" {
		return nil
	}
	return widget.NewBanner(widget.BannerNotice, mine, words.T("floor.done"), func() { s.shell.refused(s.shell.act.EndFloor(s.id, "")) })
}

// button asks to speak, or tells this person's place; nil where there is nothing to ask.
func (s *speakPart) button() fyne.CanvasObject {
	if s.enters() && s.view.QueuePosition == 0 { // he is in that list, too
		return widget.NewButton(words.T("floor.enter"), widget.Outlined, func() { s.shell.push(newRaised(s.shell, s.id)) }).WithHeight(widget.HeightLarge).WithIcon(icons.Hand)
	}
	if !s.can() {
		return nil
	}
	word := words.T("floor.ask")
	if s.view.QueuePosition > 0 {
		word = words.T("floor.turn", s.view.QueuePosition)
	}
	return widget.NewButton(word, widget.Outlined, s.press).WithHeight(widget.HeightLarge).WithIcon(icons.Hand)
}

// tool is the same for the row of tools.
func (s *speakPart) tool() *widget.IconButton {
	if !s.can() {
		return nil
	}
	word := words.T("floor.ask_short")
	if s.view.QueuePosition > 0 {
		word = words.T("floor.turn_short", s.view.QueuePosition)
	}
	b := widget.NewIconButton(icons.Hand, word, s.press)
	b.SetSelected(s.view.QueuePosition > 0)
	return b
}

// press asks at once; of who waits already it asks what else he wants.
func (s *speakPart) press() {
	if s.view.CanAsk {
		s.ask(floor.NewPoint)
		return
	}
	s.open()
}

func (s *speakPart) ask(kind floor.Kind) {
	code := s.shell.act.RequestFloor(s.id, "", kind)
	s.shell.refused(code)
	if code == "" {
		s.shell.note.show(words.T(s.shell.act.Meeting(s.id).Status.ConfirmationKey("floor.asked")))
	}
}

// open tells the person's place, lets him say what he wants to speak for, and withdraw.
func (s *speakPart) open() {
	var sheet *widget.Dialog
	title := words.T("floor.closed")
	if s.view.QueuePosition > 0 {
		title = words.T("floor.turn", s.view.QueuePosition)
	}
	objects := []fyne.CanvasObject{widget.NewText(title, widget.StyleHeading)}
	if s.view.QueuePosition > 0 {
		objects = append(objects, widget.NewText(words.T("floor.change"), widget.StyleSecondary))
	}
	add := func(key string, icon icons.Name, do func()) {
		objects = append(objects, widget.NewButton(words.T(key), widget.Outlined, func() {
			sheet.Hide()
			do()
		}).WithIcon(icon))
	}
	for _, kind := range []floor.Kind{floor.NewPoint, floor.Reply, floor.PointOfOrder} {
		if kind != s.view.Kind && (kind == floor.PointOfOrder || !s.view.Closed) {
			add("floor.kind."+string(kind), icons.Hand, func() { s.ask(kind) })
		}
	}
	if s.view.CanWithdraw {
		add("floor.withdraw", icons.X, func() { s.shell.refused(s.shell.act.WithdrawFloorRequest(s.id, "")) })
	}
	objects = append(objects, widget.NewButton(words.T("common.close"), widget.Plain, func() { sheet.Hide() }))
	sheet = widget.NewDialog(widget.Column(theme.Gap, objects...), 460)
	sheet.ShowOn(s.shell.window.Canvas())
}

package readerscreen

import (
	"cmp"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/client/internal/ui/sitting/speakscreen"
)

// floorControls lets the user ask for the floor in the sitting that they attend, whatever they are reading.
type floorControls struct {
	*readerCore
	env shell.Env

	speakerControls *speakscreen.FloorControls
	floorMeetingID  string // the meeting of speakerControls
	speaker         string
}

func newFloorControls(core *readerCore, env shell.Env) *floorControls {
	return &floorControls{
		readerCore:      core,
		env:             env,
		speakerControls: speakscreen.NewFloorControls(env, core.meetingID),
		floorMeetingID:  core.meetingID,
	}
}

// floorState is the visible state of the floor controls.
type floorState struct {
	Controls    any
	SpeakerName string
}

// loadFloor updates the controls, and returns their visible state.
func (f *floorControls) loadFloor() floorState {
	if id := cmp.Or(f.position.current().OtherSitting, f.meetingID); id != f.floorMeetingID {
		f.floorMeetingID = id
		f.speakerControls = speakscreen.NewFloorControls(f.env, id)
	}

	controls := f.speakerControls.Model()
	f.speaker = f.speakerControls.SpeakerName()
	return floorState{controls, f.speaker}
}

// speakerName returns the name of the person who has the floor, or "".
func (f *floorControls) speakerName() string { return f.speaker }

// turnBanner returns the notice about the user's speaking turn, or nil.
func (f *floorControls) turnBanner() fyne.CanvasObject {
	if f.showsPointsBesidePage() {
		return nil
	}
	return f.speakerControls.Banner()
}

// Widths at 100 % scale.
const (
	pointsWidth             = 340
	minWidthForPointsBeside = 1000
)

// showsPointsBesidePage is true while the user speaks from points, in a reader that is wide enough and has its own header.
func (f *floorControls) showsPointsBesidePage() bool {
	isWide := f.window.size().Width >= theme.Scaled(minWidthForPointsBeside)
	return f.speakerControls.HasAid() && isWide && !f.window.isEmbedded() && !f.console.isOpen() && !f.panels.isOpen()
}

// withPoints puts the user's points over the margin of the page area, if showsPointsBesidePage.
func (f *floorControls) withPoints(area fyne.CanvasObject) fyne.CanvasObject {
	if !f.showsPointsBesidePage() {
		return area
	}
	return pane.WithCornerPanel(area, f.speakerControls.AidPanel(), pointsWidth)
}

// FloorItems returns the header's button that asks for the floor, during a sitting.
func (f *floorControls) FloorItems() []widget.BarItem {
	if !f.offersFloor() {
		return nil
	}
	return []widget.BarItem{f.speakItem()}
}

func (f *floorControls) offersFloor() bool {
	return agenda.IsSittingInProgress(f.position.current().Phase) || f.position.current().OtherSitting != ""
}

// speakItem returns the button that asks for the floor. It stays while that is not possible, and then says why.
func (f *floorControls) speakItem() widget.BarItem {
	a := f.speakerControls.Action()
	if f.showsPointsBesidePage() {
		a = f.speakerControls.EndAction()
	}
	if a.Run == nil {
		reason := "floor.not_now"
		if f.speakerControls.IsSpeaking() {
			reason = "floor.yours"
		}
		a.Label = i18n.T("floor.ask_short")
		a.Run = func() { f.shell.ShowToast(i18n.T(reason)) }
	}

	if f.window.isNarrow() {
		return widget.NewBarItem(widget.NewIconButton(a.Icon, a.Label, a.Run).WithLabelBeside())
	}

	return widget.BarItem{widget.NewButton(a.Label, widget.ButtonTinted, a.Run).WithIcon(a.Icon)}
}

package chairscreen

import (
	"time"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/sitting/speakers"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/floor"
	"phonghop/shared/domain/meeting"
)

// speechTimeExtension is the extra time that one tap gives the speaker.
const speechTimeExtension = 2 * time.Minute

// floorSection is the speaker queue section of the chair's console. All methods must be called on the main goroutine.
type floorSection struct {
	service       *speakers.Service
	commands      device.Submitter
	meetingID     string
	pageStack     *pane.Stack
	component     *pane.Component
	questions     *pane.Component
	view          speakers.SpeakerQueueView
	questionsView speakers.QuestionsView
	onResult      func(error)
	// speakerTimerChip shows the current speaker's time. It is updated in place, because rebuilding the section every
	// second would cancel a tap in progress.
	speakerTimerChip *widget.Chip
}

// newFloorSection creates the speaker queue section for a meeting.
func newFloorSection(env shell.Env, meetingID string) *floorSection {
	return &floorSection{
		service:          env.Speakers,
		commands:         env.Device,
		meetingID:        meetingID,
		pageStack:        env.Shell.Host.Stack,
		onResult:         env.Shell.ShowCommandResult,
		component:        pane.NewComponent(),
		questions:        pane.NewComponent(),
		speakerTimerChip: widget.NewChip("", widget.ChipNeutral).WithIcon(icons.Clock),
	}
}

func (c *floorSection) submit(cmd meeting.Command) error { return c.commands.Submit(c.meetingID, cmd) }

// Object returns the content to place in the console.
func (c *floorSection) Object() fyne.CanvasObject { return c.component.Object() }

// QuestionsObject returns the list of unanswered questions, which the console places separately.
func (c *floorSection) QuestionsObject() fyne.CanvasObject { return c.questions.Object() }

// View returns the queue as of the last Refresh.
func (c *floorSection) View() speakers.SpeakerQueueView { return c.view }

type queueModel struct {
	view       speakers.SpeakerQueueView
	timerWidth float32 // a wider chip needs a new layout
}

// Refresh updates the section from the service and reports whether anything was rebuilt.
func (c *floorSection) Refresh() bool {
	c.view = c.service.Floor(c.meetingID)
	c.questionsView = c.service.Questions(c.meetingID)
	if c.view.Speaker.ID != "" {
		display.FollowSpeech(c.speakerTimerChip, c.view.Speaker.SpeechClock)
	}
	questions := questionsModel{view: c.questionsView, canGiveFloor: c.view.CanGiveFloor}
	changed := c.questions.RebuildIfChanged(questions, func() fyne.CanvasObject { return c.buildQuestions(questions) })

	queue := queueModel{view: c.view, timerWidth: c.speakerTimerChip.NaturalWidth()}
	return c.component.RebuildIfChanged(queue, func() fyne.CanvasObject { return c.build(queue.view) }) || changed
}

func (c *floorSection) showCommandResult(err error) {
	c.onResult(err)
	c.Refresh()
	c.pageStack.Refresh()
}

// closePagesAndShowResult closes all pages and shows the result of a command in the section.
func (c *floorSection) closePagesAndShowResult(err error) {
	c.pageStack.Clear()
	c.showCommandResult(err)
}

func (c *floorSection) build(v speakers.SpeakerQueueView) fyne.CanvasObject {
	if v.Item == "" || !v.CanAddSpeakers {
		return nil
	}

	objects := []fyne.CanvasObject{
		widget.NewText(i18n.T("floor.waiting", v.QueueLength), widget.StyleStrong.Colored(theme.SecondaryTextColor)),
	}
	objects = append(objects, c.buildCurrentSpeaker(v)...)
	enter := widget.NewButton(i18n.T("floor.enter"), widget.ButtonTinted, c.openAddSpeakerPage).WithIcon(icons.Plus)

	more := widget.NewButton(i18n.T("floor.options"), widget.ButtonPlain, c.openQueueOptions).WithIcon(icons.Ellipsis)
	if !v.CanGiveFloor {
		more.Hide()
	}

	objects = append(objects, widget.NewWrappingRow(8, enter, more)) // above the queue, which may be long
	objects = append(objects, c.buildQueue(v)...)
	return widget.NewPanel(widget.Column(theme.Gap, objects...))
}

// buildCurrentSpeaker shows the current speaker and their time.
func (c *floorSection) buildCurrentSpeaker(v speakers.SpeakerQueueView) []fyne.CanvasObject {
	s := v.Speaker
	if s.ID == "" {
		return nil
	}

	out := []fyne.CanvasObject{
		widget.Row(8, 0, widget.NewText(i18n.T("floor.speaks"), widget.StyleStrong.Colored(theme.AccentColor)), c.speakerTimerChip),
		widget.Column(0, widget.NewText(s.Name, widget.StyleHeading), widget.NewText(s.FullPosition(), widget.StyleSecondary))}
	if v.CanGiveFloor {
		buttons := []fyne.CanvasObject{
			widget.NewButton(i18n.T("floor.end"), widget.ButtonTinted, func() {
				c.showCommandResult(c.service.EndSpeech(c.meetingID, s.ID))
			}),
		}
		if s.HasTimeLimit() {
			buttons = append(buttons, widget.NewButton(
				i18n.T("floor.extend", int(speechTimeExtension/time.Minute)),
				widget.ButtonTinted,
				func() { c.showCommandResult(c.service.ExtendSpeakingTime(c.meetingID, speechTimeExtension)) },
			))
		}

		out = append(out, widget.NewWrappingRow(8, buttons...))
	}

	return append(out, widget.Divider())
}

// buildQueue shows a button that lets the next person speak, followed by the speaker queue.
func (c *floorSection) buildQueue(v speakers.SpeakerQueueView) []fyne.CanvasObject {
	var out []fyne.CanvasObject
	if v.QueueClosed {
		closed := widget.NewChip(i18n.T("floor.closed"), widget.ChipNeutral)
		out = append(out, widget.NewWrappingRow(8, closed))
	}
	if len(v.Queue) == 0 {
		return append(out, widget.NewText(i18n.T("floor.none"), widget.StyleSecondary))
	}

	if next := v.Queue[0]; v.CanGiveFloor && next.ID != v.Speaker.ID { // somebody raising a point of order may also be next
		out = append(out,
			widget.NewButton(
				i18n.T("floor.invite", addressedName(next.FormOfAddress, next.PersonRow)),
				widget.ButtonTinted,
				func() { c.showCommandResult(c.service.GiveFloor(c.meetingID, next.ID, false)) },
			).
				WithHeight(widget.ButtonHeightLarge).WithIcon(icons.Hand).WithDoubleTapGuard(),
		)
	}

	for i, w := range v.Queue {
		out = append(out, widget.NewCard(queueCardData(i, w), func() { c.OpenWaitingSpeaker(w.ID, w.Kind) }))
	}

	return out
}

func queueCardData(index int, entry speakers.WaitingSpeaker) widget.CardData {
	data := widget.CardData{
		Badge:       widget.Badge{Text: i18n.FormatNumber(index + 1)},
		Title:       entry.Name,
		Subtitle:    speakerDetails(entry),
		ShowChevron: true,
		Compact:     true,
	}
	if entry.Kind != floor.NewPoint {
		data.Chips = []*widget.Chip{widget.NewChip(i18n.T("floor.kind."+string(entry.Kind)), widget.ChipAccent)}
	}

	return data
}

func speakerDetails(w speakers.WaitingSpeaker) string {
	topic := ""
	if w.Topic != "" {
		topic = i18n.T("floor.about", w.Topic)
	}
	return i18n.Join("\n", w.FullPosition(), topic, speakingStatsText(w.SpeakingStats))
}

// speakingStatsText describes how often and how long a person has spoken today.
func speakingStatsText(s floor.SpeakingStats) string {
	if s.Times == 0 {
		return i18n.T("floor.not_spoken")
	}
	return i18n.N("floor.spoken", s.Times, max(int(s.Total.Round(time.Minute)/time.Minute), 1))
}

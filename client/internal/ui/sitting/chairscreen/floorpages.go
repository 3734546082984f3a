package chairscreen

import (
	"slices"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/sitting/speakers"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/floor"
	"phonghop/shared/domain/meeting"
)

// pushPage opens a page on top of the open pages. See pane.Page.
func (c *floorSection) pushPage(model func() (any, bool), build func() fyne.CanvasObject) {
	c.pageStack.Push(&pane.Page{Load: model, Build: build})
}

func (c *floorSection) closeTopPage() { c.pageStack.Back() }

func (c *floorSection) findInQueue(person meeting.PersonID, kind floor.Kind) (speakers.WaitingSpeaker, int) {
	at := slices.IndexFunc(c.view.Queue, func(w speakers.WaitingSpeaker) bool { return w.ID == person && w.Kind == kind })
	if at < 0 {
		return speakers.WaitingSpeaker{}, at
	}
	return c.view.Queue[at], at
}

type waitingSpeakerModel struct {
	speaker      speakers.WaitingSpeaker
	position     int // 0-based
	canGiveFloor bool
}

// OpenWaitingSpeaker opens the page with the actions for a waiting speaker.
func (c *floorSection) OpenWaitingSpeaker(person meeting.PersonID, kind floor.Kind) {
	var m waitingSpeakerModel
	c.pushPage(func() (any, bool) {
		w, at := c.findInQueue(person, kind)
		m = waitingSpeakerModel{speaker: w, position: at, canGiveFloor: c.view.CanGiveFloor}
		return m, at >= 0
	}, func() fyne.CanvasObject {
		w := m.speaker
		objects := []fyne.CanvasObject{
			widget.NewText(w.Name, widget.StyleHeading),
			widget.NewText(speakerDetails(w), widget.StyleSecondary),
		}
		if m.canGiveFloor {
			objects = append(objects,
				widget.NewButton(i18n.T("floor.invite_short"), widget.ButtonFilled, func() {
					c.closePagesAndShowResult(c.service.GiveFloor(c.meetingID, person, false))
				}).
					WithHeight(widget.ButtonHeightLarge).
					WithIcon(icons.Hand),
				widget.NewButton(i18n.T("floor.invite_present"), widget.ButtonTinted, func() {
					c.closePagesAndShowResult(c.service.GiveFloor(c.meetingID, person, true))
				}).WithIcon(icons.Presentation))
			if m.position > 0 {
				first := c.view.Queue[0].ID
				objects = append(objects, widget.NewButton(i18n.T("floor.first"), widget.ButtonTinted, func() {
					c.closePagesAndShowResult(c.submit(meeting.MoveFloorRequest{Item: c.view.Item, Person: person, Before: first}))
				}).WithIcon(icons.ArrowUp))
			}
		}

		objects = append(objects,
			widget.NewButton(i18n.T("floor.drop"), widget.ButtonTinted, func() {
				c.closePagesAndShowResult(c.service.WithdrawRequestToSpeak(c.meetingID, person, kind))
			}).WithIcon(icons.X),
		)

		return pane.ActionsLayout(i18n.T("floor.title"), c.closeTopPage, objects...)
	})
}

// openAddSpeakerPage opens a page on which the chair adds a person to the speaker queue, for example someone who
// raised a hand.
func (c *floorSection) openAddSpeakerPage() {
	c.pushPage(func() (any, bool) { return c.service.SpeakerCandidates(c.meetingID), c.view.Item != "" }, func() fyne.CanvasObject {
		objects := []fyne.CanvasObject{widget.NewText(i18n.T("floor.enter_help"), widget.StyleSecondary)}
		for _, p := range c.service.SpeakerCandidates(c.meetingID) {
			objects = append(objects, widget.NewCard(widget.CardData{
				Badge:    widget.Badge{Icon: icons.User},
				Title:    p.Name,
				Subtitle: p.FullPosition(),
				Compact:  true,
			},
				func() {
					c.closePagesAndShowResult(c.submit(meeting.RequestFloor{Item: c.view.Item, Person: p.ID, Type: floor.NewPoint}))
				}))
		}

		return pane.FormLayout(i18n.T("floor.enter"), c.closeTopPage, nil, objects...)
	})
}

// The queue orders and speaking time limits offered on the options page.
var (
	queueSortOrders  = []floor.QueueOrder{floor.ByArrival, floor.ByPrecedence, floor.ByLeastSpoken}
	speechTimeLimits = []time.Duration{0, 3 * time.Minute, 5 * time.Minute, 7 * time.Minute, 10 * time.Minute}
)

type queueOptionsModel struct {
	order                                 floor.QueueOrder
	timeLimit                             time.Duration
	isClosed, showsClock, allowsQuestions bool
}

// openQueueOptions opens the page that sets the time limit, the queue order, and whether requests and questions are
// accepted.
func (c *floorSection) openQueueOptions() {
	var m queueOptionsModel
	c.pushPage(func() (any, bool) {
		m = queueOptionsModel{
			order:           c.view.SortOrder,
			timeLimit:       c.view.TimeLimit,
			isClosed:        c.view.QueueClosed,
			showsClock:      c.view.ClockOnProjector,
			allowsQuestions: c.questionsView.Enabled,
		}
		return m, c.view.CanGiveFloor
	}, func() fyne.CanvasObject {
		orders := []string{i18n.T("floor.by_turn"), i18n.T("floor.by_precedence"), i18n.T("floor.by_least")}

		each := make([]string, len(speechTimeLimits))
		for i, l := range speechTimeLimits {
			each[i] = i18n.T("agenda.minutes", int(l/time.Minute))
		}

		each[0] = i18n.T("floor.no_limit")
		list := input.NewChoice([]string{i18n.T("floor.list_open"), i18n.T("floor.list_closed")}, map[bool]int{true: 1}[m.isClosed],
			func(i int) { c.showCommandResult(c.submit(meeting.CloseSpeakerList{Item: c.view.Item, On: i == 1})) })

		return pane.FormLayout(i18n.T("floor.title"), c.closeTopPage, nil,
			widget.NewText(i18n.T("floor.each"), widget.StyleSecondary),
			input.NewChoice(each, slices.Index(speechTimeLimits, m.timeLimit), func(i int) {
				c.service.SetSpeechTimeLimit(c.meetingID, speechTimeLimits[i])
				c.showCommandResult(nil)
			}),
			widget.NewText(i18n.T("floor.clock"), widget.StyleSecondary),
			input.NewChoice([]string{i18n.T("floor.clock_off"), i18n.T("floor.clock_on")}, map[bool]int{true: 1}[m.showsClock],
				func(i int) { c.showCommandResult(c.submit(meeting.SetSpeakerClock{On: i == 1})) }),
			widget.NewText(i18n.T("floor.order"), widget.StyleSecondary),
			input.NewChoice(orders, slices.Index(queueSortOrders, m.order), func(i int) {
				c.showCommandResult(c.submit(meeting.SortFloorRequests{Item: c.view.Item, By: queueSortOrders[i]}))
			}),
			widget.NewText(i18n.T("floor.list"), widget.StyleSecondary), list,
			widget.NewText(i18n.T("question.title"), widget.StyleSecondary),
			input.NewChoice([]string{i18n.T("question.off"), i18n.T("question.on")}, map[bool]int{true: 1}[m.allowsQuestions],
				func(i int) { c.showCommandResult(c.submit(meeting.EnableQuestions{On: i == 1})) }))
	})
}

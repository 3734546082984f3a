package speakers

import (
	"cmp"
	"slices"
	"time"

	"github.com/google/uuid"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/shared/domain/floor"
	"phonghop/shared/domain/meeting"
)

// QuestionRow is a question addressed to a participant.
type QuestionRow struct {
	ID               floor.QuestionID
	Asker, Addressee device.PersonRow
	Text             string
	State            floor.QuestionState
	AskedByUser      bool
	IsUnsent         bool // the server has not acknowledged it
	BeingAnswered    bool // the addressee has the floor to answer
	CanWithdraw      bool // the user may withdraw the question
	CanStartAnswer   bool // the user may give the addressee the floor
	CanSendAgain     bool // a refused question may be asked in the running item
	// OtherItem is the number of the item in which the question waits, or "" if that is the running item.
	OtherItem string
	// FormOfAddress is how the chair addresses the addressee.
	FormOfAddress meeting.FormOfAddress
}

// QuestionsView is the view model of the open questions.
type QuestionsView struct {
	Item meeting.ItemID
	// RestrictedItem is Item if that is restricted, and otherwise "".
	RestrictedItem meeting.ItemID
	// Enabled is true if the meeting accepts questions. CanTurnQuestionsOnOrOff is true if the user may turn questions
	// on or off.
	Enabled, CanTurnQuestionsOnOrOff bool
	CanAsk                           bool
	// AsksForOthers is true for a secretary, who must say whose question it is.
	AsksForOthers bool
	// Rows lists the unanswered questions, oldest first. The chair and secretaries see all; other users see only their own.
	Rows []QuestionRow
	// Refused lists the questions from this device that the server refused, oldest first.
	Refused []QuestionRow
}

// Questions returns the questions view of a meeting.
func (svc *Service) Questions(meetingID string) QuestionsView {
	c := agenda.CurrentContext(svc.device, meetingID)
	out := questionsView(c)
	svc.mu.Lock()
	defer svc.mu.Unlock()

	for _, q := range svc.refusedByMeeting[meetingID] {
		if c.State.MaySeeItem(c.Me, q.Item) {
			out.Refused = append(out.Refused, QuestionRow{
				ID:           q.Question,
				Text:         q.Text,
				Asker:        device.PersonRow{ID: q.Person, Name: c.PersonName(cmp.Or(q.Person, c.Me))},
				Addressee:    device.PersonRow{ID: q.To, Name: c.PersonName(q.To)},
				CanSendAgain: out.CanAsk && (q.Item == out.Item || !c.State.Items[q.Item].Restricted),
			})
		}
	}

	return out
}

// DiscardRefusedQuestion removes a question from QuestionsView.Refused.
func (svc *Service) DiscardRefusedQuestion(meetingID string, id floor.QuestionID) {
	svc.mu.Lock()
	svc.saveRefused(meetingID, slices.DeleteFunc(svc.refusedByMeeting[meetingID], func(q meeting.AskQuestion) bool {
		return q.Question == id
	}))
	svc.mu.Unlock()
	svc.device.MarkChanged()
}

func questionsView(c agenda.MeetingContext) QuestionsView {
	s := c.State
	content, known := s.Contents[s.Current]
	if !known || !agenda.IsSittingInProgress(s.Phase) || !s.MaySeeItem(c.Me, s.Current) {
		return QuestionsView{}
	}

	isChair := s.MayChair(c.Me)
	out := QuestionsView{
		Item:                    s.Current,
		Enabled:                 s.AcceptsQuestions(),
		CanTurnQuestionsOnOrOff: isChair || s.People[c.Me].HasRole(meeting.Secretary),
	}
	if s.Items[s.Current].Restricted {
		out.RestrictedItem = s.Current
	}

	out.CanAsk = out.Enabled && !s.People[c.Me].HasRole(meeting.Projector)
	out.AsksForOthers = s.People[c.Me].HasRole(meeting.Secretary)
	for _, q := range s.OpenQuestions(c.Me) {
		if !isChair && !out.AsksForOthers && q.Asker != c.Me {
			continue
		}

		var otherItem string
		if q.Item != s.Current {
			otherItem = s.ItemNumber(q.Item)
		}

		asker, _ := s.Person(q.Asker)
		to, _ := s.Person(q.To)
		out.Rows = append(out.Rows, QuestionRow{
			ID:             q.ID,
			Asker:          agenda.PersonRowOf(asker),
			Addressee:      agenda.PersonRowOf(to),
			Text:           q.Text,
			State:          q.State,
			FormOfAddress:  to.AddressIn(s.Address),
			OtherItem:      otherItem,
			AskedByUser:    q.Asker == c.Me,
			BeingAnswered:  content.Floor.IsBeingAnswered(q.Question),
			IsUnsent:       agenda.HasUnsent(c, func(ask meeting.AskQuestion) bool { return ask.Question == q.ID }),
			CanWithdraw:    c.WouldCommandChangeState(meeting.WithdrawQuestion{Item: s.Current, Question: q.ID}),
			CanStartAnswer: isChair && c.WouldAcceptCommand(meeting.CallQuestion{Item: s.Current, Question: q.ID}),
		})
	}

	return out
}

// QuestionAddressees lists the people who can be asked a question now. The person who
// presents the running item comes first. The list includes the user only if they may ask for others.
func (svc *Service) QuestionAddressees(meetingID string) []device.PersonRow {
	c := agenda.CurrentContext(svc.device, meetingID)
	s := c.State
	var out []device.PersonRow
	for _, p := range c.Participants() {
		wouldAskSelf := p.Person == c.Me && !p.HasRole(meeting.Secretary) // a secretary also enters the questions of others
		if !p.HasRole(meeting.Projector) && !wouldAskSelf && s.MaySeeItem(p.Person, s.ItemForQuestion(c.Me, p.Person)) {
			out = append(out, agenda.PersonRowOf(p))
		}
	}

	agenda.MoveReporterFirst(out, s.ItemDetails(s.Current).Reporter)
	return out
}

// AskQuestion addresses a question to a person, in the item from meeting.State.ItemForQuestion. An empty asker means the user.
func (svc *Service) AskQuestion(meetingID string, asker, addressee meeting.PersonID, text string) error {
	return agenda.SubmitToCurrentItem(svc.device, meetingID, func(meeting.ItemID) meeting.Command {
		c := agenda.CurrentContext(svc.device, meetingID)
		return meeting.AskQuestion{
			Item:     c.State.ItemForQuestion(cmp.Or(asker, c.Me), addressee),
			Question: floor.QuestionID(uuid.NewString()),
			Person:   asker,
			To:       addressee,
			Text:     text,
			Sitting:  len(c.State.Sittings),
		}
	})
}

// StartAnsweringQuestion lets the person to whom the question is addressed speak, in order to answer it. Only the
// chair may call it.
func (svc *Service) StartAnsweringQuestion(meetingID string, q floor.QuestionID) error {
	seconds := int(svc.Floor(meetingID).TimeLimit / time.Second)
	return agenda.SubmitToCurrentItem(svc.device, meetingID, func(i meeting.ItemID) meeting.Command {
		return meeting.CallQuestion{Item: i, Question: q, Seconds: seconds}
	})
}

package speakers

import (
	"time"

	"github.com/google/uuid"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/agenda"
	"phonghop/shared/domain/floor"
	"phonghop/shared/domain/meeting"
)

// QuestionRow is a question addressed to a participant.
type QuestionRow struct {
	ID          floor.QuestionID
	Asker, To   device.PersonRow
	Text        string
	State       floor.QuestionState
	Mine        bool
	Answering   bool // the addressee has the floor to answer
	CanWithdraw bool // the user may withdraw it
	CanCall     bool // the user may give the addressee the floor
}

// QuestionsView is the view model of the running item's open questions.
type QuestionsView struct {
	// Enabled means that the meeting accepts questions. CanChange means that the user can toggle this.
	Enabled, CanChange bool
	// CanAsk means that the user can ask a question now.
	CanAsk bool
	// Rows lists the open questions, oldest first: all for the chair, otherwise only the user's own.
	Rows []QuestionRow
}

// Questions returns the questions view of a meeting.
func (c *SpeakerService) Questions(id string) QuestionsView {
	return questionsView(newMeetingContext(c.device.SessionView(), id, c.device.Now()))
}

func questionsView(c meetingContext) QuestionsView {
	s := c.State
	content, known := s.Contents[s.Current]
	if !known || !agenda.InSitting(s.Phase) || !s.MaySee(c.Me, s.Current) {
		return QuestionsView{}
	}
	runs := s.MayChair(c.Me)
	out := QuestionsView{Enabled: s.AcceptsQuestions(), CanChange: runs || s.People[c.Me].Has(meeting.Secretary)}
	out.CanAsk = out.Enabled && !s.People[c.Me].Has(meeting.Projector)
	for _, q := range content.Floor.Questions {
		if !q.Open() || !runs && q.Asker != c.Me {
			continue
		}
		asker, _ := s.Person(q.Asker)
		to, _ := s.Person(q.To)
		out.Rows = append(out.Rows, QuestionRow{ID: q.ID, Asker: agenda.PersonRowOf(asker), To: agenda.PersonRowOf(to), Text: q.Text, State: q.State,
			Mine: q.Asker == c.Me, Answering: q.State == floor.Called && content.Floor.Speech.Person == q.To,
			CanWithdraw: c.WouldChange(meeting.WithdrawQuestion{Item: s.Current, Question: q.ID}),
			CanCall:     runs && c.Can(meeting.CallQuestion{Item: s.Current, Question: q.ID})})
	}
	return out
}

// QuestionPeople lists the people who can be asked about the running item, starting with its reporter.
func (c *SpeakerService) QuestionPeople(id string) []device.PersonRow {
	v := c.device.SessionView()
	s := v.Meetings[id]
	var out []device.PersonRow
	for _, p := range agenda.ByPrecedence(s) {
		if !p.Has(meeting.Projector) && p.Person != v.Me.ID && s.MaySee(p.Person, s.Current) {
			out = append(out, agenda.PersonRowOf(p))
		}
	}
	agenda.MoveReporterFirst(out, s.ItemDetails(s.Current).Reporter)
	return out
}

// AskQuestion addresses a question about the running item to a person.
func (c *SpeakerService) AskQuestion(id string, to meeting.PersonID, text string) (code string) {
	return agenda.SubmitToCurrentItem(c.device, id, func(i meeting.ItemID) meeting.Command {
		return meeting.AskQuestion{Item: i, Question: floor.QuestionID(uuid.NewString()), To: to, Text: text}
	})
}

// WithdrawQuestion withdraws a question. The chair may withdraw any; others only their own.
func (c *SpeakerService) WithdrawQuestion(id string, q floor.QuestionID) (code string) {
	return agenda.SubmitToCurrentItem(c.device, id, func(i meeting.ItemID) meeting.Command { return meeting.WithdrawQuestion{Item: i, Question: q} })
}

// CallQuestion gives the floor to the question's addressee. Chair only.
func (c *SpeakerService) CallQuestion(id string, q floor.QuestionID) (code string) {
	seconds := int(c.Floor(id).TimeLimit / time.Second)
	return agenda.SubmitToCurrentItem(c.device, id, func(i meeting.ItemID) meeting.Command {
		return meeting.CallQuestion{Item: i, Question: q, Seconds: seconds}
	})
}

// MarkQuestionAnswered marks a question as answered. Chair only.
func (c *SpeakerService) MarkQuestionAnswered(id string, q floor.QuestionID) (code string) {
	return agenda.SubmitToCurrentItem(c.device, id, func(i meeting.ItemID) meeting.Command { return meeting.MarkQuestionAnswered{Item: i, Question: q} })
}

// SetQuestionsEnabled sets whether a meeting accepts questions.
func (c *SpeakerService) SetQuestionsEnabled(id string, on bool) (code string) {
	return c.device.Submit(id, "", meeting.EnableQuestions{On: on})
}

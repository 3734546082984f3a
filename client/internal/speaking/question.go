package speaking

import (
	"time"

	"github.com/google/uuid"

	"phonghop/client/internal/agenda"
	"phonghop/client/internal/device"
	"phonghop/shared/floor"
	"phonghop/shared/meeting"
)

// QuestionRow is a question to somebody.
type QuestionRow struct {
	ID         floor.QuestionID
	Asker, To  device.PersonRow
	Text       string
	State      floor.QuestionState
	Mine       bool
	Answering  bool // who was asked has the floor for it
	CanRecall  bool // it can be taken back by this person
	CanBeAsked bool // who was asked is still there to be called
}

// QuestionsView is the questions on the running item that wait for an answer.
type QuestionsView struct {
	// Used: questions are taken in this meeting. CanChange: this person says so.
	Used, CanChange bool
	// CanAsk: this person can ask now.
	CanAsk bool
	// Rows has the open ones, the oldest first: for the chair all, for others their own.
	Rows []QuestionRow
}

// Questions are the questions to people in a meeting.
func (c *Speaking) Questions(id string) QuestionsView {
	return questionsView(sceneOf(c.device.Seen(), id, c.device.Now()))
}

func questionsView(c scene) QuestionsView {
	s := c.State
	content, known := s.Contents[s.Current]
	if !known || !agenda.InSitting(s.Phase) || !s.MaySee(c.Me, s.Current) {
		return QuestionsView{}
	}
	runs := s.MayChair(c.Me)
	out := QuestionsView{Used: s.AcceptsQuestions(), CanChange: runs || s.People[c.Me].Has(meeting.Secretary)}
	out.CanAsk = out.Used && !s.People[c.Me].Has(meeting.Projector)
	for _, q := range content.Floor.Questions {
		if !q.Open() || !runs && q.Asker != c.Me {
			continue
		}
		asker, _ := s.Person(q.Asker)
		to, _ := s.Person(q.To)
		out.Rows = append(out.Rows, QuestionRow{ID: q.ID, Asker: agenda.ParticipantOf(asker), To: agenda.ParticipantOf(to), Text: q.Text, State: q.State,
			Mine: q.Asker == c.Me, Answering: q.State == floor.Called && content.Floor.Speech.Person == q.To,
			CanRecall:  c.Does(meeting.WithdrawQuestion{Item: s.Current, Question: q.ID}),
			CanBeAsked: runs && c.Can(meeting.CallQuestion{Item: s.Current, Question: q.ID})})
	}
	return out
}

// QuestionPeople lists who can be asked on the running item, who reports on it first.
func (c *Speaking) QuestionPeople(id string) []device.PersonRow {
	v := c.device.Seen()
	s := v.Meetings[id]
	var out []device.PersonRow
	for _, p := range agenda.ByPrecedence(s) {
		if !p.Has(meeting.Projector) && p.Person != v.Me.ID && s.MaySee(p.Person, s.Current) {
			out = append(out, agenda.ParticipantOf(p))
		}
	}
	agenda.ReporterFirst(out, s.ItemDetails(s.Current).Reporter)
	return out
}

// AskQuestion asks somebody something on the running item.
func (c *Speaking) AskQuestion(id string, to meeting.PersonID, text string) (code string) {
	return agenda.OnCurrent(c.device, id, func(i meeting.ItemID) meeting.Command {
		return meeting.AskQuestion{Item: i, Question: floor.QuestionID(uuid.NewString()), To: to, Text: text}
	})
}

// WithdrawQuestion takes a question back: one's own, the chair anybody's.
func (c *Speaking) WithdrawQuestion(id string, q floor.QuestionID) (code string) {
	return agenda.OnCurrent(c.device, id, func(i meeting.ItemID) meeting.Command { return meeting.WithdrawQuestion{Item: i, Question: q} })
}

// CallQuestion gives the floor to who was asked: the chair.
func (c *Speaking) CallQuestion(id string, q floor.QuestionID) (code string) {
	seconds := int(c.Floor(id).Allowed / time.Second)
	return agenda.OnCurrent(c.device, id, func(i meeting.ItemID) meeting.Command {
		return meeting.CallQuestion{Item: i, Question: q, Seconds: seconds}
	})
}

// SettleQuestion says that a question was answered: the chair.
func (c *Speaking) SettleQuestion(id string, q floor.QuestionID) (code string) {
	return agenda.OnCurrent(c.device, id, func(i meeting.ItemID) meeting.Command { return meeting.MarkQuestionAnswered{Item: i, Question: q} })
}

// UseQuestions says whether questions are taken in a meeting.
func (c *Speaking) UseQuestions(id string, on bool) (code string) {
	return c.device.Submit(id, "", meeting.EnableQuestions{On: on})
}

package floor

import (
	"slices"
	"time"
)

// Limits on an item's questions.
const (
	MaxQuestions          = 200  // unanswered questions per item
	MaxQuestionsPerPerson = 30   // per person and item, including answered and withdrawn ones
	MaxQuestionText       = 2000 // runes per question
)

// QuestionID identifies a question within its item.
type QuestionID string

// QuestionState is the state of a question.
type QuestionState string

// The states of a question.
const (
	Asked           QuestionState = "" // waiting to be called
	CalledForAnswer QuestionState = "called"
	Answered        QuestionState = "answered"
	Withdrawn       QuestionState = "withdrawn"
	Moved           QuestionState = "moved" // called during another item, which now has the question
)

// Question is a formal question from one participant to another.
type Question struct {
	ID    QuestionID    `json:"id"`
	Asker PersonID      `json:"asker"`
	To    PersonID      `json:"to"`
	Text  string        `json:"text"`
	Since time.Time     `json:"since"`
	State QuestionState `json:"state,omitempty"`
	// AskedEarlier means that the question was asked during another item, and moved to this one at Since.
	AskedEarlier bool `json:"asked_earlier,omitempty"`
	// Entered means that a secretary or the chair entered the question for the asker.
	Entered bool `json:"entered,omitempty"`
	// Late means that the question arrived after its item, so it was written before Since.
	Late bool `json:"late,omitempty"`
	// AnsweredAt is when the question was marked as answered, or zero.
	AnsweredAt time.Time `json:"answered_at,omitzero"`
}

// IsOpen reports whether the question still awaits an answer.
func (q Question) IsOpen() bool { return q.State == Asked || q.State == CalledForAnswer }

// Stands reports whether the question belongs in the record of its item.
func (q Question) Stands() bool { return q.State != Withdrawn && q.State != Moved }

// Question returns the question with the given ID.
func (f Floor) Question(id QuestionID) (Question, bool) {
	if at := f.questionIndex(id); at >= 0 {
		return f.Questions[at], true
	}
	return Question{}, false
}

// IsBeingAnswered reports whether q was called, and its addressee has the floor.
func (f Floor) IsBeingAnswered(q Question) bool {
	return q.State == CalledForAnswer && f.Speech.Person == q.To
}

// CountQuestionsBy returns how many questions the person has asked, in any state.
func (f Floor) CountQuestionsBy(who PersonID) int {
	return f.countQuestions(func(q Question) bool { return q.Asker == who })
}

// CountOpenQuestions returns the number of open questions.
func (f Floor) CountOpenQuestions() int { return f.countQuestions(Question.IsOpen) }

// IsAddresseeAnsweringAnother reports whether the person who must answer the given question has also been called to
// answer a different question.
func (f Floor) IsAddresseeAnsweringAnother(question Question) bool {
	return f.countQuestions(func(q Question) bool { return q.ID != question.ID && q.To == question.To && q.State == CalledForAnswer }) > 0
}

func (f Floor) countQuestions(match func(Question) bool) (n int) {
	for _, q := range f.Questions {
		if match(q) {
			n++
		}
	}
	return n
}

func (f Floor) questionIndex(id QuestionID) int {
	return slices.IndexFunc(f.Questions, func(q Question) bool { return q.ID == id })
}

// AddQuestion appends a question. It changes nothing if a question with q's ID already exists.
func (f Floor) AddQuestion(q Question) Floor {
	if f.questionIndex(q.ID) < 0 {
		f.Questions = append(slices.Clip(f.Questions), q)
	}
	return f
}

// SetQuestionState changes the state of a question.
func (f Floor) SetQuestionState(id QuestionID, state QuestionState, now time.Time) Floor {
	if at := f.questionIndex(id); at >= 0 {
		f.Questions = slices.Clone(f.Questions)
		f.Questions[at].State = state
		if state == Answered {
			f.Questions[at].AnsweredAt = now
		}
	}
	return f
}

package meeting

import (
	"phonghop/shared/domain/floor"
	"phonghop/shared/text"
)

// Commands on formal questions (chất vấn).
type (
	// EnableQuestions sets whether the meeting accepts formal questions. By default, only council meetings accept them.
	// A council meeting is one whose FormOfAddress is Deputy.
	EnableQuestions struct {
		On bool `json:"on"`
	}
	// AskQuestion asks a participant a formal question about the running item. The client chooses the ID.
	AskQuestion struct {
		Item     ItemID           `json:"item"`
		Question floor.QuestionID `json:"question"`
		To       PersonID         `json:"to"`
		Text     string           `json:"text"`
	}
	// WithdrawQuestion withdraws the actor's own unanswered question. The chair may withdraw anyone's.
	WithdrawQuestion struct {
		Item     ItemID           `json:"item"`
		Question floor.QuestionID `json:"question"`
	}
	// CallQuestion asks the addressee to answer a question now. The addressee becomes the speaker. If the addressee is
	// already speaking, the time limit restarts.
	CallQuestion struct {
		Item     ItemID           `json:"item"`
		Question floor.QuestionID `json:"question"`
		Seconds  int              `json:"seconds,omitempty"`
	}
	// MarkQuestionAnswered marks a question as answered and ends the speech of the person who answered. The speech
	// continues if that person was also called to answer another question.
	MarkQuestionAnswered struct {
		Item     ItemID           `json:"item"`
		Question floor.QuestionID `json:"question"`
	}
)

// Question events. QuestionsEnabled is in the meeting stream; the others are in the item's stream.
type (
	// QuestionsEnabled sets whether questions are accepted.
	QuestionsEnabled struct {
		On bool `json:"on"`
	}
	// QuestionAsked adds a question.
	QuestionAsked struct {
		Question floor.QuestionID `json:"question"`
		Asker    PersonID         `json:"asker"`
		To       PersonID         `json:"to"`
		Text     string           `json:"text"`
	}
	// QuestionStateSet changes the state of a question.
	QuestionStateSet struct {
		Question floor.QuestionID    `json:"question"`
		State    floor.QuestionState `json:"state"`
	}
)

// Kind implements Command.
func (EnableQuestions) Kind() string      { return "questions.enable" }
func (AskQuestion) Kind() string          { return "question.ask" }
func (WithdrawQuestion) Kind() string     { return "question.withdraw" }
func (CallQuestion) Kind() string         { return "question.call" }
func (MarkQuestionAnswered) Kind() string { return "question.mark_answered" }

// Kind implements Body. Event kinds are persisted and must never change.
func (QuestionsEnabled) Kind() string { return "questions.enabled" }
func (QuestionAsked) Kind() string    { return "question.asked" }
func (QuestionStateSet) Kind() string { return "question.state_set" }

// OptionalOnOffSetting is an optional on/off setting. The empty value means the default.
type OptionalOnOffSetting string

// Values of a Toggle.
const (
	ToggleOn  OptionalOnOffSetting = "on"
	ToggleOff OptionalOnOffSetting = "off"
)

// AcceptsQuestions reports whether the meeting accepts questions.
func (s State) AcceptsQuestions() bool {
	return s.Questions == ToggleOn || s.Questions == "" && s.Address == Deputy
}

func (s State) withQuestionsEnabled(enabled bool) State {
	if s.Questions = ToggleOff; enabled {
		s.Questions = ToggleOn
	}
	return s
}

func (d *decision) decideQuestionCommand(c Command) error {
	switch c := c.(type) {
	case EnableQuestions:
		if !d.state.People[d.actor.Person].HasRole(Secretary) {
			if err := d.requireChair(c); err != nil {
				return err
			}
		}
		if d.state.AcceptsQuestions() != c.On {
			d.emit("", QuestionsEnabled(c))
		}
		return nil
	case AskQuestion:
		return d.askQuestion(c)
	case WithdrawQuestion:
		return d.withdrawQuestion(c)
	case CallQuestion:
		return d.callQuestion(c)
	case MarkQuestionAnswered:
		return d.markQuestionAnswered(c)
	}
	return newRefusal(UnknownKind, c.Kind())
}

func (d *decision) askQuestion(c AskQuestion) error {
	if err := d.requireRunningItem(c.Item); err != nil {
		return err
	}
	body, ok := text.CleanParagraphs(c.Text, 1, floor.MaxQuestionText)
	f := d.state.Contents[c.Item].Floor
	old, there := f.Question(c.Question)
	switch {
	case !d.state.maySpeak(d.actor.Person, c.Item):
		return newRefusal(NotAllowed, c.Kind())
	case !text.ValidID(string(c.Question)):
		return newRefusal(Invalid, "question")
	case !ok:
		return newRefusal(Invalid, "text")
	case there && old.Asker == d.actor.Person && old.To == c.To && old.Text == body:
		return nil
	case there:
		return newRefusal(IDAlreadyUsed, "question")
	case !d.state.AcceptsQuestions():
		return newRefusal(BadState, "questions")
	case c.To == d.actor.Person || !d.state.maySpeak(c.To, c.Item):
		return newRefusal(NotFound, "to")
	case f.CountQuestionsBy(d.actor.Person) >= floor.MaxQuestionsPerPerson || f.CountOpenQuestions() >= floor.MaxQuestions:
		return newRefusal(TooMany, "questions")
	}
	d.emit(c.Item, QuestionAsked{c.Question, d.actor.Person, c.To, body})
	return nil
}

// findQuestion returns a question of the running item.
func (d *decision) findQuestion(item ItemID, id floor.QuestionID) (floor.Question, error) {
	if err := d.requireRunningItem(item); err != nil {
		return floor.Question{}, err
	}
	q, ok := d.state.Contents[item].Floor.Question(id)
	if !ok {
		return q, newRefusal(NotFound, "question")
	}
	return q, nil
}

// setQuestionState changes the state of an open question. Answered and withdrawn questions cannot change.
func (d *decision) setQuestionState(item ItemID, q floor.Question, state floor.QuestionState) error {
	switch {
	case q.State == state:
		return nil
	case !q.IsOpen():
		return newRefusal(BadState, string(q.State))
	}
	d.emit(item, QuestionStateSet{q.ID, state})
	return nil
}

func (d *decision) withdrawQuestion(c WithdrawQuestion) error {
	q, err := d.findQuestion(c.Item, c.Question)
	if err != nil {
		return err
	}
	if q.Asker != d.actor.Person {
		if err := d.requireChair(c); err != nil {
			return err
		}
	}
	return d.setQuestionState(c.Item, q, floor.Withdrawn)
}

func (d *decision) callQuestion(c CallQuestion) error {
	if err := d.requireChairOfRunningItem(c, c.Item); err != nil {
		return err
	}
	q, err := d.findQuestion(c.Item, c.Question)
	if err != nil {
		return err
	}
	if err := d.setQuestionState(c.Item, q, floor.CalledForAnswer); err != nil {
		return err
	}
	if err := d.giveFloor(GiveFloor{Item: c.Item, To: q.To, Seconds: c.Seconds}); err != nil {
		return err
	}
	speech := d.state.Contents[c.Item].Floor.Speech
	if speech.Person != q.To || q.State == floor.CalledForAnswer {
		return nil
	}
	if limit := speech.ExtendedLimitSeconds(d.now, c.Seconds); limit != speech.Seconds { // they already have the floor: this answer's time starts now
		d.emit(c.Item, SpeechLimited{limit})
	}
	return nil
}

func (d *decision) markQuestionAnswered(c MarkQuestionAnswered) error {
	if err := d.requireChairOfRunningItem(c, c.Item); err != nil {
		return err
	}
	q, err := d.findQuestion(c.Item, c.Question)
	if err != nil {
		return err
	}
	f := d.state.Contents[c.Item].Floor
	if q.State == floor.CalledForAnswer && f.Speech.Person == q.To && !f.IsAddresseeAnsweringAnother(q) {
		d.emit(c.Item, SpeechEnded{})
	}
	return d.setQuestionState(c.Item, q, floor.Answered)
}

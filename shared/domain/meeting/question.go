package meeting

import (
	"cmp"
	"slices"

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
	// AskQuestion asks a participant a formal question, usually in the item from ItemForQuestion. The client chooses the ID.
	// A secretary or the chair may set Person to enter the question of someone who asks aloud or on paper.
	AskQuestion struct {
		Item     ItemID           `json:"item"`
		Question floor.QuestionID `json:"question"`
		Person   PersonID         `json:"person,omitempty"`
		To       PersonID         `json:"to"`
		Text     string           `json:"text"`
		// Sitting is the 1-based sitting in which it was written. Unless that is in progress, Item must be running.
		Sitting int `json:"sitting,omitempty"`
	}
	// WithdrawQuestion withdraws the actor's own unanswered question. The chair may withdraw anyone's, and a secretary
	// an entered one that has not been called.
	WithdrawQuestion struct {
		Item     ItemID           `json:"item"`
		Question floor.QuestionID `json:"question"`
	}
	// CallQuestion asks the addressee to answer a question now. The addressee becomes the speaker. If the addressee is
	// already speaking, the time limit restarts. A question that waits in another item moves to the running item, Item.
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
	// QuestionAsked adds a question. AskedEarlier means that it was moved from another item.
	QuestionAsked struct {
		Question     floor.QuestionID `json:"question"`
		Asker        PersonID         `json:"asker"`
		To           PersonID         `json:"to"`
		Text         string           `json:"text"`
		AskedEarlier bool             `json:"asked_earlier,omitempty"`
		Late         bool             `json:"late,omitempty"` // it arrived after its item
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

var (
	_ = declare(command[EnableQuestions]{decide: (*decision).enableQuestions})
	_ = declare(command[AskQuestion]{decide: (*decision).askQuestion})
	_ = declare(command[WithdrawQuestion]{decide: (*decision).withdrawQuestion})
	_ = declare(command[CallQuestion]{decide: (*decision).callQuestion})
	_ = declare(command[MarkQuestionAnswered]{decide: (*decision).markQuestionAnswered})
)

// OptionalOnOffSetting is an optional on/off setting. The empty value means the default.
type OptionalOnOffSetting string

// Values of a Toggle.
const (
	ToggleOn  OptionalOnOffSetting = "on"
	ToggleOff OptionalOnOffSetting = "off"
)

// AcceptsQuestions reports whether the meeting accepts questions.
func (s State) AcceptsQuestions() bool {
	return s.Questions == ToggleOn || (s.Questions == "" && s.Address == Deputy)
}

// IsForQuestions reports whether an item or its parent has the kind ItemQuestions.
func (s State) IsForQuestions(id ItemID) bool {
	return s.Items[id].Kind == ItemQuestions || s.Items[s.Items[id].Parent].Kind == ItemQuestions
}

// ItemForQuestion returns the item in which a new question is recorded. That is an unrestricted item for questions that is still
// to come and in which both people may speak: the first one whose reporter is the addressee, or else the first one. It is the
// running item if there is none, or if the running item is itself for questions or is restricted (SPEC [C21]).
func (s State) ItemForQuestion(asker, addressee PersonID) ItemID {
	if s.Items[s.Current].Restricted || s.IsForQuestions(s.Current) {
		return s.Current
	}

	var first ItemID
	for _, id := range s.Agenda {
		item := s.Items[id]
		takesQuestions := s.IsForQuestions(id) && !item.Restricted && !item.State.hasEnded() && !s.IsBareHeading(id)
		if !takesQuestions || !s.maySpeak(asker, id) || !s.maySpeak(addressee, id) {
			continue
		}

		if item.Details.Reporter == addressee {
			return id
		}
		first = cmp.Or(first, id)
	}

	return cmp.Or(first, s.Current)
}

// isLateForQuestion reports whether an item is neither running nor an unfinished item for questions.
func (s State) isLateForQuestion(id ItemID) bool {
	return id != s.Current && (!s.IsForQuestions(id) || s.Items[id].State == Done)
}

// ItemQuestion is a question and the item in which it is recorded.
type ItemQuestion struct {
	floor.Question
	Item ItemID
}

// OpenQuestions returns, oldest first, the open questions of the running item, and those that were never called in the
// other items that the person sees. Questions of a restricted item stay in that item (SPEC [C21]).
func (s State) OpenQuestions(who PersonID) (out []ItemQuestion) {
	for _, item := range s.Agenda {
		questions := s.Contents[item].Floor.Questions
		if len(questions) == 0 || !s.MaySeeItem(who, item) {
			continue
		}
		for _, q := range questions {
			isOpenInCurrentItem := item == s.Current && q.IsOpen()
			awaitsPublicAnswer := q.State == floor.Asked && !s.Items[item].Restricted
			if isOpenInCurrentItem || awaitsPublicAnswer {
				out = append(out, ItemQuestion{q, item})
			}
		}
	}

	slices.SortStableFunc(out, func(a, b ItemQuestion) int { return a.Since.Compare(b.Since) })
	return out
}

func (s State) withQuestionsEnabled(enabled bool) State {
	s.Questions = ToggleOff
	if enabled {
		s.Questions = ToggleOn
	}
	return s
}

func (d *decision) enableQuestions(c EnableQuestions) error {
	if !d.state.People[d.actor.Person].HasRole(Secretary) {
		if err := d.requireChair(c); err != nil {
			return err
		}
	}
	if d.state.AcceptsQuestions() != c.On {
		d.emit("", QuestionsEnabled(c))
	}
	return nil
}

// requireItemOpenToQuestions also accepts an unrestricted item for questions, and one that has had its turn, because a
// command may have waited on a device.
func (d *decision) requireItemOpenToQuestions(id ItemID) error {
	item, err := d.findItemVisibleToActor(id)
	if err != nil {
		return err
	}

	takesQuestionsAnyTime := !item.Restricted && (item.WasDiscussed() || d.state.IsForQuestions(id))
	if takesQuestionsAnyTime && d.state.isSittingInProgress() {
		return nil
	}

	return d.requireRunningItem(id)
}

func (d *decision) askQuestion(c AskQuestion) error {
	if err := d.requireItemOpenToQuestions(c.Item); err != nil {
		return err
	}

	asker := cmp.Or(c.Person, d.actor.Person)
	if err := d.requireMayManageRequestToSpeak(c, asker); err != nil {
		return err
	}

	body, ok := text.CleanParagraphs(c.Text, 1, floor.MaxQuestionText)
	f := d.state.Contents[c.Item].Floor
	old, there := f.Question(c.Question)
	switch {
	case !d.state.maySpeak(asker, c.Item):
		return newRefusal(NotAllowed, c.Kind())
	case !text.ValidID(string(c.Question)):
		return newRefusal(Invalid, "question")
	case !ok:
		return newRefusal(Invalid, "text")
	case there && old.Asker == asker && old.To == c.To && old.Text == body:
		return nil
	case there || d.state.hasQuestion(c.Question):
		return newRefusal(IDAlreadyUsed, "question")
	case !d.state.AcceptsQuestions(), c.Item != d.state.Current && c.Sitting != len(d.state.Sittings):
		return newRefusal(BadState, "questions")
	case c.To == asker || !d.state.maySpeak(c.To, c.Item):
		return newRefusal(NotFound, "to")
	case f.CountQuestionsBy(asker) >= floor.MaxQuestionsPerPerson || f.CountOpenQuestions() >= floor.MaxQuestions:
		return newRefusal(TooMany, "questions")
	}

	d.emit(c.Item, QuestionAsked{
		Question: c.Question,
		Asker:    asker,
		To:       c.To,
		Text:     body,
		Late:     d.state.isLateForQuestion(c.Item),
	})

	return nil
}

func (s State) hasQuestion(id floor.QuestionID) bool {
	return slices.ContainsFunc(s.Agenda, func(item ItemID) bool {
		_, ok := s.Contents[item].Floor.Question(id)
		return ok
	})
}

// findQuestion returns a question of the running item, or one that waits in another item.
func (d *decision) findQuestion(running ItemID, id floor.QuestionID) (ItemQuestion, error) {
	if err := d.requireItemOpenToQuestions(running); err != nil {
		return ItemQuestion{}, err
	}
	if q, ok := d.state.Contents[running].Floor.Question(id); ok {
		return ItemQuestion{q, running}, nil
	}

	for _, q := range d.state.OpenQuestions(d.actor.Person) {
		if q.ID == id {
			return q, nil
		}
	}

	return ItemQuestion{}, newRefusal(NotFound, "question")
}

// setQuestionState changes the state of an open question. Answered and withdrawn questions cannot change.
func (d *decision) setQuestionState(q ItemQuestion, state floor.QuestionState) error {
	switch {
	case q.State == state:
		return nil
	case !q.IsOpen():
		return newRefusal(BadState, string(q.State))
	}
	d.emit(q.Item, QuestionStateSet{q.ID, state})
	return nil
}

func (d *decision) withdrawQuestion(c WithdrawQuestion) error {
	q, err := d.findQuestion(c.Item, c.Question)
	if err != nil {
		return err
	}

	undoesEntry := q.Entered && q.State != floor.CalledForAnswer && d.state.People[d.actor.Person].HasRole(Secretary)
	if q.Asker != d.actor.Person && !undoesEntry {
		if err := d.requireChair(c); err != nil {
			return err
		}
	}

	return d.setQuestionState(q, floor.Withdrawn)
}

func (d *decision) callQuestion(c CallQuestion) error {
	if err := d.requireChairOfRunningItem(c, c.Item); err != nil {
		return err
	}

	q, err := d.findQuestion(c.Item, c.Question)
	if err != nil {
		return err
	}

	if q.Item != c.Item {
		if d.state.Contents[c.Item].Floor.CountOpenQuestions() >= floor.MaxQuestions {
			return newRefusal(TooMany, "questions")
		}
		d.emit(q.Item, QuestionStateSet{q.ID, floor.Moved})
		d.emit(c.Item, QuestionAsked{Question: q.ID, Asker: q.Asker, To: q.To, Text: q.Text, AskedEarlier: true})
		q.Item = c.Item
	}

	if err := d.setQuestionState(q, floor.CalledForAnswer); err != nil {
		return err
	}
	if err := d.giveFloor(GiveFloor{Item: c.Item, To: q.To, Seconds: c.Seconds}); err != nil {
		return err
	}

	speech := d.state.Contents[c.Item].Floor.Speech
	if speech.Person != q.To || q.State == floor.CalledForAnswer {
		return nil
	}

	if limit := speech.ExtendedLimitSeconds(d.now, c.Seconds); limit != speech.Seconds {
		// they already have the floor: this answer's time starts now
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
	if q.Item != c.Item { // the minutes could not tell during which item it was answered
		return newRefusal(BadState, "item is not running")
	}

	f := d.state.Contents[c.Item].Floor
	if f.IsBeingAnswered(q.Question) && !f.IsAddresseeAnsweringAnother(q.Question) {
		d.emit(c.Item, SpeechEnded{})
	}

	return d.setQuestionState(q, floor.Answered)
}

package record

import (
	"cmp"
	"maps"
	"slices"
	"sort"
	"time"

	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/floor"
	"phonghop/shared/domain/meeting"
)

// itemHistory is what the builder collects about one item.
type itemHistory struct {
	entries            []itemEvent
	sittingNumbers     []int
	openedAtBySitting  map[int]time.Time // by sitting, when the item first ran in it
	stoppedAtBySitting map[int]time.Time // by sitting, when the item last stopped; absent while it runs
	// chair and reporter are the people who presided and who presented when the agenda item was last in progress.
	chair, reporter meeting.PersonID
	audience        map[meeting.PersonID]bool
	presenters      []meeting.PersonID // everyone who was made the presenter, in order
	// concludedBy is the chair to whom the most recently approved conclusion is attributed. It is set only if that
	// chair may be different from the person who approved the text.
	concludedBy Person
	// calledToAnswer is the person who must answer the question that was called most recently. It is cleared the next
	// time anyone is given the floor.
	calledToAnswer meeting.PersonID
}

// itemEvent is an Entry before names, notes and results are filled in. One of speaker, question, vote and change is
// set.
type itemEvent struct {
	at      time.Time
	sitting int

	speaker  meeting.PersonID
	isAnswer bool
	// hasFloor is true until the speech ends, which sets duration.
	hasFloor bool
	duration time.Duration
	// continuesInterruptedSpeech is true if this entry is the second part of a speech that was interrupted by a
	// question to the speaker.
	continuesInterruptedSpeech bool
	question                   floor.QuestionID
	// askedEarlier marks a question from an earlier sitting.
	askedEarlier bool
	arrivedLate  bool // see Question.ArrivedLate
	arrivedEarly bool // see Question.ArrivedEarly
	vote         meeting.VoteID
	change       *AgendaChange
	wasCalled    bool // the entry is placed at the time when the question was called
}

func (b *meetingRecordBuilder) item(id meeting.ItemID) *itemHistory {
	if b.items[id] == nil {
		b.items[id] = &itemHistory{
			openedAtBySitting:  map[int]time.Time{},
			stoppedAtBySitting: map[int]time.Time{},
			audience:           map[meeting.PersonID]bool{},
		}
	}
	return b.items[id]
}

// trackItem adds an event to the history of its item.
func (b *meetingRecordBuilder) trackItem(e meeting.Event) {
	next := itemEvent{at: e.At, sitting: b.currentSittingNumber()}
	switch body := e.Body.(type) {
	case meeting.ItemStateSet:
		b.trackItemState(e, body, next)
	case meeting.ItemReasonSet:
		if all := b.item(e.Item).entries; len(all) > 0 && all[len(all)-1].change != nil {
			all[len(all)-1].change.Reason = body.Reason
		}
	case meeting.FloorGiven:
		h := b.item(e.Item)
		h.endSpeech(e.At)
		next.speaker = body.Person
		next.isAnswer = h.calledToAnswer == body.Person
		next.hasFloor = true
		h.entries = append(h.entries, next)
		h.calledToAnswer = ""
	case meeting.SpeechEnded, meeting.FloorCleared:
		b.item(e.Item).endSpeech(e.At)
		return
	case meeting.PresenterSet:
		b.item(e.Item).presenters = append(b.item(e.Item).presenters, body.Person)
		return
	case meeting.QuestionAsked:
		b.placeQuestion(e.Item, body.Question, next)
	case meeting.QuestionStateSet:
		b.trackQuestionState(e, body, next)
	case meeting.ConclusionApproved:
		b.trackRunningItem(e)
		b.item(e.Item).concludedBy = Person{}
		if h := b.item(e.Item); h.audience[h.chair] {
			h.concludedBy = b.lastChairOf(h)
		}
	case meeting.VoteOpened:
		h := b.item(e.Item)
		next.vote = body.Vote // a manual tally that is entered again opens the vote again
		h.entries = append(slices.DeleteFunc(h.entries, func(x itemEvent) bool { return x.vote == body.Vote }), next)
	case meeting.VoteDated:
		h := b.item(e.Item)
		h.entries = slices.DeleteFunc(h.entries, func(x itemEvent) bool { return x.vote == body.Vote })
		at := sort.Search(len(h.entries), func(i int) bool { return h.entries[i].at.After(body.At) })
		h.entries = slices.Insert(h.entries, at, itemEvent{at: body.At, sitting: min(body.Sitting, len(b.sittings)), vote: body.Vote})
	case meeting.ItemDetailsSet:
		if h := b.item(e.Item); b.state.Phase == meeting.Closed && len(h.sittingNumbers) > 0 {
			h.reporter = body.Details.Reporter
		}
	case meeting.ChairPassed, meeting.AudienceSet, meeting.ParticipantSet, meeting.ConclusionRecorded:
	default:
		return
	}

	b.trackRunningItem(e)
}

func (b *meetingRecordBuilder) trackQuestionState(e meeting.Event, body meeting.QuestionStateSet, next itemEvent) {
	if body.State == floor.CalledForAnswer ||
		(body.State == floor.Answered && !b.isQuestionInPlace(e.Item, body.Question, next.sitting)) {
		b.placeQuestion(e.Item, body.Question, next)
	}
}

func (b *meetingRecordBuilder) trackItemState(e meeting.Event, body meeting.ItemStateSet, next itemEvent) {
	if b.isWriteUp(e) {
		next.sitting = len(b.sittings)
		b.item(body.ID).writeUpState(body.State, next)
	} else {
		b.item(body.ID).setState(body.State, next)
	}
	b.item(body.ID).trackStop(body.State, next)
}

// isWriteUp reports whether an event is a secretary's statement about a sitting that is over.
func (b *meetingRecordBuilder) isWriteUp(e meeting.Event) bool {
	isOwnEntry := e.For == "" && e.By != b.state.Presiding && b.state.People[e.By].HasRole(meeting.Secretary)
	return b.state.Phase == meeting.Closed || (b.state.Phase == meeting.Adjourned && isOwnEntry)
}

// endSpeech ends the speech in progress, if there is one.
func (h *itemHistory) endSpeech(at time.Time) {
	for i, e := range slices.Backward(h.entries) {
		if e.speaker != "" && !e.continuesInterruptedSpeech {
			if e.hasFloor {
				h.entries[i].hasFloor = false
				h.entries[i].duration = at.Sub(e.at)
			}
			return
		}
	}
}

// trackRunningItem notes the sitting, chair, reporter and audience of the item that is running now.
func (b *meetingRecordBuilder) trackRunningItem(e meeting.Event) {
	id := b.state.Current
	sitting := b.currentSittingNumber()
	if id == "" || sitting == 0 {
		return
	}

	h := b.item(id)
	if !slices.Contains(h.sittingNumbers, sitting) {
		h.sittingNumbers = append(h.sittingNumbers, sitting)
		h.openedAtBySitting[sitting] = e.At
	}

	if s := b.sittings[sitting-1]; s.firstItemAt.IsZero() {
		s.firstItemAt = e.At
	}

	h.reporter = b.state.ItemDetails(id).Reporter
	// A conclusion stays with its chair after a hand-over, unless the new chair continues the item.
	if set, _ := e.Body.(meeting.ItemStateSet); !b.state.Contents[id].HasConclusion() || e.Item == id || set.ID == id {
		h.chair = b.state.Presiding
	}

	switch e.Body.(type) {
	case meeting.ItemStateSet, meeting.ChairPassed, meeting.AudienceSet, meeting.ParticipantSet:
		for who := range b.state.People {
			if !h.audience[who] && b.state.MaySeeItem(who, id) {
				h.audience[who] = true
			}
		}
	}
}

// lastChairOf returns who presided when the item last ran, or the zero Person.
func (b *meetingRecordBuilder) lastChairOf(h *itemHistory) Person {
	if len(h.sittingNumbers) == 0 {
		return Person{}
	}
	return b.personAt(h.sittingNumbers[len(h.sittingNumbers)-1], h.chair)
}

// forgetSittingsAfter removes the history's references to sittings with a number above last. It is called when the
// opening of a sitting is undone, because the next sitting will reuse that sitting's number.
func (h *itemHistory) forgetSittingsAfter(last int) {
	h.sittingNumbers = slices.DeleteFunc(h.sittingNumbers, func(n int) bool { return n > last })
	for i := range h.entries {
		if h.entries[i].sitting > last {
			h.entries[i].sitting = 0
		}
	}
}

// trackStop notes when the item stops running.
func (h *itemHistory) trackStop(to meeting.ItemState, e itemEvent) {
	if _, stopped := h.stoppedAtBySitting[e.sitting]; to == meeting.Running {
		delete(h.stoppedAtBySitting, e.sitting)
	} else if !stopped {
		h.stoppedAtBySitting[e.sitting] = e.at
	}
}

// ranDuringStayOf reports whether the attendee was there for part of the time that the item ran in a sitting.
func (h *itemHistory) ranDuringStayOf(a Attendee, sitting int) bool {
	opened := h.openedAtBySitting[sitting]
	stopped, hasStopped := h.stoppedAtBySitting[sitting]
	leftBeforeOpening := !a.Left.IsZero() && !a.Left.After(opened)
	if !a.Attended || leftBeforeOpening {
		return false
	}
	if !hasStopped {
		return true
	}

	wasAway := slices.ContainsFunc(a.Away, func(p attendance.Span) bool { return !p.From.After(opened) && p.To.After(stopped) })
	arrivedTooLate := !a.ByPhone && a.Arrived.After(stopped)
	return !wasAway && !arrivedTooLate
}

// isQuestionInPlace reports whether the sitting's history has a question, and not before one that was asked earlier and
// called since. A question that was itself called is always in place.
func (b *meetingRecordBuilder) isQuestionInPlace(item meeting.ItemID, id floor.QuestionID, sitting int) bool {
	entries := b.item(item).entries
	at := slices.IndexFunc(entries, func(x itemEvent) bool { return x.question == id && x.sitting == sitting })
	order := func(id floor.QuestionID) int {
		return slices.IndexFunc(b.state.Contents[item].Floor.Questions, func(q floor.Question) bool { return q.ID == id })
	}
	return at >= 0 && (entries[at].wasCalled ||
		!slices.ContainsFunc(entries[at:], func(x itemEvent) bool { return x.wasCalled && order(x.question) < order(id) }))
}

// setState records that an agenda item was postponed or withdrawn, or that a postponed or withdrawn item was put back
// on the agenda.
func (h *itemHistory) setState(to meeting.ItemState, next itemEvent) {
	last := len(h.entries) - 1
	isOffAgenda := false
	for _, e := range h.entries {
		if e.change != nil {
			isOffAgenda = e.change.To != meeting.Waiting
		}
	}

	switch {
	case to == meeting.Postponed || to == meeting.Withdrawn:
		next.change = &AgendaChange{To: to}
	case !isOffAgenda:
		return
	case h.entries[last].change != nil &&
		next.at.Sub(h.entries[last].at) < meeting.TimeToCorrectWrongAgendaItem &&
		next.sitting == h.entries[last].sitting:
		h.entries = h.entries[:last] // undone at once
		h.setState(to, next)
		return
	default:
		next.change = &AgendaChange{To: meeting.Waiting}
	}

	h.entries = append(h.entries, next)
}

// writeUpState is like setState for a state that a secretary enters afterwards. That replaces a postponement or a withdrawal,
// because the meeting itself has not changed its mind.
func (h *itemHistory) writeUpState(to meeting.ItemState, next itemEvent) {
	for i, e := range slices.Backward(h.entries) {
		if e.change != nil {
			if e.change.To != meeting.Waiting {
				h.entries = slices.Delete(h.entries, i, i+1)
			}
			break
		}
	}

	if to == meeting.Postponed || to == meeting.Withdrawn {
		next.change = &AgendaChange{To: to, IsWrittenUp: true}
		h.entries = append(h.entries, next)
	}
}

// placeQuestion puts a question at the end of the item's history. This happens when the question is asked, and again
// when the chair calls it. If the person who must answer is speaking when it is called, the rest of their speech is
// recorded after the question.
func (b *meetingRecordBuilder) placeQuestion(item meeting.ItemID, id floor.QuestionID, next itemEvent) {
	h := b.item(item)
	f := b.state.Contents[item].Floor
	q, _ := f.Question(id)
	question := next
	question.question = id
	question.wasCalled = q.State == floor.CalledForAnswer

	if q.State == floor.Asked && item != b.state.Current {
		question.arrivedEarly = !q.Late
		question.arrivedLate = q.Late
	}

	for _, other := range b.items { // the question may have moved
		if slices.ContainsFunc(other.entries, func(x itemEvent) bool { return x.question == id && x.sitting != next.sitting }) {
			question.askedEarlier = true
		}
	}

	h.entries = append(slices.DeleteFunc(h.entries, func(x itemEvent) bool {
		return x.question == id && x.sitting == next.sitting
	}), question)
	switch {
	case q.State == floor.Asked: // the speaker has not been asked to answer it
	case f.Speech.Person == q.To:
		next.speaker = q.To
		next.continuesInterruptedSpeech = true
		next.isAnswer = q.State == floor.CalledForAnswer
		h.entries = append(h.entries, next)
	case q.State == floor.CalledForAnswer:
		h.calledToAnswer = q.To
	}
}

func (b *meetingRecordBuilder) finishItem(id meeting.ItemID, number string, sittings []Sitting) Item {
	h := b.item(id)
	entries := b.buildEntriesWithNotes(h.entries, id, sittings)
	b.addUntappedFacts(id, entries)

	details := b.state.ItemDetails(id)
	out := Item{
		ID:         id,
		Number:     number,
		Title:      details.Title,
		Unit:       details.Unit,
		UnitID:     details.UnitID,
		Restricted: b.state.Items[id].Restricted,
		Audience:   slices.Sorted(maps.Keys(h.audience)),
		Sittings:   h.sittingNumbers,
		Chair:      b.lastChairOf(h),
		Conclusion: b.conclusion(id),
	}

	out.Parent = b.state.Items[id].Parent
	out.Kind = b.state.Items[id].Kind
	if len(h.sittingNumbers) == 0 {
		out.Audience = slices.DeleteFunc(slices.Clone(b.state.Items[id].Audience), func(who meeting.PersonID) bool {
			return b.state.JoinedByHandover(who, id)
		})
	}

	out.Entries = entries
	out.Outcome = b.state.ItemOutcome(id)
	out.Documents = b.state.Contents[id].Documents

	out.VoteSettings = b.voteSettings(id, sittings)
	for _, e := range out.Entries {
		if e.Vote != nil {
			e.Vote.Setting = out.VoteSettings[e.Vote.ID]
		}
	}

	if !b.state.WasConsidered(id) {
		out.Sittings = nil
		out.Chair = Person{}
	}

	out.Reporter = b.reporterOf(h, out.Sittings, sittings)
	return out
}

// reporterOf returns an item's reporter, or else their stand-in who was made the presenter. The person must have been
// there while the item ran in one of the numbered sittings.
func (b *meetingRecordBuilder) reporterOf(h *itemHistory, numbers []int, sittings []Sitting) Person {
	for _, who := range append([]meeting.PersonID{h.reporter}, h.presenters...) {
		for _, n := range numbers {
			a := sittings[n-1].Attendee(who)
			isReporterOrStandIn := who == h.reporter || a.StandInFor == h.reporter
			if h.reporter != "" && isReporterOrStandIn && h.ranDuringStayOf(a, n) {
				return b.personAt(n, who)
			}
		}
	}

	return Person{}
}

// addUntappedFacts completes an item's history from the secretary's notes, for the sittings in which nobody opened it.
func (b *meetingRecordBuilder) addUntappedFacts(id meeting.ItemID, entries []Entry) {
	h := b.item(id)
	s := b.state
	if len(s.Sittings) == 0 || !s.WasConsidered(id) {
		return
	}

	var last Entry
	wasTapped := len(h.sittingNumbers) > 0
	for _, e := range entries {
		if e.Sitting > 0 && (e.Speech != nil || (e.Vote != nil && !e.Vote.Plan.InAdvance)) {
			h.sittingNumbers = append(h.sittingNumbers, e.Sitting)
			last = e
		}
	}
	if len(h.sittingNumbers) == 0 && len(s.Sittings) == 1 {
		h.sittingNumbers = []int{1}
	}

	slices.Sort(h.sittingNumbers)
	h.sittingNumbers = slices.Compact(h.sittingNumbers)
	if len(h.sittingNumbers) == 0 {
		return
	}

	b.addRecordedChair(id, last.At)

	reporter := s.ItemDetails(id).Reporter
	if slices.ContainsFunc(entries, func(e Entry) bool { return e.Speech != nil && e.Speech.Speaker.Person == reporter }) {
		h.reporter = reporter
	}

	for who := range s.People {
		seesItem := s.MaySeeItem(who, id) || slices.Contains(s.Items[id].Audience, who)
		if (!wasTapped || who == h.chair) && seesItem && !s.JoinedByHandover(who, id) {
			h.audience[who] = true
		}
	}
}

// addRecordedChair takes the chair of an item from the record of its last sitting, unless a tap that still stands names one.
// lastAt is the time of the item's last entry, or zero.
func (b *meetingRecordBuilder) addRecordedChair(id meeting.ItemID, lastAt time.Time) {
	h := b.item(id)
	s := b.state
	number := h.sittingNumbers[len(h.sittingNumbers)-1]
	openedAt, wasOpened := h.openedAtBySitting[number]
	if !wasOpened || b.sittings[number-1].wereChairsCorrected {
		x := s.Sittings[number-1]
		h.chair = x.ChairAt(cmp.Or(lastAt, openedAt))
		h.concludedBy = Person{}
		if len(x.Presided) > 1 && openedAt.IsZero() && s.ItemTakenAt(id).IsZero() {
			h.chair = "" // it may have been any of them
		}
	}
}

func (b *meetingRecordBuilder) conclusion(id meeting.ItemID) Conclusion {
	c, _ := b.state.Contents[id].Conclusion()
	out := Conclusion{Text: c.Text, IsApproved: !c.ApprovedAt.IsZero()}
	if h := b.item(id); out.IsApproved && h.concludedBy.Person != "" {
		out.Chair = h.concludedBy
	} else if c.Text != "" && h.audience[h.chair] {
		out.Chair = b.lastChairOf(h)
	}
	return out
}

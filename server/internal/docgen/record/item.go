package record

import (
	"slices"
	"time"

	"phonghop/shared/domain/floor"
	"phonghop/shared/domain/meeting"
)

// itemHistory is what the builder collects about one item.
type itemHistory struct {
	entries  []itemEvent
	sittings []int
	// chair and reporter are those of the last time that the item ran.
	chair, reporter meeting.PersonID
	audience        []meeting.PersonID
	// calledToAnswer is the addressee of the question that was called last, until they get the floor.
	calledToAnswer meeting.PersonID
}

// itemEvent is an Entry before names, notes and results are filled in. One of speaker, question, vote and change is
// set.
type itemEvent struct {
	at      time.Time
	sitting int

	speaker  meeting.PersonID
	isAnswer bool
	// continues marks the rest of a speech after a question was put to the speaker.
	continues bool
	question  floor.QuestionID
	vote      meeting.VoteID
	change    *AgendaChange
}

func (b *builder) item(id meeting.ItemID) *itemHistory {
	if b.items[id] == nil {
		b.items[id] = &itemHistory{}
	}
	return b.items[id]
}

// trackItem adds an event to the history of its item.
func (b *builder) trackItem(e meeting.Event) {
	next := itemEvent{at: e.At, sitting: b.currentNumber()}
	switch body := e.Body.(type) {
	case meeting.ItemStateSet:
		b.item(body.ID).setState(body.State, next)
	case meeting.ItemReasonSet:
		if all := b.item(e.Item).entries; len(all) > 0 && all[len(all)-1].change != nil {
			all[len(all)-1].change.Reason = body.Reason
		}
	case meeting.FloorGiven:
		h := b.item(e.Item)
		next.speaker, next.isAnswer = body.Person, h.calledToAnswer == body.Person
		h.entries, h.calledToAnswer = append(h.entries, next), ""
	case meeting.QuestionAsked:
		b.placeQuestion(e.Item, body.Question, next)
	case meeting.QuestionStateSet:
		if body.State == floor.Called {
			b.placeQuestion(e.Item, body.Question, next)
		}
	case meeting.VoteOpened:
		h := b.item(e.Item)
		next.vote = body.Vote // a manual tally that is entered again opens the vote again
		h.entries = append(slices.DeleteFunc(h.entries, func(x itemEvent) bool { return x.vote == body.Vote }), next)
	case meeting.ChairPassed, meeting.AudienceSet, meeting.ItemDetailsSet:
	default:
		return
	}
	b.trackRunningItem()
}

// trackRunningItem notes the sitting, chair, reporter and audience of the item that is running now.
func (b *builder) trackRunningItem() {
	id, sitting := b.state.Current, b.currentNumber()
	if id == "" || sitting == 0 {
		return
	}
	h := b.item(id)
	if !slices.Contains(h.sittings, sitting) {
		h.sittings = append(h.sittings, sitting)
	}
	h.chair, h.reporter = b.state.Presiding, b.state.ItemDetails(id).Reporter
	if audience := b.state.Items[id].Audience; !slices.Equal(audience, h.audience) {
		h.audience = slices.Compact(slices.Sorted(slices.Values(slices.Concat(h.audience, audience))))
	}
}

// setState records a postponement, a withdrawal, or the return of such an item.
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
	case h.entries[last].change != nil && next.at.Sub(h.entries[last].at) < mistakeWindow && next.sitting == h.entries[last].sitting:
		h.entries = h.entries[:last] // undone at once
		h.setState(to, next)
		return
	default:
		next.change = &AgendaChange{To: meeting.Waiting}
	}
	h.entries = append(h.entries, next)
}

// placeQuestion puts a question at the end of the item's history: when it is asked, and again when it is called. If
// the addressee is speaking, what they say from then on follows the question.
func (b *builder) placeQuestion(item meeting.ItemID, id floor.QuestionID, next itemEvent) {
	h, f := b.item(item), b.state.Contents[item].Floor
	q, _ := f.Question(id)
	question := next
	question.question = id
	h.entries = append(slices.DeleteFunc(h.entries, func(x itemEvent) bool { return x.question == id && x.sitting == next.sitting }), question)
	switch {
	case f.Speech.Person == q.To:
		next.speaker, next.continues, next.isAnswer = q.To, true, q.State == floor.Called
		h.entries = append(h.entries, next)
	case q.State == floor.Called:
		h.calledToAnswer = q.To
	}
}

// answerer returns the addressee of a question that the event marks as answered, or "".
func (b *builder) answerer(item meeting.ItemID, e meeting.QuestionStateSet) meeting.PersonID {
	if q, _ := b.state.Contents[item].Floor.Question(e.Question); e.State == floor.Answered {
		return q.To
	}
	return ""
}

func (b *builder) finishItem(id meeting.ItemID, number string, sittings []Sitting) Item {
	h, details := b.item(id), b.state.ItemDetails(id)
	out := Item{ID: id, Number: number, Title: details.Title, Unit: details.Unit, Restricted: b.state.Items[id].Restricted,
		Audience: h.audience, Sittings: h.sittings, Conclusion: b.conclusion(id)}
	out.Entries = b.withNotes(h.entries, id, sittings)
	out.Outcome = b.outcome(id, len(out.Entries) > 0)
	if out.Outcome == NotOpened {
		out.Sittings = nil
	}
	for _, n := range out.Sittings {
		if n <= len(sittings) && out.Reporter.Person == "" && sittings[n-1].Attendee(h.reporter).Attended {
			out.Reporter = b.personAt(n, h.reporter)
		}
	}
	return out
}

func (b *builder) outcome(id meeting.ItemID, hasEntries bool) Outcome {
	item := b.state.Items[id]
	switch item.State {
	case meeting.Postponed:
		return Postponed
	case meeting.Withdrawn:
		return Withdrawn
	case meeting.Done:
		return Finished
	case meeting.Running:
		return Unfinished
	case meeting.Waiting, meeting.Suspended:
	}
	if children := b.state.Children(id); len(children) > 0 {
		return b.outcomeOfParent(children)
	}
	if len(b.item(id).sittings) > 0 && (hasEntries || item.TimeSpent >= mistakeWindow) {
		return Unfinished
	}
	return NotOpened
}

// outcomeOfParent returns the outcome of an item that is treated through its sub-items.
func (b *builder) outcomeOfParent(children []meeting.ItemID) Outcome {
	opened, pending := false, false
	for _, id := range children {
		opened = opened || len(b.item(id).sittings) > 0
		outcome := b.outcome(id, false)
		pending = pending || outcome == NotOpened || outcome == Unfinished
	}
	switch {
	case !opened:
		return NotOpened
	case pending:
		return Unfinished
	}
	return Finished
}

func (b *builder) conclusion(id meeting.ItemID) (out Conclusion) {
	h := b.item(id)
	for _, c := range b.state.Contents[id].Conclusions {
		if c.ApprovedAt.IsZero() {
			out.Draft = c.Text
			continue
		}
		out = Conclusion{Approved: c.Text, Chair: b.personAt(0, c.ApprovedBy)}
		if !b.hasPresided(c.ApprovedBy) {
			out.Chair, out.ConfirmedBy = Person{}, out.Chair
		}
	}
	if n := len(h.sittings); n > 0 {
		out.Chair = b.personAt(h.sittings[n-1], h.chair)
	}
	if out.Draft == out.Approved {
		out.Draft = ""
	}
	return out
}

func (b *builder) hasPresided(who meeting.PersonID) bool {
	return slices.ContainsFunc(b.state.Sittings, func(s meeting.Sitting) bool { return slices.Contains(s.Presided, who) })
}

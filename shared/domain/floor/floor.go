// Package floor tracks who speaks on an agenda item: the queue of requests to speak, the current speech, past speeches
// and formal questions.
//
// A Floor is immutable: methods return modified copies. The package has no clock, randomness or I/O.
package floor

import (
	"cmp"
	"slices"
	"time"

	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/workday"
)

// Limits on the speakers' list of one agenda item.
const (
	MaxRequestsToSpeak   = 500             // people waiting to speak
	MaxPastSpeeches      = 1000            // most recent speeches retained
	MaxTopic             = 120             // runes in the topic of a request to speak
	MaxSeconds           = 4 * 60 * 60     // time limit of a speech
	SpeechEndWarningTime = 1 * time.Minute // how long before the time limit the warning appears
)

// PersonID identifies a person on the roster.
type PersonID = roster.PersonID

// Kind is the purpose of a speech.
type Kind string

// Kinds of speech. A point of order takes priority over all others.
const (
	NewPoint     Kind = "new_point"      // raises something new
	Reply        Kind = "reply"          // responds to an earlier speech
	PointOfOrder Kind = "point_of_order" // concerns procedure
)

// Valid reports whether k is a known kind.
func (k Kind) Valid() bool { return k == NewPoint || k == Reply || k == PointOfOrder }

// QueueOrder determines where a new request enters the queue.
type QueueOrder string

// Queue orders. Points of order always come first, and individual requests can be moved manually.
const (
	ByArrival     QueueOrder = ""             // first come, first served
	ByPrecedence  QueueOrder = "precedence"   // by the people's order of precedence
	ByLeastSpoken QueueOrder = "least_spoken" // fewest speeches today first
)

// Valid reports whether s is a known order.
func (s QueueOrder) Valid() bool { return s == ByArrival || s == ByPrecedence || s == ByLeastSpoken }

// RequestToSpeak is a person's pending request to speak.
type RequestToSpeak struct {
	Person PersonID  `json:"person"`
	Kind   Kind      `json:"kind"`
	Since  time.Time `json:"since"`
	// Topic is what the person wants to speak about, or "".
	Topic string `json:"topic,omitempty"`
}

// Speech describes the speech in progress. Its Person field is empty if nobody is speaking.
type Speech struct {
	Person PersonID  `json:"person"`
	Kind   Kind      `json:"kind"`
	Since  time.Time `json:"since"`
	// Seconds is the time limit, or 0 for none.
	Seconds int `json:"seconds,omitempty"`
}

// ExtendedLimitSeconds computes a new time limit, counted from the start of the speech, that leaves the speaker the
// given number of seconds from now. The result is at most MaxSeconds. If seconds is 0, the result is 0, which means no
// limit.
func (s Speech) ExtendedLimitSeconds(now time.Time, seconds int) int {
	if seconds == 0 {
		return 0
	}
	spoken := max(0, now.Sub(s.Since)) + time.Second - 1
	return int(min(spoken/time.Second+time.Duration(seconds), MaxSeconds))
}

// PastSpeech is a finished speech.
type PastSpeech struct {
	Person PersonID  `json:"person"`
	Kind   Kind      `json:"kind"`
	From   time.Time `json:"from"`
	To     time.Time `json:"to"`
	// Seconds is the time limit that the speech had, or 0 for none.
	Seconds int `json:"seconds,omitempty"`
}

// Floor is the speakers' list of one agenda item.
type Floor struct {
	// Requests are the pending requests to speak, in speaking order. A person can have two: a point of order and an
	// ordinary request.
	Requests []RequestToSpeak `json:"requests,omitempty"`
	Sorted   QueueOrder       `json:"sorted,omitempty"`
	Speech   Speech           `json:"speech,omitzero"`
	// History holds the finished speeches, oldest first.
	History []PastSpeech `json:"history,omitempty"`
	// Closed is true if the speakers' list is closed, so that only points of order can be requested.
	Closed bool `json:"closed,omitempty"`
	// Questions are in the order in which they were asked.
	Questions []Question `json:"questions,omitempty"`
}

// IsIdle reports whether nobody is speaking or waiting, and the list is open.
func (f Floor) IsIdle() bool { return len(f.Requests) == 0 && f.Speech.Person == "" && !f.Closed }

// QueuePosition returns the 1-based position of the person's first request, or 0 if they are not waiting.
func (f Floor) QueuePosition(who PersonID) int { return f.requestIndex(who) + 1 }

func (f Floor) requestIndex(who PersonID) int {
	return slices.IndexFunc(f.Requests, func(w RequestToSpeak) bool { return w.Person == who })
}

// PositionOfKind returns the 1-based position of the person's point of order if kind is PointOfOrder, and of their
// ordinary request for any other kind. It returns 0 if there is no such request.
func (f Floor) PositionOfKind(who PersonID, kind Kind) int {
	return 1 + slices.IndexFunc(f.Requests, func(w RequestToSpeak) bool {
		return w.Person == who && (w.Kind == PointOfOrder) == (kind == PointOfOrder)
	})
}

// ordinaryRequestIndex returns the index of the person's ordinary request, or else of their point of order, or -1.
func (f Floor) ordinaryRequestIndex(who PersonID) int {
	return cmp.Or(f.PositionOfKind(who, NewPoint), f.QueuePosition(who)) - 1
}

// FindInsertPosition finds the queue position for a new request to speak. It returns the person in front of whom the
// request goes, or "" for the end of the queue. The callback ranksBefore reports whether the requester has priority
// over a waiting person. If it is nil, the order of arrival is used.
func (f Floor) FindInsertPosition(kind Kind, ranksBefore func(of PersonID) bool) PersonID {
	at := len(f.Requests)
	for ; at > 0; at-- {
		last := f.Requests[at-1]
		if kind == PointOfOrder && last.Kind != PointOfOrder {
			continue
		}
		if kind == PointOfOrder || last.Kind == PointOfOrder || ranksBefore == nil || !ranksBefore(last.Person) {
			break
		}
	}

	if at == len(f.Requests) {
		return ""
	}

	return f.Requests[at].Person
}

// SortedWaitingPeople returns the waiting people sorted by compare, with points of order first. People who compare
// equal stay in order of arrival.
func (f Floor) SortedWaitingPeople(compare func(a, b PersonID) int) []PersonID {
	requests := slices.Clone(f.Requests)
	slices.SortStableFunc(requests, func(a, b RequestToSpeak) int {
		if (a.Kind == PointOfOrder) != (b.Kind == PointOfOrder) {
			return map[bool]int{true: -1, false: 1}[a.Kind == PointOfOrder]
		}
		if a.Kind != PointOfOrder {
			if c := compare(a.Person, b.Person); c != 0 {
				return c
			}
		}
		return a.Since.Compare(b.Since)
	})

	out := make([]PersonID, len(requests))
	for i, w := range requests {
		out[i] = w.Person
	}

	return out
}

// SetRequest inserts a request in front of the request of the person given as before, or at the end of the queue. If
// the requester already has a matching request (see PositionOfKind), that request keeps its place and gets the new
// kind and topic. The current speaker cannot add a request.
func (f Floor) SetRequest(request RequestToSpeak, before PersonID) Floor {
	if request.Person == "" || request.Person == f.Speech.Person {
		return f
	}

	at := f.PositionOfKind(request.Person, request.Kind) - 1
	if at < 0 {
		return f.insertRequest(request, f.ordinaryRequestIndex(before))
	}

	f.Requests = slices.Clone(f.Requests)
	f.Requests[at].Kind = request.Kind
	f.Requests[at].Topic = request.Topic
	return f
}

// insertRequest inserts a request at an index. A negative index means the end.
func (f Floor) insertRequest(request RequestToSpeak, at int) Floor {
	if at < 0 {
		at = len(f.Requests)
	}
	f.Requests = slices.Insert(slices.Clone(f.Requests), at, request)
	return f
}

func (f Floor) removeRequestAt(at int) Floor {
	if at >= 0 {
		f.Requests = nilIfEmpty(slices.Delete(slices.Clone(f.Requests), at, at+1))
	}
	return f
}

// RemoveRequest removes all the person's requests.
func (f Floor) RemoveRequest(who PersonID) Floor {
	return f.RemoveRequestOfKind(who, PointOfOrder).RemoveRequestOfKind(who, NewPoint)
}

// RemoveRequestOfKind removes the request that PositionOfKind finds.
func (f Floor) RemoveRequestOfKind(who PersonID, kind Kind) Floor {
	return f.removeRequestAt(f.PositionOfKind(who, kind) - 1)
}

// MoveRequest moves the person's request before another person's first request, or to the end. If the person has two
// requests, the ordinary one moves.
func (f Floor) MoveRequest(who, before PersonID) Floor {
	at := f.ordinaryRequestIndex(who)
	if at < 0 || who == before {
		return f
	}
	rest := f.removeRequestAt(at)
	return rest.insertRequest(f.Requests[at], rest.requestIndex(before))
}

// SortRequests reorders the waiting requests to match the people slice; requesters missing from that slice come last.
// A person with two requests is listed twice, first for the point of order. SortRequests also stores the order, which
// determines where future requests are inserted.
func (f Floor) SortRequests(by QueueOrder, people []PersonID) Floor {
	f.Sorted = by
	first := map[PersonID]int{}
	last := map[PersonID]int{}
	for i, who := range people {
		last[who] = i - len(people)
		first[who] = min(first[who], last[who])
	}

	rank := func(w RequestToSpeak) int {
		if w.Kind == PointOfOrder {
			return first[w.Person]
		}
		return last[w.Person]
	}

	f.Requests = slices.Clone(f.Requests)
	slices.SortStableFunc(f.Requests, func(a, b RequestToSpeak) int { return rank(a) - rank(b) })
	return f
}

// StartSpeech starts a speech, ends the previous one, and removes the speaker's first request.
func (f Floor) StartSpeech(s Speech) Floor {
	if s.Person == "" {
		return f
	}
	f = f.EndSpeech(s.Since).removeRequestAt(f.requestIndex(s.Person))
	f.Speech = s
	return f
}

// SetSpeechTimeLimit sets the time limit of the current speech, counted from its start.
func (f Floor) SetSpeechTimeLimit(seconds int) Floor {
	if f.Speech.Person != "" {
		f.Speech.Seconds = seconds
	}
	return f
}

// EndSpeech ends the current speech, if any, and appends it to History.
func (f Floor) EndSpeech(at time.Time) Floor {
	if f.Speech.Person == "" {
		return f
	}
	if at.Before(f.Speech.Since) {
		at = f.Speech.Since
	}

	f.History = append(slices.Clip(f.History), PastSpeech{
		Person:  f.Speech.Person,
		Kind:    f.Speech.Kind,
		From:    f.Speech.Since,
		To:      at,
		Seconds: f.Speech.Seconds,
	})
	if len(f.History) > MaxPastSpeeches {
		f.History = slices.Clone(f.History[len(f.History)-MaxPastSpeeches:])
	}

	f.Speech = Speech{}
	return f
}

// ClearSpeechAndQueue ends the speech, empties the queue and reopens the list.
func (f Floor) ClearSpeechAndQueue(at time.Time) Floor {
	f = f.EndSpeech(at)
	f.Requests = nil
	f.Closed = false
	return f
}

func nilIfEmpty[T any](list []T) []T {
	if len(list) == 0 {
		return nil
	}
	return list
}

// SpeakingStats is how often and how long a person has spoken.
type SpeakingStats struct {
	Times int
	Total time.Duration
}

// AddSpeakingStats adds the finished speeches of one day to the per-person totals in stats. The day is the one that
// contains now, in Vietnam time.
func (f Floor) AddSpeakingStats(now time.Time, stats map[PersonID]SpeakingStats) {
	for _, s := range f.History {
		if !sameDay(s.From, now) {
			continue
		}
		sum := stats[s.Person]
		sum.Times++
		sum.Total += s.To.Sub(s.From)
		stats[s.Person] = sum
	}
}

func sameDay(a, b time.Time) bool {
	ay, am, ad := a.In(workday.VietnamTimeZone).Date()
	by, bm, bd := b.In(workday.VietnamTimeZone).Date()
	return ay == by && am == bm && ad == bd
}

// SpeakerAt returns the person who was speaking at the given time. It returns "" if nobody was speaking, or if that
// speech is no longer in History.
func (f Floor) SpeakerAt(when time.Time) PersonID {
	if f.Speech.Person != "" && !when.Before(f.Speech.Since) {
		return f.Speech.Person
	}

	for _, s := range slices.Backward(f.History) {
		if !when.Before(s.From) {
			if when.Before(s.To) {
				return s.Person
			}
			break
		}
	}

	return ""
}

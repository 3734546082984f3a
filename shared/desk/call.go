package desk

import (
	"slices"
	"time"
)

// Bounds of calls and notices.
const (
	MaxCalls      = 500              // of a meeting that wait
	MaxCallText   = 500              // runes of a question to the secretary
	MaxNotices    = 50               // that a stream remembers, the newest
	MaxNoticeText = 500              // runes of one
	MaxRecent     = 10               // calls of one person, and notices by one person to the same people, within Recently
	Recently      = 10 * time.Minute // see MaxRecent
	keptCalls     = 50               // that are over and remembered beside those that wait
)

// CallID names a call within its meeting.
type CallID string

// NoticeID names a notice within its stream.
type NoticeID string

// CallKind is what somebody calls for.
type CallKind string

// The kinds of call. A question to the secretary has a text.
const (
	Water      CallKind = "water"
	Paper      CallKind = "paper"
	Pen        CallKind = "pen"
	Microphone CallKind = "microphone"
	Technician CallKind = "technician"
	Ask        CallKind = "question"
)

// CallKinds lists them, as they are offered.
var CallKinds = []CallKind{Water, Paper, Pen, Microphone, Technician, Ask}

// CallState is where a call stands.
type CallState string

// The states of a call.
const (
	Called    CallState = ""
	Noticed   CallState = "seen"
	Served    CallState = "done"
	Withdrawn CallState = "withdrawn"
)

// Call is somebody who needs something.
type Call struct {
	ID     CallID    `json:"id"`
	Person PersonID  `json:"person"`
	Kind   CallKind  `json:"kind"`
	Text   string    `json:"text,omitempty"`
	Since  time.Time `json:"since"`
	State  CallState `json:"state,omitempty"`
	// By said last where it stands; empty: nobody did.
	By PersonID `json:"by,omitempty"`
}

// Waits reports whether something is still to be done.
func (c Call) Waits() bool { return c.State == Called || c.State == Noticed }

// Calls are calls in the order in which they came.
type Calls []Call

// Find finds one by its id.
func (all Calls) Find(id CallID) (Call, bool) {
	if at := all.index(id); at >= 0 {
		return all[at], true
	}
	return Call{}, false
}

func (all Calls) index(id CallID) int {
	return slices.IndexFunc(all, func(c Call) bool { return c.ID == id })
}

// Waiting counts those that wait.
func (all Calls) Waiting() (n int) {
	for _, c := range all {
		if c.Waits() {
			n++
		}
	}
	return n
}

// Recent counts those of the last while.
func (all Calls) Recent(now time.Time) (n int) {
	for _, c := range all {
		if now.Sub(c.Since) < Recently {
			n++
		}
	}
	return n
}

// Put adds a call; one that is there stays. Of those that are over the oldest go.
func (all Calls) Put(c Call) Calls {
	if all.index(c.ID) >= 0 {
		return all
	}
	all = append(slices.Clip(all), c)
	over := len(all) - all.Waiting()
	return slices.DeleteFunc(all, func(c Call) bool {
		if c.Waits() || over <= keptCalls {
			return false
		}
		over--
		return true
	})
}

// Mark says where a call stands. One that is over stays so.
func (all Calls) Mark(id CallID, to CallState, by PersonID) Calls {
	at := all.index(id)
	if at < 0 || !all[at].Waits() {
		return all
	}
	all = slices.Clone(all)
	all[at].State, all[at].By = to, by
	return all
}

// Notice is a word of the chair's or a secretary's to others.
type Notice struct {
	ID   NoticeID  `json:"id"`
	By   PersonID  `json:"by"`
	At   time.Time `json:"at"`
	Text string    `json:"text"`
}

// Notices are notices in the order in which they were given.
type Notices []Notice

// Find finds one by its id.
func (all Notices) Find(id NoticeID) (Notice, bool) {
	at := slices.IndexFunc(all, func(n Notice) bool { return n.ID == id })
	if at < 0 {
		return Notice{}, false
	}
	return all[at], true
}

// Recent counts those that somebody gave in the last while.
func (all Notices) Recent(by PersonID, now time.Time) (n int) {
	for _, x := range all {
		if x.By == by && now.Sub(x.At) < Recently {
			n++
		}
	}
	return n
}

// Put adds a notice; one that is there stays. The newest are remembered.
func (all Notices) Put(n Notice) Notices {
	if _, there := all.Find(n.ID); there {
		return all
	}
	all = append(slices.Clip(all), n)
	return slices.Clone(all[max(0, len(all)-MaxNotices):])
}

// Box is what is between one participant and those who run the meeting.
type Box struct {
	Calls   Calls   `json:"calls,omitempty"`
	Notices Notices `json:"notices,omitempty"`
	// Absence is the person's own reason for absence.
	Absence string `json:"absence,omitempty"`
}

// Package protocol is what travels between a room's server and its clients:
// the messages of the socket, names of streams, limits, refusal and close
// codes. SPEC.md beside this file states the rules; marks like [S3] in tests
// cite them.
package protocol

import (
	"encoding/json"
	"strings"
	"time"

	"phonghop/shared/text"
)

// Version is the protocol's version. A client and a server of different
// versions do not talk: the older one is told to update.
//
// History:
//
//	1  2026-11  first version
const Version = 1

// Revision counts what was added to Version and must not reach who does not know
// it. A client and a server of different revisions talk as the older one does.
//
// History:
//
//	0  2026-11  first revision
//	1  2026-12  RevisionEvents
const Revision = 1

// RevisionEvents is the first with TypeEvents.
const RevisionEvents = 1

// Limits of the wire.
const (
	MaxClientMessage = 64 << 10         // bytes of one message from a client
	MaxServerMessage = 8 << 20          // bytes of one message from the server
	MaxStreams       = 512              // streams one connection follows
	MaxResume        = 1000             // events sent on resume; further behind, a snapshot
	MaxResumeSize    = 4 << 20          // bytes of their bodies; for more, a snapshot, too
	HelloWithin      = 10 * time.Second // from the upgrade to the hello
	PingEvery        = 10 * time.Second // server's ping; a peer silent for three of them is gone
	Queue            = 512              // messages waiting for one slow reader
)

// Message types.
const (
	TypeHello       = "hello"       // client: first message
	TypeSubscribe   = "subscribe"   // client: follow further streams
	TypeUnsubscribe = "unsubscribe" // client
	TypeCommand     = "command"     // client
	TypePresence    = "presence"    // both
	TypeWelcome     = "welcome"     // server: answer to hello
	TypeStream      = "stream"      // server: where a stream stands, for each one asked for
	TypeEvent       = "event"       // server
	TypeEvents      = "events"      // server: several of one stream, from RevisionEvents on
	TypeDone        = "done"        // server: the command is durable
	TypeRefused     = "refused"     // server: the command left no trace
	TypeDropped     = "dropped"     // server: the stream is no longer for this person
)

// Message is every message of the socket: Type says which fields are set.
type Message struct {
	Type string `json:"type"`

	// hello, welcome
	Version  int `json:"version,omitempty"`
	Revision int `json:"revision,omitempty"` // hello: the client's; welcome: what both know

	// hello
	Client  string `json:"client,omitempty"` // the client program's random id, kept across its starts
	Program string `json:"program,omitempty"`

	// welcome
	Now    time.Time `json:"now,omitzero"` // the server's clock
	Person string    `json:"person,omitempty"`
	Room   string    `json:"room,omitempty"` // the room's id
	// Address is where other devices reach the room, as host:port, if not where this one did.
	Address string `json:"address,omitempty"`
	// Spare is the machine, as host:port, that will serve the room if this one dies.
	Spare string `json:"spare,omitempty"`
	// Edition counts up when the server draws or reads pages better.
	Edition int `json:"edition,omitempty"`

	// hello, subscribe, unsubscribe
	Streams []Position `json:"streams,omitempty"`

	// command, done, refused; event: the command that caused it
	Command string `json:"command,omitempty"`
	// command: the one before it that is unanswered, which is carried out first
	After string `json:"after,omitempty"`

	// stream, event, events, command, presence, dropped
	Stream string `json:"stream,omitempty"`
	// stream
	Epoch    string          `json:"epoch,omitempty"`
	Seq      uint64          `json:"seq,omitempty"` // stream: after what it carries; event: its own
	Snapshot json.RawMessage `json:"snapshot,omitempty"`
	Events   []Event         `json:"events,omitempty"` // events too
	// Before is how much of the epoch before this one is in this one, for who came
	// with another epoch.
	Before *Position `json:"before,omitempty"`

	// done: how far the streams have come with this command
	Positions []Position `json:"positions,omitempty"`

	// event
	At  time.Time `json:"at,omitzero"`
	By  string    `json:"by,omitempty"`
	For string    `json:"for,omitempty"`

	// command, event, presence
	Body json.RawMessage `json:"body,omitempty"`

	// refused, dropped; stream: why it is not to be had
	Code string `json:"code,omitempty"`
	What string `json:"what,omitempty"`
}

// Event is an event inside a stream or events message.
type Event struct {
	Seq     uint64          `json:"seq"`
	Command string          `json:"command,omitempty"`
	At      time.Time       `json:"at"`
	By      string          `json:"by,omitempty"`
	For     string          `json:"for,omitempty"`
	Body    json.RawMessage `json:"body"`
}

// SizeOf is how many bytes the bodies of events have.
func SizeOf(all []Event) (n int) {
	for _, e := range all {
		n += len(e.Body)
	}
	return n
}

// Position is a point in a stream: as a wish (what I have), or as a fact.
type Position struct {
	Stream string `json:"stream"`
	Epoch  string `json:"epoch,omitempty"`
	Seq    uint64 `json:"seq,omitempty"`
}

// RoomStream is the stream of the room's people.
const RoomStream = "room"

// MeetingStream names a meeting's stream.
func MeetingStream(meeting string) string { return "meeting/" + meeting }

// ItemStream names an agenda item's stream.
func ItemStream(meeting, item string) string { return "item/" + meeting + "/" + item }

// DeskStream names what the secretaries of a meeting keep for themselves of an
// item, or with "" of the meeting.
func DeskStream(meeting, item string) string {
	if item == "" {
		return "desk/" + meeting
	}
	return "desk/" + meeting + "/" + item
}

// BoxStream names what is between one participant of a meeting and those who run
// it: his calls, and notices to him alone.
func BoxStream(meeting, person string) string { return "box/" + meeting + "/" + person }

// AbsenceStream names the reasons for absence of a meeting. Only its secretaries
// and chairs read it.
func AbsenceStream(meeting string) string { return "absence/" + meeting }

// InkStream names the shared layer of an item's document: what is written on
// it for all to see. It is followed while the document is open.
func InkStream(meeting, item, document string) string {
	return "ink/" + meeting + "/" + item + "/" + document
}

// PersonStream names what a person keeps for himself in a meeting: his notes.
// It has no name of the person in it, because nobody ever reads anybody
// else's: on every connection it is that of whoever is signed in.
func PersonStream(meeting string) string { return "person/" + meeting }

// TasksStream names the tasks that concern a person. Only he reads it.
func TasksStream(person string) string { return "tasks/" + person }

// StreamName is a parsed stream name. Meeting and Item are empty for the
// room's stream, Item is for a meeting's; Document is set for a layer's.
// Private says that it is the person's own stream of the meeting, Desk that it
// is its secretaries', of the Item or of none. Person has a box, or without a
// Meeting his tasks.
type StreamName struct {
	Meeting, Item, Document string
	Private, Desk           bool
	Person                  string
	Absence                 bool // the meeting's AbsenceStream
}

// OfTasks reports whether it is the stream of somebody's tasks.
func (s StreamName) OfTasks() bool { return s.Meeting == "" && s.Person != "" }

// ParseStream parses a stream's name; ok is false for a name that no version
// of the protocol has.
func ParseStream(name string) (s StreamName, ok bool) {
	if name == RoomStream {
		return s, true
	}
	kind, rest, _ := strings.Cut(name, "/")
	switch kind {
	case "meeting":
		return StreamName{Meeting: rest}, text.ValidID(rest)
	case "item":
		m, i, _ := strings.Cut(rest, "/")
		return StreamName{Meeting: m, Item: i}, text.ValidID(m) && text.ValidID(i)
	case "desk":
		m, i, of := strings.Cut(rest, "/")
		return StreamName{Meeting: m, Item: i, Desk: true}, text.ValidID(m) && of == (i != "") && (!of || text.ValidID(i))
	case "box":
		m, p, _ := strings.Cut(rest, "/")
		return StreamName{Meeting: m, Person: p}, text.ValidID(m) && text.ValidID(p)
	case "absence":
		return StreamName{Meeting: rest, Absence: true}, text.ValidID(rest)
	case "tasks":
		return StreamName{Person: rest}, text.ValidID(rest)
	case "ink":
		m, rest, _ := strings.Cut(rest, "/")
		i, d, _ := strings.Cut(rest, "/")
		return StreamName{Meeting: m, Item: i, Document: d}, text.ValidID(m) && text.ValidID(i) && text.ValidID(d)
	case "person":
		return StreamName{Meeting: rest, Private: true}, text.ValidID(rest)
	}
	return s, false
}

// String gives the stream's name back.
func (s StreamName) String() string {
	switch {
	case s.Private:
		return PersonStream(s.Meeting)
	case s.OfTasks():
		return TasksStream(s.Person)
	case s.Person != "":
		return BoxStream(s.Meeting, s.Person)
	case s.Absence:
		return AbsenceStream(s.Meeting)
	case s.Desk:
		return DeskStream(s.Meeting, s.Item)
	case s.Document != "":
		return InkStream(s.Meeting, s.Item, s.Document)
	case s.Item != "":
		return ItemStream(s.Meeting, s.Item)
	case s.Meeting != "":
		return MeetingStream(s.Meeting)
	}
	return RoomStream
}

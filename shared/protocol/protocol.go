// Package protocol defines what a room's server and its clients exchange: WebSocket messages, HTTP bodies, stream
// names, limits, and refusal and close codes. SPEC.md in this directory has the rules, which tests cite by ID, such as
// [S3].
package protocol

import (
	"encoding/json"
	"strings"
	"time"

	"phonghop/shared/text"
)

// Version is the protocol version. A client and a server with different versions cannot communicate; the older one is
// asked to update. Version 1 was used only by builds before release 0.1.0.
const Version = 2

// Protocol limits.
const (
	MaxClientMessage  = 64 << 10         // bytes per client message
	MaxServerMessage  = 8 << 20          // bytes per server message
	MaxStreams        = 512              // subscriptions per connection
	MaxResume         = 1000             // events replayed on resume; beyond that, a snapshot is sent
	MaxResumeSize     = 4 << 20          // bytes of replayed event bodies; beyond that, a snapshot is sent
	HelloTimeout      = 10 * time.Second // from the upgrade to the hello
	PingInterval      = 10 * time.Second // a peer that is silent for three intervals is disconnected
	MaxQueuedMessages = 512              // messages queued for one slow client
)

// Message types.
const (
	TypeHello            = "hello"       // client: first message
	TypeSubscribe        = "subscribe"   // client: subscribe to more streams
	TypeUnsubscribe      = "unsubscribe" // client
	TypeCommand          = "command"     // client
	TypePresence         = "presence"    // both
	TypeWelcome          = "welcome"     // server: response to hello
	TypeStream           = "stream"      // server: the state of each requested stream
	TypeEvent            = "event"       // server
	TypeEvents           = "events"      // server: several events of one stream
	TypeCommandDone      = "done"        // server: the command is stored durably
	TypeCommandRefused   = "refused"     // server: the command had no effect
	TypeStreamAccessLost = "dropped"     // server: the user has lost access to the stream
)

// Message is any WebSocket message. Type determines which fields are set.
type Message struct {
	Type string `json:"type"`

	// Version is set in "hello" and "welcome" messages.
	Version int `json:"version,omitempty"`

	// These fields are set in "hello" messages.
	ClientID string `json:"client,omitempty"` // the client's random ID, which persists across restarts
	Program  string `json:"program,omitempty"`

	// These fields are set in "welcome" messages.
	Now    time.Time `json:"now,omitzero"` // the server's clock
	Person string    `json:"person,omitempty"`
	Room   string    `json:"room,omitempty"` // room ID
	// Address is the host:port at which other devices reach the room. It is set only if it differs from the address
	// that this client used to connect.
	Address string `json:"address,omitempty"`
	// StandbyAddress is the host:port of the server that takes over the room if this one fails.
	StandbyAddress string `json:"spare,omitempty"`
	// RenderVersion increases when the server's page rendering or text extraction improves.
	RenderVersion int `json:"edition,omitempty"`

	// StreamPositions lists stream positions. It is set in "hello", "subscribe" and "unsubscribe" messages.
	StreamPositions []Position `json:"streams,omitempty"`

	// Command is the command's ID in "command", "done" and "refused" messages. In an "event" message, it identifies the
	// command that caused the event.
	Command string `json:"command,omitempty"`
	// PreviousCommandID is set in a "command" message. It is the ID of the client's previous command, if that command
	// is still unanswered. The server must execute the previous command first.
	PreviousCommandID string `json:"after,omitempty"`

	// Stream is the stream's name in "stream", "event", "events", "command", "presence" and "dropped" messages.
	Stream string `json:"stream,omitempty"`
	// These fields are set in "stream" messages.
	Epoch    string          `json:"epoch,omitempty"`
	Seq      uint64          `json:"seq,omitempty"` // stream: the position after its content; event: the event's position
	Snapshot json.RawMessage `json:"snapshot,omitempty"`
	Events   []Event         `json:"events,omitempty"` // also set in events messages
	// PreviousEpochEnd is set if the client and the server have different epochs. An epoch identifies one history of
	// the event log and changes, for example, after a restore from a backup. Before is the last position of the
	// previous epoch that the server's log still contains.
	PreviousEpochEnd *Position `json:"before,omitempty"`

	// PositionsAfterCommand is set in a "done" message. It holds the positions that the event streams reached after
	// the command was executed.
	PositionsAfterCommand []Position `json:"positions,omitempty"`

	// These fields are set in "event" messages.
	At  time.Time `json:"at,omitzero"`
	By  string    `json:"by,omitempty"`
	For string    `json:"for,omitempty"`

	// Body is the payload of command, event and presence messages.
	Body json.RawMessage `json:"body,omitempty"`

	// Code is the refusal code in "refused" and "dropped" messages. In a "stream" message, it is the reason why the
	// stream is unavailable.
	Code string `json:"code,omitempty"`
	What string `json:"what,omitempty"`
}

// Event is one event in a "stream" or "events" message.
type Event struct {
	Seq     uint64          `json:"seq"`
	Command string          `json:"command,omitempty"`
	At      time.Time       `json:"at"`
	By      string          `json:"by,omitempty"`
	For     string          `json:"for,omitempty"`
	Body    json.RawMessage `json:"body"`
}

// TotalBodySize returns the total size of the events' bodies in bytes.
func TotalBodySize(events []Event) (n int) {
	for _, e := range events {
		n += len(e.Body)
	}
	return n
}

// Position identifies a point in an event stream. A client uses it to state the last event that it has, and the server
// uses it to state how far the stream has advanced.
type Position struct {
	Stream string `json:"stream"`
	Epoch  string `json:"epoch,omitempty"`
	Seq    uint64 `json:"seq,omitempty"`
}

// RoomStream is the name of the roster's stream.
const RoomStream = "room"

// MeetingStream returns the name of a meeting's stream.
func MeetingStream(meeting string) string { return "meeting/" + meeting }

// ItemStream returns the name of an agenda item's stream.
func ItemStream(meeting, item string) string { return "item/" + meeting + "/" + item }

// SecretariatStream returns the name of the event stream that holds the secretaries' private data for an agenda item.
// If item is "", it returns the corresponding stream for the whole meeting.
func SecretariatStream(meeting, item string) string {
	if item == "" {
		return "desk/" + meeting
	}
	return "desk/" + meeting + "/" + item
}

// InboxStream returns the name of a participant's inbox stream, which holds their service requests and the
// announcements addressed to them.
func InboxStream(meeting, person string) string { return "box/" + meeting + "/" + person }

// AbsenceStream returns the name of the stream that holds a meeting's reasons for absence. Only the meeting's
// secretaries and chairs may read it.
func AbsenceStream(meeting string) string { return "absence/" + meeting }

// ScriptStream returns the name of the stream that holds the chair's script for an agenda item. Only the secretaries
// and chairs who see the item may read it.
func ScriptStream(meeting, item string) string { return "script/" + meeting + "/" + item }

// InkStream returns the name of the stream of a document's shared annotation layer. Clients subscribe to it while the
// document is open.
func InkStream(meeting, item, document string) string {
	return "ink/" + meeting + "/" + item + "/" + document
}

// PrivateStream returns the name of the event stream that holds the user's private notes in a meeting. The name
// contains no person ID, because the server always resolves it to the user who is signed in on the connection.
func PrivateStream(meeting string) string { return "person/" + meeting }

// TasksStream returns the name of the stream of a person's tasks. Only that person may read it.
func TasksStream(person string) string { return "tasks/" + person }

// StreamName is a parsed stream name. Meeting is empty for the room stream. Item is empty for a meeting stream.
// Document is set for an annotation layer. Private is true for the user's private stream, and Secretariat is true for a
// secretariat stream. Person is the owner of an inbox or, if Meeting is empty, of a task stream.
type StreamName struct {
	Meeting, Item, Document string
	Private, Secretariat    bool
	Person                  string
	Absence                 bool // the meeting's AbsenceStream
	Script                  bool // the item's ScriptStream
}

// IsTasks reports whether the name is that of a task stream.
func (s StreamName) IsTasks() bool { return s.Meeting == "" && s.Person != "" }

// ParseStream parses a stream name. ok is false if the name is malformed.
func ParseStream(name string) (s StreamName, ok bool) {
	if name == RoomStream {
		return s, true
	}
	kind, rest, _ := strings.Cut(name, "/")
	switch kind {
	case "meeting":
		return StreamName{Meeting: rest}, text.ValidID(rest)
	case "item", "script":
		m, i, _ := strings.Cut(rest, "/")
		return StreamName{Meeting: m, Item: i, Script: kind == "script"}, text.ValidID(m) && text.ValidID(i)
	case "desk":
		m, i, of := strings.Cut(rest, "/")
		return StreamName{Meeting: m, Item: i, Secretariat: true}, text.ValidID(m) && of == (i != "") && (!of || text.ValidID(i))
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

// String returns the stream name in its wire form.
func (s StreamName) String() string {
	switch {
	case s.Private:
		return PrivateStream(s.Meeting)
	case s.IsTasks():
		return TasksStream(s.Person)
	case s.Person != "":
		return InboxStream(s.Meeting, s.Person)
	case s.Script:
		return ScriptStream(s.Meeting, s.Item)
	case s.Absence:
		return AbsenceStream(s.Meeting)
	case s.Secretariat:
		return SecretariatStream(s.Meeting, s.Item)
	case s.Document != "":
		return InkStream(s.Meeting, s.Item, s.Document)
	case s.Item != "":
		return ItemStream(s.Meeting, s.Item)
	case s.Meeting != "":
		return MeetingStream(s.Meeting)
	}
	return RoomStream
}

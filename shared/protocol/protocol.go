// Package protocol defines what a room's server and its clients exchange: WebSocket messages, HTTP bodies, stream
// names, limits, and refusal and close codes. SPEC.md in this directory has the rules, which tests cite by ID, such as
// [S3].
package protocol

import (
	"encoding/json"
	"time"
)

// Version is the protocol version. A client and a server with different versions cannot communicate; the older one is
// asked to update. Release 0.1.0 has version 2.
const Version = 3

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
	TypeHello            = "hello"              // client: first message
	TypeSubscribe        = "subscribe"          // client: subscribe to more streams
	TypeUnsubscribe      = "unsubscribe"        // client
	TypeCommand          = "command"            // client
	TypePresence         = "presence"           // both
	TypeWelcome          = "welcome"            // server: response to hello
	TypeStream           = "stream"             // server: the state of each requested stream
	TypeEvent            = "event"              // server
	TypeEvents           = "events"             // server: several events of one stream
	TypeCommandDone      = "done"               // server: the command is stored durably
	TypeCommandRefused   = "refused"            // server: the command had no effect
	TypeStreamAccessLost = "stream_access_lost" // server: the user has lost access to the stream
)

// Message is any WebSocket message. Type determines which fields are set.
type Message struct {
	Type string `json:"type"`

	// Version is set in "hello" and "welcome" messages.
	Version int `json:"version,omitempty"`

	// These fields are set in "hello" messages.
	ClientID string `json:"client_id,omitempty"` // the client's random ID, which persists across restarts
	Program  string `json:"program,omitempty"`

	// Now is the sender's clock, in "hello" and "welcome" messages.
	Now time.Time `json:"now,omitzero"`

	// These fields are set in "welcome" messages.
	Person string `json:"person,omitempty"`
	Room   string `json:"room,omitempty"` // room ID
	// Address is the host:port at which other devices reach the room. It is set only if it differs from the address
	// that this client used to connect.
	Address string `json:"address,omitempty"`
	// StandbyAddress is the host:port of the server that takes over the room if this one fails.
	StandbyAddress string `json:"standby_address,omitempty"`
	// RenderVersion increases when the server's page rendering or text extraction improves.
	RenderVersion int `json:"render_version,omitempty"`

	// StreamPositions lists stream positions. It is set in "hello", "subscribe" and "unsubscribe" messages.
	StreamPositions []Position `json:"stream_positions,omitempty"`

	// Command is the command's ID in "command", "done" and "refused" messages. In an "event" message, it identifies the
	// command that caused the event.
	Command string `json:"command,omitempty"`
	// PreviousCommandID is set in a "command" message. It is the ID of the client's previous command, if that command
	// is still unanswered. The server must execute the previous command first.
	PreviousCommandID string `json:"previous_command_id,omitempty"`

	// Stream is the stream's name in "stream", "event", "events", "command", "presence" and "stream_access_lost" messages.
	Stream string `json:"stream,omitempty"`
	// These fields are set in "stream" messages.
	Epoch    string          `json:"epoch,omitempty"`
	Seq      uint64          `json:"seq,omitempty"` // stream: the position after its content; event: the event's position
	Snapshot json.RawMessage `json:"snapshot,omitempty"`
	Events   []Event         `json:"events,omitempty"` // also set in events messages
	// PreviousEpochEnd is set if the client and the server have different epochs. An epoch identifies one history of
	// the event log and changes, for example, after a restore from a backup. It is the last position of the
	// previous epoch that the server's log still contains.
	PreviousEpochEnd *Position `json:"previous_epoch_end,omitempty"`

	// PositionsAfterCommand is set in a "done" message. It holds the positions that the event streams reached after
	// the command was executed.
	PositionsAfterCommand []Position `json:"positions_after_command,omitempty"`

	// These fields are set in "event" messages.
	At  time.Time `json:"at,omitzero"`
	By  string    `json:"by,omitempty"`
	For string    `json:"for,omitempty"`

	// Body is the payload of command, event and presence messages.
	Body json.RawMessage `json:"body,omitempty"`

	// Code is the refusal code in "refused" and "stream_access_lost" messages. In a "stream" message, it is the reason why the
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

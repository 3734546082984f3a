// Package replica is the client's synchronization engine. A Replica holds the state confirmed by the server, the
// user's pending commands, and the predicted state that combines them.
//
// It has no I/O, clock or randomness: the caller passes in messages and the time, and performs the returned Effects.
// It is not safe for concurrent use, but the states it returns are immutable and may be retained.
//
// For each connection, call Connected, then Receive for each message, then Disconnected. Commands may be submitted at
// any time, even offline. They are resent in order, with the same IDs, until the server has answered each.
package replica

import (
	"errors"
	"fmt"
	"slices"
	"time"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// Limits of a replica.
const (
	// MaxPendingCommands is the maximum number of pending commands.
	MaxPendingCommands = 1000
	// MaxCommandSize is the maximum size of a command's body in bytes.
	MaxCommandSize = protocol.MaxClientMessage - 1024
	// maxStreamsPerMessage keeps hello and subscribe messages below protocol.MaxClientMessage, even with the longest
	// stream names.
	maxStreamsPerMessage = 150
)

// Errors returned by a Replica.
var (
	// ErrProtocol means that the server violated the protocol. The message had no effect, and the connection should be
	// closed.
	ErrProtocol = errors.New("replica: protocol violation")
	// ErrOtherRoom means that the session or the saved data belongs to another room or person.
	ErrOtherRoom = errors.New("replica: belongs to another room or person")
	// ErrOutboxFull means that MaxPendingCommands commands are already pending.
	ErrOutboxFull = errors.New("replica: too many pending commands")
	// ErrInvalidCommand means that a command cannot be sent: its stream is not a meeting's, its ID is invalid or in
	// use, or it is too large.
	ErrInvalidCommand = errors.New("replica: command cannot be sent")
	// ErrUnreadableSavedState means that saved data is corrupt or from another program version. Nothing was imported.
	ErrUnreadableSavedState = errors.New("replica: cannot read saved state")
)

// Options identify the user and client of a Replica.
type Options struct {
	// Person is the signed-in user.
	Person meeting.PersonID
	// Client is the client's random ID, which persists across restarts.
	Client string
	// Program is the client's name and version.
	Program string
}

// Effects lists what the caller must do after an input: send messages, then refresh views, then notify the user.
type Effects struct {
	// MessagesToSend holds the messages to send, in order.
	MessagesToSend []protocol.Message
	// ChangedStreams names the streams whose visible state may have changed.
	ChangedStreams []string
	// ReplacedStreams lists the changed streams whose whole state was replaced by a snapshot. The individual events
	// that led to the new state are unknown.
	ReplacedStreams []string
	// DoneCommandIDs lists the IDs of the commands that the server has executed and that the confirmed state now
	// includes.
	DoneCommandIDs []string
	// RefusedCommands lists the commands that the server rejected.
	RefusedCommands []RefusedCommand
	// TransientRefusalCode is set if the server refused a command for a temporary reason. The refused commands stay
	// pending; call Retry after a delay.
	TransientRefusalCode string
	// SaveOutbox is true if the outbox must be saved immediately. It is set when the server answers a command that
	// changed no state. Without the save, the command would be sent again after a restart.
	SaveOutbox bool
	// LostByServerRestore lists the user's work that the server lost when it was restored from a backup. It names what
	// the user prepared as a secretary, and the meetings in which the user had notes.
	LostByServerRestore []string
	// LostStreams lists the streams that were denied or dropped.
	LostStreams []LostStream
	// Presence holds the presence messages as received.
	Presence []Presence
}

// RefusedCommand describes a command that the server rejected.
type RefusedCommand struct {
	ID      string
	Stream  string
	Command meeting.Command // nil if another program version submitted an unknown kind
	Code    string
	What    string
}

// LostStream describes a stream whose subscription the server denied or ended. If Code means that the user has no
// access, the replica removes the stream's cached state.
type LostStream struct{ Stream, Code string }

// Presence is a presence message with its stream.
type Presence struct {
	Stream string
	protocol.Presence
}

// Status is the subscription status of a stream.
type Status int

// Subscription statuses.
const (
	Unsubscribed Status = iota // any cached state may be stale
	Subscribing                // requested, no response yet
	Live                       // subscribed and up to date
	Denied                     // refused or dropped by the server
)

type connPhase int

const (
	offline connPhase = iota
	awaitingWelcome
	ready
)

// Replica is one client's copy of a room's state.
type Replica struct {
	options     Options
	roomID      string // room ID, once known
	phase       connPhase
	helloSentAt time.Time

	clockOffset    time.Duration
	hasClockOffset bool

	rosterSub       subscription
	roster          roster.State
	meetings        map[string]*meetingSubscription
	tasks           tasksSubscription
	pendingCommands []*pendingCommand
	// completedCommands holds the completed commands until the confirmed state that includes them has been saved.
	completedCommands []*pendingCommand
}

// New creates an empty replica.
func New(opt Options) *Replica {
	return &Replica{options: opt, meetings: map[string]*meetingSubscription{}}
}

// subscription tracks the position and status of one stream.
type subscription struct {
	epoch          string
	seq            uint64
	hasCachedState bool // there is a state at epoch and seq
	isLive         bool // events are arriving from seq on
	// pendingResponses counts the subscription requests that the server has not answered yet. Only the response to the
	// last request is used.
	pendingResponses int
	// ignoreResponses is true if the responses to the unanswered subscription requests must be ignored.
	ignoreResponses bool
	// wantSnapshot is true if the replica asked for a full snapshot instead of the events after its position.
	wantSnapshot bool
	refusalCode  string // why the stream was denied
}

func (streamSub *subscription) isAwaitingResponse() bool {
	return streamSub.pendingResponses > 0 && !streamSub.ignoreResponses
}

func (streamSub *subscription) status() Status {
	switch {
	case streamSub.isLive:
		return Live
	case streamSub.isAwaitingResponse():
		return Subscribing
	case streamSub.refusalCode != "":
		return Denied
	}

	return Unsubscribed
}

// resetConnection clears the state that belongs to the lost connection.
func (streamSub *subscription) resetConnection() {
	streamSub.isLive = false
	streamSub.pendingResponses = 0
	streamSub.ignoreResponses = false
	streamSub.wantSnapshot = false
	streamSub.refusalCode = ""
}

// meetingSubscription holds the subscriptions and the states of one meeting.
type meetingSubscription struct {
	subscription
	id                string
	title             string // last known title, kept after eviction
	isOpen            bool
	items             map[meeting.ItemID]*subscription
	layers            map[meeting.LayerID]*layerSubscription
	restrictedStreams map[protocol.StreamName]*subscription // those with limited readers
	preferredItems    []meeting.ItemID                      // see PreferItem; oldest first
	locallyAddedItems map[meeting.ItemID]bool               // items that start empty, even before their streams arrive
	notes             notesSubscription
	confirmedState    meeting.State
	predictedState    meeting.State
	predictedStreams  []string // streams that the prediction changes
}

func (r *Replica) meeting(id string) *meetingSubscription {
	f, ok := r.meetings[id]
	if !ok {
		f = &meetingSubscription{
			id:                id,
			items:             map[meeting.ItemID]*subscription{},
			layers:            map[meeting.LayerID]*layerSubscription{},
			restrictedStreams: map[protocol.StreamName]*subscription{},
		}
		f.locallyAddedItems = map[meeting.ItemID]bool{}
		f.confirmedState.RoomProjectors = r.roster.Projectors()
		r.meetings[id] = f
	}

	return f
}

func (sub *meetingSubscription) item(id meeting.ItemID) *subscription {
	l, ok := sub.items[id]
	if !ok {
		l = &subscription{}
		sub.items[id] = l
	}
	return l
}

// findSubscription returns the subscription to the given stream and the subscription to the meeting that the stream
// belongs to. Either result may be nil.
func (r *Replica) findSubscription(name protocol.StreamName) (*subscription, *meetingSubscription) {
	if name.Kind == protocol.StreamTasks {
		if name.Person != r.options.Person {
			return nil, nil
		}
		return &r.tasks.subscription, nil
	}

	if name.Meeting == "" {
		return &r.rosterSub, nil
	}

	f, ok := r.meetings[name.Meeting]
	if !ok {
		return nil, nil
	}

	switch {
	case name.Kind == protocol.StreamPrivateNotes:
		return &f.notes.subscription, f
	case name.HasLimitedReaders():
		return f.restrictedStreams[name], f
	case name.Kind == meeting.StreamInk:
		if l, ok := f.layers[name.Layer()]; ok {
			return &l.subscription, f
		}
		return nil, f
	case name.Kind == meeting.StreamMeeting:
		return &f.subscription, f
	}

	return f.items[name.Item], f
}

// Roster returns the cached roster.
func (r *Replica) Roster() roster.State { return r.roster }

// Room returns the room's ID, or "" until the first "welcome" message arrives.
func (r *Replica) Room() string { return r.roomID }

// Meeting returns the predicted state of a meeting: the confirmed state with pending commands applied. ok is false if
// nothing is known of it.
func (r *Replica) Meeting(meetingID string) (s meeting.State, ok bool) {
	f, known := r.meetings[meetingID]
	if !known || !f.predictedState.Exists() {
		return s, false
	}
	return f.predictedState, true
}

// ConfirmedMeeting returns a meeting as last confirmed by the server.
func (r *Replica) ConfirmedMeeting(meetingID string) (s meeting.State, ok bool) {
	f, known := r.meetings[meetingID]
	if !known || !f.confirmedState.Exists() {
		return s, false
	}
	return f.confirmedState, true
}

// Status returns a stream's subscription status and, if it is denied, the refusal code.
func (r *Replica) Status(stream string) (s Status, code string) {
	name, ok := protocol.ParseStream(stream)
	if !ok {
		return Unsubscribed, ""
	}

	l, _ := r.findSubscription(name)
	if l == nil {
		return Unsubscribed, ""
	}

	return l.status(), l.refusalCode
}

// Position returns the cached position of a stream. ok is false if nothing is cached.
func (r *Replica) Position(stream string) (p protocol.Position, ok bool) {
	name, valid := protocol.ParseStream(stream)
	if !valid {
		return p, false
	}

	l, _ := r.findSubscription(name)
	if l == nil || !l.hasCachedState {
		return p, false
	}

	return protocol.Position{Stream: stream, Epoch: l.epoch, Seq: l.seq}, true
}

// IsReady reports whether the server's "welcome" message has arrived on this connection.
func (r *Replica) IsReady() bool { return r.phase == ready }

// ClockOffset returns the server's time minus the device's time. ok is false until the first "welcome" message
// arrives.
func (r *Replica) ClockOffset() (d time.Duration, ok bool) { return r.clockOffset, r.hasClockOffset }

// ServerTime converts a time on the device's clock to the server's clock.
func (r *Replica) ServerTime(localNow time.Time) time.Time { return localNow.Add(r.clockOffset) }

// CheckCommand checks a command against the predicted state and returns nil or a *meeting.Refusal. The UI uses it to
// enable buttons.
func (r *Replica) CheckCommand(localNow time.Time, meetingID string, c meeting.Command) error {
	var s meeting.State
	if f, ok := r.meetings[meetingID]; ok {
		s = f.predictedState
	}
	_, err := meeting.Decide(s, r.actor(), r.withRosterNames(s, c, r.ServerTime(localNow)), r.ServerTime(localNow))
	return err
}

// markChanged adds streams to ChangedStreams, without duplicates.
func (effects *Effects) markChanged(streams ...string) {
	for _, s := range streams {
		if !slices.Contains(effects.ChangedStreams, s) {
			effects.ChangedStreams = append(effects.ChangedStreams, s)
		}
	}
}

func protocolError(format string, a ...any) error {
	return fmt.Errorf("%w: %s", ErrProtocol, fmt.Sprintf(format, a...))
}

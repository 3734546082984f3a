package task

import "phonghop/shared/envelope"

// Command is a request to change a task. Kind has the form "task.verb". Each type needs a call of declare.
//
// The server fills in people's names, positions and units. A command with a due date also has IssuedAt, the time when the device
// created the command (zero means now). The due date is checked against IssuedAt, so a command written offline stays valid if it
// arrives after that date.
type Command interface {
	Kind() string
	// TaskID returns the ID of the target task.
	TaskID() ID
	// decide validates the command of a permitted sender, and emits its events.
	decide(*decision) error
}

// senders states who may send a command.
type senders int

const (
	byAnybody  senders = iota + 1 // decide checks the sender, and whether the task exists
	byInvolved                    // see Task.Involves; decide checks the rest
	byAssignee
	byAssigneeOrHelper
	byAssigner // or by somebody who may act for them
	byServer   // the codec rejects the command
)

// declare fills these tables while the package is initialised. They never change afterwards.
var (
	sendersByKind = map[string]senders{}
	commandTypes  = envelope.Types[Command]{} // without the commands of the server
)

// declare makes a command and its new events known to Decide and to the codec. Call it beside them, as `var _ = declare(…)`. It
// panics if a kind is declared twice.
func declare(c Command, by senders, events ...Body) struct{} { //nolint:unparam // the result lets a package-level declaration call it
	if sendersByKind[c.Kind()] != 0 {
		panic("command " + c.Kind() + " is declared twice")
	}

	sendersByKind[c.Kind()] = by
	if by != byServer {
		commandTypes.Declare(c)
	}

	return eventTypes.Declare(events...)
}

// Ref identifies the task that a command or event applies to.
type Ref struct {
	Task ID `json:"task"`
}

// TaskID returns the ID of the target task.
func (o Ref) TaskID() ID { return o.Task }

// Message is the text and the files of one entry (step) in a task's history.
type Message struct {
	Step  StepID `json:"step"`
	Text  string `json:"text,omitempty"` // may have several paragraphs
	Files []File `json:"files,omitempty"`
}

// AttachedFiles implements MessageCommand.
func (msg Message) AttachedFiles() []File { return msg.Files }

// MessageCommand is a command with a Message. The server checks that the sender has uploaded its files, and fills in their sizes.
type MessageCommand interface {
	AttachedFiles() []File
	// WithFiles returns a copy of the command with other files.
	WithFiles([]File) Command
}

// Actor is the sender of a command. The server fills it in.
type Actor struct {
	Person PersonID
	// MayAssign is true if the actor may assign tasks in their own name. MayAssignFor lists the people on whose behalf
	// the actor may assign tasks.
	MayAssign    bool
	MayAssignFor []PersonID
	// IsRoomSecretary is true if the actor holds the role roster.Secretary. They may take over from an assigner who was removed.
	IsRoomSecretary bool
	// IsServer is true if the server, not a user, issues the command. The server does so to report that a person was
	// removed from the roster, and for a handover.
	IsServer bool
	// HasLeft is true if the actor has left the office; see roster.Standing.
	HasLeft bool
	// OpenTasks counts the unfinished tasks of the assigner named in the command. Only the server knows it.
	OpenTasks int
	// IsClockInDoubt is true if the time of the command may be wrong. Only the server knows it.
	IsClockInDoubt bool
}

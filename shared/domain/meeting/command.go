package meeting

import (
	"reflect"

	"phonghop/shared/domain/roster"
	"phonghop/shared/envelope"
)

// Command is a request to change a meeting. Kind has the form "noun.verb", in the imperative.
type Command interface{ Kind() string }

// FileCommand is a client's command that can add a file to a meeting. The server checks that the sender may use the file, and
// does not trust the size that the client states.
type FileCommand interface {
	// AddedFile returns the file's hash. ok is false if the file is optional and absent.
	AddedFile() (hash string, ok bool)
	// WithFileSize returns a copy of the command with the file's true size.
	WithFileSize(pages int, bytes int64) Command
}

// command holds the rules of the command C. Decide refuses a client's command, in this order, if the sender may not see the
// meeting; if the purpose does not fit; if the meeting is cancelled, closed or discarded; if the sender is a projector of the room;
// and if by refuses. The optional fields state the exceptions.
type command[C Command] struct {
	// decide validates a client's command and emits its events. Without it, the codec rejects the command.
	decide func(*decision, C) error
	// by checks the sender, as requireSecretary and requireChair do. Without it, decide must do that.
	by func(*decision, Command) error

	purposes purposes
	// evenIf names a state in which the command is decided as usual.
	evenIf exception
	// whenClosed decides the command for a closed meeting, in place of by and decide.
	whenClosed func(*decision, C) error
	// inPoll is a further check in a poll, for a command of meetingsAndPolls.
	inPoll func(*decision, C) error
	// onShelf decides the command on a shelf of the library, after requireShelfEditor. Without it, shelves refuse the command.
	onShelf func(*decision, C) error
	// byServer decides the command if Actor.IsServer. None of the checks precede it.
	byServer func(*decision, C) error

	// admitsOutsider reports whether a sender who may not see the meeting may send this command.
	admitsOutsider func(*decision, Command) bool
	// checksAllItself makes Decide call decide without any check, except on a shelf.
	checksAllItself bool
	// admitsFormerStaff exempts the command from the rule that somebody who has left the office acts only as a guest.
	admitsFormerStaff bool
	// ignoresVoteBase exempts the command from the rule that an open vote keeps its base; see updateRollOfOpenVote.
	ignoresVoteBase bool
}

// purposes states where a command applies. For shelves, see command.onShelf.
type purposes int

const (
	meetings purposes = iota
	polls
	meetingsAndPolls
)

func (p purposes) include(purpose Purpose) bool {
	return p == meetingsAndPolls || (p == meetings && purpose == ForMeeting) || (p == polls && purpose == ForOpinions)
}

// exception is a state of a meeting in which most commands are refused.
type exception int

const (
	closed              exception = iota + 1
	closedUntilApproved           // closed, as long as the meeting's minutes are not approved
	cancelled
	discarded
	anyButCancelled // decide checks the phase, and refuses projectors
)

// declare fills these tables while the package is initialised. They never change afterwards.
var (
	rulesByCommand     = map[reflect.Type]command[Command]{}
	clientCommandTypes = envelope.Types[Command]{}
)

// declare makes a command known to Decide and to the codec. Call it beside the command, as `var _ = declare(command[C]{…})`. It
// returns true, and panics if the type or the kind is declared twice. See also canServe.
func declare[C Command](rules command[C]) bool {
	var zero C
	return declareUntyped(zero, command[Command]{
		decide:            untyped(rules.decide),
		by:                rules.by,
		purposes:          rules.purposes,
		evenIf:            rules.evenIf,
		whenClosed:        untyped(rules.whenClosed),
		inPoll:            untyped(rules.inPoll),
		onShelf:           untyped(rules.onShelf),
		byServer:          untyped(rules.byServer),
		admitsOutsider:    rules.admitsOutsider,
		checksAllItself:   rules.checksAllItself,
		ignoresVoteBase:   rules.ignoresVoteBase,
		admitsFormerStaff: rules.admitsFormerStaff,
	})
}

func declareUntyped(c Command, rules command[Command]) bool {
	if rules.checksAllItself && rules.by != nil {
		panic("command " + c.Kind() + " has a check that is never called")
	}

	t := reflect.TypeOf(c)
	if _, isDeclared := rulesByCommand[t]; isDeclared || clientCommandTypes[c.Kind()] != nil {
		panic("command " + c.Kind() + " is declared twice")
	}

	rulesByCommand[t] = rules
	if rules.decide != nil {
		clientCommandTypes.Declare(c)
	}
	return true
}

// untyped converts f to a function that must be called only with a C. It returns nil if f is nil.
func untyped[C Command](f func(*decision, C) error) func(*decision, Command) error {
	if f == nil {
		return nil
	}
	return func(d *decision, c Command) error { return f(d, c.(C)) }
}

// rulesOf returns the rules of a command. They are zero for a type that was not declared.
func rulesOf(c Command) command[Command] { return rulesByCommand[reflect.TypeOf(c)] }

// Actor is the sender of a command. The server fills it in from the session.
type Actor struct {
	Person PersonID
	// IsRoomSecretary is true if the person holds the role roster.Secretary, and so may create and take over meetings.
	IsRoomSecretary bool
	// IsServer is true for commands that the server itself issues, for example at a vote's deadline. It is never true
	// for a client's command.
	IsServer bool
	// IsOutsideIndependentLAN is true if the server may not hold state secrets now. Only the server sets it.
	IsOutsideIndependentLAN bool
	// IsClockInDoubt is true if the time of the command may be wrong. Only the server sets it.
	IsClockInDoubt bool
	// NextSecret is the position of a new entry in the room's register of state secrets. Only the server sets it.
	NextSecret SecretPosition
	// RoomName is the room's current name, recorded with the result of a vote. Only the server sets it.
	RoomName string
	// Roster provides who is in office, and the current voting rules, units, standing bodies and seat maps.
	Roster roster.State
	// SubjectMeeting is the meeting that State.SubjectMeetingFor names, with all its streams, or nil. Only the server sets it.
	SubjectMeeting *State
	// ItemsInOpenPolls lists the items of this meeting that have an open consultation. Only the server sets it, for a recusal.
	ItemsInOpenPolls []ItemID
}

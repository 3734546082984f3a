package meeting

import (
	"phonghop/shared/domain/roster"
)

// Command is a request to change a meeting. Kind has the form "noun.verb", in the imperative.
type Command interface{ Kind() string }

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
	// RemovedFromRoster is the set of people who were removed from the room's roster. It is never modified.
	RemovedFromRoster map[PersonID]bool
	// Roster provides the current voting rules, units, standing bodies and seat maps.
	Roster roster.State
}

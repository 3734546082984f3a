package device

import (
	"time"

	"phonghop/shared/meeting"
	"phonghop/shared/roster"
)

// Answer says whether a room's server answers.
type Answer string

// The answers.
const (
	Asking Answer = "asking"
	Ready  Answer = "ready"
	Silent Answer = "silent"
	// Changed: something answers there that is not the room of old.
	Changed Answer = "changed"
)

// RoomRow is one line of the list of rooms.
type RoomRow struct {
	// Key names the row for Choose. It stays the same while the row does.
	Key     string
	Name    string // the address, where no name is known yet
	Address string // host and port, for whom it helps
	Answer  Answer
	// Known: this device was in this room before. LastPerson is who signed
	// in last, "" on shared devices.
	Known      bool
	LastPerson string
	// OnNetwork: found just now, not only remembered.
	OnNetwork bool
	// OtherKey: at this address the device knows a room with another key. It
	// may be somebody who only pretends to be that room.
	OtherKey bool
}

// RoomsView is the screen where a room is chosen. Rooms on the network come
// first, then remembered ones, each by name.
type RoomsView struct {
	Rooms []RoomRow
	// Searching stays set while the network is being listened to.
	Searching bool
	// Joining is the key of the room that is being asked, "" for none; the
	// typed address where there is no such row.
	Joining string
	// Code is why the last room asked could not be entered: network,
	// key_changed (nothing was sent to it), version_old and so on; "" for none.
	Code string
	// Refused is the key, for ForgetRoom, of the remembered room in whose
	// place another key answered, where Code is key_changed; "" where none is
	// remembered.
	Refused string
}

// PersonRow is a person to pick.
type PersonRow struct {
	ID       meeting.PersonID
	Name     string
	Position string
	Unit     string
	// Screen: the room's projector, not a human being.
	Screen bool
	// Desk: may keep the roster and create meetings.
	Desk bool
	// Order is the order of precedence; smaller comes first.
	Order int
}

// SignInView is the screen where a person picks his name.
type SignInView struct {
	Room string // the room's name
	// FirstTime: this device does not know the room yet; the person compares
	// KeyCode with the one on the room's screen, and ConfirmCode goes on.
	FirstTime bool
	KeyCode   string
	People    []PersonRow // by precedence
	Last      meeting.PersonID
	// Busy: a PIN is being checked.
	Busy bool
	// Code is why the last try failed: wrong_pin, slow_down, network,
	// key_changed and so on; also signed_out where the server ended the
	// sign-in. "" for none.
	Code string
	// WaitUntil is when the next PIN may be tried; zero: now.
	WaitUntil time.Time
}

// PersonOf is somebody of the room.
func PersonOf(p roster.Person) PersonRow {
	return PersonRow{ID: p.ID, Name: p.Name, Position: p.Position, Unit: p.Unit, Screen: p.Kind == roster.KindProjector, Desk: p.Admin, Order: p.Order}
}

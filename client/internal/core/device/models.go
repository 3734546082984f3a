package device

import (
	"time"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// RoomStatus is the reachability of a room's server.
type RoomStatus string

// Room statuses.
const (
	RoomChecking    RoomStatus = "checking"
	RoomReachable   RoomStatus = "reachable"
	RoomUnreachable RoomStatus = "unreachable"
	// RoomKeyChanged means that a different server responds at the room's address.
	RoomKeyChanged RoomStatus = "key_changed"
)

// RoomRow is one row of the room list.
type RoomRow struct {
	// Key is a stable identifier of the row, for ChooseRoom.
	Key     string
	Name    string // the address if the name is not known yet
	Address string // host and port
	Status  RoomStatus
	// Remembered means that the device has visited this room. LastUserName is the last user's name, or "" on shared
	// devices.
	Remembered   bool
	LastUserName string
	// FoundOnNetwork means that discovery currently sees the room.
	FoundOnNetwork bool
	// KeyMismatch means that the server's key differs from the key that the device saved for this room or address. The
	// server may be an impostor.
	KeyMismatch bool
}

// RoomsView is the view model of the room list. Discovered rooms come first, then remembered ones, each sorted by
// name.
type RoomsView struct {
	Rooms     []RoomRow
	Searching bool
	// JoiningRowKey identifies the room that the device is connecting to: it is a RoomRow.Key or the address that the
	// user typed. It is "" if no attempt is in progress.
	JoiningRowKey string
	// ErrorCode is why the last attempt to enter a room failed, e.g. network, key_changed (nothing was sent) or
	// client_too_old. It is "" if there was no error.
	ErrorCode string
	// MismatchedRoom is the RoomRow.Key of the remembered room whose server key changed; pass it to ForgetRoom. It is
	// set only if ErrorCode is key_changed.
	MismatchedRoom string
	// UpdateURL is the page that offers a newer app, if ErrorCode calls for one.
	UpdateURL string
}

// PersonRow is one row in a list of people.
type PersonRow struct {
	ID        meeting.PersonID
	Name      string
	Honorific roster.Honorific
	Position  string
	Unit      string
	// IsProjector is true for the room's projector account.
	IsProjector bool
	// IsOutsider is true for a guest from outside the office. Until is the last day of an account, if the user may know it.
	IsOutsider bool
	Until      org.Date
	// IsAdmin is true for an administrator, who manages accounts and the server.
	IsAdmin bool
	// Roles is roster.Person.Roles. Read it with Has.
	Roles roster.RoleList
	// Precedence is the rank in the order of precedence; lower values come first, and 0 (no rank) last.
	Precedence int
	Sector     roster.Sector
}

// FullPosition returns the position with its unit.
func (p PersonRow) FullPosition() string { return org.TitleWithUnit(p.Position, p.Unit) }

// Person is the inverse of NewPersonRow.
func (p PersonRow) Person() roster.Person {
	out := roster.Person{
		ID:        p.ID,
		Kind:      roster.KindPerson,
		Name:      p.Name,
		Honorific: p.Honorific,
		Position:  p.Position,
		Unit:      p.Unit,
		Order:     p.Precedence,
		Sector:    p.Sector,
		Admin:     p.IsAdmin,
		Roles:     p.Roles,
		Until:     p.Until,
	}
	if p.IsProjector {
		out.Kind = roster.KindProjector
		out.Admin = false
		out.Roles = ""
	}

	if p.IsOutsider {
		out.Kind = roster.KindOutsider
	}

	return out
}

// Has reports whether the person holds a role in the room.
func (p PersonRow) Has(role roster.Role) bool {
	return roster.Person{Admin: p.IsAdmin, Roles: p.Roles}.Has(role)
}

// SignInView is the view model of the sign-in screen.
type SignInView struct {
	RoomName string
	// IsFirstVisit means that the device does not know the room yet. The user must compare KeyCode with the code on
	// the room's screen and then call ConfirmKeyCode.
	IsFirstVisit       bool
	KeyCode            string
	People             []PersonRow // sorted by order of precedence
	LastSignedInPerson meeting.PersonID
	// Usage is the device type (personal or shared) chosen at the last sign-in, or "" if none.
	Usage Usage
	// Busy is true while a PIN is being checked.
	Busy bool
	// ErrorCode is why the last attempt failed, e.g. wrong_pin, too_many_attempts, network or key_changed, or signed_out if
	// the server ended the sign-in. It is "" if there was no error.
	ErrorCode string
	// RetryAllowedAt is when the next PIN may be tried; zero means now.
	RetryAllowedAt time.Time
	// Identity is how to sign in with an office account. It is zero if the room has no identity provider.
	Identity protocol.IdentityMethod
	// NamesHidden means that People is empty because the device is not approved. The user types a name instead.
	NamesHidden bool
	// Step is what the user must do after a correct PIN; see ContinueSignIn.
	Step SignInStep
	// SetsProfile is true if this sign-in completes a change of the security profile.
	SetsProfile bool
	// UpdateURL is the page that offers a newer app, if this one is older than the server.
	UpdateURL string
}

// NewPersonRow converts a roster entry to a PersonRow.
func NewPersonRow(p roster.Person) PersonRow {
	return PersonRow{
		ID:          p.ID,
		Name:        p.Name,
		Honorific:   p.Honorific,
		Position:    p.Position,
		Unit:        p.Unit,
		IsProjector: p.Kind == roster.KindProjector,
		IsOutsider:  p.IsOutsider(),
		Until:       p.Until,
		IsAdmin:     p.Admin,
		Roles:       p.Roles,
		Precedence:  p.Order,
		Sector:      p.Sector,
	}
}

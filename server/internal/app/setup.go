package app

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"unicode"

	"golang.org/x/text/runes"
	"golang.org/x/text/transform"
	"golang.org/x/text/unicode/norm"

	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
	"phonghop/shared/text"
)

// RoomSetup holds the values needed to create a room.
type RoomSetup struct {
	RoomName      string // the room's name
	SecretaryName string // the full name of the first secretary
	PIN           string // the secretary's PIN
}

// ErrNoRoom reports that the data directory has no room yet.
var ErrNoRoom = errors.New("the data folder has no room yet")

// HasRoom reports whether the room has a name and an administrator.
func (s *Services) HasRoom() bool {
	state := s.Registry.Roster().State()
	if state.Name == "" {
		return false
	}

	for _, p := range state.People {
		if p.Admin {
			return true
		}
	}

	return false
}

// CreateRoom sets the room's name and adds its first secretary. If a call is interrupted, it is safe to call CreateRoom
// again.
func (s *Services) CreateRoom(ctx context.Context, setup RoomSetup) (roster.Person, error) {
	owner := roster.Actor{IsOwner: true, Today: org.DateOf(s.Clock.Now())}
	if err := s.Registry.Roster().Do(ctx, owner, roster.SetRoomName{Name: setup.RoomName}); err != nil {
		return roster.Person{}, fmt.Errorf("the room's name: %w", err)
	}

	id, err := s.reserveFreePersonID(ctx, personIDFromName(setup.SecretaryName))
	if err != nil {
		return roster.Person{}, fmt.Errorf("the first secretary: %w", err)
	}

	p := roster.Person{ID: id, Kind: roster.KindPerson, Name: setup.SecretaryName, Admin: true}
	if err := s.AddPerson(ctx, p, setup.PIN); err != nil {
		return roster.Person{}, fmt.Errorf("the first secretary: %w", err)
	}

	return s.Registry.Roster().State().People[p.ID], nil
}

// AddPerson adds a person without a permission check. It stores the PIN before the person, so that an interruption
// cannot leave a person without a PIN.
func (s *Services) AddPerson(ctx context.Context, p roster.Person, pin string) error {
	owner := roster.Actor{IsOwner: true, Today: org.DateOf(s.Clock.Now())}
	if _, err := roster.Decide(s.Registry.Roster().State(), owner, roster.SetPerson{Person: p}); err != nil {
		return err
	}
	if free, err := s.reservePersonID(ctx, p.ID); err != nil || !free {
		return errors.Join(err, ErrPersonIDTaken)
	}
	if err := s.Accounts.SetSecret(ctx, p.ID, pin); err != nil {
		return err
	}

	return s.Registry.Roster().Do(ctx, owner, roster.SetPerson{Person: p})
}

// personIDFromName derives a readable ID from a name: "Nguyễn Thị Vân" becomes "nguyen-thi-van".
func personIDFromName(name string) roster.PersonID {
	removeAccents := transform.Chain(norm.NFD, runes.Remove(runes.In(unicode.Mn)), norm.NFC)
	plain, _, err := transform.String(removeAccents, name)
	if err != nil {
		plain = ""
	}

	plain = strings.NewReplacer("đ", "d", "Đ", "d").Replace(plain)
	words := strings.FieldsFunc(strings.ToLower(plain), func(r rune) bool {
		return r > unicode.MaxASCII || (!unicode.IsLetter(r) && !unicode.IsDigit(r))
	})

	id := strings.Join(words, "-")
	if len(id) > text.MaxID {
		id = id[:text.MaxID]
	}
	if id == "" {
		id = "secretary"
	}

	return roster.PersonID(id)
}

package account

import (
	"context"
	"errors"
	"fmt"

	"phonghop/shared/domain/roster"
)

// OtherRoomError reports that a person is only a guest of this room (protocol.CodeOtherRoom).
type OtherRoomError struct {
	HomeRoom string // its display name
}

func (e *OtherRoomError) Error() string {
	return fmt.Sprintf("the person belongs to another room: ask the administrators of %q to do this", e.HomeRoom)
}

// IsOtherRoom reports whether err is or wraps an *OtherRoomError.
func IsOtherRoom(err error) bool {
	var other *OtherRoomError
	return errors.As(err, &other)
}

// RequireHomeRoom returns an *OtherRoomError if the person belongs to another room of the cluster (SPEC [H40b]).
//
// Secrets, sessions and rate limits are valid in all rooms. So every method that changes them without proof from the
// person calls RequireHomeRoom before it reads or writes anything. TestEveryAccountMethodIsClassified lists these methods.
func (s *Service) RequireHomeRoom(ctx context.Context, person roster.PersonID) error {
	store, isShared := s.store.(SharedStore)
	if !isShared {
		return nil
	}

	home, isOtherRoom, err := store.HomeRoom(ctx, person)
	if err != nil {
		return err
	}
	if isOtherRoom {
		return &OtherRoomError{HomeRoom: home}
	}

	return nil
}

package roster

import (
	"slices"

	"phonghop/shared/domain/security"
)

// SetProfile is the command to choose the room's security profile.
type SetProfile struct {
	Profile security.Profile `json:"profile"`
}

func (SetProfile) isCommand() {}

// ProfileSet is the event that changes the room's security profile.
type ProfileSet SetProfile

// Kind implements Event.
func (ProfileSet) Kind() string { return "profile.set" }

func decideSetProfile(s State, c SetProfile) ([]Event, error) {
	switch {
	case !slices.Contains(security.Profiles(), c.Profile):
		return nil, &Refusal{"invalid", "profile"}
	case c.Profile == s.Profile:
		return nil, nil
	}
	return []Event{ProfileSet(c)}, nil
}

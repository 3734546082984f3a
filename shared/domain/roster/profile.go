package roster

import (
	"slices"

	"phonghop/shared/domain/security"
)

// SetProfile is the command to choose the room's security profile.
type SetProfile struct {
	Profile security.Profile `json:"profile"`
}

func (SetProfile) requiredRole() Role { return Administrator }

// ProfileSet is the event that changes the room's security profile.
type ProfileSet SetProfile

// Kind implements Event.
func (ProfileSet) Kind() string { return "profile.set" }

var _ = eventTypes.Declare(ProfileSet{})

func (c SetProfile) decide(s State, _ Actor) ([]Event, error) {
	switch {
	case !slices.Contains(security.Profiles(), c.Profile):
		return nil, &Refusal{"invalid", "profile"}
	case c.Profile == s.Profile:
		return nil, nil
	}
	return []Event{ProfileSet(c)}, nil
}

func (e ProfileSet) apply(s State) State {
	s.Profile = e.Profile
	return s
}

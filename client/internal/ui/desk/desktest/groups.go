//nolint:revive // the methods of Fake are documented in the interfaces that it implements
package desktest

import (
	"phonghop/client/internal/feature/admin"
	"phonghop/shared/domain/meeting"
)

func (r *Fake) Groups() []admin.Group { return r.SavedGroups }

func (r *Fake) SaveGroup(name string, participants []meeting.Participant, done func(error)) {
	var ids []meeting.PersonID
	for _, p := range participants {
		ids = append(ids, p.Person)
	}
	r.recordAsync(done, "save group %s: %v", name, ids)
}

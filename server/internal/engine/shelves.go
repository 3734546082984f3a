package engine

import (
	"slices"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// Shelves lists the library shelves that exist and that person may read: the shared one, then their own.
func (c *Catalog) Shelves(person string) (out []protocol.MeetingSummary) {
	ids := []string{meeting.SharedShelfID, meeting.PrivateShelfID(meeting.PersonID(person))}
	if slices.Contains(c.accounts().excludedFromLibrary, roster.PersonID(person)) {
		ids = ids[1:]
	}

	c.mu.Lock()
	defer c.mu.Unlock()

	for _, id := range ids {
		if s := c.summaryByMeeting[id].body; s.isShelf() {
			out = append(out, s.MeetingSummary)
		}
	}

	return out
}

// HasPrivateShelf reports whether person has created their private shelf.
func (c *Catalog) HasPrivateShelf(person string) bool {
	return slices.ContainsFunc(c.Shelves(person), func(s protocol.MeetingSummary) bool { return s.ID != meeting.SharedShelfID })
}

func (b meetingSummaryBody) isShelf() bool { return meeting.Purpose(b.Purpose).IsShelf() }

// mayCreate reports whether a person may create a meeting, consultation or shelf with this ID.
func (reg *Registry) mayCreate(who roster.Person, c meeting.Create, id string) bool {
	switch purpose := c.Purpose; {
	case !purpose.FitsID(id, who.ID):
		return false
	case who.IsSecretary():
		return true
	case purpose == meeting.ForPrivateLibrary:
		return who.Kind == roster.KindPerson
	case purpose == meeting.ForOpinions:
		return reg.catalog.isSecretaryOf(string(who.ID), c.Subject.Meeting)
	case purpose == meeting.ForMeeting:
		return reg.rosterActor.State().Org.AdministersAny(who.ID)
	}

	return false
}

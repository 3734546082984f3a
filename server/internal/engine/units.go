package engine

import (
	"cmp"
	"context"
	"log/slog"
	"maps"
	"slices"

	"github.com/google/uuid"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/obligation"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// preparers records who prepares the documents of a meeting's unrestricted items. Its lists are sorted.
type preparers struct {
	People []roster.PersonID `json:"people,omitempty"`
	Units  []org.UnitID      `json:"units,omitempty"`
}

func preparersOf(s meeting.State) (out preparers) {
	for id, item := range s.Items {
		if item.Restricted {
			continue
		}
		if from := s.Secretariat[id].SubmissionRequest.From; from != "" {
			out.People = append(out.People, from)
		}
		if item.Details.UnitID != "" {
			out.Units = append(out.Units, item.Details.UnitID)
		}
	}

	return preparers{sortedSet(out.People), sortedSet(out.Units)}
}

func sortedSet[T cmp.Ordered](all []T) []T {
	slices.Sort(all)
	return slices.Compact(all)
}

func unitInvitationsOf(s meeting.State) map[org.UnitID][]roster.PersonID {
	out := map[org.UnitID][]roster.PersonID{}
	for id, u := range s.InvitedUnits {
		out[id] = u.Attendees
	}
	return out
}

// FindMeetings lists the meetings that match filter, latest first, without deleted drafts. It ignores filter.Unit. It
// checks no permissions and includes drafts: Visible tells whether viewer may open each meeting, and only then does the
// summary have the viewer's roles.
func (c *Catalog) FindMeetings(viewer string, filter MeetingFilter) []protocol.UnitMeeting {
	c.mu.Lock()
	summaries := slices.Collect(maps.Values(c.summaryByMeeting))
	c.mu.Unlock()

	structure := c.room().Org
	out := []protocol.UnitMeeting{}
	for _, s := range summaries {
		if s.body.Discarded != "" || s.body.Purpose != string(filter.Purpose) || !filter.matches(s.body.MeetingSummary) {
			continue
		}

		_, takesPart := s.body.RolesByPerson[filter.Person]
		if filter.Person != "" && !takesPart {
			continue
		}

		m := s.withUnits(viewer, structure)
		if filter.matchesUnits(structure, m) {
			out = append(out, m)
		}
	}

	slices.SortFunc(out, func(a, b protocol.UnitMeeting) int {
		return cmp.Or(b.Starts.Compare(a.Starts), cmp.Compare(a.ID, b.ID))
	})
	return out
}

// withUnits adds the attending and preparing units to a summary. They are not stored, because positions can be entered
// after the meeting.
func (s cachedMeetingSummary) withUnits(viewer string, structure org.State) protocol.UnitMeeting {
	m := protocol.UnitMeeting{
		Invitations:    maps.Clone(s.body.UnitInvitations),
		AttendingUnits: slices.Collect(maps.Keys(s.body.UnitInvitations)),
	}

	m.MeetingSummary, m.Visible = s.body.summaryForPerson(viewer, s.StoredMeetingSummary)
	if !m.Visible {
		m.MeetingSummary = s.body.MeetingSummary
		m.Changed = s.ChangedAt
		m.TakenOver = protocol.TakenOver{}
	}

	day := meeting.Description{Starts: m.Starts}.Day(s.ChangedAt)
	for person := range s.body.RolesByPerson {
		m.AttendingUnits = append(m.AttendingUnits, structure.UnitsOf(roster.PersonID(person), day)...)
	}

	for _, person := range s.body.Preparers.People {
		m.PreparingUnits = append(m.PreparingUnits, structure.UnitsOf(person, day)...)
	}

	m.PreparingUnits = append(m.PreparingUnits, s.body.Preparers.Units...)
	m.AttendingUnits = sortedSet(m.AttendingUnits)
	m.PreparingUnits = sortedSet(m.PreparingUnits)
	return m
}

func (f MeetingFilter) matchesUnits(structure org.State, m protocol.UnitMeeting) bool {
	has := func(role protocol.UnitRole, units ...org.UnitID) bool {
		return (f.UnitRole == "" || f.UnitRole == role) &&
			slices.ContainsFunc(units, func(u org.UnitID) bool { return structure.IsWithin(u, f.UnitID) })
	}
	return f.UnitID == "" ||
		has(protocol.UnitHosts, m.HostUnit) ||
		has(protocol.UnitAttends, m.AttendingUnits...) ||
		has(protocol.UnitPrepares, m.PreparingUnits...)
}

// UnitMeetings is like FindMeetings, but lists only what viewer may know: their own meetings and, for a room secretary
// or an administrator of filter.UnitID, all published ones. Only the invitations within filter.UnitID are included, and only
// for those people.
func (c *Catalog) UnitMeetings(viewer string, filter MeetingFilter) []protocol.UnitMeeting {
	room := c.room()
	seesAll := room.People[roster.PersonID(viewer)].IsSecretary() || room.Org.Administers(roster.PersonID(viewer), filter.UnitID)
	out := slices.DeleteFunc(c.FindMeetings(viewer, filter), func(m protocol.UnitMeeting) bool {
		return !m.Visible && (!seesAll || m.Phase == string(meeting.Draft))
	})
	for _, m := range out {
		maps.DeleteFunc(m.Invitations, func(unit org.UnitID, _ []roster.PersonID) bool {
			return !seesAll || !room.Org.IsWithin(unit, filter.UnitID)
		})
	}

	return out
}

// UnansweredUnitInvitations counts the open invitations to the units that person administers.
func (reg *Registry) UnansweredUnitInvitations(person roster.PersonID) int {
	structure := reg.catalog.room().Org
	return len(reg.Obligations(func(o obligation.Obligation) bool {
		return o.Kind == obligation.Attendees && structure.Administers(person, o.Unit)
	}))
}

// HasMeetingRights reports whether a person may do or read more than a guest whom a unit has named: they take part in
// a meeting or consultation in another way, or are in the audience of a restricted item or library folder.
func (reg *Registry) HasMeetingRights(ctx context.Context, person roster.PersonID) (bool, error) {
	ids := []string{meeting.SharedShelfID}
	hasRights := false

	for id, s := range reg.catalog.all() {
		roles, takesPart := s.body.RolesByPerson[string(person)]
		isUnitDraftOfOthers := s.body.IsUnitDraft && !slices.Contains(roles, string(meeting.Secretary))
		if takesPart && !s.body.isShelf() && !isUnitDraftOfOthers {
			named := slices.Concat(slices.Collect(maps.Values(s.body.UnitInvitations))...)
			ids = append(ids, id)
			hasRights = hasRights || !slices.Contains(named, person)
		}
	}

	for i := 0; i < len(ids) && !hasRights; i++ {
		s, err := reg.actors.committedStateOf(ctx, ids[i])
		if err != nil {
			return false, err
		}

		p, takesPart := s.People[person]
		isMoreThanGuest := takesPart && (!p.WholeMeetingGuest || p.StandInFor != "")
		hasRights = isMoreThanGuest || slices.ContainsFunc(s.Agenda, func(id meeting.ItemID) bool {
			return s.Items[id].Restricted && slices.Contains(s.Items[id].Audience, person)
		})
	}

	return hasRights, nil
}

// NewOrgChange returns the roster command for a change, with the units and bodies that meetings refer to.
func (c *Catalog) NewOrgChange(change org.Change) roster.ChangeOrg {
	cmd := roster.ChangeOrg{Change: change, UsedUnits: map[org.UnitID]bool{}, UsedBodies: map[org.BodyID]bool{}}

	for _, s := range c.all() {
		cmd.UsedUnits[s.body.HostUnit] = true
		cmd.UsedBodies[s.body.Body] = true
		for _, unit := range slices.AppendSeq(slices.Clone(s.body.Preparers.Units), maps.Keys(s.body.UnitInvitations)) {
			cmd.UsedUnits[unit] = true
		}
		for _, v := range s.body.OfficialVersions {
			cmd.UsedUnits[v.Issuer] = true
		}
	}

	return cmd
}

// followOffice sends meeting.FollowOffice to the drafts, and to the published meetings whose day has not passed. A meeting
// that cannot be reached follows with the next change.
func (reg *Registry) followOffice(ctx context.Context, by roster.PersonID) {
	var ids []string
	now := reg.Now()

	for id, s := range reg.catalog.all() {
		phase := meeting.Phase(s.body.Phase)
		isPast := meeting.Description{Starts: s.body.Starts}.Day(now) < org.DateOf(now)
		isInPreparation := phase == meeting.Draft || (phase == meeting.Published && !isPast)
		if isInPreparation && s.body.Discarded == "" && !s.body.isShelf() {
			ids = append(ids, id)
		}
	}

	for _, id := range ids {
		err := reg.actors.withActor(ctx, id, false, func(actor *MeetingActor) error {
			return actor.runOnActorGoroutine(ctx, func() {
				room := reg.rosterActor.State()
				sender := meeting.Actor{
					Person:   by,
					IsServer: true,
					Roster:   room,
				}
				if events, _ := meeting.Decide(actor.state, sender, meeting.FollowOffice{}, now); len(events) > 0 { // spares a receipt
					actor.issueServerCommand("office-"+uuid.NewString(), sender, meeting.FollowOffice{})
					actor.commit()
				}
			})
		})
		if err != nil {
			slog.Error("cannot update the positions in a meeting", "meeting", id, "err", err)
		}
	}
}

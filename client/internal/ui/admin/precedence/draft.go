package precedence

import (
	"cmp"
	"maps"
	"slices"

	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
)

// choices holds what the user has changed since the last confirmation. Everything else is as recorded, or else as proposed.
type choices struct {
	sectors    map[roster.PersonID]roster.Sector
	honorifics map[roster.PersonID]roster.Honorific
	titles     map[org.Position]string
	groups     map[roster.GroupID]bool
}

func newChoices() choices {
	return choices{
		sectors:    map[roster.PersonID]roster.Sector{},
		honorifics: map[roster.PersonID]roster.Honorific{},
		titles:     map[org.Position]string{},
		groups:     map[roster.GroupID]bool{},
	}
}

// draft is the roster as it would be after the confirmation.
type draft struct {
	people  []roster.Person // in their new order, with their written-out positions
	groups  []offeredGroup
	command roster.ConfirmPrecedence
}

// offeredGroup is a usual group that the office has not saved yet.
type offeredGroup struct {
	roster.Group
	receivesNotices, isChosen bool
}

// CountUnconfirmed returns how many people have no confirmed sector.
func CountUnconfirmed(room roster.State) (count int) {
	for _, p := range room.People {
		if p.Kind != roster.KindProjector && p.Sector == roster.NoSector {
			count++
		}
	}
	return count
}

func (c choices) draft(room roster.State) (out draft) {
	var respelled org.Change
	for _, p := range room.PeopleBySector() {
		for _, held := range room.Org.PositionsOn(p.ID, room.Day) {
			written := held
			if p.Sector == roster.NoSector {
				written.Title = writeOut(held.Title)
				written.Title += bodyOfLeader(room, written)
			}

			written.Title = cmp.Or(c.titles[held], written.Title)
			if written != held {
				out.command.Titles = append(out.command.Titles, roster.WrittenTitle{Position: held, Title: written.Title})
				respelled.RemovedPositions = append(respelled.RemovedPositions, held)
				respelled.Positions = append(respelled.Positions, written)
			}
		}
	}

	next := roster.Apply(room, roster.OrgChanged{Change: respelled})
	next.People = maps.Clone(next.People)
	for _, p := range next.PeopleBySector() {
		if p.Sector = cmp.Or(c.sectors[p.ID], p.Sector); p.Sector == roster.NoSector {
			p.Sector = proposeSector(p.FullPosition(), p.IsOutsider())
			if p.Sector == roster.CommitteeSector && isOutsideCommittee(room, p.ID) { // such as a ward's Chairman in a city's office
				p.Sector = roster.DepartmentSector
			}
		}

		p.Honorific = cmp.Or(c.honorifics[p.ID], p.Honorific)
		next.People[p.ID] = p
		if old := room.People[p.ID]; p.Sector != old.Sector || p.Honorific != old.Honorific {
			out.command.People = append(out.command.People, roster.PersonSector{
				Person:    p.ID,
				Sector:    p.Sector,
				Honorific: p.Honorific,
				IsHead:    p.Sector != old.Sector && headTitles[p.Sector].areHeldIn(p.FullPosition()),
			})
		}
	}

	out.people = out.command.Ranked(next)
	out.offerGroups(room, c.groups)
	return out
}

// isOutsideCommittee reports whether the Committee's members are on record, and a person is not among them.
func isOutsideCommittee(room roster.State, who roster.PersonID) bool {
	members := room.MembersOn(room.Org.IssuingBody("").ID, room.Day)
	return org.HasMemberList(members) && !slices.ContainsFunc(members, func(m org.Membership) bool { return m.Person == who })
}

// offerGroups chooses the usual groups only for the first confirmation, so that one which was declined stays so.
func (d *draft) offerGroups(room roster.State, chosen map[roster.GroupID]bool) {
	isFirst := CountUnconfirmed(room) > len(d.people)/2
	for _, usual := range usualGroups {
		g := offeredGroup{Group: roster.Group{ID: usual.id, Name: usual.name, IsOfficial: true}, receivesNotices: usual.receivesNotices}
		for _, p := range d.people {
			if !p.IsOutsider() && usual.isMember(p) {
				g.Members = append(g.Members, roster.GroupMember{Person: p.ID, Roles: []roster.GroupRole{roster.GroupRoleWholeMeeting}})
			}
		}

		isSaved := slices.ContainsFunc(slices.Collect(maps.Values(room.Groups)), func(saved roster.Group) bool {
			return saved.ID == g.ID || org.UnitKey(saved.Name) == org.UnitKey(g.Name)
		})
		lacksDefaults := g.receivesNotices && len(room.Org.IssuingBody("").Documents) == 0
		if isSaved || lacksDefaults || len(g.Members) == 0 {
			continue
		}

		isChosen, isDecided := chosen[g.ID]
		g.isChosen = isChosen || (isFirst && !isDecided)
		d.groups = append(d.groups, g)

		if g.isChosen {
			d.command.Groups = append(d.command.Groups, g.Group)
		}
		if g.isChosen && g.receivesNotices {
			d.command.NoticeRecipients = append(d.command.NoticeRecipients, org.Recipient{Group: string(g.ID), Note: "để báo cáo"})
		}
	}
}

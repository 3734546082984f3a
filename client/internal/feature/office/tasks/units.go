package tasks

import (
	"slices"
	"strings"

	"phonghop/client/internal/core/device"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/task"
)

// Choice is a person, a unit or a set of units to whom a task can be given.
type Choice struct {
	// Name is that of the person or the unit. For a set, it is the kind of its units, such as "thôn", or else their parent's name.
	Name string
	// Detail is a person's position, or the name of the person who gets a unit's task. It is "" for a unit without an account.
	Detail string
	Unit   org.UnitID // only for a single unit
	// Parties has one entry, except for a set.
	Parties []task.Party
}

// Choices lists everybody to whom a task can be given.
type Choices struct {
	// Kinds has the units that begin with the same word, as in "các thôn". Children has the units directly below one parent.
	Kinds, Children []Choice
	Units, People   []Choice
}

// unitKinds are the words with which the names of like units begin.
var unitKinds = []string{
	"thôn", "tổ dân phố", "khu phố", "ấp", "bản", "buôn", "khóm", "xóm", "phòng", "ban", "sở", "xã", "phường", "trường", "chi bộ",
}

// AssigneeChoices returns the people, who must be in order of rank, and the room's units. A unit's task goes to the first of the people
// who belongs to it, as when a sentence names the unit. If there is none, it goes to the unit itself.
func (svc *Service) AssigneeChoices(people []device.PersonRow) (out Choices) {
	room := svc.device.SessionView().Roster
	heads := map[org.UnitID]device.PersonRow{}
	for _, p := range people {
		if p.IsProjector {
			continue
		}
		out.People = append(out.People, Choice{Name: p.Name, Detail: p.FullPosition(), Parties: []task.Party{{Person: p.ID}}})
		if unit := room.Org.PostOn(p.ID, room.Day).Unit.ID; heads[unit].ID == "" && !p.IsOutsider {
			heads[unit] = p
		}
	}

	for _, id := range room.Org.Descendants("") {
		unit := room.Org.Units[id]
		if unit.Dissolved {
			continue
		}

		party := task.Party{Person: heads[id].ID}
		if party.Person == "" {
			party, _ = task.CompleteAssignee(room, task.Party{UnitID: id})
		}
		out.Units = append(out.Units, Choice{Name: unit.Name, Detail: heads[id].Name, Unit: id, Parties: []task.Party{party}})

		if unit.Parent != "" {
			out.Children = addToSet(out.Children, room.Org.PathText(unit.Parent), party)
		}
		for _, kind := range unitKinds {
			if strings.HasPrefix(strings.ToLower(unit.Name), kind+" ") {
				out.Kinds = addToSet(out.Kinds, kind, party)
			}
		}
	}

	isSingle := func(c Choice) bool { return len(c.Parties) == 1 }
	out.Kinds = slices.DeleteFunc(out.Kinds, isSingle)
	out.Children = slices.DeleteFunc(out.Children, isSingle)
	return out
}

func addToSet(sets []Choice, name string, member task.Party) []Choice {
	at := slices.IndexFunc(sets, func(c Choice) bool { return c.Name == name })
	if at < 0 {
		return append(sets, Choice{Name: name, Parties: []task.Party{member}})
	}
	sets[at].Parties = append(sets[at].Parties, member)
	return sets
}

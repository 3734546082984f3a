package roster

import (
	"cmp"
	"maps"
	"slices"

	"phonghop/shared/domain/org"
)

// ConfirmPrecedence is the command that records what documents need to know about people, and then ranks everybody by sector and,
// within a sector, as before. All of it takes effect, or none (SPEC [U22]).
type ConfirmPrecedence struct {
	People []PersonSector `json:"people,omitempty"`
	Titles []WrittenTitle `json:"titles,omitempty"`
	// Groups are added, or replace those with the same ID.
	Groups []Group `json:"groups,omitempty"`
	// NoticeRecipients become the first recipients of the Committee's notices of conclusions.
	NoticeRecipients []org.Recipient `json:"notice_recipients,omitempty"`
}

// PersonSector is a person's confirmed sector. An empty Honorific keeps the recorded one.
type PersonSector struct {
	Person    PersonID  `json:"person"`
	Sector    Sector    `json:"sector"`
	Honorific Honorific `json:"honorific,omitempty"`
	// IsHead moves the person to the beginning of the sector.
	IsHead bool `json:"is_head,omitempty"`
}

// WrittenTitle spells out the title of a position, which keeps its unit and its period.
type WrittenTitle struct {
	Position org.Position `json:"position"`
	Title    string       `json:"title"`
}

// orderStep is the distance between confirmed ranks. It leaves room for the people who are added later.
const orderStep = 10

// noticeKind is official.Notice.
const noticeKind org.DocumentKind = "notice"

func (ConfirmPrecedence) requiredRole() Role { return Administrator }

func (c ConfirmPrecedence) decide(s State, a Actor) ([]Event, error) {
	events, err := c.decideRanks(s)
	if err != nil {
		return nil, err
	}

	for _, g := range c.Groups {
		set, err := SetGroup{g}.decide(s, a)
		if err != nil {
			return nil, err
		}
		for _, e := range set {
			s = Apply(s, e)
		}
		events = append(events, set...)
	}

	if slices.ContainsFunc(c.NoticeRecipients, func(r org.Recipient) bool { return !s.HasRecipient(r) }) {
		return nil, &Refusal{"not_found", "notice_recipients"}
	}

	changed, err := ChangeOrg{Change: c.orgChange(s.Org)}.decide(s, a)
	if err != nil {
		return nil, err
	}

	return append(events, changed...), nil
}

func (c ConfirmPrecedence) decideRanks(s State) (events []Event, err error) {
	confirmed := maps.Clone(s.People)
	for _, x := range c.People {
		p, ok := confirmed[x.Person]
		switch {
		case !ok || p.Kind == KindProjector:
			return nil, &Refusal{"not_found", "person"}
		case x.Sector == NoSector || !x.Sector.IsValid():
			return nil, &Refusal{"invalid", "person.sector"}
		case !x.Honorific.IsValid():
			return nil, &Refusal{"invalid", "person.honorific"}
		}

		p.Sector = x.Sector
		p.Honorific = cmp.Or(x.Honorific, p.Honorific)
		confirmed[p.ID] = p
	}

	for i, p := range c.Ranked(State{People: confirmed}) {
		p.Order = (i + 1) * orderStep
		if p != s.People[p.ID] {
			events = append(events, PersonSet{p.WithoutPosition()})
		}
	}

	for _, id := range s.Projectors() {
		if p := s.People[id]; p.Order != 0 {
			p.Order = 0 // its old rank would put it among the leaders
			events = append(events, PersonSet{p.WithoutPosition()})
		}
	}

	return events, nil
}

// orgChange skips a position that no longer exists, as after a retry.
func (c ConfirmPrecedence) orgChange(s org.State) (out org.Change) {
	for _, t := range c.Titles {
		written := t.Position
		written.Title = t.Title
		if written != t.Position && slices.Contains(s.PositionsOf(t.Position.Person), t.Position) {
			out.RemovedPositions = append(out.RemovedPositions, t.Position)
			out.Positions = append(out.Positions, written)
		}
	}

	body := s.IssuingBody("")
	notice, isSet := body.Documents[noticeKind]
	added := slices.DeleteFunc(slices.Clone(c.NoticeRecipients), notice.HasRecipient)
	if isSet && len(added) > 0 {
		notice.Recipients = append(added, notice.Recipients...)
		body.Documents = maps.Clone(body.Documents)
		body.Documents[noticeKind] = notice
		out.Bodies = []org.Body{body}
	}

	return out
}

// Ranked returns the people without projectors, in the order that the command gives them once they have their sectors in s.
func (c ConfirmPrecedence) Ranked(s State) []Person {
	place := map[PersonID]int{}
	for _, x := range c.People {
		if x.IsHead {
			place[x.Person] = -1
		}
	}

	all := slices.DeleteFunc(s.SortedPeople(), func(p Person) bool { return p.Kind == KindProjector })
	slices.SortStableFunc(all, func(a, b Person) int { return cmp.Or(a.Sector.rank()-b.Sector.rank(), place[a.ID]-place[b.ID]) })
	return all
}

// PeopleBySector returns the people without projectors, by sector and then by rank.
func (s State) PeopleBySector() []Person { return ConfirmPrecedence{}.Ranked(s) }

// withSector completes the sector and the rank of a person who is being saved. old is zero for a new one. A command that names no
// sector keeps the confirmed one. A person who gets a sector, but no new rank, is placed at the end of it. The events move the
// following people down if there is no gap (SPEC [U20]).
func (s State) withSector(p, old Person) (Person, []Event) {
	if p.Sector == NoSector || p.Kind == KindProjector {
		p.Sector = old.Sector
		return p, nil
	}

	p.Order = cmp.Or(p.Order, old.Order)
	if p.Order != old.Order || (p.Sector == old.Sector && p.Order != 0) {
		return p, nil
	}

	ranked := slices.DeleteFunc(s.SortedPeople(), func(q Person) bool { return q.Order == 0 || q.Kind == KindProjector })
	own := slices.IndexFunc(ranked, func(q Person) bool { return q.ID == p.ID })
	if own >= 0 {
		ranked = slices.Delete(ranked, own, own+1)
	}

	first, end := sectorRange(ranked, p.Sector)
	if first <= own && own <= end {
		return p, nil
	}

	p.Order = 1
	if end > 0 {
		p.Order = min(ranked[end-1].Order+1, MaxOrder)
	}

	var moved []Event
	for i, q := range ranked[end:] {
		if q.Order > p.Order+i {
			break
		}
		q.Order = min(p.Order+i+1, MaxOrder)
		moved = append(moved, PersonSet{q.WithoutPosition()})
	}

	return p, moved
}

// sectorRange returns the first and the last index at which a person of a sector can be inserted into a ranked list. People whose
// sector is not confirmed do not limit it.
func sectorRange(ranked []Person, sector Sector) (first, end int) {
	afterOwn := 0
	for i, q := range ranked {
		if q.Sector.rank() < sector.rank() {
			first = i + 1
		}
		if q.Sector.rank() <= sector.rank() {
			afterOwn = i + 1
		}
	}

	later := slices.IndexFunc(ranked[afterOwn:], func(q Person) bool { return q.Sector != NoSector })
	if later < 0 {
		return first, len(ranked)
	}

	return first, afterOwn + later
}

package poll

import (
	"cmp"
	"maps"
	"slices"
)

// VoterRoll lists the seats of a vote and who holds them. A seat is named by the ID of its owner. Absent and StandIns
// follow the roll call while the vote is open; the other fields are the base, which is fixed at the opening. All lists
// are sorted.
type VoterRoll struct {
	// Members are the seats of the body's members. The quorum is computed from them.
	Members []PersonID `json:"members"`
	// Absent are the seats that nobody holds.
	Absent []PersonID `json:"absent,omitempty"`
	// Voters are the seats that have a ballot. They can include people who are not members.
	Voters []PersonID `json:"voters"`
	// StandIns maps a seat to the stand-in who holds it.
	StandIns map[PersonID]PersonID `json:"stand_ins,omitempty"`
	// Recused lists who would be in Voters but for a recusal. Such a seat is in the base only if it is in Members.
	Recused []Recusal `json:"recused,omitempty"`
	// Chairman is the person whose vote may break a tie.
	Chairman PersonID `json:"chairman,omitempty"`
	// InWriting marks a vote outside a sitting. Nobody is absent from it, and its quorum consists of answers.
	InWriting bool `json:"in_writing,omitempty"`
	// Unnamed counts further voters, who are present, are no members, and have no seat. Only a manual count can include them.
	Unnamed int `json:"unnamed,omitempty"`
}

// Recusal records that a person does not vote on an item, for example because of a conflict of interest.
type Recusal struct {
	Person PersonID `json:"person"`
	// Reason is empty in the roll of a vote whose audience may not read it.
	Reason string `json:"reason"`
	// ByOther is true if a secretary or the chair recorded it for the person.
	ByOther bool `json:"by_other,omitempty"`
}

// Seats returns the members' seats and those of any other voters, sorted.
func (r VoterRoll) Seats() []PersonID {
	all := slices.Concat(r.Members, r.Voters)
	slices.Sort(all)
	return slices.Compact(all)
}

// Holder returns who holds one of the roll's seats: its owner, a stand-in, or "" for nobody.
func (r VoterRoll) Holder(seat PersonID) PersonID {
	if containsSorted(r.Absent, seat) {
		return ""
	}
	return cmp.Or(r.StandIns[seat], seat)
}

// WithHolder returns a copy of the roll in which who holds the seat, or nobody if who is "".
func (r VoterRoll) WithHolder(seat, who PersonID) VoterRoll {
	switch at, wasAbsent := slices.BinarySearch(r.Absent, seat); {
	case who == "" && !wasAbsent:
		r.Absent = slices.Insert(slices.Clone(r.Absent), at, seat)
	case who != "" && wasAbsent:
		r.Absent = slices.Concat(r.Absent[:at], r.Absent[at+1:])
	}

	standIns := map[PersonID]PersonID{}
	maps.Copy(standIns, r.StandIns)
	standIns[seat] = who

	if who == "" || who == seat {
		delete(standIns, seat)
	}

	r.StandIns = nil
	if len(standIns) > 0 {
		r.StandIns = standIns
	}

	return r
}

// SeatOf returns the seat that a stand-in holds. For anyone else it returns who.
func (r VoterRoll) SeatOf(who PersonID) PersonID {
	for seat, standIn := range r.StandIns {
		if standIn == who {
			return seat
		}
	}
	return who
}

// MayVote reports whether the person holds a seat that has a ballot.
func (r VoterRoll) MayVote(who PersonID) bool {
	seat := r.SeatOf(who)
	return containsSorted(r.Voters, seat) && r.Holder(seat) == who
}

// Electors returns one person for each of Voters: the stand-in who holds the seat, or else its owner.
func (r VoterRoll) Electors() []PersonID {
	out := make([]PersonID, len(r.Voters))
	for i, seat := range r.Voters {
		out[i] = cmp.Or(r.StandIns[seat], seat)
	}
	return out
}

// Present returns the holders of all seats, in the order of Seats.
func (r VoterRoll) Present() (out []PersonID) {
	for _, seat := range r.Seats() {
		if who := r.Holder(seat); who != "" {
			out = append(out, who)
		}
	}
	return out
}

// People returns everyone whom the roll names, sorted.
func (r VoterRoll) People() []PersonID {
	all := slices.AppendSeq(r.Seats(), maps.Values(r.StandIns))
	for _, x := range r.Recused {
		all = append(all, x.Person)
	}
	slices.Sort(all)
	return slices.Compact(all)
}

// HasSameBase reports whether two rolls differ at most in who holds the seats.
func (r VoterRoll) HasSameBase(q VoterRoll) bool {
	return slices.Equal(r.Members, q.Members) && slices.Equal(r.Voters, q.Voters) && slices.Equal(r.Recused, q.Recused) &&
		r.Chairman == q.Chairman && r.Unnamed == q.Unnamed
}

// CountVoters returns the number of Voters and of unnamed voters.
func (r VoterRoll) CountVoters() int { return len(r.Voters) + r.Unnamed }

// CountVotersPresent returns the number of Voters whose seat is held, and of unnamed voters.
func (r VoterRoll) CountVotersPresent() int {
	return r.CountVoters() - intersectionSize(r.Voters, r.Absent)
}

// CountMembersPresent returns the number of Members whose seat is held.
func (r VoterRoll) CountMembersPresent() int {
	return len(r.Members) - intersectionSize(r.Members, r.Absent)
}

func (r VoterRoll) countNonMembers() int {
	return r.CountVoters() - intersectionSize(r.Voters, r.Members)
}

// total returns the number from which a majority is computed. It includes voters who are not members, so the ballots
// cannot exceed it.
func (r VoterRoll) total(base MajorityBase, ballots int) int {
	switch base {
	case OfMembers:
		return len(r.Members) + r.countNonMembers()
	case OfPresent:
		return len(r.Present()) + r.Unnamed
	case OfBallotsCast:
		return ballots
	}

	return 0
}

func containsSorted(sorted []PersonID, who PersonID) bool {
	_, ok := slices.BinarySearch(sorted, who)
	return ok
}

// intersectionSize returns the size of the intersection of two lists, of which b is sorted.
func intersectionSize(a, b []PersonID) (n int) {
	for _, x := range a {
		if containsSorted(b, x) {
			n++
		}
	}
	return n
}

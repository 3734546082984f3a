package meeting_test

import (
	"cmp"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"testing"

	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
)

// rollOracle plays random commands around votes. It keeps its own account of the accepted commands, and reads the
// meeting's state only to compare.
type rollOracle struct {
	t       *testing.T
	w       *meetingFixture
	rnd     *rand.Rand
	reached map[string]bool

	people           map[meeting.PersonID]meeting.Participant
	present, recused map[meeting.PersonID]bool

	// The remaining fields describe the open vote. vote is empty if there is none.
	vote             meeting.VoteID
	plan             meeting.VotePlan
	base, heldAtOpen map[meeting.PersonID]bool
	voterBySeat      map[meeting.PersonID]meeting.PersonID
}

func oneOf[T any](o *rollOracle, from ...T) T { return from[o.rnd.IntN(len(from))] }

func (o *rollOracle) reach(name string, applies bool) { o.reached[name] = o.reached[name] || applies }

func (o *rollOracle) try(who meeting.PersonID, c meeting.Command) bool {
	_, err := o.w.do(who, c)
	o.reach(c.Kind()+" "+cmp.Or(string(refusalCode(err)), "ok"), o.vote != "")
	return err == nil
}

// currentBase maps each seat that a vote would have now to whether it has a ballot.
func (o *rollOracle) currentBase() map[meeting.PersonID]bool {
	out := map[meeting.PersonID]bool{}
	for who, p := range o.people {
		votes := map[meeting.Electors]bool{meeting.Members: p.Member, meeting.NamedElectors: slices.Contains(o.plan.Named, who),
			meeting.Everybody: !p.IsGuest() && !p.HasRole(meeting.Projector)}[o.plan.Electors]
		votes = votes && p.StandInFor == "" && !o.recused[who]
		if votes || p.Member && !(o.recused[who] && o.plan.Poll.Rule.RecusedLeaveBase) {
			out[who] = votes
		}
	}
	return out
}

func (o *rollOracle) changeRoll() {
	who, standIn := oneOf[meeting.PersonID](o, "m4", "m5", "m6", "m8"), oneOf[meeting.PersonID](o, "s1", "s2")
	as := oneOf(o, attendance.Present, attendance.Present, attendance.Present, attendance.Left, attendance.Absent, attendance.AttendsByPhone)
	mark := meeting.RecordPresence{People: []meeting.PersonID{oneOf(o, who, standIn)}, As: as}
	c := oneOf[meeting.Command](o, mark, mark, mark, mark, correction(who, as), setMember(who), setMember(who),
		setStandIn(standIn, who), setStandIn(standIn, who), setStandIn(oneOf(o, who, standIn), ""),
		meeting.RemoveParticipant{Person: oneOf(o, who, standIn)}, recuse(who), meeting.WithdrawRecusal{Item: "alpha", Person: who})
	if !o.try(secretary, c) {
		return
	}
	switch c := c.(type) {
	case meeting.RecordPresence:
		o.present[c.People[0]] = as == attendance.Present
	case meeting.CorrectAttendance:
		o.present[who] = as == attendance.Present
	case meeting.SetParticipant:
		o.people[c.Participant.Person] = c.Participant
	case meeting.RemoveParticipant:
		delete(o.people, c.Person)
	case meeting.DeclareRecusal:
		o.recused[who] = true
	case meeting.WithdrawRecusal:
		o.recused[who] = false
	}
	if o.vote != "" && !maps.Equal(o.base, o.currentBase()) {
		o.t.Fatalf("%+v changed the base of an open vote", c)
	}
}

func (o *rollOracle) open(id meeting.VoteID, rule poll.Rule) {
	p := newVotePlan(oneOf(o, poll.NamesShownLive, poll.NamesShownAfterResult, poll.Secret))
	p.Poll.Rule, p.AllowLate, p.Poll.AllowChanges = rule, oneOf(o, true, true, false), p.Poll.Mode == poll.NamesShownLive
	if p.Electors = oneOf(o, meeting.Members, meeting.Members, meeting.Everybody, meeting.NamedElectors); p.Electors == meeting.NamedElectors {
		p.Named = []meeting.PersonID{chair, delegate}
	}
	o.w.openWithPlan(o.t, id, p)
	o.vote, o.plan, o.voterBySeat, o.heldAtOpen = id, p, map[meeting.PersonID]meeting.PersonID{}, map[meeting.PersonID]bool{}
	o.base = o.currentBase()
	for seat := range o.base {
		o.heldAtOpen[seat] = o.isAttended(seat)
	}
}

func (o *rollOracle) hasVoted(who meeting.PersonID) bool {
	return slices.Contains(slices.Collect(maps.Values(o.voterBySeat)), who)
}

// isAttended reports whether someone is in the room who could use the seat.
func (o *rollOracle) isAttended(seat meeting.PersonID) bool {
	for who, p := range o.people {
		if o.present[who] && (who == seat || o.plan.Poll.Rule.StandIns && p.StandInFor == seat && o.people[seat].Member && !o.hasVoted(who)) {
			return true
		}
	}
	return false
}

func (o *rollOracle) cast() {
	who := oneOf(o, chair, delegate, "m4", "m5", "m6", "m8", "s1", "s2")
	sender, seat := oneOf(o, who, secretary), cmp.Or(o.people[who].StandInFor, who)
	var c meeting.Command = meeting.CastVote{Item: "alpha", Vote: o.vote, Person: who, Ballot: ballotFor(o.rnd.IntN(3))}
	if o.plan.Poll.Mode == poll.Secret {
		sender, c = who, meeting.TakeBallot{Item: "alpha", Vote: o.vote}
	}
	mayUseSeat := o.present[who] && o.base[seat] && (o.plan.AllowLate || o.heldAtOpen[seat])
	if before := len(o.w.events); !o.try(sender, c) || len(o.w.events) == before {
		if mayUseSeat && who == seat && o.voterBySeat[seat] == "" {
			o.t.Fatalf("%s is present and has an unused seat, but cannot vote", who)
		}
		return
	}
	isOwnBallot := o.voterBySeat[seat] == who || o.voterBySeat[seat] == "" && !o.hasVoted(who)
	if !mayUseSeat || !isOwnBallot || who != seat && !o.plan.Poll.Rule.StandIns {
		o.t.Fatalf("%s voted for seat %s; present %v, base %v, voters %v", who, seat, o.present, o.base, o.voterBySeat)
	}
	o.voterBySeat[seat] = who
	o.reach(c.Kind()+" by a stand-in", who != seat)
	o.reach("late arrival", !o.heldAtOpen[seat])
	o.reach("voter who is no member", !o.people[seat].Member)
}

func (o *rollOracle) closeAndCompare() {
	count, present := meeting.CountVote{Item: "alpha", Vote: o.vote}, 0
	for seat := range o.base {
		who := o.voterBySeat[seat]
		if o.people[seat].Member && (who != "" || o.isAttended(seat) && (o.plan.AllowLate || o.heldAtOpen[seat])) {
			present++
		}
		if who == "" {
			continue
		}
		count.List = append(count.List, poll.ListedBallot{Token: [32]byte{byte(len(count.List))}, Marks: []int{0}})
		o.reach("voter left", !o.present[who])
		o.reach("mandate ended after voting", who != seat && o.people[who].StandInFor != seat)
		if !o.w.state.AttendanceAt(1)[who].InRoom {
			o.t.Fatalf("%s voted, but did not attend", who)
		}
	}
	o.w.mustDo(o.t, chair, meeting.CloseVote{Item: "alpha", Vote: o.vote})
	o.w.doAsServer(o.t, count)
	r := o.w.castAndAnnounce(o.t, o.vote)
	if r.Cast != len(o.voterBySeat) || r.Cast > r.Base || r.Present != present || r.Rule.Base == poll.OfMembers && r.Base != len(o.base) {
		o.t.Fatalf("result %+v; want %d present, base %v, voters %v", r, present, o.base, o.voterBySeat)
	}
	o.vote = ""
}

func TestRandomChangesOfTheRollAroundVotes(t *testing.T) { // [Q2]
	committee, _ := poll.BuiltinRule(poll.RuleSetCommittee)
	other, _ := poll.BuiltinRule(poll.RuleSetMajorityOfPresent)
	other.StandIns, other.RecusedLeaveBase = true, true
	reached := map[string]bool{}
	for seed := range uint64(200) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			w := newBodyOfSeven(t, 4)
			w.mark(t, attendance.Present, delegate)
			o := rollOracle{t: t, w: w, rnd: rand.New(rand.NewPCG(seed, 0)), reached: reached, people: maps.Clone(w.state.People),
				present: map[meeting.PersonID]bool{chair: true, viceChair: true, member: true, "m4": true, delegate: true},
				recused: map[meeting.PersonID]bool{}}
			for n := range 4 {
				for range 10 {
					o.changeRoll()
				}
				o.open(meeting.VoteID(fmt.Sprint("v", n)), []poll.Rule{committee, other}[seed%2])
				for range 50 {
					oneOf(&o, o.changeRoll, o.cast)()
				}
				o.closeAndCompare()
			}
		})
	}
	for _, name := range []string{"late arrival", "voter left", "mandate ended after voting", "voter who is no member",
		"vote.cast by a stand-in", "vote.cast not_present", "vote.cast seat_taken", "vote.cast recused", "vote.cast arrived_too_late",
		"vote.take_ballot by a stand-in", "vote.take_ballot not_present", "vote.take_ballot seat_taken",
		"participant.set vote_is_open", "participant.remove vote_is_open", "recusal.declare vote_is_open", "recusal.withdraw vote_is_open",
		"attendance.correct ok", "attendance.correct person_voted"} {
		if !reached[name] {
			t.Errorf("no meeting reached the case %q", name)
		}
	}
}

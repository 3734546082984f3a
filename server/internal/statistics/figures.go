package statistics

import (
	"slices"
	"time"

	"phonghop/server/internal/officialdocs/record"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/poll"
	"phonghop/shared/protocol"
)

// figures is what the record of one meeting, or one request for written opinions, adds to the statistics. It depends
// on nothing but the record, so it can be cached and stored, and it is immutable once built.
type figures struct {
	Totals  protocol.MeetingFigures `json:"totals"` // zero for written opinions
	Kind    string                  `json:"kind"`
	Started time.Time               `json:"started"` // of the first sitting
	// Headcount is as in protocol.MeetingStatistics.
	Headcount int `json:"headcount"`
	// LastVoteClosed is the latest among the announced votes, including those of restricted items.
	LastVoteClosed  time.Time                           `json:"last_vote_closed"`
	Votes           protocol.VoteCounts                 `json:"votes"`
	Opinions        protocol.VoteCounts                 `json:"opinions"`
	Answers         protocol.BallotCounts               `json:"answers"` // in the Opinions
	Replies         protocol.Replies                    `json:"replies"`
	People          map[meeting.PersonID]*personFigures `json:"people"`
	Documents       []document                          `json:"documents"`
	OpenItems       []meeting.ItemID                    `json:"open_items"` // the items that are not restricted
	RestrictedItems int                                 `json:"restricted_items"`
}

// isRestricted reports whether all items are restricted. The meeting's title may then give them away.
func (f *figures) isRestricted() bool { return f.RestrictedItems > 0 && len(f.OpenItems) == 0 }

// A sitting outside these limits was entered afterwards, or its end was forgotten. Its length is not known.
const minSittingLength, maxSittingLength = 5 * time.Minute, 12 * time.Hour

type personFigures struct {
	protocol.PersonFigures
	Order int `json:"order,omitempty"`
}

// document is a document of a meeting. Whether it was late depends on the room's holidays, which can change.
type document struct {
	Unit     string     `json:"unit"`
	UnitID   org.UnitID `json:"unit_id,omitempty"`
	Attached time.Time  `json:"attached"`
}

// figuresOf derives the figures from the record of a closed meeting, or of written opinions.
func figuresOf(m record.Meeting) *figures {
	f := &figures{Kind: m.Kind, People: map[meeting.PersonID]*personFigures{}}
	attendees := f.addSittings(m.Sittings, m.HasIssuedMinutes)
	f.Headcount = headcount(m, len(attendees))
	for _, item := range m.Items {
		for _, v := range item.Votes() {
			if v.Closed.After(f.LastVoteClosed) {
				f.LastVoteClosed = v.Closed
			}
		}

		if item.Restricted {
			f.RestrictedItems++
			continue
		}

		f.OpenItems = append(f.OpenItems, item.ID)
		if len(m.Sittings) > 0 {
			f.addDocuments(item, attendees, m.Sittings[len(m.Sittings)-1].Ended)
		}

		for _, e := range item.Entries {
			if e.Speech != nil && e.Speech.Duration > 0 && e.Sitting > 0 {
				p := f.person(e.Speech.Speaker)
				p.Speeches++
				f.Totals.Speeches++
				p.SpeakingSeconds += int(e.Speech.Duration.Round(time.Second) / time.Second)
			}
		}

		for _, v := range item.Votes() {
			f.addVote(v, item.VoteSettings[v.ID].People)
		}
	}

	f.markRecordedSpeeches(attendees)
	if !f.Totals.Attendance().IsKnown() {
		f.Totals.PagesNotPrinted = 0
	}
	if !f.isRestricted() && f.Opinions.Secret == 0 {
		f.addReplies(m.Consultation.Members)
	}

	return f
}

// headcount returns the number of people at a meeting, given the number of those who are named. It returns 0 unless most
// participants' presence or absence was recorded. Secretaries often leave themselves off the roll.
func headcount(m record.Meeting, named int) int {
	unnamed := 0
	isRecorded := map[meeting.PersonID]bool{}
	for _, s := range m.Sittings {
		unnamed = max(unnamed, s.Unnamed)
		for _, a := range s.Attendees {
			if !a.Unrecorded {
				isRecorded[a.Person] = true
			}
		}
	}

	unrecorded := 0
	for _, p := range m.People {
		if !isRecorded[p.Person] && !p.HasRole(meeting.Secretary) {
			unrecorded++
		}
	}

	isChairAlone := named+unnamed < 2
	if isChairAlone || len(isRecorded) <= unrecorded {
		return 0
	}
	return named + unnamed
}

// markRecordedSpeeches notes for whom the number of speeches is known: the speakers, and those who attended with them.
func (f *figures) markRecordedSpeeches(attendees map[meeting.PersonID]record.Person) {
	if f.Totals.Speeches == 0 {
		return
	}

	f.Totals.MeetingsWithSpeeches = 1
	for id, p := range f.People {
		if _, attended := attendees[id]; attended || p.Speeches > 0 {
			p.MeetingsWithSpeeches = 1
		}
	}
}

// addReplies counts the members who were asked for a written opinion. One who left without answering counts in the total,
// as in the signed summary, but the missing answer is not in that person's figures.
func (f *figures) addReplies(members []record.ConsultedMember) {
	for _, m := range members {
		answered := min(len(m.Answer.Ballots), 1)
		f.Replies.Asked++
		f.Replies.Answered += answered
		if answered > 0 || m.Left.IsZero() {
			f.person(m.Participant).Replies = protocol.Replies{Asked: 1, Answered: answered}
		} else {
			delete(f.People, m.Participant.Person)
		}
	}
}

func (f *figures) person(p record.Person) *personFigures {
	if f.People[p.Person] == nil {
		f.People[p.Person] = &personFigures{
			PersonFigures: protocol.PersonFigures{Person: string(p.Person), Name: p.Name, Position: p.FullPosition()},
			Order:         p.Order,
		}
	}
	return f.People[p.Person]
}

// addSittings adds the length of the sittings and the members' attendance. It returns everyone who attended.
func (f *figures) addSittings(sittings []record.Sitting, hasIssuedMinutes bool) map[meeting.PersonID]record.Person {
	attendees := map[meeting.PersonID]record.Person{}
	var length time.Duration
	isTimed := true
	for _, s := range sittings {
		d := s.Ended.Sub(s.Started) - s.Breaks
		length += d
		isTimed = isTimed && !s.IsTimeUnknown && d >= minSittingLength && d <= maxSittingLength
		f.Totals.Attended += s.MembersAttending

		// The minutes count an unmarked member as absent. Without a majority, the roll was probably not called at all.
		isRollComplete := hasIssuedMinutes && 2*s.MembersAttending > s.MemberCount
		for _, a := range s.Attendees {
			if a.Attended {
				attendees[a.Person] = a.Participant
			}

			switch {
			case a.Member && a.Unrecorded && !isRollComplete:
				f.person(a.Participant).Unrecorded++
				f.Totals.Unrecorded++
			case a.Member:
				f.person(a.Participant).addAttendance(a)
				f.Totals.Expected++
				if !a.Attended && a.AbsenceReason != "" {
					f.Totals.Excused++
				}
			}
		}
	}

	if len(sittings) == 0 {
		return attendees
	}

	f.Started = sittings[0].Started
	f.Totals.Meetings = 1
	f.Totals.Sittings = len(sittings)

	if isTimed {
		f.Totals.TimedMeetings = 1
		f.Totals.Minutes = int(length.Round(time.Minute) / time.Minute)
	}

	return attendees
}

func (p *personFigures) addAttendance(a record.Attendee) {
	p.Sittings++
	switch {
	case a.Attended && a.Late:
		p.Attended++
		p.Late++
	case a.Attended:
		p.Attended++
	case a.AbsenceReason != "":
		p.Excused++
	}
}

// addDocuments adds the documents that an item had when the meeting ended. A meeting that is written up afterwards is closed
// later than that.
func (f *figures) addDocuments(item record.Item, attendees map[meeting.PersonID]record.Person, ended time.Time) {
	readers := 0
	for id, p := range attendees {
		if !p.HasRole(meeting.Guest) || slices.Contains(item.Audience, id) {
			readers++
		}
	}

	for _, d := range item.Documents {
		if first, ok := d.Version(1); ok && !d.AddedAfterClose && !first.At.After(ended) {
			f.Documents = append(f.Documents, document{Unit: item.Unit, UnitID: item.UnitID, Attached: first.At})
			f.Totals.Pages += d.LatestVersion().Pages
			f.Totals.PagesNotPrinted += d.LatestVersion().Pages * readers
		}
	}
}

func (f *figures) addVote(v record.Vote, people map[meeting.PersonID]record.Person) {
	counts := &f.Votes
	if v.Plan.InAdvance {
		counts = &f.Opinions
	}

	switch {
	case !v.Matter.Counts(v.ID):
		return
	case v.Plan.Poll.Mode == poll.Secret:
		counts.Secret++
		return // not even who took part is used
	case v.Result.Verdict == poll.Passed:
		counts.Passed++
	case v.Result.Verdict.IsNotAdopted():
		counts.NotPassed++
	default:
		counts.NonBinding++
	}

	if v.Plan.Poll.Method != poll.Approve || v.Cause == meeting.ClosedByManualTally {
		return
	}

	for _, id := range v.Roll.Electors() {
		voter := people[id]
		voter.Person = id
		ballot, _ := v.Choices.Get(id)
		if v.Plan.InAdvance {
			countBallot(&f.person(voter).Opinions, v.Plan.Poll.Options, ballot)
			countBallot(&f.Answers, v.Plan.Poll.Options, ballot)
		} else {
			countBallot(&f.person(voter).Votes, v.Plan.Poll.Options, ballot)
		}
	}
}

func countBallot(counts *protocol.BallotCounts, options []poll.Option, ballot poll.Ballot) {
	switch {
	case len(ballot.Marks) != 1 || ballot.Marks[0] < 0 || ballot.Marks[0] >= len(options):
		counts.NotCast++
	case options[ballot.Marks[0]].Side == poll.For:
		counts.For++
	case options[ballot.Marks[0]].Side == poll.Against:
		counts.Against++
	default:
		counts.Other++
	}
}

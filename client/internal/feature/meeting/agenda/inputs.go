package agenda

import (
	"maps"
	"slices"

	"phonghop/client/internal/core/memo"
	"phonghop/client/internal/core/session"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
	"phonghop/shared/domain/roster"
)

// ForPeople returns the context as the input of a memoised list of people. It keeps the user, the roster and the
// meeting, except what changes often: the items' contents, the roll call, ink, the secretariat's data and the time.
func (c MeetingContext) ForPeople() MeetingContext {
	s := c.State
	s.Contents = nil
	s.Attendance = nil
	s.Layers = nil
	s.Secretariat = nil
	s.Scripts = nil

	return MeetingContext{
		View:  session.View{Me: c.View.Me, Roster: c.View.Roster, Memo: c.View.Memo},
		ID:    c.ID,
		State: s,
		Me:    c.Me,
	}
}

// ForDecisions is like ForPeople, and also keeps the roll call and the items' contents without their presented pages.
// That suffices to try the commands on people and votes.
func (c MeetingContext) ForDecisions() MeetingContext {
	out := c.ForPeople()
	out.State.Attendance = c.State.Attendance
	out.State.Contents = c.State.Contents
	out.lacksPages = true
	out.lacksBallots = c.lacksBallots

	if !c.lacksPages {
		out.State.Contents = firstEqualContents.Get(c.View.Memo, c.ID, contentsWithoutPages.Get(c.View.Memo, c.ID, c.State.Contents))
	}

	return out
}

// WithoutBallots is like ForDecisions, but also omits the ballots of open votes and the requests to speak, so that it
// stays equal while they arrive.
func (c MeetingContext) WithoutBallots() MeetingContext {
	out := c.ForDecisions()
	out.lacksBallots = true
	if !c.lacksBallots {
		out.State.Contents = firstEqualContents.Get(
			c.View.Memo,
			c.ID+" without ballots",
			contentsWithoutBallots.Get(c.View.Memo, c.ID, out.State.Contents),
		)
	}

	return out
}

type contents = map[meeting.ItemID]meeting.Content

var contentsWithoutPages = memo.New("contents", func(all contents) contents {
	all = maps.Clone(all)
	for id, c := range all {
		c.Shown = meeting.PageRef{}
		c.FurthestPages = nil
		all[id] = c
	}
	return all
})

var contentsWithoutBallots = memo.New("contents without ballots", func(all contents) contents {
	all = maps.Clone(all)
	for id, c := range all {
		for i, v := range c.Votes {
			if v.State == meeting.AcceptingBallots {
				v.Voted = meeting.PersonSet{}
				v.Entered = meeting.PersonSet{}
				v.Choices = meeting.PersonMap[poll.Ballot]{}
				c.Votes = slices.Clone(c.Votes)
				c.Votes[i] = v
			}
		}

		c.Floor.Requests = nil
		all[id] = c
	}

	return all
})

// firstEqualContents returns the same map after a page turn or a ballot, so that only one comparison looks into it.
var firstEqualContents = memo.New("equal contents", func(all contents) contents { return all })

// Participants is a memoised ParticipantsByPrecedence. The caller must not modify the result.
func (c MeetingContext) Participants() []meeting.Participant {
	return sortedParticipants.Get(c.View.Memo, c.ID, c.State.People)
}

var sortedParticipants = memo.New("participants", func(people map[meeting.PersonID]meeting.Participant) []meeting.Participant {
	return ParticipantsByPrecedence(meeting.State{People: people})
})

// RosterPeople is a memoised roster.State.SortedPeople. The caller must not modify the result.
func RosterPeople(v session.View) []roster.Person {
	return sortedRoster.Get(v.Memo, "", v.Roster.People)
}

var sortedRoster = memo.New("roster", func(people map[roster.PersonID]roster.Person) []roster.Person {
	return roster.State{People: people}.SortedPeople()
})

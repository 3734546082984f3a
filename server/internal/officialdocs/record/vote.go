package record

import (
	"cmp"
	"maps"
	"slices"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/text"
)

// VoteSetting holds the circumstances of a vote that was opened.
type VoteSetting struct {
	// Voting is the vote. Once it is counted, it has what the person who runs it may see, even before the announcement.
	Voting meeting.Voting
	// Place is where the sitting was held. It is empty for a vote outside any sitting.
	Place string
	// Chair presided when the vote was counted. Before the first sitting, it is the chair named in the invitation.
	Chair Person
	// Secretary took the minutes of the sitting in which the vote closed. Outside a sitting, it is the first secretary.
	Secretary Person
	// People has the names and positions that applied at the time. It must not be modified.
	People map[meeting.PersonID]Person
	// Document is the title of the document that the vote was about, or "".
	Document string
	// HasSeveralVersions is true if that document has been replaced, before or after the vote.
	HasSeveralVersions bool
	// Tellers counted the ballots. Their head comes first, then the others in order of precedence.
	Tellers []Person
}

// voteSettings returns the settings of an item's votes. They start from the details that the log stored when a vote was
// counted, or from the current details if there are none.
func (b *meetingRecordBuilder) voteSettings(item meeting.ItemID, sittings []Sitting) map[meeting.VoteID]VoteSetting {
	out := map[meeting.VoteID]VoteSetting{}
	for _, v := range b.state.Contents[item].Votes {
		if v.Opened.IsZero() {
			continue
		}

		sealed := b.state.Sealed[item].Votes[v.ID]
		stored := sealed.Record
		if stored.Title == "" || !v.HasResult() {
			stored = b.state.BuildVoteRecord(item, v)
		}

		setting := VoteSetting{Voting: b.withStatedTime(sealed.Preview(v)), Document: stored.About}
		draft, _ := b.state.Contents[item].Document(v.Plan.About.Document)
		setting.HasSeveralVersions = draft.LatestVersion().Number > 1
		n := cmp.Or(b.state.SittingOfVote(v), sittingAt(sittings, v.Closed))
		if n > 0 && !v.Plan.InAdvance {
			setting.People = b.sittings[n-1].people
		} else {
			setting.People = b.peopleWith(stored.People)
		}

		setting.Secretary = setting.People[stored.Secretary]
		if n > 0 {
			setting.Place = sittings[n-1].Place
			setting.Secretary = sittings[n-1].Secretary
		}

		setting.Chair = setting.People[stored.Presiding]
		if n > 0 && b.sittings[n-1].wereChairsCorrected {
			setting.Chair = setting.People[b.state.Sittings[n-1].ChairAt(v.Closed)]
		} else if stored.Presiding == "" {
			planned := b.state
			if len(b.sittings) > 0 {
				planned = b.sittings[0].atStart
			}
			setting.Chair = invitationOf(planned, planned).Chair
		}

		for _, who := range v.Tellers {
			setting.Tellers = append(setting.Tellers, b.personAt(n, who))
		}

		text.SortPeople(setting.Tellers, func(p Person) (int, string, string) { return p.Order, p.Name, string(p.Person) })
		if at := slices.IndexFunc(setting.Tellers, func(p Person) bool { return p.Person == v.HeadTeller }); at > 0 {
			setting.Tellers = slices.Concat(setting.Tellers[at:at+1], setting.Tellers[:at], setting.Tellers[at+1:])
		}

		out[v.ID] = setting
	}

	return out
}

// peopleWith returns all current and former participants. The given details replace the current ones.
func (b *meetingRecordBuilder) peopleWith(details []Person) map[meeting.PersonID]Person {
	out := map[meeting.PersonID]Person{}
	maps.Copy(out, b.state.FormerParticipants)
	maps.Copy(out, b.state.People)
	for _, p := range details {
		out[p.Person] = p
	}
	return out
}

package meeting

import (
	"phonghop/shared/domain/poll"
	"phonghop/shared/text"
)

// VoteRecord holds the meeting details that are printed in a vote's documents. They are copied when the vote is
// tallied, so later changes to the participants do not alter them. The room name, titles and place are kept only as
// evidence; documents take those from the same source as the minutes.
type VoteRecord struct {
	Room   string `json:"room,omitempty"` // room name
	Title  string `json:"title"`          // meeting title
	Place  string `json:"place,omitempty"`
	Number string `json:"number,omitempty"` // item number
	Item   string `json:"item"`             // item title
	About  string `json:"about,omitempty"`  // title of the document voted on
	// Presiding is the person who presided. Secretary is the person who took the minutes.
	Presiding PersonID `json:"presiding,omitempty"`
	Secretary PersonID `json:"secretary,omitempty"`
	// People lists, sorted, everyone on the voter roll, the tellers, the presiding chair and the secretary. Each entry has only the
	// name, position, unit and precedence.
	People []Participant `json:"people"`
}

// BuildVoteRecord copies from the current state the meeting details that are printed in the vote's documents.
func (s State) BuildVoteRecord(item ItemID, v Voting) VoteRecord {
	r := VoteRecord{
		Title:     s.Title,
		Place:     s.Place,
		Number:    s.ItemNumber(item),
		Item:      s.ItemDetails(item).Title,
		Presiding: s.Presiding,
		Secretary: s.MinuteTaker(),
	}
	if doc, ok := s.Contents[item].Document(v.Plan.About.Document); ok {
		r.About = doc.Title
	}

	who := append(v.Roll.People(), r.Presiding, r.Secretary)
	who = append(who, v.Tellers...)
	for _, o := range v.Plan.Poll.Options {
		who = append(who, o.Person)
	}

	for _, id := range sortedPeople(who) {
		if p, ok := s.Person(id); ok {
			r.People = append(r.People, Participant{
				Person:    id,
				Name:      p.Name,
				Honorific: p.Honorific,
				Position:  p.Position,
				Unit:      p.Unit,
				Order:     p.Order,
				Sector:    p.Sector,
			})
		}
	}

	return r
}

// Person returns a current or former participant. Former participants are included so that their past actions can be
// shown with their names.
func (s State) Person(id PersonID) (Participant, bool) {
	if p, ok := s.People[id]; ok {
		return p, true
	}
	p, ok := s.FormerParticipants[id]
	return p, ok
}

// MinuteTaker returns the person who takes the minutes: the highest-ranking secretary who is not presiding. It returns
// "" if there is no such secretary.
func (s State) MinuteTaker() PersonID {
	var all []Participant
	for _, p := range s.People {
		if p.HasRole(Secretary) && p.Person != s.Presiding {
			all = append(all, p)
		}
	}

	if len(all) == 0 {
		return ""
	}

	text.SortPeople(all, func(p Participant) (int, string, string) { return p.Order, p.Name, string(p.Person) })
	return all[0].Person
}

// emitVoteResult emits a vote's result together with its VoteRecord. The event goes to the item's sealed stream, which
// only the server reads.
func (d *decision) emitVoteResult(item ItemID, v Voting, e VoteCounted) {
	e.Record = d.state.BuildVoteRecord(item, v)
	e.Record.Room = d.actor.RoomName
	d.emitTo(SealedStream(item), e)
}

// ProtocolTitle returns the Vietnamese title of the vote's protocol.
func (v Voting) ProtocolTitle() string {
	if v.Plan.Poll.Mode == poll.Secret {
		return "Biên bản kiểm phiếu"
	}
	return "Biên bản kết quả biểu quyết"
}

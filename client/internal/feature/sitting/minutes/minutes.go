// Package minutes lets a meeting's secretaries record its proceedings: the turns, the attendance, and which items were taken.
package minutes

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"sync"
	"time"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/shared/domain/floor"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
	"phonghop/shared/domain/secretariat"
	"phonghop/shared/domain/secretariat/entry"
)

// DraftStore keeps text on the device, for the signed-in user. An empty text deletes a draft.
type DraftStore interface {
	LoadDraft(name string) string
	SaveDraft(name, text string)
}

// Service provides the views and the actions of the proceedings. It is safe for concurrent use.
type Service struct {
	device device.Host
	drafts DraftStore

	// mu is held while texts are sent, so that a view never finds a text neither here nor in the meeting.
	mu              sync.Mutex
	unsentByMeeting map[string]*unsentTexts
}

// New creates the service and registers its hooks with d.
func New(d device.Host, drafts DraftStore) *Service {
	svc := &Service{device: d, drafts: drafts}
	d.AddHooks(device.FeatureHooks{OnLoginStart: func(*device.Login) {
		svc.mu.Lock()
		defer svc.mu.Unlock()
		svc.unsentByMeeting = nil
	}})

	return svc
}

// Item is an agenda item that the user can write on. The ID "" stands for what belongs to no item.
type Item struct {
	ID                  meeting.ItemID
	Number, Title       string
	IsRunning, IsNested bool
	IsRestricted        bool
	Outcome             meeting.Outcome
}

// Person is a participant who can be named as a speaker.
type Person struct {
	device.PersonRow
	// QueuePosition counts from 1 among those who have asked for the floor, and is 0 for the others.
	QueuePosition int
}

// Turn is the recorded speech of one person, or a speech that the floor proposes.
type Turn struct {
	ID secretariat.NoteID
	meeting.Placement
	SpeakerName, Text string
	// IsProposed is true while only the chair's tap says that the person spoke.
	IsProposed bool
	// IsReporter marks the first turn of the item's reporter.
	IsReporter bool
	// IsSpeakerAbsent is true if a sitting has been opened, and the speaker is not recorded as attending it.
	IsSpeakerAbsent bool
	Sitting         int // 1-based, or 0 before the first
	HasConflict     bool
	// Err says why the text cannot be saved, or is nil.
	Err error
}

// Vote is a vote in the room.
type Vote struct {
	ID       meeting.VoteID
	Question string
	State    meeting.VoteState
	// IsManual is true if it was, or still can be, counted by hand. IsSending is true while this device has a command for it.
	IsManual, IsSecret, IsSending bool
	VotedCount, VoterCount        int
	// Verdict and Headline are those of an announced result. Fraction is its votes in favour and their base, as "17/19", or "".
	Verdict  poll.Verdict
	Headline poll.Phrase
	Fraction string
}

// Question is a formal question.
type Question struct {
	ID                             floor.QuestionID
	AskerName, AddresseeName, Text string
}

// Entry is one thing that happened in an item. Exactly one of its pointers is set. At is zero for a vote that has not been held.
type Entry struct {
	At            time.Time
	IsTimeUnknown bool
	Turn          *Turn
	Vote          *Vote
	Question      *Question
}

// Conclusion is an item's conclusion, with what the user has typed.
type Conclusion struct {
	Text, ChairName         string
	IsApproved, HasConflict bool
	Err                     error // as in Turn
}

// StrandedText is the unsent text of a turn, or of a conclusion if Note is "".
type StrandedText struct {
	Item meeting.ItemID
	Note secretariat.NoteID
	Text string
}

// Page is the view model of the proceedings of one item.
type Page struct {
	// CanRead is true for a secretary of a published meeting. CanWrite is false once the item's minutes are approved.
	CanRead, CanWrite bool
	Phase             meeting.Phase
	Sittings          []meeting.SittingRecorded
	Items             []Item // in agenda order, and then the one without an ID
	People            []Person
	// PresentCount of ExpectedCount people are recorded as attending the latest sitting. Only members count, if there are any.
	PresentCount, ExpectedCount int

	Item Item
	// TakenAt is when the item was taken, or zero. NumberInMinutes is the number that documents give it.
	TakenAt                       time.Time
	NumberInMinutes, ReporterName string
	Entries                       []Entry
	Conclusion                    Conclusion
	// Stranded has the texts on this device whose item was removed or hidden, so that the user can copy them.
	Stranded []StrandedText
	// NeedsAmendedText means that a vote on the item waits for the secretary to upload the amended draft.
	NeedsAmendedText bool

	// IsSaving is true while the server lacks something that the user has written, and IsOffline if that must wait.
	IsSaving, IsOffline bool
}

// IsLive reports whether new turns get the present time.
func (p Page) IsLive() bool { return isLive(p.Phase) }

// isLive is also true before the first opening, which the chair may have forgotten.
func isLive(phase meeting.Phase) bool {
	return agenda.IsSittingInProgress(phase) || phase == meeting.Published
}

// Turn returns one of the page's turns.
func (p Page) Turn(id secretariat.NoteID) (Turn, bool) {
	for _, e := range p.Entries {
		if e.Turn != nil && e.Turn.ID == id {
			return *e.Turn, true
		}
	}
	return Turn{}, false
}

// NextItem returns the first item from the page's own on that has not been taken, or else an earlier one. An item that the chair has begun
// while the user wrote on another comes first.
func (p Page) NextItem() (Item, bool) {
	var leaves []Item
	first := 0
	for i, item := range p.Items {
		if item.IsRunning && item.ID != p.Item.ID {
			return item, true
		}
		if item.ID != "" && item.ID == p.Item.ID {
			first = len(leaves)
		}
		if item.ID != "" && (item.IsNested || !p.Items[i+1].IsNested) {
			leaves = append(leaves, item)
		}
	}

	for _, item := range slices.Concat(leaves[first:], leaves[:first]) {
		if item.Outcome == meeting.NotOpened {
			return item, true
		}
	}
	return Item{}, false
}

type meetingContext struct{ agenda.MeetingContext }

func (svc *Service) currentContext(meetingID string) meetingContext {
	return meetingContext{agenda.CurrentContext(svc.device, meetingID)}
}

// Items lists the items that the user can write on.
func (svc *Service) Items(meetingID string) []Item { return svc.currentContext(meetingID).items() }

func (c meetingContext) items() (out []Item) {
	numbers := c.State.ItemNumbers()
	for _, id := range append(slices.Clip(c.State.Agenda), "") {
		if c.State.MayRead(c.Me, meeting.SecretariatStream(id)) {
			out = append(out, Item{
				ID:           id,
				Number:       numbers[id],
				Title:        c.State.ItemDetails(id).Title,
				IsRunning:    id != "" && id == c.State.Current,
				IsNested:     c.State.Items[id].Parent != "",
				IsRestricted: c.State.Items[id].Restricted,
				Outcome:      c.outcome(id),
			})
		}
	}

	return out
}

func (c meetingContext) outcome(id meeting.ItemID) meeting.Outcome {
	if id == "" {
		return meeting.NotOpened
	}
	return c.State.ItemOutcome(id)
}

// Page returns the proceedings of an item. If the user cannot write on that item, Page.Item is another one.
func (svc *Service) Page(meetingID string, item meeting.ItemID) Page {
	device.PreferItem(svc.device, meetingID, item)
	svc.mu.Lock()
	defer svc.mu.Unlock()

	c := svc.currentContext(meetingID)
	s := c.State
	out := Page{Phase: s.Phase, Items: c.items(), CanRead: s.MayRead(c.Me, meeting.SecretariatStream(""))}
	if !out.CanRead {
		return out
	}

	out.Item = out.Items[max(0, slices.IndexFunc(out.Items, func(i Item) bool { return i.ID == item }))]
	item = out.Item.ID
	out.CanWrite = !s.IsCancelled() && !s.IsOfficialFrozen(s.MinutesOf(item))
	out.People = c.people(item)
	out.PresentCount, out.ExpectedCount = c.countAttendance()
	for n := range s.Sittings {
		out.Sittings = append(out.Sittings, s.RecordOfSitting(n+1))
	}

	unsent := svc.unsent(meetingID)
	for _, t := range unsent.Texts {
		if t.err != nil && !slices.ContainsFunc(out.Items, func(i Item) bool { return i.ID == t.Item }) {
			out.Stranded = append(out.Stranded, StrandedText{Item: t.Item, Note: t.Note, Text: t.Text})
		}
	}

	out.Entries = c.entries(item, unsent)
	out.IsSaving = unsent.hasText() || c.Status().PendingCommands > 0
	out.IsOffline = c.View.ConnState.IsDisconnected()
	if item == "" {
		return out
	}

	out.TakenAt = s.ItemTakenAt(item)
	out.ReporterName = c.PersonName(s.ItemDetails(item).Reporter)
	out.Conclusion = c.conclusion(item, unsent)
	out.NeedsAmendedText = slices.ContainsFunc(s.Contents[item].Votes, func(v meeting.Voting) bool {
		return v.State == meeting.Prepared && device.ErrorCode(s.Contents[item].CheckMatter(v)) == string(meeting.NeedsAmendedText)
	})
	if s.WasConsidered(item) {
		out.NumberInMinutes = s.NumbersInOrderTaken()[item]
	}

	return out
}

// everyone returns the current and former participants by precedence, without projectors.
func (c meetingContext) everyone() []meeting.Participant {
	all := map[meeting.PersonID]meeting.Participant{}
	maps.Copy(all, c.State.FormerParticipants)
	maps.Copy(all, c.State.People)
	maps.DeleteFunc(all, func(_ meeting.PersonID, p meeting.Participant) bool { return p.HasRole(meeting.Projector) })
	return agenda.ParticipantsByPrecedence(meeting.State{People: all})
}

func (c meetingContext) people(item meeting.ItemID) (out []Person) {
	for _, p := range c.Participants() {
		if c.State.MayBeNamedAsSpeaker(p.Person, item) {
			out = append(out, Person{agenda.PersonRowOf(p), c.State.Contents[item].Floor.QueuePosition(p.Person)})
		}
	}
	return out
}

// entries returns what happened in an item, oldest first, and then the votes that are still to come.
func (c meetingContext) entries(item meeting.ItemID, unsent *unsentTexts) (out []Entry) {
	for _, t := range c.turns(item, unsent) {
		out = append(out, Entry{At: t.At, IsTimeUnknown: t.IsTimeUnknown, Turn: &t})
	}

	content := c.State.Contents[item]
	for _, q := range content.Floor.Questions {
		if q.Stands() {
			question := Question{ID: q.ID, AskerName: c.PersonName(q.Asker), AddresseeName: c.PersonName(q.To), Text: q.Text}
			out = append(out, Entry{At: q.Since, Question: &question})
		}
	}

	var toCome []Entry
	for _, v := range content.Votes {
		e := Entry{At: cmp.Or(v.Closed, v.Opened), IsTimeUnknown: !c.State.HasKnownTime(v), Vote: c.vote(item, v)}
		switch {
		case v.Plan.InAdvance, v.State == meeting.Cancelled && v.Opened.IsZero():
		case v.Opened.IsZero():
			toCome = append(toCome, e)
		default:
			out = append(out, e)
		}
	}

	slices.SortStableFunc(out, func(a, b Entry) int { return a.At.Compare(b.At) })
	return append(out, toCome...)
}

func (c meetingContext) vote(item meeting.ItemID, v meeting.Voting) *Vote {
	out := &Vote{
		ID:         v.ID,
		Question:   v.Plan.Question,
		State:      v.State,
		IsManual:   (v.Opened.IsZero() || v.Cause == meeting.ClosedByManualTally) && !v.State.IsVoid(),
		IsSecret:   v.Plan.Poll.Mode == poll.Secret,
		IsSending:  c.HasPendingVoteCommand(item, v.ID),
		VotedCount: c.Voted(item, v).Len(),
		VoterCount: v.Roll.CountVoters(),
	}
	if v.State == meeting.Announced && !out.IsSending {
		out.Verdict = v.Result.Verdict
		out.Headline = v.Result.VerdictHeadline(v.Plan.Poll)
		if v.Plan.Poll.Method == poll.Approve && v.Result.Base > 0 {
			out.Fraction = fmt.Sprintf("%d/%d", v.Result.For, v.Result.Base)
		}
	}

	return out
}

// turns returns the item's notes with the unsent texts, its new turns and its proposed speeches, by time.
func (c meetingContext) turns(item meeting.ItemID, unsent *unsentTexts) (out []Turn) {
	for _, n := range c.State.Secretariat[item].Notes {
		if !n.IsBlank() || unsent.find(item, n.ID) != nil {
			out = append(out, Turn{ID: n.ID, Placement: meeting.PlacementOf(n), Text: n.Text, HasConflict: n.HasConflict})
		}
	}
	for _, speech := range c.State.ProposedSpeeches(item) {
		p := meeting.Placement{Speaker: speech.Person, At: speech.From}
		out = append(out, Turn{ID: proposalID(speech), Placement: p, IsProposed: true})
	}

	for _, t := range unsent.Texts {
		if t.Item != item || t.Note == "" {
			continue
		}

		at := slices.IndexFunc(out, func(turn Turn) bool { return turn.ID == t.Note })
		if at < 0 {
			at = len(out)
			out = append(out, Turn{ID: t.Note, Placement: t.Placement})
		}
		out[at].Text = t.Text
		out[at].Err = t.err
		out[at].IsProposed = out[at].IsProposed && t.Text == ""
	}

	slices.SortStableFunc(out, func(a, b Turn) int { return a.At.Compare(b.At) })
	c.describeSpeakers(item, out)
	return out
}

// proposalID is the ID that the note of a speech gets, so that two secretaries who both begin it write into one note.
func proposalID(speech floor.PastSpeech) secretariat.NoteID {
	return secretariat.NoteID("floor-" + strconv.FormatInt(speech.From.UnixMilli(), 10))
}

func (c meetingContext) describeSpeakers(item meeting.ItemID, turns []Turn) {
	reporter := c.State.ItemDetails(item).Reporter
	attendedBySitting := map[int]map[meeting.PersonID]meeting.Attendance{}
	for i := range turns {
		t := &turns[i]
		t.SpeakerName = c.PersonName(t.Speaker)
		t.Sitting = c.State.SittingOfNote(item, t.At)
		if t.Speaker == "" {
			continue
		}

		t.IsReporter = t.Speaker == reporter
		if t.IsReporter {
			reporter = ""
		}

		if t.Sitting > 0 && attendedBySitting[t.Sitting] == nil {
			attendedBySitting[t.Sitting] = c.State.AttendanceAt(t.Sitting)
		}
		t.IsSpeakerAbsent = t.Sitting > 0 && !attendedBySitting[t.Sitting][t.Speaker].Attended
	}
}

func (c meetingContext) conclusion(item meeting.ItemID, unsent *unsentTexts) Conclusion {
	current, _ := c.State.Contents[item].Conclusion()
	out := Conclusion{Text: current.Text, IsApproved: !current.ApprovedAt.IsZero()}
	out.HasConflict = current.HasConflict && !out.IsApproved

	if all := c.State.Sittings; len(all) > 0 {
		takenAt := c.State.ItemTakenAt(item)
		x := all[c.State.SittingOfNote(item, cmp.Or(takenAt, c.Now))-1]
		if len(x.Presided) == 1 {
			out.ChairName = c.PersonName(x.Presided[0])
		}
	}

	if t := unsent.find(item, ""); t != nil {
		out.Text = t.Text
		out.Err = t.err
		out.IsApproved = out.IsApproved && t.Reason == ""
	}

	return out
}

// entered returns what a command states about its evidence if the user is not asked: after a sitting, that of the sitting's own entry.
func (c meetingContext) entered() meeting.Entered {
	if isLive(c.State.Phase) {
		return meeting.Entered{}
	}

	key := secretariat.Key{Fact: secretariat.FactSitting, Subject: strconv.Itoa(len(c.State.Sittings)), Person: c.State.Presiding}
	return meeting.Entered{Entry: entry.Source{Evidence: c.State.Secretariat[""].Entry(key).Evidence}}
}

// Entered returns the evidence for a command about which the user is not asked. After a sitting, it is that of the sitting's own entry.
func (svc *Service) Entered(meetingID string) meeting.Entered {
	return svc.currentContext(meetingID).entered()
}

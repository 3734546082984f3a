package meeting

import (
	"maps"
	"slices"
	"strconv"
	"time"

	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/secretariat"
	"phonghop/shared/domain/secretariat/entry"
)

// ProblemKind is a way in which the record of a meeting is incomplete or contradicts itself (SPEC [C56]).
type ProblemKind string

// The problems that must be resolved before the minutes are submitted.
const (
	OpenObjection ProblemKind = "open_objection"  // Subject is its ID
	AbsentSpeaker ProblemKind = "absent_speaker"  // Person spoke in Sitting at a time when they are not recorded as attending
	NoAmendedText ProblemKind = "no_amended_text" // no chair has confirmed the text of the draft with the ID in Subject
	NotMember     ProblemKind = "not_member"      // Person counts as a member, but was none on the day of Sitting; see ApplyTerms
	TextConflict  ProblemKind = "text_conflict"   // in the note with the ID in Subject, or else in the conclusion
)

// The problems that may be true as they stand.
const (
	NoTimes            ProblemKind = "no_times"            // only the day of Sitting is recorded
	LongSitting        ProblemKind = "long_sitting"        // it lasted longer than MaxUsualSitting
	NoAttendance       ProblemKind = "no_attendance"       // nothing is recorded about a member
	LateByTap          ProblemKind = "late_by_tap"         // only the time of a tap says that a person missed the opening
	FormerChair        ProblemKind = "former_chair"        // Person is present only because they were recorded as presiding
	ItemNotConsidered  ProblemKind = "item_not_considered" // and was neither postponed nor withdrawn
	ItemUnfinished     ProblemKind = "item_unfinished"
	AdoptedButDropped  ProblemKind = "adopted_but_dropped"  // the item was postponed or withdrawn, although a vote on it has passed
	NoConclusion       ProblemKind = "no_conclusion"        // on an item that was considered, and has no result of a vote either
	OnlyConclusion     ProblemKind = "only_conclusion"      // nothing else shows that the item was taken, so it may be a draft
	NoSpeaker          ProblemKind = "no_speaker"           // of the note with the ID in Subject
	TurnAfterSitting   ProblemKind = "turn_after_sitting"   // a turn without a time was written after Sitting, and may belong to the next
	SpeechWithoutWords ProblemKind = "speech_without_words" // the minutes would say only that Person spoke
	VoteNotCounted     ProblemKind = "vote_not_counted"     // the vote with the ID in Subject is prepared, and has no result
	NoDissenters       ProblemKind = "no_dissenters"        // nobody has named who voted against in that show of hands
	RollDiffers        ProblemKind = "roll_differs"         // that vote was counted with other people present than are recorded
	NotMemberInVote    ProblemKind = "not_member_in_vote"   // like NotMember, and an announced vote has counted Person
	MemberNotListed    ProblemKind = "member_not_listed"    // Person was a member on the day of Sitting; see ApplyTerms
	MemberNotInVote    ProblemKind = "member_not_in_vote"   // like MemberNotListed, and a vote was announced without Person
	NotIssued          ProblemKind = "not_issued"           // Document is one of UnissuedDocuments
)

// MaxUsualSitting is the length above which the end of a sitting was probably tapped too late.
const MaxUsualSitting = 6 * time.Hour

// BlocksSubmission reports whether SubmitOfficial refuses a document with such a problem.
func (k ProblemKind) BlocksSubmission() bool {
	return k == OpenObjection || k == AbsentSpeaker || k == TextConflict || k == NoAmendedText || k == NotMember
}

// Problem is one line of State.Review. The fields that do not apply to its kind are empty.
type Problem struct {
	Kind     ProblemKind
	Item     ItemID
	Sitting  int // 1-based
	Person   PersonID
	Subject  string
	Document OfficialRef
}

// Review lists what is missing or contradictory in the facts that the minutes, the notice or the summary of a poll would state,
// with the problems that block the submission first. A notice has only those of its items' conclusions, results and outcomes.
// A resolution has those of its amended text. Review is empty for other documents, and for a state without the secretaries' streams.
func (s State) Review(ref OfficialRef, room roster.State) (out []Problem) {
	items := s.ItemsConcludedIn(ref)
	switch {
	case ref.Type == official.OpinionSummary:
		return slices.Concat(s.reviewObjections(""), s.reviewObjections(ConsultationItem))
	case ref.Type == official.Resolution:
		return s.reviewResolution(ref)
	case len(s.Sittings) == 0, ref.Key != "", ref.Type != official.Minutes && ref.Type != official.Notice:
		return nil
	case ref.Type == official.Minutes:
		out = slices.Concat(s.reviewObjections(""), s.reviewSittings(ref.Item))
		if ref.Item == "" {
			out = append(out, s.reviewTurns("")...)
		}
	}

	out = append(out, s.reviewTerms(room)...)
	for _, id := range items {
		out = append(out, s.reviewItem(id)...)
		if ref.Type == official.Minutes {
			out = slices.Concat(out, s.reviewObjections(id), s.reviewTurns(id), s.reviewDissenters(id))
		}
	}

	if ref.Type == official.Minutes {
		out = append(out, s.reviewUnissued(ref)...)
	}

	rank := func(p Problem) int { return slices.Index([]bool{true, false}, p.Kind.BlocksSubmission()) }
	slices.SortStableFunc(out, func(a, b Problem) int { return rank(a) - rank(b) })
	return out
}

// UnissuedDocuments lists the documents that a closed meeting needs or has submitted, and whose newest version is not issued or has
// lost its scan. An invitation that was not issued in time is not among them.
func (s State) UnissuedDocuments() (out []OfficialRef) {
	for _, ref := range s.OfficialRefs() {
		v := s.OfficialDocument(ref).Latest()
		isWanted := s.AcceptsOfficialSubmission(ref) && (v.State != "" || s.NeedsOfficial(ref))
		if (isWanted && v.State != official.Issued) || v.IsScanWithdrawn() {
			out = append(out, ref)
		}
	}
	return out
}

// reviewUnissued lists the unissued documents that minutes may cite. Notices are written from the same record, and come afterwards.
func (s State) reviewUnissued(minutes OfficialRef) (out []Problem) {
	for _, ref := range s.UnissuedDocuments() {
		if item, _, _ := ref.Vote(); ref.Item == minutes.Item && (ref.Type == official.Resolution || ref.IsAdded()) {
			out = append(out, Problem{Kind: NotIssued, Item: item, Document: ref})
		}
	}
	return out
}

func (s State) reviewResolution(ref OfficialRef) (out []Problem) {
	m, item := s.MatterOfResolution(ref)
	if m.AwaitsAmendedText {
		out = append(out, Problem{Kind: NoAmendedText, Item: item, Subject: string(m.Text.Document)})
	}

	for _, p := range s.reviewObjections(item) {
		if o, _ := s.Secretariat[item].Objection(p.Subject); o.Fact == secretariat.FactAmendedText {
			out = append(out, p)
		}
	}

	return out
}

func (s State) reviewObjections(item ItemID) (out []Problem) {
	for _, o := range s.Secretariat[item].Objections {
		if o.Answer == "" {
			out = append(out, Problem{Kind: OpenObjection, Item: item, Person: o.Person, Subject: o.ID})
		}
	}
	return out
}

// reviewSittings checks the times and the attendance, for the minutes of a restricted item or, if that is "", of the meeting.
func (s State) reviewSittings(restricted ItemID) (out []Problem) {
	for i, x := range s.Sittings {
		number := i + 1
		if x.IsTimeUnknown {
			out = append(out, Problem{Kind: NoTimes, Sitting: number})
		} else if x.Ended.Sub(x.Started) > MaxUsualSitting {
			out = append(out, Problem{Kind: LongSitting, Sitting: number})
		}

		attended := s.AttendanceAt(number)
		for _, who := range slices.Sorted(maps.Keys(s.People)) {
			p := s.People[who]
			a := attended[who]
			hasDeclined := s.RSVPs[who].Declines()
			isStated := slices.ContainsFunc(s.RollCall(number)[who], func(e attendance.PresenceChange) bool { return e.Corrected })
			switch {
			case restricted != "" && !slices.Contains(s.Items[restricted].Audience, who):
			case p.Member && !a.Attended && !a.MarkedAbsent && !hasDeclined:
				out = append(out, Problem{Kind: NoAttendance, Sitting: number, Person: who})
			case a.Attended && s.isPresentAsFormerChair(who, number):
				out = append(out, Problem{Kind: FormerChair, Sitting: number, Person: who})
			case isStated || p.IsGuest():
			case attendance.IsLate(a.Arrived, x.Started), p.Member && a.InRoom && !a.AtOpening:
				out = append(out, Problem{Kind: LateByTap, Sitting: number, Person: who})
			}
		}
	}

	return out
}

// isPresentAsFormerChair reports whether a secretary has recorded a person as presiding over a sitting, has taken that back, and has not
// stated the person's attendance since.
func (s State) isPresentAsFormerChair(who PersonID, sitting int) bool {
	entryOf := func(fact secretariat.Fact) entry.Entry {
		return s.Secretariat[""].Entry(secretariat.Key{Fact: fact, Subject: strconv.Itoa(sitting), Person: who})
	}

	presided := entryOf(secretariat.FactSitting)
	return !presided.IsZero() &&
		!slices.Contains(s.Sittings[sitting-1].Presided, who) &&
		s.RollCall(sitting).HasEntryByOther(who) &&
		!entryOf(secretariat.FactAttendance).EnteredAt.After(presided.EnteredAt)
}

func (s State) reviewItem(id ItemID) (out []Problem) {
	add := func(kind ProblemKind) {
		out = append(out, Problem{Kind: kind, Item: id})
	}
	item := s.Items[id]
	content := s.Contents[id]
	conclusion, _ := content.Conclusion()
	isDraft := conclusion.Text != "" && conclusion.ApprovedAt.IsZero()
	if isDraft && conclusion.HasConflict {
		add(TextConflict)
	}

	hasResult := slices.ContainsFunc(content.Votes, Voting.WasAnnounced) || s.Contents[item.Parent].HasConclusion()
	wasAddedAfterwards := item.AddedAt.After(s.Sittings[len(s.Sittings)-1].endOr(item.AddedAt))
	isAdopted := func(m Matter) bool { return m.Kind != Procedural && m.IsSettled() }
	switch outcome := s.ItemOutcome(id); {
	case (outcome == WasPostponed || outcome == WasWithdrawn) && slices.ContainsFunc(content.Matters(), isAdopted):
		add(AdoptedButDropped)
	case len(s.SubItems(id)) > 0:
	case outcome == NotOpened:
		add(ItemNotConsidered)
	case outcome == Unfinished:
		add(ItemUnfinished)
	case outcome == Finished && conclusion.Text == "" && !hasResult && item.Kind.NeedsPreparation():
		add(NoConclusion)
	case isDraft && item.State == Waiting && !s.wasTreated(id) && !wasAddedAfterwards:
		add(OnlyConclusion)
	}

	return append(out, s.reviewVotes(id)...)
}

func (s State) reviewVotes(id ItemID) (out []Problem) {
	content := s.Contents[id]
	for _, v := range content.Votes {
		switch {
		case v.Plan.InAdvance:
		case v.isUnopened() && s.WasConsidered(id) && !content.MatterOf(v).IsSettled():
			out = append(out, Problem{Kind: VoteNotCounted, Item: id, Subject: string(v.ID)})
		case v.State == Announced && s.differsFromAttendance(id, v):
			out = append(out, Problem{Kind: RollDiffers, Item: id, Subject: string(v.ID)})
		}
	}

	return out
}

// differsFromAttendance reports whether a vote was counted with other voters present than are recorded for its time. Somebody who came or
// left while devices were voting may be counted either way.
func (s State) differsFromAttendance(item ItemID, v Voting) bool {
	if v.Roll.Unnamed > s.Sittings[s.SittingOfVote(v)-1].Unnamed+s.countNamedSince(v) {
		return true
	}

	counted := v.Roll.Present()
	recorded := s.atTimeOf(v).withCurrentHolders(item, Voting{Plan: v.Plan, Roll: v.Roll}).Present()
	if v.Cause == ClosedByManualTally {
		return !slices.Equal(recorded, counted)
	}

	attended := s.AttendanceAt(s.SittingOfVote(v))
	wasLeftOut := func(who PersonID) bool {
		return !slices.Contains(counted, who) && attended[who].Stay().Covers(v.Opened, v.Closed)
	}
	wasAway := func(who PersonID) bool { return !slices.Contains(recorded, who) }
	return slices.ContainsFunc(recorded, wasLeftOut) || slices.ContainsFunc(counted, wasAway)
}

func (s State) reviewTurns(item ItemID) (out []Problem) {
	add := func(p Problem) {
		if !slices.Contains(out, p) {
			out = append(out, p)
		}
	}

	turns := slices.Clone(s.Secretariat[item].Notes)
	for _, speech := range s.ProposedSpeeches(item) {
		turns = append(turns, secretariat.Note{At: speech.From, Speaker: speech.Person})
	}

	attendedBySitting := map[int]map[PersonID]Attendance{}
	for _, n := range turns {
		if n.HasConflict {
			add(Problem{Kind: TextConflict, Item: item, Person: n.Speaker, Subject: string(n.ID)})
		}
		if number := s.SittingOfNote(item, n.At); s.wasWrittenBeforeNextSittingEnded(item, n, number) {
			add(Problem{Kind: TurnAfterSitting, Item: item, Sitting: number})
		}
		if n.Speaker == "" {
			if n.Text != "" && item != "" {
				add(Problem{Kind: NoSpeaker, Item: item, Subject: string(n.ID)})
			}
			continue
		}

		number := s.SittingOfNote(item, n.At)
		if attendedBySitting[number] == nil {
			attendedBySitting[number] = s.AttendanceAt(number)
		}
		if !speechOfNote(s.Sittings[number-1], n).isPossibleDuring(attendedBySitting[number][n.Speaker].Stay()) {
			add(Problem{Kind: AbsentSpeaker, Item: item, Sitting: number, Person: n.Speaker})
		}
		if n.Text == "" {
			add(Problem{Kind: SpeechWithoutWords, Item: item, Person: n.Speaker})
		}
	}

	return out
}

// wasWrittenBeforeNextSittingEnded reports whether a note without a time, about the sitting with a 1-based number, was entered between
// the end of that sitting and the end of the next.
func (s State) wasWrittenBeforeNextSittingEnded(item ItemID, n secretariat.Note, sitting int) bool {
	if !n.IsTimeUnknown || n.Text == "" || sitting < 1 || sitting >= len(s.Sittings) {
		return false
	}

	between := Sitting{Started: s.Sittings[sitting-1].Ended, Ended: s.Sittings[sitting].Ended}
	key := secretariat.Key{Fact: secretariat.FactTurn, Subject: string(n.ID), Person: n.Speaker}
	return between.includes(s.Secretariat[item].Entry(key).EnteredAt)
}

package meeting

import (
	"cmp"
	"slices"
	"strconv"
	"time"

	"phonghop/shared/domain/official"
	"phonghop/shared/domain/poll"
	"phonghop/shared/domain/secretariat"
	"phonghop/shared/domain/secretariat/entry"
	"phonghop/shared/text"
)

// This file implements rules [C50] and [C51] of the specification. Whichever command a secretary sends, Decide notes each fact
// that she has thereby entered for somebody else. That person can read these entries, and object.

// Entered is part of each command with which a secretary can state when a fact happened, and on what evidence. Without it, she
// has seen the fact just now.
type Entered struct {
	Entry entry.Source `json:"entry,omitzero"`
}

func (e Entered) source() entry.Source { return e.Entry }

func sourceOf(c Command) entry.Source {
	if c, ok := c.(interface{ source() entry.Source }); ok {
		return c.source()
	}
	return entry.Source{}
}

// AddedFile returns the hash of the file that a client's command adds to a meeting: that of a FileCommand, or the scan of an entry.
func AddedFile(c Command) (hash string, ok bool) {
	if c, isFileCommand := c.(FileCommand); isFileCommand {
		if hash, ok := c.AddedFile(); ok {
			return hash, true
		}
	}

	hash = sourceOf(c).Scan.Hash
	return hash, hash != ""
}

// Commands on entries. They are accepted even after the meeting is closed.
type (
	// ObjectToEntry says that a fact which was entered for the sender is wrong. The client chooses the ID.
	ObjectToEntry struct {
		ID      string           `json:"id"`
		Item    ItemID           `json:"item,omitempty"`
		Fact    secretariat.Fact `json:"fact"`
		Subject string           `json:"subject,omitempty"`
		Text    string           `json:"text"`
	}
	// AnswerObjection is a secretary's answer, which the objector reads. It does not change the fact, and cannot be changed.
	AnswerObjection struct {
		ID   string `json:"id"`
		Item ItemID `json:"item,omitempty"`
		Text string `json:"text"`
	}
	// ReadEntries records that the sender has read what was entered for them. Until is the latest EnteredFact.ChangedAt that they
	// saw. If something has changed since, the command does nothing.
	ReadEntries struct {
		Until time.Time `json:"until"`
	}
)

// Events of the secretaries' streams.
type (
	// EntryMade follows the events of a fact that a secretary has entered for the people, who are sorted. A zero Source.At stands
	// for the time of the event.
	EntryMade struct {
		Fact    secretariat.Fact `json:"fact"`
		Subject string           `json:"subject,omitempty"`
		People  []PersonID       `json:"people"`
		Source  entry.Source     `json:"source"`
	}
	// EntryObjected is the objection of the event's author.
	EntryObjected struct {
		ID      string           `json:"id"`
		Fact    secretariat.Fact `json:"fact"`
		Subject string           `json:"subject,omitempty"`
		Text    string           `json:"text"`
	}
	// ObjectionAnswered answers an objection.
	ObjectionAnswered struct {
		ID   string `json:"id"`
		Text string `json:"text"`
	}
	// EntriesRead records that the event's author has read what was entered for them.
	EntriesRead struct{}
)

// Kind implements Command or Body.
func (ObjectToEntry) Kind() string     { return "entry.object_to" }
func (AnswerObjection) Kind() string   { return "objection.answer" }
func (ReadEntries) Kind() string       { return "entries.read" }
func (EntryMade) Kind() string         { return "entry.made" }
func (EntryObjected) Kind() string     { return "entry.objected" }
func (ObjectionAnswered) Kind() string { return "objection.answered" }
func (EntriesRead) Kind() string       { return "entries.read" }

var (
	_ = declare(command[ObjectToEntry]{
		decide:            (*decision).objectToEntry,
		purposes:          meetingsAndPolls,
		evenIf:            closed,
		admitsFormerStaff: true,
	})
	_ = declare(command[AnswerObjection]{decide: (*decision).answerObjection, purposes: meetingsAndPolls, evenIf: closed})
	_ = declare(command[ReadEntries]{
		decide:            (*decision).readEntries,
		purposes:          meetingsAndPolls,
		evenIf:            closed,
		admitsFormerStaff: true,
	})

	_ = declareEvents(StreamSecretariat, State.applyEntryEvent, EntryMade{}, EntryObjected{}, ObjectionAnswered{}, EntriesRead{})
)

func (s State) applyEntryEvent(e Event) State {
	data := s.Secretariat[e.Item]
	switch b := e.Body.(type) {
	case EntryMade:
		b.Source.At = cmp.Or(b.Source.At, e.At)
		data = data.WithEntries(b.Fact, b.Subject, b.People, entry.Entry{Source: b.Source, By: e.By, EnteredAt: e.At})
	case EntryObjected:
		key := secretariat.Key{Fact: b.Fact, Subject: b.Subject, Person: e.By}
		data = data.WithObjection(secretariat.Objection{ID: b.ID, Key: key, Text: b.Text, At: e.At})
	case ObjectionAnswered:
		o, ok := data.Objection(b.ID)
		if !ok {
			return s
		}
		o.Answer = b.Text
		o.AnsweredBy = e.By
		o.AnsweredAt = e.At
		data = data.WithObjection(o)
	case EntriesRead:
		data.EntriesReadAt = withEntry(data.EntriesReadAt, e.By, e.At)
	}

	s.Secretariat = withEntry(s.Secretariat, e.Item, data)
	return s
}

// checkSource validates what a command states about its entry, and keeps it in d.source.
func (d *decision) checkSource(c Command) error {
	stated := sourceOf(c)
	source, invalidField := stated.Normalize(d.now)
	hash, _ := AddedFile(c)
	switch {
	case invalidField != "":
		return newRefusal(Invalid, "entry."+invalidField)
	case source.Scan.Hash != "" && source.Scan.Hash != hash: // the server checks only one file of a command
		return newRefusal(Invalid, "entry.scan")
	case d.actor.Roster.ErasedFiles[source.Scan.Hash]:
		return newRefusal(NotFound, "hash")
	case stated.At.IsZero():
		source.At = time.Time{} // so that a correction of the clock applies to it
	}

	d.source = source
	return nil
}

// enteredFact is a fact that a command may have entered for others.
type enteredFact struct {
	item    ItemID
	fact    secretariat.Fact
	subject string
	people  []PersonID
}

// factOf returns the fact that an event states about people. It has no people if the event states none.
func (d *decision) factOf(e Event) enteredFact {
	about := func(fact secretariat.Fact, subject string, people ...PersonID) enteredFact {
		return enteredFact{item: e.Item, fact: fact, subject: subject, people: people}
	}

	s := d.state
	switch b := e.Body.(type) {
	case PresenceRecorded:
		return about(secretariat.FactAttendance, strconv.Itoa(cmp.Or(b.Sitting, s.currentOrNextSitting())), b.People...)
	case AttendanceCorrected:
		return about(secretariat.FactAttendance, strconv.Itoa(b.Sitting), b.Person)
	case RSVPGiven:
		if b.Reply != "" {
			return about(secretariat.FactReply, "", b.Person)
		}
	case NoteTaken:
		return about(secretariat.FactTurn, string(b.Note), b.Speaker)
	case NotePlaced:
		return about(secretariat.FactTurn, string(b.Note), b.Speaker)
	case QuestionAsked:
		if !b.AskedEarlier && e.For == b.Asker {
			return about(secretariat.FactQuestion, string(b.Question), b.Asker)
		}
	case VoteCast:
		return about(secretariat.FactBallot, string(b.Vote), b.Person)
	case DissentersNamed:
		return about(secretariat.FactBallot, string(b.Vote), b.People...)
	case BallotSealed:
		if s.Purpose == ForMeeting {
			return about(secretariat.FactBallot, string(b.Vote), b.Person)
		}
	case AnswerRecorded:
		if e.Stream.Kind == StreamSecretariat {
			return about(secretariat.FactAnswer, answerSubject(b.Answer), b.Answer.Person)
		}
	default:
		return d.factForChair(e)
	}

	return enteredFact{}
}

// factForChair is factOf for the events that state an act of a chair.
func (d *decision) factForChair(e Event) enteredFact {
	about := func(fact secretariat.Fact, subject string, people ...PersonID) enteredFact {
		return enteredFact{item: e.Item, fact: fact, subject: subject, people: people}
	}

	s := d.state
	switch b := e.Body.(type) {
	case SittingStarted:
		return about(secretariat.FactSitting, strconv.Itoa(len(s.Sittings)+1), b.Presiding)
	case SittingRecorded:
		return about(secretariat.FactSitting, strconv.Itoa(b.Sitting), b.Chairs...)
	case SittingEnded, MeetingClosed:
		return about(secretariat.FactSitting, strconv.Itoa(len(s.Sittings)), s.Presiding)
	case ItemStateSet:
		return enteredFact{item: b.ID, fact: secretariat.FactItem, people: []PersonID{s.Presiding}}
	case ItemsOrdered:
		return about(secretariat.FactItem, "", s.Presiding)
	case VoteAnnounced:
		return about(secretariat.FactCount, string(b.Vote), d.chairOfVote(e.Item, b.Vote))
	case VoteCorrected:
		return about(secretariat.FactCount, string(b.Vote), d.andOtherChairs(d.chairOfVote(e.Item, b.Vote))...)
	case VoteAnnulled:
		return about(secretariat.FactCount, string(b.Vote), d.andOtherChairs(d.chairOfVote(e.Item, b.Vote))...)
	case official.VersionApproved:
		return about(secretariat.FactApproval, ApprovalSubject(b.Target), b.OnPaper.Approver)
	case AmendedTextConfirmed:
		return about(secretariat.FactAmendedText, string(b.Document), e.For)
	case ConsultationSent:
		return about(secretariat.FactApproval, pollApprovalSubject, b.OnPaper.Approver)
	case ConclusionRecorded:
		key := secretariat.Key{Fact: secretariat.FactConclusion, Person: s.Presiding}
		if replaced, _ := s.Contents[e.Item].Conclusion(); !replaced.ApprovedAt.IsZero() {
			return about(key.Fact, "", d.andOtherChairs(key.Person)...)
		}
		if !b.Autosaved || s.Secretariat[e.Item].Entry(key).By != e.By {
			return about(key.Fact, "", key.Person)
		}
	}

	return enteredFact{}
}

// andOtherChairs adds the other chairs to the one who presided. All of them see a correction, because the secretary records who presided.
func (d *decision) andOtherChairs(presiding PersonID) []PersonID {
	return append(d.state.chairsWithOwnAccount(), presiding)
}

// chairOfVote returns who presided over a vote at the time that it has after the command. For a vote in writing, that is the last chair.
func (d *decision) chairOfVote(item ItemID, id VoteID) PersonID {
	s := d.stateAfterEvents()
	v, _ := s.Contents[item].FindVote(id)
	if number := s.SittingOfVote(v); number > 0 {
		return s.Sittings[number-1].ChairAt(v.Opened)
	}
	return s.Presiding
}

// currentOrNextSitting returns the number of the sitting in progress, or else of the next one.
func (s State) currentOrNextSitting() int {
	if s.isSittingInProgress() {
		return len(s.Sittings)
	}
	return len(s.Sittings) + 1
}

// recordEntries adds an EntryMade for each fact that a secretary's command has stated about other people.
func (d *decision) recordEntries() {
	if !d.state.People[d.actor.Person].HasRole(Secretary) {
		return
	}

	facts := d.consents
	for _, e := range d.events {
		if e.By != d.actor.Person {
			continue // an automatic effect
		}

		f := d.factOf(e)
		isSameFact := func(other enteredFact) bool {
			return other.item == f.item && other.fact == f.fact && other.subject == f.subject
		}
		if at := slices.IndexFunc(facts, isSameFact); at >= 0 {
			facts[at].people = slices.Concat(facts[at].people, f.people)
		} else {
			facts = append(facts, f)
		}
	}

	d.onBehalfOf = ""
	for _, f := range facts {
		if people := sortedPeople(without(without(f.people, ""), d.actor.Person)); len(people) > 0 {
			d.emitTo(SecretariatStream(f.item), EntryMade{Fact: f.fact, Subject: f.subject, People: people, Source: d.source})
		}
	}
}

// requireConsent checks that a secretary names the chair who has agreed to a correction, and enters that consent for the chair.
// That chair must have the power to approve. A sender who has it needs nobody's consent.
func (d *decision) requireConsent(chair PersonID, item ItemID, subject string) error {
	switch {
	case d.state.MayApprove(d.actor.Person, item):
		return nil
	case !d.state.MayApprove(chair, item):
		return newRefusal(NeedsConsent, "consent_of")
	}

	d.consents = append(d.consents, enteredFact{item: item, fact: secretariat.FactConsent, subject: subject, people: []PersonID{chair}})
	return nil
}

// EnteredFact is a fact that a secretary has entered for a person, as that person reads it. It has the fact itself only where the
// person's own streams lack it.
type EnteredFact struct {
	Item ItemID `json:"item,omitempty"`
	secretariat.Entry
	// ChangedAt is the time of the latest entry, edit or answer.
	ChangedAt time.Time `json:"changed_at"`
	// Text is the words of a turn, the reason for an absence, or the reason for a correction.
	Text       string                  `json:"text,omitempty"`
	Ballot     poll.Ballot             `json:"ballot,omitzero"`
	Objections []secretariat.Objection `json:"objections,omitempty"`
}

// EntriesFor returns what is entered for a person now, in agenda order. A fact that was removed, or that the person has since stated
// themselves, is listed only if they had objected to it. It needs the secretaries' streams, so devices ask the server.
func (s State) EntriesFor(who PersonID) (out []EnteredFact) {
	s.visitEntries(func(p PersonID) bool { return p == who }, func(f EnteredFact) { out = append(out, f) })
	return out
}

// PeopleWithUnreadEntries returns, sorted, the people for whom something was entered or answered since they last read their
// entries. It is empty during a sitting, when nobody should be disturbed. Once the minutes are approved, only approvals count.
func (s State) PeopleWithUnreadEntries() (out []PersonID) {
	if s.isSittingInProgress() || s.IsCancelled() {
		return nil
	}

	readAt := s.Secretariat[""].EntriesReadAt
	isFinal := s.areMinutesApproved("")
	s.visitEntries(func(PersonID) bool { return true }, func(f EnteredFact) {
		isApproval := f.Fact == secretariat.FactApproval || f.Fact == secretariat.FactAmendedText
		if f.ChangedAt.After(readAt[f.Person]) && (!isFinal || isApproval) {
			out = append(out, f.Person)
		}
	})
	return sortedPeople(out)
}

// SecretariesWithOpenObjections returns, sorted, the secretaries who may read an objection that has no answer.
func (s State) SecretariesWithOpenObjections() (out []PersonID) {
	if s.IsCancelled() {
		return nil
	}

	isOpen := func(o secretariat.Objection) bool { return o.Answer == "" }
	for _, item := range append([]ItemID{""}, s.Agenda...) {
		if !slices.ContainsFunc(s.Secretariat[item].Objections, isOpen) {
			continue
		}

		for who, p := range s.People {
			if p.HasRole(Secretary) && s.MayRead(who, SecretariatStream(item)) {
				out = append(out, who)
			}
		}
	}

	return sortedPeople(out)
}

func (s State) visitEntries(include func(PersonID) bool, visit func(EnteredFact)) {
	for _, item := range append([]ItemID{""}, s.Agenda...) {
		data := s.Secretariat[item]
		for _, e := range data.Entries {
			if !include(e.Person) || !s.mayReadEntry(item, e.Key) {
				continue
			}

			f, stands := s.withFact(EnteredFact{Item: item, Entry: e, ChangedAt: e.EnteredAt})
			for _, o := range data.Objections {
				if o.Key == e.Key {
					f.Objections = append(f.Objections, o)
					f.ChangedAt = laterOf(f.ChangedAt, o.AnsweredAt)
				}
			}

			if stands || len(f.Objections) > 0 {
				visit(f)
			}
		}
	}
}

func laterOf(a, b time.Time) time.Time {
	if b.After(a) {
		return b
	}
	return a
}

// mayReadEntry reports whether a person may read an entry that was made for them. A guest whose access has ended still reads their
// own words.
func (s State) mayReadEntry(item ItemID, key secretariat.Key) bool {
	isOwnTurn := key.Fact == secretariat.FactTurn && s.MayBeNamedAsSpeaker(key.Person, item)
	return s.MaySeeMeeting(key.Person) && (item == "" || isOwnTurn || s.MaySeeItem(key.Person, item))
}

// withFact fills in the fact of an entry, and reports whether the entry still stands.
func (s State) withFact(f EnteredFact) (_ EnteredFact, stands bool) {
	sitting, _ := strconv.Atoi(f.Subject)
	switch f.Fact {
	case secretariat.FactTurn:
		note, _ := s.Secretariat[f.Item].Note(secretariat.NoteID(f.Subject))
		if note.Speaker != f.Person {
			return f, false
		}
		f.Text = note.Text
		f.ChangedAt = laterOf(f.ChangedAt, note.EditedAt)
	case secretariat.FactAttendance:
		correction, _ := s.Secretariat[""].AttendanceCorrection(sitting, f.Person)
		f.Text = correction.Excuse
		return f, s.RollCall(sitting).HasEntryByOther(f.Person)
	case secretariat.FactReply:
		reply := s.InvitationAnswerOf(f.Person)
		f.Text = reply.Reason
		return f, reply.Reply != "" && reply.By != f.Person
	case secretariat.FactBallot:
		v, _ := s.Contents[f.Item].FindVote(VoteID(f.Subject))
		if slices.Contains(v.NamedDissenters(), f.Person) {
			f.Ballot = poll.Ballot{Marks: []int{v.OptionAgainst()}}
			return f, true
		}
		f.Ballot, _ = s.BallotOf(f.Item, v.ID, f.Person)
		return f, v.Entered.Has(f.Person)
	case secretariat.FactAnswer:
		answer, _ := s.Secretariat[f.Item].Answers.Find(f.Person, f.Subject == secretariat.LateAnswer)
		return f, answer.EnteredBy != ""
	case secretariat.FactConclusion:
		c := s.Contents[f.Item].lastRevision()
		f.Text = c.Reason // the removal of an approved text has nothing else
		f.ChangedAt = laterOf(f.ChangedAt, c.At)
		return f, (c.Text != "" || c.Reason != "") && c.By != f.Person && c.ApprovedAt.IsZero()
	case secretariat.FactConsent:
		f.Text = s.reasonOfCorrection(f.Item, f.Subject)
	case secretariat.FactSitting:
		return f, sitting >= 1 && sitting <= len(s.Sittings) && slices.Contains(s.Sittings[sitting-1].Presided, f.Person)
	}

	return f, true
}

// EntryScanName returns the file name of a scan that the person may read as a secretary, or because it was entered for them.
func (s State) EntryScanName(who PersonID, hash string) (name string, ok bool) {
	if hash == "" {
		return "", false
	}

	for item, data := range s.Secretariat {
		for _, e := range data.Entries {
			isOwn := e.Person == who && s.mayReadEntry(item, e.Key)
			if e.Scan.Hash == hash && (isOwn || s.MayRead(who, SecretariatStream(item))) {
				return e.Scan.Name, true
			}
		}
	}

	return "", false
}

// AcceptsObjections reports whether people may still object to a fact of an item, or of the meeting if item is "".
func (s State) AcceptsObjections(item ItemID, fact secretariat.Fact) bool {
	isAboutOtherDocument := fact == secretariat.FactApproval || fact == secretariat.FactAmendedText
	return (isAboutOtherDocument || !s.areMinutesApproved(item)) && !s.IsCancelled()
}

func (d *decision) objectToEntry(c ObjectToEntry) error {
	data := d.state.Secretariat[c.Item]
	key := secretariat.Key{Fact: c.Fact, Subject: c.Subject, Person: d.actor.Person}
	words, isTextValid := text.CleanParagraphs(c.Text, 1, secretariat.MaxObjectionText)
	old, exists := data.Objection(c.ID)
	own := slices.DeleteFunc(slices.Clone(data.Objections), func(o secretariat.Objection) bool { return o.Person != key.Person })
	switch {
	case data.Entry(key).IsZero() || !d.state.mayReadEntry(c.Item, key):
		return newRefusal(NotFound, "entry")
	case !text.ValidID(c.ID):
		return newRefusal(Invalid, "id")
	case !isTextValid:
		return newRefusal(Invalid, "text")
	case exists && old.Key == key && old.Text == words:
		return nil
	case exists:
		return newRefusal(IDAlreadyUsed, "id")
	case !d.state.AcceptsObjections(c.Item, c.Fact):
		return newRefusal(MinutesApproved, "minutes")
	case len(own) >= secretariat.MaxObjectionsPerPerson || len(data.Objections) >= secretariat.MaxObjections:
		return newRefusal(TooMany, "objections")
	}

	d.emitTo(SecretariatStream(c.Item), EntryObjected{ID: c.ID, Fact: c.Fact, Subject: c.Subject, Text: words})
	if c.Fact == secretariat.FactApproval {
		d.denyConclusions(c.Item, c.Subject)
	}
	return nil
}

func (d *decision) answerObjection(c AnswerObjection) error {
	if err := d.requireMayTakeNotes(c, c.Item); err != nil {
		return err
	}

	words, isTextValid := text.CleanParagraphs(c.Text, 1, secretariat.MaxObjectionText)
	o, exists := d.state.Secretariat[c.Item].Objection(c.ID)
	switch {
	case !exists:
		return newRefusal(NotFound, "objection")
	case !isTextValid:
		return newRefusal(Invalid, "text")
	case o.Answer == words:
		return nil
	case o.Answer != "":
		return newRefusal(ChangedSinceRead, "answer")
	}

	d.emitTo(SecretariatStream(c.Item), ObjectionAnswered{ID: c.ID, Text: words})
	return nil
}

func (d *decision) readEntries(c ReadEntries) error {
	var latest time.Time
	for _, f := range d.state.EntriesFor(d.actor.Person) {
		latest = laterOf(latest, f.ChangedAt)
	}

	if latest.After(d.state.Secretariat[""].EntriesReadAt[d.actor.Person]) && !latest.After(c.Until) {
		d.emitTo(SecretariatStream(""), EntriesRead{})
	}
	return nil
}

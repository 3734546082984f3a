package meeting

import (
	"cmp"
	"slices"
	"strconv"
	"time"
	"unicode/utf8"

	"phonghop/shared/domain/official"
	"phonghop/shared/domain/poll"
	"phonghop/shared/domain/secretariat"
	"phonghop/shared/domain/secretariat/entry"
)

// Commands that answer a consultation.
type (
	// AnswerConsultation gives or replaces the sender's answer to all questions. With Late, an answer that can no
	// longer be counted is passed to the secretaries instead of being refused.
	//
	// A secretary sets Person to enter a member's paper, with its scan in place of File. She may correct that entry. The member's own
	// answer replaces it, and never the reverse. Whether it is late depends on the time of the entry, not on the date of the paper.
	AnswerConsultation struct {
		Entered
		Person  PersonID               `json:"person,omitempty"`
		Ballots []poll.Ballot          `json:"ballots"`
		File    secretariat.AnswerFile `json:"file,omitzero"`
		Late    bool                   `json:"late,omitempty"`
	}
	// AttachAnswerForm stores the PDF that the server generated from the actor's answer of the given time. Only the
	// server gives it. The member signs that file with SignOfficial and the kind official.Answer.
	AttachAnswerForm struct {
		AnsweredAt time.Time
		Form       secretariat.AnswerForm
	}
)

// Events of answers.
type (
	// AnswerRecorded adds or replaces an answer. It goes to the member's inbox and to the item's stream for
	// secretaries.
	AnswerRecorded struct {
		Answer secretariat.Answer `json:"answer"`
	}
)

// Kind implements Command or Body.
func (AnswerConsultation) Kind() string { return "consultation.answer" }
func (AttachAnswerForm) Kind() string   { return "consultation.attach_answer_form" }
func (AnswerRecorded) Kind() string     { return "consultation.answer_recorded" }

// AddedFile implements FileCommand.
func (c AnswerConsultation) AddedFile() (string, bool) { return c.File.Hash, c.File.Hash != "" }

// WithFileSize implements FileCommand.
func (c AnswerConsultation) WithFileSize(pages int, bytes int64) Command {
	c.File.Pages = pages
	c.File.Bytes = bytes
	return c
}

var (
	_ = declare(command[AnswerConsultation]{decide: (*decision).answerConsultation, purposes: polls})
	_ = canServe && declare(command[AttachAnswerForm]{purposes: polls, byServer: (*decision).attachAnswerForm})
)

// AnswerFileName returns the name of a file that belongs to an answer which the person may read: their own or, for a
// secretary, anybody's.
func (s State) AnswerFileName(who PersonID, hash string) (name string, ok bool) {
	if hash == "" || !s.MaySeeItem(who, ConsultationItem) {
		return "", false
	}

	answers := s.Inboxes[who].Answers
	if s.MayRead(who, SecretariatStream(ConsultationItem)) {
		answers = s.Secretariat[ConsultationItem].Answers
	}

	for _, a := range answers {
		switch hash {
		case a.File.Hash:
			return a.File.Name, true
		case a.Form.File.Hash, a.Form.Signed.Hash:
			return answerFormFileName, true
		}
	}

	return "", false
}

const answerFormFileName = "phieu-y-kien.pdf"

// AnswerDocument presents the form of a member's own answer as an approved document, so that it is signed in the same
// way. It has no version until the form has been generated.
func (s State) AnswerDocument(who PersonID) official.Document {
	a, _ := s.Inboxes[who].Answers.Find(who, false)
	doc := official.Document{Kind: official.Answer}
	if a.Form.File.Hash == "" {
		return doc
	}

	v := official.Version{
		Version: 1,
		State:   official.Approved,
		File:    a.Form.File,
		Anchors: official.Anchors{Chair: a.Form.Anchor},
		Signers: official.Signers{Chair: official.Signer{Person: who, Name: s.People[who].Name}},
	}
	if a.IsSigned() {
		v.Revisions = []official.Revision{{File: a.Form.Signed, Signatures: []official.Signature{a.Form.Signature}}}
	}

	doc.Versions = []official.Version{v}
	return doc
}

// AnswerRef identifies the form of the actor's own answer in SignOfficial and in the signing routes.
var AnswerRef = OfficialRef{Type: official.Answer}

func (d *decision) answerConsultation(c AnswerConsultation) error {
	who := cmp.Or(c.Person, d.actor.Person)
	isEntered := who != d.actor.Person
	switch {
	case d.state.ConsultationStage() == StageCancelled:
		return newRefusal(ConsultationCancelled, c.Kind())
	case isEntered && !d.state.MayRead(d.actor.Person, SecretariatStream(ConsultationItem)):
		return newRefusal(NotAllowed, "person")
	case !d.state.firstQuestion().Roll.MayVote(who):
		return newRefusal(NotAllowed, "roll")
	}

	answer, err := d.normalizeAnswer(c)
	if err != nil {
		return err
	}

	if isEntered {
		answer.Person = who
		answer.EnteredBy = d.actor.Person
		d.onBehalfOf = who
		if err := d.checkPaperAnswer(answer); err != nil {
			return err
		}
	}

	repeats := func(late bool) bool {
		old, ok := d.earlierAnswer(who, late)
		isSameSource := old.EnteredBy == answer.EnteredBy && (!isEntered || d.repeatsScanOf(old))
		return ok && isSameSource && old.File == answer.File && slices.EqualFunc(old.Ballots, answer.Ballots, poll.Ballot.Equal)
	}
	switch {
	case repeats(false), c.Late && repeats(true):
		return nil
	case answer.Late && !c.Late:
		return newRefusal(AnswerTooLate, "deadline")
	}
	if err := d.checkWithinTerm(who); err != nil {
		return err
	}

	d.recordAnswer(answer)
	if answer.Late {
		return nil
	}

	d.castBallotsOfAnswer(who, answer.Ballots, isEntered)
	return nil
}

func (d *decision) castBallotsOfAnswer(who PersonID, ballots []poll.Ballot, isEntered bool) {
	for n, v := range d.state.ConsultationQuestions() {
		if !v.Voted.Has(who) || v.Entered.Has(who) != isEntered {
			d.emit(ConsultationItem, VoterParticipated{v.ID, who})
		}
		d.emitTo(SealedStream(ConsultationItem), BallotSealed{Vote: v.ID, Person: who, Ballot: ballots[n]})
	}
}

// earlierAnswer returns a member's stored answer from the stream that the actor's device also has.
func (d *decision) earlierAnswer(who PersonID, late bool) (secretariat.Answer, bool) {
	if who == d.actor.Person {
		return d.state.Inboxes[who].Answers.Find(who, late)
	}
	return d.state.Secretariat[ConsultationItem].Answers.Find(who, late)
}

// repeatsScanOf reports whether the command adds no new scan to the entry of an answer.
func (d *decision) repeatsScanOf(a secretariat.Answer) bool {
	return d.source.Scan.Hash == "" || d.source.Scan == d.state.AnswerEntry(a).Scan
}

// AnswerEntry returns the entry of an answer from paper. It is zero for a member's own answer, and without the secretaries' stream.
func (s State) AnswerEntry(a secretariat.Answer) entry.Entry {
	if a.EnteredBy == "" {
		return entry.Entry{}
	}
	return s.Secretariat[ConsultationItem].Entry(secretariat.Key{Fact: secretariat.FactAnswer, Subject: answerSubject(a), Person: a.Person})
}

func answerSubject(a secretariat.Answer) string {
	if a.Late {
		return secretariat.LateAnswer
	}
	return ""
}

func (d *decision) checkPaperAnswer(a secretariat.Answer) error {
	isOwn := func(late bool) bool {
		old, ok := d.earlierAnswer(a.Person, late)
		return ok && old.EnteredBy == ""
	}
	switch {
	case !d.state.People[a.Person].Member:
		return newRefusal(NotFound, "person")
	case d.source.Evidence != entry.Paper:
		return newRefusal(Invalid, "entry.evidence")
	case a.File.Hash != "":
		return newRefusal(Invalid, "file")
	case isOwn(false), a.Late && isOwn(true):
		return newRefusal(GivenInPerson, "answer")
	}
	return nil
}

func (d *decision) normalizeAnswer(c AnswerConsultation) (secretariat.Answer, error) {
	out := secretariat.Answer{Person: d.actor.Person, At: d.now.UTC(), Late: !d.acceptsAnswers()}
	questions := d.state.ConsultationQuestions()
	textLength := 0

	if len(c.Ballots) != len(questions) {
		return out, newRefusal(Invalid, "ballots")
	}

	for n, v := range questions {
		ballot, what := v.Plan.Poll.NormalizeBallot(c.Ballots[n])
		if what != "" {
			return out, newRefusal(Invalid, what)
		}
		if v.Plan.Poll.Options[ballot.Marks[0]].Side == poll.Neutral && ballot.Remark == "" && c.File.Hash == "" {
			return out, newRefusal(NeedsReason, "remark") // another opinion must be stated somewhere
		}
		out.Ballots = append(out.Ballots, ballot)
		textLength += utf8.RuneCountInString(ballot.Remark)
	}

	if textLength > MaxAnswerText {
		return out, newRefusal(Invalid, "remark")
	}
	if d.actor.Roster.ErasedFiles[c.File.Hash] {
		return out, newRefusal(NotFound, "hash")
	}

	var err error
	if c.File.Hash != "" {
		out.File = c.File
		out.File.Name, err = checkFile(c.File.Hash, c.File.Name, c.File.Pages, c.File.Bytes)
	}

	return out, err
}

func (d *decision) recordAnswer(a secretariat.Answer) {
	d.emitTo(SecretariatStream(ConsultationItem), AnswerRecorded{a})
	d.emitTo(InboxStream(a.Person), AnswerRecorded{a})
}

// findAnswerToSign returns the actor's counted answer. It can be signed only while it can be changed, because the
// summary states how many answers are signed.
func (d *decision) findAnswerToSign() (secretariat.Answer, error) {
	a, ok := d.state.Inboxes[d.actor.Person].Answers.Find(d.actor.Person, false)
	switch {
	case !ok || a.EnteredBy != "" || !d.state.MaySeeMeeting(d.actor.Person):
		return a, newRefusal(NotFound, "answer")
	case d.state.IsCancelled():
		return a, newRefusal(ConsultationCancelled, "answer")
	case !d.acceptsAnswers():
		return a, newRefusal(BadState, "deadline")
	}

	return a, nil
}

func (d *decision) attachAnswerForm(c AttachAnswerForm) error {
	a, err := d.findAnswerToSign()
	switch {
	case err != nil:
		return err
	case !a.At.Equal(c.AnsweredAt):
		return newRefusal(ChangedSinceRead, "answer")
	case a.Form.File.Hash != "":
		return nil
	}

	a.Form = secretariat.AnswerForm{File: c.Form.File, Anchor: c.Form.Anchor}
	d.recordAnswer(a)
	return cmp.Or(checkOfficialFile(a.Form.File), d.checkNotErased(a.Form.File))
}

func (d *decision) signOfficialOrAnswer(c SignOfficial) error {
	if d.state.Purpose == ForOpinions && c.OfficialRef == AnswerRef {
		return d.signAnswer(c)
	}
	return d.decideOfficialCommand(c)
}

func (d *decision) signAnswer(c SignOfficial) error {
	a, err := d.findAnswerToSign()
	switch {
	case a.IsSigned() && a.Form.Signed == c.File:
		return nil
	case err != nil:
		return err
	case a.IsSigned() || c.PreviousHash == "" || c.PreviousHash != a.Form.File.Hash:
		return newRefusal(ChangedSinceRead, "hash")
	case len(c.Signatures) != 1 || c.Signatures[0].Role != official.ChairSigner:
		return newRefusal(Invalid, "signatures")
	}

	a.Form.Signed = c.File
	a.Form.Signature = c.Signatures[0]
	a.Form.Signature.Name = cleanSignerName(a.Form.Signature.Name)
	a.Form.Signature.Issuer = cleanSignerName(a.Form.Signature.Issuer)
	d.recordAnswer(a)

	return cmp.Or(checkOfficialFile(c.File), d.checkNotErased(c.File))
}

// publishAnswerFiles attaches the files and signed forms of the counted answers to the item, so that all participants
// can read them like its other documents. They are marked as added afterwards.
func (d *decision) publishAnswerFiles() {
	for n, a := range d.state.Secretariat[ConsultationItem].Answers {
		member, _ := d.state.Person(a.Person)
		attach := func(title, name string, f official.File) {
			if f.Hash == "" || a.Late {
				return
			}

			id := DocumentID("answer-" + strconv.Itoa(n+1) + "-" + f.Hash[:16])
			d.emit(ConsultationItem, DocumentAttached{
				Document:        id,
				Title:           title + member.Name,
				Hash:            f.Hash,
				Name:            name,
				Pages:           f.Pages,
				Bytes:           f.Bytes,
				AddedAfterClose: true,
			})
		}

		attach("Phiếu ký số của ", answerFormFileName, a.Form.Signed)
		attach("Tệp kèm ý kiến của ", a.File.Name, a.File.File)
	}
}

package meeting

import (
	"strconv"

	"phonghop/shared/text"
)

// This file implements rule [C52a] of the specification: a command that replaces the fields of a form names those that its sender saw.

// formCommand is a command with a field Replaces of type text.Digest.
type formCommand interface {
	// digests returns Replaces, and the digest of the fields as they are now.
	digests(State) (named, current text.Digest)
}

// checkReplacedForm refuses a decided command if it changes fields that its sender has not seen.
func (d *decision) checkReplacedForm(c Command) error {
	form, ok := c.(formCommand)
	if !ok || len(d.events) == 0 {
		return nil
	}

	if named, current := form.digests(d.state); named != "" && named != current {
		return newRefusal(ChangedSinceRead, "replaces")
	}
	return nil
}

// DigestOfDescription returns Replaces for Describe and Reschedule.
func DigestOfDescription(d Description) text.Digest {
	starts := strconv.FormatInt(d.Starts.Unix(), 10)
	ends := strconv.FormatInt(d.Ends.Unix(), 10)
	return text.DigestOf(d.Title, d.Kind, d.Place, starts, ends, string(d.Address), string(d.Body), string(d.HostUnit))
}

func (c Describe) digests(s State) (named, current text.Digest) {
	return c.Replaces, DigestOfDescription(s.Description)
}

func (c Reschedule) digests(s State) (named, current text.Digest) {
	return c.Replaces, DigestOfDescription(s.Description)
}

// DigestOfItem returns Replaces for ChangeItem.
func DigestOfItem(d ItemDetails) text.Digest {
	return text.DigestOf(d.Title, d.Unit, string(d.Reporter))
}

func (c ChangeItem) digests(s State) (named, current text.Digest) {
	return c.Replaces, DigestOfItem(s.ItemDetails(c.ID))
}

// DigestOfDocument returns Replaces for RetitleDocument.
func DigestOfDocument(title, kind string) text.Digest { return text.DigestOf(title, kind) }

func (c RetitleDocument) digests(s State) (named, current text.Digest) {
	doc, _ := s.Contents[c.Item].Document(c.Document)
	return c.Replaces, DigestOfDocument(doc.Title, doc.Kind)
}

// DigestOfVote returns Replaces for PrepareVote.
func DigestOfVote(p VotePlan) text.Digest { return text.Digest(p.Digest()) }

func (c PrepareVote) digests(s State) (named, current text.Digest) {
	v, _ := s.Contents[c.Item].FindVote(c.Vote)
	return c.Replaces, DigestOfVote(v.Plan)
}

// DigestOfConsultation returns Replaces for PlanConsultation.
func DigestOfConsultation(s State) text.Digest {
	fields := []string{s.Title, s.Consultation.Note, strconv.Itoa(s.Consultation.Workdays)}
	for _, v := range s.ConsultationQuestions() {
		fields = append(fields, v.Plan.Question)
	}
	return text.DigestOf(fields...)
}

func (c PlanConsultation) digests(s State) (named, current text.Digest) {
	return c.Replaces, DigestOfConsultation(s)
}

// DigestOfParticipant returns Replaces for SetParticipant.
func DigestOfParticipant(p Participant) text.Digest { return text.DigestOf(p.Name, p.Position, p.Unit) }

func (c SetParticipant) digests(s State) (named, current text.Digest) {
	return c.Replaces, DigestOfParticipant(s.People[c.Participant.Person])
}

// MergeText returns the text that results from a command with a text.Base, as text.Merge does. edited must be clean. It is refused if
// the base is malformed, or the result has more than maxLen runes.
func MergeText(current string, replaces text.Base, edited string, maxLen int) (string, error) {
	if !replaces.IsValid() {
		return "", newRefusal(Invalid, "replaces")
	}

	merged, _ := text.Merge(current, replaces, edited)
	merged, ok := text.CleanParagraphs(merged, 0, maxLen)
	if !ok {
		return "", newRefusal(ChangedSinceRead, "replaces")
	}

	return merged, nil
}

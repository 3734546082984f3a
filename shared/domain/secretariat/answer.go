package secretariat

import (
	"slices"
	"time"

	"phonghop/shared/domain/official"
	"phonghop/shared/domain/poll"
	"phonghop/shared/domain/roster"
)

// Answer is a member's answer to a request for written opinions.
type Answer struct {
	Person roster.PersonID `json:"person"`
	// Ballots has one ballot per question, in order.
	Ballots []poll.Ballot `json:"ballots"`
	File    AnswerFile    `json:"file,omitzero"`
	// At is when the server received the answer.
	At time.Time `json:"at"`
	// Late marks an answer that arrived after the end, and is not counted.
	Late bool       `json:"late,omitempty"`
	Form AnswerForm `json:"form,omitzero"`
	// EnteredBy is the secretary who entered the answer from paper, or "" if the member gave it on a device.
	EnteredBy roster.PersonID `json:"entered_by,omitempty"`
}

// AnswerFile is an uploaded file that belongs to an answer. The server fills in Pages and Bytes.
type AnswerFile struct {
	official.File
	Name string `json:"name"`
}

// AnswerForm is the PDF of an answer, which the server generates when the member wants to sign it digitally.
type AnswerForm struct {
	File official.File `json:"file"`
	// Anchor is the place of the signature.
	Anchor official.Anchor `json:"anchor,omitzero"`
	// Signed is File with the member's Signature. Both are zero until the member has signed.
	Signed    official.File      `json:"signed,omitzero"`
	Signature official.Signature `json:"signature,omitzero"`
}

// IsSigned reports whether the member has signed the answer digitally.
func (a Answer) IsSigned() bool { return a.Form.Signed.Hash != "" }

// Answers holds at most one counted answer and one late answer per person, in the order of their first arrival.
type Answers []Answer

// Find returns a person's counted or late answer.
func (all Answers) Find(who roster.PersonID, late bool) (Answer, bool) {
	if at := all.index(who, late); at >= 0 {
		return all[at], true
	}
	return Answer{}, false
}

// With returns a copy in which the answer is added or replaced.
func (all Answers) With(a Answer) Answers {
	if at := all.index(a.Person, a.Late); at >= 0 {
		return slices.Replace(slices.Clone(all), at, at+1, a)
	}
	return append(slices.Clip(all), a)
}

func (all Answers) index(who roster.PersonID, late bool) int {
	return slices.IndexFunc(all, func(a Answer) bool { return a.Person == who && a.Late == late })
}

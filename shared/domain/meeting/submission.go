package meeting

import (
	"slices"
	"time"

	"phonghop/shared/domain/secretariat"
	"phonghop/shared/text"
)

// Commands for the documents that departments submit for an agenda item. They are accepted from the draft phase until
// the meeting is closed.
type (
	// RequestSubmission is a secretary's request that the person in From submits documents for an agenda item. The due
	// date has the format 2006-01-02 and is in Vietnam time. An empty From cancels the request.
	RequestSubmission struct {
		Item ItemID   `json:"item"`
		From PersonID `json:"from,omitempty"`
		Due  string   `json:"due,omitempty"`
	}
	// RemindSubmitter sends the submitter a reminder. Only clients of release 0.1.0 send it.
	RemindSubmitter struct {
		Item ItemID `json:"item"`
	}
	// Submit hands an uploaded file to the secretaries for review. The client chooses the submission's ID, and the
	// server fills in Pages and Bytes. Only the submitter and the secretaries can see the submission.
	Submit struct {
		Item       ItemID                   `json:"item"`
		Submission secretariat.SubmissionID `json:"submission"`
		Hash       string                   `json:"hash"`
		Name       string                   `json:"name"`
		Pages      int                      `json:"pages,omitempty"`
		Bytes      int64                    `json:"bytes,omitempty"`
	}
	// WithdrawSubmission lets the submitter withdraw a submission that no secretary has accepted or returned.
	WithdrawSubmission struct {
		Item       ItemID                   `json:"item"`
		Submission secretariat.SubmissionID `json:"submission"`
	}
	// AcceptSubmission adds a submitted file to the agenda item. If Document is the ID of an existing document, the
	// file becomes its next version. Otherwise the file becomes a new document with the given title and type.
	AcceptSubmission struct {
		Item       ItemID                   `json:"item"`
		Submission secretariat.SubmissionID `json:"submission"`
		Document   DocumentID               `json:"document"`
		Title      string                   `json:"title,omitempty"`
		Type       string                   `json:"type,omitempty"`
	}
	// ReturnSubmission sends a submission back with a comment on what to change.
	ReturnSubmission struct {
		Item       ItemID                   `json:"item"`
		Submission secretariat.SubmissionID `json:"submission"`
		Text       string                   `json:"text"`
	}
)

// These events track the documents submitted for an agenda item. They belong to the item's event stream for
// secretaries.
type (
	// SubmissionRequested records who submits the documents. An empty From cancels the request.
	SubmissionRequested struct {
		From PersonID `json:"from,omitempty"`
		Due  string   `json:"due,omitempty"`
	}
	// SubmitterReminded records a reminder to the submitter.
	SubmitterReminded struct{}
	// Submitted adds a submission that awaits review by a secretary.
	Submitted struct {
		Submission secretariat.SubmissionID `json:"submission"`
		Hash       string                   `json:"hash"`
		Name       string                   `json:"name"`
		Pages      int                      `json:"pages"`
		Bytes      int64                    `json:"bytes"`
	}
	// SubmissionResolved records that a submission was accepted, returned or withdrawn.
	SubmissionResolved struct {
		Submission secretariat.SubmissionID    `json:"submission"`
		State      secretariat.SubmissionState `json:"state"`
		Text       string                      `json:"text,omitempty"`
		Document   DocumentID                  `json:"document,omitempty"`
	}
)

// Kind implements Command.
func (RequestSubmission) Kind() string  { return "submission.request" }
func (RemindSubmitter) Kind() string    { return "submission.remind_submitter" }
func (Submit) Kind() string             { return "submission.submit" }
func (WithdrawSubmission) Kind() string { return "submission.withdraw" }
func (AcceptSubmission) Kind() string   { return "submission.accept" }
func (ReturnSubmission) Kind() string   { return "submission.return" }

// Kind implements Body. Event kinds are persisted and must never change.
func (SubmissionRequested) Kind() string { return "submission.requested" }
func (SubmitterReminded) Kind() string   { return "submission.submitter_reminded" }
func (Submitted) Kind() string           { return "submission.submitted" }
func (SubmissionResolved) Kind() string  { return "submission.resolved" }

// AddedFile implements FileCommand.
func (c Submit) AddedFile() (string, bool) { return c.Hash, true }

// WithFileSize implements FileCommand.
func (c Submit) WithFileSize(pages int, bytes int64) Command {
	c.Pages = pages
	c.Bytes = bytes
	return c
}

var (
	_ = declare(command[RequestSubmission]{decide: (*decision).requestSubmission})
	_ = declare(command[RemindSubmitter]{decide: (*decision).remindSubmitter})
	_ = declare(command[Submit]{
		decide:         (*decision).submit,
		admitsOutsider: func(d *decision, c Command) bool { return d.state.IsSubmitter(d.actor.Person, c.(Submit).Item) },
	})
	_ = declare(command[WithdrawSubmission]{
		decide: (*decision).withdrawSubmission,
		admitsOutsider: func(d *decision, c Command) bool {
			return d.state.IsSubmitter(d.actor.Person, c.(WithdrawSubmission).Item)
		},
	})
	_ = declare(command[AcceptSubmission]{decide: (*decision).acceptSubmission})
	_ = declare(command[ReturnSubmission]{decide: (*decision).returnSubmission})
)

// IsSubmitter reports whether the person is a participant who was asked to submit documents for the agenda item. This
// can be true even if the person cannot see the item, because the meeting is a draft or the item is restricted.
func (s State) IsSubmitter(who PersonID, id ItemID) bool {
	_, there := s.Items[id]
	_, takesPart := s.People[who]
	return there && takesPart && who != "" && s.Secretariat[id].SubmissionRequest.From == who && !s.IsProjector(who)
}

// AcceptsSubmissions reports whether documents can still be submitted for the item.
func (s State) AcceptsSubmissions(id ItemID) bool {
	i, there := s.Items[id]
	return there && s.Phase != Closed && !s.IsDiscarded() && !i.State.hasEnded()
}

// AwaitsSubmission reports whether the item's submitter still has to submit a document. That is the case if they have
// no pending or accepted submission, and nobody has attached a document since the request.
func (s State) AwaitsSubmission(id ItemID) bool {
	d := s.Secretariat[id]
	return s.IsSubmitter(d.SubmissionRequest.From, id) && s.AcceptsSubmissions(id) && !d.HasRequestedSubmission() &&
		!slices.ContainsFunc(s.Contents[id].Documents, func(doc Document) bool {
			return doc.LatestVersion().At.After(d.SubmissionRequest.At)
		})
}

// FindSubmission returns the item's submission with the given content hash, if the person may read it. The item's
// secretaries may read it. Its author may read it while they are still the item's submitter.
func (s State) FindSubmission(who PersonID, id ItemID, hash string) (secretariat.Submission, bool) {
	at := slices.IndexFunc(s.Secretariat[id].Submissions, func(p secretariat.Submission) bool {
		if p.Hash != hash {
			return false
		}

		mine := p.By == who && s.IsSubmitter(who, id)
		return mine || (p.State != secretariat.Retracted && s.MayRead(who, SecretariatStream(id)))
	})
	if at < 0 {
		return secretariat.Submission{}, false
	}
	return s.Secretariat[id].Submissions[at], true
}

// applySubmission applies a submission event.
func (e Event) applySubmission(d secretariat.State) secretariat.State {
	switch b := e.Body.(type) {
	case SubmissionRequested:
		d.SubmissionRequest = secretariat.SubmissionRequest{}
		if b.From != "" {
			d.SubmissionRequest = secretariat.SubmissionRequest{From: b.From, Due: b.Due, By: e.By, At: e.At}
		}
	case SubmitterReminded:
		d.SubmissionRequest.RemindedAt = e.At
	case Submitted:
		d.Submissions = d.Submissions.Add(secretariat.Submission{
			ID:    b.Submission,
			Hash:  b.Hash,
			Name:  b.Name,
			Pages: b.Pages,
			Bytes: b.Bytes,
			By:    e.By,
			At:    e.At,
		})
	case SubmissionResolved:
		d.Submissions = d.Submissions.Resolve(b.Submission, secretariat.Submission{
			State:        b.State,
			ResolvedAt:   e.At,
			ResolvedBy:   e.By,
			ReturnReason: b.Text,
			Document:     string(b.Document),
		})
	}

	return d
}

func (d *decision) remindSubmitter(c RemindSubmitter) error {
	if err := d.requireItemSecretary(c, c.Item); err != nil {
		return err
	}
	if d.state.AwaitsSubmission(c.Item) && d.now.Sub(d.state.Secretariat[c.Item].SubmissionRequest.RemindedAt) >= MinReminderInterval {
		d.emitTo(SecretariatStream(c.Item), SubmitterReminded{})
	}
	return nil
}

func (d *decision) withdrawSubmission(c WithdrawSubmission) error {
	return d.resolveSubmission(c, c.Item, SubmissionResolved{Submission: c.Submission, State: secretariat.Retracted})
}

func (d *decision) returnSubmission(c ReturnSubmission) error {
	body, ok := text.CleanParagraphs(c.Text, 0, secretariat.MaxReturnText)
	if err := d.requireItemSecretary(c, c.Item); err != nil {
		return err
	}
	if !ok {
		return newRefusal(Invalid, "text")
	}
	if body == "" {
		return newRefusal(NeedsReason, "text")
	}

	return d.resolveSubmission(c, c.Item, SubmissionResolved{Submission: c.Submission, State: secretariat.Returned, Text: body})
}

// requireItemSecretary checks that the actor is a secretary who may see the item.
func (d *decision) requireItemSecretary(c Command, item ItemID) error {
	if _, err := d.findItemVisibleToActor(item); err != nil {
		return err
	}
	if !d.state.MayRead(d.actor.Person, SecretariatStream(item)) {
		return newRefusal(NotAllowed, c.Kind())
	}
	return nil
}

// requireSubmitter checks that the actor is the item's submitter.
func (d *decision) requireSubmitter(c Command, item ItemID) error {
	switch {
	case d.state.IsSubmitter(d.actor.Person, item):
		return nil
	case !d.state.MaySeeItem(d.actor.Person, item):
		return newRefusal(NotFound, "item")
	}
	return newRefusal(NotAllowed, c.Kind())
}

func (d *decision) requestSubmission(c RequestSubmission) error {
	if err := d.requireItemSecretary(c, c.Item); err != nil {
		return err
	}

	old := d.state.Secretariat[c.Item].SubmissionRequest
	if c.From == "" {
		if old.From != "" {
			d.emitTo(SecretariatStream(c.Item), SubmissionRequested{})
		}
		return nil
	}

	day, err := time.Parse(time.DateOnly, c.Due)
	switch {
	case d.state.People[c.From].Person == "" || d.state.IsProjector(c.From):
		return newRefusal(NotFound, "from")
	case err != nil || !isPlausibleTime(day):
		return newRefusal(Invalid, "due")
	case !d.state.AcceptsSubmissions(c.Item):
		return newRefusal(BadState, string(d.state.Items[c.Item].State))
	case old.From == c.From && old.Due == c.Due:
		return nil
	case d.hasLeft(c.From):
		return newRefusal(OutOfOffice, "from")
	}

	d.emitTo(SecretariatStream(c.Item), SubmissionRequested{c.From, c.Due})
	return nil
}

func (d *decision) submit(c Submit) error {
	if err := d.requireSubmitter(c, c.Item); err != nil {
		return err
	}

	name, err := checkFile(c.Hash, c.Name, c.Pages, c.Bytes)
	all := d.state.Secretariat[c.Item].Submissions
	switch {
	case !d.state.AcceptsSubmissions(c.Item):
		return newRefusal(BadState, string(d.state.Items[c.Item].State))
	case !text.ValidID(string(c.Submission)):
		return newRefusal(Invalid, "submission")
	case err != nil:
		return err
	}

	if old, there := all.Find(c.Submission); there {
		if old.By == d.actor.Person && old.Hash == c.Hash {
			return nil
		}
		return newRefusal(IDAlreadyUsed, "submission")
	}

	if slices.ContainsFunc(all, func(p secretariat.Submission) bool {
		return p.State == secretariat.Submitted && p.By == d.actor.Person && p.Hash == c.Hash && p.Name == name
	}) {
		return nil // the same file is already pending
	}

	if all.CountPending() >= secretariat.MaxSubmissions {
		return newRefusal(TooMany, "submissions")
	}

	d.emitTo(SecretariatStream(c.Item), Submitted{
		Submission: c.Submission,
		Hash:       c.Hash,
		Name:       name,
		Pages:      c.Pages,
		Bytes:      c.Bytes,
	})
	return nil
}

// resolveSubmission marks a pending submission as accepted, returned or withdrawn. This outcome is final. Repeating the
// outcome does nothing, and a command with a different outcome is refused.
func (d *decision) resolveSubmission(c Command, item ItemID, resolution SubmissionResolved) error {
	if resolution.State == secretariat.Retracted {
		if err := d.requireSubmitter(c, item); err != nil {
			return err
		}
	}

	submission, there := d.state.Secretariat[item].Submissions.Find(resolution.Submission)
	switch {
	case !there || (resolution.State == secretariat.Retracted && submission.By != d.actor.Person):
		return newRefusal(NotFound, "submission")
	case submission.State == resolution.State:
		return nil
	case submission.State != secretariat.Submitted:
		return newRefusal(BadState, string(submission.State))
	}

	d.emitTo(SecretariatStream(item), resolution)
	return nil
}

func (d *decision) acceptSubmission(c AcceptSubmission) error {
	if err := d.requireItemSecretary(c, c.Item); err != nil {
		return err
	}

	err := d.resolveSubmission(c, c.Item, SubmissionResolved{Submission: c.Submission, State: secretariat.Accepted, Document: c.Document})
	if err != nil || len(d.events) == 0 {
		return err
	}

	p, _ := d.state.Secretariat[c.Item].Submissions.Find(c.Submission)
	if d.actor.Roster.ErasedFiles[p.Hash] {
		return newRefusal(NotFound, "document")
	}

	if _, there := d.state.Contents[c.Item].Document(c.Document); there {
		return d.replaceDocument(ReplaceDocument{
			Item:     c.Item,
			Document: c.Document,
			Hash:     p.Hash,
			Name:     p.Name,
			Pages:    p.Pages,
			Bytes:    p.Bytes,
		})
	}

	return d.attachDocument(AttachDocument{
		Item:     c.Item,
		Document: c.Document,
		Title:    c.Title,
		Type:     c.Type,
		Hash:     p.Hash,
		Name:     p.Name,
		Pages:    p.Pages,
		Bytes:    p.Bytes,
	})
}

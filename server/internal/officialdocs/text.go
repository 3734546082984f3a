package officialdocs

import (
	"bytes"
	"cmp"
	"context"
	"slices"
	"strings"

	"phonghop/server/internal/admission"
	"phonghop/server/internal/officialdocs/decree30"
	"phonghop/server/internal/officialdocs/generator"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/workday"
	"phonghop/shared/protocol"
)

// officialText is the current text of an official document, in the form in which it is approved.
type officialText struct {
	decree30.Document
	caller  meeting.PersonID
	data    generator.MeetingData
	history official.Document
	// source is the own or adopted text that takes the place of the Document's body, and adopted the version that was voted on.
	// Each may be zero.
	source, adopted official.File
	// digest covers the text both with and without manual edits, so it also changes when a fact changes under an
	// edited passage. It covers the settings, but not the layout.
	digest string
	// hasUnreviewedEdits is true if a fact under an edited passage has changed or no longer exists, and no secretary has
	// reviewed the passage since.
	hasUnreviewedEdits bool
	changedFigures     []string // see protocol.Passage.ChangedFigures
}

// buildText generates the text, which is the same for every caller. Only a secretary or a chair may be shown it.
func (s *Service) buildText(ctx context.Context, o openedDocument) (out officialText, err error) {
	state, err := s.Registry.Meetings().UnfilteredState(ctx, o.Meeting) // o may be older than a comparison
	if err != nil {
		return out, err
	}

	draft, err := s.generateDraft(ctx, o.caller, o.ID, state)
	if err != nil {
		return out, err
	}

	edits, _, err := s.splitEditsByVisibility(ctx, draft)
	if err != nil {
		return out, err
	}

	out.caller = o.caller
	out.data = draft.data
	out.history = draft.meetingState.OfficialDocument(o.Ref)
	out.Document = draft.data.ForApproval(draft.WithEdits(edits.textByPassageID()), out.history)
	out.Left = s.signingSecretary(state, o.Ref, out.Left)
	_, adopted, _ := draft.meetingState.AdoptedText(o.Ref)
	out.adopted = official.File{Hash: adopted.Hash, Pages: adopted.Pages, Bytes: adopted.Bytes}

	out.source = cmp.Or(out.history.Settings.Source, out.adopted)
	if out.source.Hash == "" {
		edited := s.buildDraftText(draft, edits)
		out.hasUnreviewedEdits = edited.CountToReview() > 0
		for _, p := range edited.Passages {
			for _, figure := range p.ChangedFigures() {
				if len(out.changedFigures) < protocol.MaxChangedFigures && !slices.Contains(out.changedFigures, figure) {
					out.changedFigures = append(out.changedFigures, figure)
				}
			}
		}
	}

	out.digest, err = s.digestOf(ctx, draft, out)
	return out, err
}

// signingSecretary replaces a secretary who has left, in her signature block, by the first one in office who sees the document.
func (s *Service) signingSecretary(state meeting.State, ref meeting.OfficialRef, block decree30.Signature) decree30.Signature {
	room := s.Registry.Roster().State()
	today := org.DateOf(s.Now())
	if !room.StandingOn(meeting.PersonID(block.Person), today).HasLeft {
		return block
	}

	for _, p := range room.PeopleOn(today) {
		if state.OfficialViewer(p.ID, ref).IsSecretary {
			return decree30.Signature{Lines: block.Lines, Name: p.Name, Person: string(p.ID)}
		}
	}

	return block
}

// differsFrom reports whether a version was submitted with another text. The digest does not cover which version of a draft was adopted.
func (t officialText) differsFrom(v official.Version) bool {
	return t.digest != v.TextDigest || (t.adopted.Hash != "" && t.source.Hash != v.Source.Hash)
}

func (t officialText) signers() official.Signers {
	return official.Signers{
		Secretary: official.Signer{Person: meeting.PersonID(t.Left.Person), Name: t.Left.Name},
		Chair:     official.Signer{Person: meeting.PersonID(t.Right.Person), Name: t.Right.Name},
	}
}

// concludedItems lists the items whose conclusion the text prints word for word.
func (t officialText) concludedItems() (out []meeting.ItemID) {
	var printed []string
	for _, p := range t.Passages() {
		printed = append(printed, strings.Fields(p.Text)...)
	}

	all := strings.Join(printed, " ")
	for _, item := range t.data.Meeting.Items {
		if t.source.Hash == "" && strings.Contains(all, strings.Join(strings.Fields(item.Conclusion.Text), " ")) {
			out = append(out, item.ID)
		}
	}

	return out
}

// storePDF renders a document and stores it durably, like an upload. The document store gives it page images,
// search, backups and the check by verify-log.
func (s *Service) storePDF(ctx context.Context, caller meeting.PersonID, doc decree30.Document) (official.File, official.Anchors, error) {
	ticket, err := s.Admission.Enter(ctx, admission.Generate, string(caller))
	if err != nil {
		return official.File{}, official.Anchors{}, err
	}
	defer ticket.Close()

	doc.Created = s.Now().In(workday.VietnamTimeZone)
	var out bytes.Buffer

	a, err := doc.PDFForSigning(&out)
	if err != nil {
		return official.File{}, official.Anchors{}, err
	}

	stored, err := s.Documents.Upload(ctx, "official.pdf", &out)
	anchors := official.Anchors{
		Secretary: official.Anchor(a.Secretary),
		Chair:     official.Anchor(a.Chair),
		Seal:      official.Anchor(a.Seal),
		Number:    official.Anchor(a.Number),
		Day:       official.Anchor(a.Day),
		Month:     official.Anchor(a.Month),
		Year:      official.Anchor(a.Year),
	}

	return official.File{Hash: stored.Hash, Pages: stored.Info.PageCount(), Bytes: stored.SizeBytes}, anchors, err
}

// isFrozen reports whether the document's newest version is approved, so that its text must not be edited.
func (d requestedDraft) isFrozen() bool {
	return d.meetingState.IsOfficialFrozen(d.Ref)
}

// currentInvitation reports whether the newest invitation is issued, has its scan, and still has the current text and facts.
func (s *Service) currentInvitation(ctx context.Context, caller meeting.PersonID, meetingID string) (openedDocument, bool, error) {
	o, err := s.open(ctx, caller, ID{Meeting: meetingID, Ref: invitationRef})
	v := o.document.Latest()
	if err != nil || v.State != official.Issued || v.IsScanWithdrawn() {
		return o, false, err
	}

	text, err := s.buildText(ctx, o)
	return o, text.digest == v.TextDigest, err
}

// invitationForInvitee returns the generated invitation for a participant who does not prepare the meeting. It contains only
// what every participant can read in the meeting's stream, and the secretary's edits.
func (s *Service) invitationForInvitee(ctx context.Context, meetingID string, state meeting.State) (File, error) {
	if state.IsCancelled() {
		return File{}, errMeetingCancelled
	}

	data := s.invitationData(meetingID, state)
	invitation, err := data.Invitation()
	if err != nil {
		return File{}, err
	}

	edits, err := s.loadEditedInvitationTexts(ctx, meetingID, state)
	if err != nil {
		return File{}, err
	}

	name := protocol.FileNameParts{Kind: protocol.DraftInvitation, Date: state.Starts}.Name("pdf")
	return File{Name: name, Write: invitation.WithEdits(edits).PDF, IsLarge: true}, nil
}

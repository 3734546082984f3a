package meeting

import (
	"slices"
	"time"

	"phonghop/shared/domain/official"
)

// OfficialRef identifies an official document of a meeting. Item is set only for the minutes of a restricted item,
// whose events are in that item's stream.
type OfficialRef struct {
	Type official.Kind `json:"paper"`
	Item ItemID        `json:"item,omitempty"`
}

// RouteItem returns the item under which the document routes serve the document's files.
func (r OfficialRef) RouteItem() ItemID {
	if r.Item == "" {
		return official.RouteItem
	}
	return r.Item
}

// Commands on official documents that clients send. They are accepted even after the meeting is closed. Version is the
// version that the sender saw.
type (
	// RequestOfficialComments asks the members to comment on a submitted version, or moves the deadline. A secretary
	// or a chair may send it.
	RequestOfficialComments struct {
		OfficialRef
		Version int       `json:"version"`
		Until   time.Time `json:"until"`
	}
	// CommentOnOfficial adds a comment before the deadline. The client chooses the ID.
	CommentOnOfficial struct {
		OfficialRef
		Version int    `json:"version"`
		ID      string `json:"id"`
		Text    string `json:"text"`
	}
	// ReturnOfficial is a chair's refusal to approve the submitted file with the given hash.
	ReturnOfficial struct {
		OfficialRef
		Version int    `json:"version"`
		Hash    string `json:"hash"`
		Reason  string `json:"reason"`
	}
	// CorrectOfficial starts a new version after an approved or issued one. A secretary may send it. An issued version
	// stays in force until the new one is issued.
	CorrectOfficial struct {
		OfficialRef
		Version int    `json:"version"`
		Reason  string `json:"reason"`
	}
)

// Commands on official documents that state facts which only the server knows. An HTTP handler gives them with an
// Actor that has IsServer set and names the caller, whose permissions apply.
type (
	// SubmitOfficial sends a file that the server has rendered to the chair. Until, if set, also asks for comments.
	SubmitOfficial struct {
		OfficialRef
		Version            int
		File               official.File
		TextDigest, Symbol string
		Anchors            official.Anchors
		Signers            official.Signers
		Until              time.Time
	}
	// ApproveOfficial approves the file with the given hash. TextDigest is the digest of the document's current text.
	// If either differs from what was submitted, the command is refused with ChangedSinceRead.
	ApproveOfficial struct {
		OfficialRef
		Version          int
		Hash, TextDigest string
	}
	// SignOfficial appends a revision whose new signatures the server has verified. It is refused with
	// ChangedSinceRead unless PreviousHash is the hash of the version's latest file and, for a seal, Number is the
	// version's number. A secretary may add signatures in any role, for example from an uploaded file. A chair may add
	// only the chair's.
	SignOfficial struct {
		OfficialRef
		Version      int
		PreviousHash string
		File         official.File
		Signatures   []official.Signature
		Number       official.Number
	}
	// AttachOfficialScan attaches the scan of the signed paper. The version must have its number, which is on the
	// paper.
	AttachOfficialScan struct {
		OfficialRef
		Version int
		File    official.File
	}
	// NumberOfficial gives an approved version a number that the server has found free in the register. The date must
	// be between the day of the approval and today. A number can be changed until the version is sealed or issued.
	NumberOfficial struct {
		OfficialRef
		Version int
		Number  official.Number
	}
	// IssueOfficial issues a version that is completely signed or scanned. Hash is that of its latest file. A
	// TextDigest, if set, is that of the current text, and must equal the approved one (ChangedSinceRead).
	IssueOfficial struct {
		OfficialRef
		Version          int
		Hash, TextDigest string
		Mail             bool
	}
)

// Kind implements Command.
func (RequestOfficialComments) Kind() string { return "official.request_comments" }
func (CommentOnOfficial) Kind() string       { return "official.comment" }
func (ReturnOfficial) Kind() string          { return "official.return" }
func (CorrectOfficial) Kind() string         { return "official.correct" }
func (SubmitOfficial) Kind() string          { return "official.submit" }
func (ApproveOfficial) Kind() string         { return "official.approve" }
func (SignOfficial) Kind() string            { return "official.sign" }
func (AttachOfficialScan) Kind() string      { return "official.scan" }
func (NumberOfficial) Kind() string          { return "official.number" }
func (IssueOfficial) Kind() string           { return "official.issue" }

func officialCommands() []Command {
	return []Command{RequestOfficialComments{}, CommentOnOfficial{}, ReturnOfficial{}, CorrectOfficial{}}
}

func officialEventBodies() []Body {
	return []Body{official.VersionSubmitted{}, official.CommentsRequested{}, official.Commented{}, official.VersionReturned{},
		official.VersionApproved{}, official.VersionSigned{}, official.VersionScanned{}, official.VersionNumbered{},
		official.VersionIssued{}, official.CorrectionStarted{}, official.RemarkAdded{}}
}

func (e Event) action() official.Action { return official.Action{By: e.By, At: e.At} }

// OfficialDocument returns a document. It has no versions if it was never submitted, or if its stream is not loaded.
func (s State) OfficialDocument(ref OfficialRef) official.Document {
	if ref.Item != "" {
		return s.Contents[ref.Item].Official.Find(ref.Type)
	}
	return s.Official.Find(ref.Type)
}

// OfficialRefs lists the documents that the meeting can have: one of each kind, then the minutes of each restricted
// item in agenda order. A consultation has only its summary.
func (s State) OfficialRefs() (out []OfficialRef) {
	if s.Purpose == ForOpinions {
		return []OfficialRef{{Type: official.OpinionSummary}}
	}
	for _, kind := range official.Kinds() {
		out = append(out, OfficialRef{Type: kind})
	}
	for _, id := range s.Agenda {
		if s.Items[id].Restricted {
			out = append(out, OfficialRef{official.Minutes, id})
		}
	}
	return out
}

// OfficialViewer returns a person's relation to a document. Guests may read only the invitation, because the other
// documents cover items that guests may not see.
func (s State) OfficialViewer(who PersonID, ref OfficialRef) official.Viewer {
	p, takesPart := s.People[who]
	switch {
	case !takesPart, !s.MaySeeMeeting(who), p.HasRole(Projector), !slices.Contains(official.AllKinds(), ref.Type):
		return official.Viewer{}
	case ref.Item != "" && (ref.Type != official.Minutes || !s.Items[ref.Item].Restricted || !s.MaySeeItem(who, ref.Item)):
		return official.Viewer{}
	}
	return official.Viewer{Person: who, Name: p.Name, IsSecretary: p.HasRole(Secretary), IsChair: p.HasRole(Chair), IsMember: !p.IsGuest(),
		IsReader: !p.IsGuest() || ref.Type == official.Invitation}
}

// AcceptsOfficialSubmission reports whether the meeting's phase allows submitting a document of this kind: the
// invitation from publication until closing, and the others after closing.
func (s State) AcceptsOfficialSubmission(kind official.Kind) bool {
	if kind == official.Invitation {
		return s.Phase != Draft && s.Phase != Closed
	}
	if kind == official.OpinionSummary {
		return s.Purpose == ForOpinions && s.ConsultationStage() == StageClosed
	}
	return s.Phase == Closed && len(s.Sittings) > 0
}

// NextOfficialStep returns what a person should do next with a document.
func (s State) NextOfficialStep(who PersonID, ref OfficialRef, now time.Time) official.Step {
	if s.IsCancelled() {
		return official.StepNone
	}
	doc, viewer := s.OfficialDocument(ref), s.OfficialViewer(who, ref)
	if !s.AcceptsOfficialSubmission(ref.Type) { // too early, or an invitation to a meeting that is over
		viewer = official.Viewer{IsReader: viewer.IsReader}
	}
	step, state := doc.NextStep(viewer, now), doc.Latest().State
	isDraftOfMinutes := ref.Type == official.Minutes && (state == "" || state == official.Draft)
	if isDraftOfMinutes && viewer.IsChair && !step.NeedsAction() && slices.ContainsFunc(s.ItemsConcludedIn(ref), s.hasUnapprovedConclusion) {
		return official.StepConclude
	}
	return step
}

// ItemsConcludedIn lists, in agenda order, the items whose conclusions a document prints if they have one.
func (s State) ItemsConcludedIn(ref OfficialRef) (out []ItemID) {
	if ref.Type != official.Minutes && ref.Type != official.Notice {
		return nil
	}
	for _, id := range s.Agenda {
		if id == ref.Item || ref.Item == "" && !s.Items[id].Restricted {
			out = append(out, id)
		}
	}
	return out
}

func (s State) hasUnapprovedConclusion(item ItemID) bool {
	c, revision := s.Contents[item].Conclusion()
	return revision > 0 && c.ApprovedAt.IsZero()
}

// IsOfficialFrozen reports whether a document's newest version is approved or issued. Its text may then be changed only
// after CorrectOfficial.
func (s State) IsOfficialFrozen(ref OfficialRef) bool {
	return s.OfficialDocument(ref).Latest().IsFrozen()
}

// OfficialRemarks returns the remarks on a document that a person may read, oldest first: all of them for secretaries
// and chairs, and their own for others. It needs the secretaries' stream, so devices ask the server.
func (s State) OfficialRemarks(who PersonID, ref OfficialRef) (out []official.Remark) {
	w := s.OfficialViewer(who, ref)
	for _, r := range s.Secretariat[ref.Item].Remarks {
		if r.Type == ref.Type && (w.IsSecretary || w.IsChair || w.IsMember && r.By == who) {
			out = append(out, r)
		}
	}
	return out
}

// OfficialVersion is a version together with the document that it belongs to.
type OfficialVersion struct {
	Ref OfficialRef
	official.Version
}

// ReadableOfficialVersions lists the versions whose files a person may read, in the order of OfficialRefs and then
// oldest first.
func (s State) ReadableOfficialVersions(who PersonID) (out []OfficialVersion) {
	for _, ref := range s.OfficialRefs() {
		for _, v := range s.OfficialDocument(ref).Versions {
			if v.File.Hash != "" && s.OfficialViewer(who, ref).MayRead(v) {
				out = append(out, OfficialVersion{ref, v})
			}
		}
	}
	return out
}

// OfficialTitle returns the Vietnamese name of a version, such as "Biên bản số 07/BB-UBND". It never has the title of
// an item.
func (s State) OfficialTitle(v OfficialVersion) string {
	title := v.Ref.Type.Title()
	if v.Ref.Item != "" {
		title += " nội dung " + s.ItemNumber(v.Ref.Item)
	}
	if v.Number.Serial > 0 {
		title += " số " + v.NumberText()
	}
	return title
}

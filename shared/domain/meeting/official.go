package meeting

import (
	"slices"
	"time"

	"phonghop/shared/domain/official"
)

// OfficialRef identifies an official document of a meeting. Item is set only for the minutes of a restricted item,
// whose events are in that item's stream.
type OfficialRef struct {
	Type official.Kind `json:"type"`
	Item ItemID        `json:"item,omitempty"`
}

// RouteItem returns the item under which the document routes serve the document's files.
func (r OfficialRef) RouteItem() ItemID {
	if r.Item == "" {
		return official.RouteItem
	}
	return r.Item
}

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

// officialDecision is a decision about one version of an official document.
type officialDecision struct {
	*decision
	ref      OfficialRef
	target   official.Target
	viewer   official.Viewer
	document official.Document
	// version is the zero Version if it does not exist.
	version official.Version
}

// officialCommand is a command on a version of an official document.
type officialCommand interface {
	Command
	officialTarget() (OfficialRef, int)
	isAllowedFor(official.Viewer) bool
	decide(officialDecision) error
}

func (d *decision) decideOfficialCommand(c officialCommand) error {
	ref, number := c.officialTarget()
	o := officialDecision{decision: d, ref: ref, target: official.Target{Type: ref.Type, Version: number},
		viewer: d.state.OfficialViewer(d.actor.Person, ref), document: d.state.OfficialDocument(ref)}
	o.version, _ = o.document.Version(number)
	switch {
	case !d.state.MaySeeMeeting(d.actor.Person):
		return newRefusal(NotFound, "meeting")
	case !slices.Contains(d.state.OfficialRefs(), ref), ref.Item != "" && !d.state.MaySeeItem(d.actor.Person, ref.Item):
		return newRefusal(NotFound, "type")
	case !c.isAllowedFor(o.viewer):
		return newRefusal(NotAllowed, c.Kind())
	case d.state.IsCancelled(): // commands from HTTP handlers do not pass checkPreconditions
		return newRefusal(BadState, "cancelled")
	}
	if _, submits := c.(SubmitOfficial); o.version.Version == 0 && (!submits || number != 1) {
		return newRefusal(NotFound, "version")
	}
	return c.decide(o)
}

func (o officialDecision) record(e official.Event) { o.emit(o.ref.Item, e) }

func (o officialDecision) badState() error { return newRefusal(BadState, string(o.version.State)) }

func checkOfficialFile(f official.File) error {
	_, err := checkFile(f.Hash, "file", f.Pages, f.Bytes)
	return err
}

package meeting

import (
	"slices"
	"time"

	"phonghop/shared/domain/official"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
)

func (e Event) action() official.Action { return official.Action{By: e.By, At: e.At} }

// OfficialViewer returns a person's relation to a document. Guests read the invitation. Guests and people outside the
// meeting read another document only as its signers or recipients, and never one about a restricted item that they may not see.
func (s State) OfficialViewer(who PersonID, ref OfficialRef) official.Viewer {
	if s.IsProjector(who) || !slices.Contains(official.AllKinds(), ref.Type) {
		return official.Viewer{}
	}
	if item := s.RestrictedItemOf(ref); item != "" && !s.MaySeeItem(who, item) {
		return official.Viewer{}
	}

	doc := s.OfficialDocument(ref)
	isInvitation := ref.Type == official.Invitation
	out := official.Viewer{Person: who, ApprovesAsSigner: isInvitation && who != "" && who == doc.Latest().Signers.Chair.Person}
	if p, takesPart := s.People[who]; takesPart && s.MaySeeMeeting(who) {
		out.IsSecretary = p.HasRole(Secretary)
		out.IsChair = p.HasRole(Chair)
		out.IsApprover = !isInvitation && s.MayApprove(who, s.RestrictedItemOf(ref))
		out.IsMember = !p.IsGuest()
		out.IsReader = !p.IsGuest() || isInvitation
		return out
	}

	if !s.IsDiscarded() && slices.ContainsFunc(doc.Versions, out.MayRead) {
		return out
	}

	return official.Viewer{}
}

// AcceptsOfficialSubmission reports whether the meeting's phase allows submitting a document: an added one from publication,
// the invitation until closing, the request for opinions while the poll is open, and the others after closing.
func (s State) AcceptsOfficialSubmission(ref OfficialRef) bool {
	switch {
	case ref.IsAdded():
		return s.Phase != Draft
	case ref.Type == official.Invitation:
		return s.Phase != Closed && !s.IsUnitDraft
	case ref.Type == official.OpinionRequest:
		return s.Purpose == ForOpinions && s.ConsultationStage() == StageOpen
	case ref.Type == official.OpinionSummary:
		return s.Purpose == ForOpinions && s.ConsultationStage() == StageClosed
	}

	return s.Phase == Closed && len(s.Sittings) > 0
}

// NextOfficialStep returns what a person should do next with a document.
func (s State) NextOfficialStep(who PersonID, ref OfficialRef, now time.Time) official.Step {
	if s.IsCancelled() || s.IsDiscarded() {
		return official.StepNone
	}

	doc := s.OfficialDocument(ref)
	viewer := s.OfficialViewer(who, ref)

	awaitsIssue := ref.Type == official.OpinionRequest && doc.Latest().State == official.Approved && doc.Latest().Number.Serial > 0
	if !s.AcceptsOfficialSubmission(ref) && !awaitsIssue { // too early, or it asks for something that is over
		if v, _ := doc.InForce(); viewer.Receives(v) {
			return official.StepRead
		}
		return official.StepNone
	}

	if step, ok := s.stepOfAmendedText(who, ref); ok {
		return step
	}

	step := doc.NextStep(viewer, now)
	isInvitationOptional := s.Phase == Draft && len(doc.Versions) == 0
	if isInvitationOptional {
		return official.StepNone
	}
	if step == official.StepWait && s.awaitsPaperApproval(who, ref) {
		return official.StepEnterApproval
	}
	return step
}

// OfficialStepOn is like NextOfficialStep, given who is in office.
func (s State) OfficialStepOn(who PersonID, ref OfficialRef, room roster.State, now time.Time) official.Step {
	step := s.NextOfficialStep(who, ref, now)
	today := org.DateOf(now)
	_, hasDepartedSigner := DepartedSigner(s.OfficialDocument(ref).Latest(), s.Body, room, today)
	if step == official.StepNone {
		return step
	}
	return StepOnDay(step, s.OfficialViewer(who, ref).IsSecretary, room.StandingOn(who, today).HasLeft, hasDepartedSigner)
}

// DayOfNames returns the day whose names of units and bodies a document prints: that of its meeting, or today if the meeting is later.
// An added document, and one whose issuing says so, has today's (SPEC [U17]).
func (s State) DayOfNames(ref OfficialRef, issuing org.Issuing, now time.Time) org.Date {
	day := s.Day(now)
	if n := len(s.Sittings); n > 0 {
		day = org.DateOf(s.Sittings[n-1].Started)
	}
	if ref.IsAdded() || issuing.UsesPresentName {
		return org.DateOf(now)
	}
	return min(day, org.DateOf(now))
}

// issuerName returns the value of official.Version.IssuerName for a file that is made now.
func (o officialDecision) issuerName(i org.Issuing) string {
	return o.actor.Roster.Org.UnitOn(i.Issuer, o.state.DayOfNames(o.ref, i, o.now)).Name
}

// VotesStatedIn returns, by item, the announced votes whose outcome stands and that a document states.
func (s State) VotesStatedIn(ref OfficialRef) map[ItemID][]Voting {
	items := s.ItemsConcludedIn(ref)
	ownItem, ownID, isAboutVote := ref.Vote()
	if isAboutVote {
		items = []ItemID{ownItem}
	} else if ref.Type == official.OpinionSummary {
		items = []ItemID{ConsultationItem}
	}

	isStated := func(m Matter, v Voting) bool {
		switch ref.Type {
		case official.Resolution:
			return m.ID == ownID
		case official.VoteProtocol:
			return v.ID == ownID
		case official.Notice:
			return m.Kind != Procedural
		default:
			return true
		}
	}

	out := map[ItemID][]Voting{}
	for _, item := range items {
		for _, m := range s.Contents[item].Matters() {
			for _, v := range slices.Concat(m.Amendments, m.Deciding) {
				if isStated(m, v) {
					out[item] = append(out[item], v)
				}
			}
		}
	}

	return out
}

// ItemsConcludedIn lists, in agenda order, the items whose conclusions a document prints if they have one.
func (s State) ItemsConcludedIn(ref OfficialRef) (out []ItemID) {
	if (ref.Type != official.Minutes && ref.Type != official.Notice) || ref.Key != "" {
		return nil
	}

	for _, id := range s.Agenda {
		if id == ref.Item || (ref.Item == "" && !s.Items[id].Restricted) {
			out = append(out, id)
		}
	}

	return out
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
		if v, _ := s.OfficialDocument(ref).Version(r.Version); r.Purpose == official.ReturnMarks && v.Returned.At.IsZero() {
			continue // the marked file has been replaced
		}

		isOnDocument := r.Type == ref.Type && r.Key == ref.Key
		isOwnRemark := w.IsMember && r.By == who
		mayRead := w.IsSecretary || w.IsChair || isOwnRemark
		if isOnDocument && mayRead {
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

// ReadableOfficialVersions lists the versions whose files a person may read, in the order of RecordedOfficialRefs and then
// oldest first.
func (s State) ReadableOfficialVersions(who PersonID) (out []OfficialVersion) {
	for _, ref := range s.RecordedOfficialRefs() {
		for _, v := range s.OfficialDocument(ref).Versions {
			if v.File.Hash != "" && s.OfficialViewer(who, ref).MayRead(v) {
				out = append(out, OfficialVersion{ref, v})
			}
		}
	}
	return out
}

// ReadableFilesOf returns the files that a person gets of one of their ReadableOfficialVersions.
func (s State) ReadableFilesOf(who PersonID, v OfficialVersion) []official.File {
	if w := s.OfficialViewer(who, v.Ref); w.IsSecretary || w.IsChair {
		return append(v.Files(), v.UnissuedScans()...)
	}
	return v.Files()
}

// FindOfficialFile returns the version that has a file or an earlier draft, if the person may read it under an item, or under any if
// item is "".
func (s State) FindOfficialFile(who PersonID, item ItemID, hash string) (OfficialVersion, bool) {
	isWanted := func(f official.File) bool { return f.Hash == hash }
	for _, v := range s.ReadableOfficialVersions(who) {
		isDraft := slices.ContainsFunc(s.readableDraftsOf(who, v), func(d official.EarlierDraft) bool { return isWanted(d.File) })
		if (item == "" || item == v.Ref.RouteItem()) && (isDraft || slices.ContainsFunc(s.ReadableFilesOf(who, v), isWanted)) {
			return v, true
		}
	}
	return OfficialVersion{}, false
}

// OfficialTitle returns the Vietnamese name of a version, such as "Biên bản số 07/BB-UBND". It never has the title of
// an item.
func (s State) OfficialTitle(v OfficialVersion) string {
	title := s.OfficialKindTitle(v.Ref)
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

// officialCommandOfClients returns the rules of an officialCommand that clients may send too.
func officialCommandOfClients[C officialCommand]() command[C] {
	return command[C]{decide: decideOfficial[C], byServer: decideOfficial[C], purposes: meetingsAndPolls, evenIf: closed}
}

func decideOfficial[C officialCommand](d *decision, c C) error { return d.decideOfficialCommand(c) }

func (d *decision) decideOfficialCommand(c officialCommand) error {
	ref, number := c.officialTarget()
	o := officialDecision{
		decision: d,
		ref:      ref,
		target:   official.Target{Type: ref.Type, Key: ref.Key, Version: number},
		viewer:   d.state.OfficialViewer(d.actor.Person, ref),
		document: d.state.OfficialDocument(ref),
	}

	o.version, _ = o.document.Version(number)
	switch {
	case !d.state.MaySeeMeeting(d.actor.Person) && o.viewer.Person == "":
		return newRefusal(NotFound, "meeting")
	case !ref.IsAdded() && !slices.Contains(d.state.OfficialRefs(), ref), ref.Item != "" && !d.state.MaySeeItem(d.actor.Person, ref.Item):
		return newRefusal(NotFound, "type")
	case !c.isAllowedFor(o.viewer):
		return newRefusal(NotAllowed, c.Kind())
	case d.state.IsCancelled(): // the server's commands skip the checks of the phase
		return newRefusal(BadState, "cancelled")
	case d.state.IsDiscarded():
		return newRefusal(NotFound, "meeting")
	}
	if err := d.requireInOffice(); err != nil {
		return err
	}

	switch c.(type) {
	case SubmitOfficial, ImportOfficial, ConfigureOfficial, RemoveOfficial:
		if number == 1 {
			return c.decide(o)
		}
	}

	if o.version.Version == 0 {
		return newRefusal(NotFound, "version")
	}

	switch c.(type) {
	case ApproveOfficial, SignOfficial, NumberOfficial, AttachOfficialScan, IssueOfficial:
		// Release 0.1.0 accepted any issuer at the submission.
		isOnItsWay := o.version.State == official.Submitted || o.version.State == official.Approved
		if err := o.checkIssuer(o.version.Issuing.Issuer); err != nil && isOnItsWay {
			return err
		}
	}

	return c.decide(o)
}

func (o officialDecision) record(e official.Event) { o.emit(o.ref.Item, e) }

func (o officialDecision) review() []Problem { return o.state.Review(o.ref, o.actor.Roster) }

func (o officialDecision) badState() error { return newRefusal(BadState, string(o.version.State)) }

// checkNotErased refuses an erased file. Nothing else keeps a command from overlapping with the erasure; see [H62].
func (d *decision) checkNotErased(f official.File) error {
	if d.actor.Roster.ErasedFiles[f.Hash] {
		return newRefusal(NotFound, "hash")
	}
	return nil
}

func checkOfficialFile(f official.File) error {
	_, err := checkFile(f.Hash, "file", f.Pages, f.Bytes)
	return err
}

// officialEvents change an official document of the meeting or of an item, depending on their stream.
var officialEvents = []Body{
	official.Configured{},
	official.Removed{},
	official.VersionSubmitted{},
	official.CommentsRequested{},
	official.Commented{},
	official.VersionReturned{},
	official.VersionApproved{},
	official.VersionSigned{},
	official.VersionImported{},
	official.VersionScanned{},
	official.ScanReplaced{},
	official.VersionNumbered{},
	official.VersionIssued{},
	official.VersionExtended{},
	official.CorrectionStarted{},
}

var (
	_ = declareEvents(StreamMeeting, State.applyOfficial, officialEvents...)
	_ = declareEvents(StreamItem, inItem(Content.applyOfficial), officialEvents...)
)

func (s State) applyOfficial(e Event) State {
	s.Official = s.Official.Apply(e.Body.(official.Event), e.action())
	return s
}

func (c Content) applyOfficial(e Event) (Content, bool) {
	c.Official = c.Official.Apply(e.Body.(official.Event), e.action())
	return c, true
}

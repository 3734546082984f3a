package officialdocs

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/shared/domain/ink"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/org"
	"phonghop/shared/protocol"
)

// Target identifies the version and the file that the user saw when choosing an action. The server refuses the action
// if that is no longer the current file.
type Target struct {
	Meeting string
	Ref     meeting.OfficialRef
	Version int    // 1 for a document that was never submitted
	Hash    string // of the version's latest file; empty while the version is a draft
}

func (t Target) file() protocol.OfficialFile {
	return protocol.OfficialFile{Version: t.Version, Hash: t.Hash}
}

// Row is one version of a document, and the user's next step.
type Row struct {
	Target
	// ItemNumber and ItemTitle are set for a document about a restricted item.
	ItemNumber, ItemTitle string
	// Subject distinguishes several documents of a kind.
	Subject string
	// IsGenerated is true if the text comes from the record of the meeting, and can be edited.
	IsGenerated bool
	State       official.State // empty if the document was never submitted
	Step        official.Step
	// Number is the printed number, such as "07/BB-UBND", and Date is the document's date. Both are zero until it is
	// numbered.
	Number string
	Date   time.Time
	// CommentsUntil is the deadline for comments while the version accepts them, and otherwise zero.
	CommentsUntil time.Time
	Returned      bool
	// IsDue is true, in the result of BuildRows, for a document that is on its way or that the meeting needs, until it is issued.
	IsDue    bool
	FileName string
	// IsSigned means that an approved document lacks at most its number and seal.
	IsSigned bool
	Scan     protocol.ScanState
}

// NeedsResubmission reports whether the user must submit the document again, because its text has changed.
func (r Row) NeedsResubmission() bool {
	return r.State == official.Submitted && r.Step == official.StepSubmit
}

// Milestone records who took a step, and when. It is zero until the step is taken.
type Milestone struct {
	Name string
	At   time.Time
}

// Remark is a comment on the shown version, or the reason for returning or starting it.
type Remark struct {
	Milestone
	Purpose official.RemarkPurpose
	Text    string
}

// OldScan is a scan that was replaced or withdrawn after the issue.
type OldScan struct {
	Milestone
	Hash string
}

// View is the view model of one document.
type View struct {
	Office       OfficeChanges
	Status       agenda.Status
	MeetingTitle string
	// Loaded is false until the device has the meeting. Visible is false if the document has nothing for the user.
	Loaded, Visible bool
	// IsExternal is true if the user takes no part in the meeting.
	IsExternal bool
	// Row is the newest version for a secretary or a chair. For others it is the version that they are asked to
	// comment on, or else the one in force.
	Row
	// OtherVersions lists the other approved versions that the user may read, newest first.
	OtherVersions []Row
	Viewer        official.Viewer

	Submitted, Approved, Issued Milestone
	Signatures                  []official.Signature
	MissingSignatures           []official.SignerRole
	Signers                     official.Signers
	HasScan                     bool
	// InDocumentSystem, IsImported and HasReplaceableScan are as in official.Version. MayImport is true if the text may be one that the
	// document system has issued.
	InDocumentSystem, IsImported, HasReplaceableScan, MayImport bool
	// NextScanHash is that of the scan that is to replace the issued one, and OldScans lists the changes of the scan. Both are set only
	// for secretaries and chairs.
	NextScanHash string
	OldScans     []OldScan
	// ComparedHash is that of the file which Service.FetchDifferences compares.
	ComparedHash string
	// AmendedDraft is the draft of a resolution, if an amendment to it has passed.
	AmendedDraft meeting.DocumentID
	// ConfirmedDifferences is as in official.Version. IsOwnApproval is true if the user has approved the version in person.
	ConfirmedDifferences int
	IsOwnApproval        bool
	// OnPaper is the chair's approval on paper, or zero. Approved is then the secretary's entry. NeedsSignedScan is as in official.Version.
	OnPaper         Milestone
	NeedsSignedScan bool
	// PaperApprovers lists, for a secretary, the others who may approve the submitted version.
	PaperApprovers []meeting.Participant
	// Objections are those to the entry of this version's approval.
	Objections []agenda.OpenObjection
	// IsApprovalDenied means that this version cannot be issued because of such an objection, answered or not.
	IsApprovalDenied bool
	mayApprove       bool
	// LacksTimestamp, LacksValidationData and Extension are as in official.Version.
	LacksTimestamp, LacksValidationData bool
	Extension                           official.Extension
	// ScanPages and ApprovedPages count the pages of the scan, if any, and of the file that it must show.
	ScanPages, ApprovedPages int
	// OpenConclusions lists the discussed items whose conclusion is missing or not approved, while the text can change.
	// It is set only for secretaries and chairs, and only for documents that print conclusions.
	OpenConclusions []agenda.ItemRow
	// Problems is meeting.State.Review for a secretary, until the document is approved.
	Problems []meeting.Problem
	// LacksQuorumAtOpening is true while the minutes can change, if by the roll call a sitting reached its quorum only after it opened.
	LacksQuorumAtOpening bool
	Settings             official.Settings
	// IsRescheduled is true for an approved invitation if the meeting's time or place has changed since.
	IsRescheduled bool
	// TellersSign is true for the protocol of a manual count with tellers, who can sign only on paper.
	TellersSign bool
	// IssuerName is the name of the unit whose seal the document needs.
	IssuerName string
	// Issuing holds the issuer, signer and recipients of the approved file, or else of the next submission.
	Issuing org.Issuing
	// RequiredIssuer is the only unit that may issue a resolution. It is "" for other documents.
	RequiredIssuer       org.UnitID
	withUnconfirmedSeats []string // see resultsWithUnconfirmedSeats
	// IssuerProblem says why a resolution cannot be issued as it is, or is "".
	IssuerProblem meeting.Code
	// AdoptedVersion is the number of the draft's version that a resolution consists of, or 0.
	AdoptedVersion int
	// IsAdopted is true for such a resolution, also if the user does not see its meeting.
	IsAdopted bool

	// MainActions are the ways to take the next step, the usual one first. OtherActions are also allowed.
	MainActions, OtherActions []Action
	// SignerRole is the role in which ActionSign signs.
	SignerRole official.SignerRole
	// InSync is false while the device is offline or has unanswered commands. Actions that need the server must wait:
	// otherwise a submission could miss a conclusion that the user has just saved.
	InSync bool

	// The remaining fields come from the server, and are zero until it has answered. StatusErrorCode is set if the
	// request failed. Remarks are newest first. See protocol.OfficialStatus for the others.
	Remarks           []Remark
	Outdated, CanMail bool
	// ChangedSinceApproval takes the place of Outdated once the version is approved.
	ChangedSinceApproval bool
	NextSerial           int
	UnknownSerialYear    int
	StatedSerial         protocol.LastSerial
	Blanks               []string
	Source               protocol.UploadResponse
	HasTemplate          bool
	Addressees           []protocol.Addressee
	ImportedText         string
	StatusErrorCode      string
	// Marks are the chair's annotations on the returned file, whose hash is MarkedHash. Both are empty after the next submission.
	Marks      []ink.Stroke
	MarkedHash string

	// names and numbers, for Warnings
	omittedAssignees, passedBelowHalf, changedFigures, itemsWithoutDraft []string
	// tellers sign it, or another document of the meeting was signed on paper
	usesPaper bool
}

// BuildRows returns the documents that the user prepares, approves, is asked to comment on, or may read, in the order
// of meeting.State.OfficialRefs.
func BuildRows(c agenda.MeetingContext) (out []Row) {
	for _, ref := range c.State.OfficialRefs() {
		v, visible := shownVersion(c, ref)
		if !visible {
			continue
		}

		row := buildRow(c, ref, v)
		if ref.Item != "" && row.State == "" && row.Step == official.StepSubmit && !c.State.WasConsidered(ref.Item) {
			row.Step = official.StepNone // an item that was never discussed needs no minutes of its own
		}

		isFinished := row.State == official.Issued && !row.Step.NeedsAction()
		hasOpenStep := !isFinished && row.Step != official.StepNone && row.Step != official.StepRead
		row.IsDue = hasOpenStep && (row.State != "" || c.State.NeedsOfficial(ref))
		out = append(out, row)
	}

	return out
}

// shownVersion returns the version that View.Row describes.
func shownVersion(c agenda.MeetingContext, ref meeting.OfficialRef) (v official.Version, visible bool) {
	doc := c.State.OfficialDocument(ref)
	viewer := c.State.OfficialViewer(c.Me, ref)
	mayComment := viewer.IsMember && doc.Latest().AcceptsComments(c.CalendarTime())
	if viewer.IsSecretary || viewer.IsChair || viewer.Signs(doc.Latest()) || mayComment {
		return doc.Latest(), true
	}

	v, _ = doc.InForce()
	return v, viewer.Receives(v)
}

func buildRow(c agenda.MeetingContext, ref meeting.OfficialRef, v official.Version) Row {
	row := Row{
		Target:   Target{Meeting: c.ID, Ref: ref, Version: max(v.Version, 1)},
		State:    v.State,
		Step:     c.State.OfficialStepOn(c.Me, ref, c.View.Roster, c.Now),
		Number:   v.NumberText(),
		Date:     v.Number.Day(),
		Returned: !v.Returned.At.IsZero(),
		Scan:     protocol.ScanStateOf(v),
		FileName: protocol.OfficialFileName(c.State, meeting.OfficialVersion{Ref: ref, Version: v}),
	}
	if v.State != official.Draft { // a returned file no longer matches the text
		row.Hash = v.LatestFile().Hash
	}

	row.IsSigned = v.State == official.Approved &&
		!slices.ContainsFunc(v.MissingSignatures(ref.Type), func(r official.SignerRole) bool { return r != official.Seal })
	_, _, isAdopted := c.State.AdoptedText(ref)
	row.Subject = c.State.OfficialSubject(ref, v)
	row.IsGenerated = !isAdopted && !ref.IsAdded() && c.State.OfficialDocument(ref).Settings.Source.Hash == ""

	if v.AcceptsComments(c.CalendarTime()) {
		row.CommentsUntil = v.CommentsUntil
	}

	if ref.Item != "" {
		row.ItemNumber = c.State.ItemNumber(ref.Item)
		row.ItemTitle = c.State.ItemDetails(ref.Item).Title
	}

	return row
}

// BuildView returns the view of a document. status is the server's last answer about it, or zero.
func BuildView(c agenda.MeetingContext, ref meeting.OfficialRef, status protocol.OfficialStatus) View {
	notice, title, isReceived := receivedNotice(c, ref)
	if !isReceived || len(status.Document.Versions) == 0 {
		return buildView(c, ref, status)
	}

	// The device does not get the meeting, so the server's answer takes its place.
	c.State = meeting.State{
		Description: meeting.Description{Title: title},
		Phase:       meeting.Closed,
		Official:    official.Documents{status.Document},
	}

	out := buildView(c, ref, status)
	out.Step = status.Step
	out.Subject = notice.Subject
	out.IsExternal = true
	out.MainActions, out.OtherActions = out.actions(false)

	return out
}

func buildView(c agenda.MeetingContext, ref meeting.OfficialRef, status protocol.OfficialStatus) View {
	out := View{
		Status:       agenda.SyncStatusOf(c.View),
		MeetingTitle: c.State.Title,
		Loaded:       c.State.Exists(),
		InSync:       isInSync(c.View),
	}

	v, visible := shownVersion(c, ref)
	out.Ref = ref
	if !visible {
		return out
	}

	milestone := func(a official.Action) Milestone { return Milestone{c.PersonName(a.By), a.At} }
	out.Visible = true
	out.Row = buildRow(c, ref, v)
	out.Viewer = c.State.OfficialViewer(c.Me, ref)
	out.Approved = milestone(v.Approved)
	out.Issued = milestone(v.Issued)
	out.OnPaper = milestone(v.OnPaper)
	out.fillApproval(c, v)

	if v.State != official.Draft {
		out.Submitted = milestone(v.Submitted)
	}

	out.MissingSignatures = v.MissingSignatures(ref.Type)
	out.Signers = v.Signers
	out.HasScan = v.Scan.Hash != ""
	out.LacksTimestamp = v.LacksTimestamp()
	out.LacksValidationData = v.LacksValidationData()
	out.Extension = v.Extension
	out.ScanPages = v.Scan.Pages
	out.ApprovedPages = v.File.Pages

	for _, r := range v.Revisions {
		out.Signatures = append(out.Signatures, r.Signatures...)
	}

	for _, other := range slices.Backward(c.State.OfficialDocument(ref).Versions) {
		if other.Version != v.Version && other.IsFrozen() && out.Viewer.MayRead(other) {
			row := buildRow(c, ref, other)
			row.Step = official.StepNone
			out.OtherVersions = append(out.OtherVersions, row)
		}
	}

	for _, r := range slices.Backward(status.Remarks) {
		if r.Version == v.Version && r.Purpose != official.ReturnMarks {
			out.Remarks = append(out.Remarks, Remark{Milestone: milestone(r.Action), Purpose: r.Purpose, Text: r.Text})
		}
	}

	out.Marks, out.MarkedHash = marksOn(v, status)
	out.markOutdated(status.Outdated && status.Document.Latest().File == v.File, c.State.AcceptsOfficialSubmission(ref))
	out.UnknownSerialYear = status.UnknownSerialYear
	out.StatedSerial = status.StatedSerial
	out.NextSerial = status.NextSerial
	out.CanMail = status.Mail
	out.Blanks = status.Blanks
	out.HasTemplate = status.HasTemplate
	out.Addressees = status.Addressees
	out.ImportedText = status.ImportedText
	out.Source = status.Source
	_, adopted, _ := c.State.AdoptedText(ref)
	out.Settings = c.State.OfficialDocument(ref).Settings
	out.AdoptedVersion = adopted.Number
	out.IsAdopted = adopted.Number > 0 || status.IsAdopted
	out.Issuing = c.State.OfficialIssuing(ref, c.View.Roster, org.DateOf(c.Now))

	if !v.IsFrozen() {
		out.fillOpenPoints(c)
	}

	out.fillOfficeChanges(c, v)
	out.fillScan(c, v)
	out.fillWarnings(c, v)
	out.omittedAssignees = status.OmittedAssignees

	if v.State != official.Draft && status.Document.Latest().File == v.File {
		out.changedFigures = status.ChangedFigures
	}

	out.SignerRole = out.signerRole(v)
	out.TellersSign = tellersSign(c.State, ref)
	out.usesPaper = out.TellersSign || v.OnPaper.By != "" || slices.ContainsFunc(c.State.Official, hasScan)
	out.MainActions, out.OtherActions = out.actions(c.State.AcceptsOfficialSubmission(ref))

	return out
}

// OfficeChanges is what has changed in the office since a document's meeting, and concerns its issue.
type OfficeChanges struct {
	// DepartedSigner is the name of a signer who has left office, or "".
	DepartedSigner string
	// OldIssuerName and NewIssuerName are set for a secretary if the issuer has been renamed, and the document is not approved.
	OldIssuerName, NewIssuerName string
}

func (v *View) fillOfficeChanges(c agenda.MeetingContext, version official.Version) {
	room := c.View.Roster
	today := org.DateOf(c.Now)
	if signer, ok := meeting.DepartedSigner(version, c.State.Body, room, today); ok {
		v.Office.DepartedSigner = signer.Name
		v.mayApprove = false
	}
	if version.IsFrozen() || !v.Viewer.IsSecretary {
		return
	}

	isSignedByChair := v.Issuing.Signer == "" && slices.Contains(v.Ref.Type.SignerRoles(), official.SecretarySigner)
	if isSignedByChair && room.StandingOn(c.State.Presiding, today).HasLeft {
		v.Office.DepartedSigner = c.PersonName(c.State.Presiding)
	}

	present := room.Org.Units[v.Issuing.Issuer]
	if old := room.Org.UnitOn(present.ID, c.State.DayOfNames(v.Ref, org.Issuing{}, c.Now)); old.IsRenamedBy(present) {
		v.Office.OldIssuerName = strings.Join(old.Letterhead.Name, " ")
		v.Office.NewIssuerName = strings.Join(present.Letterhead.Name, " ")
	}
}

// fillOpenPoints adds what can still be resolved in a document that is not approved.
func (v *View) fillOpenPoints(c agenda.MeetingContext) {
	isEditor := v.Viewer.IsSecretary || v.Viewer.IsChair
	if isEditor && v.IsGenerated {
		v.OpenConclusions = openConclusions(c, v.Ref)
		v.LacksQuorumAtOpening = reachedQuorumLate(c.State, v.Ref)
	}

	if v.Viewer.IsSecretary {
		v.Problems = c.State.Review(v.Ref, c.View.Roster)
	}
}

func (v *View) fillApproval(c agenda.MeetingContext, version official.Version) {
	v.NeedsSignedScan = version.NeedsSignedScan()
	v.mayApprove = v.Viewer.MayApprove(version)
	v.ConfirmedDifferences = version.ConfirmedDifferences
	v.IsOwnApproval = version.Approved.By == c.Me && version.OnPaper.By == ""
	if m, _ := c.State.MatterOfResolution(v.Ref); len(m.PassedAmendments()) > 0 {
		v.AmendedDraft = m.Text.Document
	}
	if v.Viewer.IsSecretary && version.State == official.Submitted {
		approvers := c.State.OfficialApprovers(v.Ref, version)
		v.PaperApprovers = slices.DeleteFunc(approvers, func(p meeting.Participant) bool { return p.Person == c.Me })
	}

	v.IsApprovalDenied = version.State == official.Approved && c.State.IsApprovalDenied(v.Ref, version.Version)
	subject := meeting.ApprovalSubject(official.Target{Type: v.Ref.Type, Key: v.Ref.Key, Version: version.Version})
	v.Objections = slices.DeleteFunc(c.OpenObjections(v.Ref.Item), func(o agenda.OpenObjection) bool { return o.Subject != subject })
}

func (v *View) fillScan(c agenda.MeetingContext, version official.Version) {
	v.InDocumentSystem = version.InDocumentSystem
	v.IsImported = version.IsImported
	v.HasReplaceableScan = version.HasReplaceableScan()
	v.MayImport = v.Ref.IsImportable() && c.View.Roster.Org.Units[v.Issuing.Issuer].Letterhead.UsesDocumentSystem
	v.ComparedHash = version.File.Hash
	if !v.Viewer.IsSecretary && !v.Viewer.IsChair {
		return
	}

	v.NextScanHash = version.NextScan.Hash
	v.ComparedHash = cmp.Or(version.NextScan, version.Scan, version.File).Hash
	for _, change := range version.ScanChanges {
		if change.Old.Hash != "" {
			v.OldScans = append(v.OldScans, OldScan{Milestone{c.PersonName(change.By), change.At}, change.Old.Hash})
		}
	}
}

func (v *View) markOutdated(isOutdated, acceptsSubmission bool) {
	v.Outdated = isOutdated && v.State == official.Submitted
	canBeCorrected := v.State == official.Issued && acceptsSubmission
	v.ChangedSinceApproval = isOutdated && (v.State == official.Approved || canBeCorrected)
	if v.Outdated && v.Viewer.IsSecretary {
		v.Step = official.StepSubmit
	}
}

func tellersSign(s meeting.State, ref meeting.OfficialRef) bool {
	item, id, _ := ref.Vote()
	v, _ := s.Contents[item].FindVote(id)
	return ref.Type == official.VoteProtocol && v.Cause == meeting.ClosedByManualTally && len(v.Tellers) > 0
}

func hasScan(d official.Document) bool { return d.Latest().Scan.Hash != "" }

func reachedQuorumLate(s meeting.State, ref meeting.OfficialRef) bool {
	if ref != (meeting.OfficialRef{Type: official.Minutes}) {
		return false
	}

	for n, sitting := range s.Sittings {
		atOpening, attended := 0, 0
		for who, a := range s.AttendanceAt(n + 1) {
			if s.People[who].Member && a.InRoom {
				attended++
				if a.AtOpening {
					atOpening++
				}
			}
		}

		if atOpening < sitting.Quorum.Needed && attended >= sitting.Quorum.Needed {
			return true
		}
	}

	return false
}

func openConclusions(c agenda.MeetingContext, ref meeting.OfficialRef) (out []agenda.ItemRow) {
	for _, id := range c.State.ItemsConcludedIn(ref) {
		row := c.BuildItemRow(id)
		isDecided := slices.ContainsFunc(row.Votes, func(v agenda.ItemVote) bool { return v.ResultAnnounced })
		_, parentRevision := c.State.Contents[row.Parent].Conclusion() // it covers the sub-items

		needsOne := c.State.ItemOutcome(id) == meeting.Finished &&
			row.Kind != meeting.ItemOther &&
			!isDecided &&
			parentRevision == 0 &&
			!c.State.IsBareHeading(id)
		if row.Conclusion.ApprovedAt.IsZero() && (row.Conclusion.Text != "" || needsOne) {
			out = append(out, agenda.ItemRow{ID: id, Number: row.Number, Title: row.Title, Conclusion: row.Conclusion})
		}
	}

	return out
}

// UnapprovedItemNumbers lists the items of OpenConclusions whose conclusion is written but not approved.
func (v View) UnapprovedItemNumbers() (out []string) {
	for _, i := range v.OpenConclusions {
		if i.Conclusion.Text != "" {
			out = append(out, i.Number)
		}
	}
	return out
}

// marksOn returns the marks of a returned version and their file, unless the status is about an earlier submission.
func marksOn(v official.Version, status protocol.OfficialStatus) (marks []ink.Stroke, hash string) {
	for _, r := range status.Remarks {
		if len(r.Marks) > 0 && v.State == official.Draft && r.Version == v.Version && status.Document.Latest().File == v.File {
			marks = append(marks, r.Marks...)
			hash = v.File.Hash
		}
	}
	return marks, hash
}

// MarkedPages returns the pages that have Marks, in order.
func (v View) MarkedPages() (pages []int) {
	for _, s := range v.Marks {
		pages = append(pages, s.Page)
	}
	slices.Sort(pages)
	return slices.Compact(pages)
}

package official

import (
	"encoding/json"
	"slices"
	"time"

	"phonghop/shared/domain/ink"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
)

// Target identifies the version that an event changes. The event's stream identifies the meeting and the item.
type Target struct {
	Type    Kind   `json:"type"`
	Key     string `json:"key,omitempty"`
	Version int    `json:"version"`
}

func (t Target) target() Target { return t }

// Event is an event that changes a version.
type Event interface {
	Kind() string
	target() Target
}

// Events of the meeting's stream, or of a restricted item's stream for that item's documents.
type (
	// Configured replaces a document's settings, and creates the document if necessary.
	Configured struct {
		Target
		Settings Settings `json:"settings,omitzero"`
	}
	// Removed deletes an added document that was never approved.
	Removed struct{ Target }
	// VersionSubmitted sends a file to the chair. It creates version 1, or replaces the file of a version that is not
	// approved.
	VersionSubmitted struct {
		Target
		File       File        `json:"file"`
		TextDigest string      `json:"text_digest"`
		Issuing    org.Issuing `json:"issuing"`
		IssuerName string      `json:"issuer_name,omitempty"`
		Source     File        `json:"source,omitzero"`
		Anchors    Anchors     `json:"anchors,omitzero"`
		Signers    Signers     `json:"signers,omitzero"`
	}
	// CommentsRequested lets the members read the submitted file, and comment on it until the deadline.
	CommentsRequested struct {
		Target
		Until time.Time `json:"until"`
	}
	// Commented records that the event's author has commented. RemarkAdded has the text.
	Commented struct{ Target }
	// VersionReturned sends a version back to the secretaries. RemarkAdded has the reason.
	VersionReturned struct{ Target }
	// VersionApproved freezes the file with the given hash.
	VersionApproved struct {
		Target
		Hash                 string        `json:"hash"`
		OnPaper              PaperApproval `json:"on_paper,omitzero"`
		ConfirmedDifferences int           `json:"confirmed_differences,omitempty"` // as in Version
		InDocumentSystem     bool          `json:"in_document_system,omitempty"`
	}
	// VersionImported gives a version that is not approved a file that the province's document system has issued, and freezes it. Like
	// VersionSubmitted, it may create version 1.
	VersionImported struct {
		Target
		File       File        `json:"file"`
		Issuing    org.Issuing `json:"issuing"`
		IssuerName string      `json:"issuer_name,omitempty"`
	}
	// VersionSigned appends a digitally signed revision.
	VersionSigned struct {
		Target
		File       File        `json:"file"`
		Signatures []Signature `json:"signatures"`
	}
	// VersionScanned sets Scan or, in a version that was issued, NextScan.
	VersionScanned struct {
		Target
		File File `json:"file"`
	}
	// ScanReplaced replaces the scan of a version that was issued, or withdraws it if File is zero. RemarkAdded has the reason.
	ScanReplaced struct {
		Target
		File File `json:"file,omitzero"`
		Mail bool `json:"mail,omitempty"`
	}
	// VersionNumbered sets or corrects the number. It removes the scan of a paper, which shows the previous number.
	VersionNumbered struct {
		Target
		Number Number `json:"number"`
	}
	// VersionIssued issues a version, which replaces the one issued before.
	VersionIssued struct {
		Target
		Hash    string            `json:"hash"` // of the issued file
		Mail    bool              `json:"mail,omitempty"`
		Readers []roster.PersonID `json:"readers,omitempty"`
	}
	// VersionExtended sets the Extension of a version that was issued, even if it has been replaced since.
	VersionExtended struct {
		Target
		Extension
	}
	// CorrectionStarted appends a draft, whose number is in Target. RemarkAdded has the reason.
	CorrectionStarted struct{ Target }
)

// RemarkAdded is an event of a secretaries' stream. Remarks are not in the meeting's stream, because guests and
// projectors read that stream, and a remark may quote any item.
type RemarkAdded struct {
	Target
	ID      string        `json:"id,omitempty"` // of a comment
	Purpose RemarkPurpose `json:"purpose"`
	Text    string        `json:"text"`
	Marks   []ink.Stroke  `json:"marks,omitempty"` // only for ReturnMarks
}

// Kind returns the event's stored name, which must never change.
func (Configured) Kind() string        { return "official.configured" }
func (Removed) Kind() string           { return "official.removed" }
func (VersionSubmitted) Kind() string  { return "official.version_submitted" }
func (CommentsRequested) Kind() string { return "official.comments_requested" }
func (Commented) Kind() string         { return "official.commented" }
func (VersionReturned) Kind() string   { return "official.version_returned" }
func (VersionApproved) Kind() string   { return "official.version_approved" }
func (VersionSigned) Kind() string     { return "official.version_signed" }
func (VersionScanned) Kind() string    { return "official.version_scanned" }
func (VersionImported) Kind() string   { return "official.version_imported" }
func (ScanReplaced) Kind() string      { return "official.scan_replaced" }
func (VersionNumbered) Kind() string   { return "official.version_numbered" }
func (VersionIssued) Kind() string     { return "official.version_issued" }
func (VersionExtended) Kind() string   { return "official.version_extended" }
func (CorrectionStarted) Kind() string { return "official.correction_started" }
func (RemarkAdded) Kind() string       { return "official.remark_added" }

// RemarkPurpose is the reason why a remark was written.
type RemarkPurpose string

// Purposes of a remark.
const (
	Comment          RemarkPurpose = "comment"
	ReturnReason     RemarkPurpose = "return"
	ReturnMarks      RemarkPurpose = "marks" // annotations on the file of the preceding return
	CorrectionReason RemarkPurpose = "correction"
	ScanReason       RemarkPurpose = "scan" // why a doubtful scan was issued, or an issued one was replaced or withdrawn
)

// Remark is a comment on a version, or the reason for returning or starting it.
type Remark struct {
	RemarkAdded
	Action
}

// HasMarksOn reports whether the remark holds marks on any version of the target's document.
func (r Remark) HasMarksOn(t Target) bool {
	return r.Purpose == ReturnMarks && r.Type == t.Type && r.Key == t.Key
}

// AppendRemark returns the remarks with one more. A return removes the marks of the document's previous return.
func AppendRemark(all []Remark, r Remark) []Remark {
	return append(slices.DeleteFunc(slices.Clone(all), func(o Remark) bool {
		return r.Purpose == ReturnReason && o.HasMarksOn(r.Target)
	}), r)
}

// MarksSize returns the bytes of the strokes in a JSON array.
func MarksSize(marks ...ink.Stroke) (size int) {
	for _, s := range marks {
		encoded, _ := json.Marshal(s) // cannot fail for numbers and strings
		size += len(encoded) + 1
	}
	return size
}

// Apply returns the documents after an event. It ignores an event for an older version, unless that was issued and the event is
// about its files.
func (all Documents) Apply(e Event, action Action) Documents {
	t := e.target()
	d := all.Find(t.Type, t.Key)
	switch e := e.(type) {
	case Configured:
		d.Settings = e.Settings
		return all.with(d)
	case Removed:
		return append(Documents(nil), slices.DeleteFunc(slices.Clone(all), d.is)...)
	}

	d.Versions = slices.Clone(d.Versions)
	if v, _ := d.Version(t.Version); v.WasIssued() {
		d.Versions[t.Version-1] = v.applyAfterIssue(e, action)
		return all.with(d)
	}

	_, submits := e.(VersionSubmitted)
	_, imports := e.(VersionImported)
	_, corrects := e.(CorrectionStarted)
	startsFirst := (submits || imports) && t.Version == 1
	startsCorrection := corrects && t.Version > 1
	if t.Version == len(d.Versions)+1 && (startsFirst || startsCorrection) {
		d.changeStates(Approved, Cancelled)
		d.Versions = append(d.Versions, Version{Version: t.Version, State: Draft})
	}

	if t.Version != len(d.Versions) || t.Version == 0 {
		return all
	}

	switch e.(type) {
	case VersionApproved, VersionImported:
		d.Versions[t.Version-1].Subject = d.Settings.Subject
	case VersionIssued:
		d.changeStates(Issued, Replaced)
	}

	d.Versions[t.Version-1] = d.Latest().apply(e, action)
	return all.with(d)
}

func (v Version) applyAfterIssue(e Event, action Action) Version {
	switch e := e.(type) {
	case VersionExtended:
		if old := v.Extension.File.Hash; old != "" {
			v.EarlierExtensions = append(slices.Clip(v.EarlierExtensions), old)
		}
		v.Extension = e.Extension
	case VersionScanned:
		v.NextScan = e.File
	case ScanReplaced:
		v.ScanChanges = append(slices.Clip(v.ScanChanges), ScanChange{Old: v.Scan, Action: action})
		v.Scan = e.File
		if v.IsImported {
			v.File = e.File
		}
		v.NextScan = File{}
		v.Mail = e.Mail
	}

	return v
}

func (d Document) is(o Document) bool { return o.Kind == d.Kind && o.Key == d.Key }

func (all Documents) with(d Document) Documents {
	at := slices.IndexFunc(all, d.is)
	if at < 0 {
		return append(slices.Clip(all), d)
	}
	return slices.Replace(slices.Clone(all), at, at+1, d)
}

// changeStates modifies d.Versions in place.
func (d Document) changeStates(from, to State) {
	for n := range d.Versions {
		if d.Versions[n].State == from {
			d.Versions[n].State = to
		}
	}
}

func (v Version) apply(e Event, action Action) Version {
	switch e := e.(type) {
	case VersionSubmitted:
		v = v.withFileAsEarlierDraft(e.File)
		v.State = Submitted
		v.Submitted = action
		v.Returned = Action{}
		v.File = e.File
		v.TextDigest = e.TextDigest
		v.Issuing = e.Issuing
		v.IssuerName = e.IssuerName
		v.Source = e.Source
		v.Anchors = e.Anchors
		v.Signers = e.Signers
	case CommentsRequested:
		v.CommentsUntil = e.Until
		v.WasCirculated = true
	case Commented:
		v.Commenters = append(slices.Clip(v.Commenters), action.By)
	case VersionReturned:
		v.State = Draft
		v.Returned = action
		v.CommentsUntil = time.Time{}
	case VersionApproved:
		v.State = Approved
		v.Approved = action
		v.OnPaper = e.OnPaper.Action(action.At)
		v.ConfirmedDifferences = e.ConfirmedDifferences
		v.InDocumentSystem = e.InDocumentSystem
	case VersionImported:
		v = Version{Version: v.Version, State: Approved, Approved: action, InDocumentSystem: true, IsImported: true}
		v.File = e.File
		v.Scan = e.File
		v.Issuing = e.Issuing
		v.IssuerName = e.IssuerName
	case VersionSigned:
		v.Revisions = append(slices.Clip(v.Revisions), Revision{File: e.File, Signatures: e.Signatures, Action: action})
	case VersionScanned:
		v.Scan = e.File
	case VersionNumbered:
		v.Number = e.Number
		if !v.InDocumentSystem {
			v.Scan = File{}
		}
	case VersionIssued:
		v.State = Issued
		v.Issued = action
		v.Mail = e.Mail
		v.Readers = e.Readers
	}

	return v
}

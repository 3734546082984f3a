// Package official models the path of a meeting's official documents, such as the minutes, from draft to issued:
//
//	draft -> submitted -> approved -> (signed or scanned, numbered) -> issued
//
// A [Document] has numbered versions. Approval freezes a [Version]; a correction is a new version. This package has the
// state and its events. The commands and permissions are in package meeting. All values are immutable, and the package
// has no clock, randomness or I/O.
package official

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
)

// Limits on official documents.
const (
	MaxVersions          = 20        // per document
	MaxSerial            = 9999      // highest number of a kind in a year; the letterhead has space for four digits
	MaxRemarkText        = 2000      // runes
	MaxRemarksSize       = 512 << 10 // bytes of the remarks in one stream; comments may use half of it
	MaxMarksSize         = 256 << 10 // bytes of the marks of one return, as MarksSize counts them
	MaxStreamMarksSize   = 1 << 20   // likewise, in one stream
	MaxAnnexAnchors      = 100       // per version
	MaxScanChanges       = 10        // per version
	MaxCommentsPerPerson = 10        // per version
	MaxCommentPeriod     = 90 * 24 * time.Hour
)

// RouteItem takes the place of the agenda item in the document routes, for files that belong to the whole meeting.
const RouteItem = "official"

// SignerRole is the purpose of a digital signature.
type SignerRole string

// Signer roles.
const (
	SecretarySigner SignerRole = "secretary" // the left signature block
	ChairSigner     SignerRole = "chair"     // the right or only signature block
	Seal            SignerRole = "seal"      // the office's seal, which also draws the number and the date
)

// State is the state of a version.
type State string

// States of a version.
const (
	Draft     State = "draft"     // returned by the chair, or started as a correction
	Submitted State = "submitted" // waits for the chair
	Approved  State = "approved"  // frozen; is being signed and numbered
	Issued    State = "issued"
	Replaced  State = "replaced"  // was issued, and a later version has been issued since
	Cancelled State = "cancelled" // was approved, and a correction was started before it was issued
)

// File is a PDF in the server's document store. Hash is its SHA-256 in lower-case hexadecimal.
type File struct {
	Hash  string `json:"hash"`
	Pages int    `json:"pages"`
	Bytes int64  `json:"bytes"`
}

// Anchor is a rectangle on a page, in points from the bottom left corner. Page starts at 1, and is 0 if the document
// has no such place.
type Anchor struct {
	Page   int     `json:"page"`
	X      float64 `json:"x"`
	Y      float64 `json:"y"`
	Width  float64 `json:"width"`
	Height float64 `json:"height"`
}

// Anchors holds the places of a frozen file that digital signatures draw in.
type Anchors struct {
	Secretary Anchor `json:"secretary,omitzero"`
	Chair     Anchor `json:"chair,omitzero"`
	Seal      Anchor `json:"seal,omitzero"`
	Number    Anchor `json:"number,omitzero"`
	Day       Anchor `json:"day,omitzero"`
	Month     Anchor `json:"month,omitzero"`
	Year      Anchor `json:"year,omitzero"`
	// Annexes are the further places for the number and the date, in the headings of annexes. There are at most MaxAnnexAnchors.
	Annexes []NumberAnchors `json:"annexes,omitempty"`
}

// NumberAnchors holds the places for a document's number, its date, or both.
type NumberAnchors struct {
	Number Anchor `json:"number,omitzero"`
	Day    Anchor `json:"day,omitzero"`
	Month  Anchor `json:"month,omitzero"`
	Year   Anchor `json:"year,omitzero"`
	// FontSize is in points.
	FontSize float64 `json:"font_size"`
	IsItalic bool    `json:"is_italic,omitempty"`
}

// Signature describes a digital signature that the server has verified.
type Signature struct {
	Role SignerRole `json:"role"`
	// Name is the subject of the certificate, and Issuer is its certificate authority.
	Name   string `json:"name"`
	Issuer string `json:"issuer,omitempty"`
	// Trusted is true if the certificate chains to an authority that the server trusts.
	Trusted bool `json:"trusted,omitempty"`
	// Timestamped is true if a timestamp authority that the server trusts has certified its time.
	Timestamped bool `json:"timestamped,omitempty"`
}

// Action records who took a step, and when.
type Action struct {
	By roster.PersonID `json:"by"`
	At time.Time       `json:"at"`
}

// PaperApproval is part of an event in which a secretary enters an approval on paper. A zero At stands for the time of the event.
type PaperApproval struct {
	Approver roster.PersonID `json:"approver"`
	At       time.Time       `json:"at,omitzero"`
}

// Action returns who approved and when, given the time of the event. It is zero for the zero PaperApproval.
func (p PaperApproval) Action(enteredAt time.Time) Action {
	if p.Approver == "" {
		return Action{}
	}
	return Action{By: p.Approver, At: cmp.Or(p.At, enteredAt)}
}

// Revision is a file that begins with the bytes of the previous one and adds digital signatures.
type Revision struct {
	File       File        `json:"file"`
	Signatures []Signature `json:"signatures"`
	Action
}

// Extension is a file that begins with the issued one, and adds what keeps its signatures verifiable after their certificates
// expire (PAdES B-LT and B-LTA). Timestamp is the certified time of its last document timestamp, or zero if it has none.
type Extension struct {
	File      File      `json:"file"`
	Timestamp time.Time `json:"timestamp,omitzero"`
	// Complete means that File has the certificates and revocation lists that show every signer as valid at a certified time.
	Complete bool `json:"complete,omitempty"`
}

// ScanChange records that the scan of an issued version was replaced or withdrawn. Old is zero if it had been withdrawn before.
type ScanChange struct {
	Old File `json:"old,omitzero"`
	Action
}

// Number is an entry of the register, which counts per Series and year. The zero value means no number.
type Number struct {
	Serial int    `json:"serial"` // 1 to MaxSerial
	Date   string `json:"date"`   // the document's date, as 2006-01-02
}

// Day returns the date at midnight UTC, or the zero time if it is malformed.
func (n Number) Day() time.Time {
	day, _ := time.Parse(time.DateOnly, n.Date)
	return day
}

// Text returns the number as it is printed, such as "07/BB-UBND" (Decree 30/2020, annex I), or "" for the zero Number.
func (n Number) Text(symbol string) string {
	switch {
	case n.Serial == 0:
		return ""
	case symbol == "":
		return fmt.Sprintf("%02d", n.Serial)
	}
	return fmt.Sprintf("%02d/%s", n.Serial, symbol)
}

// Version is one version of a document. The zero Version stands for a document that was never submitted.
type Version struct {
	Version int   `json:"version"` // 1-based
	State   State `json:"state"`
	// File is the PDF that was submitted last. Approval freezes it. Its number and date are blank.
	File File `json:"file,omitzero"`
	// EarlierDrafts has the last MaxEarlierDrafts generated files that were submitted before it, oldest first.
	EarlierDrafts []EarlierDraft `json:"earlier_drafts,omitempty"`
	// WasCirculated means that the members were asked to comment on File.
	WasCirculated bool `json:"was_circulated,omitempty"`
	// TextDigest is a hash of the text of File. The server uses it to detect that the text or the facts have changed.
	TextDigest string  `json:"text_digest,omitempty"`
	Anchors    Anchors `json:"anchors,omitzero"`
	Signers    Signers `json:"signers,omitzero"`
	// Issuing is what File prints as its issuer, symbol, signing authority and recipients.
	Issuing org.Issuing `json:"issuing,omitzero"`
	// IssuerName is the name that the issuer has in File, for the register. It is empty in a version of release 0.1.0.
	IssuerName string `json:"issuer_name,omitempty"`
	// Source is the own or adopted text of which File is the fair copy. It is zero for a generated text.
	Source    File   `json:"source,omitzero"`
	Submitted Action `json:"submitted,omitzero"`
	// CommentsUntil is the deadline for the members' comments, or zero if they were not asked. Commenters has the
	// author of each comment. The texts are Remarks.
	CommentsUntil time.Time         `json:"comments_until,omitzero"`
	Commenters    []roster.PersonID `json:"commenters,omitempty"`
	// Returned is set from the chair's return until the next submission.
	Returned Action `json:"returned,omitzero"`
	// Approved is the step that froze the version. If OnPaper is set, that has the approver, and Approved the secretary who entered it.
	Approved Action `json:"approved,omitzero"`
	OnPaper  Action `json:"on_paper,omitzero"`
	// ConfirmedDifferences is how many differences between File and the adopted text the approver has confirmed.
	ConfirmedDifferences int `json:"confirmed_differences,omitempty"`
	// Subject is Settings.Subject at the time of approval. A correction may change the settings.
	Subject string `json:"subject,omitempty"`
	// InDocumentSystem means that the version is signed and numbered in the province's document system. IsImported means that it was
	// written and approved there too: File is then the file that it issued, and Approved says who brought that here.
	InDocumentSystem bool `json:"in_document_system,omitempty"`
	IsImported       bool `json:"is_imported,omitempty"`
	// Revisions holds the digitally signed files, oldest first.
	Revisions []Revision `json:"revisions,omitempty"`
	// Scan is the copy that was signed outside the room: the scan of the paper, or the file of the document system. NextScan is to
	// replace it in an issued version. ScanChanges has the replacements and withdrawals, oldest first.
	Scan        File         `json:"scan,omitzero"`
	NextScan    File         `json:"next_scan,omitzero"`
	ScanChanges []ScanChange `json:"scan_changes,omitempty"`
	Number      Number       `json:"number,omitzero"`
	Issued      Action       `json:"issued,omitzero"`
	// Readers are the recipients' accounts at the time of issue, without the participants who read the document anyway. Sorted.
	Readers []roster.PersonID `json:"readers,omitempty"`
	// Mail is true if the issued document is sent by e-mail.
	Mail bool `json:"mail,omitempty"`
	// Extension is the latest one. Each begins with the bytes of the previous one.
	Extension Extension `json:"extension,omitzero"`
	// EarlierExtensions has the hashes of the previous ones, which people may have saved.
	EarlierExtensions []string `json:"earlier_extensions,omitempty"`
}

// IsFrozen reports whether the version has been approved, so that its text can no longer change.
func (v Version) IsFrozen() bool { return !v.Approved.At.IsZero() }

// NeedsSignedScan reports whether the version was approved on paper, and nothing confirms that yet: it has neither a scan nor a
// digital signature that its signer has added in person. The signature of the secretary who entered the approval confirms nothing.
func (v Version) NeedsSignedScan() bool {
	isSignersOwn := func(r Revision) bool {
		isInRole := slices.ContainsFunc(r.Signatures, func(s Signature) bool { return s.Role == ChairSigner })
		return isInRole && r.By == v.Signers.Chair.Person && r.By != v.Approved.By
	}
	return v.OnPaper.By != "" && !v.isSignedOutside() && !slices.ContainsFunc(v.Revisions, isSignersOwn)
}

// isSignedOutside reports whether the version has a scan, or was issued with one.
func (v Version) isSignedOutside() bool { return v.Scan.Hash != "" || len(v.ScanChanges) > 0 }

// HasReplaceableScan reports whether the version was issued with a scan. That of an imported version cannot be withdrawn without a
// replacement, because it has no other file.
func (v Version) HasReplaceableScan() bool { return v.WasIssued() && v.isSignedOutside() }

// IsScanWithdrawn reports whether the version was issued with a scan that was wrong, and has no other yet. It stays in force, and its
// recipients read the approved file.
func (v Version) IsScanWithdrawn() bool { return v.Scan.Hash == "" && len(v.ScanChanges) > 0 }

// AnnouncedAt returns when the recipients were last told of the version: at its issue, or at a change of its scan.
func (v Version) AnnouncedAt() time.Time {
	if n := len(v.ScanChanges); n > 0 {
		return v.ScanChanges[n-1].At
	}
	return v.Issued.At
}

// WasIssued reports whether the version is issued or replaced.
func (v Version) WasIssued() bool { return v.State == Issued || v.State == Replaced }

// AcceptsComments reports whether members may comment at the given time.
func (v Version) AcceptsComments(now time.Time) bool {
	return v.State == Submitted && now.Before(v.CommentsUntil)
}

// NumberText returns the number as it is printed, or "" if there is none.
func (v Version) NumberText() string { return v.Number.Text(v.Issuing.Symbol) }

// LatestFile returns the file to show: the scan, or else the last signed revision, or else the submitted file.
func (v Version) LatestFile() File {
	switch {
	case v.Scan.Hash != "":
		return v.Scan
	case len(v.Revisions) > 0:
		return v.Revisions[len(v.Revisions)-1].File
	}
	return v.File
}

// SearchableFile returns the latest file that is not the scan, because a scan has no text.
func (v Version) SearchableFile() File {
	v.Scan = File{}
	return v.LatestFile()
}

// ArchivalFile returns the file for permanent keeping: the extension, or else the latest file.
func (v Version) ArchivalFile() File { return cmp.Or(v.Extension.File, v.LatestFile()) }

// IsSignedDigitally reports whether the latest file has digital signatures.
func (v Version) IsSignedDigitally() bool { return len(v.Revisions) > 0 && !v.isSignedOutside() }

// LacksValidationData reports whether the version is signed digitally and has no complete extension.
func (v Version) LacksValidationData() bool { return v.IsSignedDigitally() && !v.Extension.Complete }

// LacksTimestamp reports whether the time of a digital signature is certified neither by its own timestamp nor by a later one.
func (v Version) LacksTimestamp() bool {
	return v.IsSignedDigitally() && v.Extension.Timestamp.IsZero() && slices.ContainsFunc(v.Revisions, func(r Revision) bool {
		return slices.ContainsFunc(r.Signatures, func(s Signature) bool { return !s.Timestamped })
	})
}

// HasTimestampedSignature reports whether a digital signature of the latest file has a trusted timestamp of its own.
func (v Version) HasTimestampedSignature() bool {
	return v.IsSignedDigitally() && slices.ContainsFunc(v.Revisions, func(r Revision) bool {
		return slices.ContainsFunc(r.Signatures, func(s Signature) bool { return s.Timestamped })
	})
}

// MaxEarlierDrafts limits Version.EarlierDrafts.
const MaxEarlierDrafts = 20

// EarlierDraft is a file that a later submission of the same version has replaced.
type EarlierDraft struct {
	File
	Submitted     time.Time       `json:"submitted"`
	ReturnedBy    roster.PersonID `json:"returned_by,omitempty"`
	WasCirculated bool            `json:"was_circulated,omitempty"`
}

// withFileAsEarlierDraft prepares the submission of the next file.
func (v Version) withFileAsEarlierDraft(next File) Version {
	if v.File.Hash != "" && v.File != next && v.Source.Hash == "" {
		drafts := slices.DeleteFunc(slices.Clone(v.EarlierDrafts), func(d EarlierDraft) bool { return d.File == next })
		drafts = append(drafts, EarlierDraft{v.File, v.Submitted.At, v.Returned.By, v.WasCirculated})
		v.EarlierDrafts = drafts[max(len(drafts)-MaxEarlierDrafts, 0):]
	}
	v.WasCirculated = !v.CommentsUntil.IsZero()
	return v
}

// Files returns the files that all readers of the version get, oldest first.
func (v Version) Files() []File {
	out := []File{v.File}
	for _, r := range v.Revisions {
		out = append(out, r.File)
	}
	return slices.DeleteFunc(append(out, v.Scan, v.Extension.File), func(f File) bool { return f.Hash == "" })
}

// UnissuedScans returns the scans that only the meeting's secretaries and chairs get: the wrong ones, and NextScan.
func (v Version) UnissuedScans() (out []File) {
	for _, c := range v.ScanChanges {
		out = append(out, c.Old)
	}
	return slices.DeleteFunc(append(out, v.NextScan), func(f File) bool { return f.Hash == "" })
}

// HasSignature reports whether the version has a digital signature in the role.
func (v Version) HasSignature(role SignerRole) bool {
	return slices.ContainsFunc(v.Revisions, func(r Revision) bool {
		return slices.ContainsFunc(r.Signatures, func(s Signature) bool { return s.Role == role })
	})
}

// MissingSignatures returns the digital signatures that a version of this kind still needs, in order. A version with a
// scan needs none.
func (v Version) MissingSignatures(kind Kind) []SignerRole {
	if v.isSignedOutside() {
		return nil
	}
	return slices.DeleteFunc(kind.SignerRoles(), v.HasSignature)
}

// Document is an official document with its versions, oldest first.
type Document struct {
	Kind Kind `json:"kind"`
	// Key distinguishes several documents of one kind. It is empty for a kind's main document.
	Key      string    `json:"key,omitempty"`
	Settings Settings  `json:"settings,omitzero"`
	Versions []Version `json:"versions,omitempty"`
}

// Latest returns the newest version, or the zero Version if there is none.
func (d Document) Latest() Version {
	v, _ := d.Version(len(d.Versions))
	return v
}

// Version returns the version with the given 1-based number.
func (d Document) Version(number int) (Version, bool) {
	if number < 1 || number > len(d.Versions) {
		return Version{}, false
	}
	return d.Versions[number-1], true
}

// InForce returns the issued version that has not been replaced.
func (d Document) InForce() (Version, bool) {
	return d.Version(slices.IndexFunc(d.Versions, func(v Version) bool { return v.State == Issued }) + 1)
}

// Predecessor returns the version that the newest version corrects: the last one that was issued, or else the one
// before it. ok is false if there is only one version.
func (d Document) Predecessor() (v Version, ok bool) {
	for n := len(d.Versions) - 2; n >= 0; n-- {
		if d.Versions[n].WasIssued() {
			return d.Versions[n], true
		}
	}
	return d.Version(len(d.Versions) - 1)
}

// Documents holds the documents of a meeting, or of a restricted item, in the order of their first event.
type Documents []Document

// Find returns a document. It has no versions if it was never submitted.
func (all Documents) Find(kind Kind, key string) Document {
	for _, d := range all {
		if d.Kind == kind && d.Key == key {
			return d
		}
	}
	return Document{Kind: kind, Key: key}
}

package protocol

import "time"

// Endpoints for erasing files. See [H60] to [H63].
const (
	FindErasableFiles Endpoint[None, ErasableFiles]        = "GET /v1/erasable-files{?q}"
	ListErasures      Endpoint[None, Erasures]             = "GET /v1/erasures"
	RequestErasure    Endpoint[EraseFileRequest, Erasures] = "PUT /v1/erasures/{hash}"
	ApproveErasure    Endpoint[None, Erasures]             = "POST /v1/erasures/{hash}/approval"
	AllowErasedUpload Endpoint[None, Erasures]             = "POST /v1/erasures/{hash}/upload-permission"
	WithdrawErasure   Endpoint[None, Erasures]             = "DELETE /v1/erasures/{hash}"
)

// Limits on erasures; see SPEC.md, [H60].
const (
	// ErasureListLength is the greatest number of entries in ErasableFiles, and of finished erasures in Erasures.
	ErasureListLength = 50
	// ErasureReasonLength is the greatest length of EraseFileRequest.Reason, in runes.
	ErasureReasonLength = 300
)

// Error codes of erasures.
const (
	CodeOfficialRecord = "official_record" // the file was voted on, counted, confirmed or graded, or is part of an approved document
	CodeUsedElsewhere  = "used_elsewhere"  // the file is used in more places than the request confirms
	CodeErasureLimit   = "erasure_limit"   // an uploader may erase no more files today, or not this one again
	CodeSecondPerson   = "second_person"   // an erasure or an export of the office needs another person's approval
)

// ErasableFiles is the response of GET /v1/erasable-files.
type ErasableFiles struct {
	Files []ErasableFile `json:"files"` // the most recently added first
	// SecondPerson is true if an erasure needs another person's approval.
	SecondPerson bool `json:"second_person,omitempty"`
}

// ErasableFile is a file that the caller may ask to erase.
type ErasableFile struct {
	Hash string    `json:"hash"`
	Name string    `json:"name"`
	At   time.Time `json:"at"` // when it was last added
	// Meetings are the titles of the caller's meetings and shelves that have or once had the file.
	Meetings []string `json:"meetings,omitempty"`
	// Places counts all agenda items and folders that have or once had the file, or a related one that is erased with it. It includes
	// those that the caller cannot see. All tasks together count as one.
	Places int `json:"places"`
	// Related are the other files from the same upload, the kept ones first. It has at most ErasureListLength entries.
	Related []RelatedFile `json:"related,omitempty"`
}

// RelatedFile is a file that comes from the same upload as the one to erase. See [H60a].
type RelatedFile struct {
	// Name is empty unless the caller manages the file.
	Name   string     `json:"name,omitempty"`
	Origin FileOrigin `json:"origin"`
	// IsKept is true if the file is protected from erasure. The others are erased too.
	IsKept bool `json:"is_kept,omitempty"`
}

// FileOrigin is how a file was made.
type FileOrigin string

// The origins of a file.
const (
	OriginUpload   FileOrigin = "upload" // the others were made from it; it may also be a filled template
	OriginTurned   FileOrigin = "turned"
	OriginFairCopy FileOrigin = "fair_copy"
	OriginSigned   FileOrigin = "signed"
)

// EraseFileRequest is the body of PUT /v1/erasures/{hash}.
type EraseFileRequest struct {
	Reason string `json:"reason"`
	// Places confirms ErasableFile.Places. Zero means one.
	Places int `json:"places,omitempty"`
}

// ErasureState is the progress of an erasure.
type ErasureState string

// The states of an erasure, in order.
const (
	ErasureWaiting  ErasureState = "waiting" // for a second person; the file can still be read
	ErasureErasing  ErasureState = "erasing" // the file cannot be read, but the server's disk may still hold parts of it
	ErasureErased   ErasureState = "erased"
	ErasureRestored ErasureState = "restored" // the file was uploaded again, with permission
)

// Erasures is the response of the routes under /v1/erasures.
type Erasures struct {
	Erasures []Erasure `json:"erasures"` // the unfinished ones, then the finished ones; each group newest first
	// BackupsListed is false if the server makes no backups itself, or cannot read their folder.
	BackupsListed bool `json:"backups_listed,omitempty"`
}

// Erasure is a request to erase a file, and its progress.
type Erasure struct {
	Hash string `json:"hash"`
	// Name is the file's name. It is sent only to those who may see the file in a meeting, and to the requester.
	Name        string       `json:"name,omitempty"`
	Reason      string       `json:"reason"`
	Places      int          `json:"places"`
	State       ErasureState `json:"state"`
	RequestedBy string       `json:"requested_by"`
	RequestedAt time.Time    `json:"requested_at"`
	ApprovedBy  string       `json:"approved_by,omitempty"`
	FinishedAt  time.Time    `json:"finished_at,omitzero"`
	// Related is ErasableFile.Related, without names.
	Related []RelatedFile `json:"related,omitempty"`
	// UploadAllowed is true while the erased bytes may be uploaded again. MayAllowUpload is true if the caller can permit that.
	UploadAllowed  bool `json:"upload_allowed,omitempty"`
	MayAllowUpload bool `json:"may_allow_upload,omitempty"`
	// Backups are the server's scheduled backups that still hold the file or its text, newest first.
	Backups []Backup `json:"backups,omitempty"`
}

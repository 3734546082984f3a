package protocol

import (
	"time"

	"phonghop/shared/domain/meeting"
)

// Endpoints for the files that a restore has brought back, for administrators. See [E18].
const (
	ListRestoredFiles   Endpoint[None, RestoredFiles]                  = "GET /v1/restored-files"
	DecideRestoredFiles Endpoint[RestoredFilesDecision, RestoredFiles] = "POST /v1/restored-files/decisions"
)

// MaxRestoredFiles limits RestoredFiles.Files and RestoredFilesDecision.Hashes.
const MaxRestoredFiles = 100

// HeldFiles counts the files that are withheld after a restore, and those of them that no administrator has decided on.
type HeldFiles struct {
	Count     int `json:"count"`
	Undecided int `json:"undecided,omitempty"`
}

// RestoredFiles lists the files that are withheld because they were erased, recalled or given rules after the restored backup.
type RestoredFiles struct {
	Files []RestoredFile `json:"files"`          // the undecided ones first
	More  int            `json:"more,omitempty"` // how many are not listed
}

// RestoredFile says what happened to a file after the restored backup.
type RestoredFile struct {
	Hash string `json:"hash"`
	// Name and MeetingTitle are sent only to a secretary who manages a use of the file, and never for a state secret.
	Name         string `json:"name,omitempty"`
	MeetingTitle string `json:"meeting_title,omitempty"`
	// Handling has the rules that the file got. Its Recall is meeting.RecallNow if the file was recalled.
	Handling meeting.Handling `json:"handling,omitzero"`
	Erasure  *LostErasure     `json:"erasure,omitempty"`
	Outcome  RestoreOutcome   `json:"outcome,omitempty"`
}

// LostErasure is an erasure that the restored backup lacks.
type LostErasure struct {
	At          time.Time `json:"at"`
	RequestedBy string    `json:"requested_by"`
	Reason      string    `json:"reason,omitempty"` // empty if it could not be read
}

// RestoreOutcome says why a file is still withheld after RestoreApply. It is empty for an undecided file.
type RestoreOutcome string

// Outcomes. The values are stored.
const (
	OutcomeProtected  RestoreOutcome = "protected"   // the restored room does not allow the file to be erased
	OutcomeNoDocument RestoreOutcome = "no_document" // the restored room lacks a document that had the rules
)

// RestoreAction is an administrator's decision on a RestoredFile.
type RestoreAction string

// Actions.
const (
	RestoreApply   RestoreAction = "apply"   // erase the file again, or set its rules again
	RestoreDismiss RestoreAction = "dismiss" // leave the file as it is in the backup
)

// RestoredFilesDecision is the body of DecideRestoredFiles.
type RestoredFilesDecision struct {
	Action RestoreAction `json:"action"`
	Hashes []string      `json:"hashes"`
}

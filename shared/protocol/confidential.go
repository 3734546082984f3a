package protocol

import (
	"time"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/task"
)

// Endpoints for the states of files, and for confidential documents. See [A24] to [A27].
const (
	ListDeliveries        Endpoint[None, Deliveries]               = "GET /v1/meetings/{meeting}/items/{item}/deliveries/{document}"
	GetFileStates         Endpoint[FileStatesRequest, FileStates]  = "POST /v1/file-states"
	ListRecalls           Endpoint[None, Recalls]                  = "GET /v1/recalls"
	LiftRecall            Endpoint[None, Recalls]                  = "DELETE /v1/meetings/{meeting}/items/{item}/recalls/{document}"
	ConfirmRecall         Endpoint[RecallConfirmation, None]       = "POST /v1/recalls/confirmations"
	GetSecretRegister     Endpoint[None, SecretRegister]           = "GET /v1/secret-register"
	GetIndependentLAN     Endpoint[None, IndependentLAN]           = "GET /v1/independent-lan"
	DeclareIndependentLAN Endpoint[LANDeclaration, IndependentLAN] = "PUT /v1/independent-lan"
)

// HandlingParam is the query parameter with which a client states that it knows a document to be confidential, and
// enforces its rules. The value is "1".
const HandlingParam = "handling"

// CodeHandlingNotConfirmed refuses a confidential document to a request that lacks HandlingParam. For the other refusals, see
// meeting.FileState.Refusal and meeting.NeedsIndependentLAN.
const CodeHandlingNotConfirmed = "handling_not_confirmed"

// Reasons why the server's network is not an independent LAN.
const (
	LANDefaultRoute  = "default_route"  // the host has a route to public addresses
	LANNameServer    = "name_server"    // a name server resolves public names
	LANInterfaces    = "interfaces"     // the host is connected to more than one network
	LANPublicAddress = "public_address" // the host has a public address
)

// StampPages is the number of pages in which a secrecy stamp is looked for: the first, and the next in case of a cover.
const StampPages = 2

// CopyKind says under which rules a device has received a file.
type CopyKind string

// Kinds of copies.
const (
	CopyClean       CopyKind = "" // any part of an ordinary file
	CopyWatermarked CopyKind = "watermarked"
	CopyOnlineOnly  CopyKind = "online_only" // watermarked pages that the device may show, but not store
)

// CopyKindUnder returns the kind of the copies that are sent under some rules.
func CopyKindUnder(rules meeting.Handling) CopyKind {
	switch {
	case rules.NoOffline:
		return CopyOnlineOnly
	case rules.IsConfidential():
		return CopyWatermarked
	}
	return CopyClean
}

// MaxFilesPerRequest limits each list of a FileStatesRequest and a RecallConfirmation, and FileStates.Delete.
const MaxFilesPerRequest = 200

type (
	// FileRef identifies a file in one place: an item or folder of a meeting or shelf, or else a task.
	FileRef struct {
		Meeting string         `json:"meeting,omitempty"`
		Item    meeting.ItemID `json:"item,omitempty"`
		Hash    string         `json:"hash"`
		Task    task.ID        `json:"task,omitempty"`
	}

	// FileCopy is what a device has received of a file in one place.
	FileCopy struct {
		FileRef
		Kind CopyKind `json:"kind,omitempty"`
	}

	// FileStatesRequest is the body of POST /v1/file-states.
	FileStatesRequest struct {
		// Version is the FileStates.Version up to which the device has applied the states of the files that it received, or "".
		Version string `json:"version,omitempty"`
		// Files lists further files that the device shows.
		Files []FileRef `json:"files,omitempty"`
		// Stored lists copies that the server may not know of, because they are older than its record of deliveries.
		Stored []FileCopy `json:"stored,omitempty"`
	}

	// FileStates is the response of POST /v1/file-states.
	FileStates struct {
		// Version changes whenever the state of any file in the room does. It is opaque.
		Version string `json:"version"`
		// States has the files that are not ordinary, of those that the device has received or asked about.
		States []FileState `json:"states,omitempty"`
		// Delete lists the copies that the device must delete, and then confirm.
		Delete []FileCopy `json:"delete,omitempty"`
	}

	// FileState is the state of a file in one place.
	FileState struct {
		FileRef
		meeting.FileState
	}

	// Recalls is the response of GET /v1/recalls.
	Recalls struct {
		Documents []Recall `json:"documents"` // those of the latest meeting first
	}

	// Recall is a confidential document that was removed, and whose rules still protect its files.
	Recall struct {
		Meeting  string             `json:"meeting"`
		Item     meeting.ItemID     `json:"item"`
		Document meeting.DocumentID `json:"document"`
		// MeetingTitle is the title of Meeting. Name is the name of the document's latest file, and Hashes are those of all its files.
		MeetingTitle string   `json:"meeting_title"`
		Name         string   `json:"name"`
		Hashes       []string `json:"hashes"`
		// IsFinal is true for a state secret, whose rules cannot be lifted.
		IsFinal bool `json:"is_final,omitempty"`
	}

	// IndependentLAN is the response of GET and PUT /v1/independent-lan.
	IndependentLAN struct {
		Declared bool      `json:"declared,omitempty"`
		By       string    `json:"by,omitempty"` // name of the administrator who last changed Declared
		At       time.Time `json:"at,omitzero"`
		Checked  time.Time `json:"checked,omitzero"`
		Problems []string  `json:"problems,omitempty"` // such as LANDefaultRoute
	}

	// LANDeclaration is the body of PUT /v1/independent-lan.
	LANDeclaration struct {
		Declared bool `json:"declared"`
	}

	// RecallConfirmation is the body of POST /v1/recalls/confirmations.
	RecallConfirmation struct {
		Deleted []FileCopy `json:"deleted"` // from FileStates.Delete
	}

	// Deliveries is the response of GET /v1/meetings/{meeting}/items/{item}/deliveries/{document}.
	Deliveries struct {
		Devices []Delivery `json:"devices"` // those that have not confirmed come first
		// IncompleteBefore is set if the document is older than the record of deliveries, or than a restore. A device that received it
		// before that time is listed only once it has connected again.
		IncompleteBefore time.Time `json:"incomplete_before,omitzero"`
	}

	// Delivery is a device that received any part of a document's files.
	Delivery struct {
		Person string    `json:"person"`
		Name   string    `json:"name"`
		Device Device    `json:"device"`
		At     time.Time `json:"at"`
		// Downloaded is true if the person saved a copy as a file, which a recall cannot delete.
		Downloaded bool `json:"downloaded,omitempty"`
		// Unconfirmed is true while the device has a copy that it must delete.
		Unconfirmed bool `json:"unconfirmed,omitempty"`
		// Deleted is when the device confirmed that it had deleted the last of its copies, or zero if it may still have one.
		Deleted time.Time `json:"deleted,omitzero"`
	}

	// SecretRegister is the response of GET /v1/secret-register.
	SecretRegister struct {
		Entries []SecretRegisterEntry `json:"entries"` // oldest first
	}

	// SecretRegisterEntry is one file with the grade "Mật". Meeting, Title and Recipients are empty unless the caller may
	// see its agenda item.
	SecretRegisterEntry struct {
		Number     string    `json:"number"` // such as "7", or "7/261231-1108" after a restore
		At         time.Time `json:"at"`
		By         string    `json:"by"` // name
		Pages      int       `json:"pages"`
		Recalled   bool      `json:"recalled,omitempty"`
		Meeting    string    `json:"meeting,omitempty"` // title
		Title      string    `json:"title,omitempty"`
		Recipients []string  `json:"recipients,omitempty"` // names
	}
)

// IsActive reports whether the server accepts and serves documents with the grade "Mật".
func (l IndependentLAN) IsActive() bool { return l.Declared && len(l.Problems) == 0 }

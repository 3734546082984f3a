package protocol

import "time"

// Endpoints for confidential documents. See [A25] to [A27].
const (
	ListDeliveries        Endpoint[None, Deliveries]               = "GET /v1/meetings/{meeting}/items/{item}/deliveries/{document}"
	ConfirmRecall         Endpoint[RecallConfirmation, None]       = "POST /v1/recalls/confirmations"
	GetSecretRegister     Endpoint[None, SecretRegister]           = "GET /v1/secret-register"
	GetIndependentLAN     Endpoint[None, IndependentLAN]           = "GET /v1/independent-lan"
	DeclareIndependentLAN Endpoint[LANDeclaration, IndependentLAN] = "PUT /v1/independent-lan"
)

// HandlingParam is the query parameter with which a client states that it knows a document to be confidential, and
// enforces its rules. The value is "1".
const HandlingParam = "handling"

// Codes with which a confidential document is refused. See also meeting.NeedsIndependentLAN and
// meeting.ConfidentialElsewhere.
const (
	CodeConfidential         = "confidential"           // the document is not available in this form
	CodeHandlingNotConfirmed = "handling_not_confirmed" // the request lacks HandlingParam
	CodeRecalled             = "recalled"               // the document has been recalled
)

// Reasons why the server's network is not an independent LAN.
const (
	LANDefaultRoute  = "default_route"  // the host has a route to public addresses
	LANNameServer    = "name_server"    // a name server resolves public names
	LANInterfaces    = "interfaces"     // the host is connected to more than one network
	LANPublicAddress = "public_address" // the host has a public address
)

// StampPages is the number of pages in which a secrecy stamp is looked for: the first, and the next in case of a cover.
const StampPages = 2

// MaxRecalledFiles limits Meetings.Recalled and RecallConfirmation.Hashes.
const MaxRecalledFiles = 500

type (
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

	// RecallConfirmation is the body of POST /v1/recalls/confirmations. It lists files that the device has deleted.
	RecallConfirmation struct {
		Hashes []string `json:"hashes"`
	}

	// Deliveries is the response of GET /v1/meetings/{meeting}/items/{item}/deliveries/{document}.
	Deliveries struct {
		Devices []Delivery `json:"devices"` // those that have not confirmed come first
	}

	// Delivery is a device that received pages of a confidential document.
	Delivery struct {
		Person string    `json:"person"`
		Name   string    `json:"name"`
		Device Device    `json:"device"`
		At     time.Time `json:"at"`
		// Downloaded is true if the person saved a watermarked copy, which a recall cannot delete.
		Downloaded bool `json:"downloaded,omitempty"`
		// Deleted is when the device confirmed that it had deleted the document, or zero.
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

package protocol

import (
	"time"

	"phonghop/shared/domain/roster"
)

// Endpoints for sessions, and for the WebSocket that a session opens.
const (
	SignIn             Endpoint[SignInRequest, Session]  = "POST /v1/sessions"
	SignOut            Endpoint[None, None]              = "DELETE /v1/sessions/current"
	IssueCacheKey      Endpoint[None, CacheKey]          = "POST /v1/sessions/current/cache-key"
	GetMe              Endpoint[None, Me]                = "GET /v1/me"
	IssueAdmissionCode Endpoint[None, SignInUnblockCode] = "POST /v1/people/{person}/admission"
	IssueSocketTicket  Endpoint[None, SocketTicket]      = "POST /v1/socket-ticket"
	OpenSocket         Endpoint[None, None]              = "GET /v1/socket{?ticket}"
)

type (
	// SignInRequest is the body of POST /v1/sessions.
	SignInRequest struct {
		Person string `json:"person"`
		PIN    string `json:"pin"`
		Device Device `json:"device"`
		// DeviceKey is a random secret of the device, at most MaxPINBytes bytes. Unlike Device.ID it is never shown or
		// logged, so nobody else can pose as the device.
		DeviceKey string `json:"device_key,omitempty"`
		// External means that PIN holds the directory password or the code of an OpenID Connect sign-in.
		External bool `json:"external,omitempty"`
		// Name is the person's full name, typed by the user. It replaces Person if the room hides its names.
		Name string `json:"name,omitempty"`
		// NewPIN replaces the PIN or password, if the server has asked for that.
		NewPIN string `json:"new_pin,omitempty"`
		// Code is an administrator's TOTP code or recovery code.
		Code string `json:"code,omitempty"`
		// SecondFactor asks for an administrator's sign-in with a password and TOTP, even if the profile does not.
		SecondFactor bool `json:"second_factor,omitempty"`
	}

	// Device describes a client device at sign-in.
	Device struct {
		ID     string `json:"id"` // random; persists across restarts
		Name   string `json:"name,omitempty"`
		Shared bool   `json:"shared,omitempty"` // used by several people
	}

	// Me is the signed-in person.
	Me struct {
		roster.Person
		// SharedDevice is Device.Shared of the sign-in.
		SharedDevice bool `json:"shared_device,omitempty"`
	}

	// Session is the response to a sign-in.
	Session struct {
		Token   string        `json:"token"`
		Person  roster.Person `json:"person"`
		Expires time.Time     `json:"expires"`
		// PINResets lists the times a secretary reset the person's PIN, oldest first. The client shows them to the
		// person.
		PINResets []PINReset `json:"pin_resets,omitempty"`
		// RecoveryCodes are set once, by the sign-in that sets up TOTP. Each replaces a TOTP code one time.
		RecoveryCodes []string `json:"recovery_codes,omitempty"`
	}

	// SocketTicket lets a browser open one WebSocket, as the query parameter "ticket".
	SocketTicket struct {
		Ticket string `json:"ticket"`
	}
)

// PINReset reports that a secretary set a person's PIN.
type PINReset struct {
	At          time.Time `json:"at"`
	SecretaryID string    `json:"secretary_id"` // the secretary's id
	Name        string    `json:"name"`         // the secretary's name at that time
}

// SignInUnblockCode is the response of POST /v1/people/{person}/admission. It holds a 9-digit code that lets a blocked
// person try to sign in again. The person first types Code into the PIN field, and then types the PIN.
type SignInUnblockCode struct {
	Code    string    `json:"code"`
	Expires time.Time `json:"expires"`
}

// CodeAdmissionAccepted is the response to a sign-in whose PIN field held a valid Admission code. It creates no
// session. The device may now try the PIN, even though the person's account is blocked.
const CodeAdmissionAccepted = "admission_accepted"

// SignInBlocked is the value of the "what" field in a CodeTooManyAttempts error when an account or an address has
// reached its limit of wrong PINs. Waiting may not lift the block, but an Admission code does.
const SignInBlocked = "blocked"

// Additional event types in the sign-in audit log (SignInRecord.What).
const (
	PINChanged          = "changed_pin" // by the person
	AdmissionIssued     = "admission"   // a secretary issued an admission code
	DeviceAdmitted      = "admitted"    // the code was used on this device
	PINGuessingDetected = "guessing"    // many wrong PINs for the person, or without one for many people
)

package protocol

import "time"

// PINReset reports that a secretary set a person's PIN.
type PINReset struct {
	At          time.Time `json:"at"`
	SecretaryID string    `json:"by"`   // the secretary's id
	Name        string    `json:"name"` // the secretary's name at that time
}

// SignInUnblockCode is the response of POST /v1/people/{person}/admission. It holds a 9-digit code that lets a blocked
// person try to sign in again. The person first types Code into the PIN field, and then types the PIN.
type SignInUnblockCode struct {
	Code    string    `json:"code"`
	Expires time.Time `json:"expires"`
}

// CodeAdmissionAccepted is the response to a sign-in whose PIN field held a valid Admission code. It creates no
// session. The device may now try the PIN, even though the person's account is blocked.
const CodeAdmissionAccepted = "admitted"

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

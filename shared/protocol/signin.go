package protocol

import "time"

// PINReset reports that a secretary set a person's PIN.
type PINReset struct {
	At   time.Time `json:"at"`
	By   string    `json:"by"`   // the secretary's id
	Name string    `json:"name"` // the secretary's name at that time
}

// Admission is the response of POST /v1/people/{person}/admission. The person
// types Code, 9 digits, in place of the PIN, and then the PIN.
type Admission struct {
	Code    string    `json:"code"`
	Expires time.Time `json:"expires"`
}

// CodeAdmitted answers a sign-in whose PIN field held an admission code. There
// is no session yet: the device may now try the PIN although the person is blocked.
const CodeAdmitted = "admitted"

// Blocked is the value of the "what" field in a CodeSlowDown error when an account or an address has reached its limit
// of wrong PINs. Waiting may not lift the block, but an Admission code does.
const Blocked = "blocked"

// Additional event types in the sign-in audit log (SignInRecord.What).
const (
	PINChanged      = "changed_pin" // by the person
	AdmissionIssued = "admission"   // a secretary issued an admission code
	DeviceAdmitted  = "admitted"    // the code was used on this device
	GuessingSeen    = "guessing"    // many wrong PINs for the person, or without one for many people
)

package protocol

import (
	"time"

	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/security"
)

// Endpoints for the security profile, approved devices, the idle lock and the account list. See [G30] to [G36].
const (
	Unlock               Endpoint[UnlockRequest, None]         = "POST /v1/sessions/current/unlock"
	PostponeIdleLock     Endpoint[IdleLockRequest, None]       = "PUT /v1/sessions/current/idle-lock"
	GetSecurity          Endpoint[None, Security]              = "GET /v1/security"
	SetSecurityProfile   Endpoint[roster.SetProfile, Security] = "PUT /v1/security"
	ReplaceRecoveryCodes Endpoint[None, Security]              = "POST /v1/security/recovery-codes"
	ApproveDevice        Endpoint[None, Security]              = "PUT /v1/security/devices/{device}"
	RejectDevice         Endpoint[None, Security]              = "DELETE /v1/security/devices/{device}"
	ListAccounts         Endpoint[None, AccountList]           = "GET /v1/accounts{?format}"
)

// These codes answer a sign-in whose PIN is correct, when the security profile requires more ([G31]). The client
// repeats the request with the missing field.
const (
	CodeDevicePending       = "device_pending"        // Problem.What is the device's code, for the administrator
	CodeNewPINRequired      = "new_pin_required"      // SignInRequest.NewPIN is missing
	CodeNewPasswordRequired = "new_password_required" // likewise, and it must not consist only of digits
	CodeTOTPSetup           = "totp_setup"            // Problem.What is the otpauth:// URI for an authenticator app
	CodeTOTPRequired        = "totp_required"         // SignInRequest.Code is missing
	CodeWrongTOTP           = "wrong_totp"
	CodeWeakPassword        = "weak_password"
)

// CodeOfficeAccountRequired refuses the correct PIN of a person who must sign in through the identity provider ([G25]).
const CodeOfficeAccountRequired = "office_account_required"

// These codes refuse a change of the security settings ([G30]).
const (
	CodeSecondFactorRequired = "second_factor_required"
	CodeSittingInProgress    = "sitting_in_progress"
)

// DeviceKeyHeader carries SignInRequest.DeviceKey in GET /v1/room, so that an approved device gets the names.
const DeviceKeyHeader = "X-Phonghop-Device-Key"

// Event types in the audit log that concern the security profiles.
const (
	DeviceApproved        = "device_approved"
	DeviceUnapproved      = "device_unapproved"
	RecoveryCodesIssued   = "recovery_codes"
	RecoveryCodeUsed      = "recovery_code_used"
	AccountLockedAsUnused = "locked_unused"
	ConsoleUnlock         = "console_unlock"
	AccountListRead       = "account_list"
)

// Kinds of account in an AccountList, besides those of roster.Kind.
const (
	AccountKindAdministrator = "administrator"
	AccountKindService       = "service"
)

type (
	// Security is the response of the routes under /v1/security.
	Security struct {
		Profile security.Profile `json:"profile,omitempty"`
		// SecondFactor is true if the caller signed in with a TOTP or recovery code.
		SecondFactor      bool `json:"second_factor,omitempty"`
		RecoveryCodesLeft int  `json:"recovery_codes_left,omitempty"`
		// RecoveryCodes is set only in the response that creates them.
		RecoveryCodes []string `json:"recovery_codes,omitempty"`
		// Devices lists the pending devices first, and then the approved ones. Each part is sorted newest first.
		Devices []DeviceApproval `json:"devices,omitempty"`
	}

	// DeviceApproval is a device that is approved or waits for approval.
	DeviceApproval struct {
		ID       string    `json:"id"`
		Code     string    `json:"code"`           // also shown on the device, for comparing by eye
		Name     string    `json:"name,omitempty"` // chosen by the device
		Person   string    `json:"person"`         // ID of the person who first entered a correct PIN on it
		Since    time.Time `json:"since"`
		Approved bool      `json:"approved,omitempty"`
	}

	// UnlockRequest is the body of POST /v1/sessions/current/unlock.
	UnlockRequest struct {
		PIN      string `json:"pin"`
		External bool   `json:"external,omitempty"` // as in SignInRequest
	}

	// IdleLockRequest is the body of PUT /v1/sessions/current/idle-lock.
	IdleLockRequest struct {
		// Seconds is the time until the app locks if there is no further input: at least 1. The server applies its own limit.
		Seconds int `json:"seconds"`
		// Key is a secret of at most MaxPINBytes that the app knows only while it is unlocked. It may be "".
		Key string `json:"key,omitempty"`
	}

	// AccountList is the response of GET /v1/accounts.
	AccountList struct {
		Accounts []AccountEntry `json:"accounts"`
	}

	// AccountEntry is one account of a person, a projector or another system. A time is zero if it is unknown.
	AccountEntry struct {
		ID            string    `json:"id"`
		Kind          string    `json:"kind"`
		Name          string    `json:"name"`
		Department    string    `json:"department,omitempty"`
		Locked        bool      `json:"locked,omitempty"` // for a service account: it has no valid key
		SecondFactor  bool      `json:"second_factor,omitempty"`
		Created       time.Time `json:"created,omitzero"`
		LastUsed      time.Time `json:"last_used,omitzero"`
		SecretChanged time.Time `json:"secret_changed,omitzero"`
	}
)

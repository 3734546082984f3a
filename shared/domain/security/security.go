// Package security defines the named security profiles of a room and the rules that each one implies.
//
// An administrator chooses one Profile, and the rest of the program reads its Policy. The stricter profiles follow the
// information system levels of Decree 331/2026 and TCVN 14423:2026. The package is pure: it has no clock or I/O.
package security

import "time"

// Profile names a set of security rules. It is stored in the roster.
type Profile string

// The profiles, from the least to the most strict.
const (
	Standard Profile = ""       // the default: everyone signs in with a PIN
	Level2   Profile = "level2" // an internal system that holds personal data
	Level3   Profile = "level3" // a system that is shared across a province or holds state secrets
)

// Profiles returns all profiles, from the least to the most strict.
func Profiles() []Profile { return []Profile{Standard, Level2, Level3} }

const day = 24 * time.Hour

// Policy holds the rules of a profile. A zero value switches its rule off.
type Policy struct {
	// AuditRetention is how long the audit log keeps a record. It is limited because records are personal data.
	AuditRetention time.Duration
	// AdminSecondFactor requires administrators to sign in with a password and a TOTP code instead of a PIN.
	AdminSecondFactor bool
	// AdminPasswordLifetime is the age at which an administrator must replace the password.
	AdminPasswordLifetime time.Duration
	// ChangeAtFirstSignIn requires people to replace a PIN that somebody else chose for them.
	ChangeAtFirstSignIn bool
	// IdleLock is the time without input after which a device asks for the PIN again, except during a sitting.
	IdleLock time.Duration
	// ShortIdleLock replaces IdleLock for administrators and on phones and tablets.
	ShortIdleLock time.Duration
	// UnusedAccountLimit is the time without use after which an account is locked.
	UnusedAccountLimit time.Duration
	// SecondPersonForErasing requires another person to approve the erasure of a file.
	SecondPersonForErasing bool
	// SecondPersonForExporting requires another person to approve an export of the whole office's content.
	SecondPersonForExporting bool
	// PersonalDataRetention is how long the private notes, private files and e-mail addresses of a person are kept after
	// the person was removed from the roster.
	PersonalDataRetention time.Duration
	// HideNames shows the list of names before sign-in only to approved devices.
	HideNames bool
	// DeviceApproval requires an administrator to approve each new device. Without it, the first successful sign-in on
	// a device approves it.
	DeviceApproval bool
	// OfficeAccountOnly refuses the PIN of a person who is linked to the identity provider, unless the provider is down.
	// Administrators are exempt: they have a second factor, and must be able to repair the provider's settings.
	OfficeAccountOnly bool
}

// Policy returns the rules of the profile. A profile that only a newer version knows gets the strictest rules.
func (p Profile) Policy() Policy {
	policy := Policy{AuditRetention: 365 * day}
	if p == Standard {
		return policy
	}

	policy.AdminSecondFactor = true
	policy.AdminPasswordLifetime = 60 * day
	policy.ChangeAtFirstSignIn = true
	policy.IdleLock = 15 * time.Minute
	policy.ShortIdleLock = 5 * time.Minute
	policy.UnusedAccountLimit = 45 * day
	policy.SecondPersonForErasing = true
	policy.PersonalDataRetention = 365 * day
	policy.SecondPersonForExporting = true
	policy.HideNames = true

	if p == Level2 {
		return policy
	}

	policy.AuditRetention = 730 * day
	policy.PersonalDataRetention = 90 * day
	policy.DeviceApproval = true
	policy.OfficeAccountOnly = true

	return policy
}

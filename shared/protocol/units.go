package protocol

import (
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
)

// Endpoints for units, positions and standing bodies. See [U1] to [U10].
const (
	ChangeOrg        Endpoint[org.Change, None]    = "POST /v1/organization/changes"
	ExportOrg        Endpoint[None, File]          = "GET /v1/organization/export"
	PreviewOrgImport Endpoint[File, ImportPreview] = "POST /v1/organization/import"
	LockAccount      Endpoint[AccountLock, None]   = "PUT /v1/people/{person}/lock"
	ListUnitMeetings Endpoint[None, UnitMeetings]  = "GET /v1/units/{unit}/meetings{?role,body,from,to}"
)

// UnitRole is a way in which a unit takes part in a meeting.
type UnitRole string

// The roles of a unit in a meeting. The empty role stands for any of them.
const (
	UnitHosts    UnitRole = "hosts"
	UnitAttends  UnitRole = "attends"
	UnitPrepares UnitRole = "prepares" // it prepares documents
)

// UnitMeetings is the response of GET /v1/units/{unit}/meetings.
type UnitMeetings struct {
	Meetings []UnitMeeting `json:"meetings"`
}

// UnitMeeting is a meeting with the units that take part in it. Its lists are sorted.
type UnitMeeting struct {
	MeetingSummary
	// AttendingUnits are invited, or have a participant on the day of the meeting.
	AttendingUnits []org.UnitID `json:"attending_units,omitempty"`
	// PreparingUnits are responsible for an unrestricted item, or have a person who is asked for its documents.
	PreparingUnits []org.UnitID `json:"preparing_units,omitempty"`
	// Invitations maps each invited unit to the people whom it has named.
	Invitations map[org.UnitID][]roster.PersonID `json:"invitations,omitempty"`
	// Visible is true if the caller may open the meeting.
	Visible bool `json:"visible,omitempty"`
}

// AccountLock is the body of PUT /v1/people/{person}/lock.
type AccountLock struct {
	On bool `json:"on"`
}

// CodeAccountLocked refuses a sign-in with the correct PIN, because an administrator has locked the account.
const CodeAccountLocked = "account_locked"

// CodeAccountProtected is the code of roster.ErrAccountProtected.
const CodeAccountProtected = "account_protected"

// CodeNameReserved refuses a unit's administrator a name that could be taken for another person's.
const CodeNameReserved = "name_reserved"

// CodeAmbiguousUnit refuses a name that several units have.
const CodeAmbiguousUnit = "ambiguous_unit"

// Event types in the sign-in log.
const (
	AccountLocked   = "locked"
	AccountUnlocked = "unlocked"
)

// Limits on a workbook of units and people.
const (
	MaxImportBytes = 5 << 20
	MaxImportRows  = 20_000
)

// ImportPreview is the response of POST /v1/organization/import. It describes what a workbook would change.
type ImportPreview struct {
	// Units are the units that the valid rows add, each after its parent.
	Units []org.Unit  `json:"units,omitempty"`
	Rows  []ImportRow `json:"rows"`
}

// ImportRow is one row of a workbook. It describes a person, a person's position, or only a unit.
type ImportRow struct {
	// Number is the row's number in the sheet, from 1.
	Number int `json:"number"`
	// Person is the person to add if NewPerson is set. Otherwise it has the name, title and unit as written in the row,
	// and the ID of the person, if any, whom a valid row names.
	Person roster.Person `json:"person,omitzero"`
	// NewPerson is true in the first row of a person who is not on the roster.
	NewPerson bool `json:"new_person,omitempty"`
	// NewUnit is true in the first row that names a unit of ImportPreview.Units.
	NewUnit bool `json:"new_unit,omitempty"`
	// Contact is set only if the row changes the person's contact details.
	Contact roster.Contact `json:"contact,omitzero"`
	// Honorific is set only if the row changes the form of address of a person on the roster.
	Honorific roster.Honorific `json:"honorific,omitempty"`
	// Position is set only if the row adds a position. Replaces is the stored position whose last day the row changes.
	Position org.Position `json:"position,omitzero"`
	Replaces org.Position `json:"replaces,omitzero"`
	// Succeeds is the stored position that ends on the day before Position begins.
	Succeeds org.Position `json:"succeeds,omitzero"`
	// Error is why the row is skipped: name, title, unit, order, contact, dates, overlap, id, ambiguous_person, name_reserved,
	// ambiguous_unit, not_allowed or too_many.
	Error string `json:"error,omitempty"`
}

// Package lists provides autocomplete suggestions for meeting fields: meeting and document types, venues, issuing
// bodies, units and positions, as named in Vietnam since July 2025. They are data rather than UI text, so they are not
// translated. Each file has one NFC entry per line, most common first.
package lists

import (
	_ "embed" // the files below
	"strings"
)

//go:embed meetings.txt
var meetings string

//go:embed documents.txt
var documents string

//go:embed units.txt
var units string

//go:embed positions.txt
var positions string

//go:embed places.txt
var places string

//go:embed issuers.txt
var issuers string

//go:embed recipients.txt
var recipients string

// Meetings returns the meeting types.
func Meetings() []string { return splitLines(meetings) }

// Documents returns the document types.
func Documents() []string { return splitLines(documents) }

// Units returns the names of units and organisations.
func Units() []string { return splitLines(units) }

// Positions returns the job titles.
func Positions() []string { return splitLines(positions) }

// Places returns the meeting rooms and other venues.
func Places() []string { return splitLines(places) }

// Issuers returns the bodies that convene meetings and issue their documents.
func Issuers() []string { return splitLines(issuers) }

// Recipients returns the usual recipients of a committee's notices and resolutions.
func Recipients() []string { return splitLines(recipients) }

func splitLines(file string) []string { return strings.Split(strings.TrimSpace(file), "\n") }

// Package lists provides autocomplete suggestions for meeting fields: meeting and document types, issuing
// bodies and positions, as named in Vietnam since July 2025. They are data rather than UI text, so they are not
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

//go:embed positions.txt
var positions string

//go:embed issuers.txt
var issuers string

//go:embed recipients.txt
var recipients string

// Meetings returns the meeting types.
func Meetings() []string { return splitLines(meetings) }

// Documents returns the document types.
func Documents() []string { return splitLines(documents) }

// Positions returns the job titles.
func Positions() []string { return splitLines(positions) }

// Issuers returns the bodies that convene meetings and issue their documents.
func Issuers() []string { return splitLines(issuers) }

// Recipients returns the usual recipients of a committee's notices and resolutions.
func Recipients() []string { return splitLines(recipients) }

func splitLines(file string) []string { return strings.Split(strings.TrimSpace(file), "\n") }

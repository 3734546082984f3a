// Package lists provides autocomplete suggestions for meeting types, document types and positions, as named in Vietnam since
// July 2025. They are data rather than UI text, so they are not translated. Each file has one NFC entry per line, most common first.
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

// Meetings returns the meeting types.
func Meetings() []string { return splitLines(meetings) }

// Documents returns the document types.
func Documents() []string { return splitLines(documents) }

// Positions returns the job titles.
func Positions() []string { return splitLines(positions) }

func splitLines(file string) []string { return strings.Split(strings.TrimSpace(file), "\n") }

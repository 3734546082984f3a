package meeting

import "strings"

// Documents are due this many working days before a regular or an extraordinary meeting.
const (
	RegularDocumentLeadDays       = 3
	ExtraordinaryDocumentLeadDays = 1
)

// DocumentLeadDays returns how many working days before a meeting of this kind its documents are due. The kind is free
// text; see Description.Kind.
func DocumentLeadDays(kind string) int {
	if k := strings.ToLower(kind); strings.Contains(k, "đột xuất") || strings.Contains(k, "bất thường") {
		return ExtraordinaryDocumentLeadDays
	}
	return RegularDocumentLeadDays
}

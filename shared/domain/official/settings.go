package official

import (
	"slices"

	"phonghop/shared/domain/org"
)

// Limits on Settings.
const (
	MaxAdded    = 50  // documents that the secretaries add to one meeting, or to one restricted item
	MaxSubject  = 300 // runes
	MaxFills    = 50
	MaxFillText = 60 // runes
)

// Settings holds what a secretary has chosen for one document. The zero value means the generated or adopted text,
// issued as the body's default says. At most one of Source, UseTemplate and Statistics is set.
type Settings struct {
	// Subject is the topic under which an added document or a resolution is listed. It is not printed. A resolution may have none.
	Subject string `json:"subject,omitempty"`
	// Issuing replaces the body's default if it has an issuer.
	Issuing org.Issuing `json:"issuing,omitzero"`
	// Source is the office's own text. For an adopted draft, it must have the words of the adopted version.
	Source File `json:"source,omitzero"`
	// UseTemplate lays out the generated text with the office's template.
	UseTemplate bool `json:"use_template,omitempty"`
	// Statistics makes an added Report the report on the meetings of a period (SPEC [H90]).
	Statistics org.Period `json:"statistics,omitzero"`
	// Fills holds the words for the dotted blanks of an own or adopted text, in reading order. KeepDots marks dots that
	// are no blank.
	Fills []string `json:"fills,omitempty"`
}

// KeepDots is the entry of Settings.Fills for dots that belong to the text.
const KeepDots = "…"

// Equal reports whether two normalized values are the same.
func (s Settings) Equal(o Settings) bool {
	return s.Subject == o.Subject &&
		s.Issuing.Equal(o.Issuing) &&
		s.Source == o.Source &&
		s.UseTemplate == o.UseTemplate &&
		s.Statistics == o.Statistics &&
		slices.Equal(s.Fills, o.Fills)
}

package generator

import (
	"slices"
	"time"

	"phonghop/server/internal/officialdocs/decree30"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/official"
)

// ForApproval returns an edited draft as it is approved and signed, for the newest version of history.
//
// The result is not labelled as a draft. If its kind is numbered, the number and the date are blank, whatever the draft
// says: both are known only when the document enters the register. A correction names the version that it replaces.
func (s MeetingData) ForApproval(doc decree30.Document, history official.Document) decree30.Document {
	doc.Head.Draft = false
	if history.Kind.IsNumbered() {
		doc.Head = s.head(history.Kind, time.Time{})
	}
	if note := s.ReplacementNote(history); note != "" {
		doc.Subject = append(slices.Clip(doc.Subject), note)
	}
	return doc
}

// ReplacementNote names the version that the newest one of history replaces. It is empty if none was issued.
func (s MeetingData) ReplacementNote(history official.Document) string {
	title := history.Kind.TitleWithKey(history.Key)
	old, ok := history.Predecessor()
	switch {
	case !ok || !old.WasIssued():
		return ""
	case old.Number.Serial == 0:
		return "(Thay thế " + title + " ban hành " + datefmt.LongDate(old.Issued.At.In(s.Zone)) + ")"
	}

	return "(Thay thế " + title + " số " + old.NumberText() + " " + datefmt.LongDate(old.Number.Day()) + ")"
}

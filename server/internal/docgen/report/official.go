package report

import (
	"strings"
	"time"

	"phonghop/server/internal/docgen/decree30"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/official"
)

// ForApproval returns an edited draft as it is approved and signed, for the newest version of history. It also returns
// the suffix of the document's number, such as "BB-UBND".
//
// The result is not labelled as a draft. If its kind is numbered, the number and the date are blank, whatever the draft
// says: both are known only when the document enters the register. A correction names the version that it replaces.
func (s MeetingData) ForApproval(draft decree30.Document, history official.Document) (doc decree30.Document, symbol string) {
	doc = draft
	doc.Head.Draft, doc.Title = false, strings.TrimPrefix(doc.Title, "Dự thảo ")
	if history.Kind.IsNumbered() {
		doc.Head.Number = blank
		if _, symbol, _ = strings.Cut(draft.Head.Number, "/"); symbol != "" {
			doc.Head.Number += "/" + symbol
		}
		doc.Head.PlaceAndDate = s.withBlankDate(draft.Head.PlaceAndDate)
	}
	if old, ok := history.Predecessor(); ok {
		doc.Subject = append(append([]string{}, doc.Subject...), s.replacementNote(history.Kind, old))
	}
	return doc, symbol
}

// withBlankDate replaces the date in a place and date line by blanks. It keeps the place, which may have been edited.
func (s MeetingData) withBlankDate(line string) string {
	const dateStart = ", ngày "
	blankLine := s.placeAndDate(time.Time{})
	if place, _, ok := strings.Cut(line, dateStart); ok {
		return place + blankLine[strings.LastIndex(blankLine, dateStart):]
	}
	return blankLine
}

func (s MeetingData) replacementNote(kind official.Kind, old official.Version) string {
	switch {
	case !old.WasIssued():
		return "(Thay thế bản đã duyệt " + datefmt.LongDate(old.Approved.At.In(s.Zone)) + ", chưa ban hành)"
	case old.Number.Serial == 0:
		return "(Thay thế " + kind.Title() + " ban hành " + datefmt.LongDate(old.Issued.At.In(s.Zone)) + ")"
	}
	return "(Thay thế " + kind.Title() + " số " + old.NumberText() + " " + datefmt.LongDate(old.Number.Day()) + ")"
}

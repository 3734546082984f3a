package generator

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"phonghop/server/internal/officialdocs/decree30"
	"phonghop/server/internal/officialdocs/record"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/official"
)

// ErrNotHeld is returned for a document that requires a sitting when none has been held.
var ErrNotHeld = errors.New("the meeting has not been held yet")

// Minutes returns the minutes of the meeting, or of s.Item, following form 1.9 of Decree 30/2020. The text is the same
// for every reader and has no private reasons for absence.
func (s MeetingData) Minutes() (decree30.Document, error) {
	m := s.Meeting
	sittings := s.coveredSittings()
	if len(sittings) == 0 {
		return decree30.Document{}, ErrNotHeld
	}

	last := sittings[len(sittings)-1]
	out := decree30.Document{
		Title:    "Biên bản " + m.Title,
		Author:   s.Room,
		Created:  s.documentTime(),
		FontSize: 13,
		Kind:     "BIÊN BẢN",
		Subject:  []string{m.Title},
	}

	out.Head.Draft = s.hasUnapprovedConclusion()
	out.Left, out.Right = s.minutesSignatures(last.Secretary, s.signingChair(last))

	out.Body = append(s.headerBlocks(sittings), decree30.Heading{Text: "I. THÀNH PHẦN THAM DỰ", Level: 1})
	for _, sitting := range sittings {
		out.Body = append(out.Body, s.attendancePart(sitting))
	}

	if item, ok := m.Item(s.Item); ok {
		title := item.Number + ". " + item.Title
		out.Created = last.Started.In(s.Zone)
		out.Title = "Biên bản " + title
		out.Subject = append(out.Subject, "Nội dung "+title)
		out.Body = append(out.Body, decree30.Heading{Text: "II. NỘI DUNG", Level: 1}, s.itemPart(item))
	} else {
		out.Body = append(out.Body, s.proceedingsBlocks()...)
	}

	out.Body = append(out.Body, decree30.Paragraph(s.closingText(last)+"./."))
	return s.issue(official.Minutes, out, last.Started), nil
}

// closingText states when the last sitting of the minutes ended, without a full stop. It has blanks while that is in progress.
func (s MeetingData) closingText(last record.Sitting) string {
	what := s.terms("Phiên họp")
	if last.Number < len(s.Meeting.Sittings) || (!s.Meeting.IsClosed && !last.Ended.IsZero()) {
		what = fmt.Sprint("Buổi ", last.Number)
	}

	switch {
	case last.Ended.IsZero():
		return what + " kết thúc lúc " + blank + " giờ " + blank + ", ngày " + blank + " tháng " + blank + " năm 20" + blank
	case last.IsTimeUnknown:
		return what + " kết thúc cùng ngày"
	}

	return what + " kết thúc lúc " + s.formatDateTime(last.Ended)
}

// sittingDay returns the date of a sitting. It is all that documents state of a sitting whose times are unknown: a blank for the
// hour would keep them from being submitted.
func (s MeetingData) sittingDay(x record.Sitting) string {
	return datefmt.LongDate(x.Started.In(s.Zone))
}

// hasUnapprovedConclusion reports whether the minutes and the notice print a conclusion that no chair has approved yet.
func (s MeetingData) hasUnapprovedConclusion() bool {
	return slices.ContainsFunc(s.Meeting.Items, func(i record.Item) bool {
		isPrinted := i.ID == s.Item || (s.Item == "" && !i.Restricted)
		return isPrinted && i.Conclusion.Text != "" && !i.Conclusion.IsApproved
	})
}

// coveredSittings returns the sittings in which s.Item was opened, or else all sittings.
func (s MeetingData) coveredSittings() []record.Sitting {
	item, _ := s.Meeting.Item(s.Item)
	return slices.DeleteFunc(slices.Clone(s.Meeting.Sittings), func(sitting record.Sitting) bool {
		return len(item.Sittings) > 0 && !slices.Contains(item.Sittings, sitting.Number)
	})
}

// nameablePersonFilter returns a function that reports whether these minutes may name a person. The minutes of a
// restricted agenda item name only the people who may see that item.
func (s MeetingData) nameablePersonFilter() func(record.Person) bool {
	item, _ := s.Meeting.Item(s.Item)
	return func(p record.Person) bool { return !item.Restricted || slices.Contains(item.Audience, p.Person) }
}

func (s MeetingData) secretaryOf(sitting record.Sitting) record.Person {
	if !s.nameablePersonFilter()(sitting.Secretary) {
		return record.Person{}
	}
	return sitting.Secretary
}

// signingChair returns the last person who presided over s.Item or over the sitting.
func (s MeetingData) signingChair(last record.Sitting) record.Person {
	if item, _ := s.Meeting.Item(s.Item); len(item.Sittings) > 0 {
		return item.Chair
	}
	return last.LastChair()
}

// headerBlocks returns the time, place, chair and secretary.
func (s MeetingData) headerBlocks(sittings []record.Sitting) (out []decree30.Block) {
	for _, x := range sittings {
		label := fmt.Sprint("Buổi ", x.Number)
		when := "từ " + s.formatDateTime(x.Started) + " đến " + s.formatEnd(x.Started, x.Ended)
		if len(s.Meeting.Sittings) == 1 {
			label = "Thời gian bắt đầu"
			when = s.formatDateTime(x.Started)
		}
		if x.IsTimeUnknown {
			label = strings.TrimSuffix(label, " bắt đầu")
			when = s.sittingDay(x)
		}
		out = append(out, decree30.LabeledParagraph(label, when+"."))
	}

	out = append(out,
		labeledValuePerSittingBlock("Địa điểm", sittings, func(x record.Sitting) string { return x.Place }),
		labeledValuePerSittingBlock("Chủ tọa", sittings, func(x record.Sitting) string {
			return capitalize(s.joinPeople(x.Chairs, "; sau đó: "))
		}))
	if !slices.ContainsFunc(sittings, func(x record.Sitting) bool { return s.secretaryOf(x).Person != "" }) {
		return out
	}

	return append(out,
		labeledValuePerSittingBlock("Thư ký", sittings, func(x record.Sitting) string {
			return cmp.Or(s.capitalizedNameWithHonorific(s.secretaryOf(x)), "không ghi nhận")
		}))
}

// labeledValuePerSittingBlock returns a labelled paragraph with the value that valueOf gives for the sittings. If all
// sittings have the same value, the value is printed once. Otherwise one value is printed per sitting.
func labeledValuePerSittingBlock(label string, sittings []record.Sitting, valueOf func(record.Sitting) string) decree30.Block {
	var numbered []string
	differ := false
	for _, x := range sittings {
		value := textOrFillInBlank(valueOf(x))
		numbered = append(numbered, fmt.Sprintf("Buổi %d: %s.", x.Number, value))
		differ = differ || valueOf(x) != valueOf(sittings[0])
	}

	if differ {
		return decree30.LabeledParagraph(label, strings.Join(numbered, " "))
	}

	return decree30.LabeledParagraph(label, textOrFillInBlank(valueOf(sittings[0]))+".")
}

func (s MeetingData) joinPeople(people []record.Person, separator string) string {
	names := make([]string, len(people))
	for i, p := range people {
		names[i] = s.nameWithHonorific(p)
	}
	return strings.Join(names, separator)
}

// proceedingsBlocks returns the agenda, the minutes of each item, and the notes that belong to no item.
func (s MeetingData) proceedingsBlocks() []decree30.Block {
	var agenda, items []decree30.Block
	for _, item := range s.Meeting.Items {
		agenda = append(agenda, s.agendaLine(record.PlannedItem{
			ID:         item.ID,
			Number:     item.Number,
			Title:      item.Title,
			Unit:       item.Unit,
			Restricted: item.Restricted,
		}))
		items = append(items, s.itemPart(item))
	}

	if len(s.Meeting.Notes) > 0 { // without a heading they would read as part of the last item
		items = append(items, decree30.BlockGroup{
			ID:     "other notes",
			Blocks: []decree30.Block{decree30.Heading{Text: "Ghi nhận khác", Level: 2}},
		})
		items = append(items, s.entryBlocks(s.Meeting.Notes)...)
	}

	return append(
		[]decree30.Block{
			decree30.Heading{Text: "II. CHƯƠNG TRÌNH", Level: 1},
			decree30.BlockGroup{ID: "programme", Blocks: orBlankLines(agenda)},
			decree30.Heading{Text: "III. NỘI DUNG", Level: 1},
		},
		items...,
	)
}

// agendaLine lists an item with who prepares it. A restricted item has no title.
func (s MeetingData) agendaLine(item record.PlannedItem) decree30.Block {
	text := item.Title
	if item.Restricted {
		text = "Nội dung có thành phần hạn chế"
	} else if preparation := s.preparationText(item); preparation != "" {
		text += " (" + preparation + ")"
	}
	return paragraphPart("item "+string(item.ID), item.Number+". "+text+".")
}

// paragraphPart returns a part with the given ID and one paragraph.
func paragraphPart(id, text string) decree30.BlockGroup {
	return decree30.BlockGroup{ID: id, Blocks: []decree30.Block{decree30.Paragraph(text)}}
}

// textOrFillInBlank returns text, or a blank to fill in if text is empty.
func textOrFillInBlank(text string) string {
	if text == "" {
		return strings.Repeat(blank, 6)
	}
	return text
}

// orBlankLines returns the blocks, or lines to fill in if there are none.
func orBlankLines(blocks []decree30.Block) []decree30.Block {
	if len(blocks) == 0 {
		return []decree30.Block{decree30.BlankLines(2)}
	}
	return blocks
}

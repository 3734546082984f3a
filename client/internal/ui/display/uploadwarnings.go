package display

import (
	"strings"

	"phonghop/client/internal/feature/desk"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// UploadWarnings returns the warnings of a finished upload, one per line, the most serious first.
func UploadWarnings(upload desk.Upload) string {
	var lines []string
	if upload.SecrecyStamp == meeting.GradeSecret {
		lines = append(lines, i18n.T("handling.stamp"))
	} else if upload.SecrecyStamp != "" {
		lines = append(lines, i18n.T("handling.stamp_too_high"))
	}

	if len(upload.MissingText) > 0 {
		lines = append(lines, i18n.T("desk.missing_text"))
		for _, missing := range upload.MissingText {
			lines = append(lines, "• "+describeMissingText(missing))
		}
		if more := upload.MissingTextCount - len(upload.MissingText); more > 0 {
			lines = append(lines, "• "+i18n.T("desk.missing_text_more", i18n.FormatNumber(more)))
		}
	}

	if len(upload.Omissions) > 0 {
		lines = append(lines, i18n.T("desk.omissions"))
	}

	for _, o := range upload.Omissions {
		lines = append(lines, "• "+describeOmission(o))
	}

	if upload.CommentsUnread {
		lines = append(lines, i18n.T("desk.comments_unread"))
	}
	if upload.MissingGlyphs {
		lines = append(lines, i18n.T("desk.lacks_letters"))
	}
	if upload.LegacyTextConverted {
		lines = append(lines, i18n.T("desk.legacy_text_converted"))
	}
	if len(upload.SubstitutedFonts) > 0 {
		lines = append(lines, i18n.T("desk.fonts_replaced", i18n.FormatNumber(upload.Pages), strings.Join(upload.SubstitutedFonts, ", ")))
	}

	return strings.Join(lines, "\n")
}

func describeMissingText(m protocol.MissingText) string {
	switch m.Place {
	case "page":
		return i18n.T("desk.added_text_on_page", m.Ref, m.Start, m.Words)
	case "table":
		return i18n.T("desk.missing_text_in_table", m.Ref, m.Words)
	case "cell":
		return i18n.T("desk.missing_text_in_cell", m.Ref, m.Words)
	case "slide":
		return i18n.T("desk.missing_text_in_slide", m.Ref, m.Words)
	case "footnote":
		return i18n.T("desk.missing_text_in_footnote", m.Start, m.Words)
	}

	return i18n.T("desk.missing_text_in_paragraph", m.Start, m.Words)
}

var omissionKeys = map[protocol.OmissionKind]string{
	protocol.OmittedAnimations: "desk.omitted_animations",
	protocol.OmittedSlides:     "desk.omitted_slides",
	protocol.OmittedSheets:     "desk.omitted_sheets",
	protocol.OmittedMedia:      "desk.omitted_media_on",
	protocol.OmittedValues:     "desk.omitted_values",
}

func describeOmission(o protocol.Omission) string {
	places := strings.Join(o.Places, ", ")
	if o.Count > len(o.Places) {
		places += ", …"
	}

	switch {
	case o.Kind == protocol.OmittedComments:
		return i18n.N("desk.omitted_comments", o.Count)
	case o.Kind == protocol.OmittedChanges:
		return i18n.T("desk.omitted_changes")
	case o.Kind == protocol.OmittedMedia && len(o.Places) == 0:
		return i18n.T("desk.omitted_media")
	}

	return i18n.T(omissionKeys[o.Kind], places)
}

package display

import (
	"strings"
	"time"

	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/shared/datefmt"
)

// FormatSchedule formats a planned time span in local time. It returns "" if starts is zero.
func FormatSchedule(starts, ends time.Time) string {
	if starts.IsZero() {
		return ""
	}
	starts, ends = starts.Local(), ends.Local()
	if i18n.IsWholeDay(starts, ends) {
		return i18n.FormatDate(starts)
	}
	if ends.IsZero() || starts.Format(time.DateOnly) != ends.Format(time.DateOnly) {
		return JoinWithDots(i18n.FormatDate(starts), datefmt.Time(starts))
	}
	return i18n.T("meetings.when", i18n.FormatDate(starts), datefmt.Time(starts), datefmt.Time(ends))
}

// TruncateForPreview truncates text to maxPreviewRunes, ending with an ellipsis.
func TruncateForPreview(text string) string {
	if r := []rune(text); len(r) > maxPreviewRunes {
		return string(r[:maxPreviewRunes-1]) + "…"
	}
	return text
}

// FormatDateTime formats a time and its date in the local zone.
func FormatDateTime(t time.Time) string {
	return datefmt.TimeAndDate(t.Local())
}

// maxPreviewRunes limits the length of a vote question or conclusion on the agenda. The detail screen shows the full
// text.
const maxPreviewRunes = 160

// JoinWithDots joins the non-empty parts with " · ".
func JoinWithDots(parts ...string) string {
	full := parts[:0:0]
	for _, p := range parts {
		if p != "" {
			full = append(full, p)
		}
	}
	return strings.Join(full, " · ")
}

// Truncate shortens text to at most limit runes, ending with an ellipsis. It cuts at a word boundary where possible.
func Truncate(text string, limit int) string {
	letters := []rune(text)
	if len(letters) <= limit {
		return text
	}

	cut := string(letters[:limit-1])
	if i := strings.LastIndexByte(cut, ' '); i > len(cut)/2 {
		cut = cut[:i]
	}

	return cut + "…"
}

// FormatDueDate formats a YYYY-MM-DD date in the current language. An invalid date is returned unchanged.
func FormatDueDate(dueDate string) string {
	day, err := time.Parse(time.DateOnly, dueDate)
	if err != nil {
		return dueDate
	}
	return i18n.FormatDate(day)
}

package protocol

import (
	"cmp"
	"slices"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	"phonghop/shared/domain/official"
	"phonghop/shared/domain/workday"
	"phonghop/shared/text"
)

// FileNameParts describes a generated or issued document for the purpose of naming its file.
type FileNameParts struct {
	// Kind is an official.Kind, or the Vietnamese name of another kind of document, such as "Biểu quyết".
	Kind string
	// Part identifies one of several documents of this kind, such as "nội dung 3". It may be empty.
	Part string
	// Number is the document's number, such as "07/BB-UBND". It is omitted unless it starts with a digit, because a
	// draft has a blank in that place.
	Number string
	// Date is the date of the document, or else of the meeting. It is omitted if it is zero.
	Date time.Time
}

// Name returns a file name such as "bien-ban_07-BB-UBND_2026-11-24.pdf". The extension has no dot. The name has only
// ASCII letters, digits, hyphens and underscores before the extension, so every file system and e-mail client accepts it.
func (f FileNameParts) Name(extension string) string {
	kind := cmp.Or(official.Kind(f.Kind).Title(), f.Kind)
	parts := []string{FileNamePart(kind + " " + f.Part)}
	if number := strings.TrimSpace(f.Number); number != "" && number[0] >= '0' && number[0] <= '9' {
		parts = append(parts, strings.ToUpper(FileNamePart(number)))
	}
	if !f.Date.IsZero() {
		parts = append(parts, f.Date.In(workday.VietnamTimeZone).Format(time.DateOnly))
	}

	return strings.Join(parts, "_") + "." + extension
}

// FileNamePart returns the words of s in lower case, without accents and joined by hyphens, in at most 80 bytes.
func FileNamePart(s string) string {
	const maxBytes = 80
	words := strings.FieldsFunc(text.LowerWithoutAccents(s), func(r rune) bool {
		isLetter := r >= 'a' && r <= 'z'
		isDigit := r >= '0' && r <= '9'
		return !isLetter && !isDigit
	})
	name := strings.Join(words, "-")
	return name[:min(len(name), maxBytes)]
}

// TemplateFields returns the names of the fields that a custom template for a report kind may contain, without braces
// and in the order of the document (SPEC [H32]).
func TemplateFields(kind string) []string {
	head := []string{"cơ quan", "số", "địa danh, ngày", "loại văn bản", "trích yếu", "toàn văn"}
	end := []string{"nội dung", "quyền hạn, chức vụ", "người ký", "nơi nhận"}
	switch kind {
	case DraftMinutes:
		return slices.Concat(head, []string{"thời gian bắt đầu", "địa điểm", "chủ tọa", "thư ký", "thành phần tham dự", "chương trình"},
			slices.Insert(end, 1, "người ký bên trái"))
	case DraftInvitation:
		return slices.Concat(head, []string{"tới dự", "thời gian", "địa điểm", "chủ trì", "thành phần", "chương trình"}, end)
	case DraftNotice:
		return slices.Concat([]string{"cơ quan chủ quản", "cơ quan ban hành"}, head, end)
	case DraftAttendance: // it has no number and no recipients
		return slices.Concat(slices.Delete(head, 1, 2), []string{
			"nội dung",
			"danh sách",
			"người ký bên trái",
			"quyền hạn, chức vụ",
			"người ký",
		})
	}

	return slices.Concat(head, end)
}

// UnknownTemplateFieldsPrefix starts the "what" of the error for a template with unknown fields. The fields follow it.
const UnknownTemplateFieldsPrefix = "template: "

// SanitizeFileName converts a title such as "Tờ trình 12/TTr-UBND" to a file name that is valid on every platform. The
// result has at most 124 bytes, which leaves room for a suffix.
func SanitizeFileName(title string) string {
	const limit = 124
	name := strings.Map(func(r rune) rune {
		switch {
		case strings.ContainsRune(`/\:|`, r):
			return '-'
		case strings.ContainsRune(`<>"?*`, r), r == utf8.RuneError, !unicode.IsGraphic(r):
			return -1
		}
		return r
	}, title)

	for len(name) > limit {
		_, size := utf8.DecodeLastRuneInString(name)
		name = name[:len(name)-size]
	}

	name = strings.Trim(name, " .")
	if name == "" {
		return "document"
	}

	return name
}

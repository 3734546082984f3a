package confidential

import (
	"strings"

	"phonghop/server/internal/files/document"
	"phonghop/shared/domain/meeting"
)

var gradeByStamp = map[string]meeting.Grade{
	"MẬT":       meeting.GradeSecret,
	"TỐI MẬT":   meeting.GradeTopSecret,
	"TUYỆT MẬT": meeting.GradeAbsoluteSecret,
}

// StampOnPage returns the grade of a secrecy stamp in the text of a page, or "".
func StampOnPage(text document.Text) meeting.Grade {
	for _, line := range text.Lines {
		if grade := stampInLine(line.Words, text.IsRecognized()); grade != "" {
			return grade
		}
	}
	return ""
}

// stampInLine looks for a grade that stands alone in capitals, or follows "Độ mật:". Words such as "BẢO MẬT" and
// "MẬT KHẨU" are therefore not stamps. Recognition often mistakes the case of a short word, so there one capital is enough.
func stampInLine(words []document.Word, isRecognized bool) meeting.Grade {
	var phrase []string
	for i, w := range words {
		phrase = append(phrase, w.Text)
		if i+1 < len(words) && words[i+1].Box.X-(w.Box.X+w.Box.W) < 2*w.Box.H { // a wider gap starts another column
			continue
		}

		stamp := strings.Join(phrase, " ")
		if grade, ok := strings.CutPrefix(strings.ToUpper(stamp), "ĐỘ MẬT:"); ok || (isRecognized && stamp != strings.ToLower(stamp)) {
			stamp = grade
		}
		if grade := gradeByStamp[strings.Trim(stamp, " .()[]")]; grade != "" {
			return grade
		}

		phrase = nil
	}

	return ""
}

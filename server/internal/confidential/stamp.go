package confidential

import (
	"context"
	"strings"

	"phonghop/server/internal/document"
	"phonghop/shared/domain/meeting"
)

// stampPages is the number of pages in which a stamp is looked for: the first one, and the next in case of a cover.
const stampPages = 2

var gradeByStamp = map[string]meeting.Grade{"MẬT": meeting.GradeSecret, "TỐI MẬT": meeting.GradeTopSecret, "TUYỆT MẬT": meeting.GradeAbsoluteSecret}

// FindStamp returns the grade of a secrecy stamp in the text of a document's first pages, or "". It does not wait for
// text recognition, so it misses the stamp of a newly uploaded scan.
func (s *Service) FindStamp(ctx context.Context, hash string, pageCount int) meeting.Grade {
	for page := 1; page <= min(pageCount, stampPages); page++ {
		text, err := s.documents.Text(ctx, hash, page)
		if err != nil {
			return "" // it is only a warning, so it must not fail an upload
		}
		for _, line := range text.Lines {
			if grade := stampInLine(line.Words); grade != "" {
				return grade
			}
		}
	}
	return ""
}

// stampInLine looks for a grade that stands alone in capitals, or follows "Độ mật:". Words such as "BẢO MẬT" and
// "MẬT KHẨU" are therefore not stamps.
func stampInLine(words []document.Word) meeting.Grade {
	var phrase []string
	for i, w := range words {
		phrase = append(phrase, w.Text)
		if i+1 < len(words) && words[i+1].Box.X-(w.Box.X+w.Box.W) < 2*w.Box.H { // a wider gap starts another column
			continue
		}
		stamp := strings.Join(phrase, " ")
		if grade, ok := strings.CutPrefix(strings.ToUpper(stamp), "ĐỘ MẬT:"); ok {
			stamp = grade
		}
		if grade := gradeByStamp[strings.Trim(stamp, " .()[]")]; grade != "" {
			return grade
		}
		phrase = nil
	}
	return ""
}

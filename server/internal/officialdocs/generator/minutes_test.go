package generator

import (
	"bytes"
	"errors"
	"flag"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"phonghop/server/internal/officialdocs/decree30"
	"phonghop/server/internal/officialdocs/decree30/decree30test"
)

var update = flag.Bool("update", false, "rewrite the golden texts")

func TestDocumentsMatchGoldenFiles(t *testing.T) {
	s := sampleMeeting(t)
	for name, write := range map[string]func() (decree30.Document, error){
		"minutes":    s.Minutes,
		"notice":     s.ConclusionNotice,
		"resolution": firstResolution(s),
		"invitation": s.Invitation,
		"statistics": sampleStatisticsReport,
		"request":    sampleConsultation(t).OpinionRequest,
		"opinions":   sampleConsultation(t).OpinionSummary,
		"answer":     func() (decree30.Document, error) { return sampleAnswerForm(t) },
	} {
		t.Run(name, func(t *testing.T) {
			paper, err := write()
			if err != nil {
				t.Fatal(err)
			}

			var docx bytes.Buffer
			if err := paper.DOCX(&docx); err != nil {
				t.Fatal(err)
			}

			if dir := os.Getenv("PHONGHOP_PAPERS"); dir != "" {
				var pdf bytes.Buffer
				err := errors.Join(
					paper.PDF(&pdf),
					os.WriteFile(filepath.Join(dir, name+".pdf"), pdf.Bytes(), 0o600),
					os.WriteFile(filepath.Join(dir, name+".docx"), docx.Bytes(), 0o600),
				)
				if err != nil {
					t.Fatal(err)
				}
			}

			got := decree30test.DOCXText(t, docx.Bytes())
			file := filepath.Join("testdata", name+".txt")
			if *update {
				if err := os.WriteFile(file, []byte(got), 0o600); err != nil {
					t.Fatal(err)
				}
			}

			want, err := os.ReadFile(file)
			if err != nil {
				t.Fatal(err)
			}
			if got != string(want) {
				t.Errorf("%s differs from the generated text:\n%s", file, got)
			}
		})
	}
}

// A restricted agenda item is omitted from public documents and has separate minutes. These minutes name only the
// people who may see the item.
func TestARestrictedItemHasItsOwnMinutes(t *testing.T) {
	s := sampleMeeting(t)
	words := func() string {
		t.Helper()
		paper, err := s.Minutes()
		var out bytes.Buffer
		if err := errors.Join(err, paper.DOCX(&out)); err != nil {
			t.Fatal(err)
		}
		return decree30test.DOCXText(t, out.Bytes())
	}
	if all := words(); strings.Contains(all, "nhân sự") {
		t.Errorf("the public minutes name the restricted item:\n%s", all)
	}

	s.Item = "c"
	own := words()
	if !strings.Contains(own, "3. Công tác nhân sự") ||
		!strings.Contains(own, "Trần Thị An") ||
		strings.Contains(own, "Lê Quốc Bình") ||
		strings.Contains(own, "Dự toán") {
		t.Errorf("the minutes of the item are\n%s", own)
	}
}

func TestNumbersInWords(t *testing.T) {
	for n, want := range map[int]string{
		0:     "không",
		5:     "năm",
		10:    "mười",
		15:    "mười lăm",
		19:    "mười chín",
		20:    "hai mươi",
		21:    "hai mươi mốt",
		55:    "năm mươi lăm",
		101:   "một trăm linh một",
		105:   "một trăm linh năm",
		110:   "một trăm mười",
		500:   "năm trăm",
		1000:  "một nghìn",
		1005:  "một nghìn không trăm linh năm",
		12345: "mười hai nghìn ba trăm bốn mươi lăm",
	} {
		if got := numberInWords(n); got != want {
			t.Errorf("%d is %q, want %q", n, got, want)
		}
	}
}

package report

import (
	"bytes"
	"errors"
	"flag"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"phonghop/server/internal/docgen/decree30"
	"phonghop/server/internal/docgen/decree30/decree30test"
	"phonghop/server/internal/docgen/record"
	"phonghop/shared/domain/meeting"
)

var update = flag.Bool("update", false, "rewrite the golden texts")

func TestDocumentsMatchGoldenFiles(t *testing.T) {
	s := sampleMeeting(t)
	for name, write := range map[string]func() (decree30.Document, error){"minutes": s.Minutes, "notice": s.ConclusionNotice, "resolution": s.Resolution, "invitation": s.Invitation,
		"statistics": sampleStatisticsReport, "opinions": sampleConsultation(t).OpinionSummary, "answer": func() (decree30.Document, error) { return sampleAnswerForm(t) }} {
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
				if err := errors.Join(paper.PDF(&pdf), os.WriteFile(filepath.Join(dir, name+".pdf"), pdf.Bytes(), 0o600), os.WriteFile(filepath.Join(dir, name+".docx"), docx.Bytes(), 0o600)); err != nil {
					t.Fatal(err)
				}
			}
			got, file := decree30test.DOCXText(t, docx.Bytes()), filepath.Join("testdata", name+".txt")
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
	if own := words(); !strings.Contains(own, "3. Công tác nhân sự") || !strings.Contains(own, "Trần Thị An") || strings.Contains(own, "Lê Quốc Bình") || strings.Contains(own, "Dự toán") {
		t.Errorf("the minutes of the item are\n%s", own)
	}
}

func TestNumbersInWords(t *testing.T) {
	for n, want := range map[int]string{0: "không", 5: "năm", 10: "mười", 15: "mười lăm", 19: "mười chín", 20: "hai mươi", 21: "hai mươi mốt", 55: "năm mươi lăm", 101: "một trăm linh một",
		105: "một trăm linh năm", 110: "một trăm mười", 500: "năm trăm", 1000: "một nghìn", 1005: "một nghìn không trăm linh năm", 12345: "mười hai nghìn ba trăm bốn mươi lăm"} {
		if got := numberInWords(n); got != want {
			t.Errorf("%d is %q, want %q", n, got, want)
		}
	}
}

func TestSigningCapacity(t *testing.T) {
	for position, want := range map[string]string{
		"Chủ tịch": "TM. ỦY BAN NHÂN DÂN|CHỦ TỊCH", "Chủ tịch UBND thành phố": "TM. ỦY BAN NHÂN DÂN|CHỦ TỊCH",
		"Phó Chủ tịch Thường trực": "TM. ỦY BAN NHÂN DÂN|KT. CHỦ TỊCH|PHÓ CHỦ TỊCH", "Quyền Chủ tịch": "TM. ỦY BAN NHÂN DÂN|Q. CHỦ TỊCH",
		"Chánh Văn phòng": "TL. CHỦ TỊCH|CHÁNH VĂN PHÒNG", "Phó Chánh Văn phòng": "TL. CHỦ TỊCH|KT. CHÁNH VĂN PHÒNG|PHÓ CHÁNH VĂN PHÒNG",
		"Giám đốc Sở Tài chính": "TUQ. CHỦ TỊCH|GIÁM ĐỐC SỞ TÀI CHÍNH",
	} {
		if got := strings.Join(signerAuthorityLines("ỦY BAN NHÂN DÂN", position), "|"); got != want {
			t.Errorf("%s signs as %s, want %s", position, got, want)
		}
	}
}

func TestTheOfficeOfAWardServesItsCouncilToo(t *testing.T) {
	for room, want := range map[string]string{"UBND phường Hòa An": "VĂN PHÒNG HĐND VÀ UBND", "Ủy ban nhân dân thành phố Hải Lam": "VĂN PHÒNG", "UBND xã Xuân Thủy": "VĂN PHÒNG HĐND VÀ UBND"} {
		if got := strings.Join(MeetingData{Room: room}.officeName(), " "); got != want {
			t.Errorf("%s: %s, want %s", room, got, want)
		}
	}
}

func TestResolveIssuer(t *testing.T) {
	chair := meeting.Participant{Person: "a", Name: "A", Unit: "Ủy ban nhân dân phường Hòa An", Roles: []meeting.Role{meeting.Chair}}
	for name, c := range map[string]struct {
		s    MeetingData
		want string
	}{
		"the room":              {MeetingData{Room: "Ủy ban nhân dân thành phố Hải Lam", Issuers: []string{"Văn phòng UBND tỉnh A"}}, "Ủy ban nhân dân thành phố Hải Lam"},
		"the list":              {MeetingData{Room: "Phòng họp Ủy ban nhân dân", Issuers: []string{"Sở Tài chính", "UBND tỉnh A"}}, "Ủy ban nhân dân tỉnh A"},
		"the chair":             {MeetingData{Room: "Phòng họp số 1", Meeting: record.Meeting{Invitation: record.Invitation{Chair: chair}}}, "Ủy ban nhân dân phường Hòa An"},
		"one without its place": {MeetingData{Room: "Phòng họp Ủy ban nhân dân"}, "Ủy ban nhân dân"},
		"no committee":          {MeetingData{Room: "Phòng họp số 1", Issuers: []string{"Sở Tài chính"}}, "Sở Tài chính"},
		"nobody else":           {MeetingData{Room: "Phòng họp số 1"}, "Phòng họp số 1"},
	} {
		if got := c.s.resolveIssuer(); got != c.want {
			t.Errorf("%s: %q, want %q", name, got, c.want)
		}
	}
}

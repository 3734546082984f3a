package report

import (
	"bytes"
	"errors"
	"flag"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"phonghop/assets/lists"
	"phonghop/server/internal/docgen/decree30"
	"phonghop/server/internal/docgen/decree30/decree30test"
	"phonghop/shared/domain/floor"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
	"phonghop/shared/domain/secretariat"
	"phonghop/shared/text"
)

var update = flag.Bool("update", false, "write the golden texts anew")

// sampleMeeting extends sampleAttendance with speeches, notes and a vote.
func sampleMeeting(t *testing.T) MeetingData {
	t.Helper()
	list := sampleAttendance()
	m := list.Meeting
	at := func(h, minute int) time.Time { return time.Date(2026, 11, 24, h-7, minute, 0, 0, time.UTC) }
	m.Phase, m.Sittings, m.Presiding = meeting.Closed, []meeting.Sitting{list.Sitting}, "minh"
	m.People["lan"] = meeting.Participant{Person: "lan", Name: "Đỗ Thị Lan", Position: "Chuyên viên", Order: 20, Roles: []meeting.Role{meeting.Secretary}}
	m.People["dinh"] = meeting.Participant{Person: "dinh", Name: "Phan Văn Định", Position: "Chánh Văn phòng", Order: 19}
	m.Agenda = append(m.Agenda, "c", "d")
	m.Items["c"] = meeting.AgendaItem{ID: "c", Number: "8", Restricted: true, State: meeting.Done}
	m.Items["d"] = meeting.AgendaItem{ID: "d", Number: "9", State: meeting.Postponed}
	voted := sampleVote(t, poll.NamedLive, 12, 3, 2).Voting
	voted.Result = sampleVote(t, poll.NamedLive, 12, 3, 2).Result
	m.Contents = map[meeting.ItemID]meeting.Content{
		"a": {Details: meeting.ItemDetails{Title: "Dự toán ngân sách năm 2027", Unit: "Sở Tài chính", Reporter: "binh"}, Votes: []meeting.Voting{voted},
			Floor: floor.Floor{History: []floor.PastSpeech{{Person: "an", Kind: floor.NewPoint, From: at(8, 42), To: at(8, 47)}, {Person: "moi", Kind: floor.Reply, From: at(8, 50), To: at(8, 50)}},
				Questions: []floor.Question{{ID: "q", Asker: "an", To: "binh", Text: "Bao giờ hoàn thành?", State: floor.Answered}}}},
		"b": {Details: meeting.ItemDetails{Title: "Quy hoạch & <phân khu> ven sông"}, Conclusions: []meeting.Conclusion{{Text: "Đã bị thay."},
			{Text: "Thống nhất chủ trương.\nGiao Sở Xây dựng lấy ý kiến các phường trước ngày 15/12/2026."}}},
		"c": {Details: meeting.ItemDetails{Title: "Công tác nhân sự"}},
		"d": {Details: meeting.ItemDetails{Title: "Bảng giá đất"}, Reason: "Chờ ý kiến thẩm định."},
	}
	m.Secretariat = map[meeting.ItemID]secretariat.State{"a": {Notes: []secretariat.Note{
		{ID: "1", At: at(8, 43), Speaker: "an", By: "lan", Text: "Đề nghị bổ sung số liệu thu tiền sử dụng đất.\nGiao các phường rà soát."},
		{ID: "2", At: at(8, 55), By: "lan", Text: "Phòng họp nghe trình chiếu."}}}}
	return MeetingData{Room: list.Room, Recipients: lists.Recipients(), Meeting: m, Zone: list.Zone, Translate: vietnameseTranslator(t)}
}

func TestDocumentsMatchGoldenFiles(t *testing.T) {
	s := sampleMeeting(t)
	for name, write := range map[string]func() (decree30.Document, error){"minutes": s.Minutes, "notice": s.ConclusionNotice, "resolution": s.Resolution, "invitation": s.Invitation} {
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
				t.Errorf("%s says something else:\n%s", file, got)
			}
		})
	}
}

// A restricted item is omitted from public documents. Its own minutes name only its audience.
func TestARestrictedItemHasItsOwnMinutes(t *testing.T) {
	s := sampleMeeting(t)
	apart := s.Meeting.Items["c"]
	apart.Audience = []meeting.PersonID{"an", "lan", "minh"}
	s.Meeting.Items["c"] = apart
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
		t.Errorf("the minutes for everybody have\n%s", all)
	}
	s.Item = "c"
	if own := words(); !strings.Contains(own, "8. Công tác nhân sự") || !strings.Contains(own, "Trần Thị An") || strings.Contains(own, "Lê Quốc Bình") || strings.Contains(own, "Dự toán") {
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
		if got := strings.Join(signingCapacity("ỦY BAN NHÂN DÂN", position), "|"); got != want {
			t.Errorf("%s signs as %s, want %s", position, got, want)
		}
	}
}

// A two-day meeting without a secretary, where one member missed a day.
func TestSeveralSittings(t *testing.T) {
	s := sampleMeeting(t)
	second := s.Meeting.Sittings[0]
	second.Started, second.Ended = second.Started.Add(24*time.Hour), time.Time{}
	s.Meeting.Sittings, s.Meeting.Attendance = append(s.Meeting.Sittings, second), s.Meeting.Sittings[0].Attendance
	marks := s.Meeting.Attendance
	s.Meeting.Attendance = nil
	s.Meeting.Attendance = marks.Since(second.Started).With(marks["minh"][0], "minh")
	delete(s.Meeting.People, "lan")
	paper, err := s.Minutes()
	var out bytes.Buffer
	if err := errors.Join(err, paper.DOCX(&out)); err != nil {
		t.Fatal(err)
	}
	got := decree30test.DOCXText(t, out.Bytes())
	for _, want := range []string{"Buổi 1: từ 08 giờ 00, ngày 24 tháng 11 năm 2026 đến 11 giờ 30.", "Buổi 2: từ 08 giờ 00, ngày 25 tháng 11 năm 2026 đến …… giờ ……", "Lê Quốc Bình, Giám đốc Sở Tài chính (vắng buổi 2; đến lúc 08 giờ 17 (buổi 1)",
		"Thư ký: …", "kết thúc lúc …… giờ ……, ngày …… tháng …… năm 20……./."} {
		if !strings.Contains(got, want) {
			t.Errorf("no %q in\n%s", want, got)
		}
	}
}

// In a tie, the chair confirms the proposed result, and it is announced as final.
func TestAnnouncedVerdictIsNotWordedAsProposal(t *testing.T) {
	v := sampleVote(t, poll.NamedLive, 8, 8, 1)
	v.Result.Verdict, v.Result.Reason = poll.Passed, poll.ChairmanFor
	if got, want := v.verdict(), "Thông qua: số phiếu ngang nhau (8 và 8), Chủ tịch tán thành."; got != want {
		t.Errorf("%q, want %q", got, want)
	}
}

func TestTheOfficeOfAWardServesItsCouncilToo(t *testing.T) {
	for room, want := range map[string]string{"UBND phường Hòa An": "VĂN PHÒNG HĐND VÀ UBND", "Ủy ban nhân dân thành phố Hải Lam": "VĂN PHÒNG", "UBND xã Xuân Thủy": "VĂN PHÒNG HĐND VÀ UBND"} {
		if got := strings.Join(MeetingData{Room: room}.officeName(), " "); got != want {
			t.Errorf("%s: %s, want %s", room, got, want)
		}
	}
}

func TestTemplateFieldsMatchSpec(t *testing.T) { // [H32]
	spec, err := os.ReadFile("../../../../shared/protocol/SPEC.md")
	if err != nil {
		t.Fatal(err)
	}
	_, told, _ := strings.Cut(string(spec), "**[H32]**")
	told, _, _ = strings.Cut(told, "\n\n")
	minutes, first := sampleMeeting(t).Minutes()
	invitation, second := sampleMeeting(t).Invitation()
	if err := errors.Join(first, second); err != nil {
		t.Fatal(err)
	}
	both, own, _ := strings.Cut(told, "; invitations")
	for _, part := range []struct {
		told string
		of   map[string][]string
	}{{both, minutes.Fields()}, {own, invitation.Fields()}} {
		names := regexp.MustCompile(`\{\{([^}]+)\}\}`).FindAllStringSubmatch(part.told, -1)
		if len(names) < 5 {
			t.Errorf("only %d fields are told of", len(names))
		}
		for _, n := range names {
			if len(part.of[text.Fold(n[1])]) == 0 {
				t.Errorf("nothing stands in the place of %s", n[0])
			}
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
		"the chair":             {MeetingData{Room: "Phòng họp số 1", Meeting: meeting.State{People: map[meeting.PersonID]meeting.Participant{"a": chair}}}, "Ủy ban nhân dân phường Hòa An"},
		"one without its place": {MeetingData{Room: "Phòng họp Ủy ban nhân dân"}, "Ủy ban nhân dân"},
		"no committee":          {MeetingData{Room: "Phòng họp số 1", Issuers: []string{"Sở Tài chính"}}, "Sở Tài chính"},
		"nobody else":           {MeetingData{Room: "Phòng họp số 1"}, "Phòng họp số 1"},
	} {
		if got := c.s.resolveIssuer(); got != c.want {
			t.Errorf("%s: %q, want %q", name, got, c.want)
		}
	}
}

func TestUnitUnlessImplied(t *testing.T) {
	for _, c := range []struct{ position, unit, want string }{
		{"Phó Chủ tịch UBND thành phố", "UBND thành phố Hải Lam", ""},
		{"Giám đốc Sở Tài chính", "Sở Tài chính", ""},
		{"Giám đốc", "Sở Tài chính", "Sở Tài chính"},
		{"Chuyên viên Sở", "Sở Tài chính", "Sở Tài chính"},
		{"Chủ tịch", "", ""},
	} {
		if got := unitUnlessImplied(meeting.Participant{Position: c.position, Unit: c.unit}); got != c.want {
			t.Errorf("%s, %s: %q", c.position, c.unit, got)
		}
	}
}

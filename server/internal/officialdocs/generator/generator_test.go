package generator

import (
	"archive/zip"
	"bytes"
	"encoding/csv"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"phonghop/assets/translations"
	"phonghop/server/internal/officialdocs/record"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/poll"
)

func vietnameseTranslator(t testingT) func(string, ...any) string {
	t.Helper()
	table := map[string]string{}
	if err := json.Unmarshal(translations.Vietnamese, &table); err != nil {
		t.Fatal(err)
	}

	return func(key string, values ...any) string {
		text, ok := table[key]
		if !ok {
			t.Errorf("no words for %q", key)
		}
		for i, v := range values {
			text = strings.ReplaceAll(text, fmt.Sprintf("{%d}", i), fmt.Sprint(v))
		}
		return text
	}
}

// sampleVote returns a vote with 19 members, two of whom are absent. The counts argument gives the number of ballots
// for each option.
func sampleVote(t *testing.T, mode poll.Mode, counts ...int) Vote {
	rule, _ := poll.BuiltinRule(poll.RuleSetCommittee)
	p := poll.Poll{Method: poll.Approve, Mode: mode, Options: poll.StandardAnswers(poll.AnswerSetLaw, false), Rule: rule}
	v := Vote{
		Issuer:     "Ủy ban nhân dân thành phố Hải Lam",
		Letterhead: sampleOffice(official.City, "Hải Lam").Org.Units[official.CommitteeUnit].Letterhead,
		Meeting:    "Phiên họp thường kỳ tháng 11",
		Place:      "Phòng họp số 1",
		Number:     "2",
		Item:       "Dự toán ngân sách",
		Presiding:  Person{Name: "Nguyễn Văn Minh"},
		Secretary:  Person{Name: "Đỗ Thị Lan"},
		Zone:       time.FixedZone("", 7*3600),
		Translate:  vietnameseTranslator(t),
		People:     map[meeting.PersonID]meeting.Participant{},
	}

	opened := time.Date(2026, 11, 25, 2, 38, 0, 0, time.UTC)
	v.Voting = meeting.Voting{
		ID:     "v1",
		State:  meeting.Announced,
		Opened: opened,
		Closed: opened.Add(3 * time.Minute),
		Plan:   meeting.VotePlan{Question: "Thông qua dự toán ngân sách năm 2027", Poll: p},
	}

	var all []int
	for mark, n := range counts {
		for range n {
			all = append(all, mark)
		}
	}

	var secret []poll.Ballot
	for i := range 19 {
		id := meeting.PersonID(fmt.Sprintf("p%02d", i))
		v.People[id] = meeting.Participant{Person: id, Name: fmt.Sprintf("Thành viên %d", i), Position: "Giám đốc Sở", Order: i}
		v.Voting.Roll.Members = append(v.Voting.Roll.Members, id)
		v.Voting.Roll.Voters = append(v.Voting.Roll.Voters, id)
		if i >= 17 {
			v.Voting.Roll.Absent = append(v.Voting.Roll.Absent, id)
		}

		if i < len(all) {
			b := poll.Ballot{Marks: []int{all[i]}}
			v.Voting.Choices = v.Voting.Choices.With(id, b)
			secret = append(secret, b)
			v.Voting.Voted = v.Voting.Voted.With(id)
		}
	}

	v.Result = poll.Tally(p, v.Voting.Roll, poll.Votes{Named: v.Voting.Choices.Map(), Secret: secret, BallotsIssued: len(secret)})
	if mode == poll.Secret {
		v.Voting.Choices = meeting.PersonMap[poll.Ballot]{}
		v.Digest = strings.Repeat("7f3a90c2", 8)
	}

	return v
}

// Writes sample PDFs for manual review to the directory in PHONGHOP_PAPERS.
func TestWriteSamplesForReview(t *testing.T) {
	folder := os.Getenv("PHONGHOP_PAPERS")
	if folder == "" {
		t.Skip("PHONGHOP_PAPERS is not set")
	}

	for _, mode := range []poll.Mode{poll.NamesShownLive, poll.Secret} {
		if err := os.WriteFile(filepath.Join(folder, string(mode)+".pdf"), pdf(t, sampleVote(t, mode, 12, 3, 2)), 0o600); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(filepath.Join(folder, string(mode)+".docx"), docx(t, sampleVote(t, mode, 12, 3, 2)), 0o600); err != nil {
			t.Fatal(err)
		}
	}
}

func docx(t *testing.T, v Vote) []byte {
	t.Helper()
	var b bytes.Buffer
	doc := v.protocol()
	doc.Left, doc.Right = MeetingData{}.minutesSignatures(record.Person{}, record.Person{Person: chairman, Name: v.Presiding.Name})
	if err := doc.DOCX(&b); err != nil {
		t.Fatal(err)
	}
	return b.Bytes()
}

func TestVoteRecordDOCXIsComplete(t *testing.T) {
	for _, mode := range []poll.Mode{poll.NamesShownLive, poll.Secret} {
		v := sampleVote(t, mode, 12, 3, 2)
		file := docx(t, v)
		if !bytes.Equal(file, docx(t, v)) {
			t.Errorf("%s: other bytes the second time", mode)
		}

		z, err := zip.NewReader(bytes.NewReader(file), int64(len(file)))
		if err != nil {
			t.Fatal(err)
		}

		text, err := fs.ReadFile(z, "word/document.xml")
		if err != nil {
			t.Fatal(err)
		}

		for _, want := range []string{
			"KẾT QUẢ",
			v.Voting.Plan.Question,
			"Thông qua: 12/19 thành viên tán thành",
			"63,2%",
			"Nguyễn Văn Minh",
		} {
			if !bytes.Contains(text, []byte(want)) {
				t.Errorf("%s: %q is not in it", mode, want)
			}
		}

		if named := bytes.Contains(text, []byte("Thành viên 13")); named != (mode == poll.NamesShownLive) {
			t.Errorf("%s: names are in it: %t", mode, named)
		}
	}
}

func pdf(t *testing.T, v Vote) []byte {
	t.Helper()
	var b bytes.Buffer
	if err := v.protocol().PDF(&b); err != nil {
		t.Fatal(err)
	}
	if !bytes.HasPrefix(b.Bytes(), []byte("%PDF-")) {
		t.Fatal("no PDF")
	}

	return b.Bytes()
}

func TestPDFIsDeterministic(t *testing.T) {
	for _, mode := range []poll.Mode{poll.NamesShownLive, poll.Secret} {
		if !bytes.Equal(pdf(t, sampleVote(t, mode, 12, 3, 2)), pdf(t, sampleVote(t, mode, 12, 3, 2))) {
			t.Errorf("%s: other bytes the second time", mode)
		}
		if bytes.Equal(pdf(t, sampleVote(t, mode, 12, 3, 2)), pdf(t, sampleVote(t, mode, 12, 2, 3))) {
			t.Errorf("%s: another result gives the same paper", mode)
		}
	}
}

func TestHostileTextsAreTypeset(t *testing.T) {
	for name, text := range map[string]string{
		"long word": strings.Repeat("a", 10_000), "marks": "**đậm __nghiêng ** __", "long": strings.Repeat("Thông qua nội dung ", 500),
		"strange": "😀 \u202e đảo \u0301 ‰ 漢字", "one": "x",
	} {
		v := sampleVote(t, poll.NamesShownLive, 9, 9)
		v.Voting.Plan.Question = text
		v.Meeting = text
		v.Item = text
		v.Issuer = text
		v.Place = text
		v.Presiding.Name = text

		for id, p := range v.People {
			p.Name = text[:min(len(text), 300)]
			p.Position = text[:min(len(text), 300)]
			p.Name = strings.ToValidUTF8(p.Name, "")
			p.Position = strings.ToValidUTF8(p.Position, "")
			v.People[id] = p
		}

		t.Run(name, func(t *testing.T) { pdf(t, v) })
	}
}

func TestManyOptionsAndGrades(t *testing.T) {
	v := sampleVote(t, poll.Secret, 10)
	v.Voting.Plan.Poll.Method = poll.ChooseMany
	v.Voting.Plan.Poll.MaxChoices = 3
	v.Voting.Plan.Poll.Options = nil
	v.Voting.Plan.Poll.Rule = poll.Rule{Set: poll.RuleSetCustom, Plurality: true, Seats: 3}

	for i := range 500 {
		v.Voting.Plan.Poll.Options = append(v.Voting.Plan.Poll.Options, poll.Option{Label: fmt.Sprint("Phương án ", i)})
	}

	v.Result = poll.Tally(v.Voting.Plan.Poll, v.Voting.Roll, poll.Votes{Secret: []poll.Ballot{{Marks: []int{1, 2, 3}}}, BallotsIssued: 1})
	pdf(t, v)
	v.Voting.Plan.Poll.Method = poll.Grade
	v.Voting.Plan.Poll.Grades = poll.ConfidenceGrades()
	v.Voting.Plan.Poll.MaxChoices = 0
	v.Voting.Plan.Poll.Options = v.Voting.Plan.Poll.Options[:3]
	v.Voting.Plan.Poll.Rule, _ = poll.BuiltinRule(poll.RuleSetConfidence)
	v.Result = poll.Tally(v.Voting.Plan.Poll, v.Voting.Roll, poll.Votes{Secret: []poll.Ballot{{Marks: []int{0, 1, 2}}}, BallotsIssued: 1})
	pdf(t, v)
}

func TestVoteCSV(t *testing.T) {
	v := sampleVote(t, poll.NamesShownLive, 12, 3, 2)
	id := v.Voting.Roll.Members[0]
	p := v.People[id]
	p.Name = "=HYPERLINK(\"x\")"
	v.People[id] = p

	var b bytes.Buffer
	if err := v.CSV(&b); err != nil {
		t.Fatal(err)
	}

	r := csv.NewReader(strings.NewReader(strings.TrimPrefix(b.String(), "\ufeff")))
	r.FieldsPerRecord = -1

	rows, err := r.ReadAll()
	if err != nil {
		t.Fatal(err)
	}

	has := func(want ...string) {
		t.Helper()
		for _, row := range rows {
			if strings.Join(row, "|") == strings.Join(want, "|") {
				return
			}
		}
		t.Errorf("no row %q in %q", want, rows)
	}

	has("Kết quả", "Thông qua: 12/19 thành viên tán thành (quá nửa tổng số thành viên)")
	has("Không tán thành", "3", "")
	has("Thành viên có mặt", "17")
	has("Vắng", "2")
	has("'=HYPERLINK(\"x\")", "Giám đốc Sở", "Tán thành", "")
	has("Thành viên 13", "Giám đốc Sở", "Không tán thành", "")
}

func TestJSONAllowsRecount(t *testing.T) {
	v := sampleVote(t, poll.NamesShownLive, 8, 9)
	var b bytes.Buffer
	if err := v.JSON(&b); err != nil {
		t.Fatal(err)
	}

	var out VoteExport
	if err := json.Unmarshal(b.Bytes(), &out); err != nil {
		t.Fatal(err)
	}

	again := poll.Tally(out.Poll, out.Roll, poll.Votes{Named: out.Choices})
	if !again.Equal(out.Result) || out.Result.Verdict != poll.Failed || len(out.Names) != 19 {
		t.Errorf("counted again: %+v, want %+v", again, out.Result)
	}
	if !strings.Contains(out.Sentence, "cần ít nhất 10/19") {
		t.Errorf("sentence %q", out.Sentence)
	}
}

func TestNoDocumentWithoutResult(t *testing.T) {
	v := sampleVote(t, poll.NamesShownLive, 1)
	v.Result = poll.Result{}
	for name, write := range map[string]func() error{
		"protocol": func() error {
			_, err := newCommune(t).data().VoteProtocol("fee", "v")
			return err
		},
		"csv":  func() error { return v.CSV(&bytes.Buffer{}) },
		"json": func() error { return v.JSON(&bytes.Buffer{}) },
	} {
		if err := write(); !errors.Is(err, ErrNoResult) {
			t.Errorf("%s: %v", name, err)
		}
	}
}

func TestPercentIsRounded(t *testing.T) {
	v := sampleVote(t, poll.NamesShownLive, 1)
	for _, c := range []struct {
		n, of int
		want  string
	}{{1, 7, "14,3%"}, {2, 3, "66,7%"}, {1, 3, "33,3%"}, {19, 19, "100,0%"}, {0, 19, "0,0%"}, {1, 2000, "0,1%"}} {
		v.Result.Base = c.of
		if got := v.percent(c.n); got != c.want {
			t.Errorf("%d of %d is %s, want %s", c.n, c.of, got, c.want)
		}
	}
}

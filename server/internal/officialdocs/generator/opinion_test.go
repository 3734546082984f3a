package generator

import (
	"bytes"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
)

// sampleOpinion has 19 members, two of whom have not answered.
func sampleOpinion(t *testing.T) WrittenOpinionReport {
	v := sampleVote(t, poll.NamesShownAfterResult, 12, 3, 2)
	plan, _ := meeting.VoteTemplate(meeting.TemplateWrittenOpinions)
	plan.Question = "Cho ý kiến dự thảo Quyết định ban hành Quy chế làm việc của Ủy ban nhân dân thành phố"
	v.Voting.Plan = plan
	v.Voting.Roll.Absent = nil
	v.Voting.Deadline = v.Voting.Opened.Add(72 * time.Hour)

	o := WrittenOpinionReport{Vote: v, Document: "Dự thảo Quyết định", Times: map[meeting.PersonID]time.Time{}}
	for i, id := range o.votersWithPublicBallots() {
		b := o.ballot(id)
		switch b.Marks[0] {
		case 1:
			b.Remark = "Chưa rõ nguồn vốn.\nĐề nghị Sở Tài chính giải trình rõ khả năng cân đối ngân sách giai đoạn 2026 - 2030."
		case 2:
			b.Remark = "Đề nghị bổ sung quy định về họp trực tuyến"
		}
		o.Voting.Choices = o.Voting.Choices.With(id, b)
		o.Times[id] = o.Voting.Opened.Add(time.Duration(i) * time.Hour)
	}

	o.Result = poll.Tally(plan.Poll, o.Voting.Roll, poll.Votes{Named: o.Voting.Choices.Map()})
	return o
}

func renderPDF(t *testing.T, write func(*bytes.Buffer) error) []byte {
	t.Helper()
	var b bytes.Buffer
	if err := write(&b); err != nil {
		t.Fatal(err)
	}
	if !bytes.HasPrefix(b.Bytes(), []byte("%PDF-")) {
		t.Fatal("no PDF")
	}

	return b.Bytes()
}

func TestWriteOpinionSamplesForReview(t *testing.T) {
	folder := os.Getenv("PHONGHOP_PAPERS")
	if folder == "" {
		t.Skip("PHONGHOP_PAPERS is not set")
	}

	o := sampleOpinion(t)
	for name, write := range map[string]func(*bytes.Buffer) error{
		"form":    func(b *bytes.Buffer) error { return o.Form(b, "p13") },
		"blank":   func(b *bytes.Buffer) error { return o.Form(b, "p18") },
		"forms":   func(b *bytes.Buffer) error { return o.Forms(b) },
		"summary": func(b *bytes.Buffer) error { return o.Summary(b) },
	} {
		if err := os.WriteFile(filepath.Join(folder, name+".pdf"), renderPDF(t, write), 0o600); err != nil {
			t.Fatal(err)
		}
	}
}

func countPages(pdf []byte) int { return bytes.Count(pdf, []byte("/Type /Page\n")) }

func TestEachRespondentHasAForm(t *testing.T) {
	o := sampleOpinion(t)
	all := renderPDF(t, func(b *bytes.Buffer) error { return o.Forms(b) })
	if n := countPages(all); n != 17 {
		t.Errorf("%d pages of 17 forms", n)
	}

	one := func(who meeting.PersonID) []byte {
		return renderPDF(t, func(b *bytes.Buffer) error { return o.Form(b, who) })
	}
	if bytes.Equal(one("p00"), one("p13")) || bytes.Equal(one("p13"), one("p18")) {
		t.Error("two people have the same form")
	}

	before := one("p13")
	if !bytes.Equal(before, one("p13")) {
		t.Error("other bytes the second time")
	}

	b := o.ballot("p13")
	b.Remark = "Khác"
	o.Voting.Choices = o.Voting.Choices.With("p13", b)
	if bytes.Equal(before, one("p13")) {
		t.Error("the reason is not on the form")
	}
}

func TestTheSummaryNamesWhoHasNotAnswered(t *testing.T) {
	o := sampleOpinion(t)
	full := renderPDF(t, func(b *bytes.Buffer) error { return o.Summary(b) })

	got := o.countsSentence()
	if got != "Số phiếu gửi đi: 19. Số phiếu nhận về: 17, trong đó Đồng ý: 12; Không đồng ý: 3; Ý kiến khác: 2. Chưa có ý kiến: 2." {
		t.Errorf("counts: %s", got)
	}
	if all := o.respondents(); len(all) != 19 {
		t.Errorf("%d were asked", len(all))
	}

	p := o.People["p18"]
	p.Name = "Người chưa trả lời"
	o.People["p18"] = p
	if bytes.Equal(full, renderPDF(t, func(b *bytes.Buffer) error { return o.Summary(b) })) {
		t.Error("who has not answered is not in the table")
	}
}

func TestOpinionDocumentsRefuseOtherVotes(t *testing.T) {
	o := sampleOpinion(t)
	o.Voting.Plan.InAdvance = false
	for name, err := range map[string]error{
		"form":    o.Form(&bytes.Buffer{}, "p00"),
		"forms":   o.Forms(&bytes.Buffer{}),
		"summary": o.Summary(&bytes.Buffer{}),
	} {
		if !errors.Is(err, ErrNoOpinion) {
			t.Errorf("%s of a vote: %v", name, err)
		}
	}

	o = sampleOpinion(t)
	o.Voting.Choices = meeting.PersonMap[poll.Ballot]{}
	o.Result = poll.Result{}

	for name, err := range map[string]error{"forms": o.Forms(&bytes.Buffer{}), "summary": o.Summary(&bytes.Buffer{})} {
		if !errors.Is(err, ErrNoResult) {
			t.Errorf("%s before the count: %v", name, err)
		}
	}
}

func TestHostileOpinionsAreTypeset(t *testing.T) {
	for name, text := range map[string]string{
		"long word": strings.Repeat("a", 2000), "marks": "**đậm __nghiêng ** __", "lines": strings.Repeat("dòng\n\n", 300),
		"strange": "😀 \u202e đảo \u0301 ‰ 漢字\t\x00", "blank": " \n ",
	} {
		t.Run(name, func(t *testing.T) {
			o := sampleOpinion(t)
			for who, b := range o.Voting.Choices.All() {
				b.Remark = text
				o.Voting.Choices = o.Voting.Choices.With(who, b)
			}
			o.Document, o.Voting.Plan.Question = text, text
			renderPDF(t, func(b *bytes.Buffer) error { return o.Forms(b) })
			renderPDF(t, func(b *bytes.Buffer) error { return o.Summary(b) })
		})
	}
}

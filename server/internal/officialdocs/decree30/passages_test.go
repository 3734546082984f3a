package decree30

import (
	"bytes"
	"slices"
	"strings"
	"testing"

	"phonghop/shared/protocol"
)

func passageIDs(p Document) (out []string) {
	for _, x := range p.Passages() {
		out = append(out, x.ID)
	}
	return out
}

func passageText(p Document, id string) string {
	for _, x := range p.Passages() {
		if x.ID == id {
			return x.Text
		}
	}
	return "(not there)"
}

// The IDs of the editable passages inside a Part do not change when the content before that Part changes.
func TestPassageIDsAreStable(t *testing.T) {
	vote := BlockGroup{ID: "vote v", Blocks: []Block{Paragraph("Biểu quyết"), Paragraph("Kết quả")}}
	p := Document{
		Kind: "BIÊN BẢN",
		Body: []Block{
			LabeledParagraph("Địa điểm", "Phòng số 1."),
			BlockGroup{ID: "item a", Blocks: []Block{Heading{"Nội dung 1", 2}, vote}},
			BlankLines(2),
		},
	}

	want := []string{
		"issuer", "kind", "about", "dia diem.0", "item a/subheading.0", "item a/vote v/text.0", "item a/vote v/text.1",
		"blank.0", "right", "right name",
	}
	if got := passageIDs(p); !slices.Equal(got, want) {
		t.Errorf("%q, want %q", got, want)
	}

	p.blocks()[1] = BlockGroup{ID: "item a", Blocks: []Block{Heading{"Nội dung 1", 2}, BlockGroup{ID: "vote u", Blocks: vote.Blocks}, vote}}
	for _, id := range want {
		if !slices.Contains(passageIDs(p), id) {
			t.Errorf("%s has another name behind another vote", id)
		}
	}

	p.Kind = ""
	if slices.Contains(passageIDs(p), "kind") {
		t.Error("a letter, which names no kind, has a blank for one")
	}
}

func TestWithEdits(t *testing.T) {
	p := sampleDocument()
	p.Body = append(p.Body, BlankLines(2))

	from := p.Passages()
	if got := p.WithEdits(nil).Passages(); !slices.Equal(got, from) {
		t.Errorf("without changes it is another paper: %q", got)
	}

	now := p.WithEdits(map[string]string{
		"number":     "08/TB-VP",
		"right name": "Đỗ Thị Lan",
		"recipients": "Như trên\nCác phường",
		"dia diem.0": "Địa điểm: Phòng số 2",
		"text.0":     "Thay bằng\nhai đoạn",
		"text.1":     "",
		"blank.1":    "Kết luận",
		"text.2+":    "Thêm vào",
		"nowhere":    "Không có",
	})

	// The signer and the recipients are recorded data, and ignore edits.
	for id, want := range map[string]string{
		"number":     "08/TB-VP",
		"right name": "Phan Văn Định",
		"recipients": "Như trên\nLưu: VT",
		"dia diem.0": "Địa điểm: Phòng số 2",
		"text.0":     "Thay bằng",
		"text.1":     "hai đoạn",
		"text.3":     "Thêm vào",
	} {
		if got := passageText(now, id); got != want {
			t.Errorf("%s has the text %q, want %q", id, got, want)
		}
	}

	if got := now.blocks()[1].(Text).Runs; len(got) != 2 || !got[0].Bold || got[1].Bold {
		t.Errorf("the fact is in the type %+v", got)
	}
	if got := p.Passages(); !slices.Equal(got, from) {
		t.Error("the paper of before has changed")
	}

	text := readXMLPart(t, docx(t, now), "word/document.xml")
	if !strings.Contains(text, "Thêm vào") || strings.Contains(text, "Không có") {
		t.Error("the file has other words than the paper")
	}
}

func TestAnyEditCanBeTypeset(t *testing.T) {
	for name, text := range map[string]string{
		"one word": strings.Repeat("a", 2000),
		"marks":    "**đậm __nghiêng ** __",
		"many":     strings.Repeat("Thông qua nội dung\n", 100),
		"strange":  "😀 \u202e đảo \u0301 ‰ 漢字 <&>",
		"nothing":  "",
	} {
		p := sampleDocument()
		words := map[string]string{}
		for _, x := range p.Passages() {
			words[x.ID] = text
			words[protocol.AppendedPassageID(x.ID)] = text
		}

		now := p.WithEdits(words)
		docx(t, now)
		if err := now.PDF(&bytes.Buffer{}); err != nil {
			t.Errorf("%s: %v", name, err)
		}
	}
}

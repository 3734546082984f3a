package protocol_test

import (
	"reflect"
	"strings"
	"testing"

	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

func textLine(y float64, words ...string) (l protocol.TextLine) {
	for x, w := range words {
		at := 50 + float64(x)*40
		l.Words = append(l.Words, protocol.TextWord{Text: w, Box: [4]float64{at, y, at + 36, y + 12}})
	}
	return l
}

func TestSnippet(t *testing.T) { // [H24a]
	content := "Thống nhất chủ trương.\n\nGiao Sở Xây dựng " + strings.Repeat("dài ", 99)
	q, _ := text.ParseQuery("chu truong giao")
	hit, ok := protocol.MeetingHit{}.WithSnippet(content, q)
	before := hit.Before
	match := hit.Match

	after := hit.After
	if !ok ||
		before != "Thống nhất" ||
		match != "chủ trương. Giao" ||
		!strings.HasPrefix(after, "Sở Xây dựng dài") ||
		len([]rune(after)) > protocol.MaxSnippetContext {
		t.Errorf("%q %q %q %v", before, match, after, ok)
	}

	q, _ = text.ParseQuery("không có")
	if true {
		if _, ok = hit.WithSnippet(content, q); ok {
			t.Error("found what is not there")
		}
	}
}

func TestFind(t *testing.T) { // [H24]
	page := protocol.PageText{Page: 3, Lines: []protocol.TextLine{
		textLine(100, "Tổng", "mức", "Đầu", "tư:"),
		{},
		textLine(120, "(công),", "dau", "tu", "khác"),
		textLine(140, "đầu"),
		textLine(160, "tư"),
	}}

	for _, c := range []struct {
		typed string
		most  int
		want  []protocol.PageMatch
	}{
		{"đầu tư", 9, []protocol.PageMatch{
			{Excerpt: protocol.Excerpt{Before: "Tổng mức", Match: "Đầu tư:"}, Boxes: [][4]float64{{130, 100, 206, 112}}},
			{Excerpt: protocol.Excerpt{Match: "đầu"}, Boxes: [][4]float64{{50, 140, 86, 152}, {50, 160, 86, 172}}},
		}},
		{"dau tu", 2, []protocol.PageMatch{
			{Excerpt: protocol.Excerpt{Before: "Tổng mức", Match: "Đầu tư:"}, Boxes: [][4]float64{{130, 100, 206, 112}}},
			{Excerpt: protocol.Excerpt{Before: "(công),", Match: "dau tu", After: "khác"}, Boxes: [][4]float64{{90, 120, 166, 132}}},
		}},
		{"tư công", 9, []protocol.PageMatch{
			{
				Excerpt: protocol.Excerpt{Before: "Tổng mức Đầu", Match: "tư:"},
				Boxes:   [][4]float64{{170, 100, 206, 112}, {50, 120, 86, 132}},
			},
		}},
		{"khác đâu", 9, []protocol.PageMatch{}},
	} {
		q, _ := text.ParseQuery(c.typed)
		if got := page.Find(q, c.most); !reflect.DeepEqual(got, c.want) {
			t.Errorf("%q: %+v, want %+v", c.typed, got, c.want)
		}
	}
}

func TestFindTruncatesLongLines(t *testing.T) { // [H24]
	words := append(strings.Fields(strings.Repeat("trước ", 9000)), "đây")
	words = append(words, strings.Fields(strings.Repeat("sau ", 9000))...)
	q, _ := text.ParseQuery("đây")

	got := protocol.PageText{Lines: []protocol.TextLine{textLine(1, words...)}}.Find(q, 9)
	if len(got) != 1 ||
		got[0].Match != "đây" ||
		len([]rune(got[0].Before)) > protocol.MaxSnippetContext ||
		len([]rune(got[0].After)) > protocol.MaxSnippetContext ||
		!strings.HasPrefix(got[0].Before, "…") ||
		!strings.HasSuffix(got[0].After, "…") {
		t.Errorf("%+v", got)
	}

	q, _ = text.ParseQuery("trước")
	if all := (protocol.PageText{Lines: []protocol.TextLine{textLine(1, words...)}}).Find(q, 7); len(all) != 7 {
		t.Errorf("%d places", len(all))
	}
}

func TestWordsInAnyOrderAreEachMarked(t *testing.T) { // [H24]
	page := protocol.PageText{Lines: []protocol.TextLine{
		textLine(100, "Về", "Tết", "năm", "nay"),
		textLine(120, "có", "kế", "hoạch", "mới"),
	}}
	q, _ := text.ParseQuery("ke hoach tet")

	found := page.Find(q.UpTo(text.WordsFit), 9)
	if len(found) != 1 || len(found[0].Boxes) != 2 || strings.Join(found[0].Parts(), "|") != "Về|Tết|năm nay có|kế hoạch|mới" {
		t.Errorf("found %+v", found)
	}
}

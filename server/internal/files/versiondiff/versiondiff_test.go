package versiondiff

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"phonghop/shared/pagetext"
	"phonghop/shared/protocol"
)

// pagesOf lays out a text. A form feed starts a page, a tab starts a cell, and a line with ^ is in the top margin.
func pagesOf(content string) (out []pagetext.Page) {
	for page := range strings.SplitSeq(content, "\f") {
		p := pagetext.Page{Width: 595, Height: 842}
		for n, row := range strings.Split(page, "\n") {
			y := float64(60 + 16*n)
			if strings.HasPrefix(row, "^") {
				y = 30
			}

			for column, cell := range strings.Split(strings.TrimPrefix(row, "^"), "\t") {
				l := protocol.TextLine{}
				x := float64(85 + 100*column)
				for w := range strings.FieldsSeq(cell) {
					l.Words = append(l.Words, protocol.TextWord{Text: w, Box: [4]float64{x, y, x + 20, y + 15}})
					x += 23
				}
				p.Lines = append(p.Lines, l)
			}
		}

		out = append(out, p)
	}

	return out
}

// CompareWords compares two texts without their pictures. It is also used by the external tests.
func CompareWords(older, newer []pagetext.Page) protocol.Changes {
	out, _ := Compare(Document{Pages: older}, Document{Pages: newer}, Form{}) // only rendering can fail
	return out
}

// Summary formats changes as "old>new". It is also used by the external tests.
func Summary(r protocol.Changes) string {
	var out []string
	for _, c := range r.Changes {
		out = append(out, c.Old+">"+c.New+map[bool]string{true: " minor"}[c.Minor])
	}
	return strings.Join(out, ", ")
}

func TestCompare(t *testing.T) {
	for name, c := range map[string][3]string{
		"breaks":               {"một hai\nba\f^2\nbốn năm", "một\f^2\nhai ba bốn\f^3\nnăm", ""},
		"word split at a dash": {"số 12/NQ-HĐND năm 2025-2030", "số 12/NQ-\nHĐND năm 2025-\n2030", ""},
		"running header":       {"^Lần một\na b\f^Lần một\nc d e", "^Lần hai\na\f^Lần hai\nb c d e", "một>hai"},
		"accent":               {"được bán đất", "được bàn đất", "bán>bàn"},
		"punctuation":          {"của hội;", "của Hội.", "hội;>Hội. minor"},
		"decimal mark":         {"là 1.280 tỷ", "là 1,280 tỷ", "1.280>1,280"},
		"new article":          {"Xong.\nĐiều 3. Giá.", "Xong.\nĐiều 2a. Phí.\nĐiều 3. Giá.", ">Điều 2a. Phí."},
		"page reference":       {"a\fThu\tTrang 12\nb", "a\fThu\tTrang 13\nb", "12>13"},
		"month":                {"^1\na\f^2\nb\f^3\n3/2025\nc", "^1\na\f^2\nb\f^3\n3/2026\nc", "3/2025>3/2026"},
		"lone number":          {"Thu\f2\nChi", "Thu\f3\nChi", "2>3"},
		"lone number removed":  {"Thu\f2\nChi", "Thu\fChi", "2>"},
		"lone numbers":         {"a\f1\nb\f2\nc", "a\f2\nb\f3\nc", "1>2, 2>3"},
		"digit changes cell":   {"Thu\t1\t23", "Thu\t12\t3", "1 | 23>12 | 3"},
		"sign changes cell":    {"Thu\t-\t5", "Thu\t\t-5", "- | 5>-5"},
		"value changes cell":   {"Thu\t5\t\nChi\t7", "Thu\t\t5\nChi\t7", "5>5"},
		"text changes cell":    {"Thu\tXã\t\nChi\t7", "Thu\t\tXã\nChi\t7", "Xã>Xã"},
		"spelled out":          {"Giao Minh làm", "Giao M i n h làm", "Minh>M i n h"},
		"split row":            {"Giá\nnước\tSở\fHết", "Giá\tSở\fnước\nHết", ""},
		"repeated row":         {"Xã\t5\nHết\fXã\t5\nHết", "Xã\t5\nHết\fHết", "Xã | 5>"},
	} {
		if got := Summary(CompareWords(pagesOf(c[0]), pagesOf(c[1]))); got != c[2] {
			t.Errorf("%s: %q, want %q", name, got, c[2])
		}
	}
}

func TestInsertedPassageDoesNotHideAChangedFigure(t *testing.T) {
	for name, format := range map[string]string{
		"articles":   "Điều %d. Đối với thủ tục về %s, mức phí là %s đồng một lần.\n",
		"paragraphs": "%d) Đối với thủ tục về %s, mức phí là %s đồng một lần.\n",
		"two lines":  "Điều %d. Phí %s\nMức phí là %s đồng một lần, nộp vào ngân sách.\n",
		"rows":       "%d\tPhí %s\t%s\n",
	} {
		list := func(fees ...[2]string) (out []pagetext.Page) {
			content := ""
			for i, fee := range fees {
				content += fmt.Sprintf(format, i+1, fee[0], fee[1])
			}
			return pagesOf(content)
		}

		land := [2]string{"đất đai", "50.000"}
		older := list([2]string{"xây dựng", "20.000"}, land)
		newer := list([2]string{"hộ tịch", "20.000"}, [2]string{"xây dựng", "90.000"}, land)
		changes := CompareWords(older, newer).Changes

		isInsertion := func(c protocol.Change) bool { return c.Old == "" && strings.Contains(c.New, "hộ tịch") }
		isNewFee := func(c protocol.Change) bool { return c.Old == "20.000" && c.New == "90.000" && !c.Doubtful }
		if !slices.ContainsFunc(changes, isInsertion) || !slices.ContainsFunc(changes, isNewFee) {
			t.Errorf("%s: %s", name, Summary(protocol.Changes{Changes: changes}))
		}
	}
}

func TestPairIsDoubtfulIfANeighbourFitsAsWell(t *testing.T) {
	changes := CompareWords(pagesOf("Mức phí là 20 đồng.\nHết."), pagesOf("Mức phí là 30 đồng.\nMức phí là 40 đồng.\nHết.")).Changes
	if !slices.ContainsFunc(changes, func(c protocol.Change) bool { return c.Old == "20" && c.Doubtful }) {
		t.Errorf("%+v", changes)
	}
}

func TestChangeHasItsPlaceAndContext(t *testing.T) {
	const text = "Điều 1. Dự toán:\fa) Dự phòng: %d tỷ đồng;\nb) Khác."
	c := CompareWords(pagesOf(fmt.Sprintf(text, 920)), pagesOf(fmt.Sprintf(text, 720))).Changes[0]
	if got := fmt.Sprintln(c.Article, c.Page, c.Before, c.After, c.Boxes); got != "Điều 1 2 a) Dự phòng: tỷ đồng; [[154 60 174 75]]\n" {
		t.Error(got)
	}
}

func TestScans(t *testing.T) {
	typed := pagesOf("Chi đầu tư phát triển là 920 tỷ")
	scan := pagesOf("Chỉ đâu tư, phát triển là 720 tỷ\f")
	scan[0].IsRecognized = true

	r := CompareWords(typed, scan)
	if Summary(r) != "920>720" || !r.Recognized || !r.Changes[0].Recognized || !slices.Equal(r.NewUnread, []int{2}) {
		t.Errorf("%+v", r)
	}
	if r := CompareWords(typed, scan[1:]); len(r.Changes) > 0 || len(r.NewUnread) != 1 {
		t.Errorf("without text: %+v", r)
	}
}

func TestHunksTurnTheOldTextIntoTheNew(t *testing.T) {
	pieces := rapid.SliceOfN(
		rapid.SampledFrom([]string{"a ", "B. ", "1 ", "2", "\t", "\n", "\f", "^", "Điều ", "c d e f g h i k ", "“"}),
		60,
		400,
	)

	rapid.Check(t, func(t *rapid.T) {
		a := pagesOf(strings.Join(pieces.Draw(t, "old"), ""))
		b := pagesOf(strings.Join(pieces.Draw(t, "new"), ""))
		CompareWords(a, b) // must not panic
		older, newer := wordsOf(a), wordsOf(b)
		hunks, _ := diffWords(older, newer)
		slideToParagraphs(hunks, older, newer)

		for _, h := range slices.Backward(joinNearby(hunks, newer)) {
			older = slices.Replace(older, h.a0, h.a1, newer[h.b0:h.b1]...)
		}

		if !slices.EqualFunc(older, newer, func(x, y word) bool { return x.Text == y.Text }) {
			t.Fatal("the texts differ")
		}
	})
}

// randomText returns pages of 500 words from a vocabulary of the given size.
func randomText(seed uint64, pages, vocabulary int) string {
	var b strings.Builder
	r := rand.New(rand.NewPCG(seed, 0))
	for range pages {
		for range 25 {
			for range 20 {
				fmt.Fprintf(&b, "w%d ", r.IntN(vocabulary))
			}
			b.WriteString("\n")
		}
		b.WriteString("end\f")
	}

	return b.String()
}

func TestManyChangesStaySeparate(t *testing.T) {
	text := randomText(1, 100, 2000)
	r := CompareWords(pagesOf(text), pagesOf(strings.ReplaceAll(text, "\n", "more\n")))
	if len(r.Changes) != maxChanges || r.Omitted != 2500-maxChanges {
		t.Errorf("%d changes and %d omitted", len(r.Changes), r.Omitted)
	}
}

func BenchmarkUnrelatedTexts(b *testing.B) {
	for _, vocabulary := range []int{2, 2000} {
		b.Run(fmt.Sprint(vocabulary), func(b *testing.B) {
			older := pagesOf(randomText(1, 1000, vocabulary))
			newer := pagesOf(randomText(2, 1000, vocabulary))
			b.ReportAllocs()
			for b.Loop() {
				CompareWords(older, newer)
			}
		})
	}
}

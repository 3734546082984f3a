package textcheck

import (
	"slices"
	"strconv"
	"strings"
	"testing"
)

func TestCompare(t *testing.T) {
	for _, c := range []struct {
		name, source, result string // "|" separates the passages
		want                 []string
	}{
		{"other order, case and punctuation", "Dự toán:|năm 2027", "NĂM 2027 - DỰ TOÁN", nil},
		{"decomposed accents and ligatures", "Ha\u0300 office", "Hà oﬃce", nil},
		{"other separators and added decimals", "1234567|1,250|40", "1.234.567 1.250 40,00", nil},
		{"number split over lines", "1.234.567.000|000", "1.234.567.\n000 000", nil},
		{"split into numbers that occur elsewhere", "20 xã|24 thôn|01/2024", "20 xã trang 24 thôn 01/20\n24", nil},
		{"spaced letters and a footnote mark", "LỆNH|năm 2027", "L Ệ N H năm 20271", nil},
		{"cut number", "Phường 1|7.234.567.000", "Phường 1 7.23", []string{"1: 7.234.567.000"}},
		{"one of two equal numbers", "9.234.567|9.234.567", "9.234.567", []string{"1: 9.234.567"}},
		{"number that is part of another", "năm 2015|15", "năm 2015", []string{"1: 15"}},
		{"common word", "xã không đồng ý|huyện không họp", "xã đồng ý huyện không họp", []string{"0: không"}},
		{"empty result", "Điều 1|…", "", []string{"0: Điều 1"}},
		{"long loss", strings.Repeat("123456789 ", 20), "", []string{"0: " + strings.Repeat("123456789 ", 4) + "123456789…"}},
	} {
		var source []Passage
		for i, text := range strings.Split(c.source, "|") {
			source = append(source, Passage{Place: Table, Ref: strconv.Itoa(i), Text: text})
		}

		var got []string
		for _, loss := range Compare(source, c.result) {
			got = append(got, loss.Ref+": "+loss.Words)
		}

		if !slices.Equal(got, c.want) {
			t.Errorf("%s: got %q, want %q", c.name, got, c.want)
		}
	}
}

func TestFindAdditions(t *testing.T) {
	for _, c := range []struct {
		name, source, result string // "|" separates the passages and the pages
		generated            Generated
		want                 []string
	}{
		{"digit before a figure", "Ô tô|20.000 đồng", "Ô tô\n120.000 đồng", Generated{}, []string{"1: 120.000"}},
		{"digit of a header", "20.000", "Mẫu 1 120.000", Generated{Text: []string{"Mẫu 1"}, MaxNote: 2}, []string{"1: 120.000"}},
		{"although there is a chart", "20.000", "0 50 100 120.000", Generated{AnyFigure: true}, []string{"1: 120.000"}},
		{"although it could be a list number", "20 xã", "120 xã", Generated{MaxCounter: 500}, []string{"1: 120"}},
		{"although the source has it elsewhere", "tải 120.000|con 20.000", "tải 120.000|con 120.000", Generated{}, []string{"2: 120.000"}},
		{"words", "30.000", "Choose an item.30.000", Generated{}, []string{"1: Choose an item"}},
		{"repeated word", "xã họp|huyện không họp", "xã không họp|huyện không họp", Generated{}, []string{"1: không"}},
		{"page numbers and headers", "thu|chi", "Dự thảo 1 thu|Dự thảo 2 chi", Generated{Text: []string{"Dự thảo"}}, nil},
		{"list numbers", "thu|chi|vay", "IV. thu 2.11. chi đ) vay", Generated{MaxCounter: 11}, nil},
		{"hyphenation and narrow cells", "international 1.234.567", "inter-\nnational 1.234.\n567", Generated{}, nil},
		{"cells that touch", "tổng|cộng|15|2027", "tổngcộng 152027", Generated{}, nil},
		{"figures joined across a break", "Tổ 1\n20.000 đồng", "Tổ 120.000 đồng", Generated{}, []string{"1: 120.000"}},
		{"although one could be a note mark", "20.000\t1 lượt", "20.0001 lượt", Generated{MaxNote: 1}, []string{"1: 20.0001"}},
		{"list labels after z", "thu|chi", "aa) thu bb) chi", Generated{MaxCounter: 28}, nil},
		{"doubled letter without a long list", "thu", "aa thu", Generated{MaxCounter: 3}, []string{"1: aa"}},
		{"note mark and decimals", "năm 2027|40", "năm 20271 40,00", Generated{MaxNote: 1}, nil},
	} {
		var source []Passage
		for text := range strings.SplitSeq(c.source, "|") {
			source = append(source, Passage{Place: Paragraph, Text: text})
		}

		var got []string
		for _, added := range FindAdditions(source, c.generated, strings.Split(c.result, "|")) {
			got = append(got, added.Ref+": "+added.Words)
		}

		if !slices.Equal(got, c.want) {
			t.Errorf("%s: got %q, want %q", c.name, got, c.want)
		}
	}
}

package document

import (
	"strings"
	"testing"
)

// textOf lays out lines in 12-point type from the given height on.
func textOf(top float32, lines ...string) (t Text) {
	for i, line := range lines {
		var l Line
		for k, w := range strings.Fields(line) {
			l.Words = append(l.Words, Word{Text: w, Box: Box{X: 72 + 30*float32(k), Y: top + 20*float32(i), W: 26, H: 12}})
		}
		t.Lines = append(t.Lines, l)
	}
	return t
}

func TestClassifyPage(t *testing.T) {
	const (
		vietnamese = "Điều 1. Phê duyệt kinh phí sửa chữa chợ, lấy từ ngân sách nhà nước. "
		garbage    = "Di6u 1. Ph6 duyQt kinh phi stra chtra chq, l6y tir ngdn s6ch nhd nudc. "
		unaccented = "Dieu 1. Phe duyet kinh phi sua chua cho, lay tu ngan sach nha nuoc. "
		english    = "The budget of the city shall be approved by the council in 2027. "
		stamp      = "Người ký: Cổng Thông tin điện tử Email: vanthu@example.gov.vn Thời gian ký: 10.02.2022 "
	)

	typed := PageContent{ImageCoverage: 0.1}
	picture := PageContent{ImageCoverage: 1}

	textLayer := PageContent{ImageCoverage: 1, HasInvisibleText: true}
	portrait := Size{W: 595, H: 842}
	landscape := Size{W: 720, H: 405}
	for name, c := range map[string]struct {
		text    string
		content PageContent
		size    Size
		want    ScanState
		dropped bool
	}{
		"typed":                             {vietnamese, typed, portrait, NotScanned, false},
		"typed codes":                       {garbage, typed, portrait, NotScanned, false},
		"letters drawn as outlines":         {"", PageContent{}, portrait, ScanPending, false},
		"scan with a stamp":                 {stamp, picture, portrait, ScanPending, false},
		"landscape scan with a stamp":       {stamp, picture, landscape, ScanPending, false},
		"invisible garbage":                 {garbage, textLayer, portrait, ScanPending, true},
		"invisible garbage and a stamp":     {stamp + strings.Repeat(garbage, 5), textLayer, portrait, ScanPending, true},
		"little garbage and a stamp":        {stamp + strings.Repeat(unaccented, 3), textLayer, portrait, ScanPending, true},
		"garbage under the image":           {garbage, picture, portrait, ScanPending, true},
		"text layer without accents":        {unaccented, textLayer, portrait, ScanPending, true},
		"Vietnamese text layer":             {vietnamese, textLayer, portrait, ScanRecognized, false},
		"English text layer":                {english, textLayer, portrait, ScanRecognized, false},
		"Russian text layer":                {"Бюджет города утверждается советом", textLayer, portrait, ScanRecognized, false},
		"typed on a background":             {strings.Repeat(vietnamese, 10), picture, portrait, NotScanned, false},
		"unaccented, typed on a background": {strings.Repeat(unaccented, 10), picture, portrait, NotScanned, false},
		"slide with a background":           {strings.Repeat(vietnamese, 2), picture, landscape, NotScanned, false},
	} {
		var in Text
		if c.text != "" {
			in = textOf(72, c.text)
		}
		in.Content = c.content
		if got := classifyPage(in, c.size); got.Scan != c.want || (got.String() != in.String()) != c.dropped {
			t.Errorf("%s: state %d with %q, want state %d, text dropped: %v", name, got.Scan, got.String(), c.want, c.dropped)
		}
	}
}

func TestRecognizedLinesAreMergedWithThePagesOwn(t *testing.T) {
	page := Text{Scan: ScanPending, Lines: append(textOf(800, "Ký bởi Sở").Lines, textOf(10, "Văn bản đến").Lines...)}
	got := withRecognizedLines(page, append(textOf(11, "Van ban dên").Lines, textOf(100, "QUYẾT ĐỊNH").Lines...))
	if want := "Văn bản đến\nQUYẾT ĐỊNH\nKý bởi Sở\n"; got.String() != want || got.Scan != ScanRecognized {
		t.Errorf("got %q in state %d, want %q", got.String(), got.Scan, want)
	}
	if got := withRecognizedLines(page, textOf(11, "Van ban dên").Lines); got.String() != page.String() || got.Scan != NotScanned {
		t.Errorf("a page with nothing but its own text became %q in state %d", got.String(), got.Scan)
	}

	legacy := textOf(100, "QuyÕt ®Þnh")
	legacy.Lines[0].LegacyEncoded = true

	legacy = classifyPage(legacy, Size{W: 595, H: 842})
	if legacy.Scan != ScanPending {
		t.Error("a page in a legacy encoding is not recognised")
	}
	if got := withRecognizedLines(legacy, textOf(100, "Quyết định").Lines); got.String() != "Quyết định\n" {
		t.Errorf("a page in a legacy encoding became %q", got.String())
	}
}

func TestUnicodeTextInALegacyFontIsNotAScan(t *testing.T) {
	page := textOf(100, "Quyết định về việc sửa chữa chợ", "Công tác", "QuyÕt ®Þnh")
	for i := range page.Lines {
		page.Lines[i].LegacyEncoded = true
	}
	got := classifyPage(page, Size{W: 595, H: 842})
	if got.Scan != NotScanned || got.Lines[0].LegacyEncoded || !got.Lines[2].LegacyEncoded {
		t.Errorf("state %d with lines %+v, want a typed page whose first line is Unicode", got.Scan, got.Lines)
	}
}

package pdf

import (
	"path/filepath"
	"strings"
	"testing"

	"phonghop/shared/text"
)

// The samples imitate the output of office programs, signing tools and copiers.
func TestTextOfRealWorldSamples(t *testing.T) {
	t.Parallel()
	p := newPool(t, nil)
	for _, c := range []struct {
		file, phrase string
		pages, times int
	}{
		{"signed", "số 482 ubnd", 1, 1},
		{"signed-form-lost", "số 482 ubnd", 1, 1},
		{"form", "ho va ten nguyen van mau", 1, 1},
		{"form", "y kien khac de nghi bo sung phuong an 2", 1, 1},
		{"fallback-glyphs", "thành phố", 2, 18},
		{"fallback-glyphs", "tổng mức đầu tư dự kiến", 2, 9},
		{"condensed", "khoa học và công nghệ việt nam", 1, 1},
		{"watermark", "nguyenvanmau", 1, 0},
		{"watermark", "ủy ban nhân dân thành phố yêu cầu các đơn vị báo cáo tiến độ giải ngân", 1, 1},
		{"rotated-labels", "tháng 12 2026", 1, 1},
		{"font-not-embedded", "ủy ban nhân dân thành phố", 1, 1},
	} {
		q, ok := text.ParseQuery(c.phrase)
		if !ok {
			t.Fatal(c.phrase)
		}

		times := 0
		all := ""
		for page := 1; page <= c.pages; page++ {
			read := readText(t, p, filepath.Join("..", "..", "..", "tools", "compare", "samples", c.file+".pdf"), page)
			times += len(q.Find(read.WordTexts(), 100))
			all += read.String()
		}

		if times != c.times {
			t.Errorf("%s: %q is there %d times, want %d:\n%s", c.file, c.phrase, times, c.times, strings.TrimSpace(all))
		}
	}
}

// Word 2010 writes ƣ for ư in the text of a PDF.
func TestTextFromWord2010IsFound(t *testing.T) {
	t.Parallel()
	words := readText(t, newPool(t, nil), filepath.Join("testdata", "u-horn-of-word-2010.pdf"), 1).WordTexts()
	for _, phrase := range []string{"nhà nước", "nha nuoc"} {
		if q, _ := text.ParseQuery(phrase); len(q.Find(words, 1)) == 0 {
			t.Errorf("%q is not found in %q", phrase, words)
		}
	}
}

package office

import (
	"strings"
	"testing"
)

func TestLegacyTextIsDetectedByItsCharacters(t *testing.T) {
	for _, c := range []struct{ name, font, text, want string }{ // "|" separates runs, and "¶" with spaces paragraphs
		{"Unicode in a TCVN3 font", ".VnTime", "Hà Nội, 120 m², ½ và 5 µm «An»", ""},
		{"Unicode in a font of capitals", ".VnTimeH", "Công an xã Hà Bình", ""},
		{"Unicode in a VNI font", "VNI-Times", "Công tác kế toán, ông Hòa", ""},
		{"Unicode with only Latin-1 letters", ".VnTime", "Thông báo", ""},
		{"decomposed Unicode", ".VnTime", "Công viê\u0323c", ""},
		{"Unicode split into runs", ".VnTime", "C|ô|ng vi|ệ|c", ""},
		{"ambiguous paragraph in a Unicode file", ".VnTime", "Công an ¶ Hà Nội", ""},
		{"ambiguous paragraph in a TCVN3 file", ".VnTime", "cã ¶ Hµ Néi", "có ¶ Hà Nội"},
		{"ambiguous file", ".VnTime", "cã", "có"},
		{"TCVN3 split into runs", ".VnTime", "C|«|ng t|¸|c", "C|ô|ng t|á|c"},
		{
			"TCVN3 with a Unicode insertion",
			".VnTime",
			"Uû ban nh©n d©n |phường Hòa Bình| cã 5 m²",
			"Uỷ ban nhân dân |phường Hòa Bình| có 5 m²",
		},
		{"TCVN3 and Unicode in one run", ".VnTime", "®ång ý vµ được", "đồng ý và được"},
		{"VNI", "VNI-Times", "Hoà Chí Minh, hoäi nghò", "Hồ Chí Minh, hội nghị"},
		{"TCVN3 without its font", "Times New Roman", "§iÒu 1 ¶ Céng hoµ x· héi chñ nghÜa", "Điều 1 ¶ Cộng hoà xã hội chủ nghĩa"},
		{"VNI without its font", "Arial", "Coäng hoøa xaõ hoäi", "Cộng hòa xã hội"},
		{"other languages", "Arial", "Café crème à Besançon ¶ Grüße für Müller ¶ año, señor ¶ § 5 © ½ × 3 µm ¶ Thông báo", ""},
	} {
		decoder := newTextDecoder()
		var paragraphs []string
		_ = decoder.run(func() error {
			paragraphs = strings.Split(c.text, " ¶ ")
			p := paragraphDecoder{file: decoder}
			for i := range paragraphs {
				runs := strings.Split(paragraphs[i], "|")
				for n, run := range runs {
					p.add(run, c.font, func(text string) { runs[n] = text })
				}
				p.flush()
				paragraphs[i] = strings.Join(runs, "|")
			}

			return nil
		})

		isLegacy := c.want != ""
		if !isLegacy {
			c.want = c.text
		}
		if got := strings.Join(paragraphs, " ¶ "); got != c.want || decoder.converted != isLegacy {
			t.Errorf("%s: got %q (converted: %t), want %q", c.name, got, decoder.converted, c.want)
		}
	}
}

func TestEveryLegacyLetterIsPartOfItsEncoding(t *testing.T) {
	for encoding, letters := range map[*legacyEncoding]string{
		tcvn3: lettersTCVN3 + capitalsTCVN3,
		vni:   lettersVNI + strings.ToUpper(lettersVNI),
	} {
		for _, r := range letters {
			if r > 0x7f && !encoding.hasCode(r) {
				t.Errorf("%q is missing", r)
			}
		}
	}
}

func TestLegacyTextOutsideParagraphs(t *testing.T) {
	word := func(d *textDecoder) func(string) func([]byte) []byte {
		return wordEditors(wordStyles{}, fileNameField{}, d)
	}
	excel := func(d *textDecoder) func(string) func([]byte) []byte {
		return (&cellFonts{decoder: d}).addTranscodingToEditors(
			workbookPartEditors(sampleSaveTime, "", nil, func(sheet []byte) []byte { return editFormulas(sheet, false, func(string) {}) }),
		)
	}

	for _, c := range []struct {
		editors         func(*textDecoder) func(string) func([]byte) []byte
		part, xml, want string
	}{
		{
			word,
			"word/numbering.xml",
			`<w:lvl><w:lvlText w:val="§iÒu %1."/><w:rPr><w:rFonts w:hAnsi=".VnTime"/></w:rPr></w:lvl>`,
			`"Điều %1."`,
		},
		{word, "word/header1.xml", `<v:textpath style="font-family:&quot;.VnTimeH&quot;" string="Dù th¶o"/>`, `"DỰ THẢO"`},
		{word, "word/document.xml", `<w:p><w:r><w:sym w:font=".VnTime" w:char="F0A7"/></w:r></w:p>`, `<w:t>Đ</w:t>`},
		{word, "word/charts/chart1.xml", `<c:pt><c:v>Thu ng©n s¸ch</c:v></c:pt>`, "Thu ngân sách"},
		{
			excel,
			"xl/drawings/drawing1.xml",
			`<a:p><a:r><a:rPr><a:latin typeface="VNI-Times"/></a:rPr><a:t>Bieåu 1</a:t></a:r></a:p>`,
			"Biểu 1",
		},
		{excel, "xl/styles.xml", `<numFmt formatCode="0 &quot;triÖu ®ång&quot;"/>`, "triệu đồng"},
	} {
		if got := string(c.editors(newTextDecoder())(c.part)([]byte(c.xml))); !strings.Contains(got, c.want) {
			t.Errorf("%s: got %s, want %s", c.part, got, c.want)
		}
	}
}

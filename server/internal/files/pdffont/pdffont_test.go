package pdffont

import (
	"bytes"
	"testing"

	"golang.org/x/image/font/sfnt"

	"phonghop/assets/fonts"
)

// The font subset contains the outlines of all glyphs that are used, including composite glyphs. It contains no
// outlines of unused glyphs.
func TestSubsetHasUsedGlyphs(t *testing.T) {
	const words = "Đề nghị làm rõ số liệu ường ở ự ễ ặ ậ ỗ"
	f, err := New(fonts.NotoSansRegular, words)
	if err != nil {
		t.Fatal(err)
	}
	if len(f.data) > 200_000 {
		t.Errorf("%d bytes", len(f.data))
	}

	fullFont, err := sfnt.Parse(fonts.NotoSansRegular)
	if err != nil {
		t.Fatal(err)
	}

	tables, err := parseTables(f.data)
	if err != nil || len(tables["glyf"]) == 0 {
		t.Fatalf("%d tables, %v", len(tables), err)
	}

	old, err := parseTables(fonts.NotoSansRegular)
	if err != nil {
		t.Fatal(err)
	}

	glyphRange := func(loca []byte, g int) (from, to uint32) {
		n := func(i int) uint32 {
			return uint32(loca[i])<<24 | uint32(loca[i+1])<<16 | uint32(loca[i+2])<<8 | uint32(loca[i+3])
		}
		return n(4 * g), n(4*g + 4)
	}

	var buf sfnt.Buffer
	for _, r := range words {
		g, err := fullFont.GlyphIndex(&buf, r)
		if err != nil || g == 0 {
			t.Fatalf("the font has no %c", r)
		}
		a, b := glyphRange(tables["loca"], int(g))
		c, d := glyphRange(old["loca"], int(g))
		if b-a < d-c || !bytes.Equal(tables["glyf"][a:a+d-c], old["glyf"][c:d]) {
			t.Errorf("the outline of %c has changed", r)
		}
	}

	if a, b := glyphRange(tables["loca"], int(f.glyphIDByRune['Đ'])+40); b > a && b-a > 4000 {
		t.Errorf("another glyph has an outline of %d bytes", b-a)
	}

	for _, bad := range [][]byte{nil, []byte("OTTO"), fonts.NotoSansRegular[:400]} {
		if _, err := subsetFont(bad, map[uint16]bool{1: true}); err == nil {
			t.Error("a corrupt font was accepted")
		}
	}
}

package annotate

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/pdfcpu/pdfcpu/pkg/pdfcpu/types"
	"golang.org/x/image/font"
	"golang.org/x/image/font/sfnt"
	"golang.org/x/image/math/fixed"

	"phonghop/assets/fonts"
	"phonghop/shared/domain/ink"
)

// fontSubset is the part of the font that the text notes in one file need. Each glyph has the same ID as in the full
// font, and the PDF content streams refer to glyphs by these IDs.
type fontSubset struct {
	glyphIDByRune  map[rune]uint16
	widthByGlyphID map[uint16]float64 // in em
	data           []byte             // font file with only these glyph outlines
}

// newFontSubset builds the subset for the text notes among the strokes. Characters missing from the font use its
// .notdef glyph.
func newFontSubset(strokes []Stroke) (*fontSubset, error) {
	f := &fontSubset{glyphIDByRune: map[rune]uint16{}, widthByGlyphID: map[uint16]float64{}}
	fullFont, err := sfnt.Parse(fonts.NotoSansRegular)
	if err != nil {
		return nil, fmt.Errorf("annotate: font: %w", err)
	}
	var buf sfnt.Buffer
	used := map[uint16]bool{0: true}
	for _, s := range strokes {
		if s.Tool != ink.Note {
			continue
		}
		for _, r := range s.Text {
			if _, ok := f.glyphIDByRune[r]; ok {
				continue
			}
			g, err := fullFont.GlyphIndex(&buf, r)
			if err != nil {
				return nil, fmt.Errorf("annotate: font: %w", err)
			}
			width, err := fullFont.GlyphAdvance(&buf, g, fixed.I(1000), font.HintingNone)
			if err != nil {
				return nil, fmt.Errorf("annotate: font: %w", err)
			}
			f.glyphIDByRune[r] = uint16(g)
			f.widthByGlyphID[uint16(g)] = float64(width) / 64 / 1000
			used[uint16(g)] = true
		}
	}
	if len(f.glyphIDByRune) > 0 {
		f.data, err = subsetFont(fonts.NotoSansRegular, used)
	}
	return f, err
}

// encode returns a line as hexadecimal glyph IDs, and its width in em.
func (f *fontSubset) encode(line string) (hex string, width float64) {
	var b strings.Builder
	for _, r := range line {
		g := f.glyphIDByRune[r]
		fmt.Fprintf(&b, "%04x", g)
		width += f.widthByGlyphID[g]
	}
	return b.String(), width
}

// embedFont embeds the font on first use and returns its reference.
func (w *annotationWriter) embedFont() (*types.IndirectRef, error) {
	if w.fontRef != nil {
		return w.fontRef, nil
	}
	file, err := w.addStreamObject(w.font.data, types.Dict{"Length1": types.Integer(len(w.font.data))})
	if err != nil {
		return nil, err
	}
	unicode, err := w.addStreamObject(w.font.buildToUnicodeCMap(), types.Dict{})
	if err != nil {
		return nil, err
	}
	const name = types.Name("PHGHOP+NotoSans-Regular")
	descriptor, err := w.ctx.IndRefForNewObject(types.Dict{
		"Type": types.Name("FontDescriptor"), "FontName": name, "Flags": types.Integer(4), "ItalicAngle": types.Integer(0),
		"FontBBox": types.Array{types.Integer(-621), types.Integer(-389), types.Integer(2800), types.Integer(1067)},
		"Ascent":   types.Integer(1069), "Descent": types.Integer(-293), "CapHeight": types.Integer(714), "StemV": types.Integer(80),
		"FontFile2": *file,
	})
	if err != nil {
		return nil, err
	}
	var widths types.Array
	glyphs := make([]uint16, 0, len(w.font.widthByGlyphID))
	for g := range w.font.widthByGlyphID {
		glyphs = append(glyphs, g)
	}
	slices.Sort(glyphs)
	for _, g := range glyphs {
		widths = append(widths, types.Integer(g), types.Array{pdfNumber(w.font.widthByGlyphID[g] * 1000)})
	}
	cid, err := w.ctx.IndRefForNewObject(types.Dict{
		"Type": types.Name("Font"), "Subtype": types.Name("CIDFontType2"), "BaseFont": name, "CIDToGIDMap": types.Name("Identity"),
		"CIDSystemInfo":  types.Dict{"Registry": types.StringLiteral("Adobe"), "Ordering": types.StringLiteral("Identity"), "Supplement": types.Integer(0)},
		"FontDescriptor": *descriptor, "DW": types.Integer(600), "W": widths,
	})
	if err != nil {
		return nil, err
	}
	w.fontRef, err = w.ctx.IndRefForNewObject(types.Dict{
		"Type": types.Name("Font"), "Subtype": types.Name("Type0"), "BaseFont": name, "Encoding": types.Name("Identity-H"),
		"DescendantFonts": types.Array{*cid}, "ToUnicode": *unicode,
	})
	return w.fontRef, err
}

func (w *annotationWriter) addStreamObject(data []byte, entries types.Dict) (*types.IndirectRef, error) {
	sd, err := w.ctx.NewStreamDictForBuf(data)
	if err != nil {
		return nil, err
	}
	for k, v := range entries {
		sd.Dict[k] = v
	}
	if err := sd.Encode(); err != nil {
		return nil, err
	}
	return w.ctx.IndRefForNewObject(*sd)
}

// buildToUnicodeCMap returns the CMap that lets viewers search and copy note text.
func (f *fontSubset) buildToUnicodeCMap() []byte {
	runes := make([]rune, 0, len(f.glyphIDByRune))
	for r, g := range f.glyphIDByRune {
		if g != 0 && r < 0x10000 {
			runes = append(runes, r)
		}
	}
	slices.Sort(runes)
	var b bytes.Buffer
	b.WriteString("/CIDInit /ProcSet findresource begin\n12 dict begin\nbegincmap\n" +
		"/CIDSystemInfo << /Registry (Adobe) /Ordering (UCS) /Supplement 0 >> def\n/CMapName /Adobe-Identity-UCS def\n/CMapType 2 def\n" +
		"1 begincodespacerange\n<0000> <ffff>\nendcodespacerange\n")
	for chunk := range slices.Chunk(runes, 100) {
		fmt.Fprintf(&b, "%d beginbfchar\n", len(chunk))
		for _, r := range chunk {
			fmt.Fprintf(&b, "<%04x> <%04x>\n", f.glyphIDByRune[r], r)
		}
		b.WriteString("endbfchar\n")
	}
	b.WriteString("endcmap\nCMapName currentdict /CMap defineresource pop\nend\nend\n")
	return b.Bytes()
}

var errUnsupportedFont = errors.New("annotate: unsupported font file")

// subsetFont returns a TrueType file with only the outlines of the used glyphs and their components. All other glyphs
// become empty.
func subsetFont(data []byte, used map[uint16]bool) ([]byte, error) {
	tables, err := parseTables(data)
	if err != nil {
		return nil, err
	}
	head, loca, glyf := tables["head"], tables["loca"], tables["glyf"]
	if len(head) < 54 || len(loca) < 4 || binary.BigEndian.Uint16(head[50:]) != 1 {
		return nil, errUnsupportedFont // the bundled fonts use long offsets
	}
	count := len(loca)/4 - 1
	outline := func(g int) []byte {
		from, to := binary.BigEndian.Uint32(loca[4*g:]), binary.BigEndian.Uint32(loca[4*g+4:])
		if from > to || int(to) > len(glyf) {
			return nil
		}
		return glyf[from:to]
	}
	pending := make([]uint16, 0, len(used))
	for g := range used {
		pending = append(pending, g)
	}
	for len(pending) > 0 {
		g := pending[len(pending)-1]
		pending = pending[:len(pending)-1]
		if int(g) >= count {
			continue
		}
		for _, component := range glyphComponents(outline(int(g))) {
			if !used[component] {
				used[component] = true
				pending = append(pending, component)
			}
		}
	}
	var outlines []byte
	offsets := make([]byte, 0, len(loca))
	for g := range count {
		offsets = binary.BigEndian.AppendUint32(offsets, uint32(len(outlines))) //nolint:gosec // bundled font
		if used[uint16(g)] {                                                    //nolint:gosec // count is below 65,536
			outlines = append(outlines, outline(g)...)
			for len(outlines)%4 != 0 {
				outlines = append(outlines, 0)
			}
		}
	}
	tables["glyf"], tables["loca"] = outlines, binary.BigEndian.AppendUint32(offsets, uint32(len(outlines))) //nolint:gosec // as above
	return assembleFont(tables), nil
}

func parseTables(data []byte) (map[string][]byte, error) {
	if len(data) < 12 {
		return nil, errUnsupportedFont
	}
	out := map[string][]byte{}
	for i := range int(binary.BigEndian.Uint16(data[4:])) {
		offset := 12 + 16*i
		if offset+16 > len(data) {
			return nil, errUnsupportedFont
		}
		from, size := int(binary.BigEndian.Uint32(data[offset+8:])), int(binary.BigEndian.Uint32(data[offset+12:]))
		if from < 0 || size < 0 || from+size > len(data) {
			return nil, errUnsupportedFont
		}
		out[string(data[offset:offset+4])] = data[from : from+size]
	}
	return out, nil
}

// glyphComponents returns the glyphs that a composite glyph is made of.
func glyphComponents(outline []byte) (out []uint16) {
	if len(outline) < 10 || int16(binary.BigEndian.Uint16(outline)) >= 0 { //nolint:gosec // negative means composite
		return nil
	}
	for offset := 10; offset+4 <= len(outline); {
		flags := binary.BigEndian.Uint16(outline[offset:])
		out = append(out, binary.BigEndian.Uint16(outline[offset+2:]))
		offset += 6
		if flags&1 != 0 {
			offset += 2 // arguments are words, not bytes
		}
		switch {
		case flags&8 != 0:
			offset += 2
		case flags&0x40 != 0:
			offset += 4
		case flags&0x80 != 0:
			offset += 8
		}
		if flags&0x20 == 0 {
			break
		}
	}
	return out
}

// assembleFont writes the tables that PDF needs as a TrueType file.
func assembleFont(tables map[string][]byte) []byte {
	names := []string{"cvt ", "fpgm", "glyf", "head", "hhea", "hmtx", "loca", "maxp", "prep"}
	names = slices.DeleteFunc(names, func(n string) bool { return len(tables[n]) == 0 })
	out := []byte{0, 1, 0, 0}
	n := uint16(len(names)) //nolint:gosec // at most nine
	search, log := uint16(1), uint16(0)
	for search*2 <= n {
		search, log = search*2, log+1
	}
	for _, v := range []uint16{n, search * 16, log, n*16 - search*16} {
		out = binary.BigEndian.AppendUint16(out, v)
	}
	offset := 12 + 16*len(names)
	for _, name := range names {
		t := tables[name]
		out = append(out, name...)
		for _, v := range []uint32{checksum(t), uint32(offset), uint32(len(t))} { //nolint:gosec // bundled font
			out = binary.BigEndian.AppendUint32(out, v)
		}
		offset += (len(t) + 3) &^ 3
	}
	for _, name := range names {
		out = append(out, tables[name]...)
		for len(out)%4 != 0 {
			out = append(out, 0)
		}
	}
	return out
}

func checksum(t []byte) (sum uint32) {
	for i := 0; i < len(t); i += 4 {
		var word [4]byte
		copy(word[:], t[i:])
		sum += binary.BigEndian.Uint32(word[:])
	}
	return sum
}

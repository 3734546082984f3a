// Package pdffont embeds a subset of a bundled TrueType font in an existing PDF file. A [Subset] encodes text for a
// content stream and writes the font objects.
package pdffont

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"maps"
	"math"
	"slices"
	"strings"

	"github.com/pdfcpu/pdfcpu/pkg/pdfcpu/model"
	"github.com/pdfcpu/pdfcpu/pkg/pdfcpu/types"
	"golang.org/x/image/font"
	"golang.org/x/image/font/sfnt"
	"golang.org/x/image/math/fixed"
)

// Subset is the part of a font that some text needs. Each glyph has the same ID as in the full font, and content
// streams refer to glyphs by these IDs. Use a Subset for one file only. It is not safe for concurrent use.
type Subset struct {
	glyphIDByRune  map[rune]uint16
	widthByGlyphID map[uint16]float64 // in em
	data           []byte             // font file with only these glyph outlines
	descriptor     types.Dict
	ref            *types.IndirectRef // set by Embed
}

// unitsPerEm is the scale of glyph metrics in PDF.
const unitsPerEm = 1000

// New builds the subset of a font file for the characters of text. Characters missing from the font use its .notdef
// glyph. shaped lists further glyphs, such as ligatures.
func New(file []byte, text string, shaped ...uint16) (*Subset, error) {
	f := &Subset{glyphIDByRune: map[rune]uint16{}, widthByGlyphID: map[uint16]float64{}}
	fullFont, err := sfnt.Parse(file)
	if err != nil {
		return nil, fmt.Errorf("pdffont: %w", err)
	}

	var buf sfnt.Buffer
	used := map[uint16]bool{0: true}
	for _, r := range text {
		if _, ok := f.glyphIDByRune[r]; ok {
			continue
		}
		g, err := fullFont.GlyphIndex(&buf, r)
		if err != nil {
			return nil, fmt.Errorf("pdffont: %w", err)
		}
		f.glyphIDByRune[r] = uint16(g)
	}

	for _, g := range slices.AppendSeq(slices.Clone(shaped), maps.Values(f.glyphIDByRune)) {
		width, err := fullFont.GlyphAdvance(&buf, sfnt.GlyphIndex(g), fixed.I(unitsPerEm), font.HintingNone)
		if err != nil {
			return nil, fmt.Errorf("pdffont: %w", err)
		}
		f.widthByGlyphID[g] = float64(width) / 64 / unitsPerEm
		used[g] = true
	}

	if len(f.glyphIDByRune) == 0 {
		return f, nil
	}
	if f.descriptor, err = describe(fullFont); err != nil {
		return nil, fmt.Errorf("pdffont: %w", err)
	}

	f.data, err = subsetFont(file, used)
	return f, err
}

// describe returns the font descriptor (ISO 32000-1, 9.8), without the font file.
func describe(f *sfnt.Font) (types.Dict, error) {
	name, nameErr := f.Name(nil, sfnt.NameIDPostScript)
	box, boxErr := f.Bounds(nil, fixed.I(unitsPerEm), font.HintingNone)
	m, metricsErr := f.Metrics(nil, fixed.I(unitsPerEm), font.HintingNone)

	return types.Dict{
		"Type":        types.Name("FontDescriptor"),
		"FontName":    types.Name("PHGHOP+" + name),
		"Flags":       types.Integer(4),
		"ItalicAngle": types.Integer(int(f.PostTable().ItalicAngle)),
		"StemV":       types.Integer(80),
		// sfnt's Y axis points down
		"FontBBox":  types.NewIntegerArray(box.Min.X.Round(), -box.Max.Y.Round(), box.Max.X.Round(), -box.Min.Y.Round()),
		"Ascent":    types.Integer(m.Ascent.Round()),
		"Descent":   types.Integer(-m.Descent.Round()),
		"CapHeight": types.Integer(m.CapHeight.Round()),
	}, errors.Join(nameErr, boxErr, metricsErr)
}

// Has reports whether the subset has a glyph for r. PDF/A forbids drawing other characters.
func (f *Subset) Has(r rune) bool { return f.glyphIDByRune[r] != 0 }

// Encode returns a line as hexadecimal glyph IDs, and its width in em.
func (f *Subset) Encode(line string) (hex string, width float64) {
	var b strings.Builder
	for _, r := range line {
		g := f.glyphIDByRune[r]
		fmt.Fprintf(&b, "%04x", g)
		width += f.widthByGlyphID[g]
	}
	return b.String(), width
}

// Embed adds the font to the file on first use, and returns its reference.
func (f *Subset) Embed(ctx *model.Context) (*types.IndirectRef, error) {
	return f.embedWith(ctx.IndRefForNewObject)
}

// WriteObjects is like Embed for a file that is written without pdfcpu. add writes the body of an indirect object and returns
// its number. The result is the number of the font.
func (f *Subset) WriteObjects(add func(body string) (number int, err error)) (last int, err error) {
	_, err = f.embedWith(func(o types.Object) (_ *types.IndirectRef, err error) {
		body := o.PDFString()
		if stream, ok := o.(types.StreamDict); ok {
			body = fmt.Sprintf("%s\nstream\n%s\nendstream", stream.Dict.PDFString(), stream.Raw)
		}
		last, err = add(body)
		return types.NewIndirectRef(last, 0), err
	})

	return last, err
}

func (f *Subset) embedWith(add func(types.Object) (*types.IndirectRef, error)) (*types.IndirectRef, error) {
	if f.ref != nil {
		return f.ref, nil
	}

	file, err := addStream(add, f.data, types.Dict{"Length1": types.Integer(len(f.data))})
	if err != nil {
		return nil, err
	}

	unicode, err := addStream(add, f.buildToUnicodeCMap(), nil)
	if err != nil {
		return nil, err
	}

	f.descriptor["FontFile2"] = *file
	descriptor, err := add(f.descriptor)
	if err != nil {
		return nil, err
	}

	var widths types.Array
	for _, g := range slices.Sorted(maps.Keys(f.widthByGlyphID)) {
		widths = append(widths, types.Integer(g), types.Array{types.Float(math.Round(f.widthByGlyphID[g]*unitsPerEm*100) / 100)})
	}

	name := f.descriptor["FontName"]
	cid, err := add(types.Dict{
		"Type": types.Name("Font"), "Subtype": types.Name("CIDFontType2"), "BaseFont": name, "CIDToGIDMap": types.Name("Identity"),
		"CIDSystemInfo": types.Dict{
			"Registry":   types.StringLiteral("Adobe"),
			"Ordering":   types.StringLiteral("Identity"),
			"Supplement": types.Integer(0),
		},
		"FontDescriptor": *descriptor, "DW": types.Integer(600), "W": widths,
	})
	if err != nil {
		return nil, err
	}

	f.ref, err = add(types.Dict{
		"Type": types.Name("Font"), "Subtype": types.Name("Type0"), "BaseFont": name, "Encoding": types.Name("Identity-H"),
		"DescendantFonts": types.Array{*cid}, "ToUnicode": *unicode,
	})

	return f.ref, err
}

// AddStream adds a compressed stream object with the given dictionary entries to the file.
func AddStream(ctx *model.Context, data []byte, entries types.Dict) (*types.IndirectRef, error) {
	return addStream(ctx.IndRefForNewObject, data, entries)
}

func addStream(add func(types.Object) (*types.IndirectRef, error), data []byte, entries types.Dict) (*types.IndirectRef, error) {
	sd, err := new(model.XRefTable).NewStreamDictForBuf(data)
	if err != nil {
		return nil, err
	}

	maps.Copy(sd.Dict, entries)
	if err := sd.Encode(); err != nil {
		return nil, err
	}

	return add(*sd)
}

// buildToUnicodeCMap returns the CMap that lets viewers search and copy the text.
func (f *Subset) buildToUnicodeCMap() []byte {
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

var errUnsupportedFont = errors.New("pdffont: unsupported font file")

// subsetFont returns a TrueType file with only the outlines of the used glyphs and their components. All other glyphs
// become empty.
func subsetFont(data []byte, used map[uint16]bool) ([]byte, error) {
	tables, err := parseTables(data)
	if err != nil {
		return nil, err
	}

	head := tables["head"]
	loca := tables["loca"]
	glyf := tables["glyf"]

	if len(head) < 54 || len(loca) < 4 || binary.BigEndian.Uint16(head[50:]) != 1 {
		return nil, errUnsupportedFont // the bundled fonts use long offsets
	}

	count := len(loca)/4 - 1
	outline := func(g int) []byte {
		from := binary.BigEndian.Uint32(loca[4*g:])
		to := binary.BigEndian.Uint32(loca[4*g+4:])
		if from > to || int(to) > len(glyf) {
			return nil
		}
		return glyf[from:to]
	}

	pending := slices.Collect(maps.Keys(used))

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

	tables["glyf"] = outlines
	tables["loca"] = binary.BigEndian.AppendUint32(offsets, uint32(len(outlines))) //nolint:gosec // as above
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
		from := int(binary.BigEndian.Uint32(data[offset+8:]))
		size := int(binary.BigEndian.Uint32(data[offset+12:]))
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
	search := uint16(1)
	log := uint16(0)
	for search*2 <= n {
		search *= 2
		log++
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

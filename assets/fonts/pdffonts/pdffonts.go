// Package pdffonts provides the fonts that pdfium uses for documents that do not embed theirs. The server and browsers
// use the same files, so that a page looks the same wherever it is rendered.
package pdffonts

import (
	"encoding/binary"
	"slices"
	"strings"

	"phonghop/assets/fonts"
)

// Files returns, by path, metric-compatible substitutes for Times New Roman and Arial. The substitutes
// are renamed to "Times New Roman" and "Arial". pdfium also uses Arial for glyphs that other fonts lack, such as
// Vietnamese letters.
func Files() map[string][]byte {
	out := map[string][]byte{}
	for _, face := range []struct {
		family, style string
		font          []byte
	}{
		{"Times New Roman", "Regular", fonts.TinosRegular},
		{"Times New Roman", "Bold", fonts.TinosBold},
		{"Times New Roman", "Italic", fonts.TinosItalic},
		{"Times New Roman", "Bold Italic", fonts.TinosBoldItalic},
		{"Arial", "Regular", fonts.ArimoRegular},
		{"Arial", "Bold", fonts.ArimoBold},
		{"Arial", "Italic", fonts.ArimoItalic},
		{"Arial", "Bold Italic", fonts.ArimoBoldItalic},
	} {
		// The WebAssembly build of pdfium searches the Linux font directory.
		name := "usr/share/fonts/" + strings.ReplaceAll(face.family+" "+face.style, " ", "-") + ".ttf"
		out[name] = renameFont(face.font, face.family, face.style)
	}

	return out
}

// Part is a piece of a font file.
type Part struct {
	Offset int    `json:"offset"`
	Data   []byte `json:"data"`
}

// ListedParts returns the pieces of one of Files that pdfium reads to list the installed fonts: the table directory, and
// the tables with the font's name, style and number of glyphs. It reads the rest only if a document needs that font.
func ListedParts(font []byte) []Part {
	order := binary.BigEndian
	directory := font[:sfntHeaderSize+int(order.Uint16(font[4:]))*sfntEntrySize]
	parts := []Part{{0, directory}}
	for entry := range slices.Chunk(directory[sfntHeaderSize:], sfntEntrySize) {
		if tag := string(entry[:4]); tag == "name" || tag == "OS/2" || tag == "maxp" {
			offset := int(order.Uint32(entry[8:]))
			parts = append(parts, Part{offset, font[offset:][:order.Uint32(entry[12:])]})
		}
	}

	return parts
}

// A TrueType file has a 12-byte header and a 16-byte entry per table: tag, checksum, offset and length. See "Table
// Directory" and "name" in the OpenType specification.
const (
	sfntHeaderSize = 12
	sfntEntrySize  = 16
)

// renameFont returns a copy of a TrueType font with the given family and style name.
func renameFont(font []byte, family, style string) []byte {
	order := binary.BigEndian
	out := slices.Clone(font)
	for len(out)%4 != 0 {
		out = append(out, 0)
	}

	names := nameTable(family, style)
	for i := range int(order.Uint16(out[4:])) {
		entry := out[sfntHeaderSize+i*sfntEntrySize:]
		if string(entry[:4]) == "name" {
			order.PutUint32(entry[8:], uint32(len(out)))
			order.PutUint32(entry[12:], uint32(len(names)))
		}
	}

	return append(out, names...)
}

// nameTable builds a name table with the family and style in Mac Roman encoding, which pdfium reads.
func nameTable(family, style string) []byte {
	const macintosh, roman, english = 1, 0, 0
	const familyName, styleName = 1, 2
	order := binary.BigEndian
	var table []byte
	put := func(values ...int) {
		for _, v := range values {
			table = order.AppendUint16(table, uint16(v)) //nolint:gosec // names are short
		}
	}

	put(0, 2, 6+2*12) // version, record count, string offset
	put(macintosh, roman, english, familyName, len(family), 0)
	put(macintosh, roman, english, styleName, len(style), len(family))
	return append(table, family+style...)
}

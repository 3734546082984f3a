package typeset

import (
	"bytes"
	"crypto/sha256"
	"encoding/binary"
	"encoding/xml"
	"errors"
	"fmt"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"codeberg.org/go-pdf/fpdf"
)

const pdfProducerName = "phonghop"

// outputPDFA returns the finished document as PDF/A-2b (ISO 19005-2), which requires XMP metadata, a colour profile
// and a file identifier.
func (d *Doc) outputPDFA() ([]byte, error) {
	d.pdf.SetProducer(pdfProducerName, false)
	d.pdf.SetXmpMetadata(XMPMetadata(d.opt))
	d.pdf.AddOutputIntent(fpdf.OutputIntentType{
		SubtypeIdent:              fpdf.OutputIntent_GTS_PDFA1,
		OutputConditionIdentifier: "sRGB",
		ICCProfile:                SRGBProfile(),
	})

	var out bytes.Buffer
	if err := d.pdf.Output(&out); err != nil {
		return nil, err
	}

	return fixTrailer(out.Bytes())
}

var infoPattern = regexp.MustCompile(`/Info (\d+) 0 R\n`)

// fixTrailer repairs the PDF trailer that fpdf writes. It adds the missing file identifier. It also corrects /Info,
// which in fpdf 0.12 wrongly refers to the colour profile object. The trailer comes after all objects, so these edits
// change no object offsets.
func fixTrailer(file []byte) ([]byte, error) {
	start := max(0, bytes.LastIndex(file, []byte("\ntrailer\n")))
	at := infoPattern.FindSubmatchIndex(file[start:])
	if at == nil {
		return nil, errors.New("the PDF trailer has no /Info entry")
	}

	profile, err := strconv.Atoi(string(file[start+at[2] : start+at[3]]))
	if err != nil {
		return nil, err
	}

	sum := sha256.Sum256(file)
	rest := string(file[start+at[1]:])
	return fmt.Appendf(file[:start+at[0]], "/Info %d 0 R\n/ID [<%x> <%[2]x>]\n%s", profile-1, sum[:16], rest), nil
}

// XMPMetadata returns the XMP metadata, which declares the PDF/A conformance level and repeats the entries of the PDF's
// information dictionary.
func XMPMetadata(opt Options) []byte {
	var b bytes.Buffer
	b.WriteString("<?xpacket begin=\"\ufeff\" id=\"W5M0MpCehiHzreSzNTczkc9d\"?>" +
		`<x:xmpmeta xmlns:x="adobe:ns:meta/"><rdf:RDF xmlns:rdf="http://www.w3.org/1999/02/22-rdf-syntax-ns#">` +
		`<rdf:Description rdf:about="" xmlns:pdfaid="http://www.aiim.org/pdfa/ns/id/" xmlns:dc="http://purl.org/dc/elements/1.1/"` +
		` xmlns:xmp="http://ns.adobe.com/xap/1.0/" xmlns:pdf="http://ns.adobe.com/pdf/1.3/">` +
		`<pdfaid:part>2</pdfaid:part><pdfaid:conformance>B</pdfaid:conformance><pdf:Producer>` + pdfProducerName + `</pdf:Producer>`)

	add := func(format, value string) {
		var escaped strings.Builder
		_ = xml.EscapeText(&escaped, []byte(value)) // a Builder never fails
		if value != "" {
			fmt.Fprintf(&b, format, escaped.String())
		}
	}

	add(`<dc:title><rdf:Alt><rdf:li xml:lang="x-default">%s</rdf:li></rdf:Alt></dc:title>`, opt.Title)
	add(`<dc:description><rdf:Alt><rdf:li xml:lang="x-default">%s</rdf:li></rdf:Alt></dc:description>`, opt.Subject)
	add(`<dc:creator><rdf:Seq><rdf:li>%s</rdf:li></rdf:Seq></dc:creator>`, opt.Author)

	if !opt.Date.IsZero() { // without a zone, as fpdf writes it
		add(`<xmp:CreateDate>%[1]s</xmp:CreateDate><xmp:ModifyDate>%[1]s</xmp:ModifyDate>`, opt.Date.Format("2006-01-02T15:04:05"))
	}

	b.WriteString(`</rdf:Description></rdf:RDF></x:xmpmeta><?xpacket end="w"?>`)
	return b.Bytes()
}

// SRGBProfile returns an ICC version 2 display profile (ICC.1:2001-04) with the primaries of IEC 61966-2-1, adapted to
// D50.
func SRGBProfile() []byte {
	const headerSize, tagEntrySize = 128, 12
	white := iccXYZ(0.9642, 1, 0.82491)
	curve := srgbCurve()

	tags := []struct{ name, data string }{
		{"desc", "desc" + encodeBigEndianUint32s(0, 5) + "sRGB\x00" + strings.Repeat("\x00", 78)}, // empty Unicode and Macintosh names
		{"cprt", "text" + encodeBigEndianUint32s(0) + "No copyright\x00"},
		{"wtpt", white},
		{"rXYZ", iccXYZ(0.43607, 0.22249, 0.01392)},
		{"gXYZ", iccXYZ(0.38515, 0.71687, 0.09708)},
		{"bXYZ", iccXYZ(0.14307, 0.06061, 0.71410)},
		{"rTRC", curve},
		{"gTRC", curve},
		{"bTRC", curve},
	}

	table := encodeBigEndianUint32s(len(tags))
	data := ""
	start := headerSize + 4 + tagEntrySize*len(tags)
	for _, tag := range tags {
		table += tag.name + encodeBigEndianUint32s(start+len(data), len(tag.data))
		data += tag.data + strings.Repeat("\x00", -len(tag.data)&3) // tags start at multiples of 4
	}

	header := make([]byte, headerSize)
	// dated 2026-01-01
	copy(header, encodeBigEndianUint32s(start+len(data), 0, 0x02100000)+"mntrRGB XYZ "+encodeBigEndianUint32s(2026<<16|1, 1<<16, 0)+"acsp")

	// the illuminant
	copy(header[68:], white[8:])
	return slices.Concat(header, []byte(table+data))
}

// srgbCurve returns the sRGB transfer function as an ICC curve.
func srgbCurve() string {
	const points = 256
	out := []byte("curv" + encodeBigEndianUint32s(0, points))
	for i := range points {
		v := float64(i) / (points - 1)
		linear := v / 12.92
		if v > 0.04045 {
			linear = math.Pow((v+0.055)/1.055, 2.4)
		}
		out = binary.BigEndian.AppendUint16(out, uint16(math.Round(linear*math.MaxUint16)))
	}

	return string(out)
}

func iccXYZ(x, y, z float64) string {
	fixed := func(v float64) int { return int(math.Round(v * (1 << 16))) }
	return "XYZ " + encodeBigEndianUint32s(0, fixed(x), fixed(y), fixed(z))
}

// encodeBigEndianUint32s encodes values in big-endian order.
func encodeBigEndianUint32s(values ...int) string {
	var out []byte
	for _, v := range values {
		out = binary.BigEndian.AppendUint32(out, uint32(v)) //nolint:gosec // sizes and constants of the profile
	}
	return string(out)
}

package office

import (
	"bytes"
	"compress/zlib"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"io"
	"os"
	"regexp"
	"slices"
	"strconv"
)

// volatilePDFFields matches the timestamp and IDs in a PDF that change on every LibreOffice run. Each match is replaced
// with text of equal length, so that the byte offsets in the PDF stay valid.
var volatilePDFFields = []*regexp.Regexp{
	regexp.MustCompile(`/CreationDate\(D:(\d{14})`),
	regexp.MustCompile(`<xmp:CreateDate>([\dT:-]{19})`),
	regexp.MustCompile(`<xmp:ModifyDate>([\dT:-]{19})`),
	regexp.MustCompile(`<xmp:MetadataDate>([\dT:-]{19})`),
	regexp.MustCompile(`/ID \[ <([0-9A-F]{32})>\s*<([0-9A-F]{32})> \]`),
	regexp.MustCompile(`/DocChecksum /([0-9A-F]{32})`),
}

// makeDeterministic rewrites a PDF so that converting one input file always gives identical bytes. If the file is
// uploaded again, the new PDF has the same hash as the stored PDF. The new PDF can therefore replace a stored PDF that
// is damaged.
func makeDeterministic(file string) error {
	data, err := os.ReadFile(file) //nolint:gosec // private work directory
	if err != nil {
		return err
	}

	data = withFixedProfileDate(data)
	var fields [][]byte
	for _, pattern := range volatilePDFFields {
		all := pattern.FindAllSubmatch(data, -1)
		if len(all) > 0 { // earlier matches belong to embedded files
			fields = append(fields, all[len(all)-1][1:]...)
		}
	}

	for _, p := range fields {
		copy(p, bytes.Repeat([]byte("0"), len(p)))
	}

	sum := sha256.Sum256(data)
	id := bytes.ToUpper([]byte(hex.EncodeToString(sum[:16])))
	for _, p := range fields {
		const xmpDate = "2000-01-01T00:00:00"
		switch len(p) {
		case len(id):
			copy(p, id)
		case len(xmpDate):
			copy(p, xmpDate)
		default:
			copy(p, "20000101")
		}
	}

	return os.WriteFile(file, data, 0o600) //nolint:gosec // private work directory
}

var (
	// profilePattern matches the compressed colour profile of a PDF/A file, and its length in the next object.
	profilePattern = regexp.MustCompile(
		`(?s)^<</N 3/Length \d+ 0 R/Filter/FlateDecode>>\nstream\n(.*?)\nendstream\nendobj\n\n\d+ 0 obj\n(\d+)`,
	)
	offsetPattern = regexp.MustCompile(`(?m)^\d{10} 00000 n|^\d+\n%%EOF`)
)

// withFixedProfileDate replaces the creation time in the colour profile that LibreOffice generates for each PDF/A file
// (ICC.1:2010, 7.2.8). It returns a file with another layout unchanged.
func withFixedProfileDate(data []byte) []byte {
	const dateOffset, headerBytes, maxProfileBytes = 24, 128, 1 << 20
	start := max(0, bytes.LastIndex(data, []byte("<</N 3/Length ")))

	m := profilePattern.FindSubmatchIndex(data[start:])
	if m == nil {
		return data
	}

	r, err := zlib.NewReader(bytes.NewReader(data[start+m[2] : start+m[3]]))
	if err != nil {
		return data
	}

	profile, err := io.ReadAll(io.LimitReader(r, maxProfileBytes))
	if err != nil || len(profile) < headerBytes || len(profile) == maxProfileBytes {
		return data
	}

	copy(profile[dateOffset:], []byte{2000 >> 8, 2000 & 0xff, 0, 1, 0, 1, 0, 0, 0, 0, 0, 0})
	var compressed bytes.Buffer
	w := zlib.NewWriter(&compressed)
	_, _ = w.Write(profile) // a buffer never fails
	_ = w.Close()

	length := strconv.Itoa(compressed.Len())
	data = replaceInPDF(data, start+m[4], start+m[5], []byte(length))

	return replaceInPDF(data, start+m[2], start+m[3], compressed.Bytes())
}

// replaceInPDF replaces data[from:to], and corrects the later offsets in the file's only cross-reference table and in its trailer.
func replaceInPDF(data []byte, from, to int, with []byte) []byte {
	table := max(to, bytes.LastIndex(data, []byte("\nxref\n")))
	return slices.Concat(data[:from], with, data[to:table], offsetPattern.ReplaceAllFunc(data[table:], func(entry []byte) []byte {
		digits := bytes.IndexAny(entry, " \n")
		offset, _ := strconv.Atoi(string(entry[:digits])) // the pattern matches only digits
		if offset >= to {
			offset += len(with) - (to - from)
		}
		if entry[digits] == '\n' {
			return fmt.Appendf(nil, "%d%s", offset, entry[digits:])
		}
		return fmt.Appendf(nil, "%010d%s", offset, entry[digits:])
	}))
}

package office

import (
	"bytes"
	"crypto/sha256"
	"encoding/hex"
	"os"
	"regexp"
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

package signature

import (
	"bytes"
	"cmp"
	"encoding/asn1"
	"io"
	"slices"

	"phonghop/server/internal/files/document"
	"phonghop/server/internal/files/signature/tsa"
)

var oidSignatureTimestamp = asn1.ObjectIdentifier{1, 2, 840, 113549, 1, 9, 16, 2, 14}

// addOwnTimestamp verifies the token that the signer attached to the signature value (RFC 3161, appendix A).
func (s *foundSignature) addOwnTimestamp(c *signerCert) {
	for _, a := range c.info.UnauthenticatedAttributes {
		if a.Type.Equal(oidSignatureTimestamp) {
			token, err := tsa.Verify(a.Value.Bytes, bytes.NewReader(c.info.EncryptedDigest))
			s.Timestamps = append(s.Timestamps, document.Timestamp{Token: token, Invalid: err != nil})
			return
		}
	}
}

// addDocumentTimestamps gives each signature the first and the last of the document timestamps that cover it. The first is
// the closest to the time of signing, and the last is the most likely to have an authority that the room still trusts.
func (r *revision) addDocumentTimestamps(file io.ReaderAt, size int64, all []*foundSignature) {
	type found struct {
		document.Timestamp
		start, end int64 // of the token, and of the bytes that it covers
	}

	var timestamps []found
	for _, f := range r.fieldsByObjectNumber {
		if f.value == nil || !isTimestamp(f.value) || len(timestamps) == document.MaxSignatures {
			continue
		}

		start, gapEnd, end, _ := parseByteRange(f.value)
		t := document.Timestamp{OfDocument: true, Invalid: true}
		if _, state := checkByteRange(file, size, f.value); state == "" {
			token, err := tsa.Verify(stringBytes(f.value["Contents"]), signedBytes(file, start, gapEnd, end))
			t.Token = token
			t.Invalid = err != nil
		}

		timestamps = append(timestamps, found{Timestamp: t, start: start, end: end})
	}

	slices.SortFunc(timestamps, func(a, b found) int { return cmp.Compare(a.end, b.end) })
	for _, s := range all {
		later := slices.DeleteFunc(slices.Clone(timestamps), func(t found) bool { return t.start < s.SignedBytes })
		for i, t := range later {
			if (i == 0 || i == len(later)-1) && s.State == document.SignatureIntact {
				s.Timestamps = append(s.Timestamps, t.Timestamp)
			}
		}
	}
}

// signedBytes returns the first end bytes of a file without the gap.
func signedBytes(file io.ReaderAt, gapStart, gapEnd, end int64) io.Reader {
	return io.MultiReader(io.NewSectionReader(file, 0, gapStart), io.NewSectionReader(file, gapEnd, end-gapEnd))
}

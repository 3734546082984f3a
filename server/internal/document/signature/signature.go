// Package signature verifies the digital signatures of PDF files offline.
//
// It compares each signed revision with the current content. Later signatures and their supporting data do not count
// as changes. Input files are untrusted: call this package only in a worker process with time and memory limits.
package signature

import (
	"context"
	"crypto/x509"
	"errors"
	"fmt"
	"io"
	"regexp"
	"slices"
	"time"

	"github.com/pdfcpu/pdfcpu/pkg/pdfcpu/model"
	"github.com/pdfcpu/pdfcpu/pkg/pdfcpu/sign"
	"github.com/pdfcpu/pdfcpu/pkg/pdfcpu/types"

	"phonghop/server/internal/document"
)

// MaxBytes is the size of the largest file that is verified.
const MaxBytes = 100 << 20

// noDeadline is the context passed to the pdfcpu library. The context needs no deadline: this code runs in a worker
// process, and the server kills a worker that takes too long.
var noDeadline = context.Background()

// Verify verifies up to document.MaxSignatures signatures of a file, earliest first. authorities holds the trusted
// CAs; nil trusts none. It returns an error if the file is too large or cannot be parsed.
func Verify(file io.ReaderAt, size int64, authorities *x509.CertPool) (out []document.Signature, err error) {
	defer func() {
		if v := recover(); v != nil {
			out, err = nil, fmt.Errorf("signatures: %v", v)
		}
	}()
	if size > MaxBytes {
		return nil, fmt.Errorf("signatures: the file has more than %d bytes", MaxBytes)
	}
	if authorities == nil {
		authorities = x509.NewCertPool() // nil would select the system roots
	}
	all, err := findSignatures(file, size, authorities)
	if err != nil {
		return nil, err
	}
	finalState, err := compareRevisions(file, size, all)
	if err != nil {
		return nil, err
	}
	for _, s := range all {
		if s.State == document.SignatureIntact {
			s.State = finalState(s)
		}
		out = append(out, s.Signature)
	}
	return out, nil
}

// foundSignature is a signature with its location in the file.
type foundSignature struct {
	document.Signature
	fieldObjectNumber int   // object number
	signedRangeEnd    int64 // end of the signed bytes
}

// findSignatures returns the signatures, each verified against its own byte range.
func findSignatures(file io.ReaderAt, size int64, authorities *x509.CertPool) ([]*foundSignature, error) {
	r, err := openRevision(file, size)
	if err != nil {
		return nil, err
	}
	var out []*foundSignature
	for number, f := range r.fieldsByObjectNumber {
		if f.value == nil || isTimestamp(f.value) {
			continue
		}
		s := &foundSignature{fieldObjectNumber: number}
		s.signedRangeEnd, err = signedRangeEnd(file, size, f.value)
		if err != nil {
			s.State = document.SignatureInvalid
		}
		s.verify(file, r.ctx, f.value, authorities)
		out = append(out, s)
	}
	slices.SortFunc(out, func(a, b *foundSignature) int {
		if a.signedRangeEnd != b.signedRangeEnd {
			return int(a.signedRangeEnd - b.signedRangeEnd) // at most MaxBytes
		}
		return a.fieldObjectNumber - b.fieldObjectNumber
	})
	return out[:min(len(out), document.MaxSignatures)], nil
}

// isTimestamp reports whether a signature is a document timestamp, which has no human signer.
func isTimestamp(value types.Dict) bool {
	kind := value.NameEntry("SubFilter")
	return kind != nil && *kind == "ETSI.RFC3161"
}

var errInvalidByteRange = errors.New("signatures: signature does not cover the whole revision")

// trailerPattern matches the end of every saved revision (ISO 32000-1, 7.5.5).
var trailerPattern = regexp.MustCompile(`startxref\s+\d+\s+%%EOF\s*$`)

// signedRangeEnd returns the file offset at which the signed bytes end. A valid signature covers all bytes from the
// start of the file to the end of a revision, except for the signature value.
func signedRangeEnd(file io.ReaderAt, size int64, value types.Dict) (end int64, err error) {
	list := value.ArrayEntry("ByteRange")
	if len(list) != 4 {
		return 0, errInvalidByteRange
	}
	var byteRange [4]int64
	for i, o := range list {
		n, ok := o.(types.Integer)
		if !ok || n < 0 || int64(n) > size {
			return 0, errInvalidByteRange
		}
		byteRange[i] = int64(n)
	}
	end = byteRange[2] + byteRange[3]
	if byteRange[0] != 0 || byteRange[1] == 0 || byteRange[2] <= byteRange[1] || end > size {
		return 0, errInvalidByteRange
	}
	if gap, err := readRange(file, byteRange[1], byteRange[2]); err != nil || !hexStringPattern.Match(gap) {
		return 0, errInvalidByteRange
	}
	tail, err := readRange(file, max(byteRange[2], end-1024), end)
	if err != nil || !trailerPattern.Match(tail) {
		return 0, errInvalidByteRange
	}
	return end, nil
}

// hexStringPattern matches a signature value, which is a PDF hex string. The gap between the two signed byte ranges
// must contain nothing else.
var hexStringPattern = regexp.MustCompile(`^<[0-9A-Fa-f\s]*>$`)

// readRange reads the bytes in [from, to).
func readRange(file io.ReaderAt, from, to int64) ([]byte, error) {
	out := make([]byte, to-from)
	_, err := io.ReadFull(io.NewSectionReader(file, from, to-from), out)
	return out, err
}

// verify fills in the signer's details and checks the signature against the bytes that it covers. If the signature's
// state is already set, verify does not change it.
func (s *foundSignature) verify(file io.ReaderAt, ctx *model.Context, value types.Dict, authorities *x509.CertPool) {
	presetState := s.State
	s.State = document.SignatureUnchecked
	if c := parseSignerCert(value); c != nil {
		s.setSigner(c, claimedSigningTime(c, value).UTC(), authorities)
	}
	authentic := false
	var found model.SignatureValidationResult
	if kind := value.NameEntry("SubFilter"); kind != nil {
		found.Details.SubFilter = *kind
	}
	switch found.Details.SubFilter {
	case "adbe.pkcs7.detached", "ETSI.CAdES.detached", "adbe.pkcs7.sha1":
		err := sign.ValidatePKCS7Signatures(noDeadline, file, value, false, false, true, 0, authorities, &found, ctx)
		if err == nil && len(found.Details.Signers) == 1 {
			evidence := found.Details.Signers[0].Evidence
			s.State, authentic = signatureStateFromValidation(evidence), evidence.SignatureAuthenticated == model.True
		}
	}
	if presetState != "" {
		s.State = presetState
	}
	s.Trusted = s.Trusted && authentic // anyone can embed someone else's certificate
}

// signatureStateFromValidation converts pdfcpu's validation result for one signer to a document.SignatureState.
func signatureStateFromValidation(e model.SignerValidationEvidence) document.SignatureState {
	switch {
	case e.DigestVerified == model.False:
		return document.SignatureChanged
	case e.SignatureAuthenticated == model.False, e.ProfileValidated == model.False:
		return document.SignatureInvalid
	case e.DigestVerified == model.True && e.SignatureAuthenticated == model.True && e.ProfileValidated == model.True:
		return document.SignatureIntact
	}
	return document.SignatureUnchecked
}

// claimedSigningTime returns the signing time stated by the signer, or zero.
func claimedSigningTime(c *signerCert, value types.Dict) time.Time {
	if !c.signedAt.IsZero() {
		return c.signedAt
	}
	o, ok := value.Find("M")
	if !ok {
		return time.Time{}
	}
	text, err := model.Text(o)
	if err != nil {
		return time.Time{}
	}
	parsed, _ := types.DateTime(text, true)
	return parsed
}

// Package signature verifies the digital signatures of PDF files offline.
//
// It compares each signed revision with the current content. Later signatures and their supporting data do not count
// as changes, unless their appearance hides words. Input files are untrusted: call this package only in a worker process
// with time and memory limits.
package signature

import (
	"bytes"
	"cmp"
	"context"
	"crypto/x509"
	"fmt"
	"io"
	"math"
	"regexp"
	"slices"
	"time"

	"github.com/pdfcpu/pdfcpu/pkg/pdfcpu/model"
	"github.com/pdfcpu/pdfcpu/pkg/pdfcpu/sign"
	"github.com/pdfcpu/pdfcpu/pkg/pdfcpu/types"

	"phonghop/server/internal/files/document"
)

// MaxBytes is the size of the largest file that is verified.
const MaxBytes = 100 << 20

// noDeadline is the context passed to the pdfcpu library. The context needs no deadline: this code runs in a worker
// process, and the server kills a worker that takes too long.
var noDeadline = context.Background()

// Verify verifies up to document.MaxSignatures signatures of a file, earliest first. It does not decide whether a
// signer is trusted; document.Service.CheckTrust does. It returns an error if the file is too large or cannot be parsed.
func Verify(file io.ReaderAt, size int64, renderer Renderer) (out []document.Signature, err error) {
	defer func() {
		if v := recover(); v != nil {
			out = nil
			err = fmt.Errorf("signatures: %v", v)
		}
	}()

	current, all, err := verifyContent(file, size)
	if err != nil {
		return nil, err
	}
	if err := current.markHiddenWords(renderer, all); err != nil {
		return nil, err
	}

	for _, s := range all {
		out = append(out, s.Signature)
	}

	return out, nil
}

// verifyContent is like Verify, but does not examine the appearances. It also returns the last revision.
func verifyContent(file io.ReaderAt, size int64) (*revision, []*foundSignature, error) {
	if size > MaxBytes {
		return nil, nil, fmt.Errorf("signatures: the file has more than %d bytes", MaxBytes)
	}

	current, err := openRevision(file, size)
	if err != nil {
		return nil, nil, err
	}

	all := current.findSignatures(file, size)
	current.addDocumentTimestamps(file, size, all)

	finalState, err := compareRevisions(file, size, current, all)
	if err != nil {
		return nil, nil, err
	}

	for _, s := range all {
		if s.State == document.SignatureIntact {
			s.State = finalState(s)
		}
		if s.State == document.SignatureInvalid {
			s.SignedBytes = 0
		}
	}

	return current, all, nil
}

// noField is the field object number of a signature that no form field refers to.
const noField = -1

// foundSignature is a signature with its location in the file.
type foundSignature struct {
	document.Signature
	fieldObjectNumber int          // or noField
	signedRangeEnd    int64        // end of the signed bytes
	coveredFields     map[int]bool // the signed fields in those bytes; nil unless it verifies
}

// findSignatures returns the signatures, each verified against its own byte range.
func (r *revision) findSignatures(file io.ReaderAt, size int64) []*foundSignature {
	var out []*foundSignature
	add := func(field int, value types.Dict) {
		if value == nil || isTimestamp(value) {
			return
		}
		s := &foundSignature{fieldObjectNumber: field}
		s.signedRangeEnd, s.State = checkByteRange(file, size, value)
		s.verify(file, r.ctx, value)
		out = append(out, s)
	}

	for number, f := range r.fieldsByObjectNumber {
		add(number, f.value)
	}

	if len(out) == 0 { // a program that stamps a file may drop the form and keep the signature objects
		for number := range r.ctx.Table {
			d := r.resolveDict(*types.NewIndirectRef(number, 0))
			if d["ByteRange"] != nil && d["Contents"] != nil && !r.grantsUsageRights(d) {
				add(noField, d)
			}
		}
	}

	slices.SortFunc(out, func(a, b *foundSignature) int {
		return cmp.Or(cmp.Compare(a.signedRangeEnd, b.signedRangeEnd), cmp.Compare(a.fieldObjectNumber, b.fieldObjectNumber))
	})
	return out[:min(len(out), document.MaxSignatures)]
}

// isTimestamp reports whether a signature is a document timestamp, which has no human signer.
func isTimestamp(value types.Dict) bool {
	kind := value.NameEntry("SubFilter")
	return kind != nil && *kind == "ETSI.RFC3161"
}

// grantsUsageRights reports whether a signature only enables features of Adobe Reader (ISO 32000-1, 12.8.2.3). Such a
// signature has no human signer.
func (r *revision) grantsUsageRights(value types.Dict) bool {
	return slices.ContainsFunc(r.resolveArray(value["Reference"]), func(o types.Object) bool {
		method := r.resolveDict(o)["TransformMethod"]
		return method == types.Name("UR") || method == types.Name("UR3")
	})
}

// trailerPattern matches the end of every saved revision (ISO 32000-1, 7.5.5).
var trailerPattern = regexp.MustCompile(`startxref\s+\d+\s+%%EOF\s*$`)

// checkByteRange returns the file offset at which the signed bytes end, according to the signature. A valid signature
// covers all bytes from the start of the file to the end of a revision, except for the signature value. The state is
// empty if that is so.
func checkByteRange(file io.ReaderAt, size int64, value types.Dict) (end int64, state document.SignatureState) {
	gapStart, gapEnd, end, ok := parseByteRange(value)
	if !ok {
		return 0, document.SignatureInvalid
	}
	if end > size {
		return end, document.SignatureRewritten
	}

	gap, err := readRange(file, gapStart, gapEnd)
	if err != nil {
		return end, document.SignatureUnchecked
	}

	if !hexStringPattern.Match(gap) {
		if bytes.Contains(bytes.ToLower(gap), fmt.Appendf(nil, "<%x>", stringBytes(value["Contents"]))) {
			return end, document.SignatureInvalid // the value is in place, but other bytes are left unsigned too
		}
		return end, document.SignatureRewritten // the value has moved, which an incremental update cannot cause
	}

	tail, err := readRange(file, max(gapEnd, end-1024), end)
	if err != nil || !trailerPattern.Match(tail) {
		return end, document.SignatureInvalid
	}

	return end, ""
}

// parseByteRange returns the offsets of the unsigned gap and of the end of the signed bytes. ok is false unless the
// signature declares two ranges, of which the first starts at offset 0.
func parseByteRange(value types.Dict) (gapStart, gapEnd, end int64, ok bool) {
	var numbers [4]int64
	list := value.ArrayEntry("ByteRange")
	if len(list) != len(numbers) {
		return 0, 0, 0, false
	}

	for i, o := range list {
		n, ok := o.(types.Integer)
		if !ok || n < 0 || n > math.MaxInt32 {
			return 0, 0, 0, false
		}
		numbers[i] = int64(n)
	}

	return numbers[1], numbers[2], numbers[2] + numbers[3], numbers[0] == 0 && numbers[1] > 0 && numbers[2] > numbers[1]
}

// stringBytes returns the bytes of a PDF string in either notation, or nil if o is not a valid string.
func stringBytes(o types.Object) []byte {
	var data []byte
	var err error
	switch o := o.(type) {
	case types.HexLiteral:
		data, err = o.Bytes()
	case types.StringLiteral:
		data, err = types.Unescape(o.Value())
	}

	if err != nil {
		return nil
	}

	return data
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
func (s *foundSignature) verify(file io.ReaderAt, ctx *model.Context, value types.Dict) {
	presetState := s.State
	s.State = document.SignatureUnchecked

	c := parseSignerCert(value)
	if c != nil {
		s.setSigner(c, claimedSigningTime(c, value).UTC())
	}

	authentic := false
	var found model.SignatureValidationResult
	if kind := value.NameEntry("SubFilter"); kind != nil {
		found.Details.SubFilter = *kind
	}

	switch found.Details.SubFilter {
	case "adbe.pkcs7.detached", "ETSI.CAdES.detached", "adbe.pkcs7.sha1":
		err := sign.ValidatePKCS7Signatures(noDeadline, file, value, false, false, true, 0, x509.NewCertPool(), &found, ctx)
		if err == nil && len(found.Details.Signers) == 1 {
			evidence := found.Details.Signers[0].Evidence
			s.State = signatureStateFromValidation(evidence)
			authentic = evidence.SignatureAuthenticated == model.True
		}

		isUnconfirmed := !authentic || s.State == document.SignatureUnchecked
		if isUnconfirmed && presetState == "" && c != nil && isValidRSAVariant(file, value, c) {
			s.State = document.SignatureIntact
			authentic = true
		}
	}

	if presetState != "" {
		s.State = presetState
	}

	// Anyone can embed someone else's certificate, or copy a whole signature from another file.
	if c != nil && authentic && s.State != document.SignatureRewritten {
		s.Certificates = c.chain()
		s.addOwnTimestamp(c)
	}

	if s.State == document.SignatureIntact {
		s.SignedBytes = s.signedRangeEnd
	}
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

// maxSigningDelay is how much the two signing times of one signature may differ. The signer may have to enter a PIN
// between them.
const maxSigningDelay = 30 * time.Minute

// claimedSigningTime returns the signing time stated by the signer, or zero. A signature can state it twice: in the CMS
// attributes and in the /M entry. The CMS time is used, unless it is the local time of /M labelled as UTC, which is what
// common Vietnamese signing tools write.
func claimedSigningTime(c *signerCert, value types.Dict) time.Time {
	text, err := model.Text(value["M"])
	if err != nil {
		return c.signedAt
	}

	entry, ok := types.DateTime(text, true)
	if !ok {
		return c.signedAt
	}

	_, offset := entry.Zone()
	localAsUTC := entry.Add(time.Duration(offset) * time.Second)
	if c.signedAt.IsZero() || (offset != 0 && c.signedAt.Sub(localAsUTC).Abs() < maxSigningDelay) {
		return entry
	}

	return c.signedAt
}

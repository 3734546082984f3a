package signature

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"slices"

	"github.com/pdfcpu/pdfcpu/pkg/pdfcpu/types"

	"phonghop/server/internal/files/document"
	"phonghop/shared/protocol"
)

// Errors of VerifyAdded.
var (
	ErrNoneAdded      = errors.New("signatures: no signature was added")
	ErrContentChanged = errors.New("signatures: more than signatures was changed")
	ErrHidesWords     = errors.New("signatures: the appearance of a signature hides words")
	ErrNotIntact      = errors.New("signatures: a signature is not valid")
)

// Refusal converts an error of VerifyAdded to a *document.Refusal with a signing code of package protocol. It returns nil for nil.
func Refusal(err error) error {
	switch {
	case err == nil:
		return nil
	case errors.Is(err, ErrNoneAdded):
		return &document.Refusal{Code: protocol.CodeSignatureMissing}
	case errors.Is(err, ErrContentChanged):
		return &document.Refusal{Code: protocol.CodeSignedFileDiffers}
	case errors.Is(err, ErrHidesWords):
		return &document.Refusal{Code: protocol.CodeSignatureHidesWords}
	}

	return document.Refuse(protocol.CodeSignatureInvalid, "%v", document.FirstLine(err))
}

// Added is a valid signature that was appended to a known file.
type Added struct {
	document.Signature
	Certificate []byte // the signer's, in DER
	// Final means that the signature forbids all later changes, including further signatures.
	Final bool
}

// VerifyAdded returns the signatures that follow the first knownSize bytes of a file, earliest first. It fails unless
// the rest of the file adds at least one signature, changes and hides nothing else, and leaves every signature intact.
func VerifyAdded(file io.ReaderAt, knownSize, size int64, renderer Renderer) (out []Added, err error) {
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

	known, err := openRevision(file, knownSize)
	if err != nil {
		return nil, err
	}

	signedBefore := known.signedFields()
	// Verify does not notice what was changed before the first signature.
	if same, err := isUnchanged(known, current); err != nil || !same {
		return nil, errors.Join(ErrContentChanged, err)
	}

	if len(all) >= document.MaxSignatures ||
		slices.ContainsFunc(all, func(s *foundSignature) bool { return s.State != document.SignatureIntact }) {
		return nil, ErrNotIntact
	}

	for _, s := range all {
		if signedBefore[s.fieldObjectNumber] {
			continue
		}
		value := current.fieldsByObjectNumber[s.fieldObjectNumber].value
		out = append(out, Added{Signature: s.Signature, Certificate: parseSignerCert(value).Raw, Final: current.forbidsChanges(value)})
	}

	if len(out) == 0 {
		return nil, ErrNoneAdded
	}
	if hiding, err := current.findHiddenWords(renderer, all, len(all)-len(out)); err != nil || len(hiding) > 0 {
		return nil, cmp.Or(err, ErrHidesWords)
	}

	return out, nil
}

// forbidsChanges reports whether a signature certifies or locks the document with "no changes allowed" (ISO 32000-1,
// 12.8.2.2).
func (r *revision) forbidsChanges(value types.Dict) bool {
	return slices.ContainsFunc(r.resolveArray(value["Reference"]), func(o types.Object) bool {
		return r.resolveDict(r.resolveDict(o)["TransformParams"])["P"] == types.Integer(1)
	})
}

package pdf

import (
	"bytes"
	"context"
	"errors"
	"os"

	"phonghop/server/internal/document"
	"phonghop/server/internal/document/pades"
	"phonghop/server/internal/document/signature"
	"phonghop/shared/protocol"
)

// PrepareSignature runs pades.Prepare in a worker. If the image or the file cannot be used, it returns a
// *document.Refusal with protocol.CodeSignatureImage or document.CodeBroken.
func (p *Pool) PrepareSignature(ctx context.Context, file []byte, field pades.Field) ([]byte, error) {
	_, prepared, err := p.callWithFile(ctx, file, request{Op: opPrepareSignature, Field: &field})
	return prepared, err
}

// VerifyAddedSignatures runs signature.VerifyAdded in a worker. If the file is not acceptable, it returns a
// *document.Refusal with protocol.CodeSignatureMissing, CodeSignedFileDiffers or CodeSignatureInvalid.
func (p *Pool) VerifyAddedSignatures(ctx context.Context, file []byte, knownBytes int) ([]signature.Added, error) {
	res, _, err := p.callWithFile(ctx, file, request{Op: opAddedSignatures, KnownBytes: int64(knownBytes)})
	return res.Added, err
}

// callWithFile runs a request on a temporary file with the given content.
func (p *Pool) callWithFile(ctx context.Context, content []byte, req request) (response, []byte, error) {
	f, err := os.CreateTemp("", "phonghop-signing-*.pdf")
	if err != nil {
		return response{}, nil, err
	}
	defer os.Remove(f.Name())
	_, err = f.Write(content)
	if err := errors.Join(err, f.Close()); err != nil {
		return response{}, nil, err
	}
	req.File = f.Name()
	return p.call(ctx, req)
}

// prepareSignature handles opPrepareSignature.
func prepareSignature(req request) ([]byte, error) {
	file, err := os.ReadFile(req.File)
	if err != nil {
		return nil, err
	}
	return InProcessSigner{}.PrepareSignature(context.Background(), file, *req.Field)
}

// verifyAddedSignatures handles opAddedSignatures.
func verifyAddedSignatures(req request) ([]signature.Added, error) {
	file, err := os.ReadFile(req.File)
	if err != nil {
		return nil, err
	}
	return InProcessSigner{}.VerifyAddedSignatures(context.Background(), file, int(req.KnownBytes))
}

// InProcessSigner does the work of Pool's signing methods in the calling process, without any limit. It is for workers
// and tests only.
type InProcessSigner struct{}

// PrepareSignature is like Pool.PrepareSignature.
func (InProcessSigner) PrepareSignature(_ context.Context, file []byte, field pades.Field) ([]byte, error) {
	prepared, err := pades.Prepare(file, field)
	switch {
	case errors.Is(err, pades.ErrBadImage):
		return nil, &document.Refusal{Code: protocol.CodeSignatureImage}
	case err != nil:
		return nil, document.Refuse(document.CodeBroken, "%v", firstLine(err))
	}
	return prepared, nil
}

// VerifyAddedSignatures is like Pool.VerifyAddedSignatures.
func (InProcessSigner) VerifyAddedSignatures(_ context.Context, file []byte, knownBytes int) ([]signature.Added, error) {
	added, err := signature.VerifyAdded(bytes.NewReader(file), int64(knownBytes), int64(len(file)))
	switch {
	case errors.Is(err, signature.ErrNoneAdded):
		return nil, &document.Refusal{Code: protocol.CodeSignatureMissing}
	case errors.Is(err, signature.ErrContentChanged):
		return nil, &document.Refusal{Code: protocol.CodeSignedFileDiffers}
	case err != nil:
		return nil, document.Refuse(protocol.CodeSignatureInvalid, "%v", firstLine(err))
	}
	for i := range added {
		s := &added[i]
		s.SignerName, s.SignerUnit, s.Issuer = cleanTitle(s.SignerName), cleanTitle(s.SignerUnit), cleanTitle(s.Issuer)
	}
	return added, nil
}

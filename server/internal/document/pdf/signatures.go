package pdf

import (
	"context"
	"os"
	"runtime/debug"

	"phonghop/server/internal/document"
	"phonghop/server/internal/document/annotate"
	"phonghop/server/internal/document/signature"
)

// verifySignatures verifies the signatures of a file. If verification cannot finish, it reports an unchecked signature
// instead of refusing the file, provided that the file is known to be signed.
func (p *Pool) verifySignatures(ctx context.Context, file string) ([]document.Signature, error) {
	in, err := os.Open(file)
	if err != nil {
		return nil, err
	}
	defer func() { _ = in.Close() }() // read-only
	signed, err := annotate.IsSigned(in)
	if err != nil {
		return nil, err
	}
	if !signed {
		if compressed, err := annotate.HasObjectStreams(in); err != nil || !compressed {
			return nil, err
		}
	}
	res, _, err := p.call(ctx, request{Op: opSignatures, File: file})
	if _, refused := err.(*document.Refusal); !refused { //nolint:errorlint // call never wraps it
		return res.Signatures, err
	}
	if signed {
		return []document.Signature{{State: document.SignatureUnchecked}}, nil
	}
	return nil, nil
}

// verifySignatures handles opSignatures.
func (e *engine) verifySignatures(req request) ([]document.Signature, error) {
	in, err := os.Open(req.File)
	if err != nil {
		return nil, err
	}
	defer func() { _ = in.Close() }() // read-only
	e.close()                         // free pdfium's memory first
	defer debug.FreeOSMemory()
	stat, err := in.Stat()
	if err != nil {
		return nil, err
	}
	all, err := signature.Verify(in, stat.Size())
	if err != nil {
		return nil, document.Refuse(document.CodeBroken, "%v", err)
	}
	for i := range all {
		all[i].CleanNames()
	}
	return all, nil
}

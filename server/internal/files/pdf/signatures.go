package pdf

import (
	"context"
	"os"
	"runtime/debug"

	"phonghop/server/internal/files/annotate"
	"phonghop/server/internal/files/document"
	"phonghop/server/internal/files/signature"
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

// VerifyAdded runs signature.VerifyAdded in a worker. If that fails, it returns the *document.Refusal of signature.Refusal.
func (p *Pool) VerifyAdded(ctx context.Context, file []byte, knownSize int) ([]signature.Added, error) {
	res, _, err := p.callWithData(ctx, request{Op: opAddedSignatures, KnownBytes: int64(knownSize)}, file)
	return res.Added, err
}

// verifySignatures handles opSignatures.
func (e *engine) verifySignatures(req request) (all []document.Signature, err error) {
	err = e.parseFile(req.File, func(in *os.File, size int64) error {
		if all, err = signature.Verify(in, size, widgetRenderer{e, req.File}); err != nil {
			return document.Refuse(document.CodeBroken, "%v", err)
		}
		return nil
	})

	for i := range all {
		all[i].CleanNames()
	}

	return all, err
}

// verifyAdded handles opAddedSignatures.
func (e *engine) verifyAdded(req request) (added []signature.Added, err error) {
	defer e.close() // the file is deleted

	err = e.parseFile(req.File, func(in *os.File, size int64) error {
		added, err = signature.VerifyAdded(in, req.KnownBytes, size, widgetRenderer{e, req.File})
		return signature.Refusal(err)
	})

	for i := range added {
		added[i].CleanNames()
	}

	return added, err
}

// parseFile opens a file for pdfcpu, which loads all of it. A large file does not share the memory with pdfium.
func (e *engine) parseFile(path string, parse func(in *os.File, size int64) error) error {
	const largeFileBytes = 8 << 20
	in, err := os.Open(path)
	if err != nil {
		return err
	}
	defer func() { _ = in.Close() }() // read-only

	stat, err := in.Stat()
	if err != nil {
		return err
	}

	if stat.Size() > largeFileBytes {
		e.close()
		defer debug.FreeOSMemory()
	}

	return parse(in, stat.Size())
}

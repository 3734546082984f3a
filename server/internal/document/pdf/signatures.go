package pdf

import (
	"context"
	"crypto/x509"
	"os"
	"runtime/debug"

	"phonghop/server/internal/document"
	"phonghop/server/internal/document/annotate"
	"phonghop/server/internal/document/signature"
)

// verifySignatures verifies the signatures of a file. If verification cannot finish, it reports an unchecked signature
// instead of refusing the file.
func (p *Pool) verifySignatures(ctx context.Context, file string) ([]document.Signature, error) {
	res, _, err := p.call(ctx, request{Op: opSignatures, File: file, TrustedCADir: p.config.TrustedCADir})
	if err == nil {
		return res.Signatures, nil
	}
	if _, refused := err.(*document.Refusal); refused { //nolint:errorlint // call never wraps it
		return uncheckedSignatures(), nil
	}
	return nil, err
}

func uncheckedSignatures() []document.Signature {
	return []document.Signature{{State: document.SignatureUnchecked}}
}

// verifySignatures handles opSignatures.
func (e *engine) verifySignatures(req request) ([]document.Signature, error) {
	in, err := os.Open(req.File)
	if err != nil {
		return nil, err
	}
	defer func() { _ = in.Close() }() // read-only
	if signed, err := annotate.IsSigned(in); err != nil || !signed {
		return nil, err
	}
	e.close() // free pdfium's memory first
	defer debug.FreeOSMemory()
	stat, err := in.Stat()
	if err != nil {
		return nil, err
	}
	var authorities *x509.CertPool
	if req.TrustedCADir != "" {
		authorities = signature.LoadTrustedCAs(os.DirFS(req.TrustedCADir))
	}
	all, err := signature.Verify(in, stat.Size(), authorities)
	if err != nil {
		return uncheckedSignatures(), nil //nolint:nilerr // the document is still usable
	}
	for i := range all {
		s := &all[i]
		s.SignerName, s.SignerUnit, s.Issuer = cleanTitle(s.SignerName), cleanTitle(s.SignerUnit), cleanTitle(s.Issuer)
	}
	return all, nil
}

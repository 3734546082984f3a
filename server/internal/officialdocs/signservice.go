package officialdocs

import (
	"context"
	"crypto/rand"
	"crypto/subtle"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/protocol"
)

// signServiceFileName returns the name under which SignService saves a file. It is ASCII, because the program takes it
// from the URL.
func (a *signingAttempt) signServiceFileName() string { return string(a.document.Ref.Type) + ".pdf" }

// CreateSignServiceURLs returns the URLs with which VGCA SignService, which has no session, signs one file. Each use of their
// tokens calls checkSession and fails with its error, so that signing out ends the attempt. See [O13].
func (s *Service) CreateSignServiceURLs(
	ctx context.Context,
	caller meeting.PersonID,
	id ID,
	target protocol.SigningTarget,
	checkSession func(context.Context) error,
) (out protocol.SignServiceURLs, err error) {
	o, err := s.openAs(ctx, caller, id, AsSigner)
	if err != nil {
		return out, err
	}

	a, err := s.newAttempt(ctx, o, target)
	if err != nil {
		return out, err
	}

	a.downloadToken = rand.Text()
	a.uploadToken = rand.Text()
	a.checkSession = checkSession
	s.saveAttempt(a)

	out = protocol.SignServiceURLs{
		Download: protocol.SignServiceDownload.At(a.downloadToken, a.signServiceFileName()).Path,
		Upload:   protocol.SignServiceUpload.At(a.uploadToken).Path,
	}
	if a.Role == official.Seal {
		out.Number = a.number.Text("")
		out.Date = a.number.Date
	}

	return out, nil
}

// authorizeToken returns the attempt that has a token, and its document as the signer sees it now.
func (s *Service) authorizeToken(
	ctx context.Context,
	token string,
	tokenOf func(*signingAttempt) string,
) (*signingAttempt, openedDocument, error) {
	a, err := s.findAttempt(func(a *signingAttempt) bool {
		return a.checkSession != nil && subtle.ConstantTimeCompare([]byte(tokenOf(a)), []byte(token)) == 1
	})
	if err != nil {
		return nil, openedDocument{}, err
	}
	if err := a.checkSession(ctx); err != nil {
		return nil, openedDocument{}, err
	}

	o, err := s.open(ctx, a.signer, a.document)
	return a, o, err
}

// SignServiceDownload returns the PDF to sign, for the token of a download URL.
func (s *Service) SignServiceDownload(ctx context.Context, token string) (name string, content []byte, err error) {
	a, o, err := s.authorizeToken(ctx, token, func(a *signingAttempt) string { return a.downloadToken })
	if err != nil {
		return "", nil, err
	}
	if err := s.checkAttempt(ctx, o, a); err != nil {
		return "", nil, err
	}

	content, err = s.readFile(ctx, a.Hash)
	return a.signServiceFileName(), content, err
}

// SignServiceUpload verifies and records the file that SignService has signed, for the token of an upload URL. It calls read only
// if the token is valid.
func (s *Service) SignServiceUpload(ctx context.Context, token string, read func() ([]byte, error)) (protocol.SignServiceReceipt, error) {
	a, o, err := s.authorizeToken(ctx, token, func(a *signingAttempt) string { return a.uploadToken })
	if err != nil {
		return protocol.SignServiceReceipt{}, err
	}

	signed, err := read()
	if err != nil {
		return protocol.SignServiceReceipt{}, err
	}

	hash, err := s.recordSignedFile(ctx, o, a, signed)
	return protocol.SignServiceReceipt{Status: true, FileName: a.signServiceFileName(), FileServer: hash}, err
}

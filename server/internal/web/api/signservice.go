package api

import (
	"crypto/rand"
	"crypto/subtle"
	"io"

	"phonghop/server/internal/web/httpx"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/protocol"
)

func (h *SigningHandler) registerSignservice(r *httpx.Router) {
	httpx.Handle(r, protocol.CreateSignServiceURLs, h.createSignServiceURLs, httpx.Route{Summary: "Create URLs for VGCA SignService"})
	httpx.Handle(r, protocol.SignServiceDownload, h.serveSignServiceDownload,
		httpx.Route{Summary: "Download the file to sign", Public: true, Produces: "pdf"})
	httpx.Handle(r, protocol.SignServiceUpload, h.acceptSignServiceUpload,
		httpx.Route{Summary: "Upload the signed file", Public: true, Routine: true, Consumes: "multipart/form-data"})
}

// signServiceFileName returns the name under which SignService saves a file. It is ASCII, because the program takes it
// from the URL.
func (a *signingAttempt) signServiceFileName() string { return string(a.ref.Type) + ".pdf" }

// createSignServiceURLs returns the URLs with which VGCA SignService, which has no session, signs one file.
func (h *SigningHandler) createSignServiceURLs(r httpx.Request) (out protocol.SignServiceURLs, err error) {
	o, err := h.loadForSigner(r)
	if err != nil {
		return out, err
	}

	target, err := httpx.ReadJSON[protocol.SigningTarget](r)
	if err != nil {
		return out, err
	}

	a, err := h.newAttempt(o, target)
	if err != nil {
		return out, err
	}

	a.downloadToken = rand.Text()
	a.uploadToken = rand.Text()
	a.sessionToken = r.Caller.Token
	h.saveAttempt(r.Caller.Person.ID, a)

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

// authorizeToken returns the attempt whose token is in the URL, and its document as the signer sees it now.
func (h *SigningHandler) authorizeToken(r httpx.Request, tokenOf func(*signingAttempt) string) (*signingAttempt, officialRequest, error) {
	a, err := h.findAttempt(func(_ meeting.PersonID, a *signingAttempt) bool {
		return a.sessionToken != "" && subtle.ConstantTimeCompare([]byte(tokenOf(a)), []byte(r.PathValue("token"))) == 1
	})
	if err != nil {
		return nil, officialRequest{}, err
	}

	caller, err := h.Auth.AuthenticateToken(r.Context(), a.sessionToken)
	if err != nil {
		return nil, officialRequest{}, err
	}

	o, err := h.Official.findOfficial(r.Context(), caller, a.meetingID, a.ref)
	return a, o, err
}

func (h *SigningHandler) serveSignServiceDownload(r httpx.Request) error {
	a, o, err := h.authorizeToken(r, func(a *signingAttempt) string { return a.downloadToken })
	if err != nil {
		return err
	}
	if err := h.checkAttempt(o, a); err != nil {
		return err
	}

	file, err := h.Official.readFile(r.Context(), a.Hash)
	if err != nil {
		return err
	}

	sendDownload(r, a.signServiceFileName(), file)
	return nil
}

// acceptSignServiceUpload records the file that SignService has signed. Its protocol reports a refusal in the body of a
// successful response.
func (h *SigningHandler) acceptSignServiceUpload(r httpx.Request) (protocol.SignServiceReceipt, error) {
	receipt, err := h.recordSignServiceUpload(r)
	if err != nil {
		receipt = protocol.SignServiceReceipt{Message: h.Auth.Message(r.Request, h.Auth.ToClientError(r.Request, err))}
	}
	return receipt, nil
}

func (h *SigningHandler) recordSignServiceUpload(r httpx.Request) (receipt protocol.SignServiceReceipt, err error) {
	a, o, err := h.authorizeToken(r, func(a *signingAttempt) string { return a.uploadToken })
	if err != nil {
		return receipt, err
	}

	r.Body = limitBody(r, protocol.MaxSignedFile)
	form, err := r.MultipartReader()
	if err != nil {
		return receipt, httpx.NewBadRequestError("body")
	}

	part, err := form.NextPart()
	for err == nil && part.FormName() != "uploadfile" {
		part, err = form.NextPart()
	}

	if err != nil {
		return receipt, httpx.NewBadRequestError("uploadfile")
	}

	signed, err := io.ReadAll(part)
	if err != nil {
		return receipt, err
	}

	hash, err := h.record(r.Context(), o, a, signed)
	return protocol.SignServiceReceipt{Status: true, FileName: a.signServiceFileName(), FileServer: hash}, err
}

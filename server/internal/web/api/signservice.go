package api

import (
	"crypto/rand"
	"crypto/subtle"
	"io"
	"net/http"

	"phonghop/server/internal/web/httpx"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/protocol"
)

const signServicePath = "/v1/sign-service/"

// signServiceFileName returns the name under which SignService saves a file. It is ASCII, because the program takes it
// from the URL.
func (a *signingAttempt) signServiceFileName() string { return string(a.ref.Type) + ".pdf" }

// createSignServiceURLs returns the URLs with which VGCA SignService, which has no session, signs one file.
func (h *SigningHandler) createSignServiceURLs(w http.ResponseWriter, r *http.Request, caller httpx.Caller) (int, any, error) {
	o, err := h.loadForSigner(r, caller)
	if err != nil {
		return 0, nil, err
	}
	target, err := httpx.ReadJSON[protocol.SigningTarget](w, r)
	if err != nil {
		return 0, nil, err
	}
	a, err := h.newAttempt(o, target)
	if err != nil {
		return 0, nil, err
	}
	a.downloadToken, a.uploadToken, a.sessionToken = rand.Text(), rand.Text(), caller.Token
	h.saveAttempt(caller.Person.ID, a)
	out := protocol.SignServiceURLs{Download: signServicePath + a.downloadToken + "/" + a.signServiceFileName(), Upload: signServicePath + a.uploadToken}
	if a.Role == official.Seal {
		out.Number, out.Date = a.number.Text(""), a.number.Date
	}
	return http.StatusOK, out, nil
}

// authorizeToken returns the attempt whose token is in the URL, and its document as the signer sees it now.
func (h *SigningHandler) authorizeToken(r *http.Request, tokenOf func(*signingAttempt) string) (*signingAttempt, officialRequest, error) {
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
	o, err := h.Reports.findOfficial(r.Context(), caller, a.meetingID, a.ref)
	return a, o, err
}

func (h *SigningHandler) serveSignServiceDownload(w http.ResponseWriter, r *http.Request) (int, any, error) {
	a, o, err := h.authorizeToken(r, func(a *signingAttempt) string { return a.downloadToken })
	if err != nil {
		return 0, nil, err
	}
	if err := h.checkAttempt(o, a); err != nil {
		return 0, nil, err
	}
	file, err := h.readFile(r.Context(), a.Hash)
	if err != nil {
		return 0, nil, err
	}
	sendDownload(w, "application/pdf", a.signServiceFileName(), file)
	return 0, nil, nil
}

// acceptSignServiceUpload records the file that SignService has signed. Its protocol reports a refusal in the body of a
// successful response.
func (h *SigningHandler) acceptSignServiceUpload(w http.ResponseWriter, r *http.Request) (int, any, error) {
	receipt, err := h.recordSignServiceUpload(w, r)
	if err != nil {
		receipt = protocol.SignServiceReceipt{Message: h.Auth.Message(r, h.Auth.ToClientError(r, err))}
	}
	return http.StatusOK, receipt, nil
}

func (h *SigningHandler) recordSignServiceUpload(w http.ResponseWriter, r *http.Request) (receipt protocol.SignServiceReceipt, err error) {
	a, o, err := h.authorizeToken(r, func(a *signingAttempt) string { return a.uploadToken })
	if err != nil {
		return receipt, err
	}
	r.Body = limitBody(w, r, protocol.MaxSignedFile)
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

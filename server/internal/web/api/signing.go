package api

import (
	"context"
	"encoding/json"
	"io"
	"strconv"

	"phonghop/server/internal/engine"
	"phonghop/server/internal/officialdocs"
	"phonghop/server/internal/web/httpx"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// SigningHandler serves the digital signing of official documents: with an uploaded file, with a key on the signer's device, or
// through VGCA SignService.
type SigningHandler struct {
	Service  *officialdocs.Service
	Registry *engine.Registry
	Auth     *httpx.Authenticator
}

// Register adds h's routes.
func (h *SigningHandler) Register(r *httpx.Router) {
	httpx.Handle(r, protocol.UploadSignedFile, h.acceptSignedFile,
		httpx.Route{Summary: "Upload a digitally signed file", Consumes: "pdf"})
	httpx.Handle(r, protocol.StartSigning, h.beginSigning, httpx.Route{Summary: "Begin a digital signature"})
	httpx.Handle(r, protocol.ContinueSigning, h.continueSigning, httpx.Route{Summary: "Continue a digital signature"})
	httpx.Handle(r, protocol.CreateSignServiceURLs, h.createSignServiceURLs, httpx.Route{Summary: "Create URLs for VGCA SignService"})
	httpx.Handle(r, protocol.SignServiceDownload, h.serveSignServiceDownload,
		httpx.Route{Summary: "Download the file to sign", Public: true, Produces: "pdf"})
	httpx.Handle(r, protocol.SignServiceUpload, h.acceptSignServiceUpload,
		httpx.Route{Summary: "Upload the signed file", Public: true, Routine: true, Consumes: "multipart/form-data"})
	httpx.Handle(r, protocol.ListBindings, h.listBindings, httpx.Route{Summary: "List the bindings of signing certificates"})
	httpx.Handle(r, protocol.SaveBinding, h.saveBinding, httpx.Route{Summary: "Confirm or revoke the binding of a signing certificate"})
}

func (h *SigningHandler) acceptSignedFile(r httpx.Request) (out protocol.OfficialStatus, err error) {
	caller := r.Caller.Person.ID
	id := officialID(r)
	if err := h.Service.Authorize(r.Context(), caller, id, officialdocs.AsSigner); err != nil {
		return out, err
	}

	file := officialdocs.SignedFile{Role: official.SignerRole(r.Query("role"))}
	if file.Version, err = strconv.Atoi(r.Query("version")); err != nil {
		return out, httpx.NewBadRequestError("version")
	}
	if file.Content, err = io.ReadAll(limitBody(r, protocol.MaxSignedFile)); err != nil {
		return out, err
	}
	if err := h.Service.AddSignedFile(r.Context(), caller, id, file); err != nil {
		return out, err
	}

	return h.Service.Status(r.Context(), caller, id)
}

func (h *SigningHandler) beginSigning(r httpx.Request) (out protocol.SigningProgress, err error) {
	if err := h.Service.Authorize(r.Context(), r.Caller.Person.ID, officialID(r), officialdocs.AsSigner); err != nil {
		return out, err
	}

	var body protocol.BeginSigning // with its image, it is too large for httpx.ReadJSON
	if json.NewDecoder(limitBody(r, 2*protocol.MaxSignatureImage)).Decode(&body) != nil {
		return out, httpx.NewBadRequestError("body")
	}

	return h.Service.BeginSigning(r.Context(), r.Caller.Person.ID, officialID(r), body)
}

func (h *SigningHandler) continueSigning(r httpx.Request) (out protocol.SigningProgress, err error) {
	body, err := readStepBody[protocol.SignedDigest](r, h.Service, officialdocs.AsSigner)
	if err != nil {
		return out, err
	}
	return h.Service.ContinueSigning(r.Context(), r.Caller.Person.ID, officialID(r), r.PathValue("signing"), body)
}

func (h *SigningHandler) createSignServiceURLs(r httpx.Request) (out protocol.SignServiceURLs, err error) {
	target, err := readStepBody[protocol.SigningTarget](r, h.Service, officialdocs.AsSigner)
	if err != nil {
		return out, err
	}

	token := r.Caller.Token // the function outlives the request
	checkSession := func(ctx context.Context) error {
		_, err := h.Auth.AuthenticateToken(ctx, token)
		return err
	}

	return h.Service.CreateSignServiceURLs(r.Context(), r.Caller.Person.ID, officialID(r), target, checkSession)
}

func (h *SigningHandler) serveSignServiceDownload(r httpx.Request) error {
	name, content, err := h.Service.SignServiceDownload(r.Context(), r.PathValue("token"))
	if err != nil {
		return err
	}

	sendDownload(r, name, content)
	return nil
}

// acceptSignServiceUpload reports a refusal in the body of a successful response, as the protocol of SignService requires.
func (h *SigningHandler) acceptSignServiceUpload(r httpx.Request) (protocol.SignServiceReceipt, error) {
	receipt, err := h.Service.SignServiceUpload(r.Context(), r.PathValue("token"), func() ([]byte, error) { return readSignServiceForm(r) })
	if err != nil {
		receipt = protocol.SignServiceReceipt{Message: h.Auth.Message(r.Request, h.Auth.ToClientError(r.Request, err))}
	}
	return receipt, nil
}

// readSignServiceForm returns the file in the multipart form that SignService sends.
func readSignServiceForm(r httpx.Request) ([]byte, error) {
	r.Body = limitBody(r, protocol.MaxSignedFile)
	form, err := r.MultipartReader()
	if err != nil {
		return nil, httpx.NewBadRequestError("body")
	}

	part, err := form.NextPart()
	for err == nil && part.FormName() != "uploadfile" {
		part, err = form.NextPart()
	}

	if err != nil {
		return nil, httpx.NewBadRequestError("uploadfile")
	}

	return io.ReadAll(part)
}

func (h *SigningHandler) listBindings(r httpx.Request) (protocol.Bindings, error) {
	return h.Service.Bindings(r.Caller.Person.ID), nil
}

func (h *SigningHandler) saveBinding(r httpx.Request, body roster.SetCertificate) (protocol.Bindings, error) {
	if err := changeRoster(r, h.Registry, body); err != nil {
		return protocol.Bindings{}, err
	}
	return h.listBindings(r)
}

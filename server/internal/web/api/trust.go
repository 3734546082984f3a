package api

import (
	"crypto/rand"
	"errors"
	"io"

	"phonghop/server/internal/files/document"
	"phonghop/server/internal/files/signature/trust"
	"phonghop/server/internal/files/signature/tsa"
	"phonghop/server/internal/store/blob"
	"phonghop/server/internal/web/httpx"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

func (h *DocumentHandler) registerTrust(r *httpx.Router) {
	httpx.Handle(r, protocol.GetSignatureTrust, h.listSignatureTrust,
		httpx.Route{Summary: "List trusted certificates and revocation lists", Role: roster.Administrator})
	httpx.Handle(r, protocol.AddSignatureTrust, h.addSignatureTrust,
		httpx.Route{Summary: "Add a certificate or a revocation list", Role: roster.Administrator, Consumes: "binary"})
	httpx.Handle(r, protocol.RemoveSignatureTrust, h.removeSignatureTrust,
		httpx.Route{Summary: "Remove a certificate or a revocation list", Role: roster.Administrator})
	httpx.Handle(r, protocol.SetTimestampServer, h.setTimestampServer,
		httpx.Route{Summary: "Set and test the timestamp server", Role: roster.Administrator})
}

// setTimestampServer saves the address even if the test fails, because the server may be reachable only at times.
func (h *DocumentHandler) setTimestampServer(
	r httpx.Request,
	body protocol.TimestampServer,
) (out protocol.TimestampServerStatus, err error) {
	if body.URL != "" && !tsa.IsURL(body.URL) {
		return out, httpx.NewBadRequestError("url")
	}
	if err := h.Documents.Trust().SetTimestampServer(r.Context(), body.URL, r.Caller.ID(), h.Now()); err != nil || body.URL == "" {
		return out, err
	}

	token, _, testErr := h.Documents.Trust().Timestamp(r.Context(), []byte(rand.Text()))
	out = protocol.TimestampServerStatus{Authority: document.CleanTitle(token.Authority), At: token.Time, Trusted: testErr == nil}
	if token.Time.IsZero() {
		out.Error = testErr.Error()
	}

	return out, nil
}

// listSignatureTrust returns the room's trusted certificates and revocation lists.
func (h *DocumentHandler) listSignatureTrust(r httpx.Request) (out protocol.SignatureTrust, err error) {
	set, err := h.Documents.Trust().Current(r.Context())
	if err != nil {
		return out, err
	}
	url, err := h.Documents.Trust().TimestampServer(r.Context())
	return protocol.SignatureTrust{Entries: set.Entries(), TimestampServer: url}, err
}

// addSignatureTrust stores the certificates and revocation lists in the request body, and returns the new list.
func (h *DocumentHandler) addSignatureTrust(r httpx.Request) (out protocol.SignatureTrust, err error) {
	data, err := io.ReadAll(limitBody(r, protocol.MaxTrustFileBytes))
	if err != nil {
		return out, err
	}

	err = h.Documents.Trust().Add(r.Context(), data, r.Caller.ID(), h.Now())
	if reason, rejected := errors.AsType[trust.RejectedError](err); rejected {
		return out, httpx.NewBadRequestError(string(reason))
	} else if err != nil {
		return out, err
	}

	return h.listSignatureTrust(r)
}

// removeSignatureTrust deletes a certificate or a revocation list, and returns the new list.
func (h *DocumentHandler) removeSignatureTrust(r httpx.Request) (out protocol.SignatureTrust, err error) {
	id := r.PathValue("entry")
	if !blob.ValidHash(id) {
		return out, httpx.ErrNotFound
	}
	if err := h.Documents.Trust().Remove(r.Context(), id); err != nil {
		return out, err
	}
	return h.listSignatureTrust(r)
}

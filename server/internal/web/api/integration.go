package api

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"mime"
	"net/http"
	"slices"
	"strconv"
	"strings"

	"phonghop/server/internal/auth/apikey"
	"phonghop/server/internal/auth/audit"
	"phonghop/server/internal/document"
	"phonghop/server/internal/integration"
	"phonghop/server/internal/notify/webhook"
	"phonghop/server/internal/web/httpx"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// IntegrationHandler serves the API for other systems, and the administration of its keys and webhooks.
type IntegrationHandler struct {
	Service   *integration.Service
	Keys      *apikey.Service
	Webhooks  *webhook.Service
	Documents *DocumentHandler
	AuditLog  *audit.Log
	Responder *httpx.Responder
}

// keyHandlerFunc is a handler that requires an API key.
type keyHandlerFunc func(w http.ResponseWriter, r *http.Request, caller apikey.Caller) (status int, body any, err error)

const maxLoggedRequest = 250 // bytes of a request's method and path

// requireScope authenticates a request by its API key, and logs it. A request that cannot be logged is not served.
func (h *IntegrationHandler) requireScope(scope protocol.Scope, handle keyHandlerFunc) httpx.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) (int, any, error) {
		caller, refusal := h.authenticate(r, scope)
		request := r.Method + " " + r.URL.EscapedPath()
		request = request[:min(len(request), maxLoggedRequest)]
		record := protocol.SignInRecord{What: protocol.APIReadRequested, Name: caller.Name, Device: protocol.Device{ID: caller.KeyID, Name: request}, Unencrypted: httpx.IsPlainHTTP(r)}
		if caller.AccountID != "" {
			record.Person = protocol.ServiceAccountLogPrefix + caller.AccountID
		}
		ctx, cancel := context.WithTimeout(context.WithoutCancel(r.Context()), httpx.CommandTimeout)
		defer cancel()
		if refusal != nil {
			if refusal.Status == http.StatusUnauthorized {
				w.Header().Set("WWW-Authenticate", "Bearer")
			}
			record.Code = refusal.Code
			if err := h.AuditLog.RecordRefusal(ctx, record, r.RemoteAddr); err != nil {
				h.Responder.Log.Error("cannot write a refusal to the sign-in log", "err", err)
			}
			return 0, nil, refusal
		}
		if r.Method != http.MethodGet && r.Method != http.MethodHead {
			record.What, record.By = protocol.APIWriteRequested, caller.Name // an entry with By is never aggregated
		}
		if err := h.AuditLog.RecordSignIn(ctx, record, r.RemoteAddr); err != nil {
			return 0, nil, err
		}
		audit.SourceOf(ctx).SetAccount(record.Person, caller.Name, protocol.Device{ID: caller.KeyID})
		h.Responder.Log.Info("API request", "account", caller.AccountID, "key", caller.KeyID, "request", request)
		return handle(w, r, caller)
	}
}

// authenticate checks the API key of a request. With a refusal, it also returns the key's account if that is known.
func (h *IntegrationHandler) authenticate(r *http.Request, scope protocol.Scope) (apikey.Caller, *httpx.Error) {
	key := ""
	if r.Header.Get("Authorization") != "" { // a cookie is never an API key
		key = httpx.SessionToken(r)
	}
	caller, err := h.Keys.Authenticate(r.Context(), key)
	switch {
	case errors.Is(err, apikey.ErrRevokedKey):
		return caller, httpx.NewError(http.StatusUnauthorized, protocol.CodeAPIKeyRevoked, "")
	case errors.Is(err, apikey.ErrRateLimited):
		refusal := httpx.NewError(http.StatusTooManyRequests, protocol.CodeTooManyAttempts, "")
		refusal.RetryAfter = 1
		return caller, refusal
	case err != nil:
		return caller, httpx.NewError(http.StatusUnauthorized, protocol.CodeAPIKeyInvalid, "")
	case httpx.IsPlainHTTP(r):
		return caller, errTLSRequired
	case !slices.Contains(caller.Scopes, scope):
		return caller, httpx.NewError(http.StatusForbidden, protocol.CodeAPIScopeMissing, string(scope))
	}
	return caller, nil
}

// serveQuery returns a handler for a list with the URL parameters Q.
func serveQuery[Q, R any](list func(context.Context, apikey.Caller, Q) (R, error)) keyHandlerFunc {
	return func(_ http.ResponseWriter, r *http.Request, caller apikey.Caller) (int, any, error) {
		q, err := integration.ParseQuery[Q](r.URL.RawQuery)
		if err != nil {
			return 0, nil, err
		}
		out, err := list(r.Context(), caller, q)
		return http.StatusOK, out, err
	}
}

// serveMeetingPart returns a handler for a resource of the meeting in the URL path.
func serveMeetingPart[R any](get func(context.Context, apikey.Caller, string) (R, error)) keyHandlerFunc {
	return func(_ http.ResponseWriter, r *http.Request, caller apikey.Caller) (int, any, error) {
		out, err := get(r.Context(), caller, r.PathValue("meeting"))
		return http.StatusOK, out, err
	}
}

func (h *IntegrationHandler) serveFile(w http.ResponseWriter, r *http.Request, caller apikey.Caller) (int, any, error) {
	listed, err := h.Service.File(r.Context(), caller, r.PathValue("meeting"), r.PathValue("hash"))
	if err != nil {
		return 0, nil, err
	}
	f, err := h.Documents.Documents.Open(r.Context(), listed.SHA256)
	if err != nil {
		return 0, nil, err
	}
	sendFile(w, r, f, "application/pdf", "attachment", document.PDFName(listed.Name))
	return 0, nil, nil
}

func statusForCreation(created bool) int {
	if created {
		return http.StatusCreated
	}
	return http.StatusOK
}

// readStrictJSON is like httpx.ReadJSON, but refuses unknown fields. A caller that sends "restricted", for example,
// must learn that the server would not honour it.
func readStrictJSON[T any](w http.ResponseWriter, r *http.Request) (body T, err error) {
	raw, err := httpx.ReadJSON[json.RawMessage](w, r)
	if err != nil {
		return body, err
	}
	decoder := json.NewDecoder(bytes.NewReader(raw))
	decoder.DisallowUnknownFields()
	if err := decoder.Decode(&body); err != nil {
		if wrongType, ok := errors.AsType[*json.UnmarshalTypeError](err); ok {
			return body, httpx.NewBadRequestError(cmp.Or(wrongType.Field, "body"))
		}
		field, _ := strconv.Unquote(strings.TrimPrefix(err.Error(), "json: unknown field "))
		return body, httpx.NewBadRequestError(cmp.Or(field, "body"))
	}
	return body, nil
}

func (h *IntegrationHandler) createMeeting(w http.ResponseWriter, r *http.Request, caller apikey.Caller) (int, any, error) {
	body, err := readStrictJSON[integration.NewMeeting](w, r)
	if err != nil {
		return 0, nil, err
	}
	// A disconnect must not leave a partial draft.
	ctx, cancel := context.WithTimeout(context.WithoutCancel(r.Context()), httpx.ResponseTimeout)
	defer cancel()
	id, created, err := h.Service.CreateMeeting(ctx, caller, r.Header.Get(integration.IdempotencyKeyHeader), body)
	if err != nil {
		return 0, nil, err
	}
	w.Header().Set("Location", "/api/v1/meetings/"+id)
	out, err := h.Service.Meeting(ctx, caller, id)
	return statusForCreation(created), out, err
}

func (h *IntegrationHandler) putDocument(w http.ResponseWriter, r *http.Request, caller apikey.Caller) (int, any, error) {
	ref := integration.DocumentRef{Meeting: r.PathValue("meeting"), Item: meeting.ItemID(r.PathValue("item")), Document: meeting.DocumentID(r.PathValue("document"))}
	q, err := integration.ParseQuery[integration.UploadQuery](r.URL.RawQuery)
	if err == nil {
		err = h.Service.CheckUpload(r.Context(), caller, ref)
	}
	if err != nil {
		return 0, nil, err
	}
	if mediaType, _, _ := mime.ParseMediaType(r.Header.Get("Content-Type")); mediaType == "multipart/form-data" {
		// A PDF reader would accept the form as a file with extra bytes, which breaks the file's signatures.
		return 0, nil, httpx.NewError(http.StatusUnsupportedMediaType, protocol.CodeInvalid, "send the file as the body, not as a form")
	}
	release, err := h.Documents.acquireUploadSlot()
	if err != nil {
		return 0, nil, err
	}
	defer release()
	d, err := h.Documents.Documents.Upload(r.Context(), q.Name, &idleTimeoutReader{body: r.Body, controller: http.NewResponseController(w)})
	if err != nil {
		return 0, nil, err
	}
	ctx, cancel := context.WithTimeout(context.WithoutCancel(r.Context()), httpx.CommandTimeout)
	defer cancel()
	if err := h.Documents.Documents.RecordUploader(ctx, d.Hash, string(caller.Owner)); err != nil {
		return 0, nil, err
	}
	h.Documents.recordUpload(ctx, d.Hash, d.Name)
	q.Name = d.Name
	stored, created, err := h.Service.PutDocument(ctx, caller, ref, q, d.Hash)
	return statusForCreation(created), integration.UploadResult{Document: stored, MissingGlyphs: d.Info.MissingGlyphs, MissingTextCount: d.Info.MissingTextCount}, err
}

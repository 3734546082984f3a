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
	"phonghop/server/internal/files/document"
	"phonghop/server/internal/files/gate"
	"phonghop/server/internal/notify/webhook"
	"phonghop/server/internal/web/httpx"
	"phonghop/server/internal/web/integration"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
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

const maxLoggedRequest = 250 // bytes of a request's method and path

// The endpoints for other systems. They are a public contract: later versions only add to them.
const (
	listMeetings  protocol.Endpoint[protocol.None, integration.MeetingPage]            = "GET /api/v1/meetings"
	getMeeting    protocol.Endpoint[protocol.None, integration.MeetingDetail]          = "GET /api/v1/meetings/{meeting}"
	createMeeting protocol.Endpoint[integration.NewMeeting, integration.MeetingDetail] = "POST /api/v1/meetings"
	listDocuments protocol.Endpoint[protocol.None, integration.DocumentList]           = "GET /api/v1/meetings/{meeting}/documents"
	downloadFile  protocol.Endpoint[protocol.None, protocol.File]                      = "GET /api/v1/meetings/{meeting}/files/{hash}"
	putDocument   protocol.Endpoint[protocol.File, integration.UploadResult]           = "PUT /api/v1/meetings/{meeting}/items/{item}/documents/{document}"
	listDecisions protocol.Endpoint[protocol.None, integration.DecisionList]           = "GET /api/v1/meetings/{meeting}/decisions"
	listTasks     protocol.Endpoint[protocol.None, integration.TaskPage]               = "GET /api/v1/tasks"
	listPeople    protocol.Endpoint[protocol.None, integration.PersonPage]             = "GET /api/v1/people"
	listUnits     protocol.Endpoint[protocol.None, integration.UnitList]               = "GET /api/v1/units"
)

type createMeetingHeaders struct {
	IdempotencyKey string `header:"Idempotency-Key" required:"true" maxLength:"255" doc:"The caller's own ID for this meeting. It never expires."`
}

// Register adds the API for other systems, and the routes that manage its service accounts and webhooks.
func (h *IntegrationHandler) Register(r *httpx.Router) {
	r.AuthenticateKey = h.authenticateAndLog
	h.registerIntegrationAdmin(r)
	httpx.Handle(r, listMeetings, serveQuery(h.Service.ListMeetings), httpx.Route{
		Summary: "List meetings",
		ID:      "listMeetings",
		Scope:   protocol.ScopeMeetingsRead,
		Params:  integration.MeetingQuery{},
	})

	httpx.Handle(r, getMeeting, serveMeetingPart(h.Service.Meeting), httpx.Route{
		Summary: "Get a meeting with its agenda",
		ID:      "getMeeting",
		Scope:   protocol.ScopeMeetingsRead,
	})

	httpx.Handle(r, createMeeting, h.createMeeting, httpx.Route{
		Summary: "Create a meeting",
		ID:      "createMeeting",
		Scope:   protocol.ScopeMeetingsWrite,
		Params:  createMeetingHeaders{},
		Status:  http.StatusCreated,
		Description: "The meeting is a draft until one of its secretaries publishes it in the app. Repeat a request until it gets " +
			"an answer: one Idempotency-Key creates one meeting. Unknown fields are refused.",
	})

	httpx.Handle(r, listDocuments, serveMeetingPart(h.Service.Documents), httpx.Route{
		Summary: "List a meeting's documents",
		ID:      "listDocuments",
		Scope:   protocol.ScopeDocumentsRead,
	})

	httpx.Handle(r, downloadFile, h.serveFile, httpx.Route{
		Summary:     "Download a document",
		ID:          "downloadFile",
		Scope:       protocol.ScopeDocumentsRead,
		Produces:    "pdf",
		Description: "Serves the files that the document list names. Supports Range requests.",
	})

	httpx.Handle(r, putDocument, h.putDocument, httpx.Route{
		Summary:  "Upload a document",
		ID:       "uploadDocument",
		Scope:    protocol.ScopeDocumentsWrite,
		Params:   integration.UploadQuery{},
		Consumes: "binary",
		Status:   http.StatusCreated,
		Description: "The body is the file. Office files and images are converted to PDF. The caller chooses the document's ID: " +
			"1 to 64 letters, digits, _ or -. A different file for an existing ID becomes a new version. " +
			"The account's owner must be a secretary of the meeting.",
	})

	httpx.Handle(r, listDecisions, serveMeetingPart(h.Service.Decisions), httpx.Route{
		Summary: "List a meeting's conclusions and vote results",
		ID:      "listDecisions",
		Scope:   protocol.ScopeDecisionsRead,
	})

	httpx.Handle(r, listTasks, serveQuery(h.Service.ListTasks), httpx.Route{
		Summary:     "List the tasks assigned at meetings",
		ID:          "listTasks",
		Scope:       protocol.ScopeTasksRead,
		Params:      integration.TaskQuery{},
		Description: "Ordered by ID. Subtasks and progress reports are left out.",
	})

	httpx.Handle(r, listPeople, serveQuery(h.Service.ListPeople), httpx.Route{
		Summary: "List people",
		ID:      "listPeople",
		Scope:   protocol.ScopeMeetingsRead,
		Params:  integration.PageQuery{},
	})

	httpx.Handle(r, listUnits, serveQuery(h.Service.Units), httpx.Route{
		Summary: "List units and standing bodies",
		ID:      "listUnits",
		Scope:   protocol.ScopeMeetingsRead,
	})
}

// authenticateAndLog authenticates a request by its API key, and logs it. A request that cannot be logged is not served.
func (h *IntegrationHandler) authenticateAndLog(r httpx.Request, scope protocol.Scope) (apikey.Caller, error) {
	caller, refusal := h.authenticate(r, scope)
	request := r.Method + " " + r.URL.EscapedPath()
	request = request[:min(len(request), maxLoggedRequest)]

	record := protocol.SignInRecord{
		What:        protocol.APIReadRequested,
		Name:        caller.Name,
		Device:      protocol.Device{ID: caller.KeyID, Name: request},
		Unencrypted: httpx.IsPlainHTTP(r.Request),
	}
	if caller.AccountID != "" {
		record.Person = protocol.ServiceAccountLogPrefix + caller.AccountID
	}

	ctx, cancel := context.WithTimeout(context.WithoutCancel(r.Context()), httpx.CommandTimeout)
	defer cancel()

	if refusal != nil {
		if refusal.Status == http.StatusUnauthorized {
			r.Writer.Header().Set("WWW-Authenticate", "Bearer")
		}
		record.Code = refusal.Code
		if err := h.AuditLog.RecordRefusal(ctx, record, r.RemoteAddr); err != nil {
			h.Responder.Log.Error("cannot write a refusal to the sign-in log", "err", err)
		}
		return caller, refusal
	}

	if r.Method != http.MethodGet && r.Method != http.MethodHead {
		record.What = protocol.APIWriteRequested
		record.By = caller.Name // an entry with By is never aggregated
	}

	if err := h.AuditLog.RecordSignIn(ctx, record, r.RemoteAddr); err != nil {
		return caller, err
	}

	audit.SourceOf(ctx).SetAccount(record.Person, caller.Name, protocol.Device{ID: caller.KeyID})
	h.Responder.Log.Info("API request", "account", caller.AccountID, "key", caller.KeyID, "request", request)
	return caller, nil
}

// authenticate checks the API key of a request. With a refusal, it also returns the key's account if that is known.
func (h *IntegrationHandler) authenticate(r httpx.Request, scope protocol.Scope) (apikey.Caller, *httpx.Error) {
	key := ""
	if r.Header.Get("Authorization") != "" { // a cookie is never an API key
		key = httpx.SessionToken(r.Request)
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
	case httpx.IsPlainHTTP(r.Request):
		return caller, errTLSRequired
	case !slices.Contains(caller.Scopes, scope):
		return caller, httpx.NewError(http.StatusForbidden, protocol.CodeAPIScopeMissing, string(scope))
	}

	return caller, nil
}

// serveQuery returns a handler for a list with the URL parameters Q.
func serveQuery[Q, R any](list func(context.Context, apikey.Caller, Q) (R, error)) func(httpx.Request) (R, error) {
	return func(r httpx.Request) (out R, err error) {
		q, err := integration.ParseQuery[Q](r.URL.RawQuery)
		if err != nil {
			return out, err
		}
		return list(r.Context(), r.Key, q)
	}
}

// serveMeetingPart returns a handler for a resource of the meeting in the URL path.
func serveMeetingPart[R any](get func(context.Context, apikey.Caller, string) (R, error)) func(httpx.Request) (R, error) {
	return func(r httpx.Request) (R, error) { return get(r.Context(), r.Key, r.PathValue("meeting")) }
}

func (h *IntegrationHandler) serveFile(r httpx.Request) error {
	listed, err := h.Service.File(r.Context(), r.Key, r.PathValue("meeting"), r.PathValue("hash"))
	if err != nil {
		return err
	}

	account := "service/" + r.Key.AccountID
	file, err := h.Documents.Gate.OpenListed(r.Context(), gate.Request{
		FileRef: protocol.FileRef{Meeting: r.PathValue("meeting"), Hash: listed.SHA256},
		To: gate.Recipient{
			Person: roster.Person{ID: roster.PersonID(account), Name: r.Key.Name},
			Device: protocol.Device{ID: account, Name: "API"},
		},
		IsSaved: true,
	})
	if err != nil {
		return err
	}

	f, err := file.Open(r.Context())
	if err != nil {
		return err
	}

	sendFile(r, f, "application/pdf", "attachment", document.PDFName(listed.Name))
	return nil
}

func statusForCreation(created bool) int {
	if created {
		return http.StatusCreated
	}
	return http.StatusOK
}

// readStrictJSON is like httpx.ReadJSON, but refuses unknown fields. A caller that sends "restricted", for example,
// must learn that the server would not honour it.
func readStrictJSON[T any](r httpx.Request) (body T, err error) {
	raw, err := httpx.ReadJSON[json.RawMessage](r)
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

func (h *IntegrationHandler) createMeeting(r httpx.Request) error {
	body, err := readStrictJSON[integration.NewMeeting](r)
	if err != nil {
		return err
	}

	// A disconnect must not leave a partial draft.
	ctx, cancel := context.WithTimeout(context.WithoutCancel(r.Context()), httpx.ResponseTimeout)
	defer cancel()

	id, created, err := h.Service.CreateMeeting(ctx, r.Key, r.Header.Get(integration.IdempotencyKeyHeader), body)
	if err != nil {
		return err
	}

	r.Writer.Header().Set("Location", "/api/v1/meetings/"+id)
	out, err := h.Service.Meeting(ctx, r.Key, id)
	if err == nil {
		r.WriteJSON(statusForCreation(created), out)
	}

	return err
}

func (h *IntegrationHandler) putDocument(r httpx.Request) error {
	ref := integration.DocumentRef{
		Meeting:  r.PathValue("meeting"),
		Item:     meeting.ItemID(r.PathValue("item")),
		Document: meeting.DocumentID(r.PathValue("document")),
	}

	q, err := integration.ParseQuery[integration.UploadQuery](r.URL.RawQuery)
	if err != nil {
		return err
	}
	if err := h.Service.CheckUpload(r.Context(), r.Key, ref); err != nil {
		return err
	}

	if mediaType, _, _ := mime.ParseMediaType(r.Header.Get("Content-Type")); mediaType == "multipart/form-data" {
		// A PDF reader would accept the form as a file with extra bytes, which breaks the file's signatures.
		return httpx.NewError(http.StatusUnsupportedMediaType, protocol.CodeInvalid, "send the file as the body, not as a form")
	}

	body, err := h.Documents.openUpload(r, "service/"+r.Key.AccountID, secretaryUploadQuota)
	if err != nil {
		return err
	}
	defer body.ticket.Close()

	d, err := h.Documents.Documents.Upload(r.Context(), q.Name, body)
	if err != nil {
		return err
	}

	ctx, cancel := context.WithTimeout(context.WithoutCancel(r.Context()), httpx.CommandTimeout)
	defer cancel()

	if err := h.Documents.Documents.RecordUploader(ctx, d.Hash, string(r.Key.Owner)); err != nil {
		return err
	}

	h.Documents.recordUpload(ctx, d.Hash, d.Name)
	q.Name = d.Name

	stored, created, err := h.Service.PutDocument(ctx, r.Key, ref, q, d.Hash)
	if err != nil {
		return err
	}

	r.WriteJSON(statusForCreation(created), integration.UploadResult{
		Document:         stored,
		MissingGlyphs:    d.Info.MissingGlyphs,
		MissingTextCount: d.Info.MissingTextCount,
		Omissions:        d.Info.Omissions,
	})

	return nil
}

package httpx

import (
	"cmp"
	"errors"
	"net/http"
	"reflect"
	"strings"

	"phonghop/server/internal/auth/apikey"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// Router registers handlers on Mux, and keeps the description of each route. Register all routes before the first request.
type Router struct {
	*Responder
	Mux  *http.ServeMux
	Auth *Authenticator
	// AuthenticateKey checks the API key of a request to a route that has a Scope.
	AuthenticateKey func(Request, protocol.Scope) (apikey.Caller, error)

	routes []Route
}

// Route says who may call an endpoint, and describes it for the OpenAPI document. By default, a request needs a
// session, and gets status 401 without one.
type Route struct {
	Summary string
	// Public is true if the route needs no credentials.
	Public bool
	// OwnAuth is true if the route needs a session, but its handler checks that itself.
	OwnAuth bool
	// WhileLocked is true if the session of an idle app may use the route.
	WhileLocked bool
	// Role is the role in the room that the caller needs, and Allow a further condition. Other callers get status 403
	// before the body is read.
	Role  roster.Role
	Allow func(Caller) bool
	// Routine keeps a request that is not a GET out of the audit log, which otherwise records it as a change of settings.
	// Routes under /v1/meetings/ are always routine. So must be all that a voter sends: the time of a request could link
	// a secret ballot to a person.
	Routine bool
	// Status is the status of a success. The default is 200, or 204 if there is no reply.
	Status int
	// Consumes and Produces list the formats of a body that is not JSON, separated by spaces; see MediaType.
	Consumes, Produces string

	// These fields are for the API for other systems.
	Scope       protocol.Scope // that the request's API key needs
	ID          string         // the name of the method in generated clients
	Description string
	Params      any // a struct whose fields have a "query" or a "header" tag

	// The router sets these fields. Body and Reply are nil unless they are JSON.
	Template    protocol.Template
	Body, Reply reflect.Type
}

// SuccessStatus returns Status, or its default.
func (r Route) SuccessStatus() int {
	if r.Reply == nil && r.Produces == "" {
		return cmp.Or(r.Status, http.StatusNoContent)
	}
	return cmp.Or(r.Status, http.StatusOK)
}

var mediaTypeByFormat = map[string]string{
	"binary": "application/octet-stream",
	"csv":    "text/csv; charset=utf-8",
	"docx":   "application/vnd.openxmlformats-officedocument.wordprocessingml.document",
	"html":   "text/html; charset=utf-8",
	"ics":    "text/calendar; charset=utf-8",
	"json":   "application/json",
	"pdf":    "application/pdf",
	"xlsx":   "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet",
	"zip":    "application/zip",
}

// MediaType returns the Content-Type for a file extension such as "pdf". It returns a media type unchanged.
func MediaType(format string) string { return cmp.Or(mediaTypeByFormat[format], format) }

// Request is a request with its caller.
type Request struct {
	*http.Request
	Writer http.ResponseWriter
	Caller Caller        // zero unless the router has checked a session
	Key    apikey.Caller // zero unless the route has a Scope

	responder *Responder
}

// Query returns the value of a query parameter, or "".
func (r Request) Query(name string) string { return r.URL.Query().Get(name) }

// WriteJSON writes a response, for a handler that chooses its status or format.
func (r Request) WriteJSON(status int, body any) {
	r.responder.writeJSON(r.Writer, r.Request, status, body)
}

// Handler is a handler of an Endpoint[Body, Reply].
//
// If it has no Body parameter, it reads any body itself: a file, or JSON (see ReadJSON) after a check that must come
// first. If it has no Reply result, it writes the response itself, unless Reply is protocol.None.
type Handler[Body, Reply any] interface {
	func(Request, Body) (Reply, error) | func(Request) (Reply, error) | func(Request, Body) error | func(Request) error
}

// Handle registers the handler of an endpoint. For each request it sets the deadlines, checks the caller, decodes the
// body, calls the handler and encodes the reply or the error, in this order.
func Handle[Body, Reply any, H Handler[Body, Reply]](rt *Router, e protocol.Endpoint[Body, Reply], handler H, route Route) {
	route.Body = jsonType[Body]()
	route.Reply = jsonType[Reply]()
	rt.handle(protocol.Template(e), route, func(r Request) (reply any, err error) {
		var body Body
		switch handle := any(handler).(type) {
		case func(Request) error:
			err = handle(r)
		case func(Request) (Reply, error):
			reply, err = handle(r)
		case func(Request, Body) error:
			if body, err = ReadJSON[Body](r); err != nil {
				return nil, err
			}
			err = handle(r, body)
		case func(Request, Body) (Reply, error):
			if body, err = ReadJSON[Body](r); err != nil {
				return nil, err
			}
			reply, err = handle(r, body)
		}

		return reply, err
	})
}

func jsonType[T any]() reflect.Type {
	switch any((*T)(nil)).(type) {
	case *protocol.None, *protocol.File:
		return nil
	}
	return reflect.TypeFor[T]()
}

func (rt *Router) handle(template protocol.Template, route Route, handle func(Request) (reply any, err error)) {
	status := route.SuccessStatus()
	rt.HandleHTTP(template, func(w http.ResponseWriter, r *http.Request) {
		if r.ContentLength == 0 {
			SetDeadlines(w, BodyReadTimeout+ResponseTimeout, 0)
		} else {
			SetDeadlines(w, BodyReadTimeout, ResponseTimeout)
		}

		request := Request{Request: r, Writer: w, responder: rt.Responder}
		if err := rt.authorize(&request, route); err != nil {
			rt.WriteError(w, r, err)
			return
		}

		reply, err := handle(request)
		switch {
		case err != nil:
			rt.WriteError(w, r, err)
		case status == http.StatusNoContent:
			w.WriteHeader(status)
		case reply != nil:
			request.WriteJSON(status, reply)
		}
	}, route)
}

// authorize sets the caller of r, and checks that they may use the route.
func (rt *Router) authorize(r *Request, route Route) (err error) {
	switch {
	case route.Scope != "":
		r.Key, err = rt.AuthenticateKey(*r, route.Scope)
		return err
	case route.Public || route.OwnAuth:
		return nil
	}

	if r.Caller, err = rt.Auth.Authenticate(r.Request); err != nil && (!route.WhileLocked || !errors.Is(err, ErrSessionLocked)) {
		return err
	}
	if r.Caller.Person.IsOutsider() && !isOpenToOutsiders(r.Pattern) {
		return ErrNotAllowed
	}
	if route.Role != "" && !r.Caller.Person.Has(route.Role) {
		return ErrNotAllowed
	}
	if route.Allow != nil && !route.Allow(r.Caller) {
		return ErrNotAllowed
	}

	return nil
}

// HandleHTTP registers a plain handler, such as an HTML page. The route only describes it: the handler sets the
// deadlines and checks the caller itself.
func (rt *Router) HandleHTTP(template protocol.Template, handler http.HandlerFunc, route Route) {
	route.Template = template
	rt.routes = append(rt.routes, route)
	rt.Mux.Handle(template.Pattern(), handler)
}

// Routes returns the registered routes, in the order of registration.
func (rt *Router) Routes() []Route { return rt.routes }

// IsRoutine reports whether the route with an http.ServeMux pattern is routine; see Route.Routine.
func (rt *Router) IsRoutine(pattern string) bool {
	for _, route := range rt.routes {
		if route.Routine && route.Template.Pattern() == pattern {
			return true
		}
	}
	return strings.Contains(pattern, " /v1/meetings/")
}

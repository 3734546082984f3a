package protocol

import (
	"net/url"
	"slices"
	"strconv"
	"strings"
)

// Endpoint declares one HTTP operation. The server's router, the OpenAPI document, the clients and the role tests all
// use the same constant.
//
// Its value is a method, a space and a URI template (RFC 6570) such as "GET /v1/meetings/{meeting}/search{?q,from}".
// Body and Reply are the types of the JSON bodies, None for no body, or File for one that is not JSON.
type Endpoint[Body, Reply any] string

// None is the Body or Reply of an Endpoint that has none.
type None struct{}

// File is a Body or Reply that is sent as it is, not as JSON.
type File struct {
	Name string // of a reply, as the server suggests it; without a directory
	Data []byte
}

// Problem is the body of every HTTP error.
type Problem struct {
	Code string `json:"code"`
	// Message explains the error and what to do, in the request's Accept-Language (vi or en).
	Message string `json:"message"`
	What    string `json:"what,omitempty"`
	// RetryAfter is in seconds. It is set on too_many_attempts and busy responses.
	RetryAfter int `json:"retry_after,omitempty"`
	// Wipe tells the device which local data it must delete: WipeModeKeepUnsentCommands or
	// WipeModeAll. It is set only in an error with the code "sign_in_required".
	Wipe string `json:"wipe,omitempty"`
}

// With returns a request with a body. args fill the variables of the path, in order. It panics if their number is wrong.
func (e Endpoint[Body, Reply]) With(body Body, args ...string) Request[Reply] {
	return Request[Reply]{Template(e).call(body, args)}
}

// At is like With, for a request without a body.
func (e Endpoint[Body, Reply]) At(args ...string) Request[Reply] {
	return Request[Reply]{Template(e).call(nil, args)}
}

// Pattern returns Template.Pattern.
func (e Endpoint[Body, Reply]) Pattern() string { return Template(e).Pattern() }

// Request is a Call whose response has the type Reply.
type Request[Reply any] struct{ Call }

// Query returns the request with a query parameter, or unchanged if value is empty. It panics if the endpoint does not
// declare the name.
func (r Request[Reply]) Query(name, value string) Request[Reply] {
	return Request[Reply]{r.WithQuery(name, value)}
}

// Flag returns the request with a query parameter of "1" if isSet, and unchanged otherwise.
func (r Request[Reply]) Flag(name string, isSet bool) Request[Reply] {
	if isSet {
		return r.Query(name, "1")
	}
	return r.Query(name, "")
}

// Number returns the request with a decimal query parameter, or unchanged if value is 0.
func (r Request[Reply]) Number(name string, value int64) Request[Reply] {
	if value == 0 {
		return r.Query(name, "")
	}
	return r.Query(name, strconv.FormatInt(value, 10))
}

// AsCSV returns the request for the same list as a CSV file. The endpoint must have the parameter "format".
func (r Request[Reply]) AsCSV() Request[File] { return Request[File]{r.WithQuery("format", "csv")} }

// Call is a request that is ready to be sent. It is not generic, so that the code that sends it is compiled only once
// into the browser client.
type Call struct {
	Template Template
	Path     string // escaped, with the query
	Body     any    // nil for no body
	// IsInvalid is true if a path argument is empty, "." or "..". Such a call must not be sent: servers and browsers
	// remove these segments, even if they are escaped, so it could reach another route.
	IsInvalid bool
}

// WithQuery is Request.Query for a Call.
func (c Call) WithQuery(name, value string) Call {
	if !slices.Contains(c.Template.QueryNames(), name) {
		panic("protocol: " + string(c.Template) + " has no query parameter " + name)
	}
	if value == "" {
		return c
	}

	separator := "?"
	if strings.Contains(c.Path, "?") {
		separator = "&"
	}

	c.Path += separator + name + "=" + url.QueryEscape(value)
	return c
}

// Template is the value of an Endpoint without its types.
type Template string

// Method returns the HTTP method.
func (t Template) Method() string {
	method, _, _ := strings.Cut(string(t), " ")
	return method
}

// Pattern returns the method and the path without the query, as a pattern for http.ServeMux.
func (t Template) Pattern() string {
	pattern, _, _ := strings.Cut(string(t), "{?")
	return pattern
}

// QueryNames returns the names of the query parameters.
func (t Template) QueryNames() []string {
	_, names, ok := strings.Cut(strings.TrimSuffix(string(t), "}"), "{?")
	if !ok {
		return nil
	}
	return strings.Split(names, ",")
}

func (t Template) call(body any, args []string) Call {
	_, path, _ := strings.Cut(t.Pattern(), " ")
	if strings.Count(path, "{") != len(args) {
		panic("protocol: wrong number of arguments for " + string(t))
	}

	isInvalid := slices.ContainsFunc(args, func(arg string) bool { return arg == "" || arg == "." || arg == ".." })
	segments := strings.Split(path, "/")
	for i, segment := range segments {
		if strings.HasPrefix(segment, "{") {
			segments[i] = url.PathEscape(args[0])
			args = args[1:]
		}
	}

	return Call{Template: t, Path: strings.Join(segments, "/"), Body: body, IsInvalid: isInvalid}
}

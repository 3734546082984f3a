package uitest

import (
	"fmt"
	"net/url"
	"reflect"
	"regexp"
	"strings"
	"time"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// Request is what a fake pane.Sender has received.
type Request struct {
	protocol.Call
	Reply any
	Done  func(error)
}

// Respond answers the request. value is of the endpoint's reply type, or nil for its zero value.
func (r Request) Respond(value any, err error) {
	if r.Reply != nil && value != nil && err == nil {
		reflect.ValueOf(r.Reply).Elem().Set(reflect.ValueOf(value))
	}
	r.Done(err)
}

// Is reports whether the request is for an endpoint.
func (r Request) Is(endpoint interface{ Pattern() string }) bool {
	return r.Template.Pattern() == endpoint.Pattern()
}

// Query returns the value of a query parameter.
func (r Request) Query(name string) string {
	_, query, _ := strings.Cut(r.Path, "?")
	values, _ := url.ParseQuery(query) // package protocol has escaped it
	return values.Get(name)
}

// LastSegment returns the end of the request's path.
func (r Request) LastSegment() string {
	path, _, _ := strings.Cut(r.Path, "?")
	return path[strings.LastIndexByte(path, '/')+1:]
}

var uuidPattern = regexp.MustCompile(`[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}`)

// String returns the method, the path and the fields of the body that are set, with "ID" for each random ID. For a
// command, the body is the command.
func (r Request) String() string {
	out := r.Template.Method() + " " + r.Path
	if sent, ok := r.Body.(protocol.CommandRequest); ok {
		command, _ := meeting.DecodeCommand(sent.Body) // nil does not match what a test expects
		out += " " + reflect.TypeOf(command).Name() + describeValue(reflect.ValueOf(command))
	} else if r.Body != nil {
		out += " " + describeValue(reflect.ValueOf(r.Body))
	}
	return uuidPattern.ReplaceAllString(out, "ID")
}

// describeValue formats a value like %+v, without the fields that are zero.
func describeValue(v reflect.Value) string {
	if t, ok := v.Interface().(time.Time); ok {
		return t.Format("2006-01-02T15:04")
	}

	var parts []string
	switch v.Kind() {
	case reflect.Struct:
		for field, value := range v.Fields() {
			if field.IsExported() && !value.IsZero() {
				parts = append(parts, field.Name+":"+describeValue(value))
			}
		}
		return "{" + strings.Join(parts, " ") + "}"
	case reflect.Slice:
		for i := range v.Len() {
			parts = append(parts, describeValue(v.Index(i)))
		}
		return "[" + strings.Join(parts, ", ") + "]"
	}

	return fmt.Sprint(v.Interface())
}

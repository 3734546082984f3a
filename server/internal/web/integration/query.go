package integration

import (
	"cmp"
	"encoding/base64"
	"net/url"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"time"
)

const (
	defaultPageSize = 50
	maxPageSize     = 200
)

// PageQuery selects a page of a list. A cursor is the position after an entry, so entries that are added or removed
// between two requests do not shift the others.
type PageQuery struct {
	Limit  int    `query:"limit" minimum:"1" maximum:"200" doc:"Entries per page. The default is 50."`
	Cursor string `query:"cursor" doc:"The next_cursor of the previous page. Keep the other parameters unchanged."`
}

// MeetingQuery holds the parameters of the meeting list.
type MeetingQuery struct {
	When         string    `query:"when" enum:"upcoming,past" doc:"Upcoming meetings are in session, or are not closed and their planned time has not passed. They are listed earliest first. All other lists start with the latest."`
	Person       string    `query:"person" doc:"The ID of a participant."`
	Unit         string    `query:"unit" doc:"The ID of a unit that hosts, attends or prepares the meeting. It includes the units below it."`
	UnitRole     string    `query:"unit_role" enum:"hosts,attends,prepares" doc:"Limits unit to one of these parts."`
	Body         string    `query:"body" doc:"The ID of a standing body."`
	Status       string    `query:"status" enum:"draft,published,in_session,adjourned,closed,cancelled"`
	From         time.Time `query:"from" doc:"The planned start is at or after this time."`
	Until        time.Time `query:"until" doc:"The planned start is before this time."`
	UpdatedSince time.Time `query:"updated_since" doc:"The meeting's updated_at is at or after this time. Also read the whole list daily, because the room's clock can be wrong."`
	PageQuery
}

// TaskQuery holds the parameters of the task list.
type TaskQuery struct {
	Meeting      string    `query:"meeting" doc:"The ID of the meeting that assigned the task."`
	Assignee     string    `query:"assignee" doc:"The ID of the person in charge."`
	Status       string    `query:"status" enum:"assigned,accepted,submitted,confirmed,withdrawn"`
	UpdatedSince time.Time `query:"updated_since" doc:"The task changed at or after this time."`
	PageQuery
}

// UploadQuery holds the parameters of an upload.
type UploadQuery struct {
	Name  string `query:"name" required:"true" maxLength:"200" doc:"The file's name, with its extension."`
	Title string `query:"title" maxLength:"500" doc:"The title of a new document. The default is the file's name."`
	Kind  string `query:"kind" maxLength:"100" doc:"The kind of a new document, such as \"Tờ trình\"."`
}

// ParseQuery fills the struct T from URL parameters, by its "query", "enum" and "required" tags. It refuses unknown
// parameters, because a misspelt filter would otherwise select everything. An empty parameter counts as absent.
func ParseQuery[T any](rawQuery string) (out T, err error) {
	params, err := url.ParseQuery(rawQuery)
	if err != nil {
		return out, invalid("query")
	}

	for _, field := range reflect.VisibleFields(reflect.TypeFor[T]()) {
		name := field.Tag.Get("query")
		if name == "" {
			continue
		}

		value := params.Get(name)
		enum := field.Tag.Get("enum")
		switch {
		case len(params[name]) > 1, value == "" && field.Tag.Get("required") != "":
			return out, invalid(name)
		case value == "": // an optional parameter keeps its zero value
		case enum != "" && !slices.Contains(strings.Split(enum, ","), value),
			!parseValue(value, reflect.ValueOf(&out).Elem().FieldByIndex(field.Index).Addr().Interface()):
			return out, invalid(name)
		}

		delete(params, name)
	}

	for name := range params {
		return out, invalid(name)
	}

	return out, nil
}

// parseValue parses a string, a positive integer or an RFC 3339 time.
func parseValue(text string, target any) (ok bool) {
	var err error
	switch target := target.(type) {
	case *string:
		*target = text
	case *int:
		*target, err = strconv.Atoi(text)
		return err == nil && *target > 0
	case *time.Time:
		// A "+" that was not escaped arrives as a space.
		*target, err = time.Parse(time.RFC3339, strings.ReplaceAll(text, " ", "+"))
	}

	return err == nil
}

// pagination describes how a list of entries of type E becomes a list of resources of type R.
type pagination[E, R any] struct {
	sortKey    func(E) string // unique
	descending bool
	// convert returns the resource, and whether it belongs in the list. It is called only until the page is full.
	convert func(E) (R, bool, error)
}

// cursorPrefix lets a damaged cursor be told from a valid one.
const cursorPrefix = "after:"

// page sorts entries and returns the requested page.
func (p pagination[E, R]) page(entries []E, q PageQuery) (out []R, next NextPage, err error) {
	decoded, err := base64.RawURLEncoding.DecodeString(q.Cursor)
	after, hasCursor := strings.CutPrefix(string(decoded), cursorPrefix)
	if err != nil || (q.Cursor != "" && !hasCursor) {
		return nil, next, invalid("cursor")
	}
	if q.Limit > maxPageSize {
		return nil, next, invalid("limit")
	}

	entryByKey := map[string]E{}
	keys := []string{}
	for _, e := range entries {
		if key := p.sortKey(e); !hasCursor || (key != after && key < after == p.descending) {
			entryByKey[key] = e
			keys = append(keys, key)
		}
	}

	slices.Sort(keys)
	if p.descending {
		slices.Reverse(keys)
	}

	out = []R{}
	for _, key := range keys {
		resource, ok, err := p.convert(entryByKey[key])
		switch {
		case err != nil:
			return nil, next, err
		case ok && len(out) == cmp.Or(q.Limit, defaultPageSize):
			// The cursor names the last listed entry, because the key of a hidden entry must not be revealed.
			return out, NextPage{base64.RawURLEncoding.EncodeToString([]byte(cursorPrefix + after))}, nil
		case ok:
			out = append(out, resource)
			after = key
		}
	}

	return out, next, nil
}

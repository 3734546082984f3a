package pane

import (
	"errors"
	"testing"

	"phonghop/client/internal/ui/kit/mainthread"
	"phonghop/shared/protocol"
)

const (
	readName  protocol.Endpoint[protocol.None, string] = "GET /name"
	writeName protocol.Endpoint[string, string]        = "PUT /name"
)

// heldRequests is a Sender that keeps one function per request, with which the test answers it.
type heldRequests []func(value string, err error)

func (h *heldRequests) Send(_ protocol.Call, reply any, done func(error)) {
	*h = append(*h, func(value string, err error) {
		*reply.(*string) = value
		done(err)
	})
}

func newRemote(t *testing.T) (*Remote[string], *Host, *heldRequests) {
	t.Cleanup(mainthread.ReplaceRunner(func(f func()) { f() }))
	server := &heldRequests{}
	host := NewHost(NewStack(), func() {})
	host.Server = server
	return &Remote[string]{}, host, server
}

func TestNewestReadWins(t *testing.T) {
	r, h, server := newRemote(t)
	r.Load(h, readName.At(), func(string, error) { t.Error("the callback of an older read was called") })
	r.Load(h, readName.At(), nil)
	r.Load(h, readName.At(), nil)
	(*server)[2]("new", nil)
	if r.IsPending() {
		t.Error("an older read counts as pending")
	}

	(*server)[0]("old", nil)
	(*server)[1]("", errors.New("old failure"))
	if r.Value != "new" || r.Err != nil || !r.IsLoaded {
		t.Errorf("got %+v", r)
	}
}

func TestFailureKeepsTheValueAndReloadNeverRepeatsAChange(t *testing.T) {
	r, h, server := newRemote(t)
	changes := 0
	r.Load(h, readName.At(), nil)
	(*server)[0]("a", nil)

	for range 2 { // a double tap
		r.Load(h, writeName.With("b"), func(string, error) { changes++ })
	}

	(*server)[1]("", errors.New("refused"))
	if r.Value != "a" || r.Err == nil || len(*server) != 2 {
		t.Fatalf("got %+v after %d requests", r, len(*server))
	}

	r.Reload()
	(*server)[2]("c", nil)
	if r.Value != "c" || r.Err != nil || changes != 1 {
		t.Errorf("got %+v after %d changes", r, changes)
	}
}

func TestOverlappedChangeIsNotLost(t *testing.T) {
	for _, failure := range []error{nil, errors.New("refused")} {
		r, h, server := newRemote(t)
		var reply string
		r.Load(h, writeName.With("b"), func(value string, _ error) { reply = value })
		r.Load(h, readName.At(), nil)
		(*server)[1]("before the change", nil)
		(*server)[0]("secret", failure)
		if reloads := len(*server) == 3; reply != "secret" || !errors.Is(r.Err, failure) || reloads != (failure == nil) {
			t.Errorf("with %v: got %+v and %q after %d requests", failure, r, reply, len(*server))
		}
	}
}

func TestClosedScreenIgnoresResponses(t *testing.T) {
	r, h, server := newRemote(t)
	r.Load(h, readName.At(), nil)
	h.Close()
	(*server)[0]("late", nil)
	if r.IsLoaded {
		t.Error("the response was stored")
	}
}

package web_test

import (
	"bytes"
	"context"
	"encoding/json"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"phonghop/server/internal/engine"
	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

func TestPublicRoutes(t *testing.T) {
	r := servertest.New(t)
	d := newSignedInDevice(t, r, "")

	var h protocol.Health
	if d.callJSON("GET", "/healthz", nil, &h) != 200 || h.Status != "ok" || h.Room != r.ID || h.Protocol != protocol.Version {
		t.Errorf("health: %+v", h)
	}

	var info protocol.RoomInfo
	if d.callJSON("GET", "/v1/room", nil, &info) != 200 || info.Fingerprint != r.Fingerprint.String() || len(info.People) != 5 {
		t.Errorf("room: %+v", info)
	}

	for i, p := range servertest.People() {
		if info.People[i] != p.WithRoles() { // roles are not public
			t.Errorf("person %d: %+v", i, info.People[i])
		}
	}

	resp := d.do("GET", "/", nil, map[string]string{"Accept-Language": "en"})
	defer func() { _ = resp.Body.Close() }()

	page, _ := io.ReadAll(resp.Body)
	if resp.StatusCode != 200 ||
		!strings.Contains(string(page), r.Fingerprint.ShortCode()) ||
		!strings.Contains(string(page), `lang="en"`) {
		t.Errorf("join page: %d %s", resp.StatusCode, page)
	}
}

func TestRoutesRequireSession(t *testing.T) {
	r := servertest.New(t)
	d := newSignedInDevice(t, r, "")
	for _, token := range []string{"", "x", strings.Repeat("A", 43), strings.Repeat("é", 500)} {
		d.token = token
		for _, path := range []string{
			"GET /v1/me", "GET /v1/meetings", "GET /v1/meetings/m1", "POST /v1/meetings/m1/commands",
			"POST /v1/documents",
			"POST /v1/socket-ticket", "DELETE /v1/sessions/current", "PUT /v1/room", "POST /v1/people",
			"PUT /v1/people/chair/pin",
			"GET /v1/meetings/m1/items/open/documents/aa", "GET /v1/meetings/m1/items/open/documents/aa/pages/1",
		} {
			method, path, _ := strings.Cut(path, " ")
			d.expectError(method, path, struct{}{}, http.StatusUnauthorized, protocol.CodeSignInRequired)
		}
	}
}

func TestSignInAndOut(t *testing.T) {
	r := servertest.New(t)
	d := newSignedInDevice(t, r, "")
	in := protocol.SignInRequest{Person: servertest.Chair, PIN: "000000", Device: protocol.Device{ID: "d"}}
	d.expectError("POST", "/v1/sessions", in, http.StatusUnauthorized, protocol.CodeWrongPIN)
	in.Person = "nobody"
	d.expectError("POST", "/v1/sessions", in, http.StatusUnauthorized, protocol.CodeWrongPIN)
	in.Device.ID = "not an id"
	d.expectError("POST", "/v1/sessions", in, http.StatusBadRequest, protocol.CodeInvalid)

	d = newSignedInDevice(t, r, servertest.Chair)
	s := d.connect()
	old := d.token
	if got := d.callJSON("DELETE", "/v1/sessions/current", nil, nil); got != http.StatusNoContent {
		t.Fatalf("sign out: %d", got)
	}
	if code := s.waitForClose(); code != protocol.CloseSignInRequired {
		t.Errorf("socket of an ended session: %d", code)
	}

	d.token = old // a token that is replayed
	d.expectError("GET", "/v1/me", nil, http.StatusUnauthorized, protocol.CodeSignInRequired)
	if code := d.dial().waitForClose(); code != protocol.CloseSignInRequired {
		t.Errorf("new socket of an ended session: %d", code)
	}
}

func TestWrongPINsAreSlowedDown(t *testing.T) {
	r := servertest.New(t)
	d := newSignedInDevice(t, r, "")
	in := protocol.SignInRequest{Person: servertest.Chair, PIN: "736150", Device: protocol.Device{ID: "d"}}
	for range 10 {
		var p protocol.Problem
		if d.callJSON("POST", "/v1/sessions", in, &p) == http.StatusTooManyRequests {
			if p.Code != protocol.CodeTooManyAttempts || p.RetryAfter < 1 {
				t.Errorf("%+v", p)
			}
			return
		}
	}

	t.Error("ten wrong PINs in a row were not rate limited")
}

func TestCookie(t *testing.T) {
	r := servertest.New(t)
	d := newSignedInDevice(t, r, "")
	body, _ := json.Marshal(protocol.SignInRequest{Person: servertest.Chair, PIN: servertest.PIN, Device: protocol.Device{ID: "d"}})
	resp := d.do("POST", "/v1/sessions", bytes.NewReader(body), map[string]string{"X-Phonghop-Cookie": "1"})
	defer func() { _ = resp.Body.Close() }()

	var s protocol.Session
	if err := json.NewDecoder(resp.Body).Decode(&s); err != nil || s.Token != "" || len(resp.Cookies()) != 1 {
		t.Fatalf("%v %+v %v", err, s, resp.Cookies())
	}

	c := resp.Cookies()[0]
	if !c.HttpOnly || !c.Secure || c.SameSite != http.SameSiteStrictMode {
		t.Errorf("cookie: %+v", c)
	}

	for origin, want := range map[string]int{"": 200, r.URL: 200, "https://evil.example": 200} {
		resp := d.do("GET", "/v1/me", nil, map[string]string{"Cookie": c.String(), "Origin": origin})
		_ = resp.Body.Close()
		if resp.StatusCode != want { // a cross-site page may send a GET but cannot read the response
			t.Errorf("GET from %q: %d", origin, resp.StatusCode)
		}
	}

	resp = d.do("POST", "/v1/socket-ticket", nil, map[string]string{"Cookie": c.String(), "Origin": "https://evil.example"})
	_ = resp.Body.Close()
	if resp.StatusCode != http.StatusForbidden {
		t.Errorf("POST from a foreign page: %d", resp.StatusCode)
	}
}

func TestManagePeople(t *testing.T) {
	r := servertest.New(t)
	admin := newSignedInDevice(t, r, servertest.Secretary)
	chair := newSignedInDevice(t, r, servertest.Chair)
	p := protocol.CreatePersonRequest{
		Person: roster.Person{ID: "binh", Kind: roster.KindPerson, Name: "Lê  Thanh Bình\u202e"},
		PIN:    "618203",
	}
	chair.expectError("POST", "/v1/people", p, http.StatusForbidden, protocol.CodeNotAllowed)

	var got roster.Person
	for range 2 { // the request is idempotent
		if status := admin.callJSON("POST", "/v1/people", p, &got); status != http.StatusCreated || got.Name != "Lê Thanh Bình" {
			t.Fatalf("add: %d %+v", status, got)
		}
	}

	p.Person.Name = "Another"
	admin.expectError("POST", "/v1/people", p, http.StatusConflict, "id_already_used")
	p.Person.ID = "cuong"
	p.PIN = "123456"
	admin.expectError("POST", "/v1/people", p, http.StatusUnprocessableEntity, protocol.CodeWeakPIN)
	p.Person.ID = "a/b"
	admin.expectError("POST", "/v1/people", p, http.StatusBadRequest, protocol.CodeInvalid)

	d := newSignedInDevice(t, r, "")
	d.callJSON("POST", "/v1/sessions", protocol.SignInRequest{Person: "binh", PIN: "618203", Device: protocol.Device{ID: "d"}}, nil)
	s := chair.connect(protocol.Position{Stream: protocol.RoomStream})
	s.readUntil(protocol.TypeStream)
	got.Position = "Chuyên viên"
	if admin.callJSON("PUT", "/v1/people/binh", got, nil) != 200 {
		t.Error("change")
	}
	if m := s.readUntil(protocol.TypeEvent); m.By != servertest.Secretary || !strings.Contains(string(m.Body), "Chuyên viên") {
		t.Errorf("event: %+v", m)
	}
	if admin.callJSON("DELETE", "/v1/people/binh", nil, nil) != http.StatusNoContent {
		t.Error("remove")
	}

	d.expectError(
		"POST",
		"/v1/sessions",
		protocol.SignInRequest{Person: "binh", PIN: "618203", Device: protocol.Device{ID: "d"}},
		401,
		protocol.CodeWrongPIN,
	)

	admin.expectError("DELETE", "/v1/people/"+servertest.Secretary, nil, http.StatusUnprocessableEntity, "last_secretary")
	chair.expectError(
		"PUT",
		"/v1/people/delegate/pin",
		protocol.ChangePINRequest{New: "904417"},
		http.StatusForbidden,
		protocol.CodeNotAllowed,
	)

	chair.expectError(
		"PUT",
		"/v1/people/chair/pin",
		protocol.ChangePINRequest{Old: "904418", New: "904417"},
		http.StatusUnauthorized,
		protocol.CodeWrongPIN,
	)

	if chair.callJSON(
		"PUT",
		"/v1/people/chair/pin",
		protocol.ChangePINRequest{Old: servertest.PIN, New: "904417"},
		nil,
	) != http.StatusNoContent {
		t.Error("own PIN")
	}

	if chair.callJSON("GET", "/v1/me", nil, nil) != 200 {
		t.Error("the session in which the PIN was changed has ended")
	}
	if admin.callJSON("PUT", "/v1/people/chair/pin", protocol.ChangePINRequest{New: "904419"}, nil) != http.StatusNoContent {
		t.Error("administrator cannot set the PIN")
	}
	if code := s.waitForClose(); code != protocol.CloseSignInRequired {
		t.Errorf("close code after a PIN reset = %d, want CloseSignInRequired", code)
	}
}

// A removed person loses access at once, even if ending their sessions could not be saved.
func TestRemovedPersonLosesAccessImmediately(t *testing.T) { // [G5]
	r := servertest.New(t)
	prepareMeeting(t, r)
	admin := newSignedInDevice(t, r, servertest.Secretary)
	delegate := newSignedInDevice(t, r, servertest.Delegate)
	s := delegate.connect(protocol.Position{Stream: protocol.MeetingStream("m1")})
	s.readUntil(protocol.TypeStream)
	r.AccountStore().FailNext(engine.ErrStorageFull)
	admin.expectError("DELETE", "/v1/people/"+servertest.Delegate, nil, http.StatusInsufficientStorage, protocol.CodeStorageFull)
	if code := s.waitForClose(); code != protocol.CloseSignInRequired {
		t.Errorf("the socket was closed with %d", code)
	}

	delegate.expectError("GET", "/v1/me", nil, http.StatusUnauthorized, protocol.CodeSignInRequired)
	if admin.callJSON("DELETE", "/v1/people/"+servertest.Delegate, nil, nil) != http.StatusNoContent {
		t.Error("repeated removal failed")
	}

	delegate.expectError(
		"POST",
		"/v1/sessions",
		protocol.SignInRequest{Person: servertest.Delegate, PIN: servertest.PIN, Device: protocol.Device{ID: "d"}},
		401,
		protocol.CodeWrongPIN,
	)
}

// deadlineRecorder is a writer that remembers the deadlines it was given.
type deadlineRecorder struct {
	*httptest.ResponseRecorder
	readDeadline, writeDeadline time.Time
	isReadDeadlineRemoved       bool // readDeadline is then the one before
}

func (w *deadlineRecorder) SetReadDeadline(at time.Time) error {
	w.isReadDeadlineRemoved = at.IsZero()
	if !at.IsZero() {
		w.readDeadline = at
	}
	return nil
}

func (w *deadlineRecorder) SetWriteDeadline(at time.Time) error {
	w.writeDeadline = at
	return nil
}

// With HTTP/1.1, the request context is cancelled when the connection's read deadline passes. Routes that take a long
// time must therefore extend the read deadline, and remove it for a download.
func TestSlowRoutesExtendDeadlines(t *testing.T) {
	r := servertest.New(t)
	_, open, _ := prepareMeeting(t, r)
	d := newSignedInDevice(t, r, servertest.Delegate)
	for path, minimum := range map[string]time.Duration{
		"/info":                    40 * time.Second,
		"/pages/1?width=800":       30 * time.Second,
		"/annotated?layer=private": 2 * time.Minute,
	} {
		w := &deadlineRecorder{ResponseRecorder: httptest.NewRecorder()}
		req := httptest.NewRequest("GET", "/v1/meetings/m1/items/open/documents/"+open+path, nil)
		req.Header.Set("Authorization", "Bearer "+d.token)
		began := time.Now()
		r.Handler().ServeHTTP(w, req)
		if w.Code != http.StatusOK || w.readDeadline.Sub(began) < minimum {
			t.Errorf("%s: %d, read within %s, written within %s", path, w.Code, w.readDeadline.Sub(began), w.writeDeadline.Sub(began))
		}
		if isDownload := path != "/info"; w.isReadDeadlineRemoved != isDownload {
			t.Errorf("%s: read deadline removed = %t", path, w.isReadDeadlineRemoved)
		}
	}
}

func TestInvalidRequestBodiesAreRejected(t *testing.T) {
	r := servertest.New(t)
	d := newSignedInDevice(t, r, servertest.Secretary)
	for name, c := range map[string]struct {
		path, body, kind string
		status           int
		code             string
	}{
		"no JSON":    {"/v1/people", "{", "application/json", 400, protocol.CodeInvalid},
		"other JSON": {"/v1/people", "[1]", "application/json", 400, protocol.CodeInvalid},
		"no type":    {"/v1/people", "{}", "text/plain", 415, protocol.CodeInvalid},
		"too large":  {"/v1/people", `{"pin":"` + strings.Repeat("1", 10<<20) + `"}`, "application/json", 413, protocol.CodeTooLarge},
		"no ids":     {"/v1/meetings/m9/commands", `{"body":{"kind":"meeting.create"}}`, "application/json", 400, protocol.CodeInvalid},
		"unknown kind": {
			"/v1/meetings/m9/commands",
			`{"client":"a","command":"b","body":{"kind":"x"}}`,
			"application/json",
			400,
			"unknown_kind",
		},
		"no meeting": {
			"/v1/meetings/m9/commands",
			`{"client":"a","command":"b","body":{"kind":"sitting.open"}}`,
			"application/json",
			404,
			protocol.CodeNotFound,
		},
	} {
		resp := d.do("POST", c.path, strings.NewReader(c.body), map[string]string{"Content-Type": c.kind})
		var p protocol.Problem
		_ = json.NewDecoder(resp.Body).Decode(&p)
		_ = resp.Body.Close()
		if resp.StatusCode != c.status || p.Code != c.code || p.Message == "" {
			t.Errorf("%s: %d %+v, want %d %s", name, resp.StatusCode, p, c.status, c.code)
		}
	}

	d.expectError("GET", "/v1/nowhere", nil, 404, protocol.CodeNotFound)
}

func TestDocuments(t *testing.T) {
	r := servertest.New(t)
	secretary, open, closed := prepareMeeting(t, r)
	delegate := newSignedInDevice(t, r, servertest.Delegate)
	base := "/v1/meetings/" + testMeetingID + "/items/open/documents/" + open

	resp := delegate.do("GET", base, nil, map[string]string{"Range": "bytes=5-8"})
	part, _ := io.ReadAll(resp.Body)
	_ = resp.Body.Close()

	if resp.StatusCode != http.StatusPartialContent ||
		string(part) != "test" ||
		!strings.Contains(resp.Header.Get("Cache-Control"), "immutable") {
		t.Errorf("range: %d %q %v", resp.StatusCode, part, resp.Header)
	}

	resp = delegate.do("GET", base, nil, map[string]string{"If-None-Match": resp.Header.Get("ETag")})
	_ = resp.Body.Close()
	if resp.StatusCode != http.StatusNotModified {
		t.Errorf("conditional: %d", resp.StatusCode)
	}

	var info protocol.DocumentInfo
	if delegate.callJSON("GET", base+"/info", nil, &info) != 200 ||
		info.Pages != 20 ||
		len(info.Sizes) != 20 ||
		info.Sizes[0] != [2]float64{595, 842} ||
		len(info.Outline) != 1 {
		t.Errorf("info: %+v", info)
	}

	var text protocol.PageText
	if delegate.callJSON("GET", base+"/pages/3/text", nil, &text) != 200 ||
		text.Lines[0].Words[1].Text != "3" ||
		text.Lines[0].Words[0].Box != [4]float64{72, 72, 172, 84} {
		t.Errorf("text: %+v", text)
	}

	for accept, want := range map[string]string{"gzip": "gzip", "identity": ""} {
		resp := delegate.do("GET", base+"/pages/3/text", nil, map[string]string{"Accept-Encoding": accept})
		_ = resp.Body.Close()
		if got := resp.Header.Get("Content-Encoding"); got != want {
			t.Errorf("text for Accept-Encoding %s has the encoding %q", accept, got)
		}
	}

	for path, want := range map[string]int{
		"/pages/0/texts":                        404,
		"/pages/21/texts":                       404,
		"/pages/9223372036854775807/texts":      404,
		"/pages/3?width=800":                    200,
		"/pages/3?width=2400":                   200,
		"/pages/20?width=200":                   200,
		"/pages/3/tile?width=3200&x=1&y=2":      200,
		"/pages/3/tile?width=12800&x=24&y=35":   200,
		"/pages/3/tile?width=12800&x=25&y=0":    400,
		"/pages/3/tile?width=51200&x=0&y=0":     400,
		"/pages/0?width=800":                    404,
		"/pages/21?width=800":                   404,
		"/pages/x?width=800":                    400,
		"/pages/3?width=801":                    400,
		"/pages/3":                              400,
		"/pages/3/tile?width=3200&x=-1&y=0":     400,
		"/pages/3/tile?width=3200&x=99&y=0":     400,
		"/pages/99999999999999999999?width=800": 400,
	} {
		resp := delegate.do("GET", base+path, nil, nil)
		_ = resp.Body.Close()
		if resp.StatusCode != want {
			t.Errorf("%s: %d, want %d", path, resp.StatusCode, want)
		}
	}

	// The server refuses a document of a restricted agenda item to people who may not see that item. It also refuses a
	// document if the agenda item in the URL does not contain that document.
	delegate.expectError("GET", "/v1/meetings/m1/items/closed/documents/"+closed, nil, 404, protocol.CodeNotFound)
	delegate.expectError("GET", "/v1/meetings/m1/items/open/documents/"+closed+"/pages/1?width=800", nil, 404, protocol.CodeNotFound)
	delegate.expectError("GET", "/v1/meetings/m1/items/open/documents/..%2f..%2fphonghop.db", nil, 404, protocol.CodeNotFound)
	if secretary.callJSON("GET", "/v1/meetings/m1/items/closed/documents/"+closed+"/info", nil, nil) != 200 {
		t.Error("the secretary cannot read the restricted document")
	}

	delegate.expectError("POST", "/v1/documents?name=a.pdf", struct{}{}, http.StatusForbidden, protocol.CodeNotAllowed)
	screen := newSignedInDevice(t, r, servertest.Screen)
	screen.expectError("GET", "/v1/meetings/m1/items/closed/documents/"+closed, nil, 404, protocol.CodeNotFound)
}

func TestUpload(t *testing.T) {
	r := servertest.New(t)
	d := newSignedInDevice(t, r, servertest.Secretary)
	for name, c := range map[string]struct {
		body   string
		status int
		code   string
	}{
		"empty":          {"", 422, "pdf_empty"},
		"picture":        {"\x89PNG\r\n\x1a\n", 422, "pdf_not_pdf"},
		"broken":         {"%PDF-test 0 x", 422, "pdf_broken"},
		"too many pages": {"%PDF-test 1000000 x", 422, "pdf_too_many_pages"},
	} {
		resp := d.do("POST", "/v1/documents?name=x.pdf", strings.NewReader(c.body), nil)
		var p protocol.Problem
		_ = json.NewDecoder(resp.Body).Decode(&p)
		_ = resp.Body.Close()
		if resp.StatusCode != c.status || p.Code != c.code || strings.Contains(p.Message, "Chưa thực hiện được") {
			t.Errorf("%s: %d %+v", name, resp.StatusCode, p)
		}
	}

	up := d.upload("..%2F..%2Fetc%2Fpass%00wd%E2%80%AE.pdf", servertest.PDF("x", 2))
	if strings.ContainsAny(up.Name, "/\x00\u202e") || up.Pages != 2 {
		t.Errorf("name: %q, %d pages", up.Name, up.Pages)
	}

	// An interrupted upload leaves nothing behind.
	ctx, cancel := context.WithCancel(context.Background())
	body, feed := io.Pipe()

	req, err := http.NewRequestWithContext(ctx, "POST", r.URL+"/v1/documents?name=cut.pdf", body)
	if err != nil {
		t.Fatal(err)
	}

	req.Header.Set("Authorization", "Bearer "+d.token)
	req.ContentLength = 1 << 20
	go func() {
		_, _ = feed.Write([]byte("%PDF-test 5 cut"))
		cancel()
		_ = feed.CloseWithError(io.ErrUnexpectedEOF)
	}()

	if resp, err := d.http.Do(req); err == nil {
		_ = resp.Body.Close()
		if resp.StatusCode < http.StatusBadRequest { // the server's refusal can arrive before the client notices the cancellation
			t.Errorf("an interrupted upload was accepted: %d", resp.StatusCode)
		}
	}
}

func TestRepeatedCommandIsIdempotent(t *testing.T) {
	r := servertest.New(t)
	prepareMeeting(t, r)
	chair := newSignedInDevice(t, r, servertest.Chair)
	req := protocol.CommandRequest{Client: "c", Command: "open-1", Body: encodeCommand(t, meeting.OpenSitting{})}

	var first, second protocol.CommandResponse
	if chair.callJSON("POST", "/v1/meetings/m1/commands", req, &first) != 200 ||
		chair.callJSON("POST", "/v1/meetings/m1/commands", req, &second) != 200 {
		t.Fatal("open")
	}

	if first.Positions[0] != second.Positions[0] {
		t.Errorf("%+v and then %+v", first, second)
	}

	req.Command = "show-1"
	req.Body = encodeCommand(t, meeting.ShowPage{Item: "open", PageRef: meeting.PageRef{Document: "d1", Page: 1}})
	chair.expectError("POST", "/v1/meetings/m1/commands", req, http.StatusConflict, "bad_state")
}

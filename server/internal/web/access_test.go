package web_test

import (
	"io"
	"maps"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"

	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/task"
	"phonghop/shared/protocol"
)

// contentStatuses are the statuses that a request for a document's content gets from a delegate who may read it, a guest
// of another item, the secretary of another meeting, a former participant and an anonymous user.
type contentStatuses [5]int

var (
	forReaders       = contentStatuses{200, 404, 404, 404, 401}
	forPreparers     = contentStatuses{403, 403, 404, 403, 401}
	forAPIKeys       = contentStatuses{401, 401, 401, 401, 401}
	onPageForReaders = contentStatuses{200, 404, 404, 404, 200} // anonymous users get the sign-in page
)

// indirectContentRequests could reveal a document although their paths name none.
var indirectContentRequests = []routeCase{
	{route: protocol.SearchMeeting.Pattern(), query: "?q=trang&hash={hash}", content: forReaders},
	{route: protocol.SearchMeeting.Pattern(), query: "?q=trang", content: contentStatuses{200, 200, 404, 404, 401}}, // only visible items
	{route: "GET /read/{meeting}", content: contentStatuses{200, 200, 404, 404, 200}},
	{route: "GET /read/{meeting}/now", content: contentStatuses{200, 200, 404, 404, 200}},
	{route: protocol.GetMeeting.Pattern(), content: contentStatuses{200, 200, 404, 404, 401}},
	// This request tries to gain access to the file by attaching it, by its hash, to an agenda item that the caller may
	// edit.
	{
		route:   protocol.ExecuteCommand.Pattern(),
		content: contentStatuses{404, 404, 404, 404, 401},
		body:    `{"client":"c","command":"k-{who}","body":{"kind":"document.attach","data":{"item":"mine","document":"d-{who}","hash":"{hash}","name":"a.pdf"}}}`,
	},
}

// Only people who may see an agenda item can fetch the item's documents. Browsers must not cache these documents.
func TestDocumentAccess(t *testing.T) {
	r := servertest.New(t)
	secretary, hash, _ := prepareMeeting(t, r)
	for _, who := range []string{"foreign", "former"} {
		err := r.Services().AddPerson(
			t.Context(),
			roster.Person{ID: roster.PersonID(who), Kind: roster.KindPerson, Name: "Lê Văn Sáu"},
			servertest.PIN,
		)
		if err != nil {
			t.Fatal(err)
		}
	}

	secretary.runCommand(testMeetingID, meeting.AddItem{
		ID:       "other",
		Type:     meeting.ItemReport,
		Details:  meeting.ItemDetails{Title: "Khác"},
		Audience: []meeting.PersonID{servertest.Guest},
	})

	secretary.runCommand(testMeetingID, meeting.SetParticipant{Participant: meeting.Participant{Person: "former"}})
	secretary.runCommand(testMeetingID, meeting.RemoveParticipant{Person: "former"})
	secretary.runCommand("m2", meeting.Create{Description: meeting.Description{Title: "Phiên khác"}})
	secretary.runCommand("m2", meeting.SetParticipant{
		Participant: meeting.Participant{Person: "foreign", Roles: []meeting.Role{meeting.Secretary}},
	})
	secretary.runCommand("m2", meeting.AddItem{ID: "mine", Type: meeting.ItemReport, Details: meeting.ItemDetails{Title: "Của tôi"}})
	ref := task.Ref{Task: "t-1"}
	adminSocket := secretary.connect()
	adminSocket.taskCommand(servertest.Secretary, "k1", task.Assign{
		Ref:         ref,
		Description: "Trình phương án",
		Assignee:    task.Party{Person: servertest.Delegate},
	})

	file := task.Message{Step: "s1", Files: []task.File{{Hash: hash, Name: "bao-cao.pdf"}}}
	if m := adminSocket.taskCommand(servertest.Secretary, "k2", task.Answer{Ref: ref, Message: file}); m.Type != protocol.TypeCommandDone {
		t.Fatalf("%+v", m)
	}

	people := []string{servertest.Delegate, servertest.Guest, "foreign", "former", ""}
	for i, who := range people {
		d := newSignedInDevice(t, r, who)
		for _, c := range slices.Concat(routeCases, indirectContentRequests) {
			if c.content == (contentStatuses{}) {
				continue
			}

			method, path, _ := strings.Cut(c.route, " ")
			into := testMeetingID
			if strings.HasSuffix(path, "/commands") {
				into = "m2"
			}

			fill := strings.NewReplacer(
				"{meeting}", into, "{item}", "open", "{task}", "t-1", "{hash}", hash, "{page}", "3", "{who}", "x"+who,
			).Replace

			var body io.Reader
			if c.body != "" {
				body = strings.NewReader(fill(c.body))
			}

			// Authenticate with the cookie, as a browser does.
			resp := d.do(method, fill(path+c.query), body, map[string]string{"Cookie": "__Host-phonghop=" + d.token, "Authorization": ""})
			data, err := io.ReadAll(resp.Body)
			_ = resp.Body.Close()
			if err != nil || resp.StatusCode != c.content[i] {
				t.Errorf("%s%s by %q: %d, want %d, %v", c.route, c.query, who, resp.StatusCode, c.content[i], err)
			}
			if resp.Header.Get("Cache-Control") != "no-store" {
				t.Errorf("%s by %q: Cache-Control = %s, want no-store", c.route, who, resp.Header.Get("Cache-Control"))
			}
			if i > 0 && (strings.Contains(string(data), hash) || strings.Contains(string(data), "bao-cao")) {
				t.Errorf("%s%s reveals the document to %q: %.300s", c.route, c.query, who, data)
			}
		}
	}
}

// Metrics are served only to programs on the server's machine, or on the separate port that the operator configured for
// metrics.
func TestMetricsAreForTheOperator(t *testing.T) {
	handler, ok := servertest.New(t).Handler().(interface {
		http.Handler
		Metrics() http.Handler
	})
	if !ok {
		t.Fatal("handler has no Metrics method")
	}

	scrape := func(h http.Handler, from string, header http.Header) int {
		req := httptest.NewRequestWithContext(t.Context(), "GET", "https://[::1]/metrics", nil)
		req.RemoteAddr = from
		maps.Copy(req.Header, header)
		w := httptest.NewRecorder()
		h.ServeHTTP(w, req)
		if hasMetrics := strings.Contains(w.Body.String(), "phonghop_sockets"); hasMetrics != (w.Code == 200) {
			t.Errorf("from %q: %d %.200s", from, w.Code, w.Body)
		}
		return w.Code
	}

	for from, want := range map[string]int{
		"127.0.0.1:4000":          200,
		"[::1]:4000":              200,
		"[::ffff:127.0.0.1]:4000": 200,
		"192.168.1.20:4000":       404,
		"[fe80::1%eth0]:4000":     404,
		"":                        404,
	} {
		if got := scrape(handler, from, nil); got != want {
			t.Errorf("from %q: %d, want %d", from, got, want)
		}
	}

	for _, header := range []string{"X-Forwarded-For", "Forwarded", "Via", "X-Real-Ip", "X-Forwarded-Proto"} {
		if got := scrape(handler, "127.0.0.1:4000", http.Header{header: {"192.168.1.20"}}); got != 404 {
			t.Errorf("proxied with %s: status = %d, want 404", header, got)
		}
	}

	if got := scrape(handler.Metrics(), "192.168.1.20:4000", nil); got != 200 {
		t.Errorf("at the operator's own address: %d", got)
	}
}

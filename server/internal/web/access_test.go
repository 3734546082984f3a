package web_test

import (
	"io"
	"maps"
	"net/http"
	"net/http/httptest"
	"os"
	"regexp"
	"strings"
	"testing"

	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/task"
	"phonghop/shared/protocol"
)

// contentRoutes lists every route that serves document content, named as in SPEC.md [H6], with the expected status for
// each of the users below.
var contentRoutes = []struct {
	route, query, body string
	want               [5]int
}{
	{"GET /v1/meetings/{meeting}/items/{item}/documents/{hash}", "", "", [5]int{200, 404, 404, 404, 401}},
	{"GET /v1/meetings/{meeting}/items/{item}/documents/{hash}/info", "", "", [5]int{200, 404, 404, 404, 401}},
	{"GET /v1/meetings/{meeting}/items/{item}/documents/{hash}/recognition", "", "", [5]int{200, 404, 404, 404, 401}},
	{"GET /v1/meetings/{meeting}/items/{item}/documents/{hash}/original", "", "", [5]int{403, 403, 404, 403, 401}},
	{"GET /v1/meetings/{meeting}/items/{item}/documents/{hash}/annotated", "?layer=shared", "", [5]int{200, 404, 404, 404, 401}},
	{"GET /v1/meetings/{meeting}/items/{item}/documents/{hash}/carried", "?from={hash}", "", [5]int{200, 404, 404, 404, 401}},
	{"GET /v1/meetings/{meeting}/items/{item}/documents/{hash}/pages/{page}", "?width=800", "", [5]int{200, 404, 404, 404, 401}},
	{"GET /v1/meetings/{meeting}/items/{item}/documents/{hash}/pages/{page}/tile", "?width=3200&x=0&y=0", "", [5]int{200, 404, 404, 404, 401}},
	{"GET /v1/meetings/{meeting}/items/{item}/documents/{hash}/pages/{page}/text", "", "", [5]int{200, 404, 404, 404, 401}},
	{"POST /v1/meetings/{meeting}/items/{item}/documents/{hash}/turned", "", `{"degrees":90}`, [5]int{403, 403, 404, 403, 401}},
	{"GET /v1/tasks/{task}/documents/{hash}", "", "", [5]int{200, 404, 404, 404, 401}},
	{"GET /v1/tasks/{task}/documents/{hash}/info", "", "", [5]int{200, 404, 404, 404, 401}},
	{"GET /v1/tasks/{task}/documents/{hash}/recognition", "", "", [5]int{200, 404, 404, 404, 401}},
	{"GET /v1/tasks/{task}/documents/{hash}/original", "", "", [5]int{403, 403, 404, 403, 401}},
	{"GET /v1/tasks/{task}/documents/{hash}/pages/{page}", "?width=800", "", [5]int{200, 404, 404, 404, 401}},
	{"GET /v1/tasks/{task}/documents/{hash}/pages/{page}/tile", "?width=3200&x=0&y=0", "", [5]int{200, 404, 404, 404, 401}},
	{"GET /v1/tasks/{task}/documents/{hash}/pages/{page}/text", "", "", [5]int{200, 404, 404, 404, 401}},
	{"GET /v1/meetings/{meeting}/search", "?q=trang&hash={hash}", "", [5]int{200, 404, 404, 404, 401}},
	{"GET /v1/meetings/{meeting}/search", "?q=trang", "", [5]int{200, 200, 404, 404, 401}},   // only the items that the user may see
	{"GET /api/v1/meetings/{meeting}/files/{hash}", "", "", [5]int{401, 401, 401, 401, 401}}, // needs an API key
	{"GET /read/{meeting}", "", "", [5]int{200, 200, 404, 404, 200}},                         // anonymous users get the sign-in page
	{"GET /read/{meeting}/now", "", "", [5]int{200, 200, 404, 404, 200}},
	{"GET /read/{meeting}/{item}/{hash}", "", "", [5]int{200, 404, 404, 404, 200}},
	{"GET /v1/meetings/{meeting}", "", "", [5]int{200, 200, 404, 404, 401}},
	// This request tries to gain access to the file by attaching it, by its hash, to an agenda item that the caller may
	// edit.
	{"POST /v1/meetings/{meeting}/commands", "", `{"client":"c","command":"k-{who}","body":{"kind":"document.attach","data":{"item":"mine","document":"d-{who}","hash":"{hash}","name":"a.pdf"}}}`,
		[5]int{404, 404, 404, 404, 401}},
}

// Only people who may see an agenda item can fetch the item's documents. Browsers must not cache these documents.
func TestDocumentAccess(t *testing.T) {
	r := servertest.New(t)
	secretary, hash, _ := prepareMeeting(t, r)
	for _, who := range []string{"foreign", "former"} {
		if err := r.Services().AddPerson(t.Context(), roster.Person{ID: roster.PersonID(who), Kind: roster.KindPerson, Name: "Lê Văn Sáu"}, servertest.PIN); err != nil {
			t.Fatal(err)
		}
	}
	secretary.runCommand(testMeetingID, meeting.AddItem{ID: "other", Type: meeting.ItemReport, Details: meeting.ItemDetails{Title: "Khác"}, Audience: []meeting.PersonID{servertest.Guest}})
	secretary.runCommand(testMeetingID, meeting.SetParticipant{Participant: meeting.Participant{Person: "former"}})
	secretary.runCommand(testMeetingID, meeting.RemoveParticipant{Person: "former"})
	secretary.runCommand("m2", meeting.Create{Description: meeting.Description{Title: "Phiên khác"}})
	secretary.runCommand("m2", meeting.SetParticipant{Participant: meeting.Participant{Person: "foreign", Roles: []meeting.Role{meeting.Secretary}}})
	secretary.runCommand("m2", meeting.AddItem{ID: "mine", Type: meeting.ItemReport, Details: meeting.ItemDetails{Title: "Của tôi"}})
	ref, adminSocket := task.Ref{Task: "t-1"}, secretary.connect()
	adminSocket.taskCommand(servertest.Secretary, "k1", task.Assign{Ref: ref, Description: "Trình phương án", Assignee: task.Party{Person: servertest.Delegate}})
	file := task.Message{Step: "s1", Files: []task.File{{Hash: hash, Name: "bao-cao.pdf"}}}
	if m := adminSocket.taskCommand(servertest.Secretary, "k2", task.Answer{Ref: ref, Message: file}); m.Type != protocol.TypeCommandDone {
		t.Fatalf("%+v", m)
	}

	people := []string{servertest.Delegate, servertest.Guest, "foreign", "former", ""}
	for i, who := range people {
		d := newSignedInDevice(t, r, who)
		for _, c := range contentRoutes {
			method, path, _ := strings.Cut(c.route, " ")
			into := testMeetingID
			if strings.HasSuffix(path, "/commands") {
				into = "m2"
			}
			fill := strings.NewReplacer("{meeting}", into, "{item}", "open", "{task}", "t-1", "{hash}", hash, "{page}", "3", "{who}", "x"+who).Replace
			var body io.Reader
			if c.body != "" {
				body = strings.NewReader(fill(c.body))
			}
			// Authenticate with the cookie, as a browser does.
			resp := d.do(method, fill(path+c.query), body, map[string]string{"Cookie": "__Host-phonghop=" + d.token, "Authorization": ""})
			data, err := io.ReadAll(resp.Body)
			_ = resp.Body.Close()
			if err != nil || resp.StatusCode != c.want[i] {
				t.Errorf("%s%s by %q: %d, want %d, %v", c.route, c.query, who, resp.StatusCode, c.want[i], err)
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

// The contentRoutes table must list every route in SPEC.md whose path refers to a document.
func TestContentRoutesTableIsComplete(t *testing.T) {
	spec, err := os.ReadFile("../../../shared/protocol/SPEC.md")
	if err != nil {
		t.Fatal(err)
	}
	tested := map[string]bool{}
	for _, c := range contentRoutes {
		tested[c.route] = true
	}
	routes := regexp.MustCompile("(?m)^\\| `((?:GET|POST|PUT|DELETE) [^`]*\\{hash\\}[^`]*)` \\|").FindAllStringSubmatch(string(spec), -1)
	for _, m := range routes {
		// The routes for erasures serve no content. TestOnlyManagedFilesCanBeErased tests who may use them.
		if !tested[m[1]] && !strings.Contains(m[1], " /v1/erasures/") {
			t.Errorf("%s is not tested for who may use it", m[1])
		}
	}
	if len(routes) < 9 {
		t.Errorf("%d routes found", len(routes))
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
	for from, want := range map[string]int{"127.0.0.1:4000": 200, "[::1]:4000": 200, "[::ffff:127.0.0.1]:4000": 200, "192.168.1.20:4000": 404, "[fe80::1%eth0]:4000": 404, "": 404} {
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

package web_test

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// Roles in the access table, in addition to servertest.People. The guest is invited to the item "open".
const (
	clerk  = "clerk"  // a secretary of the meeting, not of the room
	keeper = "keeper" // a room administrator who is not in the meeting
	former = "former" // was taken off the meeting
	gone   = "gone"   // removed from the room
	wall   = "wall"   // a projector that is not in the meeting
	nobody = ""       // has not signed in
)

var roles = []string{servertest.Secretary, clerk, servertest.Chair, servertest.Delegate, servertest.Guest, servertest.Screen, wall, keeper, former, gone, nobody}

var phases = []meeting.Phase{meeting.Draft, meeting.Published, meeting.Open, meeting.Paused, meeting.Adjourned, meeting.Closed}

// accessRule returns the error code that a role gets in a meeting phase, or "" if it is allowed.
type accessRule func(role string, phase meeting.Phase) string

func everybody(string, meeting.Phase) string { return "" }

// featureDisabled is the rule for features that the test server does not have.
func featureDisabled(string, meeting.Phase) string { return protocol.CodeNotFound }

// unknown is the rule for a sign-in with an unknown name [G4].
func unknown(string, meeting.Phase) string { return protocol.CodeSignIn }

// missing is the rule for resources that do not exist.
func missing(string, meeting.Phase) string { return protocol.CodeNotFound }

// [G5] [H1]
func anySignedIn(role string, _ meeting.Phase) string {
	if role == gone || role == nobody {
		return protocol.CodeSignIn
	}
	return ""
}

// only allows the given signed-in roles; the others get the error code.
func only(code string, some ...string) accessRule {
	return func(role string, phase meeting.Phase) string {
		if why := anySignedIn(role, phase); why != "" || slices.Contains(some, role) {
			return why
		}
		return code
	}
}

var (
	desk      = only(protocol.CodeNotAllowed, servertest.Secretary, keeper)        // [H6]
	uploaders = only(protocol.CodeNotAllowed, servertest.Secretary, keeper, clerk) // [H17]
)

// allowParticipants allows participants and projectors; in a draft, only the meeting's secretaries.
func allowParticipants(role string, phase meeting.Phase) string { // [A1] [A1a] [A2] [H4]
	if phase == meeting.Draft {
		return only(protocol.CodeNotFound, servertest.Secretary, clerk)(role, phase)
	}
	return only(protocol.CodeNotFound, servertest.Secretary, clerk, servertest.Chair, servertest.Delegate, servertest.Guest, servertest.Screen, wall)(role, phase)
}

// chairOrSecretary allows the meeting's secretaries and those who may chair.
func chairOrSecretary(role string, phase meeting.Phase) string { // [H29]
	if why := allowParticipants(role, phase); why != "" {
		return why
	}
	return only(protocol.CodeNotAllowed, servertest.Secretary, clerk, servertest.Chair)(role, phase)
}

// secretaryOnly allows the meeting's secretaries.
func secretaryOnly(role string, phase meeting.Phase) string { // [H34]
	if why := allowParticipants(role, phase); why != "" {
		return why
	}
	return only(protocol.CodeNotAllowed, servertest.Secretary, clerk)(role, phase)
}

// allowItemViewers allows those who can see the item "open".
func allowItemViewers(role string, phase meeting.Phase) string { // [A3]
	if role == servertest.Guest && (phase == meeting.Adjourned || phase == meeting.Closed) {
		return protocol.CodeNotFound
	}
	if role == wall && phase != meeting.Open && phase != meeting.Paused { // [A1a]
		return protocol.CodeNotFound
	}
	return allowParticipants(role, phase)
}

// allowRestrictedAudience allows the audience of the item "closed".
func allowRestrictedAudience(role string, phase meeting.Phase) string { // [A4]
	if phase == meeting.Draft {
		return only(protocol.CodeNotFound, servertest.Secretary)(role, phase)
	}
	return only(protocol.CodeNotFound, servertest.Secretary, servertest.Chair)(role, phase)
}

// commands is the rule for a user's own request in the item "open". A closed meeting tells all participants that it is
// closed.
func commands(role string, phase meeting.Phase) string { // [C8] [C12]
	if phase == meeting.Closed {
		return allowParticipants(role, phase)
	}
	if role == wall && phase != meeting.Draft { // [A1a]
		return protocol.CodeNotAllowed
	}
	return allowItemViewers(role, phase)
}

// both requires both rules to pass.
func both(a, b accessRule) accessRule {
	return func(role string, phase meeting.Phase) string {
		if why := a(role, phase); why != "" {
			return why
		}
		return b(role, phase)
	}
}

// routeCase is a row of the access table: a route, its SPEC.md rules and a request. Mutating requests are chosen
// to have no effect when allowed.
type routeCase struct {
	route, rules string
	may          accessRule
	body         string
}

const (
	ofItem = "/v1/meetings/{meeting}/items/{item}"
	ofFile = ofItem + "/documents/{hash}"
	ofVote = ofItem + "/votes/{vote}"
	ofTask = "/v1/tasks/{task}/documents/{hash}"
)

var table = []routeCase{
	{"GET /healthz", "H6", everybody, ""},
	{"GET /metrics", "H6", featureDisabled, ""},
	{"GET /join", "H6", everybody, ""},
	{"GET /help", "H6", everybody, ""},
	{"GET /read", "H6", everybody, ""},
	{"POST /read/sign-in", "G4", unknown, "no form"},
	{"POST /read/sign-out", "H6", everybody, ""},
	{"GET /read/{meeting}", "H6 A1 A2", pageRule(allowParticipants), ""},
	{"GET /read/{meeting}/now", "H6 A1 A2", pageRule(allowParticipants), ""},
	{"GET /read/{meeting}/{item}/{hash}", "H6 H18", pageRule(allowItemViewers), ""},
	{"GET /help.png", "H6", everybody, ""},
	{"GET /authority.pem", "H6", everybody, ""},
	{"GET /phonghop.mobileconfig", "H6", everybody, ""},
	{"GET /certificate", "P6", pageRule(desk), ""},
	{"POST /certificate", "P6", pageRule(desk), "no form"},
	{"POST /certificate/drop", "P6", pageRule(desk), ""},
	{"GET /recovery", "P7", pageRule(desk), ""},
	{"POST /recovery", "P7", pageRule(desk), ""},
	{"GET /v1/room", "H6", everybody, ""},
	{"POST /v1/sessions", "H6", everybody, "{}"},
	{"DELETE /v1/sessions/current", "G5", anySignedIn, ""},
	{"GET /v1/me", "H1", anySignedIn, ""},
	{"PUT /v1/room", "H12", desk, "{}"},
	{"PUT /v1/lists/{list}", "H25", desk, "{}"},
	{"POST /v1/people", "H9", desk, "{}"},
	{"PUT /v1/people/{person}", "H10", desk, "{}"},
	{"DELETE /v1/people/{person}", "H6", desk, ""},
	{"PUT /v1/people/{person}/pin", "H11", desk, "{}"},
	{"POST /v1/people/{person}/admission", "G4a", desk, ""},
	{"GET /v1/people/{person}/devices", "H28", desk, ""},
	{"DELETE /v1/people/{person}/devices/{device}", "H28", both(desk, missing), ""},
	{"DELETE /v1/people/{person}/devices/{device}/sign-in", "H37", both(desk, missing), ""},
	{"GET /v1/devices", "H37", desk, ""},
	{"PUT /v1/devices/current", "H38", anySignedIn, "{}"},
	{"GET /v1/server-log", "H39", desk, ""},
	{"GET /v1/contacts", "H33", desk, ""},
	{"GET /v1/directory", "H40", both(desk, missing), ""},
	{"PUT /v1/people/{person}/contact", "H33", desk, "{}"},
	{"POST /v1/slips", "H26", desk, "{}"},
	{"GET /v1/sign-ins", "H27", desk, ""},
	{"GET /v1/health-report", "H27a", desk, ""},
	{"PUT /v1/days-off/{year}", "T6", desk, "{}"},
	{"DELETE /v1/days-off/{year}", "T6", desk, ""},
	{"PUT /v1/rules/{rule}", "T5", desk, "{}"},
	{"DELETE /v1/rules/{rule}", "T5", desk, ""},
	{"GET /v1/meetings", "H14", anySignedIn, ""},
	{"GET /v1/meetings/{meeting}", "H15 A1 A2", allowParticipants, ""},
	{"POST /v1/meetings/{meeting}/commands", "H16 C8 C12", commands, `{"client":"c","command":"COMMAND","body":{"kind":"presenter.drop","data":{"item":"open","person":"ROLE"}}}`},
	{"POST /v1/documents", "H17", uploaders, ""},
	{"GET /v1/uploads/{upload}", "H17a", uploaders, ""},
	{"DELETE /v1/uploads/{upload}", "H17a", uploaders, ""},
	{"POST " + ofFile + "/turned", "H17b", both(uploaders, allowItemViewers), "{}"},
	{"GET " + ofFile, "H18", allowItemViewers, ""},
	{"GET " + ofFile + "/info", "H19", allowItemViewers, ""},
	{"GET " + ofFile + "/original", "H18a", both(both(uploaders, allowItemViewers), missing), ""},
	{"GET " + ofFile + "/annotated", "W8", allowItemViewers, ""},
	{"GET " + ofFile + "/carried", "W10", allowItemViewers, ""},
	{"GET " + ofFile + "/pages/{page}", "H20", allowItemViewers, ""},
	{"GET " + ofFile + "/pages/{page}/tile", "H21", allowItemViewers, ""},
	{"GET " + ofFile + "/pages/{page}/text", "H22", allowItemViewers, ""},
	{"GET " + ofTask, "Z7", both(anySignedIn, missing), ""}, // nobody has given any
	{"GET " + ofTask + "/info", "Z7", both(anySignedIn, missing), ""},
	{"GET " + ofTask + "/original", "Z7", both(uploaders, missing), ""},
	{"GET " + ofTask + "/pages/{page}", "Z7", both(anySignedIn, missing), ""},
	{"GET " + ofTask + "/pages/{page}/tile", "Z7", both(anySignedIn, missing), ""},
	{"GET " + ofTask + "/pages/{page}/text", "Z7", both(anySignedIn, missing), ""},
	{"GET /v1/tasks", "Z8", anySignedIn, ""},
	{"GET /v1/task-figures", "Z8", anySignedIn, ""},
	{"GET /v1/task-calendar", "Z9", anySignedIn, ""},
	{"POST /v1/task-calendar", "Z9", anySignedIn, ""},
	{"DELETE /v1/task-calendar", "Z9", anySignedIn, ""},
	{"GET /v1/calendars/{person}/{key}", "Z9", missing, ""}, // nobody has the key
	{"GET /v1/meetings/{meeting}/search", "H23", allowParticipants, ""},
	{"GET /v1/search", "H24a", anySignedIn, ""},
	{"GET /v1/meetings/{meeting}/attendance", "H29", chairOrSecretary, ""},
	{"GET /v1/meetings/{meeting}/seat-cards", "H30", chairOrSecretary, ""},
	{"GET /v1/meetings/{meeting}/papers/{paper}", "H31", chairOrSecretary, ""},
	{"GET /v1/meetings/{meeting}/papers", "H32", chairOrSecretary, ""},
	{"GET /v1/meetings/{meeting}/papers/{paper}/text", "H36", both(chairOrSecretary, missing), ""},
	{"PUT /v1/meetings/{meeting}/papers/{paper}/text", "H36", both(chairOrSecretary, missing), "{}"},
	{"PUT /v1/forms/{paper}", "H32", both(desk, missing), "no DOCX"},
	{"DELETE /v1/forms/{paper}", "H32", both(desk, missing), ""},
	{"GET /v1/meetings/{meeting}/invitations", "H34", secretaryOnly, ""},
	{"POST /v1/meetings/{meeting}/invitations", "H34", secretaryOnly, "{}"},
	{"GET /v1/meetings/{meeting}/phones", "H35", secretaryOnly, ""},
	{"GET /v1/meetings/{meeting}/calendar", "H35", allowParticipants, ""},
	{"GET " + ofVote, "Q7", allowItemViewers, ""},
	{"POST " + ofVote + "/credential", "Q8", allowItemViewers, "{}"},
	{"GET " + ofVote + "/ballots", "Q11", only(protocol.CodeNotFound), ""}, // nothing is announced
	{"GET " + ofVote + "/report", "Q13", allowItemViewers, ""},
	{"GET " + ofVote + "/opinions", "Q14", allowItemViewers, ""},
	{"GET " + ofVote + "/opinions/{person}", "Q14", allowItemViewers, ""},
	{"POST /v1/ballots", "Q9", everybody, "{}"},
	{"POST /v1/socket-ticket", "M2", anySignedIn, ""},
	{"GET /v1/socket", "M2", everybody, ""},
}

// pageRule adapts a rule for HTML pages, which ask anonymous users to sign in [H6].
func pageRule(may accessRule) accessRule {
	return func(role string, phase meeting.Phase) string {
		if why := may(role, phase); why != protocol.CodeSignIn {
			return why
		}
		return ""
	}
}

// roleFixture is a meeting with one person for each role in the table.
type roleFixture struct {
	room    *servertest.Room
	devices map[string]*device
	hashes  map[string]string // by item
	count   int
}

func newRoleFixture(t *testing.T) *roleFixture {
	t.Helper()
	r := servertest.New(t)
	p := &roleFixture{room: r, devices: map[string]*device{}}
	for i, id := range []string{clerk, keeper, former, gone, wall} {
		kind := map[bool]roster.Kind{true: roster.KindProjector, false: roster.KindPerson}[id == wall]
		who := roster.Person{ID: roster.PersonID(id), Kind: kind, Name: "Người " + id, Order: 10 + i, Admin: id == keeper}
		if err := r.Services().AddPerson(context.Background(), who, servertest.PIN); err != nil {
			t.Fatal(err)
		}
	}
	for _, role := range roles {
		p.devices[role] = signedIn(t, r, role)
	}
	s := p.devices[servertest.Secretary]
	s.command(theMeeting, meeting.Create{Description: meeting.Description{Title: "Phiên họp"}})
	for id, f := range map[string]meeting.Role{clerk: meeting.Secretary, servertest.Chair: meeting.Chair, servertest.Delegate: "", servertest.Guest: meeting.Guest,
		servertest.Screen: meeting.Projector, former: ""} {
		part := meeting.Participant{Person: meeting.PersonID(id), Member: id == servertest.Chair || id == servertest.Delegate}
		if f != "" {
			part.Roles = []meeting.Role{f}
		}
		s.command(theMeeting, meeting.SetParticipant{Participant: part})
	}
	s.command(theMeeting, meeting.AddItem{ID: "open", Type: meeting.ItemReport, Details: meeting.ItemDetails{Title: "Báo cáo"}, Audience: []meeting.PersonID{servertest.Guest}})
	s.command(theMeeting, meeting.AddItem{ID: "closed", Type: meeting.ItemDecision, Details: meeting.ItemDetails{Title: "Nhân sự"},
		Restricted: true, Audience: []meeting.PersonID{servertest.Chair, servertest.Secretary}})
	p.hashes = map[string]string{}
	for _, item := range []string{"open", "closed"} {
		p.hashes[item] = s.upload(item+".pdf", servertest.PDF(item, 2)).Hash
		s.command(theMeeting, meeting.AttachDocument{Item: meeting.ItemID(item), Document: "d", Title: item, Hash: p.hashes[item], Name: item + ".pdf"})
		for id, name := range map[meeting.VoteID]string{"secret": meeting.TemplatePersonnel, "written": meeting.TemplateOpinion} {
			plan, _ := meeting.VoteTemplate(name)
			plan.Question = "Thông qua?"
			s.command(theMeeting, meeting.PrepareVote{Item: meeting.ItemID(item), Vote: id, Plan: plan})
		}
	}
	s.command(theMeeting, meeting.RemoveParticipant{Person: former})
	if status := s.call("DELETE", "/v1/people/"+gone, nil, nil); status != http.StatusNoContent {
		t.Fatalf("taken off the room: %d", status)
	}
	return p
}

// step advances the meeting to the given phase from the previous one.
func (p *roleFixture) step(to meeting.Phase) {
	s, chair := p.devices[servertest.Secretary], p.devices[servertest.Chair]
	switch to {
	case meeting.Published:
		s.command(theMeeting, meeting.Publish{})
	case meeting.Open:
		chair.command(theMeeting, meeting.OpenSitting{})
	case meeting.Paused:
		chair.command(theMeeting, meeting.PauseSitting{})
	case meeting.Adjourned:
		chair.command(theMeeting, meeting.EndSitting{})
	case meeting.Closed:
		chair.command(theMeeting, meeting.Close{})
	}
}

var queries = map[string]string{"/pages/{page}": "?width=200", "/pages/{page}/tile": "?width=3200&x=0&y=0", "/search": "?q=open", "/annotated": "?layer=shared", "/carried": "?from={hash}",
	"/v1/documents": "?name=a.pdf", "/opinions/{person}": "?form=forms"}

// ask sends the request of a table row and returns the error code.
func (p *roleFixture) ask(t *testing.T, l routeCase, role, item string) string {
	t.Helper()
	method, path, _ := strings.Cut(l.route, " ")
	for end, query := range queries {
		if strings.HasSuffix(path, end) {
			path += query
			break
		}
	}
	path = strings.NewReplacer("{meeting}", theMeeting, "{item}", item, "{hash}", p.hashes[item], "{vote}", map[bool]string{true: "written", false: "secret"}[strings.Contains(path, "/opinions")], "{page}", "1", "{list}", "places",
		"{person}", map[bool]string{true: "not-there", false: servertest.Secretary}[method == http.MethodDelete], "{rule}", "r", "{year}", "2040", "{upload}", "u", "{task}", "t", "{paper}", "minutes.docx").Replace(path)
	p.count++
	body := strings.NewReplacer("COMMAND", fmt.Sprint("k", p.count), "ROLE", role).Replace(l.body)
	r := httptest.NewRequest(method, "https://room"+path, strings.NewReader(body))
	r.Header.Set("Content-Type", "application/json")
	if token := p.devices[role].token; strings.HasPrefix(path, "/read") {
		r.AddCookie(&http.Cookie{Name: "__Host-phonghop", Value: token})
	} else if token != "" {
		r.Header.Set("Authorization", "Bearer "+token)
	}
	if role != gone && role != nobody && (l.route == "DELETE /v1/sessions/current" || l.route == "POST /read/sign-out") {
		defer func() { p.devices[role].token = p.room.SignIn(role) }()
	}
	answer := httptest.NewRecorder()
	p.room.Handler().ServeHTTP(answer, r)
	switch answer.Code {
	case http.StatusUnauthorized:
		return protocol.CodeSignIn
	case http.StatusForbidden:
		return protocol.CodeNotAllowed
	case http.StatusNotFound:
		return protocol.CodeNotFound
	case http.StatusInternalServerError:
		return "broken"
	}
	return ""
}

// Checks every route for every role and meeting phase against SPEC.md.
func TestEveryRouteByRoleAndPhase(t *testing.T) { // [H1] [H4] [H6]
	p := newRoleFixture(t)
	for _, phase := range phases {
		p.step(phase)
		for _, l := range table {
			for _, role := range roles {
				got, want := p.ask(t, l, role, "open"), l.may(role, phase)
				if got != want {
					t.Errorf("%s, %q, %s: %q, want %q [%s]", l.route, role, phase, got, want, l.rules)
				}
				if !strings.Contains(l.route, "{item}") {
					continue
				}
				if some := l.may(servertest.Secretary, phase) == ""; some && (want == "" || want == protocol.CodeNotFound) {
					if want = allowRestrictedAudience(role, phase); strings.HasPrefix(l.route, "GET /read") {
						want = pageRule(allowRestrictedAudience)(role, phase)
					}
				}
				if got := p.ask(t, l, role, "closed"); got != want {
					t.Errorf("%s of a restricted item, %q, %s: %q, want %q [A4]", l.route, role, phase, got, want)
				}
			}
		}
	}
}

// noteCommands are the commands on private notes, with their SPEC.md rules.
var noteCommands = map[string]struct{ rule, data string }{
	"stroke.add":      {"W7", `"stroke":{"id":"s-1","page":1,"version":1,"tool":"pen","colour":1,"width":1,"ink":"ECiMSIhgiIgYTjA"}`},
	"strokes.erase":   {"W7", `"ids":["s-1"]`},
	"strokes.replace": {"W7", `"ids":["s-1"],"strokes":[]`},
	"layer.clear":     {"W7", `"page":1`},
	"place.keep":      {"W9", `"version":1,"page":1`},
	"page.mark":       {"W9", `"version":1,"page":1,"on":true`},
	"meeting.see":     {"W9", `"page":0`},
}

// Every participant can edit their private notes in every phase. No other command is accepted on that stream.
func TestOwnNotesByRoleAndPhase(t *testing.T) { // [W7] [W9]
	p := newRoleFixture(t)
	count := 0
	cmd := func(s *socket, kind, data string) string {
		count++
		id := fmt.Sprint("n-", count)
		s.send(protocol.Message{Type: protocol.TypeCommand, Command: id, Stream: protocol.PrivateStream(theMeeting),
			Body: json.RawMessage(`{"kind":"` + kind + `","data":{"item":"open","document":"d",` + data + `}}`)})
		return s.receive().Code
	}
	for _, phase := range phases {
		p.step(phase)
		for _, role := range roles {
			if role == gone || role == nobody {
				continue // has no socket [M2]
			}
			s := p.devices[role].connect()
			for _, kind := range meeting.CommandKinds() {
				n, ok := noteCommands[kind]
				want := allowParticipants(role, phase) // [C8]
				if want == "" && !ok {
					want = string(meeting.UnknownKind)
				}
				if got := cmd(s, kind, cmp.Or(n.data, `"page":0`)); got != want {
					t.Errorf("%s, %q, %s: %q, want %q [%s]", kind, role, phase, got, want, n.rule)
				}
			}
		}
	}
}

// Every route needs a table row, and every row needs a rule.
func TestEveryRouteIsInTheTable(t *testing.T) {
	files, err := filepath.Glob("*.go")
	if err != nil {
		t.Fatal(err)
	}
	nested, err := filepath.Glob("*/*.go")
	if err != nil {
		t.Fatal(err)
	}
	source := ""
	for _, name := range append(files, nested...) {
		if data, err := os.ReadFile(name); err == nil && !strings.HasSuffix(name, "_test.go") && filepath.Base(name) != "setup.go" { // served only before a room exists
			source += string(data)
		}
	}
	spec, err := os.ReadFile("../../../shared/protocol/SPEC.md")
	if err != nil {
		t.Fatal(err)
	}
	code := strings.NewReplacer(`doc+"`, `"GET `+ofFile, `taskDoc+"`, `"GET `+ofTask).Replace(source)
	var served, told []string
	for _, m := range regexp.MustCompile(`"((?:GET|POST|PUT|DELETE) /[^"]*)"`).FindAllStringSubmatch(code, -1) {
		if m[1] != "GET /{$}" && m[1] != "GET /client/{file}" { // the front page and its files are public
			served = append(served, m[1])
		}
	}
	for _, l := range table {
		told = append(told, l.route)
		for _, rule := range strings.Fields(l.rules) {
			if !bytes.Contains(spec, []byte("**["+rule+"]**")) {
				t.Errorf("%s: SPEC.md has no rule %s", l.route, rule)
			}
		}
	}
	for _, route := range served {
		if !slices.Contains(told, route) {
			t.Errorf("%s: who may use it is not in the table", route)
		}
	}
	for i, route := range told {
		if !slices.Contains(served, route) || slices.Contains(told[:i], route) {
			t.Errorf("%s is in the table, and not served, or twice", route)
		}
	}
}

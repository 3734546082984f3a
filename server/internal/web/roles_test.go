package web_test

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// These person IDs add roles to the access table, beyond those of servertest.People. The guest is invited to the agenda
// item whose ID is "open".
const (
	meetingSecretary        = "clerk"  // a secretary of the meeting, not of the room
	nonParticipantAdmin     = "keeper" // a room administrator who is not in the meeting
	formerParticipant       = "former" // removed from the meeting
	removedPerson           = "gone"   // removed from the room
	nonParticipantProjector = "wall"   // a projector that is not in the meeting
	anonymousRole           = ""       // has not signed in
)

var roles = []string{
	servertest.Secretary, meetingSecretary, servertest.Chair, servertest.Delegate, servertest.Guest, servertest.Screen,
	nonParticipantProjector, nonParticipantAdmin, formerParticipant, removedPerson, anonymousRole,
}

var phases = []meeting.Phase{meeting.Draft, meeting.Published, meeting.Open, meeting.Paused, meeting.Adjourned, meeting.Closed}

// htmlPageAccessRule adapts a rule for HTML pages, which ask anonymous users to sign in [H6].
func htmlPageAccessRule(allowed accessRule) accessRule {
	return func(role string, phase meeting.Phase) string {
		if code := allowed(role, phase); code != protocol.CodeSignInRequired {
			return code
		}
		return ""
	}
}

// roleFixture is a meeting with one person for each role in the table.
type roleFixture struct {
	room                 *servertest.Room
	devices              map[string]*testDevice
	documentHashByItemID map[string]string // by item
	requestCount         int
}

func newRoleFixture(t *testing.T) *roleFixture {
	t.Helper()
	r := servertest.New(t)
	p := &roleFixture{room: r, devices: map[string]*testDevice{}}

	for i, id := range []string{meetingSecretary, nonParticipantAdmin, formerParticipant, removedPerson, nonParticipantProjector} {
		kind := map[bool]roster.Kind{true: roster.KindProjector, false: roster.KindPerson}[id == nonParticipantProjector]
		who := roster.Person{ID: roster.PersonID(id), Kind: kind, Name: "Người " + id, Order: 10 + i, Admin: id == nonParticipantAdmin}
		if err := r.Services().AddPerson(context.Background(), who, servertest.PIN); err != nil {
			t.Fatal(err)
		}
	}

	for _, role := range roles {
		p.devices[role] = newSignedInDevice(t, r, role)
	}

	s := p.devices[servertest.Secretary]
	s.runCommand(testMeetingID, meeting.Create{Description: meeting.Description{Title: "Phiên họp"}})
	for id, f := range map[string]meeting.Role{
		meetingSecretary:    meeting.Secretary,
		servertest.Chair:    meeting.Chair,
		servertest.Delegate: "",
		servertest.Guest:    meeting.Guest,
		servertest.Screen:   meeting.Projector,
		formerParticipant:   "",
	} {
		part := meeting.Participant{Person: meeting.PersonID(id), Member: id == servertest.Chair || id == servertest.Delegate}
		if f != "" {
			part.Roles = []meeting.Role{f}
		}
		s.runCommand(testMeetingID, meeting.SetParticipant{Participant: part})
	}

	s.runCommand(testMeetingID, meeting.AddItem{
		ID:       "open",
		Type:     meeting.ItemReport,
		Details:  meeting.ItemDetails{Title: "Báo cáo"},
		Audience: []meeting.PersonID{servertest.Guest},
	})

	s.runCommand(testMeetingID, meeting.AddItem{
		ID:         "closed",
		Type:       meeting.ItemDecide,
		Details:    meeting.ItemDetails{Title: "Nhân sự"},
		Restricted: true,
		Audience:   []meeting.PersonID{servertest.Chair, servertest.Secretary},
	})

	p.documentHashByItemID = map[string]string{}
	for _, item := range []string{"open", "closed"} {
		p.documentHashByItemID[item] = s.upload(item+".pdf", servertest.PDF(item, 2)).Hash
		s.runCommand(testMeetingID, meeting.AttachDocument{
			Item:     meeting.ItemID(item),
			Document: "d",
			Title:    item,
			Hash:     p.documentHashByItemID[item],
			Name:     item + ".pdf",
		})

		for id, name := range map[meeting.VoteID]string{"secret": meeting.TemplatePersonnel, "written": meeting.TemplateWrittenOpinions} {
			plan, _ := meeting.VoteTemplate(name)
			plan.Question = "Thông qua?"
			s.runCommand(testMeetingID, meeting.PrepareVote{Item: meeting.ItemID(item), Vote: id, Plan: plan})
		}
	}

	s.runCommand(testMeetingID, meeting.RemoveParticipant{Person: formerParticipant})
	if status := s.callJSON("DELETE", "/v1/people/"+removedPerson, nil, nil); status != http.StatusNoContent {
		t.Fatalf("taken off the room: %d", status)
	}

	return p
}

// advanceMeetingToPhase advances the meeting to the given phase from the previous one.
func (p *roleFixture) advanceMeetingToPhase(to meeting.Phase) {
	s := p.devices[servertest.Secretary]
	chair := p.devices[servertest.Chair]
	switch to {
	case meeting.Published:
		s.runCommand(testMeetingID, meeting.Publish{})
	case meeting.Open:
		chair.runCommand(testMeetingID, meeting.OpenSitting{})
	case meeting.Paused:
		chair.runCommand(testMeetingID, meeting.PauseSitting{})
	case meeting.Adjourned:
		chair.runCommand(testMeetingID, meeting.EndSitting{})
	case meeting.Closed:
		chair.runCommand(testMeetingID, meeting.Close{})
	}
}

// requestTarget holds the values for a route's path.
type requestTarget struct{ meeting, item, hash string }

// send sends the request of a table row.
func (p *roleFixture) send(t *testing.T, row routeCase, role string, at requestTarget) *httptest.ResponseRecorder {
	t.Helper()
	method, path, _ := strings.Cut(strings.TrimSuffix(row.route, "{$}")+row.query, " ")
	path = strings.NewReplacer(
		"{meeting}",
		at.meeting,
		"{item}",
		at.item,
		"{hash}",
		at.hash,
		"{vote}",
		"secret",
		"{page}",
		"1",
		"deliveries/{document}",
		"deliveries/d",
		"{list}",
		"positions",
		"{person}",
		map[bool]string{true: "not-there", false: servertest.Secretary}[method == http.MethodDelete],
		"{rule}",
		"r",
		"{entry}",
		strings.Repeat("0", 64),
		"{year}",
		"2040",
		"{upload}",
		"u",
		"{task}",
		"t",
		"official/{kind}",
		"official/minutes",
		"{kind}",
		"minutes.docx",
	).Replace(path)

	p.requestCount++
	body := strings.NewReplacer("COMMAND", fmt.Sprint("k", p.requestCount), "ROLE", role).Replace(row.body)
	r := httptest.NewRequest(method, "https://room"+path, strings.NewReader(body))
	r.Header.Set("Content-Type", "application/json")

	if token := p.devices[role].token; strings.HasPrefix(path, "/read") {
		r.AddCookie(&http.Cookie{Name: "__Host-phonghop", Value: token})
	} else if token != "" {
		r.Header.Set("Authorization", "Bearer "+token)
	}

	if role != removedPerson && role != anonymousRole && (row.route == protocol.SignOut.Pattern() || row.route == "POST /read/sign-out") {
		defer func() { p.devices[role].token = p.room.SignIn(role) }()
	}

	resp := httptest.NewRecorder()
	p.room.Handler().ServeHTTP(resp, r)
	checkAgainstOpenAPI(t, r, resp.Code, resp.Header(), resp.Body.Bytes())
	return resp
}

// request sends the request of a table row and returns the error code.
func (p *roleFixture) request(t *testing.T, row routeCase, role, item string) string {
	t.Helper()
	switch p.send(t, row, role, requestTarget{testMeetingID, item, p.documentHashByItemID[item]}).Code {
	case http.StatusUnauthorized:
		return protocol.CodeSignInRequired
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
		p.advanceMeetingToPhase(phase)
		for _, row := range routeCases {
			for _, role := range roles {
				got := p.request(t, row, role, "open")
				want := row.access(role, phase)
				if got != want {
					t.Errorf("%s, %q, %s: %q, want %q [%s]", row.route, role, phase, got, want, row.specRuleIDs)
				}
				if !strings.Contains(row.route, "{item}") {
					continue
				}

				secretaryAllowed := row.access(servertest.Secretary, phase) == ""
				if secretaryAllowed && (want == "" || want == protocol.CodeNotFound) {
					want = allowRestrictedAudience(role, phase)
					if strings.HasPrefix(row.route, "GET /read") {
						want = htmlPageAccessRule(allowRestrictedAudience)(role, phase)
					}
				}

				if got := p.request(t, row, role, "closed"); got != want {
					t.Errorf("%s of a restricted item, %q, %s: %q, want %q [A4]", row.route, role, phase, got, want)
				}
			}
		}
	}
}

// privateNoteCommandsByKind are the commands on private notes, with their SPEC.md rules.
var privateNoteCommandsByKind = map[string]struct{ rule, data string }{
	"stroke.add":            {"W7", `"stroke":{"id":"s-1","page":1,"version":1,"tool":"pen","colour":1,"width":1,"ink":"ECiMSIhgiIgYTjA"}`},
	"strokes.erase":         {"W7", `"ids":["s-1"]`},
	"strokes.replace":       {"W7", `"ids":["s-1"],"strokes":[]`},
	"layer.clear":           {"W7", `"page":1`},
	"reading_position.save": {"W9", `"version":1,"page":1`},
	"page.bookmark":         {"W9", `"version":1,"page":1,"on":true`},
	"point.set":             {"W9", `"point":{"id":"p","text":"a"}`},
	"point.move":            {"W9", `"id":"p"`},
	"speaking_note.set":     {"W9", `"text":"a"`},
	"meeting.mark_seen":     {"W9", `"page":0`},
}

// Every participant can edit their private notes in every meeting phase. Commands that are not note commands are
// rejected when sent to the private notes stream.
func TestOwnNotesByRoleAndPhase(t *testing.T) { // [W7] [W9]
	p := newRoleFixture(t)
	count := 0
	cmd := func(s *testWebSocket, kind, data string) string {
		count++
		id := fmt.Sprint("n-", count)
		s.send(protocol.Message{
			Type:    protocol.TypeCommand,
			Command: id,
			Stream:  protocol.PrivateStream(testMeetingID),
			Body:    json.RawMessage(`{"kind":"` + kind + `","data":{"item":"open","document":"d",` + data + `}}`),
		})
		return s.receive().Code
	}

	for _, phase := range phases {
		p.advanceMeetingToPhase(phase)
		for _, role := range roles {
			if role == removedPerson || role == anonymousRole {
				continue // has no socket [M2]
			}

			s := p.devices[role].connect()
			for _, kind := range meeting.CommandKinds() {
				n, ok := privateNoteCommandsByKind[kind]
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

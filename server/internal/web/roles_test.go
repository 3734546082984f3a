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

var roles = []string{servertest.Secretary, meetingSecretary, servertest.Chair, servertest.Delegate, servertest.Guest, servertest.Screen, nonParticipantProjector, nonParticipantAdmin, formerParticipant, removedPerson, anonymousRole}

var phases = []meeting.Phase{meeting.Draft, meeting.Published, meeting.Open, meeting.Paused, meeting.Adjourned, meeting.Closed}

// routeCase is a row of the access table: a route, its SPEC.md rules and a sample request. Requests that could change
// data are written so that they change nothing, even when the server allows them.
type routeCase struct {
	route, specRuleIDs string
	access             accessRule
	body               string
}

const (
	itemPath         = "/v1/meetings/{meeting}/items/{item}"
	documentPath     = itemPath + "/documents/{hash}"
	votePath         = itemPath + "/votes/{vote}"
	officialPath     = "/v1/meetings/{meeting}/official/{paper}"
	taskDocumentPath = "/v1/tasks/{task}/documents/{hash}"
)

var routeCases = []routeCase{
	{"GET /healthz", "H6", allowEveryone, ""},
	{"GET /metrics", "H6", denyAsFeatureDisabled, ""},
	{"GET /join", "H6", allowEveryone, ""},
	{"GET /help", "H6", allowEveryone, ""},
	{"GET /read", "H6", allowEveryone, ""},
	{"POST /read/sign-in", "G4", denyAsUnknownName, "no form"},
	{"POST /read/sign-out", "H6", allowEveryone, ""},
	{"GET /read/{meeting}", "H6 A1 A2", htmlPageAccessRule(allowParticipants), ""},
	{"GET /read/{meeting}/now", "H6 A1 A2", htmlPageAccessRule(allowParticipants), ""},
	{"GET /read/{meeting}/{item}/{hash}", "H6 H18", htmlPageAccessRule(allowItemViewers), ""},
	{"GET /help.png", "H6", allowEveryone, ""},
	{"GET /authority.pem", "H6", allowEveryone, ""},
	{"GET /phonghop.mobileconfig", "H6", allowEveryone, ""},
	{"GET /certificate", "P6", htmlPageAccessRule(allowAdminsOnly), ""},
	{"POST /certificate", "P6", htmlPageAccessRule(allowAdminsOnly), "no form"},
	{"POST /certificate/drop", "P6", htmlPageAccessRule(allowAdminsOnly), ""},
	{"GET /app/{installer}", "J6", denyAsNotFound, ""},
	{"GET /installers", "J6", htmlPageAccessRule(allowAdminsOnly), ""},
	{"POST /installers", "J6", htmlPageAccessRule(allowAdminsOnly), "no form"},
	{"POST /installers/drop", "J6", htmlPageAccessRule(allowAdminsOnly), ""},
	{"GET /recovery", "P7", htmlPageAccessRule(allowAdminsOnly), ""},
	{"POST /recovery", "P7", htmlPageAccessRule(allowAdminsOnly), ""},
	{"GET /v1/room", "H6", allowEveryone, ""},
	{"POST /v1/sessions", "H6", allowEveryone, "{}"},
	{"DELETE /v1/sessions/current", "G5", allowAnySignedIn, ""},
	{"POST /v1/sessions/current/cache-key", "G5", allowAnySignedIn, ""},
	{"POST /v1/sessions/current/unlock", "G35", allowAnySignedIn, `{"pin":"` + servertest.PIN + `"}`},
	{"GET /v1/security", "G30", allowAdminsOnly, ""},
	{"PUT /v1/security", "G30", allowAdminsOnly, "{}"},
	{"POST /v1/security/recovery-codes", "G32", allowOnly(protocol.CodeNotAllowed), ""}, // also refused without a second factor
	{"PUT /v1/security/devices/{device}", "G33", allowIfBoth(allowAdminsOnly, denyAsNotFound), ""},
	{"DELETE /v1/security/devices/{device}", "G33", allowIfBoth(allowAdminsOnly, denyAsNotFound), ""},
	{"GET /v1/accounts", "G36", allowAdminsOnly, ""},
	{"GET /v1/me", "H1", allowAnySignedIn, ""},
	{"PUT /v1/room", "H12", allowAdminsOnly, "{}"},
	{"PUT /v1/lists/{list}", "H25", allowAdminsOnly, "{}"},
	{"PUT /v1/emblem", "T7", allowAdminsOnly, "{}"},
	{"POST /v1/people", "H9", allowAdminsOnly, "{}"},
	{"PUT /v1/people/{person}", "H10", allowAdminsOnly, "{}"},
	{"DELETE /v1/people/{person}", "H6", allowAdminsOnly, ""},
	{"PUT /v1/people/{person}/pin", "H11", allowAdminsOnly, "{}"},
	{"POST /v1/people/{person}/admission", "G4a", allowAdminsOnly, ""},
	{"GET /v1/people/{person}/devices", "H28", allowAdminsOnly, ""},
	{"DELETE /v1/people/{person}/devices/{device}", "H28", allowIfBoth(allowAdminsOnly, denyAsNotFound), ""},
	{"DELETE /v1/people/{person}/devices/{device}/sign-in", "H37", allowIfBoth(allowAdminsOnly, denyAsNotFound), ""},
	{"GET /v1/devices", "H37", allowAdminsOnly, ""},
	{"PUT /v1/devices/current", "H38", allowAnySignedIn, "{}"},
	{"GET " + itemPath + "/deliveries/{document}", "A25", allowChairOrSecretary, ""},
	{"POST /v1/recalls/confirmations", "A25", allowAnySignedIn, "{}"},
	{"GET /v1/secret-register", "A27", allowUploaders, ""},
	{"GET /v1/independent-lan", "A26", allowUploaders, ""},
	{"PUT /v1/independent-lan", "A26", allowAdminsOnly, "{}"},
	{"GET /v1/server-log", "H39", allowAdminsOnly, ""},
	{"GET /v1/identity-provider", "G22", allowAdminsOnly, ""},
	{"PUT /v1/identity-provider", "G22", allowAdminsOnly, "{}"},
	{"POST /v1/identity-provider/check", "G24", allowAdminsOnly, ""},
	{"POST /v1/identity-provider/links", "G23", allowAdminsOnly, "{}"},
	{"GET /sign-in/office", "G21", denyAsFeatureDisabled, ""},
	{"GET /sign-in/office/callback", "G21", denyAsFeatureDisabled, ""},
	{"GET /v1/mail", "H34b", allowAdminsOnly, ""},
	{"PUT /v1/mail", "H34b", allowAdminsOnly, "{}"},
	{"POST /v1/mail/test", "H34b", allowAdminsOnly, "{}"},
	{"GET /v1/integrations", "I2", allowAdminsOnly, ""},
	{"PUT /v1/service-accounts/{account}", "I2", allowAdminsOnly, "{}"},
	{"DELETE /v1/service-accounts/{account}", "I2", allowAdminsOnly, ""},
	{"POST /v1/service-accounts/{account}/keys", "I2", allowIfBoth(allowAdminsOnly, denyAsNotFound), ""},
	{"DELETE /v1/service-accounts/{account}/keys/{key}", "I2", allowIfBoth(allowAdminsOnly, denyAsNotFound), ""},
	{"PUT /v1/webhooks/{webhook}", "I10", allowAdminsOnly, "{}"},
	{"DELETE /v1/webhooks/{webhook}", "I10", allowAdminsOnly, ""},
	{"POST /v1/webhooks/{webhook}/secret", "I10", allowIfBoth(allowAdminsOnly, denyAsNotFound), ""},
	{"POST /v1/webhooks/{webhook}/test", "I10", allowIfBoth(allowAdminsOnly, denyAsNotFound), ""},
	{"GET /api/docs", "I12", allowEveryone, ""},
	{"GET /api/openapi.json", "I12", allowEveryone, ""},
	{"GET /api/v1/openapi.json", "I12", allowEveryone, ""},
	{"GET /api/v1/meetings", "I3", denySessions, ""},
	{"POST /api/v1/meetings", "I3", denySessions, "{}"},
	{"GET /api/v1/meetings/{meeting}", "I3", denySessions, ""},
	{"GET /api/v1/meetings/{meeting}/documents", "I3", denySessions, ""},
	{"GET /api/v1/meetings/{meeting}/files/{hash}", "I3", denySessions, ""},
	{"PUT /api/v1/meetings/{meeting}/items/{item}/documents/{document}", "I3", denySessions, ""},
	{"GET /api/v1/meetings/{meeting}/decisions", "I3", denySessions, ""},
	{"GET /api/v1/tasks", "I3", denySessions, ""},
	{"GET /api/v1/units", "I3", denySessions, ""},
	{"GET /api/v1/people", "I3", denySessions, ""},
	{"GET /v1/signature-trust", "H19a", allowAdminsOnly, ""},
	{"POST /v1/signature-trust", "H19a", allowAdminsOnly, "no certificate"},
	{"DELETE /v1/signature-trust/{entry}", "H19a", allowAdminsOnly, ""},
	{"GET /v1/contacts", "H33", allowAdminsOnly, ""},
	{"GET /v1/directory", "H40", allowIfBoth(allowAdminsOnly, denyAsNotFound), ""},
	{"PUT /v1/people/{person}/contact", "H33", allowAdminsOnly, "{}"},
	{"POST /v1/slips", "H26", allowAdminsOnly, "{}"},
	{"GET /v1/audit", "H71", allowAdminsOnly, ""},
	{"POST /v1/audit/activities", "H73", allowAnySignedIn, `{"activities":[]}`},
	{"GET /v1/sign-ins", "H27", allowAdminsOnly, ""},
	{"GET /v1/health-report", "H27a", allowAdminsOnly, ""},
	{"PUT /v1/days-off/{year}", "T6", allowAdminsOnly, "{}"},
	{"DELETE /v1/days-off/{year}", "T6", allowAdminsOnly, ""},
	{"PUT /v1/groups/{group}", "T8", allowAdminsOnly, "{}"},
	{"DELETE /v1/groups/{group}", "T8", allowAdminsOnly, ""},
	{"POST /v1/organization/changes", "U1 U3", allowAdminsOnly, "{}"},
	{"GET /v1/organization/export", "U8", allowAdminsOnly, ""},
	{"POST /v1/organization/import", "U9", allowAdminsOnly, "no workbook"},
	{"PUT /v1/people/{person}/lock", "U4", allowAdminsOnly, "{}"},
	{"GET /v1/units/{unit}/meetings", "U10", allowIfBoth(allowAnySignedIn, denyAsNotFound), ""}, // no unit exists
	{"PUT /v1/halls", "U7", allowAdminsOnly, "{}"},
	{"PUT /v1/rules/{rule}", "T5", allowAdminsOnly, "{}"},
	{"DELETE /v1/rules/{rule}", "T5", allowAdminsOnly, ""},
	{"GET /v1/meetings", "H14", allowAnySignedIn, ""},
	{"GET /v1/meetings/{meeting}", "H15 A1 A2", allowParticipants, ""},
	{"POST /v1/meetings/{meeting}/commands", "H16 C8 C12", allowOwnRequest, `{"client":"c","command":"COMMAND","body":{"kind":"presenter.drop","data":{"item":"open","person":"ROLE"}}}`},
	{"POST /v1/documents", "H17", allowUploaders, ""},
	{"GET /v1/uploads/{upload}", "H17a", allowUploaders, ""},
	{"DELETE /v1/uploads/{upload}", "H17a", allowUploaders, ""},
	{"POST " + documentPath + "/turned", "H17b", allowIfBoth(allowUploaders, allowItemViewers), "{}"},
	{"GET " + documentPath, "H18", allowItemViewers, ""},
	{"GET " + documentPath + "/info", "H19", allowItemViewers, ""},
	{"GET " + documentPath + "/recognition", "H22a", allowItemViewers, ""},
	{"GET " + documentPath + "/original", "H18a", allowIfBoth(allowIfBoth(allowUploaders, allowItemViewers), denyAsNotFound), ""},
	{"GET " + documentPath + "/annotated", "W8", allowItemViewers, ""},
	{"GET " + documentPath + "/carried", "W10", allowItemViewers, ""},
	{"GET " + documentPath + "/pages/{page}", "H20", allowItemViewers, ""},
	{"GET " + documentPath + "/pages/{page}/tile", "H21", allowItemViewers, ""},
	{"GET " + documentPath + "/pages/{page}/text", "H22", allowItemViewers, ""},
	{"GET " + taskDocumentPath, "Z7", allowIfBoth(allowAnySignedIn, denyAsNotFound), ""}, // no task exists
	{"GET " + taskDocumentPath + "/info", "Z7", allowIfBoth(allowAnySignedIn, denyAsNotFound), ""},
	{"GET " + taskDocumentPath + "/recognition", "Z7", allowIfBoth(allowAnySignedIn, denyAsNotFound), ""},
	{"GET " + taskDocumentPath + "/original", "Z7", allowIfBoth(allowUploaders, denyAsNotFound), ""},
	{"GET " + taskDocumentPath + "/pages/{page}", "Z7", allowIfBoth(allowAnySignedIn, denyAsNotFound), ""},
	{"GET " + taskDocumentPath + "/pages/{page}/tile", "Z7", allowIfBoth(allowAnySignedIn, denyAsNotFound), ""},
	{"GET " + taskDocumentPath + "/pages/{page}/text", "Z7", allowIfBoth(allowAnySignedIn, denyAsNotFound), ""},
	{"GET /v1/tasks", "Z8", allowAnySignedIn, ""},
	{"GET /v1/task-figures", "Z8", allowAnySignedIn, ""},
	{"GET /v1/erasable-files", "H60", allowAdminsOnly, ""},
	{"GET /v1/erasures", "H63", allowAdminsOnly, ""},
	{"PUT /v1/erasures/{hash}", "H61", allowAdminsOnly, "{}"},
	{"POST /v1/erasures/{hash}/approval", "H61", allowIfBoth(allowAdminsOnly, denyAsNotFound), ""},
	{"DELETE /v1/erasures/{hash}", "H61", allowIfBoth(allowAdminsOnly, denyAsNotFound), ""},
	{"GET /v1/statistics", "H41", allowAnySignedIn, ""},
	{"GET /v1/statistics/report", "H42", allowAnySignedIn, ""},
	{"GET /v1/task-calendar", "Z9", allowAnySignedIn, ""},
	{"POST /v1/task-calendar", "Z9", allowAnySignedIn, ""},
	{"DELETE /v1/task-calendar", "Z9", allowAnySignedIn, ""},
	{"GET /v1/calendars/{person}/{key}", "Z9", denyAsNotFound, ""}, // nobody has the key
	{"GET /v1/meetings/{meeting}/search", "H23", allowParticipants, ""},
	{"GET /v1/search", "H24a", allowAnySignedIn, ""},
	{"GET /v1/notes", "H24b", allowAnySignedIn, ""},
	{"GET /v1/meetings/{meeting}/attendance", "H29", allowChairOrSecretary, ""},
	{"GET /v1/meetings/{meeting}/seat-cards", "H30", allowChairOrSecretary, ""},
	{"GET /v1/meetings/{meeting}/papers/{paper}", "H31", allowChairOrSecretary, ""},
	{"GET /v1/meetings/{meeting}/papers", "H32", allowChairOrSecretary, ""},
	{"GET /v1/meetings/{meeting}/papers/{paper}/text", "H36", allowIfBoth(allowChairOrSecretary, denyAsNotFound), ""},
	{"PUT /v1/meetings/{meeting}/papers/{paper}/text", "H36", allowIfBoth(allowChairOrSecretary, denyAsNotFound), "{}"},
	{"GET " + officialPath, "O4", allowParticipants, ""},
	{"POST " + officialPath + "/submit", "O5", allowSecretaryOnly, "no JSON"},
	{"POST " + officialPath + "/approve", "O5", allowIfBoth(allowParticipants, allowOnly(protocol.CodeNotAllowed, servertest.Chair)), "no JSON"},
	{"POST " + officialPath + "/number", "O6", allowSecretaryOnly, "no JSON"},
	{"POST " + officialPath + "/scan", "O7", allowSecretaryOnly, "no JSON"},
	{"POST " + officialPath + "/signed", "O11", allowChairOrSecretary, "no PDF"},
	{"POST " + officialPath + "/signing", "O12", allowChairOrSecretary, "no JSON"},
	{"POST " + officialPath + "/signing/{signing}", "O12", allowChairOrSecretary, "no JSON"},
	{"POST " + officialPath + "/sign-service", "O13", allowChairOrSecretary, "no JSON"},
	{"GET /v1/sign-service/{token}/{file}", "O13", denyAsNotFound, ""}, // nobody has the token
	{"POST /v1/sign-service/{token}", "O13", allowEveryone, ""},        // the refusal is in the body
	{"POST " + officialPath + "/issue", "O8", allowSecretaryOnly, "no JSON"},
	{"POST /v1/meetings/{meeting}/answer-form", "Y6", allowIfBoth(allowAnySignedIn, denyAsNotFound), ""}, // a meeting has no answers
	{"GET /v1/register", "O6", allowUploaders, ""},
	{"PUT /v1/forms/{paper}", "H32", allowIfBoth(allowAdminsOnly, denyAsNotFound), "no DOCX"},
	{"GET /v1/forms/{paper}/sample", "H32", allowIfBoth(allowAdminsOnly, denyAsNotFound), ""},
	{"DELETE /v1/forms/{paper}", "H32", allowIfBoth(allowAdminsOnly, denyAsNotFound), ""},
	{"GET /v1/meetings/{meeting}/invitations", "H34", allowSecretaryOnly, ""},
	{"POST /v1/meetings/{meeting}/invitations", "H34", allowSecretaryOnly, "{}"},
	{"POST /v1/meetings/{meeting}/invitations/copies", "H34a", allowSecretaryOnly, "{}"},
	{"GET /v1/meetings/{meeting}/phones", "H35", allowSecretaryOnly, ""},
	{"GET /v1/meetings/{meeting}/calendar", "H35", allowParticipants, ""},
	{"GET " + votePath, "Q7", allowItemViewers, ""},
	{"POST " + votePath + "/credential", "Q8", allowItemViewers, "{}"},
	{"GET " + votePath + "/ballots", "Q11", allowOnly(protocol.CodeNotFound), ""}, // nothing is announced
	{"GET " + votePath + "/report", "Q13", allowItemViewers, ""},
	{"GET " + votePath + "/opinions", "Q14", allowItemViewers, ""},
	{"GET " + votePath + "/opinions/{person}", "Q14", allowItemViewers, ""},
	{"POST /v1/ballots", "Q9", allowEveryone, "{}"},
	{"POST /v1/exports", "X1", allowIfBoth(allowAnyPerson, allowParticipants), `{"kind":"pack","meeting":"m1"}`},
	{"GET /v1/exports/{export}", "X2", allowOnly(protocol.CodeNotFound), ""}, // nobody has that export
	{"GET /v1/exports/{export}/file", "X2", allowOnly(protocol.CodeNotFound), ""},
	{"POST /v1/socket-ticket", "M2", allowAnySignedIn, ""},
	{"GET /v1/socket", "M2", allowEveryone, ""},
}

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
	for id, f := range map[string]meeting.Role{meetingSecretary: meeting.Secretary, servertest.Chair: meeting.Chair, servertest.Delegate: "", servertest.Guest: meeting.Guest,
		servertest.Screen: meeting.Projector, formerParticipant: ""} {
		part := meeting.Participant{Person: meeting.PersonID(id), Member: id == servertest.Chair || id == servertest.Delegate}
		if f != "" {
			part.Roles = []meeting.Role{f}
		}
		s.runCommand(testMeetingID, meeting.SetParticipant{Participant: part})
	}
	s.runCommand(testMeetingID, meeting.AddItem{ID: "open", Type: meeting.ItemReport, Details: meeting.ItemDetails{Title: "Báo cáo"}, Audience: []meeting.PersonID{servertest.Guest}})
	s.runCommand(testMeetingID, meeting.AddItem{ID: "closed", Type: meeting.ItemDecision, Details: meeting.ItemDetails{Title: "Nhân sự"},
		Restricted: true, Audience: []meeting.PersonID{servertest.Chair, servertest.Secretary}})
	p.documentHashByItemID = map[string]string{}
	for _, item := range []string{"open", "closed"} {
		p.documentHashByItemID[item] = s.upload(item+".pdf", servertest.PDF(item, 2)).Hash
		s.runCommand(testMeetingID, meeting.AttachDocument{Item: meeting.ItemID(item), Document: "d", Title: item, Hash: p.documentHashByItemID[item], Name: item + ".pdf"})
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
	s, chair := p.devices[servertest.Secretary], p.devices[servertest.Chair]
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

var queryByRoute = map[string]string{"/pages/{page}": "?width=200", "/pages/{page}/tile": "?width=3200&x=0&y=0", "/search": "?q=open", "/annotated": "?layer=shared", "/carried": "?from={hash}",
	"/v1/documents": "?name=a.pdf", "/opinions/{person}": "?form=forms"}

// request sends the request of a table row and returns the error code.
func (p *roleFixture) request(t *testing.T, row routeCase, role, item string) string {
	t.Helper()
	method, path, _ := strings.Cut(row.route, " ")
	for end, query := range queryByRoute {
		if strings.HasSuffix(path, end) {
			path += query
			break
		}
	}
	path = strings.NewReplacer("{meeting}", testMeetingID, "{item}", item, "{hash}", p.documentHashByItemID[item], "{vote}", map[bool]string{true: "written", false: "secret"}[strings.Contains(path, "/opinions")], "{page}", "1", "deliveries/{document}", "deliveries/d", "{list}", "places",
		"{person}", map[bool]string{true: "not-there", false: servertest.Secretary}[method == http.MethodDelete], "{rule}", "r", "{entry}", strings.Repeat("0", 64), "{year}", "2040", "{upload}", "u", "{task}", "t", "official/{paper}", "official/minutes", "{paper}", "minutes.docx").Replace(path)
	p.requestCount++
	body := strings.NewReplacer("COMMAND", fmt.Sprint("k", p.requestCount), "ROLE", role).Replace(row.body)
	r := httptest.NewRequest(method, "https://room"+path, strings.NewReader(body))
	r.Header.Set("Content-Type", "application/json")
	if token := p.devices[role].token; strings.HasPrefix(path, "/read") {
		r.AddCookie(&http.Cookie{Name: "__Host-phonghop", Value: token})
	} else if token != "" {
		r.Header.Set("Authorization", "Bearer "+token)
	}
	if role != removedPerson && role != anonymousRole && (row.route == "DELETE /v1/sessions/current" || row.route == "POST /read/sign-out") {
		defer func() { p.devices[role].token = p.room.SignIn(role) }()
	}
	resp := httptest.NewRecorder()
	p.room.Handler().ServeHTTP(resp, r)
	checkAgainstOpenAPI(t, r, resp.Code, resp.Header(), resp.Body.Bytes())
	switch resp.Code {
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
				got, want := p.request(t, row, role, "open"), row.access(role, phase)
				if got != want {
					t.Errorf("%s, %q, %s: %q, want %q [%s]", row.route, role, phase, got, want, row.specRuleIDs)
				}
				if !strings.Contains(row.route, "{item}") {
					continue
				}
				if secretaryAllowed := row.access(servertest.Secretary, phase) == ""; secretaryAllowed && (want == "" || want == protocol.CodeNotFound) {
					if want = allowRestrictedAudience(role, phase); strings.HasPrefix(row.route, "GET /read") {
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
	"stroke.add":      {"W7", `"stroke":{"id":"s-1","page":1,"version":1,"tool":"pen","colour":1,"width":1,"ink":"ECiMSIhgiIgYTjA"}`},
	"strokes.erase":   {"W7", `"ids":["s-1"]`},
	"strokes.replace": {"W7", `"ids":["s-1"],"strokes":[]`},
	"layer.clear":     {"W7", `"page":1`},
	"place.keep":      {"W9", `"version":1,"page":1`},
	"page.mark":       {"W9", `"version":1,"page":1,"on":true`},
	"meeting.see":     {"W9", `"page":0`},
}

// Every participant can edit their private notes in every meeting phase. Commands that are not note commands are
// rejected when sent to the private notes stream.
func TestOwnNotesByRoleAndPhase(t *testing.T) { // [W7] [W9]
	p := newRoleFixture(t)
	count := 0
	cmd := func(s *testWebSocket, kind, data string) string {
		count++
		id := fmt.Sprint("n-", count)
		s.send(protocol.Message{Type: protocol.TypeCommand, Command: id, Stream: protocol.PrivateStream(testMeetingID),
			Body: json.RawMessage(`{"kind":"` + kind + `","data":{"item":"open","document":"d",` + data + `}}`)})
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

// Every HTTP route must have a row in the access table of this file, and every row must have a rule.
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
	code := strings.NewReplacer(`doc+"`, `"GET `+documentPath, `taskDoc+"`, `"GET `+taskDocumentPath).Replace(source)
	var served, listed []string
	for _, m := range regexp.MustCompile(`"((?:GET|POST|PUT|DELETE) /[^"]*)"`).FindAllStringSubmatch(code, -1) {
		if m[1] != "GET /{$}" && m[1] != "GET /client/{file}" { // the front page and its files are public
			served = append(served, m[1])
		}
	}
	for _, row := range routeCases {
		listed = append(listed, row.route)
		for _, rule := range strings.Fields(row.specRuleIDs) {
			if !bytes.Contains(spec, []byte("**["+rule+"]**")) {
				t.Errorf("%s: SPEC.md has no rule %s", row.route, rule)
			}
		}
	}
	for _, route := range served {
		if !slices.Contains(listed, route) {
			t.Errorf("%s is missing from the access table", route)
		}
	}
	for i, route := range listed {
		if !slices.Contains(served, route) || slices.Contains(listed[:i], route) {
			t.Errorf("%s is in the access table twice, or is not served", route)
		}
	}
}

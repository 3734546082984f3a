package web_test

import (
	"context"
	"encoding/json"
	"net/http"
	"slices"
	"strings"
	"testing"

	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// addPersonWithRole adds a person who holds only this role, and whose ID is "only-" and the role's name.
func addPersonWithRole(t *testing.T, r *servertest.Room, role roster.Role) *testDevice {
	t.Helper()
	err := r.Services().AddPerson(
		context.Background(),
		roster.Person{ID: roster.PersonID("only-" + role), Name: "Người " + string(role)}.WithRoles(role),
		servertest.PIN,
	)
	if err != nil {
		t.Fatal(err)
	}

	return newSignedInDevice(t, r, "only-"+string(role))
}

func TestAdministratorAndAuditorDoNotReadMeetings(t *testing.T) { // [T20]
	const marker = "Phiên họp"
	p := newRoleFixture(t)
	secretary := p.devices[servertest.Secretary]
	secretary.callJSON("POST", "/v1/organization/changes", org.Change{Units: []org.Unit{{ID: "u", Name: "Văn phòng"}}}, nil)
	secretary.runCommand("hosted", meeting.Create{
		Description: meeting.Description{Title: marker, HostUnit: "u", Starts: p.room.Now().AddDate(0, 0, 1)},
	})
	secretary.runCommand("hosted", meeting.SetParticipant{
		Participant: meeting.Participant{Person: servertest.Chair, Member: true, Roles: []meeting.Role{meeting.Chair}},
	})
	secretary.runCommand("hosted", meeting.AddItem{ID: "i", Type: meeting.ItemReport, Details: meeting.ItemDetails{Title: "Báo cáo"}})
	secretary.runCommand("hosted", meeting.Publish{})
	p.advanceMeetingToPhase(meeting.Published)

	for _, role := range roster.AllRoles() {
		d := addPersonWithRole(t, p.room, role)
		p.devices["only-"+string(role)] = d
		for _, path := range []string{"/v1/meetings", "/v1/units/u/meetings"} {
			var body json.RawMessage
			d.callJSON("GET", path, nil, &body)
			if strings.Contains(string(body), marker) != (role == roster.Secretary) {
				t.Errorf("%s, %s: %s", role, path, body)
			}
		}

		if role == roster.Secretary {
			continue
		}

		for _, path := range []string{"/v1/search?q=open", "/v1/statistics", "/v1/tasks", "/v1/register", "/v1/server-log"} {
			var body json.RawMessage
			d.callJSON("GET", path, nil, &body)
			if strings.Contains(string(body), marker) || strings.Contains(string(body), testMeetingID+`"`) {
				t.Errorf("%s, %s: %s", role, path, body)
			}
		}

		contentRoutes := []string{
			"PUT /v1/service-accounts/{account}",
			"POST /v1/service-accounts/{account}/keys",
			"PUT /v1/webhooks/{webhook}",
			"POST /v1/documents",
			"PUT /v1/groups/{group}",
		}

		for _, row := range routeCases {
			if (strings.Contains(row.route, "{meeting}") || slices.Contains(contentRoutes, row.route)) &&
				row.access(nonParticipantProjector, meeting.Published) != "" &&
				p.request(t, row, "only-"+string(role), "open") == "" {
				t.Errorf("%s may use %s", role, row.route)
			}
		}

		for id, c := range map[string]meeting.Command{
			testMeetingID: meeting.TakeOver{},
			"new":         meeting.Create{Description: meeting.Description{Title: marker}},
		} {
			body, _ := meeting.EncodeCommand(c)
			status := d.callJSON(
				"POST",
				"/v1/meetings/"+id+"/commands",
				protocol.CommandRequest{Client: "c", Command: c.Kind()[8:], Body: body},
				nil,
			)
			if status != http.StatusForbidden && status != http.StatusNotFound {
				t.Errorf("%s, %s: status %d", role, c.Kind(), status)
			}
		}
	}

	p.devices["only-secretary"].runCommand(testMeetingID, meeting.TakeOver{})
}

func TestAdministratorDoesNotInheritMeetings(t *testing.T) { // [T20]
	r := servertest.New(t)
	newSignedInDevice(t, r, servertest.Secretary).runCommand(testMeetingID, meeting.Create{
		Description: meeting.Description{Title: "Phiên họp"},
	})
	administrator := addPersonWithRole(t, r, roster.Administrator)

	secretary := addPersonWithRole(t, r, roster.Secretary)
	if status := administrator.callJSON("DELETE", "/v1/people/"+servertest.Secretary, nil, nil); status != http.StatusNoContent {
		t.Fatalf("remove the secretary: status %d", status)
	}

	for d, want := range map[*testDevice]int{administrator: http.StatusNotFound, secretary: http.StatusOK} {
		if got := d.callJSON("GET", "/v1/meetings/"+testMeetingID, nil, nil); got != want {
			t.Errorf("status %d, want %d", got, want)
		}
	}
}

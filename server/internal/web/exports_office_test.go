package web_test

import (
	"fmt"
	"net/http"
	"testing"
	"time"

	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/security"
	"phonghop/shared/domain/task"
	"phonghop/shared/protocol"
)

var officeRequest = protocol.ExportRequest{Kind: protocol.ExportOffice}

// fillWithMarkers adds content whose texts contain LEAK wherever an export of the office must not have them.
func fillWithMarkers(t *testing.T, r *servertest.Room, h *voteFixture) {
	s := h.secretary
	member := h.members[0]
	insiders := []meeting.PersonID{servertest.Chair, servertest.Secretary}

	attach := func(d *testDevice, id string, item meeting.ItemID, text string, handling meeting.Handling) {
		hash := d.upload("a.pdf", servertest.PDF(text, 1)).Hash
		d.runCommand(id, meeting.AttachDocument{
			Item:     item,
			Document: meeting.DocumentID(hash[:8]),
			Title:    "Văn bản",
			Hash:     hash,
			Name:     "a.pdf",
			Handling: handling,
		})
	}

	addItem := func(d *testDevice, id string, item meeting.ItemID, title string, audience []meeting.PersonID) {
		d.runCommand(id, meeting.AddItem{
			ID:         item,
			Type:       meeting.ItemReport,
			Details:    meeting.ItemDetails{Title: title},
			Restricted: audience != nil,
			Audience:   audience,
		})
		attach(d, id, item, "file-"+title, meeting.Handling{})
	}

	addItem(s, testMeetingID, "later", "LEAK-restricted-later", nil)
	s.runCommand(testMeetingID, meeting.SetAudience{ID: "later", Restricted: true, Audience: insiders})
	attach(s, testMeetingID, "open", "LEAK-confidential", meeting.Handling{Watermark: true})
	s.runCommand(testMeetingID, meeting.TakeNote{Item: "open", Note: "n", Text: "LEAK-secretariat"})
	newSignedInDevice(t, r, servertest.Delegate).runCommand(testMeetingID, meeting.GiveRSVP{Reply: meeting.Absent, Reason: "LEAK-absence"})

	for _, d := range []*testDevice{s, member} {
		d.connect().sendCommand(protocol.PrivateStream(testMeetingID), "n1", privateStrokeCommand(t, "open", "d1", "LEAK-notes", 1))
	}

	h.openVote("v2", poll.NamesShownAfterResult)
	member.runCommand(testMeetingID, meeting.CastVote{Item: "open", Vote: "v2", Ballot: poll.Ballot{Marks: []int{1}}})
	for id, source := range map[task.ID]task.Source{"open-task": {Meeting: testMeetingID, Item: "open"},
		"LEAK-restricted-task": {Meeting: testMeetingID, Item: "closed"}, "LEAK-own-task": {}} {
		s.connect().taskCommand(servertest.Secretary, string(id),
			task.Assign{Ref: task.Ref{Task: id}, Description: string(id), Assignee: task.Party{Person: servertest.Chair}, Source: source})
	}

	s.runCommand("draft", meeting.Create{Description: meeting.Description{Title: "LEAK-draft"}})
	s.runCommand("staff", meeting.Create{Description: meeting.Description{Title: "LEAK-only-restricted-items"}})
	s.runCommand("staff", meeting.SetParticipant{
		Participant: meeting.Participant{Person: servertest.Chair, Roles: []meeting.Role{meeting.Chair}},
	})
	addItem(s, "staff", "i", "LEAK-staff", insiders)
	s.runCommand("staff", meeting.Publish{})
	s.runCommand(meeting.SharedShelfID, meeting.Create{Description: meeting.Description{Title: "Thư viện", Purpose: meeting.ForLibrary}})
	addItem(s, meeting.SharedShelfID, "laws", "laws", nil)
	addItem(s, meeting.SharedShelfID, "staff", "LEAK-folder", []meeting.PersonID{servertest.Secretary})
	private := meeting.PrivateShelfID(servertest.Secretary)
	s.runCommand(private, meeting.Create{Description: meeting.Description{Title: "LEAK-shelf", Purpose: meeting.ForPrivateLibrary}})
	addItem(s, private, "mine", "LEAK-mine", nil)
}

func TestOfficeExportHasAllUnrestrictedContentAndNothingElse(t *testing.T) { // [X8]
	r := servertest.New(t)
	h := newVotedFixture(t, r)
	fillWithMarkers(t, r, h)

	wantTexts(
		t,
		h.secretary.exportData(t),
		"LEAK-restricted-later",
		"LEAK-secretariat",
		"LEAK-absence",
		"LEAK-notes",
		"LEAK-restricted-task",
		"LEAK-own-task",
		"LEAK-draft",
		"LEAK-only-restricted-items",
		"LEAK-folder",
		"LEAK-mine",
	)

	// One exporter takes part in nothing, and the other may read everything.
	for _, d := range []*testDevice{addPersonWithRole(t, r, roster.Secretary), h.secretary} {
		data, _ := d.export(officeRequest)
		wantTexts(
			t,
			unzip(t, data).text(),
			"01_bao-cao_v1.pdf:%PDF-test 20 report",
			"ballots/open.v1.json",
			"open-task",
			"file-laws",
			"room.json",
			"!LEAK",
			"!leak-",
			"!Nhân sự",
			"!nhan-su",
			"!personnel",
			"!sealed/",
			"!"+meeting.BallotSealed{}.Kind(),
			"!(office)",
		)

		if report := verifyExport(t, data); len(report.Problems) > 0 {
			t.Errorf("the export does not verify: %q", report.Problems)
		}
	}

	for _, d := range []*testDevice{h.chair, addPersonWithRole(t, r, roster.Leader), addPersonWithRole(t, r, roster.Administrator)} {
		d.expectError("POST", "/v1/exports", officeRequest, http.StatusForbidden, protocol.CodeNotAllowed)
	}
}

func TestOfficeExportNeedsASecondPersonInStricterProfiles(t *testing.T) { // [X9]
	const requests, request = "/v1/export-approvals", "/v1/export-approvals/only-secretary"
	r := servertest.New(t)
	prepareMeeting(t, r)
	secretary := addPersonWithRole(t, r, roster.Secretary)
	leader := addPersonWithRole(t, r, roster.Leader)
	auditor := addPersonWithRole(t, r, roster.Auditor)
	createdEarlier := secretary.createExport(officeRequest)
	setSecurityProfile(t, r, security.Level2)
	expectRefusal := func() {
		t.Helper()
		secretary.expectError("POST", "/v1/exports", officeRequest, http.StatusUnprocessableEntity, protocol.CodeSecondPerson)
		secretary.expectError("GET", createdEarlier+"/file", nil, http.StatusUnprocessableEntity, protocol.CodeSecondPerson)
	}

	waitingFor := func(d *testDevice) int {
		var list protocol.Meetings
		d.callJSON("GET", "/v1/meetings", nil, &list)
		return list.ExportRequests
	}

	approve := func() {
		t.Helper()
		secretary.expectStatus("POST", requests, nil, http.StatusOK)
		expectRefusal()
		if own, others := waitingFor(secretary), waitingFor(leader); own != 0 || others != 1 {
			t.Errorf("the request waits for its author: %d, for the leader: %d", own, others)
		}

		leader.expectStatus("PUT", request, nil, http.StatusOK)
		if waitingFor(leader) != 0 {
			t.Error("an approved request still waits")
		}

		data, _ := secretary.export(officeRequest)
		wantTexts(t, unzip(t, data).text(), "%PDF-test 20 report")
	}

	expectRefusal()
	leader.expectError("PUT", request, nil, http.StatusNotFound, protocol.CodeNotFound)
	leader.expectError("POST", requests, nil, http.StatusForbidden, protocol.CodeNotAllowed)
	secretary.expectStatus("POST", requests, nil, http.StatusOK)
	secretary.expectError("PUT", request, nil, http.StatusUnprocessableEntity, protocol.CodeSecondPerson)
	auditor.expectError("PUT", request, nil, http.StatusForbidden, protocol.CodeNotAllowed)

	approve()
	leader.expectStatus("DELETE", request, nil, http.StatusOK)
	expectRefusal()

	approve()
	var log protocol.AuditLog
	auditor.callJSON("GET", "/v1/audit", nil, &log)
	wantTexts(t, fmt.Sprint(log), "export_requested", "export_approved", "export_withdrawn", "du-lieu-co-quan")
	r.AdvanceClock(24 * time.Hour)
	setSecurityProfile(t, r, security.Standard) // to sign in again without changing the PINs
	secretary = newSignedInDevice(t, r, "only-secretary")
	leader = newSignedInDevice(t, r, "only-leader")
	createdEarlier = secretary.createExport(officeRequest)
	setSecurityProfile(t, r, security.Level2)
	expectRefusal()

	approve()
	former := r.Services().Registry.Roster().State().People["only-leader"].WithRoles().WithExplicitRoles()
	if err := r.Services().Registry.Roster().Do(t.Context(), roster.Actor{IsOwner: true}, roster.SetPerson{Person: former}); err != nil {
		t.Fatal(err)
	}

	expectRefusal()
}

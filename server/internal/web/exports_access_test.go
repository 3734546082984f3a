package web_test

import (
	"strings"
	"testing"
	"time"

	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/poll"
	"phonghop/shared/domain/secretariat"
	"phonghop/shared/protocol"
)

// exportData returns the text of an export of everything. It fails the test if the export does not verify.
func (d *testDevice) exportData(t *testing.T) string {
	t.Helper()
	data, _ := d.export(dataRequest)
	if report := verifyExport(t, data); len(report.Problems) > 0 {
		t.Errorf("the export does not verify: %q", report.Problems)
	}
	return unzip(t, data).text()
}

func TestOnlyThoseWhoPrepareMeetingsExportOriginals(t *testing.T) { // [X6] [H18a]
	r := servertest.New(t)
	r.Stop()
	r.WithConverter = true
	r.Start()
	secretary, _, _ := prepareMeeting(t, r)
	hash := secretary.upload("du-thao.docx", []byte("deleted text")).Hash

	secretary.runCommand(testMeetingID, meeting.AttachDocument{
		Item:     "open",
		Document: "d3",
		Title:    "Dự thảo",
		Hash:     hash,
		Name:     "du-thao.docx",
	})

	wantTexts(t, secretary.exportData(t), "02_du-thao_v1.pdf", "02_du-thao_v1.docx:deleted text")
	wantTexts(t, newSignedInDevice(t, r, servertest.Delegate).exportData(t), "02_du-thao_v1.pdf", "!deleted text")
}

func TestExportWithholdsWhatHappenedWhileAnItemWasRestricted(t *testing.T) { // [X7]
	h := newVoteFixture(t, servertest.New(t), 2)
	audience := []meeting.PersonID{servertest.Chair, servertest.Secretary, "voter-00"}
	h.secretary.runCommand(testMeetingID, meeting.SetAudience{ID: "open", Restricted: true, Audience: audience})
	hash := h.secretary.upload("a.pdf", servertest.PDF("list", 1)).Hash

	h.secretary.runCommand(testMeetingID, meeting.AttachDocument{
		Item:     "open",
		Document: "d3",
		Title:    "Kỷ luật ông X",
		Hash:     hash,
		Name:     "a.pdf",
	})

	h.secretary.runCommand(testMeetingID, meeting.RemoveDocument{Item: "open", Document: "d3"})
	h.openVote("v1", poll.Secret)
	h.castBallot(ballotWithMarks(h.obtainSignedBallot(h.members[0], "v1", h.votePublicKey("v1"), 1), 0), false)
	h.closeVote("v1")
	h.waitUntilTallied("v1")
	h.chair.runCommand(testMeetingID, meeting.AnnounceVote{Item: "open", Vote: "v1"})
	h.secretary.runCommand(testMeetingID, meeting.SetAudience{ID: "open"})

	wantTexts(t, h.members[0].exportData(t), "Kỷ luật ông X")
	wantTexts(t, h.members[1].exportData(t), "!Kỷ luật ông X", "ballots/open.v1.json")
}

func TestExportHasBookmarksWithoutOtherNotes(t *testing.T) { // [X6]
	r := servertest.New(t)
	prepareMeeting(t, r)
	delegate := newSignedInDevice(t, r, servertest.Delegate)
	delegate.connect().sendCommand(protocol.PrivateStream(testMeetingID), "n1", meeting.BookmarkPage{
		Item:    "open",
		PageRef: meeting.PageRef{Document: "d1", Version: 1, Page: 3},
		On:      true,
	})

	wantTexts(t, delegate.exportData(t), "_m1/my-notes.json:")
}

func TestExportOfWrittenOpinionsHasTheReadableAnswerFiles(t *testing.T) { // [X6] [Y3]
	const id = "plan"
	r := servertest.New(t)
	secretary := newSignedInDevice(t, r, servertest.Secretary)
	chair := newSignedInDevice(t, r, servertest.Chair)
	delegate := newSignedInDevice(t, r, servertest.Delegate)

	for _, cmd := range []meeting.Command{
		meeting.Create{Description: meeting.Description{Title: "Kế hoạch", Purpose: meeting.ForOpinions}},
		meeting.PlanConsultation{Title: "Kế hoạch", Questions: []string{"Thông qua"}, Workdays: 2},
		meeting.SetParticipant{
			Participant: meeting.Participant{Person: servertest.Chair, Member: true, Roles: []meeting.Role{meeting.Chair}},
		},
		meeting.SetParticipant{Participant: meeting.Participant{Person: servertest.Delegate, Member: true}},
		meeting.SubmitConsultation{},
	} {
		secretary.runCommand(id, cmd)
	}

	chair.runCommand(id, meeting.SendConsultation{Submission: 1})
	answer := func(d *testDevice, text string, late bool) {
		file := secretariat.AnswerFile{Name: "y-kien.pdf", File: official.File{Hash: d.upload("y-kien.pdf", servertest.PDF(text, 1)).Hash}}
		d.runCommand(id, meeting.AnswerConsultation{
			Ballots: []poll.Ballot{{Marks: []int{0}, Remark: "remark " + text}},
			File:    file,
			Late:    late,
		})
	}

	answer(delegate, "counted-answer", false)
	wantTexts(t, secretary.exportData(t), "opinions/", "answers/delegate_y-kien.pdf:%PDF-test 1 counted-answer")
	wantTexts(t, delegate.exportData(t), "%PDF-test 1 counted-answer")
	wantTexts(t, chair.exportData(t), "!counted-answer")

	answer(chair, "other-answer", false)
	secretary.runCommand(id, meeting.CloseConsultation{})
	r.AdvanceClock(time.Minute)
	answer(delegate, "late-answer", true)
	got := secretary.exportData(t)
	wantTexts(t, got, "answers/delegate_late_y-kien.pdf:%PDF-test 1 late-answer")
	if n := strings.Count(got, "%PDF-test 1 counted-answer"); n != 1 {
		t.Errorf("the file of a counted answer is there %d times", n)
	}

	wantTexts(t, chair.exportData(t), "%PDF-test 1 counted-answer", "!late-answer")
}

func TestExportOfTheLibraryRespectsFolders(t *testing.T) { // [X6]
	r := servertest.New(t)
	admin := newSignedInDevice(t, r, servertest.Secretary)
	delegate := newSignedInDevice(t, r, servertest.Delegate)

	fill := func(d *testDevice, shelf string, folder meeting.AddItem) {
		folder.Type = meeting.ItemReport
		folder.Details.Title = "title-" + string(folder.ID)
		d.runCommand(shelf, folder)
		hash := d.upload("a.pdf", servertest.PDF("file-"+string(folder.ID), 1)).Hash
		d.runCommand(shelf, meeting.AttachDocument{Item: folder.ID, Document: "d", Title: "Văn bản", Hash: hash, Name: "a.pdf"})
	}

	admin.runCommand(meeting.SharedShelfID, meeting.Create{
		Description: meeting.Description{Title: "Thư viện", Purpose: meeting.ForLibrary},
	})
	fill(admin, meeting.SharedShelfID, meeting.AddItem{ID: "laws"})
	fill(admin, meeting.SharedShelfID, meeting.AddItem{ID: "staff", Restricted: true, Audience: []meeting.PersonID{servertest.Secretary}})
	fill(admin, meeting.SharedShelfID, meeting.AddItem{ID: "closed-later"})
	admin.runCommand(meeting.SharedShelfID, meeting.SetAudience{
		ID:         "closed-later",
		Restricted: true,
		Audience:   []meeting.PersonID{servertest.Secretary},
	})

	private := meeting.PrivateShelfID(servertest.Delegate)
	delegate.runCommand(private, meeting.Create{Description: meeting.Description{Title: "Tủ riêng", Purpose: meeting.ForPrivateLibrary}})
	fill(delegate, private, meeting.AddItem{ID: "mine"})

	wantTexts(t, admin.exportData(t), "file-laws", "file-staff", "file-closed-later", "!title-mine", "!file-mine")
	wantTexts(
		t,
		delegate.exportData(t),
		"file-laws",
		"file-mine",
		"!title-staff",
		"!file-staff",
		"!title-closed-later",
		"!file-closed-later",
	)

	admin.expectError(
		"POST",
		"/v1/exports",
		protocol.ExportRequest{Kind: protocol.ExportData, Meeting: private},
		404,
		protocol.CodeNotFound,
	)
}

package web_test

import (
	"net/http"
	"testing"
	"time"

	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/protocol"
)

func (f *officialFixture) draftPage(d *testDevice, ref meeting.OfficialRef, query string) (out protocol.DraftPage, status int) {
	status = d.callJSON("GET", f.path(ref, "/draft")+query, nil, &out)
	return out, status
}

func TestOnlyASecretaryOfTheDocumentGetsItsDraftPages(t *testing.T) { // [O18]
	f := newOfficialFixture(t, servertest.New(t))
	const first = "&page=1&width=440"
	for _, ref := range []meeting.OfficialRef{minutesRef, restrictedMinutesRef} {
		if got, status := f.draftPage(f.secretary, ref, first); status != http.StatusOK || got.Pages != 1 || len(got.Image) == 0 {
			t.Errorf("%v: status %d, %d pages, %d bytes", ref, status, got.Pages, len(got.Image))
		}
	}

	for name, d := range map[string]*testDevice{"chair": f.chair, "delegate": f.delegate, "guest": f.guest} {
		if got, status := f.draftPage(d, minutesRef, first); status == http.StatusOK || len(got.Image) > 0 {
			t.Errorf("the %s gets a draft page", name)
		}
	}

	for _, query := range []string{"", "&page=0&width=440", "&page=1&width=199", "&page=1&width=1601"} {
		if _, status := f.draftPage(f.secretary, minutesRef, query); status != http.StatusBadRequest {
			t.Errorf("%q: status %d", query, status)
		}
	}
}

func TestSecretaryOutsideTheAudienceGetsNoDraftPageOfARestrictedItem(t *testing.T) { // [O18]
	r := servertest.New(t)
	secretary, _, _ := prepareMeeting(t, r)
	f := &officialFixture{t: t, meetingID: testMeetingID}
	other := newSignedInDevice(t, r, servertest.Delegate)
	participant := meeting.Participant{Person: servertest.Delegate, Roles: []meeting.Role{meeting.Secretary}}
	secretary.runCommand(testMeetingID, meeting.SetParticipant{Participant: participant})
	newSignedInDevice(t, r, servertest.Chair).runCommand(testMeetingID, meeting.OpenSitting{})

	for ref, want := range map[meeting.OfficialRef]int{minutesRef: http.StatusOK, restrictedMinutesRef: http.StatusNotFound} {
		if _, status := f.draftPage(other, ref, "&page=1&width=440"); status != want {
			t.Errorf("%v: status %d, want %d", ref, status, want)
		}
	}
}

func TestDraftPagesShowAnOwnText(t *testing.T) { // [O18]
	f := newOfficialFixture(t, servertest.New(t))
	own := f.secretary.upload("own.pdf", servertest.PDF("Biên bản tự soạn", 3))
	settings := official.Settings{Source: official.File{Hash: own.Hash}}

	f.secretary.expectStatus(
		"PUT",
		f.path(minutesRef, "/settings"),
		protocol.ConfigureOfficial{Version: 1, Settings: settings},
		http.StatusOK,
	)

	for query, hasImage := range map[string]bool{"&page=3&width=440": true, "&page=4&width=440": false} {
		got, status := f.draftPage(f.secretary, minutesRef, query)
		if status != http.StatusOK || got.Pages != 3 || len(got.Image) > 0 != hasImage {
			t.Errorf("%s: status %d, %d pages, %d bytes", query, status, got.Pages, len(got.Image))
		}
	}
}

func TestArchivePackageIsRememberedUntilAnotherDocumentIsIssued(t *testing.T) { // [X10]
	f := newOfficialFixture(t, servertest.New(t))
	statusAfter := func(request protocol.ExportRequest) (out protocol.ArchiveStatus) {
		t.Helper()
		if _, _, err := f.secretary.tryDownload(f.secretary.createExport(request)); err != nil {
			t.Fatal(err)
		}
		f.secretary.callJSON("GET", "/v1/meetings/"+testMeetingID+"/archive", nil, &out)
		return out
	}
	if got := statusAfter(packRequest); !got.At.IsZero() {
		t.Errorf("a pack counts as archiving: %+v", got)
	}
	if got := statusAfter(archiveRequest); got.At.IsZero() || got.Number != "07.VP" || got.By == "" || got.Outdated {
		t.Errorf("after archiving: %+v", got)
	}

	f.room.AdvanceClock(time.Minute)
	f.issue(minutesRef, 1)
	if got := statusAfter(packRequest); !got.Outdated {
		t.Errorf("after issuing the minutes: %+v", got)
	}
	if got := statusAfter(archiveRequest); got.Outdated {
		t.Errorf("after archiving again: %+v", got)
	}
}

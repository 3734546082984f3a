package web_test

import (
	"bytes"
	"net/http"
	"strings"
	"testing"
	"time"

	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// erasableFiles returns the entries that match a query.
func (d *testDevice) erasableFiles(query string) []protocol.ErasableFile {
	d.t.Helper()
	var found protocol.ErasableFiles
	d.callJSON("GET", "/v1/erasable-files?q="+query, nil, &found)
	return found.Files
}

// submitOwnText submits a resolution with an own text that contains erasedMarker.
func submitOwnText(t *testing.T) (*officialFixture, official.Version) {
	t.Helper()
	f := newOfficialFixture(t, servertest.New(t))
	f, draft := f.withSession(official.CommitteeBody, f.chair)
	own := f.secretary.upload("own.pdf", append(draft, "\n%"+erasedMarker+"\n"...)).Hash
	f.configure(adoptedDraftRef, official.Settings{Source: official.File{Hash: own}})
	return f, f.step(f.secretary, adoptedDraftRef, "/submit", protocol.SubmitOfficial{Version: 1})
}

func TestApprovalProtectsAnOfficialTextAndItsSource(t *testing.T) { // [H60]
	f, v := submitOwnText(t)
	f.step(f.chair, adoptedDraftRef, "/approve", protocol.OfficialFile{Version: 1, Hash: v.File.Hash})
	for _, hash := range []string{v.File.Hash, v.Source.Hash} {
		f.secretary.expectError("PUT", "/v1/erasures/"+hash, anyErasure, http.StatusUnprocessableEntity, protocol.CodeOfficialRecord)
		if bytes.Contains(f.secretary.rawGet("/v1/erasable-files"), []byte(hash)) {
			t.Error("a protected file is offered")
		}
	}
}

func TestErasedSubmissionIsNotApprovedAndIsSubmittedAgain(t *testing.T) { // [H60] [O5]
	f := newOfficialFixture(t, servertest.New(t))
	v := f.step(f.secretary, minutesRef, "/submit", protocol.SubmitOfficial{Version: 1})
	isInInbox := func(hash string) bool { return strings.Contains(string(f.chair.rawGet("/v1/meetings")), hash) }
	if found := f.secretary.erasableFiles("bien"); len(found) != 1 || found[0].Name != "Biên bản" || !isInInbox(v.File.Hash) {
		t.Fatalf("the chair is not asked, or the erasable files are %+v", found)
	}

	f.secretary.erase(v.File.Hash, 1)
	approval := protocol.OfficialFile{Version: 1, Hash: v.File.Hash}
	f.chair.expectError("POST", f.path(minutesRef, "/approve"), approval, http.StatusNotFound, string(meeting.NotFound))
	if isInInbox(v.File.Hash) || !f.status(f.secretary, minutesRef).Outdated {
		t.Error("the chair is still asked to approve, or the secretary is not asked to submit")
	}

	f.room.AdvanceClock(time.Minute) // the file states its time
	again := f.step(f.secretary, minutesRef, "/submit", protocol.SubmitOfficial{Version: 1})
	if again.File == v.File || !isInInbox(again.File.Hash) {
		t.Fatalf("the second submission has the erased file, or the chair is not asked: %+v", again)
	}
	f.step(f.chair, minutesRef, "/approve", protocol.OfficialFile{Version: 1, Hash: again.File.Hash})
}

func TestAnotherSecretaryErasesASubmittedText(t *testing.T) { // [H60]
	f, v := submitOwnText(t)
	other := addPersonWithRole(t, f.room, roster.Secretary)
	if found := other.erasableFiles("quyet"); len(found) > 0 {
		t.Errorf("a room secretary outside the meeting is offered %+v", found)
	}

	other.runCommand(f.meetingID, meeting.TakeOver{})
	other.wantOffer("quyet", v.Source.Hash, 1, "[{Nghị quyết fair_copy false}]")
	other.erase(v.Source.Hash, 1)
	wantErased(t, f.room, v.Source.Hash, v.File.Hash)
}

package web_test

import (
	"bytes"
	"fmt"
	"net/http"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"

	"phonghop/server/internal/engine"
	"phonghop/server/internal/files/document"
	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/security"
	"phonghop/shared/protocol"
)

// turn stores a turned copy of a file, without adding it anywhere.
func (d *testDevice) turn(item, hash string) string {
	d.t.Helper()
	var turned protocol.UploadResponse
	path := filePath(testMeetingID, item, hash) + "/rotated"
	if status := d.callJSON("POST", path, protocol.RotatePagesRequest{Degrees: 90}, &turned); status != http.StatusCreated {
		d.t.Fatalf("turn: status %d", status)
	}
	return turned.Hash
}

// addVersion replaces a document of the item "open", and returns hash.
func (d *testDevice) addVersion(document meeting.DocumentID, hash string) string {
	d.t.Helper()
	d.runCommand(testMeetingID, meeting.ReplaceDocument{Item: "open", Document: document, Hash: hash, Name: "nham.pdf"})
	return hash
}

// attachAndTurn adds the document "wrong", which contains erasedMarker, and a turned copy as its second version.
func (d *testDevice) attachAndTurn() (upload, turned string) {
	d.t.Helper()
	upload = d.upload("nham.pdf", servertest.PDF(erasedMarker, 1)).Hash
	d.runCommand(testMeetingID, meeting.AttachDocument{Item: "open", Document: "wrong", Hash: upload, Name: "nham.pdf"})
	return upload, d.addVersion("wrong", d.turn("open", upload))
}

// wantOffer checks the only entry that matches a query.
func (d *testDevice) wantOffer(query, hash string, places int, related string) {
	d.t.Helper()
	found := d.erasableFiles(query)
	if len(found) != 1 || found[0].Hash != hash || found[0].Places != places || fmt.Sprint(found[0].Related) != related {
		d.t.Fatalf("erasable files: %+v, want %s in %d places with %s", found, hash, places, related)
	}
}

// wantErased finishes the erasures, and checks that they have erased exactly these hashes.
func wantErased(t *testing.T, r *servertest.Room, hashes ...string) {
	t.Helper()
	if err := r.Services().Erasure.Finish(t.Context()); err != nil {
		t.Fatal(err)
	}

	want := map[string]bool{}
	for _, hash := range hashes {
		want[hash] = true
	}
	if got := r.Services().Registry.Roster().State().ErasedFiles; fmt.Sprint(got) != fmt.Sprint(want) {
		t.Fatalf("erased: %v, want %v", got, want)
	}
}

func wantNoMarkedFile(t *testing.T, r *servertest.Room) {
	t.Helper()
	if found := filesWithText(t, filepath.Join(r.Dir(), "documents"), erasedMarkerEnd); len(found) > 0 {
		t.Errorf("the marker is in %q", found)
	}
}

func TestUnapprovedTextIsErasedWithItsFairCopy(t *testing.T) { // [H60] [H60a]
	submitAdopted := func(f *officialFixture) official.Version {
		f.configure(adoptedDraftRef, official.Settings{})
		return f.step(f.secretary, adoptedDraftRef, "/submit", protocol.SubmitOfficial{Version: 1})
	}

	for name, takeBack := range map[string]func(*officialFixture, official.Version){
		"waiting": func(*officialFixture, official.Version) {},
		"returned": func(f *officialFixture, v official.Version) {
			command := meeting.ReturnOfficial{OfficialRef: adoptedDraftRef, Version: 1, Hash: v.File.Hash, Reason: "Nhầm"}
			f.chair.runCommand(f.meetingID, command)
		},
		"replaced by an approved text": func(f *officialFixture, _ official.Version) {
			f.step(f.chair, adoptedDraftRef, "/approve", protocol.OfficialFile{Version: 1, Hash: submitAdopted(f).File.Hash})
		},
	} {
		t.Run(name, func(t *testing.T) {
			f, v := submitOwnText(t)
			takeBack(f, v)
			f.secretary.wantOffer("quyet", v.Source.Hash, 1, "[{Nghị quyết fair_copy false}]")

			f.secretary.erase(v.Source.Hash, 1)
			wantErased(t, f.room, v.Source.Hash, v.File.Hash)
			wantNoMarkedFile(t, f.room)

			if !f.status(f.secretary, adoptedDraftRef).Document.Latest().IsFrozen() {
				sameText := protocol.SubmitOfficial{Version: 1}
				f.secretary.expectError("POST", f.path(adoptedDraftRef, "/submit"), sameText, http.StatusGone, "document_erased")
				f.step(f.chair, adoptedDraftRef, "/approve", protocol.OfficialFile{Version: 1, Hash: submitAdopted(f).File.Hash})
			}
		})
	}
}

func TestErasureIncludesAllThatWasMadeFromTheUpload(t *testing.T) { // [H60a] [H62a]
	r := servertest.New(t)
	secretary, _, _ := prepareMeeting(t, r)
	member := newSignedInDevice(t, r, servertest.Delegate)
	upload, once := secretary.attachAndTurn()
	twice := secretary.addVersion("wrong", secretary.turn("open", once))
	unattached := secretary.turn("open", twice)
	own := member.putOnOwnShelf(upload)
	corrected := secretary.upload("a.pdf", servertest.PDF("corrected", 1)).Hash
	secretary.runCommand(testMeetingID, meeting.ReplaceDocument{Item: "open", Document: "wrong", Hash: corrected, Name: "dung.pdf"})

	original := document.OriginalFile{Hash: strings.Repeat("0", 64), Name: "a.docx", SizeBytes: 1}
	if err := r.DocumentStore().PutOriginal(t.Context(), upload, original); err != nil {
		t.Fatal(err)
	}

	if found := secretary.erasableFiles("nham"); len(found) != 1 || found[0].Places != 2 || len(found[0].Related) != 3 {
		t.Fatalf("erasable files: %+v", found)
	}

	onePlace := protocol.EraseFileRequest{Reason: "Tải nhầm", Places: 1}
	secretary.expectError("PUT", "/v1/erasures/"+twice, onePlace, http.StatusUnprocessableEntity, protocol.CodeUsedElsewhere)
	secretary.erase(twice, 2)
	secretary.erase(upload, 2) // a repeat
	wantErased(t, r, upload, original.Hash, once, twice, unattached)
	wantNoMarkedFile(t, r)
	member.expectError("GET", filePath(testMeetingID, "open", upload), nil, http.StatusGone, "document_erased")
	member.expectError("GET", pathOf(own), nil, http.StatusGone, "document_erased")
	member.expectStatus("GET", filePath(testMeetingID, "open", corrected), nil, http.StatusOK)
	if e := secretary.onlyErasure(r); e.State != protocol.ErasureErased || len(e.Related) != 3 {
		t.Errorf("erasure: %+v", e)
	}

	secretary.expectStatus("POST", "/v1/erasures/"+twice+"/upload-permission", nil, http.StatusOK)
	secretary.upload("nham.pdf", servertest.PDF(erasedMarker, 1))
	secretary.turn("open", upload)
	wantErased(t, r, original.Hash, twice, unattached)
}

func TestTurnedCopyThatWasVotedOnIsKept(t *testing.T) { // [H60a]
	r := servertest.New(t)
	secretary, upload, _ := prepareMeeting(t, r)
	turned := secretary.addVersion("d1", secretary.turn("open", upload))
	chair := newSignedInDevice(t, r, servertest.Chair)
	chair.runCommand(testMeetingID, meeting.OpenSitting{})
	chair.runCommand(testMeetingID, meeting.SetItemState{Item: "open", To: meeting.Running})
	secretary.runCommand(testMeetingID, voteAboutFirstDocument())
	chair.runCommand(testMeetingID, meeting.OpenVote{Item: "open", Vote: "v"})

	secretary.wantOffer("bao-cao", upload, 1, "[{nham.pdf turned true}]")
	secretary.expectError("PUT", "/v1/erasures/"+turned, anyErasure, http.StatusUnprocessableEntity, protocol.CodeOfficialRecord)
	secretary.erase(upload, 1)
	wantErased(t, r, upload)
	chair.expectStatus("GET", filePath(testMeetingID, "open", turned), nil, http.StatusOK)
}

func TestSecondPersonApprovesTheWholeUpload(t *testing.T) { // [H60a] [H61] [H63]
	r := servertest.New(t)
	secretary, upload, _ := prepareMeeting(t, r)
	hidden := secretary.turn("open", upload)
	secretary.runCommand(testMeetingID, meeting.AttachDocument{Item: "closed", Document: "turned", Hash: hidden, Name: "bi-mat.pdf"})

	second := roster.Person{ID: "second", Name: "Người thứ hai"}.WithRoles(roster.Secretary)
	if err := r.Services().AddPerson(t.Context(), second, servertest.PIN); err != nil {
		t.Fatal(err)
	}

	reviewer := newSignedInDevice(t, r, "second")
	requester := addPersonWithRole(t, r, roster.Secretary) // outside the audience of the item "closed"
	requester.runCommand(testMeetingID, meeting.TakeOver{})
	setSecurityProfile(t, r, security.Level2)

	requester.wantOffer("", upload, 2, "[{ turned false}]")
	requester.erase(upload, 2)
	wantErased(t, r)
	if e := reviewer.onlyErasure(r); fmt.Sprint(e.Related) != "[{ turned false}]" {
		t.Errorf("the second person sees %+v", e)
	}

	var later protocol.UploadResponse
	requester.callJSON("POST", filePath(testMeetingID, "open", upload)+"/rotated", protocol.RotatePagesRequest{Degrees: 180}, &later)
	reviewer.expectStatus("POST", "/v1/erasures/"+upload+"/approval", nil, http.StatusOK)
	wantErased(t, r, upload, hidden, later.Hash)
}

func TestUploaderErasesOnlyAFamilyThatNobodyElseUses(t *testing.T) { // [H60] [H60a]
	r := servertest.New(t)
	secretary, _, _ := prepareMeeting(t, r)
	participant := meeting.Participant{Person: servertest.Delegate, Roles: []meeting.Role{meeting.Secretary}}
	secretary.runCommand(testMeetingID, meeting.SetParticipant{Participant: participant})
	uploader := newSignedInDevice(t, r, servertest.Delegate)
	upload, turned := uploader.attachAndTurn()

	shared := uploader.upload("b.pdf", servertest.PDF("shared", 1)).Hash
	uploader.runCommand(testMeetingID, meeting.AttachDocument{Item: "open", Document: "shared", Hash: shared, Name: "b.pdf"})
	secretary.addVersion("shared", secretary.turn("open", shared))
	uploader.expectError("PUT", "/v1/erasures/"+shared, anyErasure, http.StatusNotFound, protocol.CodeNotFound)
	if found := uploader.erasableFiles(""); len(found) != 1 || len(found[0].Related) != 1 {
		t.Fatalf("erasable files: %+v", found)
	}

	uploader.erase(turned, 1)
	wantErased(t, r, upload, turned)

	// Asking for the other file each time must not avoid the daily limit.
	uploader.expectStatus("POST", "/v1/erasures/"+turned+"/upload-permission", nil, http.StatusOK)
	uploader.upload("nham.pdf", servertest.PDF(erasedMarker, 1))
	uploader.turn("open", upload)
	uploader.expectError("PUT", "/v1/erasures/"+upload, anyErasure, http.StatusUnprocessableEntity, protocol.CodeErasureLimit)
}

func TestErasureOfAFamilyIsCompletedAfterACrash(t *testing.T) { // [H62]
	r := servertest.New(t)
	secretary, _, _ := prepareMeeting(t, r)
	upload, turned := secretary.attachAndTurn()
	r.StopBackgroundJobs()

	log := r.EventLog()
	var events atomic.Int32
	log.BeforeAppend(func(b engine.LogWriteBatch) {
		if bytes.Contains(b.Entries[0].Body, []byte(roster.FileErased{}.Kind())) && events.Add(1) == 2 {
			log.FailNext(engine.ErrStorageFull)
		}
	})

	status := secretary.callJSON("PUT", "/v1/erasures/"+turned, anyErasure, nil)
	if erased := r.Services().Registry.Roster().State().ErasedFiles; status == http.StatusOK || len(erased) != 1 {
		t.Fatalf("status %d; erased before the restart: %v", status, erased)
	}

	r.Stop()
	r.Start()
	wantErased(t, r, upload, turned)
	wantNoMarkedFile(t, r)
}

// The vote opens after the request was checked, and before its first event.
func TestFamilyIsRestoredIfAVoteOnOneFileOvertakesTheErasure(t *testing.T) { // [H62]
	r := servertest.New(t)
	secretary, upload, _ := prepareMeeting(t, r)
	turned := secretary.addVersion("d1", secretary.turn("open", upload))
	chair := newSignedInDevice(t, r, servertest.Chair)
	chair.runCommand(testMeetingID, meeting.OpenSitting{})
	chair.runCommand(testMeetingID, meeting.SetItemState{Item: "open", To: meeting.Running})
	secretary.runCommand(testMeetingID, voteAboutFirstDocument())

	var hasVoted atomic.Bool
	r.EventLog().BeforeAppend(func(b engine.LogWriteBatch) {
		if bytes.Contains(b.Entries[0].Body, []byte(roster.FileErased{}.Kind())) && !hasVoted.Swap(true) {
			if err := r.Execute(testMeetingID, servertest.Chair, meeting.OpenVote{Item: "open", Vote: "v"}); err != nil {
				t.Error(err)
			}
		}
	})

	secretary.expectError("PUT", "/v1/erasures/"+upload, anyErasure, http.StatusUnprocessableEntity, protocol.CodeUsedElsewhere)
	wantErased(t, r)
	chair.expectStatus("GET", filePath(testMeetingID, "open", turned), nil, http.StatusOK)
}

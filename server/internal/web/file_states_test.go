package web_test

import (
	"bytes"
	"errors"
	"net/http"
	"strings"
	"testing"

	"phonghop/server/internal/store/kvstore"
	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

func (d *testDevice) fileStates(request protocol.FileStatesRequest) (out protocol.FileStates) {
	d.t.Helper()
	if status := d.callJSON("POST", "/v1/file-states", request, &out); status != 200 {
		d.t.Fatalf("file states: status %d", status)
	}
	return out
}

func (d *testDevice) deliveries(item, document string) (out protocol.Deliveries) {
	d.t.Helper()
	path := "/v1/meetings/" + testMeetingID + "/items/" + item + "/deliveries/" + document
	if status := d.callJSON("GET", path, nil, &out); status != 200 {
		d.t.Fatalf("deliveries: status %d", status)
	}
	return out
}

// putOnOwnShelf adds a file to the delegate's private shelf, and returns its place there.
func (d *testDevice) putOnOwnShelf(hash string) protocol.FileRef {
	d.t.Helper()
	shelf := meeting.PrivateShelfID(servertest.Delegate)
	d.runCommand(shelf, createShelfCommand(meeting.ForPrivateLibrary))
	d.runCommand(shelf, meeting.AddItem{ID: "folder", Details: meeting.ItemDetails{Title: "Riêng"}})
	d.runCommand(shelf, meeting.AttachDocument{Item: "folder", Document: "d", Hash: hash, Name: "a.pdf"})
	return protocol.FileRef{Meeting: shelf, Item: "folder", Hash: hash}
}

func pathOf(ref protocol.FileRef) string { return filePath(ref.Meeting, string(ref.Item), ref.Hash) }

// findsMarker reports whether a search of all meetings and shelves finds the marked text.
func (d *testDevice) findsMarker() bool {
	d.t.Helper()
	_, data := d.fetch("/v1/search?q=report&library=1")
	return bytes.Contains(data, []byte(contentMarker))
}

func TestRulesLastUntilASecretaryLiftsThem(t *testing.T) { // [A24]
	for name, rules := range map[string]meeting.Handling{"recalled": {Recall: meeting.RecallNow}, "only watermarked": {Watermark: true}} {
		t.Run(name, func(t *testing.T) {
			r := servertest.New(t)
			secretary, _, _ := prepareMeeting(t, r)
			hash := secretary.attachMarked(meeting.Handling{})
			member := newSignedInDevice(t, r, servertest.Delegate)
			own := member.putOnOwnShelf(hash)
			member.expectStatus("GET", pathOf(own), nil, 200)
			if err := r.Services().Documents.WaitIdle(t.Context()); err != nil {
				t.Fatal(err)
			}

			secretary.runCommand(testMeetingID, setRules(rules))
			secretary.runCommand(testMeetingID, meeting.RemoveDocument{Item: "open", Document: "d3"})
			r.Stop()
			r.Start()
			member.expectError("GET", pathOf(own), nil, 403, string(meeting.ConfidentialElsewhere))
			if member.findsMarker() {
				t.Error("search finds the copy on the shelf")
			}
			if d := secretary.deliveries("open", "d3").Devices; len(d) != 1 || !d[0].Unconfirmed || !d[0].Downloaded {
				t.Errorf("want the device that saved the copy from the shelf: %+v", d)
			}

			var recalls protocol.Recalls
			secretary.callJSON("GET", "/v1/recalls", nil, &recalls)
			if d := recalls.Documents; len(d) != 1 || d[0].Name != "a.pdf" || d[0].Document != "d3" {
				t.Fatalf("recalls: %+v", d)
			}

			const lift = "/v1/meetings/" + testMeetingID + "/items/open/recalls/d3"
			member.expectStatus("DELETE", lift, nil, 403)
			secretary.callJSON("DELETE", lift, nil, &recalls)
			member.expectStatus("GET", pathOf(own), nil, 200)
			if len(recalls.Documents) > 0 || !member.findsMarker() {
				t.Errorf("after the lifting, search does not find the copy, or it is still listed: %+v", recalls)
			}
		})
	}
}

func TestRulesOutlastTheirItemAndTheirDraft(t *testing.T) { // [A24]
	for _, removal := range []meeting.Command{meeting.RemoveItem{ID: "i"}, meeting.Discard{Reason: "Không họp"}} {
		t.Run(removal.Kind(), func(t *testing.T) {
			r := servertest.New(t)
			secretary, _, _ := prepareMeeting(t, r)
			hash := secretary.attachMarked(meeting.Handling{})
			secretary.runCommand("m2", meeting.Create{Description: meeting.Description{Title: "Phiên khác"}})
			secretary.runCommand("m2", meeting.AddItem{ID: "i", Type: meeting.ItemReport, Details: meeting.ItemDetails{Title: "Khác"}})
			recalled := meeting.Handling{Recall: meeting.RecallNow}
			secretary.runCommand("m2", meeting.AttachDocument{Item: "i", Document: "d", Hash: hash, Name: "a.pdf", Handling: recalled})

			secretary.runCommand("m2", removal)
			secretary.expectError("GET", filePath(testMeetingID, "open", hash), nil, 403, string(meeting.ConfidentialElsewhere))
			var recalls protocol.Recalls
			secretary.callJSON("GET", "/v1/recalls", nil, &recalls)
			if len(recalls.Documents) != 1 {
				t.Errorf("recalls: %+v", recalls)
			}

			secretary.callJSON("DELETE", "/v1/meetings/m2/items/i/recalls/d", nil, nil)
			secretary.expectStatus("GET", filePath(testMeetingID, "open", hash), nil, 200)
		})
	}
}

func TestTurnedCopySharesTheRulesOfItsSource(t *testing.T) { // [A23]
	r := servertest.New(t)
	secretary, _, _ := prepareMeeting(t, r)
	hash := secretary.attachMarked(meeting.Handling{})
	var turned protocol.UploadResponse
	secretary.callJSON("POST", filePath(testMeetingID, "open", hash)+"/rotated", protocol.RotatePagesRequest{Degrees: 90}, &turned)
	secretary.runCommand(testMeetingID, meeting.AttachDocument{Item: "closed", Document: "turned", Hash: turned.Hash, Name: "a.pdf"})
	path := filePath(testMeetingID, "closed", turned.Hash)
	secretary.expectStatus("GET", path, nil, 200)

	secretary.runCommand(testMeetingID, setRules(meeting.Handling{Recall: meeting.RecallNow}))
	r.Stop()
	r.Start()
	secretary.expectError("GET", path, nil, 403, string(meeting.ConfidentialElsewhere))
}

func TestDeviceLearnsOnlyTheStatesOfItsOwnFiles(t *testing.T) { // [A25] [H62]
	r := servertest.New(t)
	secretary, _, hidden := prepareMeeting(t, r)
	erased := secretary.upload("a.pdf", markedPDF()).Hash
	secretary.runCommand(testMeetingID, meeting.AttachDocument{Item: "closed", Document: "d3", Hash: erased, Name: "a.pdf"})
	member := newSignedInDevice(t, r, servertest.Delegate)
	socket := member.connect(protocol.Position{Stream: protocol.RoomStream})
	socket.readUntil(protocol.TypeStream)

	rules := meeting.Handling{Watermark: true}
	secretary.runCommand(testMeetingID, meeting.SetDocumentHandling{Item: "closed", Document: "d2", Handling: rules})
	secretary.callJSON("PUT", "/v1/erasures/"+erased, protocol.EraseFileRequest{Reason: "Tải nhầm"}, nil)
	event := socket.readUntil(protocol.TypeEvent).Body
	snapshot := member.connect(protocol.Position{Stream: protocol.RoomStream}).readUntil(protocol.TypeStream).Snapshot
	if bytes.Contains(event, []byte(erased)) || bytes.Contains(snapshot, []byte(erased)) {
		t.Errorf("the room's stream names the erased file: %s", event)
	}

	var request protocol.FileStatesRequest
	for _, hash := range []string{hidden, erased} {
		for _, item := range []meeting.ItemID{"open", "closed"} {
			ref := protocol.FileRef{Meeting: testMeetingID, Item: item, Hash: hash}
			request.Files = append(request.Files, ref)
			request.Stored = append(request.Stored, protocol.FileCopy{FileRef: ref})
		}
	}

	if got := member.fileStates(request); len(got.States) > 0 || len(got.Delete) != len(request.Stored) {
		t.Errorf("a member outside the audience: %+v", got)
	}
	if got := secretary.fileStates(protocol.FileStatesRequest{Files: request.Files}); len(got.States) != 2 {
		t.Errorf("the secretary: %+v", got)
	}
}

func TestDeliveriesIncludeEveryFormAndOnlyProtectedFiles(t *testing.T) { // [A25]
	r := servertest.New(t)
	secretary, _, _ := prepareMeeting(t, r)
	hash := secretary.attachMarked(meeting.Handling{})
	newSignedInDevice(t, r, servertest.Delegate).fetch(filePath(testMeetingID, "open", hash) + "?prefetch=1")
	newSignedInDevice(t, r, servertest.Chair).export(packRequest)
	newOtherSystem(secretary, "portal").fetch("/api/v1/meetings/" + testMeetingID + "/files/" + hash)
	if d := secretary.deliveries("open", "d3").Devices; len(d) > 0 {
		t.Errorf("the secretary learns who reads an ordinary document: %+v", d)
	}

	secretary.runCommand(testMeetingID, setRules(meeting.Handling{Recall: meeting.RecallNow}))
	got := secretary.deliveries("open", "d3")
	for _, d := range got.Devices {
		if !d.Unconfirmed || d.Downloaded != (d.Person != servertest.Delegate) {
			t.Errorf("%+v", d)
		}
	}
	if len(got.Devices) != 3 || !got.IncompleteBefore.IsZero() {
		t.Errorf("want a complete list of three: %+v", got)
	}
}

func TestDeliveriesOfTheFirstReleaseAreKept(t *testing.T) { // [A25]
	r := servertest.New(t)
	secretary, _, _ := prepareMeeting(t, r)
	hash := secretary.attachMarked(meeting.Handling{Recall: meeting.RecallNow})
	stored := `{"meeting":"m1","item":"open","hash":"` + hash + `","person":"p-an","name":"Trần Thị An",` +
		`"device":{"id":"d-7f3a","name":"iPad"},"at":"2026-11-24T01:10:00Z","downloaded":true}`
	kv := r.Services().KV
	err := errors.Join(
		kv.Put(t.Context(), kvstore.File{Name: "delivery/0a", At: r.Now(), Data: []byte(stored)}),
		kv.Delete(t.Context(), "deliveries-since"),
	)
	if err != nil {
		t.Fatal(err)
	}

	for range 2 {
		r.Stop()
		r.Start()
		got := secretary.deliveries("open", "d3")
		if d := got.Devices; len(d) != 1 || d[0].Device.Name != "iPad" || !d[0].Unconfirmed || !d[0].Downloaded {
			t.Errorf("devices: %+v", d)
		}
		if got.IncompleteBefore.IsZero() {
			t.Error("the list does not say that it may be incomplete")
		}
	}
}

func TestLiftingLeavesTheRulesOfANewDocumentWithTheSameID(t *testing.T) { // [A24]
	r := servertest.New(t)
	secretary, _, _ := prepareMeeting(t, r)
	rules := meeting.Handling{NoDownload: true}
	secretary.attachMarked(rules)
	secretary.runCommand(testMeetingID, meeting.RemoveDocument{Item: "open", Document: "d3"})
	other := secretary.upload("b.pdf", servertest.PDF("Khác", 1)).Hash
	secretary.runCommand(testMeetingID, meeting.AttachDocument{Item: "open", Document: "d3", Hash: other, Name: "b.pdf", Handling: rules})

	secretary.expectError("DELETE", "/v1/meetings/"+testMeetingID+"/items/open/recalls/d3", nil, 409, string(meeting.InUse))
	newSignedInDevice(t, r, servertest.Delegate).expectStatus("GET", filePath(testMeetingID, "open", other), nil, 403)
}

func TestDeliveriesOfAnErasedFileIncludeItsOtherPlaces(t *testing.T) { // [A25]
	r := servertest.New(t)
	secretary, _, _ := prepareMeeting(t, r)
	hash := secretary.attachMarked(meeting.Handling{})
	member := newSignedInDevice(t, r, servertest.Delegate)
	member.expectStatus("GET", pathOf(member.putOnOwnShelf(hash)), nil, 200)

	secretary.erase(hash, 2)
	if d := secretary.deliveries("open", "d3").Devices; len(d) != 1 || !d[0].Unconfirmed || !d[0].Downloaded {
		t.Errorf("want the device that saved the copy from the shelf: %+v", d)
	}
}

func TestDeliveriesIncludeCleanCopiesFromAPlaceThatGotRulesLater(t *testing.T) { // [A25]
	r := servertest.New(t)
	secretary, _, _ := prepareMeeting(t, r)
	hash := secretary.attachMarked(meeting.Handling{})
	secretary.runCommand(testMeetingID, meeting.AttachDocument{Item: "closed", Document: "copy", Hash: hash, Name: "a.pdf"})
	newSignedInDevice(t, r, servertest.Delegate).expectStatus("GET", filePath(testMeetingID, "open", hash), nil, 200)

	recall := meeting.Handling{Recall: meeting.RecallNow}
	secretary.runCommand(testMeetingID, meeting.SetDocumentHandling{Item: "closed", Document: "copy", Handling: recall})
	secretary.runCommand(testMeetingID, setRules(meeting.Handling{Watermark: true}))
	if d := secretary.deliveries("closed", "copy").Devices; len(d) != 1 || !d[0].Unconfirmed {
		t.Errorf("want the device that still has a clean copy: %+v", d)
	}
}

func TestErasedDocumentIsListedWhileItsRulesBlockAKeptCopy(t *testing.T) { // [A24] [H60a]
	r := servertest.New(t)
	secretary, upload, _ := prepareMeeting(t, r)
	turned := secretary.addVersion("d1", secretary.turn("open", upload))
	chair := newSignedInDevice(t, r, servertest.Chair)
	chair.runCommand(testMeetingID, meeting.OpenSitting{})
	chair.runCommand(testMeetingID, meeting.SetItemState{Item: "open", To: meeting.Running})
	secretary.runCommand(testMeetingID, voteAboutFirstDocument())
	chair.runCommand(testMeetingID, meeting.OpenVote{Item: "open", Vote: "v"})

	rules := meeting.Handling{Watermark: true}
	secretary.runCommand(testMeetingID, meeting.AttachDocument{Item: "closed", Document: "x", Hash: upload, Name: "a.pdf", Handling: rules})
	secretary.runCommand(testMeetingID, meeting.RemoveDocument{Item: "closed", Document: "x"})
	secretary.erase(upload, 2)
	chair.expectError("GET", filePath(testMeetingID, "open", turned), nil, 403, string(meeting.ConfidentialElsewhere))

	var recalls protocol.Recalls
	secretary.callJSON("GET", "/v1/recalls", nil, &recalls)
	if len(recalls.Documents) != 1 {
		t.Fatalf("nothing offers to lift the rules: %+v", recalls)
	}

	secretary.callJSON("DELETE", "/v1/meetings/"+testMeetingID+"/items/closed/recalls/x", nil, nil)
	chair.expectStatus("GET", filePath(testMeetingID, "open", turned), nil, 200)
}

// With a copy in their own meeting, a member could give the file rules there, and read it after the recall is applied again.
func TestMemberCannotCopyAFileThatIsHeldAfterARestore(t *testing.T) { // [E18] [A23]
	r := servertest.New(t)
	secretary, _, _ := prepareMeeting(t, r)
	hash := secretary.attachMarked(meeting.Handling{})
	secretary.runCommand("m2", meeting.Create{Description: meeting.Description{Title: "Phiên khác"}})
	secretary.runCommand("m2", meeting.AddItem{ID: "i", Type: meeting.ItemReport, Details: meeting.ItemDetails{Title: "Khác"}})
	participant := meeting.Participant{Person: servertest.Delegate, Roles: []meeting.Role{meeting.Secretary}}
	secretary.runCommand("m2", meeting.SetParticipant{Participant: participant})

	backup := r.Backup()
	secretary.runCommand(testMeetingID, setRules(meeting.Handling{Recall: meeting.RecallNow}))
	r.RestoreBackupWithOldData(backup)

	attach := meeting.AttachDocument{Item: "i", Document: "d", Hash: hash, Name: "a.pdf", Handling: meeting.Handling{Watermark: true}}
	newSignedInDevice(t, r, servertest.Delegate).expectRefusal("m2", attach, 404, string(meeting.NotFound))
}

func TestOtherSystemLearnsThatAFileWasErased(t *testing.T) { // [H62]
	secretary, _, _ := prepareMeeting(t, servertest.New(t))
	hash := secretary.attachMarked(meeting.Handling{})
	portal := newOtherSystem(secretary, "portal")
	secretary.erase(hash, 1)

	const base = "/api/v1/meetings/" + testMeetingID
	portal.expectError("GET", base+"/files/"+hash, nil, http.StatusGone, string(meeting.DocumentErased))
	if list := portal.fetchBody(base + "/documents"); strings.Contains(list, hash) {
		t.Errorf("the list has the erased file: %s", list)
	}
}

func TestPackOmitsAFileThatIsErasedWhileItIsCopied(t *testing.T) { // [H62]
	r := servertest.New(t)
	secretary, _, _ := prepareMeeting(t, r)
	hash := secretary.attachMarked(meeting.Handling{})
	secretary.connect().sendCommand(protocol.PrivateStream(testMeetingID), "n", privateStrokeCommand(t, "open", "d3", "mine", 1))

	r.StopBackgroundJobs() // they would delete the stored file
	r.BeforeAnnotate = func() { secretary.erase(hash, 1) }
	_, status := secretary.export(protocol.ExportRequest{Kind: protocol.ExportPack, Meeting: testMeetingID, Notes: true})
	if len(status.Warnings) != 1 || status.Warnings[0].Code != protocol.WarningFileOmitted {
		t.Errorf("warnings: %+v", status.Warnings)
	}
}

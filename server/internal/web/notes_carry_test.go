package web_test

import (
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"phonghop/server/servertest"
	"phonghop/shared/domain/ink"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// publishNextMeeting creates the meeting "next", with a file under the title of the document d1.
func publishNextMeeting(secretary *testDevice, hash string) {
	starts := time.Now().AddDate(0, 1, 0).UTC()
	for _, c := range []meeting.Command{
		meeting.Create{Description: meeting.Description{Title: "Phiên sau", Starts: starts, Ends: starts.Add(time.Hour)}},
		meeting.SetParticipant{Participant: meeting.Participant{Person: servertest.Chair, Roles: []meeting.Role{meeting.Chair}}},
		meeting.SetParticipant{Participant: meeting.Participant{Person: servertest.Delegate}},
		meeting.AddItem{ID: "again", Type: meeting.ItemReport, Details: meeting.ItemDetails{Title: "Báo cáo"}},
		meeting.AttachDocument{Item: "again", Document: "d9", Title: "Báo cáo", Hash: hash, Name: "bao-cao.pdf"},
		meeting.Publish{},
	} {
		secretary.runCommand("next", c)
	}
}

func TestNotesFollowToARevisedDocumentWithTheirWarning(t *testing.T) { // [W11]
	revised := servertest.PDFAbout("thu chi")
	revised.Pages[0].Lines[0].Text = strings.Replace(revised.Pages[0].Lines[0].Text, "thuab", "90000", 1)
	for name, c := range map[string]struct {
		file    servertest.TextPDF
		strokes int
	}{"revised": {revised, 2}, "only the same title": {servertest.PDFAbout("dat vay"), 0}} {
		r := servertest.New(t)
		secretary, _, _ := prepareMeeting(t, r)
		hash := secretary.upload("a.pdf", servertest.PDFAbout("thu chi").Bytes()).Hash
		secretary.runCommand(testMeetingID, meeting.ReplaceDocument{Item: "open", Document: "d1", Hash: hash, Name: "a.pdf"})

		mark := ink.Stroke{ID: "mark", Page: 1, Version: 2, Tool: ink.TextHighlight}
		mark.Ink, _ = ink.Box{MinX: 85, MinY: 140, MaxX: 180, MaxY: 156}.Pack()
		delegate := newSignedInDevice(t, r, servertest.Delegate)
		delegate.connect().sendCommand(notesStream, "k1", meeting.AddStroke{Item: "open", Document: "d1", Stroke: mark})

		publishNextMeeting(secretary, secretary.upload("b.pdf", c.file.Bytes()).Hash)
		delegate.callJSON("POST", protocol.CarryOverNotes.At("next").Path, nil, nil)

		own, _ := r.Services().Notes.Notes(t.Context(), servertest.Delegate, "next")
		got := own.Layer(meeting.LayerID{Item: "again", Document: "d9"}).StrokesOnPage(0)
		isWarning := func(s ink.Stroke) bool {
			return s.AttachedTo == "mark" && s.Text == "Chỗ này đã sửa sau khi ghi."
		}
		if len(got) != c.strokes || slices.ContainsFunc(got, isWarning) != (c.strokes > 0) {
			t.Errorf("%s: %+v", name, got)
		}
	}
}

func TestNotesArriveWithAPostponedDocument(t *testing.T) { // [W11]
	r := servertest.New(t)
	secretary, hash, _ := prepareMeeting(t, r)
	delegate := newSignedInDevice(t, r, servertest.Delegate)
	socket := delegate.connect()
	point := meeting.Point{ID: "p", Document: "d1", Marks: []string{"n"}}
	socket.sendCommand(notesStream, "k1", privateStrokeCommand(t, "open", "d1", "n", 2))
	socket.sendCommand(notesStream, "k2", meeting.SetPoint{Item: "open", Point: point})

	publishNextMeeting(secretary, hash)

	path := protocol.CarryOverNotes.At("next").Path
	expect := func(d *testDevice, person string, strokes, points int) {
		t.Helper()
		status := d.callJSON("POST", path, nil, nil)
		own, err := r.Services().Notes.Notes(t.Context(), person, "next")
		got := own.Layer(meeting.LayerID{Item: "again", Document: "d9"}).StrokesOnPage(2)
		if status != http.StatusNoContent || err != nil || len(got) != strokes || len(own.Points("again")) != points {
			t.Errorf("%s: status %d, strokes %+v, points %+v, %v", person, status, got, own.Points("again"), err)
		}
	}
	expect(secretary, servertest.Secretary, 0, 0)
	expect(delegate, servertest.Delegate, 1, 1)
	expect(delegate, servertest.Delegate, 1, 1)

	socket.sendCommand(protocol.PrivateStream("next"), "k3", meeting.EraseStrokes{Item: "again", Document: "d9", IDs: []string{"n"}})
	expect(delegate, servertest.Delegate, 0, 1)
	newSignedInDevice(t, r, servertest.Guest).expectError("POST", path, nil, http.StatusNotFound, protocol.CodeNotFound)
}

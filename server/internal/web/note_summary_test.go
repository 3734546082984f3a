package web_test

import (
	"net/http"
	"slices"
	"strings"
	"testing"

	"phonghop/server/servertest"
	"phonghop/shared/domain/ink"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/protocol"
	"phonghop/test/prereq"
)

func TestNoteSummaryObeysHandlingRules(t *testing.T) { // [H24b]
	prereq.RequirePrograms(t, "pdftotext")
	const quote, note, speech = contentMarker, "bí mật n", "vốn → ≥ ✓"
	setRules := func(rules meeting.Handling) func(*testDevice, string) {
		return func(d *testDevice, _ string) {
			d.runCommand(testMeetingID, meeting.SetDocumentHandling{Item: "open", Document: "d3", Handling: rules})
		}
	}

	for name, c := range map[string]struct {
		change func(secretary *testDevice, hash string)
		want   []string
	}{
		"ordinary":    {func(*testDevice, string) {}, []string{quote, note, speech}},
		"watermark":   {setRules(meeting.Handling{Watermark: true}), []string{note, speech}},
		"no download": {setRules(meeting.Handling{NoDownload: true}), []string{speech}},
		"recalled":    {setRules(meeting.Handling{Recall: meeting.RecallNow}), []string{speech}},
		"erased":      {func(d *testDevice, hash string) { d.erase(hash, 1) }, []string{speech}},
		"confidential elsewhere": {func(d *testDevice, hash string) {
			d.makeConfidential(hash, meeting.Handling{Watermark: true})
		}, []string{speech}},
		"restricted": {func(d *testDevice, _ string) {
			d.runCommand(testMeetingID, meeting.SetAudience{
				ID:         "open",
				Restricted: true,
				Audience:   []meeting.PersonID{servertest.Secretary},
			})
		}, nil},
	} {
		t.Run(name, func(t *testing.T) {
			r := servertest.New(t)
			secretary, _, _ := prepareMeeting(t, r)
			hash := secretary.attachMarked(meeting.Handling{})
			reader := newSignedInDevice(t, r, servertest.Delegate)

			socket := reader.connect()
			stream := protocol.PrivateStream(testMeetingID)
			for _, tool := range []ink.Tool{ink.TextHighlight, ink.Rect} {
				s := ink.Stroke{ID: string(tool), Page: 1, Version: 1, Tool: tool}
				s.Ink, _ = ink.Box{MinX: 72, MinY: 72, MaxX: 172, MaxY: 84}.Pack()
				socket.sendCommand(stream, s.ID, meeting.AddStroke{Item: "open", Document: "d3", Stroke: s})
			}

			socket.sendCommand(stream, "note", privateStrokeCommand(t, "open", "d3", "n", 1))
			socket.sendCommand(stream, "speech", meeting.SetSpeakingNote{
				Item: "open",
				Text: speech + "\nភាសាខ្មែរ 😀 " + strings.Repeat("W", 99),
			})
			c.change(secretary, hash)
			path := protocol.GetNoteSummary.At(testMeetingID).Path

			own := pdfText(t, "notes "+name, reader.getPDF(path))
			others := pdfText(t, "no notes", secretary.getPDF(path))
			for _, text := range []string{quote, note, speech} {
				if strings.Contains(own, text) != slices.Contains(c.want, text) || strings.Contains(others, text) {
					t.Errorf("%q is wrong in %q or %q", text, own, others)
				}
			}
		})
	}
}

func TestNotesOnTheMinutesAreListedAndExported(t *testing.T) { // [H24b] [W7]
	prereq.RequirePrograms(t, "pdftotext")
	f := newOfficialFixture(t, servertest.New(t))
	submit := func() string {
		return f.step(f.secretary, minutesRef, "/submit", protocol.SubmitOfficial{Version: 1}).File.Hash
	}

	expect := func(want, unwanted string) {
		t.Helper()
		var list protocol.NoteList
		f.chair.callJSON("GET", "/v1/notes", nil, &list)
		text := pdfText(t, "notes on minutes", f.chair.getPDF(protocol.GetNoteSummary.At(testMeetingID).Path))
		if len(list.Meetings) != 1 || !strings.Contains(text, want) || strings.Contains(text, unwanted) {
			t.Errorf("want %q without %q in %q, and one meeting in %+v", want, unwanted, text, list)
		}
	}

	hash := submit()
	note := privateStrokeCommand(t, official.RouteItem, hash, "n", 1)
	f.chair.connect().sendCommand(protocol.PrivateStream(testMeetingID), "note", note)
	expect("bí mật n", "đã được thay")

	header, strokes := f.chair.exportAnnotated(official.RouteItem, hash, "private")
	if name := header.Get("Content-Disposition"); len(strokes) != 1 || strings.Contains(name, "document") {
		t.Errorf("exported %s as %s", describeStrokes(strokes), name)
	}

	f.mustEdit("Chủ tọa:", "Chủ tọa: người khác.")
	next := submit()
	expect("bí mật n", "đã được thay")
	if _, strokes := f.chair.exportAnnotated(official.RouteItem, next, "private"); len(strokes) == 0 || strokes[0].ID != "n" {
		t.Errorf("the next draft has %s", describeStrokes(strokes))
	}

	f.secretary.erase(next, 1)
	f.mustEdit("Chủ tọa:", "Chủ tọa: người thứ ba.")
	submit()
	first := "/v1/meetings/" + testMeetingID + "/items/" + official.RouteItem + "/documents/" + hash + "/annotated?layer=private"
	f.chair.expectError("GET", first, nil, http.StatusNotFound, protocol.CodeNotFound)
}

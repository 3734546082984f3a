package web_test

import (
	"bytes"
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/task"
	"phonghop/shared/protocol"
	"phonghop/shared/textrun"
)

// contentMarker is in the bytes, the text and the outline of the confidential file, and nowhere else.
const contentMarker = "xyzzyconfidential"

func markedPDF() []byte { return servertest.PDF("report "+contentMarker, 1) }

func filePath(meetingID, item, hash string) string {
	return "/v1/meetings/" + meetingID + "/items/" + item + "/documents/" + hash
}

// fetch returns the response to a GET request, and its body.
// responseHead is a response without its body.
type responseHead struct {
	StatusCode int
	Header     http.Header
}

func (d *testDevice) fetch(path string) (responseHead, []byte) {
	d.t.Helper()
	resp := d.do("GET", path, nil, map[string]string{"Cookie": "__Host-phonghop=" + d.token})
	defer func() { _ = resp.Body.Close() }()
	data, err := io.ReadAll(resp.Body)
	if err != nil {
		d.t.Fatal(err)
	}
	return responseHead{resp.StatusCode, resp.Header}, data
}

func (d *testDevice) expectCommandRefused(id string, c meeting.Command, status int, code meeting.Code) {
	d.t.Helper()
	d.commandCount++
	d.expectError(
		"POST",
		"/v1/meetings/"+id+"/commands",
		protocol.CommandRequest{Client: "http", Command: commandID(d.commandCount), Body: encodeCommand(d.t, c)},
		status,
		string(code),
	)
}

// attachMarked adds the marked file to the item "open" as the document "d3".
func (d *testDevice) attachMarked(rules meeting.Handling) (hash string) {
	d.t.Helper()
	hash = d.upload("a.pdf", markedPDF()).Hash
	d.runCommand(testMeetingID, meeting.AttachDocument{Item: "open", Document: "d3", Hash: hash, Name: "a.pdf", Handling: rules})
	return hash
}

func setRules(rules meeting.Handling) meeting.Command {
	return meeting.SetDocumentHandling{Item: "open", Document: "d3", Handling: rules}
}

// placesWithMarker requests everything that the devices can get about a file, and lists what contains contentMarker.
func placesWithMarker(t *testing.T, devices []*testDevice, hash string) (found []string) {
	t.Helper()
	check := func(place string, data []byte) {
		if bytes.Contains(data, []byte(contentMarker)) && !slices.Contains(found, place) {
			found = append(found, place)
		}
	}

	for _, d := range devices {
		for _, c := range routeCases {
			route, isGet := strings.CutPrefix(c.route, "GET ")
			route, _, _ = strings.Cut(route, "?")
			if !isGet || route == "/v1/socket" {
				continue
			}

			for _, at := range [][2]string{{testMeetingID, "open"}, {testMeetingID, "closed"}, {meeting.SharedShelfID, "folder"}} {
				path := strings.NewReplacer(
					"{meeting}", at[0], "{item}", at[1], "{hash}", hash, "{page}", "1", "{task}", "t-1", "{document}",
					"d3",
				).Replace(route)
				for _, handling := range []string{"", "&handling=1"} {
					_, data := d.fetch(path + "?q=report&library=1&layer=shared&width=200" + handling)
					check(route, data)
					run, _ := textrun.Parse(data) // most responses are not one
					for _, page := range run {
						data, _ = page.JSON()
						check(route, data)
					}
				}

				if !strings.Contains(route, "{hash}") && !strings.HasSuffix(route, "/search") {
					break
				}
			}
		}
	}

	secretary := devices[0]
	socket := secretary.connect(protocol.Position{Stream: protocol.ItemStream(testMeetingID, "open")})
	check("stream", fmt.Appendf(nil, "%s", socket.readUntil(protocol.TypeStream).Snapshot))

	data, _ := secretary.export(protocol.ExportRequest{Kind: protocol.ExportData})
	for _, content := range unzip(t, data) {
		check("data export", []byte(content))
	}

	verifyExport(t, data)
	return found
}

// The file is on a shelf, in a task and in two agenda items before one of its documents becomes confidential.
func TestConfidentialContentReachesNobody(t *testing.T) { // [A21] [A22] [A23]
	r := servertest.New(t)
	logPath := filepath.Join(t.TempDir(), "log")

	logFile, err := os.Create(logPath)
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = logFile.Close() }()

	r.Stop()
	r.SetLogger(slog.New(slog.NewTextHandler(logFile, &slog.HandlerOptions{Level: slog.LevelDebug})))
	r.Start()
	secretary, _, _ := prepareMeeting(t, r)
	hash := secretary.attachMarked(meeting.Handling{})

	secretary.runCommand(testMeetingID, meeting.AttachDocument{
		Item:     "closed",
		Document: "d3",
		Hash:     secretary.upload("b.pdf", markedPDF()).Hash,
		Name:     "b.pdf",
	})

	secretary.runCommand(meeting.SharedShelfID, createShelfCommand(meeting.ForLibrary))
	secretary.runCommand(meeting.SharedShelfID, meeting.AddItem{ID: "folder", Details: meeting.ItemDetails{Title: "Chung"}})
	secretary.runCommand(meeting.SharedShelfID, meeting.AttachDocument{Item: "folder", Document: "d3", Hash: hash, Name: "a.pdf"})
	ref := task.Ref{Task: "t-1"}
	socket := secretary.connectAs("tasks")
	socket.taskCommand(servertest.Secretary, "k1", task.Assign{
		Ref:         ref,
		Description: "Trình phương án",
		Assignee:    task.Party{Person: servertest.Delegate},
	})

	socket.taskCommand(servertest.Secretary, "k2", task.Answer{
		Ref:     ref,
		Message: task.Message{Step: "s1", Files: []task.File{{Hash: hash, Name: "a.pdf"}}},
	})

	devices := []*testDevice{
		secretary,
		newSignedInDevice(t, r, servertest.Delegate),
		newSignedInDevice(t, r, servertest.Screen),
		newOtherSystem(secretary, "portal").testDevice,
	}

	if err := r.Services().Documents.WaitIdle(t.Context()); err != nil {
		t.Fatal(err)
	}

	before := placesWithMarker(t, devices, hash)
	const documentPath, taskDocumentPath = "/v1/meetings/{meeting}/items/{item}/documents/{hash}", "/v1/tasks/{task}/documents/{hash}"
	for _, place := range []string{
		documentPath,
		documentPath + "/info",
		documentPath + "/annotated",
		documentPath + "/pages/{page}/text",
		taskDocumentPath,
		documentPath + "/pages/{page}/texts",
		"/v1/search",
		"/v1/meetings/{meeting}/search",
		"/api/v1/meetings/{meeting}/files/{hash}",
		"data export",
	} {
		if !slices.Contains(before, place) {
			t.Errorf("the test cannot find an ordinary document in %s", place)
		}
	}

	secretary.callJSON("PUT", "/v1/independent-lan", protocol.LANDeclaration{Declared: true}, nil)
	for _, rules := range []meeting.Handling{{Watermark: true}, {Grade: meeting.GradeSecret}} {
		secretary.runCommand(testMeetingID, setRules(rules))
		if found := placesWithMarker(t, devices, hash); len(found) > 0 {
			t.Errorf("with %+v the content is in %v", rules, found)
		}
	}

	secretary.expectError(
		"POST",
		filePath(testMeetingID, "open", hash)+"/rotated",
		protocol.RotatePagesRequest{Degrees: 90},
		403,
		string(meeting.Confidential),
	)

	secretary.runCommand(testMeetingID, meeting.RemoveDocument{Item: "open", Document: "d3"})
	r.Stop()
	r.Start()
	if found := placesWithMarker(t, devices[:1], hash); len(found) > 0 {
		t.Errorf("after the secret was removed and the server restarted, the content is in %v", found)
	}
	if log, err := os.ReadFile(logPath); err != nil || bytes.Contains(log, []byte(contentMarker)) {
		t.Errorf("log: %v\n%s", err, log)
	}
}

func TestConfidentialPagesAreMarkedForEachViewer(t *testing.T) { // [A21] [A22]
	r := servertest.New(t)
	secretary, ordinary, _ := prepareMeeting(t, r)

	base := filePath(testMeetingID, "open", secretary.attachMarked(meeting.Handling{NoDownload: true}))
	delegate := newSignedInDevice(t, r, servertest.Delegate)
	projector := newSignedInDevice(t, r, servertest.Screen)
	for _, image := range []string{"/pages/1?width=200", "/pages/1?width=800", "/pages/1/tile?width=3200&x=1&y=1"} {
		delegate.expectError("GET", base+image, nil, 403, protocol.CodeHandlingNotConfirmed)
		resp, clean := delegate.fetch(filePath(testMeetingID, "open", ordinary) + image) // the fake renderer draws all first pages alike
		if resp.StatusCode != 200 {
			t.Errorf("a request without the parameter gets status %d for an ordinary document", resp.StatusCode)
		}

		seen := []string{string(clean)}
		for _, d := range []*testDevice{delegate, projector, secretary} {
			resp, data := d.fetch(base + image + "&handling=1")
			if resp.StatusCode != 200 ||
				resp.Header.Get("Cache-Control") != "no-store" ||
				resp.Header.Get("ETag") != "" ||
				slices.Contains(seen, string(data)) {
				t.Errorf("%s: status %d, headers %v, same as another viewer's: %t",
					image, resp.StatusCode, resp.Header, slices.Contains(seen, string(data)))
			}
			seen = append(seen, string(data))
		}
	}

	if _, page := delegate.fetch("/read/" + testMeetingID + "/open/" + filepath.Base(base)); !bytes.Contains(page, []byte("handling=1")) {
		t.Errorf("the page without scripts cannot show the document:\n%s", page)
	}

	for _, path := range []string{
		"?handling=1",
		"/annotated?layer=private&handling=1",
		"/original?handling=1",
		"/pages/1/text?handling=1",
		"/pages/1/texts?handling=1",
	} {
		secretary.expectError("GET", base+path, nil, 403, string(meeting.Confidential))
	}
}

func TestExportsOfConfidentialDocuments(t *testing.T) { // [A22]
	r := servertest.New(t)
	secretary, _, _ := prepareMeeting(t, r)
	base := filePath(testMeetingID, "open", secretary.attachMarked(meeting.Handling{Watermark: true}))
	isOmitted := func(status protocol.ExportStatus) bool {
		return slices.ContainsFunc(status.Warnings, func(w protocol.ExportWarning) bool {
			return w.Code == protocol.WarningConfidentialOmitted
		})
	}

	countImages := func(pdf []byte) int {
		return bytes.Count(bytes.ReplaceAll(pdf, []byte(" "), nil), []byte("/Subtype/Image"))
	}

	resp, pdf := secretary.fetch(base + "?handling=1")
	if resp.StatusCode != 200 || resp.Header.Get("Cache-Control") != "no-store" || countImages(pdf) != 1 {
		t.Errorf("download: status %d, headers %v, %d images", resp.StatusCode, resp.Header, countImages(pdf))
	}

	pack, status := secretary.export(packRequest)
	if isOmitted(status) || countImages(pack) != 1 {
		t.Errorf("pack: %+v, %d images", status, countImages(pack))
	}

	var got protocol.Deliveries
	secretary.callJSON("GET", "/v1/meetings/m1/items/open/deliveries/d3", nil, &got)
	if len(got.Devices) != 1 || !got.Devices[0].Downloaded {
		t.Errorf("deliveries: %+v", got)
	}

	secretary.runCommand(testMeetingID, setRules(meeting.Handling{NoDownload: true}))
	if pack, status := secretary.export(packRequest); !isOmitted(status) || countImages(pack) != 0 {
		t.Errorf("pack without downloads: %+v, %d images", status, countImages(pack))
	}

	chair := newSignedInDevice(t, r, servertest.Chair)
	chair.runCommand(testMeetingID, meeting.OpenSitting{})
	chair.runCommand(testMeetingID, meeting.Close{})

	archive, status := secretary.export(archiveRequest)
	for name, content := range unzip(t, archive) {
		if !isOmitted(status) || bytes.Contains([]byte(content), []byte(contentMarker)) {
			t.Fatalf("archive: %+v, file %s", status, name)
		}
	}

	text := runProgram(t, "pdftotext", saveExport(t, pack), "-")
	if strings.Contains(text, contentMarker) || !strings.Contains(text, "report") {
		t.Errorf("text of the pack:\n%s", text)
	}
}

func TestCopyOfConfidentialFileKeepsItsRules(t *testing.T) { // [A23]
	r := servertest.New(t)
	secretary, _, _ := prepareMeeting(t, r)
	hash := secretary.attachMarked(meeting.Handling{NoDownload: true, Recall: meeting.RecallNow})
	attach := meeting.AttachDocument{Item: "i", Document: "d", Hash: hash, Name: "a.pdf"}
	secretary.runCommand("m2", meeting.Create{Description: meeting.Description{Title: "Phiên khác"}})
	secretary.runCommand("m2", meeting.SetParticipant{
		Participant: meeting.Participant{Person: servertest.Delegate, Roles: []meeting.Role{meeting.Secretary}},
	})
	secretary.runCommand("m2", meeting.AddItem{ID: "i", Type: meeting.ItemReport, Details: meeting.ItemDetails{Title: "Khác"}})
	newSignedInDevice(t, r, servertest.Delegate).expectCommandRefused("m2", attach, 404, meeting.NotFound)
	secretary.runCommand("m2", attach)

	for _, change := range []meeting.Handling{{NoDownload: true, Recall: meeting.RecallAfterMeeting}, {Watermark: true}} {
		if resp, _ := secretary.fetch(filePath("m2", "i", hash) + "/info?handling=1"); resp.StatusCode != 200 {
			t.Errorf("the copy is recalled with the first document: %d", resp.StatusCode)
		}
		secretary.runCommand("m2", meeting.SetDocumentHandling{Item: "i", Document: "d", Handling: change})
		secretary.expectError("GET", filePath("m2", "i", hash)+"?handling=1", nil, 403, string(meeting.Confidential))
	}

	secretary.runCommand(meeting.SharedShelfID, createShelfCommand(meeting.ForLibrary))
	secretary.runCommand(meeting.SharedShelfID, meeting.AddItem{ID: "i", Details: meeting.ItemDetails{Title: "Chung"}})
	secretary.expectCommandRefused(meeting.SharedShelfID, attach, 403, meeting.ConfidentialElsewhere)
}

func TestRecallIsConfirmedPerDevice(t *testing.T) { // [A24] [A25]
	r := servertest.New(t)
	secretary, _, _ := prepareMeeting(t, r)
	hash := secretary.attachMarked(meeting.Handling{Recall: meeting.RecallAfterMeeting})
	page := filePath(testMeetingID, "open", hash) + "/pages/1?width=200&handling=1"
	chair := newSignedInDevice(t, r, servertest.Chair)
	delegate := newSignedInDevice(t, r, servertest.Delegate)

	confirm := func(d *testDevice) (recalled []string) {
		for _, c := range d.fileStates(protocol.FileStatesRequest{}).Delete {
			recalled = append(recalled, c.Hash)
		}
		ref := protocol.FileRef{Meeting: testMeetingID, Item: "open", Hash: hash}
		marked := protocol.FileCopy{FileRef: ref, Kind: protocol.CopyWatermarked}
		d.callJSON("POST", "/v1/recalls/confirmations", protocol.RecallConfirmation{Deleted: []protocol.FileCopy{marked}}, nil)
		return recalled
	}

	chair.fetch(page)
	delegate.fetch(page)
	if got := confirm(chair); len(got) > 0 {
		t.Errorf("recalled too early: %v", got)
	}

	chair.runCommand(testMeetingID, meeting.OpenSitting{})
	chair.runCommand(testMeetingID, meeting.Close{})
	r.Stop()
	r.Start()
	delegate.expectError("GET", page, nil, 403, string(meeting.Recalled))
	if first, second := confirm(delegate), confirm(delegate); !slices.Equal(first, []string{hash}) || len(second) > 0 {
		t.Errorf("recalled %v, and after the confirmation %v", first, second)
	}

	var got protocol.Deliveries
	secretary.callJSON("GET", "/v1/meetings/m1/items/open/deliveries/d3", nil, &got)
	if d := got.Devices; len(d) != 2 || d[0].Person != servertest.Chair || !d[0].Deleted.IsZero() || d[1].Deleted.IsZero() {
		t.Errorf("want the chair unconfirmed and the delegate confirmed: %+v", d)
	}
}

func TestSecretsNeedAnIndependentLAN(t *testing.T) { // [A26] [A27] [A28]
	r := servertest.New(t)
	secretary, _, _ := prepareMeeting(t, r)

	file := secretary.upload("a.pdf", servertest.PDF(servertest.TitleSecretStamp, 1))
	if plain := secretary.upload("b.pdf", markedPDF()); file.SecrecyStamp != string(meeting.GradeSecret) || plain.SecrecyStamp != "" {
		t.Errorf("stamps %q and %q", file.SecrecyStamp, plain.SecrecyStamp)
	}

	attach := meeting.AttachDocument{
		Item:     "closed",
		Document: "d3",
		Title:    "Báo cáo 12",
		Hash:     file.Hash,
		Name:     "a.pdf",
		Handling: meeting.Handling{Grade: meeting.GradeSecret},
	}

	secretary.expectCommandRefused(testMeetingID, attach, 403, meeting.NeedsIndependentLAN)
	secretary.callJSON("PUT", "/v1/independent-lan", protocol.LANDeclaration{Declared: true}, nil)
	secretary.runCommand(testMeetingID, attach)

	page := filePath(testMeetingID, "closed", file.Hash) + "/pages/1?width=200&handling=1"
	if resp, _ := secretary.fetch(page); resp.StatusCode != 200 {
		t.Errorf("status %d on an independent LAN", resp.StatusCode)
	}

	r.NetworkProblems.Store([]string{protocol.LANDefaultRoute})
	secretary.callJSON("GET", "/v1/independent-lan", nil, nil)
	var problem protocol.Problem
	secretary.callJSON("GET", page, nil, &problem)
	if problem.Code != string(meeting.NeedsIndependentLAN) || !strings.Contains(problem.Message, "117/2025") {
		t.Errorf("with a default route: %+v", problem)
	}

	secretary.runCommand(testMeetingID, meeting.SetParticipant{
		Participant: meeting.Participant{Person: servertest.Delegate, Roles: []meeting.Role{meeting.Secretary}},
	})
	secretary.runCommand(testMeetingID, meeting.RemoveDocument{Item: "closed", Document: "d3"})

	for d, title := range map[*testDevice]string{secretary: "Báo cáo 12", newSignedInDevice(t, r, servertest.Delegate): ""} {
		var register protocol.SecretRegister
		d.callJSON("GET", "/v1/secret-register", nil, &register)

		e := register.Entries
		if len(e) != 1 ||
			e[0].Number != "1" ||
			e[0].Title != title ||
			!e[0].Recalled ||
			e[0].By != "Trần Thu Vân" ||
			(len(e[0].Recipients) == 1) != (title != "") {
			t.Errorf("register, want the title %q: %+v", title, e)
		}
	}
}

package web_test

import (
	"bytes"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"phonghop/server/internal/app"
	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/protocol"
	"phonghop/test/signtest"
)

func (d *testDevice) setTimestampServer(url string) (status protocol.TimestampServerStatus) {
	d.t.Helper()
	if code := d.callJSON("PUT", "/v1/timestamp-server", protocol.TimestampServer{URL: url}, &status); code != http.StatusOK {
		d.t.Fatalf("set %q: %d", url, code)
	}
	return status
}

func TestTimestampsNeverBlockIssuingAndCanBeAddedLater(t *testing.T) { // [H19b] [O12] [O19]
	f := newApprovedMinutes(t, servertest.New(t))
	authority := signtest.NewTimestampAuthority()
	desk := f.secretary
	server := authority.ServeTimestamps(t, f.room.Now)
	refuseTimestamp := func(status int, code string) {
		t.Helper()
		desk.expectError("POST", f.path(minutesRef, "/timestamp"), protocol.OfficialFile{Version: 1}, status, code)
	}
	desk.expectError("PUT", "/v1/timestamp-server", protocol.TimestampServer{URL: "file:///etc/hosts"}, 400, protocol.CodeInvalid)
	if status := desk.setTimestampServer(server.URL); status.Trusted || status.Authority == "" {
		t.Errorf("an unknown authority: %+v", status)
	}

	f.wantSigned("with an unknown authority", f.signWithKey(desk, official.SecretarySigner, secretaryKey), "", "secretary")
	desk.readResponse("POST", "/v1/signature-trust", bytes.NewBuffer(authority.Issuer.Raw))
	f.wantSigned("with a trusted authority", f.signWithKey(f.chair, official.ChairSigner, chairKey), "", "secretary chair")
	refuseTimestamp(409, string(meeting.BadState))
	server.Close()
	f.step(desk, minutesRef, "/number", protocol.NumberOfficial{Version: 1})
	f.wantSigned("without a connection", f.signWithKey(desk, official.Seal, officeKey), "", "secretary chair seal")
	v := f.step(desk, minutesRef, "/issue", protocol.IssueOfficial{Version: 1, Hash: f.latestMinutes().LatestFile().Hash})

	got := fmt.Sprint(
		v.Revisions[0].Signatures[0].Timestamped,
		v.Revisions[1].Signatures[0].Timestamped,
		v.Revisions[2].Signatures[0].Timestamped,
		v.LacksTimestamp(),
	)
	if got != "false true false true" {
		t.Errorf("timestamps of the three signatures, and whether one lacks: %s", got)
	}

	refuseTimestamp(409, protocol.CodeTimestampFailed)
	_, status := desk.export(archiveRequest)
	if !slices.ContainsFunc(status.Warnings, func(w protocol.ExportWarning) bool { return w.Code == protocol.WarningNoTimestamp }) {
		t.Errorf("archive without a connection: %+v", status.Warnings)
	}

	desk.setTimestampServer("")
	refuseTimestamp(409, protocol.CodeTimestampServerMissing)
	desk.setTimestampServer(authority.ServeTimestamps(t, f.room.Now).URL)
	refuseTimestamp(409, protocol.CodeTimestampIncomplete)
	earlier := f.read(desk, minutesRef, f.latestMinutes().Extension.File.Hash)
	desk.readResponse("POST", "/v1/signature-trust", bytes.NewBuffer(authority.RevocationListAt(f.room.Now())))
	later := f.step(desk, minutesRef, "/timestamp", protocol.OfficialFile{Version: 1})
	issued := f.read(f.delegate, minutesRef, v.LatestFile().Hash)

	extended := f.read(f.delegate, minutesRef, later.ArchivalFile().Hash)
	if later.LacksTimestamp() ||
		later.LatestFile() != v.LatestFile() ||
		len(extended) <= len(issued) ||
		!bytes.HasPrefix(extended, issued) {
		t.Errorf("extended from %d to %d bytes: %+v", len(issued), len(extended), later.Extension)
	}

	desk.makeConfidential(desk.upload("a.pdf", earlier).Hash, meeting.Handling{NoDownload: true}) // [A23]
	for _, file := range later.Files() {
		desk.expectError("GET", f.filePath(minutesRef, file.Hash), nil, 403, string(meeting.ConfidentialElsewhere))
	}
}

func TestSlowTimestampServerHoldsNoSlot(t *testing.T) { // [H80] [O19]
	f := newApprovedMinutes(t, servertest.New(t))
	f.signWithKey(f.secretary, official.SecretarySigner, secretaryKey)
	f.signWithKey(f.chair, official.ChairSigner, chairKey)
	f.step(f.secretary, minutesRef, "/number", protocol.NumberOfficial{Version: 1})
	f.signWithKey(f.secretary, official.Seal, officeKey)
	f.step(f.secretary, minutesRef, "/issue", protocol.IssueOfficial{Version: 1, Hash: f.latestMinutes().LatestFile().Hash})
	var duringRequest atomic.Pointer[func()]
	authority := signtest.NewTimestampAuthority()
	f.secretary.readResponse("POST", "/v1/signature-trust", bytes.NewBuffer(authority.Issuer.Raw))

	f.secretary.setTimestampServer(authority.ServeTimestamps(t, func() time.Time {
		if run := duringRequest.Swap(nil); run != nil {
			(*run)()
		}
		return f.room.Now()
	}).URL)

	var isExported atomic.Bool
	duringRequest.Store(new(func() { // a person has one slot for ZIP files
		f.secretary.export(protocol.ExportRequest{Kind: protocol.ExportData, Meeting: testMeetingID})
		isExported.Store(true)
	}))
	f.secretary.export(archiveRequest)
	if !isExported.Load() || f.latestMinutes().Extension.Timestamp.IsZero() {
		t.Error("another export waited for the timestamp server")
	}
}

func TestVerifyFindsRemovedMinutesDespiteNewChecksums(t *testing.T) { // [X7]
	f := newOfficialFixture(t, servertest.New(t))
	early, _ := f.secretary.export(archiveRequest)
	f.room.AdvanceClock(protocol.SigningTimeout)
	issued := f.issue(minutesRef, 1)
	f.room.AdvanceClock(protocol.SigningTimeout)

	problems := func(file []byte) string {
		t.Helper()
		report, err := app.VerifyExport(t.Context(), app.RoomStorageLocation{Dir: f.room.Dir()}, "", saveExport(t, file))
		if err != nil {
			t.Fatal(err)
		}
		return strings.Join(report.Problems, "\n")
	}

	archive, _ := f.secretary.export(archiveRequest)
	data, _ := f.secretary.export(protocol.ExportRequest{Kind: protocol.ExportData})

	ofGuest, _ := f.guest.export(protocol.ExportRequest{Kind: protocol.ExportData})
	if got := problems(archive) + problems(data) + problems(ofGuest); got != "" {
		t.Errorf("true exports: %s", got)
	}

	files := unzip(t, data)
	for name := range files {
		if strings.Contains(name, "/official/") {
			delete(files, name)
		}
	}

	files.rewriteChecksums()
	wantTexts(t, strings.Join(verifyExport(t, files.zip(t)).Problems, "\n"), "lacks the issued documents")
	wantTexts(t, problems(files.zip(t)), "lacks the issued documents")

	removedCount := 0
	for name := range unzip(t, archive) {
		if rest := unzip(t, archive); strings.HasSuffix(name, ".pdf") {
			delete(rest, name)
			if got := problems(rest.zip(t)); strings.Contains(got, "the package lacks") {
				removedCount++
			} else {
				t.Errorf("without %s, the log shows nothing: %s", name, got)
			}
		}
	}

	if removedCount < 3 {
		t.Errorf("%d files were removed, want at least the minutes, an item's document and the index", removedCount)
	}

	// A backdated package without the minutes would look like this one.
	wantTexts(t, problems(early), "the package lacks")

	f.secretary.makeConfidential(
		f.secretary.upload("a.pdf", f.read(f.secretary, minutesRef, issued.LatestFile().Hash)).Hash,
		meeting.Handling{NoDownload: true},
	)

	archive, _ = f.secretary.export(archiveRequest)
	if problems(archive) != "" {
		t.Errorf("a package without confidential minutes: %s", problems(archive))
	}
}

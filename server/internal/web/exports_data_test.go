package web_test

import (
	"archive/zip"
	"bytes"
	"crypto/sha256"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"phonghop/server/internal/export"
	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
	"phonghop/shared/protocol"
)

var dataRequest = protocol.ExportRequest{Kind: protocol.ExportData}

// zipFiles maps the paths in a ZIP file to their content.
type zipFiles map[string]string

func zipReader(t *testing.T, data []byte) *zip.Reader {
	t.Helper()
	z, err := zip.NewReader(bytes.NewReader(data), int64(len(data)))
	if err != nil {
		t.Fatal(err)
	}
	return z
}

func unzip(t *testing.T, data []byte) zipFiles {
	t.Helper()
	z := zipReader(t, data)
	files := zipFiles{}
	for _, f := range z.File {
		content, err := fs.ReadFile(z, f.Name)
		if err != nil {
			t.Fatal(err)
		}
		files[f.Name] = string(content)
	}

	return files
}

func (z zipFiles) text() string { return fmt.Sprint(map[string]string(z)) }

// find returns the first path with the suffix.
func (z zipFiles) find(t *testing.T, suffix string) string {
	t.Helper()
	for _, name := range slices.Sorted(maps.Keys(z)) {
		if strings.HasSuffix(name, suffix) {
			return name
		}
	}
	t.Fatalf("no %s in %v", suffix, slices.Collect(maps.Keys(z)))
	return ""
}

func (z zipFiles) zip(t *testing.T) []byte {
	t.Helper()
	var out bytes.Buffer

	w := zip.NewWriter(&out)
	for name, content := range z {
		entry, err := w.Create(name)
		if err != nil {
			t.Fatal(err)
		}
		_, _ = entry.Write([]byte(content)) // Close reports the error
	}

	if err := w.Close(); err != nil {
		t.Fatal(err)
	}

	return out.Bytes()
}

// rewriteChecksums hides a change from sha256sum, as a forger would.
func (z zipFiles) rewriteChecksums() {
	delete(z, "SHA256SUMS")
	var sums strings.Builder
	for name, content := range z {
		fmt.Fprintf(&sums, "%x  %s\n", sha256.Sum256([]byte(content)), name)
	}
	z["SHA256SUMS"] = sums.String()
}

func verifyExport(t *testing.T, data []byte) export.Report {
	t.Helper()
	report, err := export.Verify(saveExport(t, data), export.Room{})
	if err != nil {
		t.Fatal(err)
	}
	return report
}

// newVotedFixture returns a meeting with the announced secret vote v1.
func newVotedFixture(t *testing.T, r *servertest.Room) *voteFixture {
	t.Helper()
	h := newVoteFixture(t, r, 2)
	h.openVote("v1", poll.Secret)

	for i, member := range h.members {
		h.castBallot(ballotWithMarks(h.obtainSignedBallot(member, "v1", h.votePublicKey("v1"), byte(i+1)), 0), false)
	}

	h.closeVote("v1")
	h.waitUntilTallied("v1")
	h.chair.runCommand(testMeetingID, meeting.AnnounceVote{Item: "open", Vote: "v1"})
	return h
}

func TestDataExportHasOnlyWhatThePersonMayRead(t *testing.T) { // [X6] [X7]
	r := servertest.New(t)
	h := newVotedFixture(t, r)
	member := h.members[0]
	h.secretary.runCommand(testMeetingID, meeting.AddItem{
		ID:      "late",
		Type:    meeting.ItemReport,
		Details: meeting.ItemDetails{Title: "Kỷ luật"},
	})

	h.secretary.runCommand(testMeetingID, meeting.SetAudience{
		ID:         "late",
		Restricted: true,
		Audience:   []meeting.PersonID{servertest.Chair, servertest.Secretary},
	})

	newSignedInDevice(t, r, servertest.Delegate).runCommand(testMeetingID, meeting.GiveRSVP{
		Person: servertest.Delegate,
		Reply:  meeting.Absent,
		Reason: "Đi khám bệnh",
	})

	member.connect().sendCommand(protocol.PrivateStream(testMeetingID), "n1", privateStrokeCommand(t, "open", "d1", "of-member", 1))
	h.chair.runCommand(testMeetingID, privateStrokeCommand(t, "open", "d1", "on-shared-layer", 1))
	h.openVote("v2", poll.NamesShownAfterResult)
	h.members[1].runCommand(testMeetingID, meeting.CastVote{Item: "open", Vote: "v2", Ballot: poll.Ballot{Marks: []int{1}}})
	h.secretary.runCommand("draft", meeting.Create{Description: meeting.Description{Title: "Dự kiến"}})
	h.secretary.runCommand("draft", meeting.SetParticipant{Participant: meeting.Participant{Person: "voter-00"}})
	shelf := meeting.PrivateShelfID("voter-00")
	member.runCommand(shelf, meeting.Create{Description: meeting.Description{Title: "Tủ riêng", Purpose: meeting.ForPrivateLibrary}})

	for d, texts := range map[*testDevice][]string{
		h.secretary: {
			"Nhân sự", "personnel", "Kỷ luật", "Đi khám bệnh", "Dự kiến", "on-shared-layer",
			`"data":{"title":"Phiên họp`, "!of-member", "!Tủ riêng",
			"meetings/phien-hop-thuong-ky_m1/documents/01_bao-cao/01_bao-cao_v1.pdf:%PDF-test 20 report",
			"ballots/open.v1.json",
		},
		member: {
			"report", "of-member", "on-shared-layer", "vote.announced", "ballots/open.v1.json", "!Nhân sự", "!nhan-su",
			"!personnel", "!Kỷ luật", "!ky-luat",
			"!Đi khám bệnh", "!Dự kiến", `!"data":{"title":"Phiên họp`, "library/tu-rieng_",
		},
		newSignedInDevice(t, r, servertest.Guest): {"room.json", "!%PDF", "!on-shared-layer", "!open.v1", "!Kỷ luật"},
	} {
		data, _ := d.export(dataRequest)
		wantTexts(t, unzip(t, data).text(), append(texts, "!sealed/", "!"+meeting.BallotSealed{}.Kind())...)
		if report := verifyExport(t, data); len(report.Problems) > 0 || (len(report.Unchecked) == 0) != (d == h.secretary) {
			t.Errorf("got %+v", report)
		}
	}

	one, _ := h.secretary.export(protocol.ExportRequest{Kind: protocol.ExportData, Meeting: "draft"})
	wantTexts(t, unzip(t, one).text(), "Dự kiến", "!Báo cáo", "!room.json:")
}

func TestVerifyFindsChanges(t *testing.T) { // [X6]
	data, _ := newVotedFixture(t, servertest.New(t)).secretary.export(dataRequest)
	if report := verifyExport(t, data); len(report.Problems)+len(report.Unchecked) > 0 || report.BallotLists != 1 || report.Logs != 1 {
		t.Fatalf("got %+v", report)
	}

	replace := func(old, replacement string) func(string) string {
		return func(s string) string { return strings.Replace(s, old, replacement, 1) }
	}
	withoutLastLine := func(s string) string { return s[:strings.LastIndex(s[:len(s)-1], "\n")+1] }
	for _, c := range []struct {
		file   string
		change func(string) string // nil removes the file
		want   string
	}{
		{".pdf", replace("report", "forged"), "is not a file of this meeting"},
		{".pdf", nil, "lacks the document"},
		{"events.jsonl", replace("Báo cáo", "Bản khác"), "was modified"},
		{"events.jsonl", func(s string) string { return s[strings.Index(s, "\n")+1:] }, "was modified"},
		{"events.jsonl", withoutLastLine, "does not end where"},
		{"meeting.json", replace("Phiên họp thường kỳ", "Phiên khác"), "differs from its events"},
		{"open.v1.json", replace("\"marks\": [\n    0", "\"marks\": [\n    1"), "digest"},
		{"open.v1.json", nil, "is missing"},
		{"meeting.json", nil, "is missing"},
		{"manifest.json", replace(`"logs"`, `"none"`), "belongs to no log"},
	} {
		files := unzip(t, data)
		name := files.find(t, c.file)
		if old := files[name]; c.change == nil {
			delete(files, name)
		} else {
			files[name] = c.change(old)
			if files[name] == old {
				t.Fatalf("%s was not changed", name)
			}
		}

		if report := verifyExport(t, files.zip(t)); len(report.Problems) == 0 || !strings.Contains(report.Problems[0], name) {
			t.Errorf("%s with the old checksum: %q", name, report.Problems)
		}

		files.rewriteChecksums()
		if report := verifyExport(t, files.zip(t)); !strings.Contains(strings.Join(report.Problems, "\n"), c.want) {
			t.Errorf("%s: got %q, want %q", name, report.Problems, c.want)
		}
	}

	files := unzip(t, data)
	files["../outside"], files["extra"] = "", ""
	if report := verifyExport(t, files.zip(t)); len(report.Problems) != 2 {
		t.Errorf("with added files: %q", report.Problems)
	}
	if _, err := export.Verify(saveExport(t, data[:len(data)/2]), export.Room{}); err == nil {
		t.Error("half a file was accepted")
	}
}

func TestDamagedFileIsOmittedFromADataExportButStopsAnArchive(t *testing.T) { // [X5] [X6]
	f := newOfficialFixture(t, servertest.New(t))
	hash := fmt.Sprintf("%x", sha256.Sum256(servertest.PDF("report", 20)))

	stored, _ := filepath.Glob(filepath.Join(f.room.Dir(), "*", hash[:2], hash))
	if len(stored) != 1 || os.Remove(stored[0]) != nil {
		t.Fatalf("cannot remove %v", stored)
	}

	data, status := f.secretary.export(dataRequest)
	if report := verifyExport(t, data); len(status.Warnings) != 1 || len(report.Problems) > 0 || len(report.Unchecked) != 1 {
		t.Errorf("got %+v and %+v", status, report)
	}

	if _, status, err := f.secretary.tryDownload(f.secretary.createExport(archiveRequest)); err == nil ||
		status.Code != "document_damaged" {
		t.Errorf("got %+v, %v", status, err)
	}
}

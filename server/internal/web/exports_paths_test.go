package web_test

import (
	"path"
	"strings"
	"testing"
	"unicode/utf16"

	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// wantPathsFitWindows checks the paths that Explorer would create for a ZIP file that was downloaded repeatedly.
func wantPathsFitWindows(t *testing.T, zipName string, files zipFiles) {
	t.Helper()
	const maxPath = 259 // MAX_PATH, without the final NUL
	folder := `C:\Users\` + strings.Repeat("u", 20) + `\Downloads\` + strings.TrimSuffix(zipName, ".zip") + ` (10)\`
	for name := range files {
		if n := len(utf16.Encode([]rune(folder + name))); n > maxPath {
			t.Errorf("%d characters: %s", n, folder+name)
		}
	}
}

func TestExportPathsFitWindows(t *testing.T) { // [X5] [X6]
	const title = "Báo cáo tình hình thực hiện nhiệm vụ phát triển kinh tế - xã hội, quốc phòng - an ninh năm 2026 và phương hướng năm 2027"
	secretary := newSignedInDevice(t, servertest.New(t), servertest.Secretary)
	id := strings.Repeat("m", 63)
	item := meeting.ItemID(strings.Repeat("i", 64))
	for _, id := range []string{id + "1", id + "2"} { // their folders differ only in the last character
		secretary.runCommand(id, meeting.Create{Description: meeting.Description{Title: title, Starts: sampleNewMeeting().StartsAt}})
		secretary.runCommand(id, meeting.AddItem{ID: item, Type: meeting.ItemReport, Details: meeting.ItemDetails{Title: title}})
		secretary.runCommand(id, meeting.AttachDocument{
			Item:     item,
			Document: "d",
			Title:    title,
			Name:     "a.pdf",
			Hash:     secretary.upload("a.pdf", servertest.PDF("first", 1)).Hash,
		})

		secretary.runCommand(id, meeting.ReplaceDocument{
			Item:     item,
			Document: "d",
			Name:     "a.pdf",
			Hash:     secretary.upload("a.pdf", servertest.PDF("second", 1)).Hash,
		})
	}

	for meetingID, wantLogs := range map[string]int{"": 2, id + "1": 1} {
		data, status := secretary.export(protocol.ExportRequest{Kind: protocol.ExportData, Meeting: meetingID})
		files := unzip(t, data)
		wantPathsFitWindows(t, status.Name, files)
		if report := verifyExport(t, data); len(report.Problems) > 0 || report.Logs != wantLogs || path.Ext(status.Name) != ".zip" {
			t.Errorf("%s: %+v", status.Name, report)
		}

		wantTexts(
			t,
			files.find(t, "_v2.pdf"),
			"meetings/2040-11-23_bao-cao-tinh-hinh-thuc-hien",
			"/documents/01_bao-cao-tinh-hinh",
			"/01_bao-cao-tinh-hinh",
		)
	}

	longest := archiveRequest
	code := strings.Repeat("7", protocol.MaxDossierCode)
	longest.Dossier.Office = code
	longest.Dossier.Number = code
	data, status := newOfficialFixture(t, servertest.New(t)).secretary.export(longest)
	wantPathsFitWindows(t, status.Name, unzip(t, data))
}

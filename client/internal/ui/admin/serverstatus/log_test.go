package serverstatus_test

import (
	"net/http"
	"testing"
	"time"

	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/shared/protocol"
)

func TestServerLogIsShownAsItWasWritten(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		const details = "folder: /media/backup · fix: reconnect the disk or share, or create the folder; the server retries every few minutes"
		const warning = "LibreOffice is not installed: Word, Excel and PowerPoint files are rejected; PDF files still work"
		r.Intercept(protocol.GetServerLog, apptest.Reply(http.StatusOK, protocol.ServerLog{Lines: []protocol.LogEntry{
			{At: apptest.StartTime.Add(-time.Hour), Error: true, Message: "backup failed", Details: details, Count: 3},
			{At: apptest.StartTime.Add(-30 * time.Hour), Message: warning, Count: 1},
		}}))

		w := r.OpenSection("errors")
		w.ExpectRow("backup failed\n"+details, "07:00, 23/11/2026", i18n.T("server_status.error"), "3")
		w.ExpectRow(warning, i18n.T("server_status.log_warning"))
		checkPage(w, "log", "errors", nil)
	})
}

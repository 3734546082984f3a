package agenda

import (
	"slices"
	"strings"
	"testing"
	"time"

	"phonghop/client/internal/core/session"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// The server's maintenance alert codes are converted to translation keys. Damaged documents are listed by title if the
// device knows the title.
func TestMaintenanceAlerts(t *testing.T) {
	if got := maintenanceAlerts(session.View{}); got.BackupMessageKey != "" || got.DamagedDocuments > 0 || got.BallotsLost {
		t.Errorf("with no problems: %+v", got)
	}

	a := strings.Repeat("a", 64)
	b := strings.Repeat("b", 64)
	content := meeting.Content{
		Documents: []meeting.Document{
			{Title: "Tờ trình", Versions: []meeting.Version{{Hash: a}, {Hash: "newer"}}},
			{Title: "Phụ lục", Versions: []meeting.Version{{Hash: "c"}}},
		},
	}

	last := time.Date(2026, 12, 18, 3, 0, 0, 0, time.UTC)
	v := session.View{
		Meetings: map[string]meeting.State{"m": {Contents: map[meeting.ItemID]meeting.Content{"i": content}}},
		List: protocol.Meetings{
			Maintenance: &protocol.MaintenanceAlerts{Backup: "a newer word", LastBackup: last, Damaged: []string{a, b}, Certificate: last},
		},
	}

	got := maintenanceAlerts(v)
	if got.BackupMessageKey != "maintenance.backup_failed" ||
		!got.LastBackup.Equal(last) ||
		!got.CertificateDeadline.Equal(last) ||
		got.DamagedDocuments != 2 ||
		!slices.Equal(got.DamagedTitles, []string{"Tờ trình"}) {
		t.Errorf("%+v", got)
	}
}

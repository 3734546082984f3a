package agenda

import (
	"slices"
	"strings"
	"testing"
	"time"

	"phonghop/client/internal/session"
	"phonghop/shared/meeting"
	"phonghop/shared/protocol"
)

// What a server says is named in words of this program, and documents by their
// titles where they are known here.
func TestUpkeep(t *testing.T) {
	if got := upkeepOf(session.View{}); got.BackupKey != "" || got.Damaged > 0 || got.Ballots {
		t.Errorf("where all is well: %+v", got)
	}
	a, b := strings.Repeat("a", 64), strings.Repeat("b", 64)
	content := meeting.Content{Documents: []meeting.Document{{Title: "Tờ trình", Versions: []meeting.Version{{Hash: a}, {Hash: "newer"}}}, {Title: "Phụ lục", Versions: []meeting.Version{{Hash: "c"}}}}}
	last := time.Date(2026, 12, 18, 3, 0, 0, 0, time.UTC)
	v := session.View{
		Meetings: map[string]meeting.State{"m": {Contents: map[meeting.ItemID]meeting.Content{"i": content}}},
		Upkeep:   &protocol.MaintenanceAlerts{Backup: "a newer word", LastBackup: last, Damaged: []string{a, b}, Certificate: last},
	}
	got := upkeepOf(v)
	if got.BackupKey != "upkeep.backup_failed" || !got.LastBackup.Equal(last) || !got.Certificate.Equal(last) || got.Damaged != 2 || !slices.Equal(got.Names, []string{"Tờ trình"}) {
		t.Errorf("%+v", got)
	}
}

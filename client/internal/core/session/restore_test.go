package session

import (
	"slices"
	"testing"
	"time"

	"phonghop/client/replica"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

func TestRestoreReportNamesTheSecretarysLostMeetings(t *testing.T) {
	tracker := &RestoreTracker{replica: newLocalReplica(replica.Options{}), onChanged: func() {}}
	secretary := []string{string(meeting.Secretary)}
	before := protocol.Meetings{Epoch: "e1", Meetings: []protocol.MeetingSummary{
		{ID: "kept", Title: "Kept", Roles: secretary},
		{ID: "lost", Title: "Lost", Roles: secretary},
		{ID: "other", Title: "Prepared by another person"},
	}}
	after := protocol.Meetings{Epoch: "e2", Meetings: before.Meetings[:1], RestoredTo: time.Unix(1000, 0)}

	tracker.recordLostMeetings(protocol.Meetings{}, before)
	tracker.recordLostMeetings(before, after)

	var v View
	tracker.addToView(&v)
	if got := v.RestoreReport; !slices.Equal(got.MissingTitles, []string{"Lost"}) || !got.BackupAt.Equal(after.RestoredTo) {
		t.Errorf("report: %+v", got)
	}
}

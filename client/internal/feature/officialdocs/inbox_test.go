package officialdocs

import (
	"testing"
	"time"

	"phonghop/client/internal/core/session"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

func TestEntriesOmitErasedFilesAndExpiredSteps(t *testing.T) {
	now := time.Now()
	v := session.View{Roster: roster.State{ErasedFiles: map[string]bool{"erased": true}},
		MeetingList: []protocol.MeetingSummary{{Official: []protocol.OfficialNotice{
			{Step: official.StepApprove, Hash: "erased"}, {Step: official.StepComment, Until: now}, {Step: official.StepSign},
			{Step: official.StepRead, Hash: "erased"}, {Step: official.StepRead, Until: now},
		}}}}
	for needAction, want := range map[bool]official.Step{true: official.StepSign, false: official.StepRead} {
		if got := buildEntries(v, now, needAction); len(got) != 1 || got[0].Step != want || got[0].IsNew {
			t.Errorf("want only %s, got %+v", want, got)
		}
	}
}

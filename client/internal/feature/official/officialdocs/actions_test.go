package officialdocs

import (
	"slices"
	"testing"

	"phonghop/shared/domain/official"
)

func TestSecretaryIsOfferedATimestampUntilTheSignaturesAreComplete(t *testing.T) { // [O19]
	for _, v := range []View{{}, {LacksTimestamp: true}, {LacksValidationData: true}} {
		for _, v.Viewer.IsSecretary = range []bool{false, true} {
			v.State = official.Issued
			got := slices.Contains(v.allowedActions(false), ActionTimestamp)
			want := v.Viewer.IsSecretary && (v.LacksTimestamp || v.LacksValidationData)
			if got != want {
				t.Errorf("offered: %t, for %+v", got, v)
			}
		}
	}
}

func TestOfficeThatSignsOnPaperIsOfferedPaperFirst(t *testing.T) {
	for kind, want := range map[official.Kind]Action{official.Minutes: ActionNumber, official.AttendanceList: ActionAttachScan} {
		v := View{usesPaper: true, SignerRole: official.Seal}
		v.Ref.Type = kind
		v.State = official.Approved
		v.Step = official.StepSign
		v.Viewer.IsSecretary = true
		v.MissingSignatures = []official.SignerRole{official.Seal}
		if main, _ := v.actions(true); main[0] != want {
			t.Errorf("%s: %v, want %s first", kind, main, want)
		}
	}
}

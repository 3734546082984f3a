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
			if got, want := slices.Contains(v.allowedActions(false), ActionTimestamp), v.Viewer.IsSecretary && (v.LacksTimestamp || v.LacksValidationData); got != want {
				t.Errorf("offered: %t, for %+v", got, v)
			}
		}
	}
}

func TestOfficeThatSignsOnPaperIsOfferedPaperFirst(t *testing.T) {
	for kind, want := range map[official.Kind]Action{official.Minutes: ActionNumber, official.AttendanceList: ActionAttachScan} {
		v := View{usesPaper: true, SignerRole: official.Seal}
		v.Ref.Type, v.State, v.Step, v.Viewer.IsSecretary, v.MissingSignatures = kind, official.Approved, official.StepSign, true, []official.SignerRole{official.Seal}
		if main, _ := v.actions(true); main[0] != want {
			t.Errorf("%s: %v, want %s first", kind, main, want)
		}
	}
}

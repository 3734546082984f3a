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

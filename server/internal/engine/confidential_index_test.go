package engine

import "testing"

func TestMeetingsWithTheSameOfficialFilesKeepTheirOwnEntries(t *testing.T) { // [A23]
	index, none := newConfidentialIndex(), meetingSummaryBody{}
	submitted := meetingSummaryBody{OfficialFiles: [][]string{{"submitted", "draft"}}}
	index.replace(none, meetingSummaryBody{Confidential: []ConfidentialFile{{Meeting: "m", Hash: "draft"}}})
	index.replace(none, submitted)
	index.replace(none, submitted)
	for _, want := range []bool{true, false} {
		index.replace(submitted, none)
		if got := len(index.uses("submitted")) > 0; got != want {
			t.Errorf("confidential: %t, want %t", got, want)
		}
	}
}

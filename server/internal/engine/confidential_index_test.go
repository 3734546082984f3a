package engine

import "testing"

func TestMeetingsWithTheSameOfficialFilesKeepTheirOwnEntries(t *testing.T) { // [A23]
	index := newConfidentialFiles()
	none := meetingSummaryBody{}
	submitted := meetingSummaryBody{OfficialFiles: [][]string{{"submitted", "draft"}}}
	index.replace(none, meetingSummaryBody{Confidential: []ConfidentialFile{{Meeting: "m", Hash: "draft"}}})
	index.replace(none, submitted)
	index.replace(none, submitted)

	for _, want := range []bool{true, false} {
		index.replace(submitted, none)
		if got := len(index.ConfidentialUses("submitted")) > 0; got != want {
			t.Errorf("confidential: %t, want %t", got, want)
		}
	}
}

func TestVersionsMadeFromOneDraftShareTheirRules(t *testing.T) { // [A23]
	index := newConfidentialFiles()
	index.replace(meetingSummaryBody{}, meetingSummaryBody{
		Confidential:  []ConfidentialFile{{Meeting: "m", Hash: "scan"}},
		OfficialFiles: [][]string{{"first", "scan", "draft"}, {"correction", "draft"}, {"minutes", "signed minutes"}},
	})

	for hash, want := range map[string]int{"scan": 1, "first": 1, "draft": 1, "correction": 1, "minutes": 0} {
		if got := len(index.ConfidentialUses(hash)); got != want {
			t.Errorf("%s has %d uses, want %d", hash, got, want)
		}
	}
}

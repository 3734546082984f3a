package engine

import "testing"

func TestMeetingsWithTheSameOfficialFilesKeepTheirOwnEntries(t *testing.T) { // [A23]
	index := newFileRecords(nil, func() {})
	submitted := meetingFiles{groups: [][]string{{"submitted", "draft"}}}
	index.replace("m", meetingFiles{confidential: []ConfidentialFile{{Meeting: "m", Hash: "draft"}}})
	index.replace("first", submitted)
	index.replace("second", submitted)

	for i, want := range []bool{true, false} {
		index.replace([]string{"first", "second"}[i], meetingFiles{})
		if got := len(index.ConfidentialUses("submitted")) > 0; got != want {
			t.Errorf("confidential: %t, want %t", got, want)
		}
	}
}

func TestVersionsMadeFromOneDraftShareTheirRules(t *testing.T) { // [A23]
	index := newFileRecords(nil, func() {})
	index.replace("m", meetingFiles{
		confidential: []ConfidentialFile{{Meeting: "m", Hash: "scan"}},
		groups:       [][]string{{"first", "scan", "draft"}, {"correction", "draft"}, {"minutes", "signed minutes"}},
	})

	for hash, want := range map[string]int{"scan": 1, "first": 1, "draft": 1, "correction": 1, "minutes": 0} {
		if got := len(index.ConfidentialUses(hash)); got != want {
			t.Errorf("%s has %d uses, want %d", hash, got, want)
		}
	}
}

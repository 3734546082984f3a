package officialdocs

import (
	"maps"
	"slices"
	"testing"

	"phonghop/server/internal/officialdocs/decree30"
)

func TestOutdatedEditsAreOmittedFromEmails(t *testing.T) {
	c := passageEdits{
		"time.0":   {Text: "8 giờ đúng", OriginalGeneratedText: "8 giờ"},
		"place.0":  {Text: "Tầng 2", OriginalGeneratedText: "Phòng 2"},
		"place.0+": {Text: "Có chỗ để xe."},
	}

	now := []decree30.Passage{{ID: "time.0", Text: "14 giờ"}, {ID: "place.0", Text: "Phòng 2"}}
	got := slices.Sorted(maps.Keys(c.moveToCurrentPassages(now).withoutOutdatedEdits(now)))
	if !slices.Equal(got, []string{"place.0", "place.0+"}) {
		t.Errorf("left are %v", got)
	}
}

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

func TestEditFollowsMovedParagraph(t *testing.T) {
	edits := passageEdits{"item a/text.0": {Text: "Giao Sở Xây dựng chủ trì.", OriginalGeneratedText: "Giao Sở Xây dựng."}}
	moved := edits.moveToCurrentPassages([]decree30.Passage{
		{ID: "item a/text.0", Text: "Thống nhất chủ trương."},
		{ID: "item a/text.1", Text: "Giao Sở Xây dựng."},
	})

	if len(moved) != 1 || moved["item a/text.1"] != edits["item a/text.0"] {
		t.Errorf("got %+v, want the edit on the moved paragraph", moved)
	}
}

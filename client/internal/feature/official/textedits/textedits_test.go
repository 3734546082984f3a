package textedits

import (
	"strings"
	"testing"

	"phonghop/shared/protocol"
)

func TestEditThatCannotBeSavedIsKept(t *testing.T) {
	edits := Restore("")
	edits.SetServerText(protocol.OfficialText{
		Passages: []protocol.Passage{{ID: "a", Text: "A", ETag: "1"}, {ID: "b", Text: "B", ETag: "2"}},
	})
	edits.SetText("a", strings.Repeat("x", protocol.MaxPassage+1))
	edits.SetText("b", "Typed")
	if c, _ := edits.NextChange(); c.ID != "b" {
		t.Errorf("next change is for %q, want the passage that is not too long", c.ID)
	}

	edits = Restore(edits.Draft())
	edits.SetServerText(protocol.OfficialText{Passages: []protocol.Passage{{ID: "a", Text: "A", ETag: "1"}}})

	all := edits.Passages("")
	if len(all) != 2 || len(all[0].Text) != protocol.MaxPassage+1 || !all[1].Orphaned || all[1].Text != "Typed" {
		t.Errorf("after passage b disappeared, there are %d passages", len(all))
	}
}

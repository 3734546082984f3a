package meeting_test

import (
	"slices"
	"strings"
	"testing"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/text"
)

func TestScriptReachesOnlyChairsAndSecretaries(t *testing.T) { // [C25]
	w := newOpenMeeting(t)
	for item, readers := range map[meeting.ItemID][]meeting.PersonID{
		"alpha": {secretary, secondSecretary, chair, viceChair},
		"beta":  {secretary, viceChair}, // restricted
	} {
		events := w.mustDo(t, secretary, meeting.SetScript{Item: item, Text: "Lời dẫn"})
		if len(events) != 1 || w.state.Scripts[item] != "Lời dẫn" {
			t.Fatalf("%s: events %v, scripts %v", item, events, w.state.Scripts)
		}
		for _, who := range allPeople {
			if got := w.state.MayRead(who, events[0].Stream); got != slices.Contains(readers, who) {
				t.Errorf("%s receives the script of %s: %v", who, item, got)
			}
		}
	}

	wantRefusal(t, w, chair, meeting.SetScript{Item: "alpha", Text: strings.Repeat("a", meeting.MaxScript+1)}, meeting.Invalid)
	w.mustDo(t, chair, meeting.SetScript{Item: "alpha", Replaces: text.BaseOf("Lời dẫn")})
	if _, kept := w.state.Scripts["alpha"]; kept {
		t.Error("an empty script is kept")
	}
}

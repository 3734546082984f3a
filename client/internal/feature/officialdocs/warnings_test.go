package officialdocs

import (
	"slices"
	"testing"

	"phonghop/client/internal/feature/agenda"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
)

func TestConclusionOfAnItemThatWasNeverOpenedIsQuestioned(t *testing.T) {
	v := View{Viewer: official.Viewer{IsSecretary: true}}
	v.Ref.Type, v.IsGenerated = official.Minutes, true
	draft := agenda.Conclusion{Text: "Thống nhất."}
	items := []agenda.ItemRow{{ID: "a", Number: "1", State: meeting.Done, Conclusion: draft},
		{ID: "b", Number: "2", State: meeting.Waiting, Conclusion: draft}, {ID: "c", Number: "3", State: meeting.Waiting}}
	if got := v.Warnings(items, nil, nil); !slices.Equal(got, []Warning{{Key: "issuing.concluded_unopened", List: "2"}}) {
		t.Errorf("got %+v", got)
	}
}

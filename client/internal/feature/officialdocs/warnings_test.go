package officialdocs

import (
	"slices"
	"testing"

	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/feature/agenda/agendatest"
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

func TestGroupOfItemsNeedsNoConclusionForBothLevels(t *testing.T) {
	m := agendatest.New(t)
	m.AddItem("3", 0)
	m.MustExecute("van", meeting.AddItem{ID: "3-1", Parent: "3", Type: meeting.ItemDecide, Details: meeting.ItemDetails{Title: "Tờ trình"}})
	m.MustExecute("van", meeting.Publish{})
	m.MustExecute("tuong", meeting.OpenSitting{})
	m.MustExecute("tuong", meeting.SetItemState{Item: "3-1", To: meeting.Running})
	context := func() agenda.MeetingContext { return agenda.NewMeetingContext(m.View("van"), "m", m.Now) }
	if key := context().BuildItemRow("3").StateTranslationKey; key != "agenda.running" {
		t.Errorf("while its sub-item runs, the heading is %s", key)
	}
	wantOnly := func(id meeting.ItemID) {
		t.Helper()
		if got := openConclusions(context(), meeting.OfficialRef{Type: official.Minutes}); len(got) != 1 || got[0].ID != id {
			t.Errorf("got %+v, want only %s", got, id)
		}
	}
	m.MustExecute("tuong", meeting.SetItemState{Item: "3-1", To: meeting.Done})
	wantOnly("3-1")
	m.MustExecute("van", meeting.RecordConclusion{Item: "3", Text: "Thống nhất các tờ trình."})
	wantOnly("3") // it is not approved yet
}

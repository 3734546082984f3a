package rollcall

import (
	"testing"

	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/meeting/agenda/agendatest"
	"phonghop/shared/domain/meeting"
)

func TestMembersAreOfferedOnlyTheirOwnRecusal(t *testing.T) {
	m := agendatest.New(t)
	m.MustExecute("van", meeting.SetParticipant{Participant: meeting.Participant{Person: "other", Name: "Xuân", Order: 99, Member: true}})
	m.AddItem("1", 0)
	m.MustExecute("van", meeting.Publish{})
	m.MustExecute("ngan", meeting.DeclareRecusal{Item: "1", Person: "ngan", Reason: "Góp vốn"})

	for who, want := range map[meeting.PersonID]int{"van": 2, "ngan": 1} {
		got := recusalItems(agenda.NewMeetingContext(m.View(who), "m", agendatest.CommandTime))
		if len(got) != 1 || len(got[0].People) != want || got[0].People[0].Reason != "Góp vốn" {
			t.Errorf("%s is offered %+v", who, got)
		}
	}
}

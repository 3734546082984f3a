package agenda

import (
	"slices"
	"testing"
	"time"

	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/meeting/agenda/agendatest"
	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// Meetings of other rooms are sorted into the list by time, and their Place field includes the room's name.
func TestMeetingsOfAllRoomsAreOneList(t *testing.T) {
	ward := protocol.OtherRoom{ID: "r2", Name: "UBND phường Đông Sơn", Port: 9102, Fingerprint: "k"}
	at := func(id, place string, after time.Duration) protocol.MeetingSummary {
		return protocol.MeetingSummary{
			ID:     id,
			Title:  id,
			Place:  place,
			Phase:  "published",
			Starts: agendatest.CommandTime.Add(after),
			RSVP:   "coming",
		}
	}

	v := session.View{
		List: protocol.Meetings{
			Meetings: []protocol.MeetingSummary{at("third", "Phòng họp A", 72*time.Hour), at("first", "", time.Hour)},
			OtherRooms: []protocol.OtherRoomMeeting{
				{Room: ward, Meeting: at("second", "Hội trường tầng 2", 2*time.Hour)},
				{Room: ward, Meeting: at("fourth", "", 96*time.Hour)},
			},
		},
	}

	seen := func() (ids, places []string, all MeetingsView) {
		all = meetingsView(v, agendatest.CommandTime)
		for _, m := range all.Upcoming {
			ids = append(ids, m.ID)
			places = append(places, m.Place)
		}
		return ids, places, all
	}

	ids, places, all := seen()
	if !slices.Equal(ids, []string{"first", "second", "third", "fourth"}) {
		t.Errorf("listed: %v", ids)
	}
	if want := []string{"", "Hội trường tầng 2, UBND phường Đông Sơn", "Phòng họp A", "UBND phường Đông Sơn"}; !slices.Equal(places, want) {
		t.Errorf("places: %q", places)
	}

	m := all.Upcoming[1]
	if m.IsInCurrentRoom() ||
		m.OtherRoom != ward ||
		!m.StartsToday ||
		m.Invitation.Answer.Reply != "coming" ||
		!all.Upcoming[0].IsInCurrentRoom() {
		t.Errorf("elsewhere: %+v", m)
	}

	if all.AutoOpenID != "" {
		t.Errorf("two are today, and it opens %q", all.AutoOpenID)
	}

	v.List.Meetings = nil // a meeting in another room is never opened automatically
	if _, _, all := seen(); all.AutoOpenID != "" {
		t.Errorf("it opens %q, which is in another room", all.AutoOpenID)
	}

	v.List.OtherRooms[0].Meeting.Place = "Phòng 2, UBND phường Đông Sơn"
	if _, places, _ := seen(); places[0] != v.List.OtherRooms[0].Meeting.Place {
		t.Errorf("the room is named twice: %q", places[0])
	}
}

func TestInvitationNeedsNoAnswerAfterCheckIn(t *testing.T) {
	m := agendatest.New(t)
	m.AddItem("1", 0)
	m.MustExecute("van", meeting.Publish{})
	m.MustExecute("van", meeting.RecordPresence{People: []meeting.PersonID{"ngan"}, As: attendance.Present})

	for who, want := range map[meeting.PersonID]bool{"ngan": false, "tuong": true} {
		if got := NewMeetingContext(m.View(who), "m", agendatest.CommandTime).invitation().NeedsAnswer(); got != want {
			t.Errorf("%s needs to answer = %t", who, got)
		}
	}
}

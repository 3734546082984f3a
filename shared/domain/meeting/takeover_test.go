package meeting_test

import (
	"testing"

	"phonghop/shared/domain/meeting"
)

// An administrator can make themselves a secretary of a meeting in any phase. They keep their existing roles and gain
// no access to restricted items.
func TestAdminTakesOverMeeting(t *testing.T) { // [C35]
	_, states := statesByPhase(t)
	take := meeting.TakeOver{By: meeting.Participant{Name: "Văn phòng", Position: "Chuyên viên"}}
	for phase, s := range states {
		for _, who := range []meeting.PersonID{outsider, member, invitedPerson} {
			events, err := meeting.Decide(s, meeting.Actor{Person: who, IsRoomSecretary: true}, take, meetingStartTime)
			if phase == "none" {
				if refusalCode(err) != meeting.NotFound {
					t.Errorf("a meeting that is not there: %v", err)
				}
				continue
			}

			if err != nil || len(events) == 0 {
				t.Errorf("%s, %s: %v, %v", phase, who, events, err)
				continue
			}

			after := s
			for _, e := range events { // a former guest is removed from the guest list
				after = meeting.Apply(after, e)
			}

			p, was := after.People[who], s.People[who]
			if !p.HasRole(meeting.Secretary) || p.HasRole(meeting.Guest) || p.Member != was.Member || !after.MaySeeMeeting(who) {
				t.Errorf("%s: %s is %+v", phase, who, p)
			}
			if after.TakenOver != (meeting.AdminTakeoverRecord{By: who, At: meetingStartTime}) {
				t.Errorf("%s: taken over by %+v", phase, after.TakenOver)
			}
			if who == outsider && (p.Name != "Văn phòng" || after.MaySeeItem(who, "beta")) {
				t.Errorf("%s: %+v sees the restricted item: %v", phase, p, after.MaySeeItem(who, "beta"))
			}

			again, err := meeting.Decide(after, meeting.Actor{Person: who, IsRoomSecretary: true}, take, meetingStartTime)
			if err != nil || len(again) > 0 {
				t.Errorf("%s: once more: %v, %v", phase, again, err)
			}
		}
	}
}

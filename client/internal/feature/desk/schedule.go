package desk

import (
	"phonghop/client/internal/core/session"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

func (out *MeetingEditorView) addScheduleActionsAndConflicts(v session.View, s meeting.State) {
	out.CanCancel = out.CanEdit && s.Phase == meeting.Published
	out.CanReschedule = out.CanEdit && s.AwaitsSitting()
	if out.CanDiscard || out.CanReschedule {
		out.Conflicts = scheduleConflicts(v, out.ID, s, out.Form)
	}
}

// ScheduleConflict is another meeting that needs the same venue or a same chair at the same time.
type ScheduleConflict struct {
	Other      protocol.Booking
	SamePlace  bool
	ChairNames []string
}

// ScheduleConflicts lists the conflicts that a meeting would have at the form's time and place. meetingID is "" for a
// new meeting. The chairs are those of the meeting chairsFromID, if it is loaded.
func (svc *MeetingService) ScheduleConflicts(meetingID, chairsFromID string, f MeetingForm) []ScheduleConflict {
	v := svc.device.SessionView()
	return scheduleConflicts(v, meetingID, v.Meetings[chairsFromID], f)
}

func scheduleConflicts(v session.View, meetingID string, s meeting.State, f MeetingForm) (out []ScheduleConflict) {
	wanted := protocol.Booking{Meeting: meetingID, Place: f.Place, Starts: f.Starts, Ends: f.Ends}
	for id, p := range s.People {
		if p.HasRole(meeting.Chair) {
			wanted.Chairs = append(wanted.Chairs, id)
		}
	}

	for _, other := range v.List.Bookings {
		samePlace, chairs := other.ConflictWith(wanted)
		if !samePlace && len(chairs) == 0 {
			continue
		}
		conflict := ScheduleConflict{Other: other, SamePlace: samePlace}
		for _, id := range chairs {
			conflict.ChairNames = append(conflict.ChairNames, s.People[id].Name)
		}
		out = append(out, conflict)
	}

	return out
}

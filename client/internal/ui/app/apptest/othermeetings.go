package apptest

import (
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
)

// PublishOtherMeeting publishes a meeting besides the sample one, with the Secretary, the Chair and the Member. Its only item is
// ReportItem, of the unit "Sở Xây dựng". The commands are the Secretary's, and run before it is published.
func (r *Room) PublishOtherMeeting(id string, d meeting.Description, commands ...meeting.Command) {
	r.T.Helper()
	d.Starts = d.Starts.UTC()
	d.Ends = d.Ends.UTC()
	d.Body = official.CommitteeBody

	chair := meeting.Participant{Person: Chair, Roles: []meeting.Role{meeting.Chair}, Member: true, Chairman: true}
	all := []meeting.Command{
		meeting.Create{Description: d},
		meeting.SetParticipant{Participant: chair},
		meeting.SetParticipant{Participant: meeting.Participant{Person: Member, Member: true}},
		meeting.AddItem{ID: ReportItem, Type: meeting.ItemReport, Details: meeting.ItemDetails{Title: "Báo cáo", Unit: "Sở Xây dựng"}},
	}
	all = append(all, commands...)
	all = append(all, meeting.Publish{})
	r.DoIn(id, Secretary, all...)
}

// HoldOtherMeeting is like PublishOtherMeeting for a meeting that is then opened and closed. The start must not be in the future.
func (r *Room) HoldOtherMeeting(id string, d meeting.Description, commands ...meeting.Command) {
	r.T.Helper()
	r.PublishOtherMeeting(id, d, commands...)
	r.DoIn(id, Chair, meeting.OpenSitting{}, meeting.SetItemState{Item: ReportItem, To: meeting.Running})
	r.DoIn(id, Secretary, meeting.RecordConclusion{Item: ReportItem, Text: "Thống nhất phương án đầu tư."})
	r.DoIn(id, Chair,
		meeting.ApproveConclusion{Item: ReportItem, Number: 1},
		meeting.SetItemState{Item: ReportItem, To: meeting.Done},
		meeting.Close{},
	)
}

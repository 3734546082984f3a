package officetest

import (
	"fmt"
	"slices"
	"time"

	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
	"phonghop/shared/domain/task"
	"phonghop/shared/protocol"
)

// regularMeetings are the IDs of the meetings of January, February and March.
var regularMeetings = []string{"january", "february", "march"}

// holdRegularMeetings holds one meeting a month. The military commander misses the second, and its report is late.
// Each meeting assigns a task; the first is done on time, the second late, and the third is still open.
func holdRegularMeetings(o *office) (check func()) {
	for i, starts := range []time.Time{date(time.January, 20, 8, 0), date(time.February, 24, 8, 0), date(time.March, 19, 8, 0)} {
		id := regularMeetings[i]
		present := members

		reportAt := starts.AddDate(0, 0, -7)
		if i == 1 {
			present = []meeting.PersonID{chair, deputy, police, finance}
			reportAt = starts.AddDate(0, 0, -1)
		}

		o.setTime(starts.AddDate(0, 0, -9))
		prepareMeeting(o, id, starts)
		o.setTime(reportAt)

		o.send(secretary, id, meeting.AttachDocument{
			Item:     "economy",
			Document: "report",
			Title:    "Báo cáo kinh tế - xã hội",
			Name:     "tai-lieu.pdf",
			Hash:     o.upload(secretary, "report "+id, 10),
		})

		runMeeting(o, id, starts, present)
		ref := task.Ref{Task: task.ID(id)}
		o.sendTask(chair, task.Assign{
			Ref:         ref,
			Description: "Rà soát tiến độ giải ngân",
			Due:         starts.AddDate(0, 0, []int{7, 2, 60}[i]).Format(time.DateOnly),
			Assignee:    task.Party{Person: finance},
			Source:      task.Source{Meeting: id, Item: "economy"},
		})

		if i < 2 {
			o.setTime(starts.AddDate(0, 0, 6))
			o.sendTask(chair, task.Confirm{Ref: ref})
		}
	}

	return func() {
		for _, id := range regularMeetings {
			s := o.state(deputy, id)
			if v, _ := s.Contents["economy"].FindVote("plan"); s.Phase != meeting.Closed || v.Result.Verdict != poll.Passed {
				o.t.Errorf("meeting %s is %s, and its vote has the verdict %q", id, s.Phase, v.Result.Verdict)
			}
		}
	}
}

// prepareMeeting publishes a meeting of the committee with the item "economy" and the item "staff", which only the
// chair and the secretary may see. The second item has a document of 4 pages.
func prepareMeeting(o *office, id string, starts time.Time) {
	o.send(secretary, id, meeting.Create{Description: meeting.Description{
		Title:  fmt.Sprintf("Phiên họp thường kỳ tháng %d", starts.Month()),
		Place:  "Phòng họp số 1",
		Starts: starts.UTC(),
		Body:   committee,
	}})

	plan, _ := meeting.VoteTemplate(meeting.TemplateResolution)
	plan.Question = "Thông qua nhiệm vụ trọng tâm tháng tới"
	o.send(secretary, id,
		meeting.AddItem{
			ID:      "economy",
			Type:    meeting.ItemDecide,
			Details: meeting.ItemDetails{Title: "Tình hình kinh tế - xã hội", Unit: "Phòng Kinh tế", Reporter: finance},
		},
		meeting.AddItem{
			ID:         "staff",
			Type:       meeting.ItemDiscuss,
			Details:    meeting.ItemDetails{Title: "Công tác cán bộ"},
			Restricted: true,
			Audience:   []meeting.PersonID{chair, secretary},
		},
		meeting.AttachDocument{
			Item:     "staff",
			Document: "list",
			Title:    "Danh sách cán bộ",
			Name:     "tai-lieu.pdf",
			Hash:     o.upload(secretary, "staff "+id, 4),
		},
		meeting.PrepareVote{Item: "economy", Vote: "plan", Plan: plan},
		meeting.Publish{})
}

// runMeeting holds a sitting of two hours, in which the head of finance speaks for 15 minutes. The chief of police
// votes against the plan, and the others vote for it.
func runMeeting(o *office, id string, starts time.Time, present []meeting.PersonID) {
	absent := slices.DeleteFunc(slices.Clone(members), func(p meeting.PersonID) bool { return slices.Contains(present, p) })
	o.setTime(starts.Add(-30 * time.Minute))
	o.send(secretary, id, meeting.RecordPresence{People: present, As: attendance.Present})
	if len(absent) > 0 {
		o.send(secretary, id, meeting.RecordPresence{People: absent, As: attendance.Absent})
	}

	o.setTime(starts)
	o.send(chair, id, meeting.OpenSitting{}, meeting.SetItemState{Item: "economy", To: meeting.Running})
	o.setTime(starts.Add(10 * time.Minute))
	o.send(chair, id, meeting.GiveFloor{Item: "economy", To: finance})
	o.setTime(starts.Add(25 * time.Minute))
	o.send(chair, id, meeting.EndSpeech{Item: "economy", Person: finance}, meeting.OpenVote{Item: "economy", Vote: "plan"})

	for _, person := range present {
		ballot := poll.Ballot{Marks: []int{0}}
		if person == police {
			ballot.Marks[0] = 1
		}
		o.send(person, id, meeting.CastVote{Item: "economy", Vote: "plan", Ballot: ballot})
	}

	o.send(chair, id, meeting.CloseVote{Item: "economy", Vote: "plan"}, meeting.AnnounceVote{Item: "economy", Vote: "plan"})
	o.setTime(starts.Add(90 * time.Minute))
	o.send(chair, id, meeting.SetItemState{Item: "staff", To: meeting.Running})
	o.setTime(starts.Add(2 * time.Hour))
	o.send(chair, id, meeting.Close{})
}

// sendTask sends a task command as the person.
func (o *office) sendTask(person meeting.PersonID, command task.Command) {
	o.t.Helper()
	body, err := task.EncodeCommand(command)
	o.must(err)
	o.must(o.as(person).SendOverSocket(o.t.Context(), protocol.TasksStream(string(person)), body))
}

package officetest

import (
	"bytes"
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"phonghop/server/servertest"
	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/poll"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/secretariat"
	"phonghop/shared/domain/secretariat/entry"
	"phonghop/shared/domain/task"
	"phonghop/shared/protocol"
	"phonghop/test/prereq"
)

// The IDs of the month's meetings.
const sessionID, hamletID, pollID = "session", "hamlet", "poll"

// month is one way in which the facts of month_facts_test.go get into the server.
type month struct {
	*office
	name string
	// users are the members who ever touch a device.
	users []meeting.PersonID
	// holdSession plays the day of the committee's session, and what the secretary then does to its record.
	holdSession func(*month)
}

// TestMonth plays the same month three times, and compares the whole text of each issued document with testdata/month.
func TestMonth(t *testing.T) {
	prereq.RequirePrograms(t, "pdftotext")
	for _, m := range []*month{
		{name: "nobody", holdSession: (*month).holdSessionWithNotebook},
		{name: "some", holdSession: (*month).holdSessionWithStrayTaps, users: []meeting.PersonID{chair, deputy, finance}},
		{name: "all", holdSession: (*month).holdSessionOnDevices, users: sixMembers},
	} {
		t.Run(m.name, func(t *testing.T) {
			m.office = startOffice(t, march(1, 7, 0), openCommune)
			m.setUpCommune()
			m.callSession()
			m.holdSession(m)

			m.setTime(march(4, 9, 0))
			m.assignTask(road, roadTask, finance, "2027-03-12")
			m.assignTask(health, healthTask, police, "2027-04-30")
			m.issue(sessionID, official.Minutes, chair)
			m.issue(sessionID, official.Notice, chair)

			m.writeUpHamletMeeting()
			m.issue(hamletID, official.Minutes, deputy)
			m.issue(hamletID, official.Notice, deputy)

			m.reportRoadTask()
			m.holdPoll()
			m.issue(pollID, official.OpinionSummary, chair)
			m.checkStatistics()
			m.checkPeopleWithoutAccount()
			m.reportOnMonth()
		})
	}
}

func (m *month) usesDevice(who meeting.PersonID) bool { return slices.Contains(m.users, who) }

// act sends commands as a member, who must be one of the users.
func (m *month) act(who meeting.PersonID, meetingID string, commands ...meeting.Command) {
	m.t.Helper()
	if !m.usesDevice(who) {
		m.t.Fatalf("%s has no device in this month", who)
	}
	m.send(who, meetingID, commands...)
}

func by(evidence entry.Evidence) meeting.Entered {
	return meeting.Entered{Entry: entry.Source{Evidence: evidence}}
}

func (m *month) setUpCommune() {
	head := roster.Person{ID: headOfOffice, Name: "Lê Quang Huy", Position: "Chánh Văn phòng", Order: 9}
	m.call(secretary, http.MethodPut, "/v1/room", map[string]string{"name": "Ủy ban nhân dân xã Tân Minh"}, nil)
	m.call(secretary, http.MethodPost, "/v1/people", protocol.CreatePersonRequest{Person: head, PIN: servertest.PIN}, nil)

	change := official.Office{Level: official.Commune, Place: "Tân Minh", Chairman: chair, HeadOfOffice: head.ID}.Propose(org.State{})
	for _, who := range sixMembers[1:] {
		change.Bodies[0].Members = append(change.Bodies[0].Members, org.Membership{Person: who})
	}
	m.call(secretary, http.MethodPost, "/v1/organization/changes", change, nil)
}

func (m *month) callSession() {
	m.send(secretary, sessionID, meeting.Create{Description: meeting.Description{
		Title:  "Phiên họp thường kỳ tháng 3 năm 2027",
		Place:  "Phòng họp số 1",
		Starts: firstDate.UTC(),
		Body:   official.CommitteeBody,
	}})
	for _, item := range agenda {
		details := meeting.ItemDetails{Title: item.title, Reporter: item.reporter}
		m.send(secretary, sessionID, meeting.AddItem{ID: item.id, Type: meeting.ItemDecide, Details: details})
	}

	plan, _ := meeting.VoteTemplate(meeting.TemplateResolution)
	plan.Question = roadQuestion
	m.send(secretary, sessionID, meeting.PrepareVote{Item: road.id, Vote: "vote", Plan: plan}, meeting.Publish{})

	reply := meeting.GiveRSVP{Reply: meeting.Absent, Reason: excuse}
	if m.usesDevice(military) {
		m.act(military, sessionID, reply)
	} else {
		reply.Person = military
		reply.Entered = by(entry.Phone)
		m.send(secretary, sessionID, reply)
	}

	m.setTime(march(1, 15, 0))
	m.send(secretary, sessionID, meeting.Reschedule{Place: "Phòng họp số 1", Starts: secondDate.UTC(), Reason: "Chủ tịch đi họp tỉnh"})
}

// noteOf returns the command that writes the nth turn of an item, with its true speaker and time.
func noteOf(item matter, n int) meeting.WriteNote {
	return meeting.WriteNote{
		Item:      item.id,
		Note:      secretariat.NoteID(fmt.Sprint(item.id, "-", n)),
		Placement: meeting.Placement{Speaker: item.turns[n].speaker, At: item.turns[n].at},
		Text:      item.turns[n].words,
	}
}

func conclusionOf(item matter) meeting.RecordConclusion {
	return meeting.RecordConclusion{Item: item.id, Text: item.conclusion}
}

func recordOf(number int, p period, closes bool) meeting.RecordSitting {
	x := meeting.SittingRecorded{Sitting: number, Started: p.from, Ended: p.to, Chairs: []meeting.PersonID{chair}}
	return meeting.RecordSitting{SittingRecorded: x, Closes: closes}
}

func attended(sitting int, who meeting.PersonID, spans ...attendance.Span) meeting.CorrectAttendance {
	return meeting.CorrectAttendance{Sitting: sitting, Person: who, As: attendance.Present, Spans: spans}
}

// holdSessionWithNotebook leaves the server alone on the day. The secretary enters everything on the next morning, in the order
// of the agenda.
func (m *month) holdSessionWithNotebook() {
	m.setTime(march(4, 7, 30))
	m.send(secretary, sessionID, recordOf(1, morning, false), recordOf(2, afternoon, true))
	m.send(secretary, sessionID, attended(1, police, attendance.Span{From: policeArrived}), attended(2, police))
	for _, who := range []meeting.PersonID{deputy, finance, headOfOffice} {
		m.send(secretary, sessionID, attended(1, who), attended(2, who))
	}

	for _, item := range []matter{economy, road, health} {
		for n := range item.turns {
			m.send(secretary, sessionID, noteOf(item, n))
		}
		m.send(secretary, sessionID, conclusionOf(item))
	}

	tally := poll.ManualTally{Counts: make([]int, 3), Cast: len(roadBallots), Chairman: roadBallots[chair]}
	for _, mark := range roadBallots {
		tally.Counts[mark]++
	}
	m.send(secretary, sessionID,
		meeting.RecordCount{Item: road.id, VoteDated: meeting.VoteDated{Vote: "vote", Sitting: 1, At: roadVoteAt}, Tally: tally},
		meeting.NameDissenters{Item: road.id, Vote: "vote", People: []meeting.PersonID{police}},
		meeting.RecordItem{Item: land.id, State: meeting.Postponed, Reason: landReason})
}

// holdSessionWithStrayTaps has a chair who taps late, wrongly or not at all, and a secretary who writes along.
func (m *month) holdSessionWithStrayTaps() {
	write := func(item matter, n int) {
		m.setTime(item.turns[n].at)
		m.send(secretary, sessionID, noteOf(item, n))
	}
	present := meeting.RecordPresence{As: attendance.Present}

	// The chair simply begins, and taps only after the first speech. The head of finance checks in when she has finished it.
	m.setTime(march(3, 7, 55))
	m.act(deputy, sessionID, present)
	m.send(secretary, sessionID, meeting.RecordPresence{People: []meeting.PersonID{headOfOffice}, As: attendance.Present})
	write(road, 0)
	m.setTime(march(3, 8, 30))
	m.act(chair, sessionID, meeting.OpenSitting{}, meeting.SetItemState{Item: road.id, To: meeting.Running})
	m.setTime(march(3, 8, 33))
	m.act(finance, sessionID, present)
	write(road, 1)
	m.setTime(policeArrived)
	m.send(secretary, sessionID, meeting.RecordPresence{People: []meeting.PersonID{police}, As: attendance.Present})

	// He gives the floor to the wrong person. The secretary takes the proposed turn, and then names the true speaker.
	m.setTime(road.turns[2].at)
	m.act(chair, sessionID, meeting.GiveFloor{Item: road.id, To: finance})
	proposed := m.state(secretary, sessionID).ProposedSpeeches(road.id)[0]
	note := noteOf(road, 2)
	note.Placement = meeting.Placement{Speaker: proposed.Person, At: proposed.From}
	m.send(secretary, sessionID, note,
		meeting.PlaceNote{Item: road.id, Note: note.Note, Placement: meeting.Placement{Speaker: police, At: proposed.From}})
	m.voteOnDevices()
	m.send(secretary, sessionID, conclusionOf(road))

	// He never taps economy, and closes the whole meeting at noon.
	write(economy, 0)
	write(economy, 1)
	m.send(secretary, sessionID, conclusionOf(economy))
	m.setTime(morning.to)
	m.act(chair, sessionID, meeting.Close{})

	// In the afternoon he opens the sitting, taps its item late, and forgets the rest. Only the deputy checks in.
	m.setTime(march(3, 13, 50))
	m.send(secretary, sessionID, meeting.Reopen{Sitting: 1})
	m.act(deputy, sessionID, present)
	m.setTime(afternoon.from)
	m.act(chair, sessionID, meeting.OpenSitting{})
	write(health, 0)
	m.setTime(march(3, 14, 30))
	m.act(chair, sessionID, meeting.SetItemState{Item: health.id, To: meeting.Running})
	write(health, 1)
	m.send(secretary, sessionID, conclusionOf(health))

	m.setTime(march(4, 7, 30))
	m.send(secretary, sessionID, recordOf(1, morning, false), recordOf(2, afternoon, true))
	m.expectRefusedSubmission() // the chief of police spoke in the afternoon, and is not on its roll
	m.send(secretary, sessionID, attended(1, finance), attended(2, finance), attended(2, police), attended(2, headOfOffice))
	m.send(secretary, sessionID, meeting.RecordItem{Item: land.id, State: meeting.Postponed, Reason: landReason})
}

func (m *month) expectRefusedSubmission() {
	path := "/v1/meetings/" + sessionID + "/official/minutes/submit"
	err := m.as(secretary).Call(m.t.Context(), http.MethodPost, path, protocol.SubmitOfficial{Version: 1}, nil)
	if err == nil || !strings.Contains(err.Error(), string(meeting.NeedsReview)) {
		m.t.Fatalf("submitting minutes that contradict themselves: %v", err)
	}
}

// holdSessionOnDevices has everybody tap everything at the right time. The secretary corrects nothing.
func (m *month) holdSessionOnDevices() {
	open := func(at time.Time, present ...meeting.PersonID) {
		m.setTime(at.Add(-10 * time.Minute))
		for _, who := range present {
			m.act(who, sessionID, meeting.RecordPresence{As: attendance.Present})
		}
		m.setTime(at)
		m.act(chair, sessionID, meeting.OpenSitting{})
	}
	begin := func(item matter) {
		m.setTime(item.begun)
		m.act(chair, sessionID, meeting.SetItemState{Item: item.id, To: meeting.Running})
	}
	speak := func(item matter, turns ...int) {
		for _, n := range turns {
			m.setTime(item.turns[n].at)
			m.act(chair, sessionID, meeting.GiveFloor{Item: item.id, To: item.turns[n].speaker})
			note := noteOf(item, n)
			note.At = m.state(secretary, sessionID).ProposedSpeeches(item.id)[0].From
			m.send(secretary, sessionID, note)
		}
	}

	open(morning.from, chair, deputy, finance, headOfOffice)
	begin(road)
	speak(road, 0, 1)
	m.setTime(policeArrived)
	m.act(police, sessionID, meeting.RecordPresence{As: attendance.Present})
	speak(road, 2)
	m.voteOnDevices()
	m.send(secretary, sessionID, conclusionOf(road))
	begin(economy)
	speak(economy, 0, 1)
	m.send(secretary, sessionID, conclusionOf(economy))
	m.setTime(morning.to)
	m.act(chair, sessionID, meeting.SetItemState{Item: economy.id, To: meeting.Done}, meeting.EndSitting{})

	open(afternoon.from, chair, deputy, finance, headOfOffice, police)
	begin(health)
	speak(health, 0, 1)
	m.send(secretary, sessionID, conclusionOf(health))
	m.setTime(landPostponed)
	m.act(chair, sessionID, meeting.SetItemState{Item: land.id, To: meeting.Postponed, Reason: landReason})
	m.setTime(afternoon.to)
	m.act(chair, sessionID, meeting.Close{})
}

// voteOnDevices holds the vote on road. The secretary enters the ballot of a member who votes aloud.
func (m *month) voteOnDevices() {
	m.setTime(roadVoteAt)
	m.act(chair, sessionID, meeting.OpenVote{Item: road.id, Vote: "vote"})
	for who, mark := range roadBallots {
		cast := meeting.CastVote{Item: road.id, Vote: "vote", Ballot: poll.Ballot{Marks: []int{mark}}}
		if m.usesDevice(who) {
			m.act(who, sessionID, cast)
		} else {
			cast.Person = who
			m.send(secretary, sessionID, cast)
		}
	}
	m.act(chair, sessionID, meeting.CloseVote{Item: road.id, Vote: "vote"}, meeting.AnnounceVote{Item: road.id, Vote: "vote"})
}

func (m *month) assignTask(item matter, sentence string, to meeting.PersonID, due string) {
	m.sendTask(secretary, task.Assign{
		Ref:         task.Ref{Task: task.ID(item.id)},
		Description: sentence,
		Due:         due,
		Assignee:    task.Party{Person: to},
		Assigner:    task.Party{Person: chair},
		Source:      task.Source{Meeting: sessionID, Item: item.id, Conclusion: 1},
	})
}

// reportRoadTask reports the first task. Only where everybody uses a device does its lead do so herself, on the day.
func (m *month) reportRoadTask() {
	ref := task.Ref{Task: task.ID(road.id)}
	result := task.Message{Step: "result", Text: "Đã trình dự toán"}
	if len(m.users) == len(sixMembers) {
		m.setTime(roadTaskDone)
		m.sendTask(finance, task.Submit{Ref: ref, Message: result})
		m.setTime(roadTaskReported)
	} else {
		m.setTime(roadTaskReported)
		m.sendTask(secretary, task.EnterResult{Ref: ref, Message: result, Entry: entry.Source{At: roadTaskDone, Evidence: entry.Phone}})
	}
	m.sendTask(secretary, task.Confirm{Ref: ref, Result: result.Step})
}

// writeUpHamletMeeting sends what the client sends for "Ghi lại cuộc họp đã diễn ra", and then the turns and the count.
func (m *month) writeUpHamletMeeting() {
	m.setTime(hamletWrittenUp)
	day := meeting.SittingRecorded{
		Sitting:       1,
		Unnamed:       hamletUnnamed,
		Started:       hamletDay.Add(7 * time.Hour).UTC(),
		Ended:         hamletDay.Add(17 * time.Hour).UTC(),
		IsTimeUnknown: true,
		Chairs:        []meeting.PersonID{deputy},
	}
	m.send(secretary, hamletID,
		meeting.Create{Description: meeting.Description{
			Title:  "Họp với nhân dân thôn Đông",
			Place:  "Nhà văn hóa thôn Đông",
			Starts: day.Started,
			Ends:   day.Ended,
		}},
		meeting.SetParticipant{Participant: meeting.Participant{Person: deputy}})
	for _, p := range hamletAttendees {
		m.send(secretary, hamletID, meeting.SetParticipant{Participant: p})
	}

	m.send(secretary, hamletID, meeting.RecordSitting{Entered: by(entry.Paper), SittingRecorded: day, Closes: true})
	voters := []meeting.PersonID{deputy}
	for _, p := range hamletAttendees {
		m.send(secretary, hamletID, attended(1, p.Person))
		voters = append(voters, p.Person)
	}

	place := day.Started // only orders the entries
	for _, item := range hamletItems {
		details := meeting.ItemDetails{Title: item.title}
		m.send(secretary, hamletID, meeting.AddItem{ID: item.id, Type: meeting.ItemDiscuss, Details: details})
		for n := range item.turns {
			place = place.Add(time.Second)
			note := noteOf(item, n)
			note.At = place
			note.IsTimeUnknown = true
			m.send(secretary, hamletID, note)
		}
		if item.conclusion != "" {
			m.send(secretary, hamletID, conclusionOf(item))
		}
	}

	plan, _ := meeting.VoteTemplate(meeting.TemplateMajorityOfPresent)
	plan.Question = hamletQuestion
	plan.Kind = meeting.Approval
	plan.Manual = true
	plan.Electors = meeting.NamedElectors
	plan.Named = slices.Sorted(slices.Values(voters))
	m.send(secretary, hamletID, meeting.PrepareVote{Item: "fee", Vote: "vote", Plan: plan}, meeting.RecordCount{
		Item:      "fee",
		VoteDated: meeting.VoteDated{Vote: "vote", Sitting: 1, At: place.Add(time.Second), IsTimeUnknown: true},
		Tally:     poll.ManualTally{Counts: hamletCounts, Cast: len(voters) + hamletUnnamed, Chairman: -1},
		Unnamed:   hamletUnnamed,
	})
}

func (m *month) holdPoll() {
	m.setTime(pollSent)
	m.send(secretary, pollID,
		meeting.Create{Description: meeting.Description{Title: pollTitle, Purpose: meeting.ForOpinions, Body: official.CommitteeBody}},
		meeting.PlanConsultation{Title: pollTitle, Questions: []string{pollQuestion}, Workdays: 3},
		meeting.SubmitConsultation{})
	if m.usesDevice(chair) {
		m.act(chair, pollID, meeting.SendConsultation{Submission: 1})
	} else {
		m.send(secretary, pollID, meeting.SendConsultation{Entered: by(entry.Paper), Submission: 1, OnPaperBy: chair})
	}

	m.setTime(pollAnswered)
	for _, who := range sixMembers {
		answer := meeting.AnswerConsultation{Ballots: []poll.Ballot{{Marks: []int{pollAnswers[who]}, Remark: pollRemarks[who]}}}
		if m.usesDevice(who) {
			m.act(who, pollID, answer)
		} else {
			answer.Person = who
			answer.Entered = by(entry.Paper)
			m.send(secretary, pollID, answer)
		}
	}
	m.send(secretary, pollID, meeting.CloseConsultation{})
}

// issue takes a document from its submission to its issue with a signed scan, and checks the text that was signed.
func (m *month) issue(meetingID string, kind official.Kind, approver meeting.PersonID) {
	m.t.Helper()
	var status protocol.OfficialStatus
	step := func(who meeting.PersonID, name string, request any) {
		m.t.Helper()
		status = protocol.OfficialStatus{}
		m.call(who, http.MethodPost, "/v1/meetings/"+meetingID+"/official/"+string(kind)+"/"+name, request, &status)
	}

	step(secretary, "submit", protocol.SubmitOfficial{Version: 1})
	file := protocol.OfficialFile{Version: 1, Hash: status.Document.Latest().File.Hash}
	if m.usesDevice(approver) {
		step(approver, "approve", file)
	} else {
		approval := protocol.Approval{OfficialFile: file}
		step(secretary, "paper-approval", protocol.PaperApproval{Approval: approval, Approver: approver, Entry: by(entry.Paper).Entry})
	}

	name := meetingID + "-" + string(kind)
	scan := m.upload(secretary, name, 1)
	step(secretary, "number", protocol.NumberOfficial{Version: 1})
	step(secretary, "scan", protocol.OfficialFile{Version: 1, Hash: scan})
	step(secretary, "issue", protocol.IssueOfficial{Version: 1, Hash: scan, Reason: servertest.ScanReason})

	issued, isIssued := status.Document.InForce()
	if !isIssued {
		m.t.Fatalf("%s is not issued: %+v", name, status)
	}

	var pdf []byte
	item := meeting.OfficialRef{Type: kind}.RouteItem()
	m.call(secretary, http.MethodGet, "/v1/meetings/"+meetingID+"/items/"+string(item)+"/documents/"+issued.File.Hash, nil, &pdf)
	m.compare(name, m.textOf(pdf))
}

// textOf returns the text of a PDF on one line, without the page numbers.
func (m *month) textOf(pdf []byte) string {
	command := exec.CommandContext(m.t.Context(), "pdftotext", "-raw", "-", "-")
	command.Stdin = bytes.NewReader(pdf)
	out, err := command.Output()
	m.must(err)

	var words []string
	for i, page := range strings.Split(string(out), "\f") {
		words = append(words, strings.Fields(strings.TrimPrefix(page, fmt.Sprintln(i+1)))...)
	}
	return strings.Join(words, " ")
}

// compare checks that a text consists of the lines of a file in testdata/month, and of nothing else. A line that starts with the
// names of plays in brackets, as "[some all] ", holds only for these. One that starts with "#" is a comment.
func (m *month) compare(name, got string) {
	m.t.Helper()
	want, err := os.ReadFile(filepath.Join("testdata", "month", name+".txt")) //nolint:gosec // the test's own file
	m.must(err)

	number := 0
	for line := range strings.Lines(string(want)) {
		number++
		plays, rest, isMarked := strings.Cut(line, "] ")
		if isMarked && strings.HasPrefix(plays, "[") {
			if !slices.Contains(strings.Fields(plays[1:]), m.name) {
				continue
			}
			line = rest
		}
		if strings.HasPrefix(line, "#") {
			continue
		}

		line = strings.Join(strings.Fields(line), " ")
		rest, matches := strings.CutPrefix(got, line)
		if !matches {
			m.t.Errorf("%s.txt:%d: want\n%s\nbut the document goes on with\n%s", name, number, line, got)
			return
		}
		got = strings.TrimSpace(rest)
	}

	if got != "" {
		m.t.Errorf("%s.txt lacks the end of the document:\n%s", name, got)
	}
}

// checkStatistics checks that only the session has a length, and that the first task was on time.
func (m *month) checkStatistics() {
	var got protocol.Statistics
	m.call(secretary, http.MethodGet, "/v1/statistics?from=2027-03-01&until=2027-03-31", nil, &got)

	total := got.Total
	minutes := int((morning.to.Sub(morning.from) + afternoon.to.Sub(afternoon.from)).Minutes())
	if total.Meetings != 2 || total.TimedMeetings != 1 || total.Minutes != minutes || total.Attended != 10 || total.Expected != 12 {
		m.t.Errorf("totals: %+v, want one of two meetings with %d minutes, and 10 of 12 attending", total, minutes)
	}
	if tasks := got.UnitTotal; tasks.TasksOnTime != 1 || tasks.TasksLate != 0 || tasks.TasksOpen != 1 {
		m.t.Errorf("tasks: %+v, want one on time and one open", tasks)
	}
}

// checkPeopleWithoutAccount checks that they are still in their meeting after a restart, that the audit log names them, and
// that the meeting can be exported.
func (m *month) checkPeopleWithoutAccount() {
	var log protocol.AuditLog
	m.call(secretary, http.MethodGet, "/v1/audit", nil, &log)
	m.kill() // a start looks for participants who have left the roster
	m.start()
	people := m.state(secretary, hamletID).People

	for _, p := range hamletAttendees[1:] {
		if people[p.Person].Name != p.Name {
			m.t.Errorf("%s is no longer a participant", p.Name)
		}
		isAboutThem := func(e protocol.AuditRecord) bool {
			return e.What == protocol.AuditAttendanceCorrected && strings.HasPrefix(e.Title, p.Name)
		}
		if !slices.ContainsFunc(log.Records, isAboutThem) {
			m.t.Errorf("the audit log does not say that the attendance of %s was entered", p.Name)
		}
	}

	dossier := protocol.Dossier{Office: "H26.12", Number: "02.VP", Retention: 1}
	m.verifyExport(secretary, protocol.ExportRequest{Kind: protocol.ExportArchive, Meeting: hamletID, Dossier: dossier})
	m.verifyExport(secretary, protocol.ExportRequest{Kind: protocol.ExportData})
}

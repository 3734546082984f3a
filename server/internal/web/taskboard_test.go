package web_test

import (
	"encoding/json"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"

	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/task"
	"phonghop/shared/protocol"
)

// Secretaries see the tasks assigned in their meetings, except tasks from agenda items that they may not see. Public
// views show no information from a restricted agenda item.
func TestTaskBoardAccess(t *testing.T) { // [Z8]
	p := newRoleFixture(t)
	p.advanceMeetingToPhase(meeting.Published)
	chair := p.devices[servertest.Chair].connect()

	assign := func(id string, of task.Source) {
		t.Helper()
		m := chair.taskCommand(servertest.Chair, id, task.Assign{
			Ref:         task.Ref{Task: task.ID(id)},
			Description: "Việc " + id,
			Assignee:    task.Party{Person: servertest.Delegate},
			Source:      of,
		})
		if m.Type != protocol.TypeCommandDone {
			t.Fatalf("%+v", m)
		}
	}

	assign("t-open", task.Source{Meeting: testMeetingID, Item: "open"})
	assign("t-closed", task.Source{Meeting: testMeetingID, Item: "closed"})
	assign("t-own", task.Source{})

	for _, c := range []struct{ who, query, want string }{
		{servertest.Delegate, "", "t-open t-closed t-own"},
		{servertest.Chair, "&meeting=" + testMeetingID, "t-open t-closed"},
		{servertest.Secretary, "", "t-open t-closed"},
		{meetingSecretary, "", "t-open"},
		{meetingSecretary, "&meeting=other", ""},
		{nonParticipantAdmin, "", ""},
		{servertest.Guest, "", ""},
		{servertest.Chair, "&review", "t-open"},
		{servertest.Secretary, "&review", "t-open"},
		{servertest.Chair, "&review&chairs=other," + servertest.Chair, "t-open t-own"},
		{servertest.Chair, "&review&chairs=other", "t-open"},
		{servertest.Secretary, "&review&chairs=" + servertest.Chair, "t-open"}, // she has not entered it
		{servertest.Delegate, "&review&chairs=" + servertest.Chair, "t-open"},
		{servertest.Secretary, "&review&kind=other", ""}, // tasks from a restricted item are not shown to a wider audience
	} {
		status, data := p.devices[c.who].readResponse("GET", "/v1/tasks?format=docx"+c.query, nil)
		if status != http.StatusOK {
			t.Fatalf("%+v: %d %s", c, status, data)
		}

		text := servertest.DOCXText(t, []byte(data))
		_, workbook := p.devices[c.who].fetch("/v1/tasks?format=xlsx" + c.query)

		cells := unzip(t, workbook).text()
		for _, id := range []string{"t-open", "t-closed", "t-own"} {
			want := strings.Contains(c.want, id)
			if strings.Contains(cells, "Việc "+id) != want || strings.Contains(text, "Việc "+id) != (want && id != "t-closed") {
				t.Errorf("%s with %q, %s: %s", c.who, c.query, id, text)
			}
		}
	}

	lead := p.devices[servertest.Delegate].connect()
	for _, step := range []string{"first", "latest"} {
		lead.taskCommand(servertest.Delegate, step, task.Report{
			Ref:     task.Ref{Task: "t-open"},
			Message: task.Message{Step: task.StepID(step), Text: "Báo cáo " + step},
		})
	}

	_, review := p.devices[servertest.Secretary].readResponse("GET", "/v1/tasks?format=docx&review", nil)
	text := servertest.DOCXText(t, []byte(review))
	if !strings.Contains(text, "Báo cáo latest") || strings.Contains(text, "Báo cáo first") {
		t.Errorf("the review lacks the latest report: %s", text)
	}

	for who, want := range map[string]string{
		servertest.Secretary: "[t-closed t-open]",
		meetingSecretary:     "[t-open]",
		servertest.Chair:     "[]",
		servertest.Delegate:  "[]",
		nonParticipantAdmin:  "[]",
	} {
		var listed protocol.MeetingTasks
		_, body := p.devices[who].readResponse("GET", "/v1/meeting-tasks", nil)
		err := json.Unmarshal([]byte(body), &listed)

		ids := []task.ID{}
		for _, x := range listed.Tasks {
			ids = append(ids, x.ID)
		}

		slices.Sort(ids)
		if err != nil || fmt.Sprint(ids) != want || strings.Contains(body, "Báo cáo") {
			t.Errorf("%s gets %s, want the tasks %s without their reports; %v", who, body, want, err)
		}
	}

	var figures protocol.TaskStats
	status := p.devices[meetingSecretary].callJSON("GET", "/v1/task-stats", nil, &figures)
	if status != http.StatusOK || len(figures.Stats) != 1 || figures.Stats[0].OpenCount != 1 {
		t.Errorf("%d, %+v", status, figures)
	}

	ref := task.Ref{Task: "t-open"}
	lead.taskCommand(servertest.Delegate, "submit", task.Submit{Ref: ref, Message: task.Message{Step: "done", Text: "Bị trả lại"}})
	chair.taskCommand(servertest.Chair, "return", task.Return{Ref: ref, Result: "done", Text: "Làm tiếp"})

	for _, isReplaced := range []bool{false, true} {
		_, review = p.devices[servertest.Secretary].readResponse("GET", "/v1/tasks?format=docx&review", nil)
		if text := servertest.DOCXText(t, []byte(review)); strings.Contains(text, "Bị trả lại") == isReplaced {
			t.Errorf("the returned report is replaced: %t; the review says %s", isReplaced, text)
		}
		lead.taskCommand(servertest.Delegate, "again", task.Submit{Ref: ref, Message: task.Message{Step: "again"}, Last: "done"})
	}
}

// Anyone with a calendar's URL can read it, until the URL is regenerated.
func TestTaskCalendar(t *testing.T) { // [Z9]
	r := servertest.New(t)
	prepareMeeting(t, r)
	d := newSignedInDevice(t, r, servertest.Delegate)
	chair := newSignedInDevice(t, r, servertest.Chair).connect()
	nobody := newSignedInDevice(t, r, servertest.Guest)
	nobody.token = ""

	chair.taskCommand(servertest.Chair, "k1", task.Assign{
		Ref:         task.Ref{Task: "t-1"},
		Description: "Trình phương án",
		Due:         "2100-03-05",
		Assignee:    task.Party{Person: servertest.Delegate},
	})

	var at, next protocol.TaskCalendar
	d.callJSON("GET", "/v1/task-calendar", nil, &at)
	if at.Path != "" {
		t.Errorf("calendar = %+v before it was created, want none", at)
	}

	d.callJSON("POST", "/v1/task-calendar", nil, &at)
	status, text := nobody.readResponse("GET", at.Path, nil)
	if status != http.StatusOK || !strings.Contains(text, "DTSTART;VALUE=DATE:21000305") {
		t.Errorf("%d %s", status, text)
	}

	d.callJSON("POST", "/v1/task-calendar", nil, &next)
	if status, _ := nobody.readResponse("GET", at.Path, nil); status != http.StatusNotFound || next.Path == at.Path {
		t.Errorf("the former address: %d", status)
	}

	d.callJSON("GET", "/v1/task-calendar", nil, &at)
	if at != next {
		t.Errorf("calendar = %+v, want %+v", at, next)
	}
	if status := d.callJSON("DELETE", "/v1/task-calendar", nil, nil); status != http.StatusNoContent {
		t.Errorf("%d", status)
	}
	if status, _ := nobody.readResponse("GET", next.Path, nil); status != http.StatusNotFound {
		t.Errorf("after the end: %d", status)
	}
}

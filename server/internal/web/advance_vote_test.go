package web_test

import (
	"bytes"
	"io"
	"net/http"
	"strings"
	"testing"

	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
)

// getPDF fetches a file and returns it.
func (d *testDevice) getPDF(path string) []byte {
	d.t.Helper()
	resp := d.do("GET", path, nil, nil)
	defer resp.Body.Close()

	data, err := io.ReadAll(resp.Body)
	if err != nil ||
		resp.StatusCode != http.StatusOK ||
		resp.Header.Get("Content-Type") != "application/pdf" ||
		!bytes.HasPrefix(data, []byte("%PDF-")) {
		d.t.Fatalf("%s: %d, %v, %.40q", path, resp.StatusCode, err, data)
	}

	return data
}

func TestRecordOfAdvanceVoteHasTheRemarks(t *testing.T) { // [Q14]
	h := newVoteFixture(t, servertest.New(t), 3)
	plan, _ := meeting.VoteTemplate(meeting.TemplateWrittenOpinions)
	plan.Question = "Cho ý kiến dự thảo Quyết định?"
	h.secretary.runCommand(testMeetingID, meeting.PrepareVote{Item: "open", Vote: "v1", Plan: plan})
	h.secretary.runCommand(testMeetingID, meeting.OpenVote{Item: "open", Vote: "v1"})

	ballot := poll.Ballot{Marks: []int{1}, Remark: "Chưa rõ nguồn vốn."}
	h.members[0].runCommand(testMeetingID, meeting.CastVote{Item: "open", Vote: "v1", Ballot: ballot})
	h.secretary.runCommand(testMeetingID, meeting.CloseVote{Item: "open", Vote: "v1"})
	h.waitUntilTallied("v1")

	const record = votesPath + "v1/report"
	wantRemark := func(reader *testDevice) {
		t.Helper()
		text := strings.Join(strings.Fields(pdfText(t, "advance vote", reader.getPDF(record))), " ")
		if !strings.Contains(text, ballot.Remark) {
			t.Errorf("the record lacks the remark: %s", text)
		}
	}

	wantRemark(h.secretary)
	h.members[1].expectError("GET", record, nil, 409, string(meeting.BadState))
	h.secretary.runCommand(testMeetingID, meeting.AnnounceVote{Item: "open", Vote: "v1"})
	wantRemark(h.members[1])
}

package web_test

import (
	"bytes"
	"fmt"
	"io"
	"net/http"
	"testing"

	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
	"phonghop/shared/protocol"
)

// openOpinionPoll opens a written opinion poll.
func (h *voteFixture) openOpinionPoll(id meeting.VoteID) {
	h.t.Helper()
	plan, _ := meeting.VoteTemplate(meeting.TemplateWrittenOpinions)
	plan.Question = "Cho ý kiến dự thảo Quyết định?"
	h.secretary.runCommand(testMeetingID, meeting.PrepareVote{Item: "open", Vote: id, Plan: plan})
	h.chair.expectError("GET", votesPath+string(id)+"/opinions/"+servertest.Chair, nil, 409, string(meeting.BadState))
	h.secretary.runCommand(testMeetingID, meeting.OpenVote{Item: "open", Vote: id})
}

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

func TestOpinionReports(t *testing.T) { // [Q14]
	h := newVoteFixture(t, servertest.New(t), 3)
	h.openOpinionPoll("v1")
	const of = votesPath + "v1/opinions"
	own := func(i int) string { return fmt.Sprintf("%s/voter-%02d", of, i) }
	blank := h.members[0].getPDF(own(0))
	h.members[0].runCommand(testMeetingID, meeting.CastVote{
		Item:   "open",
		Vote:   "v1",
		Ballot: poll.Ballot{Marks: []int{1}, Remark: "Chưa rõ nguồn vốn.\nĐề nghị làm rõ."},
	})

	h.members[1].runCommand(testMeetingID, meeting.CastVote{Item: "open", Vote: "v1", Ballot: poll.Ballot{Marks: []int{0}}})
	if bytes.Equal(blank, h.members[0].getPDF(own(0))) {
		t.Error("the own answer is not on the form")
	}

	for _, path := range []string{of, of + "?format=forms", own(0)} {
		h.secretary.expectError("GET", path, nil, 409, string(meeting.BadState))
	}

	h.members[1].expectError("GET", own(0), nil, 404, protocol.CodeNotFound)
	h.members[1].expectError("GET", of+"?format=forms", nil, 403, protocol.CodeNotAllowed)
	h.secretary.runCommand(testMeetingID, meeting.CloseVote{Item: "open", Vote: "v1"})
	h.waitUntilTallied("v1")
	h.secretary.getPDF(of)
	h.secretary.getPDF(of + "?format=forms")
	answered := h.secretary.getPDF(own(0))

	silent := h.secretary.getPDF(own(2))
	if !bytes.Equal(answered, h.members[0].getPDF(own(0))) || bytes.Equal(answered, silent) {
		t.Error("secretary's copy of the form differs from the voter's")
	}

	h.members[1].expectError("GET", of, nil, 409, string(meeting.BadState))
	h.members[1].expectError("GET", own(0), nil, 404, protocol.CodeNotFound)
	h.secretary.expectError("GET", of+"/nobody", nil, 404, protocol.CodeNotFound)
	h.secretary.expectError("GET", of+"?format=all", nil, 400, protocol.CodeInvalid)
	h.secretary.runCommand(testMeetingID, meeting.AnnounceVote{Item: "open", Vote: "v1"})
	h.members[1].getPDF(of)
	h.members[1].expectError("GET", own(0), nil, 404, protocol.CodeNotFound)
}

func TestUnansweredOpinionPollHasNoForms(t *testing.T) {
	h := newVoteFixture(t, servertest.New(t), 1)
	h.openOpinionPoll("v1")
	h.secretary.runCommand(testMeetingID, meeting.CloseVote{Item: "open", Vote: "v1"})
	h.waitUntilTallied("v1")
	h.secretary.getPDF(votesPath + "v1/opinions")
	h.secretary.expectError("GET", votesPath+"v1/opinions?format=forms", nil, 404, protocol.CodeNotFound)
	h.openVote("v2", poll.Secret)
	h.secretary.expectError("GET", votesPath+"v2/opinions", nil, 404, protocol.CodeNotFound)
}

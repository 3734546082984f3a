package web_test

import (
	"bytes"
	"context"
	"encoding/base64"
	"encoding/hex"
	"fmt"
	"io"
	"net/http"
	"slices"
	"sync"
	"testing"
	"time"

	"phonghop/server/servertest"
	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
	"phonghop/shared/secretballot"
)

const votesPath = "/v1/meetings/m1/items/open/votes/"

// voteFixture is a meeting with members who vote.
type voteFixture struct {
	t                *testing.T
	room             *servertest.Room
	secretary, chair *testDevice
	members          []*testDevice
}

// newVoteFixture creates a running meeting with the chair and n other members.
func newVoteFixture(t *testing.T, r *servertest.Room, n int) *voteFixture {
	t.Helper()
	h := &voteFixture{t: t, room: r}
	h.secretary, _, _ = prepareMeeting(t, r)

	h.secretary.runCommand(testMeetingID, meeting.SetParticipant{Participant: meeting.Participant{
		Person:   servertest.Chair,
		Member:   true,
		Chairman: true,
		Roles:    []meeting.Role{meeting.Chair},
	}})

	present := []meeting.PersonID{servertest.Chair}
	for i := range n {
		id := fmt.Sprintf("voter-%02d", i)
		p := roster.Person{ID: roster.PersonID(id), Kind: roster.KindPerson, Name: fmt.Sprint("Ủy viên ", i), Order: 10 + i}
		if err := r.Services().AddPerson(context.Background(), p, servertest.PIN); err != nil {
			t.Fatal(err)
		}
		h.secretary.runCommand(testMeetingID, meeting.SetParticipant{
			Participant: meeting.Participant{Person: roster.PersonID(id), Member: true},
		})
		present = append(present, p.ID)
		h.members = append(h.members, h.signedInDevice(id))
	}

	h.chair = newSignedInDevice(t, r, servertest.Chair)
	h.chair.runCommand(testMeetingID, meeting.OpenSitting{})
	h.secretary.runCommand(testMeetingID, meeting.RecordPresence{People: present, As: attendance.Present})
	h.chair.runCommand(testMeetingID, meeting.SetItemState{Item: "open", To: meeting.Running})

	return h
}

// signedInDevice returns a signed-in device without using the rate-limited sign-in request.
func (h *voteFixture) signedInDevice(person string) *testDevice {
	d := newSignedInDevice(h.t, h.room, "")
	d.token = h.room.SignIn(person)
	return d
}

// openVote opens a vote of the members.
func (h *voteFixture) openVote(id meeting.VoteID, mode poll.Mode) {
	h.t.Helper()
	rule, _ := poll.BuiltinRule(poll.RuleSetCommittee)
	plan := meeting.VotePlan{
		Question: "Thông qua phương án nhân sự?",
		Electors: meeting.Members,
		Poll:     poll.Poll{Method: poll.Approve, Mode: mode, Options: poll.StandardAnswers(poll.AnswerSetLaw, false), Rule: rule},
	}

	h.secretary.runCommand(testMeetingID, meeting.PrepareVote{Item: "open", Vote: id, Plan: plan})
	h.chair.runCommand(testMeetingID, meeting.OpenVote{Item: "open", Vote: id})
}

func (h *voteFixture) closeVote(id meeting.VoteID) {
	h.t.Helper()
	h.chair.runCommand(testMeetingID, meeting.CloseVote{Item: "open", Vote: id})
}

// voteState returns the vote as a member sees it in the item's stream.
func (h *voteFixture) voteState(id meeting.VoteID) meeting.Voting {
	h.t.Helper()
	var view protocol.MeetingView
	h.chair.callJSON("GET", "/v1/meetings/"+testMeetingID, nil, &view)

	var s meeting.State
	for _, v := range view.Streams {
		if v.Stream == protocol.ItemStream(testMeetingID, "open") {
			var err error
			if s, err = s.Restore(meeting.ItemStream("open"), v.Snapshot); err != nil {
				h.t.Fatal(err)
			}
		}
	}

	v, ok := s.Contents["open"].FindVote(id)
	if !ok {
		h.t.Fatalf("there is no vote %s", id)
	}

	return v
}

func (h *voteFixture) votePublicKey(id meeting.VoteID) []byte {
	h.t.Helper()
	key, err := base64.StdEncoding.DecodeString(h.voteState(id).Key)
	if err != nil {
		h.t.Fatal(err)
	}
	return key
}

// newBallotRequest creates a ballot request from a one-byte seed.
func (h *voteFixture) newBallotRequest(id meeting.VoteID, key []byte, seed byte) *secretballot.BlindSignatureRequest {
	h.t.Helper()
	r, err := secretballot.NewBlindSignatureRequest("m1/open/"+string(id), key, bytes.Repeat([]byte{seed}, secretballot.SeedSize))
	if err != nil {
		h.t.Fatal(err)
	}
	return r
}

// obtainSignedBallot returns a ballot that the server has signed. The voter's choices are not filled in yet.
func (h *voteFixture) obtainSignedBallot(d *testDevice, id meeting.VoteID, key []byte, seed byte) protocol.SecretBallot {
	h.t.Helper()
	r := h.newBallotRequest(id, key, seed)
	var a protocol.CredentialResponse

	status := d.callJSON("POST", votesPath+string(id)+"/credential", protocol.CredentialRequest{Blinded: r.BlindedToken()}, &a)
	if status != 200 {
		h.t.Fatalf("credential: %d", status)
	}

	signature, err := r.UnblindSignature(a.Signature)
	if err != nil {
		h.t.Fatal(err)
	}

	token := r.Token()
	return protocol.SecretBallot{Vote: "m1/open/" + string(id), Token: hex.EncodeToString(token[:]), Signature: signature}
}

func ballotWithMarks(b protocol.SecretBallot, marks ...int) protocol.SecretBallot {
	b.Marks = marks
	return b
}

// anonymousDevice returns a device with its own connection and no session.
func (h *voteFixture) anonymousDevice() *testDevice { return newSignedInDevice(h.t, h.room, "") }

func (h *voteFixture) castBallot(b protocol.SecretBallot, wantDuplicate bool) {
	h.t.Helper()
	var a protocol.BallotResponse
	if status := h.anonymousDevice().callJSON("POST", "/v1/ballots", b, &a); status != 200 || a.Duplicate != wantDuplicate {
		h.t.Errorf("cast: %d, again %v", status, a.Duplicate)
	}
}

// waitUntilTallied waits until the ballots are counted.
func (h *voteFixture) waitUntilTallied(id meeting.VoteID) {
	h.t.Helper()
	for range 400 {
		if h.voteState(id).State == meeting.Tallied {
			return
		}
		time.Sleep(10 * time.Millisecond)
	}
	h.t.Fatal("vote was not tallied in time")
}

func TestSecretVote(t *testing.T) { // [Q8] [Q9] [Q10] [Q11]
	r := servertest.New(t)
	h := newVoteFixture(t, r, 3)
	h.openVote("v1", poll.Secret)
	key := h.votePublicKey("v1")
	first := h.obtainSignedBallot(h.members[0], "v1", key, 1)

	again := h.obtainSignedBallot(h.members[0], "v1", key, 1)
	if again.Token != first.Token || !bytes.Equal(again.Signature, first.Signature) {
		t.Error("the same request was signed differently")
	}

	second := h.newBallotRequest("v1", key, 99)
	h.signedInDevice("voter-00").expectError(
		"POST",
		votesPath+"v1/credential",
		protocol.CredentialRequest{Blinded: second.BlindedToken()},
		409,
		string(meeting.IDAlreadyUsed),
	)

	h.castBallot(ballotWithMarks(first, 0), false)
	h.castBallot(ballotWithMarks(first, 0), true)

	// The server restarts after the voter gets a credential and before the ballot is cast.
	mine := h.obtainSignedBallot(h.members[1], "v1", key, 2)
	r.Stop()
	r.Start()
	h.castBallot(ballotWithMarks(mine, 1), false)
	h.castBallot(ballotWithMarks(first, 0), true)

	var seen protocol.VoteView
	h.chair.callJSON("GET", votesPath+"v1", nil, &seen)
	if seen.BallotsReceived != 2 || seen.Result != nil || !seen.MayVote {
		t.Errorf("the chair sees %+v", seen)
	}
	if v := h.voteState("v1"); !slices.Equal(v.Voted.List(), []meeting.PersonID{"voter-00", "voter-01"}) || v.Choices.Len() > 0 {
		t.Errorf("the room sees %+v", v)
	}

	h.members[0].expectError("GET", votesPath+"v1/ballots", nil, 404, protocol.CodeNotFound)
	h.closeVote("v1")
	h.waitUntilTallied("v1")
	late := h.newBallotRequest("v1", key, 3)

	h.members[2].expectError(
		"POST",
		votesPath+"v1/credential",
		protocol.CredentialRequest{Blinded: late.BlindedToken()},
		409,
		string(meeting.BadState),
	)

	h.castBallot(ballotWithMarks(mine, 1), true) // a voter who lost the response still learns that the ballot counts

	h.members[0].callJSON("GET", votesPath+"v1", nil, &seen)
	if seen.Result != nil {
		t.Error("a member sees the result before the announcement")
	}

	h.chair.callJSON("GET", votesPath+"v1", nil, &seen)
	if seen.Result == nil || seen.Result.For != 1 || seen.Result.Against != 1 {
		t.Errorf("the chair sees %+v", seen)
	}

	h.members[0].expectError("GET", votesPath+"v1/ballots", nil, 404, protocol.CodeNotFound)
	h.chair.runCommand(testMeetingID, meeting.AnnounceVote{Item: "open", Vote: "v1"})

	var list protocol.BallotList
	if status := h.members[2].callJSON("GET", votesPath+"v1/ballots", nil, &list); status != 200 {
		t.Fatalf("list: %d", status)
	}

	result, err := secretballot.Recount(list)
	if err != nil || result.Cast != 2 || result.Reason != poll.TooFewVotes {
		t.Errorf("%+v, %v", result, err)
	}

	v := h.voteState("v1")
	if list.Digest != v.Digest || !bytes.Equal(list.Key, key) {
		t.Error("the list is not that of the vote")
	}

	var token secretballot.Token
	raw, err := hex.DecodeString(mine.Token)
	if err != nil || copy(token[:], raw) != len(token) || !secretballot.ListContainsBallot(list, token, []int{1}) {
		t.Error("voter's ballot is missing from the list")
	}
}

// The chair closes a secret vote while one ballot is still being sent and another voter has not received the reply with
// their credential.
func TestInFlightBallotsAreCounted(t *testing.T) { // [Q8] [Q9]
	r := servertest.New(t)
	h := newVoteFixture(t, r, 3)
	h.openVote("v1", poll.Secret)
	key := h.votePublicKey("v1")
	away := h.obtainSignedBallot(h.members[0], "v1", key, 1)
	h.obtainSignedBallot(h.members[1], "v1", key, 2) // the response is lost
	h.closeVote("v1")
	h.castBallot(ballotWithMarks(away, 0), false)
	var seen protocol.VoteView
	h.chair.callJSON("GET", votesPath+"v1", nil, &seen)
	if seen.State != string(meeting.PollClosed) || seen.BallotsReceived != 1 || seen.MayVote {
		t.Errorf("the chair sees %+v", seen)
	}

	late := h.newBallotRequest("v1", key, 3)
	h.members[2].expectError(
		"POST",
		votesPath+"v1/credential",
		protocol.CredentialRequest{Blinded: late.BlindedToken()},
		409,
		string(meeting.BadState),
	)

	h.castBallot(ballotWithMarks(h.obtainSignedBallot(h.members[1], "v1", key, 2), 1), false)
	h.waitUntilTallied("v1")
	h.chair.callJSON("GET", votesPath+"v1", nil, &seen)
	if seen.Result == nil || seen.Result.Cast != 2 {
		t.Errorf("counted %+v", seen.Result)
	}
}

func TestInvalidBallotsAreRefused(t *testing.T) { // [Q9]
	r := servertest.New(t)
	h := newVoteFixture(t, r, 2)
	h.openVote("v1", poll.Secret)
	one := h.obtainSignedBallot(h.members[0], "v1", h.votePublicKey("v1"), 1)
	h.castBallot(ballotWithMarks(one, 0), false)

	two := h.obtainSignedBallot(h.members[1], "v1", h.votePublicKey("v1"), 2)
	nobody := h.anonymousDevice()
	for name, c := range map[string]struct {
		b      protocol.SecretBallot
		status int
		code   string
	}{
		"another mark": {ballotWithMarks(one, 1), 409, "id_already_used"},
		"no mark":      {ballotWithMarks(two), 400, "invalid"},
		"no option":    {ballotWithMarks(two, 3), 400, "invalid"},
		"negative":     {ballotWithMarks(two, -1), 400, "invalid"},
		"two marks":    {ballotWithMarks(two, 0, 1), 400, "invalid"},
		"stolen": {
			ballotWithMarks(protocol.SecretBallot{Vote: two.Vote, Token: two.Token, Signature: one.Signature}, 0),
			403,
			"not_allowed",
		},
		"no signature": {ballotWithMarks(protocol.SecretBallot{Vote: two.Vote, Token: two.Token}, 0), 403, "not_allowed"},
		"odd token":    {ballotWithMarks(protocol.SecretBallot{Vote: two.Vote, Token: "zz", Signature: two.Signature}, 0), 400, "invalid"},
		"no token":     {ballotWithMarks(protocol.SecretBallot{Vote: two.Vote, Signature: two.Signature}, 0), 400, "invalid"},
		"odd vote": {
			ballotWithMarks(protocol.SecretBallot{Vote: "m1/open", Token: two.Token, Signature: two.Signature}, 0),
			400,
			"invalid",
		},
		"path": {
			ballotWithMarks(protocol.SecretBallot{Vote: "../../v1", Token: two.Token, Signature: two.Signature}, 0),
			400,
			"invalid",
		},
		"unknown vote": {
			ballotWithMarks(protocol.SecretBallot{Vote: "m1/open/v9", Token: two.Token, Signature: two.Signature}, 0),
			404,
			"not_found",
		},
		"long": {
			ballotWithMarks(protocol.SecretBallot{Vote: two.Vote, Token: two.Token, Signature: make([]byte, 200_000)}, 0),
			413,
			"too_large",
		},
		"open question": {protocol.SecretBallot{}, 400, "invalid"},
	} {
		t.Run(name, func(t *testing.T) {
			d := *nobody
			d.t = t
			d.expectError("POST", "/v1/ballots", c.b, c.status, c.code)
		})
	}

	h.members[1].expectError("POST", "/v1/ballots", ballotWithMarks(two, 0), 400, protocol.CodeInvalid) // sent with a session
	h.secretary.expectError(
		"POST",
		votesPath+"v1/credential",
		protocol.CredentialRequest{Blinded: make([]byte, 256)},
		403,
		protocol.CodeNotAllowed,
	)

	h.chair.expectError("POST", votesPath+"v1/credential", protocol.CredentialRequest{Blinded: []byte("short")}, 400, protocol.CodeInvalid)
	h.chair.expectError(
		"POST",
		votesPath+"v9/credential",
		protocol.CredentialRequest{Blinded: make([]byte, 256)},
		404,
		protocol.CodeNotFound,
	)

	h.anonymousDevice().expectError(
		"POST",
		votesPath+"v1/credential",
		protocol.CredentialRequest{Blinded: make([]byte, 256)},
		401,
		protocol.CodeSignInRequired,
	)

	outsider := h.signedInDevice(servertest.Guest)
	outsider.expectError("GET", votesPath+"v1", nil, 404, protocol.CodeNotFound) // not invited to this item

	h.chair.runCommand(testMeetingID, meeting.CancelVote{Item: "open", Vote: "v1", Reason: "Nhầm câu hỏi"})
	for range 400 { // the ballot box is emptied asynchronously
		if h.anonymousDevice().callJSON("POST", "/v1/ballots", ballotWithMarks(one, 0), nil) == 404 {
			return
		}
		time.Sleep(10 * time.Millisecond)
	}

	t.Error("a ballot of a cancelled vote is still there")
}

// In a non-anonymous vote with hidden choices, everybody sees who has voted. Until the result is announced, each voter
// sees only their own choice.
func TestVoterSeesOnlyOwnBallotBeforeAnnouncement(t *testing.T) { // [Q4] [Q7]
	r := servertest.New(t)
	h := newVoteFixture(t, r, 2)
	h.openVote("v1", poll.NamesShownAfterResult)
	h.members[0].runCommand(testMeetingID, meeting.CastVote{Item: "open", Vote: "v1", Ballot: poll.Ballot{Marks: []int{1}}})

	for i, want := range []bool{true, false} {
		var seen protocol.VoteView
		h.members[i].callJSON("GET", votesPath+"v1", nil, &seen)
		if (seen.Mine != nil) != want || (want && seen.Mine.Marks[0] != 1) {
			t.Errorf("member %d sees %+v", i, seen.Mine)
		}
	}

	if v := h.voteState("v1"); v.Choices.Len() > 0 || v.Voted.Len() != 1 {
		t.Errorf("%+v", v)
	}

	h.chair.expectError("GET", votesPath+"v1/ballots", nil, 404, protocol.CodeNotFound)
	h.members[0].expectError(
		"POST",
		votesPath+"v1/credential",
		protocol.CredentialRequest{Blinded: make([]byte, 256)},
		404,
		protocol.CodeNotFound,
	)
}

// Many voters send their ballots concurrently and then send them again. Each ballot is counted once, and the server
// keeps responding to the chair.
func TestConcurrentVoters(t *testing.T) {
	r := servertest.New(t)
	const n = 40
	h := newVoteFixture(t, r, n)
	h.openVote("v1", poll.Secret)

	key := h.votePublicKey("v1")
	var wait sync.WaitGroup
	for i, d := range h.members {
		wait.Go(func() {
			b := ballotWithMarks(h.obtainSignedBallot(d, "v1", key, byte(i+1)), 0)
			for range 3 {
				if status := h.anonymousDevice().callJSON("POST", "/v1/ballots", b, nil); status != http.StatusOK {
					t.Errorf("voter %d: %d", i, status)
				}
			}
		})
	}

	for range 5 {
		h.chair.runCommand(testMeetingID, meeting.RemindVoters{Item: "open", Vote: "v1"})
	}

	wait.Wait()
	h.closeVote("v1")
	h.waitUntilTallied("v1")
	var seen protocol.VoteView
	h.chair.callJSON("GET", votesPath+"v1", nil, &seen)
	if seen.Result == nil || seen.Result.For != n || seen.Result.NotVoted != 1 {
		t.Errorf("%+v", seen.Result)
	}
}

func TestVoteReport(t *testing.T) { // [Q13]
	r := servertest.New(t)
	h := newVoteFixture(t, r, 2)
	h.openVote("v1", poll.NamesShownAfterResult)
	mark := meeting.CastVote{Item: "open", Vote: "v1", Ballot: poll.Ballot{Marks: []int{0}}}
	h.members[0].runCommand(testMeetingID, mark)
	h.chair.expectError("GET", votesPath+"v1/report", nil, 409, string(meeting.BadState))
	h.closeVote("v1")
	h.waitUntilTallied("v1")
	h.members[0].expectError("GET", votesPath+"v1/report", nil, 409, string(meeting.BadState))
	var first, later struct {
		Result  poll.Result                      `json:"result"`
		Choices map[meeting.PersonID]poll.Ballot `json:"choices"`
	}

	status := h.chair.callJSON("GET", votesPath+"v1/report?format=json", nil, &first)
	if status != 200 || first.Result.For != 1 || len(first.Choices) > 0 {
		t.Errorf("the chair first: %d, %+v", status, first)
	}

	h.chair.runCommand(testMeetingID, meeting.AnnounceVote{Item: "open", Vote: "v1"})
	if status := h.members[1].callJSON("GET", votesPath+"v1/report?format=json", nil, &later); status != 200 || len(later.Choices) != 1 {
		t.Errorf("a member later: %d, %+v", status, later)
	}

	resp := h.members[1].do("GET", votesPath+"v1/report?format=docx", nil, nil)
	file, err := io.ReadAll(resp.Body)
	_ = resp.Body.Close()
	if err != nil || resp.StatusCode != 200 || !bytes.HasPrefix(file, []byte("PK")) {
		t.Errorf("for Word: %d, %v, %q", resp.StatusCode, err, file[:min(len(file), 40)])
	}

	h.members[1].expectError("GET", votesPath+"v1/report?format=doc", nil, 400, protocol.CodeInvalid)
	h.members[1].expectError("GET", votesPath+"v9/report", nil, 404, protocol.CodeNotFound)
}

package meeting_test

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/floor"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
	"phonghop/shared/domain/seating"
	"phonghop/shared/domain/secretariat"
	"phonghop/test/spec"
)

// sampleCommands returns one valid command of each kind.
func sampleCommands() []meeting.Command {
	file := func(item meeting.ItemID) meeting.AttachDocument {
		return meeting.AttachDocument{Item: item, Document: "draft", Hash: fakeHash("c"), Name: "c.pdf", Pages: 2, Bytes: 10}
	}

	return append([]meeting.Command{
		meeting.Create{Description: meeting.Description{Title: "Phiên họp"}, Creator: meeting.Participant{Name: "Thư ký"}},
		meeting.TakeOver{By: meeting.Participant{Name: "Thư ký"}},
		meeting.ApplyTerms{},
		meeting.Discard{Reason: "Lập trùng"},
		meeting.Cancel{Reason: "Bão"},
		meeting.Reopen{},
		meeting.ReadmitGuest{Person: invitedPerson},
		meeting.Reschedule{Starts: meetingStartTime.AddDate(0, 0, 7), Reason: "Bão"},
		meeting.Describe{Description: meeting.Description{Title: "Phiên họp bất thường"}},
		meeting.SetParticipant{Participant: meeting.Participant{Person: "late", Name: "Đến sau"}},
		meeting.RemoveParticipant{Person: guest},
		meeting.AddItem{ID: "delta", Type: meeting.ItemOther, Details: meeting.ItemDetails{Title: "Delta"}},
		meeting.ChangeItem{ID: "alpha", Type: meeting.ItemReport, Details: meeting.ItemDetails{Title: "Alpha khác"}},
		meeting.MoveItem{ID: "alpha"},
		meeting.RemoveItem{ID: "alpha"},
		meeting.RestoreItem{ID: "alpha"},
		meeting.SetAudience{ID: "alpha"},
		file("alpha"),
		meeting.ReplaceDocument{Item: "alpha", Document: "report", Hash: fakeHash("c"), Name: "c.pdf", Pages: 2, Bytes: 10},
		meeting.RetitleDocument{Item: "alpha", Document: "report", Title: "Tờ trình"},
		meeting.SetDocumentHandling{Item: "alpha", Document: "report", Handling: meeting.Handling{NoDownload: true}},
		meeting.MoveDocument{Item: "alpha", Document: "report"},
		meeting.RemoveDocument{Item: "alpha", Document: "annex"},
		meeting.Publish{},
		meeting.AllowActing{Person: secretary, On: true},
		meeting.OpenSitting{},
		meeting.PauseSitting{},
		meeting.ResumeSitting{},
		meeting.EndSitting{},
		meeting.Close{},
		meeting.PassChair{To: viceChair},
		meeting.SetItemState{Item: "gamma", To: meeting.Running},
		meeting.SetProjectorView{Show: meeting.ProjectorAgenda},
		meeting.SetSpeakerClock{On: true},
		meeting.SetScript{Item: "alpha", Text: "Mời trình bày"},
		meeting.RecallFollowers{Item: "alpha"},
		meeting.HoldFollowers{Item: "alpha", On: true},
		showPassageCommand("alpha", 3),
		meeting.ForbidPassages{On: true},
		meeting.GivePresenter{Item: "alpha", To: delegate},
		meeting.RequestPresenter{Item: "alpha"},
		meeting.CancelPresenterRequest{Item: "alpha", Person: invitedPerson},
		meeting.ShowPage{Item: "alpha", PageRef: meeting.PageRef{Document: "report", Page: 3}},
		meeting.GiveRSVP{Person: invitedPerson, Reply: meeting.Absent, Reason: "Đi công tác"},
		meeting.RemindInvited{},
		meeting.InviteUnit{Unit: "health"},
		meeting.NameAttendees{Unit: "finance", People: []meeting.PersonID{"clerk"}},
		meeting.RecordPresence{People: []meeting.PersonID{invitedPerson}, As: attendance.Present},
		meeting.ArrangeSeats{Shape: seating.UShape, ByPrecedence: true},
		meeting.AssignSeat{Person: invitedPerson},
		meeting.SetGuestPresence{Item: "alpha", As: attendance.Left},
		meeting.SetGuestPresence{Item: "alpha", People: []meeting.PersonID{invitedPerson}, As: attendance.Present},
	}, slices.Concat(
		sampleConsultationCommands(),
		sampleFloorCommands(),
		sampleConclusionCommands(),
		sampleOfficialCommands(),
		sampleNoteCommands(),
		sampleEntryCommands(),
		sampleSubmissionCommands(),
		sampleServiceCommands(),
		sampleVoteCommands(liveResultsVoteID),
	)...)
}

// sampleRestrictedItemCommands returns the item commands, applied to the restricted item.
func sampleRestrictedItemCommands() []meeting.Command {
	return []meeting.Command{
		meeting.ChangeItem{ID: "beta", Type: meeting.ItemReport, Details: meeting.ItemDetails{Title: "Beta khác"}},
		meeting.MoveItem{ID: "beta"},
		meeting.SetAudience{ID: "beta"},
		meeting.AttachDocument{Item: "beta", Document: "draft", Hash: fakeHash("c"), Name: "c.pdf", Pages: 2, Bytes: 10},
		meeting.RetitleDocument{Item: "beta", Document: "report", Title: "Tờ trình"},
		meeting.SetDocumentHandling{Item: "beta", Document: "report", Handling: meeting.Handling{NoDownload: true}},
		meeting.RemoveDocument{Item: "beta", Document: "annex"},
		meeting.SetItemState{Item: "beta", To: meeting.Suspended},
		meeting.SetItemState{Item: "beta", To: meeting.Withdrawn, Reason: "Chưa đủ hồ sơ"},
		meeting.RecallFollowers{Item: "beta"},
		meeting.HoldFollowers{Item: "beta", On: true},
		showPassageCommand("beta", 3),
		meeting.GivePresenter{Item: "beta", To: viceChair},
		meeting.RequestPresenter{Item: "beta"},
		meeting.CancelPresenterRequest{Item: "beta", Person: viceChair},
		meeting.ShowPage{Item: "beta", PageRef: meeting.PageRef{Document: "report", Page: 3}},
		meeting.RequestFloor{Item: "beta", Type: floor.NewPoint},
		meeting.GiveFloor{Item: "beta", To: member},
		meeting.SetGuestPresence{Item: "beta", As: attendance.CalledIntoRoom},
		meeting.Announce{Item: "beta", Notice: "w2", Text: "Còn 5 phút"},
		meeting.TakeNote{Item: "beta", Note: "n2", Text: "Đồng ý"},
		meeting.EditNote{Item: "beta", Note: "n1", Text: "Không đồng ý"},
		meeting.SetScript{Item: "beta", Text: "Mời trình bày"},
		meeting.RemoveNote{Item: "beta", Note: "n1"},
		meeting.CorrectSpeaker{Item: "beta", Note: "n1", Speaker: delegate, Reason: "Ghi nhầm"},
		meeting.RecordConclusion{Item: "beta", Text: "Thống nhất phương án 2"},
		meeting.ApproveConclusion{Item: "beta", Number: 1},
		meeting.RequestSubmission{Item: "beta", From: member, Due: "2026-11-20"},
		meeting.Submit{Item: "beta", Submission: "p2", Hash: fakeHash("b"), Name: "b.pdf", Pages: 2, Bytes: 10},
		meeting.WithdrawSubmission{Item: "beta", Submission: "p1"},
		meeting.AcceptSubmission{Item: "beta", Submission: "p1", Document: "draft"},
		meeting.ReturnSubmission{Item: "beta", Submission: "p1", Text: "Thiếu phụ lục"},
		meeting.PrepareVote{Item: "beta", Vote: "new", Plan: newVotePlan(poll.NamesShownLive)},
		meeting.OpenVote{Item: "beta", Vote: secretVoteID},
		meeting.CastVote{Item: "beta", Vote: liveResultsVoteID, Ballot: ballotFor(0)},
		meeting.CastVote{Item: "beta", Vote: liveResultsVoteID, Ballot: ballotFor(0), Person: member},
	}
}

// statesByPhase returns the meeting states in which every command is tried.
func statesByPhase(t *testing.T) (names []string, states map[string]meeting.State) {
	states = map[string]meeting.State{}
	note := func(name string, s meeting.State) {
		names = append(names, name)
		states[name] = s
	}
	note("none", meeting.State{})
	w := newDraftMeeting(t)
	requestSubmissions(t, w)
	w.mustDo(t, secretary, meeting.InviteUnit{Unit: "finance"})
	note("draft", w.state)
	w.mustDo(t, secretary, meeting.Publish{})
	w.mustDo(t, secretary, meeting.AllowActing{Person: secondSecretary, On: true})
	note("published", w.state)
	w.mustDo(t, chair, meeting.OpenSitting{})
	w.mustDo(t, chair, meeting.SetItemState{Item: "alpha", To: meeting.Running})
	w.mustDo(t, chair, meeting.GivePresenter{Item: "alpha", To: member})
	w.mustDo(t, invitedPerson, meeting.RequestPresenter{Item: "alpha"})
	w.mustDo(t, chair, meeting.GiveFloor{Item: "alpha", To: member})
	w.mustDo(t, invitedPerson, meeting.RequestFloor{Item: "alpha", Type: floor.NewPoint})
	w.mustDo(t, secretary, meeting.EnableQuestions{On: true})
	w.mustDo(t, invitedPerson, meeting.AskQuestion{Item: "alpha", Question: "q1", To: viceChair, Text: "Bao giờ xong?"})
	w.mustDo(t, chair, meeting.SetGuestPresence{Item: "alpha", As: attendance.CalledIntoRoom})
	w.mustDo(t, secretary, meeting.TakeNote{Item: "alpha", Note: "n1", Text: "Đề nghị làm rõ số liệu"})
	w.mustDo(t, invitedPerson, meeting.RequestService{Call: "c1", Type: secretariat.ServiceKindWater})
	w.mustDo(t, secretary, meeting.RecordConclusion{Item: "alpha", Text: "Thống nhất phương án 1"})
	w.mustDo(t, member, objectionToTurn("o1", "n1"))
	note("open", w.state)
	w.mustDo(t, chair, meeting.PauseSitting{}) // it ends the speech
	w.mustDo(t, member, meeting.RequestFloor{Item: "alpha", Type: floor.NewPoint})
	note("paused", w.state)
	w.mustDo(t, chair, meeting.EndSitting{})
	note("adjourned", w.state)
	w.mustDo(t, chair, meeting.Close{})
	w.mustDo(t, secretary, meeting.AnswerObjection{ID: "o1", Item: "alpha", Text: "Đã sửa"})
	for _, who := range []meeting.PersonID{member, invitedPerson} {
		w.mustDo(t, secretary, meeting.CorrectAttendance{Sitting: 1, Person: who, As: attendance.Present})
	}
	submitSampleDocuments(t, w)
	note("closed", w.state)

	return names, states
}

func commandPermissionOutcome(s meeting.State, who meeting.PersonID, c meeting.Command) string {
	events, err := meeting.Decide(s, actor(who), c, meetingStartTime)
	switch {
	case err != nil:
		return string(refusalCode(err))
	case len(events) == 0:
		return "="
	}
	return fmt.Sprintf("ok%d", len(events))
}

// This test checks the outcome of every command for every actor and meeting phase. In the open meeting, the chair
// presides and the member presents. The test person "typist" may act for the chair, but the person "secretary" may not.
// In the table, "okN" means success with N events, and "=" means no change.
func TestPermissionMatrix(t *testing.T) {
	var out strings.Builder
	names, states := statesByPhase(t)
	seen := []string{}
	for _, c := range append(sampleCommands(), sampleInkCommands()...) {
		seen = append(seen, c.Kind())
		fmt.Fprintf(&out, "SPEC.md: for %s\n", specPermission(t, c.Kind()))
		writeTable(&out, c.Kind(), names, func(who meeting.PersonID, phase string) string {
			got := commandPermissionOutcome(states[phase], who, c)
			if want, rule := generalRuleOutcome(who, phase, c); want != "" && got != want {
				t.Errorf("%s by %s, %s: %s, want %s %s", c.Kind(), who, phase, got, want, rule)
			}
			return got
		})
	}

	slices.Sort(seen)
	seen = slices.Compact(seen)
	if all := meeting.CommandKinds(); !slices.Equal(seen, all) {
		t.Errorf("a kind of command without a line in the table:\n%v\n%v", seen, all)
	}

	checkGolden(t, "permissions.txt", out.String())
}

// This test checks the permissions on a restricted item, before and while the item runs. Its audience is the secretary,
// the vice chair and the member, but not the chair.
func TestRestrictedItemPermissions(t *testing.T) {
	waiting := newOpenMeeting(t)
	running := newOpenMeeting(t)
	waiting.mustDo(t, secretary, meeting.PrepareVote{Item: "beta", Vote: secretVoteID, Plan: newVotePlan(poll.Secret)})
	running.mustDo(t, chair, meeting.SetItemState{Item: "beta", To: meeting.Running})
	running.mustDo(t, chair, meeting.PassChair{To: viceChair})

	for _, w := range []*meetingFixture{waiting, running} {
		w.mustDo(t, secretary, meeting.TakeNote{Item: "beta", Note: "n1", Text: "Đồng ý"})
		w.mustDo(t, secretary, meeting.RecordConclusion{Item: "beta", Text: "Thống nhất phương án 1"})
		w.mustDo(t, secretary, meeting.RequestSubmission{Item: "beta", From: delegate, Due: "2026-11-20"})
		w.mustDo(t, delegate, meeting.Submit{Item: "beta", Submission: "p1", Hash: fakeHash("c"), Name: "c.pdf", Pages: 2, Bytes: 10})
	}

	states := map[string]meeting.State{"waits": waiting.state, "runs": running.state}
	running.mustDo(t, secretary, meeting.PrepareVote{Item: "beta", Vote: liveResultsVoteID, Plan: newVotePlan(poll.NamesShownLive)})
	running.mustDo(t, viceChair, meeting.OpenVote{Item: "beta", Vote: liveResultsVoteID})
	states["votes"] = running.state

	var out strings.Builder
	for _, c := range sampleRestrictedItemCommands() {
		writeTable(&out, c.Kind(), []string{"waits", "runs", "votes"}, func(who meeting.PersonID, phase string) string {
			return commandPermissionOutcome(states[phase], who, c)
		})
	}

	checkGolden(t, "restricted.txt", out.String())
}

// specPermission returns who may give the command according to the tables in SPEC.md.
func specPermission(t *testing.T, kind string) string {
	t.Helper()
	for line := range strings.Lines(spec.Text(t)) {
		if cells := strings.Split(line, " | "); len(cells) == 4 && cells[0] == "| `"+kind+"`" {
			return cells[2]
		}
	}
	t.Errorf("SPEC.md does not say who may give %s", kind)
	return ""
}

// generalRuleOutcome checks whether a SPEC.md rule that covers all commands applies to this actor and phase. If so, it
// returns the required outcome and the rule's ID. If not, the outcome depends on the individual command.
func generalRuleOutcome(who meeting.PersonID, phase string, c meeting.Command) (want, rule string) {
	secretaries := []meeting.PersonID{secretary, secondSecretary}
	_, creates := c.(meeting.Create)
	_, closes := c.(meeting.Close)
	switch {
	case creates:
		return map[bool]string{true: "", false: string(meeting.NotAllowed)}[who == secretary], "[H6]"
	case phase == "none", who == outsider:
		return string(meeting.NotFound), "[C8]"
	case c.Kind() == meeting.TakeOver{}.Kind() && phase != "draft":
		return map[bool]string{true: "=", false: string(meeting.NotAllowed)}[who == secretary], "[C35]"
	case phase == "draft" && who == delegate && slices.Contains(submitterCommandKinds, c.Kind()):
		return "ok1", "[C34]"
	case phase == "draft" && !slices.Contains(secretaries, who):
		return string(meeting.NotFound), "[A2]"
	case phase == "closed" && closes:
		return "=", "[C12]"
	case slices.Contains(noteCommandKinds, c.Kind()) && phase != "draft":
		return "", "[C30]"
	case phase == "closed" && (slices.Contains(writeUpCommandKinds, c.Kind()) || c.Kind() == meeting.ApplyTerms{}.Kind()):
		return "", "[C54]"
	case phase == "closed" && slices.Contains(commandKindsAllowedAfterClose, c.Kind()):
		return "", "[C33]"
	case phase == "closed" && c.Kind() == meeting.SetDocumentHandling{}.Kind():
		return "", "[A20]"
	case phase == "closed" && c.Kind() == meeting.Reopen{}.Kind():
		return "", "[C58]"
	case phase == "closed" && strings.HasPrefix(c.Kind(), "official."):
		return "", "[O3]"
	case phase == "closed":
		return string(meeting.BadState), "[C12]"
	}

	return "", ""
}

func writeTable(out *strings.Builder, title string, columns []string, cell func(who meeting.PersonID, column string) string) {
	fmt.Fprintf(out, "%-20s", title)
	for _, c := range columns {
		fmt.Fprintf(out, " %-12s", c)
	}

	out.WriteByte('\n')
	for _, who := range allPeople {
		fmt.Fprintf(out, "  %-18s", who)
		for _, c := range columns {
			fmt.Fprintf(out, " %-12s", cell(who, c))
		}
		out.WriteByte('\n')
	}

	out.WriteByte('\n')
}

func checkGolden(t *testing.T, name, got string) {
	t.Helper()
	lines := strings.Split(got, "\n")
	for i := range lines {
		lines[i] = strings.TrimRight(lines[i], " ")
	}

	got = strings.Join(lines, "\n")
	path := filepath.Join("testdata", name)
	if *update {
		writeGolden(t, path, []byte(got))
	}

	want, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}

	if string(want) != got {
		wants := strings.Split(string(want), "\n")
		for i, line := range lines {
			if i >= len(wants) || wants[i] != line {
				t.Fatalf("%s, line %d: (go test -update writes it)\ngot  %s\nwant %s", path, i+1, line, wants[min(i, len(wants)-1)])
			}
		}
		t.Fatalf("%s has lines more", path)
	}
}

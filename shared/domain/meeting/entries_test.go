package meeting_test

import (
	"errors"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/poll"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/secretariat"
	"phonghop/shared/domain/secretariat/entry"
	"phonghop/shared/text"
)

// writeUpCommandKinds are the commands with which a closed meeting is written up.
var writeUpCommandKinds = []string{
	"entry.object_to", "objection.answer", "entries.read", "sitting.record", "item.record", "items.order", "count.record",
	"item.add", "item.change", "item.remove", "meeting.describe", "participant.set", "participant.remove",
	"vote.prepare", "vote.remove", "vote.appoint_tellers", "dissenters.name",
}

var mainMinutes = meeting.OfficialRef{Type: official.Minutes}

func sampleEntryCommands() []meeting.Command {
	return []meeting.Command{
		objectionToTurn("o2", "n1"),
		meeting.AnswerObjection{ID: "o1", Item: "alpha", Text: "Đã sửa"},
		meeting.ReadEntries{Until: meetingStartTime.Add(time.Hour)},
		recordedSitting(1, -10, 0, chair),
		meeting.RecordItem{Item: "gamma", State: meeting.Done},
		meeting.OrderItems{Order: []meeting.ItemID{"gamma", "alpha"}},
		countOf(liveResultsVoteID, 1, 0),
		meeting.NameDissenters{Item: "alpha", Vote: liveResultsVoteID, People: []meeting.PersonID{chair}},
	}
}

func objectionToTurn(id, note string) meeting.ObjectToEntry {
	return meeting.ObjectToEntry{ID: id, Item: "alpha", Fact: secretariat.FactTurn, Subject: note, Text: "Tôi không nói vậy"}
}

// recordedSitting takes minutes after meetingStartTime. An end of 0 leaves the sitting in progress.
func recordedSitting(number, start, end int, chair meeting.PersonID) meeting.RecordSitting {
	c := meeting.SittingRecorded{Sitting: number, Started: minute(start), Chairs: []meeting.PersonID{chair}}
	if end != 0 {
		c.Ended = minute(end)
	}
	return meeting.RecordSitting{SittingRecorded: c}
}

func countOf(vote meeting.VoteID, inFavour, against int) meeting.RecordCount {
	return meeting.RecordCount{
		Item:      "alpha",
		VoteDated: meeting.VoteDated{Vote: vote, Sitting: 1, At: minute(1), IsTimeUnknown: true},
		Tally:     poll.ManualTally{Counts: []int{inFavour, against, 0}, Cast: inFavour + against},
	}
}

func turn(item meeting.ItemID, id secretariat.NoteID, speaker meeting.PersonID, words string) meeting.WriteNote {
	return meeting.WriteNote{Item: item, Note: id, Placement: meeting.Placement{Speaker: speaker}, Text: words}
}

func problemsOfKind(w *meetingFixture, kind meeting.ProblemKind) []meeting.Problem {
	return slices.DeleteFunc(w.state.Review(mainMinutes, roster.State{}), func(p meeting.Problem) bool { return p.Kind != kind })
}

// newPastMeeting returns a meeting that was held without devices from minute 0 to 180, and is written up on the next day.
func newPastMeeting(t *testing.T) *meetingFixture {
	w := newDraftMeeting(t)
	w.now = minute(24 * 60)
	held := recordedSitting(1, 0, 180, chair)
	held.Closes = true
	held.Entry.Evidence = entry.Paper
	w.mustDo(t, secretary, held)

	for _, who := range []meeting.PersonID{viceChair, member} {
		w.mustDo(t, secretary, meeting.CorrectAttendance{Sitting: 1, Person: who, As: attendance.Present})
	}
	return w
}

func submitMinutes(w *meetingFixture) error {
	server := meeting.Actor{Person: secretary, IsServer: true, Roster: issuingRoster}
	_, err := meeting.Decide(w.state, server, submitCommand(mainMinutes, 1), w.now)
	return err
}

func TestPastMeetingHasItsRealTimes(t *testing.T) { // [C50] [C53]
	w := newPastMeeting(t)
	x := w.state.Sittings[0]
	if w.state.Phase != meeting.Closed || !x.Started.Equal(minute(0)) || !x.Ended.Equal(minute(180)) {
		t.Errorf("phase %s, sitting %+v", w.state.Phase, x)
	}
	if a := w.state.AttendanceAt(1)[chair]; !a.AtOpening {
		t.Errorf("the chair's attendance is %+v", a)
	}

	got := w.state.Secretariat[""].Entry(secretariat.Key{Fact: secretariat.FactSitting, Subject: "1", Person: chair})
	if got.By != secretary || got.Evidence != entry.Paper || !got.At.Equal(minute(180)) || got.EnteredAt.Before(minute(24*60)) {
		t.Errorf("the entry is %+v", got)
	}

	wantRefusal(t, w, secretary, recordedSitting(1, 200, 180, chair), meeting.OutsideSitting)
	wantRefusal(t, w, secretary, recordedSitting(1, 0, 48*60, chair), meeting.Invalid)
	wantRefusal(t, w, secretary, recordedSitting(1, 0, 180, secretary), meeting.NoChair)
	wantRefusal(t, w, secretary, recordedSitting(2, 300, 400, chair), meeting.BadState)

	w.mustDo(t, secretary, recordedSitting(1, -15, 170, member))
	if x := w.state.Sittings[0]; !x.Started.Equal(minute(-15)) || w.state.Presiding != member {
		t.Errorf("after the correction: %+v", x)
	}
}

func TestLateOpeningKeepsTheCheckIns(t *testing.T) { // [C53]
	w := newDraftMeeting(t)
	w.mustDo(t, secretary, meeting.Publish{})
	w.mustDo(t, member, meeting.RecordPresence{As: attendance.Present})
	w.now = minute(6 * 60)
	w.mustDo(t, secretary, recordedSitting(1, 5, 0, chair))
	if w.state.Phase != meeting.Open || !w.state.AttendanceAt(1)[member].AtOpening {
		t.Errorf("phase %s, attendance %+v", w.state.Phase, w.state.AttendanceAt(1))
	}
}

func TestSittingCannotEndBeforeItsBallots(t *testing.T) { // [C53]
	w := newMeetingToCorrect(t)
	wantRefusal(t, w, secretary, recordedSitting(1, 0, 15, chair), meeting.OutsideSitting)
}

func TestPersonReadsEntriesAndObjects(t *testing.T) { // [C51] [C56]
	w := newPastMeeting(t)
	w.mustDo(t, secretary, turn("alpha", "n1", member, "Phản đối"))
	w.mustDo(t, secretary, turn("alpha", "n2", viceChair, "Lời của người khác"))
	isUnread := func() bool { return slices.Contains(w.state.PeopleWithUnreadEntries(), member) }

	own := w.state.EntriesFor(member)
	if len(own) != 2 || own[0].Fact != secretariat.FactAttendance || own[1].Text != "Phản đối" || !isUnread() {
		t.Fatalf("entries %+v, unread %t", own, isUnread())
	}

	w.mustDo(t, member, meeting.ReadEntries{Until: own[0].ChangedAt})
	if !isUnread() {
		t.Error("an entry that was not on the screen counts as read")
	}

	w.mustDo(t, member, meeting.ReadEntries{Until: own[1].ChangedAt})
	wantRefusal(t, w, member, objectionToTurn("o1", "n2"), meeting.NotFound)
	w.mustDo(t, member, objectionToTurn("o1", "n1"))
	w.mustDo(t, secretary, meeting.RemoveNote{Item: "alpha", Note: "n1", Replaces: text.BaseOf("Phản đối")})
	if err := submitMinutes(w); refusalCode(err) != meeting.NeedsReview || isUnread() {
		t.Errorf("submitting gives %v; unread %t", err, isUnread())
	}

	w.mustDo(t, secretary, meeting.AnswerObjection{ID: "o1", Item: "alpha", Text: "Đã xóa"})
	if err := submitMinutes(w); err != nil || !isUnread() || w.state.EntriesFor(member)[1].Objections[0].Answer != "Đã xóa" {
		t.Errorf("submitting gives %v; unread %t; entries %+v", err, isUnread(), w.state.EntriesFor(member))
	}
}

func TestOpenObjectionIsShownOnlyToSecretariesWhoSeeItsItem(t *testing.T) { // [C51]
	w := newPastMeeting(t)
	w.mustDo(t, secretary, turn("alpha", "n1", member, "Phản đối"))
	w.mustDo(t, member, objectionToTurn("o1", "n1"))
	if got := w.state.SecretariesWithOpenObjections(); !slices.Contains(got, secretary) || slices.Contains(got, chair) {
		t.Errorf("for an open item: %v", got)
	}

	item := w.state.Items["alpha"]
	item.Restricted = true
	item.Audience = []meeting.PersonID{chair, member}
	w.state.Items["alpha"] = item
	if got := w.state.SecretariesWithOpenObjections(); len(got) > 0 {
		t.Errorf("for a restricted item: %v", got)
	}
}

func TestOwnActReplacesAnEntry(t *testing.T) { // [C51]
	w := newDraftMeeting(t)
	w.mustDo(t, secretary, meeting.Publish{})
	byPhone := meeting.Entered{Entry: entry.Source{Evidence: entry.Phone}}
	w.mustDo(t, secretary, meeting.GiveRSVP{Entered: byPhone, Person: member, Reply: meeting.Absent, Reason: "Ốm"})
	if got := w.state.EntriesFor(member); len(got) != 1 || got[0].Evidence != entry.Phone || got[0].Text != "Ốm" {
		t.Fatalf("%+v", got)
	}

	w.mustDo(t, member, meeting.GiveRSVP{Reply: meeting.Coming})
	if got := w.state.EntriesFor(member); len(got) != 0 {
		t.Errorf("%+v", got)
	}
}

func TestScanIsReadOnlyByThoseConcerned(t *testing.T) { // [C50]
	w := newPastMeeting(t)
	c := meeting.CorrectAttendance{Sitting: 1, Person: delegate, As: attendance.Absent}
	c.Entry = entry.Source{Evidence: entry.Paper, Scan: entry.Scan{Hash: fakeHash("e"), Name: "đơn.pdf"}}
	w.mustDo(t, secretary, c)
	if hash, _ := meeting.AddedFile(c); hash != fakeHash("e") {
		t.Error("the server would not check the file")
	}

	for _, who := range allPeople {
		_, ok := w.state.EntryScanName(who, fakeHash("e"))
		if want := who == delegate || who == secretary || who == secondSecretary; ok != want {
			t.Errorf("%s reads the scan: %t", who, ok)
		}
	}
}

// A member is recorded as absent, asks for the floor and gets it.
func TestAbsentSpeakerBlocksTheMinutes(t *testing.T) { // [C56]
	w := newOpenMeeting(t)
	w.mark(t, attendance.Absent, member)
	w.mustDo(t, chair, meeting.GiveFloor{Item: "alpha", To: member})
	tapped := w.now
	w.mustDo(t, chair, meeting.Close{})
	if err := submitMinutes(w); refusalCode(err) != meeting.NeedsReview {
		t.Fatalf("submitting gives %v", err)
	}

	for name, remedy := range map[string]meeting.Command{
		"he was there":      meeting.CorrectAttendance{Sitting: 1, Person: member, As: attendance.Present},
		"another one spoke": meeting.WriteNote{Item: "alpha", Note: "n", Placement: meeting.Placement{Speaker: viceChair, At: tapped}},
		"nobody spoke":      meeting.WriteNote{Item: "alpha", Note: "n", Placement: meeting.Placement{At: tapped}},
	} {
		corrected := *w
		corrected.mustDo(t, secretary, remedy)
		if err := submitMinutes(&corrected); err != nil {
			t.Errorf("%s: %v", name, err)
		}
	}
}

func TestTwoSecretariesLoseNoWords(t *testing.T) { // [C30] [C52]
	w := newPastMeeting(t)
	w.mustDo(t, secretary, turn("alpha", "n1", member, "Một"))
	edit := func(who meeting.PersonID, seen, words string) {
		w.mustDo(t, who, meeting.WriteNote{Item: "alpha", Note: "n1", Text: words, Replaces: text.BaseOf(seen)})
	}

	edit(secretary, "Một", "Một hai")
	w.mustDo(t, secretary, meeting.PlaceNote{Item: "gamma", Note: "n1", Placement: meeting.Placement{Speaker: viceChair}})
	edit(secondSecretary, "Một", "Một b")
	edit(secondSecretary, "Một b", "Một ba")

	n, _ := w.state.Secretariat["gamma"].Note("n1")
	if n.Text != "Một hai\nMột ba" || n.Speaker != viceChair || len(problemsOfKind(w, meeting.TextConflict)) != 1 {
		t.Fatalf("%+v", n)
	}

	w.mustDo(t, secretary, meeting.WriteNote{Item: "gamma", Note: "n1", Text: n.Text, Replaces: text.BaseOf(n.Text), Reviewed: true})
	if got := problemsOfKind(w, meeting.TextConflict); len(got) != 0 {
		t.Errorf("after the review: %+v", got)
	}

	w.mustDo(t, secretary, meeting.RemoveNote{Item: "gamma", Note: "n1", Replaces: text.BaseOf("Một hai")})
	if n, _ := w.state.Secretariat["gamma"].Note("n1"); n.Text != "Một ba" {
		t.Errorf("a removal that had not seen the second line leaves %q", n.Text)
	}
}

func TestAutosavedConclusionKeepsOneDraft(t *testing.T) { // [C33]
	w := newOpenMeeting(t)
	words := ""
	for range 2 * meeting.MaxConclusions {
		w.mustDo(t, secretary, meeting.RecordConclusion{Item: "alpha", Text: words + "a", Replaces: text.BaseOf(words), Autosaved: true})
		words += "a"
	}

	_, number := w.state.Contents["alpha"].Conclusion()
	wantRefusal(t, w, chair, meeting.ApproveConclusion{Item: "alpha", Number: number - 1}, meeting.ChangedSinceRead)
	w.mustDo(t, chair, meeting.ApproveConclusion{Item: "alpha", Number: number})

	change := meeting.RecordConclusion{Item: "alpha", Text: "b", Replaces: text.BaseOf(words), Autosaved: true}
	wantRefusal(t, w, secretary, change, meeting.NeedsReason)
	change.Reason = "Sai số liệu"
	w.mustDo(t, secretary, change)
	w.mustDo(t, secretary, meeting.RecordConclusion{Item: "alpha", Text: "bc", Replaces: text.BaseOf("b"), Autosaved: true})

	all := w.state.Contents["alpha"].Conclusions
	if len(all) != 2 || all[0].Text != words || all[1].Text != "bc" || all[1].Reason != change.Reason || !all[1].ApprovedAt.IsZero() {
		t.Errorf("%+v", all)
	}
}

func TestItemsAreNumberedInTheOrderTaken(t *testing.T) { // [C54]
	w := newDraftMeeting(t)
	w.mustDo(t, secretary, recordedSitting(1, 0, 0, chair))
	wantNumbers := func(want string) {
		t.Helper()
		numbers := w.state.NumbersInOrderTaken()
		order := slices.SortedFunc(maps.Keys(numbers), func(a, b meeting.ItemID) int { return strings.Compare(numbers[a], numbers[b]) })
		if got := string(order[0] + " " + order[1] + " " + order[2]); got != want || numbers[order[2]] != "3" {
			t.Errorf("got %v, want %s", numbers, want)
		}
	}

	w.mustDo(t, secretary, turn("gamma", "n1", member, "Một"))
	w.mustDo(t, secretary, turn("beta", "n2", member, "Hai"))
	wantNumbers("gamma beta alpha")
	if w.state.ItemOutcome("gamma") != meeting.Finished || w.state.ItemOutcome("alpha") != meeting.NotOpened {
		t.Errorf("outcomes %d and %d", w.state.ItemOutcome("gamma"), w.state.ItemOutcome("alpha"))
	}

	w.mustDo(t, secretary, meeting.OrderItems{Order: []meeting.ItemID{"beta", "gamma"}})
	wantNumbers("beta gamma alpha")
	wantRefusal(t, w, secretary, meeting.OrderItems{Order: []meeting.ItemID{"beta", "beta"}}, meeting.Invalid)
}

func TestWrongTapOnAnItemCanBeTakenBack(t *testing.T) { // [C54]
	w := newOpenMeeting(t)
	w.now = minute(30)
	w.mustDo(t, chair, meeting.SetItemState{Item: "gamma", To: meeting.Running})
	w.mustDo(t, secretary, turn("gamma", "n1", member, "Một"))
	w.mustDo(t, chair, meeting.Close{})

	wantRefusal(t, w, secretary, meeting.RecordItem{Item: "gamma", State: meeting.Waiting}, meeting.HasProceedings)
	w.mustDo(t, secretary, meeting.RecordItem{Item: "alpha", State: meeting.Waiting})
	if w.state.WasConsidered("alpha") {
		t.Error("the item still counts as considered")
	}
}

func TestCountRestsOnTheRecordedAttendance(t *testing.T) { // [C37] [C55]
	w := newPastMeeting(t)
	wantRefusal(t, w, secretary, countOf(liveResultsVoteID, 4, 0), meeting.Invalid)
	w.mustDo(t, secretary, countOf(liveResultsVoteID, 3, 0))
	if v, _ := w.state.Contents["alpha"].FindVote(liveResultsVoteID); v.State != meeting.Announced || v.Result.Present != 3 {
		t.Fatalf("%+v", v)
	}

	absent := meeting.CorrectAttendance{Sitting: 1, Person: member, As: attendance.Absent}
	wantRefusal(t, w, secretary, absent, meeting.NeedsReason)
	absent.Reason = "Ghi nhầm"
	absent.ConsentOf = secretary
	wantRefusal(t, w, secretary, absent, meeting.NeedsConsent)
	absent.ConsentOf = chair
	w.mustDo(t, secretary, absent)
	if len(problemsOfKind(w, meeting.RollDiffers)) != 1 {
		t.Error("the review does not list the count")
	}

	recount := countOf(liveResultsVoteID, 2, 0)
	wantRefusal(t, w, secretary, recount, meeting.NeedsReason)
	recount.Reason = "Đếm lại"
	wantRefusal(t, w, secretary, recount, meeting.NeedsConsent)
	recount.ConsentOf = chair
	w.mustDo(t, secretary, recount)

	v, _ := w.state.Contents["alpha"].FindVote(liveResultsVoteID)
	if v.Result.Present != 2 || len(v.Corrections) != 1 || len(problemsOfKind(w, meeting.RollDiffers)) != 0 {
		t.Errorf("%+v", v)
	}

	var reasons []string
	for _, f := range w.state.EntriesFor(chair) {
		if f.Fact == secretariat.FactConsent {
			reasons = append(reasons, f.Text)
		}
	}
	if !slices.Equal(reasons, []string{"Ghi nhầm", "Đếm lại"}) {
		t.Errorf("the chair reads the consents %q", reasons)
	}
}

func TestCountCannotReplaceBallotsOfDevices(t *testing.T) { // [C55]
	w := newMeetingToCorrect(t)
	c := countOf("v", 3, 0)
	c.Reason = "Đếm lại"
	c.ConsentOf = chair
	wantRefusal(t, w, secretary, c, meeting.BadState)
}

func TestPersonWithoutAnAccountCanBeNamedAfterwards(t *testing.T) { // [C57]
	w := newPastMeeting(t)
	villager := meeting.Participant{Person: "named-1", Name: "Lò Văn Pản", HasNoAccount: true, WholeMeetingGuest: true}
	w.mustDo(t, secretary, meeting.SetParticipant{Participant: villager})
	w.mustDo(t, secretary, turn("alpha", "n1", villager.Person, "Xin sửa đường"))
	wantRefusal(t, w, secretary, meeting.RemoveParticipant{Person: villager.Person}, meeting.InUse)

	villager.Name = "Lò Văn Pâng"
	w.mustDo(t, secretary, meeting.SetParticipant{Participant: villager})
	wantRefusal(t, w, secretary, meeting.SetParticipant{Participant: villager.WithRole(meeting.Chair)}, meeting.BadState)
	wantRefusal(t, w, member, meeting.SetParticipant{Participant: meeting.Participant{Person: "named-2", Name: "A"}}, meeting.NotAllowed)
}

func TestSittingWithACountCannotBeUndone(t *testing.T) { // [C55]
	w := newDraftMeeting(t)
	w.mustDo(t, secretary, meeting.Publish{})
	w.now = minute(10)
	w.mustDo(t, chair, meeting.OpenSitting{})
	w.mustDo(t, secretary, countOf(liveResultsVoteID, 1, 0))
	wantRefusal(t, w, chair, meeting.EndSitting{Undo: true}, meeting.BadState)
}

func TestSecondChairCorrectsNothingWithoutConsent(t *testing.T) { // [C33] [C37] [C61]
	w := newPastMeeting(t)
	w.mustDo(t, secretary, countOf(liveResultsVoteID, 3, 0))
	w.mustDo(t, chair, meeting.RecordConclusion{Item: "alpha", Text: "Một"})
	w.mustDo(t, chair, meeting.ApproveConclusion{Item: "alpha", Number: 1})

	w.mustDo(t, secretary, meeting.Reopen{})
	for _, who := range []meeting.PersonID{secretary, secondSecretary} {
		w.mustDo(t, secretary, meeting.SetParticipant{Participant: w.state.People[who].WithRole(meeting.Chair)})
	}
	w.mustDo(t, secretary, recordedSitting(1, 0, 180, secretary))
	wantRefusal(t, w, secretary, meeting.RecordConclusion{Item: "alpha", Text: "Hai", Replaces: text.BaseOf("Một")}, meeting.NeedsReason)

	recount := countOf(liveResultsVoteID, 2, 1)
	recount.Reason = "Đếm lại"
	wantRefusal(t, w, secretary, recount, meeting.NeedsConsent)
	recount.ConsentOf = secondSecretary
	wantRefusal(t, w, secretary, recount, meeting.NeedsConsent)
	recount.ConsentOf = chair
	w.mustDo(t, secretary, recount)
}

func TestReopeningGivesNoPowerOverResults(t *testing.T) { // [C58]
	w := newPastMeeting(t)
	w.mustDo(t, secretary, countOf(liveResultsVoteID, 3, 0))
	w.mustDo(t, secretary, meeting.Reopen{})
	w.mustDo(t, secretary, meeting.AllowActing{Person: secretary, On: true})

	correct := meeting.CorrectManualTally{Item: "alpha", Vote: liveResultsVoteID, Tally: countOf("", 2, 1).Tally, Reason: "Đếm lại"}
	annul := meeting.AnnulVote{Item: "alpha", Vote: liveResultsVoteID, Reason: "Nhầm"}
	wantRefusal(t, w, secretary, correct, meeting.NeedsConsent)
	wantRefusal(t, w, secretary, annul, meeting.NeedsConsent)

	w.mustDo(t, chair, meeting.AllowActing{Person: secretary, On: true})
	w.mustDo(t, secretary, correct)
	w.mustDo(t, chair, annul)
}

func TestRecordedChairKeepsTheirOtherAttendance(t *testing.T) { // [C53]
	w := newPastMeeting(t)
	spans := []attendance.Span{{From: minute(30), To: minute(60)}, {From: minute(122)}}
	w.mustDo(t, secretary, meeting.CorrectAttendance{Sitting: 1, Person: viceChair, As: attendance.Present, Spans: spans})

	held := recordedSitting(1, 0, 180, chair)
	held.Chairs = append(held.Chairs, viceChair)
	held.Handovers = []time.Time{minute(120)}
	w.mustDo(t, secretary, held)

	spans[1].From = minute(120)
	if got := w.state.AttendanceAt(1)[viceChair].Stay().Spans; !slices.Equal(got, spans) {
		t.Errorf("got %v, want %v", got, spans)
	}
}

func TestRecordedChairDoesNotChangeTheBasisOfAResult(t *testing.T) { // [C37] [C53]
	w := newPastMeeting(t)
	w.mustDo(t, secretary, meeting.CorrectAttendance{Sitting: 1, Person: member, As: attendance.Absent})
	w.mustDo(t, secretary, countOf(liveResultsVoteID, 2, 0))
	wantRefusal(t, w, secretary, recordedSitting(1, 0, 180, member), meeting.NotPresent)
}

func TestLateRollCallDoesNotChangeTheBasisOfAResult(t *testing.T) { // [C37] [C58]
	w := newPastMeeting(t)
	w.mustDo(t, secretary, meeting.CorrectAttendance{Sitting: 1, Person: member, As: attendance.Absent})
	w.mustDo(t, secretary, countOf(liveResultsVoteID, 2, 0))
	w.mustDo(t, secretary, meeting.Reopen{})

	mark := meeting.RecordPresence{People: []meeting.PersonID{member}, As: attendance.Present, Sitting: 1}
	wantRefusal(t, w, secretary, mark, meeting.NeedsReason)
	mark.People = []meeting.PersonID{delegate}
	w.mustDo(t, secretary, mark)
}

func TestApprovedRestrictedMinutesKeepTheirFacts(t *testing.T) { // [C53] [C54]
	w := newPastMeeting(t)
	ref := w.state.MinutesOf("beta")
	submit := submitCommand(ref, 1)
	submit.Signers.Chair.Person = viceChair
	w.mustDoTrusted(t, secretary, submit)
	w.mustDoTrusted(t, viceChair, approveCommand(ref, 1))

	retitle := meeting.ChangeItem{ID: "beta", Type: meeting.ItemDecide, Details: meeting.ItemDetails{Title: "Khác"}}
	wantRefusal(t, w, secretary, retitle, meeting.MinutesApproved)
	wantRefusal(t, w, secretary, recordedSitting(1, 30, 100, member), meeting.MinutesApproved)
}

func TestCountIsEnteredForTheChairOfItsTime(t *testing.T) { // [C50]
	w := newPastMeeting(t)
	held := recordedSitting(1, 0, 180, chair)
	held.Chairs = append(held.Chairs, viceChair)
	held.Handovers = []time.Time{minute(120)}
	w.mustDo(t, secretary, held)
	w.mustDo(t, secretary, countOf(liveResultsVoteID, 3, 0))

	isCount := func(f meeting.EnteredFact) bool { return f.Fact == secretariat.FactCount }
	if !slices.ContainsFunc(w.state.EntriesFor(chair), isCount) || slices.ContainsFunc(w.state.EntriesFor(viceChair), isCount) {
		t.Errorf("the entries are %+v", w.state.Secretariat["alpha"].Entries)
	}
}

func TestLateCommandsLeaveATurnInItsRestrictedItem(t *testing.T) { // [C30]
	w := newPastMeeting(t)
	write := turn("alpha", "n1", member, "Mật")
	w.mustDo(t, secretary, write)
	w.mustDo(t, secretary, meeting.PlaceNote{Item: "beta", Note: "n1", Placement: write.Placement})

	write.Text = "Mật hai"
	write.Replaces = text.BaseOf("Mật")
	wantRefusal(t, w, secondSecretary, write, meeting.ChangedSinceRead)

	place := meeting.PlaceNote{Item: "alpha", Note: "n1", Placement: meeting.Placement{Speaker: viceChair}}
	wantRefusal(t, w, secretary, place, meeting.ChangedSinceRead)
	place.From = "beta"
	w.mustDo(t, secretary, place)
}

func TestChairIsToldOfARemovedConclusion(t *testing.T) { // [C33] [C51]
	w := newOpenMeeting(t)
	w.mustDo(t, chair, meeting.RecordConclusion{Item: "alpha", Text: "Một"})
	w.mustDo(t, chair, meeting.ApproveConclusion{Item: "alpha", Number: 1})
	w.mustDo(t, secretary, meeting.RecordConclusion{Item: "alpha", Replaces: text.BaseOf("Một"), Reason: "Nhầm nội dung"})
	if got := w.state.EntriesFor(chair); len(got) != 1 || got[0].Text != "Nhầm nội dung" {
		t.Errorf("the chair reads %+v", got)
	}
}

func TestWronglyRecordedChairLosesTheRole(t *testing.T) { // [C53]
	w := newPastMeeting(t)
	w.mustDo(t, secretary, recordedSitting(1, 0, 180, member))
	if !w.state.MayApprove(member, "") {
		t.Error("the recorded chair may not approve")
	}

	w.mustDo(t, secretary, recordedSitting(1, 0, 180, viceChair))
	if w.state.People[member].HasRole(meeting.Chair) || !w.state.People[chair].HasRole(meeting.Chair) {
		t.Errorf("the member has the roles %v, and the planned chair %v", w.state.People[member].Roles, w.state.People[chair].Roles)
	}
}

func TestInventedChairCannotApproveForOneWithAnAccount(t *testing.T) { // [C61]
	w := newPastMeeting(t)
	w.mustDo(t, secretary, meeting.SetParticipant{Participant: meeting.Participant{Person: "x", Name: "X", HasNoAccount: true}})
	w.mustDo(t, secretary, recordedSitting(1, 0, 180, "x"))
	w.mustDoTrusted(t, secretary, submitCommand(noticeRef, 1))

	_, err := w.doTrusted(secretary, approveOnPaper(noticeRef, "x"))
	expectRefusalCode(t, err, meeting.MayNotApprove)
}

func TestObjectionAfterTheSubmissionIsAnsweredBeforeTheApproval(t *testing.T) { // [C56]
	w := newPastMeeting(t)
	w.mustDo(t, secretary, turn("alpha", "n1", member, "Nhất trí."))
	w.mustDoTrusted(t, secretary, submitCommand(mainMinutes, 1))
	w.mustDo(t, member, objectionToTurn("o", "n1"))
	_, err := w.doTrusted(chair, approveCommand(mainMinutes, 1))
	expectRefusalCode(t, err, meeting.ObjectionUnanswered)

	w.mustDo(t, secretary, meeting.AnswerObjection{ID: "o", Item: "alpha", Text: "Sổ tay ghi như vậy."})
	w.mustDoTrusted(t, chair, approveCommand(mainMinutes, 1))
}

func TestCountStandsWhileAnApprovedNoticeStatesIt(t *testing.T) { // [C55]
	w := newPastMeeting(t)
	plan, _ := meeting.VoteTemplate(meeting.TemplateResolution)
	plan.Question = "Thông qua kế hoạch"
	plan.Kind = meeting.Approval
	w.mustDo(t, secretary, meeting.PrepareVote{Item: "alpha", Vote: "plan", Plan: plan})
	w.mustDo(t, secretary, countOf("plan", 3, 0))
	w.mustDoTrusted(t, secretary, submitCommand(noticeRef, 1))
	w.mustDoTrusted(t, chair, approveCommand(noticeRef, 1))

	correction := countOf("plan", 0, 3)
	correction.Tally.Chairman = -1
	correction.Reason = "Ghi nhầm"
	correction.ConsentOf = chair
	_, err := w.do(secretary, correction)
	expectRefusalCode(t, err, meeting.InUse)
}

func expectRefusalCode(t *testing.T, err error, want meeting.Code) {
	t.Helper()
	if refusal, ok := errors.AsType[*meeting.Refusal](err); !ok || refusal.Code != want {
		t.Errorf("got %v, want the refusal %s", err, want)
	}
}

func TestUnnamedAttendeesVoteOnlyWhereThereAreNoMembers(t *testing.T) { // [C53] [C55]
	w := newPastMeeting(t)
	held := recordedSitting(1, 0, 180, chair)
	held.Unnamed = 40
	w.mustDo(t, secretary, held)

	count := countOf(liveResultsVoteID, 30, 5)
	count.Unnamed = 40
	wantRefusalCode(t, w, secretary, count, meeting.Invalid)

	for _, p := range w.state.People {
		p.Member = false
		p.Chairman = false
		w.state.People[p.Person] = p
	}
	plan, _ := meeting.VoteTemplate(meeting.TemplateMajorityOfPresent)
	plan.Question = "Mỗi hộ góp 200.000 đồng"
	plan.Kind = meeting.Approval
	plan.Electors = meeting.NamedElectors
	plan.Named = []meeting.PersonID{chair, member}
	w.mustDo(t, secretary, meeting.PrepareVote{Item: "alpha", Vote: "hands", Plan: plan})

	count = countOf("hands", 21, 5)
	count.Tally.Chairman = -1
	count.Unnamed = 41
	wantRefusalCode(t, w, secretary, count, meeting.MoreVotersThanAttendees)
	count.Unnamed = 40
	w.mustDo(t, secretary, count)
	if v, _ := w.state.Contents["alpha"].FindVote("hands"); v.Result.Base != 42 || v.Result.Verdict == poll.Passed {
		t.Errorf("21 of 42 gives %+v", v.Result)
	}

	held.Unnamed = 30
	wantRefusalCode(t, w, secretary, held, meeting.MoreVotersThanAttendees)
	count.Unnamed = 30
	wantRefusalCode(t, w, secretary, count, meeting.NeedsReason)
	count.Reason = "Đếm lại số người dự"
	count.ConsentOf = chair
	w.mustDo(t, secretary, count)
	w.mustDo(t, secretary, held)
	if v, _ := w.state.Contents["alpha"].FindVote("hands"); v.Roll.Unnamed != 30 || v.Result.Verdict != poll.Passed {
		t.Errorf("21 of 32 gives %+v with the roll %+v", v.Result, v.Roll)
	}
}

// newHamletMeeting returns a past meeting without members that is not closed. Its sitting has 40 unnamed attendees.
func newHamletMeeting(t *testing.T) *meetingFixture {
	w := newDraftMeeting(t)
	w.now = minute(24 * 60)
	held := recordedSitting(1, 0, 180, chair)
	held.Unnamed = 40
	w.mustDo(t, secretary, held)
	w.mustDo(t, secretary, meeting.CorrectAttendance{Sitting: 1, Person: viceChair, As: attendance.Present})

	for _, p := range w.state.People {
		p.Member = false
		p.Chairman = false
		w.state.People[p.Person] = p
	}
	return w
}

// prepareShowOfHands prepares a vote with one named voter, and returns a count in which only that voter raised a hand.
func prepareShowOfHands(t *testing.T, w *meetingFixture, item meeting.ItemID) meeting.RecordCount {
	t.Helper()
	plan, _ := meeting.VoteTemplate(meeting.TemplateMajorityOfPresent)
	plan.Question = "Mỗi hộ góp 200.000 đồng"
	plan.Kind = meeting.Approval
	plan.Electors = meeting.NamedElectors
	plan.Named = []meeting.PersonID{viceChair}
	w.mustDo(t, secretary, meeting.PrepareVote{Item: item, Vote: "hands", Plan: plan})

	count := countOf("hands", 1, 0)
	count.Item = item
	count.Tally.Chairman = -1
	return count
}

func TestUnnamedAttendeesDoNotVoteOnARestrictedItem(t *testing.T) { // [C55]
	w := newHamletMeeting(t)
	count := prepareShowOfHands(t, w, "beta")
	count.Unnamed = 40
	wantRefusalCode(t, w, secretary, count, meeting.Invalid)

	count.Unnamed = 0
	w.mustDo(t, secretary, count)
}

func TestUnnamedVotersBindOnlyTheirOwnSitting(t *testing.T) { // [C53] [C55]
	w := newHamletMeeting(t)
	count := prepareShowOfHands(t, w, "alpha")
	count.Unnamed = 40
	w.mustDo(t, secretary, count)

	afternoon := recordedSitting(2, 360, 480, chair)
	afternoon.Unnamed = 10
	w.mustDo(t, secretary, afternoon)
}

func TestNumberOfUnnamedAttendeesIsLimited(t *testing.T) { // [C53]
	w := newPastMeeting(t)
	held := recordedSitting(1, 0, 180, chair)
	for _, unnamed := range []int{-1, poll.MaxMembers + 1} {
		held.Unnamed = unnamed
		wantRefusalCode(t, w, secretary, held, meeting.Invalid)
	}

	held.Unnamed = poll.MaxMembers
	w.mustDo(t, secretary, held)
}

func TestReviewListsARollCallThatFollowedTheOpening(t *testing.T) { // [C56]
	w := newDraftMeeting(t)
	w.mustDo(t, secretary, meeting.Publish{})
	w.now = minute(0)
	w.mustDo(t, chair, meeting.OpenSitting{})
	w.now = minute(1)
	w.mustDo(t, secretary, meeting.RecordPresence{People: []meeting.PersonID{viceChair, member}, As: attendance.Present})
	if got := problemsOfKind(w, meeting.LateByTap); len(got) != 2 {
		t.Errorf("after the roll call: %+v", got)
	}

	w.mustDo(t, secretary, meeting.CorrectAttendance{Sitting: 1, Person: member, As: attendance.Present})
	if got := problemsOfKind(w, meeting.LateByTap); len(got) != 1 || got[0].Person != viceChair {
		t.Errorf("after one member is recorded as present from the start: %+v", got)
	}
}

func TestNextSittingGivesNoPowerOverEarlierResults(t *testing.T) { // [C55]
	w := newPastMeeting(t)
	w.mustDo(t, secretary, countOf(liveResultsVoteID, 3, 0))
	w.mustDo(t, secretary, meeting.Reopen{})
	w.mustDo(t, secretary, meeting.AllowActing{Person: secretary, On: true})
	w.mustDo(t, secretary, meeting.OpenSitting{})

	wantRefusal(t, w, secretary, meeting.AnnulVote{Item: "alpha", Vote: liveResultsVoteID, Reason: "Nhầm"}, meeting.NeedsConsent)
}

func TestRecordedChairIsNotMadePresentAfterHandingOver(t *testing.T) { // [C53]
	w := newPastMeeting(t)
	spans := []attendance.Span{{To: minute(30)}}
	w.mustDo(t, secretary, meeting.CorrectAttendance{Sitting: 1, Person: viceChair, As: attendance.Present, Spans: spans})

	held := recordedSitting(1, 0, 180, viceChair)
	held.Chairs = append(held.Chairs, chair)
	held.Handovers = []time.Time{minute(60)}
	w.mustDo(t, secretary, held)

	got := w.state.AttendanceAt(1)[viceChair].Stay().Spans
	if len(got) != 1 || !got[0].To.Truncate(time.Second).Equal(minute(60)) {
		t.Errorf("got %v, want one span until the handover", got)
	}
}

func TestCountIsEnteredForTheChairOfItsTimeAndItsCorrectionForAll(t *testing.T) { // [C50]
	w := newPastMeeting(t)
	held := recordedSitting(1, 0, 180, chair)
	held.Chairs = append(held.Chairs, viceChair)
	held.Handovers = []time.Time{minute(120)}
	w.mustDo(t, secretary, held)
	w.mustDo(t, secretary, countOf(liveResultsVoteID, 3, 0))

	isCount := func(f meeting.EnteredFact) bool { return f.Fact == secretariat.FactCount }
	if !slices.ContainsFunc(w.state.EntriesFor(chair), isCount) || slices.ContainsFunc(w.state.EntriesFor(viceChair), isCount) {
		t.Errorf("the entries are %+v", w.state.Secretariat["alpha"].Entries)
	}

	recount := countOf(liveResultsVoteID, 2, 1)
	recount.Reason = "Đếm lại"
	recount.ConsentOf = chair
	w.mustDo(t, secretary, recount)
	if !slices.ContainsFunc(w.state.EntriesFor(viceChair), isCount) {
		t.Errorf("after the correction, the entries are %+v", w.state.Secretariat["alpha"].Entries)
	}
}

//go:build !js

package controller

import (
	"context"
	"fmt"
	"runtime/debug"
	"slices"
	"testing"
	"time"

	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/desk"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/sitting/chair"
	"phonghop/client/internal/feature/sitting/votes"
	"phonghop/server/servertest"
	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/floor"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
	"phonghop/shared/domain/roster"
)

// memberID returns the ID of committee member n, of nineteen members. The first member chairs the meeting, and the
// second member is the deputy chair.
func memberID(n int) meeting.PersonID {
	switch n {
	case 1:
		return servertest.Chair
	case 2:
		return servertest.Delegate
	}
	return meeting.PersonID(fmt.Sprintf("member-%02d", n))
}

// speech is the ledger's record of one speech.
type speech struct {
	speaker meeting.PersonID
	kind    floor.Kind
	minutes int
}

// expectedVoteCounts is the ledger's record of a vote: members present and ballots per answer.
type expectedVoteCounts struct {
	presentCount        int
	ballotCountByAnswer []int
}

// expectedSessionRecord is the test's independent record of what happened in the session.
type expectedSessionRecord struct {
	attendance                  map[meeting.PersonID][]attendance.Presence
	lateArrivals                []meeting.PersonID
	speeches                    map[meeting.ItemID][]speech
	answeredQuestionCountByItem map[meeting.ItemID]int
	votes                       map[meeting.VoteID]*expectedVoteCounts
	guestPresenceByItem         map[meeting.ItemID][]attendance.Presence // presence history of each item's only guest
	speakersOfNotesByItem       map[meeting.ItemID][]meeting.PersonID    // the speaker at the time of each note
	presidingChairs             []meeting.PersonID
}

// sessionScenario is a session of a committee of nineteen, with all their devices.
type sessionScenario struct {
	t              *testing.T
	room           *servertest.Room
	meetingID      string
	items          []meeting.ItemID
	secretary      *testDevice
	chair          *testDevice // the presiding chair's device
	devices        map[meeting.PersonID]*testDevice
	expectedRecord expectedSessionRecord
}

// substituteAttendeeID is the ID of the person who attends for member 17.
const substituteAttendeeID = "stand-in"

// The test runs a full session with nineteen members: three arrive late, one leaves early, one joins by phone and one
// sends a substitute. Another person takes over as chair, and both the chair's device and the server fail. The final
// state must match the test's own record of the session (the ledger).
func TestFullSessionMatchesExpectedRecord(t *testing.T) {
	t.Parallel()
	d := newSessionScenario(t)
	d.checkInAndOpenSitting()
	d.runFirstItems()
	d.runItemsAfterBreak()
	d.mustSucceed(d.chair.Chair.SubmitForSitting(d.meetingID, meeting.Close{}))
	d.chair.waitFor("the end", func() bool {
		v := d.chair.Agenda.Meeting(d.meetingID)
		return v.Phase == meeting.Closed && v.Status.PendingCommands == 0
	})
	d.verifyAgainstExpectedRecord()
	d.verifyMinutes()
}

func (d *sessionScenario) mustSucceed(err error) {
	d.t.Helper()
	if err != nil {
		d.t.Fatalf("refused: %s, on %s", err, debug.Stack())
	}
}

// newSessionScenario creates a scenario in which the secretary has prepared six items, each with a guest, and two
// votes.
func newSessionScenario(t *testing.T) *sessionScenario {
	t.Helper()
	d := &sessionScenario{
		t:         t,
		room:      servertest.New(t),
		secretary: startDevice(t, t.TempDir()),
		devices:   map[meeting.PersonID]*testDevice{},
		expectedRecord: expectedSessionRecord{
			attendance:                  map[meeting.PersonID][]attendance.Presence{},
			speeches:                    map[meeting.ItemID][]speech{},
			answeredQuestionCountByItem: map[meeting.ItemID]int{},
			votes:                       map[meeting.VoteID]*expectedVoteCounts{},
			guestPresenceByItem:         map[meeting.ItemID][]attendance.Presence{},
			speakersOfNotesByItem:       map[meeting.ItemID][]meeting.PersonID{},
		},
	}

	d.addPeople()
	d.secretary.signIn(d.room, servertest.Secretary, false)
	var err error
	d.room.AddOffice()
	d.meetingID, err = d.secretary.MeetingAdmin.CreateMeeting(desk.MeetingForm{
		Title:  "Phiên họp thường kỳ tháng 12",
		Starts: d.room.Now().Add(30 * time.Minute),
	})
	d.mustSucceed(err)

	for n := 1; n <= 19; n++ {
		p := meeting.Participant{Person: memberID(n), Member: true, Chairman: n == 1}
		if n <= 2 {
			p.Roles = []meeting.Role{meeting.Chair}
		}
		d.mustSucceed(d.secretary.Device.Submit(d.meetingID, meeting.SetParticipant{Participant: p}))
	}

	d.mustSucceed(d.secretary.Device.Submit(d.meetingID, meeting.SetParticipant{
		Participant: meeting.Participant{Person: substituteAttendeeID, StandInFor: memberID(17)},
	}))

	for n := range 6 {
		guest := meeting.PersonID(fmt.Sprintf("guest-%d", n+1))
		d.mustSucceed(d.secretary.Device.Submit(d.meetingID, meeting.SetParticipant{
			Participant: meeting.Participant{Person: guest, Roles: []meeting.Role{meeting.Guest}},
		}))

		item, err := d.secretary.MeetingAdmin.AddItem(d.meetingID, desk.ItemForm{
			Title:          fmt.Sprintf("Nội dung số %d", n+1),
			Kind:           meeting.ItemDiscuss,
			PlannedMinutes: 20,
			Reporter:       guest,
			Audience:       []meeting.PersonID{guest},
		}, "")

		d.mustSucceed(err)
		d.items = append(d.items, item)
	}

	d.secretary.MeetingAdmin.AttachFile(d.meetingID, d.items[0], samplePDF("Báo cáo", 5))
	for vote, n := range map[meeting.VoteID]int{"early": 1, "late": 4} {
		d.mustSucceed(d.secretary.Votes.PrepareVote(d.meetingID, d.items[n], vote, votes.VoteForm{
			Question: "Thông qua?",
			Template: meeting.TemplateResolution,
			Mode:     poll.NamesShownLive,
		}))
	}

	d.secretary.waitFor("all is prepared", func() bool {
		v := d.secretary.MeetingAdmin.MeetingEditorView(d.meetingID)
		return v.Status.PendingCommands == 0 && len(v.Items) == 6 && len(v.Items[0].Documents) == 1
	})
	d.mustSucceed(d.secretary.Device.Submit(d.meetingID, meeting.Publish{}))

	return d
}

// addPeople adds the people that the test room does not have yet.
func (d *sessionScenario) addPeople() {
	d.t.Helper()
	add := func(id meeting.PersonID, name string, order int) {
		p := roster.Person{ID: id, Kind: roster.KindPerson, Name: name, Order: order}
		if err := d.room.Services().AddPerson(context.Background(), p, servertest.PIN); err != nil {
			d.t.Fatal(err)
		}
	}

	for n := 3; n <= 19; n++ {
		add(memberID(n), fmt.Sprintf("Ủy viên %d", n), 10+n)
	}

	add(substituteAttendeeID, "Người dự thay", 40)
	for n := 1; n <= 6; n++ {
		add(meeting.PersonID(fmt.Sprintf("guest-%d", n)), fmt.Sprintf("Đại biểu mời %d", n), 50+n)
	}
}

// checkIn signs a person in on a new device and checks them in.
func (d *sessionScenario) checkIn(p meeting.PersonID) *testDevice {
	d.t.Helper()
	own := startDevice(d.t, d.t.TempDir())
	own.signIn(d.room, p, false)
	own.Device.OpenMeeting(d.meetingID)
	own.waitFor("the meeting", func() bool { return own.Agenda.Meeting(d.meetingID).Exists })
	d.mustSucceed(own.RollCall.CheckIn(d.meetingID))
	own.waitFor("he is there", func() bool { return own.Agenda.Meeting(d.meetingID).Status.PendingCommands == 0 })
	d.devices[p] = own
	d.expectedRecord.attendance[p] = append(d.expectedRecord.attendance[p], attendance.Present)

	return own
}

// checkInAndOpenSitting checks people in and opens the sitting: fourteen members are present, one joins by phone and
// one sends a stand-in.
func (d *sessionScenario) checkInAndOpenSitting() {
	d.t.Helper()
	for n := 1; n <= 14; n++ {
		d.checkIn(memberID(n))
	}

	d.checkIn(substituteAttendeeID)
	d.recordPresence(memberID(17), attendance.Absent)
	d.recordPresence(memberID(18), attendance.AttendsByPhone)
	d.chair = d.devices[memberID(1)]
	d.room.AdvanceClock(30 * time.Minute)
	d.chair.waitFor("enough to open", func() bool {
		q := d.chair.Chair.ConsoleView(d.meetingID).Quorum
		return q.Members == 19 && q.Present == 14 && q.Needed == 13 && q.IsMet()
	})
	d.performChairStep(chair.StepOpenSitting)
	d.expectedRecord.presidingChairs = append(d.expectedRecord.presidingChairs, memberID(1))
	d.mustSucceed(d.chair.Device.Submit(d.meetingID, meeting.AllowActing{Person: servertest.Secretary, On: true}))
}

// recordPresence has the secretary record a person's attendance.
func (d *sessionScenario) recordPresence(p meeting.PersonID, presence attendance.Presence) {
	d.t.Helper()
	d.mustSucceed(d.secretary.RollCall.RecordPresence(d.meetingID, []meeting.PersonID{p}, presence))
	d.expectedRecord.attendance[p] = append(d.expectedRecord.attendance[p], presence)
}

// performChairStep performs the chair's next step, which must be of the given kind.
func (d *sessionScenario) performChairStep(kind chair.StepKind) {
	d.t.Helper()
	d.chair.waitFor("the next step is to "+string(kind), func() bool {
		n := d.chair.Chair.ConsoleView(d.meetingID).NextStep
		return n.Kind == kind && n.Enabled
	})
	before := d.chair.Agenda.Meeting(d.meetingID).CurrentItem
	d.mustSucceed(d.chair.Chair.PerformStep(d.meetingID, d.chair.Chair.ConsoleView(d.meetingID).NextStep))
	d.chair.waitFor("it is done", func() bool {
		v := d.chair.Chair.ConsoleView(d.meetingID)
		return v.Status.PendingCommands == 0 && (v.NextStep.Kind != kind || (kind == chair.StepNextItem && v.CurrentItem != before))
	})
}

// requestAndSpeak has a person request the floor and speak for some minutes.
func (d *sessionScenario) requestAndSpeak(p meeting.PersonID, kind floor.Kind, minutes int) {
	d.t.Helper()
	now := d.chair.Agenda.Meeting(d.meetingID).CurrentItem
	if own := d.devices[p]; own != nil {
		own.waitFor("he can ask", func() bool {
			v := own.Speakers.Floor(d.meetingID)
			return v.Item == now && v.CanRequestToSpeak
		})
		d.mustSucceed(own.Device.Submit(d.meetingID, meeting.RequestFloor{Item: own.currentItem(d.meetingID), Type: kind}))
	} else {
		d.secretary.waitFor("the item", func() bool { return d.secretary.Speakers.Floor(d.meetingID).Item == now })
		// a participant on the phone
		d.mustSucceed(d.secretary.Device.Submit(d.meetingID, meeting.RequestFloor{
			Item:   d.secretary.currentItem(d.meetingID),
			Person: p,
			Type:   kind,
		}))
	}

	d.chair.waitFor("the wish of "+string(p), func() bool {
		q := d.chair.Speakers.Floor(d.meetingID).Queue
		return len(q) == 1 && q[0].ID == p
	})
	d.giveFloor(p, kind, minutes)
}

// giveFloor lets a person speak. The speaker then ends the speech; if the speaker has no device, the chair ends it.
func (d *sessionScenario) giveFloor(p meeting.PersonID, kind floor.Kind, minutes int) {
	d.t.Helper()
	d.mustSucceed(d.chair.Speakers.GiveFloor(d.meetingID, p, false))

	ends := d.devices[p]
	if ends == nil {
		ends = d.chair
	}

	ends.waitFor("the floor", func() bool {
		return ends.Speakers.Floor(d.meetingID).Speaker.ID == p && ends.Agenda.Meeting(d.meetingID).Status.PendingCommands == 0
	})
	d.room.AdvanceClock(time.Duration(minutes) * time.Minute)
	d.room.DropConnections() // devices pick up the server time when they reconnect
	d.takeNote(p)
	d.mustSucceed(ends.Speakers.EndSpeech(d.meetingID, p))
	d.chair.waitFor("the end of the speech", func() bool { return d.chair.Speakers.Floor(d.meetingID).Speaker.ID == "" })
	now := d.chair.Agenda.Meeting(d.meetingID).CurrentItem
	d.expectedRecord.speeches[now] = append(d.expectedRecord.speeches[now], speech{p, kind, minutes})
}

// takeNote has the secretary write in the turn that the floor proposes.
func (d *sessionScenario) takeNote(speaker meeting.PersonID) {
	d.t.Helper()
	now := d.chair.Agenda.Meeting(d.meetingID).CurrentItem
	d.secretary.waitFor("the server's time", func() bool {
		return d.room.Now().Sub(d.secretary.Agenda.Meeting(d.meetingID).Now) < time.Minute
	})
	d.secretary.waitFor("the speaker", func() bool {
		return d.secretary.Speakers.Floor(d.meetingID).Speaker.ID == speaker &&
			d.secretary.Minutes.Page(d.meetingID, now).Item.IsRunning
	})
	for _, e := range slices.Backward(d.secretary.Minutes.Page(d.meetingID, now).Entries) {
		if e.Turn != nil && e.Turn.IsProposed {
			d.secretary.Minutes.TypeTurn(d.meetingID, now, *e.Turn, "", "Đề nghị bổ sung số liệu")
			break
		}
	}

	d.secretary.Minutes.SaveTexts(d.meetingID)
	d.secretary.waitFor("the note is kept", func() bool { return d.secretary.Agenda.Meeting(d.meetingID).Status.PendingCommands == 0 })
	d.expectedRecord.speakersOfNotesByItem[now] = append(d.expectedRecord.speakersOfNotesByItem[now], speaker)
}

// startNextItem starts the next item and calls in its guest.
func (d *sessionScenario) startNextItem() {
	d.t.Helper()
	d.performChairStep(chair.StepNextItem)
	d.callInGuest()
}

// callInGuest calls in the running item's guest, who leaves when the item ends.
func (d *sessionScenario) callInGuest() {
	d.t.Helper()
	now := d.chair.Agenda.Meeting(d.meetingID).CurrentItem
	d.mustSucceed(d.chair.Device.Submit(d.meetingID, meeting.SetGuestPresence{Item: now, As: attendance.CalledIntoRoom}))
	d.secretary.waitFor("the call", func() bool {
		return len(d.secretary.Device.SessionView().Meetings[d.meetingID].Items[now].Guests) == 1
	})
	d.mustSucceed(d.secretary.Device.Submit(d.meetingID, meeting.SetGuestPresence{Item: now, As: attendance.Present}))

	d.chair.waitFor("the guest", func() bool {
		for p := range d.chair.Device.SessionView().Meetings[d.meetingID].Items[now].Guests {
			return d.chair.Device.SessionView().Meetings[d.meetingID].Items[now].Guests.LatestEntry(p).As == attendance.Present
		}
		return false
	})

	d.expectedRecord.guestPresenceByItem[now] = []attendance.Presence{attendance.CalledIntoRoom, attendance.Present, attendance.Left}
}

// askQuestion makes one person (asker) ask a question. Another person (addressee) is then given the floor to answer it.
func (d *sessionScenario) askQuestion(asker, addressee meeting.PersonID, minutes int) {
	d.t.Helper()
	own := d.devices[asker]
	own.waitFor("questions are taken", func() bool {
		return own.Speakers.Questions(d.meetingID).CanAsk &&
			own.Speakers.Floor(d.meetingID).Item == d.chair.Speakers.Floor(d.meetingID).Item
	})
	d.mustSucceed(own.Speakers.AskQuestion(d.meetingID, "", addressee, "Bao giờ hoàn thành?"))
	d.chair.waitFor("the question", func() bool { return len(d.chair.Speakers.Questions(d.meetingID).Rows) == 1 })
	q := d.chair.Speakers.Questions(d.meetingID).Rows[0].ID
	d.mustSucceed(d.chair.Speakers.StartAnsweringQuestion(d.meetingID, q))
	d.chair.waitFor("the answer", func() bool {
		return d.chair.Speakers.Floor(d.meetingID).Speaker.ID == addressee &&
			d.chair.Agenda.Meeting(d.meetingID).Status.PendingCommands == 0
	})
	d.room.AdvanceClock(time.Duration(minutes) * time.Minute)
	d.mustSucceed(d.chair.Device.Submit(d.meetingID, meeting.MarkQuestionAnswered{Item: d.chair.currentItem(d.meetingID), Question: q}))
	d.chair.waitFor("it is answered", func() bool {
		return d.chair.Speakers.Floor(d.meetingID).Speaker.ID == "" && len(d.chair.Speakers.Questions(d.meetingID).Rows) == 0
	})
	now := d.chair.Agenda.Meeting(d.meetingID).CurrentItem
	d.expectedRecord.speeches[now] = append(d.expectedRecord.speeches[now], speech{addressee, floor.NewPoint, minutes})
	d.expectedRecord.answeredQuestionCountByItem[now]++
}

// countPresentMembers returns how many members are present according to the ledger.
func (d *sessionScenario) countPresentMembers() (n int) {
	for p, marks := range d.expectedRecord.attendance {
		if p != substituteAttendeeID && marks[len(marks)-1] == attendance.Present {
			n++
		}
	}
	return n
}

// runVote runs the current item's vote. The voters cycle through the three answers.
func (d *sessionScenario) runVote(id meeting.VoteID, voters []meeting.PersonID) {
	d.t.Helper()
	at := agenda.VoteRef{Meeting: d.meetingID, Item: d.chair.Agenda.Meeting(d.meetingID).CurrentItem, Vote: id}
	d.performChairStep(chair.StepShowVoteQuestion)
	d.performChairStep(chair.StepOpenVote)
	counted := &expectedVoteCounts{d.countPresentMembers(), make([]int, 3)}
	d.expectedRecord.votes[id] = counted

	for n, p := range voters {
		own := d.devices[p]
		choice := min(n%5, 2)
		own.waitFor("the vote", func() bool {
			b, ok := own.Votes.Ballot(at)
			return ok && b.MayVote
		})
		d.mustSucceed(own.Votes.CastBallot(at, poll.Ballot{Marks: []int{choice}}))
		counted.ballotCountByAnswer[choice]++
	}

	for _, p := range voters {
		own := d.devices[p]
		own.waitFor("counted", func() bool {
			b, _ := own.Votes.Ballot(at)
			return b.BallotState == votes.BallotCounted
		})
	}

	d.performChairStep(chair.StepCloseVote)
	d.performChairStep(chair.StepAnnounceResult)
}

// runFirstItems runs three items, with late arrivals, five speeches, two questions and a vote.
func (d *sessionScenario) runFirstItems() {
	d.t.Helper()
	d.performChairStep(chair.StepStartItem)
	d.callInGuest()
	d.mustSucceed(d.chair.Device.Submit(d.meetingID, meeting.GivePresenter{Item: d.chair.currentItem(d.meetingID), To: memberID(3)}))
	third := d.devices[memberID(3)]
	third.waitFor("he presents", func() bool { return third.Reader.View(d.meetingID).CanTurnPageForAll })
	d.mustSucceed(third.Device.Submit(d.meetingID, meeting.ShowPage{
		Item:    d.items[0],
		PageRef: meeting.PageRef{Document: d.secretary.Agenda.Meeting(d.meetingID).Items[0].Documents[0].ID, Page: 4},
	}))

	for _, own := range d.devices {
		own.waitFor("page 4", func() bool { return own.Reader.View(d.meetingID).Page == 4 })
	}

	d.requestAndSpeak(memberID(4), floor.NewPoint, 5)
	d.requestAndSpeak(memberID(5), floor.NewPoint, 3)
	d.room.AdvanceClock(2 * time.Minute)

	for n := 15; n <= 16; n++ {
		d.checkIn(memberID(n))
		d.expectedRecord.lateArrivals = append(d.expectedRecord.lateArrivals, memberID(n))
	}

	d.startNextItem()
	d.requestAndSpeak(memberID(18), floor.NewPoint, 2)
	d.requestAndSpeak(memberID(15), floor.Reply, 4)
	d.runVote("early", d.memberIDsInRange(1, 16))
	d.startNextItem()
	d.secretary.waitFor("he may say so", func() bool { return d.secretary.Speakers.Questions(d.meetingID).CanTurnQuestionsOnOrOff })
	d.mustSucceed(d.secretary.Device.Submit(d.meetingID, meeting.EnableQuestions{On: true}))
	d.askQuestion(memberID(6), "guest-3", 6)
	d.askQuestion(memberID(7), memberID(2), 3)
	d.requestAndSpeak(substituteAttendeeID, floor.NewPoint, 4)
}

func (d *sessionScenario) memberIDsInRange(first, last int) (out []meeting.PersonID) {
	for n := first; n <= last; n++ {
		out = append(out, memberID(n))
	}
	return out
}

// runItemsAfterBreak runs the remaining items: the server stops during floor requests, the deputy takes the chair, the
// deputy's device fails, and the chair returns.
func (d *sessionScenario) runItemsAfterBreak() {
	d.t.Helper()
	d.mustSucceed(d.chair.Chair.SubmitForSitting(d.meetingID, meeting.PauseSitting{Until: d.room.Now().Add(15 * time.Minute)}))
	d.secretary.waitFor("the break", func() bool { return d.secretary.Agenda.Meeting(d.meetingID).Phase == meeting.Paused })
	d.room.AdvanceClock(16 * time.Minute)
	d.checkIn(memberID(19))
	d.expectedRecord.lateArrivals = append(d.expectedRecord.lateArrivals, memberID(19))
	d.performChairStep(chair.StepEndBreak)
	d.startNextItem()
	d.requestFloorOffline()
	d.mustSucceed(d.chair.Chair.HandOverChair(d.meetingID, memberID(2)))
	deputy := d.devices[memberID(2)]
	d.chair = deputy
	d.waitUntilPresiding(memberID(2))
	d.startNextItem()
	d.requestAndSpeak(memberID(10), floor.NewPoint, 3)
	d.requestAndSpeak(memberID(19), floor.NewPoint, 3)
	d.recordPresence(memberID(13), attendance.Left)
	d.chair.waitFor("one who went", func() bool {
		return d.chair.Device.SessionView().Meetings[d.meetingID].Attendance.LatestEntry(memberID(13)).As == attendance.Left
	})
	d.devices[memberID(13)].Device.Close()
	delete(d.devices, memberID(13))
	d.runVote("late", append(d.memberIDsInRange(1, 12), memberID(14), memberID(19)))
	d.simulateChairDeviceFailure()
	d.startNextItem()
	d.requestAndSpeak(memberID(11), floor.NewPoint, 2)
	d.requestAndSpeak(memberID(1), floor.NewPoint, 2)
	d.performChairStep(chair.StepEndLastItem)
}

// requestFloorOffline queues two floor requests while the server is down.
func (d *sessionScenario) requestFloorOffline() {
	d.t.Helper()
	d.requestAndSpeak(memberID(8), floor.NewPoint, 4)
	d.room.Stop()

	for n := 9; n <= 10; n++ {
		own := d.devices[memberID(n)]
		own.waitFor("offline", func() bool { return own.Agenda.Meeting(d.meetingID).Status.ConnState == session.ConnOffline })
		d.mustSucceed(own.Device.Submit(d.meetingID, meeting.RequestFloor{Item: own.currentItem(d.meetingID), Type: floor.NewPoint}))
	}

	d.room.Start()
	d.chair.waitFor("both wishes", func() bool { return d.chair.Speakers.Floor(d.meetingID).QueueLength == 2 })
	first := d.chair.Speakers.Floor(d.meetingID).Queue[0].ID
	second := d.chair.Speakers.Floor(d.meetingID).Queue[1].ID
	d.giveFloor(first, floor.NewPoint, 2)
	d.giveFloor(second, floor.NewPoint, 2)
}

// waitUntilPresiding waits until the chair's device shows p as presiding.
func (d *sessionScenario) waitUntilPresiding(p meeting.PersonID) {
	d.t.Helper()
	d.chair.waitFor(string(p)+" presides", func() bool {
		return d.chair.Device.SessionView().Meetings[d.meetingID].Presiding == p &&
			d.chair.Agenda.Meeting(d.meetingID).Status.PendingCommands == 0
	})
	d.expectedRecord.presidingChairs = append(d.expectedRecord.presidingChairs, p)
}

// simulateChairDeviceFailure closes the chair's device while nobody is allowed to act for the chair. The second person
// who is allowed to chair the meeting then gets a prompt and takes over.
func (d *sessionScenario) simulateChairDeviceFailure() {
	d.t.Helper()
	d.mustSucceed(d.chair.Device.Submit(d.meetingID, meeting.AllowActing{Person: servertest.Secretary}))
	d.chair.waitFor("the secretary acts no more", func() bool { return d.chair.Agenda.Meeting(d.meetingID).Status.PendingCommands == 0 })
	d.chair.Device.Close()
	delete(d.devices, memberID(2))
	d.chair = d.devices[memberID(1)]
	d.chair.waitFor("the meeting is alone", func() bool {
		a := d.chair.Chair.ChairAbsence()
		return a.Meeting == d.meetingID && a.UserCanPreside
	})
	d.mustSucceed(d.chair.Chair.ContinueWithoutChair(d.chair.Chair.ChairAbsence()))
	d.waitUntilPresiding(memberID(1))
}

//go:build !js

package controller

import (
	"context"
	"fmt"
	"runtime/debug"
	"testing"
	"time"

	"phonghop/client/internal/agenda"
	"phonghop/client/internal/preparing"
	"phonghop/client/internal/running"
	"phonghop/client/internal/session"
	"phonghop/client/internal/voting"
	"phonghop/server/servertest"
	"phonghop/shared/attendance"
	"phonghop/shared/floor"
	"phonghop/shared/meeting"
	"phonghop/shared/poll"
	"phonghop/shared/roster"
)

// who is a member of the committee of nineteen: the first presides, the second
// is his deputy.
func who(n int) meeting.PersonID {
	switch n {
	case 1:
		return servertest.Chair
	case 2:
		return servertest.Delegate
	}
	return meeting.PersonID(fmt.Sprintf("member-%02d", n))
}

// speech is one on an item, as the ledger has it.
type speech struct {
	who     meeting.PersonID
	kind    floor.Kind
	minutes int
}

// count is a vote: the members who were there, and the ballots for each answer.
type count struct {
	present int
	ballots []int
}

// ledger is what was done in a session, kept apart from everything that keeps it.
type ledger struct {
	there    map[meeting.PersonID][]attendance.Presence
	late     []meeting.PersonID
	speeches map[meeting.ItemID][]speech
	answered map[meeting.ItemID]int
	votes    map[meeting.VoteID]*count
	guests   map[meeting.ItemID][]attendance.Presence // of its one guest
	notes    map[meeting.ItemID][]meeting.PersonID    // who spoke when one was taken
	presided []meeting.PersonID
}

// day is a session of a committee of nineteen, with all of their devices.
type day struct {
	t       *testing.T
	room    *servertest.Room
	id      string
	items   []meeting.ItemID
	desk    *tester // the secretary's
	chair   *tester // of who presides
	devices map[meeting.PersonID]*tester
	ledger  ledger
}

// standIn is there for member 17.
const standIn = "stand-in"

// A whole session, from the first who comes to the last vote: nineteen members,
// three late, one who goes early, one by telephone, one with a stand-in; the
// chair is handed over, his device dies, and so does the server. What the room
// remembers is what the ledger says.
func TestAWholeSession(t *testing.T) {
	d := convene(t)
	d.gather()
	d.firstItems()
	d.afterTheBreak()
	d.ok(d.chair.CloseMeeting(d.id))
	d.chair.until("the end", func() bool {
		v := d.chair.Meeting(d.id)
		return v.Phase == meeting.Closed && v.Status.Pending == 0
	})
	d.compare()
	d.minutes()
}

func (d *day) ok(code string) {
	d.t.Helper()
	if code != "" {
		d.t.Fatalf("refused: %s, on %s", code, debug.Stack())
	}
}

// convene has the secretary prepare six items, each with a guest, and two votes.
func convene(t *testing.T) *day {
	t.Helper()
	d := &day{t: t, room: servertest.Durable(t), desk: start(t, t.TempDir()), devices: map[meeting.PersonID]*tester{}, ledger: ledger{
		there: map[meeting.PersonID][]attendance.Presence{}, speeches: map[meeting.ItemID][]speech{},
		answered: map[meeting.ItemID]int{}, votes: map[meeting.VoteID]*count{},
		guests: map[meeting.ItemID][]attendance.Presence{}, notes: map[meeting.ItemID][]meeting.PersonID{},
	}}
	d.people()
	d.desk.enter(d.room, servertest.Secretary, false)
	var code string
	d.id, code = d.desk.CreateMeeting(preparing.MeetingForm{Title: "Phiên họp thường kỳ tháng 12", Starts: d.room.Now().Add(30 * time.Minute)})
	d.ok(code)
	for n := 1; n <= 19; n++ {
		p := meeting.Participant{Person: who(n), Member: true, Chairman: n == 1}
		if n <= 2 {
			p.Roles = []meeting.Role{meeting.Chair}
		}
		d.ok(d.desk.SetParticipant(d.id, p))
	}
	d.ok(d.desk.SetParticipant(d.id, meeting.Participant{Person: standIn, StandInFor: who(17)}))
	for n := range 6 {
		guest := meeting.PersonID(fmt.Sprintf("guest-%d", n+1))
		d.ok(d.desk.SetParticipant(d.id, meeting.Participant{Person: guest, Roles: []meeting.Role{meeting.Guest}}))
		item, code := d.desk.AddItem(d.id, preparing.ItemForm{
			Title: fmt.Sprintf("Nội dung số %d", n+1), Kind: meeting.ItemDiscussion, Minutes: 20, Reporter: guest, Audience: []meeting.PersonID{guest},
		}, "")
		d.ok(code)
		d.items = append(d.items, item)
	}
	d.desk.AttachFile(d.id, d.items[0], pdf("Báo cáo", 5))
	for vote, n := range map[meeting.VoteID]int{"early": 1, "late": 4} {
		d.ok(d.desk.PrepareVote(d.id, d.items[n], vote, voting.VoteForm{Question: "Thông qua?", Template: meeting.TemplateResolution, Mode: poll.NamedLive}))
	}
	d.desk.until("all is prepared", func() bool {
		v := d.desk.Desk(d.id)
		return v.Status.Pending == 0 && len(v.Items) == 6 && len(v.Items[0].Documents) == 1
	})
	d.ok(d.desk.Publish(d.id))
	return d
}

// people are those whom the test's room does not have yet.
func (d *day) people() {
	d.t.Helper()
	add := func(id meeting.PersonID, name string, order int) {
		p := roster.Person{ID: id, Kind: roster.KindPerson, Name: name, Order: order}
		if err := d.room.Stack().AddPerson(context.Background(), p, servertest.PIN); err != nil {
			d.t.Fatal(err)
		}
	}
	for n := 3; n <= 19; n++ {
		add(who(n), fmt.Sprintf("Ủy viên %d", n), 10+n)
	}
	add(standIn, "Người dự thay", 40)
	for n := 1; n <= 6; n++ {
		add(meeting.PersonID(fmt.Sprintf("guest-%d", n)), fmt.Sprintf("Đại biểu mời %d", n), 50+n)
	}
}

// comes signs somebody in and has him say that he is there.
func (d *day) comes(p meeting.PersonID) *tester {
	d.t.Helper()
	own := start(d.t, d.t.TempDir())
	own.enter(d.room, p, false)
	own.OpenMeeting(d.id)
	own.until("the meeting", func() bool { return own.Meeting(d.id).Exists })
	d.ok(own.CheckIn(d.id))
	own.until("he is there", func() bool { return own.Meeting(d.id).Status.Pending == 0 })
	d.devices[p] = own
	d.ledger.there[p] = append(d.ledger.there[p], attendance.Present)
	return own
}

// gather is the time before the opening and the opening itself: fourteen of
// nineteen are there, one takes part by telephone, one has sent somebody.
func (d *day) gather() {
	d.t.Helper()
	for n := 1; n <= 14; n++ {
		d.comes(who(n))
	}
	d.comes(standIn)
	d.note(who(17), attendance.Absent)
	d.note(who(18), attendance.Phone)
	d.chair = d.devices[who(1)]
	d.room.Later(30 * time.Minute)
	d.chair.until("enough to open", func() bool {
		q := d.chair.Chair(d.id).Quorum
		return q.Members == 19 && q.Present == 14 && q.Needed == 13 && q.Met()
	})
	d.step(running.StepOpen)
	d.ledger.presided = append(d.ledger.presided, who(1))
	d.ok(d.chair.AllowActing(d.id, servertest.Secretary, true))
}

// note has the secretary say where somebody stands.
func (d *day) note(p meeting.PersonID, as attendance.Presence) {
	d.t.Helper()
	d.ok(d.desk.NotePresence(d.id, p, as))
	d.ledger.there[p] = append(d.ledger.there[p], as)
}

// step takes the chair's one next step, which is to be this one.
func (d *day) step(kind running.StepKind) {
	d.t.Helper()
	d.chair.until("the next step is to "+string(kind), func() bool { n := d.chair.Chair(d.id).Next; return n.Kind == kind && n.Live })
	before := d.chair.Meeting(d.id).Current
	d.ok(d.chair.Do(d.id, d.chair.Chair(d.id).Next))
	d.chair.until("it is done", func() bool {
		v := d.chair.Chair(d.id)
		return v.Status.Pending == 0 && (v.Next.Kind != kind || kind == running.StepNext && v.Current != before)
	})
}

// speaks has somebody ask, and the chair give him the floor for some minutes.
func (d *day) speaks(p meeting.PersonID, kind floor.Kind, minutes int) {
	d.t.Helper()
	now := d.chair.Meeting(d.id).Current
	if own := d.devices[p]; own != nil {
		own.until("he can ask", func() bool { v := own.Floor(d.id); return v.Item == now && v.CanAsk })
		d.ok(own.AskFloor(d.id, "", kind))
	} else {
		d.desk.until("the item", func() bool { return d.desk.Floor(d.id).Item == now })
		d.ok(d.desk.AskFloor(d.id, p, kind)) // a voice from the telephone
	}
	d.chair.until("the wish of "+string(p), func() bool { q := d.chair.Floor(d.id).Queue; return len(q) == 1 && q[0].ID == p })
	d.holds(p, kind, minutes)
}

// holds gives somebody the floor and lets him end by himself, or ends it.
func (d *day) holds(p meeting.PersonID, kind floor.Kind, minutes int) {
	d.t.Helper()
	d.ok(d.chair.GiveFloor(d.id, p, false))
	ends := d.devices[p]
	if ends == nil {
		ends = d.chair
	}
	ends.until("the floor", func() bool { return ends.Floor(d.id).Speaker.ID == p && ends.Meeting(d.id).Status.Pending == 0 })
	d.room.Later(time.Duration(minutes) * time.Minute)
	d.room.Cut() // with the connection the devices take up the server's time
	d.takesNote(p)
	d.ok(ends.EndFloor(d.id, p))
	d.chair.until("the end of the speech", func() bool { return d.chair.Floor(d.id).Speaker.ID == "" })
	now := d.chair.Meeting(d.id).Current
	d.ledger.speeches[now] = append(d.ledger.speeches[now], speech{p, kind, minutes})
}

// takesNote has the secretary note what is being said; by whom is not typed.
func (d *day) takesNote(speaker meeting.PersonID) {
	d.t.Helper()
	now := d.chair.Meeting(d.id).Current
	d.desk.until("the server's time", func() bool { return d.room.Now().Sub(d.desk.Meeting(d.id).Now) < time.Minute })
	d.desk.until("the speaker", func() bool {
		return d.desk.Floor(d.id).Speaker.ID == speaker && d.desk.NotesTaken(d.id, "", 10).On.ID == now
	})
	d.ok(d.desk.TakeNote(d.id, "", "Đề nghị bổ sung số liệu"))
	d.desk.until("the note is kept", func() bool { return d.desk.Meeting(d.id).Status.Pending == 0 })
	d.ledger.notes[now] = append(d.ledger.notes[now], speaker)
}

// next goes on to the next item, and calls its guest in.
func (d *day) next() {
	d.t.Helper()
	d.step(running.StepNext)
	d.callsIn()
}

// callsIn calls the running item's guest, who leaves with the item.
func (d *day) callsIn() {
	d.t.Helper()
	now := d.chair.Meeting(d.id).Current
	d.ok(d.chair.NoteGuests(d.id, now, attendance.Called))
	d.desk.until("the call", func() bool { return len(d.desk.Seen().Meetings[d.id].Items[now].Guests) == 1 })
	d.ok(d.desk.NoteGuests(d.id, now, attendance.Present))
	d.chair.until("the guest", func() bool {
		for p := range d.chair.Seen().Meetings[d.id].Items[now].Guests {
			return d.chair.Seen().Meetings[d.id].Items[now].Guests.Latest(p).As == attendance.Present
		}
		return false
	})
	d.ledger.guests[now] = []attendance.Presence{attendance.Called, attendance.Present, attendance.Left}
}

// asks has somebody ask somebody, who answers before the room.
func (d *day) asks(p, to meeting.PersonID, minutes int) {
	d.t.Helper()
	own := d.devices[p]
	own.until("questions are taken", func() bool { return own.Questions(d.id).CanAsk && own.Floor(d.id).Item == d.chair.Floor(d.id).Item })
	d.ok(own.AskQuestion(d.id, to, "Bao giờ hoàn thành?"))
	d.chair.until("the question", func() bool { return len(d.chair.Questions(d.id).Rows) == 1 })
	q := d.chair.Questions(d.id).Rows[0].ID
	d.ok(d.chair.CallQuestion(d.id, q))
	d.chair.until("the answer", func() bool { return d.chair.Floor(d.id).Speaker.ID == to && d.chair.Meeting(d.id).Status.Pending == 0 })
	d.room.Later(time.Duration(minutes) * time.Minute)
	d.ok(d.chair.SettleQuestion(d.id, q))
	d.chair.until("it is answered", func() bool { return d.chair.Floor(d.id).Speaker.ID == "" && len(d.chair.Questions(d.id).Rows) == 0 })
	now := d.chair.Meeting(d.id).Current
	d.ledger.speeches[now] = append(d.ledger.speeches[now], speech{to, floor.NewPoint, minutes})
	d.ledger.answered[now]++
}

// members is how many the ledger has in the room now.
func (d *day) members() (n int) {
	for p, marks := range d.ledger.there {
		if p != standIn && marks[len(marks)-1] == attendance.Present {
			n++
		}
	}
	return n
}

// votes takes the running item's vote: everybody whose device is there chooses
// one of the three answers in turn.
func (d *day) votes(id meeting.VoteID, voters []meeting.PersonID) {
	d.t.Helper()
	at := agenda.VoteAt{Meeting: d.id, Item: d.chair.Meeting(d.id).Current, Vote: id}
	d.step(running.StepPose)
	d.step(running.StepPoll)
	counted := &count{d.members(), make([]int, 3)}
	d.ledger.votes[id] = counted
	for n, p := range voters {
		own, choice := d.devices[p], min(n%5, 2)
		own.until("the vote", func() bool { b, ok := own.Ballot(at); return ok && b.MayVote })
		d.ok(own.Cast(at, poll.Ballot{Marks: []int{choice}}))
		counted.ballots[choice]++
	}
	for _, p := range voters {
		own := d.devices[p]
		own.until("counted", func() bool { b, _ := own.Ballot(at); return b.Ballot == voting.BallotCounted })
	}
	d.step(running.StepPollEnd)
	d.step(running.StepAnnounce)
}

// firstItems are three, with the late comers, five speeches, two questions and a vote.
func (d *day) firstItems() {
	d.t.Helper()
	d.step(running.StepStart)
	d.callsIn()
	d.ok(d.chair.GivePresenter(d.id, who(3)))
	third := d.devices[who(3)]
	third.until("he presents", func() bool { return third.Reader(d.id).CanTurnForAll })
	d.ok(third.PresentPlace(d.id, agenda.Spot{Item: d.items[0], Place: meeting.PageRef{Document: d.desk.Meeting(d.id).Items[0].Documents[0].ID, Page: 4}}))
	for _, own := range d.devices {
		own.until("page 4", func() bool { return own.Reader(d.id).Page == 4 })
	}
	d.speaks(who(4), floor.NewPoint, 5)
	d.speaks(who(5), floor.NewPoint, 3)
	d.room.Later(2 * time.Minute)
	for n := 15; n <= 16; n++ {
		d.comes(who(n))
		d.ledger.late = append(d.ledger.late, who(n))
	}
	d.next()
	d.speaks(who(18), floor.NewPoint, 2)
	d.speaks(who(15), floor.Reply, 4)
	d.votes("early", d.inRoom(1, 16))
	d.next()
	d.desk.until("he may say so", func() bool { return d.desk.Questions(d.id).CanChange })
	d.ok(d.desk.UseQuestions(d.id, true))
	d.asks(who(6), "guest-3", 6)
	d.asks(who(7), who(2), 3)
	d.speaks(standIn, floor.NewPoint, 4)
}

func (d *day) inRoom(from, to int) (out []meeting.PersonID) {
	for n := from; n <= to; n++ {
		out = append(out, who(n))
	}
	return out
}

// afterTheBreak has the rest: the server ends while people ask to speak, the
// chair goes to the deputy, whose device dies, and comes back to the chair.
func (d *day) afterTheBreak() {
	d.t.Helper()
	d.ok(d.chair.Pause(d.id, d.room.Now().Add(15*time.Minute)))
	d.desk.until("the break", func() bool { return d.desk.Meeting(d.id).Phase == meeting.Paused })
	d.room.Later(16 * time.Minute)
	d.comes(who(19))
	d.ledger.late = append(d.ledger.late, who(19))
	d.step(running.StepResume)
	d.next()
	d.withoutTheServer()
	d.ok(d.chair.PassChair(d.id, who(2)))
	deputy := d.devices[who(2)]
	d.chair = deputy
	d.presides(who(2))
	d.next()
	d.speaks(who(10), floor.NewPoint, 3)
	d.speaks(who(19), floor.NewPoint, 3)
	d.note(who(13), attendance.Left)
	d.chair.until("one who went", func() bool { return d.chair.Seen().Meetings[d.id].Attendance.Latest(who(13)).As == attendance.Left })
	d.devices[who(13)].Close()
	delete(d.devices, who(13))
	d.votes("late", append(d.inRoom(1, 12), who(14), who(19)))
	d.theChairsDeviceDies()
	d.next()
	d.speaks(who(11), floor.NewPoint, 2)
	d.speaks(who(1), floor.NewPoint, 2)
	d.step(running.StepEnd)
}

// withoutTheServer has two wishes wait on their devices until it is back.
func (d *day) withoutTheServer() {
	d.t.Helper()
	d.speaks(who(8), floor.NewPoint, 4)
	d.room.Stop()
	for n := 9; n <= 10; n++ {
		own := d.devices[who(n)]
		own.until("offline", func() bool { return own.Meeting(d.id).Status.Link == session.Offline })
		d.ok(own.AskFloor(d.id, "", floor.NewPoint))
	}
	d.room.Start()
	d.chair.until("both wishes", func() bool { return d.chair.Floor(d.id).Waiting == 2 })
	first, second := d.chair.Floor(d.id).Queue[0].ID, d.chair.Floor(d.id).Queue[1].ID
	d.holds(first, floor.NewPoint, 2)
	d.holds(second, floor.NewPoint, 2)
}

// presides waits until the chair's device knows that its person presides.
func (d *day) presides(p meeting.PersonID) {
	d.t.Helper()
	d.chair.until(string(p)+" presides", func() bool {
		return d.chair.Seen().Meetings[d.id].Presiding == p && d.chair.Meeting(d.id).Status.Pending == 0
	})
	d.ledger.presided = append(d.ledger.presided, p)
}

// theChairsDeviceDies while nobody else may act: the other one who may preside
// is told, and goes on with one tap.
func (d *day) theChairsDeviceDies() {
	d.t.Helper()
	d.ok(d.chair.AllowActing(d.id, servertest.Secretary, false))
	d.chair.until("the secretary acts no more", func() bool { return d.chair.Meeting(d.id).Status.Pending == 0 })
	d.chair.Close()
	delete(d.devices, who(2))
	d.chair = d.devices[who(1)]
	d.chair.until("the meeting is alone", func() bool { a := d.chair.Alone(); return a.Meeting == d.id && a.Presides })
	d.ok(d.chair.GoOn(d.chair.Alone()))
	d.presides(who(1))
}

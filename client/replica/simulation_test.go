package replica_test

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"os"
	"slices"
	"strconv"
	"testing"
	"time"

	"phonghop/client/replica"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	records "phonghop/shared/domain/secretariat"
	"phonghop/shared/protocol"
)

var seedFlag = flag.Uint64("seed", 0, "run this simulation only")

// regressionSeeds maps the name of a rare case to a seed that triggers it. Add every seed that finds a bug.
var regressionSeeds = map[string]uint64{
	"an answer comes after a later question":       94,
	"an item leaves the audience":                  2,
	"a refused command comes again, from the past": 804,
}

// TestSimulation runs one room and several devices through random delays, lost and duplicate connections, restarts of
// both ends and audience changes. After all messages are delivered, every device must have the server's state.
// PHONGHOP_SEEDS sets the number of runs.
func TestSimulation(t *testing.T) {
	if *seedFlag != 0 {
		simulate(t, *seedFlag)
		return
	}

	n := 300
	if s, err := strconv.Atoi(os.Getenv("PHONGHOP_SEEDS")); err == nil {
		n = s
	}

	for name, seed := range regressionSeeds {
		t.Run(name, func(t *testing.T) { simulate(t, seed) })
	}

	for seed := range uint64(n) {
		simulate(t, seed+1)
		if t.Failed() {
			return
		}
	}
}

func FuzzSimulation(f *testing.F) {
	f.Add(uint64(1))
	f.Fuzz(simulate)
}

// device is a simulated client and its user.
type device struct {
	sim               *simulation
	name              string
	person            meeting.PersonID
	replica           *replica.Replica
	conn              *conn
	openMeetings      map[string]bool
	submittedCommands map[string]bool // the commands submitted
	commandOutcomes   map[string]string
	needsRetry        bool // a command was refused transiently
}

func (d *device) loseConnection(c *conn) {
	if d.conn == c {
		d.conn = nil
		d.replica.HandleDisconnected()
	}
}

// simulation is the state of one run.
type simulation struct {
	t               *testing.T
	seed            uint64
	rnd             *rand.Rand
	server          *fakeServer
	devices         []*device
	counter         int
	voteEventCounts map[string]int // if set, votes are generated too; counts their events by kind
	losesMessages   bool           // messages are lost and duplicated within connections
	trace           []string
}

var (
	simulatedPeople      = []meeting.PersonID{"desk", "clerk", "head", "deputy", "member", "guest", "wall"}
	simulatedMeetingIDs  = []string{"m1", "m2"}
	simulatedItemIDs     = []meeting.ItemID{"i1", "i2", "i3", "i4"}
	simulatedDocumentIDs = []meeting.DocumentID{"d1", "d2"}
)

func (sim *simulation) failf(format string, a ...any) {
	sim.t.Helper()
	tail := sim.trace[max(0, len(sim.trace)-60):]
	for _, line := range tail {
		sim.t.Log(line)
	}
	sim.t.Fatalf("seed %d: %s", sim.seed, fmt.Sprintf(format, a...))
}

func (sim *simulation) tracef(format string, a ...any) {
	sim.trace = append(sim.trace, fmt.Sprintf(format, a...))
}

func simulate(t *testing.T, seed uint64) { simulateWith(t, seed, func(*simulation) {}) }

func simulateWith(t *testing.T, seed uint64, prepare func(*simulation)) {
	rnd := rand.New(rand.NewPCG(seed, 77))
	w := &simulation{t: t, seed: seed, rnd: rnd, server: newFakeServer(rnd), losesMessages: rnd.IntN(2) == 0}
	prepare(w)
	w.server.voteEventCounts = w.voteEventCounts

	screen := rnd.IntN(2) == 0 // the projector belongs to the room, not to the meetings
	for i, p := range simulatedPeople {
		who := roster.Person{ID: p, Name: string(p), Order: i, Admin: p == "desk"}
		if p == "wall" && screen {
			who.Kind = roster.KindProjector
		}
		w.server.setPerson(who)
	}

	devices := 3 + rnd.IntN(5)
	if w.voteEventCounts != nil {
		devices += 2
	}

	for i := range devices {
		d := &device{
			sim:               w,
			name:              fmt.Sprintf("c%d", i),
			person:            simulatedPeople[i%len(simulatedPeople)],
			openMeetings:      map[string]bool{},
			submittedCommands: map[string]bool{},
			commandOutcomes:   map[string]string{},
		}
		d.replica = d.newReplica()
		w.devices = append(w.devices, d)
	}

	w.prepare()
	for range 150 + rnd.IntN(250) {
		w.step()
	}

	w.runUntilIdle()
	w.check()
}

func (d *device) newReplica() *replica.Replica {
	return replica.New(replica.Options{Person: d.person, Client: d.name, Program: "simulation"})
}

// prepare sets up a meeting in which commands can succeed.
func (sim *simulation) prepare() {
	desk := sim.devices[0]
	sim.open(desk, "m1")
	for _, c := range []meeting.Command{
		meeting.Create{Description: meeting.Description{Title: "Phiên họp"}},
		meeting.SetParticipant{Participant: meeting.Participant{Person: "clerk", Roles: []meeting.Role{meeting.Secretary}}},
		meeting.SetParticipant{Participant: meeting.Participant{Person: "head", Member: true, Roles: []meeting.Role{meeting.Chair}}},
		meeting.SetParticipant{Participant: meeting.Participant{Person: "member", Member: true}},
		meeting.SetParticipant{Participant: meeting.Participant{Person: "guest", Roles: []meeting.Role{meeting.Guest}}},
		meeting.SetParticipant{Participant: meeting.Participant{Person: "wall", Roles: []meeting.Role{meeting.Projector}}},
		meeting.AddItem{
			ID:       "i1",
			Type:     meeting.ItemReport,
			Details:  meeting.ItemDetails{Title: "Một"},
			Audience: []meeting.PersonID{"guest"},
		},
		meeting.AttachDocument{Item: "i1", Document: "d1", Hash: fakeHash("a"), Name: "a.pdf", Pages: 9, Bytes: 9},
		meeting.AddItem{ID: "i2", Type: meeting.ItemReport, Details: meeting.ItemDetails{Title: "Hai"}, Restricted: true},
		meeting.AllowActing{Person: "clerk", On: true},
		meeting.Publish{},
	} {
		if sim.voteEventCounts != nil || sim.rnd.IntN(12) > 0 {
			sim.submit(desk, "m1", c)
		}
	}

	if sim.voteEventCounts == nil && (len(sim.devices) < 3 || sim.rnd.IntN(3) == 0) {
		return
	}

	head := sim.devices[2]
	sim.open(head, "m1")
	sim.connect(desk)
	sim.deliverAll()
	sim.connect(head)
	sim.submit(head, "m1", meeting.OpenSitting{})
	sim.submit(head, "m1", meeting.SetItemState{Item: "i1", To: meeting.Running})
	sim.deliverAll()
	sim.prepareVotes()
}

// deliverAll delivers all messages in flight.
func (sim *simulation) deliverAll() {
	for range 1000 {
		for _, d := range sim.devices {
			sim.deliver(d)
		}
		sim.server.handleWaitingMessages(4)
	}
}

func (sim *simulation) step() {
	sim.server.now = sim.server.now.Add(time.Duration(sim.rnd.IntN(5)) * time.Second)
	if sim.voteEventCounts != nil {
		sim.endExpiredVotes()
	}

	d := sim.devices[sim.rnd.IntN(len(sim.devices))]
	switch x := sim.rnd.IntN(200); {
	case x < 70:
		sim.server.handleWaitingMessages(1 + sim.rnd.IntN(4))
	case x < 130:
		sim.deliver(d)
	case x < 160:
		id := simulatedMeetingIDs[min(sim.rnd.IntN(4), 1)%2]
		if sim.voteEventCounts != nil {
			id = "m1"
		}
		sim.submit(d, id, sim.randomCommand(d))
	case x < 175:
		sim.connect(d)
	case x < 182:
		sim.disconnect(d)
	case x < 184:
		if sim.rnd.IntN(8) == 0 {
			sim.tracef("server restarts from a backup")
			sim.server.restoreBackup()
			return
		}
		sim.tracef("server restarts")
		sim.server.restart()
	case x < 187:
		sim.restartDevice(d)
	case x < 190:
		sim.server.setPerson(roster.Person{
			ID:    simulatedPeople[sim.rnd.IntN(len(simulatedPeople))],
			Name:  fmt.Sprint("name ", sim.rnd.IntN(9)),
			Admin: sim.rnd.IntN(3) == 0,
		})
	case x < 196:
		sim.open(d, simulatedMeetingIDs[sim.rnd.IntN(2)])
	case x < 198 && sim.losesMessages:
		sim.dropOrDuplicateMessage(d)
	case x < 199:
		sim.retry(d)
	default:
		id := simulatedMeetingIDs[sim.rnd.IntN(2)]
		delete(d.openMeetings, id)
		if sim.rnd.IntN(2) == 0 {
			sim.applyEffects(d, d.replica.Close(id), nil)
		} else {
			sim.applyEffects(d, d.replica.CloseAndForgetMeeting(id), nil)
		}
	}
}

// retry resends transiently refused commands.
func (sim *simulation) retry(d *device) {
	d.needsRetry = false
	sim.applyEffects(d, d.replica.Retry(), nil)
}

// dropOrDuplicateMessage drops or duplicates one message to the client.
func (sim *simulation) dropOrDuplicateMessage(d *device) {
	if d.conn == nil || len(d.conn.messagesToClient) == 0 {
		return
	}

	i := sim.rnd.IntN(len(d.conn.messagesToClient))
	if t := d.conn.messagesToClient[i].Type; t != protocol.TypeEvent && t != protocol.TypeEvents {
		return
	}

	if sim.rnd.IntN(2) == 0 {
		d.conn.messagesToClient = slices.Insert(d.conn.messagesToClient, i, d.conn.messagesToClient[i])
	} else {
		d.conn.messagesToClient = slices.Delete(d.conn.messagesToClient, i, i+1)
	}
}

func (sim *simulation) open(d *device, id string) {
	d.openMeetings[id] = true
	sim.applyEffects(d, d.replica.OpenMeeting(id), nil)
}

func (sim *simulation) submit(d *device, id string, c meeting.Command) {
	sim.counter++
	name := fmt.Sprintf("k%d", sim.counter)

	e, err := d.replica.Submit(sim.server.now, name, protocol.MeetingStream(id), c)
	if err != nil {
		sim.failf("submit %s: %v", c.Kind(), err)
	}

	sim.tracef("%s(%s) submits %s %s", d.name, d.person, name, c.Kind())
	d.submittedCommands[name] = true
	sim.applyEffects(d, e, nil)
}

func (sim *simulation) connect(d *device) {
	if d.conn != nil {
		if sim.rnd.IntN(3) > 0 {
			return
		}
		// Reconnect before the server notices that the first connection is lost.
		d.loseConnection(d.conn)
	}

	d.conn = &conn{device: d}
	sim.server.conns = append(sim.server.conns, d.conn)
	sim.tracef("%s connects", d.name)
	d.conn.messagesToServer = append(d.conn.messagesToServer, d.replica.HandleConnected(sim.server.now)...)
}

func (sim *simulation) disconnect(d *device) {
	c := d.conn
	if c == nil {
		return
	}

	sim.tracef("%s is cut off", d.name)
	d.loseConnection(c)
	if sim.rnd.IntN(2) == 0 { // the server notices now; otherwise later
		sim.server.conns = slices.DeleteFunc(sim.server.conns, func(x *conn) bool { return x == c })
	}
}

// restartDevice restarts the client from its saved data.
func (sim *simulation) restartDevice(d *device) {
	if d.conn != nil {
		sim.disconnect(d)
	}

	sim.tracef("%s starts again", d.name)
	next := d.newReplica()

	saved := [][]byte{must(d.replica.ExportRoom())}
	for _, id := range simulatedMeetingIDs {
		saved = append(saved, must(d.replica.ExportMeeting(id)))
	}

	if sim.rnd.IntN(3) == 0 {
		saved = nil // lose the cached state but keep the pending commands
	}
	if _, err := next.ImportOutbox(must(d.replica.ExportOutbox())); err != nil {
		sim.failf("outbox: %v", err)
	}

	for _, k := range saved {
		if _, err := next.Import(k); err != nil {
			sim.failf("import: %v", err)
		}
	}

	d.replica = next
	for _, id := range simulatedMeetingIDs {
		if d.openMeetings[id] {
			d.replica.OpenMeeting(id)
		}
	}
}

func must(b []byte, err error) []byte {
	if err != nil {
		panic(err)
	}
	return b
}

// deliver delivers the next message to the client.
func (sim *simulation) deliver(d *device) {
	if d.conn == nil || len(d.conn.messagesToClient) == 0 {
		return
	}
	m := d.conn.messagesToClient[0]
	d.conn.messagesToClient = d.conn.messagesToClient[1:]
	e, err := d.replica.Receive(sim.server.now, m)
	sim.applyEffects(d, e, err)
}

func (sim *simulation) applyEffects(d *device, e replica.Effects, err error) {
	if err != nil {
		sim.failf("%s: %v", d.name, err)
	}

	for _, m := range e.MessagesToSend {
		if d.conn == nil {
			sim.failf("%s sends %s without a connection", d.name, m.Type)
		}
		d.conn.messagesToServer = append(d.conn.messagesToServer, m)
	}

	d.needsRetry = d.needsRetry || e.TransientRefusalCode != ""
	for _, id := range e.DoneCommandIDs {
		sim.recordOutcome(d, id, "done")
		sim.checkDoneCommandIsVisible(d, id)
	}

	for _, stream := range e.ChangedStreams {
		sim.checkStreamState(d, stream)
	}

	for _, r := range e.RefusedCommands {
		sim.recordOutcome(d, r.ID, r.Code)
	}

	for _, id := range simulatedMeetingIDs {
		s, _ := d.replica.ConfirmedMeeting(id)
		for item := range s.Contents {
			if !s.MaySeeItem(d.person, item) || !sim.server.everVisibleItems[visibilityKey(d.person, id, item)] {
				sim.failf("%s holds %s of %s, which is not for %s", d.name, item, id, d.person)
			}
		}
	}
}

func (sim *simulation) recordOutcome(d *device, id, outcome string) {
	sim.tracef("%s: %s %s", d.name, id, outcome)
	if !d.submittedCommands[id] || d.commandOutcomes[id] != "" {
		sim.failf("%s: %s is answered %s after %q", d.name, id, outcome, d.commandOutcomes[id])
	}
	d.commandOutcomes[id] = outcome
}

// runUntilIdle connects every device and runs until no messages are in flight.
func (sim *simulation) runUntilIdle() {
	for _, d := range sim.devices {
		if sim.losesMessages && d.conn != nil {
			sim.disconnect(d) // otherwise a lost final event would go unnoticed
		}
		if d.conn == nil {
			sim.connect(d)
		}
		for _, id := range simulatedMeetingIDs {
			sim.open(d, id)
		}
	}

	for range 100000 {
		busy := false
		for _, d := range sim.devices {
			busy = busy || d.conn == nil || d.needsRetry || len(d.conn.messagesToServer)+len(d.conn.messagesToClient) > 0
			if d.conn == nil {
				sim.connect(d)
			} else if d.needsRetry {
				sim.retry(d)
			}
			sim.deliver(d)
		}

		sim.server.handleWaitingMessages(1 + sim.rnd.IntN(3))
		if !busy {
			return
		}
	}

	sim.failf("it does not come to rest")
}

// randomCommand generates a command that is usually valid for the device.
func (sim *simulation) randomCommand(d *device) meeting.Command {
	item := pick(sim, simulatedItemIDs)
	doc := pick(sim, simulatedDocumentIDs)
	who := pick(sim, simulatedPeople)
	if s, ok := d.replica.Meeting("m1"); ok && s.Current != "" && sim.rnd.IntN(2) == 0 {
		item = s.Current
	}
	if sim.voteEventCounts != nil && sim.rnd.IntN(3) > 0 {
		return sim.randomVoteCommand(d, item)
	}

	functions := pick(sim, [][]meeting.Role{nil, {meeting.Chair}, {meeting.Secretary}, {meeting.Guest}, {meeting.Projector}})
	brief := meeting.ItemDetails{Title: fmt.Sprint("title ", sim.rnd.IntN(9))}
	switch sim.rnd.IntN(30) {
	case 27, 28:
		return meeting.RequestService{
			Call: records.ServiceRequestID(fmt.Sprint("c", sim.rnd.IntN(90))),
			Type: pick(sim, []records.ServiceKind{records.ServiceKindWater, records.ServiceKindPen}),
		}
	case 29:
		call := records.ServiceRequestID(fmt.Sprint("c", sim.rnd.IntN(90)))
		return pick(sim, []meeting.Command{
			meeting.SetServiceState{Call: call, State: records.ServiceRequestDone},
			meeting.Announce{Notice: records.AnnouncementID(call), To: who, Text: "Mời"},
		})
	case 24, 25:
		return meeting.TakeNote{
			Item: pick(sim, []meeting.ItemID{"", item, item}),
			Note: records.NoteID(fmt.Sprint("n", sim.rnd.IntN(30))),
			Text: fmt.Sprint("Ý ", sim.rnd.IntN(9)),
		}
	case 26:
		note := records.NoteID(fmt.Sprint("n", sim.rnd.IntN(30)))
		return pick(sim, []meeting.Command{
			meeting.EditNote{Item: item, Note: note, Text: "Sửa"},
			meeting.RemoveNote{Item: item, Note: note},
		})
	case 0:
		return meeting.Create{Description: meeting.Description{Title: "Phiên họp"}}
	case 1:
		return meeting.Describe{Description: meeting.Description{Title: fmt.Sprint("Phiên ", sim.rnd.IntN(9))}}
	case 2:
		return meeting.SetParticipant{Participant: meeting.Participant{Person: who, Roles: functions}}
	case 3:
		return meeting.RemoveParticipant{Person: who}
	case 4, 5:
		return meeting.AddItem{
			ID:         item,
			Type:       meeting.ItemOther,
			Details:    brief,
			Restricted: sim.rnd.IntN(3) == 0,
			Audience:   []meeting.PersonID{who},
		}
	case 6:
		return meeting.ChangeItem{ID: item, Type: meeting.ItemOther, Details: brief}
	case 7:
		return meeting.MoveItem{ID: item, Before: pick(sim, simulatedItemIDs)}
	case 8:
		return meeting.RemoveItem{ID: item}
	case 9, 10, 11:
		return meeting.SetAudience{
			ID:         item,
			Restricted: sim.rnd.IntN(2) == 0,
			Audience:   []meeting.PersonID{who, pick(sim, simulatedPeople)},
		}
	case 12, 13:
		return meeting.AttachDocument{Item: item, Document: doc, Hash: fakeHash("b"), Name: "b.pdf", Pages: 9, Bytes: 9}
	case 14:
		return meeting.Publish{}
	case 15:
		return meeting.OpenSitting{}
	case 16:
		return pick(sim, []meeting.Command{meeting.PauseSitting{}, meeting.ResumeSitting{}, meeting.EndSitting{}})
	case 17, 18:
		return meeting.SetItemState{
			Item:   item,
			To:     pick(sim, []meeting.ItemState{meeting.Running, meeting.Running, meeting.Done, meeting.Suspended, meeting.Postponed}),
			Reason: "vì",
		}
	case 19:
		return meeting.GivePresenter{Item: item, To: who}
	case 20:
		return pick(sim, []meeting.Command{
			meeting.RequestPresenter{Item: item},
			meeting.AllowActing{Person: who, On: sim.rnd.IntN(2) == 0},
		})
	case 21:
		return meeting.RecallFollowers{Item: item}
	default:
		return meeting.ShowPage{Item: item, PageRef: meeting.PageRef{Document: doc, Page: 1 + sim.rnd.IntN(9)}}
	}
}

func pick[T any](sim *simulation, all []T) T { return all[sim.rnd.IntN(len(all))] }

func fakeHash(c string) string {
	out := ""
	for len(out) < 64 {
		out += c
	}
	return out
}

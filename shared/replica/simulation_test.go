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

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	records "phonghop/shared/domain/secretariat"
	"phonghop/shared/protocol"
	"phonghop/shared/replica"
)

var oneSeed = flag.Uint64("seed", 0, "run this simulation only")

// regressionSeeds are seeds that hit rare cases, named after them. Add any seed that finds a bug.
var regressionSeeds = map[string]uint64{
	"an answer comes after a later question":       94,
	"an item leaves the audience":                  2,
	"a refused command comes again, from the past": 804,
}

// TestSimulation runs one room and several devices through random delays, lost and duplicate connections, restarts of
// both ends and audience changes. Once all is quiet, everyone must agree. PHONGHOP_SEEDS sets the number of runs.
func TestSimulation(t *testing.T) {
	if *oneSeed != 0 {
		simulate(t, *oneSeed)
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
	w          *simulation
	name       string
	person     meeting.PersonID
	replica    *replica.Replica
	conn       *conn
	opened     map[string]bool
	asked      map[string]bool // the commands submitted
	answers    map[string]string
	needsRetry bool // a command was refused transiently
}

func (d *device) lose(c *conn) {
	if d.conn == c {
		d.conn = nil
		d.replica.Disconnected()
	}
}

// simulation is the state of one run.
type simulation struct {
	t       *testing.T
	seed    uint64
	rnd     *rand.Rand
	server  *fakeServer
	devices []*device
	counter int
	votes   map[string]int // if set, votes are generated too; counts their events by kind
	lossy   bool           // messages are lost and duplicated within connections
	trace   []string
}

var (
	people   = []meeting.PersonID{"desk", "clerk", "head", "deputy", "member", "guest", "wall"}
	meetings = []string{"m1", "m2"}
	items    = []meeting.ItemID{"i1", "i2", "i3", "i4"}
	docs     = []meeting.DocumentID{"d1", "d2"}
)

func (w *simulation) failf(format string, a ...any) {
	w.t.Helper()
	tail := w.trace[max(0, len(w.trace)-60):]
	for _, line := range tail {
		w.t.Log(line)
	}
	w.t.Fatalf("seed %d: %s", w.seed, fmt.Sprintf(format, a...))
}

func (w *simulation) note(format string, a ...any) {
	w.trace = append(w.trace, fmt.Sprintf(format, a...))
}

func simulate(t *testing.T, seed uint64) { simulateWith(t, seed, func(*simulation) {}) }

func simulateWith(t *testing.T, seed uint64, prepare func(*simulation)) {
	rnd := rand.New(rand.NewPCG(seed, 77))
	w := &simulation{t: t, seed: seed, rnd: rnd, server: newFakeServer(rnd), lossy: rnd.IntN(2) == 0}
	prepare(w)
	w.server.seen = w.votes
	screen := rnd.IntN(2) == 0 // the projector belongs to the room, not to the meetings
	for i, p := range people {
		who := roster.Person{ID: p, Name: string(p), Order: i, Admin: p == "desk"}
		if p == "wall" && screen {
			who.Kind = roster.KindProjector
		}
		w.server.setPerson(who)
	}
	devices := 3 + rnd.IntN(5)
	if w.votes != nil {
		devices += 2
	}
	for i := range devices {
		d := &device{w: w, name: fmt.Sprintf("c%d", i), person: people[i%len(people)],
			opened: map[string]bool{}, asked: map[string]bool{}, answers: map[string]string{}}
		d.replica = d.newReplica()
		w.devices = append(w.devices, d)
	}
	w.prepare()
	for range 150 + rnd.IntN(250) {
		w.step()
	}
	w.quiesce()
	w.check()
}

func (d *device) newReplica() *replica.Replica {
	return replica.New(replica.Options{Person: d.person, Client: d.name, Program: "simulation"})
}

// prepare sets up a meeting in which commands can succeed.
func (w *simulation) prepare() {
	desk := w.devices[0]
	w.open(desk, "m1")
	for _, c := range []meeting.Command{
		meeting.Create{Description: meeting.Description{Title: "Phiên họp"}},
		meeting.SetParticipant{Participant: meeting.Participant{Person: "clerk", Roles: []meeting.Role{meeting.Secretary}}},
		meeting.SetParticipant{Participant: meeting.Participant{Person: "head", Member: true, Roles: []meeting.Role{meeting.Chair}}},
		meeting.SetParticipant{Participant: meeting.Participant{Person: "member", Member: true}},
		meeting.SetParticipant{Participant: meeting.Participant{Person: "guest", Roles: []meeting.Role{meeting.Guest}}},
		meeting.SetParticipant{Participant: meeting.Participant{Person: "wall", Roles: []meeting.Role{meeting.Projector}}},
		meeting.AddItem{ID: "i1", Type: meeting.ItemReport, Details: meeting.ItemDetails{Title: "Một"}, Audience: []meeting.PersonID{"guest"}},
		meeting.AttachDocument{Item: "i1", Document: "d1", Hash: hash("a"), Name: "a.pdf", Pages: 9, Bytes: 9},
		meeting.AddItem{ID: "i2", Type: meeting.ItemReport, Details: meeting.ItemDetails{Title: "Hai"}, Restricted: true},
		meeting.AllowActing{Person: "clerk", On: true},
		meeting.Publish{},
	} {
		if w.votes != nil || w.rnd.IntN(12) > 0 {
			w.submit(desk, "m1", c)
		}
	}
	if w.votes == nil && (len(w.devices) < 3 || w.rnd.IntN(3) == 0) {
		return
	}
	head := w.devices[2]
	w.open(head, "m1")
	w.connect(desk)
	w.settle()
	w.connect(head)
	w.submit(head, "m1", meeting.OpenSitting{})
	w.submit(head, "m1", meeting.SetItemState{Item: "i1", To: meeting.Running})
	w.settle()
	w.prepareVotes()
}

// settle delivers all messages in flight.
func (w *simulation) settle() {
	for range 1000 {
		for _, d := range w.devices {
			w.deliver(d)
		}
		w.server.drain(4)
	}
}

func (w *simulation) step() {
	w.server.now = w.server.now.Add(time.Duration(w.rnd.IntN(5)) * time.Second)
	if w.votes != nil {
		w.endVotes()
	}
	d := w.devices[w.rnd.IntN(len(w.devices))]
	switch x := w.rnd.IntN(200); {
	case x < 70:
		w.server.drain(1 + w.rnd.IntN(4))
	case x < 130:
		w.deliver(d)
	case x < 160:
		id := meetings[min(w.rnd.IntN(4), 1)%2]
		if w.votes != nil {
			id = "m1"
		}
		w.submit(d, id, w.command(d))
	case x < 175:
		w.connect(d)
	case x < 182:
		w.disconnect(d)
	case x < 184:
		if w.rnd.IntN(8) == 0 {
			w.note("server restarts from a backup")
			w.server.restoreBackup()
			return
		}
		w.note("server restarts")
		w.server.restart()
	case x < 187:
		w.restartDevice(d)
	case x < 190:
		w.server.setPerson(roster.Person{ID: people[w.rnd.IntN(len(people))], Name: fmt.Sprint("name ", w.rnd.IntN(9)), Admin: w.rnd.IntN(3) == 0})
	case x < 196:
		w.open(d, meetings[w.rnd.IntN(2)])
	case x < 198 && w.lossy:
		w.disturb(d)
	case x < 199:
		w.retry(d)
	default:
		id := meetings[w.rnd.IntN(2)]
		delete(d.opened, id)
		if w.rnd.IntN(2) == 0 {
			w.effects(d, d.replica.Close(id), nil)
		} else {
			w.effects(d, d.replica.Evict(id), nil)
		}
	}
}

// retry resends transiently refused commands.
func (w *simulation) retry(d *device) {
	d.needsRetry = false
	w.effects(d, d.replica.Retry(), nil)
}

// disturb drops or duplicates one message to the client.
func (w *simulation) disturb(d *device) {
	if d.conn == nil || len(d.conn.out) == 0 {
		return
	}
	i := w.rnd.IntN(len(d.conn.out))
	if t := d.conn.out[i].Type; t != protocol.TypeEvent && t != protocol.TypeEvents {
		return
	}
	if w.rnd.IntN(2) == 0 {
		d.conn.out = slices.Insert(d.conn.out, i, d.conn.out[i])
	} else {
		d.conn.out = slices.Delete(d.conn.out, i, i+1)
	}
}

func (w *simulation) open(d *device, id string) {
	d.opened[id] = true
	w.effects(d, d.replica.Open(id), nil)
}

func (w *simulation) submit(d *device, id string, c meeting.Command) {
	w.counter++
	name := fmt.Sprintf("k%d", w.counter)
	e, err := d.replica.Submit(w.server.now, name, protocol.MeetingStream(id), c)
	if err != nil {
		w.failf("submit %s: %v", c.Kind(), err)
	}
	w.note("%s(%s) submits %s %s", d.name, d.person, name, c.Kind())
	d.asked[name] = true
	w.effects(d, e, nil)
}

func (w *simulation) connect(d *device) {
	if d.conn != nil {
		if w.rnd.IntN(3) > 0 {
			return
		}
		// Open a second connection while the server still has the first.
		d.lose(d.conn)
	}
	d.conn = &conn{device: d}
	w.server.conns = append(w.server.conns, d.conn)
	w.note("%s connects", d.name)
	d.conn.in = append(d.conn.in, d.replica.Connected(w.server.now)...)
}

func (w *simulation) disconnect(d *device) {
	c := d.conn
	if c == nil {
		return
	}
	w.note("%s is cut off", d.name)
	d.lose(c)
	if w.rnd.IntN(2) == 0 { // the server notices now; otherwise later
		w.server.conns = slices.DeleteFunc(w.server.conns, func(x *conn) bool { return x == c })
	}
}

// restartDevice restarts the client from its saved data.
func (w *simulation) restartDevice(d *device) {
	if d.conn != nil {
		w.disconnect(d)
	}
	w.note("%s starts again", d.name)
	next := d.newReplica()
	saved := [][]byte{must(d.replica.ExportRoom())}
	for _, id := range meetings {
		saved = append(saved, must(d.replica.ExportMeeting(id)))
	}
	if w.rnd.IntN(3) == 0 {
		saved = nil // lose the cached state but keep the pending commands
	}
	if _, err := next.ImportOutbox(must(d.replica.ExportOutbox())); err != nil {
		w.failf("outbox: %v", err)
	}
	for _, k := range saved {
		if _, err := next.Import(k); err != nil {
			w.failf("import: %v", err)
		}
	}
	d.replica = next
	for _, id := range meetings {
		if d.opened[id] {
			d.replica.Open(id)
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
func (w *simulation) deliver(d *device) {
	if d.conn == nil || len(d.conn.out) == 0 {
		return
	}
	m := d.conn.out[0]
	d.conn.out = d.conn.out[1:]
	e, err := d.replica.Receive(w.server.now, m)
	w.effects(d, e, err)
}

func (w *simulation) effects(d *device, e replica.Effects, err error) {
	if err != nil {
		w.failf("%s: %v", d.name, err)
	}
	for _, m := range e.Send {
		if d.conn == nil {
			w.failf("%s sends %s without a connection", d.name, m.Type)
		}
		d.conn.in = append(d.conn.in, m)
	}
	d.needsRetry = d.needsRetry || e.RetryCode != ""
	for _, id := range e.Done {
		w.answered(d, id, "done")
		w.checkCaughtUp(d, id)
	}
	for _, stream := range e.Changed {
		w.checkStreamState(d, stream)
	}
	for _, r := range e.Refused {
		w.answered(d, r.ID, r.Code)
	}
	for _, id := range meetings {
		s, _ := d.replica.Confirmed(id)
		for item := range s.Contents {
			if !s.MaySee(d.person, item) || !w.server.everAllowed[allowed(d.person, id, item)] {
				w.failf("%s holds %s of %s, which is not for %s", d.name, item, id, d.person)
			}
		}
	}
}

func (w *simulation) answered(d *device, id, how string) {
	w.note("%s: %s %s", d.name, id, how)
	if !d.asked[id] || d.answers[id] != "" {
		w.failf("%s: %s is answered %s after %q", d.name, id, how, d.answers[id])
	}
	d.answers[id] = how
}

// quiesce connects every device and runs until no messages are in flight.
func (w *simulation) quiesce() {
	for _, d := range w.devices {
		if w.lossy && d.conn != nil {
			w.disconnect(d) // otherwise a lost final event would go unnoticed
		}
		if d.conn == nil {
			w.connect(d)
		}
		for _, id := range meetings {
			w.open(d, id)
		}
	}
	for range 100000 {
		busy := false
		for _, d := range w.devices {
			busy = busy || d.conn == nil || d.needsRetry || len(d.conn.in)+len(d.conn.out) > 0
			if d.conn == nil {
				w.connect(d)
			} else if d.needsRetry {
				w.retry(d)
			}
			w.deliver(d)
		}
		w.server.drain(1 + w.rnd.IntN(3))
		if !busy {
			return
		}
	}
	w.failf("it does not come to rest")
}

// command generates a command that is usually valid for the device.
func (w *simulation) command(d *device) meeting.Command {
	item, doc, who := pick(w, items), pick(w, docs), pick(w, people)
	if s, ok := d.replica.Meeting("m1"); ok && s.Current != "" && w.rnd.IntN(2) == 0 {
		item = s.Current
	}
	if w.votes != nil && w.rnd.IntN(3) > 0 {
		return w.voteCommand(d, item)
	}
	functions := pick(w, [][]meeting.Role{nil, {meeting.Chair}, {meeting.Secretary}, {meeting.Guest}, {meeting.Projector}})
	brief := meeting.ItemDetails{Title: fmt.Sprint("title ", w.rnd.IntN(9))}
	switch w.rnd.IntN(30) {
	case 27, 28:
		return meeting.RequestService{Call: records.ServiceRequestID(fmt.Sprint("c", w.rnd.IntN(90))), Type: pick(w, []records.ServiceKind{records.Water, records.Pen})}
	case 29:
		call := records.ServiceRequestID(fmt.Sprint("c", w.rnd.IntN(90)))
		return pick(w, []meeting.Command{meeting.SetServiceState{Call: call, State: records.Served}, meeting.Announce{Notice: records.AnnouncementID(call), To: who, Text: "Mời"}})
	case 24, 25:
		return meeting.TakeNote{Item: pick(w, []meeting.ItemID{"", item, item}), Note: records.NoteID(fmt.Sprint("n", w.rnd.IntN(30))), Text: fmt.Sprint("Ý ", w.rnd.IntN(9))}
	case 26:
		note := records.NoteID(fmt.Sprint("n", w.rnd.IntN(30)))
		return pick(w, []meeting.Command{meeting.EditNote{Item: item, Note: note, Text: "Sửa"}, meeting.RemoveNote{Item: item, Note: note}})
	case 0:
		return meeting.Create{Description: meeting.Description{Title: "Phiên họp"}}
	case 1:
		return meeting.Describe{Description: meeting.Description{Title: fmt.Sprint("Phiên ", w.rnd.IntN(9))}}
	case 2:
		return meeting.SetParticipant{Participant: meeting.Participant{Person: who, Roles: functions}}
	case 3:
		return meeting.RemoveParticipant{Person: who}
	case 4, 5:
		return meeting.AddItem{ID: item, Type: meeting.ItemOther, Details: brief, Restricted: w.rnd.IntN(3) == 0, Audience: []meeting.PersonID{who}}
	case 6:
		return meeting.ChangeItem{ID: item, Type: meeting.ItemOther, Details: brief}
	case 7:
		return meeting.MoveItem{ID: item, Before: pick(w, items)}
	case 8:
		return meeting.RemoveItem{ID: item}
	case 9, 10, 11:
		return meeting.SetAudience{ID: item, Restricted: w.rnd.IntN(2) == 0, Audience: []meeting.PersonID{who, pick(w, people)}}
	case 12, 13:
		return meeting.AttachDocument{Item: item, Document: doc, Hash: hash("b"), Name: "b.pdf", Pages: 9, Bytes: 9}
	case 14:
		return meeting.Publish{}
	case 15:
		return meeting.OpenSitting{}
	case 16:
		return pick(w, []meeting.Command{meeting.PauseSitting{}, meeting.ResumeSitting{}, meeting.EndSitting{}})
	case 17, 18:
		return meeting.SetItemState{Item: item, To: pick(w, []meeting.ItemState{meeting.Running, meeting.Running, meeting.Done, meeting.Suspended, meeting.Postponed}), Reason: "vì"}
	case 19:
		return meeting.GivePresenter{Item: item, To: who}
	case 20:
		return pick(w, []meeting.Command{meeting.RequestPresenter{Item: item}, meeting.AllowActing{Person: who, On: w.rnd.IntN(2) == 0}})
	case 21:
		return meeting.RecallFollowers{Item: item}
	default:
		return meeting.ShowPage{Item: item, PageRef: meeting.PageRef{Document: doc, Page: 1 + w.rnd.IntN(9)}}
	}
}

func pick[T any](w *simulation, all []T) T { return all[w.rnd.IntN(len(all))] }

func hash(c string) string {
	out := ""
	for len(out) < 64 {
		out += c
	}
	return out
}

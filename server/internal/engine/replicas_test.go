package engine_test

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"

	"phonghop/client/replica"
	"phonghop/server/internal/engine"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// testClient simulates a device. It has a replica, which is the device's local copy of the server's state.
type testClient struct {
	fixture    *fixture
	personID   string
	replica    *replica.Replica
	conn       *fakeSubscriber
	results    map[string]string // by command ID; empty while pending
	needsRetry bool              // a command failed with a retryable error
}

func (fx *fixture) newClient(person string) *testClient {
	return &testClient{
		fixture:  fx,
		personID: person,
		results:  map[string]string{},
		replica:  replica.New(replica.Options{Person: meeting.PersonID(person), Client: "c-" + person}),
	}
}

func (s *testClient) connect() {
	s.conn = &fakeSubscriber{personID: s.personID}
	s.handleClientMessages(s.replica.HandleConnected(time.Now())...)
}

func (s *testClient) disconnect() {
	if s.conn != nil {
		s.fixture.registry.UnsubscribeAll(s.conn)
		s.replica.HandleDisconnected()
		s.conn = nil
	}
}

// sendTo sends a message to one connection.
func sendTo(t testingT, to *fakeSubscriber, m protocol.Message) {
	data, err := json.Marshal(m)
	if err != nil {
		t.Error(err)
	}
	to.Deliver(engine.NewFrame(data, nil))
}

// handleClientMessages handles a client's messages as the web package does.
func (s *testClient) handleClientMessages(all ...protocol.Message) {
	ctx := context.Background()
	for _, m := range all {
		switch m.Type {
		case protocol.TypeHello, protocol.TypeSubscribe:
			if m.Type == protocol.TypeHello {
				sendTo(s.fixture.t, s.conn, protocol.Message{
					Type:   protocol.TypeWelcome,
					Now:    time.Now(),
					Person: s.personID,
					Room:   "room-1",
				})
			}

			for _, at := range m.StreamPositions {
				s.failOnError(s.fixture.registry.Subscribe(ctx, s.conn, at))
			}
		case protocol.TypeUnsubscribe:
			for _, at := range m.StreamPositions {
				s.failOnError(s.fixture.registry.Unsubscribe(ctx, s.conn, at.Stream))
			}
		case protocol.TypeCommand:
			s.handleCommandMessage(m)
		}
	}
}

func (s *testClient) handleCommandMessage(m protocol.Message) {
	cmd, err := meeting.DecodeCommand(m.Body)
	s.failOnError(err)
	name, _ := protocol.ParseStream(m.Stream)
	to := s.conn

	s.failOnError(s.fixture.registry.Submit(context.Background(), name.Meeting, engine.Command{
		Key:            engine.CommandKey{PersonID: s.personID, ClientID: "c-" + s.personID, CommandID: m.Command},
		Actor:          meeting.Actor{Person: meeting.PersonID(s.personID)},
		Payload:        cmd,
		AfterCommandID: m.PreviousCommandID,
		OnResult: func(r engine.CommandResult) {
			a := protocol.Message{Type: protocol.TypeCommandDone, Command: m.Command, PositionsAfterCommand: r.Positions}
			if r.Code != "" {
				a = protocol.Message{Type: protocol.TypeCommandRefused, Command: m.Command, Code: r.Code, What: r.RefusalSubject}
			}
			sendTo(s.fixture.t, to, a)
		},
	}))
}

func (s *testClient) failOnError(err error) {
	s.fixture.t.Helper()
	if err != nil {
		s.fixture.t.Fatal(s.personID, ": ", err)
	}
}

// receive processes up to n pending messages from the server and returns how many it processed.
func (s *testClient) receive(n int) (received int) {
	for ; s.conn != nil && received < n; received++ {
		s.conn.mu.Lock()
		if len(s.conn.frames) == 0 {
			s.conn.mu.Unlock()
			break
		}

		f := s.conn.frames[0]
		s.conn.frames = s.conn.frames[1:]
		s.conn.mu.Unlock()
		var m protocol.Message
		data, _ := f.Content()
		decode(s.fixture.t, data, &m)
		e, err := s.replica.Receive(time.Now(), m)
		s.failOnError(err)
		s.applyEffects(e)
	}

	return received
}

func (s *testClient) applyEffects(e replica.Effects) {
	if s.conn != nil {
		s.handleClientMessages(e.MessagesToSend...)
	}

	s.needsRetry = s.needsRetry || e.TransientRefusalCode != ""
	for _, id := range e.DoneCommandIDs {
		s.recordResult(id, "done")
	}

	for _, r := range e.RefusedCommands {
		s.recordResult(r.ID, r.Code)
	}
}

// retry resends the commands that failed with a retryable error.
func (s *testClient) retry() {
	s.needsRetry = false
	s.applyEffects(s.replica.Retry())
}

func (s *testClient) recordResult(id, outcome string) {
	if before := s.results[id]; before != "" {
		s.fixture.t.Errorf("%s: %s is answered %s after %s", s.personID, id, outcome, before)
	}
	s.results[id] = outcome
}

func (s *testClient) submit(id string, n int, c meeting.Command) {
	name := fmt.Sprintf("%s-%d", s.personID, n)
	s.results[name] = ""
	e, err := s.replica.Submit(time.Now(), name, protocol.MeetingStream(id), c)
	s.failOnError(err)
	s.applyEffects(e)
}

// TestReplicasConvergeWithRegistry runs several devices over unreliable connections, with disk failures and server
// restarts. In the end, each device's local copy of the state (replica) equals the server's state. Every command has an
// answer, refused commands have no effect, and each device's commands ran in order.
func TestReplicasConvergeWithRegistry(t *testing.T) { // [R3] [C3] [C4] [C6] [C9] [A5]
	cmds := rapid.Custom(generateRandomCommand)
	for seed := range 60 {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			withFixture(t, func(t *testing.T, fx *fixture) {
				rnd := rand.New(rand.NewPCG(uint64(seed), 5))
				fx.openSitting()

				var all []*testClient
				for _, who := range []string{"desk", "clerk", "head", "deputy", "member", "guest", "wall"} {
					all = append(all, fx.newClient(who))
				}

				for n := range 300 {
					randomStep(fx, rnd, all, n, cmds.Example(seed*1000+n))
				}

				runUntilClientsAreIdle(fx, all)
				checkConverged(fx, all)
			})
		})
	}
}

func randomStep(fx *fixture, rnd *rand.Rand, all []*testClient, n int, issued issuedCommand) {
	s := all[rnd.IntN(len(all))]
	switch x := rnd.IntN(100); {
	case x < 40:
		s.receive(1 + rnd.IntN(5))
	case x < 75:
		if i := slices.IndexFunc(all, func(s *testClient) bool { return s.personID == issued.key.PersonID }); i >= 0 {
			all[i].submit(issued.meeting, n, issued.cmd)
		}
	case x < 88:
		if s.conn == nil {
			s.connect()
		}
	case x < 92:
		s.disconnect()
	case x < 96:
		s.applyEffects(s.replica.OpenMeeting([]string{"m1", "m2"}[rnd.IntN(2)]))
	case x < 97:
		for _, s := range all {
			s.disconnect()
		}
		[]func(){fx.reopen, fx.crash}[rnd.IntN(2)]()
	case x < 98:
		time.Sleep(time.Duration(rnd.IntN(400)) * time.Millisecond)
	case x < 99:
		s.retry()
	default:
		fx.log.FailNext(errors.New("broken"))
	}
}

func runUntilClientsAreIdle(fx *fixture, all []*testClient) {
	for _, s := range all {
		if s.conn == nil {
			s.connect()
		}
		s.applyEffects(s.replica.OpenMeeting("m1"))
		s.applyEffects(s.replica.OpenMeeting("m2"))
	}

	for range 100 {
		time.Sleep(time.Second) // lets the server finish its work
		received := 0
		for _, s := range all {
			received += s.receive(1 << 20)
			if s.needsRetry {
				s.retry()
				received++
			}
		}

		if received == 0 {
			return
		}
	}

	fx.t.Error("clients are still receiving messages after 100 rounds")
}

func checkConverged(fx *fixture, all []*testClient) {
	traces := map[string]bool{}
	last := map[string]int{}
	for _, id := range []string{"m1", "m2"} {
		saved, err := fx.log.Load(context.Background(), protocol.MeetingStream(id), -1)
		if err != nil {
			fx.t.Fatal(err)
		}

		for _, e := range saved.Entries {
			traces[e.CommandID] = true
			who, number, _ := strings.Cut(e.CommandID, "-")
			n, err := strconv.Atoi(number)
			if before := last[who+" "+id]; err == nil && n < before {
				fx.t.Errorf("%s: command %d came after %d", who, n, before)
			}
			last[who+" "+id] = n
		}
	}

	for _, s := range all {
		if n := s.replica.PendingCount(); n > 0 {
			fx.t.Errorf("%s: %d commands wait", s.personID, n)
		}

		for id, how := range s.results {
			if how == "" || (how != "done" && traces[id]) {
				fx.t.Errorf("%s: %s was answered %q, and left a trace: %v", s.personID, id, how, traces[id])
			}
		}

		assertEqual(fx.t, s.personID+": roster", s.replica.Roster(), fx.registry.Roster().State())
		for _, id := range []string{"m1", "m2"} {
			s.checkReplicaMatchesServer(id)
		}
	}
}

func (s *testClient) checkReplicaMatchesServer(id string) {
	views, err := s.fixture.registry.Meetings().View(context.Background(), s.personID, id)
	if err != nil && !errors.As(err, new(*meeting.Refusal)) {
		s.fixture.t.Fatal(err)
	}

	confirmed, _ := s.replica.ConfirmedMeeting(id)
	predicted, _ := s.replica.Meeting(id)

	snapshot := len(confirmed.Contents) + len(confirmed.Secretariat) + len(confirmed.Inboxes)
	if confirmed.Exists() {
		snapshot++
	}
	if _, ok := s.replica.Position(protocol.NameOf(id, meeting.AbsenceStream()).String()); ok {
		snapshot++
	}

	for _, item := range confirmed.Agenda {
		if _, ok := s.replica.Position(protocol.NameOf(id, meeting.ScriptStream(item)).String()); ok {
			snapshot++
		}
	}

	if snapshot != len(views) {
		s.fixture.t.Errorf("%s: replica has %d streams of %s, want %d", s.personID, snapshot, id, len(views))
	}

	for _, v := range views {
		name, _ := protocol.ParseStream(v.Stream)
		for _, state := range []meeting.State{confirmed, predicted} {
			data, err := state.Snapshot(name.Stream)
			if err != nil || string(data) != string(v.Snapshot) {
				s.fixture.t.Errorf("%s: %s\nheld %s\nroom %s", s.personID, v.Stream, data, v.Snapshot)
			}
		}
	}
}

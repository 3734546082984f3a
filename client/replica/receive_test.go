package replica_test

import (
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"phonghop/client/replica"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

var noon = time.Date(2026, 11, 24, 5, 0, 0, 0, time.UTC)

// client wraps a Replica under test and keeps the Effects that the Replica returned last.
type client struct {
	*replica.Replica
	t           testing.TB
	lastEffects replica.Effects
}

func newClient(t testing.TB, person string) *client {
	return &client{t: t, Replica: replica.New(replica.Options{Person: meeting.PersonID(person), Client: "c", Program: "test"})}
}

func (c *client) receive(m protocol.Message) replica.Effects {
	c.t.Helper()
	e, err := c.Receive(noon, m)
	if err != nil {
		c.t.Fatalf("%s: %v", m.Type, err)
	}
	c.lastEffects = e
	return e
}

func (c *client) receiveWelcome() {
	c.HandleConnected(noon)
	c.receive(protocol.Message{Type: protocol.TypeWelcome, Now: noon, Person: "member", Room: "room-1"})
}

// newSubscribedClient returns the member's client, subscribed to a meeting with one running item and a document.
func newSubscribedClient(t testing.TB) *client {
	c := newClient(t, "member")
	c.OpenMeeting("m1")
	c.receiveWelcome()
	c.receive(snapshotMessage("meeting/m1", "e", 5, newRunningMeetingState()))
	c.receive(snapshotMessage("item/m1/i1", "e", 3, newRunningItemContent()))
	if s, _ := c.Status("item/m1/i1"); s != replica.Live {
		t.Fatalf("the item is %v", s)
	}

	return c
}

func newRunningMeetingState() meeting.State {
	return meeting.State{
		Description: meeting.Description{Title: "Phiên họp"},
		Phase:       meeting.Open,
		Presiding:   "head",
		Current:     "i1",
		People: map[meeting.PersonID]meeting.Participant{
			"head":   {Person: "head", Name: "Chủ tịch", Roles: []meeting.Role{meeting.Chair}},
			"member": {Person: "member", Name: "Ủy viên", Member: true},
		},
		Agenda: []meeting.ItemID{"i1"},
		Items: map[meeting.ItemID]meeting.AgendaItem{
			"i1": {ID: "i1", Kind: meeting.ItemReport, Details: meeting.ItemDetails{Title: "Một"}, State: meeting.Running},
		},
		Sittings: []meeting.Sitting{{Started: noon, Presided: []meeting.PersonID{"head"}}},
	}
}

func newRunningItemContent() meeting.Content {
	return meeting.Content{Details: meeting.ItemDetails{Title: "Một"}, Presenter: "member", Documents: []meeting.Document{
		{ID: "d1", Title: "Báo cáo", Versions: []meeting.Version{{Number: 1, Hash: fakeHash("a"), Name: "a.pdf", Pages: 9, Bytes: 9}}},
	}}
}

func snapshotMessage(stream, epoch string, seq uint64, state any) protocol.Message {
	data, err := json.Marshal(state)
	if err != nil {
		panic(err)
	}
	return protocol.Message{Type: protocol.TypeStream, Stream: stream, Epoch: epoch, Seq: seq, Snapshot: data}
}

func pageShownMessage(seq uint64, page int, command, by string) protocol.Message {
	body, err := meeting.EncodeBody(meeting.PageShown{PageRef: meeting.PageRef{Document: "d1", Version: 1, Page: page}})
	if err != nil {
		panic(err)
	}
	return protocol.Message{Type: protocol.TypeEvent, Stream: "item/m1/i1", Seq: seq, Command: command, At: noon, By: by, Body: body}
}

func (c *client) presentedPage() int {
	s, _ := c.Meeting("m1")
	return s.Contents["i1"].Shown.Page
}

func showPageCommand(page int) meeting.Command {
	return meeting.ShowPage{Item: "i1", PageRef: meeting.PageRef{Document: "d1", Page: page}}
}

func TestResumedStreamMayRepeatCachedEvents(t *testing.T) { // [R5]
	c := newSubscribedClient(t)
	c.HandleDisconnected()
	c.receiveWelcome()
	body := func(page int) json.RawMessage { return pageShownMessage(0, page, "", "member").Body }
	c.receive(protocol.Message{Type: protocol.TypeStream, Stream: "item/m1/i1", Epoch: "e", Seq: 5, Events: []protocol.Event{
		{Seq: 3, At: noon, Body: body(2)}, {Seq: 4, At: noon, Body: body(4)}, {Seq: 5, At: noon, Body: body(5)},
	}})
	if at, _ := c.Position("item/m1/i1"); at.Seq != 5 || c.presentedPage() != 5 {
		t.Errorf("at %+v, page %d", at, c.presentedPage())
	}
}

func TestMismatchedEventsTriggerSnapshotRequest(t *testing.T) { // [R6]
	body := pageShownMessage(0, 2, "", "member").Body
	for name, m := range map[string]protocol.Message{
		"of another history": {Epoch: "other", Seq: 4, Events: []protocol.Event{{Seq: 4, At: noon, Body: body}}},
		"after a gap":        {Epoch: "e", Seq: 5, Events: []protocol.Event{{Seq: 5, At: noon, Body: body}}},
		"with a gap": {
			Epoch:  "e",
			Seq:    6,
			Events: []protocol.Event{{Seq: 4, At: noon, Body: body}, {Seq: 6, At: noon, Body: body}},
		},
		"fewer than told": {Epoch: "e", Seq: 9, Events: []protocol.Event{{Seq: 4, At: noon, Body: body}}},
		"older than held": {Epoch: "e", Seq: 2},
	} {
		t.Run(name, func(t *testing.T) {
			c := newSubscribedClient(t)
			c.HandleDisconnected()
			c.receiveWelcome()
			m.Type = protocol.TypeStream
			m.Stream = "item/m1/i1"
			e := c.receive(m)

			want := protocol.Position{Stream: "item/m1/i1"}
			if len(e.MessagesToSend) != 1 ||
				e.MessagesToSend[0].Type != protocol.TypeSubscribe ||
				len(e.MessagesToSend[0].StreamPositions) != 1 ||
				e.MessagesToSend[0].StreamPositions[0] != want {
				t.Fatalf("sent %+v", e.MessagesToSend)
			}

			if at, _ := c.Position("item/m1/i1"); at.Seq != 3 || c.presentedPage() != 0 {
				t.Errorf("part of it was taken: %+v, page %d", at, c.presentedPage())
			}
			if _, err := c.Receive(noon, m); !errors.Is(err, replica.ErrProtocol) {
				t.Errorf("asked afresh, the server sends that again: %v", err)
			}
		})
	}
}

func TestDuplicateEventIsIgnored(t *testing.T) { // [R3]
	c := newSubscribedClient(t)
	recalled := protocol.Message{
		Type:   protocol.TypeEvent,
		Stream: "item/m1/i1",
		Seq:    4,
		At:     noon,
		Body:   []byte(`{"kind":"followers.recalled","v":1}`),
	}

	c.receive(recalled)
	c.receive(recalled)
	if s, _ := c.ConfirmedMeeting("m1"); s.Contents["i1"].RecallCount != 1 {
		t.Errorf("recalled %d times", s.Contents["i1"].RecallCount)
	}
}

func TestDroppedStreamIsEvicted(t *testing.T) { // [A6]
	c := newSubscribedClient(t)
	e := c.receive(protocol.Message{Type: protocol.TypeStreamAccessLost, Stream: "item/m1/i1", Code: protocol.CodeNotFound})

	s, _ := c.Meeting("m1")
	if _, held := s.Contents["i1"]; held || len(e.LostStreams) != 1 {
		t.Errorf("held %v, lost %+v", held, e.LostStreams)
	}
	if _, ok := c.Position("item/m1/i1"); ok {
		t.Error("a position is left")
	}

	// The refusal code "unavailable" is temporary, so the cached stream is kept.
	c = newSubscribedClient(t)
	c.receive(protocol.Message{Type: protocol.TypeStreamAccessLost, Stream: "item/m1/i1", Code: protocol.CodeUnavailable})
	if s, _ := c.Meeting("m1"); len(s.Contents["i1"].Documents) != 1 {
		t.Error("the documents are gone")
	}
}

func TestOutdatedStreamDroppedMessageIsIgnored(t *testing.T) { // [A6]
	c := newSubscribedClient(t)
	c.HandleDisconnected()
	c.receiveWelcome()
	e := c.receive(protocol.Message{Type: protocol.TypeStreamAccessLost, Stream: "item/m1/i1", Code: protocol.CodeNotFound})
	if len(e.LostStreams) != 0 {
		t.Errorf("lost %+v, while the answer is under way", e.LostStreams)
	}
}

func TestConfirmedCommandDoesNotOverrideLaterEvents(t *testing.T) { // [C9]
	c := newSubscribedClient(t)
	if _, err := c.Submit(noon, "k1", "meeting/m1", showPageCommand(3)); err != nil {
		t.Fatal(err)
	}
	if c.presentedPage() != 3 {
		t.Fatalf("page %d is shown, before any answer", c.presentedPage())
	}

	c.receive(pageShownMessage(4, 3, "k1", "member"))
	c.receive(pageShownMessage(5, 7, "k2", "member")) // from the user's other device
	if c.presentedPage() != 7 {
		t.Errorf("page %d", c.presentedPage())
	}

	e := c.receive(protocol.Message{
		Type:                  protocol.TypeCommandDone,
		Command:               "k1",
		PositionsAfterCommand: []protocol.Position{{Stream: "item/m1/i1", Epoch: "e", Seq: 4}},
	})
	if len(e.DoneCommandIDs) != 1 || c.presentedPage() != 7 {
		t.Errorf("done %v, page %d", e.DoneCommandIDs, c.presentedPage())
	}
}

func TestCommandIsDoneOnlyAfterItsEvents(t *testing.T) { // [C9]
	c := newSubscribedClient(t)
	if _, err := c.Submit(noon, "k1", "meeting/m1", showPageCommand(3)); err != nil {
		t.Fatal(err)
	}

	e := c.receive(protocol.Message{
		Type:                  protocol.TypeCommandDone,
		Command:               "k1",
		PositionsAfterCommand: []protocol.Position{{Stream: "item/m1/i1", Epoch: "e", Seq: 4}},
	})
	if len(e.DoneCommandIDs) != 0 || c.presentedPage() != 3 || !c.PendingCommands()[0].Acknowledged {
		t.Fatalf("done %v, page %d, %+v", e.DoneCommandIDs, c.presentedPage(), c.PendingCommands())
	}

	e = c.receive(pageShownMessage(4, 3, "k1", "member"))
	if len(e.DoneCommandIDs) != 1 || c.presentedPage() != 3 || c.PendingCount() != 0 {
		t.Errorf("done %v, page %d", e.DoneCommandIDs, c.presentedPage())
	}
}

func TestCreatedMeetingIsResubscribed(t *testing.T) { // [S6]
	c := newClient(t, "member")
	c.OpenMeeting("m9")
	c.receiveWelcome()
	c.receive(protocol.Message{Type: protocol.TypeStream, Stream: "meeting/m9", Code: protocol.CodeNotFound})
	if s, code := c.Status("meeting/m9"); s != replica.Denied || code != protocol.CodeNotFound {
		t.Fatalf("%v %s", s, code)
	}
	if _, err := c.Submit(noon, "k1", "meeting/m9", meeting.Create{Description: meeting.Description{Title: "Họp"}}); err != nil {
		t.Fatal(err)
	}

	e := c.receive(protocol.Message{
		Type:                  protocol.TypeCommandDone,
		Command:               "k1",
		PositionsAfterCommand: []protocol.Position{{Stream: "meeting/m9", Epoch: "e", Seq: 2}},
	})
	if len(e.MessagesToSend) != 1 || e.MessagesToSend[0].Type != protocol.TypeSubscribe || len(e.DoneCommandIDs) != 0 {
		t.Fatalf("sent %+v, done %v", e.MessagesToSend, e.DoneCommandIDs)
	}

	e = c.receive(snapshotMessage("meeting/m9", "e", 2, meeting.State{Phase: meeting.Published}))
	if len(e.DoneCommandIDs) != 1 {
		t.Errorf("done %v", e.DoneCommandIDs)
	}
}

func TestDeniedItemIsRetriedAfterSnapshot(t *testing.T) { // [A5]
	c := newSubscribedClient(t)
	c.receive(protocol.Message{Type: protocol.TypeStreamAccessLost, Stream: "item/m1/i1", Code: protocol.CodeNotFound})
	c.receive(protocol.Message{
		Type:   protocol.TypeEvent,
		Stream: "meeting/m1",
		Seq:    9,
		At:     noon,
		Body:   []byte(`{"kind":"sitting.paused","v":1}`),
	})

	e := c.receive(snapshotMessage("meeting/m1", "e", 9, newRunningMeetingState()))
	if len(e.MessagesToSend) != 1 ||
		len(e.MessagesToSend[0].StreamPositions) != 1 ||
		e.MessagesToSend[0].StreamPositions[0].Stream != "item/m1/i1" {
		t.Errorf("sent %+v", e.MessagesToSend)
	}
}

func TestWelcomeFromOtherRoomIsRejected(t *testing.T) { // [M6]
	for name, m := range map[string]protocol.Message{
		"person": {Type: protocol.TypeWelcome, Person: "head", Room: "room-1"},
		"room":   {Type: protocol.TypeWelcome, Person: "member", Room: "room-2"},
	} {
		c := newSubscribedClient(t)
		c.HandleDisconnected()
		c.HandleConnected(noon)
		if _, err := c.Receive(noon, m); !errors.Is(err, replica.ErrOtherRoom) {
			t.Errorf("%s: %v", name, err)
		}
		if c.IsReady() || c.Room() != "room-1" {
			t.Errorf("%s: taken over", name)
		}
	}
}

func TestSubmitRefusesWhatCannotBeSent(t *testing.T) { // [C2]
	c := newSubscribedClient(t)
	for name, err := range map[string]error{
		"stream": errOf(c.Submit(noon, "k1", "room", showPageCommand(1))),
		"id":     errOf(c.Submit(noon, "not an id", "meeting/m1", showPageCommand(1))),
		"length": errOf(c.Submit(noon, "k1", "meeting/m1", meeting.Describe{
			Description: meeting.Description{Title: strings.Repeat("x", replica.MaxCommandSize)},
		})),
	} {
		if !errors.Is(err, replica.ErrInvalidCommand) {
			t.Errorf("%s: %v", name, err)
		}
	}

	for i := range replica.MaxPendingCommands {
		if _, err := c.Submit(noon, fmt.Sprint("k", i), "meeting/m1", meeting.RequestPresenter{Item: "i1"}); err != nil {
			t.Fatal(err)
		}
	}

	if err := errOf(c.Submit(noon, "k0", "meeting/m1", showPageCommand(1))); !errors.Is(err, replica.ErrInvalidCommand) {
		t.Errorf("taken id: %v", err)
	}
	if err := errOf(c.Submit(noon, "more", "meeting/m1", showPageCommand(1))); !errors.Is(err, replica.ErrOutboxFull) {
		t.Errorf("too many: %v", err)
	}
}

func errOf(_ replica.Effects, err error) error { return err }

func TestServerClockOffset(t *testing.T) { // [M5]
	c := newClient(t, "member")
	c.HandleConnected(noon)

	m := protocol.Message{Type: protocol.TypeWelcome, Now: noon.Add(time.Hour), Person: "member", Room: "room-1"}
	if _, err := c.Receive(noon.Add(2*time.Second), m); err != nil {
		t.Fatal(err)
	}
	if d, ok := c.ClockOffset(); !ok || d != time.Hour-time.Second {
		t.Errorf("offset %v %v", d, ok)
	}
}

// The clock offset is corrected when the device's or the server's clock is changed during a connection.
func TestClockJumpUpdatesOffset(t *testing.T) { // [M5]
	for _, by := range []time.Duration{time.Hour, -time.Hour, time.Second} {
		c := newSubscribedClient(t)
		m := pageShownMessage(4, 2, "", "member")
		m.At = noon.Add(by)
		c.receive(m)

		want := by
		if by == time.Second {
			want = 0 // within normal network delay
		}
		if d, _ := c.ClockOffset(); d != want {
			t.Errorf("offset %v after an event %v from here", d, by)
		}
	}
}

func TestHelloFitsIntoAMessage(t *testing.T) { // [L1]
	c := newClient(t, "member")
	long := func(c string, i int) string { return fmt.Sprintf("%s%04d", strings.Repeat(c, 60), i) }
	s := newRunningMeetingState()
	s.Agenda = nil
	s.Items = map[meeting.ItemID]meeting.AgendaItem{}
	s.Current = ""

	for i := range meeting.MaxItems {
		id := meeting.ItemID(long("i", i))
		s.Agenda = append(s.Agenda, id)
		s.Items[id] = meeting.AgendaItem{ID: id, State: meeting.Waiting}
	}

	for i := range 3 {
		c.OpenMeeting(long("m", i))
	}

	c.receiveWelcome()
	for i := range 3 {
		stream := protocol.MeetingStream(long("m", i))
		c.receive(snapshotMessage(stream, strings.Repeat("e", 64), 1<<62, s))
		for _, id := range s.Agenda {
			c.receive(snapshotMessage(
				protocol.ItemStream(long("m", i), string(id)),
				strings.Repeat("e", 64),
				1<<62,
				newRunningItemContent(),
			))
		}
	}

	c.HandleDisconnected()
	streams := 0
	for _, m := range c.HandleConnected(noon) {
		data, err := json.Marshal(m)
		if err != nil || len(data) > protocol.MaxClientMessage {
			t.Errorf("%s of %d bytes, %v", m.Type, len(data), err)
		}
		streams += len(m.StreamPositions)
	}

	if streams != protocol.MaxStreams {
		t.Errorf("%d streams are asked for", streams)
	}
}

func TestLargestMeetingLeavesStreamsForTheItemOnScreen(t *testing.T) { // [S7]
	c := newClient(t, "member")
	s := newRunningMeetingState()
	s.People["member"] = meeting.Participant{Person: "member", Name: "Thư ký", Roles: []meeting.Role{meeting.Secretary}}

	for i := 2; i <= meeting.MaxItems; i++ {
		id := meeting.ItemID(fmt.Sprint("i", i))
		s.Agenda = append(s.Agenda, id)
		s.Items[id] = meeting.AgendaItem{ID: id, State: meeting.Waiting}
	}

	subscribed := map[string]bool{}
	var record func(e replica.Effects)
	record = func(e replica.Effects) {
		for _, m := range e.MessagesToSend {
			for _, p := range m.StreamPositions {
				delete(subscribed, p.Stream)
				if m.Type == protocol.TypeSubscribe {
					subscribed[p.Stream] = true
					defer func() { record(c.receive(snapshotMessage(p.Stream, "e", 1, struct{}{}))) }()
				}
			}
		}
	}

	c.OpenMeeting("m1")
	c.receiveWelcome()
	record(c.receive(snapshotMessage("meeting/m1", "e", 5, s)))

	for _, id := range s.Agenda[meeting.MaxItems-40:] {
		record(c.PreferItem("m1", id))
		for _, item := range []string{"i1", string(id)} {
			notes := protocol.NameOf("m1", meeting.SecretariatStream(meeting.ItemID(item))).String()
			if !subscribed[protocol.NameOf("m1", meeting.ScriptStream(meeting.ItemID(item))).String()] ||
				!subscribed[notes] ||
				len(subscribed) > protocol.MaxStreams-10 {
				t.Fatalf("with %s on screen, %s lacks a stream, or %d streams are too many", id, item, len(subscribed))
			}
		}
	}

	if e := c.OpenLayer("m1", meeting.LayerID{Item: "i1", Document: "d1"}); len(e.MessagesToSend) != 1 {
		t.Error("no stream is left for annotations")
	}
}

func TestEffectOfACommandStaysWholeWhileItsEventsArrive(t *testing.T) { // [C9]
	details := meeting.ItemDetails{Title: "Hai", Reporter: "member"}
	events := []struct {
		stream string
		seq    uint64
		body   meeting.Body
	}{
		{"meeting/m1", 6, meeting.ItemChanged{ID: "i1", Type: meeting.ItemReport, Minutes: 20}},
		{"item/m1/i1", 4, meeting.ItemDetailsSet{Details: details}},
		{"meeting/m1", 7, meeting.AudienceSet{ID: "i1", Restricted: true, Audience: []meeting.PersonID{"desk", "member"}}},
	}

	state := newRunningMeetingState()
	state.People["desk"] = meeting.Participant{Person: "desk", Name: "Thư ký", Roles: []meeting.Role{meeting.Secretary}}
	state.Items["i1"] = meeting.AgendaItem{ID: "i1", State: meeting.Running, Restricted: true, Audience: []meeting.PersonID{"desk"}}

	for _, order := range [][]int{{0, 1, 2}, {0, 2, 1}, {1, 0, 2}} {
		c := newClient(t, "desk")
		c.OpenMeeting("m1")
		c.HandleConnected(noon)
		c.receive(protocol.Message{Type: protocol.TypeWelcome, Now: noon, Person: "desk", Room: "room-1"})
		c.receive(snapshotMessage("meeting/m1", "e", 5, state))
		c.receive(snapshotMessage("item/m1/i1", "e", 3, newRunningItemContent()))

		change := meeting.ChangeItem{ID: "i1", Type: meeting.ItemReport, Details: details, Minutes: 20}
		if _, err := c.Submit(noon, "k1", "meeting/m1", change); err != nil {
			t.Fatal(err)
		}

		for _, n := range order {
			e := events[n]
			body, _ := meeting.EncodeBody(e.body)
			c.receive(protocol.Message{Type: protocol.TypeEvent, Stream: e.stream, Seq: e.seq, Command: "k1", By: "desk", Body: body})

			s, _ := c.Meeting("m1")
			if item := s.Items["i1"]; item.Minutes != 20 || s.ItemDetails("i1") != details || len(item.Audience) != 2 {
				t.Errorf("order %v, after event %d: %+v, %+v", order, n, item, s.ItemDetails("i1"))
			}
		}
	}
}

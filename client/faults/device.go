package main

import (
	"context"
	"encoding/json"
	"fmt"
	"strings"
	"sync"
	"time"

	"phonghop/client/internal/cache"
	"phonghop/client/internal/session"
	"phonghop/shared/meeting"
	"phonghop/shared/roster"
)

// device is the product's own client without its screens. What it keeps
// outlives its program, which is ended and started again now and then.
type device struct {
	player
	client  string
	store   *cache.Store
	session *session.Session
	steady  bool // never restarts, so that it also receives a very late answer
}

func newDevice(p player) *device {
	d := &device{player: p, client: "device-" + p.me.id, store: cache.NewMemory(8 << 20)}
	d.start()
	return d
}

func (d *device) start() {
	server := session.NewServer(d.house.network.url(), d.house.pin)
	server.SetToken(d.me.token)
	d.session = session.Start(session.Options{
		Server: server, Me: roster.Person{ID: roster.PersonID(d.me.id)}, Area: d.store.Area(d.me.id), Client: d.client, Program: "faults",
		Dial: func(ctx context.Context) (session.Socket, error) {
			s, err := server.Dial(ctx)
			if err != nil {
				return nil, err
			}
			d.house.ears.Add(1)
			return &tapped{Socket: s, of: d}, nil
		},
	})
	d.session.SubscribeMeetings(theMeeting)
	d.session.SubscribeLayer(theMeeting, d.sheet())
}

// sheet is the layer that the person looks at.
func (d *device) sheet() meeting.LayerID {
	if d.me == d.house.chair() {
		return meeting.LayerID{Item: running, Document: cleared}
	}
	return meeting.LayerID{Item: running, Document: shared}
}

func (d *device) close() { d.session.Close() }

// tapped lets the ledger hear what passes.
type tapped struct {
	session.Socket
	of   *device
	once sync.Once
}

// Read implements session.Socket.
func (t *tapped) Read() ([]byte, error) {
	data, err := t.Socket.Read()
	if err == nil {
		t.of.house.book.Got(t.of.me.id, data)
	} else {
		t.deaf()
	}
	return data, err
}

// Close implements session.Socket.
func (t *tapped) Close() {
	t.deaf()
	t.Socket.Close()
}

func (t *tapped) deaf() { t.once.Do(func() { t.of.house.ears.Add(-1) }) }

// Write implements session.Socket.
func (t *tapped) Write(data []byte) error {
	t.of.house.book.Sent(t.of.client, t.of.me.id, data)
	return t.Socket.Write(data)
}

func (d *device) play(ctx context.Context, pace func() time.Duration) {
	for {
		select {
		case <-ctx.Done():
			return
		case <-time.After(pace()):
		}
		if d.random.IntN(150) == 0 && !d.steady {
			d.close()
			d.start()
		}
		a := d.next()
		c, err := meeting.DecodeCommand(a.body)
		if err != nil {
			panic(fmt.Sprintf("%s: %v", a.body, err)) // of acts
		}
		// What makes no sense as things look there is not sent: that is its right.
		switch {
		case a.sheet != "":
			_ = d.session.SubmitInk(theMeeting, meeting.LayerID{Item: running, Document: meeting.DocumentID(a.sheet)}, a.mine, c)
		case strings.HasPrefix(a.stream, "item/"):
			_ = d.session.Submit(theMeeting, meeting.ItemID(a.stream[strings.LastIndexByte(a.stream, '/')+1:]), c)
		default:
			_ = d.session.Submit(theMeeting, "", c)
		}
	}
}

func (d *device) settle(until time.Time) string {
	d.session.Wake()
	for {
		v := d.session.View()
		if len(v.Outbox) == 0 && v.ConnState == session.Live {
			return ""
		}
		if time.Now().After(until) {
			if len(v.Outbox) == 0 {
				return string(v.ConnState)
			}
			return v.Outbox[0].ID
		}
		time.Sleep(20 * time.Millisecond)
	}
}

// holds gives what the device shows of each stream that it has, as JSON.
func (d *device) holds() (map[string]json.RawMessage, error) {
	v := d.session.View()
	m := v.Meetings[theMeeting]
	out := map[string]json.RawMessage{}
	var failed error
	put := func(stream string, data []byte, err error) {
		out[stream] = data
		if err != nil {
			failed = err
		}
	}
	data, err := m.Snapshot()
	put("meeting/"+theMeeting, data, err)
	for id := range m.Contents {
		data, err := m.ItemSnapshot(id)
		put("item/"+theMeeting+"/"+string(id), data, err)
	}
	for sheet := range m.Layers {
		data, err := m.LayerSnapshot(sheet)
		put(fmt.Sprintf("ink/%s/%s/%s", theMeeting, sheet.Item, sheet.Document), data, err)
	}
	data, err = v.Notes[theMeeting].Snapshot()
	put("person/"+theMeeting, data, err)
	return out, failed
}

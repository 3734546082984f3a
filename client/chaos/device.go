package main

import (
	"context"
	"encoding/json"
	"fmt"
	"strings"
	"sync"
	"time"

	"phonghop/client/internal/core/cache"
	"phonghop/client/internal/core/session"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
)

// device is the real client without its UI. It is restarted at random and keeps its cache across restarts.
type device struct {
	simUser
	client  string
	store   *cache.Store
	session *session.Session
	steady  bool // never restarts, so that it also receives a very late answer
}

func newDevice(p simUser) *device {
	d := &device{simUser: p, client: "device-" + p.me.id, store: cache.NewMemory(8 << 20)}
	d.start()
	return d
}

func (d *device) start() {
	server := session.NewServer(d.room.proxy.url(), d.room.pin)
	server.SetToken(d.me.token)
	d.session = session.Start(session.Options{
		Server: server, Me: roster.Person{ID: roster.PersonID(d.me.id)}, Area: d.store.Area(d.me.id), Client: d.client, Program: "faults",
		Dial: func(ctx context.Context) (session.Socket, error) {
			s, err := server.Dial(ctx)
			if err != nil {
				return nil, err
			}
			d.room.openSockets.Add(1)
			return &recordingSocket{Socket: s, device: d}, nil
		},
	})
	d.session.SubscribeMeetings(meetingID)
	d.session.SubscribeLayer(meetingID, d.viewedLayer())
}

// viewedLayer returns the annotation layer that the person has open.
func (d *device) viewedLayer() meeting.LayerID {
	if d.me == d.room.chair() {
		return meeting.LayerID{Item: runningItem, Document: clearedDocument}
	}
	return meeting.LayerID{Item: runningItem, Document: sharedDocument}
}

func (d *device) close() { d.session.Close() }

// recordingSocket reports every message that passes through it to the ledger.
type recordingSocket struct {
	session.Socket
	device *device
	once   sync.Once
}

// Read implements session.Socket.
func (t *recordingSocket) Read() ([]byte, error) {
	data, err := t.Socket.Read()
	if err == nil {
		t.device.room.ledger.RecordReceived(t.device.me.id, data)
	} else {
		t.markClosed()
	}
	return data, err
}

// Close implements session.Socket.
func (t *recordingSocket) Close() {
	t.markClosed()
	t.Socket.Close()
}

func (t *recordingSocket) markClosed() { t.once.Do(func() { t.device.room.openSockets.Add(-1) }) }

// Write implements session.Socket.
func (t *recordingSocket) Write(data []byte) error {
	t.device.room.ledger.RecordSent(t.device.client, t.device.me.id, data)
	return t.Socket.Write(data)
}

func (d *device) generateLoad(ctx context.Context, pace func() time.Duration) {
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
		a := d.nextAction()
		c, err := meeting.DecodeCommand(a.body)
		if err != nil {
			panic(fmt.Sprintf("%s: %v", a.body, err)) // a bug in actions.go
		}
		// The client may reject a command that is invalid in its local state, so errors are ignored.
		switch {
		case a.document != "":
			_ = d.session.SubmitInk(meetingID, meeting.LayerID{Item: runningItem, Document: meeting.DocumentID(a.document)}, a.private, c)
		case strings.HasPrefix(a.stream, "item/"):
			_ = d.session.Submit(meetingID, meeting.ItemID(a.stream[strings.LastIndexByte(a.stream, '/')+1:]), c)
		default:
			_ = d.session.Submit(meetingID, "", c)
		}
	}
}

func (d *device) drain(until time.Time) string {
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

// snapshots returns the device's replica of each stream as JSON.
func (d *device) snapshots() (map[string]json.RawMessage, error) {
	v := d.session.View()
	m := v.Meetings[meetingID]
	out := map[string]json.RawMessage{}
	var failed error
	put := func(stream string, data []byte, err error) {
		out[stream] = data
		if err != nil {
			failed = err
		}
	}
	data, err := m.Snapshot()
	put("meeting/"+meetingID, data, err)
	for id := range m.Contents {
		data, err := m.ItemSnapshot(id)
		put("item/"+meetingID+"/"+string(id), data, err)
	}
	for sheet := range m.Layers {
		data, err := m.LayerSnapshot(sheet)
		put(fmt.Sprintf("ink/%s/%s/%s", meetingID, sheet.Item, sheet.Document), data, err)
	}
	data, err = v.Notes[meetingID].Snapshot()
	put("person/"+meetingID, data, err)
	return out, failed
}

package main

import (
	"context"
	"encoding/json"
	"fmt"
	"sync"
	"time"

	"phonghop/client/internal/core/cache"
	"phonghop/client/internal/core/session"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
)

// device is the real client without its UI. It is restarted at random and keeps its cache across restarts.
type device struct {
	simulatedUser
	clientID      string
	store         *cache.Store
	session       *session.Session
	neverRestarts bool // never restarts, so that it also receives a very late answer
}

func newDevice(user simulatedUser) *device {
	d := &device{simulatedUser: user, clientID: "device-" + user.user.id, store: cache.NewMemory(8 << 20)}
	d.start()
	return d
}

func (d *device) start() {
	server := session.NewServer(d.room.proxy.url(), d.room.serverKeyPin)
	server.SetToken(d.user.token)
	d.session = session.Start(session.Options{
		Server:        server,
		Me:            roster.Person{ID: roster.PersonID(d.user.id)},
		UserCache:     d.store.Area(d.user.id),
		DeviceID:      d.clientID,
		ClientVersion: "faults",
		Dial: func(ctx context.Context) (session.Socket, error) {
			s, err := server.Dial(ctx)
			if err != nil {
				return nil, err
			}
			d.room.openSocketCount.Add(1)
			return &recordingSocket{Socket: s, device: d}, nil
		},
	})

	d.session.SubscribeMeetings(meetingID)
	d.session.SubscribeLayer(meetingID, d.openAnnotationLayer())
}

// openAnnotationLayer returns the annotation layer that the person has open.
func (d *device) openAnnotationLayer() meeting.LayerID {
	if d.user == d.room.chair() {
		return meeting.LayerID{Item: runningItemID, Document: clearedDocumentID}
	}
	return meeting.LayerID{Item: runningItemID, Document: sharedDocumentID}
}

func (d *device) close() { d.session.Close() }

// recordingSocket reports every message that passes through it to the ledger.
type recordingSocket struct {
	session.Socket
	device *device
	once   sync.Once
}

// Read implements session.Socket.
func (s *recordingSocket) Read() ([]byte, error) {
	data, err := s.Socket.Read()
	if err == nil {
		s.device.room.ledger.RecordReceived(s.device.user.id, data)
	} else {
		s.markClosed()
	}
	return data, err
}

// Close implements session.Socket.
func (s *recordingSocket) Close() {
	s.markClosed()
	s.Socket.Close()
}

func (s *recordingSocket) markClosed() { s.once.Do(func() { s.device.room.openSocketCount.Add(-1) }) }

// Write implements session.Socket.
func (s *recordingSocket) Write(data []byte) error {
	s.device.room.ledger.RecordSent(s.device.clientID, s.device.user.id, data)
	return s.Socket.Write(data)
}

func (d *device) generateLoad(ctx context.Context, nextPause func() time.Duration) {
	for {
		select {
		case <-ctx.Done():
			return
		case <-time.After(nextPause()):
		}

		if d.random.IntN(150) == 0 && !d.neverRestarts {
			d.close()
			d.start()
		}

		a := d.nextAction()
		c, err := meeting.DecodeCommand(a.body)
		if err != nil {
			panic(fmt.Sprintf("%s: %v", a.body, err)) // a bug in actions.go
		}

		// The client may reject a command that is invalid in its local state, so errors are ignored.
		if a.documentID != "" {
			_ = d.session.SubmitInk(
				meetingID,
				meeting.LayerID{Item: runningItemID, Document: meeting.DocumentID(a.documentID)},
				a.isPrivate,
				c,
			)
		} else {
			_ = d.session.Submit(meetingID, c)
		}
	}
}

func (d *device) waitUntilAllAnswered(deadline time.Time) string {
	d.session.CheckConnection()
	for {
		v := d.session.View()
		if len(v.Outbox) == 0 && v.ConnState == session.ConnLive {
			return ""
		}

		if time.Now().After(deadline) {
			if len(v.Outbox) == 0 {
				return string(v.ConnState)
			}
			return v.Outbox[0].ID
		}

		time.Sleep(20 * time.Millisecond)
	}
}

// snapshotsByStream returns the device's replica of each stream as JSON.
func (d *device) snapshotsByStream() (map[string]json.RawMessage, error) {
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

	data, err := m.Snapshot(meeting.MeetingStream())
	put("meeting/"+meetingID, data, err)
	for id := range m.Contents {
		data, err := m.Snapshot(meeting.ItemStream(id))
		put("item/"+meetingID+"/"+string(id), data, err)
	}

	for sheet := range m.Layers {
		data, err := m.Snapshot(meeting.InkStream(sheet))
		put(fmt.Sprintf("ink/%s/%s/%s", meetingID, sheet.Item, sheet.Document), data, err)
	}

	data, err = v.Notes[meetingID].Snapshot()
	put("private_notes/"+meetingID, data, err)
	return out, failed
}

package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"
	"time"

	"github.com/gorilla/websocket"

	"phonghop/client/faults/ledger"
)

// streams are all that the meeting has.
func streams() []string {
	out := []string{"meeting/" + theMeeting, "absence/" + theMeeting, "person/" + theMeeting}
	for _, item := range []string{running, closedOff, ahead, sealed} {
		out = append(out, "item/"+theMeeting+"/"+item)
	}
	for _, d := range []string{shared, cleared} {
		out = append(out, fmt.Sprintf("ink/%s/%s/%s", theMeeting, running, d))
	}
	return out
}

// look asks the server for the snapshots that a person may have, as the
// messages came. The connection is a new client's.
func (h *house) look(p person) (map[string][]byte, error) {
	ws, err := h.dial(p, "looking-"+p.id, "https://"+h.place.at(), streams()...)
	if err != nil {
		return nil, err
	}
	defer func() { _ = ws.Close() }()
	out := map[string][]byte{}
	_ = ws.SetReadDeadline(time.Now().Add(15 * time.Second))
	for answered := 0; answered < len(streams()); {
		_, data, err := ws.ReadMessage()
		if err != nil {
			return nil, fmt.Errorf("%s looks: %w", p.id, err)
		}
		var m struct {
			Type, Stream string
			Snapshot     json.RawMessage
		}
		if err := json.Unmarshal(data, &m); err != nil {
			return nil, err
		}
		if m.Type == "stream" {
			answered++
			if m.Snapshot != nil {
				out[m.Stream] = data
			}
		}
	}
	return out, nil
}

// state is what everybody together may see.
func (h *house) state() (*ledger.State, error) {
	s := ledger.NewState()
	for _, p := range h.people {
		all, err := h.look(p)
		if err != nil {
			return nil, err
		}
		for _, data := range all {
			if err := s.Read(p.id, data); err != nil {
				return nil, err
			}
		}
	}
	return s, nil
}

// differs compares what a device shows with what the server has for its
// person, and gives the streams that are not the same.
func (d *device) differs() ([]string, error) {
	var out []string
	for until := time.Now().Add(20 * time.Second); ; { // the last words may be under way
		all, err := d.house.look(d.me)
		if err != nil {
			return nil, err
		}
		held, err := d.holds()
		if err != nil {
			return nil, err
		}
		out = out[:0]
		for _, stream := range slices.Sorted(maps.Keys(held)) {
			var is struct{ Snapshot any }
			var has any
			if all[stream] != nil {
				if err := json.Unmarshal(all[stream], &is); err != nil {
					return nil, err
				}
			}
			if err := json.Unmarshal(held[stream], &has); err != nil {
				return nil, err
			}
			if !reflect.DeepEqual(is.Snapshot, has) {
				out = append(out, fmt.Sprintf("%s shows %s as\n      %.2000s\n    and the server\n      %.2000s", d.client, stream, held[stream], all[stream]))
			}
		}
		if len(out) == 0 || time.Now().After(until) {
			return out, nil
		}
		time.Sleep(50 * time.Millisecond)
	}
}

// repeat gives a client's commands again that were answered for good. The
// ledger hears whether they are answered as they were.
func (h *house) repeat(p person, client string, backup time.Time) (int, error) {
	all := h.book.Settled(client, backup)
	if len(all) == 0 {
		return 0, nil
	}
	ws, err := h.dial(p, client, "https://"+h.place.at())
	if err != nil {
		return 0, err
	}
	defer func() { _ = ws.Close() }()
	written := make(chan error, 1)
	go func() {
		for _, id := range all {
			if err := ws.WriteMessage(websocket.TextMessage, h.book.Message(id)); err != nil {
				written <- err
				return
			}
		}
		written <- nil
	}()
	for answered := 0; answered < len(all); {
		_ = ws.SetReadDeadline(time.Now().Add(15 * time.Second))
		_, data, err := ws.ReadMessage()
		if err != nil {
			return 0, fmt.Errorf("%s repeats: %w", client, errors.Join(err, <-written))
		}
		h.book.Got(p.id, data)
		if s := string(data[:min(len(data), 30)]); strings.Contains(s, `"done"`) || strings.Contains(s, `"refused"`) {
			answered++
		}
	}
	return len(all), <-written
}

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

	"phonghop/client/tools/chaos/ledger"
)

// allStreams returns the names of all streams of the test meeting.
func allStreams() []string {
	out := []string{"meeting/" + meetingID, "absence/" + meetingID, "private_notes/" + meetingID}
	for _, item := range []string{runningItemID, restrictedItemID, advanceVoteItemID, secretVoteItemID} {
		out = append(out, "item/"+meetingID+"/"+item)
	}
	for _, d := range []string{sharedDocumentID, clearedDocumentID} {
		out = append(out, fmt.Sprintf("ink/%s/%s/%s", meetingID, runningItemID, d))
	}
	return out
}

// fetchSnapshots connects as a new client and returns, by stream, the raw snapshot messages that p may read.
func (tr *testRoom) fetchSnapshots(p person) (map[string][]byte, error) {
	ws, err := tr.dial(p, "snapshot-reader-"+p.id, "https://"+tr.backend.nextServerAddress(), allStreams()...)
	if err != nil {
		return nil, err
	}
	defer func() { _ = ws.Close() }()

	out := map[string][]byte{}
	_ = ws.SetReadDeadline(time.Now().Add(15 * time.Second))
	for answered := 0; answered < len(allStreams()); {
		_, data, err := ws.ReadMessage()
		if err != nil {
			return nil, fmt.Errorf("read snapshots as %s: %w", p.id, err)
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

// fetchServerState merges the snapshots that all people may read.
func (tr *testRoom) fetchServerState() (*ledger.State, error) {
	s := ledger.NewMeetingState()
	for _, p := range tr.people {
		all, err := tr.fetchSnapshots(p)
		if err != nil {
			return nil, err
		}
		for _, data := range all {
			if err := s.AddSnapshot(p.id, data); err != nil {
				return nil, err
			}
		}
	}

	return s, nil
}

// diffWithServer compares the device's local copy of each stream with the snapshot that the server sends to the
// device's user. It describes each stream that still differs after 20 s.
func (d *device) diffWithServer() ([]string, error) {
	var out []string
	for until := time.Now().Add(20 * time.Second); ; { // the last events may still be in flight
		all, err := d.room.fetchSnapshots(d.user)
		if err != nil {
			return nil, err
		}

		held, err := d.snapshotsByStream()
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
				out = append(out, fmt.Sprintf("%s has stream %s as\n      %.2000s\n    but the server has\n      %.2000s",
					d.clientID, stream, held[stream], all[stream]))
			}
		}

		if len(out) == 0 || time.Now().After(until) {
			return out, nil
		}

		time.Sleep(50 * time.Millisecond)
	}
}

// resendAnsweredCommands resends the client's commands that already have a final answer, and returns how many it
// resent. The ledger checks that each new answer equals the original answer.
func (tr *testRoom) resendAnsweredCommands(p person, clientID string, backupTime time.Time) (int, error) {
	all := tr.ledger.CommandIDsWithFinalAnswer(clientID, backupTime)
	if len(all) == 0 {
		return 0, nil
	}

	ws, err := tr.dial(p, clientID, "https://"+tr.backend.nextServerAddress())
	if err != nil {
		return 0, err
	}
	defer func() { _ = ws.Close() }()

	written := make(chan error, 1)
	go func() {
		for _, id := range all {
			if err := ws.WriteMessage(websocket.TextMessage, tr.ledger.EncodedCommandMessage(id)); err != nil {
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
			return 0, fmt.Errorf("resend commands of %s: %w", clientID, errors.Join(err, <-written))
		}
		tr.ledger.RecordReceived(p.id, data)
		if s := string(data[:min(len(data), 30)]); strings.Contains(s, `"done"`) || strings.Contains(s, `"refused"`) {
			answered++
		}
	}

	return len(all), <-written
}

//go:build !js

package device

import (
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"testing"

	"phonghop/shared/discovery"
	"phonghop/shared/protocol"
)

func TestOutdatedClientIsToldWhereTheUpdateIs(t *testing.T) { // [J6]
	for name, c := range map[string]struct {
		info                 protocol.RoomInfo
		inRoomList, inSignIn bool
	}{
		"newer protocol": {protocol.RoomInfo{Protocol: protocol.Version + 1}, true, false},
		"older protocol": {protocol.RoomInfo{Protocol: protocol.Version - 1}, false, false},
		"newer release":  {protocol.RoomInfo{Protocol: protocol.Version, Program: "phonghop-server v1.1.0"}, false, true},
		"same release":   {protocol.RoomInfo{Protocol: protocol.Version, Program: "phonghop-server v1.0.0"}, false, false},
	} {
		t.Run(name, func(t *testing.T) {
			server := httptest.NewTLSServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
				w.Header().Set("Content-Type", "application/json")
				_ = json.NewEncoder(w).Encode(c.info)
			}))
			defer server.Close()

			d := New(Options{
				ClientVersion: "phonghop v1.0.0 (android)",
				FindRooms:     func(discovery.RoomProbeFunc) RoomFinder { return nil },
			})
			d.Start()
			defer d.Close()

			changed := make(chan struct{}, 1)
			d.Subscribe(func() {
				select {
				case changed <- struct{}{}:
				default:
				}
			})

			if err := d.JoinRoomAtAddress(server.URL); err != nil {
				t.Fatal(err)
			}

			for d.Rooms().JoiningRowKey != "" {
				<-changed
			}

			want := map[bool]string{true: server.URL + "/join"}
			if rooms, signIn := d.Rooms(), d.SignIn(); rooms.UpdateURL != want[c.inRoomList] || signIn.UpdateURL != want[c.inSignIn] {
				t.Errorf("room list: %+v; sign-in: %+v", rooms, signIn)
			}
		})
	}
}

package serverstatus

import (
	"slices"
	"testing"

	"phonghop/shared/protocol"
)

func TestDeviceProblems(t *testing.T) {
	for name, c := range map[string]struct {
		device protocol.DeviceState
		want   []string
	}{
		"ready": {
			protocol.DeviceState{Online: true, Program: "phonghop 1.2", DeviceReport: protocol.DeviceReport{Documents: 14, Ready: 14}},
			nil,
		},
		"old and behind": {
			protocol.DeviceState{Online: true, Program: "phonghop 1.1", DeviceReport: protocol.DeviceReport{Documents: 14, Ready: 11}},
			[]string{problemMissingDocuments, problemVersionMismatch},
		},
		"full": {
			protocol.DeviceState{Program: "phonghop 1.2", DeviceReport: protocol.DeviceReport{Documents: 9, Ready: 4, Full: true}},
			[]string{problemStorageFull},
		},
		"browser": {protocol.DeviceState{Online: true, Program: "phonghop 1.1", Browser: true}, nil},
		"lost":    {protocol.DeviceState{SignedInDevice: protocol.SignedInDevice{Wipe: protocol.WipeModeAll}}, nil},
	} {
		if got := deviceProblems("phonghop-server 1.2", c.device); !slices.Equal(got, c.want) {
			t.Errorf("%s: %q, want %q", name, got, c.want)
		}
	}
}

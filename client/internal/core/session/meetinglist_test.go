package session

import (
	"testing"

	"phonghop/client/internal/core/cache"
	"phonghop/shared/protocol"
)

func TestMeetingListSurvivesARestart(t *testing.T) {
	var saved, loaded MeetingList
	saved.set(protocol.Meetings{Meetings: []protocol.MeetingSummary{{ID: "m"}}, Received: []protocol.MeetingSummary{{ID: "r"}}})
	records := map[string][]byte{}
	must(0, saved.encodeRecords(records))

	area := cache.NewMemory(1 << 20).Area("a")
	for name, data := range records {
		if data != nil {
			must(0, area.SaveRecord(name, data))
		}
	}

	var v View
	loaded.loadRecords(area)
	loaded.addToView(&v)
	if !v.ListLoaded || len(v.List.Meetings) != 1 || len(v.List.Received) != 0 {
		t.Errorf("loaded: %t, meetings: %v, received: %v", v.ListLoaded, v.List.Meetings, v.List.Received)
	}
}

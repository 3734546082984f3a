package owed_test

import (
	"testing"
	"time"

	"phonghop/client/internal/feature/home/owed"
	"phonghop/shared/protocol"
)

func TestPersonIsReachedOnlyIfAllTheirRowsAre(t *testing.T) { // [Z26]
	at := time.Date(2026, 11, 23, 1, 0, 0, 0, time.UTC)
	row := func(state string) protocol.WaitingRow {
		deliveries := []protocol.NoticeDelivery{{Channel: protocol.ByEmail, State: state, At: at}}
		return protocol.WaitingRow{Person: "a", Contact: protocol.Contact{NoticeAt: at, Deliveries: deliveries}}
	}

	people := owed.Outcome{Rows: []protocol.WaitingRow{row(protocol.EmailSent), row(protocol.EmailWaiting)}}.People()
	if state, _, _ := people[0].Contact.State(); len(people) != 1 || state != protocol.NoticeQueued {
		t.Errorf("people = %+v", people)
	}
}

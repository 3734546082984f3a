package engine

import (
	"testing"
	"time"

	"phonghop/shared/domain/meeting"
)

func TestCatalogFindsTheEarliestSittingOfAPerson(t *testing.T) {
	morning := time.Date(2027, 1, 5, 1, 0, 0, 0, time.UTC)
	catalog := newCatalog(nil, nil, nil)
	put := func(id string, phase meeting.Phase, since time.Time) {
		var entry cachedMeetingSummary
		entry.MeetingID = id
		entry.body.Purpose = string(meeting.ForMeeting)
		entry.body.Phase = string(phase)
		entry.body.Since = since
		entry.body.RolesByPerson = map[string][]string{"an": nil}
		catalog.put(entry)
	}

	put("first", meeting.Paused, morning)
	put("second", meeting.Open, morning.Add(time.Hour))
	if start, ok := catalog.SittingStart("an"); !ok || !start.Equal(morning) {
		t.Errorf("with two sittings: %v, %t", start, ok)
	}
	if catalog.IsInSitting("binh") {
		t.Error("a person who takes no part is in a sitting")
	}

	put("first", meeting.Closed, morning)
	if start, _ := catalog.SittingStart("an"); !start.Equal(morning.Add(time.Hour)) {
		t.Errorf("after the first one closed: %v", start)
	}
}

package meeting_test

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"
	"time"

	"phonghop/shared/domain/meeting"
)

// A new event with a time in its body must be corrected with its period, or be listed here.
func TestEveryTimeInAnEventIsCorrectedOrKept(t *testing.T) { // [E15]
	// Planned dates, and the time of a timestamp authority.
	kept := []string{
		"clock.doubted",
		"meeting.created",
		"meeting.described",
		"official.comments_requested",
		"official.version_extended",
		"replies.outdated",
		"vote.prepared",
	}

	const sampleTime = "2026-11-24T01:30:00"
	var unchanged []string
	for _, kind := range meeting.EventKinds() {
		body := newEventBodyOfKind(kind, sampleValue)
		events := meeting.CorrectTimes([]meeting.Event{
			{Stream: meeting.MeetingStream(), Body: meeting.ClockDoubted{Period: "p", Since: time.Date(2026, 11, 1, 0, 0, 0, 0, time.UTC)}},
			{Stream: meeting.ScriptStream("i"), Body: body},
			{Stream: meeting.MeetingStream(), Body: meeting.ClockCorrected{Period: "p", Seconds: -3600}},
		})

		data, err := json.Marshal(events[1].Body)
		if err != nil {
			t.Fatal(err)
		}
		if strings.Contains(string(data), sampleTime) {
			unchanged = append(unchanged, kind)
		}
	}

	slices.Sort(unchanged)
	if !slices.Equal(unchanged, slices.Sorted(slices.Values(kept))) {
		t.Errorf("these kinds keep a time:\n%q\nwant\n%q", unchanged, kept)
	}
}

func TestEachPeriodGetsItsOwnCorrection(t *testing.T) { // [E15]
	at := func(hour int) time.Time { return time.Date(2026, 11, 24, hour, 0, 0, 0, time.UTC) }
	event := func(hour int, body meeting.Body) meeting.Event {
		return meeting.Event{Stream: meeting.MeetingStream(), At: at(hour), Body: body}
	}

	log := []meeting.Event{
		event(1, meeting.SittingResumed{}),
		event(9, meeting.ClockDoubted{Period: "first", Since: at(9)}),
		event(9, meeting.NoteTaken{At: at(1)}), // typed before the doubt
		event(5, meeting.ClockDoubted{Period: "second", Since: at(5)}),
		event(6, meeting.NoteTaken{At: at(5)}),
		event(5, meeting.ClockCorrected{Period: "first", Seconds: -7 * 3600}),
		event(5, meeting.ClockCorrected{Period: "second", Seconds: -2 * 3600}),
		event(9, meeting.SittingResumed{}), // the same time as in the first period, but true
	}

	var got []int
	for _, e := range meeting.CorrectTimes(log) {
		got = append(got, e.At.Hour())
		if e.Body.Kind() == (meeting.NoteTaken{}).Kind() {
			got = append(got, -e.Body.(meeting.NoteTaken).At.Hour())
		}
	}

	if want := []int{1, 2, 2, -1, 3, 4, -3, 5, 5, 9}; !slices.Equal(got, want) {
		t.Errorf("hours of the events, and negated of the notes = %v, want %v", got, want)
	}
	if !log[1].At.Equal(at(9)) {
		t.Error("the log was modified")
	}
}

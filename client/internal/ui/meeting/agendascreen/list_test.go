package agendascreen

import (
	"slices"
	"testing"
	"time"

	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/shared/domain/meeting"
)

func TestPlannedStarts(t *testing.T) {
	start := time.Date(2026, 11, 23, 8, 0, 0, 0, time.UTC)
	got := plannedStarts(agenda.MeetingView{Starts: start, Items: []agenda.ItemRow{
		{PlannedTime: time.Hour}, {PlannedTime: time.Hour, State: meeting.Withdrawn}, {}, {PlannedTime: time.Hour}}})
	if want := []time.Time{start, {}, start.Add(time.Hour), {}}; !slices.Equal(got, want) {
		t.Errorf("starts = %v, want %v", got, want)
	}
}

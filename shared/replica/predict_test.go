package replica

import (
	"slices"
	"testing"

	"phonghop/shared/domain/meeting"
)

// Every new event kind must be listed here as predictable or not. A predictable event may be shown before the server
// confirms it. Other people's actions, tallies and notifications are never predictable.
func TestEveryEventKindIsClassifiedForPrediction(t *testing.T) {
	server := []string{"vote.posed", "vote.opened", "vote.held", "vote.closed", "vote.counted", "vote.tallied", "vote.announced", "vote.corrected",
		"vote.reminded", "consultation.sent", "answer.reminded", "papers.reminded", "followers.recalled", "chair.cut_off", "chair.back",
		"official.submitted", "official.approved", "official.signed", "official.scanned", "official.numbered", "official.issued"}
	tap := []string{"absence.explained", "acting.allowed", "acting.taken", "acting.ended", "answer.given", "chair.passed", "document.attached", "document.moved", "document.removed", "document.replaced",
		"document.retitled", "document.handling_set", "floor.asked", "floor.cleared", "floor.closed", "floor.dropped", "floor.ended", "floor.given", "floor.limited", "floor.moved", "floor.sorted", "question.asked", "question.marked", "questions.used",
		"followers.held", "guests.noted", "ink.closed", "layer.cleared", "layer.hidden", "layer.locked", "ink.opened", "call.made", "conclusion.recorded", "conclusion.approved", "call.marked", "notice.given", "note.mended", "note.removed", "note.taken", "papers.asked", "paper.handed_in", "paper.settled", "item.added", "item.audience_set", "item.briefed",
		"item.changed", "item.moved", "item.reasoned", "item.removed", "item.state_set", "meeting.cancelled", "meeting.closed", "meeting.created", "meeting.described", "meeting.discarded", "meeting.published", "meeting.taken_over",
		"page.shown", "seat.given", "seats.arranged", "participant.removed", "participant.set", "presence.noted", "presenter.asked", "presenter.dropped", "presenter.set", "sitting.ended", "sitting.paused",
		"sitting.resumed", "sitting.started", "stroke.added", "strokes.erased", "strokes.replaced", "vote.admitted", "vote.cancelled", "vote.cast", "vote.extended",
		"vote.prepared", "vote.removed", "vote.sealed", "vote.taken", "wall.chosen", "unit.invited",
		"official.comments_requested", "official.commented", "official.returned", "official.correction_started", "official.remark_added",
		"consultation.planned", "consultation.submitted", "consultation.returned", "consultation.reported", "consultation.answered",
		"script.written", "speaker_clock.shown", "attendance.corrected", "attendance.explained", "speaker.corrected"}
	for _, kind := range meeting.EventKinds() {
		body, err := meeting.DecodeBody([]byte(`{"kind":"` + kind + `","v":1,"data":{}}`))
		if err != nil {
			t.Fatal(kind, err)
		}
		if slices.Contains(server, kind) == slices.Contains(tap, kind) {
			t.Errorf("%s: decide whether clients predict it", kind)
		} else if isPredictable(body) != slices.Contains(tap, kind) {
			t.Errorf("%s: isPredictable = %t", kind, isPredictable(body))
		}
	}
}

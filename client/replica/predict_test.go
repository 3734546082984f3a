package replica

import (
	"slices"
	"testing"

	"phonghop/shared/domain/meeting"
)

// Every new event kind must be listed here as predictable or not. A predictable event may be shown before the server
// confirms it. Other people's actions, tallies and notifications are never predictable.
func TestEveryEventKindIsClassifiedForPrediction(t *testing.T) {
	server := []string{
		"vote.posed", "vote.opened", "vote.held_open", "vote.closed", "vote.counted", "vote.tallied", "vote.announced",
		"vote.corrected", "vote.annulled", "vote.dated",
		"vote.voters_reminded", "consultation.sent", "rsvp.invited_reminded", "submission.submitter_reminded",
		"followers.recalled", "chair.disconnected", "chair.reconnected", "clock.doubted", "clock.corrected",
		"official.version_submitted", "official.version_approved", "official.version_signed",
		"official.version_scanned", "official.version_numbered", "official.version_issued",
		"official.version_extended", "official.version_imported", "official.scan_replaced", "amended_text.confirmed",
	}

	tap := []string{
		"meeting.reopened", "dissenters.named", "guest.readmitted", "replies.outdated",
		"absence.explained", "acting.allowed", "acting.taken", "acting.ended", "rsvp.given", "chair.passed",
		"document.attached", "document.moved", "document.removed", "document.replaced",
		"document.retitled", "document.handling_set", "floor.requested", "floor.cleared", "floor.speaker_list_closed",
		"floor.request_cancelled", "floor.speech_ended", "floor.given", "floor.speech_limited", "floor.request_moved",
		"floor.requests_sorted", "question.asked", "question.state_set", "questions.enabled",
		"followers.held", "guest.presence_set", "ink.closed", "layer.cleared", "layer.hidden", "layer.locked",
		"ink.opened", "service.requested", "conclusion.recorded", "conclusion.approved", "service.state_set",
		"announcement.made", "note.edited", "note.removed", "note.taken", "submission.requested",
		"submission.submitted", "submission.resolved", "item.added", "item.audience_set", "item.details_set",
		"item.changed", "item.moved", "item.reason_set", "item.removed", "item.state_set", "meeting.cancelled",
		"meeting.closed", "meeting.created", "meeting.described", "meeting.discarded", "meeting.published",
		"meeting.taken_over", "meeting.handed_over", "membership.corrected",
		"page.shown", "seat.assigned", "seats.arranged", "participant.removed", "participant.set", "presence.recorded",
		"presenter.requested", "presenter.request_cancelled", "presenter.set", "sitting.ended", "sitting.paused",
		"sitting.resumed", "sitting.started", "stroke.added", "strokes.erased", "strokes.replaced",
		"vote.seat_changed", "recusal.set", "vote.cancelled", "vote.cast", "vote.extended",
		"vote.prepared", "vote.removed", "vote.tellers_appointed", "vote.ballot_sealed", "vote.voter_participated",
		"projector.view_set", "unit.invited",
		"official.configured", "official.removed", "official.comments_requested", "official.commented",
		"official.version_returned", "official.correction_started", "official.remark_added",
		"consultation.planned", "consultation.submitted", "consultation.returned", "consultation.reported",
		"consultation.answer_recorded", "consultation.linked", "consultation.exclusions_set",
		"passage.shown", "passages.forbidden",
		"script.set", "speaker_clock.set", "attendance.corrected", "attendance.correction_explained",
		"speaker.corrected", "note.placed", "sitting.recorded", "items.ordered",
		"entry.made", "entry.objected", "objection.answered", "entries.read", "conclusion.approval_denied",
	}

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

package record

import (
	"slices"
	"time"

	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
)

// attendanceCorrection is a secretary's correction of one person's attendance at a sitting.
type attendanceCorrection struct {
	at     time.Time // when it was made
	stay   attendance.Stay
	excuse string
}

func (c attendanceCorrection) wasInRoom(at time.Time) bool {
	return c.stay.As == attendance.Present && c.stay.Covers(at, at)
}

// trackCorrection records what the attendance register does not keep about a correction.
func (b *meetingRecordBuilder) trackCorrection(e meeting.Event) {
	exists := func(number int) bool { return number >= 1 && number <= len(b.sittings) }
	switch body := e.Body.(type) {
	case meeting.AttendanceCorrected:
		p, known := b.state.Person(body.Person)
		if !known || !exists(body.Sitting) {
			return
		}
		h := b.sittings[body.Sitting-1]
		h.corrections[body.Person] = attendanceCorrection{at: e.At, stay: body.Stay()}
		h.listIfMissing(p)
	case meeting.AttendanceCorrectionExplained:
		if exists(body.Sitting) {
			c := b.sittings[body.Sitting-1].corrections[body.Person]
			c.excuse = body.Excuse
			b.sittings[body.Sitting-1].corrections[body.Person] = c
		}
	}
}

// trackLateEntry applies to the sittings what a secretary enters about them afterwards.
func (b *meetingRecordBuilder) trackLateEntry(e meeting.Event) {
	isClosed := b.state.Phase == meeting.Closed
	for i, h := range b.sittings {
		switch body := e.Body.(type) {
		case meeting.SittingRecorded:
			if body.Sitting != i+1 {
				continue
			}
			h.wereChairsCorrected = true
			for _, who := range body.Chairs {
				p, _ := b.state.Person(who)
				h.listIfMissing(p)
			}
		case meeting.ParticipantSet:
			h.correctParticipant(body.Participant, isClosed)
		case meeting.MembershipCorrected:
			h.correctMembership(i+1, body)
		case meeting.ParticipantRemoved:
			if isClosed && b.state.Purpose == meeting.ForMeeting { // the name was listed by mistake
				delete(h.people, body.Person)
				delete(h.memberships, body.Person)
			}
		case meeting.MeetingReopened:
			switch {
			case i < len(b.sittings)-1:
			case body.ContinuesSitting:
				h.ended = false
			default: // as if the meeting had stayed closed
				h.stateWithLatestReplies = b.state
			}
		case meeting.Described:
			if isClosed && h.atEnd.Place == b.sittings[len(b.sittings)-1].atEnd.Place {
				h.atEnd.Place = body.Place
			}
		}
	}
}

// correctParticipant applies the corrected details of a guest without an account, and lists a member who was added after the
// meeting closed.
func (h *sittingHistory) correctParticipant(p meeting.Participant, isClosed bool) {
	if _, isListed := h.people[p.Person]; p.HasNoAccount && isListed {
		h.people[p.Person] = p
	}
	if _, wasKnown := h.atEnd.Person(p.Person); isClosed && !wasKnown && p.Member { // the meeting has no standing body
		h.people[p.Person] = p
		h.memberships[p.Person] = attendance.Span{}
	}
}

// listIfMissing adds a person who was not a participant at the time of the sitting, and so not a member either.
func (h *sittingHistory) listIfMissing(p meeting.Participant) {
	if _, listed := h.people[p.Person]; !listed {
		p.Member = false
		h.people[p.Person] = p
	}
}

// addCorrectedSpeakers lists the people to whom a secretary attributed a note, even if they were no longer participants.
func (b *meetingRecordBuilder) addCorrectedSpeakers() {
	for item, data := range b.state.Secretariat {
		corrected := data.SpeakerCorrections()
		for _, note := range data.Notes {
			_, isCorrected := corrected[note.ID]
			p, known := b.state.Person(note.Speaker)
			if n := b.state.SittingOfNote(item, note.At); (isCorrected || note.IsStated) && known && n > 0 && n <= len(b.sittings) {
				b.sittings[n-1].listIfMissing(p)
			}
		}
	}
}

// withCorrectedSpeakers returns an item's history with each speech attributed to the person who really gave it, by the
// corrections of release 0.1.0. If all notes on a speech were attributed to one other person, the floor was recorded for the
// wrong person. That does not apply if the other person spoke just before or after, because the notes were then typed early or late.
func (b *meetingRecordBuilder) withCorrectedSpeakers(history []itemEvent, item meeting.ItemID) []itemEvent {
	data := b.state.Secretariat[item]
	corrected := data.SpeakerCorrections()
	if len(corrected) == 0 {
		return history
	}

	speakers := map[int][]meeting.PersonID{} // by speech, the speakers of its notes
	for _, n := range data.Notes {
		if i := speechIndexAt(history, n.At); !n.IsStated && i >= 0 && b.state.Contents[item].Floor.SpeakerAt(n.At) == history[i].speaker {
			speakers[i] = append(speakers[i], n.Speaker)
		}
	}

	out := slices.Clone(history)
	for i, all := range speakers {
		who := all[0]
		e := history[i]
		if who != "" && who != e.speaker && len(slices.Compact(all)) == 1 && nearbySpeechOf(history, i, who, e.sitting) < 0 {
			out[i].speaker = who
			out[i].isAnswer = false
		}
	}

	return out
}

// nearbySpeechOf returns the index of the person's speech in the sitting, if that is speech i or the speech directly
// before or after it. Otherwise it returns -1.
func nearbySpeechOf(history []itemEvent, i int, who meeting.PersonID, sitting int) int {
	for _, k := range []int{i, i - 1, i + 1} {
		if k >= 0 && k < len(history) && who != "" && history[k].speaker == who && history[k].sitting == sitting {
			return k
		}
	}
	return -1
}

package generator

import (
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"phonghop/server/internal/officialdocs/record"
	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
)

func wantInDocument(t *testing.T, document string, present bool, texts ...string) {
	t.Helper()
	for _, text := range texts {
		if strings.Contains(document, text) != present {
			t.Errorf("contains %q = %t, want %t:\n%s", text, !present, present, document)
		}
	}
}

func TestDocumentsFollowCorrectedAttendance(t *testing.T) {
	s := newCommune(t).open(sevenMembers[:6]...)
	s.at(24, 8, 30).vote("fee", "v", meeting.TemplateResolution, "Thông qua đề án", "00.00.-")
	s.at(24, 9, 0).mustExecute(chairman, setItem("road", meeting.Running))
	s.at(24, 11, 0).mustExecute(chairman, meeting.Close{})
	arrival := s.at(24, 9, 15).now

	for _, c := range []meeting.CorrectAttendance{
		{Person: "m6", As: attendance.Absent, Excuse: "Đi viện"},
		{Person: "m3", As: attendance.Present, Spans: []attendance.Span{{From: arrival}}},
		{Person: "m7", As: attendance.Present},
	} {
		c.Sitting = 1
		c.Reason = "private-reason"
		c.ConsentOf = chairman
		s.at(25, 8, 0).mustExecute(secretary, c)
	}

	documents := s.documentTextsByKind()
	wantInDocument(
		t,
		documents["minutes"],
		true,
		"Khi khai mạc có 5/7",
		"Thành viên dự họp: 6/7",
		"Lê Văn G., Ủy viên (vắng có lý do)",
		"Lê Văn D., Ủy viên (đến lúc 09 giờ 15)",
		"Khi biểu quyết có mặt 6/7",
		"là vắng mặt: đồng chí Lê Văn D., Ủy viên; đồng chí Lê Văn G.",
		"là có mặt: đồng chí Lê Văn H.",
	)

	wantInDocument(t, documents["minutes"], false, "Đi viện", "private-reason", "Trình bày: Đồng chí Lê Văn D.")
	wantInDocument(t, documents["notice"], true, "6/7")
	wantInDocument(t, documents["list"], true, "5/7", "6/7", "Đến muộn")
}

func TestMinutesFollowSpeakersThatTheFirstReleaseCorrected(t *testing.T) {
	s := newCommune(t).open(sevenMembers...)
	s.speak("m3", "Ý một")
	s.speak("m4", "Ý hai")
	s.speak("m5", "Ý ba")
	s.mustExecute(chairman, meeting.Close{})
	notes := s.state.Secretariat["fee"].Notes
	for _, body := range []meeting.SpeakerCorrected{
		{Note: notes[1].ID, Speaker: "m3", Reason: "Gõ chậm"},
		{Note: notes[2].ID, Speaker: "m7", Reason: "Mời nhầm người"},
	} {
		s.events = append(s.events, meeting.Event{Stream: meeting.SecretariatStream("fee"), By: secretary, At: s.now, Body: body})
	}

	minutes := s.documentTextsByKind()["minutes"]

	wantInDocument(
		t,
		minutes,
		true,
		"Lê Văn D., Ủy viên phát biểu: Ý một.\nÝ hai.",
		"Lê Văn E., Ủy viên phát biểu.",
		"Lê Văn H., Ủy viên phát biểu: Ý ba.",
	)

	wantInDocument(t, minutes, false, "Lê Văn F., Ủy viên phát biểu")
}

// correctAtRandom tries a random correction. If it is accepted, it checks that the record shows it, and that the
// results of votes and the other sittings stay the same.
func (m *randomMeeting) correctAtRandom() {
	if pick(m, true, false, false) {
		m.correctRandomSpeaker()
		return
	}

	number := 1 + pick(m, 0, 1, 2, 3, 4, 5)%len(m.state.Sittings)
	at := func(minutes ...time.Duration) time.Time {
		return m.state.Sittings[number-1].Started.Add(pick(m, minutes...) * time.Minute)
	}

	c := meeting.CorrectAttendance{
		Sitting:   number,
		Person:    m.anyMember().Person,
		As:        pick(m, attendance.Present, attendance.Absent, attendance.AttendsByPhone),
		Reason:    "private-reason",
		ConsentOf: chairman,
	}

	// A chair who is still presiding may be recorded as having left, but items that they started later show a return.
	stillPresides := c.Person == m.state.Presiding && m.state.Sittings[number-1].Ended.IsZero()
	if c.As == attendance.Present && !stillPresides {
		c.Spans = pick(
			m,
			nil,
			[]attendance.Span{{From: at(-5, 1, 12)}},
			[]attendance.Span{{To: at(1, 12)}},
			[]attendance.Span{{To: at(1, 6)}, {From: at(7, 20)}},
		)
	}

	before := m.data().Meeting
	if m.tryCommand(secretary, c) != nil {
		return
	}

	after := m.data().Meeting
	if !reflect.DeepEqual(voteResults(before), voteResults(after)) {
		m.t.Fatalf("%+v changed the result of a vote", c)
	}

	a := after.Sittings[number-1].Attendee(c.Person)
	if a.Attended != (c.As != attendance.Absent) || a.InRoom != (c.As == attendance.Present) || len(a.Away) != max(len(c.Spans)-1, 0) ||
		(len(c.Spans) > 0 && (!a.Arrived.Equal(c.Spans[0].From) || !a.Left.Equal(c.Spans[len(c.Spans)-1].To))) {
		m.t.Fatalf("after %+v, the record has %+v", c, a)
	}

	m.acceptChangedSitting(number)
}

func (m *randomMeeting) correctRandomSpeaker() {
	item := pick[meeting.ItemID](m, "fee", "road", "staff")
	notes := m.state.Secretariat[item].Notes
	if len(notes) == 0 {
		return
	}

	note := pick(m, notes...)
	who := m.anyMember()
	placement := meeting.Placement{Speaker: who.Person, At: note.At, IsTimeUnknown: note.IsTimeUnknown}
	if m.tryCommand(secretary, meeting.PlaceNote{Item: item, Note: note.ID, Placement: placement}) != nil {
		return
	}

	recorded, _ := m.data().Meeting.Item(item)
	if !slices.ContainsFunc(recorded.Entries, func(e record.Entry) bool {
		return e.Speech != nil && e.Speech.Speaker.Person == who.Person && slices.Contains(e.Speech.Notes, note.Text)
	}) {
		m.t.Fatalf("%s is not attributed to %s", note.Text, who.Person)
	}

	m.acceptChangedSitting(m.state.SittingOfNote(item, note.At))
}

// acceptChangedSitting records the current text about a corrected sitting as the text that must not change.
func (m *randomMeeting) acceptChangedSitting(number int) {
	if number <= len(m.endedSittingTexts) {
		m.endedSittingTexts[number-1] = m.documentTextAboutSitting(number)
	}
}

// checkSpeakersAttended checks that everyone who is quoted in a sitting attended it, or that the list of the absent
// points out the contradiction.
func (m *randomMeeting) checkSpeakersAttended() {
	all := m.data().Meeting
	for _, item := range all.Items {
		for _, e := range item.Entries {
			if e.Speech == nil || e.Sitting == 0 {
				continue
			}
			if a := all.Sittings[e.Sitting-1].Attendee(e.Speech.Speaker.Person); a.Member && a.Attended == a.SpokeWithoutCheckIn {
				m.t.Fatalf("sitting %d: %s spoke but is absent", e.Sitting, e.Speech.Speaker.Name)
			}
		}
	}
}

func voteResults(m record.Meeting) (out []poll.Result) {
	for _, item := range m.Items {
		for _, v := range item.Votes() {
			out = append(out, v.Result)
		}
	}
	return out
}

func TestCorrectionCanBeRepeatedAfterAVote(t *testing.T) {
	s := newCommune(t).open(sevenMembers[:6]...)
	absent := meeting.CorrectAttendance{Sitting: 1, Person: "m7", As: attendance.Absent, Reason: "Không đến", ConsentOf: chairman}
	s.mustExecute(secretary, absent)
	s.recordPresence(attendance.Present, "m7")
	s.vote("fee", "v", meeting.TemplateResolution, "Thông qua đề án", "000000.") // counts m7 as present
	s.mustExecute(secretary, absent)
	wantInDocument(t, s.documentTextsByKind()["minutes"], true, "Thành viên dự họp: 6/7")
}

func TestCorrectedSpeakerIsListedAlthoughRemovedBeforeTheSitting(t *testing.T) {
	s := newCommune(t)
	s.at(24, 7, 50).mustExecute(
		secretary,
		meeting.RecordPresence{People: []meeting.PersonID{"m7"}, As: attendance.AttendsByPhone},
		meeting.RemoveParticipant{Person: "m7"},
	)

	s.open(sevenMembers[:6]...)
	s.speak("m3", "Ý một")
	s.mustExecute(secretary, meeting.CorrectSpeaker{
		Item:    "fee",
		Note:    s.state.Secretariat["fee"].Notes[0].ID,
		Speaker: "m7",
		Reason:  "Nhầm",
	})

	if a := s.data().Meeting.Sittings[0].Attendee("m7"); !a.Attended || a.Member || a.InRoom {
		t.Errorf("got %+v, want a non-member who attended by telephone", a)
	}
}

func TestCorrectedGuestKeepsTheItem(t *testing.T) {
	s := newCommune(t).open(sevenMembers...)
	s.at(24, 9, 0).mustExecute(chairman, setItem("road", meeting.Running), meeting.SetGuestPresence{Item: "road", As: attendance.Present})
	s.at(24, 9, 40).mustExecute(chairman, setItem("road", meeting.Done), meeting.Close{})
	from := s.at(24, 9, 10).now

	s.at(25, 8, 0).mustExecute(secretary, meeting.CorrectAttendance{
		Sitting: 1,
		Person:  guest,
		As:      attendance.Present,
		Spans:   []attendance.Span{{From: from, To: from.Add(10 * time.Minute)}},
		Reason:  "Nhầm giờ",
	})

	wantInDocument(t, s.documentTextsByKind()["minutes"], true, "(dự nội dung 2 từ 09 giờ 10 đến 09 giờ 20)")
}

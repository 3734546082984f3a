package meeting_test

import (
	"fmt"
	"reflect"
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"

	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/secretariat"
	"phonghop/shared/domain/secretariat/entry"
	"phonghop/shared/text"
)

var noteCommandKinds = []string{meeting.TakeNote{}.Kind(), meeting.EditNote{}.Kind(), meeting.RemoveNote{}.Kind(),
	meeting.CorrectSpeaker{}.Kind(), meeting.CorrectAttendance{}.Kind(), meeting.WriteNote{}.Kind(), meeting.PlaceNote{}.Kind()}

// sampleNoteCommands returns one valid command of each kind for the notes on the test item "alpha".
func sampleNoteCommands() []meeting.Command {
	return []meeting.Command{
		meeting.TakeNote{Item: "alpha", Note: "n2", Text: "Thống nhất phương án 1"},
		meeting.TakeNote{Note: "n2", Text: "Chào cờ"},
		meeting.WriteNote{Item: "alpha", Note: "n2", Placement: meeting.Placement{Speaker: member}, Text: "Đồng ý"},
		meeting.PlaceNote{Item: "gamma", Note: "n1", Placement: meeting.Placement{Speaker: delegate}},
		meeting.EditNote{Item: "alpha", Note: "n1", Text: "Đề nghị làm rõ số liệu thu"},
		meeting.RemoveNote{Item: "alpha", Note: "n1"},
		meeting.CorrectSpeaker{Item: "alpha", Note: "n1", Speaker: chair, Reason: "Ghi nhầm"},
		meeting.CorrectAttendance{Sitting: 1, Person: delegate, As: attendance.Present, Reason: "Quên điểm danh"},
	}
}

// A secretary's note automatically records its time and the person who was speaking then, even if the note reaches the
// server late.
func TestNoteRecordsSpeaker(t *testing.T) { // [C30]
	w := newMeetingWithSpeaker(t)
	take := func(id secretariat.NoteID, at time.Time) secretariat.Note {
		w.mustDo(t, secretary, meeting.TakeNote{Item: "alpha", Note: id, At: at, Text: "Ý kiến  " + string(id)})
		n, _ := w.state.Secretariat["alpha"].Note(id)
		return n
	}

	heard := w.now
	if n := take("a", time.Time{}); n.Speaker != delegate || !n.At.Equal(w.now) || n.By != secretary || n.Text != "Ý kiến a" {
		t.Errorf("%+v", n)
	}

	w.mustDo(t, chair, meeting.GiveFloor{Item: "alpha", To: member})
	if n := take("b", time.Time{}); n.Speaker != member {
		t.Errorf("of the next speaker: %+v", n)
	}

	w.mustDo(t, chair, meeting.SetItemState{Item: "alpha", To: meeting.Done})
	if n := take("c", heard); n.Speaker != delegate || !n.At.Equal(heard) {
		t.Errorf("written down later: %+v", n)
	}
	if n := take("d", time.Time{}); n.Speaker != "" {
		t.Errorf("after the item: %+v", n)
	}
	if n := take("e", w.now.Add(time.Hour)); !n.At.Equal(w.now) {
		t.Errorf("by a clock that is ahead: %+v, now %v", n, w.now)
	}

	order := ""
	for _, n := range w.state.Secretariat["alpha"].Notes {
		order += string(n.ID)
	}

	if order != "cabde" {
		t.Errorf("in the order %s", order)
	}
}

func TestConcurrentNotes(t *testing.T) { // [C30]
	w := newMeetingWithSpeaker(t)
	one := meeting.TakeNote{Item: "alpha", Note: "a", Text: "Một"}
	two := meeting.TakeNote{Item: "alpha", Note: "b", Text: "Hai"}
	w.mustDo(t, secretary, one)
	w.mustDo(t, secondSecretary, two)
	if again := w.mustDo(t, secondSecretary, two); len(again) != 0 {
		t.Error("a note sent twice is there twice")
	}

	wantRefusal(t, w, secondSecretary, one, meeting.IDAlreadyUsed)
	before, _ := w.state.Secretariat["alpha"].Note("a")
	w.mustDo(t, secondSecretary, meeting.WriteNote{Item: "alpha", Note: "a", Text: "Mốt", Replaces: text.BaseOf("Một")})

	after, _ := w.state.Secretariat["alpha"].Note("a")
	if after.Text != "Mốt" ||
		after.By != secretary ||
		after.EditedBy != secondSecretary ||
		!after.At.Equal(before.At) ||
		after.Speaker != before.Speaker {
		t.Errorf("corrected: %+v", after)
	}

	w.mustDo(t, secretary, meeting.RemoveNote{Item: "alpha", Note: "b", Replaces: text.BaseOf("Hai")})
	if gone := w.mustDo(t, secondSecretary, meeting.RemoveNote{Item: "alpha", Note: "b"}); len(gone) != 0 {
		t.Error("removed twice")
	}

	wantRefusal(t, w, secondSecretary, meeting.EditNote{Item: "alpha", Note: "b", Text: "Hai"}, meeting.NotFound)
	if all := w.state.Secretariat["alpha"].Notes; len(all) != 1 {
		t.Errorf("%+v", all)
	}
}

func TestNotesAreBounded(t *testing.T) {
	w := newMeetingWithSpeaker(t)
	for name, c := range map[string]meeting.TakeNote{
		"nothing":  {Note: "a", Text: " \n "},
		"too much": {Note: "a", Text: strings.Repeat("ế", secretariat.MaxNoteText+1)},
		"no id":    {Text: "Một"},
		"no time":  {Note: "a", Text: "Một", At: time.Date(1970, 1, 1, 0, 0, 0, 0, time.UTC)},
	} {
		if _, err := w.do(secretary, c); refusalCode(err) != meeting.Invalid {
			t.Errorf("%s: %v", name, err)
		}
	}

	many := secretariat.State{}
	for n := range secretariat.MaxNotes - 1 {
		many.Notes = append(many.Notes, secretariat.Note{ID: secretariat.NoteID(fmt.Sprint(n))})
	}

	w.state.Secretariat = map[meeting.ItemID]secretariat.State{"gamma": many}
	w.mustDo(t, secretary, meeting.TakeNote{Note: "last", Text: "Một"})
	wantRefusal(t, w, secretary, meeting.TakeNote{Item: "alpha", Note: "more", Text: "Hai"}, meeting.TooMany)
	w.state.Secretariat = map[meeting.ItemID]secretariat.State{"alpha": {NotesBytes: secretariat.MaxNotesSize - 10}}
	wantRefusal(t, w, secretary, meeting.TakeNote{Item: "alpha", Note: "more", Text: "Hai"}, meeting.TooMany)
}

// genSecretariatField generates a random, usually valid, value for a field of a note or service request.
func genSecretariatField(t *rapid.T, typ reflect.Type, field string) (v any) {
	switch typ {
	case reflect.TypeFor[secretariat.NoteID]():
		v = rapid.SampledFrom([]secretariat.NoteID{"", "n1", "n1", "n2", "n2", "no such"}).Draw(t, field)
	case reflect.TypeFor[text.Base]():
		v = rapid.SampledFrom([]text.Base{"", text.BaseOf("Một"), text.BaseOf("Hai"), "odd"}).Draw(t, field)
	case reflect.TypeFor[entry.Source]():
		v = rapid.SampledFrom([]entry.Source{{}, {}, {}, {Evidence: entry.Phone, At: meetingStartTime}, {Evidence: "odd"}}).Draw(t, field)
	case reflect.TypeFor[secretariat.Fact]():
		v = rapid.SampledFrom([]secretariat.Fact{secretariat.FactReply, secretariat.FactItem, secretariat.FactConclusion}).Draw(t, field)
	case reflect.TypeFor[secretariat.ServiceRequestID]():
		v = rapid.SampledFrom([]secretariat.ServiceRequestID{"", "c1", "c1", "c2", "c2", "c3"}).Draw(t, field)
	case reflect.TypeFor[secretariat.AnnouncementID]():
		v = rapid.SampledFrom([]secretariat.AnnouncementID{"", "w1", "w1", "w2"}).Draw(t, field)
	case reflect.TypeFor[secretariat.SubmissionID]():
		v = rapid.SampledFrom([]secretariat.SubmissionID{"", "p1", "p1", "p2", "p3"}).Draw(t, field)
	case reflect.TypeFor[secretariat.SubmissionState]():
		v = rapid.SampledFrom([]secretariat.SubmissionState{
			secretariat.Submitted,
			secretariat.Accepted,
			secretariat.Returned,
			secretariat.Retracted,
			"odd",
		}).Draw(t, field)
	case reflect.TypeFor[secretariat.ServiceKind]():
		v = rapid.SampledFrom([]secretariat.ServiceKind{
			secretariat.ServiceKindWater,
			secretariat.ServiceKindPen,
			secretariat.ServiceKindQuestion,
			"odd",
		}).Draw(t, field)
	case reflect.TypeFor[secretariat.ServiceState]():
		v = rapid.SampledFrom([]secretariat.ServiceState{
			secretariat.ServiceRequestNew,
			secretariat.ServiceRequestSeen,
			secretariat.ServiceRequestDone,
			secretariat.ServiceRequestWithdrawn,
			"odd",
		}).Draw(t, field)
	}

	return v
}

package meeting_test

import (
	"testing"
	"time"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
)

var (
	minutesRef      = meeting.OfficialRef{Type: official.Minutes}
	noticeRef       = meeting.OfficialRef{Type: official.Notice}
	commentDeadline = meetingStartTime.Add(48 * time.Hour)
)

func fakeFile(c string, size int64) official.File {
	return official.File{Hash: fakeHash(c), Pages: 2, Bytes: size}
}

// doTrusted runs a command as an HTTP handler gives it for the person.
func (w *meetingFixture) doTrusted(who meeting.PersonID, c meeting.Command) ([]meeting.Event, error) {
	w.now = w.now.Add(time.Second)
	events, err := meeting.Decide(w.state, meeting.Actor{Person: who, IsServer: true}, c, w.now)
	for _, e := range events {
		w.state = meeting.Apply(w.state, e)
	}
	w.events = append(w.events, events...)
	return events, err
}

func (w *meetingFixture) mustDoTrusted(t testing.TB, who meeting.PersonID, c meeting.Command) {
	t.Helper()
	if _, err := w.doTrusted(who, c); err != nil {
		t.Fatalf("%s by %s: %v", c.Kind(), who, err)
	}
}

func submitCommand(ref meeting.OfficialRef, version int) meeting.SubmitOfficial {
	return meeting.SubmitOfficial{OfficialRef: ref, Version: version, File: fakeFile("1", 100), TextDigest: fakeHash("d"), Symbol: "BB-UBND"}
}

func approveCommand(ref meeting.OfficialRef, version int) meeting.ApproveOfficial {
	return meeting.ApproveOfficial{OfficialRef: ref, Version: version, Hash: fakeHash("1"), TextDigest: fakeHash("d")}
}

// submitSampleDocuments leaves a closed meeting with minutes that are open for comments, and an approved notice.
func submitSampleDocuments(t testing.TB, w *meetingFixture) {
	submit := submitCommand(minutesRef, 1)
	submit.Until = commentDeadline
	w.mustDoTrusted(t, secretary, submit)
	w.mustDoTrusted(t, secretary, submitCommand(noticeRef, 1))
	w.mustDoTrusted(t, chair, approveCommand(noticeRef, 1))
}

// sampleOfficialCommands returns one command of each kind that is valid after submitSampleDocuments.
func sampleOfficialCommands() []meeting.Command {
	return []meeting.Command{
		meeting.RequestOfficialComments{OfficialRef: minutesRef, Version: 1, Until: commentDeadline.Add(time.Hour)},
		meeting.CommentOnOfficial{OfficialRef: minutesRef, Version: 1, ID: "k1", Text: "Sai số liệu"},
		meeting.ReturnOfficial{OfficialRef: minutesRef, Version: 1, Hash: fakeHash("1"), Reason: "Thiếu ý kiến"},
		meeting.CorrectOfficial{OfficialRef: noticeRef, Version: 1, Reason: "Sai thời hạn"},
	}
}

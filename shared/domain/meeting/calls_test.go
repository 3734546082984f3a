package meeting_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/secretariat"
)

// sampleServiceCommands returns one valid command of each kind for service requests and announcements. The commands
// assume that the test guest has already requested water.
func sampleServiceCommands() []meeting.Command {
	return []meeting.Command{
		meeting.RequestService{Call: "c2", Type: secretariat.ServiceKindPen},
		meeting.SetServiceState{Call: "c1", State: secretariat.ServiceRequestSeen},
		meeting.SetServiceState{Call: "c1", State: secretariat.ServiceRequestWithdrawn},
		meeting.Announce{Notice: "w1", Text: "Nghỉ giải lao 15 phút"},
		meeting.Announce{Notice: "w1", To: member, Text: "Mời đồng chí ra gặp văn phòng"},
	}
}

func serviceState(w *meetingFixture, who meeting.PersonID, id secretariat.ServiceRequestID) secretariat.ServiceState {
	mine, _ := w.state.Inboxes[who].ServiceRequests.Find(id)
	theirs, _ := w.state.Secretariat[""].ServiceRequests.Find(id)
	if mine != theirs {
		return "told apart"
	}
	return mine.State
}

func TestRequesterSeesServiceState(t *testing.T) { // [C31]
	w := newOpenMeeting(t)
	w.mustDo(t, delegate, meeting.RequestService{Call: "c1", Type: secretariat.ServiceKindWater})
	if again := w.mustDo(t, delegate, meeting.RequestService{Call: "c9", Type: secretariat.ServiceKindWater}); len(again) != 0 {
		t.Error("who waits for water calls for it twice")
	}

	w.mustDo(t, delegate, meeting.RequestService{Call: "c2", Type: secretariat.ServiceKindQuestion, Text: "Tài liệu mục 5 ở đâu?"})
	for _, e := range w.events {
		_, called := e.Body.(meeting.ServiceRequested)
		if called && e.Stream != meeting.SecretariatStream("") && e.Stream != meeting.InboxStream(delegate) {
			t.Errorf("others read %+v", e)
		}
	}

	w.mustDo(t, secondSecretary, meeting.SetServiceState{Call: "c1", State: secretariat.ServiceRequestSeen})
	if got := serviceState(w, delegate, "c1"); got != secretariat.ServiceRequestSeen {
		t.Errorf("seen: %q", got)
	}

	w.mustDo(t, secretary, meeting.SetServiceState{Call: "c1", State: secretariat.ServiceRequestDone})
	late := w.mustDo(t, delegate, meeting.SetServiceState{Call: "c1", State: secretariat.ServiceRequestWithdrawn})
	if len(late) != 0 || serviceState(w, delegate, "c1") != secretariat.ServiceRequestDone {
		t.Error("what is done is withdrawn")
	}

	wantRefusal(t, w, member, meeting.SetServiceState{Call: "c2", State: secretariat.ServiceRequestWithdrawn}, meeting.NotAllowed)
	w.mustDo(t, delegate, meeting.SetServiceState{Call: "c2", State: secretariat.ServiceRequestWithdrawn})
	if w.state.Secretariat[""].ServiceRequests.CountPending() != 0 {
		t.Errorf("%+v wait", w.state.Secretariat[""].ServiceRequests)
	}
}

func TestServiceRequestAndAnnouncementLimits(t *testing.T) { // [C31] [C32]
	w := newOpenMeeting(t)
	for name, c := range map[string]meeting.Command{
		"no such kind": meeting.RequestService{Call: "c", Type: "tea"},
		"water, text":  meeting.RequestService{Call: "c", Type: secretariat.ServiceKindWater, Text: "ngay"},
		"no question":  meeting.RequestService{Call: "c", Type: secretariat.ServiceKindQuestion},
		"a speech": meeting.RequestService{
			Call: "c",
			Type: secretariat.ServiceKindQuestion,
			Text: strings.Repeat("ế", secretariat.MaxServiceTextLen+1),
		},
		"no id":        meeting.RequestService{Type: secretariat.ServiceKindWater},
		"to two":       meeting.Announce{Notice: "w", Item: "alpha", To: member, Text: "Một"},
		"nothing said": meeting.Announce{Notice: "w"},
	} {
		if _, err := w.do(secretary, c); refusalCode(err) != meeting.Invalid {
			t.Errorf("%s: %v", name, err)
		}
	}

	for n := range secretariat.MaxRecent {
		w.mustDo(t, delegate, meeting.RequestService{
			Call: secretariat.ServiceRequestID(fmt.Sprint(n)),
			Type: secretariat.ServiceKindQuestion,
			Text: fmt.Sprint(n),
		})
		w.mustDo(t, chair, meeting.Announce{Notice: secretariat.AnnouncementID(fmt.Sprint(n)), Text: fmt.Sprint(n)})
	}

	call := meeting.RequestService{Call: "more", Type: secretariat.ServiceKindPen}
	tell := meeting.Announce{Notice: "more", Text: "Nữa"}
	wantRefusal(t, w, delegate, call, meeting.TooMany)
	wantRefusal(t, w, chair, tell, meeting.TooMany)
	w.mustDo(t, member, call) // the limit is per person
	w.now = w.now.Add(secretariat.RateLimitWindow)
	call.Call = "later"
	w.mustDo(t, delegate, call)
	w.mustDo(t, chair, tell)
}

func TestAnnouncementReachesOnlyItsRecipients(t *testing.T) { // [C32]
	w := newOpenMeeting(t)
	w.mustDo(t, secretary, meeting.Announce{Notice: "a", Text: "Cho tất cả"})
	w.mustDo(t, chair, meeting.Announce{Notice: "b", Item: "alpha", Text: "Cho nội dung này"})
	one := meeting.Announce{Notice: "c", To: member, Text: "Riêng"}
	w.mustDo(t, secondSecretary, one)
	if again := w.mustDo(t, secondSecretary, one); len(again) != 0 {
		t.Error("sent twice, told twice")
	}

	wantRefusal(t, w, chair, meeting.Announce{Notice: "d", Item: "beta", Text: "Chưa mời"}, meeting.NotFound)
	wantRefusal(t, w, chair, meeting.Announce{Notice: "d", To: meetingProjector, Text: "Màn hình"}, meeting.NotFound)
	all := w.state.Announcements
	item := w.state.Contents["alpha"].Announcements

	mine := w.state.Inboxes[member].Announcements
	if len(all) != 1 || len(item) != 1 || len(mine) != 1 ||
		mine[0].By != secondSecretary || !mine[0].At.Before(w.now.Add(time.Second)) {
		t.Errorf("%+v, %+v, %+v", all, item, mine)
	}
}

package screen

import (
	"slices"
	"testing"

	"phonghop/client/internal/agenda"
	"phonghop/client/internal/device"
	"phonghop/client/internal/session"
	"phonghop/client/internal/ui/words"
	"phonghop/shared/meeting"
)

// A big screen is there again after every start, without a PIN; people's names leave a device that they do not call their own.
func TestABigScreenStaysSignedIn(t *testing.T) {
	f := &fake{stage: device.StageSignIn, signIn: signInView()}
	s := newStand(t, f, vi(1), tablet)
	in := s.top().(*signIn)
	for _, p := range []struct {
		who    meeting.PersonID
		shared bool
	}{{"hoa", true}, {"big", false}, {"hoa", true}} {
		if in.choose(p.who); in.shared != p.shared {
			t.Errorf("%s: shared %v", p.who, in.shared)
		}
	}
}

// Who prepares meetings is told how to begin, and is not left to wait for himself.
func TestTheFirstMeeting(t *testing.T) {
	f := inside()
	f.meetings = agenda.MeetingsView{Status: agenda.Status{Link: session.Live}, Me: hoa, Loaded: true, CanCreate: true}
	s := newStand(t, f, vi(1), tablet)
	if !s.shows(words.T("meetings.none_prepare")) || s.shows(words.T("meetings.none_help")) {
		t.Error("the secretary waits for the secretary")
	}
	f.meetings.CanCreate = false
	s.Update()
	if !s.shows(words.T("meetings.none_help")) {
		t.Error("others are not told to wait")
	}
}

// Of several documents the console offers the choice; a single one that is presented it opens at once.
func TestTheConsoleLeadsToEveryDocument(t *testing.T) {
	f := inside()
	s := newStand(t, f, vi(1), tablet)
	at := f.meeting.Presenting.Position.Item
	i := slices.IndexFunc(f.meeting.Items, func(r agenda.ItemRow) bool { return r.ID == at })
	if i < 0 || len(f.meeting.Items[i].Documents) < 2 {
		t.Fatal("the sample has no item with several documents that is presented")
	}
	s.readFor("m", at, "")
	if _, ok := s.top().(*item); !ok {
		t.Errorf("led to %T", s.top())
	}
	s.pop()
	f.meeting.Items = slices.Clone(f.meeting.Items)
	f.meeting.Items[i].Documents = f.meeting.Items[i].Documents[:1]
	s.readFor("m", at, "")
	if _, ok := s.top().(*reader); !ok {
		t.Errorf("led to %T", s.top())
	}
}

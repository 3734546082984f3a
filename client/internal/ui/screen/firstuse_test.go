package screen

import (
	"slices"
	"testing"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/shared/domain/meeting"
)

// A projector account stays signed in across restarts. For people the device is shared by default.
func TestProjectorAccountStaysSignedIn(t *testing.T) {
	f := &fakeActions{stage: device.StageSignIn, signIn: sampleSignIn()}
	s := newHarness(t, f, viOptions(1), tablet)
	in := s.top().(*signInPage)
	for _, p := range []struct {
		who    meeting.PersonID
		shared bool
	}{{"hoa", true}, {"big", false}, {"hoa", true}} {
		if in.choose(p.who); in.shared != p.shared {
			t.Errorf("%s: shared %v", p.who, in.shared)
		}
	}
}

// A user who can create meetings is told how to start, not to wait for an invitation.
func TestEmptyListExplainsHowToCreateMeeting(t *testing.T) {
	f := signedInFake()
	f.meetings = agenda.MeetingsView{Status: agenda.Status{Link: session.Live}, Me: hoa, Loaded: true, CanCreate: true}
	s := newHarness(t, f, viOptions(1), tablet)
	if !s.shows(i18n.T("meetings.none_prepare")) || s.shows(i18n.T("meetings.none_help")) {
		t.Error("the secretary waits for the secretary")
	}
	f.meetings.CanCreate = false
	s.Update()
	if !s.shows(i18n.T("meetings.none_help")) {
		t.Error("others are not told to wait")
	}
}

// The console lists the documents if there are several, and opens a single presented one directly.
func TestTheConsoleLeadsToEveryDocument(t *testing.T) {
	f := signedInFake()
	s := newHarness(t, f, viOptions(1), tablet)
	at := f.meeting.Presenting.Position.Item
	i := slices.IndexFunc(f.meeting.Items, func(r agenda.ItemRow) bool { return r.ID == at })
	if i < 0 || len(f.meeting.Items[i].Documents) < 2 {
		t.Fatal("the sample has no item with several documents that is presented")
	}
	s.openFromConsole("m", at, "")
	if _, ok := s.top().(*itemPage); !ok {
		t.Errorf("led to %T", s.top())
	}
	s.pop()
	f.meeting.Items = slices.Clone(f.meeting.Items)
	f.meeting.Items[i].Documents = f.meeting.Items[i].Documents[:1]
	s.openFromConsole("m", at, "")
	if _, ok := s.top().(*readerPage); !ok {
		t.Errorf("led to %T", s.top())
	}
}

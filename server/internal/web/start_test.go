package web_test

import (
	"net/http"
	"net/url"
	"slices"
	"strings"
	"testing"
	"time"

	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/security"
	"phonghop/shared/protocol"
)

// startTransport sends requests as the client's start page does, and remembers the last response.
type startTransport struct {
	http.RoundTripper
	etag, idleLimit string
	cookies         []*http.Cookie
}

func (t *startTransport) RoundTrip(r *http.Request) (*http.Response, error) {
	r.Header.Set("X-Phonghop-Start", "poll")
	r.Header.Set(protocol.DeviceKeyHeader, "secret")
	r.Header.Set("If-None-Match", t.etag)

	resp, err := t.RoundTripper.RoundTrip(r)
	if err == nil {
		t.etag = resp.Header.Get("ETag")
		t.cookies = append(t.cookies, resp.Cookies()...)
		t.idleLimit = resp.Header.Get("X-Phonghop-Idle-Limit")
	}

	return resp, err
}

func newStartPage(t *testing.T, r *servertest.Room) (*noScriptBrowser, *startTransport) {
	t.Helper()
	b := newNoScriptBrowser(t, r)
	start := &startTransport{RoundTripper: b.http.Transport}
	b.http.Transport = start
	return b, start
}

func signInOnStartPage(t *testing.T, r *servertest.Room, person, usage string) (*noScriptBrowser, *startTransport) {
	t.Helper()
	b, start := newStartPage(t, r)
	form := url.Values{"person": {person}, "pin": {servertest.PIN}, "usage": {usage}, "device": {"tablet-7"}}
	status, page := b.send("/read/sign-in", form, b.baseURL)
	if status != http.StatusOK || !strings.Contains(page, `data-person="`+person+`"`) {
		t.Fatalf("sign in: %d %s", status, page)
	}
	return b, start
}

func TestStartPageSignsInAsTheClientsDevice(t *testing.T) { // [H6]
	r := servertest.New(t)
	secretary := newSignedInDevice(t, r, servertest.Secretary)
	for usage, isShared := range map[string]bool{"personal": false, "shared": true, "": true} {
		b, start := signInOnStartPage(t, r, servertest.Delegate, usage)
		if _, me := b.open("/v1/me"); strings.Contains(me, `"shared_device":true`) != isShared {
			t.Errorf("%q: the client is told %s", usage, me)
		}
		if got := secretary.listSignIns("person=delegate")[0].Device; got.ID != "tablet-7" || got.Shared != isShared {
			t.Errorf("%q: signed in on %+v", usage, got)
		}
		if len(start.cookies) != 1 || start.cookies[0].Expires.IsZero() != isShared {
			t.Errorf("%q: cookies %v", usage, start.cookies)
		}
	}
}

func TestVoteStatusListsLoadingBrowsers(t *testing.T) { // [Q7]
	r := servertest.New(t)
	h := newVoteFixture(t, r, 2)
	b, _ := signInOnStartPage(t, r, "voter-00", "personal")
	path := "/read/" + testMeetingID + "/now"
	b.open(path)
	if status, _ := b.open(path); status != http.StatusNotModified {
		t.Errorf("an unchanged page: %d", status)
	}

	h.openVote("v", poll.NamesShownLive)
	for _, path := range []string{path, "/read/" + testMeetingID, "/read"} {
		if _, page := b.open(path); !strings.Contains(page, "Phiếu sẽ hiện") {
			t.Errorf("%s does not announce the vote: %s", path, page)
		}
	}

	loading := func(d *testDevice) []poll.PersonID {
		var view protocol.VoteView
		d.callJSON("GET", votesPath+"v", nil, &view)
		return view.Loading
	}
	if got := loading(h.chair); !slices.Equal(got, []poll.PersonID{"voter-00"}) || len(loading(h.members[1])) > 0 {
		t.Errorf("the chair sees %v loading, and a member %v", got, loading(h.members[1]))
	}

	r.AdvanceClock(11 * time.Second)
	if got := loading(h.chair); len(got) > 0 {
		t.Errorf("after the browser was closed, the chair sees %v loading", got)
	}
}

func TestStartPageLeavesALostDeviceToTheClient(t *testing.T) { // [H6]
	r := servertest.New(t)
	b, _ := signInOnStartPage(t, r, servertest.Delegate, "personal")
	admin := newSignedInDevice(t, r, servertest.Secretary)
	admin.callJSON("DELETE", "/v1/people/"+servertest.Delegate+"/devices/"+admin.devicesOf(servertest.Delegate)[0].ID, nil, nil)

	for _, path := range []string{"/read", "/read/sign-in"} {
		if status, page := b.open(path); status != http.StatusConflict || page != "" {
			t.Errorf("%s: %d %s", path, status, page)
		}
	}

	form := url.Values{"person": {servertest.Chair}, "pin": {servertest.PIN}, "device": {"tablet-7"}}
	if status, _ := b.send("/read/sign-in", form, b.baseURL); status != http.StatusConflict {
		t.Errorf("a new sign-in: %d", status)
	}
}

func TestStartPageAtLevel3(t *testing.T) { // [G31] [G33] [G35]
	r := servertest.New(t)
	prepareMeeting(t, r)
	s := newStrictRoom(t, r, security.Level3)

	b, start := newStartPage(t, r)
	if _, page := b.open("/read"); strings.Contains(page, "Đỗ Khắc Tường") {
		t.Error("an unapproved device sees the names")
	}

	form := url.Values{
		"name":    {"Đỗ Khắc Tường"},
		"pin":     {servertest.PIN},
		"new_pin": {ownPIN},
		"again":   {ownPIN},
		"usage":   {"personal"},
		"device":  {"tablet-7"},
	}

	_, page := b.send("/read/sign-in", form, b.baseURL)
	var list protocol.Security
	s.admin.callJSON("GET", "/v1/security", nil, &list)
	if d := list.Devices[0]; d.Approved || !strings.Contains(page, d.Code) {
		t.Fatalf("the page lacks the code of %+v: %s", d, page)
	}

	s.admin.callJSON("PUT", "/v1/security/devices/"+list.Devices[0].ID, nil, nil)
	if _, page := b.send("/read/sign-in", form, b.baseURL); !strings.Contains(page, `data-person="`+servertest.Chair) ||
		start.idleLimit != "300" {
		t.Fatalf("after the approval, with an idle limit of %q: %s", start.idleLimit, page)
	}

	client := newSignedInDevice(t, r, "")
	client.token = start.cookies[0].Value
	client.runCommand(testMeetingID, meeting.OpenSitting{})
	b.open("/read")
	if start.idleLimit != "0" {
		t.Errorf("the idle limit during a sitting is %q", start.idleLimit)
	}
}

func TestStartPageSendsTheSetupOfTOTPToTheClient(t *testing.T) { // [G32]
	r := servertest.New(t)
	err := r.Services().Registry.Roster().Do(t.Context(), roster.Actor{IsOwner: true}, roster.SetProfile{Profile: security.Level2})
	if err != nil {
		t.Fatal(err)
	}

	b, _ := newStartPage(t, r)
	form := url.Values{
		"person":  {servertest.Secretary},
		"pin":     {servertest.PIN},
		"new_pin": {adminPassword},
		"again":   {adminPassword},
		"device":  {"tablet-7"},
	}
	if _, page := b.send("/read/sign-in", form, b.baseURL); strings.Count(page, "Đăng nhập cách khác") != 2 {
		t.Errorf("the error does not name the link to the client: %s", page)
	}
}

func TestListOfSeveralRunningMeetingsHasNoCheckIn(t *testing.T) { // [C20]
	r := servertest.New(t)
	h := newVoteFixture(t, r, 1)

	b, _ := signInOnStartPage(t, r, servertest.Delegate, "personal")
	if _, page := b.open("/read/" + testMeetingID); !strings.Contains(page, "/check-in") {
		t.Fatalf("the agenda has no check-in: %s", page)
	}
	if _, page := b.open("/read"); !strings.Contains(page, "/check-in") {
		t.Fatalf("the list of one running meeting has no check-in: %s", page)
	}

	h.secretary.runCommand("other", meeting.Create{Description: meeting.Description{Title: "Họp giao ban"}})
	for _, p := range []meeting.Participant{
		{Person: servertest.Chair, Roles: []meeting.Role{meeting.Chair}},
		{Person: servertest.Delegate},
		{Person: "voter-00"},
	} {
		h.secretary.runCommand("other", meeting.SetParticipant{Participant: p})
	}

	h.secretary.runCommand("other", meeting.AddItem{ID: "first", Type: meeting.ItemReport, Details: meeting.ItemDetails{Title: "Báo cáo"}})
	h.secretary.runCommand("other", meeting.Publish{})
	h.chair.runCommand("other", meeting.OpenSitting{})
	if _, page := b.open("/read"); strings.Contains(page, "/check-in") || strings.Count(page, "data-now") != 2 {
		t.Errorf("the list of two running meetings: %s", page)
	}

	h.openVote("v", poll.NamesShownLive)
	voter := newNoScriptBrowser(t, r)
	voter.signIn("voter-00")
	if _, page := voter.open("/read"); !strings.Contains(page, "(Phiên họp thường kỳ)") {
		t.Errorf("the notice of the vote does not name its meeting: %s", page)
	}
}

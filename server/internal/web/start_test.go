package web_test

import (
	"net/http"
	"net/url"
	"slices"
	"strings"
	"testing"
	"time"

	"phonghop/server/servertest"
	"phonghop/shared/domain/poll"
	"phonghop/shared/protocol"
)

// startTransport sends requests as the client's start page does, and remembers the last response.
type startTransport struct {
	http.RoundTripper
	etag    string
	cookies []*http.Cookie
}

func (t *startTransport) RoundTrip(r *http.Request) (*http.Response, error) {
	r.Header.Set("X-Phonghop-Start", "poll")
	r.Header.Set(protocol.DeviceKeyHeader, "secret")
	r.Header.Set("If-None-Match", t.etag)
	resp, err := t.RoundTripper.RoundTrip(r)
	if err == nil {
		t.etag, t.cookies = resp.Header.Get("ETag"), append(t.cookies, resp.Cookies()...)
	}
	return resp, err
}

func signInOnStartPage(t *testing.T, r *servertest.Room, person, usage string) (*noScriptBrowser, *startTransport) {
	t.Helper()
	b := newNoScriptBrowser(t, r)
	start := &startTransport{RoundTripper: b.http.Transport}
	b.http.Transport = start
	form := url.Values{"person": {person}, "pin": {servertest.PIN}, "usage": {usage}, "device": {"tablet-7"}}
	if status, page := b.send("/read/sign-in", form, b.baseURL); status != http.StatusOK || !strings.Contains(page, `data-person="`+person+`"`) {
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

func TestWhoeverRunsAVoteSeesWhichBrowsersAreLoading(t *testing.T) { // [Q7]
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

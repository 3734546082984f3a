package browser

import (
	"context"
	"crypto/tls"
	"net/url"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/network"

	"phonghop/shared/discovery"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/keypin"
	"phonghop/test/harness"
	"phonghop/test/prereq"
)

// desktopAndBrowserMeeting is a meeting with the chair in a desktop window and two delegates in browsers.
type desktopAndBrowserMeeting struct {
	*testServer
	chairEnv                  *harness.Env
	chairWindow               *harness.Window
	portraitTab, landscapeTab *browserTab
	referencePages            referencePages
}

// joinURL returns the URL in the room's QR code.
func (srv *testServer) joinURL() string {
	srv.t.Helper()
	key := keypin.New(keypin.Fingerprint{})

	conn, err := tls.Dial("tcp", strings.TrimPrefix(srv.url, "https://"), keypin.ClientConfig(key)) // learns the server's key
	if err != nil {
		srv.t.Fatal(err)
	}

	_ = conn.Close()
	at, err := url.Parse(srv.url)
	if err != nil {
		srv.t.Fatal(err)
	}

	port, err := strconv.ParseUint(at.Port(), 10, 16)
	if err != nil {
		srv.t.Fatal(err)
	}

	return discovery.Address{Host: at.Hostname(), Port: uint16(port), Fingerprint: key.Fingerprint()}.JoinURL()
}

// peopleWithRole returns the sample users with a role, in order of precedence.
func (srv *testServer) peopleWithRole(role string) (out []person) {
	for _, p := range srv.people {
		if p.Role == role {
			out = append(out, p)
		}
	}
	return out
}

// buildInspectableClient builds the desktop client that reports its visible elements, or skips the test if the X11
// tools are missing.
func buildInspectableClient(t *testing.T) (dir string) {
	t.Helper()
	if testing.Short() {
		t.Skip("tests in real windows take minutes")
	}

	prereq.SkipOrFailIfMissing(t, harness.CheckScreenTools())
	program, err := sharedFixtures.Client()
	if err != nil {
		t.Fatal(err)
	}

	return filepath.Dir(program)
}

// newDesktopAndBrowserMeeting starts a server and the chair's window.
func newDesktopAndBrowserMeeting(t *testing.T) *desktopAndBrowserMeeting {
	t.Helper()
	chromiumPath(t)
	programs := buildInspectableClient(t)
	s := &desktopAndBrowserMeeting{testServer: startServer(t)}

	dir, err := os.MkdirTemp("", "sitting-") // t.TempDir is too long for socket paths
	if err != nil {
		t.Fatal(err)
	}

	s.chairEnv = &harness.Env{Dir: dir, BinDir: programs, StepTimeout: waitTimeout, Logf: t.Logf}
	t.Cleanup(func() {
		s.chairEnv.StopAll()
		if err := os.RemoveAll(dir); err != nil {
			t.Error(err)
		}
	})

	s.testServer.signInChair() // only to read the meeting's state
	st := s.meetingState()
	s.item = st.Agenda[0]
	d := st.Contents[s.item].Documents[0]
	s.presentedPage = meeting.PageRef{Document: d.ID, Version: d.LatestVersion().Number, Page: 1}
	s.referencePages = s.renderReferencePages()
	p := s.personWithRole("chair")
	s.chairWindow, err = s.chairEnv.OpenWindow(t.Context(), harness.WindowSpec{Name: "chair", Role: "chair", Width: 1280, Height: 800},
		"--server", s.joinURL(), "--as", p.ID, "--pin", p.PIN, "--data", filepath.Join(dir, "chair"))
	s.must(err)

	return s
}

// must fails the test, with a screenshot of the chair's window, if err is not nil.
func (s *desktopAndBrowserMeeting) must(err error) {
	s.t.Helper()
	if err == nil {
		return
	}
	s.saveScreenshot("-failed")
	s.t.Fatal(err)
}

// saveScreenshot saves a screenshot of the chair's window if PHONGHOP_PICTURES is set.
func (s *desktopAndBrowserMeeting) saveScreenshot(name string) {
	s.t.Helper()
	folder := os.Getenv("PHONGHOP_PICTURES")
	if folder == "" || s.chairWindow == nil {
		return
	}

	var err error
	if s.chairWindow.LastScreenshot, err = s.chairWindow.Screenshot(context.Background()); err == nil {
		err = s.chairWindow.SaveScreenshot(folder, name)
	}
	if err != nil {
		s.t.Logf("screenshot of the chair's window: %v", err)
	}
}

// tap taps a text in the chair's window.
func (s *desktopAndBrowserMeeting) tap(text string) {
	s.t.Helper()
	s.must(s.chairWindow.Tap(s.t.Context(), text))
}

// waitForText waits until the chair's window shows the text.
func (s *desktopAndBrowserMeeting) waitForText(text string) {
	s.t.Helper()
	_, err := s.chairWindow.Find(s.t.Context(), text)
	s.must(err)
}

// press taps a button in the chair's window once, and waits until it is gone.
func (s *desktopAndBrowserMeeting) press(label string) {
	s.t.Helper()
	s.must(s.chairWindow.PressLastButton(s.t.Context(), label))
}

// waitBothTabsShowPage waits until both tabs show a page.
func (s *desktopAndBrowserMeeting) waitBothTabsShowPage(page int) {
	s.t.Helper()
	for _, b := range []*browserTab{s.landscapeTab, s.portraitTab} {
		b.waitForPage(s.referencePages, page)
	}
}

// turnPages turns pages in the chair's window. After each turn it waits until the server has recorded the new page.
func (s *desktopAndBrowserMeeting) turnPages(from, to int) {
	s.t.Helper()
	for n := from + 1; n <= to; n++ {
		s.tap(label("reader.next"))
		s.waitUntilPagePresented(s.portraitTab, n)
	}
}

// setOffline disconnects this tab from the network, or reconnects it. Other tabs are not affected.
func (b *browserTab) setOffline(offline bool) {
	b.t.Helper()
	callCDP(b, network.EmulateNetworkConditionsByRule, network.EmulateNetworkConditionsByRuleParams{
		MatchedNetworkConditions: []*network.Conditions{{Offline: offline, DownloadThroughput: -1, UploadThroughput: -1}},
	})
	callCDP(b, network.OverrideNetworkState, network.OverrideNetworkStateParams{
		Offline:            offline,
		DownloadThroughput: -1,
		UploadThroughput:   -1,
	})
}

// joinAndOpenMeeting makes both delegates join. Then the chair opens the meeting and starts its first item.
func (s *desktopAndBrowserMeeting) joinAndOpenMeeting() {
	s.t.Helper()
	delegates := s.peopleWithRole("delegate")
	s.portraitTab = newTab(s.t, startBrowser(s.t, s.testServer), portraitTablet)
	s.landscapeTab = newTab(s.t, startBrowser(s.t, s.testServer), landscapeTablet.lowDPI())
	s.joinByQRLink(s.portraitTab, delegates[0])
	s.joinByQRLink(s.landscapeTab, delegates[1])
	s.press(label("home.open_documents"))
	s.tap(label("chair.title"))
	s.press(label("chair.open_meeting"))
	s.press(label("attendance.open_anyway"))
	s.press(label("chair.start_item", "1"))

	// the reporter has not checked in
	s.waitForText(label("chair.presenter_absent"))
	// the item starts with its reporter
	s.sendAsChair(meeting.GivePresenter{Item: s.item, To: meeting.PersonID(s.personWithRole("chair").ID)})
	s.waitForText(s.personWithRole("chair").Name)
	s.portraitTab.followPresenter(s.referencePages, 1)
	s.landscapeTab.followPresenter(s.referencePages, 1)
}

func TestMeetingWithDesktopChairAndBrowserDelegates(t *testing.T) {
	t.Parallel()
	s := newDesktopAndBrowserMeeting(t)
	s.joinAndOpenMeeting()
	s.turnPages(1, 7)
	s.waitBothTabsShowPage(7)
	s.portraitTab.saveScreenshot("meeting-portrait")
	s.landscapeTab.saveScreenshot("meeting-landscape")
	s.checkIndependentReading()
	s.checkOfflineAndReload()
	s.portraitTab.assertNoConsoleErrors()
	s.landscapeTab.assertNoConsoleErrors()
}

// checkIndependentReading makes one delegate swipe and zoom, which stops following the chair. That delegate's view must
// not change when the chair turns the page. One tap must make the view follow the chair again.
func (s *desktopAndBrowserMeeting) checkIndependentReading() {
	s.t.Helper()
	b := s.portraitTab
	b.checkPinchZoom(s.testServer, b.swipeToPage(s.referencePages, 8))
	s.turnPages(7, 8)
	s.landscapeTab.waitForPage(s.referencePages, 8)
	b.resetZoom(s.referencePages, 8)
	s.turnPages(8, 9)
	s.landscapeTab.waitForPage(s.referencePages, 9)
	if n, _ := b.visiblePage(s.referencePages); n != 8 {
		s.t.Errorf("a delegate who reads alone was moved to page %d", n)
	}

	b.followPresenter(s.referencePages, 9)
}

// checkOfflineAndReload takes one tab offline while the chair turns pages, and reloads the other tab.
func (s *desktopAndBrowserMeeting) checkOfflineAndReload() {
	s.t.Helper()
	s.portraitTab.setOffline(true)
	s.turnPages(9, 10)
	s.landscapeTab.waitForPage(s.referencePages, 10)
	s.landscapeTab.reload()
	s.landscapeTab.waitForPage(s.referencePages, 10)
	s.portraitTab.setOffline(false)
	s.waitBothTabsShowPage(10)
	s.turnPages(10, 11)
	s.waitBothTabsShowPage(11)
}

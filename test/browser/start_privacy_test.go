package browser

import (
	"bytes"
	"encoding/json"
	"net/http"
	"net/url"
	"strings"
	"testing"
	"time"

	"github.com/pquerna/otp/totp"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/security"
	"phonghop/shared/protocol"
)

// withSession calls f while the server's helpers use another session.
func (srv *testServer) withSession(token string, f func()) {
	defer func(old string) { srv.sessionToken = old }(srv.sessionToken)
	srv.sessionToken = token
	f()
}

// chooseLevel2 lets the secretary set up a second factor, and then choose the security profile Level 2.
func (srv *testServer) chooseLevel2() {
	srv.t.Helper()
	p := srv.personWithRole("secretary")
	signIn := protocol.SignInRequest{
		Person:       p.ID,
		PIN:          p.PIN,
		Device:       protocol.Device{ID: "office"},
		DeviceKey:    "key-of-office",
		SecondFactor: true,
		NewPIN:       "mùa xuân 4938",
	}

	body, err := json.Marshal(signIn)
	check(srv.t, err)
	request, err := http.NewRequestWithContext(srv.t.Context(), http.MethodPost, srv.url+"/v1/sessions", bytes.NewReader(body))
	check(srv.t, err)
	request.Header.Set("Content-Type", "application/json")
	response, err := srv.http.Do(request)
	check(srv.t, err)
	defer func() { _ = response.Body.Close() }()

	var enrolment protocol.Problem
	check(srv.t, json.NewDecoder(response.Body).Decode(&enrolment))
	address, err := url.Parse(enrolment.What)
	check(srv.t, err)
	signIn.Code, err = totp.GenerateCode(address.Query().Get("secret"), time.Now())
	check(srv.t, err)
	var session protocol.Session
	srv.call("POST", "/v1/sessions", signIn, &session)
	srv.withSession(session.Token, func() { srv.call("PUT", "/v1/security", roster.SetProfile{Profile: security.Level2}, nil) })
}

// sleepScript makes the page's clock run ahead by window.skew milliseconds, and six minutes pass while the tab is reloaded.
const sleepScript = `{
	const RealDate = Date;
	window.skew = Number(sessionStorage.getItem("test-skew"));
	window.Date = class extends RealDate {
		constructor(...parts) { if (parts.length) super(...parts); else super(RealDate.now() + skew); }
		static now() { return RealDate.now() + skew; }
	};
	addEventListener("pagehide", () => sessionStorage.setItem("test-skew", 6 * 60 * 1000));
}`

// Reading for longer than the idle timeout on the HTML pages is not idleness.
func TestReaderOfTheStartIsNotLockedAtTheHandOver(t *testing.T) {
	t.Parallel()
	h := startServer(t)
	h.signInChair()
	b := newTab(t, startBrowser(t, h), landscapeTablet.lowDPI())
	member := h.personWithRole("delegate")
	b.addInitScript(holdProgramScript + ";" + sleepScript)
	b.navigate(h.proxyURL + "/")
	b.signInOnPages(member, member.PIN, "personal")
	b.waitForHTML("main[data-person]", member.Name)
	h.chooseLevel2()
	eval[int](b, `window.skew = 4 * 60 * 1000`)
	b.tapElement(inPages(`a[href="/read/` + h.meetingID + `"]`))
	b.tapElement(inPages(`a[href^="/read/` + h.meetingID + `/"]`))
	b.waitForSheet(1)
	eval[int](b, `window.skew = 6 * 60 * 1000`)
	b.releaseProgram()
	b.waitForControl(button("reader.pen"))
	b.waitUntilScreenIsStable()
	if b.hasControl(button("signin.sign_out")) {
		t.Error("the client is locked two minutes after the last tap")
	}
}

// The page forgets the PIN at a reload, and the client may be reloaded before it has checked the idle time.
func TestReloadsDoNotLiftTheIdleLock(t *testing.T) {
	t.Parallel()
	h := startServer(t)
	h.signInChair()
	b := newTab(t, startBrowser(t, h), landscapeTablet.lowDPI())
	member := h.personWithRole("delegate")
	b.addInitScript(holdProgramScript + ";" + sleepScript + `;{
		const Socket = WebSocket; // without a socket, the client gets no roster and cannot lock
		if (!sessionStorage.getItem("test-socket")) window.WebSocket = class extends Socket { send() {} };
	}`)
	b.navigate(h.proxyURL + "/")
	b.signInOnPages(member, member.PIN, "personal")
	b.waitForHTML("main[data-person]", member.Name)
	h.chooseLevel2()
	b.reloadWithoutProgram()
	b.releaseProgram()
	b.waitFor("the client has taken the sign-in", func() bool { return eval[bool](b, `!localStorage.getItem("phonghop-start-sign-in")`) })
	b.waitUntilScreenIsStable()
	eval[int](b, `sessionStorage.setItem("test-socket", "open"), 0`)
	b.reloadWithoutProgram()
	b.releaseProgram()
	b.waitForControl(textBox("a11y.pin"))
}

// Six minutes exceed the idle timeout of a tablet, but not that of the Mac whose user agent an iPad has.
func TestIPadThatStartsAfterTheIdleTimeoutIsLocked(t *testing.T) {
	t.Parallel()
	h := startServer(t)
	h.signInChair()
	b := newTab(t, startBrowser(t, h), landscapeTablet.lowDPI())
	member := h.personWithRole("delegate")
	b.addInitScript(holdProgramScript + ";" + sleepScript)
	b.navigate(h.proxyURL + "/")
	b.signInOnPages(member, member.PIN, "personal")
	b.waitForHTML("main[data-person]", member.Name)
	h.chooseLevel2()
	b.tapElement(inPages(`a[href="/read/` + h.meetingID + `"]`))
	b.tapElement(inPages(`a[href^="/read/` + h.meetingID + `/"]`))
	b.waitForSheet(1)
	b.releaseProgram()
	b.waitForControl(button("reader.pen"))
	b.waitUntilScreenIsStable()
	b.reloadWithoutProgram()
	b.releaseProgram()
	b.waitForControl(button("signin.sign_out"))
	b.saveScreenshot("locked-at-the-start")
	if b.hasControl(button("reader.pen")) {
		t.Error("the document is shown")
	}
}

func TestStartFollowsTheRulesOfTheShownDocument(t *testing.T) {
	t.Parallel()
	h := startServer(t)
	h.signInChair()
	h.openMeeting()
	secretary := h.signInOverAPI(h.personWithRole("secretary"))
	setRules := func(rules meeting.Handling) {
		h.withSession(secretary, func() {
			h.sendAsChair(meeting.SetDocumentHandling{Item: h.item, Document: h.presentedPage.Document, Handling: rules})
		})
	}

	b := h.waitInHTML(t, landscapeTablet, h.personWithRole("delegate"))
	b.waitForSheet(1)
	b.waitUntilScreenIsStable()
	clean := b.screenshot()
	setRules(meeting.Handling{Watermark: true})
	b.waitFor("the confidential image is loaded", func() bool {
		return eval[bool](b, `!!`+inPages(".sheet[data-confidential]")+`?.naturalWidth`)
	})
	b.waitUntilScreenIsStable()
	b.saveScreenshot("start-watermark")
	if n := countChangedPixels(clean, b.screenshot(), clean.Bounds(), 8); n < 1000 {
		t.Errorf("the watermark changes only %d pixels", n)
	}

	setRules(meeting.Handling{Watermark: true, Recall: meeting.RecallNow})
	b.waitForHTML(".paper", "đã được thu hồi")
	b.saveScreenshot("start-recalled")
	if eval[bool](b, `!!`+inPages(".sheet")) {
		t.Error("the recalled page is shown")
	}
}

func TestErasedFileLeavesEveryScreen(t *testing.T) {
	t.Parallel()
	h := startServer(t)
	h.signInChair()
	h.openMeeting()
	members := h.peopleWithRole("delegate")
	start := h.waitInHTML(t, landscapeTablet.lowDPI(), members[0])
	client := newTab(t, startBrowser(t, h), landscapeTablet.lowDPI())
	start.waitForSheet(1)
	client.visit(h.proxyURL + "/")
	client.signIn(members[1])
	client.followPresenter(h.renderReferencePages(), 1)

	doc, _ := h.meetingState().Contents[h.item].Document(h.presentedPage.Document)
	h.withSession(h.signInOverAPI(h.personWithRole("secretary")), func() {
		h.call("PUT", "/v1/erasures/"+doc.LatestVersion().Hash, protocol.EraseFileRequest{Reason: "Tải nhầm", Places: 9}, nil)
	})
	const erased = "Tệp đã bị xóa vĩnh viễn"
	start.waitForHTML(".paper", erased)
	if eval[bool](start, `!!`+inPages(".sheet")) {
		t.Error("the start shows the erased page")
	}

	client.waitFor("the reader says that the file was erased", func() bool { return strings.Contains(client.text("#mirror"), erased) })
	client.saveScreenshot("erased-while-reading")
	if client.hide() {
		t.Error("a picture of the erased page is stored")
	}
}

package browser

import (
	"crypto/sha512"
	"encoding/base64"
	"fmt"
	"math"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp/kb"

	"phonghop/shared/domain/meeting"
	"phonghop/test/prereq"
)

// The pinned release of axe-core, and the SHA-512 of its npm archive.
const (
	axeVersion = "4.10.3"
	axeSHA512  = "Xm7bpRXnDSX2YE2YFfBk2FnF0ep6tmG7xPh8iHee8MIcrgq762Nkce856dYtJYLkuIoYZvGfTs/PbZhideTcEg=="
)

// axeScript returns the source of axe-core, which is downloaded once.
func axeScript(t testing.TB) string {
	t.Helper()
	prereq.RequirePrograms(t, "npm")
	dir := cachedDir(t, "axe-core-"+axeVersion, func(dir string) { unpackFromNPM(t, dir, "axe-core@"+axeVersion, axeSHA512) })
	script, err := os.ReadFile(filepath.Join(dir, "package", "axe.min.js"))
	check(t, err)
	return string(script)
}

// unpackFromNPM unpacks a package into dir/package, and fails the test unless its archive has the base64 SHA-512.
func unpackFromNPM(t testing.TB, dir, nameAndVersion, wantSHA512 string) {
	t.Helper()
	archive := runShell(t, `cd "$1"; npm pack --silent "$2" >/dev/null; tar -xzf ./*.tgz; cat ./*.tgz; rm ./*.tgz`, dir, nameAndVersion)
	if sum := sha512.Sum512(archive); base64.StdEncoding.EncodeToString(sum[:]) != wantSHA512 {
		t.Fatalf("%s does not have the pinned checksum", nameAndVersion)
	}
}

// checkWithAxe fails the test for each serious or critical violation on the current screen, and logs the others.
func (b *browserTab) checkWithAxe(screen string) {
	b.t.Helper()
	eval[int](
		b,
		`(window.axeResult = null, axe.run({resultTypes: ["violations"], preload: false, rules: {"target-size": {enabled: true}}}).then(r => { window.axeResult = {
		passes: r.passes.length, violations: r.violations.map(v => ({id: v.id, impact: v.impact, html: v.nodes.map(n => n.html).join(" ")}))} }), 0)`,
	)

	b.waitFor("axe-core has finished", func() bool { return eval[bool](b, `window.axeResult !== null`) })
	result := eval[struct {
		Passes     int
		Violations []struct{ ID, Impact, HTML string }
	}](b, `window.axeResult`)
	b.saveScreenshot("axe-" + screen)
	b.t.Logf("axe-core, %s: %d rules passed, violations: %+v", screen, result.Passes, result.Violations)

	for _, v := range result.Violations {
		if v.Impact == "serious" || v.Impact == "critical" {
			b.t.Errorf("axe-core, %s: %s", screen, v.ID)
		}
	}
}

// axNode is a node of the tree that Chromium gives to screen readers.
type axNode struct {
	role, name string
	focused    bool
}

func (n axNode) is(role, namePrefix string) bool {
	return n.role == role && strings.HasPrefix(n.name, namePrefix)
}

type axValue struct {
	Value any `json:"value"`
}

type axTreeResult struct {
	Nodes []struct {
		ID         string   `json:"nodeId"`
		Children   []string `json:"childIds"`
		Ignored    bool     `json:"ignored"`
		Role       axValue  `json:"role"`
		Name       axValue  `json:"name"`
		Properties []struct {
			Name  string  `json:"name"`
			Value axValue `json:"value"`
		} `json:"properties"`
	} `json:"nodes"`
}

// accessibilityTree returns the nodes below the document in reading order.
func (b *browserTab) accessibilityTree() (nodes []axNode) {
	b.t.Helper()
	all := callCDP(b, cdp.Command[cdp.Empty, axTreeResult]{Method: "Accessibility.getFullAXTree"}, cdp.Empty{}).Nodes
	index := map[string]int{}
	for i, n := range all {
		index[n.ID] = i
	}

	var visit func(ids []string)
	visit = func(ids []string) {
		for _, id := range ids {
			i, ok := index[id]
			if !ok {
				continue
			}

			n := axNode{role: fmt.Sprint(all[i].Role.Value), name: fmt.Sprint(all[i].Name.Value)}
			for _, p := range all[i].Properties {
				n.focused = n.focused || (p.Name == "focused" && p.Value.Value == true)
			}

			if !all[i].Ignored && n.role != "InlineTextBox" {
				nodes = append(nodes, n)
			}

			visit(all[i].Children)
		}
	}

	visit(all[0].Children)
	return nodes
}

// waitForAXNode waits for a node that matches, and logs the tree if there is none.
func (b *browserTab) waitForAXNode(description string, match func(axNode) bool) {
	b.t.Helper()
	var tree []axNode
	found := false
	defer func() {
		if !found {
			b.t.Logf("accessibility tree: %+v", tree)
		}
	}()

	b.waitFor(description, func() bool {
		tree = b.accessibilityTree()
		found = slices.ContainsFunc(tree, match)
		return found
	})
}

func (b *browserTab) waitForRole(role, namePrefix string) {
	b.t.Helper()
	b.waitForAXNode(role+" "+namePrefix+" exists", func(n axNode) bool { return n.is(role, namePrefix) })
}

func (b *browserTab) waitForFocus(role, namePrefix string) {
	b.t.Helper()
	b.waitForAXNode(role+" "+namePrefix+" has the focus", func(n axNode) bool { return n.focused && n.is(role, namePrefix) })
}

// tabTo presses Tab until a control has the focus.
func (b *browserTab) tabTo(role, namePrefix string) {
	b.t.Helper()
	b.waitForRole(role, namePrefix)
	for range 200 {
		if b.hasFocus(role, namePrefix) {
			return
		}
		b.pressKeys(kb.Tab)
	}

	b.t.Fatalf("Tab does not reach %s %s: %+v", role, namePrefix, b.accessibilityTree())
}

func (b *browserTab) hasFocus(role, namePrefix string) bool {
	b.t.Helper()
	return slices.ContainsFunc(b.accessibilityTree(), func(n axNode) bool { return n.focused && n.is(role, namePrefix) })
}

// pressButton moves to a button with Tab and presses Enter.
func (b *browserTab) pressButton(namePrefix string) {
	b.t.Helper()
	b.tabTo("button", namePrefix)
	b.pressKeys(kb.Enter)
}

// announcementLogScript collects in window.announced everything that is added to a live region.
const announcementLogScript = `window.announced = [];
new MutationObserver(changes => changes.forEach(c => {
	const parent = c.target.nodeType === Node.TEXT_NODE ? c.target.parentElement : c.target;
	if (parent && parent.closest && parent.closest("[aria-live], [role=status], [role=alert], [role=log]")) {
		(c.type === "characterData" ? [c.target] : c.addedNodes).forEach(n => announced.push(n.textContent));
	}
})).observe(document, {subtree: true, childList: true, characterData: true});`

func (b *browserTab) waitForAnnouncement(prefix string) {
	b.t.Helper()
	b.waitFor(prefix+" is announced", func() bool {
		return slices.ContainsFunc(eval[[]string](b, `announced`), func(s string) bool { return strings.HasPrefix(s, prefix) })
	})
}

// A blind delegate takes part in a meeting. The test reads only Chromium's accessibility tree and the live region, and
// uses only the keyboard. axe-core checks each screen on the way.
func TestMeetingWithScreenReaderAndKeyboard(t *testing.T) {
	t.Parallel()
	axe := axeScript(t)
	h := startServer(t)
	h.signInChair()
	h.openMeeting()
	delegate := h.personWithRole("delegate")
	b := newTab(t, startBrowser(t, h), laptop)
	callCDP(b, emulation.SetFocusEmulationEnabled, emulation.SetFocusEmulationEnabledParams{Enabled: true})
	b.addInitScript(axe)
	b.addInitScript(announcementLogScript)
	b.visit(h.proxyURL + "/")
	b.signInByKeyboard(delegate)

	b.waitForRole("button", label("attendance.i_am_here"))
	b.checkWithAxe("agenda")
	b.pressButton(label("attendance.i_am_here"))
	b.waitForAnnouncement(label("attendance.noted", ""))
	b.waitForFocus("button", label("agenda.enter_presented"))
	b.waitUntilCheckedIn()
	b.waitFor("the server has the check-in", func() bool { return h.isPresent(delegate) })

	b.readPagesByKeyboard(h)
	b.askToSpeakByKeyboard(h, delegate)
	b.castSecretBallotByKeyboard(h, delegate)

	b.pressButton(label("common.more"))
	b.waitForRole("button", label("reader.text"))
	b.checkWithAxe("reader's tools")
	b.waitFor("old messages leave the live region", func() bool { return b.text("#announcements") == "" })
	b.assertNoConsoleErrors()
}

// The chair reaches every tab and place with the keyboard, and axe-core checks each.
func TestPlacesWithScreenReaderAndKeyboard(t *testing.T) {
	t.Parallel()
	axe := axeScript(t)
	h := startServer(t)
	h.signInChair()
	h.openMeeting()
	b := newTab(t, startBrowser(t, h), laptop)
	callCDP(b, emulation.SetFocusEmulationEnabled, emulation.SetFocusEmulationEnabledParams{Enabled: true})
	b.addInitScript(axe)
	b.visit(h.proxyURL + "/")
	b.signIn(h.personWithRole("chair"))
	b.waitForControl(pageRegion(1))
	b.checkWithAxe("console")
	b.pressKeys(kb.Escape)

	tab := "/meeting/" + h.meetingID + "/tab/"
	for _, to := range []struct{ key, address string }{
		{"agenda.people", tab + "people"}, {"ink.my_notes", tab + "notes"}, {"place.documents", tab + "documents"},
		{"place.tasks", "/tasks"}, {"meetings.title", "/meetings"}, {"place.opinions", "/opinions"}, {"place.documents", "/documents"},
		{"library.title", "/library"}, {"place.notes", "/notes"}, {"place.home", ""},
	} {
		b.pressButton(label(to.key))
		b.waitForAddress(to.address)
		b.waitFrames()
		if strings.HasPrefix(to.address, tab) {
			b.waitForFocus("button", label(to.key))
		} else {
			b.waitForFocus("heading", "")
		}
		b.checkWithAxe(to.key)
	}

	b.assertNoConsoleErrors()
}

func (b *browserTab) signInByKeyboard(p person) {
	b.t.Helper()
	b.waitForRole("button", p.Name)
	b.checkWithAxe("names")
	b.tabTo("textbox", label("signin.search_name"))
	callCDP(b, input.InsertText, input.InsertTextParams{Text: p.Name})
	b.checkWithAxe("name search")
	b.pressButton(p.Name)
	b.waitForFocus("heading", label("signin.usage_ask"))
	b.checkWithAxe("device question")
	b.pressButton(label("signin.own"))
	b.tabTo("textbox", label("a11y.pin"))
	b.pressKeys(p.PIN)
	b.checkWithAxe("PIN")
	b.pressKeys(kb.Enter)
}

func (b *browserTab) readPagesByKeyboard(h *testServer) {
	b.t.Helper()
	b.pressButton(label("agenda.enter_presented"))
	b.waitForAnnouncement(label("a11y.page", "1", ""))
	b.waitForPageText(h, 1)
	b.checkWithAxe("reader")
	h.presentPage(3)
	b.waitForAnnouncement(label("a11y.page", "3", ""))
	b.waitForPageText(h, 3)
	b.tabTo("region", label("a11y.page", "3", ""))
	b.pressKeys(kb.ArrowRight)
	b.waitForFocus("region", label("a11y.page", "4", ""))
	b.pressButton(label("reader.next"))
	b.waitForAnnouncement(label("a11y.page", "5", ""))
	b.waitForFocus("button", label("reader.next"))
}

// waitForPageText waits until the tree contains the body text that the server has extracted from a page, in its order.
func (b *browserTab) waitForPageText(h *testServer, page int) {
	b.t.Helper()
	want := h.bodyWords(page)
	if len(want) < 20 {
		b.t.Fatalf("page %d has only %d words", page, len(want))
	}

	var rest []string
	var tree []axNode
	defer func() {
		if len(rest) > 0 {
			b.t.Logf("missing words: %q\naccessibility tree: %+v", rest, tree)
		}
	}()

	b.waitFor(fmt.Sprintf("the text of page %d is exposed", page), func() bool {
		rest = want
		tree = b.accessibilityTree()
		for _, n := range tree {
			for word := range strings.FieldsSeq(n.name) {
				if n.role == "StaticText" && len(rest) > 0 && word == rest[0] {
					rest = rest[1:]
				}
			}
		}
		return len(rest) == 0
	})
}

func (b *browserTab) askToSpeakByKeyboard(h *testServer, p person) {
	b.t.Helper()
	b.pressButton(label("floor.ask_short"))
	b.waitForFocus("button", label("floor.turn_short", "1"))
	b.pressKeys(" ")
	b.waitForFocus("dialog", "")
	b.tabTo("button", label("floor.list"))
	b.checkWithAxe("request to speak")
	b.pressKeys(kb.Escape)
	b.waitForFocus("button", label("floor.turn_short", "1"))
	b.waitFor("the server has the request", func() bool { return h.countRequestsToSpeak() == 1 })
	h.sendAsChair(meeting.GiveFloor{Item: h.item, To: meeting.PersonID(p.ID)})
	b.waitForAnnouncement(label("a11y.your_turn"))
	b.pressButton(label("floor.done"))
}

func (b *browserTab) castSecretBallotByKeyboard(h *testServer, p person) {
	b.t.Helper()
	choice := label("vote.option.disapprove")
	question := h.openSecretVote("secret", p)
	b.waitForAnnouncement(label("vote.title") + ": " + question)
	b.waitForFocus("heading", question)
	if tree := b.accessibilityTree(); slices.ContainsFunc(tree, func(n axNode) bool { return n.role == "region" }) {
		b.t.Errorf("the page behind the ballot is still exposed: %+v", tree)
	}

	b.checkWithAxe("ballot")
	b.pressButton(choice)
	b.waitForControl(button("vote.send"))
	b.waitForFocus("heading", question)
	b.checkWithAxe("ballot confirmation")
	b.tabTo("button", label("vote.send"))

	b.waitFor("the ballot is sent", func() bool { // the button ignores presses during its first second
		if b.hasFocus("button", label("vote.send")) {
			b.pressKeys(kb.Enter)
		}
		return h.ballotCount("secret") == 1
	})

	b.waitForAnnouncement(label("vote.counted"))
	b.checkWithAxe("ballot receipt")
	for _, message := range eval[[]string](b, `announced`) {
		if strings.Contains(strings.ToLower(message), strings.ToLower(choice)) || strings.Contains(message, p.PIN) {
			b.t.Errorf("a secret was announced: %q", message)
		}
	}

	b.pressButton(label("vote.dismiss"))
	b.waitForRole("region", "")
}

// The client must not cancel the browser's keys, and starts with the system's settings.
func TestBrowserKeysAndSystemSettings(t *testing.T) {
	t.Parallel()
	h := startServer(t)
	b := newTab(t, startBrowser(t, h), laptop)
	b.visit(h.proxyURL + "/")
	normal := b.waitForControl(textBox("signin.search_name"))

	for key, wantCancelled := range map[string]bool{
		`key: "F5"`:               false,
		`key: "F11"`:              false,
		`key: "r", ctrlKey: true`: false,
		`key: "r", metaKey: true`: false,
		`key: "+", ctrlKey: true`: false,
		`key: "-", ctrlKey: true`: false,
		`key: "0", ctrlKey: true`: false,
		`key: "f", ctrlKey: true`: true,
	} {
		cancelled := eval[bool](b, `!document.body.dispatchEvent(new KeyboardEvent("keydown", {bubbles: true, cancelable: true, `+key+`}))`)
		if cancelled != wantCancelled {
			t.Errorf("%s: cancelled is %t", key, cancelled)
		}
	}

	type fontSizes struct {
		Sizes map[string]int `json:"fontSizes"`
	}
	callCDP(b, cdp.Command[fontSizes, cdp.Empty]{Method: "Page.setFontSizes"}, fontSizes{map[string]int{"standard": 24}})
	callCDP(b, emulation.SetEmulatedMedia, emulation.SetEmulatedMediaParams{Features: []*emulation.MediaFeature{
		{Name: "prefers-contrast", Value: "more"}, {Name: "prefers-reduced-motion", Value: "reduce"},
	}})
	b.reload()
	if large := b.waitForControl(textBox("signin.search_name")); large.h < 1.4*normal.h {
		t.Errorf("with a font size of 150 %%, a field is %v high instead of %v", large.h, 1.5*normal.h)
	}

	b.tapAndExpect(button("common.settings"), control{"button", "150%"})
	pressed := eval[[]string](b, `Array.from(document.querySelectorAll("#mirror [aria-pressed=true]"), e => e.textContent)`)
	for _, want := range []string{"150%", label("settings.contrast_high"), label("settings.motion_off")} {
		if !slices.Contains(pressed, want) {
			t.Errorf("the selected settings are %q, want %q among them", pressed, want)
		}
	}

	b.selectButton(control{"button", "100%"}) // the user's choice overrides the system's
	b.assertNoConsoleErrors()
}

// A browser zooms by changing the pixel ratio and the size of the viewport. At every level, the client must fill the
// window, and the mirror must lie where the canvas takes the pointer.
func TestBrowserZoom(t *testing.T) {
	t.Parallel()
	h := startServer(t)
	h.signInChair()
	h.openMeeting()
	pages := h.renderReferencePages()
	zoomed := func(zoom float64) device {
		return device{width: int64(1400 / zoom), height: int64(875 / zoom), scale: zoom}
	}
	b := newTab(t, startBrowser(t, h), zoomed(1.25))
	b.visit(h.proxyURL + "/")
	b.signIn(h.personWithRole("delegate"))
	b.followPresenter(pages, 1)

	for i, zoom := range []float64{1.25, 1.75, 1} {
		b.device = zoomed(zoom)
		callCDP(b, emulation.SetDeviceMetricsOverride, emulation.SetDeviceMetricsOverrideParams{
			Width:             b.width,
			Height:            b.height,
			DeviceScaleFactor: zoom,
		})

		b.waitFor("the page view is as wide as the window", func() bool {
			at, _ := b.findStillControl(pageRegion(i + 1))
			return math.Abs(at.w-float64(b.width)) <= 1
		})
		b.tapAndExpect(button("reader.next"), pageRegion(i+2))
		b.waitForPage(pages, i+2)
		b.saveScreenshot(fmt.Sprint("zoom-", zoom))
	}

	b.assertNoConsoleErrors()
}

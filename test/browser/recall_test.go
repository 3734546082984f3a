package browser

import (
	"crypto/sha256"
	"encoding/hex"
	"slices"
	"strconv"
	"strings"
	"testing"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// recordSocketScript collects in window.sentOnSocket what the client sends over its WebSocket.
const recordSocketScript = `{
	const send = WebSocket.prototype.send;
	window.sentOnSocket = "";
	WebSocket.prototype.send = function (data) {
		sentOnSocket += typeof data === "string" ? data : new TextDecoder().decode(data);
		return send.call(this, data);
	};
}`

// countStoredParts counts the clean and the watermarked parts of a file in IndexedDB.
func (b *browserTab) countStoredParts(hash string) (count int) {
	b.t.Helper()
	for _, name := range []string{hash, hash + "-marked"} {
		sum := sha256.Sum256([]byte(name))
		count += b.countStoredKeys("pages", hex.EncodeToString(sum[:12]))
	}
	return count
}

// One tab reads the document, stores a picture of it, and is closed. The other was opened after the meeting, and does not follow it.
func TestNewRulesReachABrowserThatDoesNotFollowTheMeeting(t *testing.T) { // [A25]
	t.Parallel()
	for name, c := range map[string]struct {
		rules  meeting.Handling
		reason string
	}{
		"recall":              {meeting.Handling{Recall: meeting.RecallNow}, "refusal.recalled"},
		"not kept on devices": {meeting.Handling{NoOffline: true}, "refusal.online_only"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			h := startServer(t)
			reading := h.startReadingInHTML(t, "personal")
			pages := h.renderReferencePages()
			doc, _ := h.meetingState().Contents[h.item].Document(h.presentedPage.Document)
			hash := doc.LatestVersion().Hash
			address := "/meeting/" + h.meetingID + "/item/" + string(h.item) + "/document/" + string(doc.ID) + "/page/2"
			openDocument := `location.hash = ` + strconv.Quote(address) + `, 0`

			reading.waitUntilPresentedDocumentIsCached()
			reading.waitUntilReadyForOffline()
			eval[int](reading, openDocument)
			reading.waitForPage(pages, 2)
			h.sendAsChair(meeting.Close{})
			reading.waitFor("the end of the meeting is saved", func() bool { return reading.hasSavedAsClosed(h.meetingID) })

			b := newTab(t, reading.ctx, landscapeTablet.lowDPI())
			b.addInitScript(recordSocketScript)
			b.visit(h.proxyURL + "/")
			hasSent := func(text string) bool { return strings.Contains(eval[string](b, `sentOnSocket`), text) }
			b.waitFor("the tab is connected", func() bool { return hasSent(protocol.RoomStream) })
			reading.waitFor("the hidden tab stores a picture", reading.hide)
			eval[int](reading, `location.replace("about:blank"), 0`)
			reading.waitFor("the first client has ended", func() bool { return eval[bool](reading, `location.href === "about:blank"`) })
			if parts := b.countStoredParts(hash); parts == 0 || !b.hasStoredPicture() {
				t.Fatalf("before the change, the browser has %d parts, and a picture: %t", parts, b.hasStoredPicture())
			}

			h.sessionToken = h.signInOverAPI(h.personWithRole("secretary"))
			h.sendAsChair(meeting.SetDocumentHandling{Item: h.item, Document: doc.ID, Handling: c.rules})
			b.waitFor("the secretary sees the confirmation", func() bool { return h.hasConfirmedDeletion(h.personWithRole("delegate")) })
			if parts := b.countStoredParts(hash); parts > 0 || b.hasStoredPicture() {
				t.Errorf("after the confirmation, the browser has %d parts, and a picture: %t", parts, b.hasStoredPicture())
			}
			if hasSent(protocol.MeetingStream(h.meetingID)) {
				t.Error("the tab follows the meeting, so the test proves nothing")
			}

			h.proxy.setDisconnected(true)
			b.reload()
			eval[int](b, openDocument)
			b.waitFor("the reader gives the reason", func() bool { return strings.Contains(b.text("#mirror"), label(c.reason)) })
			if page, _ := b.visiblePage(pages); page != 0 {
				t.Errorf("page %d is shown without a connection", page)
			}
		})
	}
}

// hasSavedAsClosed reports whether the stored list of meetings has a meeting as closed.
func (b *browserTab) hasSavedAsClosed(meetingID string) bool {
	b.t.Helper()
	return b.countInDB("small", "getAll", `d => { const t = new TextDecoder().decode(d.slice(8));
		return t.startsWith("meeting-list\n") &&
			JSON.parse(t.slice(t.indexOf("["))).some(m => m.id === `+strconv.Quote(meetingID)+` && m.phase === "closed") }`) > 0
}

// hasConfirmedDeletion reports whether the list of devices of the presented document shows a person's device as confirmed.
func (srv *testServer) hasConfirmedDeletion(p person) bool {
	srv.t.Helper()
	var list protocol.Deliveries
	srv.call("GET", protocol.ListDeliveries.At(srv.meetingID, string(srv.item), string(srv.presentedPage.Document)).Path, nil, &list)
	return slices.ContainsFunc(list.Devices, func(d protocol.Delivery) bool {
		return d.Person == p.ID && !d.Unconfirmed && !d.Deleted.IsZero()
	})
}

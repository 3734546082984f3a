package browser

import (
	"encoding/json"
	"image"
	"slices"
	"strconv"
	"strings"
	"sync"

	"phonghop/assets/translations"
	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
	"phonghop/test/harness"
)

var vietnameseLabels = sync.OnceValue(func() (labels map[string]string) {
	if err := json.Unmarshal(translations.Vietnamese, &labels); err != nil {
		panic(err)
	}
	return labels
})

// label returns the Vietnamese text for a translation key. It panics if the key does not exist.
func label(key string, values ...string) string {
	text, ok := vietnameseLabels()[key]
	if !ok {
		panic("no translation has the key " + key)
	}
	for i, v := range values {
		text = strings.ReplaceAll(text, "{"+strconv.Itoa(i)+"}", v)
	}
	return text
}

// control identifies an element of the client's accessibility mirror. The element's name is name, or starts with name and
// a comma or a space.
type control struct{ role, name string }

func button(key string, values ...string) control { return control{"button", label(key, values...)} }

func textBox(key string) control { return control{"textbox", label(key)} }

func pageRegion(number int) control {
	return control{"region", label("a11y.page", strconv.Itoa(number), "")}
}

var tagsByRole = map[string]string{"button": "button", "textbox": "input", "region": "section"}

// element returns a JavaScript expression for the enabled element, which is undefined if there is none.
func (c control) element() string {
	return `((name) => {
		const all = Array.from(document.querySelectorAll('#mirror ` + tagsByRole[c.role] + `[tabindex="0"]'));
		const find = end => all.find(e => ((e.getAttribute("aria-label") || e.textContent) + ",").startsWith(name + end));
		return find(",") || find(" ");
	})(` + strconv.Quote(strings.TrimSpace(c.name)) + `)`
}

// findControl returns the position of a control. It works in every browser.
func (b *browserTab) findControl(c control) (at rect, ok bool) {
	b.t.Helper()
	box := eval[[]float64](b, `(r => r ? [r.x, r.y, r.width, r.height] : [])(`+c.element()+`?.getBoundingClientRect())`)
	if len(box) == 0 {
		return at, false
	}
	return rect{box[0], box[1], box[2], box[3]}, true
}

func (b *browserTab) hasControl(c control) bool {
	b.t.Helper()
	_, ok := b.findControl(c)
	return ok
}

// findStillControl is like findControl, but fails for a control that is moving or disappearing. The mirror follows the
// canvas with a delay.
func (b *browserTab) findStillControl(c control) (rect, bool) {
	b.t.Helper()
	before, ok := b.findControl(c)
	if !ok {
		return before, false
	}
	b.waitFrames()
	at, ok := b.findControl(c)
	return at, ok && at == before
}

func (b *browserTab) waitForControl(c control) (at rect) {
	b.t.Helper()
	b.waitFor("the "+c.role+" "+c.name+" is shown", func() (ok bool) {
		at, ok = b.findStillControl(c)
		return ok
	})
	return at
}

// tapControl taps the middle of a control once. The control must not be scrolled out of view.
func (b *browserTab) tapControl(c control) {
	b.t.Helper()
	at := b.waitForControl(c)
	centre := point{at.x + at.w/2, at.y + at.h/2}
	b.lastTap.WaitUntilSeparate(image.Pt(int(centre.x), int(centre.y)))
	b.tap(centre.x, centre.y)
}

// tapElement scrolls an HTML element into view and taps it once. element is a JavaScript expression.
func (b *browserTab) tapElement(element string) {
	b.t.Helper()
	b.waitFor(element+" exists", func() bool { return eval[bool](b, `document.readyState === "complete" && !!(`+element+`)`) })
	at := eval[[]float64](b, `(e => {
		e.scrollIntoView({block: "center"});
		const r = e.getClientRects()[0];
		return [r.x + r.width / 2, r.y + r.height / 2];
	})(`+element+`)`)

	// The browser decides what a tap on HTML is, and Chromium allows less drift than the client.
	b.touchPath(harness.TapDuration/3, linePoints(point{at[0], at[1]}, point{at[0] + 5, at[1] + 4}, 2)...)
}

// tapAndWait taps a control once. The test fails unless the tap has its effect.
func (b *browserTab) tapAndWait(c control, hasEffect func() bool) {
	b.t.Helper()
	b.tapControl(c)
	b.waitFor("the tap on "+c.name+" takes effect", hasEffect)
}

// tapAndExpect taps a control once, and waits until one of the next controls appears.
func (b *browserTab) tapAndExpect(c control, next ...control) {
	b.t.Helper()
	b.tapAndWait(c, func() bool { return slices.ContainsFunc(next, b.hasControl) })
}

// selectButton taps a toggle button once, and waits until it is on.
func (b *browserTab) selectButton(c control) {
	b.t.Helper()
	b.tapAndWait(c, func() bool { return b.isSelected(c) })
}

func (b *browserTab) isSelected(c control) bool {
	b.t.Helper()
	return eval[bool](b, c.element()+`?.getAttribute("aria-pressed") === "true"`)
}

func (srv *testServer) isPresent(p person) bool {
	srv.t.Helper()
	return srv.meetingState().Attendance.LatestEntry(meeting.PersonID(p.ID)).As == attendance.Present
}

func (srv *testServer) countRequestsToSpeak() int {
	srv.t.Helper()
	return len(srv.meetingState().Contents[srv.item].Floor.Requests)
}

// bodyWords returns the words of the long lines of a page of the presented document. Short lines are left out, because
// those of a letterhead have no single correct order.
func (srv *testServer) bodyWords(page int) (words []string) {
	srv.t.Helper()
	var text protocol.PageText
	for _, d := range srv.meetingState().Contents[srv.item].Documents {
		if d.ID == srv.presentedPage.Document {
			srv.call(
				"GET",
				"/v1/meetings/"+srv.meetingID+"/items/"+string(srv.item)+"/documents/"+d.LatestVersion().Hash+"/pages/"+
					strconv.Itoa(page)+"/text",
				nil,
				&text,
			)
		}
	}

	for _, line := range text.Lines {
		for _, w := range line.Words {
			if len(line.Words) >= 12 {
				words = append(words, w.Text)
			}
		}
	}

	return words
}

// openSecretVote opens a secret vote and returns its question. The chair is a second elector, so the vote stays open.
func (srv *testServer) openSecretVote(vote meeting.VoteID, elector person) (question string) {
	srv.t.Helper()
	plan, _ := meeting.VoteTemplate(meeting.TemplatePersonnel)
	plan.Question = "Bổ nhiệm Chánh Văn phòng"
	plan.Electors = meeting.NamedElectors
	plan.Named = []meeting.PersonID{meeting.PersonID(elector.ID), meeting.PersonID(srv.personWithRole("chair").ID)}
	srv.markAllPresent()
	srv.sendAsChair(
		meeting.PrepareVote{Item: srv.item, Vote: vote, Plan: plan},
		meeting.PoseVote{Item: srv.item, Vote: vote},
		meeting.OpenVote{Item: srv.item, Vote: vote},
	)

	return plan.Question
}

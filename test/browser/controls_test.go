package browser

import (
	"encoding/json"
	"strconv"
	"strings"
	"sync"

	"phonghop/assets/translations"
	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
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

// findControl returns the position of an enabled button, field or page in the client's accessibility mirror. Its name is
// name, or starts with name and a comma or a space. It works in every browser.
func (b *browserTab) findControl(name string) (at rect, ok bool) {
	b.t.Helper()
	box := eval[[]float64](b, `((name) => {
		const controls = Array.from(document.querySelectorAll('#mirror [tabindex="0"]')), nameOf = e => e.getAttribute("aria-label") || e.textContent;
		const found = controls.find(e => nameOf(e) === name) || controls.find(e => nameOf(e).startsWith(name + ",") || nameOf(e).startsWith(name + " "));
		const r = found && found.getBoundingClientRect();
		return r ? [r.x, r.y, r.width, r.height] : [];
	})(`+strconv.Quote(strings.TrimSpace(name))+`)`)
	if len(box) == 0 {
		return at, false
	}
	return rect{box[0], box[1], box[2], box[3]}, true
}

func (b *browserTab) hasControl(name string) bool {
	b.t.Helper()
	_, ok := b.findControl(name)
	return ok
}

// waitForControl waits until a control exists and has stopped moving. The mirror follows the canvas with a delay.
func (b *browserTab) waitForControl(name string) (at rect) {
	b.t.Helper()
	b.waitFor("the control "+name+" is shown", func() bool {
		before, ok := b.findControl(name)
		if !ok {
			return false
		}
		b.waitFrames()
		at, ok = b.findControl(name)
		return ok && at == before
	})
	return at
}

// tapControl taps the middle of a control, which must not be scrolled out of view.
func (b *browserTab) tapControl(name string) {
	b.t.Helper()
	at := b.waitForControl(name)
	b.tap(at.x+at.w/2, at.y+at.h/2)
}

// tapControlUntil taps a control until a condition holds. A busy machine may turn a tap into a long press, and some
// buttons ignore taps during their first second.
func (b *browserTab) tapControlUntil(name string, done func() bool) {
	b.t.Helper()
	b.waitFor("a tap on "+name+" takes effect", func() bool {
		b.tapControl(name)
		return b.waitUpToRetryInterval(done)
	})
}

// tapControlUntilShown taps a control until another one appears.
func (b *browserTab) tapControlUntilShown(name, next string) {
	b.t.Helper()
	b.tapControlUntil(name, func() bool { return b.hasControl(next) })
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
			srv.call("GET", "/v1/meetings/"+srv.meetingID+"/items/"+string(srv.item)+"/documents/"+d.LatestVersion().Hash+"/pages/"+strconv.Itoa(page)+"/text", nil, &text)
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
	plan.Question, plan.Electors = "Bổ nhiệm Chánh Văn phòng", meeting.NamedElectors
	plan.Named = []meeting.PersonID{meeting.PersonID(elector.ID), meeting.PersonID(srv.personWithRole("chair").ID)}
	srv.sendAsChair(meeting.PrepareVote{Item: srv.item, Vote: vote, Plan: plan}, meeting.PoseVote{Item: srv.item, Vote: vote}, meeting.OpenVote{Item: srv.item, Vote: vote})
	return plan.Question
}

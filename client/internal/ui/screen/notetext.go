package screen

import (
	"encoding/json"
	"strings"

	"phonghop/client/internal/ui/inkview"
	"phonghop/client/internal/ui/mainthread"
	"phonghop/client/internal/ui/theme"
	"phonghop/client/internal/ui/widget"
	"phonghop/client/internal/ui/words"
	"phonghop/client/internal/writing"
	"phonghop/shared/ink"
	"phonghop/shared/meeting"
)

// noteLines is how many lines of a note are in view while it is written.
const noteLines = 4

// typedNote is a note that is being written, as the device keeps it.
type typedNote struct {
	To   writing.InkTarget
	X, Y float64
	Text string
}

// noteName is what the device keeps a note under: there is one at a time in a meeting.
func (p *pen) noteName() string { return "note/" + p.reader.id }

// keepNote brings a note to the device as it is typed.
func (p *pen) keepNote(n typedNote) {
	text := ""
	if strings.TrimSpace(n.Text) != "" {
		data, _ := json.Marshal(n) // numbers and strings always can be
		text = string(data)
	}
	p.reader.shell.act.SaveDraft(p.noteName(), text)
}

// takeUpNote goes on with a note that was being written when the program ended, once its document is on the screen.
func (p *pen) takeUpNote() {
	r := p.reader
	if r.doc == nil || r.hash == p.again || p.seen.Target.Sheet == (meeting.LayerID{}) {
		return
	}
	p.again = r.hash
	var n typedNote
	if json.Unmarshal([]byte(r.shell.act.LoadDraft(p.noteName())), &n) != nil || n.To.Sheet != p.seen.Target.Sheet || n.To.Version != p.seen.Target.Version {
		return
	}
	mainthread.Do(func() { // not while the screen is being drawn
		if r.shell.top() == view(r) && r.shell.window.Canvas().Overlays().Top() == nil {
			p.writeNote(n)
		}
	})
}

// askNote asks for the text of a note.
func (p *pen) askNote(to writing.InkTarget, x, y float64) {
	p.writeNote(typedNote{To: to, X: x, Y: y})
}

// writeNote has a note written, or written on.
func (p *pen) writeNote(n typedNote) {
	r := p.reader
	var sheet *widget.Dialog
	field := widget.NewTextArea(words.T("ink.note_text"), words.T("ink.note_hint"), noteLines)
	field.OnEdited(func() {
		n.Text = field.Text()
		p.keepNote(n)
	})
	drop := func() {
		p.keepNote(typedNote{})
		sheet.Hide()
	}
	done := func() {
		text := strings.TrimSpace(field.Text())
		if text == "" {
			drop()
			return
		}
		w := float32(ink.EdgeMargin)
		if r.doc != nil {
			w, _ = r.doc.PageSize(n.To.Page)
		}
		s, ok := inkview.NewNote(p.seen.Pen, n.To, n.X, n.Y, folded(text, lettersFor(p.seen.Pen, float64(w)-n.X)))
		if !ok {
			field.SetError(words.T("ink.note_long"))
			return
		}
		if code := r.shell.act.AddStroke(r.id, n.To, s); code != "" {
			field.SetError(words.Refusal(code))
			return
		}
		drop()
		p.did("")
	}
	field.OnSubmitted = func(string) { done() }
	field.OnCancelled = func() {
		if strings.TrimSpace(field.Text()) == "" {
			drop()
			return
		}
		r.shell.confirm(widget.Confirmation{
			Title: words.T("ink.note_drop_ask"), Yes: words.T("ink.note_drop"), No: words.T("ink.note_go_on"), Destructive: true,
		}, drop)
	}
	no := widget.NewButton(words.T("common.cancel"), widget.Outlined, drop)
	yes := widget.NewButton(words.T("common.save"), widget.Filled, done)
	sheet = widget.NewDialog(widget.Column(theme.Gap, field, widget.Flow(theme.Gap, no, yes)), 520)
	sheet.OnTappedOutside = done // whoever goes on with the page has written the note
	sheet.WithFocus(field).ShowOn(r.shell.window.Canvas())
	if n.Text != "" {
		field.SetTextAndMoveToEnd(n.Text) // behind it one goes on
	}
}

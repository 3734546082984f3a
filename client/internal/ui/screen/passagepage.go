package screen

import (
	"slices"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/theme"
	"phonghop/client/internal/ui/widget"
	"phonghop/client/internal/ui/words"
	"phonghop/shared/protocol"
)

// passagePage is where one paragraph of a paper is written.
type passagePage struct {
	still
	composing
	of     *paperText
	is     protocol.Passage // as the person has seen it last
	began  string           // what stood there when he came
	scroll *widget.Scroll
	busy   bool
}

func newPassagePage(of *paperText, p protocol.Passage) *passagePage {
	return &passagePage{of: of, is: p, began: p.Text, scroll: newScroll()}
}

func (v *passagePage) name() string { return words.T("papers.passage") }

func (v *passagePage) model() any { return []any{v.is, v.busy, words.Current(), theme.Scale()} }

func (v *passagePage) draw() fyne.CanvasObject {
	s, before := v.of.shell, v.text
	var objects []fyne.CanvasObject
	if v.is.Text != v.began { // somebody else was quicker
		objects = append(objects, widget.NewBanner(widget.BannerNotice, words.T("papers.quicker", v.is.By), "", nil), widget.NewPanel(widget.NewText(v.is.Text, widget.StyleBody)))
	}
	fixed := v.is.Style == "table"
	if fixed {
		objects = append(objects, widget.NewText(words.T("papers.table"), widget.StyleBody))
	} else {
		v.compose(s, "paper/"+v.of.list.id+"/"+v.of.paper+"/"+string(v.of.item)+"/"+v.is.ID, func() *widget.TextField {
			lines := linesOfConclusion
			if s.tiny() {
				lines = 4
			}
			field := widget.NewTextArea("", "", lines)
			field.OnSubmitted = func(string) { v.save() }
			return field
		})
		if v.text != before {
			v.written.Prefill(v.began)
		}
		objects = append(objects, v.text)
	}
	if !v.is.At.IsZero() && v.is.Source != "" {
		said := words.T("papers.source")
		if v.is.SourceChanged {
			said = words.T("papers.source_news")
		}
		back := widget.NewButton(words.T("papers.undo"), widget.Outlined, func() { v.send(protocol.PassageChange{Undo: true}) }).WithIcon(icons.Undo2)
		objects = append(objects, widget.NewPanel(widget.Column(theme.Gap, widget.NewText(said, widget.StyleStrong), widget.NewText(v.is.Source, widget.StyleBody), widget.Flow(theme.Gap, back))))
	}
	var ways []fyne.CanvasObject
	if v.is.CanAppend {
		ways = append(ways, widget.NewButton(words.T("papers.add"), widget.Outlined, v.add).WithIcon(icons.Plus))
	}
	if v.is.Text != "" {
		ways = append(ways, widget.NewButton(words.T("papers.leave_out"), widget.Outlined, func() { v.send(protocol.PassageChange{}) }).WithIcon(icons.Trash2))
	}
	if len(ways) > 0 {
		objects = append(objects, widget.Flow(theme.Gap, ways...))
	}
	var foot fyne.CanvasObject
	if !fixed {
		save := widget.NewButton(words.T("common.save"), widget.Filled, v.save).WithHeight(widget.HeightLarge).WithIcon(icons.Check)
		save.SetEnabled(!v.busy)
		foot = inFoot([]fyne.CanvasObject{save})
	}
	return widget.Frame(widget.NewTopBar(words.T("common.back"), s.pop, v.name()), body(v.scroll, conclusionWidth, objects...), foot)
}

// add writes behind this passage; what was added there before is gone on with.
func (v *passagePage) add() {
	next := protocol.Passage{ID: protocol.AppendedPassageID(v.is.ID), Style: "text"}
	if p, there := v.now(next.ID); there {
		next = p
	}
	v.of.shell.pop()
	v.of.shell.push(newPassagePage(v.of, next))
}

// now is a passage as the paper has it by now.
func (v *passagePage) now(id string) (protocol.Passage, bool) {
	all := v.of.text.Passages
	at := slices.IndexFunc(all, func(p protocol.Passage) bool { return p.ID == id })
	if at < 0 {
		return protocol.Passage{}, false
	}
	return all[at], true
}

func (v *passagePage) save() {
	v.give(protocol.MaxPassage, func(text string) string {
		v.send(protocol.PassageChange{Text: text})
		return ""
	})
}

// send sends a change of this passage. Until it is kept, what was written stays on the device and on the screen.
func (v *passagePage) send(c protocol.PassageChange) {
	if v.busy {
		return
	}
	v.busy = true
	c.ID, c.ETag = v.is.ID, v.is.ETag
	v.of.change(c, func(code string) {
		v.busy = false
		switch code {
		case "":
			v.written.Discard()
			if v.of.shell.top() == view(v) {
				v.of.shell.pop()
			}
			return
		case "changed":
			v.of.reload(func() {
				if p, there := v.now(v.is.ID); there {
					v.is = p
				}
				v.of.shell.refused(code)
			})
			return
		}
		v.of.shell.refused(code)
	})
	v.of.shell.Update()
}

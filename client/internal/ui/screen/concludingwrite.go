package screen

import (
	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/concluding"
	"phonghop/client/internal/noting"
	"phonghop/client/internal/ui/pane"
	"phonghop/client/internal/ui/theme"
	"phonghop/client/internal/ui/widget"
	"phonghop/client/internal/ui/words"
	"phonghop/shared/meeting"
)

// concludingPage is where a conclusion is written while people speak. What the room has said and decided is at hand below the text: one
// tap puts it there. It is drawn anew beside the field, which keeps the cursor.
type concludingPage struct {
	still
	composing
	shell  *Shell
	page   *conclusionPage
	since  int // the number of the text that stood when the writing began
	seen   concluding.View
	scroll *widget.Scroll
	newer  *pane.Component
	hand   *pane.Component
}

// linesOfConclusion are in view at once, on a low screen fewer.
const linesOfConclusion = 9

// notesAtHand are the newest ones: what is to be concluded was said last.
const notesAtHand = 12

func (v *concludingPage) name() string { return words.T("conclusion.write") }

// model has nothing that changes while one writes: the parts follow by themselves.
func (v *concludingPage) model() any {
	v.seen = v.shell.act.Conclusion(v.page.id, v.page.item)
	if v.hand != nil && v.language == words.Current() {
		v.follow()
	}
	return []any{words.Current(), theme.Scale(), v.seen.CanWrite}
}

func (v *concludingPage) follow() {
	is := v.seen.Item.Conclusion
	changed := v.newer.Show([]any{is, v.since}, func() fyne.CanvasObject {
		if is.Number <= v.since {
			return nil
		}
		return widget.NewBanner(widget.BannerNotice, words.T("conclusion.newer", is.By, words.Clock(is.At.Local())), "", nil)
	})
	notes := v.shell.act.NotesTaken(v.page.id, v.page.item, notesAtHand).Rows
	if v.hand.Show([]any{v.seen.Item.Votes, v.seen.Speakers, notes}, func() fyne.CanvasObject { return v.atHand(notes) }) || changed {
		v.scroll.Refresh()
	}
}

func (v *concludingPage) draw() fyne.CanvasObject {
	top := widget.NewTopBar(words.T("common.back"), v.shell.pop, v.name())
	if !v.seen.CanWrite {
		return widget.Frame(top, body(v.scroll, listWidth, widget.EmptyState(icons.Lock, words.Refusal(string(meeting.NotAllowed)), "", nil)), nil)
	}
	before := v.text
	v.compose(v.shell, writtenAs(v.page.id, v.page.item), func() *widget.TextField {
		lines := linesOfConclusion
		if v.shell.tiny() {
			lines = 4
		}
		text := widget.NewTextArea("", "", lines)
		text.SetHelp(words.T("conclusion.help"))
		text.OnSubmitted = func(string) { v.save() }
		return text
	})
	if v.text != before {
		v.written.Prefill(v.seen.Item.Conclusion.Text)
	}
	v.newer, v.hand = pane.NewComponent(), pane.NewComponent()
	title := widget.NewText(dotted(words.T("agenda.item", v.seen.Item.Number), itemTitle(v.seen.Item)), widget.StyleStrong.Colored(theme.Secondary))
	save := widget.NewButton(words.T("conclusion.record"), widget.Filled, v.save).WithHeight(widget.HeightLarge).WithIcon(icons.Check)
	objects, foot := []fyne.CanvasObject{title, v.newer.Object(), v.text}, []fyne.CanvasObject{save}
	if v.shell.tiny() { // a foot would leave nothing of the text
		objects, foot = []fyne.CanvasObject{v.newer.Object(), v.text, save}, nil
	}
	b := body(v.scroll, conclusionWidth, append(objects, v.hand.Object())...)
	v.follow()
	return widget.Frame(top, b, inFoot(foot))
}

// atHand are the results of votes, who spoke, and the secretary's notes on the item.
func (v *concludingPage) atHand(notes []noting.Row) fyne.CanvasObject {
	var objects []fyne.CanvasObject
	group := func(key string, all []fyne.CanvasObject) {
		if len(all) > 0 {
			objects = append(objects, widget.Inset(0, 6, widget.NewText(words.T(key), widget.StyleStrong)), widget.Column(4, all...))
		}
	}
	add := func(icon icons.Name, title, subtitle, sentence string) fyne.CanvasObject {
		return widget.NewCard(widget.CardData{Badge: widget.Badge{Icon: icon}, Title: title, Subtitle: subtitle, Compact: true}, func() { v.insert(sentence) })
	}
	var votes, speakers, written []fyne.CanvasObject
	for _, vote := range v.seen.Item.Votes {
		if vote.Announced {
			result := vote.Sentence.Render(words.T)
			votes = append(votes, add(icons.Vote, result, beginning(vote.Question), words.T("conclusion.vote", vote.Question, result)))
		}
	}
	for _, p := range v.seen.Speakers {
		name := p.Name
		if p.Position != "" {
			name += ", " + p.Position
		}
		speakers = append(speakers, widget.NewButton(p.Name, widget.Outlined, func() { v.insert(name) }))
	}
	for _, n := range notes {
		written = append(written, add(icons.Pencil, n.Text, dotted(words.Clock(n.At.Local()), n.Speaker), n.Text))
	}
	group("conclusion.from_votes", votes)
	if len(speakers) > 0 {
		group("conclusion.from_speakers", []fyne.CanvasObject{widget.Flow(theme.Gap, speakers...)})
	}
	group("conclusion.from_notes", written)
	if len(objects) == 0 {
		return nil
	}
	return widget.Column(6, objects...)
}

func (v *concludingPage) insert(sentence string) {
	v.text.Insert(sentence)
	v.shell.window.Canvas().Focus(v.text.Focusable())
}

func (v *concludingPage) save() {
	if !v.give(meeting.MaxConclusion, func(text string) string { return v.shell.act.RecordConclusion(v.page.id, v.page.item, text) }) {
		v.scroll.Refresh()
		return
	}
	v.written.Discard()
	v.shell.pop()
}

package screen

import (
	"strings"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/agenda"
	"phonghop/client/internal/concluding"
	"phonghop/client/internal/ui/theme"
	"phonghop/client/internal/ui/widget"
	"phonghop/client/internal/ui/words"
	"phonghop/shared/meeting"
)

// ConcludingActions is what an item came to, as the screens need it; *controller.Controller has it.
type ConcludingActions interface {
	Conclusion(id string, item meeting.ItemID) concluding.View
	RecordConclusion(id string, item meeting.ItemID, text string) (code string)
	ApproveConclusion(id string, item meeting.ItemID, number int) (code string)
	// ShowConclusion puts the running item's on the big screen, or takes it off.
	ShowConclusion(id string, on bool) (code string)
}

// conclusionWidth is that of a text that is read line by line.
const conclusionWidth = 820

// conclusionLine is a conclusion below its item. Those who may write one have the way to it while the item runs.
func (s *Shell) conclusionLine(id string, i agenda.ItemRow) fyne.CanvasObject {
	is := i.Conclusion
	if is.Number == 0 && !(i.Current && s.act.Conclusion(id, i.ID).CanWrite) {
		return nil
	}
	data := widget.CardData{Badge: widget.Badge{Icon: icons.Pencil}, Title: words.T("conclusion.write"), Compact: true, Chevron: true}
	if is.Number > 0 {
		data = widget.CardData{Badge: widget.Badge{Icon: icons.FileText, Done: !is.Approved.IsZero()}, Title: words.T("conclusion.title"), Subtitle: beginning(is.Text), Compact: true, Chevron: true}
	}
	return widget.NewCard(data, func() { s.openConclusion(id, i.ID) })
}

// beginning is what of a text stands where there is no room for all of it.
func beginning(text string) string {
	if r := []rune(text); len(r) > longestQuestion {
		return string(r[:longestQuestion-1]) + "…"
	}
	return text
}

// openConclusion shows an item's conclusion; where none was written yet, whoever may begins at once.
func (s *Shell) openConclusion(id string, item meeting.ItemID) {
	v := &conclusionPage{shell: s, id: id, item: item, scroll: newScroll()}
	s.push(v)
	if v.seen.CanWrite && v.seen.Item.Conclusion.Number == 0 {
		v.write()
	}
}

// conclusionPage is what an item came to: to be read, put on the big screen and approved.
type conclusionPage struct {
	still
	shell  *Shell
	id     string
	item   meeting.ItemID
	seen   concluding.View
	tasks  fromConclusion
	scroll *widget.Scroll
}

func (v *conclusionPage) name() string { return words.T("conclusion.title") }

type conclusionModel struct {
	View    concluding.View
	Tasks   fromConclusion
	Begun   bool
	Current words.Language
}

func (v *conclusionPage) model() any {
	v.seen = v.shell.act.Conclusion(v.id, v.item)
	m := v.seen
	m.Item.Used, m.Item.Overtime, m.Item.Documents = 0, false, nil
	v.tasks = v.shell.fromConclusion(v.id, v.item, m.Item.Conclusion.Number)
	return conclusionModel{m, v.tasks, v.begun(), words.Current()}
}

// begun reports whether something was written here that was not saved.
func (v *conclusionPage) begun() bool { return v.shell.act.LoadDraft(writtenAs(v.id, v.item)) != "" }

func writtenAs(id string, item meeting.ItemID) string { return "conclusion/" + id + "/" + string(item) }

func (v *conclusionPage) draw() fyne.CanvasObject {
	top := widget.NewTopBar(words.T("common.back"), v.shell.pop, v.name())
	if !v.seen.Visible {
		return widget.Frame(top, body(v.scroll, listWidth, widget.EmptyState(icons.Lock, words.T("agenda.gone"), words.Refusal("not_found"), nil)), nil)
	}
	is := v.seen.Item.Conclusion
	objects := []fyne.CanvasObject{widget.NewText(dotted(words.T("agenda.item", v.seen.Item.Number), itemTitle(v.seen.Item)), widget.StyleStrong.Colored(theme.Secondary))}
	if is.Number == 0 {
		objects = append(objects, widget.EmptyState(icons.FileText, words.T("conclusion.none"), "", nil))
	} else {
		objects = append(objects, conclusionText(is, widget.StyleBody.Scaled(1.15), true))
	}
	// On a phone the buttons come behind the text that they are about: below it they would leave it no room.
	buttons, foot := v.buttons(), fyne.CanvasObject(nil)
	if buttons != nil && v.shell.narrow() {
		objects = append(objects, buttons)
	} else if buttons != nil {
		foot = widget.Inset(16, 12, buttons)
	}
	objects = append(objects, v.shell.conclusionTasks(v.tasks)...)
	if len(v.seen.Earlier) > 0 {
		objects = append(objects, widget.Inset(0, 8, widget.NewText(words.T("conclusion.earlier"), widget.StyleHeading)))
	}
	for _, was := range v.seen.Earlier {
		objects = append(objects, conclusionText(was, widget.StyleBody.Colored(theme.Secondary), false))
	}
	return widget.Frame(top, widget.WithNotices(body(v.scroll, conclusionWidth, objects...), notices(v.shell.stateBanners(v.seen.Status))), foot)
}

// narrow reports whether this is a phone, or a screen with letters as large as on one.
func (s *Shell) narrow() bool { return s.window.Canvas().Size().Width < theme.Scaled(phoneBelow) }

// conclusionText is one text with who wrote and who approved it. Of an earlier one nobody asks why it was not approved.
func conclusionText(is agenda.Conclusion, style widget.Style, stands bool) fyne.CanvasObject {
	var chips, objects []fyne.CanvasObject
	about := words.T("conclusion.by", is.By, moment(is.At))
	if !is.Approved.IsZero() {
		chips = append(chips, widget.NewChip(words.T("conclusion.approved"), widget.ChipLive).WithIcon(icons.Check))
		about = dotted(about, words.T("conclusion.approved_by", is.ApprovedBy, moment(is.Approved)))
	} else if stands {
		chips = append(chips, widget.NewChip(words.T("conclusion.open"), widget.ChipNotice))
	}
	if is.Correction {
		chips = append(chips, widget.NewChip(words.T("conclusion.corrected"), widget.ChipNeutral))
	}
	if len(chips) > 0 {
		objects = append(objects, widget.Flow(8, chips...))
	}
	return widget.NewPanel(widget.Column(10, append(objects, paragraphs(is.Text, style), widget.NewText(about, widget.StyleSecondary))...))
}

// paragraphs sets a text with some air between its parts.
func paragraphs(text string, style widget.Style) fyne.CanvasObject {
	var all []fyne.CanvasObject
	for p := range strings.SplitSeq(text, "\n") {
		if p != "" {
			all = append(all, widget.NewText(p, style))
		}
	}
	return widget.Column(8, all...)
}

// moment is a time with its day.
func moment(t time.Time) string { return words.Clock(t.Local()) + ", " + words.ShortDate(t.Local()) }

// buttons are the next steps of this person, the first of them filled.
func (v *conclusionPage) buttons() fyne.CanvasObject {
	var out []fyne.CanvasObject
	add := func(key string, icon icons.Name, do func()) {
		kind := widget.Outlined
		if len(out) == 0 {
			kind = widget.Filled
		}
		out = append(out, widget.NewButton(words.T(key), kind, do).WithHeight(widget.HeightLarge).WithIcon(icon))
	}
	number := v.seen.Item.Conclusion.Number
	if v.seen.CanApprove {
		add("conclusion.approve", icons.Check, func() { v.shell.refused(v.shell.act.ApproveConclusion(v.id, v.item, number)) })
	}
	if v.seen.CanWrite {
		key := "conclusion.write"
		if v.begun() {
			key = "conclusion.go_on"
		} else if number > 0 {
			key = "conclusion.mend"
		}
		add(key, icons.Pencil, v.write)
	}
	if v.seen.CanShow {
		key := "conclusion.show"
		if v.seen.OnProjector {
			key = "conclusion.hide"
		}
		add(key, icons.Presentation, func() { v.shell.refused(v.shell.act.ShowConclusion(v.id, !v.seen.OnProjector)) })
	}
	if len(out) == 0 {
		return nil
	}
	return widget.Flow(theme.Gap, out...)
}

func (v *conclusionPage) write() {
	w := &concludingPage{shell: v.shell, page: v, scroll: newScroll(), since: v.seen.Item.Conclusion.Number}
	v.shell.push(w)
	if w.text != nil {
		v.shell.window.Canvas().Focus(w.text.Focusable())
	}
}

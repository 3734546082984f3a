package deskscreen

import (
	"strconv"
	"strings"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/pane"
	"phonghop/client/internal/ui/theme"
	"phonghop/client/internal/ui/widget"
	"phonghop/client/internal/ui/words"
	"phonghop/shared/protocol"
)

// openLog shows what the server had to complain about, in the words of its log: for somebody who understands them.
func (m *machine) openLog() {
	s := m.screen
	rows := newSortable(s.life, func() *widget.Scroll { return nil })
	part := pane.NewFillComponent()
	copied := false
	var only *widget.Choice
	refresh := func() bool {
		lines := m.lines(only.Selected() == 1)
		cards := make([]sortRow, len(lines))
		for i, l := range lines {
			cards[i] = sortRow{branch: branch{id: strconv.Itoa(i)}, card: troubleCard(l)}
		}
		rows.set(cards, false, true)
		if !part.Show([]any{m.log.state(), len(lines), copied}, func() fyne.CanvasObject {
			objects := []fyne.CanvasObject{widget.NewText(words.T("machine.log_help", moment(m.log.found.Since)), widget.StyleSecondary), only}
			if len(lines) == 0 {
				objects = append(objects, widget.NewText(words.T("machine.log_no_errors"), widget.StyleSecondary))
			}
			var told []fyne.CanvasObject
			if copied {
				told = append(told, widget.NewBanner(widget.BannerNotice, words.T("machine.copied"), "", nil))
			}
			foot := pane.Footer(widget.Flow(theme.Gap, widget.NewButton(words.T("machine.copy"), widget.Outlined, func() {
				widget.CopyText(m.logText())
				copied = true
				s.Refresh()
			}).WithIcon(icons.Copy)), told...)
			return pane.FormLayout(words.T("machine.log"), s.back, foot, append(objects, rows)...)
		}) {
			part.Object().Refresh()
		}
		return true
	}
	only = widget.NewChoice([]string{words.T("machine.log_all"), words.T("machine.log_errors")}, 0, func(int) { refresh() })
	refresh()
	s.stack.Push(pane.Page{Object: part.Object(), Refresh: refresh})
}

func (m *machine) lines(errors bool) (out []protocol.LogEntry) {
	for _, l := range m.log.found.Lines {
		if l.Error || !errors {
			out = append(out, l)
		}
	}
	return out
}

func troubleCard(l protocol.LogEntry) widget.CardData {
	data := widget.CardData{Badge: widget.Badge{Icon: icons.Info}, Title: l.Message, Subtitle: joinedBy("\n", moment(l.At), l.Details)}
	if l.Error {
		data.Badge.Icon = icons.TriangleAlert
		data.Chips = append(data.Chips, widget.NewChip(words.T("machine.error"), widget.ChipNotice))
	}
	if l.Count > 1 {
		data.Chips = append(data.Chips, widget.NewChip(words.T("machine.times", words.Number(l.Count)), widget.ChipNeutral))
	}
	return data
}

// logText is the log as one sends it to somebody who helps.
func (m *machine) logText() string {
	var b strings.Builder
	b.WriteString(m.devices.found.Program + "\n")
	for _, l := range m.log.found.Lines {
		kind := "warning"
		if l.Error {
			kind = "error"
		}
		b.WriteString(joinedBy("  ", l.At.UTC().Format("2006-01-02 15:04:05Z"), kind, strconv.Itoa(l.Count)+"x", l.Message, l.Details) + "\n")
	}
	return b.String()
}

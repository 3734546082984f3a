package serverstatus

import (
	"strconv"
	"strings"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/sortable"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/protocol"
)

// openServerLogPage shows the server's warnings and errors exactly as they were logged. The page is meant for
// technical staff.
func (s *Screen) openServerLogPage() {
	h := s.host
	rows := sortable.NewList(h.Lifecycle, nil)
	part := pane.NewSpaceFillingComponent()
	copied := false
	var only *input.Choice
	refresh := func() bool {
		lines := s.logLines(only.Selected() == 1)
		cards := make([]sortable.Row, len(lines))
		for i, l := range lines {
			cards[i] = sortable.Row{ID: strconv.Itoa(i), Card: logEntryCard(l)}
		}
		rows.SetRows(cards, false, true)
		if !part.RebuildIfChanged([]any{s.serverLog.Revision, len(lines), copied}, func() fyne.CanvasObject {
			objects := []fyne.CanvasObject{widget.NewText(i18n.T("server_status.log_help", formatDateTime(s.serverLog.Value.Since)), widget.StyleSecondary), only}
			if len(lines) == 0 {
				objects = append(objects, widget.NewText(i18n.T("server_status.log_no_errors"), widget.StyleSecondary))
			}
			var notices []fyne.CanvasObject
			if copied {
				notices = append(notices, widget.NewBanner(widget.BannerSuccess, i18n.T("server_status.copied"), "", nil))
			}
			footer := pane.FooterWithNotices(widget.NewWrappingRow(theme.Gap, widget.NewButton(i18n.T("server_status.copy"), widget.ButtonTinted, func() {
				input.CopyText(s.logText())
				copied = true
				h.Refresh()
			}).WithIcon(icons.Copy)), notices...)
			return pane.FormLayout(i18n.T("server_status.log"), h.Back, footer, append(objects, rows)...)
		}) {
			part.Object().Refresh()
		}
		return true
	}
	only = input.NewChoice([]string{i18n.T("server_status.log_all"), i18n.T("server_status.log_errors")}, 0, func(int) { refresh() })
	refresh()
	h.Stack.Push(pane.Page{Object: part.Object(), Refresh: refresh})
}

func (s *Screen) logLines(onlyErrors bool) (out []protocol.LogEntry) {
	for _, l := range s.serverLog.Value.Lines {
		if l.Error || !onlyErrors {
			out = append(out, l)
		}
	}
	return out
}

func logEntryCard(l protocol.LogEntry) widget.CardData {
	data := widget.CardData{Badge: widget.Badge{Icon: icons.Info}, Title: l.Message, Subtitle: i18n.Join("\n", formatDateTime(l.At), l.Details)}
	if l.Error {
		data.Badge.Icon = icons.TriangleAlert
		data.Chips = append(data.Chips, widget.NewChip(i18n.T("server_status.error"), widget.ChipNegative))
	}
	if l.Count > 1 {
		data.Chips = append(data.Chips, widget.NewChip(i18n.T("server_status.times", i18n.FormatNumber(l.Count)), widget.ChipNeutral))
	}
	return data
}

// logText returns the log as plain text, to be sent to support.
func (s *Screen) logText() string {
	var b strings.Builder
	b.WriteString(s.devices.Value.Program + "\n")
	for _, l := range s.serverLog.Value.Lines {
		kind := "warning"
		if l.Error {
			kind = "error"
		}
		b.WriteString(i18n.Join("  ", l.At.UTC().Format("2006-01-02 15:04:05Z"), kind, strconv.Itoa(l.Count)+"x", l.Message, l.Details) + "\n")
	}
	return b.String()
}

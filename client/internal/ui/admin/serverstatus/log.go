package serverstatus

import (
	"strconv"
	"strings"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/admin/section"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/table"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/protocol"
)

// Log returns the server's warnings and errors exactly as they were logged. It is meant for technical staff.
func Log(h *pane.Host) *section.View {
	log := &pane.Remote[protocol.ServerLog]{}
	isCopied := false
	log.Load(h, protocol.GetServerLog.At(), nil)
	view := section.NewRemoteTable(log, func() section.Listing { return listLog(log.Value) }, nil)
	copyLog := func() {
		input.CopyText(logText(log.Value))
		isCopied = true
		h.Refresh()
	}

	view.Actions = func() section.Actions {
		action := section.Action("server_status.copy", icons.Copy, copyLog)
		if isCopied {
			action = section.Action("integrations.copied", icons.Check, copyLog)
		}
		return section.Actions{Buttons: []widget.MenuItem{action}}
	}

	return view
}

func listLog(log protocol.ServerLog) section.Listing {
	l := section.Listing{
		Columns: []table.Column{section.Column("sign_ins.when", 170, 0), section.Filter("audit.topic", 130, 0),
			section.Whole("server_status.log_message", 260, 1), section.Column("sign_ins.times", 90, 0)},
		Empty: widget.EmptyState(icons.CircleCheck, i18n.T("server_status.log_none", section.FormatTime(log.Since)), "", nil),
	}

	for i, line := range log.Lines {
		kind := table.ChipCell(i18n.T("server_status.log_warning"), widget.ChipNeutral)
		if line.Error {
			kind = table.ChipCell(i18n.T("server_status.error"), widget.ChipNegative)
		}
		l.Rows = append(l.Rows, table.Row{ID: strconv.Itoa(i), Cells: []table.Cell{section.TimeCell(line.At), kind,
			{Text: i18n.Join("\n", line.Message, line.Details)}, {Text: i18n.FormatNumber(line.Count)}}})
	}

	return l
}

// logText returns the log as plain text, to be sent to support.
func logText(log protocol.ServerLog) string {
	var b strings.Builder
	for _, l := range log.Lines {
		kind := "warning"
		if l.Error {
			kind = "error"
		}
		b.WriteString(
			i18n.Join(" ", l.At.UTC().Format("2006-01-02 15:04:05Z"), kind, strconv.Itoa(l.Count)+"x", l.Message, l.Details) + "\n",
		)
	}

	return b.String()
}

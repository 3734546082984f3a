package homescreen

import (
	"slices"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/meeting/cover"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/meeting"
)

const maxCovers = 3

// nextMeeting is the model of the meeting at the top of the home screen. Only MeetingRow is set until the meeting is loaded.
type nextMeeting struct {
	agenda.MeetingRow
	IsMember, IsGuest                     bool
	CurrentNumber                         string // of the item being discussed, or ""
	VoteCount, DocumentCount, OpenedCount int
	Covers                                []agenda.DocumentRow
}

// loadNextMeeting takes the covers from the current item, then one from each item with priority documents,
// then in the agenda's order. A restricted item has covers only while it is current, because guests may see the screen.
func loadNextMeeting(env shell.Env, row agenda.MeetingRow, priority []agenda.ReadingListEntry) nextMeeting {
	out := nextMeeting{MeetingRow: row}
	m := env.Agenda.Meeting(row.ID)
	if row.ID == "" || !row.IsInCurrentRoom() || !m.Exists {
		return out
	}

	out.FormOfAddress = m.FormOfAddress
	out.IsMember = m.Me.Member
	out.IsGuest = m.Me.IsGuest()

	out.ItemCount = 0
	var documents []agenda.DocumentRow
	isRestricted := map[meeting.ItemID]bool{}
	for _, i := range m.Items {
		isRestricted[i.ID] = i.Restricted
		if i.Parent == "" {
			out.ItemCount++
		}

		if i.IsCurrent {
			out.CurrentNumber = i.Number
			out.addCovers(i.Documents...)
		}

		if !i.CanReadDocuments || i.State == meeting.Withdrawn || i.State == meeting.Postponed {
			continue
		}

		documents = append(documents, i.Documents...)
		out.VoteCount += len(i.Votes)
		if i.Kind == meeting.ItemVote && len(i.Votes) == 0 {
			out.VoteCount++
		}
	}

	for _, e := range priority {
		hasCover := slices.ContainsFunc(out.Covers, func(c agenda.DocumentRow) bool { return c.Item == e.Item })
		if e.MeetingID == row.ID && !hasCover && !isRestricted[e.Item] {
			out.addCovers(e.Document)
		}
	}

	for _, d := range slices.DeleteFunc(documents, func(d agenda.DocumentRow) bool { return !d.File.Allows(meeting.FormEntry) }) {
		if !isRestricted[d.Item] {
			out.addCovers(d)
		}
		out.DocumentCount++
		if d.HasOpenedLatest() {
			out.OpenedCount++
		}
	}

	return out
}

func (m *nextMeeting) addCovers(documents ...agenda.DocumentRow) {
	for _, d := range documents {
		isAdded := slices.ContainsFunc(m.Covers, func(c agenda.DocumentRow) bool { return c.Item == d.Item && c.ID == d.ID })
		if len(m.Covers) < maxCovers && !isAdded && d.File.Allows(meeting.FormEntry) {
			m.Covers = append(m.Covers, withoutProgress(d))
		}
	}
}

// withoutProgress keeps downloads and the presenter's page turns from redrawing the screen.
func withoutProgress(d agenda.DocumentRow) agenda.DocumentRow {
	d.Progress = session.DownloadProgress{}
	d.PresentedPage = 0
	return d
}

func (v *Page) buildNextMeeting() fyne.CanvasObject {
	m := v.data.Next
	isCompact := v.Shell.IsCompact()
	isRunning := agenda.IsSittingInProgress(m.Phase)

	label := i18n.T("home.open_documents")
	if isRunning {
		label = i18n.T("home.enter")
	}

	button := widget.NewButton(label, widget.ButtonFilled, func() { openMeeting(v.Env, m.MeetingRow) }).WithHeight(widget.ButtonHeightLarge)
	style := widget.StyleHeading
	coverSize := fyne.NewSize(122, 172)

	actions := widget.NewWrappingRow(theme.Gap, button)
	if isCompact {
		style = widget.StyleCardTitle
		actions = widget.Column(8, button)
	}

	if v.isDesk() {
		style = widget.StyleCardTitle
	}
	if !v.data.IsWide {
		coverSize = fyne.NewSize(68, 96)
	}

	style.MaxLines = int(3 * theme.Scale())
	texts := widget.Column(6, v.buildNextMeetingState(), widget.NewText(m.Title, style))
	if !isCompact {
		texts.Add(widget.NewText(m.summary(), widget.StyleBody.Colored(theme.SecondaryTextColor)))
	}

	if !isCompact && !isRunning {
		for _, chip := range buildInvitationReplyChips(m.Invitation) {
			actions.Add(chip)
		}
	}

	content := widget.Column(16, texts, actions)
	if len(m.Covers) == 0 || v.isDesk() || (isCompact && isRunning) {
		return widget.NewPanel(content)
	}

	covers := widget.NewWrappingRow(theme.Gap)
	for _, d := range m.Covers {
		open := func() { v.Shell.Go(route.DocumentInAgenda{Meeting: m.ID, Item: d.Item, Document: d.ID}) }
		covers.Add(cover.CacheOf(v.Env).New(m.ID, d, coverSize, open))
	}

	return widget.NewPanel(pane.WithSideColumn(content, covers, 300, float32(len(m.Covers))*(coverSize.Width+theme.Gap)-theme.Gap))
}

// buildNextMeetingState returns the line above the title: when and where, or how far the sitting is.
func (v *Page) buildNextMeetingState() fyne.CanvasObject {
	m := v.data.Next
	line := widget.NewWrappingRow(8)
	chips := stateChips(v.Env, m.MeetingRow)
	switch {
	case !agenda.IsSittingInProgress(m.Phase):
		when := formatStart(m.Starts, v.data.Meetings.Today)
		if !v.Shell.IsTinyWidth() {
			when = display.JoinWithDots(when, m.Place)
		}
		line.Add(widget.NewText(when, widget.StyleStrong.Colored(theme.AccentColor)))
	case m.Phase == meeting.Open && m.CurrentNumber != "":
		chips[0].Set(display.JoinWithDots(chips[0].Name(), i18n.T("home.current_item", m.CurrentNumber, m.ItemCount)), widget.ChipPositive)
	}

	for _, chip := range chips {
		line.Add(chip)
	}

	return line
}

func (m nextMeeting) summary() string {
	var parts []string
	if m.ItemCount > 0 {
		parts = append(parts, i18n.N("home.items", m.ItemCount))
	}
	if m.VoteCount > 0 {
		parts = append(parts, i18n.N("home.votes", m.VoteCount))
	}
	if m.DocumentCount > 0 {
		parts = append(parts, i18n.T("home.read", m.OpenedCount, m.DocumentCount))
	}

	return display.JoinWithDots(parts...)
}

func formatStart(starts, today time.Time) string {
	starts = starts.Local()
	switch datefmt.Date(starts) {
	case "":
		return ""
	case datefmt.Date(today):
		return i18n.T("home.today", datefmt.Time(starts))
	case datefmt.Date(today.AddDate(0, 0, 1)):
		return i18n.T("home.tomorrow", datefmt.Time(starts))
	}

	return display.FormatSchedule(starts, time.Time{})
}

package chairscreen

import (
	"fyne.io/fyne/v2"

	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/feature/requests"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/waitingbar"
)

func (s *Screen) waitingEntries() []waitingbar.Entry {
	return waitingbar.Entries(s.view.Waiting, len(s.announcements))
}

func (s *Screen) buildWaitingBar() fyne.CanvasObject {
	return waitingbar.Row(s.waitingEntries(), s.showWaiting)
}

// refreshWaitingBarBelowPage keeps what waits in view while a page covers the console.
func (s *Screen) refreshWaitingBarBelowPage() {
	var entries []waitingbar.Entry
	if s.pageStack.Depth() > 0 {
		entries = s.waitingEntries()
	}
	if s.waitingBarBelowPage.RebuildIfChanged(entries, func() fyne.CanvasObject { return waitingbar.Row(entries, s.showWaiting) }) {
		s.root.Refresh()
	}
}

// showWaiting brings the details of an entry of the waiting bar into view.
func (s *Screen) showWaiting(kind waitingbar.Kind) {
	panel := s.presenterRequestsPanel.Object()
	switch {
	case kind == waitingbar.Announcements:
		n := s.announcements[0]
		s.confirm(widget.Confirmation{Title: i18n.T("announcement.heading"), HelpText: display.AnnouncementText(n), YesLabel: i18n.T("announcement.read"), NoLabel: i18n.T("common.close")},
			func() { s.dismissAnnouncement(n) })
		return
	case kind == waitingbar.Vote && s.options.Votes != nil:
		panel = s.options.Votes.Object()
	case kind == waitingbar.RequestsToSpeak && s.options.SpeakerQueue != nil:
		panel = s.options.SpeakerQueue.Object()
	case kind == waitingbar.Questions && s.options.SpeakerQueue != nil:
		panel = s.options.SpeakerQueue.QuestionsObject()
	}
	s.pageStack.Clear()
	if scroll := s.columns.ScrollFor(panel); scroll != nil {
		scroll.ScrollIntoView(panel)
	}
}

// minHeightForAnnouncement is the console's height at 100 % scale below which a banner would leave no room for the item.
const minHeightForAnnouncement = 480

// showsAnnouncementText reports whether the oldest announcement is shown in a banner. In a low console, the waiting bar
// only counts it.
func (s *Screen) showsAnnouncementText() bool {
	height := s.root.Size().Height
	isLow := height > 0 && height < theme.Scaled(minHeightForAnnouncement)
	return len(s.announcements) > 0 && (!isLow || s.view.Waiting.Meeting == "")
}

func (s *Screen) dismissAnnouncement(n requests.Announcement) {
	s.services.Announcements.DismissAnnouncement(s.meetingID, n.ID)
	s.Refresh()
}

// waitingPeopleText lists the people who still wait in the running item, or returns "" if nobody does.
func (s *Screen) waitingPeopleText() string {
	w := s.view.Waiting
	if !w.HasPeople() {
		return ""
	}
	lines := []string{i18n.T("waiting.in_item", w.ItemNumber)}
	for _, e := range waitingbar.Entries(w, 0) {
		if e.Kind != waitingbar.Vote {
			lines = append(lines, e.Label())
		}
	}
	return i18n.Join("\n", lines...)
}

// withWaitingPeople adds the people who still wait to a confirmation that ends the running item, so that the chair is
// asked only once.
func (s *Screen) withWaitingPeople(c widget.Confirmation) widget.Confirmation {
	c.HelpText = i18n.Join("\n\n", s.waitingPeopleText(), c.HelpText)
	return c
}

// confirmLeavingItem calls leave, which ends or interrupts the running item. If people still wait, it asks first. action
// is the label of the button that the chair pressed.
func (s *Screen) confirmLeavingItem(action string, leave func()) {
	if !s.view.Waiting.HasPeople() {
		leave()
		return
	}
	s.confirm(s.withWaitingPeople(widget.Confirmation{Title: action + "?", YesLabel: action, NoLabel: i18n.T("waiting.stay")}), leave)
}

// includesRunningItem reports whether the item is running or is the parent of the running item.
func (s *Screen) includesRunningItem(i agenda.ItemRow) bool {
	current, ok := s.currentItem()
	return ok && (current.ID == i.ID || current.Parent == i.ID)
}

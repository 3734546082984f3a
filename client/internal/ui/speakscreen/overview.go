package speakscreen

import (
	"slices"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/feature/speakers"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/floor"
	"phonghop/shared/domain/meeting"
)

// participantsPerPage is how many participants are listed at first, and added by each tap on "show more".
const participantsPerPage = 60

// OverviewSection returns the card that opens the overview of a published meeting.
func (a *Area) OverviewSection(meetingID string) display.Section {
	subtitle := ""
	if n := a.Speakers.CountParticipants(meetingID); n > 0 {
		subtitle = i18n.T("overview.people", n)
		if f := a.Speakers.Floor(meetingID); f.Item != "" {
			subtitle = i18n.T("floor.waiting", f.QueueLength) + "\n" + subtitle
		}
	}
	return display.Section{Model: subtitle, Draw: func() []fyne.CanvasObject {
		if subtitle == "" {
			return nil
		}
		data := widget.CardData{Badge: widget.Badge{Icon: icons.Users}, Title: i18n.T("overview.title"), Subtitle: subtitle, ShowChevron: true, Compact: true}
		return []fyne.CanvasObject{widget.NewCard(data, func() { a.openOverview(meetingID) })}
	}}
}

func (a *Area) openOverview(meetingID string) {
	a.Shell.Push(&overviewPage{Area: a, meetingID: meetingID, scroll: pane.NewScroll(), listed: participantsPerPage,
		speakerClock: widget.NewChip("", widget.ChipNeutral).WithIcon(icons.Clock)})
}

// overviewPage shows every participant the time left, the speakers' list and who takes part.
type overviewPage struct {
	shell.BaseView
	*Area
	meetingID string
	scroll    *widget.Scroll
	listed    int // number of participants to list
	data      overviewModel
	// speakerClock is updated in place, so that the page is not rebuilt every second.
	speakerClock *widget.Chip
}

type overviewModel struct {
	ItemTitle, TimeLeft string
	Floor               speakers.SpeakerQueueView
	People              []speakers.Participant
	Listed              int
}

func (v *overviewPage) Title() string { return i18n.T("overview.title") }

func (v *overviewPage) Model() any {
	v.data = overviewModel{Floor: v.Speakers.Floor(v.meetingID), People: v.Speakers.Participants(v.meetingID), Listed: v.listed}
	v.speakerClock.Set(display.SpeakerTime(v.data.Floor.Speaker))
	v.data.Floor.Speaker.Elapsed, v.data.Floor.Speaker.Remaining = 0, 0
	m := v.Agenda.Meeting(v.meetingID)
	if at := slices.IndexFunc(m.Items, func(i agenda.ItemRow) bool { return i.IsCurrent }); at >= 0 {
		item := m.Items[at]
		v.data.ItemTitle, v.data.TimeLeft = i18n.T("desk.item_line", item.Number, display.ItemTitle(item)), itemTimeLeft(item)
	}
	return v.data
}

// itemTimeLeft describes how much of the item's planned time is left, or how long it has run if there is no plan.
func itemTimeLeft(item agenda.ItemRow) string {
	used, planned := int(item.UsedTime/time.Minute), int(item.PlannedTime/time.Minute)
	switch {
	case planned == 0:
		return i18n.T("overview.used", used)
	case used > planned:
		return i18n.T("overview.over", used-planned, planned)
	}
	return i18n.T("overview.left", planned-used, planned)
}

func (v *overviewPage) Draw() fyne.CanvasObject {
	var objects []fyne.CanvasObject
	if v.data.ItemTitle != "" {
		objects = append(objects, widget.NewPanel(widget.Column(6, widget.NewText(v.data.ItemTitle, widget.StyleStrong), widget.NewText(v.data.TimeLeft, widget.StyleHeading.Colored(theme.AccentColor)))))
	}
	objects = slices.Concat(objects, v.speakerList(), v.participantList())
	return widget.NewTopMiddleBottomLayout(widget.NewTopBar(i18n.T("common.back"), v.Shell.Pop, v.Title()), pane.FillScrollWithColumn(v.scroll, 680, objects...), nil)
}

func (v *overviewPage) speakerList() []fyne.CanvasObject {
	f := v.data.Floor
	if f.Item == "" {
		return nil
	}
	var out []fyne.CanvasObject
	if f.Speaker.ID != "" {
		out = append(out, widget.NewWrappingRow(8, widget.NewText(i18n.T("floor.speaks"), widget.StyleStrong.Colored(theme.AccentColor)), v.speakerClock),
			widget.NewText(f.Speaker.Name, widget.StyleHeading), widget.Divider())
	}
	out = append(out, widget.NewText(i18n.T("floor.waiting", f.QueueLength), widget.StyleStrong.Colored(theme.SecondaryTextColor)))
	if len(f.Queue) == 0 {
		out = append(out, widget.NewText(i18n.T("floor.none"), widget.StyleSecondary))
	}
	for i, w := range f.Queue[:min(len(f.Queue), v.listed)] {
		data := widget.CardData{Badge: widget.Badge{Text: i18n.FormatNumber(i + 1)}, Title: w.Name, Subtitle: i18n.Join("\n", w.FullPosition(), w.Topic), Compact: true}
		if w.Kind != floor.NewPoint {
			data.Chips = []*widget.Chip{widget.NewChip(i18n.T("floor.kind."+string(w.Kind)), widget.ChipAccent)}
		}
		out = append(out, widget.NewCard(data, nil))
	}
	return append(out, widget.Divider())
}

var roleLabelKeys = map[meeting.Role]string{meeting.Chair: "role.chair", meeting.Secretary: "role.secretary", meeting.Guest: "role.guest"}

func (v *overviewPage) participantList() []fyne.CanvasObject {
	people := v.data.People
	out := []fyne.CanvasObject{widget.NewText(i18n.T("overview.people", len(people)), widget.StyleStrong.Colored(theme.SecondaryTextColor))}
	for _, p := range people[:min(len(people), v.listed)] {
		data := widget.CardData{Badge: widget.Badge{Icon: icons.User}, Title: p.Name, Subtitle: p.FullPosition(), Compact: true}
		for _, role := range p.Roles {
			data.Chips = append(data.Chips, widget.NewChip(i18n.T(roleLabelKeys[role]), widget.ChipNeutral))
		}
		if p.Present {
			data.Chips = append(data.Chips, widget.NewChip(i18n.T("attendance.present"), widget.ChipPositive))
		}
		out = append(out, widget.NewCard(data, nil))
	}
	if rest := len(people) - v.listed; rest > 0 {
		out = append(out, widget.NewButton(i18n.T("floor.others", min(rest, participantsPerPage)), widget.ButtonTinted, func() {
			v.listed += participantsPerPage
			v.Shell.Update()
		}))
	}
	return out
}

package chairscreen

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/sitting/rollcall"
	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/meeting"
)

const headerHeight = 56

type headerModel struct {
	title, agendaLabel, shortAgendaLabel string
	exists                               bool
	phase                                meeting.Phase
	quorum, openingQuorum                rollcall.Quorum
	isHiddenFromProjector, isTiny        bool
	timeWidth                            float32 // the chip is updated in place, but a wider one needs a new layout
}

func (s *Screen) refreshHeader() {
	v := s.view
	title := v.Title
	long := i18n.T("agenda.title")

	short := i18n.T("agenda.title")
	if item, ok := s.currentItem(); ok {
		count := len(slices.DeleteFunc(slices.Clone(v.Items), func(i agenda.ItemRow) bool {
			_, err := strconv.Atoi(i.Number) // "2.1" and "2a" do not raise the last number
			return err != nil
		}))
		title = display.ItemTitle(item)
		long = i18n.T("chair.item_of", item.Number, count)

		short = fmt.Sprint(item.Number, "/", count)
		if strings.Contains(item.Number, ".") { // "1.1/3" would read as a fraction
			long = i18n.T("agenda.item", item.Number)
			short = item.Number
		}
	}

	s.timeChip.Set(s.timeText())
	m := headerModel{
		title:                 title,
		agendaLabel:           long,
		shortAgendaLabel:      short,
		exists:                v.Exists,
		phase:                 v.Phase,
		quorum:                v.Quorum,
		openingQuorum:         v.OpeningQuorum,
		isHiddenFromProjector: v.HiddenFromProjector,
		isTiny:                s.Shell.IsTinyWidth(),
		timeWidth:             s.timeChip.NaturalWidth(),
	}
	s.header.RebuildIfChanged(m, func() fyne.CanvasObject { return s.buildHeader(m) })
}

func (s *Screen) buildHeader(m headerModel) fyne.CanvasObject {
	items := []widget.BarItem{headerButton(icons.List, m.agendaLabel, m.shortAgendaLabel, s.openAgenda)}
	if m.isTiny {
		items = append(items, widget.BarItem{
			widget.NewIconButton(icons.Ellipsis, i18n.T("common.more"), s.openMoreActions).WithoutLabel(),
		})
	} else if m.exists && m.phase != meeting.Draft && m.phase != meeting.Closed {
		items = append(items, s.attendanceChip(m))
	}
	if m.exists {
		items = append(items, widget.BarItem{s.timeChip, nil})
	}

	middle := widget.NewBarTitle(m.title, m.title)
	if m.isHiddenFromProjector {
		middle.WithIcon(icons.Lock)
	}

	height := float32(headerHeight)
	if m.isTiny {
		height = widget.CompactHeight
	}

	return widget.NewHeaderBar(height, "", s.Shell.Pop, middle, items...).WithLeadingItems(1)
}

// attendanceChip is green with a quorum, and opens the attendance list.
func (s *Screen) attendanceChip(m headerModel) widget.BarItem {
	q := m.quorum
	icon := icons.Users
	kind := widget.ChipPositive

	labelKey := "chair.present"
	if m.phase == meeting.Published && m.openingQuorum.Present > q.Present {
		q = m.openingQuorum
		labelKey = "chair.present_with_chair" // who is not on the roll call yet
	}

	if !q.IsMet() {
		icon = icons.TriangleAlert
		kind = widget.ChipNegative
	}

	open := func() { s.Shell.Go(route.Attendance{Meeting: s.meetingID}) }
	full := widget.NewIconButton(icon, i18n.T(labelKey, q.Present, q.Members), open).AsChip(kind)
	short := widget.NewIconButton(icon, fmt.Sprint(q.Present, "/", q.Members), open).AsChip(kind)
	return widget.BarItem{full, short, full.IconOnly().AsChip(kind)}
}

func headerButton(icon icons.Name, long, short string, onTapped func()) widget.BarItem {
	full := widget.NewIconButton(icon, long, onTapped).WithLabelBeside()
	return widget.BarItem{full, widget.NewIconButton(icon, short, onTapped).WithLabelBeside(), full.IconOnly()}
}

// timeText returns the time of the running item, or else the state of the meeting.
func (s *Screen) timeText() (string, widget.ChipKind) {
	item, isRunning := s.currentItem()
	v := s.view
	used := wholeMinutes(item.UsedTime)
	planned := wholeMinutes(item.PlannedTime)
	switch {
	case !v.Exists:
		return "", widget.ChipNeutral
	case v.Phase == meeting.Paused && !v.BreakEndsAt.IsZero():
		return i18n.T("meetings.paused_until", datefmt.Time(v.BreakEndsAt.Local())), widget.ChipNeutral
	case v.Phase != meeting.Open:
		return i18n.T(v.PhaseTranslationKey), widget.ChipNeutral
	case !isRunning:
		return i18n.T("state.live_for", i18n.FormatHoursAndMinutes(max(v.Now.Sub(v.OpenedAt), 0))), widget.ChipNeutral
	case planned == 0:
		return i18n.T("agenda.minutes", used), widget.ChipNeutral
	case used > planned:
		return i18n.T("chair.over_by", used-planned), widget.ChipNegative
	default:
		return i18n.T("agenda.minutes_used", used, planned), widget.ChipNeutral
	}
}

//go:build !no_desk

package minutesscreen

import (
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/sitting/minutes"
	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/text"
)

// The sidebar lists at most this many items until it is expanded, and this many people. The search finds the others.
const (
	maxListedItems  = 5
	maxListedPeople = 60
)

type itemListModel struct {
	items       []minutes.Item
	selected    meeting.ItemID
	hiddenCount int
	canAdd      bool
}

type speakerHeadingModel struct {
	titleKey          string
	present, expected int
}

type speakerListModel struct {
	people   []minutes.Person
	canWrite bool
}

func (v *tab) refreshSidebar() {
	items := itemListModel{items: v.page.Items[:len(v.page.Items)-1], selected: v.page.Item.ID, canAdd: v.page.CanWrite}
	if v.showsAllItems || items.selected == "" {
		items.items = v.page.Items
	} else if count := len(items.items); count > maxListedItems {
		at := slices.IndexFunc(items.items, func(i minutes.Item) bool { return i.ID == items.selected })
		first := min(at/maxListedItems*maxListedItems, count-maxListedItems) // the rows stay in place for several items
		items.items = items.items[first : first+maxListedItems]
		items.hiddenCount = count - maxListedItems
	}

	heading := speakerHeadingModel{titleKey: "proceedings.who", present: v.page.PresentCount, expected: v.page.ExpectedCount}
	if turn, ok := v.turnAtCursor(); ok && turn.Speaker == "" && turn.Text != "" {
		heading.titleKey = "proceedings.who_said"
	}

	people := speakerListModel{people: v.findPeople(v.search.Text()), canWrite: v.page.CanWrite}
	people.people = people.people[:min(len(people.people), maxListedPeople)]

	if slices.Contains([]bool{
		v.itemList.RebuildIfChanged(items, func() fyne.CanvasObject { return v.buildItemList(items) }),
		v.speakerHeading.RebuildIfChanged(heading, func() fyne.CanvasObject { return v.buildSpeakerHeading(heading) }),
		v.speakerList.RebuildIfChanged(people, func() fyne.CanvasObject { return v.buildSpeakerList(people) }),
	}, true) {
		v.sidebarScroll.Refresh()
	}
}

func (v *tab) buildItemList(m itemListModel) fyne.CanvasObject {
	list := widget.Column(0, widget.WithPadding(10, 6, widget.NewText(i18n.T("proceedings.items"), widget.StyleStrong)))
	for _, item := range m.items {
		row := widget.NewTextButton(itemLabel(item), widget.Style{MaxLines: 1}, func() { v.selectItem(item.ID) })
		list.Add(row.AsRow(item.ID == m.selected, itemIcon(item)))
	}

	if m.hiddenCount > 0 {
		list.Add(quietRow(i18n.T("proceedings.more_items", m.hiddenCount), func() {
			v.showsAllItems = true
			v.refreshSidebar()
		}))
	} else if m.canAdd {
		list.Add(quietRow(i18n.T("proceedings.add_item"), v.addItem))
	}

	return list
}

// itemIcon returns the mark of an item's progress, or nil.
func itemIcon(i minutes.Item) fyne.CanvasObject {
	switch {
	case i.IsRunning:
		return widget.NewIcon(icons.Play, theme.AccentColor, 16)
	case i.Outcome == meeting.Finished:
		return widget.NewIcon(icons.Check, theme.PositiveColor, 16)
	case i.Outcome == meeting.Unfinished:
		return widget.NewIcon(icons.Pause, theme.SecondaryTextColor, 16)
	case i.Outcome != meeting.NotOpened:
		return widget.NewIcon(icons.Minus, theme.SecondaryTextColor, 16)
	}
	return nil
}

func quietRow(label string, onTapped func()) fyne.CanvasObject {
	return widget.NewTextButton(label, widget.StyleBody.Colored(theme.SecondaryTextColor), onTapped).AsRow(false, nil)
}

func (v *tab) buildSpeakerHeading(m speakerHeadingModel) fyne.CanvasObject {
	label := i18n.T("proceedings.attendance", m.present, m.expected)
	link := widget.NewTextButton(label, widget.StyleBody.Colored(theme.AccentColor), v.openAttendance).AsRow(false, nil)
	return widget.Indent(10, widget.Row(0, 0, widget.NewText(i18n.T(m.titleKey), widget.StyleStrong), link))
}

// openAttendance opens the roll call while people can come and go, and afterwards what was recorded.
func (v *tab) openAttendance() {
	if v.page.IsLive() || len(v.page.Sittings) == 0 {
		v.Shell.Go(route.Attendance{Meeting: v.meetingID})
	} else {
		v.Shell.Go(route.RecordedAttendance{Meeting: v.meetingID})
	}
}

func (v *tab) buildSpeakerList(m speakerListModel) fyne.CanvasObject {
	var all []device.PersonRow
	for _, p := range v.page.People {
		all = append(all, p.PersonRow)
	}

	list := widget.Column(0)
	for _, p := range m.people {
		var hand fyne.CanvasObject
		if p.QueuePosition > 0 {
			hand = widget.NewChip(i18n.FormatNumber(p.QueuePosition), widget.ChipWaiting).WithIcon(icons.Hand)
		}

		row := widget.NewTextButton(distinctName(p.PersonRow, all), widget.StyleBody, func() { v.chooseSpeaker(p.ID) }).AsRow(false, hand)
		row.SetEnabled(m.canWrite)
		list.Add(row)
	}

	if m.canWrite {
		add := func() { v.askForSpeaker(v.search.Text(), v.chooseSpeaker) }
		list.Add(quietRow(i18n.T("proceedings.other_person"), add))
	}
	return list
}

// distinctName adds the position to a name that two people have.
func distinctName(p device.PersonRow, all []device.PersonRow) string {
	if slices.ContainsFunc(all, func(other device.PersonRow) bool { return other.Name == p.Name && other.ID != p.ID }) {
		return i18n.Join(", ", p.Name, p.FullPosition())
	}
	return p.Name
}

// findPeople matches names first, and then positions: a secretary may know only that the head of a hamlet is speaking.
func (v *tab) findPeople(query string) []minutes.Person {
	if found := text.FilterByName(v.page.People, query, func(p minutes.Person) string { return p.Name }); len(found) > 0 {
		return found
	}
	return text.FilterByName(v.page.People, query, func(p minutes.Person) string { return p.Name + " " + p.FullPosition() })
}

// chooseSearchedSpeaker takes the search's only match, or offers to add the person if there is none.
func (v *tab) chooseSearchedSpeaker() {
	query := strings.TrimSpace(v.search.Text())
	switch found := v.findPeople(query); {
	case query == "" || !v.page.CanWrite:
	case len(found) == 1:
		v.chooseSpeaker(found[0].ID)
	case len(found) == 0:
		v.askForSpeaker(query, v.chooseSpeaker)
	}
}

// speakerPicker lists the people who can be named, and ends with a way to add one.
func (v *tab) speakerPicker(onPicked func(meeting.PersonID)) input.Menu {
	people := v.page.People
	menu := input.Menu{OnPicked: func(i int) {
		if i < len(people) {
			onPicked(people[i].ID)
		} else {
			v.askForSpeaker("", onPicked)
		}
	}}

	for _, p := range people {
		menu.Options = append(menu.Options, input.MenuOption{Label: p.Name, Detail: p.FullPosition()})
	}
	menu.Options = append(menu.Options, input.MenuOption{Label: i18n.T("proceedings.other_person")})
	return menu
}

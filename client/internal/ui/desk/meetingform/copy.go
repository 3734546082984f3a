package meetingform

import (
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/desk"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/ui/desk/deskui"
	"phonghop/client/internal/ui/kit/form"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/workday"
)

// OpenCopyMeetingForm opens the form that creates a copy of the source meeting. The form is prefilled with the source's
// details and the likely date of the next meeting. sourceIsOpen means that an editor is showing the source meeting,
// which must then stay loaded after the form closes.
func (mf *Forms) OpenCopyMeetingForm(source agenda.MeetingRow, sourceIsOpen bool) {
	mf.env.Device.OpenMeeting(source.ID)
	m := mf.env.MeetingAdmin.MeetingEditorView(source.ID).Form // empty until the source has loaded
	m.Kind = source.Kind
	m.Place = source.Place
	m.Body = source.Body
	m.HostUnit = source.HostUnit
	m.Ends = time.Time{}

	m.Title, m.Starts = guessNextTitleAndStart(source.Title, source.Starts, time.Now())
	m.Starts = avoidDayOff(mf.env.RoomAdmin.Org().Room.DaysOff, source.Starts, m.Starts)
	if !source.Ends.IsZero() {
		m.Ends = source.Ends.AddDate(0, 0, daysBetween(source.Starts, m.Starts))
	}

	x := newMeetingFields(mf, "from "+source.ID, m)
	what := newCopyPreviewPanel(mf, source.ID)
	if !sourceIsOpen {
		x.form.OnClosed = func() { mf.env.Device.LeaveMeeting(source.ID) }
	}

	ready, _ := what.refresh()
	updateConflicts := x.watchConflicts(mf, "", source.ID)
	x.form.OnModelChange = func() {
		updateConflicts()
		isReady, built := what.refresh()
		wasReady := ready

		ready = isReady
		if ready && !wasReady {
			x.completeFrom(mf.env.MeetingAdmin.MeetingEditorView(source.ID).Form)
		}

		x.form.SubmitButton.SetEnabled(ready)
		if built {
			x.form.Refresh()
		}
	}

	x.form.Save = func() error {
		m, ok := x.readFormValues()
		if !ok {
			return nil
		}

		id, err := mf.env.MeetingAdmin.CopyMeeting(source.ID, m, what.selectedOptions())
		if id == "" {
			return err
		}

		x.form.Close()
		mf.showCreated(id, err)
		return nil
	}

	head := []fyne.CanvasObject{deskui.TextLineWithIcon(icons.Copy, i18n.T("desk.copy_of", source.Title))}
	objects := append(head, x.objects(what.component.Object())...)
	x.form.Open(i18n.T("desk.new_meeting"), i18n.T("desk.create"), objects...)
	x.form.SubmitButton.SetEnabled(ready)
}

// copyPreviewPanel offers what can be copied, once the source meeting has loaded.
type copyPreviewPanel struct {
	forms    *Forms
	sourceID string
	copyPreview
	component *pane.Component
	// chosenItems and chosenOptions hold the check boxes that the user has changed. The others have their defaults.
	chosenItems   map[meeting.ItemID]bool
	chosenOptions map[copyOption]bool
}

// copyPreview is the model of a copyPreviewPanel.
type copyPreview struct {
	summary   desk.CopySummary
	isLoaded  bool
	errorCode string // why the source meeting is not available, or ""
}

type copyOption int

const (
	copyOtherItems copyOption = iota
	copyOtherDocuments
	copyReviewTasks
)

func newCopyPreviewPanel(mf *Forms, sourceID string) *copyPreviewPanel {
	return &copyPreviewPanel{
		forms:         mf,
		sourceID:      sourceID,
		component:     pane.NewComponent(),
		chosenItems:   map[meeting.ItemID]bool{},
		chosenOptions: map[copyOption]bool{},
	}
}

// selectedOptions returns the state of the check boxes. By default, the next meeting continues with the unfinished
// items or, if there are none, repeats the agenda.
func (x *copyPreviewPanel) selectedOptions() desk.CopyOptions {
	option := func(o copyOption, byDefault bool) bool {
		if on, changed := x.chosenOptions[o]; changed {
			return on
		}
		return byDefault
	}

	out := desk.CopyOptions{OtherItems: option(copyOtherItems, len(x.summary.Unfinished) == 0), ReviewTasks: option(copyReviewTasks, true)}
	out.OtherDocuments = out.OtherItems && option(copyOtherDocuments, false)
	for _, i := range x.summary.Unfinished {
		if on, changed := x.chosenItems[i.ID]; on || !changed {
			out.Unfinished = append(out.Unfinished, i.ID)
		}
	}

	return out
}

// refresh updates the panel. It reports whether the meeting can be copied now and whether the panel was rebuilt.
func (x *copyPreviewPanel) refresh() (ready, rebuilt bool) {
	x.summary, x.isLoaded = x.forms.env.MeetingAdmin.PreviewCopy(x.sourceID)
	x.errorCode = x.forms.env.MeetingAdmin.MeetingEditorView(x.sourceID).UnavailableErrorCode

	rebuilt = x.component.RebuildIfChanged(x.copyPreview, func() fyne.CanvasObject {
		switch {
		case x.errorCode != "":
			return widget.NewBanner(widget.BannerError, i18n.Refusal(x.errorCode), "", nil)
		case !x.isLoaded:
			return widget.NewText(i18n.T("common.loading"), widget.StyleSecondary)
		}
		return x.build()
	})

	return x.isLoaded && x.errorCode == "", rebuilt
}

func (x *copyPreviewPanel) build() fyne.CanvasObject {
	n := x.summary
	selected := x.selectedOptions()

	people := i18n.N("next.people", n.PersonCount)
	if n.HasSeatPlan {
		people = i18n.N("next.people_and_seats", n.PersonCount)
	}

	objects := []fyne.CanvasObject{widget.NewText(people, widget.StyleBody)}
	addCheckBox := func(label string, on bool, onChange func(bool)) *form.OptionGroup {
		box := form.NewOptionGroup(true, []string{label})
		box.Set(0, on)
		box.OnChange = func() { onChange(box.Selected[0]) }
		objects = append(objects, widget.NewWrappingRow(6, box.Buttons[0]))
		return box
	}

	for _, i := range n.Unfinished {
		addCheckBox(unfinishedItemLabel(i), slices.Contains(selected.Unfinished, i.ID), func(on bool) { x.chosenItems[i.ID] = on })
	}

	addCheckBox(i18n.T("next.review_tasks"), selected.ReviewTasks, func(on bool) { x.chosenOptions[copyReviewTasks] = on })
	var items, documents *form.OptionGroup
	if n.ItemCount > 0 {
		items = addCheckBox(i18n.N("next.other_items", n.ItemCount), selected.OtherItems, func(on bool) {
			x.chosenOptions[copyOtherItems] = on
			if documents != nil {
				documents.Set(0, x.selectedOptions().OtherDocuments)
			}
		})
	}

	if n.DocumentCount > 0 {
		documents = addCheckBox(i18n.N("desk.copy_documents", n.DocumentCount), selected.OtherDocuments, func(on bool) {
			x.chosenOptions[copyOtherDocuments] = on
			x.chosenOptions[copyOtherItems] = true // documents need their items
			items.Set(0, true)
		})
	}

	if n.SkippedCount > 0 {
		objects = append(objects, widget.NewText(i18n.N("desk.copy_left", n.SkippedCount), widget.StyleSecondary))
	}

	return widget.NewPanel(widget.Column(6, objects...))
}

var (
	monthPattern = sync.OnceValue(func() *regexp.Regexp {
		return regexp.MustCompile(`(?i)(tháng\s+)(\d{1,2})(\s*[/-]\s*|\s+năm\s+)?(\d{4})?`)
	})
	weekPattern = sync.OnceValue(func() *regexp.Regexp { return regexp.MustCompile(`(?i)(tuần\s+)(\d{1,2})`) })
)

// guessNextTitleAndStart guesses the title and start time of the next meeting in a series. If the title mentions the
// meeting's month, the series is taken as monthly, on a fixed weekday; otherwise it is weekly. The new start is later
// than both the old start and the current time. If the old start is zero, the inputs are returned unchanged.
func guessNextTitleAndStart(title string, starts, now time.Time) (string, time.Time) {
	if starts.IsZero() {
		return title, starts
	}

	starts, now = starts.Local(), now.Local()
	isMonthly := false
	if m := monthPattern().FindStringSubmatch(title); m != nil {
		n, _ := strconv.Atoi(m[2])
		isMonthly = n == int(starts.Month())
	}

	week := weekPattern().FindStringSubmatch(title)
	_, number := starts.ISOWeek()
	weekly := week != nil && strings.TrimLeft(week[2], "0") == strconv.Itoa(number)

	next := starts
	for month := starts.Month(); ; month = next.Month() {
		next = next.AddDate(0, 0, 7)
		for isMonthly && next.Month() == month {
			next = next.AddDate(0, 0, 7)
		}
		if isMonthly {
			next = addWeeksInMonth(next, (starts.Day()-1)/7)
		}
		if next.After(now) {
			break
		}
	}

	if isMonthly {
		title = monthPattern().ReplaceAllStringFunc(title, func(s string) string {
			m := monthPattern().FindStringSubmatch(s)
			month, _ := strconv.Atoi(m[2])
			year, _ := strconv.Atoi(m[4])

			if month > 12 { // "9 tháng 2026"
				return s
			}

			moved := time.Date(year+next.Year()-starts.Year(), time.Month(month)+next.Month()-starts.Month(), 1, 0, 0, 0, 0, time.UTC)
			if m[4] != "" {
				m[4] = strconv.Itoa(moved.Year())
			}

			m[2] = strconv.Itoa(int(moved.Month()))
			if moved.Month() <= time.February { // Decree 30/2020, appendix I
				m[2] = "0" + m[2]
			}

			return m[1] + m[2] + m[3] + m[4]
		})
	}

	if weekly {
		_, number := next.ISOWeek()
		title = weekPattern().ReplaceAllString(title, "${1}"+strconv.Itoa(number))
	}

	return title, next
}

// avoidDayOff moves a proposed start to the next working day, unless the previous meeting was on a day off too.
func avoidDayOff(calendar workday.Calendar, previous, next time.Time) time.Time {
	if previous.IsZero() || !calendar.IsWorkingDay(previous) {
		return next
	}
	return calendar.NextWorkday(next).Local()
}

// addWeeksInMonth adds a number of weeks to a date in the first week of a month. If the result would fall into the next
// month, it returns the last day of the original month that has the date's weekday.
func addWeeksInMonth(first time.Time, weeks int) time.Time {
	for ; weeks > 0; weeks-- {
		if later := first.AddDate(0, 0, 7*weeks); later.Month() == first.Month() {
			return later
		}
	}
	return first
}

// daysBetween returns the number of calendar days between two times, regardless of clock changes.
func daysBetween(from, to time.Time) int {
	noon := func(t time.Time) time.Time {
		y, m, d := t.Local().Date()
		return time.Date(y, m, d, 12, 0, 0, 0, time.UTC)
	}
	return int(noon(to).Sub(noon(from)).Hours() / 24)
}

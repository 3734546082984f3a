package meetingform

import (
	"regexp"
	"strconv"
	"strings"
	"sync"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/ui/deskscreen/deskui"
	"phonghop/client/internal/ui/kit/form"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
)

// OpenCopyMeetingForm opens the form that creates a copy of the source meeting. The form is prefilled with the source's
// details and the likely date of the next meeting. sourceIsOpen means that an editor is showing the source meeting,
// which must then stay loaded after the form closes.
func (mf *Forms) OpenCopyMeetingForm(source agenda.MeetingRow, sourceIsOpen bool) {
	mf.services.Device.OpenMeeting(source.ID)
	m := admin.MeetingForm{Kind: source.Kind, Place: source.Place, FormOfAddress: mf.services.MeetingAdmin.MeetingEditorView(source.ID).Form.FormOfAddress}
	m.Title, m.Starts = guessNextTitleAndStart(source.Title, source.Starts, mf.host.Now())
	if !source.Ends.IsZero() {
		m.Ends = source.Ends.AddDate(0, 0, daysBetween(source.Starts, m.Starts))
	}
	x := newMeetingFields(mf, "from "+source.ID, m)
	what := newCopyPreviewPanel(mf, source.ID)
	if !sourceIsOpen {
		x.form.OnClosed = func() { mf.services.Device.LeaveMeeting(source.ID) }
	}
	ready, _ := what.refresh()
	x.form.OnModelChange = func() {
		ready, built := what.refresh()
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
		id, err := mf.services.MeetingAdmin.CopyMeeting(source.ID, m, what.copyDocumentsOption.SelectedIndex() >= 0)
		if id == "" {
			return err
		}
		x.form.Close()
		mf.onCreated(id, err)
		return nil
	}
	head := []fyne.CanvasObject{deskui.TextLineWithIcon(icons.Copy, i18n.T("desk.copy_of", source.Title)), what.component.Object()}
	x.form.Open(i18n.T("desk.new_meeting"), i18n.T("desk.create"), append(head, x.objects()...)...)
	x.form.SubmitButton.SetEnabled(ready)
}

// copyPreviewPanel shows what will be copied, once the source meeting has loaded.
type copyPreviewPanel struct {
	forms               *Forms
	sourceID            string
	copyDocumentsOption *form.OptionGroup
	component           *pane.Component
}

func newCopyPreviewPanel(mf *Forms, sourceID string) *copyPreviewPanel {
	return &copyPreviewPanel{forms: mf, sourceID: sourceID, copyDocumentsOption: form.NewOptionGroup(true, []string{""}), component: pane.NewComponent()}
}

// refresh updates the summary of what will be copied. It reports whether the meeting can be copied now and whether the
// summary was rebuilt.
func (x *copyPreviewPanel) refresh() (ready, rebuilt bool) {
	n, ok := x.forms.services.MeetingAdmin.PreviewCopy(x.sourceID)
	gone := x.forms.services.MeetingAdmin.MeetingEditorView(x.sourceID).UnavailableErrorCode
	rebuilt = x.component.RebuildIfChanged([]any{n, ok, gone}, func() fyne.CanvasObject {
		switch {
		case gone != "":
			return widget.NewBanner(widget.BannerError, i18n.Refusal(gone), "", nil)
		case !ok:
			return widget.NewText(i18n.T("common.loading"), widget.StyleSecondary)
		}
		objects := []fyne.CanvasObject{widget.NewText(i18n.T("desk.copy_count", n.PersonCount, n.ItemCount), widget.StyleBody)}
		if n.DocumentCount > 0 {
			x.copyDocumentsOption.SetLabel(0, i18n.N("desk.copy_documents", n.DocumentCount))
			objects = append(objects, widget.NewWrappingRow(6, x.copyDocumentsOption.Buttons[0]))
		}
		if n.SkippedCount > 0 {
			objects = append(objects, widget.NewText(i18n.N("desk.copy_left", n.SkippedCount), widget.StyleSecondary))
		}
		return widget.NewPanel(widget.Column(theme.Gap, objects...))
	})
	return ok && gone == "", rebuilt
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
			if m[4] != "" {
				m[4] = strconv.Itoa(next.Year())
			}
			return m[1] + strconv.Itoa(int(next.Month())) + m[3] + m[4]
		})
	}
	if weekly {
		_, number := next.ISOWeek()
		title = weekPattern().ReplaceAllString(title, "${1}"+strconv.Itoa(number))
	}
	return title, next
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

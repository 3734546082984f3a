package entryfields

import (
	"cmp"
	"context"
	"slices"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/desk"
	"phonghop/client/internal/ui/kit/form"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/mainthread"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/secretariat/entry"
	"phonghop/shared/protocol"
)

// Options choose the fields.
type Options struct {
	// Evidence is selected at first. The default is entry.Seen.
	Evidence entry.Evidence
	// AsksTime adds a date and a time of day, and AsksDate a date alone. They start at the present.
	AsksTime, AsksDate bool
	// DateLabel replaces the label of the date.
	DateLabel string
	// OnlyPaper leaves out the choice of the evidence.
	OnlyPaper bool
	// OnChanged is called when the fields need another height, so the page must be laid out again. It may be nil.
	OnChanged func()
}

// Fields are the inputs for one entry.Source.
type Fields struct {
	env         shell.Env
	options     Options
	object      *fyne.Container
	date, clock *form.Input // nil unless asked for
	openedAt    time.Time
	scanRow     *pane.Component
	state       scanState
}

// scanState is everything that the row of the scan shows.
type scanState struct {
	evidence    entry.Evidence
	scan        entry.Scan
	isUploading bool
}

// New creates the fields.
func New(env shell.Env, o Options) *Fields {
	f := &Fields{env: env, options: o, openedAt: serverTime(env), scanRow: pane.NewComponent()}
	f.state.evidence = cmp.Or(o.Evidence, entry.Seen)

	var objects []fyne.CanvasObject
	if o.AsksTime || o.AsksDate {
		objects = append(objects, f.newTimeInputs())
	}
	if o.OnlyPaper {
		f.state.evidence = entry.Paper
	} else {
		objects = append(objects, f.newEvidenceChoice())
	}

	f.scanRow.RebuildIfChanged(f.state, f.drawScan)
	f.object = widget.Column(theme.Gap, append(objects, f.scanRow.Object())...)
	return f
}

// serverTime returns the present by the clock that judges an entry.
func serverTime(env shell.Env) time.Time { return env.Device.SessionView().Now(env.Device.Now()) }

// Object returns the fields, one below the other.
func (f *Fields) Object() fyne.CanvasObject { return f.object }

func (f *Fields) newEvidenceChoice() fyne.CanvasObject {
	all := entry.AllEvidence()
	labels := []string{i18n.T("entry.seen"), i18n.T("entry.paper"), i18n.T("entry.phone")}
	choice := input.NewChoice(labels, slices.Index(all, f.state.evidence), func(i int) {
		f.state.evidence = all[i]
		f.refresh()
	})
	return widget.Column(4, form.NewControlLabel(i18n.T("entry.evidence")), choice)
}

func (f *Fields) newTimeInputs() fyne.CanvasObject {
	const maxRunes = 20
	inputs := form.New(nil) // only for its pickers and validation
	newInput := func(label, value string) *form.Input {
		in := inputs.AddInput(label, "", value, true, maxRunes)
		in.Field.OnSubmitted = nil
		in.Field.OnCancelled = nil
		return in
	}

	f.date = newInput(cmp.Or(f.options.DateLabel, i18n.T("entry.date")), form.FormatDate(f.openedAt))
	inputs.ConfigureAsDateInput(f.date)
	if !f.options.AsksTime {
		return f.date.Field
	}

	f.clock = newInput(i18n.T("entry.time"), form.FormatTimeOfDay(f.openedAt))
	inputs.ConfigureAsTimeInput(f.clock)
	return form.NewFieldPair(f.date.Field, f.clock.Field)
}

func (f *Fields) drawScan() fyne.CanvasObject {
	switch {
	case f.state.evidence != entry.Paper:
		return nil
	case f.state.isUploading:
		return widget.NewText(i18n.T("entry.uploading"), widget.StyleSecondary)
	case f.state.scan.Hash == "":
		attach := widget.NewButton(i18n.T("entry.attach_scan"), widget.ButtonTinted, f.pickScan)
		return widget.NewWrappingRow(8, attach.WithIcon(icons.Upload))
	}

	remove := widget.NewButton(i18n.T("entry.remove_scan"), widget.ButtonTinted, func() {
		f.state.scan = entry.Scan{}
		f.refresh()
	})
	return widget.Row(theme.Gap, 0, widget.NewText(f.state.scan.Name, widget.StyleBody), remove)
}

func (f *Fields) refresh() {
	f.scanRow.RebuildIfChanged(f.state, f.drawScan)
	f.object.Refresh()
	if f.options.OnChanged != nil {
		f.options.OnChanged()
	}
}

func (f *Fields) pickScan() {
	f.env.Shell.Files.Pick(false, func(files []desk.File) {
		if len(files) > 0 {
			f.upload(files[0])
		}
	})
}

func (f *Fields) upload(file desk.File) {
	f.state.isUploading = true
	f.refresh()

	done := func(uploaded protocol.UploadResponse, err error) {
		mainthread.DoAfterTap(func() {
			f.state.isUploading = false
			if err != nil {
				f.env.Shell.ShowErrorToast(err)
			} else {
				name := []rune(file.Name)
				f.state.scan = entry.Scan{Hash: uploaded.Hash, Name: string(name[max(len(name)-entry.MaxScanName, 0):])}
			}
			f.refresh()
		})
	}
	device.FetchInBackground(f.env.Device, done, func(ctx context.Context, s *session.Server) (protocol.UploadResponse, error) {
		return s.Upload(ctx, session.UploadFile{Name: file.Name, Size: file.Size, Open: file.Open})
	})
}

// Source returns what the user has stated. Its time is zero, which means now, if the user has not changed it. Source returns false
// after showing why: the time is invalid or in the future, or the scan is still being uploaded.
func (f *Fields) Source() (entry.Source, bool) {
	source := entry.Source{Evidence: f.state.evidence}
	if source.Evidence == entry.Paper {
		if f.state.isUploading {
			f.env.Shell.ShowToast(i18n.T("entry.uploading"))
			return source, false
		}
		source.Scan = f.state.scan
	}
	if f.date == nil {
		return source, true
	}

	defer f.refresh() // a message below a field changes its height
	isValid := showError(f.date, f.date.ErrorText())
	if f.clock != nil {
		isValid = showError(f.clock, f.clock.ErrorText()) && isValid
	}
	if !isValid {
		return source, false
	}

	source.At = f.statedTime()
	if source.At.Sub(serverTime(f.env)) > entry.MaxClockLead {
		return source, showError(f.date, i18n.T("entry.in_future"))
	}
	return source, true
}

// statedTime returns the time in the valid inputs, or zero if they are as they were at first. A date alone stands for its noon.
func (f *Fields) statedTime() time.Time {
	day, _ := form.ParseDate(f.date.Value(), serverTime(f.env))
	minute := 12 * 60
	isUnchanged := form.FormatDate(day.AtMinuteOfDay(minute)) == form.FormatDate(f.openedAt)
	if f.clock != nil {
		minute, _ = form.ParseTimeOfDay(f.clock.Value())
		isUnchanged = isUnchanged && f.clock.Value() == form.FormatTimeOfDay(f.openedAt)
	}

	if isUnchanged {
		return time.Time{}
	}
	return day.AtMinuteOfDay(minute)
}

// showError shows the message below the field, or clears it, and reports whether it is empty.
func showError(in *form.Input, message string) bool {
	in.Field.SetError(message)
	return message == ""
}

// Describe returns who entered a fact, when and on what evidence, as in "Thư ký Lê Hoa ghi lúc 09:30 23/11/2026, theo giấy".
// It returns "" for the zero entry.
func Describe(e entry.Entry, byName string) string {
	if e.IsZero() {
		return ""
	}

	enteredAt := form.FormatTimeOfDay(e.EnteredAt) + " " + form.FormatDate(e.EnteredAt)
	return i18n.Join(", ", i18n.T("entry.entered_by", byName, enteredAt), EvidenceText(e.Evidence))
}

// EvidenceText returns words such as "theo giấy", or "" for a fact that the secretary has seen.
func EvidenceText(e entry.Evidence) string {
	switch e {
	case entry.Paper:
		return i18n.T("entry.from_paper")
	case entry.Phone:
		return i18n.T("entry.by_phone")
	}
	return ""
}

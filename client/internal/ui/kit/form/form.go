// Package form builds input pages. A Form holds text fields (Input) and radio buttons or check boxes (OptionGroup),
// validates them, and saves them either on submit or automatically while the user types. The package also parses dates
// and times as Vietnamese users type them, and merges concurrent edits (MergeField, Change).
//
// Tab moves to the next field, Enter saves and Escape leaves. Input is preserved when a command is refused, and is stored
// on the device until it is saved. Use the package only on the main goroutine.
package form

import (
	"cmp"
	"reflect"
	"slices"
	"strings"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
)

// Form is a page of input fields. It preserves the input until it is saved or deliberately discarded.
type Form struct {
	host        *pane.Host
	inputs      []*Input
	errorBanner *pane.Component
	// NonTextControlValues returns the values of the non-text controls, for change detection. It may be nil.
	NonTextControlValues func() any
	// Save is called when all fields are valid and returns the error of its command.
	Save          func() error
	initialValues []any
	SubmitButton  *widget.Button
	// DismissLabel replaces the label "Cancel" of the button that leaves the form, where that would be ambiguous.
	DismissLabel string
	// pinInput is the PIN field, or nil.
	pinInput *Input
	// FocusedInput is the field that has, or last had, the focus.
	FocusedInput *Input
	// OnModelChange is called after the models change, and OnClosed after the form is closed. Both may be nil.
	OnModelChange, OnClosed func()
	// Refresh lays out the page again, for example when an error appears or disappears.
	Refresh func()
	// Autosave is set on autosaving forms. It saves the valid changes and returns the error.
	Autosave func() error
	// AutosaveAsync is used instead of Autosave when the server must confirm the save. It reports whether there was
	// anything to save. If there was, it later calls done on the main goroutine with the result of the save.
	AutosaveAsync func(done func(error)) bool
	// requestPending is true while an AutosaveAsync request is in flight. hasUnsentChanges is true if more must be sent
	// after it. onSaved is called when saving has finished.
	requestPending, hasUnsentChanges bool
	onSaved                          func(saved bool)
	// ValidateAcrossFields reports whether the individually valid fields are consistent, and shows an error under a
	// field if not. It may be nil.
	ValidateAcrossFields func() bool
	// changeCounter is incremented on every change. Each change starts an autosave timer, and a timer saves only if no
	// later change has happened.
	changeCounter int
	IsClosed      bool
	// draftKey is the key under which draft stores unsaved input on the device.
	draftKey string
	draft    *pane.Draft
	// TextArea is an optional multi-line field in addition to inputs.
	TextArea *input.TextField
	// UseFullWidth makes the form a whole page instead of a side panel. Set it for a form that has several columns.
	UseFullWidth bool
}

// AutosaveDelay is how long typing must pause before a form autosaves.
const AutosaveDelay = 800 * time.Millisecond

// New creates a form. draftKeyParts are joined into its draft key, which must be unique.
func New(h *pane.Host, draftKeyParts ...string) *Form {
	return &Form{
		host:        h,
		errorBanner: pane.NewComponent(),
		Refresh:     func() {},
		draftKey:    "form/" + strings.Join(draftKeyParts, "/"),
	}
}

// trackDraft stores unsaved input on the device, except for a PIN or a password.
func (f *Form) trackDraft() {
	var fields []*input.TextField
	for _, in := range f.inputs {
		if in != f.pinInput && !in.isSecret {
			fields = append(fields, in.Field)
		}
	}

	if f.TextArea != nil {
		fields = append(fields, f.TextArea)
	}
	if len(fields) > 0 && f.host.Drafts != nil {
		f.draft = pane.NewDraft(f.host.Drafts, f.draftKey, fields...)
	}
}

func (f *Form) currentValues() []any {
	out := make([]any, 0, len(f.inputs)+1)
	for _, in := range f.inputs {
		out = append(out, in.Field.Text())
	}
	if f.NonTextControlValues != nil {
		out = append(out, f.NonTextControlValues())
	}
	return out
}

// validate checks all fields, shows the errors, focuses the first invalid field and reports whether all are valid.
func (f *Form) validate() bool {
	var first *Input
	for _, in := range f.inputs {
		message := in.ErrorText()
		in.Field.SetError(message)
		if message != "" && first == nil {
			first = in
		}
	}

	f.Refresh() // error messages change the layout
	if first != nil {
		pane.Focus(first.Field, first.Field.Focusable())
	}

	return first == nil
}

// ShowFieldError shows an error under a field and focuses it.
func (f *Form) ShowFieldError(in *Input, message string) {
	in.Field.SetError(message)
	f.Refresh()
	pane.Focus(in.Field, in.Field.Focusable())
}

// isAutosaveEnabled reports whether the form saves its fields automatically.
func (f *Form) isAutosaveEnabled() bool { return f.Autosave != nil || f.AutosaveAsync != nil }

// ScheduleAutosave saves an autosaving form once typing has paused.
func (f *Form) ScheduleAutosave() {
	if !f.isAutosaveEnabled() {
		return
	}

	f.changeCounter++
	seq := f.changeCounter
	time.AfterFunc(AutosaveDelay, func() {
		f.host.Lifecycle.RunOnMainThread(func() {
			if f.changeCounter == seq && !f.IsClosed {
				f.Flush()
			}
		})
	})
}

// Flush saves an autosaving form now and shows any refusal. It returns false only if a synchronous save was refused.
func (f *Form) Flush() bool {
	if f.AutosaveAsync != nil {
		f.sendChanges()
		return true
	}

	if f.Autosave == nil {
		return true
	}

	f.changeCounter++
	err := f.Autosave()
	f.ShowSaveError(err)
	f.clearDraftIfSaved(err)

	return err == nil
}

// clearDraftIfSaved deletes the local draft after a successful autosave. It keeps the draft if a field is invalid,
// because autosave skips invalid fields.
func (f *Form) clearDraftIfSaved(err error) {
	if err == nil && !slices.ContainsFunc(f.inputs, func(in *Input) bool { return in.ErrorText() != "" }) {
		f.draft.MarkSaved()
	}
}

// sendChanges sends the changes to the server, one request at a time.
func (f *Form) sendChanges() {
	f.changeCounter++
	if f.requestPending {
		f.hasUnsentChanges = true
		return
	}

	f.requestPending = true
	f.hasUnsentChanges = false
	if !f.AutosaveAsync(f.handleResponse) {
		f.requestPending = false
		f.finishSave(true)
	}
}

// handleResponse handles the server's response to an autosave.
func (f *Form) handleResponse(err error) {
	f.requestPending = false
	if f.IsClosed {
		return
	}

	f.ShowSaveError(err)
	if err == nil && f.hasUnsentChanges {
		f.sendChanges()
		return
	}

	f.clearDraftIfSaved(err)
	f.finishSave(err == nil)
	f.host.Refresh()
}

// finishSave enables the submit button and runs the onSaved callback.
func (f *Form) finishSave(saved bool) {
	then := f.onSaved
	f.onSaved = nil
	f.SubmitButton.SetEnabled(true)
	if then != nil {
		then(saved)
	}
}

// saveThenCall sends the changes and calls done with the outcome.
func (f *Form) saveThenCall(done func(saved bool)) {
	f.onSaved = done
	f.SubmitButton.SetEnabled(false)
	f.sendChanges()
}

// isValid reports whether all fields can be saved.
func (f *Form) isValid() bool {
	return !slices.ContainsFunc(f.inputs, func(in *Input) bool { return in.ErrorText() != "" }) &&
		(f.ValidateAcrossFields == nil || f.ValidateAcrossFields())
}

// saveAndClose closes an autosaving form once everything is saved.
func (f *Form) saveAndClose() {
	if !f.validate() || (f.ValidateAcrossFields != nil && !f.ValidateAcrossFields()) {
		return
	}

	if f.AutosaveAsync != nil {
		f.saveThenCall(func(saved bool) {
			if saved {
				f.Close()
			}
		})
		return
	}

	if f.Flush() {
		f.Close()
	}
}

// Submit validates and saves the form, as the submit button does.
func (f *Form) Submit() {
	if f.isAutosaveEnabled() {
		f.saveAndClose()
		return
	}

	if !f.SubmitButton.Enabled() || !f.validate() || !f.isValid() {
		return
	}

	f.ShowSaveError(nil)
	f.ShowSaveError(f.Save())
}

// ShowSaveError shows an error above the buttons; nil clears it.
func (f *Form) ShowSaveError(err error) {
	built := f.errorBanner.RebuildIfChanged(device.ErrorCode(err), func() fyne.CanvasObject {
		if err == nil {
			return nil
		}
		return widget.NewBanner(widget.BannerError, i18n.ErrorMessage(err), "", nil)
	})
	if built {
		f.Refresh()
	}
}

// SetBusy disables the submit button while a request is in flight, to prevent a double submit.
func (f *Form) SetBusy(busy bool) { f.SubmitButton.SetEnabled(!busy) }

// CloseAfterConfirmingUnsavedInput closes the form, asking first if input would be lost.
func (f *Form) CloseAfterConfirmingUnsavedInput() {
	switch {
	case f.AutosaveAsync != nil:
		f.saveThenCall(func(saved bool) { f.closeOrAskToDiscard(saved) })
	case f.Autosave != nil:
		f.closeOrAskToDiscard(f.Flush())
	default:
		f.closeOrAskToDiscard(false)
	}
}

// closeOrAskToDiscard closes the form if nothing would be lost, and asks for confirmation otherwise.
func (f *Form) closeOrAskToDiscard(saved bool) {
	if (saved && f.isValid()) || reflect.DeepEqual(f.initialValues, f.currentValues()) {
		f.Close()
		return
	}

	f.host.Confirm(widget.Confirmation{
		Title:       i18n.T("desk.leave_ask"),
		HelpText:    i18n.T("desk.leave_help"),
		YesLabel:    i18n.T("desk.leave"),
		NoLabel:     i18n.T("desk.stay"),
		Destructive: true,
	},
		f.Close)
}

// Close removes the form from the screen and deletes its draft.
func (f *Form) Close() {
	f.IsClosed = true
	f.draft.Discard()
	if f.host.OpenForm == f {
		f.host.OpenForm = nil
	}

	f.host.Back()
	if f.isAutosaveEnabled() {
		f.host.Refresh()
	}
	if f.OnClosed != nil {
		f.OnClosed()
	}
}

// Open shows the form and, except on mobile devices, focuses its first field.
func (f *Form) Open(title, saveLabel string, objects ...fyne.CanvasObject) {
	f.initialValues = f.currentValues()
	f.SubmitButton = widget.NewButton(saveLabel, widget.ButtonFilled, f.Submit)
	f.ShowSaveError(nil)

	buttons := widget.DialogButtons(
		widget.NewButton(cmp.Or(f.DismissLabel, i18n.T("common.cancel")), widget.ButtonTinted, f.CloseAfterConfirmingUnsavedInput),
		f.SubmitButton,
	)
	if f.isAutosaveEnabled() {
		buttons = widget.Row(theme.Gap, 0, widget.NewText(i18n.T("desk.saves_itself"), widget.StyleSecondary), f.SubmitButton)
	}

	if f.TextArea != nil {
		f.TextArea.OnCancelled = f.CloseAfterConfirmingUnsavedInput
	}

	page := &pane.Page{OnBack: f.CloseAfterConfirmingUnsavedInput, IsPanel: !f.UseFullWidth}
	layout := pane.FormLayout
	if f.UseFullWidth {
		layout = pane.WideLayout
	}

	page.Object = layout(title, f.CloseAfterConfirmingUnsavedInput, widget.Column(theme.Gap, f.errorBanner.Object(), buttons), objects...)
	f.Refresh = page.Object.Refresh
	if f.OnModelChange != nil {
		page.Load = func() (any, bool) {
			f.OnModelChange()
			return nil, true
		}
	}

	if len(f.inputs) > 0 && !render.IsPhoneOrTablet() {
		page.Focus = f.inputs[0].Field.Focusable()
	}

	f.host.Push(page)
	if f.isAutosaveEnabled() {
		f.host.OpenForm = f
	}

	f.trackDraft()
}

// BeginRequest marks the form as busy and returns a callback for the result of the form's request. On success, the
// callback closes the form and calls onSuccess. On failure, the callback shows the error on the form.
func (f *Form) BeginRequest(onSuccess func()) func(err error) { return f.beginRequest(true, onSuccess) }

// BeginSideRequest is like BeginRequest for a request that does not save the fields. The form stays open if they were changed.
func (f *Form) BeginSideRequest(onSuccess func()) func(err error) {
	return f.beginRequest(reflect.DeepEqual(f.initialValues, f.currentValues()), onSuccess)
}

func (f *Form) beginRequest(closes bool, onSuccess func()) func(err error) {
	f.SetBusy(true)
	return f.host.Lifecycle.MainThreadCallback(func(err error) {
		f.SetBusy(false)
		switch {
		case device.ErrorCode(err) == "weak_pin" && f.pinInput != nil:
			f.ShowFieldError(f.pinInput, i18n.ErrorMessage(err)) // a banner would cover the field
			return
		case err != nil:
			f.ShowSaveError(err)
			return
		case closes:
			f.Close()
		}

		if onSuccess != nil {
			onSuccess()
		}

		f.host.Refresh()
	})
}

// Now returns the current time. The form needs it to parse dates such as "today" and dates without a year.
func (f *Form) Now() time.Time { return time.Now() }

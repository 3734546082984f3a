package deskscreen

import (
	"reflect"
	"slices"
	"strings"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/text"
)

// form is a page of input fields. It preserves the input until it is saved or deliberately discarded.
type form struct {
	screen  *Screen
	inputs  []*formInput
	failure *pane.Component
	// extraState returns the values of the non-text controls, for change detection. It may be nil.
	extraState func() any
	// save is called when all fields are valid and returns the refusal code of its command.
	save         func() string
	initialState []any
	submitButton *widget.Button
	// pinInput is the PIN field, or nil.
	pinInput *formInput
	// focused is the field that has, or last had, the focus.
	focused *formInput
	// onModelChange is called after the models change, and onClosed after the form is closed. Both may be nil.
	onModelChange, onClosed func()
	// refresh lays out the page again, for example when an error appears or disappears.
	refresh func()
	// autosave is set on autosaving forms. It saves the valid changes and returns the refusal code.
	autosave func() string
	// autosaveAsync replaces autosave if the server must confirm. It reports whether there was anything to save; if
	// so, it later calls done with the refusal code on the main goroutine.
	autosaveAsync func(done func(code string)) bool
	// pending is set while an autosaveAsync request is in flight; dirty, if there are newer changes to send after it.
	// onSaved is called when saving has finished.
	pending, dirty bool
	onSaved        func(saved bool)
	// crossCheck reports whether the individually valid fields are consistent, and shows an error under a field if
	// not. It may be nil.
	crossCheck func() bool
	// changeSeq counts changes, so that only the timer of the latest change saves.
	changeSeq int
	closed    bool
	// draftKey is the key under which draft stores unsaved input on the device.
	draftKey string
	draft    *pane.Draft
	// textArea is an optional multi-line field in addition to inputs.
	textArea *input.TextField
}

// autosaveDelay is how long typing must pause before a form autosaves.
const autosaveDelay = 800 * time.Millisecond

// formInput is a single-line form field with its validation rules.
type formInput struct {
	field          *input.TextField
	minLen, maxLen int // in characters
	// validate returns an error message for a non-empty text within the length limit, or "" if it is valid. It may be
	// nil.
	validate func(string) string
	// normalize reformats a valid text when the focus moves to another field. It may be nil.
	normalize func(string) string
	// suggestions are shown below the field and refreshed by updateSuggestions. Both are nil if the field has none.
	suggestions       *pane.Component
	updateSuggestions func()
}

// newForm creates a form. The about arguments form its draft key, which must be unique.
func newForm(s *Screen, about ...string) *form {
	return &form{screen: s, failure: pane.NewComponent(), draftKey: "form/" + strings.Join(about, "/")}
}

// trackDraft stores unsaved input on the device, except for a PIN.
func (f *form) trackDraft() {
	var fields []*input.TextField
	for _, in := range f.inputs {
		if in != f.pinInput {
			fields = append(fields, in.field)
		}
	}
	if f.textArea != nil {
		fields = append(fields, f.textArea)
	}
	if len(fields) > 0 {
		f.draft = pane.NewDraft(f.screen.actions, f.draftKey, fields...)
	}
}

// addInput adds a field of at most limit characters. A required field must not be empty.
func (f *form) addInput(label, hint, value string, required bool, limit int) *formInput {
	in := &formInput{field: input.NewTextField(label, hint), maxLen: limit}
	if required {
		in.minLen = 1
	}
	in.field.SetText(value)
	in.field.OnSubmitted = func(string) { f.submit() }
	in.field.OnCancelled = f.leave
	in.field.OnChanged = func(string) { f.scheduleAutosave() }
	in.field.OnFocus(func() { f.onFocus(in) })
	f.inputs = append(f.inputs, in)
	return in
}

// valueOr returns the field's value if it is valid, and before otherwise.
func (in *formInput) valueOr(before string) string {
	if in.errorText() != "" {
		return before
	}
	return in.value()
}

// applyRemote shows another user's change to the field, unless this user has edited it.
func (in *formInput) applyRemote(base, now string) {
	if now != base && in.value() == base {
		in.field.SetText(now)
	}
}

// value returns the text without surrounding white space.
func (in *formInput) value() string {
	out, _ := text.CleanLine(in.field.Text(), 0, in.maxLen)
	return out
}

// errorText returns the validation message for the text, or "" if it is valid.
func (in *formInput) errorText() string {
	out, ok := text.CleanLine(in.field.Text(), 0, in.maxLen)
	switch {
	case !ok && len([]rune(in.field.Text())) > in.maxLen:
		return i18n.Refusal("too_long")
	case !ok:
		return i18n.Refusal("invalid")
	case len(out) < in.minLen:
		return i18n.T("desk.needed")
	case in.validate != nil && out != "":
		return in.validate(out)
	}
	return ""
}

func (f *form) state() []any {
	out := make([]any, 0, len(f.inputs)+1)
	for _, in := range f.inputs {
		out = append(out, in.field.Text())
	}
	if f.extraState != nil {
		out = append(out, f.extraState())
	}
	return out
}

// validate checks all fields, shows the errors, focuses the first invalid field and reports whether all are valid.
func (f *form) validate() bool {
	var first *formInput
	for _, in := range f.inputs {
		what := in.errorText()
		in.field.SetError(what)
		if what != "" && first == nil {
			first = in
		}
	}
	f.refresh() // error messages change the layout
	if first != nil {
		pane.Focus(first.field, first.field.Focusable())
	}
	return first == nil
}

// showFieldError shows an error under a field and focuses it.
func (f *form) showFieldError(in *formInput, what string) {
	in.field.SetError(what)
	f.refresh()
	pane.Focus(in.field, in.field.Focusable())
}

// autosaves reports whether the form saves its fields automatically.
func (f *form) autosaves() bool { return f.autosave != nil || f.autosaveAsync != nil }

// scheduleAutosave saves an autosaving form once typing has paused.
func (f *form) scheduleAutosave() {
	if !f.autosaves() {
		return
	}
	f.changeSeq++
	now := f.changeSeq
	time.AfterFunc(autosaveDelay, func() {
		f.screen.lifecycle.Post(func() {
			if f.changeSeq == now && !f.closed {
				f.flush()
			}
		})
	})
}

// flush saves an autosaving form now and shows any refusal. It returns false only if a synchronous save was refused.
func (f *form) flush() bool {
	if f.autosaveAsync != nil {
		f.sendNow()
		return true
	}
	if f.autosave == nil {
		return true
	}
	f.changeSeq++
	code := f.autosave()
	f.showRefusal(code)
	f.clearDraftIfSaved(code)
	return code == ""
}

// clearDraftIfSaved deletes the local draft after a successful autosave, unless a field is invalid and so was not
// saved.
func (f *form) clearDraftIfSaved(code string) {
	if code == "" && !slices.ContainsFunc(f.inputs, func(in *formInput) bool { return in.errorText() != "" }) {
		f.draft.MarkSaved()
	}
}

// sendNow sends the changes to the server, one request at a time.
func (f *form) sendNow() {
	f.changeSeq++
	if f.pending {
		f.dirty = true
		return
	}
	f.pending, f.dirty = true, false
	if !f.autosaveAsync(f.handleResponse) {
		f.pending = false
		f.finishSave(true)
	}
}

// handleResponse handles the server's response to an autosave.
func (f *form) handleResponse(code string) {
	f.pending = false
	if f.closed {
		return
	}
	f.showRefusal(code)
	if code == "" && f.dirty {
		f.sendNow()
		return
	}
	f.clearDraftIfSaved(code)
	f.finishSave(code == "")
	f.screen.Refresh()
}

// finishSave enables the submit button and runs the onSaved callback.
func (f *form) finishSave(saved bool) {
	then := f.onSaved
	f.onSaved = nil
	f.submitButton.SetEnabled(true)
	if then != nil {
		then(saved)
	}
}

// whenSaved sends the changes and calls then with the outcome.
func (f *form) whenSaved(then func(saved bool)) {
	f.onSaved = then
	f.submitButton.SetEnabled(false)
	f.sendNow()
}

// isValid reports whether all fields can be saved.
func (f *form) isValid() bool {
	return !slices.ContainsFunc(f.inputs, func(in *formInput) bool { return in.errorText() != "" }) && (f.crossCheck == nil || f.crossCheck())
}

// saveAndClose closes an autosaving form once everything is saved.
func (f *form) saveAndClose() {
	if !f.validate() || f.crossCheck != nil && !f.crossCheck() {
		return
	}
	if f.autosaveAsync != nil {
		f.whenSaved(func(saved bool) {
			if saved {
				f.close()
			}
		})
		return
	}
	if f.flush() {
		f.close()
	}
}

func (f *form) submit() {
	if f.autosaves() {
		f.saveAndClose()
		return
	}
	if !f.submitButton.Enabled() || !f.validate() {
		return
	}
	f.showRefusal("")
	f.showRefusal(f.save())
}

// showRefusal shows a refusal above the buttons; "" clears it.
func (f *form) showRefusal(code string) {
	built := f.failure.Show(code, func() fyne.CanvasObject {
		if code == "" {
			return nil
		}
		return widget.NewBanner(widget.BannerError, i18n.Refusal(code), "", nil)
	})
	if built && f.refresh != nil {
		f.refresh()
	}
}

// setBusy disables the submit button while a request is in flight, to prevent a double submit.
func (f *form) setBusy(on bool) { f.submitButton.SetEnabled(!on) }

// leave closes the form, asking first if input would be lost.
func (f *form) leave() {
	switch {
	case f.autosaveAsync != nil:
		f.whenSaved(func(saved bool) { f.closeOrConfirm(saved) })
	case f.autosave != nil:
		f.closeOrConfirm(f.flush())
	default:
		f.closeOrConfirm(false)
	}
}

// closeOrConfirm closes the form if nothing would be lost, and asks for confirmation otherwise.
func (f *form) closeOrConfirm(saved bool) {
	if saved && f.isValid() || reflect.DeepEqual(f.initialState, f.state()) {
		f.close()
		return
	}
	f.screen.confirm(widget.Confirmation{Title: i18n.T("desk.leave_ask"), Help: i18n.T("desk.leave_help"), Yes: i18n.T("desk.leave"), No: i18n.T("desk.stay"), Destructive: true},
		f.close)
}

// close removes the form from the screen and deletes its draft.
func (f *form) close() {
	f.closed = true
	f.draft.Discard()
	if f.screen.autosaveForm == f {
		f.screen.autosaveForm = nil
	}
	f.screen.back()
	if f.autosaves() {
		f.screen.Refresh()
	}
	if f.onClosed != nil {
		f.onClosed()
	}
}

// open shows the form and, except on mobile devices, focuses its first field.
func (f *form) open(title, saveLabel string, objects ...fyne.CanvasObject) {
	f.initialState = f.state()
	f.submitButton = widget.NewButton(saveLabel, widget.Filled, f.submit)
	f.showRefusal("")
	buttons := widget.Flow(theme.Gap, widget.NewButton(i18n.T("common.cancel"), widget.Outlined, f.leave), f.submitButton)
	if f.autosaves() {
		buttons = widget.Flow(theme.Gap, f.submitButton, widget.NewText(i18n.T("desk.saves_itself"), widget.StyleSecondary))
	}
	page := pane.Page{OnBack: f.leave}
	page.Object = pane.FormLayout(title, f.leave, widget.Column(theme.Gap, f.failure.Object(), buttons), objects...)
	f.refresh = page.Object.Refresh
	if f.onModelChange != nil {
		page.Refresh = func() bool { f.onModelChange(); return true }
	}
	if len(f.inputs) > 0 && !fyne.CurrentDevice().IsMobile() {
		page.Focus = f.inputs[0].field.Focusable()
	}
	f.screen.stack.Push(page)
	if f.autosaves() {
		f.screen.autosaveForm = f
	}
	f.trackDraft()
}

// optionGroup is a group of radio buttons or check boxes. Each has a 48-unit touch target and shows its state by an
// icon as well as by colour.
type optionGroup struct {
	buttons  []*widget.IconButton
	labels   []string
	chosen   []bool
	multiple bool
	// onChange is called after the user changes the selection. It may be nil.
	onChange func()
}

func newOptionGroup(many bool, labels []string, chosen ...int) *optionGroup {
	o := &optionGroup{labels: labels, chosen: make([]bool, len(labels)), multiple: many}
	for i, label := range labels {
		o.buttons = append(o.buttons, widget.NewIconButton(icons.Circle, label, func() { o.onTap(i) }).WithLabelBeside())
	}
	for _, i := range chosen {
		if i >= 0 && i < len(labels) {
			o.chosen[i] = true
		}
	}
	o.redraw()
	return o
}

func (o *optionGroup) onTap(i int) {
	if o.multiple {
		o.chosen[i] = !o.chosen[i]
	} else {
		clear(o.chosen)
		o.chosen[i] = true
	}
	o.redraw()
	if o.onChange != nil {
		o.onChange()
	}
}

// set selects or deselects option i without calling onChange.
func (o *optionGroup) set(i int, on bool) {
	if o.chosen[i] == on {
		return
	}
	if !o.multiple {
		clear(o.chosen)
	}
	o.chosen[i] = on
	o.redraw()
}

func (o *optionGroup) redraw() {
	off, on := icons.Circle, icons.CircleCheck
	if o.multiple {
		off, on = icons.Square, icons.Check
	}
	for i, b := range o.buttons {
		b.Set(map[bool]icons.Name{false: off, true: on}[o.chosen[i]], o.labels[i])
		b.SetSelected(o.chosen[i])
	}
}

// index returns the index of the first selected option, or -1.
func (o *optionGroup) index() int {
	for i, on := range o.chosen {
		if on {
			return i
		}
	}
	return -1
}

// object returns the options under a label.
func (o *optionGroup) object(label string) fyne.CanvasObject {
	objects := make([]fyne.CanvasObject, len(o.buttons))
	for i, b := range o.buttons {
		objects[i] = b
	}
	return widget.Column(4, labelText(label), widget.Flow(6, objects...))
}

func labelText(label string) fyne.CanvasObject {
	return widget.NewText(label, widget.Style{Size: theme.SubText, Bold: true})
}

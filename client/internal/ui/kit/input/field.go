package input

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/driver/desktop"
	"fyne.io/fyne/v2/driver/mobile"
	fynewidget "fyne.io/fyne/v2/widget"

	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/notetext"
)

// TextField is a text input, 56 units high, with a label above it and help or an error message below it.
type TextField struct {
	fynewidget.BaseWidget
	// OnChanged is called on every change, OnSubmitted on Enter and OnCancelled on Escape.
	OnChanged   func(string)
	OnSubmitted func(string)
	OnCancelled func()
	// OnFocusLost is called when the field loses the keyboard focus.
	OnFocusLost func()

	onEdited         func() // set by OnEdited
	label, message   *widget.Text
	hint             func() string
	help             string
	invalid          bool
	entry            *textEntry
	wheelInterceptor *mouseWheelInterceptor
	picker           *PickerButton // nil unless SetPicker was called
}

// mouseWheelInterceptor lies over a text entry and receives only mouse wheel events. Without it, Fyne's entry would
// consume these events, and the form would not scroll while the pointer is over the entry.
type mouseWheelInterceptor struct {
	fynewidget.BaseWidget
	scroll func(*fyne.ScrollEvent)
}

func newMouseWheelInterceptor() *mouseWheelInterceptor {
	w := &mouseWheelInterceptor{}
	w.ExtendBaseWidget(w)
	return w
}

func (w *mouseWheelInterceptor) Scrolled(e *fyne.ScrollEvent) {
	if w.scroll != nil {
		w.scroll(e)
	}
}

func (w *mouseWheelInterceptor) CreateRenderer() fyne.WidgetRenderer {
	return render.NewRenderer(w, func(fyne.Size) {}, func() fyne.Size { return fyne.Size{} }, func() {})
}

// textEntry is a Fyne entry that also reports the Escape key. This is needed because only the focused entry receives
// key events. Package uitest finds this type by its name.
type textEntry struct {
	fynewidget.Entry
	field        *TextField
	onEscape     func()
	onFocus      func()
	onFocusLost  func()
	hasFocus     bool
	movesToEnd   bool // at the first layout
	onCursorLeft func(step int)
	press        entryPress
	caretOffset  int // runes before the cursor; used in browsers
	// releaseHTMLInput releases the resources that the browser input holds for this entry.
	releaseHTMLInput func() //nolint:unused // used only in browsers
}

func newTextEntry() *textEntry {
	l := &textEntry{}
	l.Wrapping = fyne.TextWrapOff
	l.ExtendBaseWidget(l)
	return l
}

func (l *textEntry) FocusGained() {
	l.hasFocus = true
	l.Entry.FocusGained()
	render.CallIfSet(l.onFocus)
	l.OpenKeyboard()
}

func (l *textEntry) FocusLost() {
	l.CloseKeyboard()
	l.Entry.FocusLost()
	l.hasFocus = false
	render.CallIfSet(l.onFocusLost)
}

func (l *textEntry) TypedKey(e *fyne.KeyEvent) {
	switch {
	case e.Name == fyne.KeyEscape:
		render.CallIfSet(l.onEscape)
	case IsFunctionKey(e.Name) || e.Name == mobile.KeyBack:
		widget.ForwardKey(l, e)
	case l.onCursorLeft != nil && (e.Name == fyne.KeyUp || e.Name == fyne.KeyDown):
		l.typedVerticalKey(e)
	default:
		l.Entry.TypedKey(e)
	}
}

// AcceptsTab implements fyne.Tabbable. Tab always moves the focus, also out of a multi-line field.
func (l *textEntry) AcceptsTab() bool { return false }

// TypedShortcut passes Ctrl+K on to the window.
func (l *textEntry) TypedShortcut(s fyne.Shortcut) {
	if keys, ok := s.(*desktop.CustomShortcut); ok && keys.KeyName == fyne.KeyK {
		widget.ForwardShortcut(l, s)
		return
	}
	l.Entry.TypedShortcut(s)
}

func (l *textEntry) Holds(x any) bool { return l == x }

// IsFunctionKey reports whether name is one of F1 to F12.
func IsFunctionKey(name fyne.KeyName) bool {
	return len(name) >= 2 && name[0] == 'F' && name[1] >= '1' && name[1] <= '9'
}

// IsMissingEmoji reports whether r is an emoji, or a part of one, that our font lacks. It has some, such as the check mark.
func IsMissingEmoji(r rune) bool {
	isEmoji := r >= 0x1F000 || r == 0xFE0F || r == 0x200D // with the variation selector and the joiner
	isSymbol := r >= 0x2600 && r <= 0x27BF
	return isEmoji || (isSymbol && !notetext.HasGlyph(r))
}

// NewTextField creates a single-line field. hint is the placeholder; label may be empty.
func NewTextField(label, hint string) *TextField {
	return newField(newTextEntry(), label, hint)
}

// NewSearchField creates a single-line field without a label. Its placeholder is the text for hintKey, and follows a
// change of the language.
func NewSearchField(hintKey string) *TextField {
	f := NewTextField("", i18n.T(hintKey))
	f.hint = func() string { return i18n.T(hintKey) }
	return f
}

// NewTextArea creates a multi-line field with the given number of visible lines. Enter starts a new line; Shift+Enter
// submits.
func NewTextArea(label, hint string, lines int) *TextField {
	l := newTextEntry()
	f := newField(l, label, hint)
	l.MultiLine = true
	l.Wrapping = fyne.TextWrapWord
	l.Scroll = fyne.ScrollVerticalOnly
	l.SetMinRowsVisible(lines)
	f.wheelInterceptor.Hide() // the wheel scrolls the entry's own text
	return f
}

// NewPasswordField creates a masked field with a button that reveals the text.
func NewPasswordField(label, hint string) *TextField {
	l := newTextEntry()
	l.Password = true
	return newField(l, label, hint)
}

func newField(entry *textEntry, label, hint string) *TextField {
	f := &TextField{
		entry:            entry,
		wheelInterceptor: newMouseWheelInterceptor(),
		hint:             func() string { return hint },
		label:            widget.NewText(label, widget.StyleSecondary),
		message:          widget.NewText("", widget.StyleSecondary),
	}

	entry.field = f
	entry.PlaceHolder = hint
	entry.Scroll = fyne.ScrollHorizontalOnly

	entry.OnChanged = func(s string) {
		if entry.hasFocus {
			render.NoteInput()
		}
		f.SetError("")
		render.CallIfSet(f.onEdited)
		if f.OnChanged != nil {
			f.OnChanged(s)
		}
	}

	entry.OnSubmitted = func(s string) {
		if f.OnSubmitted != nil {
			f.OnSubmitted(s)
		}
	}

	entry.onFocusLost = func() { render.CallIfSet(f.OnFocusLost) }
	entry.onEscape = func() { render.CallIfSet(f.OnCancelled) }
	f.ExtendBaseWidget(f)
	return f
}

// Text returns the field's content.
func (f *TextField) Text() string { return f.entry.Text }

// SetText replaces the content and calls OnChanged if it changed.
func (f *TextField) SetText(text string) { f.entry.SetText(text) }

// HasFocus reports whether the field has the keyboard focus.
func (f *TextField) HasFocus() bool { return f.entry.hasFocus }

// Label returns the field's label.
func (f *TextField) Label() string { return f.label.Text() }

// SetLabel changes the field's label.
func (f *TextField) SetLabel(label string) {
	f.label.SetText(label)
	f.Refresh()
}

// SetHelp sets the help text shown below the field when there is no error.
func (f *TextField) SetHelp(text string) {
	f.help = text
	f.Refresh()
}

// SetError shows an error message and a red border. An empty message, or the next edit, clears the error.
func (f *TextField) SetError(text string) {
	wrong := text != ""
	if wrong == f.invalid && !wrong {
		return
	}

	f.invalid = wrong
	if wrong {
		f.message.SetText(text)
	}

	f.Refresh()
}

// SetTextAndMoveToEnd replaces the content and moves the cursor to the end.
func (f *TextField) SetTextAndMoveToEnd(text string) {
	f.entry.SetText(text)
	f.entry.caretOffset = len([]rune(text))
	if f.entry.MultiLine {
		f.entry.Entry.TypedKey(&fyne.KeyEvent{Name: fyne.KeyPageDown}) // the end of the last line
		f.entry.movesToEnd = f.entry.Size().Width <= 0
		return
	}
	f.entry.Entry.TypedKey(&fyne.KeyEvent{Name: fyne.KeyEnd})
}

// Resize completes SetTextAndMoveToEnd, because Fyne finds the last line only in an entry that has a width.
func (l *textEntry) Resize(size fyne.Size) {
	l.Entry.Resize(size)
	if l.movesToEnd && size.Width > 0 {
		l.movesToEnd = false
		l.Entry.TypedKey(&fyne.KeyEvent{Name: fyne.KeyPageDown})
	}
}

// SetTextAndSelectAll replaces the content and selects it, so that typing or pasting replaces it.
func (f *TextField) SetTextAndSelectAll(text string) {
	f.entry.SetText(text)
	f.entry.TypedShortcut(&fyne.ShortcutSelectAll{})
}

// InsertSentence inserts a sentence at the cursor. It starts a new line unless the preceding text ends in a space,
// colon or comma.
func (f *TextField) InsertSentence(sentence string) {
	before := []rune(f.entry.Text)
	before = before[:min(caretOffsetOf(f.entry), len(before))]
	if n := len(before); n > 0 && before[n-1] != '\n' {
		between := "\n"
		switch before[n-1] {
		case ' ':
			between = ""
		case ':', ',':
			between = " "
		}
		sentence = between + sentence
	}

	insertTextIntoEntry(f.entry, len(before), sentence)
}

// OnFocus adds a callback for when the field gains focus. Callbacks run in the order they were added.
func (f *TextField) OnFocus(callback func()) {
	before := f.entry.onFocus
	f.entry.onFocus = func() {
		render.CallIfSet(before)
		callback()
	}
}

// OnEdited sets a callback that runs on every change, before OnChanged.
func (f *TextField) OnEdited(callback func()) { f.onEdited = callback }

// OnWheel sets the function that receives mouse wheel events over the field. The function normally scrolls the
// container that the field is in.
func (f *TextField) OnWheel(scroll func(*fyne.ScrollEvent)) { f.wheelInterceptor.scroll = scroll }

// Focusable returns the object to pass to canvas.Focus to focus the field.
func (f *TextField) Focusable() fyne.Focusable { return f.entry }

func (f *TextField) fieldHeight() float32 {
	return max(theme.ScaledControl(theme.FieldHeight), f.entry.MinSize().Height)
}

// HeightFor implements widget.HeightForWidthProvider.
func (f *TextField) HeightFor(width float32) float32 {
	h := f.fieldHeight()
	if f.label.Text() != "" {
		h += f.label.HeightFor(width) + theme.Scaled(4)
	}

	message := f.message.Text()
	if !f.invalid {
		message = f.helpText(width)
	}
	if message != "" {
		h += widget.NewText(message, widget.StyleSecondary).HeightFor(width) + theme.Scaled(4)
	}

	return h
}

// hintFits reports whether the placeholder fits in the field without truncation.
func (f *TextField) hintFits(width float32) bool {
	return widget.StyleBody.Measure(f.hint()).Width+theme.Scaled(56)+f.pickerWidth() <= width
}

// helpText returns the text shown below a field that has no error. This is the help text, or the placeholder if the
// placeholder does not fit inside the field.
func (f *TextField) helpText(width float32) string {
	if f.help == "" && !f.hintFits(width) {
		return f.hint()
	}
	return f.help
}

func (f *TextField) showHintIfItFits(width float32) {
	hint := f.hint()
	if !f.hintFits(width) {
		hint = ""
	}
	if f.entry.PlaceHolder != hint {
		f.entry.SetPlaceHolder(hint)
	}
	if !f.invalid {
		f.message.SetText(f.helpText(width))
	}
}

// CreateRenderer implements fyne.Widget.
func (f *TextField) CreateRenderer() fyne.WidgetRenderer {
	border := render.NewRect()
	layout := func(size fyne.Size) {
		f.showHintIfItFits(size.Width)
		y := float32(0)
		if f.label.Text() != "" {
			h := f.label.HeightFor(size.Width)
			render.Place(f.label, 0, 0, size.Width, h)
			y = h + theme.Scaled(4)
		}

		height := f.fieldHeight()
		width := size.Width - f.pickerWidth()
		if f.picker != nil {
			render.Place(f.picker, width, y, f.pickerWidth(), height)
		}

		render.Place(f.entry, 0, y, width, height)
		render.Place(border, 0, y, width, height)
		render.Place(f.wheelInterceptor, 0, y, size.Width, height)
		render.Place(f.message, 0, y+height+theme.Scaled(4), size.Width, f.message.HeightFor(size.Width))
	}

	refresh := func() {
		render.StyleRect(border, "", theme.NegativeColor, 2.5, 10)
		border.Hidden = !f.invalid
		if f.invalid {
			f.message.SetStyle(widget.StyleSecondary.Colored(theme.NegativeColor))
			return
		}
		f.message.SetStyle(widget.StyleSecondary)
		f.message.SetText(f.helpText(f.Size().Width))
	}

	minSize := func() fyne.Size {
		w := float32(widget.MinWrapWidth)
		return fyne.NewSize(w, f.HeightFor(max(w, f.Size().Width)))
	}

	objects := []fyne.CanvasObject{f.label, f.entry, border, f.wheelInterceptor, f.message}
	if f.picker != nil {
		objects = append(objects, f.picker)
	}

	return render.NewRenderer(f, layout, minSize, refresh, objects...)
}

package voteview

import (
	"slices"
	"strconv"
	"strings"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/sitting/votes"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/poll"
)

// TallyHost is what the form needs from the screen that opens it.
type TallyHost struct {
	Stack   *pane.Stack
	IsPanel bool // see pane.Page
	// Submit sends the counts. reason is empty unless they are a correction.
	Submit func(tally poll.ManualTally, reason string) error
	// Extra is shown below the fields. It may be nil.
	Extra fyne.CanvasObject
	// Drafts keeps the unsent counts under DraftKey.
	Drafts   pane.DraftStore
	DraftKey string
	// OnSaved is called after the counts were submitted and the form has closed.
	OnSaved func()
}

// form checks the counts against the attendance before sending them.
type form struct {
	host                  TallyHost
	view                  votes.ManualTallyView
	countFields           []*input.TextField
	grades                []gradeCountFields // replaces counts for the method Grade
	ballotsCastField      *input.TextField   // nil if every hand counts for one of the options
	invalidField          *input.TextField   // nil if ballotsCastField is
	blankField            *input.TextField   // nil unless a paper ballot can have several marks; it may stay empty
	blankText             *widget.Text       // nil unless the vote is secret
	issuedField           *input.TextField   // nil unless the vote is secret; it may stay empty
	reasonField           *input.TextField   // nil unless this is a correction
	sumText               *widget.Text
	chairmanVoteComponent *pane.Component
	errorBanner           *pane.Component
	chairmanVote          chairmanVote
	page                  fyne.CanvasObject
	draft                 *pane.Draft
}

// chairmanVote is how the Chairman voted, which is asked for only if it breaks a tie.
type chairmanVote struct {
	isNeeded bool
	option   int // -1 if not given
}

// OpenTallyForm pushes the form on the host's stack. It must be called on the main goroutine.
func OpenTallyForm(host TallyHost, view votes.ManualTallyView) {
	f := &form{
		host:                  host,
		view:                  view,
		chairmanVoteComponent: pane.NewComponent(),
		errorBanner:           pane.NewComponent(),
		chairmanVote:          chairmanVote{option: -1},
		sumText:               widget.NewText("", widget.StyleStrong),
	}
	if view.CurrentTally != nil {
		f.chairmanVote.option = view.CurrentTally.Chairman
	}

	f.createFields()
	title := "vote.figures.enter"
	yes := "common.save"
	if view.IsCorrection {
		title = "vote.figures.correct"
		yes = "vote.figures.correct"
	}

	present := i18n.T("vote.figures.there", view.PresentCount-view.LeftCount)
	if view.LeftCount > 0 {
		present += ". " + i18n.T("vote.figures.left", view.LeftCount)
	}

	objects := []fyne.CanvasObject{widget.NewText(view.Question, widget.StyleCardTitle), widget.NewText(present, widget.StyleSecondary)}
	if view.BodyDoubt != "" && !view.IsCorrection {
		objects = append(objects, widget.NewBanner(widget.BannerNotice, display.BodyDoubt(view.BodyDoubt), "", nil))
	}

	if view.Method == poll.Grade {
		objects = slices.Concat(objects, f.ballotFields(), f.layOutGradeFields())
	} else {
		counts := make([]fyne.CanvasObject, len(f.countFields))
		for i, field := range f.countFields {
			counts[i] = field
		}

		if view.Method == poll.Approve { // other labels, such as candidates with their posts, need a row each
			counts = []fyne.CanvasObject{pane.EqualColumnsOrStack(theme.Gap, 180, counts...)}
		}

		objects = append(objects, counts...)
		if f.ballotsCastField != nil {
			objects = append(objects, f.ballotFields()...)
		} else {
			objects = append(objects, f.sumText)
		}
	}

	objects = append(objects, f.chairmanVoteComponent.Object())
	if f.reasonField != nil {
		objects = append(objects, f.reasonField)
	}
	if host.Extra != nil {
		objects = append(objects, host.Extra)
	}

	buttons := widget.DialogButtons(widget.NewCancelButton(func() {
		f.draft.Discard()
		f.closeForm()
	}), widget.NewButton(i18n.T(yes), widget.ButtonFilled, f.save))
	f.page = pane.FormLayout(i18n.T(title), f.closeForm, widget.Column(theme.Gap, f.errorBanner.Object(), buttons), objects...)
	f.draft = pane.NewDraft(host.Drafts, host.DraftKey, f.allFields()...)
	f.onChanged()

	page := &pane.Page{Object: f.page, OnBack: f.closeForm, IsPanel: host.IsPanel}
	if !render.IsPhoneOrTablet() {
		page.Focus = f.firstField().Focusable()
	}

	host.Stack.Push(page)
}

// ballotFields returns the fields that count whole paper ballots.
func (f *form) ballotFields() []fyne.CanvasObject {
	out := []fyne.CanvasObject{f.ballotsCastField, f.invalidField}
	if f.blankField != nil {
		out = append(out, f.blankField)
	}
	if f.issuedField != nil {
		out = append(out, f.blankText, f.issuedField)
	}
	return out
}

func (f *form) allFields() (out []*input.TextField) {
	out = append(out, f.countFields...)
	for _, row := range f.grades {
		out = append(out, row.fields...)
	}

	for _, field := range []*input.TextField{f.ballotsCastField, f.invalidField, f.issuedField, f.reasonField, f.blankField} {
		if field != nil {
			out = append(out, field)
		}
	}

	return out
}

// firstField returns the field that gets the initial focus.
func (f *form) firstField() *input.TextField {
	if f.view.Method == poll.Grade {
		return f.ballotsCastField
	}
	return f.countFields[0]
}

// newCountField creates a count field, prefilled if there is an earlier tally.
func (f *form) newCountField(label string, number int) *input.TextField {
	field := input.NewTextField(label, "")
	if f.view.CurrentTally != nil {
		field.SetText(strconv.Itoa(number))
	}
	field.OnChanged = func(string) { f.onChanged() }
	field.OnSubmitted = func(string) { f.save() }
	field.OnCancelled = f.closeForm
	return field
}

// createFields creates the fields with the current counts. For paper ballots it adds a field for the total, because
// some ballots may be blank or invalid.
func (f *form) createFields() {
	before := poll.ManualTally{Counts: make([]int, len(f.view.Choices))}
	if b := f.view.CurrentTally; b != nil && (f.view.Method == poll.Grade || len(b.Counts) == len(f.view.Choices)) {
		before = *b
	}

	if f.view.Method == poll.Grade {
		f.createGradeFields(before)
	} else {
		for i, choice := range f.view.Choices {
			f.countFields = append(f.countFields, f.newCountField(choice.Label.Render(i18n.T), before.Counts[i]))
		}
	}

	if f.view.Method != poll.Approve || f.view.Mode == poll.Secret {
		f.ballotsCastField = f.newCountField(i18n.T("vote.record.cast"), before.Cast)
		f.ballotsCastField.SetHelp(i18n.T("vote.figures.cast_help"))
		f.invalidField = f.newCountField(i18n.T("vote.record.invalid"), before.Invalid)
	}

	if f.view.Mode == poll.Secret {
		f.issuedField = f.newCountField(i18n.T("vote.record.issued"), before.Issued)
		if before.Issued == 0 {
			f.issuedField.SetText("")
		}
		f.blankText = widget.NewText("", widget.StyleStrong)
		if f.view.MaxSelectedOptions > 1 || f.view.Method == poll.Grade {
			f.blankField = f.newCountField(i18n.T("vote.record.blank"), before.Blank)
		}
	}

	if f.view.IsCorrection {
		f.reasonField = input.NewTextArea(i18n.T("vote.figures.reason"), i18n.T("vote.figures.reason_hint"), 2)
		f.reasonField.OnSubmitted = func(string) { f.save() }
		f.reasonField.OnCancelled = f.closeForm
	}
}

func (f *form) closeForm() { f.host.Stack.Back() }

// parseCount returns the number in a field. ok is false unless it is a non-negative integer.
func parseCount(field *input.TextField) (n int, ok bool) {
	text := strings.TrimSpace(field.Text())
	n, err := strconv.Atoi(text)
	return n, err == nil && n >= 0 && !strings.HasPrefix(text, "+")
}

// enteredCount returns the number in a field, or 0 if the field is nil or has no plausible number.
func enteredCount(field *input.TextField) int {
	if field == nil {
		return 0
	}
	if n, ok := parseCount(field); ok && n <= poll.MaxMembers {
		return n
	}
	return 0
}

func enteredCounts(fields []*input.TextField) []int {
	out := make([]int, len(fields))
	for i, field := range fields {
		out[i] = enteredCount(field)
	}
	return out
}

// enteredTally returns the figures that have been typed so far, without checking them.
func (f *form) enteredTally() poll.ManualTally {
	out := poll.ManualTally{
		Counts:  enteredCounts(f.countFields),
		Cast:    enteredCount(f.ballotsCastField),
		Invalid: enteredCount(f.invalidField),
		Blank:   enteredCount(f.blankField),
	}

	for _, row := range f.grades {
		out.Grades = append(out.Grades, enteredCounts(row.fields))
	}

	return out
}

func (f *form) enteredSum() (sum int) {
	for _, field := range f.countFields {
		sum += enteredCount(field)
	}
	return sum
}

// isImpliedZero reports whether a field is empty in a show of hands whose other fields account for everybody present.
func (f *form) isImpliedZero(field *input.TextField) bool {
	return field.Text() == "" && f.ballotsCastField == nil && f.enteredSum() == f.view.PresentCount
}

// onChanged updates the sum, and asks for the Chairman's vote if it breaks a tie.
func (f *form) onChanged() {
	for _, field := range f.allFields() { // an error about a sum may be under another field
		field.SetError("")
	}

	if f.ballotsCastField != nil {
		f.updateGradeSums()
	}

	entered := f.enteredTally()
	f.sumText.SetText(i18n.T("vote.figures.sum", f.enteredSum(), f.view.PresentCount))
	if f.blankText != nil {
		blank := entered.BlankBallots()
		f.blankText.SetText(i18n.T("vote.figures.valid_and_blank", max(0, entered.Cast-entered.Invalid-blank), blank))
	}

	f.chairmanVote.isNeeded = f.view.NeedsChairmanVote(entered.Counts)
	f.chairmanVoteComponent.RebuildIfChanged(f.chairmanVote, func() fyne.CanvasObject {
		if !f.chairmanVote.isNeeded {
			return nil
		}
		return f.buildChairmanVoteChoice()
	})

	if f.page != nil {
		f.page.Refresh()
	}
}

// buildChairmanVoteChoice builds the radio group for entering how the Chairman voted.
func (f *form) buildChairmanVoteChoice() fyne.CanvasObject {
	labels := make([]string, 0, len(f.view.Choices)+1)
	for _, choice := range f.view.Choices {
		labels = append(labels, choice.Label.Render(i18n.T))
	}

	labels = append(labels, i18n.T("vote.figures.chairman_unknown"))
	chosen := f.chairmanVote.option
	if chosen < 0 {
		chosen = len(labels) - 1
	}

	choice := input.NewChoice(labels, chosen, func(i int) {
		f.chairmanVote.option = i
		if i == len(f.view.Choices) {
			f.chairmanVote.option = -1
		}
		f.onChanged()
	})

	return widget.Column(4, widget.NewText(i18n.T("vote.figures.chairman"), widget.StyleSecondary), choice)
}

// readBallots reads the fields of ballotFields, if the form has them. It returns the first invalid one, with its error set.
func (f *form) readBallots(out *poll.ManualTally) (invalidField *input.TextField) {
	if f.ballotsCastField == nil {
		return nil
	}

	refuse := func(field *input.TextField, key string, args ...any) *input.TextField {
		field.SetError(i18n.T(key, args...))
		return field
	}
	var ok bool

	present := f.view.PresentCount
	if out.Cast, ok = parseCount(f.ballotsCastField); !ok || out.Cast > present {
		return refuse(f.ballotsCastField, "vote.figures.range", present)
	}
	if out.Invalid, ok = parseCount(f.invalidField); (!ok && f.invalidField.Text() != "") || out.Invalid > out.Cast {
		return refuse(f.invalidField, "vote.figures.range", out.Cast)
	}

	if f.blankField != nil && f.blankField.Text() != "" {
		if out.Blank, ok = parseCount(f.blankField); !ok || out.Blank > out.Cast-out.Invalid {
			return refuse(f.blankField, "vote.figures.range", out.Cast-out.Invalid)
		}
	}

	if f.issuedField != nil && f.issuedField.Text() != "" {
		if out.Issued, ok = parseCount(f.issuedField); !ok || out.Issued < out.Cast || out.Issued > present {
			return refuse(f.issuedField, "vote.figures.issued_range", out.Cast, present)
		}
	}

	return nil
}

// readTally returns the counts, or the first invalid field with its error message set.
func (f *form) readTally() (out poll.ManualTally, invalidField *input.TextField) {
	out = poll.ManualTally{Counts: []int{}, Chairman: -1}
	if f.chairmanVote.isNeeded { // the choice is remembered, but sent only if it breaks a tie
		out.Chairman = f.chairmanVote.option
	}

	refuse := func(field *input.TextField, key string, values ...any) (poll.ManualTally, *input.TextField) {
		field.SetError(i18n.T(key, values...))
		return out, field
	}
	sum := 0
	there := f.view.PresentCount

	if field := f.readBallots(&out); field != nil {
		return out, field
	}
	if f.view.Method == poll.Grade {
		return f.readGrades(out)
	}

	for _, field := range f.countFields {
		n, ok := parseCount(field)
		if (!ok && !f.isImpliedZero(field)) || n > there {
			return refuse(field, "vote.figures.range", there)
		}
		out.Counts = append(out.Counts, n)
		sum += n
	}

	if f.ballotsCastField == nil {
		if sum > there {
			return refuse(f.countFields[len(f.countFields)-1], "vote.figures.more_than_there", sum, there)
		}
		out.Cast = sum
	} else {
		valid := out.Cast - out.Invalid - out.Blank
		if at := slices.IndexFunc(out.Counts, func(count int) bool { return count > valid }); at >= 0 {
			return refuse(f.countFields[at], "vote.figures.more_than_cast", valid)
		}
		if sum > f.view.MaxSelectedOptions*valid {
			return refuse(f.countFields[len(f.countFields)-1], "vote.figures.too_many_marks", sum, f.view.MaxSelectedOptions*valid, valid)
		}
	}

	if out.Chairman >= 0 && out.Counts[out.Chairman] == 0 {
		return refuse(f.countFields[out.Chairman], "vote.figures.chairman_lacks")
	}

	return out, nil
}

// save validates and sends the counts.
func (f *form) save() {
	figures, wrong := f.readTally()
	reason := ""
	if wrong == nil && f.reasonField != nil {
		reason = strings.TrimSpace(f.reasonField.Text())
		if reason == "" {
			f.reasonField.SetError(i18n.T("chair.reason_needed"))
			wrong = f.reasonField
		}
	}

	if wrong != nil {
		pane.Focus(wrong, wrong.Focusable())
		f.page.Refresh()
		return
	}

	if err := f.host.Submit(figures, reason); err != nil {
		f.errorBanner.RebuildIfChanged(device.ErrorCode(err), func() fyne.CanvasObject {
			return widget.NewBanner(widget.BannerError, i18n.ErrorMessage(err), "", nil)
		})
		f.page.Refresh()
		return
	}

	f.draft.Discard()
	f.closeForm()
	f.host.OnSaved()
}

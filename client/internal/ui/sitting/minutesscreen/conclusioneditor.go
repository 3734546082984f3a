package minutesscreen

import (
	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/sitting/conclusions"
	"phonghop/client/internal/feature/sitting/minutes"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/secretariat"
)

// conclusionForm is the field for writing an item's conclusion. It lists vote results, speakers and notes below the
// field, and tapping an entry inserts its text. The list is redrawn without the field, so the cursor stays in place.
type conclusionForm struct {
	shell.TextFieldWithDraft
	shell.Env
	meetingID       string
	item            meeting.ItemID
	original        agenda.Conclusion // when editing began
	conclusionView  conclusions.View
	scroll          *widget.Scroll
	conflictBanner  *pane.Component
	insertableTexts *pane.Component
	onSaved         func()
}

// conclusionFieldLineCount is the height of the conclusion field in lines. Tiny screens use fewer.
const conclusionFieldLineCount = 9

// maxInsertableNotes is how many of the newest notes are offered for insertion. The latest remarks matter most for a
// conclusion.
const maxInsertableNotes = 12

// newConclusionForm starts with the draft on the device, or else with the current text.
func newConclusionForm(env shell.Env, meetingID string, item meeting.ItemID, onSaved func()) *conclusionForm {
	v := &conclusionForm{
		Env:             env,
		meetingID:       meetingID,
		item:            item,
		onSaved:         onSaved,
		scroll:          pane.NewScroll(),
		conclusionView:  env.Conclusions.Conclusion(meetingID, item),
		conflictBanner:  pane.NewComponent(),
		insertableTexts: pane.NewComponent(),
	}

	v.original = v.conclusionView.Item.Conclusion
	v.EnsureField(env.Shell, conclusionDraftKey(meetingID, item), func() *input.TextField {
		lines := conclusionFieldLineCount
		if env.Shell.IsTinyWidth() {
			lines = 4
		}
		text := input.NewTextArea("", "", lines)
		text.SetHelp(i18n.T("conclusion.help"))
		text.OnSubmitted = func(string) { v.save() }
		return text
	})

	v.Draft.Prefill(v.original.Text)
	return v
}

// refresh updates everything but the field, and offers the given notes for insertion.
func (v *conclusionForm) refresh(notes []minutes.Turn) {
	v.conclusionView = v.Conclusions.Conclusion(v.meetingID, v.item)
	conclusion := v.conclusionView.Item.Conclusion
	changed := v.conflictBanner.RebuildIfChanged(conclusion, func() fyne.CanvasObject {
		if conclusion.Revision <= v.original.Revision && (conclusion.Text == "" || !v.Draft.IsOutdated()) {
			if conclusion.HasConflict {
				return widget.NewBanner(widget.BannerNotice, i18n.T("conclusion.merged"), "", nil)
			}
			return nil
		}
		return widget.NewBanner(
			widget.BannerNotice,
			i18n.T("conclusion.newer", conclusion.AuthorName, datefmt.Time(conclusion.At.Local())),
			"",
			nil,
		)
	})

	m := insertableModel{votes: v.conclusionView.Item.Votes, speakers: v.conclusionView.Speakers, notes: notes}
	if v.insertableTexts.RebuildIfChanged(m, func() fyne.CanvasObject { return v.buildInsertableTexts(m) }) || changed {
		v.scroll.Refresh()
	}
}

// conclusionEditor is the page of a conclusionForm, for the chair and for screens outside the secretary's tab.
type conclusionEditor struct {
	pane.DeskPanelView
	*conclusionForm
}

func (v *conclusionEditor) Title() string { return i18n.T("conclusion.write") }

// Model implements pane.View. It leaves out the data that changes while the user types, so that the screen is not rebuilt.
func (v *conclusionEditor) Model() any {
	if v.Language != i18n.CurrentLanguage() {
		v.conclusionForm = newConclusionForm(v.Env, v.meetingID, v.item, v.onSaved)
	}
	v.refresh(v.Minutes.LatestTurns(v.meetingID, v.item, maxInsertableNotes))
	return v.conclusionView.CanWrite
}

func (v *conclusionEditor) Draw() fyne.CanvasObject {
	if !v.conclusionView.CanWrite {
		top := v.Shell.Header(widget.PageHeader{Title: v.Title()})
		return widget.NewTopMiddleBottomLayout(
			top,
			pane.FillScrollWithColumn(
				v.scroll,
				pane.ListWidth,
				widget.EmptyState(icons.Lock, i18n.Refusal(string(meeting.NotAllowed)), "", nil),
			),
			nil,
		)
	}

	title := widget.NewText(
		display.JoinWithDots(i18n.T("agenda.item", v.conclusionView.Item.Number), display.ItemTitle(v.conclusionView.Item)),
		widget.StyleSecondary,
	)
	save := widget.NewButton(i18n.T("conclusion.record"), widget.ButtonFilled, v.save).WithIcon(icons.Check)
	objects := []fyne.CanvasObject{title, v.conflictBanner.Object(), v.Field}

	foot := []fyne.CanvasObject{save}
	if v.Shell.IsTinyWidth() { // a footer would leave no space for the text
		objects = []fyne.CanvasObject{v.conflictBanner.Object(), v.Field, save}
		foot = nil
	}

	b := pane.FillScrollWithColumn(v.scroll, pane.LongTextWidth, append(objects, v.insertableTexts.Object())...)
	return v.Shell.ActionPage(widget.PageHeader{Title: v.Title(), Actions: foot}, b)
}

type insertableModel struct {
	votes    []agenda.ItemVote
	speakers []device.PersonRow
	notes    []minutes.Turn
}

// buildInsertableTexts lists the vote results, the speakers and the secretary's notes of the item for insertion.
func (v *conclusionForm) buildInsertableTexts(m insertableModel) fyne.CanvasObject {
	var objects []fyne.CanvasObject
	group := func(key string, all []fyne.CanvasObject) {
		if len(all) > 0 {
			heading := widget.NewText(i18n.T(key), widget.StyleStrong)
			objects = append(objects, widget.WithPadding(0, 6, heading), widget.Column(4, all...))
		}
	}

	add := func(icon icons.Name, title, subtitle, sentence string) fyne.CanvasObject {
		return widget.NewCard(widget.CardData{
			Badge:    widget.Badge{Icon: icon},
			Title:    title,
			Subtitle: subtitle,
			Compact:  true,
		}, func() { v.insertSentence(sentence) })
	}

	var voteCards, speakerButtons, written []fyne.CanvasObject
	for _, vote := range m.votes {
		if vote.ResultAnnounced {
			result := vote.ResultText.Render(i18n.T)
			voteCards = append(voteCards, add(
				icons.Vote,
				result,
				display.TruncateForPreview(vote.Question),
				i18n.T("conclusion.vote", vote.Question, result),
			))
		}
	}

	for _, p := range m.speakers {
		name := p.Name
		if p.FullPosition() != "" {
			name += ", " + p.FullPosition()
		}
		speakerButtons = append(speakerButtons, widget.NewButton(p.Name, widget.ButtonTinted, func() { v.insertSentence(name) }))
	}

	for _, n := range m.notes {
		subtitle := display.JoinWithDots(datefmt.Time(n.At.Local()), n.SpeakerName)
		written = append(written, add(icons.Pencil, n.Text, subtitle, n.Text))
	}

	group("conclusion.from_votes", voteCards)
	if len(speakerButtons) > 0 {
		group("conclusion.from_speakers", []fyne.CanvasObject{widget.NewWrappingRow(theme.Gap, speakerButtons...)})
	}

	group("conclusion.from_notes", written)
	if len(objects) == 0 {
		return nil
	}

	return widget.Column(6, objects...)
}

func (v *conclusionForm) insertSentence(sentence string) {
	v.Field.InsertSentence(sentence)
	v.Shell.Window.Canvas().Focus(v.Field.Focusable())
}

func (v *conclusionForm) save() {
	needsReason := false
	isAccepted := v.SubmitText(meeting.MaxConclusion, func(string) error {
		err := v.record("")
		needsReason = device.ErrorCode(err) == string(meeting.NeedsReason)
		if needsReason {
			return nil
		}
		return err
	})

	if needsReason {
		v.askForReason()
	} else if !isAccepted {
		v.scroll.Refresh()
	}
}

// record sends the text, and ends the editing unless that is refused.
func (v *conclusionForm) record(reason string) error {
	err := v.Device.Submit(v.meetingID, meeting.RecordConclusion{
		Item:     v.item,
		Text:     v.Field.Text(),
		Replaces: v.Draft.Base(),
		Reason:   reason,
		Reviewed: v.original.HasConflict,
	})
	if err == nil {
		v.Draft.Discard()
		v.onSaved()
	}
	return err
}

// askForReason asks a secretary why the approved conclusion changes, and then records it.
func (v *conclusionForm) askForReason() {
	var reason shell.TextFieldWithDraft
	reason.Field = input.NewTextField(i18n.T("conclusion.change_reason"), "")
	v.Shell.ShowForm(shell.FormDialog{
		Title:       i18n.T("conclusion.change_approved"),
		SubmitLabel: i18n.T("common.save"),
		Submit:      func() bool { return reason.SubmitText(secretariat.MaxCorrectionReason, v.record) },
		Objects:     []fyne.CanvasObject{reason.Field},
	})
}

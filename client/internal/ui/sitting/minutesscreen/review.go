//go:build !no_desk

package minutesscreen

import (
	"cmp"
	"slices"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/official/officialdocs"
	"phonghop/client/internal/feature/sitting/minutes"
	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/secretariat"
	"phonghop/shared/protocol"
)

var _ = shell.Handle(func(env shell.Env, r route.Review) {
	env.Shell.Push(&reviewPage{Env: env, route: r, scroll: pane.NewScroll()})
})

// reviewPage lists what is missing or contradictory in a document's facts, each with the ways to resolve it (SPEC [C56]).
type reviewPage struct {
	pane.PanelView
	shell.Env
	route  route.Review
	model  reviewModel
	scroll *widget.Scroll
}

type reviewModel struct {
	isLoaded bool
	problems []minutes.Problem
	warnings []officialdocs.Warning
}

func (v *reviewPage) Title() string { return i18n.T("record_review.title") }

func (v *reviewPage) Model() any {
	v.model = reviewModel{isLoaded: v.Minutes.State(v.route.Meeting).Exists(), problems: v.Minutes.Review(v.route.Meeting, v.route.Ref)}
	v.model.warnings = v.warnings()
	return v.model
}

func (v *reviewPage) warnings() []officialdocs.Warning {
	if v.route.Warnings != nil {
		return v.route.Warnings()
	}

	// Official.Document would displace the cached status of a document that is open below this page.
	document := officialdocs.BuildView(agenda.CurrentContext(v.Device, v.route.Meeting), v.route.Ref, protocol.OfficialStatus{})
	return Warnings(v.Env, document, true)
}

func (v *reviewPage) Draw() fyne.CanvasObject {
	var blocking, others []fyne.CanvasObject
	for _, group := range groupProblems(v.model.problems) {
		if group[0].Kind.BlocksSubmission() {
			blocking = append(blocking, v.buildProblem(group).WithColors(theme.NoticeBackground, ""))
		} else {
			others = append(others, v.buildProblem(group))
		}
	}
	for _, w := range v.model.warnings {
		if w.BlocksSubmission {
			blocking = append(blocking, v.buildWarning(w).WithColors(theme.NoticeBackground, ""))
		} else {
			others = append(others, v.buildWarning(w))
		}
	}

	objects := slices.Concat(withHeading("record_review.must", blocking), withHeading("record_review.check", others))
	if !v.model.isLoaded {
		objects = append(objects, widget.NewText(i18n.T("common.loading"), widget.StyleSecondary))
	} else if len(objects) == 0 {
		help := i18n.T("record_review.nothing_help")
		objects = append(objects, widget.EmptyState(icons.CircleCheck, i18n.T("record_review.nothing"), help, nil))
	}

	var footer fyne.CanvasObject
	if v.route.OnSubmit != nil {
		label := i18n.T("issuing.submit")
		if len(others) > 0 {
			label = i18n.T("issuing.submit_anyway")
		}

		submit := widget.NewButton(label, widget.ButtonFilled, func() {
			v.Shell.Pop()
			v.route.OnSubmit()
		})
		submit.SetEnabled(len(blocking) == 0)
		footer = pane.ButtonFooter(submit)
	}

	header := v.Shell.Header(widget.PageHeader{Title: v.Title()})
	return widget.NewTopMiddleBottomLayout(header, pane.FillScrollWithColumn(v.scroll, pane.ListWidth, objects...), footer)
}

func (v *reviewPage) buildWarning(w officialdocs.Warning) *widget.Panel {
	column := widget.Column(6, widget.NewText(i18n.T(w.Key, w.List), widget.StyleBody))
	if w.Conclusion != "" {
		show := func() {
			showInProceedings(v.Env, placeRequest{meetingID: v.route.Meeting, item: w.Conclusion, block: conclusionBlock})
		}
		column.Add(widget.NewWrappingRow(0, widget.NewButton(i18n.T("record_review.show"), widget.ButtonTinted, show)))
	}
	return widget.NewPanel(column)
}

func withHeading(key string, objects []fyne.CanvasObject) []fyne.CanvasObject {
	if len(objects) == 0 {
		return nil
	}
	return append([]fyne.CanvasObject{widget.NewText(i18n.T(key), widget.StyleStrong)}, objects...)
}

// groupProblems joins the problems that differ only in the person, so that a forgotten roll call is one row.
func groupProblems(problems []minutes.Problem) (out [][]minutes.Problem) {
	for _, p := range problems {
		at := slices.IndexFunc(out, func(group []minutes.Problem) bool {
			first := group[0].Problem
			first.Person = p.Person
			return first == p.Problem
		})
		if at < 0 {
			out = append(out, []minutes.Problem{p})
		} else {
			out[at] = append(out[at], p)
		}
	}
	return out
}

func (v *reviewPage) buildProblem(group []minutes.Problem) *widget.Panel {
	p := group[0]
	var names []string
	for _, each := range group {
		names = append(names, each.PersonName)
	}

	var place []string
	if p.Sitting > 0 && len(v.Minutes.State(v.route.Meeting).Sittings) > 1 {
		place = append(place, i18n.T("proceedings.sitting", p.Sitting))
	}
	if p.Item != "" && p.ItemNumber != "" {
		place = append(place, i18n.T("agenda.item", p.ItemNumber))
	}

	title := i18n.Join(": ", i18n.JoinWithDots(place...), i18n.T("record_review.problem."+string(p.Kind)))
	column := widget.Column(6, widget.NewText(title, widget.StyleBody))

	quotation := p.Text
	if p.Kind != meeting.OpenObjection {
		quotation = display.TruncateForPreview(quotation)
	}
	if details := i18n.Join(": ", i18n.Join(", ", names...), quotation); details != "" {
		column.Add(widget.NewText(details, widget.StyleSecondary))
	}

	column.Add(widget.NewWrappingRow(6, v.remedies(group)...))
	return widget.NewPanel(column)
}

// remedies returns the buttons that resolve a group of problems, or lead to the place for it.
func (v *reviewPage) remedies(group []minutes.Problem) (out []fyne.CanvasObject) {
	p := group[0]
	meetingID := v.route.Meeting
	add := func(key string, run func()) {
		out = append(out, widget.NewButton(i18n.T(key), widget.ButtonTinted, run))
	}
	record := func(key string, state meeting.ItemState) {
		add(key, func() { recordItem(v.Env, meetingID, p.Item, state) })
	}
	show := func(key, block string) {
		add(key, func() { showInProceedings(v.Env, placeRequest{meetingID: meetingID, item: p.Item, block: block}) })
	}

	var people []meeting.PersonID
	for _, each := range group {
		people = append(people, each.Person)
	}

	switch p.Kind {
	case meeting.OpenObjection:
		add("record_review.answer", func() {
			askForLine(v.Env, "record_review.answer", "record_review.answer_label", "", func(text string) error {
				return v.Device.Submit(meetingID, meeting.AnswerObjection{ID: p.Subject, Item: p.Item, Text: text})
			})
		})
		if p.Fact.Fact == secretariat.FactAttendance {
			add("attendance.title", func() { v.Shell.Go(route.RecordedAttendance{Meeting: meetingID}) })
		} else if v.route.Ref.Type != official.OpinionSummary {
			show("record_review.show", p.Fact.Subject)
		}
	case meeting.AbsentSpeaker, meeting.NoAttendance, meeting.LateByTap, meeting.FormerChair:
		add("record_review.present_from_start", func() { markPresent(v.Env, meetingID, p.Sitting, people) })
		add("attendance.title", func() { v.Shell.Go(route.RecordedAttendance{Meeting: meetingID, Sitting: p.Sitting}) })
		if p.Kind == meeting.AbsentSpeaker {
			show("record_review.show", "")
		}
	case meeting.NoTimes, meeting.LongSitting:
		add("proceedings.times", func() { openSittingForm(v.Env, meetingID, p.Sitting, false) })
	case meeting.ItemNotConsidered, meeting.ItemUnfinished:
		record("proceedings.item_done", meeting.Done)
		record("chair.postpone", meeting.Postponed)
	case meeting.OnlyConclusion, meeting.AdoptedButDropped:
		record("proceedings.item_done", meeting.Done)
		show("record_review.show", conclusionBlock)
	case meeting.NoConclusion:
		show("conclusion.write", conclusionBlock)
	case meeting.VoteNotCounted, meeting.RollDiffers:
		show("record_review.show", voteBlock(meeting.VoteID(p.Subject)))
		if p.Kind == meeting.RollDiffers {
			add("attendance.title", func() { v.Shell.Go(route.RecordedAttendance{Meeting: meetingID}) })
		}
	case meeting.NoDissenters:
		add("dissenters.title", func() { askForDissenters(v.Env, meetingID, p.Item, meeting.VoteID(p.Subject)) })
	case meeting.NotMember, meeting.MemberNotListed:
		add("record_review.apply_terms", func() { v.Shell.ShowErrorToast(v.Device.Submit(meetingID, meeting.ApplyTerms{})) })
	case meeting.NotMemberInVote, meeting.MemberNotInVote:
		show("record_review.show", "")
	case meeting.NoAmendedText:
		add("amended.title", func() {
			v.Shell.Go(route.AmendedText{Meeting: meetingID, Item: p.Item, Document: meeting.DocumentID(p.Subject)})
		})
	case meeting.NotIssued:
		add("common.open", func() { v.Shell.Go(route.OfficialDocument{Meeting: meetingID, Ref: p.Document}) })
	case meeting.TextConflict:
		show("record_review.show", cmp.Or(p.Subject, conclusionBlock))
	case meeting.NoSpeaker, meeting.SpeechWithoutWords, meeting.TurnAfterSitting:
		show("record_review.show", p.Subject)
	}

	return out
}

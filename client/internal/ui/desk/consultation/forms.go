package consultation

import (
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/office/consultations"
	"phonghop/client/internal/ui/desk/deskui"
	"phonghop/client/internal/ui/kit/form"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
)

func (s *Screen) people() []device.PersonRow {
	all := s.env.RoomAdmin.People().People
	return slices.DeleteFunc(slices.Clone(all), func(p device.PersonRow) bool { return p.IsProjector || p.IsOutsider })
}

// contentForm edits everything of a draft except its documents and members.
type contentForm struct {
	*form.Form
	screen                *Screen
	draft                 consultations.Draft
	title, note, workdays *form.Input
	leader, chairman      *deskui.PersonDropDown
	rule                  *input.DropDown
	rules                 []poll.Rule // by option; the first is zero, for the default
}

func (s *Screen) openContentForm() {
	f := &contentForm{Form: form.New(s.host, "consultation", s.id), screen: s, draft: s.desk.Draft(s.id)}
	f.title = f.AddInput(i18n.T("consultation.subject"), i18n.T("consultation.subject_hint"), f.draft.Title, true, meeting.MaxTitle)
	f.note = f.AddInput(i18n.T("consultation.note"), "", f.draft.Note, false, meeting.MaxConsultationText)
	f.workdays = f.AddInput(i18n.T("consultation.workdays"), "", strconv.Itoa(f.draft.Workdays), true, 2)
	f.TextArea = input.NewTextArea(i18n.T("consultation.questions_field"), i18n.T("consultation.questions_hint"), 4)
	f.TextArea.SetText(strings.Join(f.draft.Questions, "\n"))

	nobody := i18n.T("consultation.nobody")
	if s.id == "" && len(s.desk.Bodies()) > 0 { // Save then takes the body's chairman
		nobody = i18n.T("consultation.chairman_of_body")
	}

	f.leader = deskui.NewPersonDropDown(i18n.T("consultation.leader"), nobody, s.people(), f.draft.Leader)
	f.chairman = deskui.NewPersonDropDown(i18n.T("consultation.chairman"), nobody, s.people(), f.draft.Chairman)
	f.rule = input.NewDropDown(i18n.T("consultation.rule"), input.MenuLabels(""), 0, func(int) {})
	f.loadRules()
	f.NonTextControlValues = func() any {
		return []any{f.TextArea.Text(), f.leader.Selected(), f.chairman.Selected(), f.rule.Selected()}
	}
	f.Save = f.save
	f.OnClosed = func() {
		if s.id == "" {
			s.env.Shell.Pop()
		}
	}

	title := "consultation.content"
	columns := func(fields ...fyne.CanvasObject) fyne.CanvasObject {
		return pane.EqualColumnsOrStack(theme.Gap, 320, fields...)
	}

	f.UseFullWidth = s.id == ""
	if f.UseFullWidth { // there is no page behind it yet
		title = "consultation.new"
	}

	f.Open(i18n.T(title), i18n.T("common.save"), f.title.Object(), f.TextArea, f.note.Object(),
		columns(append(f.buildBodyChoice(), f.workdays.Object())...), columns(f.leader.Field, f.chairman.Field), f.rule)
}

// buildBodyChoice lets a new draft start from a standing body, if the office has any.
func (f *contentForm) buildBodyChoice() []fyne.CanvasObject {
	bodies := f.screen.desk.Bodies()
	if f.screen.id != "" || len(bodies) == 0 {
		return nil
	}

	var names []string
	usual := 0
	for i, b := range bodies {
		names = append(names, b.Name)
		if b.IssuesForOtherMeetings {
			usual = i
		}
	}

	choose := func(i int) {
		f.draft.Body = ""
		if i < len(bodies) {
			f.draft.Body = bodies[i].ID
		}
		f.loadRules()
	}

	choose(usual)
	options := input.MenuLabels(append(names, i18n.T("consultation.no_body"))...)
	return []fyne.CanvasObject{
		input.NewDropDown(i18n.T("consultation.body"), options, usual, choose),
	}
}

func (f *contentForm) loadRules() {
	f.rules = append([]poll.Rule{{}}, f.screen.desk.Rules(f.draft.Body)...)
	labels := []string{i18n.T("consultation.default_rule")}
	for _, r := range f.rules[1:] {
		label := i18n.T("vote.needs.nothing")
		if r.IsBinding() {
			label = i18n.JoinWithDots(r.Source, r.Need.Phrase(r.Base).Render(i18n.T))
		}
		labels = append(labels, label)
	}

	f.rule.SetOptions(input.MenuLabels(labels...), max(0, slices.IndexFunc(f.rules, func(r poll.Rule) bool {
		return r.Set == f.draft.Rule.Set
	})))
}

// listMarker matches a number or a bullet before a question. The ballot numbers the questions itself.
var listMarker = regexp.MustCompile(`^(\d{1,2}[.)]|[-–•+])\s+`)

// questions returns the non-empty lines of the text area, or false if they are not a valid list.
func (f *contentForm) questions() (out []string, ok bool) {
	for line := range strings.Lines(f.TextArea.Text()) {
		line = listMarker.ReplaceAllString(strings.TrimSpace(line), "")
		if utf8.RuneCountInString(line) > meeting.MaxConsultationText {
			return nil, false
		} else if line != "" {
			out = append(out, line)
		}
	}

	return out, len(out) > 0 && len(out) <= meeting.MaxConsultationQuestions
}

func (f *contentForm) save() error {
	d := f.draft
	s := f.screen
	var ok bool
	d.Title = f.title.Value()
	d.Note = f.note.Value()
	d.Leader = f.leader.Selected()
	d.Chairman = f.chairman.Selected()
	d.Rule = f.rules[f.rule.Selected()]
	f.TextArea.SetError("")

	if d.Questions, ok = f.questions(); !ok {
		f.TextArea.SetError(i18n.T("consultation.questions_error", meeting.MaxConsultationQuestions, meeting.MaxConsultationText))
		f.Refresh()
		return nil
	}

	d.Workdays, _ = strconv.Atoi(f.workdays.Value())
	if d.Workdays < 1 || d.Workdays > meeting.MaxConsultationWorkdays {
		f.ShowFieldError(f.workdays, i18n.T("consultation.workdays_error", meeting.MaxConsultationWorkdays))
		return nil
	}

	var err error
	if s.id, err = s.desk.Save(s.id, d); err == nil {
		f.Close()
		s.showResult(nil)
	}

	return err
}

func (s *Screen) openMemberPicker(v consultations.View) {
	var chosen []meeting.PersonID
	for _, m := range v.Members {
		chosen = append(chosen, m.ID)
	}

	picker := deskui.NewPersonPicker(s.people(), chosen)
	save := widget.NewButton(i18n.T("common.save"), widget.ButtonFilled, func() {
		s.host.Back()
		s.showResult(s.desk.SetMembers(s.id, picker.SelectedIDs()))
	})
	s.host.Push(picker.Page(i18n.T("consultation.members"), s.host.Back, save, ""))
}

// openDiscardForm asks why the draft is discarded, and then leaves the screen.
func (s *Screen) openDiscardForm() {
	const titleKey = "consultation.discard"
	f := form.New(s.host, "consultation", titleKey, s.id)
	reason := f.AddInput(i18n.T("consultation.reason"), "", "", true, meeting.MaxScheduleReason)
	f.DismissLabel = i18n.T("common.back")

	f.Save = func() error {
		err := s.env.Device.Submit(s.id, meeting.Discard{Reason: reason.Value()})
		if err == nil {
			f.Close()
			s.env.Shell.Pop()
		}
		return err
	}

	f.Open(i18n.T(titleKey), i18n.T(titleKey), reason.Object())
}

// openRenameForm changes the title under which the request and the summary list a document.
func (s *Screen) openRenameForm(id meeting.DocumentID, title, kind string) {
	f := form.New(s.host, "consultation", "rename", s.id, string(id))
	field := f.AddInput(i18n.T("desk.document_title"), "", title, true, meeting.MaxTitle)
	f.Save = func() error {
		err := s.env.Device.Submit(s.id, meeting.RetitleDocument{
			Item:     meeting.ConsultationItem,
			Document: id,
			Title:    field.Value(),
			Type:     kind,
			Replaces: meeting.DigestOfDocument(title, kind),
		})
		if err == nil {
			f.Close()
		}
		return err
	}

	f.Open(i18n.T("desk.rename"), i18n.T("common.save"), field.Object())
}

// buildRecusals lists the recused members of a draft, with buttons to withdraw a recusal. It adds the button for a new one to buttons.
func (s *Screen) buildRecusals(v consultations.View, buttons *fyne.Container) (out []fyne.CanvasObject) {
	var others []device.PersonRow
	for _, m := range v.Members {
		if m.RecusalReason == "" {
			others = append(others, m.PersonRow)
			continue
		}
		out = append(out, widget.NewBanner(widget.BannerNotice, i18n.JoinWithDots(m.Name, i18n.T("recusal.title"), m.RecusalReason),
			i18n.T("recusal.withdraw"), func() { s.send(meeting.WithdrawRecusal{Item: meeting.ConsultationItem, Person: m.ID}) }))
	}

	if len(others) > 1 {
		buttons.Add(widget.NewButton(i18n.T("recusal.title"), widget.ButtonPlain, func() { s.openRecusalForm(others) }))
	}

	return out
}

func (s *Screen) openRecusalForm(members []device.PersonRow) {
	f := form.New(s.host, "consultation", "recusal", s.id)
	who := deskui.NewPersonDropDown(i18n.T("bodies.member"), i18n.T("consultation.nobody"), members, "")
	reason := f.AddInput(i18n.T("consultation.reason"), "", "", true, meeting.MaxRecusalReason)

	f.Save = func() error {
		err := s.env.Device.Submit(s.id, meeting.DeclareRecusal{
			Item:   meeting.ConsultationItem,
			Person: who.Selected(),
			Reason: reason.Value(),
		})
		if err == nil {
			f.Close()
			s.showResult(nil)
		}
		return err
	}

	f.Open(i18n.T("recusal.title"), i18n.T("common.save"), who.Field, reason.Object())
}

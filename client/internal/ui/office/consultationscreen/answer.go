package consultationscreen

import (
	"encoding/json"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/desk"
	"phonghop/client/internal/feature/office/consultations"
	"phonghop/client/internal/feature/official/signing"
	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/mainthread"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/official/signscreen"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
	"phonghop/shared/domain/secretariat"
	"phonghop/shared/protocol"
)

// choices are the answers to every question, in the order of poll.Ballot.Marks.
var choices = poll.StandardAnswers(poll.AnswerSetOpinion, true)

// answerForm is the part of the page in which the user answers.
type answerForm struct {
	page *page
	// marks holds the index of the choice for each question, or -1. remarks holds the text fields.
	marks      []int
	remarks    []*input.TextField
	draft      *pane.Draft
	savedState *input.TextField // never shown; it puts marks and file into the draft
	file       secretariat.AnswerFile
	fileUpload desk.Upload // for its warnings
	problem    string      // why the answer was last not sent
}

// newestForm is the window's latest answerForm, which receives the file if an upload finishes after its own form was closed.
type newestForm struct{ form *answerForm }

// newAnswerForm starts from an earlier answer, which may be zero. The text, choices and file are saved as a draft. Sending does
// not delete that draft, so the text survives a refusal by the server.
func newAnswerForm(v *page, earlier secretariat.Answer) *answerForm {
	f := &answerForm{page: v, file: earlier.File}
	for n := range v.view.Questions {
		field := input.NewTextArea("", "", 2)
		mark := -1
		field.OnCancelled = v.Shell.GoBack
		if n < len(earlier.Ballots) {
			mark = earlier.Ballots[n].Marks[0]
			field.SetText(earlier.Ballots[n].Remark)
		}
		f.marks = append(f.marks, mark)
		f.remarks = append(f.remarks, field)
	}

	f.savedState = input.NewTextField("", "")
	shell.State[newestForm](v.Shell).form = f
	f.saveState()
	f.draft = pane.NewDraft(v.Drafts, "consultation/answer/"+v.id, append(slices.Clip(f.remarks), f.savedState)...)
	_ = json.Unmarshal([]byte(f.savedState.Text()), &[]any{&f.marks, &f.file}) // written by saveState

	return f
}

func (f *answerForm) saveState() {
	data, _ := json.Marshal([]any{f.marks, f.file}) // cannot fail for integers and strings
	f.savedState.SetText(string(data))
}

// answerModel is what an answerForm shows besides its text fields. It is zero if there is no form.
type answerModel struct {
	isOpen bool
	marks  []int
	file   secretariat.AnswerFile
}

func (f *answerForm) model() answerModel {
	if f == nil {
		return answerModel{}
	}
	return answerModel{isOpen: true, marks: slices.Clone(f.marks), file: f.file}
}

func (f *answerForm) change(apply func()) {
	f.page.Shell.HideToastWithText(f.problem)
	apply()
	f.saveState()
	f.page.Shell.Update()
}

// build returns the questions. Each always has its text field, so that no choice moves the next question.
func (f *answerForm) build() []fyne.CanvasObject {
	v := f.page
	out := []fyne.CanvasObject{heading(i18n.T("consultation.questions"))}

	var labels []string
	for _, option := range choices {
		labels = append(labels, option.LabelPhrase().Render(i18n.T))
	}

	for n, q := range v.view.Questions {
		choose := func(i int) {
			f.change(func() { f.marks[n] = i })
		}
		out = append(out, questionText(n, q), input.NewChoice(labels, f.marks[n], choose))
		f.remarks[n].SetLabel(i18n.T("consultation.remark"))
		out = append(out, f.remarks[n])
	}

	return append(out, f.buildFile()...)
}

func (f *answerForm) buildFile() (out []fyne.CanvasObject) {
	v := f.page
	for _, u := range v.uploads {
		out = append(out, display.UploadRow(v.Shell, u, v.MeetingAdmin.CancelUpload, v.MeetingAdmin.RetryUpload))
	}

	switch {
	case f.file.Hash != "":
		remove := widget.NewButton(i18n.T("consultation.remove_file"), widget.ButtonTinted, func() {
			f.change(func() { f.file = secretariat.AnswerFile{} })
		})
		out = append(out,
			widget.NewText(i18n.T("consultation.file", f.file.Name), widget.StyleBody),
			widget.NewWrappingRow(theme.Gap, remove.WithIcon(icons.Trash2)),
		)
		out = append(out, display.UploadBanner(f.fileUpload)...)
	case len(v.uploads) == 0:
		out = append(out, widget.NewWrappingRow(
			theme.Gap,
			widget.NewButton(i18n.T("consultation.attach"), widget.ButtonTinted, func() {
				v.Shell.Files.Pick(false, f.upload)
			}).WithIcon(icons.Upload),
		))
	}

	return out
}

func (f *answerForm) upload(files []desk.File) {
	if len(files) == 0 {
		return
	}

	f.page.Consultations.UploadAnswerFile(f.page.id, files[0], func(file secretariat.AnswerFile, upload desk.Upload) {
		mainthread.DoAfterTap(func() {
			newest := shell.State[newestForm](f.page.Shell).form
			if newest.page.id == f.page.id { // the user may have left the page and come back
				f = newest
			}
			f.change(func() {
				f.file = file
				f.fileUpload = upload
			})
		})
	})

	f.page.Shell.Update()
}

func (f *answerForm) buttons() []fyne.CanvasObject {
	v := f.page
	buttons := []fyne.CanvasObject{widget.NewButton(i18n.T("consultation.send_answer"), widget.ButtonFilled, f.send).WithIcon(icons.Send)}
	if len(v.view.Answer.Ballots) > 0 || !v.view.AcceptsAnswers {
		buttons = slices.Insert(buttons, 0, fyne.CanvasObject(widget.NewCancelButton(func() {
			f.change(func() {
				f.draft.Discard()
				v.form = nil
			})
		})))
	}

	return buttons
}

// ballots returns the answer, or what is missing from it. It scrolls to a missing text.
func (f *answerForm) ballots() (ballots []poll.Ballot, problem string) {
	total := 0
	for n, mark := range f.marks {
		remark := strings.TrimSpace(f.remarks[n].Text())
		length := utf8.RuneCountInString(remark)
		total += length
		switch {
		case mark < 0:
			return nil, i18n.T("consultation.choose", n+1)
		case choices[mark].Side == poll.Neutral && remark == "" && f.file.Hash == "":
			f.page.scroll.KeepVisible(f.remarks[n])
			return nil, i18n.T("consultation.write_opinion", n+1)
		case length > poll.MaxRemarkLen || total > meeting.MaxAnswerText:
			return nil, i18n.T("consultation.too_long")
		}

		ballots = append(ballots, poll.Ballot{Marks: []int{mark}, Remark: remark})
	}

	if len(f.page.uploads) > 0 {
		return nil, i18n.T("consultation.wait_for_file")
	}

	return ballots, ""
}

func (f *answerForm) send() {
	v := f.page
	ballots, problem := f.ballots()
	if problem == "" {
		// With Late, an answer that reaches the server after the end is passed to the secretaries instead of refused.
		err := v.Device.Submit(v.id, meeting.AnswerConsultation{Ballots: ballots, File: f.file, Late: true})
		if err != nil {
			problem = i18n.ErrorMessage(err)
		}
	}

	if problem != "" {
		f.problem = problem
		v.Shell.ShowError(problem)
		return
	}

	f.change(func() {
		v.form = nil
		v.scroll.ScrollToTop() // where the banner says whether the server has it
	})
}

// buildOwnAnswers shows the files of the user's answer and their late answer, and the ways to change and sign it.
func (v *page) buildOwnAnswers() []fyne.CanvasObject {
	c := v.view
	if !c.IsAsked || c.Stage == meeting.StageCancelled {
		return nil
	}

	out := buildAnswer(v.Env, v.id, c.Questions, c.LateAnswer, time.Time{})
	button := func(key string, icon icons.Name, action func()) *widget.Button {
		return widget.NewButton(i18n.T(key), widget.ButtonTinted, action).WithIcon(icon)
	}
	edit := func() {
		v.form = newAnswerForm(v, c.Answer)
		v.Shell.Update()
	}
	switch {
	case c.AcceptsAnswers && len(c.Answer.Ballots) > 0:
		buttons := widget.NewWrappingRow(theme.Gap, button("consultation.change_answer", icons.Pencil, edit))
		if signscreen.CanSign(v.Env) && !c.Answer.IsSigned() && c.Answer.EnteredBy == "" {
			sign := button("consultation.sign", icons.KeyRound, v.sign)
			sign.SetEnabled(!c.IsUnsent && c.Status.ConnState == session.ConnLive)
			buttons.Add(sign)
		}
		out = slices.Concat(out, buildAnswerFiles(v.Env, v.id, c.Answer), []fyne.CanvasObject{buttons})
	case !c.AcceptsAnswers && len(c.Answer.Ballots)+len(c.LateAnswer.Ballots) == 0:
		out = append(out, widget.NewWrappingRow(theme.Gap, button("consultation.answer_anyway", icons.Pencil, edit)))
	}

	return out
}

func (v *page) sign() {
	pane.Fetch(v.Shell.Host, protocol.CreateAnswerForm.At(v.id), func(target protocol.SigningTarget, err error) {
		if err != nil {
			v.Shell.ShowCommandResult(err)
		} else if top, _ := v.Shell.TopView().(*page); top == v {
			document := signing.Document{MeetingID: v.id, Ref: meeting.AnswerRef, SigningTarget: target}
			v.Shell.Go(route.Signature{Document: document, Title: v.view.Title})
		}
	})
}

// buildAnswer shows a whole answer with its files, or nothing if it is zero. paperDate is zero unless the user knows the date of
// the paper from which it was entered.
func buildAnswer(
	env shell.Env, id string, questions []consultations.Question, answer secretariat.Answer, paperDate time.Time,
) []fyne.CanvasObject {
	if len(answer.Ballots) != len(questions) || len(questions) == 0 {
		return nil
	}

	out := buildAnswerHeading(answer, paperDate)
	for n, q := range questions {
		out = append(out, widget.NewPanel(widget.Column(
			8,
			questionText(n, q),
			ballotText(i18n.T("consultation.answer"), answer.Ballots[n]),
		)))
	}

	return append(out, buildAnswerFiles(env, id, answer)...)
}

func buildAnswerHeading(answer secretariat.Answer, paperDate time.Time) []fyne.CanvasObject {
	receivedAt := display.FormatDateTime(answer.At)
	title := i18n.T("consultation.answer_of", receivedAt)
	if answer.Late {
		title = i18n.T("consultation.late_answer_of", receivedAt)
	}
	if answer.EnteredBy == "" {
		return []fyne.CanvasObject{heading(title)}
	}

	entered := i18n.T("consultation.entered_at", receivedAt)
	paper := i18n.T("entry.fact_answer", datefmt.Date(paperDate.Local()))
	switch {
	case paperDate.IsZero():
		entered = i18n.T("consultation.entered")
	case answer.Late: // the time of the entry decides that, so it stays in the title
		entered = display.JoinWithDots(paper, i18n.T("consultation.entered"))
	default:
		title = paper
	}

	return []fyne.CanvasObject{heading(title), secondaryText(entered)}
}

func buildAnswerFiles(env shell.Env, id string, answer secretariat.Answer) (out []fyne.CanvasObject) {
	add := func(hash, title string, icon icons.Name) {
		if hash != "" {
			out = append(out, widget.NewCard(widget.CardData{Badge: widget.Badge{Icon: icon}, Title: title, ShowChevron: true}, func() {
				env.Shell.Go(route.File{Title: title, Ref: session.DocumentRef{Meeting: id, Item: meeting.ConsultationItem, Hash: hash}})
			}))
		}
	}

	add(answer.File.Hash, answer.File.Name, icons.FileText)
	add(answer.Form.Signed.Hash, i18n.T("consultation.signed_form", answer.Form.Signature.Name), icons.ShieldCheck)
	return out
}

//go:build !no_desk

package consultationscreen

import (
	"slices"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/ui/entryfields"
	"phonghop/client/internal/ui/kit/form"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
	"phonghop/shared/domain/secretariat/entry"
)

// openPaperApproval enters that a leader has approved the submitted draft on paper, which sends it.
func (v *page) openPaperApproval() {
	submission := v.view.Submissions
	entryfields.ApprovalForm{
		Help:        v.approvalHelp(),
		SubmitLabel: i18n.T("consultation.enter_and_send"),
		Approvers:   v.view.PaperApprovers,
		Send: func(approver meeting.PersonID, source entry.Source, done func(error)) {
			send := meeting.SendConsultation{Entered: meeting.Entered{Entry: source}, Submission: submission, OnPaperBy: approver}
			done(v.Device.Submit(v.id, send))
		},
	}.Open(v.Env)
}

// openPaperAnswer enters the member's answer from a paper form, or corrects that entry.
func (v *memberPage) openPaperAnswer() {
	f := form.New(v.Shell.ScreenHost(), "paper-answer", v.id, string(v.person))
	objects := []fyne.CanvasObject{heading(v.model.member.Name)}
	if !v.Consultations.Consultation(v.id).AcceptsAnswers {
		objects = append(objects, widget.NewBanner(widget.BannerNotice, i18n.T("consultation.paper_is_late"), "", nil))
	}

	var labels []string
	for _, option := range choices {
		labels = append(labels, option.LabelPhrase().Render(i18n.T))
	}

	var marks []int
	var remarks []*form.Input
	for n, q := range v.model.questions {
		earlier := poll.Ballot{Marks: []int{-1}}
		if ballots := v.model.member.Answer.Ballots; n < len(ballots) {
			earlier = ballots[n]
		}

		marks = append(marks, earlier.Marks[0])
		remarks = append(remarks, f.AddInput(i18n.T("consultation.remark"), "", earlier.Remark, false, poll.MaxRemarkLen))
		objects = append(objects, questionText(n, q), input.NewChoice(labels, marks[n], func(i int) { marks[n] = i }), remarks[n].Field)
	}

	fields := entryfields.New(v.Env, entryfields.Options{OnlyPaper: true, AsksDate: true, OnChanged: func() { f.Refresh() }})
	f.NonTextControlValues = func() any { return slices.Clone(marks) }
	f.Save = func() error {
		ballots := paperBallots(f, marks, remarks)
		source, ok := fields.Source()
		if ballots == nil || !ok {
			return nil
		}

		err := v.Device.Submit(v.id, meeting.AnswerConsultation{
			Entered: meeting.Entered{Entry: source},
			Person:  v.person,
			Ballots: ballots,
			Late:    true,
		})
		if err == nil {
			f.Close()
		}
		return err
	}

	f.Open(i18n.T("consultation.enter_answer"), i18n.T("common.save"), append(objects, fields.Object())...)
}

// paperBallots returns the answer in the form, or nil after showing what is missing.
func paperBallots(f *form.Form, marks []int, remarks []*form.Input) (ballots []poll.Ballot) {
	for n, mark := range marks {
		switch {
		case mark < 0:
			f.ShowFieldError(remarks[n], i18n.T("consultation.choose", n+1))
			return nil
		case choices[mark].Side == poll.Neutral && remarks[n].Value() == "":
			f.ShowFieldError(remarks[n], i18n.T("desk.needed"))
			return nil
		}
		ballots = append(ballots, poll.Ballot{Marks: []int{mark}, Remark: remarks[n].Value()})
	}

	return ballots
}

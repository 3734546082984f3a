//go:build !no_desk

package consultationscreen

import (
	"phonghop/client/internal/ui/entryfields"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/shared/domain/entry"
	"phonghop/shared/domain/meeting"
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

package engine

import (
	"cmp"
	"slices"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/secretariat"
	"phonghop/shared/protocol"
)

// submissionRequests returns a map from person ID to the agenda items for which that person may currently submit
// documents. The items are in agenda order. The requests of a unit's draft wait until it is taken over.
func submissionRequests(id string, s meeting.State) map[string][]protocol.SubmissionRequest {
	var out map[string][]protocol.SubmissionRequest
	for _, item := range s.Agenda {
		secretariatState := s.Secretariat[item]
		if s.IsUnitDraft || !s.IsSubmitter(secretariatState.SubmissionRequest.From, item) || !s.AcceptsSubmissions(item) {
			continue
		}

		req := protocol.SubmissionRequest{
			Meeting:      id,
			Item:         string(item),
			Title:        s.ItemDetails(item).Title,
			MeetingTitle: s.Title,
			Starts:       s.Starts,
			Due:          secretariatState.SubmissionRequest.Due,
			Awaited:      s.AwaitsSubmission(item),
		}

		for _, submission := range secretariatState.Submissions {
			if submission.By == secretariatState.SubmissionRequest.From && submission.State != secretariat.Retracted {
				req.Submissions = append(req.Submissions, protocol.Submission{
					ID:    string(submission.ID),
					Hash:  submission.Hash,
					Name:  submission.Name,
					Pages: submission.Pages,
					At:    submission.At,
					State: string(submission.State),
					Text:  submission.ReturnReason,
				})
			}
		}

		if out == nil {
			out = map[string][]protocol.SubmissionRequest{}
		}

		out[string(secretariatState.SubmissionRequest.From)] = append(out[string(secretariatState.SubmissionRequest.From)], req)
	}

	return out
}

// SubmissionRequests lists the items for which person is asked to submit documents, earliest due date first.
func (c *Catalog) SubmissionRequests(person string) []protocol.SubmissionRequest {
	var out []protocol.SubmissionRequest
	for _, s := range c.all() {
		out = append(out, s.body.SubmissionRequests[person]...)
	}

	slices.SortStableFunc(out, func(a, b protocol.SubmissionRequest) int {
		return cmp.Or(cmp.Compare(a.Due, b.Due), cmp.Compare(a.Meeting, b.Meeting))
	})
	return out
}

// MayUpload reports whether person may upload files: they prepare a meeting, are asked to submit documents, or have
// an open task.
func (reg *Registry) MayUpload(person string) bool {
	if reg.catalog.MayPrepareMeetings(person) {
		return true
	}

	for _, s := range reg.catalog.all() {
		if len(s.body.SubmissionRequests[person]) > 0 || slices.Contains(s.body.RolesByPerson[person], string(meeting.Secretary)) {
			return true
		}
	}

	return reg.tasks.hasOpenTask(person)
}

// MayPrepareMeetings reports whether person is a room secretary, or a secretary of any meeting but a unit's draft.
func (c *Catalog) MayPrepareMeetings(person string) bool {
	if c.room().People[roster.PersonID(person)].IsSecretary() {
		return true
	}

	for _, s := range c.all() {
		if !s.body.IsUnitDraft && slices.Contains(s.body.RolesByPerson[person], string(meeting.Secretary)) {
			return true
		}
	}

	return false
}

package engine

import (
	"cmp"
	"slices"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/secretariat"
	"phonghop/shared/protocol"
)

// submissionRequests lists, by person and in agenda order, the items that currently accept submissions.
func submissionRequests(id string, s meeting.State) map[string][]protocol.SubmissionRequest {
	var out map[string][]protocol.SubmissionRequest
	for _, item := range s.Agenda {
		d := s.Secretariat[item]
		if !s.IsSubmitter(d.Request.From, item) || !s.AcceptsSubmissions(item) {
			continue
		}
		line := protocol.SubmissionRequest{
			Meeting: id, Item: string(item), Title: s.ItemDetails(item).Title, MeetingTitle: s.Title, Starts: s.Starts,
			Due: d.Request.Due, Awaited: s.AwaitsSubmission(item), Reminded: d.Request.Reminded,
		}
		for _, p := range d.Submissions {
			if p.By == d.Request.From && p.State != secretariat.Retracted {
				line.Submissions = append(line.Submissions, protocol.Submission{ID: string(p.ID), Hash: p.Hash, Name: p.Name, Pages: p.Pages, At: p.At, State: string(p.State), Text: p.Text})
			}
		}
		if out == nil {
			out = map[string][]protocol.SubmissionRequest{}
		}
		out[string(d.Request.From)] = append(out[string(d.Request.From)], line)
	}
	return out
}

// SubmissionRequests lists the items for which person is asked to submit documents, earliest due date first.
func (h *Registry) SubmissionRequests(person string) []protocol.SubmissionRequest {
	h.mu.Lock()
	defer h.mu.Unlock()
	var out []protocol.SubmissionRequest
	for _, s := range h.summaries {
		out = append(out, s.body.ToHandIn[person]...)
	}
	slices.SortStableFunc(out, func(a, b protocol.SubmissionRequest) int {
		return cmp.Or(cmp.Compare(a.Due, b.Due), cmp.Compare(a.Meeting, b.Meeting))
	})
	return out
}

// MayUpload reports whether person may upload files: they prepare a meeting, are asked to submit documents, or have an
// open task.
func (h *Registry) MayUpload(person string) bool {
	if h.MayPrepare(person) {
		return true
	}
	h.mu.Lock()
	for _, s := range h.summaries {
		if len(s.body.ToHandIn[person]) > 0 {
			h.mu.Unlock()
			return true
		}
	}
	h.mu.Unlock()
	return h.tasks.hasOpenTask(person)
}

// MayPrepare reports whether person is a room administrator or a secretary of any meeting.
func (h *Registry) MayPrepare(person string) bool {
	if h.rosterActor.State().People[roster.PersonID(person)].Admin {
		return true
	}
	h.mu.Lock()
	defer h.mu.Unlock()
	for _, s := range h.summaries {
		if slices.Contains(s.body.People[person], string(meeting.Secretary)) {
			return true
		}
	}
	return false
}

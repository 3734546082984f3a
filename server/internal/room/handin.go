package room

import (
	"cmp"
	"slices"

	"phonghop/shared/desk"
	"phonghop/shared/meeting"
	"phonghop/shared/protocol"
	"phonghop/shared/roster"
)

// toHandIn lists, by person, the items for which documents are to be handed in
// now, in the order of the agenda.
func toHandIn(id string, s meeting.State) map[string][]protocol.SubmissionRequest {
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
			if p.By == d.Request.From && p.State != desk.Retracted {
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

// ToHandIn lists the items for which a person is to hand in documents, the first
// due first.
func (h *Hall) ToHandIn(person string) []protocol.SubmissionRequest {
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

// MayUpload reports whether a person prepares any meeting, or documents for one,
// or has a task that is not over, to which he can add files.
func (h *Hall) MayUpload(person string) bool {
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
	return h.tasks.busy(person)
}

// MayPrepare reports whether a person prepares any meeting.
func (h *Hall) MayPrepare(person string) bool {
	if h.lobby.State().People[roster.PersonID(person)].Admin {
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

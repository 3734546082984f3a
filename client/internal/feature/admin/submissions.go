package admin

import (
	"context"
	"slices"
	"strings"
	"time"

	"github.com/google/uuid"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/agenda"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/secretariat"
	"phonghop/shared/domain/workday"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

// SubmissionDueRow is an item for which the user must submit documents.
type SubmissionDueRow struct {
	protocol.SubmissionRequest
	// Late means that a submission is still expected and the deadline has passed.
	Late bool
	// Uploads lists the uploads in progress.
	Uploads []Upload
}

// SubmissionsDue lists the items for which the user must submit documents, earliest deadline first.
func (c *MeetingAdminService) SubmissionsDue() []SubmissionDueRow {
	v := c.device.SessionView()
	today := formatDay(v.Now(c.device.Now()))
	out := make([]SubmissionDueRow, 0, len(v.SubmissionsDue))
	for _, x := range v.SubmissionsDue {
		row := SubmissionDueRow{SubmissionRequest: x, Late: x.Awaited && x.Due < today}
		for _, u := range c.uploadsOf(x.Meeting, true) {
			if string(u.Item) == x.Item {
				row.Uploads = append(row.Uploads, u)
			}
		}
		out = append(out, row)
	}
	return out
}

// formatDay returns the date in Vietnam as 2006-01-02.
func formatDay(t time.Time) string { return t.In(workday.Zone).Format(time.DateOnly) }

// SubmitDocument uploads a file as a submission for an item. Progress appears in SubmissionsDue, and the upload
// resumes after a network failure.
func (c *MeetingAdminService) SubmitDocument(id string, item meeting.ItemID, f File) {
	u := newUploadJob(uuid.NewString(), id, item, f)
	u.isSubmission = true
	c.enqueue(u)
}

// WithdrawSubmission withdraws a submission that a secretary has not reviewed yet. done receives the error code, on
// any goroutine.
func (c *MeetingAdminService) WithdrawSubmission(id, item, paper string, done func(code string)) {
	c.device.RunRequest(func(ctx context.Context, s *session.Server) {
		done(device.ErrorCode(s.SendCommand(ctx, id, uuid.NewString(), meeting.WithdrawSubmission{Item: meeting.ItemID(item), Submission: secretariat.SubmissionID(paper)})))
	}, done)
}

// registerSubmission registers an uploaded file as a submission. The upload ID is the command ID, which makes retries
// idempotent.
func registerSubmission(in *device.Login, u *uploadJob, got protocol.UploadResponse) string {
	return device.ErrorCode(in.Session.Server().SendCommand(in.Context, u.meeting, u.ID,
		meeting.Submit{Item: u.Item, Submission: secretariat.SubmissionID(u.ID), Hash: got.Hash, Name: got.Name}))
}

// ItemSubmissionsRow is the submission status of one item, for secretaries.
type ItemSubmissionsRow struct {
	Item          meeting.ItemID
	Number, Title string
	// Due is the deadline, and From and Name identify the person asked. They are empty if nobody was asked.
	Due  string
	From meeting.PersonID
	Name string
	// Awaited means that a submission is still expected. Late means that it is overdue.
	Awaited, Late bool
	Reminded      time.Time
	// Waiting lists the submissions that await review.
	Waiting []SubmissionRow
}

// SubmissionRow is a submitted document.
type SubmissionRow struct {
	secretariat.Submission
	Name string // submitter's name
	File string // file name
	// Replaces is the document that would get this file as a new version, or "" for a new document. ReplacesTitle is
	// its title.
	Replaces      meeting.DocumentID
	ReplacesTitle string
}

// submissions lists the items with requested or pending submissions: overdue ones first, then in agenda order.
func (c meetingContext) submissions(items []agenda.ItemRow) []ItemSubmissionsRow {
	today, s := formatDay(c.Now), c.State
	var out []ItemSubmissionsRow
	for _, i := range items {
		d, known := s.Secretariat[i.ID]
		if !known || !i.Readable {
			continue
		}
		asked, _ := s.Person(d.Request.From)
		row := ItemSubmissionsRow{Item: i.ID, Number: i.Number, Title: i.Title, From: d.Request.From, Due: d.Request.Due, Name: asked.Name,
			Reminded: d.Request.Reminded, Awaited: s.AwaitsSubmission(i.ID)}
		row.Late = row.Awaited && row.Due < today
		for _, p := range d.Submissions {
			if p.State == secretariat.Submitted && s.AcceptsSubmissions(i.ID) {
				by, _ := s.Person(p.By)
				next := documentByFileName(s.Contents[i.ID], p.Name)
				row.Waiting = append(row.Waiting, SubmissionRow{Submission: p, File: p.Name, Name: by.Name, Replaces: next.ID, ReplacesTitle: next.Title})
			}
		}
		if row.From != "" || len(row.Waiting) > 0 {
			out = append(out, row)
		}
	}
	slices.SortStableFunc(out, func(a, b ItemSubmissionsRow) int { return lateRank(b) - lateRank(a) })
	return out
}

func lateRank(r ItemSubmissionsRow) int {
	if r.Late {
		return 1
	}
	return 0
}

// documentByFileName returns the document whose latest file has a matching name, or the zero value.
func documentByFileName(c meeting.Content, name string) meeting.Document {
	same := func(a string) bool {
		return strings.EqualFold(text.Fold(titleFromFileName(a)), text.Fold(titleFromFileName(name)))
	}
	at := slices.IndexFunc(c.Documents, func(d meeting.Document) bool { return same(d.Latest().Name) })
	if at < 0 {
		return meeting.Document{}
	}
	return c.Documents[at]
}

// RequestSubmission asks a person to submit an item's documents by due (2006-01-02). An empty from cancels the
// request.
func (c *MeetingAdminService) RequestSubmission(id string, item meeting.ItemID, from meeting.PersonID, due string) (code string) {
	return c.device.Submit(id, item, meeting.RequestSubmission{Item: item, From: from, Due: due})
}

// RemindSubmitter reminds the person who was asked for an item's documents.
func (c *MeetingAdminService) RemindSubmitter(id string, item meeting.ItemID) (code string) {
	return c.device.Submit(id, item, meeting.RemindSubmitter{Item: item})
}

// AcceptSubmission adds a submission to the item as a new document, or as a new version of the document with the same
// file name.
func (c *MeetingAdminService) AcceptSubmission(id string, item meeting.ItemID, paper secretariat.SubmissionID, title, kind string) (code string) {
	s := c.device.SessionView().Meetings[id]
	p, _ := s.Secretariat[item].Submissions.Find(paper)
	doc := meeting.DocumentID(paper)
	if next := documentByFileName(s.Contents[item], p.Name); next.ID != "" {
		doc = next.ID
	}
	return c.device.Submit(id, item, meeting.AcceptSubmission{Item: item, Submission: paper, Document: doc, Title: title, Type: kind})
}

// ReturnSubmission rejects a submission with a comment.
func (c *MeetingAdminService) ReturnSubmission(id string, item meeting.ItemID, paper secretariat.SubmissionID, word string) (code string) {
	return c.device.Submit(id, item, meeting.ReturnSubmission{Item: item, Submission: paper, Text: word})
}

// SubmissionPageImage fetches a page of a submission as PNG or JPEG. done is called once, on any goroutine.
func (c *MeetingAdminService) SubmissionPageImage(id string, item meeting.ItemID, hash string, page int, done func(picture []byte, code string)) {
	c.device.RunRequest(func(ctx context.Context, s *session.Server) {
		data, err := s.PageImage(ctx, session.DocumentRef{Meeting: id, Item: item, Hash: hash}, page, protocol.WidthLarge)
		done(data, device.ErrorCode(err))
	}, func(code string) { done(nil, code) })
}

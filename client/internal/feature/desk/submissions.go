package desk

import (
	"slices"
	"strings"
	"time"

	"github.com/google/uuid"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/secretariat"
	"phonghop/shared/domain/workday"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

// SubmissionDueRow is an item for which the user must submit documents.
type SubmissionDueRow struct {
	protocol.SubmissionRequest
	// Overdue means that a submission is still expected and the deadline has passed.
	Overdue bool
	Uploads []Upload
}

// SubmissionsDue lists the items for which the user must submit documents, earliest deadline first.
func (svc *MeetingService) SubmissionsDue() []SubmissionDueRow {
	v := svc.device.SessionView()
	today := formatDay(v.Now(svc.device.Now()))
	out := make([]SubmissionDueRow, 0, len(v.List.SubmissionRequests))
	for _, x := range v.List.SubmissionRequests {
		row := SubmissionDueRow{SubmissionRequest: x, Overdue: x.Awaited && x.Due < today}
		for _, u := range svc.uploadsOf(x.Meeting, true) {
			if string(u.Item) == x.Item {
				row.Uploads = append(row.Uploads, u)
			}
		}
		out = append(out, row)
	}

	return out
}

// formatDay returns the date in Vietnam as 2006-01-02.
func formatDay(t time.Time) string { return t.In(workday.VietnamTimeZone).Format(time.DateOnly) }

// SubmitDocument uploads a file as a submission for an item. Progress appears in SubmissionsDue, and the upload
// resumes after a network failure.
func (svc *MeetingService) SubmitDocument(meetingID string, item meeting.ItemID, f File) {
	u := newUploadJob(uuid.NewString(), meetingID, item, f)
	u.isSubmission = true
	svc.enqueue(u)
}

// registerSubmission tells the server that an uploaded file is a submission for an agenda item. It uses the upload's ID
// as the command ID, so the server executes a retried command only once.
func registerSubmission(login *device.Login, u *uploadJob, response protocol.UploadResponse) error {
	return login.Send(session.CommandWithID(u.meetingID, u.ID,
		meeting.Submit{
			Item:       u.Item,
			Submission: secretariat.SubmissionID(u.ID),
			Hash:       response.Hash,
			Name:       response.Name,
		}))
}

// ItemSubmissionsRow is the submission status of one item, for secretaries.
type ItemSubmissionsRow struct {
	Item meeting.ItemID
	// DueDate is the deadline for the documents. Submitter and SubmitterName identify the person who must submit them.
	// All three are empty if nobody was asked.
	DueDate       string
	Submitter     meeting.PersonID
	SubmitterName string
	// SubmissionExpected means that a submission is still expected. Overdue means that its deadline has passed.
	SubmissionExpected, Overdue bool
	AwaitingReview              []SubmissionRow
}

// SubmissionRow is a submitted document.
type SubmissionRow struct {
	secretariat.Submission
	SubmitterName string
	FileName      string
	// ReplacedDocumentTitle names the existing document that gets this file as a new version if the submission is accepted. It
	// is "" if the file would become a new document.
	ReplacedDocumentTitle string
}

// submissions lists the agenda items for which documents were requested or for which submitted documents await review.
// Overdue items come first, and the rest follow in agenda order.
func (c meetingContext) submissions(items []agenda.ItemRow) []ItemSubmissionsRow {
	today := formatDay(c.Now)
	s := c.State
	var out []ItemSubmissionsRow
	for _, i := range items {
		d, known := s.Secretariat[i.ID]
		if !known || !i.CanReadDocuments {
			continue
		}

		asked, _ := s.Person(d.SubmissionRequest.From)
		row := ItemSubmissionsRow{
			Item:               i.ID,
			Submitter:          d.SubmissionRequest.From,
			DueDate:            d.SubmissionRequest.Due,
			SubmitterName:      asked.Name,
			SubmissionExpected: s.AwaitsSubmission(i.ID),
		}
		row.Overdue = row.SubmissionExpected && row.DueDate < today
		for _, p := range d.Submissions {
			if p.State == secretariat.Submitted && s.AcceptsSubmissions(i.ID) {
				by, _ := s.Person(p.By)
				next := documentByFileName(s.Contents[i.ID], p.Name)
				row.AwaitingReview = append(row.AwaitingReview, SubmissionRow{
					Submission:            p,
					FileName:              p.Name,
					SubmitterName:         by.Name,
					ReplacedDocumentTitle: next.Title,
				})
			}
		}

		if row.Submitter != "" || len(row.AwaitingReview) > 0 {
			out = append(out, row)
		}
	}

	slices.SortStableFunc(out, func(a, b ItemSubmissionsRow) int { return overdueSortKey(b) - overdueSortKey(a) })
	return out
}

func overdueSortKey(r ItemSubmissionsRow) int {
	if r.Overdue {
		return 1
	}
	return 0
}

// documentByFileName returns the document whose latest file has a matching name, or the zero value.
func documentByFileName(c meeting.Content, name string) meeting.Document {
	same := func(a string) bool {
		return strings.EqualFold(text.LowerWithoutAccents(titleFromFileName(a)), text.LowerWithoutAccents(titleFromFileName(name)))
	}
	at := slices.IndexFunc(c.Documents, func(d meeting.Document) bool { return same(d.LatestVersion().Name) })
	if at < 0 {
		return meeting.Document{}
	}
	return c.Documents[at]
}

// AcceptSubmission adds a submitted file to the agenda item. If the item already has a document with the submitted
// file's name, the file becomes a new version of that document. Otherwise it becomes a new document.
func (svc *MeetingService) AcceptSubmission(
	meetingID string,
	item meeting.ItemID,
	submission secretariat.SubmissionID,
	title, kind string,
) error {
	s := svc.device.SessionView().Meetings[meetingID]
	p, _ := s.Secretariat[item].Submissions.Find(submission)

	doc := meeting.DocumentID(submission)
	if next := documentByFileName(s.Contents[item], p.Name); next.ID != "" {
		doc = next.ID
	}

	return svc.device.Submit(meetingID, meeting.AcceptSubmission{
		Item:       item,
		Submission: submission,
		Document:   doc,
		Title:      title,
		Type:       kind,
	})
}

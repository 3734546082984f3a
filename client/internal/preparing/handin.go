package preparing

import (
	"context"
	"slices"
	"strings"
	"time"

	"github.com/google/uuid"

	"phonghop/client/internal/agenda"
	"phonghop/client/internal/device"
	"phonghop/client/internal/session"
	"phonghop/shared/desk"
	"phonghop/shared/meeting"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
	"phonghop/shared/workday"
)

// HandInRow is an item for which this person prepares the documents.
type HandInRow struct {
	protocol.SubmissionRequest
	// Late: something is still to come, and the last day is over.
	Late bool
	// Uploads are the files on their way.
	Uploads []Upload
}

// HandIns lists them, the first due first.
func (c *Preparing) HandIns() []HandInRow {
	v := c.device.Seen()
	today := dayIn(v.Now(c.device.Now()))
	out := make([]HandInRow, 0, len(v.ToHandIn))
	for _, x := range v.ToHandIn {
		row := HandInRow{SubmissionRequest: x, Late: x.Awaited && x.Due < today}
		for _, u := range c.uploadsOf(x.Meeting, true) {
			if string(u.Item) == x.Item {
				row.Uploads = append(row.Uploads, u)
			}
		}
		out = append(out, row)
	}
	return out
}

// dayIn is the day in Vietnam, as 2006-01-02.
func dayIn(t time.Time) string { return t.In(workday.Zone).Format(time.DateOnly) }

// HandIn sends a file for an item that this person prepares. Where it is shows in
// HandIns; it goes on by itself after the network was away.
func (c *Preparing) HandIn(id string, item meeting.ItemID, f File) {
	u := newSending(uuid.NewString(), id, item, f)
	u.handsIn = true
	c.start(u)
}

// TakeBack takes back what waits for a secretary. done gets the refusal code, on
// any goroutine.
func (c *Preparing) TakeBack(id, item, paper string, done func(code string)) {
	c.device.Background(func(ctx context.Context, s *session.Server) {
		done(device.Code(s.Command(ctx, id, uuid.NewString(), meeting.WithdrawSubmission{Item: meeting.ItemID(item), Submission: desk.SubmissionID(paper)})))
	}, done)
}

// handIn says that the file is there. The command has the upload's id, so that a
// repeat hands nothing in twice.
func handIn(in *device.Stay, u *sending, got protocol.UploadResponse) string {
	return device.Code(in.Session.Server().Command(in.Context, u.meeting, u.ID,
		meeting.Submit{Item: u.Item, Submission: desk.SubmissionID(u.ID), Hash: got.Hash, Name: got.Name}))
}

// PapersRow is what an item's documents wait for, for the desk.
type PapersRow struct {
	Item          meeting.ItemID
	Number, Title string
	// Due and From are who was asked and until when, Name his; empty: nobody.
	Due  string
	From meeting.PersonID
	Name string
	// Awaited: something is still to come; Late: and the last day is over.
	Awaited, Late bool
	Reminded      time.Time
	// Waiting are the documents that wait for a secretary.
	Waiting []PaperRow
}

// PaperRow is a document that was handed in.
type PaperRow struct {
	desk.Submission
	Name string // of who handed it in
	File string // the file's name
	// Next is the document that it would become the next version of, with its title;
	// empty: a new one.
	Next      meeting.DocumentID
	NextTitle string
}

// papers lists the items for which somebody was asked or something waits: who is
// late first, then in the order of the agenda.
func (c scene) papers(items []agenda.ItemRow) []PapersRow {
	today, s := dayIn(c.Now), c.State
	var out []PapersRow
	for _, i := range items {
		d, known := s.Secretariat[i.ID]
		if !known || !i.Readable {
			continue
		}
		asked, _ := s.Person(d.Request.From)
		row := PapersRow{Item: i.ID, Number: i.Number, Title: i.Title, From: d.Request.From, Due: d.Request.Due, Name: asked.Name,
			Reminded: d.Request.Reminded, Awaited: s.AwaitsSubmission(i.ID)}
		row.Late = row.Awaited && row.Due < today
		for _, p := range d.Submissions {
			if p.State == desk.Submitted && s.AcceptsSubmissions(i.ID) {
				by, _ := s.Person(p.By)
				next := nextOf(s.Contents[i.ID], p.Name)
				row.Waiting = append(row.Waiting, PaperRow{Submission: p, File: p.Name, Name: by.Name, Next: next.ID, NextTitle: next.Title})
			}
		}
		if row.From != "" || len(row.Waiting) > 0 {
			out = append(out, row)
		}
	}
	slices.SortStableFunc(out, func(a, b PapersRow) int { return urgent(b) - urgent(a) })
	return out
}

func urgent(r PapersRow) int {
	if r.Late {
		return 1
	}
	return 0
}

// nextOf is the document of which a file is the next version, by its name; an empty
// one where it is a new document.
func nextOf(c meeting.Content, name string) meeting.Document {
	same := func(a string) bool { return strings.EqualFold(text.Fold(titleOf(a)), text.Fold(titleOf(name))) }
	at := slices.IndexFunc(c.Documents, func(d meeting.Document) bool { return same(d.Latest().Name) })
	if at < 0 {
		return meeting.Document{}
	}
	return c.Documents[at]
}

// AskPapers names who prepares an item's documents until a day (2006-01-02);
// nobody with "".
func (c *Preparing) AskPapers(id string, item meeting.ItemID, from meeting.PersonID, due string) (code string) {
	return c.device.Submit(id, item, meeting.RequestSubmission{Item: item, From: from, Due: due})
}

// RemindPapers asks him again.
func (c *Preparing) RemindPapers(id string, item meeting.ItemID) (code string) {
	return c.device.Submit(id, item, meeting.RemindSubmitter{Item: item})
}

// AcceptPaper makes what was handed in a document of the item, or the next version
// of one with that file's name.
func (c *Preparing) AcceptPaper(id string, item meeting.ItemID, paper desk.SubmissionID, title, kind string) (code string) {
	s := c.device.Seen().Meetings[id]
	p, _ := s.Secretariat[item].Submissions.Find(paper)
	doc := meeting.DocumentID(paper)
	if next := nextOf(s.Contents[item], p.Name); next.ID != "" {
		doc = next.ID
	}
	return c.device.Submit(id, item, meeting.AcceptSubmission{Item: item, Submission: paper, Document: doc, Title: title, Type: kind})
}

// ReturnPaper gives it back with a word.
func (c *Preparing) ReturnPaper(id string, item meeting.ItemID, paper desk.SubmissionID, word string) (code string) {
	return c.device.Submit(id, item, meeting.ReturnSubmission{Item: item, Submission: paper, Text: word})
}

// PaperPage draws a page of what was handed in. done is called once, on any
// goroutine, with a PNG or JPEG.
func (c *Preparing) PaperPage(id string, item meeting.ItemID, hash string, page int, done func(picture []byte, code string)) {
	c.device.Background(func(ctx context.Context, s *session.Server) {
		data, err := s.PagePicture(ctx, session.Ref{Meeting: id, Item: item, Hash: hash}, page, protocol.WidthLarge)
		done(data, device.Code(err))
	}, func(code string) { done(nil, code) })
}

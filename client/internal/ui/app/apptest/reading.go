package apptest

import (
	"context"
	"net/http"
	"os"
	"slices"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/reader/annotations"
	"phonghop/client/internal/platform/pointer"
	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/reader/pageview"
	"phonghop/server/servertest"
	"phonghop/shared/domain/ink"
	"phonghop/shared/domain/meeting"
)

// The documents of OpenSittingOn. They are of the type servertest.TextPDF, whose pages are much faster to show than others.
const (
	Review        meeting.DocumentID = "review"   // of ReportItem, 2 pages
	Proposal      meeting.DocumentID = "proposal" // of BudgetItem
	Annex         meeting.DocumentID = "annex"    // of BudgetItem, 3 pages
	ReviewTitle                      = "Báo cáo kinh tế - xã hội"
	AnnexTitle                       = "Phụ lục 1: Biểu thu, chi ngân sách"
	ProposalTitle                    = "Tờ trình về dự toán ngân sách năm 2027"
)

// OpenSittingOn is like OpenSitting with other documents. Proposal has the given content, and the Reporter presents a page of it.
func (r *Room) OpenSittingOn(content servertest.TextPDF, page int) {
	r.T.Helper()
	r.OpenSitting()
	r.AttachToBudgetItem(Proposal, ProposalTitle, content.Bytes())
	r.AttachToBudgetItem(Annex, AnnexTitle, servertest.PDFAbout("phu luc bieu").Bytes())
	r.PresentProposal(1, page)

	hash := r.Upload(Secretary, "review.pdf", servertest.PDFAbout("bao cao").Bytes())
	r.Do(Secretary,
		meeting.AttachDocument{Item: ReportItem, Document: Review, Title: ReviewTitle, Hash: hash, Name: "review.pdf"},
		meeting.RemoveDocument{Item: ReportItem, Document: Report},
		meeting.RemoveDocument{Item: BudgetItem, Document: Budget},
		meeting.RemoveDocument{Item: BudgetItem, Document: BudgetAnnex},
	)
}

// AttachToBudgetItem adds a file as the last document of BudgetItem.
func (r *Room) AttachToBudgetItem(id meeting.DocumentID, title string, file []byte) {
	r.T.Helper()
	name := string(id) + ".pdf"
	hash := r.Upload(Secretary, name, file)
	r.Do(Secretary, meeting.AttachDocument{Item: BudgetItem, Document: id, Title: title, Hash: hash, Name: name})
}

// PresentProposal makes the Reporter show a page of a version. Both count from 1.
func (r *Room) PresentProposal(version, page int) {
	r.T.Helper()
	r.Do(Reporter, meeting.ShowPage{Item: BudgetItem, PageRef: ProposalPage(version, page).Place})
}

// ReplaceProposal adds a version.
func (r *Room) ReplaceProposal(content servertest.TextPDF) {
	r.T.Helper()
	hash := r.Upload(Secretary, "proposal.pdf", content.Bytes())
	r.Do(Secretary, meeting.ReplaceDocument{Item: BudgetItem, Document: Proposal, Hash: hash, Name: "proposal.pdf"})
}

// SetProposalHandling replaces the rules of Proposal.
func (r *Room) SetProposalHandling(rules meeting.Handling) {
	r.T.Helper()
	r.Do(Secretary, meeting.SetDocumentHandling{Item: BudgetItem, Document: Proposal, Handling: rules})
}

// WithholdProposal makes the file of Proposal confidential in RestrictedItem, which blocks it everywhere else (rule [A23]).
func (r *Room) WithholdProposal() {
	r.T.Helper()
	r.Do(Secretary,
		meeting.AttachDocument{Item: RestrictedItem, Document: "copy", Title: "Bản sao", Hash: r.LatestHash(Proposal), Name: "copy.pdf"},
		meeting.SetDocumentHandling{Item: RestrictedItem, Document: "copy", Handling: meeting.Handling{Watermark: true}},
	)
}

// LatestHash returns the hash of the latest version of a document of BudgetItem.
func (r *Room) LatestHash(id meeting.DocumentID) string {
	r.T.Helper()
	d, _ := r.State().Contents[BudgetItem].Document(id)
	return d.LatestVersion().Hash
}

// ProposalPage returns the position of a page of a version. Both count from 1.
func ProposalPage(version, page int) agenda.Position {
	return agenda.Position{Item: BudgetItem, Place: meeting.PageRef{Document: Proposal, Version: version, Page: page}}
}

// PrivateStrokes returns a person's strokes on a page of Proposal as the server has them, oldest first.
func (r *Room) PrivateStrokes(person meeting.PersonID, page int) []ink.Stroke {
	r.T.Helper()
	own, err := r.Services().Notes.Notes(context.Background(), string(person), MeetingID)
	r.Must(err)
	return own.Layer(meeting.LayerID{Item: BudgetItem, Document: Proposal}).StrokesOnPage(page)
}

// ResetConnection is a handler for Intercept with which one kind of request fails as on a bad network.
func ResetConnection(http.ResponseWriter, *http.Request) { panic(http.ErrAbortHandler) }

// NewStroke returns a stroke through points that are given as x, y, x, y and so on.
func NewStroke(tool ink.Tool, xy ...float64) ink.Stroke {
	var points []ink.Point
	for p := range slices.Chunk(xy, 2) {
		points = append(points, ink.Point{X: p[0], Y: p[1]})
	}

	packed, _ := ink.Pack(points, false) // Annotate fails without points
	return ink.Stroke{ID: annotations.NewStrokeID(), Tool: tool, Width: 1, Ink: packed}
}

// Annotate stores private strokes on a page of the sample meeting, as the reader does. The device must have the meeting open.
func (w *Window) Annotate(at agenda.Position, strokes ...ink.Stroke) {
	w.T.Helper()
	to := annotations.StrokeDestination{Layer: agenda.LayerAt(at), Version: at.Place.Version, Page: at.Place.Page}
	for _, s := range strokes {
		w.Must(w.Controller.Annotations.AddStroke(MeetingID, to, s))
	}
	w.Wait(ActionTime)
}

// OpenDocument opens a document of a meeting that the device has open, as a tap in the agenda does.
func (w *Window) OpenDocument(meetingID string, id meeting.DocumentID) {
	w.T.Helper()
	for _, item := range w.Controller.Agenda.Meeting(meetingID).Items {
		for _, row := range item.Documents {
			if row.ID == id {
				w.Go(route.Document{Meeting: meetingID, Row: row})
				return
			}
		}
	}

	w.T.Fatalf("the meeting %q has no document %q", meetingID, id)
}

// LowerResolution makes pages cheap to render, until the next Restart. The layout stays the same, except that the edges of a page
// move to the larger pixels. It does nothing while screenshots are saved.
func (w *Window) LowerResolution() {
	if os.Getenv("SCREENSHOT_DIR") == "" {
		w.Canvas.(test.WindowlessCanvas).SetScale(0.2)
	}
}

// DragFinger moves a finger over a page between two positions, in points. If they are equal, it taps.
func (w *Window) DragFinger(view *pageview.PageView, from, to fyne.Position) {
	start := view.ToViewPosition(from.X, from.Y)
	end := view.ToViewPosition(to.X, to.Y)

	view.ReceiveTouch(1, int(pointer.Down), start)
	w.Wait(20 * time.Millisecond)
	view.ReceiveTouch(1, int(pointer.Move), end)
	w.Wait(20 * time.Millisecond)
	view.ReceiveTouch(1, int(pointer.Up), end)
	w.Wait(2 * ActionTime) // the reader holds the page between the strokes of a word
}

package annotations

import (
	"cmp"
	"slices"
	"time"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/shared/domain/ink"
	"phonghop/shared/domain/ink/reanchor"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/notes"
	"phonghop/shared/notesummary"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

// PointsView holds the user's speaking points on an agenda item, in their order (SPEC [W9a]).
type PointsView struct {
	// IsOffered is true if there are points, or the user may still speak.
	IsOffered bool
	ItemTitle string
	Points    []notesummary.Point
}

func offersPoints(s meeting.State) bool {
	return s.Purpose == meeting.ForMeeting && s.Phase != meeting.Closed
}

// Points returns the user's points on an item, or the zero value if they may not see the item.
func (svc *Service) Points(meetingID string, item meeting.ItemID) PointsView {
	s := svc.noteSource(meetingID)
	if item == "" || !s.State.MaySeeItem(s.Person, item) {
		return PointsView{}
	}

	out := PointsView{ItemTitle: s.State.ItemDetails(item).Title}
	if len(s.Notes.Points(item)) > 0 {
		out.Points = s.Item(item, svc.pagesIn(meetingID, s)).Points
	}
	out.IsOffered = len(out.Points) > 0 || offersPoints(s.State)
	return out
}

// SetPoint adds or replaces a point. seen names the text that the user began with; lines that another device has written since are kept.
// Like the other commands on points, it works offline.
func (svc *Service) SetPoint(meetingID string, item meeting.ItemID, p notes.Point, seen text.Base) error {
	return svc.device.SubmitInk(meetingID, meeting.LayerID{Item: item}, true, meeting.SetPoint{Item: item, Point: p, Replaces: seen})
}

// RemovePoint removes a point, but not its mark.
func (svc *Service) RemovePoint(meetingID string, item meeting.ItemID, p notes.Point) error {
	return svc.SetPoint(meetingID, item, notes.Point{ID: p.ID}, text.BaseOf(p.Text))
}

// MovePoint puts a point before another.
func (svc *Service) MovePoint(meetingID string, item meeting.ItemID, id, before string) error {
	return svc.device.SubmitInk(meetingID, meeting.LayerID{Item: item}, true, meeting.MovePoint{Item: item, ID: id, Before: before})
}

func (svc *Service) pointOf(meetingID string, layer meeting.LayerID, mark []ink.Stroke) (notes.Point, bool) {
	for _, p := range svc.device.SessionView().Notes[meetingID].Points(layer.Item) {
		isOfPoint := func(s ink.Stroke) bool {
			return notes.IsMarkOf(p, s) || slices.Contains(p.Marks, reanchor.WholeID(s.ID))
		}
		if p.Document == layer.Document && slices.ContainsFunc(mark, isOfPoint) {
			return p, true
		}
	}
	return notes.Point{}, false
}

// IsPoint reports whether the strokes of a mark belong to a point.
func (svc *Service) IsPoint(meetingID string, layer meeting.LayerID, mark []ink.Stroke) bool {
	_, ok := svc.pointOf(meetingID, layer, mark)
	return ok
}

// TogglePoint makes a mark the last point on its item. If it is a point, that loses the mark, and is removed unless it has a text.
func (svc *Service) TogglePoint(meetingID string, at StrokeDestination, mark []ink.Stroke) error {
	if p, ok := svc.pointOf(meetingID, at.Layer, mark); ok {
		return svc.SetPoint(meetingID, at.Layer.Item, notes.Point{ID: p.ID, Text: p.Text}, text.BaseOf(p.Text))
	}

	p := notes.Point{ID: NewStrokeID(), Document: at.Layer.Document}
	step := (len(mark) + notes.MaxPointMarks - 1) / notes.MaxPointMarks
	for i := 0; i < len(mark); i += step {
		stored := svc.findStored(meetingID, at, mark[i])
		p.Marks = append(p.Marks, cmp.Or(stored.Origin, stored.ID))
	}
	return svc.SetPoint(meetingID, at.Layer.Item, p, "")
}

// carryOverNotes asks the server for the user's notes from earlier meetings, whenever a meeting that is not over has more documents.
func (svc *Service) carryOverNotes(_ *device.Login, v session.View) {
	if v.ConnState != session.ConnLive {
		return
	}

	for id, s := range v.Meetings {
		count := 0
		for _, content := range s.Contents {
			for _, d := range content.Documents {
				count += len(d.Versions)
			}
		}

		if s.Phase != meeting.Closed && !s.Purpose.IsShelf() && !s.IsProjector(v.Me.ID) {
			svc.requestCarryOver(id, count)
		}
	}
}

// carryOverRetryDelay is the least time between a failed request of carryOverNotes and the next.
const carryOverRetryDelay = time.Minute

// carryOver is the state of the requests of carryOverNotes for one meeting.
type carryOver struct {
	versionCount int // of the meeting, at the last request that succeeded
	isPending    bool
	retryAt      time.Time
}

func (svc *Service) requestCarryOver(meetingID string, versionCount int) {
	now := svc.device.Now()
	svc.mu.Lock()
	states := svc.carryOvers // the next login has its own
	was := states[meetingID]
	isDue := states != nil && versionCount > was.versionCount && !was.isPending && !now.Before(was.retryAt)
	if isDue {
		states[meetingID] = carryOver{isPending: true}
	}
	svc.mu.Unlock()

	if !isDue {
		return
	}
	svc.device.Send(protocol.CarryOverNotes.At(meetingID).Call, nil, func(err error) {
		next := carryOver{versionCount: versionCount}
		if err != nil {
			next = carryOver{retryAt: now.Add(carryOverRetryDelay)}
		}

		svc.mu.Lock()
		states[meetingID] = next
		svc.mu.Unlock()
		svc.device.MarkChanged() // more documents may have arrived meanwhile
	})
}

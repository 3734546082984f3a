package meeting_test

import (
	"math"
	"testing"

	"phonghop/shared/domain/meeting"
)

func showPassageCommand(item meeting.ItemID, page int) meeting.ShowPassage {
	at := meeting.PageRef{Document: "report", Page: page}
	return meeting.ShowPassage{Item: item, PageRef: at, Lines: [][4]float64{{85, 400, 320, 416}}}
}

func TestSpeakerShowsAPassageWhileHavingTheFloor(t *testing.T) { // [W12]
	w := newOpenMeeting(t)
	w.mustDo(t, chair, meeting.GivePresenter{Item: "alpha", To: member})
	show := showPassageCommand("alpha", 3)
	wantRefusal(t, w, delegate, show, meeting.NotAllowed)

	w.mustDo(t, chair, meeting.GiveFloor{Item: "alpha", To: delegate})
	w.mustDo(t, delegate, show)
	if c := w.state.Contents["alpha"]; c.Shown.Page != 3 || c.Presenter != member || len(c.Passage) != 1 {
		t.Errorf("page %d, presenter %s, passage %v", c.Shown.Page, c.Presenter, c.Passage)
	}
	if events := w.mustDo(t, delegate, show); len(events) != 0 {
		t.Error("showing it again is an event")
	}

	w.mustDo(t, member, showPageCommand("report", 2))
	w.mustDo(t, member, showPageCommand("report", 3))
	if got := w.state.Contents["alpha"].Passage; got != nil {
		t.Errorf("after a page turn: %v", got)
	}

	w.mustDo(t, delegate, show)
	w.mustDo(t, chair, meeting.GiveFloor{Item: "alpha", To: viceChair})
	if got := w.state.Contents["alpha"].Passage; got != nil {
		t.Errorf("during the next speech: %v", got)
	}

	w.mustDo(t, chair, meeting.GiveFloor{Item: "alpha", To: delegate})
	if got := w.state.Contents["alpha"].Passage; got != nil {
		t.Errorf("during her next speech: %v", got)
	}
}

func TestChairsRulesLimitPassages(t *testing.T) { // [W12]
	w := newMeetingWithReadAheadLimit(t)
	w.mustDo(t, chair, meeting.GiveFloor{Item: "alpha", To: delegate})
	wantRefusal(t, w, delegate, showPassageCommand("alpha", 3), meeting.NotAllowed)
	w.mustDo(t, delegate, showPassageCommand("alpha", 1))

	w.mustDo(t, chair, meeting.ForbidPassages{On: true})
	wantRefusal(t, w, delegate, showPassageCommand("alpha", 2), meeting.NotAllowed)
	w.mustDo(t, member, showPassageCommand("alpha", 2))

	for _, lines := range [][][4]float64{nil, {{9, 9, 1, 1}}, {{0, 0, math.NaN(), 1}}, make([][4]float64, meeting.MaxPassageLines+1)} {
		show := showPassageCommand("alpha", 2)
		show.Lines = lines
		wantRefusal(t, w, member, show, meeting.Invalid)
	}
}

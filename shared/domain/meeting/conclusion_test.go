package meeting_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"phonghop/shared/domain/meeting"
)

// allowedAfterClose are the command kinds, besides notes, that a closed meeting still accepts.
var allowedAfterClose = []string{meeting.RecordConclusion{}.Kind(), meeting.ApproveConclusion{}.Kind(), meeting.AttachDocument{}.Kind()}

// conclusionSamples returns one valid command of each kind on alpha's conclusion.
func conclusionSamples() []meeting.Command {
	return []meeting.Command{
		meeting.RecordConclusion{Item: "alpha", Text: "Thống nhất phương án 2\nGiao Sở Tài chính thực hiện"},
		meeting.ApproveConclusion{Item: "alpha", Number: 1},
	}
}

func TestConclusionRevisionsAreAppendOnly(t *testing.T) { // [C33]
	w := newOpenMeeting(t)
	record := func(who meeting.PersonID, text string) (meeting.Conclusion, int) {
		t.Helper()
		w.must(t, who, meeting.RecordConclusion{Item: "alpha", Text: text})
		return w.s.Contents["alpha"].Conclusion()
	}
	first, n := record(secretary, " Thống nhất  phương án 1 \r\n\r\nGiao Sở Tài chính ")
	if n != 1 || first.Text != "Thống nhất phương án 1\n\nGiao Sở Tài chính" || first.By != secretary || !first.At.Equal(w.now) || first.Correction {
		t.Errorf("%d: %+v", n, first)
	}
	if _, n := record(typist, first.Text); n != 1 {
		t.Error("the same text is another one")
	}
	if second, n := record(chair, "Thống nhất phương án 2"); n != 2 || second.By != chair || second.Correction {
		t.Errorf("%d: %+v", n, second)
	}
	w.must(t, chair, meeting.SetItemState{Item: "alpha", To: meeting.Done})
	if third, _ := record(typist, "Thống nhất phương án 3"); !third.Correction {
		t.Errorf("after the item: %+v", third)
	}
	w.must(t, chair, meeting.SetItemState{Item: "alpha", To: meeting.Running})
	if again, _ := record(typist, "Thống nhất phương án 4"); again.Correction {
		t.Errorf("the item was taken up again: %+v", again)
	}
	w.must(t, chair, meeting.Close{})
	if last, _ := record(secretary, "Thống nhất phương án 5"); !last.Correction {
		t.Errorf("after the close: %+v", last)
	}
	w.must(t, secretary, meeting.RecordConclusion{Item: "gamma", Text: "Đồng ý"})
	if late, _ := w.s.Contents["gamma"].Conclusion(); late.Correction {
		t.Errorf("the first one corrects nothing: %+v", late)
	}
	w.must(t, secretary, meeting.RecordConclusion{Item: "gamma", Text: "Không đồng ý"})
	if second, _ := w.s.Contents["gamma"].Conclusion(); !second.Correction {
		t.Errorf("it corrects the first one: %+v", second)
	}
	all := w.s.Contents["alpha"].Conclusions
	if len(all) != 5 || all[0] != first {
		t.Errorf("the history: %+v", all)
	}
}

func TestChairApprovesOnlyCurrentRevision(t *testing.T) { // [C33]
	w := newOpenMeeting(t)
	approve := func(n int) meeting.Command { return meeting.ApproveConclusion{Item: "alpha", Number: n} }
	wantRefusal(t, w, chair, approve(1), meeting.NotFound)
	w.must(t, secretary, meeting.RecordConclusion{Item: "alpha", Text: "Một"})
	wantRefusal(t, w, secretary, approve(1), meeting.NotAllowed)
	w.must(t, typist, approve(1)) // the typist may act for the chair
	first, _ := w.s.Contents["alpha"].Conclusion()
	if !first.Approved.Equal(w.now) || first.ApprovedBy != chair {
		t.Errorf("approved for the chair: %+v", first)
	}
	w.must(t, secretary, meeting.RecordConclusion{Item: "alpha", Text: "Hai"})
	if again := w.must(t, chair, approve(1)); len(again) != 0 {
		t.Error("approved twice")
	}
	w.must(t, secretary, meeting.RecordConclusion{Item: "alpha", Text: "Ba"})
	wantRefusal(t, w, chair, approve(2), meeting.Changed)
	if last, _ := w.s.Contents["alpha"].Conclusion(); !last.Approved.IsZero() {
		t.Errorf("a later text is approved: %+v", last)
	}
	w.must(t, chair, meeting.Close{})
	w.must(t, chair, approve(3))
}

func TestProjectorShowsConclusion(t *testing.T) { // [C33]
	w := newOpenMeeting(t)
	show := meeting.SetProjectorView{Show: meeting.ProjectorConclusion}
	wantRefusal(t, w, chair, show, meeting.NotFound)
	w.must(t, secretary, meeting.RecordConclusion{Item: "alpha", Text: "Một"})
	w.must(t, chair, show)
	w.must(t, chair, meeting.ApproveConclusion{Item: "alpha", Number: 1})
	if w.s.ProjectorView != meeting.ProjectorConclusion {
		t.Errorf("the wall shows %q", w.s.ProjectorView)
	}
	w.must(t, chair, meeting.SetItemState{Item: "gamma", To: meeting.Running})
	if w.s.ProjectorView != meeting.ProjectorAuto {
		t.Errorf("of the next item the wall shows %q", w.s.ProjectorView)
	}
}

func TestConclusionsAreBounded(t *testing.T) { // [C33]
	w := newDraftMeeting(t)
	record := func(text string) meeting.Command { return meeting.RecordConclusion{Item: "alpha", Text: text} }
	w.must(t, secretary, meeting.Publish{})
	wantRefusal(t, w, secretary, record("Một"), meeting.BadState)
	w.must(t, chair, meeting.OpenSitting{})
	wantRefusal(t, w, secretary, record(" \n "), meeting.Invalid)
	wantRefusal(t, w, secretary, record(strings.Repeat("ế", meeting.MaxConclusion+1)), meeting.Invalid)
	wantRefusal(t, w, secretary, meeting.RecordConclusion{Item: "no such", Text: "Một"}, meeting.NotFound)
	w.must(t, secretary, record(strings.Repeat("ế", meeting.MaxConclusion)))
	full := func(n int, text string) {
		content := w.s.Contents["alpha"]
		content.Conclusions = nil
		for i := range n {
			content.Conclusions = append(content.Conclusions, meeting.Conclusion{Text: fmt.Sprint(text, i), At: time.Time{}})
		}
		w.s.Contents["alpha"] = content
	}
	full(meeting.MaxConclusions, "")
	wantRefusal(t, w, secretary, record("Hai"), meeting.TooMany)
	full(40, strings.Repeat("ế", 18_000))
	wantRefusal(t, w, secretary, record("Hai"), meeting.TooMany)
}

// Signed scans and notices arrive after the meeting.
func TestDocumentsCanBeAddedAfterClose(t *testing.T) { // [C33]
	w := newOpenMeeting(t)
	attach := func(id meeting.DocumentID, content string) meeting.Command {
		return meeting.AttachDocument{Item: "alpha", Document: id, Hash: hash(content), Name: "a.pdf", Pages: 1, Bytes: 9}
	}
	w.must(t, chair, meeting.Close{})
	wantRefusal(t, w, chair, attach("notice", "c"), meeting.NotAllowed)
	w.must(t, typist, attach("notice", "c"))
	if d, _ := w.s.Contents["alpha"].Document("notice"); !d.Afterwards {
		t.Errorf("%+v", d)
	}
	if d, _ := w.s.Contents["alpha"].Document("report"); d.Afterwards {
		t.Errorf("%+v", d)
	}
	wantRefusal(t, w, secretary, meeting.RemoveDocument{Item: "alpha", Document: "report"}, meeting.BadState)
	wantRefusal(t, w, secretary, meeting.ReplaceDocument{Item: "alpha", Document: "notice", Hash: hash("d"), Name: "a.pdf", Pages: 1, Bytes: 9}, meeting.BadState)
	wantRefusal(t, w, chair, meeting.RemoveDocument{Item: "alpha", Document: "notice"}, meeting.NotAllowed)
	w.must(t, secretary, meeting.RetitleDocument{Item: "alpha", Document: "notice", Title: "Thông báo kết luận"})
	w.must(t, secretary, meeting.RemoveDocument{Item: "alpha", Document: "notice"})
	if _, there := w.s.Contents["alpha"].Document("notice"); there {
		t.Error("a wrong file stays for ever")
	}
}

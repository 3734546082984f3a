package meeting_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"phonghop/shared/domain/meeting"
)

// commandKindsAllowedAfterClose are the command kinds, besides notes, that a closed meeting still accepts.
var commandKindsAllowedAfterClose = []string{
	meeting.RecordConclusion{}.Kind(),
	meeting.ApproveConclusion{}.Kind(),
	meeting.AttachDocument{}.Kind(),
}

// sampleConclusionCommands returns one valid conclusion command of each kind for the test item "alpha".
func sampleConclusionCommands() []meeting.Command {
	return []meeting.Command{
		meeting.RecordConclusion{Item: "alpha", Text: "Thống nhất phương án 2\nGiao Sở Tài chính thực hiện"},
		meeting.ApproveConclusion{Item: "alpha", Number: 1},
	}
}

func TestConclusionRevisionsAreAppendOnly(t *testing.T) { // [C33]
	w := newOpenMeeting(t)
	record := func(who meeting.PersonID, text string) (meeting.Conclusion, int) {
		t.Helper()
		w.mustDo(t, who, meeting.RecordConclusion{Item: "alpha", Text: text})
		return w.state.Contents["alpha"].Conclusion()
	}

	first, n := record(secretary, " Thống nhất  phương án 1 \r\n\r\nGiao Sở Tài chính ")
	if n != 1 ||
		first.Text != "Thống nhất phương án 1\n\nGiao Sở Tài chính" ||
		first.By != secretary ||
		!first.At.Equal(w.now) ||
		first.Correction {
		t.Errorf("%d: %+v", n, first)
	}

	if _, n := record(secondSecretary, first.Text); n != 1 {
		t.Error("the same text is another one")
	}
	if second, n := record(chair, "Thống nhất phương án 2"); n != 2 || second.By != chair || second.Correction {
		t.Errorf("%d: %+v", n, second)
	}

	w.mustDo(t, chair, meeting.SetItemState{Item: "alpha", To: meeting.Done})
	if third, _ := record(secondSecretary, "Thống nhất phương án 3"); !third.Correction {
		t.Errorf("after the item: %+v", third)
	}

	w.mustDo(t, chair, meeting.SetItemState{Item: "alpha", To: meeting.Running})
	if again, _ := record(secondSecretary, "Thống nhất phương án 4"); again.Correction {
		t.Errorf("the item was taken up again: %+v", again)
	}

	w.mustDo(t, chair, meeting.Close{})
	if last, _ := record(secretary, "Thống nhất phương án 5"); !last.Correction {
		t.Errorf("after the close: %+v", last)
	}

	w.mustDo(t, secretary, meeting.RecordConclusion{Item: "gamma", Text: "Đồng ý"})
	if late, _ := w.state.Contents["gamma"].Conclusion(); late.Correction {
		t.Errorf("the first one corrects nothing: %+v", late)
	}

	w.mustDo(t, secretary, meeting.RecordConclusion{Item: "gamma", Text: "Không đồng ý"})
	if second, _ := w.state.Contents["gamma"].Conclusion(); !second.Correction {
		t.Errorf("it corrects the first one: %+v", second)
	}

	all := w.state.Contents["alpha"].Conclusions
	if len(all) != 5 || all[0] != first {
		t.Errorf("the history: %+v", all)
	}
}

func TestChairApprovesOnlyCurrentRevision(t *testing.T) { // [C33]
	w := newOpenMeeting(t)
	approve := func(n int) meeting.Command { return meeting.ApproveConclusion{Item: "alpha", Number: n} }
	wantRefusal(t, w, chair, approve(1), meeting.NotFound)
	w.mustDo(t, secretary, meeting.RecordConclusion{Item: "alpha", Text: "Một"})
	wantRefusal(t, w, secretary, approve(1), meeting.NotAllowed)
	wantRefusal(t, w, secondSecretary, approve(1), meeting.MayNotApprove) // although the typist acts for the chair
	w.mustDo(t, chair, approve(1))

	first, _ := w.state.Contents["alpha"].Conclusion()
	if !first.ApprovedAt.Equal(w.now) || first.ApprovedBy != chair {
		t.Errorf("approved: %+v", first)
	}

	w.mustDo(t, secretary, meeting.RecordConclusion{Item: "alpha", Text: "Hai", Reason: "Ghi nhầm"})
	if again := w.mustDo(t, chair, approve(1)); len(again) != 0 {
		t.Error("approved twice")
	}

	w.mustDo(t, secretary, meeting.RecordConclusion{Item: "alpha", Text: "Ba"})
	wantRefusal(t, w, chair, approve(2), meeting.ChangedSinceRead)
	if last, _ := w.state.Contents["alpha"].Conclusion(); !last.ApprovedAt.IsZero() {
		t.Errorf("a later text is approved: %+v", last)
	}

	w.mustDo(t, chair, meeting.Close{})
	w.mustDo(t, chair, approve(3))
}

func TestProjectorShowsConclusion(t *testing.T) { // [C33]
	w := newOpenMeeting(t)
	show := meeting.SetProjectorView{Show: meeting.ProjectorConclusion}
	wantRefusal(t, w, chair, show, meeting.NotFound)
	w.mustDo(t, secretary, meeting.RecordConclusion{Item: "alpha", Text: "Một"})
	w.mustDo(t, chair, show)
	w.mustDo(t, chair, meeting.ApproveConclusion{Item: "alpha", Number: 1})
	if w.state.ProjectorView != meeting.ProjectorConclusion {
		t.Errorf("the wall shows %q", w.state.ProjectorView)
	}

	w.mustDo(t, chair, meeting.SetItemState{Item: "gamma", To: meeting.Running})
	if w.state.ProjectorView != meeting.ProjectorAuto {
		t.Errorf("of the next item the wall shows %q", w.state.ProjectorView)
	}
}

func TestConclusionsAreBounded(t *testing.T) { // [C33]
	w := newDraftMeeting(t)
	record := func(text string) meeting.Command { return meeting.RecordConclusion{Item: "alpha", Text: text} }
	w.mustDo(t, secretary, meeting.Publish{})
	wantRefusal(t, w, secretary, record("Một"), meeting.BadState)
	w.mustDo(t, chair, meeting.OpenSitting{})
	wantRefusal(t, w, secretary, record(strings.Repeat("ế", meeting.MaxConclusion+1)), meeting.Invalid)
	wantRefusal(t, w, secretary, meeting.RecordConclusion{Item: "no such", Text: "Một"}, meeting.NotFound)
	w.mustDo(t, secretary, record(strings.Repeat("ế", meeting.MaxConclusion)))

	full := func(n int, text string) {
		content := w.state.Contents["alpha"]
		content.Conclusions = nil
		for i := range n {
			content.Conclusions = append(content.Conclusions, meeting.Conclusion{Text: fmt.Sprint(text, i), At: time.Time{}})
		}
		w.state.Contents["alpha"] = content
	}

	full(meeting.MaxConclusions, "")
	wantRefusal(t, w, secretary, record("Hai"), meeting.TooMany)
	full(40, strings.Repeat("ế", 18_000))
	wantRefusal(t, w, secretary, record("Hai"), meeting.TooMany)
}

// Documents can be added to a closed meeting, because signed scans and notices arrive afterwards.
func TestDocumentsCanBeAddedAfterClose(t *testing.T) { // [C33]
	w := newOpenMeeting(t)
	attach := func(id meeting.DocumentID, content string) meeting.Command {
		return meeting.AttachDocument{Item: "alpha", Document: id, Hash: fakeHash(content), Name: "a.pdf", Pages: 1, Bytes: 9}
	}
	w.mustDo(t, chair, meeting.Close{})
	wantRefusal(t, w, chair, attach("notice", "c"), meeting.NotAllowed)
	w.mustDo(t, secondSecretary, attach("notice", "c"))
	if d, _ := w.state.Contents["alpha"].Document("notice"); !d.AddedAfterClose {
		t.Errorf("%+v", d)
	}
	if d, _ := w.state.Contents["alpha"].Document("report"); d.AddedAfterClose {
		t.Errorf("%+v", d)
	}

	wantRefusal(t, w, secretary, meeting.RemoveDocument{Item: "alpha", Document: "report"}, meeting.BadState)
	wantRefusal(
		t,
		w,
		secretary,
		meeting.ReplaceDocument{Item: "alpha", Document: "notice", Hash: fakeHash("d"), Name: "a.pdf", Pages: 1, Bytes: 9},
		meeting.BadState,
	)

	wantRefusal(t, w, chair, meeting.RemoveDocument{Item: "alpha", Document: "notice"}, meeting.NotAllowed)
	w.mustDo(t, secretary, meeting.RetitleDocument{Item: "alpha", Document: "notice", Title: "Thông báo kết luận"})
	w.mustDo(t, secretary, meeting.RemoveDocument{Item: "alpha", Document: "notice"})
	if _, there := w.state.Contents["alpha"].Document("notice"); there {
		t.Error("a wrong file stays for ever")
	}
}

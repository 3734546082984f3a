//go:build !js

package controller

import (
	"testing"
	"time"

	"phonghop/client/internal/agenda"
	"phonghop/client/internal/session"
	"phonghop/server/servertest"
	"phonghop/shared/desk"
	"phonghop/shared/meeting"
)

// What is written and called for without the server comes to it once, with the time and the speaker of then.
func TestNotesAndCallsOutliveTheNetwork(t *testing.T) {
	r := servertest.New(t)
	office, delegate := start(t, t.TempDir()), start(t, t.TempDir())
	office.enter(r, servertest.Secretary, false)
	m := prepare(office, 2)
	delegate.enter(r, servertest.Delegate, false)
	delegate.OpenMeeting(m.id)
	delegate.until("an item to speak on", func() bool { return delegate.Floor(m.id).CanAsk && delegate.Calls(m.id).CanCall })
	office.ok(office.GiveFloor(m.id, servertest.Delegate, false))
	delegate.until("the floor", func() bool { return delegate.Floor(m.id).Mine })
	office.until("the speaker", func() bool { return office.NotesTaken(m.id, "", 9).Speaker != "" })
	speaker := office.NotesTaken(m.id, "", 9).Speaker

	r.Stop()
	office.until("offline", func() bool { return office.Meeting(m.id).Status.Link == session.Offline })
	delegate.until("offline", func() bool { return delegate.Meeting(m.id).Status.Link == session.Offline })
	office.ok(office.TakeNote(m.id, "", "Đề nghị làm rõ số liệu"))
	office.ok(office.RecordConclusion(m.id, m.item, "Thống nhất phương án 1"))
	delegate.ok(delegate.Call(m.id, desk.Question, "Phụ lục 3 ở đâu?"))
	if rows := office.NotesTaken(m.id, "", 9).Rows; len(rows) != 1 || rows[0].Speaker != speaker {
		t.Errorf("without the server: %+v", rows)
	}
	r.Start()
	office.until("the call", func() bool { return len(office.Calls(m.id).Waiting) == 1 })
	call := office.Calls(m.id).Waiting[0]
	office.ok(office.MarkCall(m.id, call.ID, desk.Seen))
	delegate.until("that it was seen", func() bool {
		mine := delegate.Calls(m.id).Mine
		return len(mine) == 1 && mine[0].State == desk.Seen
	})
	office.ok(office.GiveNotice(m.id, "", servertest.Delegate, "Trang 14"))
	delegate.until("the answer", func() bool { return len(delegate.Controller.Notices(m.id)) == 1 })
	office.until("the note on the server", func() bool { return office.Meeting(m.id).Status.Pending == 0 })
	if rows := office.NotesTaken(m.id, "", 9).Rows; len(rows) != 1 || rows[0].Speaker != speaker || time.Since(rows[0].At) > time.Minute {
		t.Errorf("on the server: %+v", rows)
	}
	concludes(office, delegate, m)
	if v := delegate.NotesTaken(m.id, "", 9); v.CanTake || len(v.Rows) != 0 {
		t.Errorf("a delegate reads %+v", v)
	}
	if len(office.codes)+len(delegate.codes) != 0 {
		t.Errorf("told: %v %v", office.codes, delegate.codes)
	}
}

// concludes approves what was written, closes the meeting and adds a paper; the delegate reads all of it.
func concludes(office, delegate *tester, m prepared) {
	office.t.Helper()
	row := func() agenda.ItemRow { return delegate.Conclusion(m.id, m.item).Item }
	delegate.until("the conclusion", func() bool { return row().Conclusion.Text == "Thống nhất phương án 1" })
	office.ok(office.ApproveConclusion(m.id, m.item, 1))
	delegate.until("the approval", func() bool { return !row().Conclusion.Approved.IsZero() })
	office.ok(office.CloseMeeting(m.id))
	office.until("the close", func() bool {
		return office.Meeting(m.id).Phase == meeting.Closed && office.Meeting(m.id).Status.Pending == 0
	})
	office.AttachFile(m.id, m.item, pdf("Thông báo kết luận", 1))
	delegate.until("the paper", func() bool { return len(row().Documents) == 2 && row().Documents[1].Afterwards })
	office.ok(office.RecordConclusion(m.id, m.item, "Thống nhất phương án 2"))
	delegate.until("the correction", func() bool { return row().Conclusion.Correction && row().Conclusion.Number == 2 })
}

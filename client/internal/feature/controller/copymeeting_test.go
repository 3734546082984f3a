//go:build !js

package controller

import (
	"reflect"
	"testing"
	"time"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/desk"
	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
)

// A copied meeting has the people, the agenda and optionally the documents, but no results.
func TestCopyMeeting(t *testing.T) {
	r := servertest.New(t)
	d := startDevice(t, t.TempDir())
	d.signIn(r, servertest.Secretary, false)
	m := openTestMeeting(d, 2)
	gone, err := d.MeetingAdmin.AddItem(m.id, desk.ItemForm{Title: "Nội dung rút", Kind: meeting.ItemDiscuss}, "")
	d.mustSucceed(err)

	closed, err := d.MeetingAdmin.AddItem(
		m.id,
		desk.ItemForm{
			Title:          "Công tác nhân sự",
			Kind:           meeting.ItemVote,
			PlannedMinutes: 15,
			Restricted:     true,
			Audience:       []meeting.PersonID{servertest.Chair},
		},
		"",
	)

	d.mustSucceed(err)
	d.mustSucceed(d.Chair.SubmitWithUndo(m.id, meeting.SetItemState{Item: gone, To: meeting.Withdrawn, Reason: "chưa đủ hồ sơ"}))
	d.waitFor("agenda", func() bool {
		return len(d.MeetingAdmin.MeetingEditorView(m.id).Items) == 3 && d.MeetingAdmin.MeetingEditorView(m.id).Status.PendingCommands == 0
	})

	n, ok := d.MeetingAdmin.PreviewCopy(m.id)
	if !ok || !reflect.DeepEqual(n, desk.CopySummary{PersonCount: 3, ItemCount: 2, DocumentCount: 1}) {
		t.Errorf("copyable: %+v %t", n, ok)
	}
	if _, ok := d.MeetingAdmin.PreviewCopy("nowhere"); ok {
		t.Error("a missing meeting can be copied")
	}

	starts := time.Date(2026, 12, 23, 1, 0, 0, 0, time.UTC)
	for _, documents := range []bool{false, true} {
		id, err := d.MeetingAdmin.CopyMeeting(
			m.id,
			desk.MeetingForm{Title: "Phiên họp tháng 12", Starts: starts},
			desk.CopyOptions{OtherItems: true, OtherDocuments: documents},
		)

		d.mustSucceed(err)
		d.waitFor("the copy", func() bool {
			v := d.MeetingAdmin.MeetingEditorView(id)
			return v.Exists && v.Status.PendingCommands == 0 && len(v.Items) == 2
		})
		v := d.MeetingAdmin.MeetingEditorView(id)

		want := map[bool]int{false: 0, true: 1}[documents]
		if v.Title != "Phiên họp tháng 12" || !v.Starts.Equal(starts) || v.Phase != meeting.Draft || v.DocumentCount != want {
			t.Errorf("copy: %q %v %s, %d documents, want %d", v.Title, v.Starts, v.Phase, v.DocumentCount, want)
		}

		first, second := v.Items[0], v.Items[1]
		if first.ID == m.item ||
			first.Title != "Báo cáo kinh tế - xã hội" ||
			first.Kind != meeting.ItemReport ||
			first.State != meeting.Waiting ||
			first.PlannedTime != 20*time.Minute ||
			first.UsedTime != 0 {
			t.Errorf("first item: %+v", first)
		}

		if second.ID == closed || second.Title != "Công tác nhân sự" || !second.Restricted || len(second.Audience) != 2 {
			t.Errorf("second item: %+v", second)
		}

		roles := map[meeting.PersonID]bool{}
		for _, p := range v.People {
			roles[p.Person] = p.HasRole(meeting.Chair) ||
				p.HasRole(meeting.Secretary) ||
				p.HasRole(meeting.Projector) ||
				p.Person == servertest.Delegate
		}

		if len(roles) != 4 ||
			!roles[servertest.Chair] ||
			!roles[servertest.Secretary] ||
			!roles[servertest.Screen] ||
			!roles[servertest.Delegate] {
			t.Errorf("people: %+v", v.People)
		}
	}

	if len(d.Notices()) > 0 {
		t.Errorf("notices: %v", d.Notices())
	}

	_, err = d.MeetingAdmin.CopyMeeting("nowhere", desk.MeetingForm{Title: "x"}, desk.CopyOptions{})
	if device.ErrorCode(err) != string(meeting.NotFound) {
		t.Errorf("missing meeting: %q", err)
	}
}

func TestPostponedItemKeepsItsRecusals(t *testing.T) {
	r := servertest.New(t)
	d := startDevice(t, t.TempDir())
	d.signIn(r, servertest.Secretary, false)
	m := openTestMeeting(d, 2)

	const part meeting.ItemID = "part"
	d.mustSucceed(d.Device.Submit(m.id, meeting.SetParticipant{
		Participant: meeting.Participant{Person: servertest.Delegate, Member: true},
	}))

	d.mustSucceed(d.Device.Submit(m.id, meeting.AddItem{
		ID:      part,
		Parent:  m.item,
		Type:    meeting.ItemDecide,
		Details: meeting.ItemDetails{Title: "Gói thầu"},
	}))

	d.mustSucceed(d.Device.Submit(m.id, meeting.DeclareRecusal{Item: m.item, Person: servertest.Delegate, Reason: "Có người thân dự thầu"}))
	d.mustSucceed(d.Device.Submit(m.id, meeting.SetItemState{Item: part, To: meeting.Postponed, Reason: "Chưa đủ hồ sơ"}))
	d.waitFor("the postponement", func() bool {
		v := d.Device.SessionView()
		return v.PendingCommandCount == 0 && v.Meetings[m.id].Items[part].State == meeting.Postponed
	})

	next, err := d.MeetingAdmin.CopyMeeting(m.id, desk.MeetingForm{Title: "Phiên sau"}, desk.CopyOptions{
		Unfinished: []meeting.ItemID{part},
	})
	d.mustSucceed(err)
	d.waitFor("the recusal in the next meeting", func() bool {
		v := d.Device.SessionView()
		s := v.Meetings[next]
		return v.PendingCommandCount == 0 && len(s.Agenda) == 1 && s.Contents[s.Agenda[0]].RecusalReason(servertest.Delegate) != ""
	})
}

// Notices returns the notice codes received so far.
func (d *testDevice) Notices() []string {
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.noticeCodes
}

func TestRecusalFromOneSubItemDoesNotReachAnotherInTheNextMeeting(t *testing.T) {
	r := servertest.New(t)
	d := startDevice(t, t.TempDir())
	d.signIn(r, servertest.Secretary, false)

	m := openTestMeeting(d, 2)
	for _, command := range []meeting.Command{
		meeting.SetParticipant{Participant: meeting.Participant{Person: servertest.Delegate, Member: true}},
		meeting.AddItem{ID: "tenders", Type: meeting.ItemDecide, Details: meeting.ItemDetails{Title: "Các gói thầu"}},
		meeting.AddItem{ID: "one", Parent: "tenders", Type: meeting.ItemDecide, Details: meeting.ItemDetails{Title: "Gói 1"}},
		meeting.AddItem{ID: "two", Parent: "tenders", Type: meeting.ItemDecide, Details: meeting.ItemDetails{Title: "Gói 2"}},
		meeting.DeclareRecusal{Item: "one", Person: servertest.Delegate, Reason: "Có người thân dự thầu"},
		meeting.SetItemState{Item: "tenders", To: meeting.Postponed, Reason: "Hết giờ"},
	} {
		d.mustSucceed(d.Device.Submit(m.id, command))
	}

	d.waitFor("the postponement", func() bool {
		v := d.Device.SessionView()
		return v.PendingCommandCount == 0 && v.Meetings[m.id].Items["two"].State == meeting.Postponed
	})

	options := desk.CopyOptions{Unfinished: []meeting.ItemID{"tenders", "two"}}
	next, err := d.MeetingAdmin.CopyMeeting(m.id, desk.MeetingForm{Title: "Phiên sau"}, options)
	d.mustSucceed(err)
	d.waitFor("the copy", func() bool {
		v := d.Device.SessionView()
		return v.PendingCommandCount == 0 && len(v.Meetings[next].Agenda) == 2
	})

	s := d.Device.SessionView().Meetings[next]
	if got := s.RecusalsFor(s.Agenda[1], meeting.VotePlan{}); len(got) > 0 {
		t.Errorf("the second sub-item has %+v", got)
	}
}

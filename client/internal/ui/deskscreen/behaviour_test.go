package deskscreen

import (
	"slices"
	"strings"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/storage"
	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/meeting"
)

func TestNewMeetingByKeyboard(t *testing.T) {
	uitest.RequireDesktop(t)
	withDesk(t, "", draftView(), func(b harness) {
		b.press(i18n.T("desk.new_meeting"))
		if b.c.Focused() != b.field(0).Focusable() {
			t.Fatal("the cursor is not in the first field")
		}
		for i, text := range []string{"Giao ban tuần 49", "Giao ban", "Phòng họp B", "30-11-2026", "8h30", "", "11:00"} {
			if b.c.Focused() != b.field(i).Focusable() {
				t.Fatalf("Tab does not lead to field %d", i)
			}
			test.Type(b.c.Focused(), text)
			b.c.(interface{ FocusNext() }).FocusNext()
		}
		b.c.Focus(b.field(0).Focusable())
		b.c.Focused().TypedKey(&fyne.KeyEvent{Name: fyne.KeyReturn})
		b.wantCalls("create Giao ban tuần 49 08:30 - 11:00 · Thứ Hai, 30/11/2026", "open new")
		if b.s.desk == nil || b.s.stack.Depth() != 1 {
			t.Errorf("the new meeting's desk is not open: %d pages", b.s.stack.Depth())
		}
	})
}

// Tab visits every field and scrolls it into view, also on a small screen.
func TestTabScrollsFieldIntoView(t *testing.T) {
	uitest.RequireDesktop(t)
	withSizedDesk(t, "m", draftView(), fyne.NewSize(360, 640), func(b harness) {
		b.press(i18n.T("desk.edit_details"))
		for i := range 7 {
			f := b.field(i)
			if b.c.Focused() != f.Focusable() {
				t.Fatalf("Tab does not lead to field %d", i)
			}
			top := fyne.CurrentApp().Driver().AbsolutePositionForObject(f).Y
			if top < 64 || top+f.Size().Height > 640-72 {
				t.Errorf("field %d lies from %v to %v", i, top, top+f.Size().Height)
			}
			b.c.(interface{ FocusNext() }).FocusNext()
		}
	})
}

func TestInvalidFieldsShowErrors(t *testing.T) {
	withDesk(t, "", draftView(), func(b harness) {
		b.press(i18n.T("desk.new_meeting"))
		submitInvalidMeeting(b.s)
		b.wantCalls()
		for _, key := range []string{"desk.needed", "desk.date_bad", "desk.time_bad"} {
			if !b.showsText(i18n.T(key)) {
				t.Errorf("%s is not told", key)
			}
		}
		b.field(0).SetText("Giao ban")
		b.field(3).SetText("30/11/2026")
		b.field(4).SetText("14:00")
		b.field(6).SetText("13:00")
		b.press(i18n.T("desk.create"))
		b.wantCalls()
		if !b.showsText(i18n.T("desk.ends_before")) {
			t.Error("an end before the start is not told")
		}
	})
}

// A refusal keeps the form and its input. Escape asks before discarding input.
func TestInputSurvivesRefusalAndEscape(t *testing.T) {
	withDesk(t, "m", draftView(), func(b harness) {
		b.press(i18n.T("desk.edit_details"))
		b.r.code = "conflict"
		b.field(0).SetText("Phiên họp tháng 12")
		b.press(i18n.T("common.done"))
		if b.field(0).Text() != "Phiên họp tháng 12" || !b.showsText(i18n.Refusal("conflict")) {
			t.Fatal("the refusal is not told, or the text is gone")
		}
		b.s.Refresh()
		b.c.Focus(b.field(0).Focusable())
		b.focusedInput().TypedKey(&fyne.KeyEvent{Name: fyne.KeyEscape})
		if b.s.stack.Depth() != 1 || b.c.Overlays().Top() == nil {
			t.Fatal("Escape left the form without asking")
		}
		b.press(i18n.T("desk.stay"))
		b.r.code, b.r.calls = "", nil
		b.press(i18n.T("common.done"))
		b.wantCalls("describe Phiên họp tháng 12|Phiên họp thường kỳ|Phòng họp A, Trụ sở Ủy ban nhân dân thành phố|sir_madam|08:00 - 11:30 · Thứ Hai, 23/11/2026")
		if b.s.stack.Depth() != 0 {
			t.Error("the form stays after it was kept")
		}
	})
}

func TestEscapeLeavesAnUntouchedForm(t *testing.T) {
	withDesk(t, "m", draftView(), func(b harness) {
		b.press(i18n.T("desk.add_item"))
		b.focusedInput().TypedKey(&fyne.KeyEvent{Name: fyne.KeyEscape})
		if b.s.stack.Depth() != 0 || b.s.Back() {
			t.Error("the form is still there")
		}
	})
}

func TestAddItem(t *testing.T) {
	withDesk(t, "m", draftView(), func(b harness) {
		b.press(i18n.T("desk.add_item"))
		b.field(0).SetText("  Quy hoạch   vùng ")
		b.field(1).SetText("Sở Xây dựng")
		b.field(2).SetText("45 phút")
		b.press(i18n.T("common.add"))
		if !b.showsText(i18n.T("desk.minutes_bad", 1440)) {
			t.Error("minutes that are no number are not told")
		}
		b.field(2).SetText("45")
		b.tapCard(i18n.T("desk.no_reporter"))
		b.field(0).SetText("ha le") // without accents, in any order
		b.tapCard("Lê Thu Hà")
		b.tapIconButton(i18n.T("desk.kind_vote"))
		b.tapIconButton(i18n.T("desk.restrict"))
		b.tapCard(i18n.T("desk.audience"))
		b.tapCard("Nguyễn Văn Minh")
		b.tapCard("Trần Anh Tuấn")
		b.tapCard("Trần Anh Tuấn") // and not, after all
		b.press(i18n.T("common.done"))
		b.press(i18n.T("common.add"))
		b.wantCalls("add Quy hoạch vùng|Sở Xây dựng|ha|vote|45|true|[minh]")
	})
}

func TestEditItemAndItsAudience(t *testing.T) {
	withDesk(t, "m", draftView(), func(b harness) {
		b.tapCard("Nội dung trình Hội đồng nhân dân về dự toán ngân sách năm 2027")
		b.tapIconButton(i18n.T("common.edit"))
		b.tapIconButton(i18n.T("desk.kind_decide"))
		b.press(i18n.T("common.done"))
		b.tapIconButton(i18n.T("common.edit"))
		b.tapIconButton(i18n.T("desk.restrict"))
		b.press(i18n.T("common.done"))
		b.wantCalls("change i2: Nội dung trình Hội đồng nhân dân về dự toán ngân sách năm 2027|Sở Tài chính|ha|decide|30", "audience i2: true []")
	})
}

func TestMoveAndDeleteItems(t *testing.T) {
	withDesk(t, "m", draftView(), func(b harness) {
		b.tapCard("Đề án chuyển đổi số")
		b.tapIconButton(i18n.T("desk.up"))
		b.tapIconButton(i18n.T("desk.down"))
		b.tapIconButton(i18n.T("common.delete"))
		b.press(i18n.T("desk.delete_item"))
		b.tapCard("Công tác nhân sự")
		b.tapIconButton(i18n.T("desk.down"))
		b.wantCalls(`move i4 before "i3"`, `move i4 before "i6"`, "remove i4", `move i5 before ""`)
	})
}

func TestDocuments(t *testing.T) {
	withDesk(t, "m", draftView(), func(b harness) {
		b.tapCard("Nội dung trình Hội đồng nhân dân về dự toán ngân sách năm 2027")
		b.press(i18n.T("desk.add_documents"))
		b.press(i18n.T("desk.dismiss_file"))
		b.tapCard("Tờ trình 12/TTr-STC")
		b.press(i18n.T("common.down"))
		b.press(i18n.T("desk.rename"))
		b.field(0).SetText("Tờ trình về dự toán")
		b.press(i18n.T("common.done"))
		b.press(i18n.T("desk.replace"))
		b.tapCard("Phụ lục 1 Thu ngân sách")
		b.press(i18n.T("common.remove"))
		b.press(i18n.T("common.remove"))
		b.wantCalls("attach Báo cáo.pdf to i2", "attach Phụ lục.pdf to i2", "cancel u2", `move b of i2 before ""`, "rename b of i2: Tờ trình về dự toán|Tờ trình",
			"replace b of i2 by Báo cáo.pdf", "remove c of i2")
	})
}

// An upload can be retried after a network error, but not if the file is password-protected.
func TestRetryUpload(t *testing.T) {
	withDesk(t, "m", draftView(), func(b harness) {
		b.tapCard("Đề án chuyển đổi số")
		for _, row := range findAll[*widget.ProgressRow](b.c) {
			row.OnRetry()
		}
		b.wantCalls("retry u3")
		b.tapCard("Nội dung trình Hội đồng nhân dân về dự toán ngân sách năm 2027")
		for _, row := range findAll[*widget.ProgressRow](b.c) {
			if row.OnRetry != nil {
				t.Error("trying again is offered for what cannot help")
			}
		}
	})
}

// The row is updated in place, so its button can be pressed during the upload.
func TestProgressKeepsItsRow(t *testing.T) {
	withDesk(t, "m", draftView(), func(b harness) {
		b.tapCard("Nội dung trình Hội đồng nhân dân về dự toán ngân sách năm 2027")
		before := findAll[*widget.ProgressRow](b.c)[0]
		b.r.view.Uploads[0].Sent = 41_000_000
		b.r.view.Uploads[0].Stage = admin.UploadProcessing
		b.s.Refresh()
		if after := findAll[*widget.ProgressRow](b.c)[0]; after != before || !b.showsText(i18n.T("desk.reading_file")) {
			t.Error("the row was built anew, or stands still")
		}
	})
}

func TestDropFiles(t *testing.T) {
	uris := []fyne.URI{storage.NewFileURI("/tmp/3. Bao cao.pdf"), storage.NewFileURI("/tmp/Bảng.dwg"), storage.NewFileURI("/tmp/Tờ trình.PDF")}
	withDesk(t, "m", draftView(), func(b harness) {
		b.tapCard("Đề án chuyển đổi số")
		b.s.DropFiles(uris[1:])
		b.wantCalls("attach Tờ trình.PDF to i4")
		if !b.showsText(i18n.T("desk.unsupported_drop") + ": Bảng.dwg") {
			t.Error("the file that was not taken is not named")
		}
	})
	withSizedDesk(t, "m", draftView(), fyne.NewSize(360, 640), func(b harness) {
		b.s.DropFiles(uris)
		b.wantCalls()
		b.press(i18n.N("desk.files_send", 1)) // the other file matches no item
		b.wantCalls("attach 3. Bao cao.pdf to i3")
	})
	closed := draftView()
	closed.CanEdit, closed.CanAttach = false, false
	withDesk(t, "m", closed, func(b harness) {
		b.s.DropFiles(uris)
		b.wantCalls()
	})
}

// After the meeting has closed, signed scans and notices can still be added and removed. Earlier documents cannot be
// removed.
func TestAddDocumentsToClosedMeeting(t *testing.T) {
	closed := draftView()
	closed.CanEdit, closed.Phase = false, meeting.Closed
	scan := closed.Items[0].Documents[0]
	scan.ID, scan.Title, scan.AddedAfterClose = "scan", "Thông báo kết luận", true
	closed.Items[0].Documents = append(slices.Clone(closed.Items[0].Documents), scan)
	withDesk(t, "m", closed, func(b harness) {
		b.tapCard(closed.Items[0].Title)
		if !b.showsText(i18n.T("desk.add_documents")) {
			t.Error("nothing can be added")
		}
		b.tapCard(closed.Items[0].Documents[0].Title)
		if b.showsText(i18n.T("common.remove")) {
			t.Error("a document of the meeting can be removed")
		}
		b.s.Back()
		b.tapCard(scan.Title)
		if b.showsText(i18n.T("desk.replace")) {
			t.Error("it can be replaced")
		}
		b.press(i18n.T("common.remove"))
		b.press(i18n.T("common.remove"))
		b.wantCalls("remove scan of " + string(closed.Items[0].ID))
	})
}

func TestPublish(t *testing.T) {
	withDesk(t, "m", draftView(), func(b harness) {
		b.press(i18n.T("desk.publish"))
		b.press(i18n.T("desk.publish"))
		b.wantCalls() // an upload is still in progress
	})
	withDesk(t, "m", completeView(), func(b harness) {
		b.press(i18n.T("desk.publish"))
		b.wantCalls()
		b.press(i18n.T("desk.publish"))
		b.wantCalls("publish")
		if b.s.stack.Depth() != 0 {
			t.Error("the preview stays")
		}
	})
}

func TestChecksOpenTheirFix(t *testing.T) {
	withDesk(t, "m", draftView(), func(b harness) {
		b.tapCard(i18n.N("desk.lacking", 3))
		if b.s.desk.selected != "i4" {
			t.Errorf("chose %q", b.s.desk.selected)
		}
	})
	withDesk(t, "m", emptyView(), func(b harness) {
		b.tapCard(i18n.T("desk.lacking_time"))
		if len(findAll[*input.TextField](b.c)) != 7 {
			t.Error("the details' form is not open")
		}
	})
}

// This also holds if the item is already shown beside the agenda, and from the publish preview.
func TestEveryCheckTapHasVisibleEffect(t *testing.T) {
	withDesk(t, "m", draftView(), func(b harness) {
		b.tapCard(i18n.N("desk.lacking_reporter", 4))
		if !b.showsText(i18n.T("desk.item_presenter")) || b.s.stack.Depth() != 1 {
			t.Fatal("nobody can be chosen")
		}
		b.tapCard("Trần Anh Tuấn")
		if b.s.stack.Depth() != 0 || len(b.r.calls) != 1 || !strings.Contains(b.r.calls[0], "tuan") {
			t.Errorf("asked for %q", b.r.calls)
		}
		for _, want := range []meeting.ItemID{"i4", "i5", "i6", "i4"} {
			b.tapCard(i18n.N("desk.lacking", 3))
			if b.s.desk.selected != want || b.c.Focused() != fyne.Focusable(b.s.desk.addFilesButton) {
				t.Errorf("chose %q, want %q, and the keyboard where files come in", b.s.desk.selected, want)
			}
		}
		b.press(i18n.T("desk.publish"))
		b.tapCard(i18n.N("desk.lacking", 3))
		if b.s.stack.Depth() != 0 || b.s.desk.selected != "i5" {
			t.Error("the preview hides what the tap led to")
		}
	})
}

func TestParticipants(t *testing.T) {
	withDesk(t, "m", draftView(), func(b harness) {
		b.tapCard(i18n.T("desk.people"))
		b.press(i18n.T("desk.add_person"))
		b.tapIconButton(i18n.T("role.guest"))
		b.tapCard("Phạm Thị Ngọc Ánh")
		b.tapCard("Đỗ Văn Hưng")
		b.press(i18n.N("desk.add_count", 2))
		b.tapCard("Trần Anh Tuấn")
		b.tapIconButton(i18n.T("role.chair"))
		b.press(i18n.T("common.done"))
		b.tapCard("Nguyễn Quốc Bảo")
		b.tapIconButton(i18n.T("role.guest"))
		b.tapCard(i18n.T("desk.no_stand_in"))
		b.tapCard("Trần Anh Tuấn")
		b.press(i18n.T("common.done"))
		b.tapCard("Nguyễn Quốc Bảo")
		b.press(i18n.T("desk.remove_participant"))
		b.press(i18n.T("common.remove"))
		b.wantCalls("participant anh [guest] false ", "participant hung [guest] false ", "participant tuan [chair] true ", "participant bao [] false tuan", "remove participant bao")
	})
}

// The last secretary cannot be removed. The form shows the refusal.
func TestRefusedParticipantRemovalKeepsForm(t *testing.T) {
	withDesk(t, "m", draftView(), func(b harness) {
		b.tapCard(i18n.T("desk.people"))
		b.tapCard("Đỗ Thị Lan")
		b.r.code = "in_use"
		b.press(i18n.T("desk.remove_participant"))
		b.press(i18n.T("common.remove"))
		if b.s.stack.Depth() != 2 || !b.showsText(i18n.Refusal("in_use")) {
			t.Error("the refusal is not told")
		}
	})
}

func TestRoster(t *testing.T) {
	withDesk(t, "", draftView(), func(b harness) {
		b.press(i18n.T("desk.roster"))
		b.press(i18n.T("desk.add_person"))
		b.field(0).SetText("Vũ Thị Mai")
		b.field(1).SetText("Giám đốc")
		b.field(3).SetText("70")
		b.field(6).SetText("12345")
		b.press(i18n.T("common.add"))
		b.wantCalls() // the PIN is too short
		b.field(6).SetText("482913")
		b.press(i18n.T("common.add"))
		b.wantCalls("add person Vũ Thị Mai|Giám đốc||70|false|person PIN 6 digits")
		b.press(i18n.T("common.add")) // the request is pending, so nothing is sent twice
		if len(b.r.calls) != 1 {
			t.Fatal("sent twice")
		}
		b.r.pending[0]("weak_pin")
		if b.field(0).Text() != "Vũ Thị Mai" || !b.showsText(i18n.Refusal("weak_pin")) {
			t.Fatal("the refusal is not told, or the text is gone")
		}
		b.press(i18n.T("common.add"))
		b.r.pending[1]("")
		if !b.showsText("482 913") {
			t.Error("the PIN is not shown to be handed over")
		}
	})
}

func TestEditRosterPerson(t *testing.T) {
	withDesk(t, "", draftView(), func(b harness) {
		b.press(i18n.T("desk.roster"))
		b.field(0).SetText("do van hung")
		if n := len(findAll[*widget.Card](b.c)); n != 1 {
			t.Fatalf("%d people found", n)
		}
		b.tapCard("Đỗ Văn Hưng")
		b.press(i18n.T("common.edit"))
		b.field(1).SetText("Phó Giám đốc")
		b.press(i18n.T("common.done"))
		b.r.pending[0]("")
		b.press(i18n.T("desk.choose_pin"))
		b.field(0).SetText("730 281")
		b.press(i18n.T("common.save"))
		b.field(0).SetText("730281")
		b.press(i18n.T("common.save"))
		b.r.pending[1]("")
		b.press(i18n.T("common.done"))
		b.press(i18n.T("desk.remove_person"))
		b.press(i18n.T("common.remove"))
		b.r.pending[2]("last_secretary")
		if !b.showsText(i18n.Refusal("last_secretary")) {
			t.Error("the refusal is not told")
		}
		b.wantCalls("set person hung Đỗ Văn Hưng|Phó Giám đốc|60|false", `pin hung "" 730281`, "remove person hung")
	})
}

func TestResponseAfterCloseIsIgnored(t *testing.T) {
	withDesk(t, "", draftView(), func(b harness) {
		b.press(i18n.T("desk.roster"))
		b.press(i18n.T("desk.name_room"))
		b.field(0).SetText("Phòng họp B")
		b.press(i18n.T("common.done"))
		b.wantCalls("name room Phòng họp B")
		b.s.Close()
		b.r.pending[0]("")
		if b.s.stack.Depth() != 2 {
			t.Error("a closed desk went on")
		}
	})
}

func TestOnlyOwnMeetingsAreListed(t *testing.T) {
	withDesk(t, "", draftView(), func(b harness) {
		if b.showsText("Không phải thư ký ở đây") {
			t.Error("a meeting is listed that this person does not prepare")
		}
		b.tapCard("Phiên họp chuyên đề về đầu tư công")
		if !b.s.Back() {
			t.Error("no way back to the list")
		}
		b.s.DropFiles([]fyne.URI{storage.NewFileURI("/tmp/1.pdf")}) // no meeting is open any more
		b.wantCalls("open n", "leave n")
	})
}

package invite

import (
	"bytes"
	"net/mail"
	"os/exec"
	"slices"
	"strings"
	"testing"
	"time"

	ics "github.com/arran4/golang-ical"

	"phonghop/server/internal/notify/sendqueue"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
	"phonghop/test/prereq"
)

// sendingFixture sends the invitations of a meeting. The member "an" and the guest "moi" have an e-mail address.
type sendingFixture struct {
	t          *testing.T
	state      meeting.State
	edits      map[string]string
	deliveries []sendqueue.Delivery
}

func (f *sendingFixture) load() (Invitation, []Status) {
	f.t.Helper()
	people, previous, err := RecipientStatuses(f.state, addressesOf("an", "moi"), f.deliveries)
	if err != nil {
		f.t.Fatal(err)
	}

	inv := newInvitation(f.state, previous)
	inv.Revision = inv.Revision.WithEdits(f.edits)
	inv.IssuedFile = &sendqueue.Attachment{} // saves rendering the PDF
	return inv, people
}

// sendDue returns the e-mails that are due, by person, and records them as sent.
func (f *sendingFixture) sendDue() map[roster.PersonID]sendqueue.Message {
	f.t.Helper()
	inv, people := f.load()

	mailing, err := inv.BuildMailing("", sender, slices.DeleteFunc(people, func(p Status) bool { return !p.NeedsEmail(inv.Revision) }))
	if err != nil {
		f.t.Fatal(err)
	}

	out := map[roster.PersonID]sendqueue.Message{}
	for _, e := range mailing.Messages {
		out[e.Person] = e
		f.deliveries = append(f.deliveries, sendqueue.Delivery{
			Person:   e.Person,
			Address:  e.To.Address,
			State:    sendqueue.Sent,
			Metadata: e.Metadata,
		})
	}

	return out
}

func (f *sendingFixture) outdated() string {
	inv, people := f.load()
	var out []string
	for _, p := range people {
		if got := inv.DescribeInvitee(p, nil); got.Outdated {
			out = append(out, string(p.Person)+":"+strings.Join(got.Changes, ","))
		}
	}

	slices.Sort(out)
	return strings.Join(out, " ")
}

func (f *sendingFixture) changeItem(id meeting.ItemID, change func(*meeting.AgendaItem)) {
	item := f.state.Items[id]
	change(&item)
	f.state.Items[id] = item
}

func TestOnlyAffectedInviteesHoldAnOldVersion(t *testing.T) {
	for name, c := range map[string]struct {
		change func(*sendingFixture)
		want   string
	}{
		"title": {func(f *sendingFixture) { f.state.Title = "Họp" }, "an:title moi:title"},
		"item's title": {func(f *sendingFixture) {
			f.changeItem("b", func(i *meeting.AgendaItem) { i.Details.Title = "Khác" })
		}, "an:agenda moi:agenda,items"},
		"guest's items": {func(f *sendingFixture) { f.changeItem("b", func(i *meeting.AgendaItem) { i.Audience = nil }) }, "moi:items"},
		"chair": {func(f *sendingFixture) {
			f.state.People["minh"] = meeting.Participant{Person: "minh", Name: "Người khác", Roles: []meeting.Role{meeting.Chair}}
		}, "an:chair moi:chair"},
		"edited passage":  {func(f *sendingFixture) { f.edits = map[string]string{"p": "Mang theo báo cáo."} }, "an:wording moi:wording"},
		"removed invitee": {func(f *sendingFixture) { delete(f.state.People, "an") }, "an:cancelled"},
		"added invitee":   {func(f *sendingFixture) { f.state.People["x"] = meeting.Participant{Person: "x", Name: "X"} }, ""},
		"item postponed in a sitting": {func(f *sendingFixture) {
			f.state.Sittings = []meeting.Sitting{{}}
			f.changeItem("a", func(i *meeting.AgendaItem) { i.State = meeting.Postponed })
		}, ""},
	} {
		f := &sendingFixture{t: t, state: sampleMeeting()}
		f.sendDue()
		c.change(f)
		if got := f.outdated(); got != c.want {
			t.Errorf("%s: outdated = %q, want %q", name, got, c.want)
		}
		if sent := f.sendDue(); len(sent) != strings.Count(c.want, ":") || f.outdated() != "" {
			t.Errorf("%s: %d e-mails, then outdated = %q", name, len(sent), f.outdated())
		}
	}
}

// emailsOfEventfulMeeting returns the guest's e-mails about a meeting that changes in every way and is then cancelled.
func emailsOfEventfulMeeting(t *testing.T) (emails []sendqueue.Message, f *sendingFixture) {
	f = &sendingFixture{t: t, state: sampleMeeting()}
	guest := f.state.People["moi"]
	planned := f.state.Starts
	for _, change := range []func(){
		func() {},
		func() { f.changeItem("b", func(i *meeting.AgendaItem) { i.Audience = nil }) },
		func() { delete(f.state.People, "moi") },
		func() { f.state.People["moi"] = guest },
		func() {
			f.state.Starts = planned.AddDate(0, 0, 7)
			f.state.Ends = time.Time{}
			f.state.Rescheduled = meeting.RescheduleRecord{Starts: planned, Reason: "Chủ tịch đi công tác."}
		},
		func() {
			f.state.Starts = time.Time{}
			f.state.Rescheduled.PostponementReason = "Chờ ý kiến của tỉnh"
		},
		func() { f.state.Starts = planned.AddDate(0, 0, 14) },
		func() { f.state.Cancelled = meeting.CancellationRecord{Reason: "Bão số 9", At: planned} },
	} {
		change()
		emails = append(emails, f.sendDue()["moi"])
	}

	return emails, f
}

func TestStandInGetsTheInvitationUntilReleased(t *testing.T) { // [H34]
	f := &sendingFixture{t: t, state: sampleMeeting()}
	delete(f.state.People, "moi")
	f.sendDue()
	f.state.People["moi"] = meeting.Participant{Person: "moi", Name: "Ngô Văn Nam", StandInFor: "an"}
	if got := f.sendDue(); len(got) != 1 || !strings.Contains(got["moi"].Text, "Dự thay cho: "+f.state.People["an"].Name) {
		t.Errorf("after adding a stand-in: %+v", got)
	}

	delete(f.state.People, "moi")
	if got := f.sendDue(); len(got) != 1 || !strings.HasPrefix(got["moi"].Subject, "Thu hồi giấy mời") {
		t.Errorf("after releasing the stand-in: %+v", got)
	}
}

func TestEmailsExplainEachChange(t *testing.T) {
	emails, _ := emailsOfEventfulMeeting(t)
	for i, want := range [][2]string{
		{"Giấy mời: ", "Nội dung 2: Quy hoạch ven sông"},
		{"Thay đổi nội dung được mời dự: ", "Giấy mời này thay giấy mời đã gửi."},
		{"Thu hồi giấy mời: ", "xin thu hồi giấy mời"},
		{"Giấy mời: ", "trân trọng kính mời"},
		{
			"Thay đổi thời gian: ",
			"Lý do: Chủ tịch đi công tác.\nCuộc họp không diễn ra lúc 08 giờ 00, thứ Ba, ngày 24 tháng 11 năm 2026 như đã mời. Đề nghị đại biểu xác nhận lại",
		},
		{"Hoãn cuộc họp: ", "ngày 01 tháng 12 năm 2026. Lý do: Chờ ý kiến của tỉnh. Thời gian họp sẽ được thông báo sau."},
		{"Thay đổi thời gian: ", "ngày 08 tháng 12 năm 2026"},
		{"Hủy cuộc họp: ", "ngày 08 tháng 12 năm 2026. Lý do: Bão số 9."},
	} {
		if !strings.HasPrefix(emails[i].Subject, want[0]) || !strings.Contains(emails[i].Text, want[1]) {
			t.Errorf("e-mail %d lacks %q:\n%s\n%s", i, want, emails[i].Subject, emails[i].Text)
		}
	}
}

const printCalendars = `
import icalendar, sys
for c in icalendar.Calendar.from_ical(sys.stdin.buffer.read(), multiple=True):
    [e] = c.walk("VEVENT")
    assert not e.errors and e["DTSTAMP"] and e["SUMMARY"] and e.decoded("DTEND") > e.decoded("DTSTART")
    print(c["METHOD"], e["UID"], e["SEQUENCE"], e["STATUS"], e.decoded("DTSTART").date(), e["ORGANIZER"])
`

// RFC 5546 requires a higher SEQUENCE for each update and cancellation, and an ORGANIZER.
func TestCalendarsWithPythonICalendar(t *testing.T) {
	const python = "/usr/bin/python3"
	prereq.SkipOrFailIfMissing(t, exec.CommandContext(t.Context(), python, "-c", "import icalendar").Run())

	emails, f := emailsOfEventfulMeeting(t)
	var all []byte
	for _, e := range emails {
		all = append(all, e.Calendar...)
	}

	inv, _ := f.load()
	file, err := inv.BuildCalendarFile(mail.Address{})
	if err != nil {
		t.Fatal(err)
	}

	cmd := exec.CommandContext(t.Context(), python, "-c", printCalendars)
	cmd.Stdin = bytes.NewReader(append(all, file...))
	out, err := cmd.CombinedOutput()

	const want = `PUBLISH m@phonghop 1 CONFIRMED 2026-11-24
PUBLISH m@phonghop 2 CONFIRMED 2026-11-24
CANCEL m@phonghop 3 CANCELLED 2026-11-24
PUBLISH m.0.3@phonghop 4 CONFIRMED 2026-11-24
PUBLISH m.0.3@phonghop 5 CONFIRMED 2026-12-01
CANCEL m.0.3@phonghop 6 CANCELLED 2026-12-01
PUBLISH m.0.6@phonghop 7 CONFIRMED 2026-12-08
CANCEL m.0.6@phonghop 8 CANCELLED 2026-12-08
CANCEL m.0.6@phonghop 8 CANCELLED 2026-12-08 mailto:noreply@phonghop.invalid
`
	if got := strings.ReplaceAll(string(out), " mailto:vanphong@hailam.gov.vn", ""); err != nil || got != want {
		t.Errorf("%v:\n%s", err, out)
	}
}

func TestSequenceGrowsWithAgendaAfterTextCopy(t *testing.T) {
	f := &sendingFixture{t: t, state: sampleMeeting()}
	var copies Copies
	for _, form := range []string{protocol.InvitationAsText, protocol.InvitationAsCalendar} {
		copies = copies.With(newInvitation(f.state, copies.Latest(Revision{})), form, "")
	}

	f.changeItem("a", func(i *meeting.AgendaItem) { i.Details.Title = "Khác" })
	if held, got := copies[1].Revision, copies.Latest(Revision{}).Next(f.state, false); got.Sequence <= held.Sequence {
		t.Errorf("sequence %d after %d", got.Sequence, held.Sequence)
	}
}

// Thunderbird shows only the calendar part.
func TestCalendarDescriptionHasTheLetter(t *testing.T) { // [H34]
	emails, _ := emailsOfEventfulMeeting(t)
	for i, reason := range map[int]string{4: "Chủ tịch đi công tác", 5: "Chờ ý kiến của tỉnh", 7: "Bão số 9"} {
		_, value := parseEvent(t, emails[i].Calendar)
		if got := value(ics.ComponentPropertyDescription); !strings.HasPrefix(got, emails[i].Text) || !strings.Contains(got, reason) {
			t.Errorf("e-mail %d: DESCRIPTION = %s", i, got)
		}
	}
}

// Thunderbird ignores the SEQUENCE of a CANCEL, so only another UID keeps an old one from deleting the new date.
func TestUIDChangesOnlyAfterCancel(t *testing.T) { // [H34] [H35]
	for _, sendsEmail := range []bool{true, false} {
		f := &sendingFixture{t: t, state: sampleMeeting()}
		planned := f.state.Starts
		guest := f.state.People["moi"]
		var copies Copies
		for i, step := range []struct {
			change func()
			want   string
		}{
			{func() {}, "m@phonghop"},
			{func() { f.state.Place = "Hội trường" }, "m@phonghop"},
			{func() { delete(f.state.People, "moi") }, "m@phonghop"},
			{func() { f.state.People["moi"] = guest }, "m@phonghop"}, // only the guest's own UID changes
			{func() { f.state.Starts = planned.Add(time.Hour) }, "m@phonghop"},
			{func() {
				f.state.Starts = time.Time{}
				f.state.Rescheduled.Starts = planned
			}, "m@phonghop"},
			{func() { f.state.Starts = planned.Add(2 * time.Hour) }, "m.0.6@phonghop"},
			{func() { f.state.Place = "Phòng họp số 2" }, "m.0.6@phonghop"},
			{func() { f.state.Cancelled = meeting.CancellationRecord{Reason: "Bão", At: planned} }, "m.0.6@phonghop"},
		} {
			step.change()
			var email []byte
			if sendsEmail {
				email = f.sendDue()["an"].Calendar
			}

			inv, _ := f.load()
			inv = newInvitation(f.state, copies.Latest(inv.Previous))
			file, err := inv.BuildCalendarFile(sender)
			copies = copies.With(inv, protocol.InvitationAsCalendar, "")
			uid := []byte("\r\nUID:" + step.want + "\r\n")
			if err != nil || !bytes.Contains(file, uid) || email != nil && !bytes.Contains(email, uid) {
				t.Errorf("step %d: want %s; %v\n%s\n%s", i, step.want, err, file, email)
			}
		}
	}
}

func TestInviteeWhoGotOnlyTheSMSLearnsOfTheCancellation(t *testing.T) { // [H34]
	f := &sendingFixture{t: t, state: sampleMeeting()}
	delete(f.state.People, "moi")
	f.sendDue()
	texted := f.deliveries[0]
	texted.Channel = protocol.BySMS
	f.deliveries[0].State = sendqueue.Refused
	f.deliveries = append(f.deliveries, texted)

	f.state.Cancelled = meeting.CancellationRecord{Reason: "Bão", At: f.state.Starts}
	if got := f.sendDue()["an"].Short; !strings.HasPrefix(got, "Hủy họp 08:00 24/11: Phiên họp") {
		t.Errorf("SMS = %q", got)
	}
}

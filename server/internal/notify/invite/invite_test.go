package invite

import (
	"bytes"
	"net/mail"
	"slices"
	"strings"
	"testing"
	"time"

	ics "github.com/arran4/golang-ical"

	"phonghop/server/internal/notify/sendqueue"
	"phonghop/server/internal/officialdocs/generator"
	"phonghop/server/internal/officialdocs/record"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/workday"
)

var sender = mail.Address{Name: `Văn phòng UBND, thành phố "Hải Lam"`, Address: "vanphong@hailam.gov.vn"}

// sampleMeeting returns a meeting on a Tuesday at 08:00. It has a chair, a member, and a guest who is invited to one
// agenda item.
func sampleMeeting() meeting.State {
	return meeting.State{
		Description: meeting.Description{
			Title:  "Phiên họp thường kỳ tháng 11; nhiệm kỳ 2026-2031 của Ủy ban nhân dân thành phố Hải Lam",
			Place:  "Phòng họp số 1, tầng 2",
			Starts: time.Date(2026, 11, 24, 1, 0, 0, 0, time.UTC),
			Ends:   time.Date(2026, 11, 24, 4, 30, 0, 0, time.UTC),
		},
		Phase: meeting.Published,
		People: map[meeting.PersonID]meeting.Participant{
			"minh": {Person: "minh", Name: "Nguyễn Văn Minh", Position: "Chủ tịch", Member: true, Roles: []meeting.Role{meeting.Chair}},
			"an":   {Person: "an", Name: "Trần Thị An", Position: "Phó Chủ tịch", Member: true},
			"moi":  {Person: "moi", Name: "Vũ Thị Mời", Roles: []meeting.Role{meeting.Guest}},
		},
		Agenda: []meeting.ItemID{"a", "b", "c"},
		Items: map[meeting.ItemID]meeting.AgendaItem{
			"a": {ID: "a", Number: "1", Details: meeting.ItemDetails{Title: "Dự toán ngân sách"}},
			"b": {ID: "b", Number: "2", Details: meeting.ItemDetails{Title: "Quy hoạch ven sông"}, Audience: []meeting.PersonID{"moi"}},
			"c": {ID: "c", Number: "3", Restricted: true, Audience: []meeting.PersonID{"moi"}},
		},
		Contents: map[meeting.ItemID]meeting.Content{"c": {Details: meeting.ItemDetails{Title: "Công tác nhân sự"}}},
	}
}

func newInvitation(m meeting.State, previous Revision) Invitation {
	office := roster.State{Org: org.Apply(org.State{}, official.Office{Level: official.City, Place: "Hải Lam"}.Propose(org.State{}))}
	return Invitation{
		Data: generator.MeetingData{
			Room:    "Phòng họp số 1",
			Office:  office,
			Meeting: record.BuildPlannedMeeting(m),
			Zone:    workday.VietnamTimeZone,
		},
		State:    m,
		Meeting:  "m",
		Previous: previous,
		Revision: previous.Next(m, false),
		At:       time.Date(2026, 11, 20, 2, 0, 0, 0, time.UTC),
	}
}

func recipient(m meeting.State, id meeting.PersonID, lastSent Revision) Recipient {
	return Recipient{Participant: m.People[id], Address: string(id) + "@hailam.gov.vn", LastSent: lastSent}
}

// addressesOf gives e-mail addresses to some people.
func addressesOf(people ...roster.PersonID) func(roster.PersonID) string {
	return func(id roster.PersonID) string {
		if !slices.Contains(people, id) {
			return ""
		}
		return string(id) + "@hailam.gov.vn"
	}
}

// parseEvent parses a calendar with one event and returns a getter for its properties.
func parseEvent(t *testing.T, data []byte) (*ics.Calendar, func(ics.ComponentProperty) string) {
	t.Helper()
	c, err := ics.ParseCalendar(bytes.NewReader(data))
	if err != nil || len(c.Events()) != 1 {
		t.Fatalf("%v in %s", err, data)
	}

	return c, func(p ics.ComponentProperty) string {
		if got := c.Events()[0].GetProperty(p); got != nil {
			return got.Value
		}
		return ""
	}
}

func TestCalendarEntry(t *testing.T) {
	m := sampleMeeting()
	email, err := newInvitation(m, Revision{}).BuildEmail(sender, recipient(m, "an", Revision{}))
	if err != nil {
		t.Fatal(err)
	}

	c, value := parseEvent(t, email.Calendar)
	for p, want := range map[ics.ComponentProperty]string{
		ics.ComponentPropertyUniqueId: "m@phonghop", ics.ComponentPropertySequence: "1", ics.ComponentPropertyStatus: "CONFIRMED",
		ics.ComponentPropertyDtStart: "20261124T010000Z", ics.ComponentPropertyDtEnd: "20261124T043000Z",
		ics.ComponentPropertySummary: m.Title, ics.ComponentPropertyLocation: m.Place,
		ics.ComponentPropertyOrganizer: "mailto:vanphong@hailam.gov.vn", ics.ComponentPropertyAttendee: "",
	} {
		if got := value(p); got != want {
			t.Errorf("%s = %q, want %q", p, got, want)
		}
	}

	if email.CalendarMethod != "PUBLISH" || !strings.Contains(string(email.Calendar), "\r\nMETHOD:PUBLISH\r\n") {
		t.Errorf("the method is %s", email.CalendarMethod)
	}

	cn := c.Events()[0].GetProperty(ics.ComponentPropertyOrganizer).ICalParameters["CN"]
	if len(cn) != 1 || cn[0] != "Văn phòng UBND thành phố Hải Lam" {
		t.Errorf("the organizer is %q", cn)
	}
}

// Lines have at most 75 bytes, end with CRLF and never split a character.
func TestCalendarLineFolding(t *testing.T) {
	m := sampleMeeting()
	for range 60 { // moves a three-byte character through every position
		m.Place = strings.Repeat("ở", len(m.Title)%80)
		m.Title = "a" + m.Title

		data, err := newInvitation(m, Revision{}).BuildCalendarFile(sender)
		if err != nil {
			t.Fatal(err)
		}

		for line := range strings.SplitSeq(strings.TrimSuffix(string(data), "\r\n"), "\r\n") {
			if len(line) > 75 || strings.ContainsAny(line, "\r\n") || strings.ToValidUTF8(line, "") != line {
				t.Fatalf("%d bytes: %q", len(line), line)
			}
		}

		_, value := parseEvent(t, data)
		if value(ics.ComponentPropertySummary) != m.Title || value(ics.ComponentPropertyLocation) != m.Place {
			t.Fatal("title or place changed after folding and parsing")
		}
	}
}

func TestRevisionsUpdateOneCalendarEntry(t *testing.T) {
	m := sampleMeeting()
	first := Revision{}.Next(m, false)
	if again := first.Next(m, false); again != first {
		t.Errorf("Next without a change = %+v, want the same revision", again)
	}

	renamed := m
	renamed.Title = "Phiên họp"
	if again := first.Next(renamed, false); again.Sequence != first.Sequence+1 {
		t.Error("a title change did not increase the sequence number")
	}

	last := first
	for name, change := range map[string]func(*meeting.Description){
		"start": func(d *meeting.Description) { d.Starts = d.Starts.Add(time.Hour) },
		"end":   func(d *meeting.Description) { d.Ends = time.Time{} },
		"place": func(d *meeting.Description) { d.Place = "Hội trường" },
	} {
		change(&m.Description)
		next := last.Next(m, false)
		if next.Sequence != last.Sequence+1 {
			t.Errorf("after a change of the %s: %+v", name, next)
		}
		last = next
	}

	cancelled := last.Next(m, true)
	if cancelled.Sequence != last.Sequence+1 || cancelled.Next(m, false).Sequence != cancelled.Sequence+1 {
		t.Errorf("withdrawn: %+v", cancelled)
	}
}

func TestEmailAnnouncesChanges(t *testing.T) {
	m := sampleMeeting()
	first := Revision{}.Next(m, false)
	m.Starts = m.Starts.Add(24 * time.Hour)
	m.Place = "Hội trường"
	inv := newInvitation(m, first)

	moved, err := inv.BuildEmail(sender, recipient(m, "an", first))
	if err != nil {
		t.Fatal(err)
	}

	if !strings.HasPrefix(moved.Subject, "Thay đổi") ||
		!strings.Contains(moved.Text, "08 giờ 00, thứ Tư, ngày 25 tháng 11 năm 2026") ||
		!strings.Contains(moved.Text, "Hội trường") {
		t.Errorf("%s\n%s", moved.Subject, moved.Text)
	}

	_, value := parseEvent(t, moved.Calendar)
	if value(ics.ComponentPropertySequence) != "2" || value(ics.ComponentPropertyUniqueId) != "m@phonghop" {
		t.Errorf("moved.Calendar = %s", moved.Calendar)
	}

	// A person who was not invited before gets a normal invitation, not a notice that the meeting has changed.
	newcomer, err := inv.BuildEmail(sender, recipient(m, "moi", Revision{}))
	if err != nil || !strings.HasPrefix(newcomer.Subject, "Giấy mời: ") || strings.Contains(newcomer.Text, "thay đổi") {
		t.Errorf("%v, %s\n%s", err, newcomer.Subject, newcomer.Text)
	}
}

// The e-mail that withdraws an invitation cancels the recipient's calendar entry. It states the meeting time that was
// last sent to that recipient.
func TestWithdrawalCancelsCalendarEntry(t *testing.T) {
	m := sampleMeeting()
	first := Revision{}.Next(m, false)
	removed := recipient(m, "moi", first)
	delete(m.People, "moi")
	m.Starts = m.Starts.Add(time.Hour)
	inv := newInvitation(m, first)

	check := func(inv Invitation, who Recipient) {
		t.Helper()
		email, err := inv.BuildEmail(sender, who)
		if err != nil {
			t.Fatal(err)
		}

		_, value := parseEvent(t, email.Calendar)
		if email.CalendarMethod != "CANCEL" ||
			!email.NoAttachments ||
			value(ics.ComponentPropertyStatus) != "CANCELLED" ||
			value(ics.ComponentPropertySequence) != "2" ||
			value(ics.ComponentPropertyDtStart) != "20261124T010000Z" ||
			!strings.Contains(email.Text, "thu hồi giấy mời") ||
			!strings.Contains(email.Text, "08 giờ 00, thứ Ba") {
			t.Errorf("%s\n%s\n%s", email.Subject, email.Text, email.Calendar)
		}
	}

	check(inv, removed)
	m = sampleMeeting()
	inv = newInvitation(m, first)
	inv.Revision = first.Next(m, true)
	check(inv, recipient(m, "an", first))
	if s := inv.TextForSMSOrChat(); !strings.Contains(s, "thu hồi") {
		t.Error(s)
	}
}

func TestWithdrawingOnePersonDoesNotCancelMeeting(t *testing.T) {
	m := sampleMeeting()
	last := Revision{}
	var deliveries []sendqueue.Delivery

	send := func(withdraw bool) {
		t.Helper()
		people, previous, err := RecipientStatuses(m, addressesOf("an"), deliveries)
		if err != nil {
			t.Fatal(err)
		}

		inv := newInvitation(m, previous)
		inv.Revision = previous.Next(m, withdraw)
		people = slices.DeleteFunc(people, func(p Status) bool { return !p.NeedsEmail(inv.Revision) })

		sent, err := inv.BuildMailing("", sender, people)
		if err != nil || len(sent.Messages) != 1 {
			t.Fatalf("Mailing: %v, %d e-mails", err, len(sent.Messages))
		}

		email := sent.Messages[0]
		deliveries = append(deliveries, sendqueue.Delivery{
			Person:   email.Person,
			Address:  email.To.Address,
			State:    sendqueue.Sent,
			Metadata: email.Metadata,
		})
		if _, last, err = RecipientStatuses(m, addressesOf(), deliveries); err != nil {
			t.Fatal(err)
		}
	}

	send(false)
	an := m.People["an"]
	m.Starts = m.Starts.Add(time.Hour)
	delete(m.People, "an")
	send(false)
	if last.Cancelled || last.Sequence != 2 || !last.Starts.Equal(m.Starts) {
		t.Errorf("with one withdrawn: %+v", last)
	}

	m.People["an"] = an
	send(false)
	send(true)
	if !last.Cancelled {
		t.Errorf("with all withdrawn: %+v", last)
	}
}

func TestEmailBody(t *testing.T) {
	m := sampleMeeting()
	email, err := newInvitation(m, Revision{}).BuildEmail(sender, recipient(m, "moi", Revision{}))
	if err != nil {
		t.Fatal(err)
	}

	const want = `Kính gửi: Vũ Thị Mời

Ủy ban nhân dân thành phố Hải Lam trân trọng kính mời đại biểu dự Phiên họp.

Thời gian: 08 giờ 00, thứ Ba, ngày 24 tháng 11 năm 2026
Địa điểm: Phòng họp số 1, tầng 2
Chủ trì: Nguyễn Văn Minh, Chủ tịch

Nội dung mời đại biểu dự:
Nội dung 2: Quy hoạch ven sông
Nội dung 3

Giấy mời và chương trình ở tệp PDF kèm theo.
Đề nghị đọc tài liệu trong ứng dụng Phòng họp không giấy.
Đề nghị xác nhận dự họp trong ứng dụng Phòng họp không giấy.

Ủy ban nhân dân thành phố Hải Lam`
	if got := strings.ReplaceAll(email.Text, m.Title, "Phiên họp"); got != want {
		t.Errorf("text = %q, want %q", got, want)
	}

	if strings.Contains(email.Text+string(email.Calendar), "nhân sự") {
		t.Error("the e-mail reveals the title of a restricted item")
	}

	p, err := newInvitation(m, Revision{}).BuildPDFAttachment()
	if err != nil || !bytes.HasPrefix(p.Data, []byte("%PDF-")) {
		t.Errorf("p.Name = %s, err = %v", p.Name, err)
	}
}

func TestNoCalendarEntryWithoutStartTime(t *testing.T) {
	m := sampleMeeting()
	m.Starts = time.Time{}
	m.Ends = time.Time{}
	m.Place = ""

	email, err := newInvitation(m, Revision{}).BuildEmail(sender, recipient(m, "an", Revision{}))
	if err != nil || email.Calendar != nil || strings.Contains(email.Text, "tệp lịch") || strings.Contains(email.Text, "Thời gian") {
		t.Errorf("%v\n%s", err, email.Text)
	}

	const want = "Ủy ban nhân dân thành phố Hải Lam trân trọng kính mời đại biểu dự Phiên họp. Chủ trì: Nguyễn Văn Minh, Chủ tịch."
	if got := strings.ReplaceAll(newInvitation(m, Revision{}).TextForSMSOrChat(), m.Title, "Phiên họp"); got != want {
		t.Error(got)
	}
}

func TestShortTextNamesTheLastDay(t *testing.T) {
	m := sampleMeeting()
	m.Ends = m.Ends.AddDate(0, 0, 1)
	if got := newInvitation(m, Revision{}).TextForSMSOrChat(); !strings.Contains(got, "ngày 25 tháng 11") {
		t.Error(got)
	}
}

package window

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
	"phonghop/test/harness"
)

// maxClicksForFirstMeeting limits the effort of going from an empty data folder to a published meeting.
const maxClicksForFirstMeeting = 45

// The secretary's own files, as Excel and Word put them on the clipboard.
const (
	staffList = "STT\tHọ và tên\tChức vụ\tĐơn vị\r\n" +
		"1\tNguyễn Văn An\tChủ tịch UBND xã\t\r\n2\tTrần Thị Bình\tPhó Chủ tịch UBND xã\t\r\n3\tLê Văn Cường\tTrưởng phòng\tPhòng Kinh tế\r\n" +
		"4\tPhạm Thị Dung\tTrưởng phòng\tPhòng Văn hóa\r\n5\tVũ Minh Đức\tChánh Văn phòng\t\r\n6\tĐỗ Văn Giang\tTrưởng Công an\t\r\n" +
		"7\tNgô Văn Hải\tChỉ huy trưởng\t\r\n8\tBùi Thị Lan\tChủ tịch MTTQ\t\r\n9\tHồ Văn Nam\tHiệu trưởng\t\r\n10\tMai Thị Oanh\tTrưởng trạm\t\r\n"
	agendaTable = "TT\tThời gian\tNội dung\tNgười trình bày\r\n" +
		"1\t8h00 - 8h30\tBáo cáo tháng 12\tĐ/c Vũ Minh Đức\r\n2\t8h30 - 9h15\tDự toán ngân sách\tĐ/c Lê Văn Cường\r\n" +
		"3\t9h15 - 9h35\tKế hoạch Tết\tPhòng Văn hóa\r\n4\t9h35 - 10h\tQuy chế tiếp dân\tPhó Chủ tịch UBND xã\r\n"
	secretaryName, secretaryPIN = "Đinh Thu Vân", "583920"
)

// firstMeeting drives a secretary's window and counts the clicks. Every key or shortcut that is not typed text counts
// as a click, including the Ctrl+C in the other program. Scrolling does not count.
type firstMeeting struct {
	*scenario
	clicks int
	pins   string // the list of names and PINs that the secretary copied
}

// TestFirstMeetingTakesFewClicks starts with an empty data folder. It sets up the room, and prepares and publishes a
// meeting with 7 members, 3 guests, 4 items, 4 files, a vote and a document that a department hands in.
func TestFirstMeetingTakesFewClicks(t *testing.T) {
	m := &firstMeeting{
		scenario: &scenario{Env: newEnv(t), ctx: t.Context(), t: t, label: labelLookup(t), meetingTitle: "Phien hop thang 1"},
	}
	m.StepTimeout *= 4 // a new server compiles its PDF engine on the first upload

	downloads := filepath.Join(m.Dir, "home", "Downloads")
	if err := os.MkdirAll(downloads, 0o750); err != nil {
		t.Fatal(err)
	}

	for n, name := range []string{"1. Bao cao.pdf", "2. To trinh.pdf", "2. Phu luc.pdf", "Quy che tiep dan.pdf"} {
		if err := os.WriteFile(filepath.Join(downloads, name), onePagePDF(n), 0o600); err != nil {
			t.Fatal(err)
		}
	}

	t.Setenv("HOME", filepath.Dir(downloads)) // the file chooser starts there
	for _, s := range []step{
		{"the room is set up", m.setUpRoom},
		{"the secretary signs in", m.signIn},
		{"the meeting is created", m.createMeeting},
		{"the staff is pasted", m.pasteStaff},
		{"members and guests are added", m.addParticipants},
		{"the agenda is pasted", m.pasteAgenda},
		{"the files are added", m.addFiles},
		{"a document is requested", m.requestDocument},
		{"a vote is prepared", m.prepareVote},
		{"the meeting is published", m.publish},
		{"the handed-in document is accepted", m.acceptDocument},
		{"the server has it all", m.checkServer},
	} {
		m.run(s)
		if t.Failed() {
			return
		}
		t.Logf("%d clicks so far", m.clicks)
	}

	if m.clicks > maxClicksForFirstMeeting {
		t.Errorf("%d clicks, want at most %d", m.clicks, maxClicksForFirstMeeting)
	}
}

// counted returns a step that counts as one click.
func (m *firstMeeting) counted(do func() error) func() error {
	return func() error {
		m.clicks++
		return do()
	}
}

func (m *firstMeeting) click(text string, kind ...string) func() error {
	return m.counted(func() error { return m.secretary.Tap(m.ctx, text, kind...) })
}

func (m *firstMeeting) button(key string, values ...string) func() error {
	return m.click(m.label(key, values...), "widget.Button")
}

func (m *firstMeeting) key(name string) func() error {
	return m.counted(m.pressKeys(m.secretary, name))
}

func (m *firstMeeting) see(text string) func() error { return m.waitForText(m.secretary, text) }

func (m *firstMeeting) copyInOtherProgram(text string) func() error {
	return m.counted(func() error { return m.secretary.SetClipboard(m.ctx, text) })
}

// clickCheckbox clicks the checkbox of the table row with the given text.
func (m *firstMeeting) clickCheckbox(rowText string, withShift bool) func() error {
	return m.counted(func() error {
		row, err := m.secretary.Find(m.ctx, rowText, "table.rowView")
		if err != nil {
			return err
		}
		row.W = 44
		if withShift {
			return m.secretary.ShiftClick(m.ctx, row.Centre())
		}
		return m.secretary.Click(m.ctx, row.Centre())
	})
}

// guarded returns a step that presses a button that ignores presses during its first second on screen.
func (m *firstMeeting) guarded(key string, values ...string) func() error {
	return func() error { return runAll(waitUntilButtonAcceptsInput, m.button(key, values...)) }
}

// setUpRoom fills in the setup page as a browser would. The first field has the focus; each further field takes a Tab,
// and sending takes an Enter.
func (m *firstMeeting) setUpRoom() error {
	page, err := m.StartServerWithSetupPage(m.ctx, map[string]string{
		"room":      "UBND xã Tân An",
		"secretary": secretaryName,
		"pin":       secretaryPIN,
		"again":     secretaryPIN,
	})

	m.clicks += strings.Count(page, "<input")
	if err == nil && (m.clicks == 0 || !strings.Contains(page, "autofocus")) {
		return errors.New("the setup page has no focused field")
	}

	return err
}

func (m *firstMeeting) signIn() (err error) {
	m.clicks++ // picking the room from the list, which needs multicast
	m.secretary, err = m.OpenWindow(
		m.ctx,
		harness.WindowSpec{Name: "secretary", Role: "secretary", Width: 1366, Height: 768},
		"--server",
		m.API.Address.URL(),
		"--data",
		filepath.Join(m.Dir, "secretary"),
	)
	if err != nil {
		return err
	}

	return runAll(
		m.button("join.fingerprint_same"),
		m.click(m.label("signin.own")),
		m.see(secretaryName),
		m.typeText(m.secretary, secretaryPIN),
		m.key("Return"),
	)
}

func (m *firstMeeting) createMeeting() error {
	write := func(text string) func() error { return m.typeText(m.secretary, text) }
	return runAll(
		m.button("desk.new_meeting"),
		m.see(m.label("desk.create")),
		write(m.meetingTitle),
		m.click(m.label("desk.place_hint")),
		write("Hoi truong"),
		m.key("Tab"),
		write(time.Now().AddDate(0, 0, 30).Format("2/1/2006")),
		m.key("Tab"),
		write("8h"),
		m.key("Tab"),
		write("10h"),
		m.key("Return"),
	)
}

func (m *firstMeeting) pasteStaff() error {
	return runAll(
		m.button("desk.step_people"),
		m.copyInOtherProgram(staffList),
		m.button("desk.paste_people"),
		m.button("desk.paste_add.other", "10"),
		m.see(m.label("desk.paste_pins")),
		m.waitUntilTextGone(m.secretary, "/10"),
		m.button("desk.copy_list"),
		m.see(m.label("desk.copied")),
		func() (err error) {
			m.pins, err = m.secretary.Clipboard(m.ctx)
			return err
		},
		m.button("common.done"),
	)
}

func (m *firstMeeting) addParticipants() error {
	return runAll(
		m.clickCheckbox("Nguyễn Văn An", false),
		m.clickCheckbox("Ngô Văn Hải", true),
		m.button("desk.members_with_chairman", "Nguyễn Văn An"),
		m.see(m.label("desk.did_people.other", "7")),
		m.clickCheckbox(m.label("desk.not_participants"), false),
		m.button("role.whole_meeting_guest"),
		m.see(m.label("desk.did_people.other", "3")),
		m.screenshot("participants"),
	)
}

func (m *firstMeeting) pasteAgenda() error {
	return runAll(
		m.copyInOtherProgram(agendaTable),
		m.button("desk.step_agenda"),
		m.see(m.label("desk.add_items.other", "4")),
		m.screenshot("paste"),
		m.button("desk.add_items.other", "4"),
	)
}

func (m *firstMeeting) addFiles() error {
	return runAll(
		m.button("desk.documents"),
		m.click(m.label("desk.add_documents")),
		m.see("Quy che tiep dan.pdf"),
		m.button("files.all"),
		m.button("desk.files_send.other", "4"),
		m.see(m.label("desk.files_sort")),
		m.screenshot("files"),
		m.guarded("desk.files_send.other", "4"),
		m.see(m.label("desk.did_documents.other", "4")),
	)
}

// requestDocument accepts the proposed person and deadline.
func (m *firstMeeting) requestDocument() error {
	return runAll(
		m.click("Kế hoạch Tết"),
		m.see(m.label("agenda.item", "3")),
		m.button("approving.ask"),
		m.see(m.label("approving.due")),
		m.key("Return"),
	)
}

// prepareVote accepts the proposed kind and rule.
func (m *firstMeeting) prepareVote() error {
	return runAll(m.click("Quy chế tiếp dân"), m.see(m.label("agenda.item", "4")),
		m.button("vote.desk.add"), m.see(m.label("vote.desk.question")), m.typeText(m.secretary, "Thong qua quy che"),
		m.screenshot("vote"), m.button("common.save"), m.see(m.label("desk.paste_agenda")), m.screenshot("editor"))
}

func (m *firstMeeting) publish() error {
	return runAll(
		m.button("desk.step_send"),
		m.see(m.label("desk.channel_app")),
		m.screenshot("invitation"),
		m.guarded("desk.next_step", ""),
		m.guarded("desk.send_as_is"),
		m.see(m.label("desk.did_publish")),
	)
}

// screenshot returns a step that saves the window in SCREENSHOT_DIR, if that variable is set.
func (m *firstMeeting) screenshot(name string) func() error {
	return func() error {
		if dir := os.Getenv("SCREENSHOT_DIR"); dir != "" {
			m.saveScreenshots(dir, name)
		}
		return nil
	}
}

// signInThroughAPI signs a person in, and returns the session and the published meeting as that person sees it.
func (m *firstMeeting) signInThroughAPI(
	ctx context.Context,
	name, pin string,
) (api *harness.Client, id string, state meeting.State, err error) {
	api = m.API.NewSession()
	var room protocol.RoomInfo
	if err = api.Call(ctx, http.MethodGet, "/v1/room", nil, &room); err != nil {
		return nil, "", state, err
	}

	for _, p := range room.People {
		if p.Name == name {
			err = api.SignIn(ctx, harness.Person{ID: string(p.ID), PIN: pin})
		}
	}

	if err == nil {
		err = m.WaitFor(ctx, "the meeting is published", func(ctx context.Context) (bool, error) {
			id, _ = api.PublishedMeeting(ctx)
			return id != "", nil
		})
	}

	if err == nil {
		state, err = api.MeetingState(ctx, id)
	}

	return api, id, state, err
}

// handIn submits a document as the head of a department, with the PIN that the secretary copied.
func (m *firstMeeting) handIn() error {
	const name = "Phạm Thị Dung"
	_, row, _ := strings.Cut(m.pins, name)
	row, _, _ = strings.Cut(row, "\n")

	api, id, state, err := m.signInThroughAPI(m.ctx, name, strings.ReplaceAll(row[strings.LastIndex(row, "\t")+1:], " ", ""))
	if err != nil {
		return err
	}

	var file protocol.UploadResponse
	if err := api.Call(m.ctx, http.MethodPost, "/v1/documents?name=Ke+hoach.pdf", onePagePDF(9), &file); err != nil {
		return err
	}

	return api.SendCommand(m.ctx, id, meeting.Submit{Item: state.Agenda[2], Submission: "s1", Hash: file.Hash, Name: file.Name})
}

func (m *firstMeeting) acceptDocument() error {
	waiting := m.label("approving.waits")
	return runAll(m.handIn, m.see(waiting), m.button("chair.read"), m.button("approving.accept"), m.waitUntilTextGone(m.secretary, waiting))
}

func (m *firstMeeting) checkServer() error {
	api, id, _, err := m.signInThroughAPI(m.ctx, secretaryName, secretaryPIN)
	if err != nil {
		return err
	}

	want := []string{
		"7 members, 3 guests, chair Nguyễn Văn An",
		"Vũ Minh Đức, 30 min, 1 files, 0 votes",
		"Lê Văn Cường, 45 min, 2 files, 0 votes",
		"Phạm Thị Dung, 20 min, 1 files, 0 votes",
		"Trần Thị Bình, 25 min, 1 files, 1 votes",
	}

	var got []string
	err = m.WaitFor(m.ctx, "the server has the meeting", func(ctx context.Context) (bool, error) {
		state, err := api.MeetingState(ctx, id)
		got = summarize(state)
		return slices.Equal(got, want), err
	})
	if err != nil {
		return fmt.Errorf("got %q, want %q: %w", got, want, err)
	}

	return nil
}

// summarize returns one line about the participants and one per item.
func summarize(s meeting.State) []string {
	members := 0
	guests := 0
	chair := ""
	for _, p := range s.People {
		if p.Member {
			members++
		}
		if p.IsGuest() {
			guests++
		}
		if p.HasRole(meeting.Chair) {
			chair += p.Name
		}
	}

	lines := []string{fmt.Sprintf("%d members, %d guests, chair %s", members, guests, chair)}
	for _, id := range s.Agenda {
		i := s.Items[id]
		content := s.Contents[id]
		lines = append(lines, fmt.Sprintf("%s, %d min, %d files, %d votes",
			s.People[i.Details.Reporter].Name, i.Minutes, len(content.Documents), len(content.Votes)))
	}

	return lines
}

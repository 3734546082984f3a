package web_test

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/gorilla/websocket"

	"phonghop/server/internal/auth/audit"
	"phonghop/server/internal/jobs"
	"phonghop/server/servertest"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/security"
	"phonghop/shared/domain/task"
	"phonghop/shared/domain/workday"
	"phonghop/shared/keypin"
	"phonghop/shared/protocol"
)

// reportTime connects from another machine, with a clock that is right.
func (d *testDevice) reportTime() {
	d.t.Helper()
	dialer := websocket.Dialer{TLSClientConfig: keypin.ClientConfig(keypin.New(d.room.Fingerprint))}

	ws, resp, err := dialer.Dial("wss"+d.room.URL[len("https"):]+"/v1/socket",
		http.Header{"Authorization": {"Bearer " + d.token}, "X-Forwarded-For": {"192.0.2.7"}})
	if err != nil {
		d.t.Fatal(err)
	}
	defer func() {
		_ = resp.Body.Close()
		_ = ws.Close()
	}()

	(&testWebSocket{t: d.t, ws: ws}).send(protocol.Message{
		Type:     protocol.TypeHello,
		Version:  protocol.Version,
		ClientID: "tablet",
		Now:      d.room.Now(),
	})

	_, _, _ = ws.ReadMessage() // the welcome, or the end of the connection if the time was set
}

func (d *testDevice) clockProblem() protocol.ClockProblem {
	d.t.Helper()
	var list protocol.Meetings
	if code := d.callJSON("GET", "/v1/meetings", nil, &list); code != http.StatusOK {
		d.t.Fatalf("the meeting list: %d", code)
	}
	if list.Maintenance == nil {
		return ""
	}

	return list.Maintenance.Clock
}

func (d *testDevice) setClock(to time.Time) {
	d.t.Helper()
	if code := d.callJSON("PUT", "/v1/clock", protocol.SetClockRequest{Now: to}, nil); code != http.StatusNoContent {
		d.t.Fatalf("set the clock: %d", code)
	}
}

func restartWithClockError(r *servertest.Room, downtime, systemError time.Duration) {
	r.Stop()
	r.AdvanceClock(downtime)
	r.SetSystemClockError(systemError)
	r.Start()
}

// runJobs does once what the server does by itself because of a date.
func runJobs(t *testing.T, r *servertest.Room) {
	t.Helper()
	services := r.Services()
	all := append(services.Erasure.Jobs(), services.AuditRetentionJob(), jobs.Job{Run: services.LockUnusedAccounts})
	for _, job := range all {
		if err := services.NewJobRunner(nil).RunOnce(t.Context(), job); err != nil {
			t.Fatal(err)
		}
	}
}

func auditActions(t *testing.T, r *servertest.Room) (out []string) {
	t.Helper()
	records, err := r.Services().AuditLog.Find(t.Context(), audit.Query{OldestFirst: true, Limit: 1000})
	if err != nil {
		t.Fatal(err)
	}

	for _, record := range records {
		out = append(out, record.What)
	}

	return out
}

// newClockFixture returns a room at 17:00 with a published meeting, and a written poll that ends in a week.
func newClockFixture(t *testing.T) *officialFixture {
	r := servertest.OpenSQLite(t, t.TempDir(), time.Date(2031, 11, 24, 17, 0, 0, 0, workday.VietnamTimeZone))
	r.AddOffice()
	f := &officialFixture{t: t, room: r, meetingID: testMeetingID}
	f.secretary, _, _ = prepareMeeting(t, r)
	f.chair = newSignedInDevice(t, r, servertest.Chair)
	f.delegate = newSignedInDevice(t, r, servertest.Delegate)
	f.draftPoll("poll")
	f.chair.runCommand("poll", meeting.SendConsultation{Submission: 1})

	return f
}

func (f *officialFixture) draftPoll(id string) {
	for _, cmd := range []meeting.Command{
		meeting.Create{Description: meeting.Description{Title: "Kế hoạch", Purpose: meeting.ForOpinions}},
		meeting.PlanConsultation{Title: "Kế hoạch", Questions: []string{"Thông qua"}, Workdays: 5},
		meeting.SetParticipant{
			Participant: meeting.Participant{Person: servertest.Chair, Member: true, Roles: []meeting.Role{meeting.Chair}},
		},
		meeting.SetParticipant{Participant: meeting.Participant{Person: servertest.Delegate, Member: true}},
		meeting.SubmitConsultation{},
	} {
		f.secretary.runCommand(id, cmd)
	}
}

func (f *officialFixture) state(id string) meeting.State {
	f.t.Helper()
	s, err := f.room.Services().Registry.Meetings().UnfilteredState(f.t.Context(), id)
	if err != nil {
		f.t.Fatal(err)
	}
	return s
}

// checkMinutesHaveTimes checks the start and the end in the minutes.
func (f *officialFixture) checkMinutesHaveTimes(start, end time.Time) {
	f.t.Helper()
	text := f.secretary.wordText(f.t, "/v1/meetings/"+f.meetingID+"/reports/minutes.docx")
	for _, at := range []time.Time{start, end} {
		if want := datefmt.LongTime(at.In(workday.VietnamTimeZone)); !strings.Contains(text, want) {
			f.t.Errorf("the minutes lack %q:\n%s", want, text)
		}
	}

	if want := datefmt.LongDate(start.In(workday.VietnamTimeZone)); !strings.Contains(text, want) {
		f.t.Errorf("the minutes lack %q:\n%s", want, text)
	}
}

// The server starts in the morning with a wrong clock, and the sitting begins before anybody corrects it.
func TestStartWithAWrongClock(t *testing.T) { // [E13] [E15] [E16]
	for name, systemError := range map[string]time.Duration{
		"7 hours ahead": 7 * time.Hour, "a month ahead": 31 * oneDay, "46 days ahead": 46 * oneDay, "a year ahead": 366 * oneDay,
		"7 hours behind": -7 * time.Hour, "reset to 2001": -30 * 365 * oneDay,
	} {
		for _, needsRestart := range []bool{false, true} {
			t.Run(fmt.Sprintf("%s, restart %t", name, needsRestart), func(t *testing.T) {
				t.Parallel()
				holdSittingWithWrongClock(t, systemError, needsRestart)
			})
		}
	}
}

func holdSittingWithWrongClock(t *testing.T, systemError time.Duration, isFixedByRestart bool) {
	f := newClockFixture(t)
	r := f.room
	unused := f.secretary.upload("unused.pdf", servertest.PDF("unused", 1))
	before := auditActions(t, r)
	deadline := f.state("poll").Ends
	runJobs(t, r)
	restartWithClockError(r, 15*time.Hour, systemError)
	runJobs(t, r)
	f.chair.reportTime()
	f.delegate.reportTime()
	if got := f.secretary.clockProblem(); !got.IsDoubt() || f.delegate.clockProblem() != "" {
		t.Errorf("the desk is told %q; members must be told nothing", got)
	}

	start := r.Now()
	f.chair.runCommand(testMeetingID, meeting.OpenSitting{})
	r.AdvanceClock(25 * time.Minute)
	f.delegate.runCommand("poll", meeting.AnswerConsultation{Ballots: []poll.Ballot{{Marks: []int{0}}}})

	if isFixedByRestart {
		restartWithClockError(r, 20*time.Minute, 0)
		f.chair.reportTime()
		f.delegate.reportTime()
	} else {
		f.secretary.setClock(r.Now())
	}

	r.AdvanceClock(2 * time.Hour)
	f.chair.runCommand(testMeetingID, meeting.Close{})
	f.checkMinutesHaveTimes(start, r.Now())
	if s := f.state("poll"); !s.AcceptsAnswers(r.Now()) || s.AcceptsAnswers(deadline) || !s.HasAnswered(servertest.Delegate) {
		t.Errorf("the poll is closed, has another deadline, or lacks the answer: %+v", s.ConsultationQuestions())
	}
	if number := f.scan(minutesRef, 1).Number; number.Serial != 1 || number.Date != "2031-11-25" {
		t.Errorf("the minutes have the number %+v", number)
	}

	runJobs(t, r)
	if after := auditActions(t, r); !slices.Equal(after[:len(before)], before) || slices.Contains(after, protocol.AuditLogPruned) ||
		(!isFixedByRestart && !slices.Contains(after, protocol.AuditClockSet)) {
		t.Errorf("the audit log was %q and is %q", before, after)
	}

	if _, err := r.Services().Documents.Document(t.Context(), unused.Hash); err != nil {
		t.Errorf("yesterday's upload: %v", err)
	}
}

func TestNobodyIsLockedByAWrongClock(t *testing.T) { // [E13]
	r := servertest.New(t)
	err := r.Services().Registry.Roster().Do(t.Context(), roster.Actor{IsOwner: true}, roster.SetProfile{Profile: security.Level2})
	if err != nil {
		t.Fatal(err)
	}

	runJobs(t, r)
	for _, goWrong := range []func(){
		func() { r.SetSystemClockError(46 * oneDay) },
		func() { restartWithClockError(r, time.Minute, 46*oneDay) },
	} {
		goWrong()
		runJobs(t, r)
		if len(r.Services().Registry.Roster().State().Locked) > 0 {
			t.Fatalf("locked: %v", r.Services().Registry.Roster().State().Locked)
		}
	}
}

func TestSystemClockJumpsDuringASitting(t *testing.T) { // [E13] [E14]
	for _, jump := range []time.Duration{-7 * time.Hour, 31 * oneDay} {
		f := newClockFixture(t)
		r := f.room
		socket := f.chair.connect()
		start := r.Now()
		f.chair.runCommand(testMeetingID, meeting.OpenSitting{})
		r.SetSystemClockError(jump)
		r.AdvanceClock(11 * time.Minute)
		got := f.secretary.clockProblem()

		code := socket.waitForClose()
		if got != protocol.ClockJumped || code != protocol.CloseServerRestart {
			t.Errorf("the desk is told %q, and the sockets get %d", got, code)
		}

		f.chair.runCommand(testMeetingID, meeting.Close{})
		f.chair.reportTime()
		if f.secretary.clockProblem() != protocol.ClockSystemDiffers || !f.state("poll").AcceptsAnswers(r.Now()) {
			t.Errorf("after a device has agreed, the desk is told %q, or the poll is closed", f.secretary.clockProblem())
		}

		f.checkMinutesHaveTimes(start, r.Now())
	}
}

func TestPollEndsAfterTetOnceDevicesAgree(t *testing.T) { // [E14] [Q17]
	f := newClockFixture(t)
	restartWithClockError(f.room, 12*oneDay, 0)
	f.room.AdvanceClock(time.Hour)
	onServerHost := f.secretary.dial()
	onServerHost.send(protocol.Message{Type: protocol.TypeHello, Version: protocol.Version, ClientID: "desk", Now: f.room.Now()})
	onServerHost.readUntil(protocol.TypeWelcome)
	f.chair.reportTime()
	if f.secretary.clockProblem() != protocol.ClockUnverified || f.state("poll").ConsultationStage() != meeting.StageOpen {
		t.Fatalf("with one device, the desk is told %q, or the poll is closed", f.secretary.clockProblem())
	}

	f.delegate.reportTime()
	if f.secretary.clockProblem() != "" {
		t.Fatalf("with two devices, the desk is told %q", f.secretary.clockProblem())
	}
	if s := f.state("poll"); !s.AcceptsAnswers(f.room.Now().Add(9*time.Minute)) || s.AcceptsAnswers(f.room.Now().Add(11*time.Minute)) {
		t.Errorf("the poll does not end in ten minutes: %+v", s.ConsultationQuestions())
	}
}

func TestDatesAreNotJudgedInDoubt(t *testing.T) { // [E13]
	f := newClockFixture(t)
	f.draftPoll("second")
	f.secretary.runCommand(testMeetingID, meeting.Reschedule{Starts: f.room.Now().Add(9 * oneDay), Reason: "Nghỉ Tết"})
	restartWithClockError(f.room, 9*oneDay, -30*365*oneDay)
	f.delegate.runCommand(testMeetingID, meeting.RecordPresence{As: attendance.Present})
	send := protocol.CommandRequest{Client: "c", Command: "send", Body: encodeCommand(t, meeting.SendConsultation{Submission: 1})}
	f.chair.expectError("POST", "/v1/meetings/second/commands", send, http.StatusConflict, string(meeting.ClockInDoubt))
	restartWithClockError(f.room, time.Hour, 366*oneDay)

	assign := task.Assign{
		Ref:         task.Ref{Task: "t1"},
		Description: "Báo cáo",
		Assignee:    task.Party{Person: servertest.Delegate},
		Due:         f.room.Now().Add(9 * oneDay).Format(time.DateOnly),
	}
	if m := f.secretary.connect().taskCommand(servertest.Secretary, "k1", assign); m.Type != protocol.TypeCommandDone {
		t.Errorf("a task that is due in nine days: %+v", m)
	}
}

func TestWrongClockLocksNoGuestAndSendsNoReminder(t *testing.T) { // [E13] [U15]
	f := newClockFixture(t)
	_, guest := addOutsider(f.secretary)
	f.secretary.connect().taskCommand(servertest.Secretary, "k1", task.Assign{
		Ref:         task.Ref{Task: "t1"},
		Description: "Báo cáo",
		Assignee:    task.Party{Person: servertest.Delegate},
		Due:         f.room.Now().Add(9 * oneDay).Format(time.DateOnly),
	})

	f.room.SetAddresses()
	f.room.DeliverNotices()
	restartWithClockError(f.room, time.Hour, 21*oneDay)
	if sent := f.room.DeliverNotices(); len(sent) > 0 || !guest.isSignedIn() {
		t.Errorf("the guest is signed out, or reminders were sent: %q", sent)
	}

	f.room.AdvanceClock(2 * oneDay)
	if guest.isSignedIn() {
		t.Error("the guest's account does not expire on the monotonic clock")
	}

	f.secretary.setClock(f.room.Now())
	f.room.AdvanceClock(19 * oneDay)
	if f.room.DeliverNotices()[servertest.Delegate] == "" {
		t.Error("no reminder follows once the day has really come")
	}
}

func TestNumberingInDoubtAsksForTheDate(t *testing.T) { // [O6]
	f := newClockFixture(t)
	restartWithClockError(f.room, 15*time.Hour, 366*oneDay)
	f.chair.runCommand(testMeetingID, meeting.OpenSitting{})
	f.chair.runCommand(testMeetingID, meeting.Close{})
	f.approve(minutesRef, 1)

	f.secretary.expectError(
		"POST",
		f.path(minutesRef, "/number"),
		protocol.NumberOfficial{Version: 1},
		http.StatusConflict,
		string(meeting.ClockInDoubt),
	)

	number := f.step(f.secretary, minutesRef, "/number", protocol.NumberOfficial{Version: 1, Date: "2031-11-25"}).Number
	f.secretary.setClock(f.room.Now())
	if got := f.status(f.secretary, minutesRef).Document.Latest().Number; got != number || f.register("") != "minutes 1 approved" {
		t.Errorf("the number was %+v and is %+v; register: %s", number, got, f.register(""))
	}
}

func TestSecretsKeepTheirNumbersWhenTheTimeStepsBack(t *testing.T) { // [A27]
	r := servertest.New(t)
	secretary, _, _ := prepareMeeting(t, r)
	secretary.callJSON("PUT", "/v1/independent-lan", protocol.LANDeclaration{Declared: true}, nil)
	hash := secretary.attachMarked(meeting.Handling{Grade: meeting.GradeSecret})
	secretary.setClock(r.Now().Add(-time.Hour))
	secretary.makeConfidential(hash, meeting.Handling{})
	var register protocol.SecretRegister
	secretary.callJSON("GET", "/v1/secret-register", nil, &register)
	if len(register.Entries) != 2 || !register.Entries[0].At.After(register.Entries[1].At) {
		t.Errorf("the first entry is not number 1: %+v", register.Entries)
	}
}

func TestSessionsKeepTheirLifetime(t *testing.T) { // [E13] [E16]
	for _, systemError := range []time.Duration{366 * oneDay, -366 * oneDay} {
		r := servertest.New(t)
		old := newSignedInDevice(t, r, servertest.Chair)

		// A clock that is behind resumes at its last good time. A session of that very millisecond would count as begun in doubt.
		r.AdvanceClock(time.Minute)
		restartWithClockError(r, 9*oneDay, systemError)
		admin := newSignedInDevice(t, r, servertest.Secretary)
		admin.setClock(r.Now())

		for _, step := range []struct {
			days               time.Duration
			isOldIn, isAdminIn bool
		}{{0, true, true}, {20, true, true}, {2, false, true}, {9, false, false}} {
			r.AdvanceClock(step.days * oneDay)
			if old.isSignedIn() != step.isOldIn || admin.isSignedIn() != step.isAdminIn {
				t.Fatalf("with an error of %v, the sessions do not last 30 days: %+v", systemError, step)
			}
		}
	}
}

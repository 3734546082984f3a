package officetest

import (
	"bufio"
	"cmp"
	"fmt"
	"io"
	"net/http"
	"os"
	"os/exec"
	"strings"
	"testing"
	"time"

	"phonghop/server/servertest"
	"phonghop/shared/discovery"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/workday"
	"phonghop/shared/protocol"
	"phonghop/test/harness"
)

// These variables make the test binary run as the server, with a data directory and a start time in RFC 3339.
const envDataDir, envStartTime = "PHONGHOP_TEST_OFFICE_DATA", "PHONGHOP_TEST_OFFICE_TIME"

// readyPrefix starts the line that the server prints when it has started or has set its clock. Its URL follows.
const readyPrefix = "ready at "

// The people of the commune. All have the PIN servertest.PIN.
const (
	secretary = servertest.Secretary // the room's administrator; not a member
	chair     = servertest.Chair
	deputy    = servertest.Delegate
	guest     = servertest.Guest // not a member
	police    = "police"
	military  = "military"
	finance   = "finance"
)

// members are the members of the People's Committee.
var members = []meeting.PersonID{chair, deputy, police, military, finance}

// openRoom opens the room in dir, or creates it. The server's clock starts at now.
type openRoom func(t *testing.T, dir string, now time.Time) *servertest.Room

func openCommune(t *testing.T, dir string, now time.Time) *servertest.Room {
	room := servertest.OpenSQLite(t, dir, now)
	if _, known := room.Services().Registry.Roster().State().People[police]; !known {
		for _, p := range []roster.Person{
			{ID: police, Name: "Phạm Văn Dũng", Position: "Trưởng Công an xã", Unit: "Công an xã", Order: 6},
			{ID: military, Name: "Hoàng Minh Sơn", Position: "Chỉ huy trưởng", Unit: "Ban Chỉ huy quân sự", Order: 7},
			{ID: finance, Name: "Ngô Thị Hạnh", Position: "Trưởng phòng", Unit: "Phòng Kinh tế", Order: 8},
		} {
			p.Kind = roster.KindPerson
			if err := room.Services().AddPerson(t.Context(), p, servertest.PIN); err != nil {
				t.Fatal(err)
			}
		}
	}

	return room
}

// startOffice starts a server process, which runs the calling test again. In that process, it serves and does not return.
func startOffice(t *testing.T, now time.Time, open openRoom) *office {
	if os.Getenv(envDataDir) != "" {
		runServer(t, open)
		t.SkipNow() // ends only the server process; the parent runs the test
	}
	o := &office{t: t, testName: t.Name(), dir: t.TempDir(), now: now}
	t.Cleanup(o.kill)
	o.start()
	return o
}

// runServer serves the room until it is killed or its input ends. Each line of input sets the clock.
func runServer(t *testing.T, open openRoom) {
	parse := func(s string) time.Time {
		at, err := time.Parse(time.RFC3339, s)
		if err != nil {
			t.Fatal(err)
		}
		return at
	}

	room := open(t, os.Getenv(envDataDir), parse(os.Getenv(envStartTime)))
	fmt.Println(readyPrefix + room.URL)
	for lines := bufio.NewScanner(os.Stdin); lines.Scan(); {
		room.AdvanceClock(parse(lines.Text()).Sub(room.Now()))
		fmt.Println(readyPrefix + room.URL)
	}
}

// office is a server process and its users. Its methods fail the test on any error.
type office struct {
	t   *testing.T // of the current step
	dir string     // the server's data directory
	now time.Time  // the last time given to setTime

	testName string
	pins     map[meeting.PersonID]string // of the people whose PIN is not servertest.PIN

	process *exec.Cmd
	input   io.Writer
	output  *bufio.Scanner
	address discovery.Address // changes at every start
	clients map[meeting.PersonID]*harness.Client
}

func (o *office) must(err error) {
	o.t.Helper()
	if err != nil {
		o.t.Fatal(err)
	}
}

func (o *office) start() {
	o.t.Helper()
	self, err := os.Executable()
	o.must(err)
	o.process = exec.Command(self, "-test.run=^"+o.testName+"$") //nolint:gosec,noctx // the test binary, which kill ends

	// The server's clock has run on since it was set, so add a margin to keep it from going back.
	o.now = o.now.Add(10 * time.Minute)
	o.process.Env = append(os.Environ(), envDataDir+"="+o.dir, envStartTime+"="+o.now.Format(time.RFC3339))
	o.process.Stderr = os.Stderr
	o.input, err = o.process.StdinPipe()
	o.must(err)
	output, err := o.process.StdoutPipe()
	o.must(err)
	o.must(o.process.Start())
	o.output = bufio.NewScanner(output)
	o.clients = map[meeting.PersonID]*harness.Client{}
	o.waitUntilReady()
}

func (o *office) waitUntilReady() {
	o.t.Helper()
	var other []string
	for o.output.Scan() {
		if url, ok := strings.CutPrefix(o.output.Text(), readyPrefix); ok {
			var err error
			o.address, err = discovery.ParseAddress(url)
			o.must(err)
			return
		}
		other = append(other, o.output.Text())
	}

	o.t.Fatalf("the server exited:\n%s", strings.Join(other, "\n"))
}

// kill kills the server without letting it clean up.
func (o *office) kill() {
	if o.process != nil && o.process.Process != nil {
		_ = o.process.Process.Kill()
		_ = o.process.Wait() // reports the signal
	}
}

// date returns a time of 2027 in Vietnam.
func date(month time.Month, day, hour, minute int) time.Time {
	return time.Date(2027, month, day, hour, minute, 0, 0, workday.VietnamTimeZone)
}

// setTime moves the server's clock forward to at. People sign in again on a new day.
func (o *office) setTime(at time.Time) {
	o.t.Helper()
	if at.Before(o.now) {
		o.t.Fatalf("cannot set the clock back from %v to %v", o.now, at)
	}
	if at.YearDay() != o.now.YearDay() {
		clear(o.clients)
	}

	o.now = at
	_, err := fmt.Fprintln(o.input, at.Format(time.RFC3339))
	o.must(err)
	o.waitUntilReady()
}

// as returns a client that is signed in as the person. Do not keep it across setTime or a restart.
func (o *office) as(person meeting.PersonID) *harness.Client {
	o.t.Helper()
	if o.clients[person] == nil {
		o.clients[person] = harness.NewClient(o.address)
		o.must(o.clients[person].SignIn(o.t.Context(), harness.Person{ID: string(person), PIN: cmp.Or(o.pins[person], servertest.PIN)}))
	}
	return o.clients[person]
}

// call sends a request as the person; see harness.Client.Call.
func (o *office) call(person meeting.PersonID, method, path string, request, response any) {
	o.t.Helper()
	o.must(o.as(person).Call(o.t.Context(), method, path, request, response))
}

// send sends commands to a meeting as the person.
func (o *office) send(person meeting.PersonID, meetingID string, commands ...meeting.Command) {
	o.t.Helper()
	o.must(o.as(person).SendCommands(o.t.Context(), meetingID, commands...))
}

// state returns the part of a meeting that the person may read.
func (o *office) state(person meeting.PersonID, meetingID string) meeting.State {
	o.t.Helper()
	s, err := o.as(person).MeetingState(o.t.Context(), meetingID)
	o.must(err)
	return s
}

// upload uploads a fake PDF as the person and returns its hash.
func (o *office) upload(person meeting.PersonID, title string, pages int) string {
	o.t.Helper()
	var file protocol.UploadResponse
	o.call(person, http.MethodPost, "/v1/documents?name=tai-lieu.pdf", servertest.PDF(title, pages), &file)
	return file.Hash
}

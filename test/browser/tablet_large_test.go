package browser

import (
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/chromedp"

	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

const (
	largeMeetingSize, smallMeetingSize = 528, 30

	smallMeeting subject = "30 people"

	// checkInTail includes the saving of the meeting's state in the cost of a check-in.
	checkInTail = 2 * time.Second
)

var (
	rowOpenLarge = &row{
		"The secretary opens a meeting of 528, its participants and its roll call, ms (main / all)",
		smallMeeting,
		true,
		3,
		0,
	}
	rowIdleLarge    = &row{"CPU per idle minute with that roll call open, ms (main / all)", smallMeeting, true, 1.5, 0}
	rowCheckInLarge = &row{"One check-in with that roll call open, ms (main / all)", smallMeeting, true, 1.5, 0}
)

// measureLargeMeeting compares the secretary's work in a large and a small meeting. Each measurement has its own server
// and browser, because only the first opening builds everything.
func (tb *tabletBench) measureLargeMeeting(b *testing.B, binDir string) {
	for _, slowdown := range slowdowns() {
		for _, s := range []subject{ours, smallMeeting} {
			b.Run(fmt.Sprintf("%s %vx", s, slowdown), func(b *testing.B) {
				size := map[subject]int{ours: largeMeetingSize, smallMeeting: smallMeetingSize}[s]
				r := &readerBench{
					tabletBench: tb,
					subject:     s,
					deviceName:  devicesFlag.selected[0],
					srv:         startServerWithPeople(b, binDir, size),
				}

				r.meter = newMeter(newTab(b, startFullBrowser(b, r.srv), benchDevices[r.deviceName]))
				r.setSessionCookie(r.srv.personWithRole("secretary"))
				r.visit(r.srv.proxyURL + "/?desk")
				r.waitUntilReadyForOffline()
				r.waitForControl(button("home.open_documents"))
				r.attach()
				r.throttle(slowdown)
				r.measureOpening()
				r.measureCheckIns()
				r.measureIdleMinute()
			})
		}
	}
}

func (r *readerBench) measureOpening() {
	sum := values{0, 0}
	for i, c := range []control{button("home.open_documents"), {"button", label("agenda.people") + " ·"}, button("desk.tab_proceedings")} {
		var opening span
		at := r.waitForControl(c)
		recorded := r.recordRow(fmt.Sprint("open", i), func() { _, opening = r.step(func() { r.tap(at.x+at.w/2, at.y+at.h/2) }) })
		cost := recorded.cost(opening)
		progress("%s: %v", c.name, cost)
		sum[0], sum[1] = sum[0]+cost[1], sum[1]+cost[2]
	}

	r.report(rowOpenLarge, sum...)
}

// measureCheckIns opens the sitting, and checks in members from the top of the list after most others.
func (r *readerBench) measureCheckIns() {
	people := slices.Collect(maps.Values(r.srv.meetingState().People))
	slices.SortFunc(people, func(a, b meeting.Participant) int { return a.Order - b.Order })

	var late, early []meeting.PersonID
	for _, p := range people {
		if p.Member && p.Roles == nil && len(late) < *stepsFlag {
			late = append(late, p.Person)
		} else if len(early) < len(people)*3/4 {
			early = append(early, p.Person)
		}
	}

	r.srv.signInChair()
	r.srv.sendAsChair(meeting.OpenSitting{}, meeting.SetItemState{Item: r.srv.meetingState().Agenda[0], To: meeting.Running})
	r.srv.signInAs("secretary")
	r.srv.sendAsChair(meeting.RecordPresence{People: early, As: attendance.Present})
	time.Sleep(checkInTail)
	r.settle()
	spans := make([]span, len(late))

	recorded := r.recordRow("check-in", func() {
		for i, who := range late {
			spans[i].from = time.Now()
			r.srv.sendAsChair(meeting.RecordPresence{People: []meeting.PersonID{who}, As: attendance.Present})
			r.do("wait", chromedp.Sleep(checkInTail))
			r.settle()
			spans[i].to = time.Now()
		}
	})

	present := fmt.Sprint(r.srv.meetingState().Quorum(poll.Rule{}).Present, "/")
	r.waitFor("the roll call counts "+present, func() bool {
		return strings.Contains(eval[string](r.browserTab, `mirror.textContent`), present)
	})
	r.saveScreenshot("roll-call-" + string(r.subject))
	r.report(rowCheckInLarge, recorded.medianCost(spans)[1:]...)
}

// measureIdleMinute lasts a whole minute, so that it includes each periodic update once.
func (r *readerBench) measureIdleMinute() {
	callCDP(r.browserTab, page.StopScreencast, cdp.Empty{})
	var idle span
	recorded := r.recordRow("idle", func() {
		idle.from = time.Now()
		time.Sleep(time.Minute)
		idle.to = time.Now()
	})
	r.report(rowIdleLarge, recorded.cost(idle)[1:]...)
}

// startServerWithPeople starts the server in binDir with the sample, whose published meeting has size participants. No
// meeting has documents, so that no download disturbs a measurement.
func startServerWithPeople(t testing.TB, binDir string, size int) *testServer {
	t.Helper()
	program := filepath.Join(binDir, "phonghop-server")
	prepared := cachedDir(t, fmt.Sprintf("people-%d-%s", size, time.Now().Format(time.DateOnly)), func(dir string) {
		runShell(t, `rm -rf "$1/../people-$3-"*; mkdir -m 700 "$1/data"; "$2" demo --data "$1/data" --json >"$1/people.json"`,
			dir, program, fmt.Sprint(size))
		srv := servePrepared(t, program, dir)
		srv.signInAs("secretary")
		srv.removeAllDocuments()
		srv.growMeeting(size)
		srv.stop()
	})

	dir := t.TempDir()
	runShell(t, `cp -a "$1/." "$2"`, prepared, dir)
	srv := servePrepared(t, program, dir)
	srv.signInChair()
	srv.waitUntilServerIsIdle()

	return srv
}

func (srv *testServer) removeAllDocuments() {
	var all protocol.Meetings
	srv.call("GET", "/v1/meetings", nil, &all)
	defer func(id string) { srv.meetingID = id }(srv.meetingID)

	for _, m := range all.Meetings {
		srv.meetingID = m.ID
		if m.Phase == string(meeting.Closed) {
			continue
		}
		for item, content := range srv.meetingState().Contents {
			for _, d := range content.Documents {
				srv.sendAsChair(meeting.RemoveDocument{Item: item, Document: d.ID})
			}
		}
	}
}

// growMeeting adds members, each with another name and position, until the meeting has size participants.
func (srv *testServer) growMeeting(size int) {
	family := []string{"Nguyễn", "Trần", "Lê", "Phạm", "Hoàng", "Võ", "Đặng"}
	middle := []string{"Văn", "Thị", "Hữu", "Thị Ngọc", "Quốc", "Minh", "Thanh", "Đức"}
	given := []string{"Ánh", "Bảo", "Cường", "Dũng", "Hưởng", "Khôi", "Liên", "Nguyệt", "Phương", "Thắng", "Yến"}
	for n := len(srv.meetingState().People); n < size; n++ {
		p := roster.Person{
			ID:       roster.PersonID(fmt.Sprint("member-", n)),
			Order:    500,
			Position: fmt.Sprint("Chủ tịch Ủy ban nhân dân phường ", n),
			Name:     family[n%len(family)] + " " + middle[n%len(middle)] + " " + given[n%len(given)],
		}
		srv.call("POST", "/v1/people", protocol.CreatePersonRequest{Person: p, PIN: "739182"}, nil)
		srv.sendAsChair(meeting.SetParticipant{Participant: meeting.Participant{Person: p.ID, Member: true}})
	}
}

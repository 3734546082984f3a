package officetest

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"phonghop/server/internal/officialdocs"
	"phonghop/server/internal/officialdocs/decree30"
	"phonghop/server/internal/officialdocs/generator"
	"phonghop/server/servertest"
	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/seating"
	"phonghop/shared/domain/task"
	"phonghop/shared/protocol"
)

// commune is a server in the test's process, with a People's Committee of five members, a head of office and two halls. Its secretary
// is also the administrator. Methods without an error fail the test.
type commune struct {
	*servertest.Room
	t     *testing.T
	scans int
}

var hallSeats = map[roster.HallID]int{"small": 12, "large": 60}

func newCommune(t *testing.T) *commune {
	c := &commune{Room: openCommune(t, t.TempDir(), date(time.January, 4, 8, 0)), t: t}
	c.hire(headOfOffice, "Lê Quang Huy", "Chánh Văn phòng")

	office := official.Office{Level: official.Commune, Place: "Tân Minh", Chairman: chair, HeadOfOffice: headOfOffice}
	change := office.Propose(c.roster().Org)
	change.Renaming.IsCorrection = true
	change.Bodies[0].Members = append(change.Bodies[0].Members, org.Membership{Person: deputy, Role: org.ViceChairman})
	for _, who := range members[2:] {
		change.Bodies[0].Members = append(change.Bodies[0].Members, org.Membership{Person: who})
	}
	c.change(roster.ChangeOrg{Change: change})

	for id, seats := range hallSeats {
		c.change(roster.SetHall{ID: id, Name: "Hội trường " + string(id), Plan: &seating.Plan{Shape: seating.Rows, Seats: seats}})
	}

	return c
}

func (c *commune) must(err error) {
	c.t.Helper()
	if err != nil {
		c.t.Fatalf("%s: %v", c.today(), err)
	}
}

// refused fails the test unless err is a refusal with a code.
func (c *commune) refused(code meeting.Code, err error) {
	c.t.Helper()
	if err == nil || !strings.Contains(err.Error(), string(code)) {
		c.t.Fatalf("%s: got %v, want %s", c.today(), err, code)
	}
}

func (c *commune) today() org.Date { return org.DateOf(c.Now()) }

func (c *commune) wait(days int) { c.AdvanceClock(time.Duration(days) * 24 * time.Hour) }

func (c *commune) roster() roster.State { return c.Services().Registry.Roster().State() }

func (c *commune) change(cmd roster.Command) {
	c.t.Helper()
	c.must(c.Services().Registry.Roster().Do(c.t.Context(), roster.Actor{Person: secretary}, cmd))
}

func (c *commune) hire(id meeting.PersonID, name, title string) {
	c.t.Helper()
	c.change(roster.SetPerson{Person: roster.Person{ID: id, Name: name, Position: title, Order: 10 + len(c.roster().People)}})
}

// endMembership gives a person's open membership of the Committee a last day.
func (c *commune) endMembership(who meeting.PersonID, last org.Date) {
	c.t.Helper()
	b := c.roster().Org.Bodies[official.CommitteeBody]
	b.Members = slices.Clone(b.Members)
	for i, m := range b.Members {
		if m.Person == who && m.Until == "" {
			b.Members[i].Until = last
		}
	}
	c.change(roster.ChangeOrg{Change: org.Change{Bodies: []org.Body{b}}})
}

// endTerms is like endMembership, and also ends the person's positions. It hands nothing over.
func (c *commune) endTerms(who meeting.PersonID, last org.Date) {
	c.t.Helper()
	c.endMembership(who, last)

	var change org.Change
	for _, p := range c.roster().Org.PositionsOf(who) {
		if p.Until == "" {
			change.RemovedPositions = append(change.RemovedPositions, p)
			p.Until = last
			change.Positions = append(change.Positions, p)
		}
	}
	c.change(roster.ChangeOrg{Change: change})
}

func (c *commune) elect(m org.Membership) {
	c.t.Helper()
	b := c.roster().Org.Bodies[official.CommitteeBody]
	b.Members = append(slices.Clone(b.Members), m)
	c.change(roster.ChangeOrg{Change: org.Change{Bodies: []org.Body{b}}})
}

func (c *commune) holdings(of roster.Holder) []roster.Holding {
	c.t.Helper()
	all, err := c.Services().Registry.Handovers().Holdings(c.t.Context(), secretary, of)
	c.must(err)
	return all
}

// handOver passes on the holdings that match, and returns the refusals.
func (c *commune) handOver(cmd roster.HandOver, match func(roster.Holding) bool) map[string]string {
	c.t.Helper()
	for _, h := range c.holdings(cmd.From) {
		if match(h) {
			cmd.Holdings = append(cmd.Holdings, h.ID())
		}
	}

	refused, err := c.Services().Registry.Handovers().HandOver(c.t.Context(), roster.Actor{Person: secretary}, cmd)
	c.must(err)
	return refused
}

func everything(roster.Holding) bool { return true }

func fromTo(from, to meeting.PersonID) roster.HandOver {
	return roster.HandOver{From: roster.Holder{Person: from}, To: roster.Holder{Person: to}, Leaves: true}
}

func (c *commune) awaitedHandovers() []protocol.AwaitedHandover {
	c.t.Helper()
	all, err := c.Services().Registry.Handovers().Awaited(c.t.Context())
	c.must(err)
	return all
}

func (c *commune) do(id string, who meeting.PersonID, commands ...meeting.Command) {
	c.t.Helper()
	for _, cmd := range commands {
		if err := c.Execute(id, who, cmd); err != nil {
			c.t.Fatalf("%s: %s of %s in %s: %v", c.today(), cmd.Kind(), who, id, err)
		}
	}
}

func (c *commune) meeting(id string) meeting.State {
	c.t.Helper()
	s, err := c.Services().Registry.Meetings().UnfilteredState(c.t.Context(), id)
	c.must(err)
	return s
}

// call publishes a session of the Committee in the small hall, with one item that the head of finance presents.
func (c *commune) call(id string, inDays int) {
	c.t.Helper()
	c.do(id, secretary, meeting.Create{Description: meeting.Description{
		Title:  "Phiên họp " + id,
		Hall:   "small",
		Starts: c.Now().AddDate(0, 0, inDays).Add(-time.Hour),
		Body:   official.CommitteeBody,
	}})
	c.do(id, secretary,
		meeting.AddItem{ID: "plan", Type: meeting.ItemDiscuss, Details: meeting.ItemDetails{Title: "Kế hoạch", Unit: "Phòng Kinh tế"}},
		meeting.Publish{})
}

// hold records that a meeting has just been held, with everybody on its list.
func (c *commune) hold(id string, presiding meeting.PersonID) {
	c.t.Helper()
	c.do(id, secretary, meeting.RecordSitting{Closes: true, SittingRecorded: meeting.SittingRecorded{
		Sitting: 1,
		Started: c.Now().Add(-time.Hour),
		Ended:   c.Now().Add(-time.Minute),
		Chairs:  []meeting.PersonID{presiding},
	}})

	for who := range c.meeting(id).People {
		c.do(id, secretary, meeting.CorrectAttendance{Sitting: 1, Person: who, As: attendance.Present})
	}
	c.do(id, secretary, meeting.RecordConclusion{Item: "plan", Text: "Thống nhất kế hoạch."})
}

func (c *commune) assign(id task.ID, from, to meeting.PersonID) error {
	return c.ExecuteTask(from, task.Assign{Ref: task.Ref{Task: id}, Description: "Việc " + string(id), Assignee: task.Party{Person: to}})
}

func (c *commune) openTasks() []task.Task {
	c.t.Helper()
	all, err := c.Services().Registry.Tasks().ListOpen(c.t.Context())
	c.must(err)
	return all
}

func (c *commune) data(id string) generator.MeetingData {
	c.t.Helper()
	data, err := c.OfficialDocs().MeetingData(c.t.Context(), id)
	c.must(err)
	return data
}

// text returns the heading and the passages of a generated document.
func (c *commune) text(doc decree30.Document, err error) string {
	c.t.Helper()
	c.must(err)

	lines := []string{strings.Join(doc.Head.Issuer, " ")}
	for _, p := range doc.Passages() {
		lines = append(lines, p.Text)
	}

	return strings.Join(lines, "\n")
}

// paper is an official document of a commune.
type paper struct {
	*commune
	officialdocs.ID
}

func (c *commune) paper(id string, kind official.Kind) paper {
	return paper{c, officialdocs.ID{Meeting: id, Ref: meeting.OfficialRef{Type: kind}}}
}

func (p paper) latest() official.Version {
	return p.meeting(p.Meeting).OfficialDocument(p.Ref).Latest()
}

func (p paper) status(who meeting.PersonID) protocol.OfficialStatus {
	p.t.Helper()
	status, err := p.OfficialDocs().Status(p.t.Context(), who, p.ID)
	p.must(err)
	return status
}

// listedStep returns the step that a person's list of meetings shows.
func (p paper) listedStep(who meeting.PersonID) official.Step {
	catalog := p.Services().Registry.Catalog()
	for _, m := range append(catalog.Meetings(string(who)), catalog.Received(string(who))...) {
		for _, n := range m.Official {
			if m.ID == p.Meeting && n.Kind == p.Ref.Type {
				return n.Step
			}
		}
	}

	return official.StepNone
}

func (p paper) submit() error {
	return p.OfficialDocs().Submit(p.t.Context(), secretary, p.ID, protocol.SubmitOfficial{Version: max(1, p.latest().Version)})
}

func (p paper) approve(who meeting.PersonID) error {
	file := protocol.OfficialFile{Version: p.latest().Version, Hash: p.latest().File.Hash}
	return p.OfficialDocs().Approve(p.t.Context(), who, p.ID, protocol.Approval{OfficialFile: file})
}

// number takes the next number, with a date or else today's.
func (p paper) number(day org.Date) error {
	return p.OfficialDocs().Number(p.t.Context(), secretary, p.ID, protocol.NumberOfficial{Version: p.latest().Version, Date: string(day)})
}

// issue attaches a scan to the numbered version, and issues it.
func (p paper) issue() error {
	p.scans++
	v := p.latest()
	scan := p.Upload(secretary, "scan.pdf", servertest.PDF(fmt.Sprint("scan ", p.scans), 1))
	issue := protocol.IssueOfficial{Version: v.Version, Hash: scan, Reason: servertest.ScanReason}

	return errors.Join(
		p.OfficialDocs().AttachScan(p.t.Context(), secretary, p.ID, protocol.OfficialFile{Version: v.Version, Hash: scan}),
		p.OfficialDocs().Issue(p.t.Context(), secretary, p.ID, issue))
}

// chooseSigner starts a new version if the present one is approved, and gives it a signer.
func (p paper) chooseSigner(who meeting.PersonID, title string) {
	p.t.Helper()
	if v := p.latest(); v.IsFrozen() {
		p.do(p.Meeting, secretary, meeting.CorrectOfficial{OfficialRef: p.Ref, Version: v.Version, Reason: "Đổi người ký"})
	}

	issuing := p.meeting(p.Meeting).OfficialIssuing(p.Ref, p.roster(), p.today())
	issuing.Signer = who
	issuing.Capacity = []org.CapacityLine{{Title: title}}
	settings := protocol.ConfigureOfficial{Version: max(1, p.latest().Version), Settings: official.Settings{Issuing: issuing}}
	p.must(p.OfficialDocs().Configure(p.t.Context(), secretary, p.ID, settings))
}

func (c *commune) register() []protocol.RegisterEntry {
	c.t.Helper()
	register, err := c.OfficialDocs().NumberRegister(secretary, protocol.AllYears, "")
	c.must(err)
	return register.Entries
}

// renameOffice gives the Committee's unit and body the name of another place, such as "phường Tân Minh".
func (c *commune) renameOffice(place string, r org.Renaming) {
	c.t.Helper()
	unit := c.roster().Org.Units[official.CommitteeUnit]
	unit.Name = "UBND " + place
	unit.Letterhead.Name = []string{"Ủy ban nhân dân", place}
	body := c.roster().Org.Bodies[official.CommitteeBody]
	body.Name = "Ủy ban nhân dân " + place
	c.change(roster.ChangeOrg{Change: org.Change{Units: []org.Unit{unit}, Bodies: []org.Body{body}, Renaming: r}})
}

func (c *commune) renamePerson(who meeting.PersonID, name string, r org.Renaming) {
	c.t.Helper()
	p := c.roster().People[who]
	p.Name = name
	c.change(roster.SetPerson{Person: p, Renaming: r})
}

func (c *commune) renameUnit(id org.UnitID, name string, r org.Renaming) {
	c.t.Helper()
	u := c.roster().Org.Units[id]
	u.Name = name
	c.change(roster.ChangeOrg{Change: org.Change{Units: []org.Unit{u}, Renaming: r}})
}

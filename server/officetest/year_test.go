package officetest

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/poll"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/task"
	"phonghop/shared/protocol"
)

// year plays a random year of a commune. It keeps its own account of who holds which office, and compares the server's records with it.
type year struct {
	*commune
	random *rand.Rand
	serial int

	// staff has everybody who ever served, except the secretary. lastDays has those who have left.
	staff    []meeting.PersonID
	lastDays map[meeting.PersonID]org.Date
	terms    []org.Membership
	chairman meeting.PersonID
	// successors has the people who have left and not handed over yet.
	successors map[meeting.PersonID]meeting.PersonID

	coming, polls []string
	papers        []paper
	// past has the minutes and the attendance list of each meeting that was held, and entries the numbers of the register.
	past    map[string]string
	entries map[string]protocol.RegisterEntry
	// counts says how often things have happened, so that the year cannot pass by doing nothing.
	counts map[string]int
}

// TestRandomYearStaysTrue checks SPEC [U16] to [U18].
func TestRandomYearStaysTrue(t *testing.T) {
	counts := map[string]int{}
	for seed := range uint64(3) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) { newYear(t, seed, counts).play() })
	}

	for _, what := range []string{"held", "issued", "new signer", "confirmed", "refused", "handed over", "poll closed", "corrected"} {
		if counts[what] == 0 {
			t.Errorf("never %s: %v", what, counts)
		}
	}
}

func newYear(t *testing.T, seed uint64, counts map[string]int) *year {
	y := &year{
		commune:    newCommune(t),
		random:     rand.New(rand.NewPCG(seed, 0)), //nolint:gosec // a repeatable test
		staff:      append(slices.Clone(members), headOfOffice),
		lastDays:   map[meeting.PersonID]org.Date{},
		chairman:   chair,
		successors: map[meeting.PersonID]meeting.PersonID{},
		past:       map[string]string{},
		entries:    map[string]protocol.RegisterEntry{},
		counts:     counts,
	}
	y.terms = slices.Clone(y.roster().Org.Bodies[official.CommitteeBody].Members)

	return y
}

func (y *year) play() {
	actions := []struct {
		perYear int
		run     func()
	}{
		{12, y.replaceSomebody}, {4, y.replaceMember}, {40, y.handOverLate}, {12, y.rename}, {8, y.correctName},
		{24, y.callMeeting}, {24, y.moveMeeting}, {200, y.advancePaper},
		{8, y.startPoll}, {100, y.answerPoll}, {40, y.assignTask}, {150, y.advanceTask},
	}

	for range 365 {
		y.wait(1)
		before := maps.Clone(y.counts)
		for _, a := range actions {
			if y.random.IntN(365) < a.perYear {
				a.run()
			}
		}

		y.holdMeetings()
		if y.counts["changed"] != before["changed"] {
			y.checkPast()
			y.checkNothingWaits()
		}
	}
}

func pick[T any](y *year, all []T) T { return all[y.random.IntN(len(all))] }

func (y *year) next(prefix string) string {
	y.serial++
	return fmt.Sprintf("%s%03d", prefix, y.serial)
}

func (y *year) isInOffice(who meeting.PersonID, day org.Date) bool {
	return y.lastDays[who] == "" || day <= y.lastDays[who]
}

func (y *year) serving() []meeting.PersonID {
	return slices.DeleteFunc(slices.Clone(y.staff), func(who meeting.PersonID) bool { return !y.isInOffice(who, y.today()) })
}

func (y *year) membersOn(day org.Date) (out []meeting.PersonID) {
	for _, m := range y.terms {
		if m.From <= day && (m.Until == "" || day <= m.Until) {
			out = append(out, m.Person)
		}
	}

	slices.Sort(out)
	return out
}

// tryAs checks an act of somebody who may have left, and reports whether it was accepted.
func (y *year) tryAs(who meeting.PersonID, what string, err error) bool {
	y.t.Helper()
	if !y.isInOffice(who, y.today()) {
		y.counts["refused"]++
		if err == nil {
			y.t.Fatalf("%s: %s after the last day of %s", y.today(), what, who)
		}
	}
	return err == nil
}

// passTerm records that an open membership is transferred to a new person from today. ok is false if there is none.
func (y *year) passTerm(from, to meeting.PersonID) (next org.Membership, ok bool) {
	at := slices.IndexFunc(y.terms, func(m org.Membership) bool { return m.Person == from && m.Until == "" })
	if at < 0 {
		return next, false
	}

	y.terms[at].Until = y.today().AddDays(-1)
	next = org.Membership{Person: to, Role: y.terms[at].Role, Period: org.Period{From: y.today()}}
	y.terms = append(y.terms, next)
	if next.Role == org.Chairman {
		y.chairman = to
	}

	return next, true
}

func (y *year) hireSomebody() meeting.PersonID {
	id := meeting.PersonID(y.next("p"))
	y.hire(id, "Người "+y.next("N"), "Chuyên viên")
	y.staff = append(y.staff, id)
	y.counts["changed"]++
	return id
}

// replaceSomebody lets a person leave. The administrator hands over at once, or at first only ends the terms.
func (y *year) replaceSomebody() {
	from := pick(y, y.serving())
	if slices.Contains(slices.Collect(maps.Values(y.successors)), from) {
		return
	}

	to := y.hireSomebody()
	y.lastDays[from] = y.today().AddDays(-1)
	next, wasMember := y.passTerm(from, to)
	if y.random.IntN(2) == 0 {
		y.finishHandover(from, to)
		return
	}

	y.endTerms(from, y.lastDays[from])
	y.successors[from] = to
	if wasMember {
		y.elect(next)
	}
}

// replaceMember ends the term of an ordinary member, who stays on the staff.
func (y *year) replaceMember() {
	m := pick(y, y.terms)
	if m.Until == "" && m.Role == org.OrdinaryMember && m.From < y.today() {
		next, _ := y.passTerm(m.Person, y.hireSomebody())
		y.endMembership(m.Person, y.today().AddDays(-1))
		y.elect(next)
	}
}

func (y *year) handOverLate() {
	for _, from := range slices.Sorted(maps.Keys(y.successors)) {
		y.finishHandover(from, y.successors[from])
		delete(y.successors, from)
	}
}

func (y *year) finishHandover(from, to meeting.PersonID) {
	cmd := fromTo(from, to)
	cmd.FirstDay = y.lastDays[from].AddDays(1)
	if refused := y.handOver(cmd, everything); len(refused) > 0 { // the successor was already given work by the predecessor
		cmd.To.Person = y.hireSomebody()
		y.handOver(cmd, everything)
	}

	y.counts["handed over"]++
	y.counts["changed"]++
	waits := func(h roster.Holding) bool { return h.Kind != roster.HoldsSignature && !roster.IsTerm(h.ID()) } // a vacant post does not
	if left := y.holdings(cmd.From); slices.ContainsFunc(left, waits) {
		y.t.Fatalf("%s: %s still holds %+v", y.today(), from, left)
	}
}

func (y *year) rename() {
	y.counts["changed"]++
	switch y.random.IntN(3) {
	case 0:
		y.renameOffice("phường "+y.next("P"), org.Renaming{})
	case 1:
		y.renamePerson(pick(y, y.serving()), "Người "+y.next("N"), org.Renaming{})
	default:
		finances, _ := y.roster().Org.FindUnit("Phòng Kinh tế")
		y.renameUnit(finances.ID, "Phòng "+y.next("K"), org.Renaming{})
	}
}

// correctName is the only change that reaches the drafts of past meetings.
func (y *year) correctName() {
	who := pick(y, y.serving())
	wrong := y.roster().People[who].Name
	right := "Người " + y.next("N")
	y.renamePerson(who, right, org.Renaming{IsCorrection: true})

	y.counts["changed"]++
	for id, text := range y.past {
		y.past[id] = strings.ReplaceAll(text, wrong, right)
		y.counts["corrected"] += strings.Count(text, wrong)
	}
}

func (y *year) callMeeting() {
	id := y.next("m")
	y.call(id, 1+y.random.IntN(20))
	y.coming = append(y.coming, id)
}

func (y *year) moveMeeting() {
	if len(y.coming) == 0 {
		return
	}

	id := pick(y, y.coming)
	hall := pick(y, slices.Sorted(maps.Keys(hallSeats)))
	starts := y.Now().AddDate(0, 0, 1+y.random.IntN(20))
	y.do(id, secretary, meeting.Reschedule{Place: y.roster().Halls[hall].Name, Starts: starts, Reason: "Đổi lịch"})
	if seats := y.meeting(id).Seating.Seats; seats != hallSeats[hall] {
		y.t.Fatalf("%s has %d seats in the hall %s", id, seats, hall)
	}
}

func (y *year) holdMeetings() {
	y.coming = slices.DeleteFunc(y.coming, func(id string) bool {
		if y.meeting(id).Day(y.Now()) > y.today() || y.random.IntN(4) == 0 { // some are held later than planned
			return false
		}

		y.hold(id, y.chairman)
		if got, want := y.countedMembers(id), y.membersOn(y.today()); !slices.Equal(got, want) {
			y.t.Fatalf("%s: %s counts %v, want %v", y.today(), id, got, want)
		}

		y.past[id] = y.recordOf(id)
		y.papers = append(y.papers, y.paper(id, official.Minutes), y.paper(id, official.Notice))
		y.counts["held"]++
		return true
	})
}

func (y *year) recordOf(id string) string {
	data := y.data(id)
	return y.text(data.Minutes()) + y.text(data.AttendanceList())
}

// advancePaper takes the next step of one of the oldest documents.
func (y *year) advancePaper() {
	if len(y.papers) == 0 {
		return
	}

	p := pick(y, y.papers[:min(4, len(y.papers))])
	v := p.latest()
	switch status := p.status(secretary); {
	case status.Step == official.StepNewSigner:
		y.counts["new signer"]++
		p.chooseSigner(pick(y, y.serving()), "Người ký")
		y.must(p.submit())
	case v.State == "" || status.Outdated:
		if p.submit() != nil { // the usual signer has left
			p.chooseSigner(pick(y, y.serving()), "Người ký")
			y.must(p.submit())
		}
	case v.State == official.Submitted:
		for _, who := range y.staff {
			if y.tryAs(who, "approval", p.approve(who)) {
				break
			}
		}
	case v.Number.Serial == 0:
		y.must(p.number(""))
	default:
		y.must(p.issue())
		y.checkIssued(p)
	}
}

func (y *year) checkIssued(p paper) {
	v := p.latest()
	if !y.isInOffice(v.Signers.Chair.Person, org.Date(v.Number.Date)) || !y.isInOffice(v.Approved.By, org.DateOf(v.Approved.At)) {
		y.t.Fatalf("%s is issued over a name outside its time: %+v", p.Meeting, v)
	}
	if slices.ContainsFunc(v.Readers, func(who meeting.PersonID) bool { return !y.isInOffice(who, y.today()) }) {
		y.t.Fatalf("%s is issued to somebody who has left: %v", p.Meeting, v.Readers)
	}

	y.papers = slices.DeleteFunc(y.papers, func(other paper) bool { return other.ID == p.ID })
	y.counts["issued"]++
	y.counts["changed"]++
}

func (y *year) startPoll() {
	id := y.next("q")
	y.sendPoll(id, y.chairman)
	y.polls = append(y.polls, id)
	if got, want := y.meeting(id).ConsultedMembers(), y.membersOn(y.today()); !slices.Equal(got, want) {
		y.t.Fatalf("%s: %s asks %v, want %v", y.today(), id, got, want)
	}
}

// answerPoll submits one answer, and closes the poll when all current members have answered.
func (y *year) answerPoll() {
	y.polls = slices.DeleteFunc(y.polls, func(id string) bool {
		s := y.meeting(id)
		if !s.AcceptsAnswers(y.Now()) {
			return true
		}

		missing := slices.DeleteFunc(slices.Clone(s.ConsultedMembers()), s.HasAnswered)
		isMember := func(who meeting.PersonID) bool { return slices.Contains(y.membersOn(y.today()), who) }
		if !slices.ContainsFunc(missing, isMember) {
			y.do(id, secretary, meeting.CloseConsultation{})
			y.counts["poll closed"]++
			return true
		}

		who := pick(y, missing)
		if err := y.Execute(id, who, meeting.AnswerConsultation{Ballots: []poll.Ballot{{Marks: []int{0}}}}); (err == nil) != isMember(who) {
			y.t.Fatalf("%s: answer of %s to %s: %v", y.today(), who, id, err)
		}
		return false
	})
}

func (y *year) assignTask() {
	from := pick(y, []meeting.PersonID{y.chairman, pick(y, y.staff)})
	to := pick(y, y.staff)
	err := y.assign(task.ID(y.next("t")), from, to)
	y.tryAs(from, "assignment", err)
	y.tryAs(to, "assignment", err)
}

func (y *year) advanceTask() {
	open := y.openTasks()
	if len(open) == 0 {
		return
	}

	t := pick(y, open)
	who := t.Assignee.Person
	var cmd task.Command = task.Submit{Ref: task.Ref{Task: t.ID}, Message: task.Message{Step: task.StepID(y.next("s"))}}
	if t.State == task.Submitted {
		who = t.Assigner.Person
		cmd = task.Confirm{Ref: task.Ref{Task: t.ID}, Result: t.Result.ID}
	}

	err := y.ExecuteTask(who, cmd)
	if !y.tryAs(who, cmd.Kind(), err) && y.isInOffice(who, y.today()) {
		y.must(err)
	}
	if err == nil && t.State == task.Submitted {
		y.counts["confirmed"]++
	}
}

func (y *year) checkPast() {
	for id, want := range y.past {
		if got := y.recordOf(id); got != want {
			y.t.Fatalf("%s: the record of %s has changed from\n%s\nto\n%s", y.today(), id, want, got)
		}
	}

	for _, e := range y.register() {
		if e.Serial == 0 {
			continue
		}

		key := fmt.Sprint(e.Meeting, e.Kind, e.Version)
		e.State = "" // the only field that may change
		if old, isKnown := y.entries[key]; isKnown && old != e {
			y.t.Fatalf("%s: the register has changed from %+v to %+v", y.today(), old, e)
		}
		y.entries[key] = e
	}
}

// checkNothingWaits checks that whatever waits for somebody who has left is on the administrator's list, until it is handed over.
func (y *year) checkNothingWaits() {
	var waitsFor []meeting.PersonID
	for _, t := range y.openTasks() {
		waitsFor = append(waitsFor, t.Assigner.Person)
		if t.State != task.Submitted {
			waitsFor = append(waitsFor, t.Assignee.Person)
		}
	}
	for _, id := range y.coming {
		s := y.meeting(id)
		for who := range s.People {
			if !y.isInOffice(who, s.Day(y.Now())) {
				waitsFor = append(waitsFor, who)
			}
		}
	}

	listed := y.awaitedHandovers()
	for who := range y.lastDays {
		isListed := slices.ContainsFunc(listed, func(x protocol.AwaitedHandover) bool { return x.Person == who })
		if waits := slices.Contains(waitsFor, who); (waits && !isListed) || (isListed && y.successors[who] == "") {
			y.t.Fatalf("%s: %s holds %+v; the administrator is told: %t", y.today(), who, y.holdings(roster.Holder{Person: who}), isListed)
		}
		if slices.ContainsFunc(y.papers, func(p paper) bool { return p.listedStep(who).NeedsAction() }) {
			y.t.Fatalf("%s: a document waits for %s", y.today(), who)
		}
	}
}

package officetest

import (
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"phonghop/server/internal/officialdocs/generator"
	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/poll"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/task"
	"phonghop/shared/protocol"
)

// countedMembers returns, sorted, whom the minutes of a meeting count as members.
func (c *commune) countedMembers(id string) (out []meeting.PersonID) {
	for _, a := range c.data(id).Meeting.Sittings[0].Attendees {
		if a.Member {
			out = append(out, a.Person)
		}
	}

	slices.Sort(out)
	return out
}

func TestMemberOutsideHisTermIsAGuest(t *testing.T) { // [U16]
	for name, play := range map[string]func(c *commune){
		"it ends after the invitation": func(c *commune) {
			c.call("m", 3)
			c.endMembership(police, c.today().AddDays(2))
			c.wait(3)
			c.hold("m", chair)
		},
		"the meeting moves past its end": func(c *commune) {
			c.endMembership(police, c.today().AddDays(2))
			c.call("m", 1)
			c.do("m", secretary, meeting.Reschedule{Place: "Hội trường", Starts: c.Now().AddDate(0, 0, 3), Reason: "Hoãn"})
			c.wait(3)
			c.hold("m", chair)
		},
		"the meeting is held later than planned": func(c *commune) {
			c.endMembership(police, c.today().AddDays(2))
			c.call("m", 1)
			c.wait(3)
			c.hold("m", chair)
		},
		"the chair opens it later than planned": func(c *commune) {
			c.endMembership(police, c.today().AddDays(2))
			c.call("m", 1)
			c.wait(3)
			c.do("m", chair, meeting.OpenSitting{})
			c.hold("m", chair)
		},
		"the secretary ticks him again": func(c *commune) {
			c.call("m", 3)
			c.endMembership(police, c.today())
			c.refused(meeting.OutOfOffice, c.Execute("m", secretary, meeting.SetParticipant{
				Participant: meeting.Participant{Person: police, Member: true},
			}))
			c.wait(3)
			c.hold("m", chair)
		},
		"its end is entered after the meeting": func(c *commune) {
			c.call("m", 3)
			c.wait(3)
			c.hold("m", chair)
			c.endMembership(police, c.today().AddDays(-1))
			c.refused(meeting.NeedsReview, c.paper("m", official.Minutes).submit())
			c.do("m", secretary, meeting.ApplyTerms{})
		},
		"his account is removed": func(c *commune) {
			c.call("m", 3)
			c.change(roster.RemovePerson{Person: police})
			c.wait(3)
			c.hold("m", chair)
		},
	} {
		t.Run(name, func(t *testing.T) {
			c := newCommune(t)
			play(c)

			c.must(c.paper("m", official.Minutes).submit())
			text := c.text(c.data("m").Minutes())
			_, guests, _ := strings.Cut(text, "Đại biểu mời")
			if !strings.Contains(text, "4/4") || !strings.Contains(guests, "Phạm Văn Dũng") {
				t.Errorf("he is not a guest of four members:\n%s", text)
			}
		})
	}
}

func TestLateTermsCorrectEverySitting(t *testing.T) { // [U16]
	sit := func(c *commune, sitting int) {
		c.do("m", secretary, meeting.RecordSitting{Closes: sitting == 2, SittingRecorded: meeting.SittingRecorded{
			Sitting: sitting,
			Started: c.Now().Add(-time.Hour),
			Ended:   c.Now().Add(-time.Minute),
			Chairs:  []meeting.PersonID{chair},
		}})
	}
	setLastDay := func(c *commune, last org.Date) {
		b := c.roster().Org.Bodies[official.CommitteeBody]
		b.Members = slices.Clone(b.Members)
		b.Members[slices.IndexFunc(b.Members, func(m org.Membership) bool { return m.Person == police })].Until = last
		c.change(roster.ChangeOrg{Change: org.Change{Bodies: []org.Body{b}}})
	}
	const before, first, second = "2027-01-04", "2027-01-05", "2027-01-06"

	for name, x := range map[string]struct {
		// lastDays has the member's last day as it is entered before, between and after the sittings.
		lastDays [3]org.Date
		want     [2]int
	}{
		"the end is entered between the sittings": {[3]org.Date{"", before, before}, [2]int{4, 4}},
		"the end is entered afterwards":           {[3]org.Date{"", "", first}, [2]int{5, 4}},
		"the end was a mistake":                   {[3]org.Date{before, before, ""}, [2]int{5, 5}},
		"the mistake is found in between":         {[3]org.Date{before, second, second}, [2]int{5, 5}},
		"the end was a day early":                 {[3]org.Date{before, before, first}, [2]int{5, 4}},
	} {
		t.Run(name, func(t *testing.T) {
			c := newCommune(t)
			c.call("m", 1)
			for i, last := range x.lastDays {
				setLastDay(c, last)
				if i < 2 {
					c.wait(1)
					sit(c, i+1)
				}
			}

			reviewed := func() bool {
				problems := c.meeting("m").Review(c.paper("m", official.Minutes).Ref, c.roster())
				return slices.ContainsFunc(problems, func(p meeting.Problem) bool {
					return p.Kind == meeting.NotMember || p.Kind == meeting.MemberNotListed
				})
			}
			if !reviewed() {
				t.Error("the review does not list him")
			}

			c.do("m", secretary, meeting.ApplyTerms{})
			sittings := c.data("m").Meeting.Sittings
			if got := [2]int{sittings[0].MemberCount, sittings[1].MemberCount}; got != x.want || reviewed() {
				t.Errorf("the sittings have %v members, want %v; still listed: %t", got, x.want, reviewed())
			}
		})
	}
}

func TestTermsFollowAMeetingBothWays(t *testing.T) { // [U16]
	c := newCommune(t)
	c.hire("new", "Đỗ Văn Mới", "Chủ tịch UBND xã")
	c.call("whole", 1)
	c.call("leaders", 9)
	for _, who := range members[2:] {
		c.do("leaders", secretary, meeting.RemoveParticipant{Person: who})
	}

	c.endMembership(chair, c.today().AddDays(4))
	c.elect(org.Membership{Person: "new", Role: org.Chairman, Period: org.Period{From: c.today().AddDays(5)}})
	move := func(days int) map[meeting.PersonID]meeting.Participant {
		c.do("whole", secretary, meeting.Reschedule{Starts: c.Now().AddDate(0, 0, days), Reason: "Đổi lịch"})
		return c.meeting("whole").People
	}

	if p := move(9); !p["new"].Chairman || !p["new"].HasRole(meeting.Chair) || !p[chair].IsGuest() {
		t.Errorf("after the election: %+v, %+v", p["new"], p[chair])
	}
	if p := move(2); !p[chair].Chairman || !p[chair].HasRole(meeting.Chair) || p["new"].Member {
		t.Errorf("before the election: %+v, %+v", p[chair], p["new"])
	}
	if _, isAdded := c.meeting("leaders").People[police]; isAdded {
		t.Error("a meeting of the leaders has got the other members back")
	}
}

func TestMeetingWrittenUpLaterHasTheMembersOfItsDay(t *testing.T) { // [U16]
	c := newCommune(t)
	c.call("m", 1)
	c.wait(1)
	started := c.Now()
	c.endTerms(police, c.today())
	c.wait(2)
	c.change(roster.RemovePerson{Person: military})

	c.do("m", secretary, meeting.RecordSitting{Closes: true, SittingRecorded: meeting.SittingRecorded{
		Sitting: 1,
		Started: started,
		Ended:   started.Add(1e9),
		Chairs:  []meeting.PersonID{chair},
	}})
	if got := c.countedMembers("m"); len(got) != len(members) {
		t.Errorf("members: %v", got)
	}
}

func TestPollDoesNotWaitForAMemberWhoHasLeft(t *testing.T) { // [U16]
	c := newCommune(t)
	c.sendPoll("p", chair)
	c.endMembership(police, c.today())
	c.wait(1)

	answer := meeting.AnswerConsultation{Ballots: []poll.Ballot{{Marks: []int{0}}}}
	if c.Execute("p", police, answer) == nil {
		t.Error("he has answered after his term")
	}
	for _, who := range []meeting.PersonID{chair, deputy, military, finance} {
		c.do("p", who, answer)
	}
	c.do("p", secretary, meeting.CloseConsultation{})
}

func (c *commune) sendPoll(id string, leader meeting.PersonID) {
	c.t.Helper()
	c.do(id, secretary,
		meeting.Create{Description: meeting.Description{Title: id, Purpose: meeting.ForOpinions, Body: official.CommitteeBody}},
		meeting.PlanConsultation{Title: id, Questions: []string{"Đồng ý không?"}, Workdays: 20},
		meeting.SubmitConsultation{})
	c.do(id, leader, meeting.SendConsultation{Submission: 1})
}

func TestSecretaryIsAskedForANewSigner(t *testing.T) { // [U16]
	c := newCommune(t)
	c.call("m", 0)
	c.hold("m", chair)
	notice := c.paper("m", official.Notice)
	c.must(notice.submit())
	c.must(notice.approve(chair))

	c.endTerms(headOfOffice, c.today())
	if step := notice.listedStep(headOfOffice); step != official.StepSign {
		t.Errorf("on his last day he has the step %q", step)
	}

	c.wait(1)
	if notice.listedStep(secretary) != official.StepNewSigner || notice.status(secretary).Step != official.StepNewSigner {
		t.Errorf("the secretary has the step %q", notice.listedStep(secretary))
	}
	if notice.listedStep(headOfOffice).NeedsAction() || notice.status(headOfOffice).Step.NeedsAction() {
		t.Error("he is still asked to sign")
	}

	v := notice.latest()
	signed := meeting.SignOfficial{
		OfficialRef:  notice.Ref,
		Version:      1,
		PreviousHash: v.File.Hash,
		File:         official.File{Hash: strings.Repeat("a", 64), Pages: 1, Bytes: v.File.Bytes + 1},
		Signatures:   []official.Signature{{Role: official.ChairSigner}},
	}
	c.refused(meeting.OutOfOffice, c.Services().Registry.ExecuteTrusted(t.Context(), "m", headOfOffice, signed))
	c.refused(meeting.SignerHasLeft, c.Services().Registry.ExecuteTrusted(t.Context(), "m", secretary, signed))
	c.refused(meeting.SignerHasLeft, notice.number(""))

	notice.chooseSigner(deputy, "Phó Chủ tịch")
	c.must(notice.submit())
	c.must(notice.approve(chair))
	c.must(notice.number(""))
	c.must(notice.issue())
}

func TestChosenSignerWhoLeavesIsFollowedByTheUsualOne(t *testing.T) { // [U16]
	c := newCommune(t)
	c.call("m", 0)
	c.hold("m", chair)
	notice := c.paper("m", official.Notice)
	notice.chooseSigner(deputy, "Phó Chủ tịch")
	c.endTerms(deputy, c.today())
	c.wait(1)

	c.must(notice.submit())
	if got := notice.latest().Issuing.Signer; got != headOfOffice {
		t.Errorf("the signer is %q", got)
	}
}

func TestPaperSignedInTimeIsIssuedWithThatDate(t *testing.T) { // [U16]
	c := newCommune(t)
	c.call("m", 0)
	c.hold("m", chair)
	notice := c.paper("m", official.Notice)
	c.must(notice.submit())
	c.must(notice.approve(chair))

	lastDay := c.today()
	c.wait(2)
	c.hire("new", "Đỗ Văn Mới", "Chuyên viên")
	handover := fromTo(headOfOffice, "new")
	handover.FirstDay = lastDay.AddDays(1)
	c.handOver(handover, everything)

	c.must(notice.number(lastDay))
	c.must(notice.issue())
}

func TestSuccessorFinishesTheChairmansWork(t *testing.T) { // [U18]
	c := newCommune(t)
	c.hire("new", "Đỗ Văn Mới", "Chuyên viên")
	c.call("past", 0)
	c.hold("past", chair)
	c.call("next", 5)
	minutes := c.paper("past", official.Minutes)
	c.must(minutes.submit())
	before := c.text(c.data("past").Minutes()) + c.text(c.data("past").AttendanceList())

	done := task.Ref{Task: "done"}
	c.must(c.assign("done", chair, finance))
	c.must(c.ExecuteTask(finance, task.Submit{Ref: done, Message: task.Message{Step: "result"}}))
	c.endTerms(chair, c.today())
	c.wait(1)

	c.refused(meeting.OutOfOffice, c.ExecuteTask(chair, task.Confirm{Ref: done, Result: "result"}))
	c.refused(meeting.OutOfOffice, minutes.approve(chair))
	c.refused(meeting.OutOfOffice, c.assign("more", deputy, chair))
	if got := c.awaitedHandovers(); len(got) != 1 || got[0].Person != chair {
		t.Fatalf("the administrator is told of %v", got)
	}

	c.elect(org.Membership{Person: "new", Role: org.Chairman, Period: org.Period{From: c.today()}})
	c.handOver(fromTo(chair, "new"), everything)
	c.must(c.ExecuteTask("new", task.Confirm{Ref: done, Result: "result"}))

	if after := c.text(c.data("past").Minutes()) + c.text(c.data("past").AttendanceList()); after != before {
		t.Errorf("the handover has changed\n%s\ninto\n%s", before, after)
	}
	if p := c.meeting("next").People; !p["new"].Chairman || p[chair].Person != "" {
		t.Errorf("the next meeting has %+v and %+v", p["new"], p[chair])
	}
	if c.roster().StandingOn(chair, c.today()).MaySignIn() || len(c.awaitedHandovers()) > 0 {
		t.Error("he can still sign in, or something waits for him")
	}

	c.refused(meeting.SignerHasLeft, minutes.approve("new"))
	minutes.chooseSigner("new", "Chủ tịch")
	c.must(minutes.submit())
	c.must(minutes.approve("new"))
}

func TestHandoverKeepsItsLimits(t *testing.T) { // [U18]
	c := newCommune(t)
	c.call("m", 5)
	c.do("m", secretary, meeting.AddItem{
		ID:         "staff",
		Type:       meeting.ItemDiscuss,
		Details:    meeting.ItemDetails{Title: "Kỷ luật ông A", Reporter: chair},
		Restricted: true,
		Audience:   []meeting.PersonID{secretary, chair},
	})
	c.must(c.assign("own", chair, deputy))

	send := func(by meeting.PersonID, cmd roster.HandOver) error {
		_, err := c.Services().Registry.Handovers().HandOver(t.Context(), roster.Actor{Person: by}, cmd)
		return err
	}
	c.refused("handover_to_self", send(secretary, fromTo(chair, secretary)))
	c.refused(meeting.NotAllowed, send(deputy, fromTo(chair, police)))
	c.refused("last_secretary", send(secretary, fromTo(secretary, deputy)))

	refused := c.handOver(fromTo(chair, deputy), func(h roster.Holding) bool { return !h.IsRestricted })
	if len(refused) != 1 || refused["task_given/own"] != string(meeting.OwnSubmission) {
		t.Errorf("refused: %v, want only the review of the successor's own work", refused)
	}
	if c.meeting("m").MaySeeItem(deputy, "staff") {
		t.Error("a restricted item has passed without a confirmation")
	}

	left := c.holdings(roster.Holder{Person: chair})
	if len(left) != 2 || !left[0].IsRestricted || strings.Contains(left[0].Title, "Kỷ luật") || strings.Contains(left[1].Title, "Việc") {
		t.Fatalf("what remains, without the words that the administrator may not read: %+v", left)
	}

	c.handOver(fromTo(chair, police), everything)
	s := c.meeting("m")
	if s.ItemDetails("staff").Reporter != police || !s.MaySeeItem(police, "staff") || s.MaySeeMeeting(chair) || !s.People[deputy].Chairman {
		t.Errorf("after the second handover: %+v, %+v", s.Items["staff"], s.People)
	}
}

func TestDissolvedUnitHandsOver(t *testing.T) { // [U18]
	c := newCommune(t)
	old, _ := c.roster().Org.FindUnit("Phòng Kinh tế")
	c.change(roster.ChangeOrg{Change: org.Change{Units: []org.Unit{{ID: "merged", Name: "Phòng Kinh tế, Hạ tầng và Đô thị"}}}})
	c.call("past", 0)
	c.hold("past", chair)
	c.call("next", 5)
	c.do("next", secretary, meeting.InviteUnit{Unit: old.ID})
	c.must(c.assign("t", chair, finance))
	before := c.text(c.data("past").Minutes())

	c.wait(1)
	c.handOver(roster.HandOver{From: roster.Holder{Unit: old.ID}, To: roster.Holder{Unit: "merged"}, Leaves: true}, everything)

	next := c.meeting("next")
	found, _ := c.roster().Org.FindUnit("Phòng Kinh tế")
	switch _, isInvited := next.InvitedUnits["merged"]; {
	case !isInvited || len(next.InvitedUnits) != 1 || next.ItemDetails("plan").UnitID != "merged":
		t.Errorf("the next meeting has %v and %+v", next.InvitedUnits, next.ItemDetails("plan"))
	case c.openTasks()[0].Assignee.UnitID != "merged" || !c.roster().Org.BelongsTo(finance, "merged", c.today()):
		t.Errorf("the task or its assignee has not moved: %+v", c.openTasks()[0].Assignee)
	case found.ID != "merged" || len(c.holdings(roster.Holder{Unit: old.ID})) > 0:
		t.Errorf("the old name finds %q", found.ID)
	case c.text(c.data("past").Minutes()) != before:
		t.Error("the past minutes have changed")
	}
}

func TestSeatsFollowTheHall(t *testing.T) { // [U7]
	c := newCommune(t)
	c.call("m", 5)
	for _, move := range []struct {
		place string
		seats int
	}{{"Hội trường large", 60}, {"Hội trường small", 12}, {"Nhà văn hóa thôn Đông", 0}, {"Hội trường large", 60}} {
		c.do("m", secretary, meeting.Reschedule{Place: move.place, Starts: c.meeting("m").Starts, Reason: "Đổi địa điểm"})
		if got := c.meeting("m").Seating; got.Seats != move.seats || (move.seats > 0 && got.SeatOf(chair) != 1) {
			t.Errorf("%s: %+v", move.place, got)
		}
	}
}

func TestNewNameLeavesThePastAlone(t *testing.T) { // [U17]
	c := newCommune(t)
	c.call("past", 0)
	c.hold("past", chair)
	c.call("next", 5)
	minutes := c.paper("past", official.Minutes)
	c.must(minutes.submit())
	c.must(minutes.approve(chair))
	c.must(minutes.number(""))
	before := c.text(c.data("past").Minutes()) + c.text(c.data("past").ConclusionNotice())

	c.wait(2)
	finances, _ := c.roster().Org.FindUnit("Phòng Kinh tế")
	c.renameOffice("phường Tân Minh", org.Renaming{From: c.today().AddDays(-1)})
	c.renameUnit(finances.ID, "Phòng Đô thị", org.Renaming{})
	c.renamePerson(police, "Phạm Anh Dũng", org.Renaming{})

	c.must(minutes.issue())
	if after := c.text(c.data("past").Minutes()) + c.text(c.data("past").ConclusionNotice()); after != before {
		t.Errorf("the past has changed from\n%s\nto\n%s", before, after)
	}
	if got := c.register()[0].IssuerName; got != "UBND xã Tân Minh" {
		t.Errorf("the register gives the number to %s", got)
	}

	invitation := c.text(c.data("next").Invitation())
	if !strings.Contains(invitation, "PHƯỜNG TÂN MINH") || !strings.Contains(invitation, "Phòng Đô thị") {
		t.Errorf("the next meeting has the old names:\n%s", invitation)
	}
	if name := c.meeting("next").People[police].Name; name != "Phạm Anh Dũng" || c.roster().People[finance].Unit != "Phòng Đô thị" {
		t.Errorf("the lists have %s and %s", name, c.roster().People[finance].Unit)
	}

	c.call("late", -2)
	if name := c.meeting("late").People[police].Name; name != "Phạm Văn Dũng" {
		t.Errorf("a meeting that is written up now has %s", name)
	}
}

func TestCorrectedNameReachesWhatIsNotApproved(t *testing.T) { // [U17]
	c := newCommune(t)
	c.call("m", 0)
	c.hold("m", chair)
	c.must(c.assign("t", chair, finance))
	minutes := c.paper("m", official.Minutes)
	notice := c.paper("m", official.Notice)
	c.must(notice.submit())
	c.must(notice.approve(chair))
	c.must(minutes.submit())

	c.wait(1)
	wrong := []string{c.roster().People[chair].Name, "Ngô Thị Hạnh", "Kinh tế", "TÂN MINH"}
	finances, _ := c.roster().Org.FindUnit("Phòng Kinh tế")
	correction := org.Renaming{IsCorrection: true}
	c.renamePerson(chair, "Lò Văn Sai", correction)
	c.renamePerson(chair, "Lò Văn Đúng", correction)
	c.renamePerson(finance, "Ngô Thị Hành", correction)
	c.renameUnit(finances.ID, "Phòng Tài chính", correction)
	c.renameOffice("xã Tân Ninh", correction)

	text := c.text(c.data("m").Minutes()) + c.text(c.data("m").AttendanceList()) + c.openTasks()[0].Assignee.Name
	for _, name := range append(wrong, "Lò Văn Sai") {
		if strings.Contains(text, name) {
			t.Errorf("%s is still in\n%s", name, text)
		}
	}
	if !minutes.status(chair).Outdated {
		t.Error("the submitted minutes with the wrong names can be approved")
	}

	c.must(notice.number(""))
	c.must(notice.issue())
	if got := c.register()[0].IssuerName; got != "UBND xã Tân Minh" {
		t.Errorf("the register differs from the approved notice: %s", got)
	}
}

func TestSuccessorTakesTheTitleAndTheRank(t *testing.T) { // [U18]
	for keeps, want := range map[bool]string{false: "Chủ tịch", true: "Chủ tịch, Phó Chủ tịch"} {
		c := newCommune(t)
		handover := fromTo(chair, deputy)
		handover.KeepsPosition = keeps
		c.handOver(handover, everything)
		if got := c.roster().People[deputy]; got.Position != want || got.Order != 1 {
			t.Errorf("keeps %t: %+v", keeps, got)
		}
	}
}

func TestSuccessorDoesNotActBeforeHisFirstDay(t *testing.T) { // [U18]
	c := newCommune(t)
	c.hire("new", "Đỗ Văn Mới", "Chuyên viên")
	c.call("m", 0)
	c.hold("m", chair)
	c.call("next", 9)
	notice := c.paper("m", official.Notice)
	c.must(notice.submit())

	handover := fromTo(chair, "new")
	handover.FirstDay = c.today().AddDays(5)
	early := handover
	early.Holdings = []string{"documents/m/"}
	c.refused(meeting.Invalid, c.Services().Registry.Roster().Do(t.Context(), roster.Actor{Person: secretary}, early))

	c.handOver(handover, func(h roster.Holding) bool { return roster.IsTerm(h.ID()) })
	if notice.approve("new") == nil || len(c.awaitedHandovers()) > 0 {
		t.Error("the Chairman has been replaced early")
	}
	if p := c.meeting("next").People["new"]; !p.Chairman {
		t.Errorf("in the meeting after his first day he is %+v", p)
	}

	c.wait(5)
	if len(c.awaitedHandovers()) != 1 {
		t.Error("the administrator is not reminded of the rest")
	}
	c.handOver(handover, everything)
	c.must(notice.approve("new"))
}

func TestHandoverLeavesAMeetingThatIsNotWrittenUp(t *testing.T) { // [U18]
	c := newCommune(t)
	c.hire("new", "Đỗ Văn Mới", "Chuyên viên")
	c.call("m", 1)
	before := c.meeting("m").People

	c.wait(4)
	c.handOver(fromTo(chair, "new"), everything)
	if after := c.meeting("m").People; !reflect.DeepEqual(after, before) || len(c.awaitedHandovers()) > 0 {
		t.Errorf("the participants are now %+v", after)
	}
}

func TestLeaverLosesRestrictedItemsAndRoomRoles(t *testing.T) { // [U16]
	c := newCommune(t)
	c.change(roster.SetPerson{Person: c.roster().People[police].WithRoles(roster.Administrator).WithExplicitRoles()})
	c.call("m", 5)
	c.do("m", secretary, meeting.AddItem{
		ID:         "staff",
		Type:       meeting.ItemDiscuss,
		Details:    meeting.ItemDetails{Title: "Nhân sự"},
		Restricted: true,
		Audience:   []meeting.PersonID{secretary, chair, police},
	})

	c.endTerms(police, c.today())
	c.wait(1)
	removal := roster.RemovePerson{Person: military}
	c.refused(meeting.OutOfOffice, c.Services().Registry.Roster().Do(t.Context(), roster.Actor{Person: police}, removal))

	c.handOver(fromTo(police, military), func(h roster.Holding) bool { return !h.IsRestricted })
	if c.meeting("m").MaySeeItem(police, "staff") || strings.Contains(c.text(c.data("m").Invitation()), "Phạm Văn Dũng") {
		t.Error("he reads the restricted item, or is invited")
	}
	if len(c.awaitedHandovers()) != 1 {
		t.Error("the administrator is not told of the restricted item")
	}
}

func TestSubmittedPollFollowsAHandover(t *testing.T) { // [U16]
	c := newCommune(t)
	c.hire("new", "Đỗ Văn Mới", "Chuyên viên")
	c.do("p", secretary,
		meeting.Create{Description: meeting.Description{Title: "p", Purpose: meeting.ForOpinions, Body: official.CommitteeBody}},
		meeting.PlanConsultation{Title: "p", Questions: []string{"Đồng ý không?"}, Workdays: 3},
		meeting.SubmitConsultation{})

	c.handOver(fromTo(chair, "new"), everything)
	c.do("p", "new", meeting.SendConsultation{Submission: 1})
}

func TestAdministratorCannotMakeHimselfARecipient(t *testing.T) { // [T20]
	c := newCommune(t)
	c.change(roster.SetPerson{Person: c.roster().People[guest].WithRoles(roster.Administrator).WithExplicitRoles()})
	c.refused("own_access", c.Services().Registry.Roster().Do(t.Context(), roster.Actor{Person: guest}, roster.ConfirmPrecedence{
		Groups:           []roster.Group{{ID: "g", Name: "Thường trực", Members: []roster.GroupMember{{Person: guest}}}},
		NoticeRecipients: []org.Recipient{{Group: "g"}},
	}))
}

func TestHandoverProposesThePostInTheOffice(t *testing.T) { // [U18]
	c := newCommune(t)
	c.change(roster.ChangeOrg{Change: org.Change{Positions: []org.Position{
		{Person: chair, Title: "Phó Bí thư Đảng ủy", Main: true},
		{Person: deputy, Title: "Đảng ủy viên", Main: true},
	}}})
	c.wait(1)

	c.handOver(fromTo(chair, deputy), func(h roster.Holding) bool { return !h.IsFurtherOffice })
	if got := c.roster().PersonOn(deputy, c.today()).Position; got != "Đảng ủy viên, Chủ tịch" {
		t.Errorf("the successor is %q", got)
	}
	if left := c.holdings(roster.Holder{Person: chair}); len(left) != 1 || left[0].Title != "Phó Bí thư Đảng ủy" {
		t.Errorf("what is left for somebody else: %+v", left)
	}
}

func TestTermsThatHaveEndedCanStillBeHandedOver(t *testing.T) { // [U18]
	c := newCommune(t)
	c.hire("new", "Đỗ Văn Mới", "Chuyên viên")
	c.call("m", 5)
	c.endTerms(chair, c.today())
	c.wait(1)

	c.handOver(fromTo(chair, "new"), everything)
	s := c.meeting("m")
	if p := s.People["new"]; !p.Chairman || p.Position != "Chủ tịch" || s.Seating.SeatOf("new") != 1 {
		t.Errorf("the successor is %+v, in seat %d", p, s.Seating.SeatOf("new"))
	}
	if left := c.holdings(roster.Holder{Person: chair}); len(left) > 0 {
		t.Errorf("left: %+v", left)
	}
}

func TestLeaverGetsNoNewPartInAMeeting(t *testing.T) { // [U16]
	c := newCommune(t)
	c.call("m", 5)
	c.endTerms(police, c.today())
	c.wait(1)

	for _, cmd := range []meeting.Command{
		meeting.SetParticipant{Participant: meeting.Participant{Person: police, Roles: []meeting.Role{meeting.Secretary}}},
		meeting.RequestSubmission{Item: "plan", From: police, Due: string(c.today())},
		meeting.AddItem{ID: "order", Type: meeting.ItemReport, Details: meeting.ItemDetails{Title: "An ninh", Reporter: police}},
	} {
		c.refused(meeting.OutOfOffice, c.Execute("m", secretary, cmd))
	}
}

func TestAdministratorCannotHandAUnitToHisOwn(t *testing.T) { // [U18]
	c := newCommune(t)
	c.change(roster.SetPerson{Person: roster.Person{ID: "it", Name: "Lý Văn Tin"}.WithRoles(roster.Administrator)})
	c.change(roster.ChangeOrg{Change: org.Change{Units: []org.Unit{{ID: "his", Name: "Tổ công nghệ", Admins: []org.PersonID{"it"}}}}})

	finances, _ := c.roster().Org.FindUnit("Phòng Kinh tế")
	cmd := roster.HandOver{From: roster.Holder{Unit: finances.ID}, To: roster.Holder{Unit: "his"}}
	_, err := c.Services().Registry.Handovers().HandOver(t.Context(), roster.Actor{Person: "it"}, cmd)
	c.refused("handover_to_self", err)
}

func TestReportCountsUnfinishedTasksOfEarlierMonths(t *testing.T) { // [H91]
	c := newCommune(t)
	c.call("m", 0)
	c.do("m", secretary, meeting.AddItem{
		ID:         "staff",
		Type:       meeting.ItemDiscuss,
		Details:    meeting.ItemDetails{Title: "Nhân sự"},
		Restricted: true,
		Audience:   []meeting.PersonID{chair, police},
	})
	c.hold("m", chair)

	for id, source := range map[task.ID]task.Source{
		"open":       {Meeting: "m", Item: "plan"},
		"restricted": {Meeting: "m", Item: "staff"},
		"direct":     {},
	} {
		c.must(c.ExecuteTask(chair, task.Assign{
			Ref:         task.Ref{Task: id},
			Description: "Báo cáo",
			Due:         "2027-01-15",
			Assignee:    task.Party{Person: police},
			Source:      source,
		}))
	}
	c.wait(60)

	february := protocol.StatisticsQuery{Period: org.Period{From: "2027-02-01", Until: "2027-02-28"}}
	got, err := c.OfficialDocs().Statistics.Compute(t.Context(), secretary, february)
	c.must(err)

	text := c.text(generator.Statistics{Statistics: got, Office: c.data("m")}.Document(), nil)
	if !strings.Contains(text, "hoàn thành 02 nhiệm vụ đã quá hạn") {
		t.Errorf("the report lacks the two tasks:\n%s", text)
	}
}

func TestMeetingWithoutMembersSaysWhoCameAndWhoDidNot(t *testing.T) { // [O33]
	c := newCommune(t)
	heads := roster.Group{ID: "heads", Name: "Trưởng các thôn", IsOfficial: true}
	c.do("m", secretary, meeting.Create{Description: meeting.Description{Title: "Đối thoại với nhân dân", Starts: c.Now().Add(-time.Hour)}})
	for _, hamlet := range []string{"An", "Ba", "Ca"} {
		id := meeting.PersonID(hamlet)
		head := roster.Person{ID: id, Name: hamlet, Position: "Trưởng thôn " + hamlet, Sector: roster.HamletSector}
		c.change(roster.SetPerson{Person: head})
		heads.Members = append(heads.Members, roster.GroupMember{Person: id})
	}
	c.change(roster.SetGroup{Group: heads})

	for _, who := range []meeting.PersonID{deputy, finance, "An", "Ba", "Ca"} {
		c.do("m", secretary, meeting.SetParticipant{Participant: meeting.Participant{Person: who}})
	}
	c.do("m", secretary,
		meeting.RecordSitting{Closes: true, SittingRecorded: meeting.SittingRecorded{
			Sitting: 1,
			Started: c.Now().Add(-time.Hour),
			Ended:   c.Now().Add(-time.Minute),
			Chairs:  []meeting.PersonID{deputy},
		}},
		meeting.CorrectAttendance{Sitting: 1, Person: finance, As: attendance.Present},
		meeting.CorrectAttendance{Sitting: 1, Person: "An", As: attendance.Present},
		meeting.CorrectAttendance{Sitting: 1, Person: "Ba", As: attendance.Absent})

	text := c.text(c.data("m").Minutes()) + c.text(c.data("m").ConclusionNotice())
	for _, want := range []string{"Vắng mặt: 1\n1. Đồng chí Ba,", "tại buổi đối thoại", "đại diện Phòng Kinh tế", "Trưởng thôn An"} {
		if !strings.Contains(text, want) || strings.Contains(text, "các thôn") || strings.Contains(text, "thôn Ca") {
			t.Fatalf("want %q, and nobody of whom nothing is recorded:\n%s", want, text)
		}
	}
}

// proposed matches what the form ticks at first, of the holdings that can pass on a day.
func (c *commune) proposed(firstDay org.Date) func(roster.Holding) bool {
	return func(h roster.Holding) bool {
		return !h.IsFurtherOffice && (firstDay <= c.today() || roster.IsTerm(h.ID()))
	}
}

func TestDeputyIsPromotedAndReplaced(t *testing.T) { // [U18]
	for _, daysAhead := range []int{0, 3} {
		for _, first := range []int{0, 1} {
			t.Run(fmt.Sprintf("%d days ahead, beginning with %d", daysAhead, first), func(t *testing.T) {
				c := newCommune(t)
				c.hire("new", "Đỗ Văn Mới", "Chuyên viên")
				c.call("m", 9)
				c.wait(1)

				steps := []roster.HandOver{fromTo(chair, deputy), fromTo(deputy, "new")}
				steps[1].Leaves = false
				for i := range steps {
					step := steps[(first+i)%2]
					step.FirstDay = c.today().AddDays(daysAhead)
					c.handOver(step, func(h roster.Holding) bool { return roster.IsTerm(h.ID()) && c.proposed(step.FirstDay)(h) })
				}

				people := c.meeting("m").People
				if p := people[deputy]; !p.Chairman || p.Position != "Chủ tịch" {
					t.Errorf("the former deputy is %+v", p)
				}
				if p := people["new"]; !p.Member || p.Chairman || p.Position != "Phó Chủ tịch" {
					t.Errorf("the new deputy is %+v", p)
				}
				if room := c.roster(); (room.People[deputy].Order == room.People[chair].Order) != (daysAhead == 0) {
					t.Errorf("her rank is %d", room.People[deputy].Order)
				}
			})
		}
	}
}

func TestEachVacantSeatIsHandedOver(t *testing.T) { // [U18]
	c := newCommune(t)
	c.endTerms(police, c.today())
	c.endTerms(military, c.today())
	c.wait(1)

	for _, from := range []meeting.PersonID{police, military} {
		c.hire("after-"+from, "Người mới", "Chuyên viên")
		c.handOver(fromTo(from, "after-"+from), c.proposed(c.today()))
	}
	if got := c.roster().MembersOn(official.CommitteeBody, c.today()); len(got) != len(members) {
		t.Errorf("members: %+v", got)
	}
}

func TestScheduledHandoverIsNotMovedHalfway(t *testing.T) { // [U18]
	c := newCommune(t)
	cmd := fromTo(chair, deputy)
	cmd.FirstDay = c.today().AddDays(5)
	c.handOver(cmd, c.proposed(cmd.FirstDay))

	for _, days := range []int{0, 9} {
		other := cmd
		other.FirstDay = c.today().AddDays(days)
		_, err := c.Services().Registry.Handovers().HandOver(t.Context(), roster.Actor{Person: secretary}, other)
		c.refused("other_last_day", err)
	}

	c.wait(5)
	c.handOver(cmd, everything)
	if room := c.roster(); room.People[deputy].Order != room.People[chair].Order {
		t.Error("the rank has not passed with the rest")
	}
}

func TestUnitAdministratorNeitherDismissesNorRestores(t *testing.T) { // [U16]
	c := newCommune(t)
	c.change(roster.ChangeOrg{Change: org.Change{Units: []org.Unit{{ID: "clerks", Name: "Tổ văn thư", Admins: []org.PersonID{guest}}}}})
	plain := roster.Person{ID: "plain", Name: "Lý Văn Tin", Position: "Chuyên viên", Unit: "Tổ văn thư"}
	protected := plain.WithRoles(roster.Secretary)
	protected.ID = "protected"
	c.change(roster.SetPerson{Person: plain})
	c.change(roster.SetPerson{Person: protected})
	c.wait(3)

	setLastDay := func(who meeting.PersonID, last org.Date) error {
		old := c.roster().Org.PositionsOf(who)
		change := org.Change{RemovedPositions: old, Positions: slices.Clone(old)}
		change.Positions[0].Until = last
		return c.Services().Registry.Roster().Do(t.Context(), roster.Actor{Person: guest}, roster.ChangeOrg{Change: change})
	}

	if setLastDay("protected", c.today().AddDays(1)) == nil {
		t.Error("he has ended a secretary's service")
	}
	c.must(setLastDay("plain", c.today().AddDays(-1)))
	if setLastDay("plain", "") == nil {
		t.Error("he has brought back somebody who had left")
	}
}

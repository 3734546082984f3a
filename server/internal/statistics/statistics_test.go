package statistics

import (
	"errors"
	"fmt"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"phonghop/server/internal/jobs"
	"phonghop/server/internal/officialdocs/record"
	"phonghop/server/internal/store/kvstore"
	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/poll"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/task"
	"phonghop/shared/domain/workday"
	"phonghop/shared/protocol"
)

func TestLengthAndAttendanceOfTwoSittings(t *testing.T) { // [H41]
	r := newRoom(t).publish("m", meeting.Description{})
	r.do(binh, meeting.GiveRSVP{Reply: meeting.Absent, Reason: "Đi công tác"})
	r.at("03-10 08:00").open("fee", chair)
	r.at("03-10 08:30").do(an, meeting.RecordPresence{As: attendance.Present})
	r.at("03-10 09:00").do(chair, meeting.PauseSitting{})
	r.at("03-10 09:10").do(chair, meeting.PauseSitting{Until: r.registry.Now().Add(10 * time.Minute)})
	r.at("03-10 09:20").do(chair, meeting.ResumeSitting{})
	r.at("03-10 10:00").do(chair, meeting.PauseSitting{})
	r.at("03-10 11:00").do(chair, meeting.EndSitting{})
	if got := r.compute(chair, march); got.Unfinished != 1 || got.Total.Meetings != 0 {
		t.Errorf("an adjourned meeting gives %+v", got)
	}

	r.at("03-11 08:00").open("road", chair, binh)
	r.at("03-11 08:45").do(chair, meeting.Close{})

	got := r.compute(chair, march)
	want := protocol.MeetingFigures{Meetings: 1, Sittings: 2, Minutes: 100 + 45, TimedMeetings: 1, Expected: 5, Unrecorded: 1, Attended: 4}
	want.Excused = 1
	assertEqual(t, "total", got.Total, want)
	assertEqual(t, "months", got.Months, []protocol.MonthFigures{{Month: "2027-03", MeetingFigures: want}})

	assertEqual(
		t,
		"attended, late, excused, other",
		perPerson(got, func(p protocol.PersonFigures) [4]int { return [4]int{p.Attended, p.Late, p.Excused, p.OtherAbsences()} }),
		map[meeting.PersonID][4]int{chair: {2, 0, 0, 0}, an: {1, 1, 0, 0}, binh: {1, 0, 1, 0}},
	)
}

func TestNothingIsComputedFromWhatWasNotRecorded(t *testing.T) { // [H41]
	r := newRoom(t).publish("entered-afterwards", meeting.Description{})
	r.attach("fee", "d", 10)
	r.at("03-10 08:00").open("fee", chair)
	r.at("03-10 08:01").do(chair, meeting.Close{})
	r.publish("left-open", meeting.Description{}).open("fee", chair)
	r.at("03-11 08:00").do(chair, meeting.Close{})

	r.doTask(chair, task.Assign{
		Ref:         task.Ref{Task: "not-due"},
		Description: "Việc",
		Due:         "2027-04-15",
		Assignee:    task.Party{Person: an},
		Source:      task.Source{Meeting: r.meeting},
	})

	r.doTask(chair, task.Assign{
		Ref:         task.Ref{Task: "undated"},
		Description: "Việc",
		Assignee:    task.Party{Person: an},
		Source:      task.Source{Meeting: r.meeting},
	})

	r.doTask(chair, task.Confirm{Ref: task.Ref{Task: "undated"}})

	got := r.compute(chair, march)
	assertEqual(t, "total", got.Total, protocol.MeetingFigures{
		Meetings:   2,
		Sittings:   2,
		Expected:   2,
		Attended:   2,
		Unrecorded: 4,
		Pages:      10,
	})

	assertEqual(t, "a member", got.People[1], protocol.PersonFigures{Person: "an", Name: "AN", Position: "Phòng an", Unrecorded: 2})
	assertEqual(t, "attendance, tasks on time, tasks", []any{got.Total.Attendance(), got.UnitTotal.OnTime(), got.UnitTotal.Tasks()},
		[]any{protocol.Share{}, protocol.Share{}, 2})
}

func TestMeetingThatIsWrittenUpCountsOnItsOwnDay(t *testing.T) { // [H41]
	r := newRoom(t).publish("m", meeting.Description{})
	assertEqual(t, "unfinished on its day", r.at("03-10 23:00").compute(chair, march).Unfinished, 0)
	assertEqual(t, "unfinished afterwards", r.at("03-11 00:00").compute(chair, march).Unfinished, 1)

	r.at("04-02 08:00").attach("fee", "notebook", 3)
	started := time.Date(2027, 3, 10, 1, 0, 0, 0, time.UTC)
	sitting := meeting.SittingRecorded{Sitting: 1, Started: started, Ended: started.Add(time.Hour), Unnamed: 30}
	sitting.Chairs = []meeting.PersonID{chair}
	r.do(secretary, meeting.RecordSitting{SittingRecorded: sitting, Closes: true})
	assertEqual(t, "headcount without a roll call", r.compute(chair, march).Meetings[0].Headcount, 0)

	for _, who := range []meeting.PersonID{an, binh} {
		r.do(secretary, meeting.CorrectAttendance{Sitting: 1, Person: who, As: attendance.Present})
	}

	got := r.compute(chair, march)
	assertEqual(t, "unfinished, headcount, documents", []int{got.Unfinished, got.Meetings[0].Headcount, got.UnitTotal.Documents},
		[]int{0, 33, 0})
	april := protocol.StatisticsQuery{Period: org.Period{From: "2027-04-01", Until: "2027-04-30"}}
	assertEqual(t, "meetings in the month of the entry", r.compute(chair, april).Total.Meetings, 0)
}

func TestRepliesToAPoll(t *testing.T) { // [H41]
	r := newRoom(t)
	r.meeting = "poll"
	r.do(secretary, meeting.Create{Description: meeting.Description{Title: "Kế hoạch", Purpose: meeting.ForOpinions}},
		meeting.PlanConsultation{Title: "Kế hoạch", Questions: []string{"Một", "Hai"}, Workdays: 2},
		meeting.SetParticipant{Participant: meeting.Participant{Person: chair, Member: true, Roles: []meeting.Role{meeting.Chair}}},
		meeting.SetParticipant{Participant: meeting.Participant{Person: an, Member: true}},
		meeting.SetParticipant{Participant: meeting.Participant{Person: binh, Member: true}}, meeting.SubmitConsultation{})

	r.do(chair, meeting.SendConsultation{Submission: 1})
	r.do(an, meeting.AnswerConsultation{Ballots: []poll.Ballot{{Marks: []int{0}}, {Marks: []int{0}}}})
	r.changeRoster(roster.RemovePerson{Person: binh})
	r.do(chair, meeting.AnswerConsultation{Ballots: []poll.Ballot{{Marks: []int{0}}, {Marks: []int{0}}}})
	r.do(secretary, meeting.CloseConsultation{})

	got := r.compute(chair, march)
	if len(got.Polls) != 1 || got.Polls[0].Replies != (protocol.Replies{Asked: 3, Answered: 2}) || got.Polls[0].Questions.Open() != 2 {
		t.Errorf("polls: %+v", got.Polls)
	}

	assertEqual(t, "answers", got.Polls[0].Answers, protocol.BallotCounts{For: 4, NotCast: 2})
	replies := perPerson(got, protocol.PersonFigures.ReplyRate)
	assertEqual(t, "a member who answered, and one who left", []any{replies[an], replies[binh]}, []any{
		protocol.Share{Part: 1, Whole: 1},
		protocol.Share{},
	})

	assertEqual(
		t,
		"the answers of one who left",
		perPerson(got, func(p protocol.PersonFigures) protocol.BallotCounts { return p.Opinions })[binh],
		protocol.BallotCounts{},
	)

	silent := figuresOf(record.Meeting{Consultation: record.Consultation{Members: make([]record.ConsultedMember, 1)}})
	assertEqual(t, "a member who did not answer", silent.Replies, protocol.Replies{Asked: 1})
}

func TestLeaderAndRoomSecretaryGetTheWholeOfficeWithoutRestrictedContent(t *testing.T) { // [H41] [H90]
	r := newRoom(t).publish("m", meeting.Description{})
	r.attach("staff", "list", 5)
	r.at("03-10 08:00").open("staff", chair, an)
	r.do(chair, meeting.GiveFloor{Item: "staff", To: chair})
	r.at("03-10 09:00").do(chair, meeting.Close{})
	r.publish("MARKER", meeting.Description{})

	for _, id := range []meeting.ItemID{"fee", "road"} {
		r.do(secretary, meeting.SetAudience{ID: id, Restricted: true, Audience: []meeting.PersonID{chair, secretary}})
	}

	r.open("fee", chair, an)
	r.do(chair, meeting.Close{})

	leader := roster.Person{ID: "leader", Kind: roster.KindPerson, Name: "L", Position: "Chánh Văn phòng"}
	for _, roles := range [][]roster.Role{nil, {roster.Administrator, roster.Auditor}, {roster.Secretary}, {roster.Leader}, nil} {
		r.changeRoster(roster.SetPerson{Person: leader.WithRoles(roles...).WithExplicitRoles()})
		got := r.compute("leader", march)
		getsAll := len(roles) == 1
		if got.WholeOffice != getsAll || (len(got.Meetings) == 2) != getsAll || (len(got.People) > 0) != getsAll {
			t.Errorf("with the roles %v: %+v", roles, got)
		}
		all := fmt.Sprint(got)
		if got.Total.Speeches+got.Total.Pages > 0 || strings.Contains(all, "MARKER") || strings.Contains(all, "Nội vụ") {
			t.Errorf("restricted content in %s", all)
		}
	}
}

func TestSpeakingTimeFollowsTheRecord(t *testing.T) {
	r := newRoom(t).publish("m", meeting.Description{})
	r.at("03-10 08:00").open("fee", chair, an, binh)
	r.do(chair, meeting.GiveFloor{Item: "fee", To: an})
	r.at("03-10 08:05").do(chair, meeting.GiveFloor{Item: "fee", To: binh})
	r.at("03-10 08:07").do(chair, meeting.EndSpeech{Item: "fee", Person: binh})
	r.at("03-10 08:20").do(chair, meeting.GiveFloor{Item: "fee", To: an})
	r.at("03-10 08:30").do(chair, meeting.SetItemState{Item: "road", To: meeting.Running}, meeting.GiveFloor{Item: "road", To: an})
	turn := meeting.Placement{Speaker: an, At: time.Unix(r.now.Load(), 0)} // the time of the tap
	r.at("03-10 08:31").do(secretary, meeting.WriteNote{Item: "road", Note: "n", Placement: turn, Text: "Đề nghị làm đường"})
	r.at("03-10 08:33").do(chair, meeting.Close{})
	speeches := func() any {
		return perPerson(r.compute(chair, march), func(p protocol.PersonFigures) [2]int {
			return [2]int{p.Speeches, p.SpeakingSeconds / 60}
		})
	}

	assertEqual(t, "speeches and minutes", speeches(), map[meeting.PersonID][2]int{chair: {}, an: {3, 18}, binh: {1, 2}})
	assertEqual(t, "the silent chair's meetings with speeches", r.compute(chair, march).People[0].MeetingsWithSpeeches, 1)
	turn.Speaker = binh
	r.do(secretary, meeting.PlaceNote{Item: "road", Note: "n", Placement: turn})
	assertEqual(t, "after a correction", speeches(), map[meeting.PersonID][2]int{chair: {}, an: {2, 15}, binh: {2, 5}})
}

func TestVotesAndOpinions(t *testing.T) {
	r := newRoom(t).publish("m", meeting.Description{})
	r.prepareVote("road", "written", meeting.TemplateWrittenOpinions)
	r.runVote(secretary, "road", "written", "00.")
	r.at("03-10 08:00").open("fee", chair, an, binh)
	r.prepareVote("fee", "first", meeting.TemplateResolution)
	r.runVote(chair, "fee", "first", "111")
	r.at("03-10 08:10").do(chair, meeting.RepeatVote{Item: "fee", Vote: "first", NewID: "again"})
	r.runVote(chair, "fee", "again", "001")
	r.prepareVote("fee", "failed", meeting.TemplateResolution)
	r.runVote(chair, "fee", "failed", "12.")
	r.prepareVote("fee", "hands", meeting.TemplateResolution)
	r.do(
		chair,
		meeting.EnterManualTally{Item: "fee", Vote: "hands", Tally: poll.ManualTally{Counts: []int{3, 0, 0}, Cast: 3}},
		meeting.AnnounceVote{Item: "fee", Vote: "hands"},
	)

	r.prepareVote("fee", "cancelled", meeting.TemplateResolution)
	r.do(
		chair,
		meeting.OpenVote{Item: "fee", Vote: "cancelled"},
		meeting.CastVote{Item: "fee", Vote: "cancelled", Ballot: poll.Ballot{Marks: []int{1}}},
		meeting.CancelVote{Item: "fee", Vote: "cancelled", Reason: "Nhầm"},
		meeting.Close{},
	)

	got := r.compute(secretary, march)
	assertEqual(t, "votes", got.Votes, protocol.VoteCounts{Passed: 2, NotPassed: 1})
	assertEqual(t, "opinions", got.Opinions, protocol.VoteCounts{Passed: 1})
	assertEqual(t, "ballots", perPerson(got, func(p protocol.PersonFigures) protocol.BallotCounts { return p.Votes }),
		map[meeting.PersonID]protocol.BallotCounts{chair: {For: 1, Against: 1}, an: {For: 1, Other: 1}, binh: {Against: 1, NotCast: 1}})
	assertEqual(t, "answers", perPerson(got, func(p protocol.PersonFigures) protocol.BallotCounts { return p.Opinions }),
		map[meeting.PersonID]protocol.BallotCounts{chair: {For: 1}, an: {For: 1}, binh: {NotCast: 1}})
}

func TestSecretBallotIsOnlyCounted(t *testing.T) {
	for _, verdict := range []poll.Verdict{poll.Passed, poll.Failed} {
		plan, _ := meeting.VoteTemplate(meeting.TemplatePersonnel)
		vote := &record.Vote{
			Voting: meeting.Voting{
				Plan:   plan,
				State:  meeting.Announced,
				Roll:   poll.VoterRoll{Voters: []meeting.PersonID{an, binh}},
				Result: poll.Result{Verdict: verdict},
			},
		}

		vote.Matter.Deciding = []meeting.Voting{vote.Voting}
		got := figuresOf(record.Meeting{Items: []record.Item{{Entries: []record.Entry{{Vote: vote}}}}})
		if got.Votes != (protocol.VoteCounts{Secret: 1}) || len(got.People) > 0 {
			t.Errorf("a secret vote that %s gives %+v and figures for %d people", verdict, got.Votes, len(got.People))
		}
	}
}

func TestLateDocumentsAndPages(t *testing.T) {
	r := newRoom(t).publish("m", meeting.Description{})
	r.at("03-05 23:59").attach("fee", "on-time", 10) // Friday, three working days before Wednesday
	r.at("03-06 00:00").attach("road", "late", 2)
	r.at("03-09 08:00").do(secretary, meeting.ReplaceDocument{Item: "fee", Document: "on-time", Name: "b.pdf", Hash: fileWithPages(12)})
	r.at("03-10 08:00").open("road", chair, an)
	r.do(chair, meeting.GiveFloor{Item: "road", To: guest})
	r.at("03-10 09:00").do(chair, meeting.Close{})
	r.attach("fee", "afterwards", 50)

	got := r.compute(chair, march)
	assertEqual(t, "units", got.Units, []protocol.UnitFigures{{Unit: "Phòng an", Documents: 1}, {Documents: 1, LateDocuments: 1}})
	assertEqual(t, "pages, and pages not printed", []int{got.Total.Pages, got.Total.PagesNotPrinted}, []int{14, 12*2 + 2*3})
	r.changeRoster(roster.SetDaysOff{
		Year:   2027,
		Notice: workday.HolidaySchedule{OfficialNotice: "Thông báo 1", DatesOff: []string{"2027-03-08"}},
	})
	assertEqual(t, "late documents with a holiday", r.compute(chair, march).UnitTotal.LateDocuments, 2)
}

func TestExtraordinaryMeetingHasLaterDeadline(t *testing.T) {
	r := newRoom(t).publish("m", meeting.Description{Kind: "Phiên họp đột xuất"})
	r.at("03-09 17:00").attach("fee", "on-time", 1)
	r.at("03-10 07:00").attach("fee", "late", 1)
	r.open("fee", chair)
	r.do(chair, meeting.Close{})
	assertEqual(t, "documents", r.compute(chair, march).UnitTotal, protocol.UnitFigures{Documents: 2, LateDocuments: 1})
}

func TestTasksAreCountedAsOfNow(t *testing.T) {
	r := newRoom(t).publish("m", meeting.Description{})
	r.at("03-10 08:00").open("fee", chair)
	r.do(chair, meeting.Close{})

	for _, id := range []task.ID{"on-time", "late", "open", "withdrawn"} {
		r.doTask(chair, task.Assign{
			Ref:         task.Ref{Task: id},
			Description: "Việc",
			Due:         "2027-03-15",
			Assignee:    task.Party{Person: an},
			Source:      task.Source{Meeting: "m", Item: "fee"},
		})
	}

	r.doTask(an, task.Assign{
		Ref:         task.Ref{Task: "part"},
		Parent:      "open",
		Description: "Phần việc",
		Assignee:    task.Party{Person: binh},
		Source:      task.Source{Meeting: "m", Item: "fee"},
	})

	r.doTask(chair, task.Withdraw{Ref: task.Ref{Task: "withdrawn"}, Text: "Không cần nữa"})
	r.at("03-15 16:00").doTask(chair, task.Confirm{Ref: task.Ref{Task: "on-time"}})
	assertEqual(t, "on the due date", r.compute(secretary, march).Units, []protocol.UnitFigures{
		{Unit: "Phòng an", TasksOnTime: 1, TasksOpen: 2},
	})
	r.at("04-02 08:00").doTask(chair, task.Confirm{Ref: task.Ref{Task: "late"}})
	assertEqual(t, "later", r.compute(secretary, march).Units, []protocol.UnitFigures{
		{Unit: "Phòng an", TasksOnTime: 1, TasksLate: 1, TasksOverdue: 1},
	})
}

// A report is passed on, so a restricted item is left out even for its own audience.
func TestRestrictedItemAddsNothing(t *testing.T) {
	r := newRoom(t).publish("m", meeting.Description{})
	r.attach("staff", "list", 5)
	r.at("03-10 08:00").open("staff", chair)
	r.do(chair, meeting.GiveFloor{Item: "staff", To: chair})
	r.prepareVote("staff", "v", meeting.TemplateResolution)
	r.runVote(chair, "staff", "v", "1")
	r.at("03-10 09:00").do(chair, meeting.Close{})

	r.doTask(chair, task.Assign{
		Ref:         task.Ref{Task: "t"},
		Description: "Việc",
		Assignee:    task.Party{Person: an},
		Source:      task.Source{Meeting: "m", Item: "staff"},
	})

	got := r.compute(chair, march)
	if got.RestrictedItems != 1 || got.Votes.Open() != 0 || got.Total.Pages != 0 || len(got.Units) != 0 {
		t.Errorf("got %+v", got)
	}

	assertEqual(t, "the chair", got.People[0], protocol.PersonFigures{
		Person:   "chair",
		Name:     "CHAIR",
		Position: "Phòng chair",
		Sittings: 1,
		Attended: 1,
	})
}

func TestOnlySecretariesAndChairsGetFigures(t *testing.T) {
	r := newRoom(t).publish("cancelled", meeting.Description{})
	r.do(secretary, meeting.Cancel{Reason: "Bão"})
	r.publish("m", meeting.Description{}).at("03-10 08:00").open("fee", chair, an)
	r.do(chair, meeting.Close{})

	for who, want := range map[meeting.PersonID]int{chair: 1, secretary: 1, an: 0, guest: 0, admin: 1} {
		got := r.compute(who, march)
		assertEqual(
			t,
			"meetings, cancelled and people for "+string(who),
			[]int{len(got.Meetings), got.Cancelled, len(got.People)},
			[]int{want, want, 3 * want},
		)
	}
}

func TestFilters(t *testing.T) {
	r := newRoom(t)
	r.changeRoster(roster.ChangeOrg{Change: org.Change{
		Bodies: []org.Body{{ID: "committee", Name: "Ủy ban"}},
		Units:  []org.Unit{{ID: "office", Name: "Văn phòng"}, {ID: "team", Parent: "office", Name: "Tổ"}},
	}})
	r.publish("body", meeting.Description{Body: "committee"}).at("03-31 22:00").open("fee", chair)
	r.at("03-31 23:59").do(chair, meeting.Close{})
	r.publish("team", meeting.Description{HostUnit: "team"}).open("fee", chair)
	r.at("04-01 00:00").do(chair, meeting.Close{}) // still March in UTC

	year := org.Period{From: "2027-01-01", Until: "2027-12-31"}
	for q, want := range map[protocol.StatisticsQuery]string{
		march:          "body ",
		{Period: year}: "body team ",
		{Period: org.Period{From: "2027-04-01", Until: "2027-04-01"}}: "team ",
		{Period: year, Body: "committee"}:                             "body ",
		{Period: year, Unit: "office"}:                                "team ",
		{Period: year, Body: "committee", Unit: "team"}:               "",
	} {
		got := ""
		for _, m := range r.compute(chair, q).Meetings {
			got += m.ID + " "
		}
		if got != want {
			t.Errorf("%+v selects %q, want %q", q, got, want)
		}
	}

	assertEqual(t, "months up to now", len(r.compute(chair, protocol.StatisticsQuery{Period: year}).Months), 4)
	for q, want := range map[protocol.StatisticsQuery]meeting.Code{
		{}: meeting.Invalid,
		{Period: org.Period{From: "2027", Until: "2028"}}:             meeting.Invalid,
		{Period: org.Period{From: "2027-03-02", Until: "2027-03-01"}}: meeting.Invalid,
		{Period: org.Period{From: "2017-01-01", Until: "2027-01-01"}}: meeting.Invalid,
		{Period: year, Body: "x"}:                                     meeting.NotFound,
		{Period: year, Unit: "x"}:                                     meeting.NotFound,
	} {
		var refusal *meeting.Refusal
		if _, err := r.service.Compute(t.Context(), string(chair), q); !errors.As(err, &refusal) || refusal.Code != want {
			t.Errorf("%+v: %v, want %s", q, err, want)
		}
	}
}

func TestFiguresAreRebuiltOnlyAfterAChange(t *testing.T) {
	r := newRoom(t).publish("m", meeting.Description{})
	r.at("03-10 08:00").open("fee", chair)
	r.at("03-10 09:00").do(chair, meeting.Close{})
	check := func(what string, attended int, replays int64) {
		t.Helper()
		assertEqual(t, what, []any{r.compute(chair, march).Total.Attended, r.log.replays.Swap(0)}, []any{attended, replays})
	}
	check("first request", 1, 1)
	check("second request", 1, 0)
	r.do(secretary, meeting.CorrectAttendance{Sitting: 1, Person: an, As: attendance.Present, Reason: "Quên điểm danh"})
	check("after a correction", 2, 1)

	r.registry.Close()
	r.start()
	check("after a restart", 2, 0)
	r.do(secretary, meeting.CorrectAttendance{Sitting: 1, Person: binh, As: attendance.Present, Reason: "Quên điểm danh"})
	r.registry.Close()
	r.start()
	check("after a correction and a restart", 3, 1)
	r.must(r.kv.Put(t.Context(), kvstore.File{Name: kvstore.StatisticsKeyPrefix + "m", Title: storedTitle(r), Data: []byte("{")}))
	r.service = New(r.registry, r.kv, "1.0")
	check("with damaged figures", 3, 1)

	upgraded := New(r.registry, r.kv, "1.1")
	broken := errors.New("unreadable")
	r.log.err.Store(&broken)
	if _, err := upgraded.Compute(t.Context(), string(chair), march); !errors.Is(err, broken) {
		t.Errorf("after an upgrade, an unreadable meeting gives the error %v", err)
	}

	r.log.err.Store(nil)
	r.kv.isFull.Store(true)
	if got, err := upgraded.Compute(t.Context(), string(chair), march); err != nil || got.Total.Attended != 3 {
		t.Errorf("with a full disk: %+v, %v", got.Total, err)
	}
}

// storedTitle returns the title of the stored figures of the meeting "m", or "" if there are none.
func storedTitle(r *room) string {
	f, _, err := r.kv.Open(r.t.Context(), kvstore.StatisticsKeyPrefix+"m")
	r.must(err)
	return f.Title
}

func TestRunStoresFiguresWhenAMeetingCloses(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r := newRoom(t).publish("m", meeting.Description{})
		go new(jobs.Runner).Run(t.Context(), r.service.Job())
		r.at("03-10 08:00").open("fee", chair)
		synctest.Wait()
		assertEqual(t, "stored during the meeting", storedTitle(r), "")
		r.at("03-10 09:00").do(chair, meeting.Close{})
		synctest.Wait()
		assertEqual(t, "replays at the closing", r.log.replays.Swap(0), 1)

		assertEqual(
			t,
			"meetings, and replays for the request",
			[]any{r.compute(chair, march).Total.Meetings, r.log.replays.Load()},
			[]any{1, 0},
		)
	})
}

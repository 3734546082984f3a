package generator

import (
	"cmp"
	"fmt"
	"io"
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"

	"phonghop/server/internal/officialdocs/record"
	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/floor"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/secretariat"
)

// randomMeeting sends random commands to a meeting, which refuses many of them. randomMeeting tracks the accepted
// commands itself, so that the test's checks do not depend on package record.
type randomMeeting struct {
	*meetingScript
	rt *rapid.T
	// hasLenientRule is true for a body that lets stand-ins vote and takes recused members out of the base.
	hasLenientRule bool
	// activePeopleBySitting has one set of names per sitting. Each set contains the people who presided, spoke or
	// voted in that sitting.
	activePeopleBySitting []map[string]bool
	// endedSittingTexts holds the text of the documents about each sitting when it ended.
	endedSittingTexts []string
	matters           []playedMatter
	// reached is the set of the rare cases that occurred in any meeting.
	reached map[string]bool
}

func pick[T any](m *randomMeeting, from ...T) T { return rapid.SampledFrom(from).Draw(m.rt, "pick") }

func (m *randomMeeting) anyMember() meeting.Participant {
	return numberedMember(rapid.IntRange(1, 9).Draw(m.rt, "member"))
}

// uniqueText returns a string that appears nowhere else in the meeting, so that a test can search the documents for it.
func (m *randomMeeting) uniqueText(kind string) string {
	return fmt.Sprintf("%s-%d-x", kind, len(m.events))
}

func (m *randomMeeting) recordActivePerson(who meeting.PersonID) {
	m.activePeopleBySitting[len(m.activePeopleBySitting)-1][m.state.People[who].Name] = true
}

func (m *randomMeeting) step() {
	m.now = m.now.Add(pick(m, 0, time.Second, 5*time.Minute))
	chair := m.state.Presiding
	item := pick[meeting.ItemID](m, "fee", "road", "staff")
	person := m.anyMember()
	switch pick(
		m, "item", "speech", "vote", "presence", "people", "chair", "item", "sitting", "question", "vote", "presence",
		"conclusion", "correction", "matter",
	) {
	case "matter":
		m.holdElection()
		m.debateDraft()
	case "correction":
		m.correctAtRandom()
	case "sitting":
		m.openOrEndSitting()
	case "presence":
		people := []meeting.PersonID{person.Person, m.anyMember().Person}[:pick(m, 1, 2)]
		_ = m.tryCommand(secretary, meeting.RecordPresence{
			People: people,
			As:     pick(m, attendance.Present, attendance.Present, attendance.Left, attendance.Absent, attendance.AttendsByPhone),
		})
	case "people":
		if person.Order > 2 {
			person.Member = pick(m, true, true, false)
			person.Position = pick(m, "Ủy viên", "Trưởng phòng")
			_ = m.tryCommand(
				secretary,
				pick[meeting.Command](m, meeting.SetParticipant{Participant: person}, meeting.RemoveParticipant{Person: person.Person},
					meeting.GiveRSVP{Person: person.Person, Reply: meeting.Absent, Reason: "private-reason"}),
			)
		}
	case "chair":
		if to := pick(m, chairman, deputy); to != chair && m.tryCommand(chair, meeting.PassChair{To: to}) == nil {
			m.recordActivePerson(to)
		}
	case "item":
		_ = m.tryCommand(chair, setItem(item, pick(
			m, meeting.Running, meeting.Running, meeting.Running, meeting.Done, meeting.Postponed, meeting.Withdrawn,
			meeting.Waiting,
		)))
	case "speech":
		if m.state.Contents[m.state.Current].Floor.Speech.Person != person.Person &&
			m.tryCommand(chair, meeting.GiveFloor{Item: m.state.Current, To: person.Person}) == nil {
			if m.state.IsPresent(person.Person) {
				m.recordActivePerson(person.Person)
			}
			m.note(m.uniqueText("note"))
		}
	case "question":
		id := floor.QuestionID(m.uniqueText("question"))
		to := m.anyMember().Person
		_ = m.tryCommand(person.Person, meeting.AskQuestion{
			Item:     m.state.ItemForQuestion(person.Person, to),
			Question: id,
			To:       to,
			Text:     string(id),
			Sitting:  len(m.state.Sittings),
		})
		_ = m.tryCommand(pick(m, chair, guest), meeting.CallQuestion{Item: m.state.Current, Question: id})
	case "vote":
		m.holdVote(pick(m, item, m.state.Current, m.state.Current))
	case "conclusion":
		_ = m.tryCommand(secretary, meeting.RecordConclusion{Item: item, Text: m.uniqueText("conclusion")})
		_ = m.tryCommand(pick(m, chair, guest), meeting.ApproveConclusion{Item: item, Number: len(m.state.Contents[item].Conclusions)})
	}
}

func (m *randomMeeting) openOrEndSitting() {
	if m.state.Phase == meeting.Open {
		m.mustExecute(m.state.Presiding, meeting.EndSitting{})
		m.endedSittingTexts = append(m.endedSittingTexts, m.documentTextAboutSitting(len(m.state.Sittings)))
		m.now = m.now.Add(20 * time.Hour)
		return
	}

	m.mustExecute(pick(m, chairman, deputy), openSitting())
	m.activePeopleBySitting = append(m.activePeopleBySitting, map[string]bool{})
	m.recordActivePerson(m.state.Presiding)
}

// holdVote runs a vote made from a random template, by ballots or by show of hands. It then announces the result or
// cancels the vote.
func (m *randomMeeting) holdVote(item meeting.ItemID) {
	plan := pick(m, meeting.VoteTemplates()...)
	id := meeting.VoteID(m.uniqueText("vote"))

	var options []string
	if plan.Poll.Method != poll.Approve {
		options = []string{"Phương án một", "Phương án hai"}
	}

	chair := m.state.Presiding
	if m.prepare(item, id, plan.Template, string(id), options...) != nil {
		return
	}

	m.useRuleOfBody(item, id)
	m.changeRoll(item)
	if plan.Poll.Mode == poll.Secret {
		figures := poll.ManualTally{Counts: []int{4, 1, 0}[:max(len(options), len(plan.Poll.Options))], Cast: 5, Chairman: -1}
		if plan.Poll.Method == poll.Grade {
			figures.Counts = nil
			figures.Grades = [][]int{{3, 1, 1}, {0, 1, 4}}
		}
		_ = m.tryCommand(chair, meeting.EnterManualTally{Item: item, Vote: id, Tally: figures})
	} else if m.tryCommand(chair, meeting.OpenVote{Item: item, Vote: id}) == nil {
		for _, who := range slices.Sorted(maps.Keys(m.state.People)) {
			if pick(m, false, false, true) {
				m.changeRoll(item)
			}
			ballot := poll.Ballot{Marks: []int{pick(m, 0, 0, 0, 1, -1)}} // -1 is refused, so that person does not vote
			if m.tryCommand(who, meeting.CastVote{Item: item, Vote: id, Ballot: ballot}) == nil &&
				!plan.InAdvance &&
				!m.state.People[who].HasRole(meeting.Secretary) {
				m.recordActivePerson(who)
			}
		}

		m.mustExecute(chair, meeting.CloseVote{Item: item, Vote: id})
	}

	_ = m.tryCommand(chair, pick[meeting.Command](
		m,
		meeting.AnnounceVote{Item: item, Vote: id},
		meeting.AnnounceVote{Item: item, Vote: id},
		meeting.RemindInvited{},
		meeting.Reopen{},
	))

	_ = m.tryCommand(chair, meeting.CancelVote{Item: item, Vote: id, Reason: "Nhầm"})
}

// documentTextAboutSitting returns the text about a sitting in the minutes, the notice, the attendance list and the vote
// protocols, apart from the sitting's number.
func (m *randomMeeting) documentTextAboutSitting(number int) string {
	data := m.data()
	sitting := data.Meeting.Sittings[number-1]
	data.Meeting.Sittings = data.Meeting.Sittings[:1]

	// The order and the numbers are those of the whole meeting. They change when a later sitting takes an item that this one put off.
	slices.SortFunc(data.Meeting.Items, func(a, b record.Item) int { return cmp.Compare(a.ID, b.ID) })
	for i := range data.Meeting.Items {
		data.Meeting.Items[i].Number = ""
	}

	text := fmt.Sprintln(data.attendancePart(sitting), data.presidingText("", sitting),
		plainText(data.Attendance(sitting).Document()))
	for _, item := range data.Meeting.Items {
		for _, e := range item.Entries {
			if e.Sitting == number {
				text += fmt.Sprintln(data.entryBlocks(append(item.Entries[:0:0], e)), m.protocolText(data, item.ID, e.Vote))
			}
		}
	}

	return text
}

func TestRandomMeetingsHaveTrueDocuments(t *testing.T) {
	translate := vietnameseTranslator(t)
	reached := map[string]bool{}
	play := func(rt *rapid.T) bool {
		m := &randomMeeting{meetingScript: newCommune(rt), rt: rt, reached: reached}
		m.hasLenientRule = pick(m, false, true)
		m.translate = func() func(string, ...any) string { return translate }

		m.mustExecute(secretary, meeting.EnableQuestions{On: true}, meeting.AddItem{
			ID:         "staff",
			Type:       meeting.ItemDecide,
			Details:    meeting.ItemDetails{Title: "restricted-title"},
			Restricted: true,
			Audience:   []meeting.PersonID{secretary, chairman, deputy, "m3"},
		})

		m.mustExecute(secretary, meeting.ChangeItem{ID: "road", Type: meeting.ItemQuestions, Details: m.state.ItemDetails("road")})
		// outranks the secretary who takes the notes
		m.add(meeting.Participant{Person: "office", Name: "Phan Văn Định", Order: 19, Roles: []meeting.Role{meeting.Secretary}})
		m.at(24, 7, 50).checkIn(sevenMembers[pick(m, 0, 1, 4):]...)
		m.openOrEndSitting()

		for range pick(m, 60, 20, 100) {
			m.step()
			m.checkScreensAgreeWithRecord()
		}

		for range pick(m, 0, 8) {
			m.correctAtRandom()
		}

		m.checkSpeakersAttended()
		documents := m.documentTextsByKind()
		m.checkAttendance(documents)
		m.checkItems(documents)
		m.checkVoteDocuments()
		m.checkMatters()
		m.checkRolls(documents)

		for i, before := range m.endedSittingTexts {
			if now := m.documentTextAboutSitting(i + 1); now != before {
				rt.Fatalf("sitting %d changed from\n%s\nto\n%s", i+1, before, now)
			}
		}

		return true
	}

	seed := 0 // fixed seeds, so that the coverage does not depend on luck
	for _, name := range []string{
		"recusal, lenient true",
		"recusal, lenient false",
		"annulled",
		"winner 2",
		"adopted, amended in version 1",
	} {
		for ; !reached[name]; seed++ {
			rapid.Custom(play).Example(seed)
			if seed == 200 {
				t.Fatalf("the generator never reached the case %q", name)
			}
		}
	}

	rapid.Check(t, func(rt *rapid.T) { play(rt) })
}

var (
	sittingHeading = regexp.MustCompile(`(?m)^Buổi \d+$`)
	attendingRatio = regexp.MustCompile(`(?:Thành viên dự họp: |Dự họp có )(\d+)/(\d+)`)
	listHeading    = regexp.MustCompile(
		`(?m)^(Thành viên dự họp|Thành viên vắng mặt|Dự thay|Đại biểu mời[^:]*|Cùng dự): .*\n((?:\d+\. .*\n)*)`,
	)
)

// checkAttendance checks that all documents state the same attendance totals, and that the totals match the lists of
// names. It also checks that nobody who presided, spoke or voted is listed as absent.
func (m *randomMeeting) checkAttendance(documents map[string]string) {
	minutes, _, _ := strings.Cut(documents["minutes"], "II. CHƯƠNG TRÌNH")
	sections := sittingHeading.Split(minutes, -1)

	sections = sections[len(sections)-len(m.activePeopleBySitting):]
	data := m.data()
	inNotice := attendingRatio.FindAllStringSubmatch(documents["notice"], -1)
	if len(inNotice) == 1 { // one sentence covers sittings that are alike
		inNotice = slices.Repeat(inNotice, len(sections))
	}

	for i, section := range sections {
		lists := map[string]string{}
		for _, match := range listHeading.FindAllStringSubmatch(section, -1) {
			lists[match[1]] = match[2]
		}

		present := strings.Count(lists["Thành viên dự họp"], "\n")
		absent := strings.Count(lists["Thành viên vắng mặt"], "\n")

		want := []string{fmt.Sprint(present), fmt.Sprint(present + absent)}
		list := plainText(data.Attendance(data.Meeting.Sittings[i]).Document())
		for _, got := range [][]string{attendingRatio.FindStringSubmatch(section), attendingRatio.FindStringSubmatch(list), inNotice[i]} {
			if !slices.Equal(got[1:], want) {
				m.t.Fatalf("sitting %d: a document has %q, but the lists give %v:\n%s", i+1, got[0], want, section)
			}
		}

		for name := range m.activePeopleBySitting[i] {
			isListedAsAbsent := strings.Contains(lists["Thành viên vắng mặt"], name) || !strings.Contains(section, name)
			if isListedAsAbsent && !m.mustBeReviewed(i+1, name) {
				m.t.Fatalf("sitting %d: %s acted but is not listed as attending:\n%s", i+1, name, section)
			}
		}
	}
}

// mustBeReviewed reports whether the minutes cannot be submitted because a person spoke while recorded as absent from a sitting.
func (m *randomMeeting) mustBeReviewed(sitting int, name string) bool {
	problems := m.state.Review(m.state.MinutesOf(""), roster.State{})
	problems = append(problems, m.state.Review(m.state.MinutesOf("staff"), roster.State{})...)
	return slices.ContainsFunc(problems, func(p meeting.Problem) bool {
		who, _ := m.state.Person(p.Person)
		return p.Kind == meeting.AbsentSpeaker && p.Sitting == sitting && who.Name == name
	})
}

// checkItems checks that every note, announced vote and approved conclusion appears exactly once where it belongs, and
// nowhere else.
func (m *randomMeeting) checkItems(documents map[string]string) {
	data := m.data()
	data.Item = "staff"

	own, err := data.Minutes()
	if err != nil {
		m.t.Fatal(err)
	}

	documents["restricted minutes"] = plainText(own)
	wantOnceIn := func(text string, kinds ...string) {
		for _, kind := range []string{"minutes", "notice", "resolution", "restricted minutes", "invitation"} {
			if got := strings.Count(documents[kind], text); got > 1 || (got == 1) != slices.Contains(kinds, kind) {
				m.t.Fatalf("%q occurs %d times in the %s, want it in %v:\n%s", text, got, kind, kinds, documents[kind])
			}
		}
	}

	wantOnceIn("private-reason")
	for id, content := range m.state.Contents {
		expect := func(text string, kinds ...string) {
			if id == "staff" {
				kinds = []string{"restricted minutes"}
			}
			wantOnceIn(text, kinds...)
		}

		for _, n := range m.state.Secretariat[id].Notes {
			expect(n.Text, "minutes")
		}

		for _, v := range content.Votes {
			switch {
			case v.State != meeting.Announced || strings.HasPrefix(v.Plan.Question, matterPrefix): // see checkMatters
			case v.Plan.Kind == meeting.Procedural:
				expect(v.Plan.Question, "minutes")
			case v.Result.Verdict == poll.Passed, v.Plan.Kind == meeting.Confidence && v.Result.Verdict == poll.NonBinding:
				expect(v.Plan.Question, "minutes", "notice", "resolution")
			default:
				expect(v.Plan.Question, "minutes", "notice")
			}
		}

		if c, revision := content.Conclusion(); revision > 0 {
			expect(c.Text, "minutes", "notice")
		}
	}

	if strings.Contains(documents["minutes"]+documents["notice"]+documents["resolution"]+documents["invitation"], "restricted-title") {
		m.t.Fatal("the title of the restricted item is in a public document")
	}
}

// BenchmarkMinutesOfLargeMeeting prints a ratio of two times, which should be at most 3. The first is the time to build
// the record and the minutes from 20,000 events. The second is the time to only replay the event log and typeset the
// pages of those minutes.
func BenchmarkMinutesOfLargeMeeting(b *testing.B) {
	s := newCommune(b).open(sevenMembers...)
	for n := 0; len(s.events) < 20_000; n++ {
		item := meeting.ItemID(fmt.Sprint("item", n))
		s.mustExecute(secretary, meeting.AddItem{
			ID:      item,
			Type:    meeting.ItemDecide,
			Details: meeting.ItemDetails{Title: "Báo cáo chuyên đề"},
		})

		s.mustExecute(chairman, setItem(item, meeting.Running))
		for i := range 50 {
			who := sevenMembers[i%7]
			s.mustExecute(who, meeting.RequestFloor{Item: item, Type: floor.NewPoint})
			s.mustExecute(chairman, meeting.GiveFloor{Item: item, To: who})
			s.mustExecute(secretary, meeting.TakeNote{
				Item: item,
				Note: secretariat.NoteID(fmt.Sprint("n", len(s.events))),
				Text: "Đề nghị làm rõ nguồn vốn",
			})
		}

		s.vote(item, "v", meeting.TemplateResolution, "Thông qua báo cáo chuyên đề", "0000011")
	}

	var full, baseline time.Duration
	for b.Loop() {
		start := time.Now()
		doc, err := s.data().Minutes()
		if err != nil || doc.PDF(io.Discard) != nil {
			b.Fatal("cannot make the minutes: ", err)
		}

		middle := time.Now()
		state := meeting.State{}
		for _, e := range s.events {
			state = meeting.Apply(state, e)
		}

		if err := doc.PDF(io.Discard); err != nil {
			b.Fatal(err)
		}

		full += middle.Sub(start)
		baseline += time.Since(middle)
	}

	b.ReportMetric(float64(full)/float64(baseline), "x-baseline")
}

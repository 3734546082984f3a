package generator

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"

	"phonghop/server/internal/officialdocs/decree30"
	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/secretariat"
)

// recordedMeeting is a randomMeeting whose secretary enters facts for others and afterwards, and reopens it. It keeps its own
// account of what was accepted.
type recordedMeeting struct {
	*randomMeeting
	turns    map[secretariat.NoteID]writtenTurn
	counts   map[meeting.VoteID]meeting.RecordCount
	sittings map[int]meeting.SittingRecorded // as last recorded, by number
}

type writtenTurn struct {
	item    meeting.ItemID
	speaker meeting.PersonID
}

var (
	publicItems = []meeting.ItemID{"fee", "road", "waste"}
	citizen     = meeting.Participant{Person: "citizen", Name: "Phạm Văn Bảy", Honorific: roster.Sir, HasNoAccount: true}
)

func (m *recordedMeeting) enter(c meeting.Command) (isAccepted bool) {
	if m.tryCommand(secretary, c) != nil {
		return false
	}

	m.reached[c.Kind()] = true
	m.reached[c.Kind()+" "+string(m.state.Phase)] = true
	return true
}

func (m *recordedMeeting) recorderStep() {
	m.now = m.now.Add(pick(m.randomMeeting, 0, time.Minute, 3*time.Hour, 20*time.Hour))
	item := pick(m.randomMeeting, publicItems...)
	switch pick(m.randomMeeting, "turn", "sitting", "place", "count", "attendance", "item", "order", "conclusion", "reopen", "open") {
	case "turn":
		id := secretariat.NoteID(m.uniqueText("turn"))
		p := m.anyPlacement()
		if m.enter(meeting.WriteNote{Item: item, Note: id, Placement: p, Text: string(id)}) {
			m.turns[id] = writtenTurn{item, p.Speaker}
		}
	case "place":
		id := pick(m.randomMeeting, append(slices.Sorted(maps.Keys(m.turns)), "none")...)
		p := m.anyPlacement()
		if m.enter(meeting.PlaceNote{Item: item, Note: id, Placement: p}) {
			m.turns[id] = writtenTurn{item, p.Speaker}
		}
	case "sitting":
		m.recordAnySitting()
	case "count":
		m.recordAnyCount(item)
	case "attendance":
		m.enter(meeting.CorrectAttendance{
			Sitting: m.anySitting(),
			Person:  m.anyPlacement().Speaker,
			As:      pick(m.randomMeeting, attendance.Present, attendance.Present, attendance.Absent),
		})
	case "item":
		state := pick(m.randomMeeting, meeting.Done, meeting.Waiting, meeting.Suspended, meeting.Postponed)
		m.enter(meeting.RecordItem{Item: item, State: state, Reason: "Chờ ý kiến thẩm định"})
	case "order":
		m.enter(meeting.OrderItems{Order: rapid.Permutation(publicItems).Draw(m.rt, "order")[:pick(m.randomMeeting, 3, 1)]})
	case "conclusion":
		m.enter(meeting.RecordConclusion{Item: item, Text: m.uniqueText("conclusion")})
	case "reopen":
		if m.state.Phase == meeting.Closed {
			m.enter(meeting.Reopen{ContinuesSitting: pick(m.randomMeeting, false, true)})
		} else if len(m.state.Sittings) > 0 {
			_ = m.tryCommand(m.state.Presiding, meeting.Close{})
		}
	case "open":
		_ = m.tryCommand(chairman, openSitting())
	}
}

// tapStep is a step of randomMeeting. That may give a turn to another speaker, and checks the result itself.
func (m *recordedMeeting) tapStep() {
	m.forgetTaps()
	m.step()
	for id, turn := range m.turns {
		note, _ := m.state.Secretariat[turn.item].Note(id)
		m.turns[id] = writtenTurn{turn.item, note.Speaker}
	}
}

// forgetTaps gives each sitting an empty set of the people who acted in it, because the secretary's record overrides their taps.
func (m *recordedMeeting) forgetTaps() {
	m.activePeopleBySitting = nil
	for range m.state.Sittings {
		m.activePeopleBySitting = append(m.activePeopleBySitting, map[string]bool{})
	}
}

func (m *recordedMeeting) anySitting() int {
	return rapid.IntRange(1, max(1, len(m.state.Sittings))).Draw(m.rt, "sitting")
}

// anyTimeIn returns a time that is usually within a sitting.
func (m *recordedMeeting) anyTimeIn(number int) time.Time {
	if number > len(m.state.Sittings) {
		return m.now
	}
	return m.state.Sittings[number-1].Started.Add(pick[time.Duration](m.randomMeeting, 1, 7, 20, -30, 600) * time.Minute)
}

func (m *recordedMeeting) anyPlacement() meeting.Placement {
	return meeting.Placement{
		Speaker:       pick(m.randomMeeting, "m3", "m4", "m5", chairman, citizen.Person),
		At:            m.anyTimeIn(m.anySitting()),
		IsTimeUnknown: pick(m.randomMeeting, false, true),
	}
}

// recordAnySitting adds a sitting that has just ended, or moves the opening of an earlier one.
func (m *recordedMeeting) recordAnySitting() {
	x := meeting.SittingRecorded{Sitting: len(m.state.Sittings) + 1, Started: m.now.Add(-time.Hour), Ended: m.now}
	if len(m.state.Sittings) > 0 && pick(m.randomMeeting, true, false) {
		x = m.state.RecordOfSitting(m.anySitting())
		x.Started = x.Started.Add(pick[time.Duration](m.randomMeeting, -20, 0, 5) * time.Minute)
		x.Handovers = nil
	}

	x.Chairs = []meeting.PersonID{pick(m.randomMeeting, chairman, deputy)}
	x.IsTimeUnknown = pick(m.randomMeeting, false, true)
	if m.enter(meeting.RecordSitting{SittingRecorded: x, Closes: pick(m.randomMeeting, false, true)}) {
		m.sittings[x.Sitting] = x
	}
}

func (m *recordedMeeting) recordAnyCount(item meeting.ItemID) {
	id := meeting.VoteID(m.uniqueText("count"))
	if len(m.state.Sittings) == 0 || m.prepare(item, id, meeting.TemplateResolution, string(id)) != nil {
		return
	}

	number := m.anySitting()
	date := meeting.VoteDated{Vote: id, Sitting: number, At: m.anyTimeIn(number), IsTimeUnknown: pick(m.randomMeeting, false, true)}
	v, _ := m.state.Contents[item].FindVote(id)
	present := m.state.RollForCount(item, v, date).CountVotersPresent()
	tally := poll.ManualTally{Counts: []int{present, 0, 0}, Cast: present, Chairman: -1}
	count := meeting.RecordCount{Item: item, VoteDated: date, Tally: tally}
	if m.enter(count) {
		m.counts[id] = count
	}
}

var (
	itemSection = regexp.MustCompile(`(?m)^Nội dung (\d+)(?:\. (.*))?$`)
	clockTime   = regexp.MustCompile(`\d\d giờ \d\d`)
)

// sectionsByTitle splits the minutes at the headings of the items, which must be numbered 1, 2, 3 and so on.
func (m *recordedMeeting) sectionsByTitle(minutes string) map[string]string {
	out := map[string]string{}
	texts := itemSection.Split(minutes, -1)[1:]
	for i, heading := range itemSection.FindAllStringSubmatch(minutes, -1) {
		if heading[1] != strconv.Itoa(i+1) {
			m.t.Fatalf("item %d has the heading %q:\n%s", i+1, heading[0], minutes)
		}
		out[heading[2]] = texts[i]
	}
	return out
}

// checkRecord compares the minutes with what the secretary has entered.
func (m *recordedMeeting) checkRecord(minutes string) {
	sections := m.sectionsByTitle(minutes)
	expectIn := func(item meeting.ItemID, pattern string) {
		section := sections[m.state.ItemDetails(item).Title]
		if !regexp.MustCompile(pattern).MatchString(section) || strings.Contains(section, "chưa được đưa ra xem xét") {
			m.t.Fatalf("%s must have %q, and so was considered:\n%s", item, pattern, minutes)
		}
	}

	for id, turn := range m.turns {
		speaker, _ := m.state.Person(turn.speaker)
		expectIn(turn.item, `(?m)^- \S+ (?:chí )?`+regexp.QuoteMeta(speaker.Name)+`[^:\n]*: (?:\S+\n)*`+string(id))
	}
	for id, count := range m.counts {
		expectIn(count.Item, "“"+string(id)+"”")
		protocol, err := m.data().VoteProtocol(count.Item, id)
		if err != nil || (count.IsTimeUnknown && clockTime.MatchString(plainText(protocol))) {
			m.t.Fatalf("the protocol of %+v: %v\n%s", count, err, plainText(protocol))
		}
	}
	for _, item := range publicItems {
		if c, _ := m.state.Contents[item].Conclusion(); c.Text != "" {
			expectIn(item, regexp.QuoteMeta(c.Text))
		}
	}

	data := m.data()
	for number, x := range m.sittings {
		sitting := data.Meeting.Sittings[number-1]
		header := plainText(decree30.Document{Body: data.headerBlocks(data.Meeting.Sittings[number-1 : number])})
		opening := data.formatDateTime(x.Started)
		if strings.Contains(header, opening) == x.IsTimeUnknown || sitting.Chairs[0].Person != x.Chairs[0] {
			m.t.Fatalf("after %+v, the minutes begin with\n%s", x, header)
		}
		if x.IsTimeUnknown {
			m.checkNoTimeOf(number, header)
		}
	}
}

// checkNoTimeOf checks that no document states an hour of a sitting whose times are unknown, or leaves a blank for it.
func (m *recordedMeeting) checkNoTimeOf(number int, header string) {
	data := m.data()
	sitting := data.Meeting.Sittings[number-1]
	text := header + "\n" + data.Attendance(sitting).introLines()[0]
	if !sitting.Ended.IsZero() {
		text += "\n" + data.closingText(sitting)
	}

	if clockTime.MatchString(text) || strings.Contains(text, blank+" giờ") {
		m.t.Fatalf("sitting %d has no known times:\n%s", number, text)
	}
}

func TestPostponementThatIsWrittenUpIsNotDated(t *testing.T) {
	s := newCommune(t).open(sevenMembers...)
	s.speak("m3", "Ý một")
	s.at(24, 11, 0).mustExecute(chairman, meeting.EndSitting{})
	s.at(24, 12, 0).mustExecute(secretary,
		meeting.RecordItem{Item: "fee", State: meeting.Postponed, Reason: "Thiếu số liệu"},
		meeting.RecordItem{Item: "road", State: meeting.Postponed, Reason: "Ghi nhầm"})
	s.at(24, 14, 0).mustExecute(chairman, openSitting())
	s.at(24, 15, 0).mustExecute(chairman, meeting.Close{})
	s.at(25, 8, 0).mustExecute(secretary, meeting.RecordItem{Item: "road", State: meeting.Done})

	minutes := s.documentTextsByKind()["minutes"]
	wantInDocument(t, minutes, true, "Ý một.\nNội dung này được hoãn lại. Lý do: Thiếu số liệu.")
	wantInDocument(t, minutes, false, "Ngoài các buổi họp", "Ghi nhầm", "đưa trở lại")
}

func TestRandomRecordedMeetingsHaveTrueDocuments(t *testing.T) {
	translate := vietnameseTranslator(t)
	reached := map[string]bool{}
	play := func(rt *rapid.T) bool {
		m := &recordedMeeting{
			randomMeeting: &randomMeeting{meetingScript: newCommune(rt), rt: rt, reached: reached},
			turns:         map[secretariat.NoteID]writtenTurn{},
			counts:        map[meeting.VoteID]meeting.RecordCount{},
			sittings:      map[int]meeting.SittingRecorded{},
		}
		m.translate = func() func(string, ...any) string { return translate }
		m.add(citizen)
		m.mustExecute(secretary,
			meeting.AddItem{ID: "waste", Type: meeting.ItemDecide, Details: meeting.ItemDetails{Title: "Thu gom rác"}},
			meeting.AddItem{
				ID:         "staff",
				Type:       meeting.ItemDecide,
				Details:    meeting.ItemDetails{Title: "restricted-title"},
				Restricted: true,
				Audience:   []meeting.PersonID{secretary, chairman, deputy, "m3"},
			})
		m.at(24, 9, 0)

		for range pick(m.randomMeeting, 40, 10, 80) {
			if m.state.Phase == meeting.Open && pick(m.randomMeeting, true, false) {
				m.tapStep()
			} else {
				m.recorderStep()
			}
		}
		if len(m.state.Sittings) == 0 {
			return true
		}

		m.forgetTaps()
		documents := m.documentTextsByKind()
		m.checkRecord(documents["minutes"])
		m.checkAttendance(documents)
		m.checkItems(documents)
		m.checkSpeakersAttended()
		m.checkVoteDocuments()
		return true
	}

	seed := 0 // fixed seeds, so that the coverage does not depend on luck
	for _, c := range []meeting.Command{
		meeting.RecordSitting{},
		meeting.RecordItem{},
		meeting.RecordCount{},
		meeting.WriteNote{},
		meeting.PlaceNote{},
		meeting.CorrectAttendance{},
	} {
		for ; !reached[fmt.Sprint(c.Kind(), " ", meeting.Closed)] || !reached[meeting.Reopen{}.Kind()]; seed++ {
			rapid.Custom(play).Example(seed)
			if seed == 200 {
				t.Fatalf("no meeting was reopened, or accepted %s after its close", c.Kind())
			}
		}
	}

	rapid.Check(t, func(rt *rapid.T) { play(rt) })
}

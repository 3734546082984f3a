package generator

import (
	"fmt"
	"slices"
	"strings"

	"phonghop/server/internal/officialdocs/decree30"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
)

// playedMatter is what randomMeeting expects of an election or a draft. It is derived from the single results.
type playedMatter struct {
	item    meeting.ItemID
	name    string // the question of the election, or the title of the draft
	outcome string // the text after the name in the notice, or "" without an adoption or a winner
}

// matterPrefix starts the questions of the votes of a playedMatter.
const matterPrefix = "matter"

// countRound counts and announces a vote, and sometimes annuls it. It returns the result if that stands.
func (m *randomMeeting) countRound(id meeting.VoteID, counts []int) poll.Result {
	chair := m.state.Presiding
	item := m.state.Current
	_ = m.tryCommand(chair, meeting.EnterManualTally{Item: item, Vote: id, Tally: poll.ManualTally{Counts: counts, Cast: 5, Chairman: -1}})
	if m.tryCommand(chair, meeting.AnnounceVote{Item: item, Vote: id}) != nil {
		return poll.Result{}
	}

	if pick(m, false, false, false, true) {
		m.mustExecute(chair, meeting.AnnulVote{Item: item, Vote: id, Reason: "Sai thủ tục"})
		m.reached["annulled"] = true
		return poll.Result{}
	}

	v, _ := m.state.Contents[item].FindVote(id)
	return v.Result
}

func (m *randomMeeting) holdElection() {
	played := playedMatter{item: m.state.Current, name: m.uniqueText(matterPrefix)}
	id := meeting.VoteID(played.name)
	var winners []string

	err := m.tryCommand(secretary, meeting.PrepareVote{Item: played.item, Vote: id, Plan: planOfKind(meeting.Election, played.name, "")})
	if err != nil {
		return
	}

	for round := 0; round < 3 && err == nil; round++ {
		v, _ := m.state.Contents[played.item].FindVote(id)
		options := v.Plan.Poll.Options
		for i, o := range m.countRound(id, pick(m, []int{5, 0, 0}, []int{0, 5, 0}, []int{2, 2, 1})[:len(options)]).Options {
			if !o.Won {
				continue
			}
			if len(winners) == 2 || slices.Contains(winners, options[i].Label) {
				m.t.Fatalf("%s is elected after %v", options[i].Label, winners)
			}
			winners = append(winners, options[i].Label)
			played.outcome = "”. Trúng cử: " + strings.Join(winners, ", ") + []string{"; còn thiếu 1", "."}[len(winners)-1]
			m.reached[fmt.Sprint("winner ", len(winners))] = true
		}

		id += "r"
		err = m.tryCommand(secretary, meeting.RepeatVote{Item: played.item, Vote: v.ID, NewID: id})
	}

	m.matters = append(m.matters, played)
}

func (m *randomMeeting) debateDraft() {
	played := playedMatter{item: m.state.Current, name: m.uniqueText("draft")}
	draft := meeting.DocumentID(played.name)
	version := 1
	amended := 0
	if m.uploadDraft(draft, played.name) != nil {
		return
	}

	for _, kind := range []meeting.VoteKind{meeting.Amendment, meeting.Adoption, pick(m, meeting.Adoption, meeting.Amendment)} {
		id := meeting.VoteID(m.uniqueText(matterPrefix))
		_ = m.tryCommand(secretary, meeting.PrepareVote{Item: played.item, Vote: id, Plan: planOfKind(kind, string(id), draft)})
		switch result := m.countRound(id, pick(m, []int{5, 0, 0}, []int{1, 4, 0})); {
		case result.Verdict != poll.Passed:
		case played.outcome != "" || (kind == meeting.Adoption && version == amended):
			m.t.Fatalf("%s passed after the adoption, or without its amendment", id)
		case kind == meeting.Amendment:
			amended = version
		default:
			played.outcome = fmt.Sprintf("”, bản %d.", version)
			m.reached[fmt.Sprint("adopted, amended in version ", amended)] = true
		}

		if pick(m, true, true, false) && m.uploadDraft(draft, "") == nil {
			version++
			_ = m.confirmAmendedText(draft)
		}
	}

	if version > 1 { // otherwise a notice does not name the text
		m.matters = append(m.matters, played)
	}
}

// checkMatters checks that the notices state each adopted text and each election once, with the version or the winners.
func (m *randomMeeting) checkMatters() {
	data := m.data()
	public := plainText(decree30.Document{Body: data.noticeBody()})
	data.Item = "staff"

	restricted := plainText(decree30.Document{Body: data.noticeBody()})
	for _, played := range m.matters {
		notice, other := public, restricted
		if played.item == "staff" {
			notice, other = other, notice
		}
		before, rest, _ := strings.Cut(notice, played.name)
		start := before[strings.LastIndexByte(before, '\n')+1:]
		line, _, _ := strings.Cut(rest, "\n")
		isDecided := strings.Contains(start, "thống nhất thông qua") || strings.Contains(line, "Trúng cử")
		if strings.Contains(rest+other, played.name) || !strings.HasPrefix(line, played.outcome) || isDecided != (played.outcome != "") {
			m.t.Fatalf("want %+v once in\n%s\nand not in\n%s", played, notice, other)
		}
	}
}

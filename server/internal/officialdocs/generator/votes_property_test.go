package generator

import (
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"phonghop/server/internal/officialdocs/decree30"
	"phonghop/server/internal/officialdocs/record"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
)

// protocolText returns the text of an announced vote's protocol, or "" for any other vote.
func (s *meetingScript) protocolText(data MeetingData, item meeting.ItemID, v *record.Vote) string {
	if v == nil || !v.WasAnnounced() {
		return ""
	}
	doc, err := data.VoteProtocol(item, v.ID)
	if err != nil {
		s.t.Fatal(err)
	}
	return plainText(doc)
}

// These match the figures of a vote that the minutes tell in a sentence.
var (
	presentInSentence = regexp.MustCompile(`Khi biểu quyết có mặt (\d+)/(\d+)`)
	againstInSentence = regexp.MustCompile(`(\d+) thành viên (không tán thành|không đồng ý)`)
)

// figureAfter returns the first number after one of the labels, which are alternatives of a regular expression. It
// ignores case, and returns -1 if there is no such number.
func figureAfter(text, labels string) int {
	match := regexp.MustCompile(`(?:` + labels + `)[:\s\x{2003}]+(\d+)`).FindStringSubmatch(strings.ToLower(text))
	if match == nil {
		return -1
	}
	n, _ := strconv.Atoi(match[1]) // the pattern matches only digits
	return n
}

// checkVoteDocuments checks that the protocol of each vote has the same issuer,
// secretary, figures and verdict as the minutes.
func (m *randomMeeting) checkVoteDocuments() {
	data := m.data()
	data.Room = "Phòng họp số 1"
	data.Office = sampleOffice(official.Commune, "Tân Minh")

	for _, item := range data.Meeting.Items {
		data.Item = item.ID
		minutes, err := data.Minutes()
		if err != nil {
			m.t.Fatal(err)
		}

		for _, e := range item.Entries {
			protocol := m.protocolText(data, item.ID, e.Vote)
			if protocol == "" {
				continue
			}

			v := *e.Vote
			vote := data.VoteDocuments(item.ID, v.Voting, v.Result, v.Digest)
			inMinutes := plainText(decree30.Document{Body: data.voteBlocks(v)})

			verdict := vote.resultSentence(v.Result)
			if statesVerdict(inMinutes, verdict) {
				inMinutes += verdict
			}
			inMinutes = presentInSentence.ReplaceAllString(inMinutes, "khi biểu quyết $1, tổng số thành viên $2")
			inMinutes = againstInSentence.ReplaceAllString(inMinutes, "$2 $1")
			if data.countsSentence(v) != "" { // it omits a count of 0
				inMinutes += " không tán thành 0"
			}

			if !strings.HasPrefix(protocol, strings.Join(append(slices.Clone(minutes.Head.Issuer), minutes.Head.Number), "\n")) ||
				!strings.Contains(protocol, verdict) || !strings.Contains(inMinutes, verdict) {
				m.t.Fatalf("the issuer or the verdict differs between\n%s\nand\n%s", protocol, plainText(minutes))
			}

			if e.Sitting > 0 && !strings.Contains(protocol, "THƯ KÝ\n"+signingSecretary(data, e.Sitting)+"\nCHỦ TỌA") {
				m.t.Fatalf("the secretary differs between\n%s\nand\n%s", protocol, plainText(minutes))
			}

			m.compareFigures(
				inMinutes, protocol, "tổng số thành viên", "khi biểu quyết",
				"số phiếu gửi đi|số người được lấy ý kiến", "không tán thành", "không đồng ý",
			)
		}
	}
}

func (m *randomMeeting) compareFigures(minutes, other string, labels ...string) {
	for _, label := range labels {
		if figureAfter(minutes, label) != figureAfter(other, label) {
			m.t.Fatalf("the figure for %q differs between\n%s\nand\n%s", label, minutes, other)
		}
	}
}

// The protocol of a counted vote still names a voter who is removed afterwards, and keeps its signers.
func TestProtocolOfCountedVoteIsFinal(t *testing.T) {
	s := newCommune(t)
	s.vote("fee", "poll", meeting.TemplateWrittenOpinions, "Thông qua mức phí mới", "0000000")
	s.open(sevenMembers...).vote("fee", "v", meeting.TemplateResolution, "Thông qua đề án thu phí", "0000000")

	before := s.documentTextsByKind()["protocols"]
	if strings.Count(before, "THƯ KÝ\nĐỗ Thị Lan\nCHỦ TỌA\nNguyễn Văn Hùng") != 2 || strings.Count(before, "Lê Văn H.") != 2 {
		t.Fatalf("a signer or a voter is missing:\n%s", before)
	}

	s.mustExecute(chairman, meeting.PassChair{To: deputy})
	s.mustExecute(deputy, meeting.EndSitting{})
	renamed := numberedMember(6)
	renamed.Name = "Tên Mới"
	s.mustExecute(secretary, meeting.RemoveParticipant{Person: "m7"}, meeting.SetParticipant{Participant: renamed})
	if after := s.documentTextsByKind()["protocols"]; after != before {
		t.Errorf("the protocols changed from\n%s\nto\n%s", before, after)
	}
}

// signingSecretary returns the name of the secretary who would sign minutes that end with a sitting.
func signingSecretary(data MeetingData, sitting int) string {
	left, _ := data.minutesSignatures(data.Meeting.Sittings[sitting-1].Secretary, record.Person{})
	return left.Name
}

var verdictInSentence = regexp.MustCompile(`Nội dung (không |)được thông qua (\D+)((\d+)/\d+ [^,(]+)`)

// statesVerdict reports whether a sentence of the minutes has the outcome and the figures of a protocol's verdict.
func statesVerdict(minutes, verdict string) bool {
	m := verdictInSentence.FindStringSubmatch(minutes)
	if m == nil {
		return false
	}

	figures, hasOutcome := strings.CutPrefix(verdict, capitalize(m[1]+"thông qua: "))
	isTie := strings.Contains(m[2], "Chủ tịch") && strings.HasPrefix(figures, "số phiếu ngang nhau ("+m[4]+" và "+m[4]+"), Chủ tịch")
	return hasOutcome && (isTie || strings.HasPrefix(figures, m[3]))
}

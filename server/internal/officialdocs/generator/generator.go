// Package generator generates the documents of a meeting in Vietnamese: minutes, notices, resolutions and invitations
// ([MeetingData]), vote records ([Vote]), attendance and task lists, seat cards and PIN slips. Official documents
// follow Decree 30/2020. The facts come from package record; this package only words them.
//
// The same data always produces the same bytes.
package generator

import (
	"encoding/csv"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"
	"time"

	"phonghop/server/internal/officialdocs/record"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/poll"
	"phonghop/shared/text"
)

// ErrNoResult is returned if a vote has no result yet, or if the person who asks is not allowed to see the result.
var ErrNoResult = errors.New("the vote has no result that may be shown")

// Person is a person named in a document.
type Person struct{ Name, Position string }

// Vote holds the data for the record of a vote.
type Vote struct {
	// Issuer is the issuing body.
	Issuer               string
	Letterhead           org.Letterhead
	Meeting, Place       string
	Number, Item         string
	Presiding, Secretary Person
	Voting               meeting.Voting
	Result               poll.Result
	Digest               string
	People               map[meeting.PersonID]meeting.Participant
	// Zone is the tenant's time zone.
	Zone *time.Location
	// Translate returns the translated text for a message key and its arguments.
	Translate func(key string, values ...any) string

	isCouncil    bool
	presentLabel string // see MeetingData.presentLabel; empty until the result is announced
	// text and tellers are the sentences that name them, or "".
	text, tellers string
	remarks       []string
}

// VoteDocuments returns the data for the documents of a vote on an item. voting, result and digest are the vote as the
// reader may see it. All other facts come from the meeting's record, so they agree with the minutes.
func (s MeetingData) VoteDocuments(itemID meeting.ItemID, voting meeting.Voting, result poll.Result, digest string) Vote {
	s.Item = itemID
	item, _ := s.Meeting.Item(itemID)
	setting := item.VoteSettings[voting.ID]
	if setting.Voting.IsTimeUnknown {
		voting.Opened = setting.Voting.Opened
		voting.Closed = setting.Voting.Closed
		voting.IsTimeUnknown = true
	}

	signer := func(p record.Person) Person {
		if !s.nameablePersonFilter()(p) {
			return Person{}
		}
		return Person{p.Name, p.FullPosition()}
	}

	out := Vote{
		Issuer:     s.issuerName(official.VoteProtocol),
		Letterhead: s.letterhead(official.VoteProtocol),
		Meeting:    s.Meeting.Title,
		Place:      setting.Place,
		Number:     item.Number,
		Item:       item.Title,
		Presiding:  signer(setting.Chair),
		Secretary:  signer(setting.Secretary),
		People:     setting.People,
		Voting:     voting,
		Result:     result,
		Digest:     digest,
		Zone:       s.Zone,
		Translate:  s.translate,
		isCouncil:  s.isCouncil(),
	}

	out.text = votedText(setting)
	out.tellers = s.tellersText(setting)
	for _, v := range item.Votes() {
		if v.ID == voting.ID {
			out.presentLabel = s.presentLabel(v)
			out.remarks = s.voteRemarks(v)
		}
	}

	out.remarks = append(s.rollRemarks(voting.Roll, result, setting.People), out.remarks...)
	return out
}

func (v Vote) translatePhrase(p poll.Phrase) string { return p.Render(v.Translate) }

// resultSentence describes r, a current or earlier result of the vote, as a sentence without a full stop.
func (v Vote) resultSentence(r poll.Result) string {
	return v.translatePhrase(v.Voting.VerdictSentence(r))
}

// votersLabel returns the label of Result.Voters, starting in lower case.
func (v Vote) votersLabel() string {
	if v.Result.Absent > 0 {
		return "số người được biểu quyết, kể cả người vắng"
	}
	return "số người được biểu quyết"
}

// votingMethodText describes how the vote was held, starting in lower case.
func (v Vote) votingMethodText() string {
	mode := v.Voting.Plan.Poll.Mode
	switch {
	case v.Voting.Plan.InAdvance && mode == poll.Secret:
		return "lấy ý kiến bằng văn bản, phiếu kín"
	case v.Voting.Plan.InAdvance:
		return "lấy ý kiến bằng văn bản"
	case v.Voting.Cause == meeting.ClosedByManualTally && mode == poll.Secret:
		return "bỏ phiếu kín bằng phiếu giấy"
	case v.Voting.Plan.Manual && mode != poll.Secret:
		return "công khai bằng giơ tay"
	case v.Voting.Cause == meeting.ClosedByManualTally:
		return "công khai, kiểm đếm trực tiếp"
	}

	return text.LowerFirst(v.Translate("vote.mode." + string(mode)))
}

// nonVoterRows counts the voters who cast no ballot.
func (v Vote) nonVoterRows() []resultRow {
	if v.Voting.Plan.InAdvance {
		return []resultRow{{label: "Không gửi ý kiến", count: v.Result.NotVoted + v.Result.Absent}}
	}
	silent := v.Translate("vote.silent")
	if v.Voting.IsManual() {
		silent = v.Translate("vote.silent_manual")
	}
	return []resultRow{{label: silent, count: v.Result.NotVoted}, {label: v.Translate("vote.absent"), count: v.Result.Absent}}
}

func (v Vote) name(who meeting.PersonID) string {
	if p, ok := v.People[who]; ok {
		return p.Name
	}
	return string(who)
}

// byPrecedence returns the people sorted in order of precedence, the Chairman first.
func (v Vote) byPrecedence(who []meeting.PersonID) []meeting.PersonID {
	out := slices.Clone(who)
	text.SortPeople(out, func(id meeting.PersonID) (int, string, string) { return v.People[id].Order, v.name(id), string(id) })
	if at := slices.Index(out, v.Voting.Roll.Chairman); at > 0 {
		out = slices.Insert(slices.Delete(out, at, at+1), 0, v.Voting.Roll.Chairman)
	}
	return out
}

// votersWithPublicBallots returns the people whose ballots are not secret and may be shown.
func (v Vote) votersWithPublicBallots() []meeting.PersonID {
	out := make([]meeting.PersonID, 0, v.Voting.Choices.Len())
	for who := range v.Voting.Choices.All() {
		out = append(out, who)
	}
	return v.byPrecedence(out)
}

// ballot returns the ballot that a person cast in a non-secret vote. It returns the zero Ballot if there is no such
// ballot.
func (v Vote) ballot(who meeting.PersonID) poll.Ballot {
	b, _ := v.Voting.Choices.Get(who)
	return b
}

func (v Vote) choiceText(who meeting.PersonID) string {
	var parts []string
	for _, p := range v.Voting.Plan.Poll.DescribeBallot(v.ballot(who)) {
		parts = append(parts, v.translatePhrase(p))
	}
	if v.Voting.Entered.Has(who) {
		return strings.Join(parts, "; ") + " (thư ký ghi)"
	}
	return strings.Join(parts, "; ")
}

// resultRow is the result for one option: its count, or its count per grade.
type resultRow struct {
	label  string
	count  int
	grades []int
	note   string
}

func (v Vote) resultRows() []resultRow {
	p := v.Voting.Plan.Poll
	out := make([]resultRow, 0, len(p.Options))
	for i, o := range p.Options {
		l := resultRow{label: v.translatePhrase(o.LabelPhrase())}
		if i < len(v.Result.Options) {
			got := v.Result.Options[i]
			l.count = got.Count
			l.grades = got.Grades

			switch {
			case v.Voting.State == meeting.Annulled:
				// An annulled vote has no winner.
			case got.Won && v.Voting.Plan.Kind == meeting.Election:
				l.note = "Trúng cử"
			case got.Won:
				l.note = v.Translate("vote.head.elected")
			case got.Mark != "":
				l.note = v.Translate("vote.mark." + got.Mark)
			}
		}

		out = append(out, l)
	}

	return out
}

// CSV writes the result for a spreadsheet. It returns ErrNoResult if the vote has none.
func (v Vote) CSV(w io.Writer) error {
	if v.Result.Verdict == "" {
		return ErrNoResult
	}
	return writeCSV(w, v.writeRows)
}

func (v Vote) writeRows(row func(cells ...string)) {
	r := v.Result
	row(v.Translate("vote.title"), v.Voting.Plan.Question)
	row(v.Translate("vote.record.result"), v.resultSentence(r))
	row(v.Translate("vote.record.members"), strconv.Itoa(r.Members))

	if !v.Voting.Plan.InAdvance { // nobody is present or absent in a written poll
		row(v.Translate("vote.record.present"), strconv.Itoa(r.Present))
	}

	row(v.Translate("vote.record.voters"), strconv.Itoa(r.Voters))
	row(v.Translate("vote.record.cast"), strconv.Itoa(r.Cast+r.InvalidBallots))
	row(v.Translate("vote.record.invalid"), strconv.Itoa(r.InvalidBallots))

	if r.BlankBallots > 0 {
		row(v.Translate("vote.record.blank"), strconv.Itoa(r.BlankBallots))
	}

	for _, l := range v.nonVoterRows() {
		row(l.label, strconv.Itoa(l.count))
	}

	row("")
	head := []string{v.Translate("vote.record.choice"), v.Translate("vote.record.count")}
	if len(v.Voting.Plan.Poll.Grades) > 0 {
		head = head[:1]
		for _, g := range v.Voting.Plan.Poll.Grades {
			head = append(head, v.translatePhrase(g.LabelPhrase()))
		}
	}

	row(append(head, v.Translate("vote.record.note"))...)
	for _, l := range v.resultRows() {
		cells := []string{l.label}
		if l.grades == nil {
			cells = append(cells, strconv.Itoa(l.count))
		}
		for _, n := range l.grades {
			cells = append(cells, strconv.Itoa(n))
		}
		row(append(cells, l.note)...)
	}

	if all := v.votersWithPublicBallots(); len(all) > 0 {
		row("")
		row(
			v.Translate("vote.record.name"),
			v.Translate("vote.record.position"),
			v.Translate("vote.record.choice"),
			v.Translate("vote.remark_of"),
		)
		for _, who := range all {
			row(v.name(who), v.People[who].FullPosition(), v.choiceText(who), v.ballot(who).Remark)
		}
	}

	if v.Digest != "" {
		row("")
		row(v.Translate("vote.check_code"), v.Digest)
	}
}

// writeCSV writes the rows with a byte order mark, so that spreadsheets read them as UTF-8. Cells are escaped against formula
// injection.
func writeCSV(w io.Writer, writeRows func(row func(cells ...string))) error {
	if _, err := io.WriteString(w, "\ufeff"); err != nil {
		return err
	}

	out := csv.NewWriter(w)
	out.UseCRLF = true
	writeRows(func(cells ...string) {
		for i, c := range cells {
			cells[i] = escapeFormula(c)
		}
		_ = out.Write(cells) // reported by Error
	})

	out.Flush()
	return out.Error()
}

// escapeFormula prevents a spreadsheet from treating a cell as a formula.
func escapeFormula(cell string) string {
	if cell != "" && strings.ContainsRune("=+-@\t\r", rune(cell[0])) {
		return "'" + cell
	}
	return cell
}

// VoteExport is the JSON representation of a vote for other programs.
type VoteExport struct {
	Meeting  string                           `json:"meeting"`
	Item     string                           `json:"item"`
	Question string                           `json:"question"`
	Poll     poll.Poll                        `json:"poll"`
	State    meeting.VoteState                `json:"state"`
	Opened   time.Time                        `json:"opened,omitzero"`
	Closed   time.Time                        `json:"closed,omitzero"`
	Roll     poll.VoterRoll                   `json:"roll"`
	Names    map[meeting.PersonID]string      `json:"names"`
	Taken    []meeting.PersonID               `json:"taken"`
	Choices  map[meeting.PersonID]poll.Ballot `json:"choices,omitempty"`
	Result   poll.Result                      `json:"result"`
	Sentence string                           `json:"sentence"`
	Digest   string                           `json:"digest,omitempty"`
	// Corrected holds the earlier results that were corrected.
	Corrected []meeting.ResultCorrection `json:"corrected,omitempty"`
}

// JSON writes the vote as a VoteExport.
func (v Vote) JSON(w io.Writer) error {
	if v.Result.Verdict == "" {
		return ErrNoResult
	}

	x := v.Voting
	out := VoteExport{
		Meeting:   v.Meeting,
		Item:      v.Item,
		Question:  x.Plan.Question,
		Poll:      x.Plan.Poll,
		State:     x.State,
		Opened:    x.Opened,
		Closed:    x.Closed,
		Roll:      x.Roll,
		Names:     map[meeting.PersonID]string{},
		Taken:     x.Voted.List(),
		Choices:   x.Choices.Map(),
		Result:    v.Result,
		Sentence:  v.resultSentence(v.Result),
		Digest:    v.Digest,
		Corrected: x.Corrections,
	}

	for _, who := range x.Roll.People() {
		out.Names[who] = v.name(who)
	}

	e := json.NewEncoder(w)
	e.SetIndent("", "  ")
	if err := e.Encode(out); err != nil {
		return fmt.Errorf("vote export: %w", err)
	}

	return nil
}

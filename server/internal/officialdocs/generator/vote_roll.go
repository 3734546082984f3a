package generator

import (
	"slices"

	"phonghop/server/internal/officialdocs/record"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
	"phonghop/shared/text"
)

// rollRemarks returns the sentences that explain who was counted in a vote with the result r: recusals, stand-ins, and
// silence that counted as consent. people has the names at the time of the vote.
func (s MeetingData) rollRemarks(roll poll.VoterRoll, r poll.Result, people map[meeting.PersonID]record.Person) (out []string) {
	for _, x := range roll.Recused {
		effect := "không được tính"
		if slices.Contains(roll.Members, x.Person) {
			effect = "vẫn được tính"
		}
		out = append(out, "Không tham gia biểu quyết: "+s.nameWithHonorific(people[x.Person])+"."+reasonText(x.Reason)+
			" Người này "+effect+s.terms(" vào tổng số thành viên khi xác định kết quả."))
	}

	for _, seat := range roll.Voters {
		if standIn, ok := roll.StandIns[seat]; ok {
			out = append(out,
				s.capitalizedNameWithHonorific(people[standIn])+" được biểu quyết thay "+s.nameWithHonorific(people[seat])+".",
			)
		}
	}

	var silent []record.Person
	for _, who := range r.SilentConsent {
		silent = append(silent, people[who])
	}

	if len(silent) > 0 {
		slices.SortStableFunc(silent, func(a, b record.Person) int { return text.ComparePrecedence(a.Order, b.Order) })
		out = append(out, "Không trả lời trong thời hạn, được coi là đồng ý theo quy chế: "+s.joinPeople(silent, "; ")+".")
	}

	return out
}

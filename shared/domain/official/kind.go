package official

import (
	"cmp"
)

// Kind is a kind of official document. The values equal the report kinds of package protocol.
type Kind string

// Kinds of official document.
const (
	Minutes        Kind = "minutes"
	Notice         Kind = "notice" // notice of conclusions
	Resolution     Kind = "resolution"
	AttendanceList Kind = "attendance"
	Invitation     Kind = "invitation"
	VoteProtocol   Kind = "vote_protocol"
	// OpinionRequest is the letter that asks for written opinions without a meeting, and OpinionSummary the report on them.
	OpinionRequest Kind = "opinion_request"
	OpinionSummary Kind = "opinions"
	Decision       Kind = "decision"
	Plan           Kind = "plan"
	Report         Kind = "report"
	Submission     Kind = "submission"
	Letter         Kind = "letter"
	// Answer is a member's form with their written opinion. It is only signed, by that member as ChairSigner.
	Answer Kind = "answer"
)

// AllKinds returns all kinds that are approved and issued.
func AllKinds() []Kind {
	return []Kind{Minutes, Notice, Resolution, VoteProtocol, AttendanceList, Invitation, OpinionRequest, OpinionSummary,
		Decision, Plan, Report, Submission, Letter}
}

// AddableKinds returns the kinds of which a secretary may add a document with the office's own text. A resolution is not
// among them, because it needs a vote.
func AddableKinds() []Kind { return []Kind{Decision, Plan, Report, Submission, Letter, Notice} }

var titles = map[Kind]string{Minutes: "Biên bản", Notice: "Thông báo kết luận", Resolution: "Nghị quyết",
	AttendanceList: "Danh sách điểm danh", Invitation: "Giấy mời", VoteProtocol: "Biên bản biểu quyết",
	OpinionRequest: "Công văn lấy ý kiến", OpinionSummary: "Báo cáo tổng hợp ý kiến", Answer: "Phiếu ghi ý kiến",
	Decision: "Quyết định", Plan: "Kế hoạch", Report: "Báo cáo", Submission: "Tờ trình", Letter: "Công văn"}

// Title returns the Vietnamese name of the kind, or "" for an unknown kind.
func (k Kind) Title() string { return titles[k] }

// TitleWithKey is like Title for a document with a key. A notice that has one was added, and need not be about conclusions.
func (k Kind) TitleWithKey(key string) string {
	if k == Notice && key != "" {
		return "Thông báo"
	}
	return k.Title()
}

// IsNumbered reports whether documents of this kind get a number from the register.
func (k Kind) IsNumbered() bool { return k != AttendanceList }

// Series returns the kind whose numbers this kind shares. Kinds that are one type of document in Decree 30/2020, article 7,
// have the same symbol, so separate series would print one number twice.
func (k Kind) Series() Kind {
	return cmp.Or(map[Kind]Kind{VoteProtocol: Minutes, OpinionSummary: Report, OpinionRequest: Letter}[k], k)
}

// SignerRoles returns the digital signatures that a document of this kind needs. The secretary and the chair may sign
// in either order, so that the chair can approve and sign in one action. The seal is always last.
func (k Kind) SignerRoles() []SignerRole {
	switch k {
	case Minutes, VoteProtocol:
		return []SignerRole{SecretarySigner, ChairSigner, Seal}
	case AttendanceList:
		return []SignerRole{SecretarySigner, ChairSigner}
	case Answer:
		return []SignerRole{ChairSigner}
	}

	return []SignerRole{ChairSigner, Seal}
}

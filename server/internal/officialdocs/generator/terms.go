package generator

import (
	"slices"
	"strings"

	"phonghop/server/internal/officialdocs/record"
)

var councilTerms = strings.NewReplacer("thành viên", "đại biểu", "Thành viên", "Đại biểu", "THÀNH VIÊN", "ĐẠI BIỂU",
	"phiên họp", "kỳ họp", "Phiên họp", "Kỳ họp", "Đại biểu mời", "Khách mời", "đại biểu mời", "khách mời")

// inTerms returns fixed wording in the terms of a body: a council has deputies and holds sessions. It must not be given
// text that a person has entered.
func inTerms(isCouncil bool, wording string) string {
	if isCouncil {
		return councilTerms.Replace(wording)
	}
	return wording
}

func (s MeetingData) isCouncil() bool { return s.Office.Org.Bodies[s.Meeting.Body].IsCouncil }

// termsWithoutBody are for a meeting without a body or members. Only a body holds a "phiên họp".
var termsWithoutBody = strings.NewReplacer("phiên họp", "cuộc họp", "Phiên họp", "Cuộc họp")

func (s MeetingData) terms(wording string) string {
	hasMembers := slices.ContainsFunc(s.Meeting.People, func(p record.Person) bool { return p.Member })
	if s.Meeting.Body == "" && !hasMembers {
		return termsWithoutBody.Replace(wording)
	}
	return inTerms(s.isCouncil(), wording)
}

func (v Vote) terms(wording string) string { return inTerms(v.isCouncil, wording) }

// translate is like Translate, in the terms of the meeting's body. It leaves a message with text arguments as it is.
func (s MeetingData) translate(key string, values ...any) string {
	hasText := slices.ContainsFunc(values, func(v any) bool {
		_, ok := v.(string)
		return ok
	})
	return inTerms(s.isCouncil() && !hasText, s.Translate(key, values...))
}

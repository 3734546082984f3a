package meeting

import "testing"

func TestResolutionSubjectDoesNotNameTheResolution(t *testing.T) {
	for question, want := range map[string]string{
		"Thông qua Nghị quyết về dự toán năm 2027.":     "Về dự toán năm 2027",
		"Thông qua dự thảo nghị quyết về việc thu phí?": "Về việc thu phí",
		"Thông qua mức phí mới":                         "Thông qua mức phí mới",
	} {
		if got := (Matter{Deciding: []Voting{{Plan: VotePlan{Question: question}}}}).ResolutionSubject(); got != want {
			t.Errorf("%s: %q, want %q", question, got, want)
		}
	}
}

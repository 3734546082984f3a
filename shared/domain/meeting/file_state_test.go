package meeting_test

import (
	"testing"

	"phonghop/shared/domain/meeting"
)

func TestEachStateAllowsItsForms(t *testing.T) { // [A22] [A23] [A24]
	const (
		rules     = meeting.Confidential
		elsewhere = meeting.ConfidentialElsewhere
		held      = meeting.HeldAfterRestore
		recalled  = meeting.Recalled
		erased    = meeting.DocumentErased
	)
	under := func(h meeting.Handling) meeting.FileState { return meeting.FileState{Handling: h.WithImpliedRules()} }

	for _, c := range []struct {
		state meeting.FileState
		want  [6]meeting.Code // for the forms exact, copy, stored, pages, entry and reference
	}{
		{meeting.FileState{}, [6]meeting.Code{}},
		{under(meeting.Handling{Watermark: true}), [6]meeting.Code{rules}},
		{under(meeting.Handling{NoDownload: true}), [6]meeting.Code{rules, rules}},
		{under(meeting.Handling{NoOffline: true}), [6]meeting.Code{rules, "", rules}},
		{under(meeting.Handling{Grade: meeting.GradeSecret}), [6]meeting.Code{rules, rules, rules}},
		{meeting.FileState{Withheld: elsewhere}, [6]meeting.Code{elsewhere, elsewhere, elsewhere, elsewhere}},
		{meeting.FileState{Withheld: held}, [6]meeting.Code{held, held, held, held}},
		{meeting.FileState{Withheld: recalled}, [6]meeting.Code{recalled, recalled, recalled, recalled, recalled}},
		{meeting.FileState{Withheld: erased}, [6]meeting.Code{erased, erased, erased, erased, erased, erased}},
	} {
		var got [6]meeting.Code
		for form := range got {
			got[form] = c.state.Refusal(meeting.FileForm(form))
		}
		if got != c.want {
			t.Errorf("%+v is refused with %q, want %q", c.state, got, c.want)
		}
	}
}

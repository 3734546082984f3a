package votescreen

import (
	"fmt"
	"strings"
	"testing"

	"phonghop/client/internal/ui/words"
	"phonghop/client/internal/voting"
	"phonghop/shared/meeting"
	"phonghop/shared/poll"
)

func TestOfflineSaysThatItWaits(t *testing.T) {
	d := &fake{views: []voting.BallotView{open()}}
	b, canvas := showBallot(t, d, light, tablet)
	become(voted(voting.BallotWaiting, poll.NamedLive))(b)
	if !says(canvas, words.T("vote.waiting")) {
		t.Error("not told that it waits")
	}
	become(with(voted(voting.BallotLate, poll.NamedLive), func(v *voting.BallotView) { v.State = meeting.PollClosed }))(b)
	if !says(canvas, words.T("vote.late")) {
		t.Error("not told that it came too late")
	}
}

func TestRefusedByTheDevice(t *testing.T) {
	d := &fake{views: []voting.BallotView{open()}, code: "bad_state"}
	b, canvas := showBallot(t, d, light, tablet)
	b.choose([]int{0})
	b.cast()
	if !says(canvas, words.T("vote.your_choice")) || b.failed == "" {
		t.Error("the choice is gone, or nothing says why")
	}
}

func TestFiveHundredOptionsAndALongQuestion(t *testing.T) {
	v := election()
	v.Choices = nil
	for i := range 500 {
		v.Choices = append(v.Choices, voting.Choice{Label: poll.Literal(fmt.Sprint("Phương án ", i))})
	}
	v.Question = strings.Repeat("Thông qua nội dung. ", 500)
	d := &fake{views: []voting.BallotView{v}}
	b, _ := showBallot(t, d, light, phone)
	b.toggle(499)
	if !b.picks[499].Selected() {
		t.Error("the last option cannot be chosen")
	}
}

package generator

import (
	"fmt"
	"testing"
	"time"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/secretariat"
	"phonghop/shared/text"
)

// secondSecretary comes after secretary in the order of precedence, and so signs only for having written more.
const secondSecretary meeting.PersonID = "dinh"

func newCommuneWithTwoSecretaries(t *testing.T) *meetingScript {
	s := newCommune(t)
	s.add(meeting.Participant{Person: secondSecretary, Name: "Phan Văn Định", Order: 21, Roles: []meeting.Role{meeting.Secretary}})
	return s
}

// writeTurn writes a turn of the item "fee" that was spoken at a time.
func (s *meetingScript) writeTurn(author meeting.PersonID, at time.Time, words string) secretariat.NoteID {
	s.t.Helper()
	id := secretariat.NoteID(fmt.Sprint("n", len(s.events)))
	s.mustExecute(author, meeting.WriteNote{Item: "fee", Note: id, Placement: meeting.Placement{Speaker: "m3", At: at}, Text: words})
	return id
}

func TestSecretaryWhoWritesUpASittingAfterwardsSignsTheMinutes(t *testing.T) {
	s := newCommuneWithTwoSecretaries(t).open(sevenMembers...)
	spoken := s.at(24, 8, 30).now
	s.at(24, 9, 0).mustExecute(chairman, meeting.Close{})
	wantInDocument(t, s.documentTextsByKind()["minutes"], true, "THƯ KÝ\nĐỗ Thị Lan")

	s.at(25, 8, 0).writeTurn(secondSecretary, spoken, "Nhất trí.")
	wantInDocument(t, s.documentTextsByKind()["minutes"], true, "THƯ KÝ\nPhan Văn Định")
}

func TestTurnCountsForTheSittingInWhichItWasSpoken(t *testing.T) {
	s := newCommuneWithTwoSecretaries(t).open(sevenMembers...)
	morning := s.at(24, 8, 30).now
	s.at(24, 11, 0).mustExecute(chairman, meeting.EndSitting{})
	s.at(24, 13, 50).checkIn(sevenMembers...)
	s.at(24, 14, 0).mustExecute(chairman, openSitting())

	afternoon := s.at(24, 14, 30).now
	s.writeTurn(secretary, afternoon, "Một.")
	s.writeTurn(secondSecretary, morning, "Hai.")
	s.writeTurn(secondSecretary, morning, "Ba.")
	s.mustExecute(chairman, meeting.Close{})

	sittings := s.data().Meeting.Sittings
	if sittings[0].Secretary.Person != secondSecretary || sittings[1].Secretary.Person != secretary {
		t.Errorf("the sittings have the secretaries %q and %q", sittings[0].Secretary.Person, sittings[1].Secretary.Person)
	}
}

func TestEmptyAndRemovedTurnsDoNotMakeASecretarySign(t *testing.T) {
	s := newCommuneWithTwoSecretaries(t).open(sevenMembers...)
	spoken := s.at(24, 8, 30).now
	s.mustExecute(secondSecretary, meeting.WriteNote{Item: "fee", Note: "empty", Placement: meeting.Placement{At: spoken}})
	removed := s.writeTurn(secondSecretary, spoken, "Nhầm.")
	s.mustExecute(secondSecretary, meeting.RemoveNote{Item: "fee", Note: removed, Replaces: text.BaseOf("Nhầm.")})
	s.mustExecute(chairman, meeting.Close{})

	wantInDocument(t, s.documentTextsByKind()["minutes"], true, "THƯ KÝ\nĐỗ Thị Lan")
}

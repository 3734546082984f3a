package generator

import (
	"strings"
	"testing"

	"phonghop/server/internal/officialdocs/decree30"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
)

// sampleOffice returns an office after its first setup.
func sampleOffice(level official.Level, place string) roster.State {
	office := official.Office{Level: level, Place: place, Chairman: chairman, CouncilChairman: "huan", HeadOfOffice: "dinh"}
	change := office.Propose(org.State{})
	for _, u := range change.Units { // as org.Decide stores them
		for _, lines := range [][]string{u.Letterhead.Superior, u.Letterhead.Name} {
			for n := range lines {
				lines[n] = strings.ToUpper(lines[n])
			}
		}
	}

	return roster.State{Org: org.Apply(org.State{}, change), People: map[roster.PersonID]roster.Person{
		chairman: {ID: chairman, Name: "Nguyễn Văn Hùng"},
		"huan":   {ID: "huan", Name: "Trần Đình Huấn"},
		"dinh":   {ID: "dinh", Name: "Cao Xuân Đĩnh"},
	}}
}

// publicResolutions returns a generated resolution for each decided matter outside the restricted items.
func publicResolutions(data MeetingData) (out []decree30.Document) {
	for _, item := range data.Meeting.Items {
		for _, v := range item.Votes() {
			if !item.Restricted && v.Matter.NeedsResolution() && v.Matter.Deciding[0].ID == v.ID {
				out = append(out, data.Resolution(v.Matter))
			}
		}
	}
	return out
}

func firstResolution(data MeetingData) func() (decree30.Document, error) {
	return func() (decree30.Document, error) { return publicResolutions(data)[0], nil }
}

func TestHeadingComesFromTheBodyAndNotFromTheRoom(t *testing.T) {
	s := newCommune(t).open(sevenMembers...)
	s.vote("fee", "v", meeting.TemplateResolution, "Thông qua mức phí mới", "0000000")
	data := s.data()
	data.Room = "Phòng họp UBND phường Hòa An"
	data.Meeting.Body = official.CouncilBody

	want := "HỘI ĐỒNG NHÂN DÂN\nTHÀNH PHỐ HẢI LAM\n……/BB-HĐND\nHải Lam, ngày"
	if got := s.protocolText(data, "fee", &data.Meeting.Items[0].Votes()[0]); !strings.HasPrefix(got, want) {
		t.Errorf("the protocol does not start with %q:\n%s", want, got)
	}
}

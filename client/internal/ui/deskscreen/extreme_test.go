package deskscreen

import (
	"strings"
	"testing"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/meeting"
)

func TestExtremeContentIsNotClipped(t *testing.T) {
	uitest.RequireScreenshots(t)
	word, name := strings.Repeat("ượng", 125), strings.TrimSpace(strings.Repeat("Công Tằng Tôn Nữ ", 7))
	extreme := func() *fakeActions {
		v := hugeView()
		v.Answers = repliedView().Answers
		v.Title, v.Items[1].Title, v.Form.Place = word, word, word
		for i := range v.People {
			v.People[i].Name, v.People[i].Position, v.People[i].Unit = name, word, longTitle
		}
		for i := range v.Answers.Rows {
			v.Answers.Rows[i].Name, v.Answers.Rows[i].Answer.Reason, v.Answers.Rows[i].Answer.Name = name, word, name
		}
		for i := range v.Uploads {
			v.Uploads[i].Name, v.Uploads[i].Item = word+".pdf", "i1"
		}
		r := newFakeActions(v)
		r.people.Room = word
		for i := range r.people.People {
			r.people.People[i].Name, r.people.People[i].Position, r.people.People[i].Unit = name, word, longTitle
		}
		for _, list := range [][]agenda.MeetingRow{r.list.Running, r.list.Coming, r.list.Past} {
			for i := range list {
				list[i].Title, list[i].Place = word, longTitle
			}
		}
		return r
	}
	for _, p := range []struct {
		name, meeting string
		then          func(*Screen)
	}{
		{"home", "", func(*Screen) {}},
		{"roster", "", (*Screen).openRoster},
		{"person", "", func(s *Screen) { s.openPerson("ha") }},
		{"PIN", "", func(s *Screen) { s.showPIN(name, "480217") }},
		{"desk", "m", func(s *Screen) { s.desk.selectItem("i1") }},
		{"document", "m", func(s *Screen) { s.desk.openDocument("i2", meeting.DocumentID("d2-7")) }},
		{"form", "m", func(s *Screen) { s.desk.editItem(s.desk.view.Items[1]) }},
		{"people", "m", func(s *Screen) { s.desk.openPeople() }},
		{"participant", "m", func(s *Screen) { s.desk.editParticipant(s.desk.view.People[0]) }},
		{"answers", "m", func(s *Screen) { s.desk.openAnswers() }},
		{"publish", "m", func(s *Screen) { s.desk.openPublish() }},
		{"audience", "m", func(s *Screen) { s.desk.chooseAudience("i1") }},
	} {
		for _, d := range uitest.Devices {
			t.Run(p.name+" "+d.String(), func(t *testing.T) {
				i18n.SetLanguage(d.Language)
				defer i18n.SetLanguage(i18n.Vietnamese)
				s, c := showScreen(t, extreme(), p.meeting, theme.Options{Mode: theme.Light, Scale: d.Scale}, fyne.NewSize(360, 640))
				p.then(s)
				d.CheckLayout(t, c, nil)
			})
		}
	}
}

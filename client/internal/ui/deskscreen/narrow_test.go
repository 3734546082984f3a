package deskscreen

import (
	"testing"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/uitest"
)

// Every page fits a small phone, also at double text size.
func TestNothingIsWiderThanASmallPhone(t *testing.T) {
	uitest.SkipUnderRace(t)
	for _, scale := range []float32{1, 2} {
		for _, language := range []i18n.Language{i18n.Vietnamese, i18n.English} {
			for name, p := range narrowPages() {
				t.Run(name, func(t *testing.T) {
					i18n.SetLanguage(language)
					defer i18n.SetLanguage(i18n.Vietnamese)
					s, c := showScreen(t, newFakeActions(draftView()), p.meeting, theme.Options{Mode: theme.Light, Scale: scale}, fyne.NewSize(360, 640))
					if p.then != nil {
						p.then(s)
					}
					for _, what := range uitest.HorizontalOverflows(c) {
						t.Errorf("at %.0f %%, %s: %s", 100*scale, language, what)
					}
				})
			}
		}
	}
}

type narrowPage struct {
	meeting string
	then    func(*Screen)
}

func narrowPages() map[string]narrowPage {
	return map[string]narrowPage{
		"home": {"", nil}, "desk": {"m", nil}, "new meeting": {"", (*Screen).openNewMeetingForm}, "roster": {"", (*Screen).openRoster}, "rules": {"", (*Screen).openRules}, "rule form": {"", func(s *Screen) { s.editRule(defaultRule()) }}, "add to roster": {"", (*Screen).addToRoster},
		"item":        {"m", func(s *Screen) { s.desk.selectItem("i1"); s.desk.selectItem("i2") }},
		"add item":    {"m", func(s *Screen) { s.desk.addItem() }},
		"people":      {"m", func(s *Screen) { s.desk.openPeople() }},
		"add people":  {"m", func(s *Screen) { s.desk.addPeople() }},
		"participant": {"m", func(s *Screen) { s.desk.editParticipant(s.desk.view.People[0]) }},
		"publish":     {"m", func(s *Screen) { s.desk.openPublish() }},
		"audience":    {"m", func(s *Screen) { s.desk.chooseAudience("i5") }},
		"invitations": {"m", func(s *Screen) { s.desk.openGuestInvitations() }},
		"document":    {"m", func(s *Screen) { s.desk.openDocument("i2", "b") }},
		"PIN":         {"", func(s *Screen) { s.showPIN("Lê Thu Hà", "480217") }},
	}
}

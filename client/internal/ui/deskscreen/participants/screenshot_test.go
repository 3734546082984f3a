package participants

import (
	"testing"

	"phonghop/client/internal/ui/deskscreen/desktest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/uitest"
)

func TestScreenshots(t *testing.T) {
	uitest.RequireScreenshots(t)
	suite.Screenshot(t, "answers", desktest.FakeWith(desktest.RepliedView), desktest.Wide, i18n.Vietnamese, desktest.Light, func(b harness) { b.UI.OpenAnswers() })
	suite.Screenshot(t, "answers-phone-en", desktest.FakeWith(desktest.RepliedView), desktest.Phone, i18n.English, desktest.Dark, func(b harness) { b.UI.OpenAnswers() })
	suite.Screenshot(t, "answer", desktest.FakeWith(desktest.RepliedView), desktest.Portrait, i18n.Vietnamese, desktest.Light, func(b harness) { b.UI.openAnswer("tuan") })
	suite.Screenshot(t, "answer-account", desktest.FakeWith(desktest.RepliedView), desktest.Portrait, i18n.Vietnamese, desktest.Light, func(b harness) { row, _ := b.UI.answerRow("tuan"); b.UI.openStandInForm(row) })
	suite.Screenshot(t, "people", desktest.DraftFake, desktest.Wide, i18n.Vietnamese, desktest.Light, func(b harness) { b.UI.OpenList() })
	suite.Screenshot(t, "participant-en", desktest.DraftFake, desktest.Portrait, i18n.English, desktest.Light, func(b harness) { b.UI.editParticipant(b.UI.meeting.View.People[0]) })
	suite.Screenshot(t, "add-people", desktest.DraftFake, desktest.Portrait, i18n.Vietnamese, desktest.Light, func(b harness) { b.UI.addPeople() })
}

func TestPagesFitSmallPhone(t *testing.T) {
	suite.AssertFitsPhone(t, map[string]func(harness){
		"list":       func(b harness) { b.UI.OpenList() },
		"add people": func(b harness) { b.UI.addPeople() },
		"roles":      func(b harness) { b.UI.editParticipant(b.Fake.View.People[0]) },
	})
}

func TestExtremeContentIsNotClipped(t *testing.T) {
	suite.AssertNotClipped(t, map[string]func(harness){
		"list":    func(b harness) { b.UI.OpenList() },
		"roles":   func(b harness) { b.UI.editParticipant(b.Fake.View.People[0]) },
		"answers": func(b harness) { b.UI.OpenAnswers() },
	})
}

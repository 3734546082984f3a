package officialscreen

import (
	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/official/officialdocs"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/meeting"
)

// vacancyTextKeys holds, for each role, the keys of the problem and of what the chosen person gets.
var vacancyTextKeys = map[meeting.Role]struct{ problem, effect string }{
	meeting.Chair:     {"issuing.vacancy_chair", "issuing.vacancy_chair_effect"},
	meeting.Secretary: {"issuing.vacancy_secretary", "issuing.vacancy_secretary_effect"},
}

func vacancyText(v officialdocs.Vacancy) string {
	name := i18n.T("official.kind." + string(v.Ref.Type))
	if v.ItemNumber != "" {
		name = i18n.JoinWithDots(name, i18n.T("agenda.item", v.ItemNumber))
	}
	if v.IsSecond {
		return i18n.T("issuing.vacancy_second_secretary", name)
	}
	return i18n.T(vacancyTextKeys[v.Role].problem, name)
}

func buildVacancyBanner(env shell.Env, meetingID string, v officialdocs.Vacancy) fyne.CanvasObject {
	return widget.NewBanner(widget.BannerNotice, vacancyText(v), i18n.T("issuing.vacancy_choose"), func() {
		env.Shell.Push(&vacancyPage{Env: env, meetingID: meetingID, vacancy: v, scroll: pane.NewScroll()})
	})
}

// vacancyPage lets a secretary choose who approves or prepares minutes that have nobody to do so.
type vacancyPage struct {
	pane.PanelView
	shell.Env
	meetingID string
	vacancy   officialdocs.Vacancy
	scroll    *widget.Scroll
}

func (v *vacancyPage) Title() string { return i18n.T("issuing.vacancy_choose") }

func (v *vacancyPage) Model() any { return nil }

func (v *vacancyPage) Draw() fyne.CanvasObject {
	objects := []fyne.CanvasObject{widget.NewText(vacancyText(v.vacancy), widget.StyleBody)}
	for _, p := range v.vacancy.Candidates {
		card := widget.CardData{
			Badge:       widget.Badge{Icon: icons.UserCheck},
			Title:       p.Name,
			Subtitle:    p.Position,
			Compact:     true,
			ShowChevron: true,
		}
		objects = append(objects, widget.NewCard(card, func() { v.confirm(p) }))
	}

	return v.Shell.ColumnPage(v.Title(), v.scroll, pane.ListWidth, objects...)
}

// confirm asks first, because a closed meeting does not allow taking a role away.
func (v *vacancyPage) confirm(p meeting.Participant) {
	question := widget.Confirmation{
		Title:    p.Name,
		HelpText: i18n.T(vacancyTextKeys[v.vacancy.Role].effect),
		YesLabel: i18n.T("issuing.vacancy_assign"),
	}

	v.Shell.Confirm(question, func() {
		err := v.Device.Submit(v.meetingID, meeting.SetParticipant{Participant: p.WithRole(v.vacancy.Role)})
		v.Shell.Pop()
		if err != nil {
			v.Shell.ShowCommandResult(err)
		}
	})
}

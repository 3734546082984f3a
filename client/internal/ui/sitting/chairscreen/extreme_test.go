package chairscreen

import (
	"fmt"
	"strings"
	"testing"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/sitting/chair"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/meeting"
)

// viewWithLongestTexts returns a sitting with the given number of items, 500-character titles (some a single word) and
// names of maximum length.
func viewWithLongestTexts(items int) chair.ConsoleView {
	v := longAgendaView()
	titles := []string{
		strings.TrimSpace(strings.Repeat("Nghị quyết quy định mức chi hỗ trợ chuyển đổi số ", 10)),
		strings.Repeat("ượng", 125),
	}
	name := strings.TrimSpace(strings.Repeat("Công Tằng Tôn Nữ ", 7))

	for n := len(v.Items); n < items; n++ {
		v.Items = append(v.Items, newItemRow(fmt.Sprintf("i%d", n+1), fmt.Sprint(n+1), "", meeting.Waiting, 0, 999))
	}

	for i := range v.Items {
		if v.Items[i].TitleTranslationKey == "" {
			v.Items[i].Title = titles[i%2]
			v.Items[i].Unit = titles[(i+1)%2]
			v.Items[i].ReporterName = name
		}
	}

	v.Title = titles[1]
	v.Place = titles[0]
	v.PresidingName = name
	v.RepresentedChairName = name
	v.Presenting.DocumentTitle = titles[1]
	v.Presenting.PresenterName = name

	for _, people := range [][]device.PersonRow{v.ChairCandidates, v.Secretaries} {
		for i := range people {
			people[i].Name = name
			people[i].Position = titles[i%2]
		}
	}

	for i := range v.PresenterRequests {
		v.PresenterRequests[i].Name = name
		v.PresenterRequests[i].Position = titles[i%2]
	}

	return v
}

// The console is not clipped on any device, however long the texts are.
func TestExtremeDataIsNotClipped(t *testing.T) {
	uitest.RequireScreenshots(t)
	for _, p := range []struct {
		name  string
		items int
		then  func(*Screen)
	}{
		{"sitting", 200, func(*Screen) {}},
		{"refused", 9, func(s *Screen) { s.shell.ShowCommandResult(device.NewError("conflict")) }},
		{"item", 9, func(s *Screen) { s.openItem("i3") }},
		{"reason", 9, func(s *Screen) {
			i, _ := s.findItem("i3")
			s.askReasonToPostponeOrWithdraw(i, i18n.T("chair.postpone"), meeting.Withdrawn)
		}},
		{"more", 9, (*Screen).openMoreActions},
		{"presenter", 9, (*Screen).pickPresenter},
		{"close", 9, (*Screen).confirmCloseMeeting},
	} {
		for _, d := range uitest.Devices {
			t.Run(p.name+" "+d.String(), func(t *testing.T) {
				i18n.SetLanguage(d.Language)
				defer i18n.SetLanguage(i18n.Vietnamese)
				s, c := showConsole(
					t,
					&fakeConsoleServices{view: viewWithLongestTexts(p.items)},
					theme.Options{Mode: theme.Light, Scale: d.Scale},
					fyne.NewSize(360, 640),
				)
				p.then(s)
				d.CheckLayout(t, c, s.shell.Update)
			})
		}
	}
}

package projectorscreen_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/feature/reader"
	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/reader/pageview"
	"phonghop/client/internal/ui/uitest"
	"phonghop/server/servertest"
	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
	"phonghop/shared/domain/roster"
)

const (
	budgetItem  = apptest.BudgetItem
	budgetTitle = "2. Dự toán ngân sách nhà nước năm 2027"
	motion      = "Thông qua nội dung trình Hội đồng nhân dân về dự toán ngân sách năm 2027"
	conclusion  = "Ủy ban nhân dân thống nhất nội dung Tờ trình 112 về kế hoạch đầu tư công năm 2027, với tổng mức 1.250 tỷ đồng.\n" +
		"Giao Sở Tài chính chủ trì, phối hợp các sở, ngành tiếp thu ý kiến tại phiên họp, hoàn thiện hồ sơ trình Hội đồng nhân dân " +
		"trước ngày 10/12/2026."
)

// proposal returns eight pages of text between the usual margins.
func proposal() servertest.TextPDF {
	page := servertest.Page{}
	for row := range 26 {
		text := "Ủy ban nhân dân tỉnh kính trình Hội đồng nhân dân tỉnh xem xét, quyết định dự toán."
		page.Lines = append(page.Lines, servertest.Line{X: 85, Y: 140 + 24*float64(row), Text: text})
	}
	return servertest.TextPDF{Pages: slices.Repeat([]servertest.Page{page}, 8)}
}

func openProjector(r *apptest.Room, options ...apptest.Option) *apptest.Window {
	return r.Open(apptest.Projector, append(options, apptest.Size(1280, 720))...)
}

// run runs test in a sitting in which page 6 of the proposal is presented.
func run(t *testing.T, test func(w *apptest.Window)) {
	t.Helper()
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSittingOn(proposal(), 6)
		test(openProjector(r))
	})
}

// expectOnScreen is like ExpectText, but does not count what is clipped: the projector cannot scroll.
func expectOnScreen(w *apptest.Window, texts ...string) {
	w.T.Helper()
	visible := uitest.VisibleElements(w.Canvas)
	for _, text := range texts {
		if !slices.ContainsFunc(visible, func(e uitest.Element) bool { return strings.Contains(e.Text, text) }) {
			w.T.Errorf("%q is not on the screen: %q", text, w.Texts())
		}
	}
}

func show(r *apptest.Room, view meeting.ProjectorView) {
	r.Do(apptest.Chair, meeting.SetProjectorView{Show: view})
}

// openVote opens a vote on the motion, in which two members approve and one does not.
func openVote(r *apptest.Room) {
	plan, _ := meeting.VoteTemplate(meeting.TemplateResolution)
	plan.Question = motion
	r.Do(apptest.Chair, meeting.PrepareVote{Item: budgetItem, Vote: "v", Plan: plan}, meeting.OpenVote{Item: budgetItem, Vote: "v"})
	for i, person := range []meeting.PersonID{apptest.Chair, apptest.ViceChair, apptest.Reporter} {
		r.Do(person, meeting.CastVote{Item: budgetItem, Vote: "v", Ballot: poll.Ballot{Marks: []int{i / 2}}})
	}
}

func announceResult(r *apptest.Room) {
	r.Do(apptest.Chair, meeting.CloseVote{Item: budgetItem, Vote: "v"})
	r.Wait(5 * time.Second) // ballots may still be on their way
	r.Do(apptest.Chair, meeting.AnnounceVote{Item: budgetItem, Vote: "v"})
}

func startRestrictedItem(r *apptest.Room) {
	r.Do(apptest.Chair, meeting.SetItemState{Item: apptest.RestrictedItem, To: meeting.Running, Previous: meeting.Done})
}

// addMembers adds people to the room and to the meeting, and returns their names.
func addMembers(r *apptest.Room, count int) (names []string) {
	for i := range count {
		p := roster.Person{
			ID:       roster.PersonID(fmt.Sprint("p", i)),
			Name:     fmt.Sprintf("Nguyễn Thị Hương %02d", i+1),
			Position: "Giám đốc Sở Nội vụ",
			Order:    10 + i,
		}
		r.AddPerson(p)
		r.Do(apptest.Secretary, meeting.SetParticipant{Participant: meeting.Participant{Person: p.ID}})
		names = append(names, p.Name)
	}

	return names
}

// minLineHeightFraction is the minimum line height, as a fraction of the screen height, that is readable from eight metres.
const minLineHeightFraction = 1.0 / 27

// expectReadable checks that the texts are shown, and that all text is whole and readable from the back of the room.
func expectReadable(w *apptest.Window, texts ...string) {
	w.T.Helper()
	for _, size := range []fyne.Size{{Width: 3840, Height: 2160}, {Width: 1280, Height: 720}} {
		w.Shell.Window.Resize(size)
		w.Wait(0)
		expectOnScreen(w, texts...)

		for _, e := range uitest.VisibleElements(w.Canvas) {
			if e.Kind == "line" && float32(e.H) < minLineHeightFraction*size.Height {
				w.T.Errorf("%d of %.0f high: %q", e.H, size.Height, e.Text)
			}
		}
		for _, problem := range uitest.LayoutProblems(w.Canvas) {
			w.T.Errorf("%v: %s", size, problem)
		}
	}
}

func TestEveryStageOfAMeetingIsReadable(t *testing.T) {
	uitest.SkipUnderRace(t)
	for _, language := range []i18n.Language{i18n.Vietnamese, i18n.English} {
		t.Run(string(language), func(t *testing.T) {
			apptest.Run(t, func(r *apptest.Room) {
				w := openProjector(r, func(s *apptest.Setup) { s.Preferences.Language = language })
				expectReadable(w, "Phòng họp số 1", i18n.T("projector.join_help"), i18n.T("projector.code"))

				r.PublishMeeting()
				addMembers(r, 6)
				expectReadable(w, apptest.MeetingTitle, "08:00 · Phòng họp A", i18n.T("projector.guests", 1), i18n.T("projector.join_help"))
				expectEachName(w)

				for _, person := range []meeting.PersonID{apptest.Chair, apptest.ViceChair, apptest.Reporter, apptest.Member} {
					r.Do(person, meeting.RecordPresence{As: attendance.Present})
				}
				r.Do(apptest.Chair, meeting.OpenSitting{})
				expectReadable(w, i18n.T("projector.next_item"), "1. Báo cáo tình hình kinh tế - xã hội tháng 11", budgetTitle)
				w.ExpectNoText("Công tác cán bộ")

				r.Do(apptest.Chair,
					meeting.SetItemState{Item: budgetItem, To: meeting.Running},
					meeting.GivePresenter{Item: budgetItem, To: apptest.Reporter},
				)
				r.AttachToBudgetItem(apptest.Proposal, apptest.ProposalTitle, proposal().Bytes())
				r.PresentProposal(1, 6)
				expectReadable(w, budgetTitle, i18n.T("presenter.is", "Lê Thu Hà"), i18n.T("projector.page", 6, 8))

				r.Do(apptest.Chair, meeting.GiveFloor{Item: budgetItem, To: apptest.ViceChair})
				expectReadable(w, i18n.T("projector.speaks", "Lưu Thị Hoài Ngân"))
				r.Do(apptest.Chair, meeting.EndSpeech{Item: budgetItem, Person: apptest.ViceChair})

				openVote(r)
				expectReadable(w, motion, "3 / 4")
				announceResult(r)
				expectReadable(w, motion, "72/2025/QH15") // the rule of the result

				r.Do(apptest.Secretary, meeting.RecordConclusion{Item: budgetItem, Text: conclusion})
				show(r, meeting.ProjectorConclusion)
				expectReadable(w, "10/12/2026", i18n.T("conclusion.open"))

				startRestrictedItem(r)
				expectReadable(w, i18n.T("state.restricted_now"))

				resumesAt := r.Now().Truncate(time.Minute).Add(2 * time.Minute)
				r.Do(apptest.Chair, meeting.PauseSitting{Until: resumesAt.UTC()})
				expectReadable(w, i18n.T("projector.break"), resumesAt.Local().Format("15:04"))
				r.Wait(2 * time.Minute)
				expectReadable(w, i18n.T("projector.come_in"))

				r.Do(apptest.Chair, meeting.Close{})
				expectReadable(w, i18n.T("projector.closed"), i18n.T("projector.thanks"))
			})
		})
	}
}

// expectEachName checks that a list of attendees that is too long for the screen shows its parts in turn.
func expectEachName(w *apptest.Window) {
	w.T.Helper()
	missing := []string{"Đỗ Khắc Tường · Chủ tịch", "Nguyễn Thị Hương 06"}
	for range 4 {
		missing = slices.DeleteFunc(missing, w.Shows)
		w.Wait(8 * time.Second)
	}
	if len(missing) > 0 {
		w.T.Errorf("%q are never shown", missing)
	}
}

// The projector cannot scroll, so content must fit completely or be omitted.
func TestLongestTextsFit(t *testing.T) {
	uitest.RequireScreenshots(t)
	apptest.Run(t, func(r *apptest.Room) {
		title := strings.TrimSpace(strings.Repeat("Nghị quyết quy định mức chi hỗ trợ chuyển đổi số ", 10))
		name := strings.TrimSpace(strings.Repeat("Công Tằng Tôn Nữ ", 7))
		details := meeting.ItemDetails{Title: title, Unit: string([]rune(title)[:roster.MaxUnit]), Reporter: "long"}

		r.ChangeRoster(roster.SetRoomName{Name: name})
		r.AddPerson(roster.Person{ID: "long", Name: name})
		r.PublishMeeting()
		description := r.State().Description
		description.Title = title
		r.Do(apptest.Secretary,
			meeting.Describe{Description: description},
			meeting.SetParticipant{Participant: meeting.Participant{Person: "long"}},
			meeting.ChangeItem{ID: budgetItem, Type: meeting.ItemReport, Details: details},
		)

		w := openProjector(r)
		w.LowerResolution()
		check := func(state string) {
			for _, size := range [][2]float32{{1024, 768}, {1920, 1080}, {3840, 2160}, {720, 1280}, {1280, 720}} {
				w.Shell.Window.Resize(fyne.NewSize(size[0], size[1]))
				r.Wait(0)
				for _, problem := range uitest.LayoutProblems(w.Canvas) {
					w.T.Errorf("%s, %v: %s", state, size, problem)
				}
			}
		}
		check("welcome")

		for _, person := range []meeting.PersonID{apptest.Chair, apptest.ViceChair, apptest.Reporter, "long"} {
			r.Do(person, meeting.RecordPresence{As: attendance.Present})
		}
		r.Do(apptest.Chair, meeting.OpenSitting{}, meeting.SetItemState{Item: budgetItem, To: meeting.Running})
		check("item")

		r.Do(apptest.Chair, meeting.GivePresenter{Item: budgetItem, To: "long"})
		r.AttachToBudgetItem(apptest.Proposal, title, proposal().Bytes())
		r.Do("long", meeting.ShowPage{Item: budgetItem, PageRef: apptest.ProposalPage(1, 6).Place})
		w.ExpectText(i18n.T("presenter.is", name))
		check("page")
	})
}

func TestPageHasNoNavigationAndStaysWithoutAConnection(t *testing.T) {
	run(t, func(w *apptest.Window) {
		w.ExpectSnapshot("wall-page-720")
		w.PressKey(fyne.KeyEscape)
		w.ExpectText(budgetTitle)
		w.ExpectNoText(i18n.T("place.home"))

		const title = "Tờ trình về việc ban hành Nghị quyết quy định mức chi hỗ trợ chuyển đổi số cho các đơn vị sự nghiệp công lập " +
			"trên địa bàn giai đoạn 2027 - 2030"
		w.Do(apptest.Secretary, meeting.ChangeItem{ID: budgetItem, Type: meeting.ItemReport, Details: meeting.ItemDetails{Title: title}})
		w.Restart(apptest.English, apptest.Dark)
		w.Disconnect()
		w.ExpectSnapshot("projector-long-en")
	})
}

func TestAnyAccountCanShowTheProjectorView(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSittingOn(proposal(), 6)
		w := r.Open(apptest.Secretary, func(s *apptest.Setup) { s.ShowProjectorView = true })
		w.ExpectText(i18n.T("projector.page", 6, 8))
	})
}

// The chair's choice has priority over the automatic one. Neither shows the content of a restricted item.
func TestChairChoosesWhatIsShown(t *testing.T) {
	run(t, func(w *apptest.Window) {
		r := w.Room
		openVote(r)
		expectOnScreen(w, motion)

		show(r, meeting.ProjectorPage)
		expectOnScreen(w, i18n.T("projector.page", 6, 8))
		w.ExpectNoText(motion)

		show(r, meeting.ProjectorAgenda)
		expectOnScreen(w, i18n.T("agenda.running"))
		w.ExpectNoText(motion)

		show(r, meeting.ProjectorTitle)
		expectOnScreen(w, apptest.MeetingTitle)
		w.ExpectNoText("Dự toán")

		announceResult(r)
		r.Do(apptest.Secretary, meeting.RecordConclusion{Item: budgetItem, Text: conclusion})
		show(r, meeting.ProjectorConclusion)
		expectOnScreen(w, "10/12/2026", i18n.T("conclusion.open"))
		r.Do(apptest.Chair, meeting.ApproveConclusion{Item: budgetItem, Number: 1})
		expectOnScreen(w, "10/12/2026", i18n.T("conclusion.approved"))

		audience := []meeting.PersonID{apptest.Chair, apptest.Reporter}
		r.Do(apptest.Secretary, meeting.SetAudience{ID: budgetItem, Restricted: true, Audience: audience})
		for _, view := range []meeting.ProjectorView{
			meeting.ProjectorConclusion, meeting.ProjectorAgenda, meeting.ProjectorPage, meeting.ProjectorTitle, meeting.ProjectorAuto,
		} {
			show(r, view)
			expectOnScreen(w, i18n.T("state.restricted_now"))
			w.ExpectNoText("Dự toán", "Lê Thu Hà", "10/12/2026")
		}
		w.ExpectSnapshot("wall-restricted-720")
	})
}

func TestProjectorSaysWhyABlockedDocumentIsGone(t *testing.T) { // [A23]
	run(t, func(w *apptest.Window) {
		w.WithholdProposal()
		w.ExpectText(i18n.T("reader.withheld"))
	})
}

// The projector zooms a portrait page so that the text fills the width, and scrolls to where the presenter is reading, also after a
// page turn. It shows the whole page if the presenter chooses that, and keeps the laser pointer in view.
func TestProjectorFollowsThePresentersViewport(t *testing.T) {
	run(t, func(w *apptest.Window) {
		const height = 842
		presenter := w.Device(apptest.Reporter)
		w.Act(func() { presenter.Device.OpenMeeting(apptest.MeetingID) })
		share := func(top, part float64) {
			w.Act(func() { presenter.Reader.ShareViewport(apptest.MeetingID, top, part) })
		}

		view := apptest.FindAll[*pageview.PageView](w)[0]
		if seen := view.VisibleRect(); view.FitMode() != pageview.FitText || seen.Y > 1 || seen.H > 0.6*height {
			w.T.Errorf("at first the projector shows %+v", seen)
		}

		w.PresentProposal(1, 5)
		share(0.5, reader.ProjectorViewportHeight)
		if seen := view.VisibleRect(); view.Page() != 5 || seen.Y < 0.49*height || seen.Y > 0.51*height {
			w.T.Errorf("page %d is shown from %v", view.Page(), seen.Y)
		}

		share(0, 1)
		if seen := view.VisibleRect(); seen.H < 0.99*height {
			w.T.Errorf("the whole page was requested, but the projector shows %+v", seen)
		}

		share(0, reader.ProjectorViewportHeight)
		presenter.Annotations.MoveLaser(apptest.MeetingID, 300, 700, false)
		w.Wait(200 * time.Millisecond)
		if seen := view.VisibleRect(); seen.Y > 700 || seen.Y+seen.H < 700 {
			w.T.Errorf("the laser is at 700, outside %+v", seen)
		}
		w.ExpectSnapshot("projector-ink-vi")
	})
}

func TestResultDoesNotReturnWithItsPage(t *testing.T) {
	run(t, func(w *apptest.Window) {
		openVote(w.Room)
		announceResult(w.Room)
		w.ExpectText(motion)

		for _, page := range []int{7, 6} {
			w.PresentProposal(1, page)
			w.ExpectNoText(motion)
		}
	})
}

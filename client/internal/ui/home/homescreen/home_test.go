package homescreen_test

import (
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/floor"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

const budgetDocument = "Tờ trình về dự toán ngân sách năm 2027"

// openHome shows home, also if a sitting has opened by itself.
func openHome(r *apptest.Room, person meeting.PersonID, options ...apptest.Option) *apptest.Window {
	w := r.Open(person, options...)
	w.OpenPlace(shell.PlaceHome)
	return w
}

// expectPage fails the test unless the title of the page contains text.
func expectPage(w *apptest.Window, text string) {
	w.T.Helper()
	if title := w.Shell.TopView().Title(); !strings.Contains(title, text) {
		w.T.Errorf("the page is %q, want %q; it shows %q", title, text, w.Texts())
	}
}

// describe changes the general information of the sample meeting.
func describe(r *apptest.Room, change func(*meeting.Description)) {
	d := r.State().Description
	change(&d)
	r.Do(apptest.Secretary, meeting.Describe{Description: d})
}

// inDays describes a meeting of two hours, some days after the start of the test.
func inDays(days int, title string) meeting.Description {
	starts := apptest.StartTime.AddDate(0, 0, days)
	return meeting.Description{Title: title, Place: "Phòng họp A", Starts: starts, Ends: starts.Add(2 * time.Hour)}
}

// closeSampleMeeting holds the sample meeting, with an approved conclusion.
func closeSampleMeeting(r *apptest.Room) {
	r.OpenSitting()
	r.Do(apptest.Secretary, meeting.RecordConclusion{Item: apptest.BudgetItem, Text: "Thống nhất dự toán."})
	r.Do(apptest.Chair,
		meeting.ApproveConclusion{Item: apptest.BudgetItem, Number: 1},
		meeting.SetItemState{Item: apptest.BudgetItem, To: meeting.Done},
		meeting.Close{},
	)
}

func isCover(e uitest.Element) bool { return e.Kind == "cover.view" }

func countCovers(w *apptest.Window) int {
	return len(slices.DeleteFunc(uitest.VisibleElements(w.Canvas), func(e uitest.Element) bool { return !isCover(e) }))
}

func TestEmptyListTellsASecretaryToCreateAMeetingAndOthersToWait(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.Open(apptest.Member).ExpectText(i18n.T("meetings.none_help"))

		w := r.Open(apptest.Secretary)
		w.CheckLayouts("home-empty", func() {})
		w.ExpectText(i18n.T("meetings.none_prepare"))
		w.ExpectNoText(i18n.T("meetings.none_help"))
	})
}

func TestStatisticsAreOfferedToChairsSecretariesAndLeaders(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.AddPerson(roster.Person{ID: "leader", Name: "Ngô Quang Huy", Roles: roster.RoleList(roster.Leader)})
		r.AddPerson(roster.Person{ID: "clerk", Name: "Vũ Thu Hà"})
		r.HoldOtherMeeting("past", inDays(-1, "Giao ban"),
			meeting.SetParticipant{Participant: meeting.Participant{Person: "clerk", Roles: []meeting.Role{meeting.Secretary}}},
		)

		for person, want := range map[meeting.PersonID]bool{apptest.Chair: true, "clerk": true, "leader": true, apptest.Member: false} {
			if got := r.Open(person).Shows(i18n.T("stats.title")); got != want {
				r.T.Errorf("%s is offered the statistics: %t", person, got)
			}
		}
	})
}

func TestNoButtonIsOfferedWhileTheListIsLoading(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.Intercept(protocol.ListMeetings, apptest.Reply(http.StatusServiceUnavailable, protocol.Problem{Code: protocol.CodeUnavailable}))
		w := r.Open(apptest.Secretary)
		expectOnlyTheSearch := func(reasonKey string) {
			r.T.Helper()
			if !w.Shows(i18n.T(reasonKey)) || len(apptest.FindAll[*widget.Button](w)) != 1 {
				r.T.Errorf("want the reason, and no button except the search: %q", w.Texts())
			}
		}

		expectOnlyTheSearch("common.loading")
		r.Disconnect()
		expectOnlyTheSearch("meetings.offline_help")
	})
}

// The test taps by position, so that a control outside the window or below another one fails it.
func TestMeetingAndDocumentNeedNoScrolling(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		longTitle := strings.TrimSpace(strings.Repeat("Nghị quyết quy định mức chi hỗ trợ chuyển đổi số ", 10))
		r.DraftMeeting()
		describe(r, func(d *meeting.Description) { d.Title = longTitle })
		r.Do(apptest.Secretary, meeting.Publish{})
		w := r.Open(apptest.Member)

		for _, size := range uitest.ReferenceSizes {
			w.Resize(size.Width, size.Height)
			for title, isTarget := range map[string]func(uitest.Element) bool{
				longTitle:                  func(e uitest.Element) bool { return e.Text == i18n.T("home.open_documents") },
				"Báo cáo kinh tế - xã hội": isCover,
			} {
				w.OpenPlace(shell.PlaceHome)
				all := uitest.VisibleElements(w.Canvas)
				if at := slices.IndexFunc(all, isTarget); at >= 0 {
					e := all[at]
					w.Act(func() { test.TapCanvas(w.Canvas, fyne.NewPos(float32(e.X+e.W/2), float32(e.Y+e.H-2))) })
				}
				expectPage(w, title)
			}
		}
	})
}

func TestWithdrawnDocumentsHaveNoCover(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSitting()
		r.Do(apptest.Secretary, meeting.SetDocumentHandling{
			Item:     apptest.ReportItem,
			Document: apptest.Report,
			Handling: meeting.Handling{Recall: meeting.RecallAfterItem},
		})
		hash := r.State().Contents[apptest.BudgetItem].Documents[1].LatestVersion().Hash
		apptest.Fetch(r, apptest.Secretary, protocol.RequestErasure.With(protocol.EraseFileRequest{Reason: "Tải nhầm", Places: 1}, hash))

		w := openHome(r, apptest.Member)
		w.ExpectText(i18n.T("home.read", 0, 1))
		if n := countCovers(w); n != 1 {
			r.T.Errorf("%d covers, want only that of the third document", n)
		}
	})
}

func TestRestrictedItemHasCoversOnlyWhileCurrent(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSitting()
		r.Do(apptest.Secretary,
			meeting.RemoveDocument{Item: apptest.BudgetItem, Document: apptest.BudgetAnnex},
			r.NewDocument(apptest.RestrictedItem, "staff", "Tờ trình nhân sự", 1),
		)
		w := openHome(r, apptest.ViceChair)
		if n := countCovers(w); n != 2 {
			r.T.Errorf("%d covers, want 2", n)
		}

		r.Do(apptest.Chair,
			meeting.SetItemState{Item: apptest.BudgetItem, To: meeting.Done},
			meeting.SetItemState{Item: apptest.RestrictedItem, To: meeting.Running},
		)
		if n := countCovers(w); n != 3 {
			r.T.Errorf("%d covers while the item is current, want 3", n)
		}
	})
}

func setHonorific(r *apptest.Room, id meeting.PersonID, honorific roster.Honorific) {
	person := r.Roster().People[id]
	person.Honorific = honorific
	r.ChangeRoster(roster.SetPerson{Person: person})
}

func TestOnlyAMemberOfACouncilIsGreetedAsADeputy(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		setHonorific(r, apptest.Secretary, roster.Madam)
		r.PublishMeeting()
		describe(r, func(d *meeting.Description) { d.Address = meeting.Deputy })
		r.Open(apptest.Secretary).ExpectText("Kính chào bà Trần Thu Vân")

		w := r.Open(apptest.Member)
		w.ExpectText("Kính chào đại biểu Phạm Văn Bình")

		r.Do(apptest.Chair, meeting.OpenSitting{}, meeting.Close{})
		w.OpenPlace(shell.PlaceHome)
		w.ExpectText("Kính chào")
		w.ExpectNoText("đồng chí")
	})
}

func TestOnlyAPrivatePersonGetsTheRecordedFormOfAddress(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		for _, person := range []meeting.PersonID{apptest.Chair, apptest.Guest, apptest.Reporter} {
			setHonorific(r, person, roster.Sir)
		}
		r.AddPerson(roster.Person{ID: "visitor", Name: "Đặng Thị Hòa", Honorific: roster.Madam, Sector: roster.PrivateSector})
		r.PublishMeeting()
		r.Do(apptest.Secretary, meeting.SetParticipant{Participant: meeting.Participant{Person: "visitor", WholeMeetingGuest: true}})

		r.Open(apptest.Chair).ExpectText("Kính chào đồng chí Đỗ Khắc Tường")
		r.Open(apptest.Guest).ExpectText("Kính chào đồng chí Châu Bảo Toàn")
		r.Open("visitor").ExpectText("Kính chào bà Đặng Thị Hòa")
	})
}

func TestEmptyInboxDoesNotContradictTheWaitingBar(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSitting()
		w := openHome(r, apptest.Chair)
		w.CheckLayouts("home-running", func() { w.OpenPlace(shell.PlaceHome) })
		w.ExpectText(i18n.T("inbox.none"))

		r.Do(apptest.Member, meeting.RequestFloor{Item: apptest.BudgetItem, Type: floor.NewPoint})
		w.ExpectNoText(i18n.T("inbox.none"))
	})
}

func TestHomeWithNews(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.PublishMeeting()
		r.PublishOtherMeeting("next", inDays(3, "Phiên họp chuyên đề về chuyển đổi số"))
		r.Do(apptest.Member, meeting.GiveRSVP{Reply: meeting.Coming})

		w := r.Open(apptest.Member)
		w.Go(route.DocumentInAgenda{Meeting: apptest.MeetingID, Item: apptest.BudgetItem, Document: apptest.Budget})
		w.PressKey(fyne.KeyRight)
		r.Wait(10 * time.Second)
		w.OpenPlace(shell.PlaceHome)

		r.Do(apptest.Secretary,
			r.NewDocument(apptest.BudgetItem, "opinion", "Báo cáo thẩm tra", 2),
			meeting.AddItem{ID: "added", Type: meeting.ItemVote, Details: meeting.ItemDetails{Title: "Quy hoạch khu đô thị ven sông"}},
		)
		w.ExpectSnapshot("meetings-news-vi")
		w.CheckLayouts("home", func() {})
	})
}

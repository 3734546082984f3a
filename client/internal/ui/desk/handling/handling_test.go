package handling_test

import (
	"testing"

	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/meeting/agendascreen"
	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

const report = "Báo cáo kinh tế - xã hội"

var lanPage = route.Administration{Section: "lan"}

func declareLAN(r *apptest.Room) {
	r.T.Helper()
	apptest.Fetch(r, apptest.Secretary, protocol.DeclareIndependentLAN.With(protocol.LANDeclaration{Declared: true}))
}

func setRules(r *apptest.Room, rules meeting.Handling) {
	r.T.Helper()
	r.Do(apptest.Secretary, meeting.SetDocumentHandling{Item: apptest.ReportItem, Document: apptest.Report, Handling: rules})
}

func expectRules(r *apptest.Room, index int, want meeting.Handling) {
	r.T.Helper()
	apptest.ExpectEqual(r, "the rules", r.State().Contents[apptest.ReportItem].Documents[index].Handling, want)
}

// openForReport opens an entry of the menu of the sample meeting's first document.
func openForReport(w *apptest.Window, key string) {
	w.T.Helper()
	w.GoToTab(agendascreen.TabAgenda)
	w.TapInRowMenu(report, i18n.T(key))
}

func openRulesForNewFiles(w *apptest.Window) {
	w.T.Helper()
	w.GoToTab(agendascreen.TabAgenda)
	w.TapInRowMenu("Báo cáo tình hình kinh tế - xã hội tháng 11", i18n.T("handling.add"))
}

func TestEditRulesAndOfferTheGradeOnlyInAnIndependentLAN(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.DraftMeeting()
		w := r.Open(apptest.Secretary, apptest.Mouse)
		openForReport(w, "handling.title")
		w.Tap("Bảo mật tài liệu này")
		w.ExpectText(i18n.Refusal("needs_independent_lan"))
		w.ExpectNoText("Bí mật nhà nước độ Mật")

		w.Tap("Không lưu trên thiết bị")
		w.Tap("Thu hồi khi xong nội dung")
		w.Tap("Lưu")
		rules := meeting.Handling{Watermark: true, NoDownload: true, Recall: meeting.RecallAfterItem}
		expectRules(r, 0, rules)

		declareLAN(r)
		w.TapInRowMenu(report, i18n.T("handling.title"))
		w.ExpectSnapshot("rules")
		w.Tap("Bí mật nhà nước độ Mật")
		w.Tap("Lưu")
		w.Tap("Đặt độ Mật")
		rules.NoOffline = true
		rules.Grade = meeting.GradeSecret
		expectRules(r, 0, rules)

		w.TapInRowMenu(report, i18n.T("handling.register"))
		w.ExpectText(i18n.T("handling.register_entry", "1", report), "Trần Thu Vân")
	})
}

func TestNewFilesGetTheirRulesBeforeTheUpload(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.DraftMeeting()
		w := r.Open(apptest.Secretary, apptest.Mouse)
		openRulesForNewFiles(w)

		w.Desktop.Choose(apptest.File{Name: "An ninh.pdf", Data: servertest.PDF("An ninh", 1)})
		w.Tap(i18n.T("handling.choose_files"))
		expectRules(r, 1, meeting.Handling{Watermark: true, NoDownload: true, NoOffline: true, Recall: meeting.RecallAfterMeeting})
	})
}

// deliverAndRecall recalls the report after the Chair has read it, and the ViceChair has downloaded it.
func deliverAndRecall(r *apptest.Room) {
	r.T.Helper()
	r.DraftMeeting()
	setRules(r, meeting.Handling{Watermark: true, NoOffline: true})
	r.Do(apptest.Secretary, meeting.Publish{})

	hash := r.State().Contents[apptest.ReportItem].Documents[0].LatestVersion().Hash
	apptest.Fetch(r, apptest.ViceChair, protocol.GetDocument.At(apptest.MeetingID, string(apptest.ReportItem), hash).Flag("handling", true))
	r.Open(apptest.Chair).Go(route.DocumentInAgenda{Meeting: apptest.MeetingID, Item: apptest.ReportItem, Document: apptest.Report})
	setRules(r, meeting.Handling{Watermark: true, NoOffline: true, Recall: meeting.RecallNow})
}

func TestDeliveriesShowWhichDevicesHaveDeletedARecalledDocument(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		deliverAndRecall(r)
		w := r.Open(apptest.Secretary, apptest.Size(360, 640))
		openForReport(w, "handling.deliveries")
		w.ExpectText(i18n.T("handling.waiting", 1, 2), i18n.T("handling.unconfirmed"), i18n.T("handling.downloaded"))
		w.ExpectSnapshot("deliveries-phone")

		w = r.Open(apptest.Secretary)
		w.CheckLayouts("deliveries", func() { openForReport(w, "handling.deliveries") })
	})
}

func TestRemovedDocumentIsListedUntilItsRulesAreLifted(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.DraftMeeting()
		setRules(r, meeting.Handling{Watermark: true})
		file := r.State().Contents[apptest.ReportItem].Documents[0].LatestVersion()
		w := r.Open(apptest.Secretary, apptest.Mouse)
		openForReport(w, "common.remove")
		w.ExpectText(i18n.T("handling.remove_help"))
		w.Tap(i18n.T("common.remove"))

		openList := func(w *apptest.Window) {
			w.GoToTab(agendascreen.TabAgenda)
			w.TapInPageMenu(i18n.T("handling.removed"))
		}
		openList(w)
		w.ExpectText(file.Name)
		other := r.Open(apptest.Secretary)
		other.CheckLayouts("removed", func() { openList(other) })

		w = r.Open(apptest.Secretary)
		openList(w)
		w.Tap(i18n.T("handling.lift"))
		w.Tap(i18n.T("handling.lift"))
		w.ExpectText(i18n.T("handling.removed_none"))
		apptest.ExpectEqual(r, "whether the file is confidential", r.Services().Registry.FileRecords().IsConfidential(file.Hash), false)
	})
}

func TestDeclareIndependentLANAndSeeItsProblems(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w := r.Open(apptest.Secretary)
		w.Go(lanPage)
		w.Tap("Khai báo mạng độc lập")
		w.Tap("Xác nhận")
		w.ExpectText(i18n.T("handling.lan_on"))

		r.NetworkProblems.Store([]string{protocol.LANDefaultRoute, protocol.LANInterfaces})
		w.Tap(i18n.T("server_status.check_again"))
		w.ExpectText(i18n.T("handling.lan_failed"), i18n.T("handling.lan_default_route"), i18n.T("handling.lan_interfaces"))
		w.CheckLayouts("lan", func() { w.Go(lanPage) })
	})
}

func TestLayoutsOfTheRulesAndTheRegister(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.DraftMeeting()
		declareLAN(r)
		setRules(r, meeting.Handling{Watermark: true, NoDownload: true, Recall: meeting.RecallAfterItem})

		w := r.Open(apptest.Secretary)
		w.CheckLayouts("rules", func() { openForReport(w, "handling.title") })
		w.CheckLayouts("new-files", func() { openRulesForNewFiles(w) })

		setRules(r, meeting.Handling{Recall: meeting.RecallAfterItem, Grade: meeting.GradeSecret}.WithImpliedRules())
		r.Do(apptest.Secretary, meeting.Publish{})
		for _, reader := range []meeting.PersonID{apptest.Secretary, apptest.Chair} {
			r.Open(reader).Go(route.DocumentInAgenda{Meeting: apptest.MeetingID, Item: apptest.ReportItem, Document: apptest.Report})
		}
		setRules(r, meeting.Handling{Recall: meeting.RecallNow, Grade: meeting.GradeSecret}.WithImpliedRules())

		w = r.Open(apptest.Secretary)
		openForReport(w, "handling.register")
		w.ExpectText(i18n.T("handling.recipients", "Trần Thu Vân, Đỗ Khắc Tường"), i18n.T("handling.recalled"))
		w.CheckLayouts("register", func() { openForReport(w, "handling.register") })
	})
}

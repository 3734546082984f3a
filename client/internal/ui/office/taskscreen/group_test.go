package taskscreen_test

import (
	"archive/zip"
	"bytes"
	"cmp"
	"io/fs"
	"slices"
	"strings"
	"testing"
	"time"

	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/meeting/agendascreen"
	"phonghop/client/internal/ui/shell"
	"phonghop/client/internal/ui/uitest"
	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/task"
)

const hamletTask = "Báo cáo số hộ nghèo"

// addHamlets adds three hamlets, two of them below one parent. Only the first has somebody with an account.
func addHamlets(r *apptest.Room) {
	letUserAssign(r)
	r.AddPerson(roster.Person{ID: "head", Name: "Vũ Thị Chi"})
	r.ChangeRoster(roster.ChangeOrg{Change: org.Change{
		Units: []org.Unit{
			{ID: "area", Name: "Khu Đông"},
			{ID: "h1", Name: "Thôn Một"},
			{ID: "h2", Name: "Thôn Hai", Parent: "area"},
			{ID: "h3", Name: "Thôn Ba", Parent: "area"},
		},
		Positions: []org.Position{{Person: "head", Unit: "h1", Title: "Trưởng thôn"}},
	}})
}

// assignToGroup gives a weekly task to the Member, the Reporter and a person without an account, under those IDs.
func assignToGroup(r *apptest.Room, by meeting.PersonID, source task.Source) {
	for i, to := range []task.Party{{Person: apptest.Member}, {Person: apptest.Reporter}, {Name: "Ông Tư"}} {
		r.DoTask(by, task.Assign{
			Ref:         ref([]task.ID{"member", "reporter", "named"}[i]),
			Description: hamletTask,
			Due:         "2026-11-27",
			Assignee:    to,
			Source:      source,
			Group:       "g",
			Every:       task.Weekly,
		})
	}
}

func storedTasks(r *apptest.Room, person meeting.PersonID) []task.Task {
	_, all, err := r.Services().Registry.Tasks().History(r.T.Context(), string(person))
	r.Must(err)
	return all
}

func TestAssignARepeatingTaskToAllHamlets(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		addHamlets(r)
		w := r.Open(user)
		w.OpenPlace(shell.PlaceTasks)
		press(w, "task.give")
		w.Type(hamletTask)
		press(w, "task.several")
		w.Choose(i18n.T("task.assignees"), i18n.T("task.all_below", "Khu Đông"))
		w.ExpectText("Thôn Ba; Thôn Hai")
		w.Choose(i18n.T("task.assignees"), i18n.T("task.all_of_kind", "thôn"))
		w.Fill(i18n.T("task.other_names"), "Ông Tư; ; Ông Tư")
		w.Choose(i18n.T("task.repeat"), i18n.T("task.repeat.month"))
		w.CheckCurrentLayout("task-assign-several")
		press(w, "task.give_now")
		w.ExpectText(i18n.T("task.repeat.needs_due"))

		w.Choose(i18n.T("task.due_label"), "27")
		press(w, "task.give_now")
		all := storedTasks(r, user)
		var got []string
		for _, x := range all {
			got = append(got, cmp.Or(string(x.Assignee.Person), x.Assignee.Name))
			if x.Group == "" || x.Group != all[0].Group || x.Repeat.Every != task.Monthly {
				r.T.Errorf("%+v", x)
			}
		}
		apptest.ExpectEqual(r, "the assignees", slices.Sorted(slices.Values(got)),
			slices.Sorted(slices.Values([]string{"head", "Thôn Hai", "Thôn Ba", "Ông Tư"})))

		rows := slices.DeleteFunc(w.Texts(), func(text string) bool { return text != hamletTask })
		apptest.ExpectEqual(r, "the rows", len(rows), 1)
		w.ExpectText(i18n.T("task.group.progress", 0, 4))
	})
}

func TestGroupPageActsOnThoseItConcerns(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		letUserAssign(r)
		assignToGroup(r, user, task.Source{})
		r.DoTask(apptest.Member, task.Submit{Ref: ref("member"), Message: task.Message{Step: "result", Text: "12 hộ"}})

		w := r.Open(user)
		w.CheckLayouts("task-group", func() { w.Go(route.TaskGroup{Task: "named"}) })
		w.OpenPlace(shell.PlaceTasks)
		w.Tap(hamletTask)
		w.ExpectText(i18n.T("task.group.progress", 1, 3), "Ông Tư", i18n.T("task.repeat.week"))

		w.TapInMenu(i18n.T("task.group.tell"))
		w.Fill(i18n.T("task.words"), "Đề nghị gửi sớm")
		press(w, "common.send")
		apptest.ExpectEqual(r, "the message", lastStep(r, "reporter").Text, "Đề nghị gửi sớm")
		apptest.ExpectEqual(r, "the last step of a submitted task", lastStep(r, "member").Text, "12 hộ")

		w.TapInMenu(i18n.T("task.group.set_due"))
		w.Choose(i18n.T("task.due_label"), "30")
		press(w, "common.send")
		dueDates := []string{stored(r, "member").Due, stored(r, "reporter").Due, stored(r, "named").Due}
		apptest.ExpectEqual(r, "the deadlines", dueDates, []string{"2026-11-27", "2026-11-30", "2026-11-30"})

		r.Wait(2 * time.Second)
		w.Tap(i18n.T("task.group.confirm", 1))
		w.TapInMenu(i18n.T("task.group.withdraw"))
		w.Fill(i18n.T("chair.reason"), "Đã có số liệu")
		press(w, "task.repeat.stop_too", "common.send")
		states := []task.State{stored(r, "member").State, stored(r, "reporter").State, stored(r, "named").State}
		apptest.ExpectEqual(r, "the states", states, []task.State{task.Confirmed, task.Withdrawn, task.Withdrawn})
		apptest.ExpectEqual(r, "the remaining series", len(task.LatestOfSeries(storedTasks(r, user))), 0)
	})
}

func TestOneAssigneeStopsRepeatingWhileTheOthersGoOn(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		letUserAssign(r)
		assignToGroup(r, user, task.Source{})
		w := r.Open(user)
		w.Go(route.Task{ID: "named"})
		w.ExpectText(i18n.T("task.repeat.week"), i18n.T("task.do.enter_result"))
		w.ExpectNoText(i18n.T("task.for", "Lưu Thị Hoài Ngân", "Ông Tư"))
		w.TapInMenu(i18n.T("task.repeat.stop"))
		r.Wait(2 * time.Second)
		press(w, "task.repeat.stop")
		w.ExpectNoText(i18n.T("task.repeat.week"))

		r.AdvanceClock(7 * 24 * time.Hour)
		r.Must(r.Services().Registry.Tasks().Recur(r.T.Context()))
		next := find(r, apptest.Member, func(x task.Task) bool { return x.Repeat.Period == 1 })
		apptest.ExpectEqual(r, "the next period", task.ProgressByGroup(storedTasks(r, user))[next.GroupKey()].Total, 2)

		w = r.Open(apptest.Member)
		w.Go(route.TaskGroup{Task: next.ID})
		w.ExpectText(i18n.T("task.repeat.by_server"), i18n.T("task.do.hand_in"))
		w.ExpectNoText(i18n.T("task.group.open"))
	})
}

func TestSecretaryReachesTheChairsGroupFromElsewhere(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.PublishWithoutDocuments()
		assignToGroup(r, apptest.Chair, task.Source{Meeting: apptest.MeetingID, Item: apptest.BudgetItem})

		w := r.Open(apptest.Secretary)
		w.Go(route.Task{ID: "named", EntersResult: true})
		w.ExpectText(i18n.T("task.enter_result_help", "Ông Tư"))
		press(w, "common.save")

		w.Go(route.TaskGroup{Task: "member"})
		w.ExpectText(i18n.T("task.group.progress", 1, 3))
		w.ExpectNoText(i18n.T("task.group.confirm", 1))
	})
}

func TestRevisingKeepsAnAssigneeWithoutAnAccount(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		const sentence = "Giao ông Tư kiểm đếm cây xanh trước ngày 10/12/2026."
		r.OpenSitting()
		r.Do(apptest.Chair, meeting.RecordConclusion{Item: apptest.BudgetItem, Text: strings.Replace(sentence, "10/12", "15/12", 1)})
		r.DoTask(apptest.Chair, task.Assign{
			Ref:         ref("named"),
			Description: sentence,
			Due:         "2026-12-10",
			Assignee:    task.Party{Name: "Ông Tư"},
			Source:      task.Source{Meeting: apptest.MeetingID, Item: apptest.BudgetItem, Conclusion: 1},
		})

		w := r.Open(apptest.Chair)
		w.Go(conclusionPage)
		w.Go(route.Task{ID: "named"})
		press(w, "task.revise", "common.save")
		if got := storedTasks(r, apptest.Chair)[0]; got.Due != "2026-12-15" || got.Assignee.Name != "Ông Tư" {
			r.T.Errorf("%+v", got)
		}
	})
}

func TestResultsOfAGroupDownloadTogether(t *testing.T) {
	uitest.RequireDesktop(t)
	apptest.Run(t, func(r *apptest.Room) {
		r.PublishWithoutDocuments()
		assignToGroup(r, apptest.Chair, task.Source{})
		open := servertest.PDF("Số hộ", 1)
		secret := servertest.PDF("Danh sách", 2)
		r.DoTask(apptest.Member, task.Submit{Ref: ref("member"), Message: task.Message{Step: "result", Text: "12 hộ", Files: []task.File{
			{Name: "../Số hộ.pdf", Hash: r.Upload(apptest.Member, "a.pdf", open)},
			{Name: "Danh sách.pdf", Hash: r.Upload(apptest.Member, "b.pdf", secret)},
		}}})
		hash := r.Upload(apptest.Secretary, "b.pdf", secret)
		r.Do(apptest.Secretary,
			meeting.AttachDocument{Item: apptest.BudgetItem, Document: "d", Title: "Danh sách", Hash: hash, Name: "b.pdf"},
			meeting.SetDocumentHandling{Item: apptest.BudgetItem, Document: "d", Handling: meeting.Handling{Watermark: true}},
		)

		w := r.Open(apptest.Chair)
		w.Go(route.TaskGroup{Task: "named"})
		press(w, "task.group.download")
		data := w.Desktop.TakeSaved()[0].Data
		archive, err := zip.NewReader(bytes.NewReader(data), int64(len(data)))
		r.Must(err)
		read := func(at int) string {
			content, err := fs.ReadFile(archive, archive.File[at].Name)
			r.Must(err)
			return string(content)
		}

		apptest.ExpectEqual(r, "the number of files", len(archive.File), 3)
		apptest.ExpectEqual(r, "the attachment", read(0), string(open))
		_, missing, _ := strings.Cut(read(2), "Chưa nộp: 2")
		if !strings.Contains(read(1), "12 hộ\r\n  Không kèm tệp thứ 2: tài liệu hạn chế.") || !strings.Contains(missing, "Ông Tư") {
			r.T.Errorf("the result is %q, and the summary %q", read(1), read(2))
		}

		for _, other := range []meeting.PersonID{apptest.Member, apptest.Secretary} {
			group, err := r.Services().Registry.Tasks().GroupOf(r.T.Context(), other, "member")
			r.Must(err)
			apptest.ExpectEqual(r, "the results that "+string(other)+" gets", len(group), 0)
		}
	})
}

func TestAgendaOffersTheTasksThatWereEnteredForItsChair(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.PublishWithoutDocuments()
		entered := assign("entered", apptest.Member, hamletTask, "2026-11-27")
		entered.Assigner = task.Party{Person: apptest.Chair}
		r.DoTask(apptest.Secretary, entered, assign("own", apptest.Member, theirTask, ""))
		r.DoTask(apptest.Chair, assign("private", apptest.Member, askedTask, ""))

		r.OpenDesk(agendascreen.TabAgenda).ExpectText(i18n.N("desk.review", 1))
	})
}

func TestRepeatingTaskMayNotNameItsDeadline(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		addHamlets(r)
		w := r.Open(user)
		w.OpenPlace(shell.PlaceTasks)
		press(w, "task.give")
		w.Type(hamletTask + " trước ngày 27/11")
		press(w, "task.several")
		w.Choose(i18n.T("task.assignees"), i18n.T("task.all_of_kind", "thôn"))
		w.Choose(i18n.T("task.repeat"), i18n.T("task.repeat.month"))
		w.Choose(i18n.T("task.due_label"), "30")
		press(w, "task.give_now")
		w.ExpectText(i18n.T("task.repeat.date_in_text"))
		apptest.ExpectEqual(r, "the number of tasks", len(storedTasks(r, user)), 0)
	})
}

package taskscreen_test

import (
	"fmt"
	"slices"
	"testing"

	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/task"
)

const pastedList = "STT\tNội dung\tChủ trì\tThời hạn\tTình trạng\n" +
	"1\t\"Rà soát đất công\nở ven sông\"\tĐ/c Lê Thu Hà\t5/10/2026\t\n" +
	"2\tBáo cáo số hộ nghèo\tCác thôn\t15/12/2026\tChưa hoàn thành\n" +
	"3\tSửa loa truyền thanh\tAnh Bình\t\t\n" +
	"4\tKiểm đếm cây xanh\tÔng Tư\t20/12/2026\t\n" +
	"5\tTổ chức hội nghị\tThôn Hai\t1/11/2026\tĐã hoàn thành\n" +
	"6\tLập kế hoạch Tết\tThôn Hai\tQuý I\t\n"

func TestPastedListIsAssignedOnce(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		addHamlets(r)
		w := r.Open(user)
		paste := func() {
			w.OpenPlace(shell.PlaceTasks)
			w.TapInMenu(i18n.T("task.paste"))
			w.Fill(i18n.T("task.paste.list"), pastedList)
		}

		paste()
		w.ExpectText(i18n.T("task.paste.summary", 2, 6), i18n.T("task.paste.notices"))
		w.Choose(i18n.T("task.paste.who", "Anh Bình"), "Phạm Văn Bình")
		w.CheckCurrentLayout("task-paste")
		w.Choose(i18n.T("task.paste.who", "Ông Tư"), i18n.T("task.paste.keep"))
		press(w, "task.give_now")
		expectTitle(w, "task.paste") // one deadline is unclear

		var got []string
		for _, x := range storedTasks(r, user) {
			got = append(got, fmt.Sprint(x.Assignee.Name, " ", x.Due, " ", x.Group != "", " ", x.IsImported))
		}
		apptest.ExpectEqual(r, "the tasks", slices.Sorted(slices.Values(got)), []string{
			"Lê Thu Hà 2026-10-05 false true",
			"Phạm Văn Bình  false true",
			"Thôn Ba 2026-12-15 true true",
			"Thôn Hai 2026-12-15 true true",
			"Vũ Thị Chi 2026-12-15 true true",
			"Ông Tư 2026-12-20 false true",
		})

		changed := find(r, user, described("Rà soát đất công ở ven sông"))
		r.DoTask(user, task.SetDue{Ref: ref(changed.ID), Due: "2026-12-01"})
		w.Back()
		paste()
		w.ExpectText(i18n.T("task.paste.summary", 0, 6))
		press(w, "task.give_now")
		apptest.ExpectEqual(r, "the number of tasks", len(storedTasks(r, user)), 6)
	})
}

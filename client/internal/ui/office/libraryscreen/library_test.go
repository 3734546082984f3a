package libraryscreen_test

import (
	"os"
	"slices"
	"testing"

	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/client/internal/ui/uitest"
	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
)

const (
	lawsFolder    = "Văn bản pháp luật"
	staffFolder   = "Công tác cán bộ" // only for the Secretary and the Chair
	privateFolder = "Bài phát biểu"   // of the Secretary
)

var privateShelfID = meeting.PrivateShelfID(apptest.Secretary)

func folder(id meeting.ItemID, title string) meeting.AddItem {
	return meeting.AddItem{ID: id, Type: meeting.ItemOther, Details: meeting.ItemDetails{Title: title}}
}

func fillLibrary(r *apptest.Room) {
	staff := folder("staff", staffFolder)
	staff.Restricted = true
	staff.Audience = []meeting.PersonID{apptest.Secretary, apptest.Chair}
	decrees := folder("decrees", "Nghị định")
	decrees.Parent = "laws"

	r.DoIn(meeting.SharedShelfID, apptest.Secretary,
		meeting.Create{Description: meeting.Description{Title: "Thư viện chung", Purpose: meeting.ForLibrary}},
		staff,
		folder("laws", lawsFolder),
		decrees,
		r.NewDocument("staff", "plan", "Quy hoạch cán bộ 2026–2031", 6),
		r.NewDocument("laws", "law", "Luật Tổ chức chính quyền địa phương số 72/2025/QH15", 4),
		r.NewDocument("laws", "rules", "Quy chế làm việc của Ủy ban nhân dân", 2),
	)
	r.DoIn(privateShelfID, apptest.Secretary,
		meeting.Create{Description: meeting.Description{Title: "Thư viện của tôi", Purpose: meeting.ForPrivateLibrary}},
		folder("drafts", privateFolder),
	)

	leaders := []roster.GroupMember{{Person: apptest.Chair}, {Person: apptest.ViceChair}}
	r.ChangeRoster(roster.SetGroup{Group: roster.Group{ID: "leaders", Name: "Lãnh đạo", Members: leaders}})
}

// tap taps the labels, which may be translation keys.
func tap(w *apptest.Window, labels ...string) {
	w.T.Helper()
	for _, label := range labels {
		if i18n.HasTranslation(label) {
			label = i18n.T(label)
		}
		w.Tap(label)
	}
}

func openLibrary(w *apptest.Window, labels ...string) {
	w.T.Helper()
	w.OpenPlace(shell.PlaceLibrary)
	tap(w, labels...)
}

func start(r *apptest.Room, person meeting.PersonID, labels ...string) *apptest.Window {
	r.T.Helper()
	fillLibrary(r)
	w := r.Open(person)
	openLibrary(w, labels...)
	return w
}

func expectDocuments(r *apptest.Room, shelfID string, folder meeting.ItemID, want int) {
	r.T.Helper()
	if got := r.StateOf(shelfID).Contents[folder].Documents; len(got) != want {
		r.T.Errorf("the folder %s has %+v, want %d documents", folder, got, want)
	}
}

func pdfFile(name string) apptest.File {
	return apptest.File{Name: name, Data: servertest.PDF(name, 1)}
}

// chooseTooLargeFile makes the user choose a file that fits on no private shelf, and then the others.
func chooseTooLargeFile(w *apptest.Window, others ...apptest.File) {
	paths := w.Desktop.Choose(append([]apptest.File{pdfFile("Báo cáo.pdf")}, others...)...)
	w.Must(os.Truncate(paths[0], meeting.MaxPrivateShelfBytes+1_000_000)) // a sparse file
}

func TestMemberKeepsAFolderButCannotEditIt(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w := start(r, apptest.Member)
		w.ExpectNoText(staffFolder, i18n.T("library.keep"))

		tap(w, lawsFolder, "library.keep")
		w.ExpectNoText(i18n.T("common.edit"), i18n.T("desk.add_documents"))
		w.Back()
		w.ExpectText(i18n.T("library.keep"))

		tap(w, lawsFolder)
		r.DoIn(meeting.SharedShelfID, apptest.Secretary, meeting.SetAudience{ID: "laws", Restricted: true})
		w.ExpectText(i18n.T("library.folder_gone"))

		openLibrary(w, "library.private")
		w.ExpectText(i18n.T("library.private_help"))
	})
}

func TestAddRestrictedFolder(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w := start(r, apptest.Secretary, "library.new_folder", "common.save")
		if events := r.TakeEvents(); len(events) > 0 {
			r.T.Errorf("a folder without a name was added: %+v", events)
		}

		w.Fill(i18n.T("library.name"), "Mật")
		tap(w, "library.chosen", "Lãnh đạo", "Đỗ Khắc Tường")
		w.Act(func() { apptest.FindAll[*input.TextField](w)[1].SetText("xay dung") })
		w.ExpectNoText("Lê Thu Hà")
		tap(w, "Phạm Văn Bình", "common.save")

		shelf := r.StateOf(meeting.SharedShelfID)
		added := shelf.Agenda[len(shelf.Agenda)-1]
		if title := shelf.ItemDetails(added).Title; title != "Mật" {
			r.T.Fatalf("the last folder is %q", title)
		}
		for person, want := range map[meeting.PersonID]bool{apptest.ViceChair: true, apptest.Member: true, apptest.Chair: false} {
			if got := shelf.MaySeeItem(person, added); got != want {
				r.T.Errorf("%s may read the folder: %t", person, got)
			}
		}
	})
}

func TestFileThatDoesNotFitIsNotUploaded(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w := start(r, apptest.Secretary, "library.private", privateFolder)
		chooseTooLargeFile(w, pdfFile("Phụ lục.pdf"))
		tap(w, "desk.add_documents")

		quota := i18n.FormatFileSize(meeting.MaxPrivateShelfBytes)
		w.ExpectText(i18n.T("library.does_not_fit", "Báo cáo.pdf", i18n.FormatFileSize(501_000_000), quota, quota), "Phụ lục")
		expectDocuments(r, privateShelfID, "drafts", 1)
	})
}

func TestMoveStaysOnItsShelf(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w := start(r, apptest.Secretary, lawsFolder, "common.edit", "library.move")
		w.ExpectNoText(privateFolder)

		tap(w, staffFolder)
		expectDocuments(r, meeting.SharedShelfID, "laws", 1)
		expectDocuments(r, meeting.SharedShelfID, "staff", 2)
	})
}

func TestCopyToMoreReadersNeedsConfirmation(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w := start(r, apptest.Secretary, staffFolder, "common.edit", "library.copy", lawsFolder)
		w.ExpectText("Lưu Thị Hoài Ngân")
		w.ExpectNoText("Đỗ Khắc Tường")
		expectDocuments(r, meeting.SharedShelfID, "laws", 2)

		tap(w, "library.add_anyway")
		expectDocuments(r, meeting.SharedShelfID, "laws", 3)
		expectDocuments(r, meeting.SharedShelfID, "staff", 1)
	})
}

func TestDeskRenamesADocumentFromItsRow(t *testing.T) {
	uitest.RequireDesktop(t)
	apptest.Run(t, func(r *apptest.Room) {
		fillLibrary(r)
		w := r.Open(apptest.Secretary, apptest.Mouse, apptest.Size(1366, 768))
		openLibrary(w, staffFolder, "common.more_actions", "library.rename")
		if got := w.Field(i18n.T("library.name")).Text(); got != "Quy hoạch cán bộ 2026–2031" {
			r.T.Errorf("the form starts with %q", got)
		}

		w.Fill(i18n.T("library.name"), "Quy hoạch mới")
		tap(w, "common.save")
		if got := r.StateOf(meeting.SharedShelfID).Contents["staff"].Documents[0].Title; got != "Quy hoạch mới" {
			r.T.Errorf("the title is %q", got)
		}
	})
}

func TestReplacingTakesOneFile(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w := start(r, apptest.Secretary, staffFolder, "common.edit")
		w.Desktop.Choose(pdfFile("first.pdf"), pdfFile("second.pdf"))
		tap(w, "library.replace")

		if got := r.StateOf(meeting.SharedShelfID).Contents["staff"].Documents[0].Versions; len(got) != 2 {
			r.T.Errorf("versions: %+v", got)
		}
	})
}

// showActions makes the actions of a folder or, in a table, those of its first document visible.
func showActions(w *apptest.Window, ofDocument bool) {
	switch {
	case w.Button(i18n.T("common.edit")) != nil:
		tap(w, "common.edit")
	case ofDocument:
		tap(w, "common.more_actions")
	default:
		menus := apptest.FindAll[*widget.IconButton](w)
		at := slices.IndexFunc(menus, func(b *widget.IconButton) bool { return b.Name() == i18n.T("common.more_actions") })
		w.Act(func() { test.Tap(menus[at]) })
	}
}

func openAudienceForm(w *apptest.Window) {
	openLibrary(w, staffFolder)
	showActions(w, false)
	tap(w, "library.edit_folder")
}

func TestSnapshots(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		fillLibrary(r)
		w := r.Open(apptest.Secretary, apptest.Size(1024, 768))
		openLibrary(w)
		w.ExpectSnapshot("shelf")

		openAudienceForm(w)
		w.ExpectSnapshot("audience")

		w.Restart(apptest.Mouse, apptest.Size(1366, 768))
		openLibrary(w, lawsFolder)
		w.ExpectSnapshot("folder-desk")
	})
}

func TestLayouts(t *testing.T) {
	for name, open := range map[string]func(*apptest.Window){
		"shelf":    func(w *apptest.Window) { openLibrary(w) },
		"audience": openAudienceForm,
		"folder": func(w *apptest.Window) {
			openLibrary(w, lawsFolder)
			if w.Button(i18n.T("common.edit")) != nil {
				tap(w, "common.edit")
			}
		},
		"quota": func(w *apptest.Window) {
			chooseTooLargeFile(w)
			openLibrary(w, "library.private", privateFolder, "desk.add_documents")
		},
		"copy": func(w *apptest.Window) {
			openLibrary(w, lawsFolder)
			showActions(w, true)
			tap(w, "library.copy")
		},
	} {
		t.Run(name, func(t *testing.T) {
			apptest.Run(t, func(r *apptest.Room) {
				fillLibrary(r)
				w := r.Open(apptest.Secretary)
				w.CheckLayouts(name, func() { open(w) })
			})
		})
	}

	t.Run("empty", func(t *testing.T) {
		apptest.Run(t, func(r *apptest.Room) {
			w := r.Open(apptest.Member)
			w.CheckLayouts("private-empty", func() { openLibrary(w, "library.private") })
		})
	})
}

func TestLayoutsOfAFolderForAMember(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		fillLibrary(r)
		w := r.Open(apptest.Member)
		w.CheckLayouts("folder-member", func() { openLibrary(w, lawsFolder) })
	})
}

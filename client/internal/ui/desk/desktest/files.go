package desktest

import (
	"fmt"
	"os"
	"strings"
	"time"

	"phonghop/client/internal/feature/desk"
	"phonghop/client/internal/ui/filepicker"
	"phonghop/client/internal/ui/kit/i18n"
)

// FakeFileBrowser is a FileBrowser with a few folders.
type FakeFileBrowser struct{}

// Roots implements filepicker.FileBrowser.
func (FakeFileBrowser) Roots() []filepicker.Folder {
	return []filepicker.Folder{
		{Name: i18n.T("files.downloads"), Path: "/tai"},
		{Name: i18n.T("files.documents"), Path: "/tai/lieu"},
		{Name: "USB", Path: "/usb"},
	}
}

// List implements filepicker.FileBrowser.
func (FakeFileBrowser) List(folder string) (filepicker.FolderListing, error) {
	l := filepicker.FolderListing{Path: folder}
	switch folder {
	case "/tai":
		l.Folders = []filepicker.Folder{{Name: "Kỳ họp tháng 11", Path: "/tai/lieu"}}
		l.Files = []filepicker.FileEntry{{File: desk.File{Name: "Giấy mời.pdf", Size: 120_000}, ModifiedAt: SampleMeetingStartTime}}
	case "/tai/lieu":
		l.ParentPath = "/tai"
		for n := range 4 {
			l.Files = append(l.Files, filepicker.FileEntry{
				File:       desk.File{Name: fmt.Sprintf("%d. Tờ trình về dự toán ngân sách năm 2027.pdf", n+1), Size: 4_200_000},
				ModifiedAt: SampleMeetingStartTime.Add(time.Duration(n) * time.Hour),
			})
		}
	case "/many":
		for n := range filepicker.MaxFiles + 3 {
			l.Files = append(l.Files, filepicker.FileEntry{
				File:       desk.File{Name: fmt.Sprintf("%d.pdf", n), Size: 1},
				ModifiedAt: SampleMeetingStartTime,
			})
		}
	default:
		return l, os.ErrPermission
	}

	return l, nil
}

// FakeFileDialogWithBrowser is a FakeFileDialog that uses the built-in file chooser.
type FakeFileDialogWithBrowser struct{ FakeFileDialog }

// Browser implements filepicker.FileChooser.
func (FakeFileDialogWithBrowser) Browser() filepicker.FileBrowser { return FakeFileBrowser{} }

// FakeFileDialog is a file dialog that always returns the same files.
type FakeFileDialog struct{ Selection []desk.File }

// Pick implements filepicker.FileChooser.
func (s FakeFileDialog) Pick(_ bool, onChosen func([]desk.File)) { onChosen(s.Selection) }

// PickFolder implements filepicker.FileChooser.
func (s FakeFileDialog) PickFolder(onChosen func([]desk.File)) { onChosen(s.Selection) }

// CanPickFolder implements filepicker.FileChooser.
func (FakeFileDialog) CanPickFolder() bool { return true }

// Browser implements filepicker.FileChooser.
func (FakeFileDialog) Browser() filepicker.FileBrowser { return nil }

// FiveSampleFiles holds five files. The names of four files match agenda items of DraftMeetingView; the fifth name
// matches no item.
var FiveSampleFiles = []desk.File{
	{Name: "1. Báo cáo KTXH tháng 11.pdf", Size: 4_200_000},
	{Name: "Mục 3 - Tờ trình quy hoạch.pdf", Size: 18_400_000},
	{Name: "De an chuyen doi so.pdf", Size: 900_000},
	{Name: "02_Phụ lục 1 Thu ngân sách.pdf", Size: 640_000},
	{Name: "scan0001.pdf", Size: -1},
}

// GenerateManyFiles returns 500 files with realistic names. Some names match agenda items by number or title, some are
// duplicates, some match no item, and some contain no spaces. It also returns the names of some files of unsupported
// types.
func GenerateManyFiles(items int) (files []desk.File, rejected []string) {
	for n := range 500 {
		name := fmt.Sprintf("%d. Tờ trình số %d.pdf", n%items+1, n)
		switch n % 10 {
		case 3:
			name = fmt.Sprintf("scan%04d.pdf", n)
		case 5:
			name = fmt.Sprintf("%d_%s%d.PDF", n%items+1, strings.Repeat("Phu_luc_kem_theo_bao_cao_", 6), n)
		case 7:
			name = files[n-1].Name
		}
		files = append(files, desk.File{Name: name, Size: int64(1000 + n%10)})
	}

	for n := range 40 {
		rejected = append(rejected, fmt.Sprintf("Ảnh %d.jpg", n))
	}

	return files, rejected
}

// DialogWithTwoFiles is a file dialog that returns two PDF files.
var DialogWithTwoFiles = FakeFileDialog{[]desk.File{{Name: "Báo cáo.pdf", Size: 1000}, {Name: "Phụ lục.pdf", Size: 2000}}}

//go:build !js

package filepicker

import (
	"cmp"
	"io"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/shared/text"
)

// maxFolderEntries limits the number of entries listed for a folder.
const maxFolderEntries = 5000

// Browser implements Files. Desktops use the built-in file chooser; on mobile devices it returns nil.
func (FileDialogs) Browser() FileBrowser {
	if fyne.CurrentDevice().IsMobile() {
		return nil
	}
	home, _ := os.UserHomeDir() // without a home directory, browsing starts at the drives
	return diskBrowser{home}
}

// diskBrowser is a FileBrowser for the local file system.
type diskBrowser struct{ homeDir string }

func (d diskBrowser) Roots() []Folder {
	var out []Folder
	add := func(name, path string) {
		if info, err := os.Stat(path); path != "" && err == nil && info.IsDir() {
			out = append(out, Folder{name, path})
		}
	}
	if d.homeDir != "" {
		for _, names := range [][]string{{"files.downloads", "Downloads", "Tải về", "Tải xuống"}, {"files.documents", "Documents", "Tài liệu"},
			{"files.desktop", "Desktop", "Màn hình nền"}} {
			for _, name := range names[1:] {
				add(i18n.T(names[0]), filepath.Join(d.homeDir, name))
			}
		}
		add(i18n.T("files.home"), d.homeDir)
	}
	for _, path := range driveMountPoints(filepath.Base(d.homeDir)) {
		name := filepath.Base(path)
		if runtime.GOOS == "windows" {
			name = path
		}
		add(name, path)
	}
	return out
}

// driveMountPoints returns the likely mount points of USB sticks and other drives.
func driveMountPoints(user string) []string {
	var out []string
	if runtime.GOOS == "windows" {
		for c := 'C'; c <= 'Z'; c++ {
			out = append(out, string(c)+`:\`)
		}
		return out
	}
	for _, folder := range []string{filepath.Join("/media", user), filepath.Join("/run/media", user), "/Volumes", "/mnt"} {
		entries, _ := os.ReadDir(folder) // a missing folder has no entries
		for _, e := range entries {
			out = append(out, filepath.Join(folder, e.Name()))
		}
	}
	return out
}

func (d diskBrowser) List(folder string) (FolderListing, error) {
	l := FolderListing{Path: folder}
	if parent := filepath.Dir(folder); parent != folder {
		l.ParentPath = parent
	}
	entries, err := os.ReadDir(folder)
	if err != nil {
		return l, err
	}
	for _, e := range entries {
		if len(l.Folders)+len(l.Files) >= maxFolderEntries {
			l.Truncated = true
			break
		}
		path := filepath.Join(folder, e.Name())
		info, err := os.Stat(path) // follows symbolic links
		switch {
		case err != nil || strings.HasPrefix(e.Name(), "."):
		case info.IsDir():
			l.Folders = append(l.Folders, Folder{e.Name(), path})
		case info.Mode().IsRegular() && IsSupportedFileType(e.Name()):
			l.Files = append(l.Files, FileEntry{admin.File{Name: e.Name(), Size: info.Size(), Open: func() (io.ReadCloser, error) { return os.Open(path) }}, info.ModTime()})
		}
	}
	slices.SortStableFunc(l.Folders, func(a, b Folder) int {
		return cmp.Compare(text.LowerWithoutAccents(a.Name), text.LowerWithoutAccents(b.Name))
	})
	slices.SortStableFunc(l.Files, func(a, b FileEntry) int {
		return cmp.Compare(text.LowerWithoutAccents(a.File.Name), text.LowerWithoutAccents(b.File.Name))
	})
	return l, nil
}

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

	"phonghop/client/internal/feature/desk"
	"phonghop/client/internal/platform/osfile"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/shared/text"
)

// maxFolderEntries limits the number of entries listed for a folder.
const maxFolderEntries = 5000

// Browser returns what lists folders for the built-in chooser on a desktop without system dialogs. Otherwise it returns nil, and the
// caller uses Pick.
func (d FileDialogs) Browser() FileBrowser {
	if !isDesktop() || osfile.HasDialogs() {
		return nil
	}
	return newDiskBrowser(d.extensions())
}

// extensionFilter matches the files with one of its extensions, such as ".pdf", ignoring case.
type extensionFilter []string

// Matches implements storage.FileFilter.
func (f extensionFilter) Matches(u fyne.URI) bool { return f.matchesName(u.Name()) }

func (f extensionFilter) matchesName(name string) bool {
	return slices.ContainsFunc(f, func(extension string) bool { return strings.EqualFold(filepath.Ext(name), extension) })
}

// diskBrowser is a FileBrowser for the local file system.
type diskBrowser struct {
	homeDir string
	filter  extensionFilter
}

func newDiskBrowser(extensions []string) diskBrowser {
	home, _ := os.UserHomeDir() // without a home directory, browsing starts at the drives
	return diskBrowser{home, extensions}
}

func appendIfFolder(folders []Folder, name, path string) []Folder {
	if info, err := os.Stat(path); err != nil || !info.IsDir() {
		return folders
	}
	return append(folders, Folder{name, path})
}

// userFolders returns the user's own folders, with translated names.
func (d diskBrowser) userFolders() (out []Folder) {
	if d.homeDir == "" {
		return nil
	}

	for _, names := range [][]string{{"files.downloads", "Downloads", "Tải về", "Tải xuống"}, {"files.documents", "Documents", "Tài liệu"},
		{"files.desktop", "Desktop", "Màn hình nền"}} {
		for _, name := range names[1:] {
			out = appendIfFolder(out, i18n.T(names[0]), filepath.Join(d.homeDir, name))
		}
	}

	return appendIfFolder(out, i18n.T("files.home"), d.homeDir)
}

func (d diskBrowser) Roots() []Folder {
	out := d.userFolders()
	for _, path := range driveMountPoints(filepath.Base(d.homeDir)) {
		name := filepath.Base(path)
		if runtime.GOOS == "windows" {
			name = path
		}
		out = appendIfFolder(out, name, path)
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
		case err != nil || strings.HasPrefix(e.Name(), "."): // unreadable or hidden
		case info.IsDir():
			l.Folders = append(l.Folders, Folder{e.Name(), path})
		case info.Mode().IsRegular() && d.filter.matchesName(e.Name()):
			l.Files = append(l.Files, FileEntry{
				File:       desk.File{Name: e.Name(), Size: info.Size(), Open: func() (io.ReadCloser, error) { return os.Open(path) }},
				Path:       path,
				ModifiedAt: info.ModTime(),
			})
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

package pdf

import (
	"bytes"
	"io"
	"io/fs"
	"maps"
	"path"
	"slices"
	"strings"
	"time"
)

// memFS is a read-only in-memory fs.FS that maps paths to contents.
type memFS map[string][]byte

// Open implements fs.FS.
func (f memFS) Open(name string) (fs.File, error) {
	if data, ok := f[name]; ok {
		return &memFile{bytes.NewReader(data), memFileInfo{path.Base(name), int64(len(data))}}, nil
	}

	entries := map[string]fs.DirEntry{}
	for at, data := range f {
		rest, below := strings.CutPrefix(at, name+"/")
		if name == "." {
			rest = at
			below = true
		}

		if !below {
			continue
		}

		if first, _, deeper := strings.Cut(rest, "/"); deeper {
			entries[first] = fs.FileInfoToDirEntry(memFileInfo{first, -1})
		} else {
			entries[first] = fs.FileInfoToDirEntry(memFileInfo{first, int64(len(data))})
		}
	}

	if len(entries) == 0 || !fs.ValidPath(name) {
		return nil, &fs.PathError{Op: "open", Path: name, Err: fs.ErrNotExist}
	}

	list := make([]fs.DirEntry, 0, len(entries))
	for _, n := range slices.Sorted(maps.Keys(entries)) {
		list = append(list, entries[n])
	}

	return &memDir{memFileInfo{path.Base(name), -1}, list}, nil
}

// memFileInfo implements fs.FileInfo. A negative size marks a directory.
type memFileInfo struct {
	name string
	size int64
}

func (l memFileInfo) Name() string       { return l.name }
func (l memFileInfo) Size() int64        { return max(l.size, 0) }
func (l memFileInfo) ModTime() time.Time { return time.Time{} }
func (l memFileInfo) IsDir() bool        { return l.size < 0 }
func (l memFileInfo) Sys() any           { return nil }
func (l memFileInfo) Mode() fs.FileMode {
	if l.IsDir() {
		return fs.ModeDir | 0o555
	}
	return 0o444
}

type memFile struct {
	*bytes.Reader
	info memFileInfo
}

func (o *memFile) Stat() (fs.FileInfo, error) { return o.info, nil }
func (o *memFile) Close() error               { return nil }

type memDir struct {
	info          memFileInfo
	unreadEntries []fs.DirEntry
}

func (o *memDir) Stat() (fs.FileInfo, error) { return o.info, nil }
func (o *memDir) Close() error               { return nil }
func (o *memDir) Read([]byte) (int, error) {
	return 0, &fs.PathError{Op: "read", Path: o.info.name, Err: fs.ErrInvalid}
}

// ReadDir implements fs.ReadDirFile.
func (o *memDir) ReadDir(n int) ([]fs.DirEntry, error) {
	if n > 0 && len(o.unreadEntries) == 0 {
		return nil, io.EOF
	}
	if n <= 0 || n > len(o.unreadEntries) {
		n = len(o.unreadEntries)
	}

	out := o.unreadEntries[:n]
	o.unreadEntries = o.unreadEntries[n:]
	return out, nil
}

package backup

import (
	"errors"
	"io/fs"
	"os"
	"path"
	"slices"
	"time"
)

// Contents describes one backup, as far as that is possible without the recovery key.
type Contents struct {
	Name    string // the path of the manifest within the backup folder, with slashes
	Created time.Time
	// Has is the set of those hashes passed to ListContents whose files are in the backup.
	Has map[string]bool
}

// ListContents returns the backups of the scheduler's room in its backup folder, newest first, including those from
// before a restore. Has is empty for a backup that was made with an earlier key. It is safe for concurrent use.
func (s *Scheduler) ListContents(hashes []string) (out []Contents, err error) {
	key, err := loadKey(s.DataDir)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil // there has been no backup
	} else if err != nil {
		return nil, err
	}

	hashByFileName := map[string]string{}
	for _, hash := range hashes {
		hashByFileName[key.documentFileName(hash)] = hash
	}

	folder := os.DirFS(s.BackupDir)
	if _, err := fs.ReadDir(folder, "."); err != nil {
		return nil, err
	}

	names, err := fs.Glob(folder, path.Join("*", "*"+manifestSuffix))
	for _, name := range names {
		m, err := readManifest(folder, name)
		if err != nil || m.RoomID != s.RoomID {
			continue // just expired, not restorable, or of another room
		}

		c := Contents{Name: name, Created: m.Created, Has: map[string]bool{}}
		for _, f := range m.Documents {
			if hash, ok := hashByFileName[f.Name]; ok {
				c.Has[hash] = true
			}
		}

		out = append(out, c)
	}

	slices.SortFunc(out, func(a, b Contents) int { return b.Created.Compare(a.Created) })
	return out, err
}

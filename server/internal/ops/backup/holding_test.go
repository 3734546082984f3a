package backup

import (
	"os"
	"slices"
	"testing"
)

func TestListContentsTellsWhichBackupsHoldAFile(t *testing.T) {
	r := newRoom(t)
	folder := t.TempDir()
	s := r.scheduler(folder)
	s.backUpOnce(t, false)
	hash := r.upload(randomBytes(100), 1)
	s.backUpOnce(t, false)
	noErr(t, r.db.Documents().DeleteDocument(t.Context(), hash))
	noErr(t, os.Remove(pathOfDocument(r.dataDir, hash)))
	s.backUpOnce(t, false)
	newRoom(t).scheduler(folder).backUpOnce(t, false)

	all := must(s.ListContents([]string{hash}))
	if holding := slices.DeleteFunc(slices.Clone(all), func(c Contents) bool { return !c.Has[hash] }); len(all) != 3 || len(holding) != 1 {
		t.Errorf("want three backups of this room, one of them with the file: %+v", all)
	}
}

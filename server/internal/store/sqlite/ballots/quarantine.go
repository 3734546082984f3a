package ballots

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"modernc.org/sqlite"
	sqlite3 "modernc.org/sqlite/lib"
)

func wrapCorruptionError(err error) error {
	var e *sqlite.Error
	if errors.As(err, &e) && (e.Code()&0xff == sqlite3.SQLITE_CORRUPT || e.Code()&0xff == sqlite3.SQLITE_NOTADB) {
		return fmt.Errorf("%w: %w", ErrDamaged, err)
	}
	return err
}

// RenameDamagedDatabase renames the ballot database in a data directory, so that a new one can be created, and returns
// the new path. It deletes nothing.
func RenameDamagedDatabase(dir string) (string, error) {
	path := filepath.Join(dir, FileName)
	for n := 1; ; n++ {
		newPath := fmt.Sprintf("%s.damaged-%d", path, n)
		if _, err := os.Lstat(newPath); err == nil {
			continue
		}

		// Move the journal file first. Otherwise SQLite would apply the old journal to the new database file.
		err := os.Rename(path+"-journal", newPath+"-journal")
		if err == nil || errors.Is(err, fs.ErrNotExist) {
			err = os.Rename(path, newPath)
		}
		if err != nil {
			return "", fmt.Errorf("move damaged ballot database aside: %w", err)
		}

		return newPath, nil
	}
}

package postgres

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"phonghop/server/internal/ops/fileowner"
)

// markerFileName is a file in the data directory of a room stored in PostgreSQL. It contains the room ID.
const markerFileName = "postgresql-room-id"

// ErrDataDirOfOtherDatabase means that a data directory and a database belong to different rooms.
var ErrDataDirOfOtherDatabase = errors.New("this data directory's room is stored in a different database")

// HasPreReleaseMarkerFile reports whether a build before version 0.1.0 used a data directory for a room in PostgreSQL.
func HasPreReleaseMarkerFile(dir string) bool {
	found, _ := fs.Glob(os.DirFS(dir), "rooms/*/room-in-postgresql") // the rooms of a cluster node; the pattern is valid
	_, err := os.Stat(filepath.Join(dir, "room-in-postgresql"))
	return err == nil || len(found) > 0
}

// ReadRoomMarkerFile returns the room ID recorded in a data directory, or "" if its room is not in PostgreSQL.
func ReadRoomMarkerFile(dir string) (id string, err error) {
	text, err := os.ReadFile(filepath.Join(dir, markerFileName)) //nolint:gosec // the operator's own folder
	if errors.Is(err, fs.ErrNotExist) {
		return "", nil
	}
	return strings.TrimSpace(string(text)), err
}

// WriteRoomMarkerFile records the room ID in a data directory. It rejects another room's directory, whose documents,
// ballots and keys would otherwise be mistaken for this room's.
func WriteRoomMarkerFile(dir, id string) error {
	previous, err := ReadRoomMarkerFile(dir)
	switch {
	case err != nil:
		return err
	case previous == id:
		return nil
	case previous != "":
		return fmt.Errorf("%w: the folder belongs to the room %s, the database to %s", ErrDataDirOfOtherDatabase, previous, id)
	}

	if err := os.MkdirAll(dir, 0o700); err != nil {
		return fmt.Errorf("create data directory: %w", err)
	}

	return fileowner.WriteFile(filepath.Join(dir, markerFileName), []byte(id+"\n"))
}

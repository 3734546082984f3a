package backup

import (
	"archive/zip"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"phonghop/server/internal/store/sqlite"
)

// Backup is an opened backup. It is not safe for concurrent use.
type Backup struct {
	Path    string // path of the manifest or archive
	RoomID  string
	Created time.Time // when the backup was started
	KeyID   string    // identifies the backup's recovery key, and is printed on that key's recovery sheet

	// SkipDamagedDocuments makes Verify and Restore skip the unreadable documents instead of failing. They are
	// listed in SkippedDocuments.
	SkipDamagedDocuments bool
	SkippedDocuments     []string

	// Prepare changes the restored database before Restore puts it into the data folder. It may be nil.
	Prepare func(*sqlite.DB) error

	manifest *manifest
	key      *RecoveryKey
	fsys     fs.FS
	zip      *zip.ReadCloser // nil for a directory
}

// Open opens a backup and checks the signature of its manifest. path may be an
// archive, a manifest, the directory of a series (for its newest backup), or a folder
// that holds exactly one series for the key.
//
// key may be nil. Then the signer is not authenticated, and the backup
// supports only Verify. Errors wrap ErrDamaged, ErrPreReleaseFormat or ErrWrongKey where they apply.
func Open(path string, key *RecoveryKey) (*Backup, error) {
	info, err := os.Stat(path)
	if err != nil {
		return nil, err
	}

	if info.IsDir() {
		if path, err = findNewestManifestPath(path, key); err != nil {
			return nil, err
		}
	}

	b := &Backup{Path: path, key: key}
	if err := b.load(); err != nil {
		return nil, errors.Join(fmt.Errorf("%s: %w", path, err), b.Close())
	}

	return b, nil
}

func (b *Backup) load() (err error) {
	name := filepath.Base(b.Path)
	b.fsys = os.DirFS(filepath.Dir(b.Path))
	if stem, ok := strings.CutSuffix(name, snapshotSuffix); ok {
		name = stem + manifestSuffix
	}

	if !strings.HasSuffix(name, manifestSuffix) {
		if b.zip, err = zip.OpenReader(b.Path); errors.Is(err, fs.ErrPermission) {
			return err
		} else if err != nil {
			return fmt.Errorf("%w: %w", ErrDamaged, err)
		}
		b.fsys = b.zip
		name = backupNameInsideZip + manifestSuffix
		if _, err := fs.Stat(b.zip, sqlite.FileName); err == nil { // an unencrypted database
			return ErrPreReleaseFormat
		}
	}

	if b.manifest, err = readManifest(b.fsys, name); errors.Is(err, fs.ErrNotExist) || isCorruptZIP(err) {
		return fmt.Errorf("%w: it has no readable manifest", ErrDamaged)
	} else if err != nil {
		return err
	}

	b.RoomID = b.manifest.RoomID
	b.Created = b.manifest.Created

	b.KeyID = keyID(b.manifest.SignerPublicKey)
	if b.key != nil && b.key.serverKey().signerPublicKeyHex() != b.manifest.SignerPublicKey {
		return fmt.Errorf("%w: it names the key %s, and this key is %s",
			ErrWrongKey, b.KeyID, keyID(b.key.serverKey().signerPublicKeyHex()))
	}

	return nil
}

// Close releases the archive, if there is one.
func (b *Backup) Close() error {
	if b.zip == nil {
		return nil
	}
	return b.zip.Close()
}

// findNewestManifestPath returns the path of the newest backup manifest in dir. If dir instead has one subdirectory
// with a series of backups, findNewestManifestPath looks in that subdirectory.
func findNewestManifestPath(dir string, key *RecoveryKey) (string, error) {
	signer := ""
	if key != nil {
		signer = key.serverKey().signerPublicKeyHex()
	}
	if m := newestManifest(os.DirFS(dir), signer); m != nil {
		return filepath.Join(dir, m.Name+manifestSuffix), nil
	}

	entries, err := os.ReadDir(dir)
	if err != nil {
		return "", err
	}

	var path string
	var choices []string
	for _, e := range entries {
		series := filepath.Join(dir, e.Name())
		if m := newestManifest(os.DirFS(series), signer); m != nil {
			path = filepath.Join(series, m.Name+manifestSuffix)
			choices = append(choices, fmt.Sprintf("%s (key %s, last backup %s)",
				series, keyID(m.SignerPublicKey), m.Created.Format(time.RFC3339)))
		}
	}

	switch {
	case len(choices) > 1:
		return "", fmt.Errorf("%s %w; name one of:\n  %s", dir, ErrSeveralServers, strings.Join(choices, "\n  "))
	case len(choices) == 0 && hasPreReleaseManifest(os.DirFS(dir)):
		return "", fmt.Errorf("%s: %w", dir, ErrPreReleaseFormat)
	case len(choices) == 0 && key != nil:
		return "", fmt.Errorf("%s %w for the key %s", dir, ErrNoBackup, keyID(signer))
	case len(choices) == 0:
		return "", fmt.Errorf("%s %w", dir, ErrNoBackup)
	}

	return path, nil
}

// hasPreReleaseManifest reports whether fsys or one of its subdirectories has a backup of a pre-release build.
func hasPreReleaseManifest(fsys fs.FS) bool {
	own, _ := fs.Glob(fsys, "*"+manifestSuffix) // the patterns are valid
	nested, _ := fs.Glob(fsys, "*/*"+manifestSuffix)
	return slices.ContainsFunc(append(own, nested...), func(name string) bool {
		_, err := readManifest(fsys, name)
		return errors.Is(err, ErrPreReleaseFormat)
	})
}

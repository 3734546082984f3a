package backup

import (
	"archive/tar"
	"archive/zip"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"filippo.io/age"
	"github.com/klauspost/compress/gzip"

	"phonghop/server/internal/auth/apikey"
	"phonghop/server/internal/auth/secretkey"
	"phonghop/server/internal/ops/fileowner"
	"phonghop/server/internal/ops/restorestate"
	"phonghop/server/internal/store/sqlite"
	"phonghop/server/internal/store/sqlite/ballots"
	"phonghop/shared/atomicfile"
)

// restoredFiles lists the files and directories that Restore puts into a data folder. The database is last, so that the
// folder counts as empty until the restore is complete.
var restoredFiles = []string{"documents", "tls", StateDir, secretkey.FileName, ballots.FileName, sqlite.FileName}

// journalFiles lists SQLite's journal files. SQLite would apply a journal left by an earlier database to the restored
// database.
var journalFiles = []string{sqlite.FileName + "-wal", sqlite.FileName + "-journal", ballots.FileName + "-journal"}

// CheckDataDirEmpty returns an error that wraps ErrTargetExists if Restore would refuse the folder.
func CheckDataDirEmpty(dataDir string) error {
	for _, name := range slices.Concat(restoredFiles, journalFiles) {
		if _, err := os.Lstat(filepath.Join(dataDir, name)); err == nil {
			return fmt.Errorf("%s in %s: %w", name, dataDir, ErrTargetExists)
		}
	}
	return nil
}

// Verify reads every file of the backup to its end and checks the database. It writes
// only to the system's temporary directory. Without a key it can only compare the
// files with the hashes in the manifest.
func (b *Backup) Verify(ctx context.Context) error {
	if b.key == nil {
		return b.verifyHashes(ctx)
	}
	return b.withExtracted(ctx, true, func(dir string) error {
		return sqlite.CheckFileIntegrity(ctx, filepath.Join(dir, sqlite.FileName))
	})
}

// WithExtractedDataDir extracts the whole backup, unchanged, into the system's temporary directory, calls use with
// that data folder, and removes it.
func (b *Backup) WithExtractedDataDir(ctx context.Context, use func(dir string) error) error {
	return b.withExtracted(ctx, false, use)
}

func (b *Backup) withExtracted(ctx context.Context, databaseOnly bool, use func(dir string) error) (err error) {
	temp, err := os.MkdirTemp("", "phonghop-read-")
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(temp)) }()

	if err := b.extract(ctx, extractTarget{dir: temp, databaseOnly: databaseOnly}); err != nil {
		return err
	}

	return use(temp)
}

// Restore copies the backup into a data folder that has no database yet, signs all users out and revokes all API keys,
// because the backup does not know what was revoked after it; see also package restorestate. Later backups use the same recovery key.
// After an error, the folder still has no database.
func (b *Backup) Restore(ctx context.Context, dataDir string) (err error) {
	if err := CheckDataDirEmpty(dataDir); err != nil {
		return err
	}
	if err := os.MkdirAll(dataDir, 0o700); err != nil {
		return fmt.Errorf("create the data folder: %w", err)
	}

	temp, err := os.MkdirTemp(dataDir, "restoring-")
	if err != nil {
		return fmt.Errorf("restore: %w", err)
	}
	defer func() { err = errors.Join(err, os.RemoveAll(temp)) }()

	if err := b.extract(ctx, extractTarget{dir: temp}); err != nil {
		return err
	}

	// Opening the database checks and migrates it. It also starts a new epoch (history ID), which tells clients that
	// the history has changed.
	db, err := sqlite.Open(ctx, temp)
	if err != nil {
		return err
	}

	if b.Prepare != nil {
		if err := b.Prepare(db); err != nil {
			return errors.Join(err, db.Close())
		}
	}

	if err := errors.Join(db.RevokeAllSessions(ctx), apikey.RevokeAll(ctx, db.KVStore(), time.Now),
		restorestate.Begin(ctx, db.KVStore(), b.Created, time.Now()), db.Close(), b.saveKey(temp)); err != nil {
		return err
	}

	if err := fileowner.Inherit(dataDir, temp); err != nil {
		return fmt.Errorf("give the files to the owner of the data folder: %w", err)
	}

	return moveRestoredFilesToDataDir(temp, dataDir)
}

func (b *Backup) saveKey(dataDir string) error {
	if b.key.isUnconfirmed {
		return b.key.saveUnconfirmed(dataDir)
	}
	return b.key.serverKey().save(dataDir)
}

func moveRestoredFilesToDataDir(temp, dataDir string) error {
	// If the operator has already put trusted root certificates into the data folder, they are kept instead of the
	// certificates from the backup.
	if _, err := os.Lstat(filepath.Join(dataDir, "authorities")); err != nil {
		err := os.Rename(filepath.Join(temp, "authorities"), filepath.Join(dataDir, "authorities"))
		if err != nil && !errors.Is(err, fs.ErrNotExist) {
			return err
		}
	}

	for _, name := range restoredFiles {
		if err := os.Rename(filepath.Join(temp, name), filepath.Join(dataDir, name)); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return err
		}
	}

	return atomicfile.SyncDir(dataDir)
}

// extractTarget receives the files of a backup.
type extractTarget struct {
	dir          string
	databaseOnly bool // all other files are read and discarded
}

// copy stores a file under a name that the caller has validated.
func (o extractTarget) copy(name string, r io.Reader) error {
	if o.databaseOnly && name != sqlite.FileName {
		_, err := io.Copy(io.Discard, r)
		return err
	}

	path := filepath.Join(o.dir, filepath.FromSlash(name))
	if err := mkdirAllBelowRoot(o.dir, filepath.Dir(path)); err != nil {
		return err
	}

	return writeAtomic(path, func(w io.Writer) error {
		_, err := io.Copy(w, r)
		return err
	})
}

func (b *Backup) extract(ctx context.Context, out extractTarget) error {
	if b.key == nil {
		return ErrKeyRequired
	}

	// Anyone with the public key can create an encrypted file, so the signed hash is checked before anything is
	// unpacked. It is checked again during unpacking, in case the file changes in between.
	if err := readVerified(ctx, b.fsys, b.manifest.Snapshot, nil); err != nil {
		return err
	}

	err := readVerified(ctx, b.fsys, b.manifest.Snapshot, func(r io.Reader) error { return b.extractSnapshot(r, out) })
	if err != nil {
		return err
	}

	b.SkippedDocuments = nil
	for _, f := range b.manifest.Documents {
		if err := b.extractDocument(ctx, f.Name, out); errors.Is(err, ErrDocumentDamaged) && b.SkipDamagedDocuments && ctx.Err() == nil {
			b.SkippedDocuments = append(b.SkippedDocuments, f.Name)
		} else if err != nil {
			return cmp.Or(ctx.Err(), err)
		}
	}

	return nil
}

func (b *Backup) extractSnapshot(r io.Reader, out extractTarget) error {
	plain, err := age.Decrypt(r, b.key.identity)
	if err != nil {
		return err
	}

	unzipped, err := gzip.NewReader(plain)
	if err != nil {
		return err
	}

	for archive := tar.NewReader(unzipped); ; {
		h, err := archive.Next()
		if errors.Is(err, io.EOF) {
			_, err = io.Copy(io.Discard, unzipped) // the checksums are at the end
			return err
		} else if err != nil {
			return err
		}

		if h.Typeflag != tar.TypeReg || !belongsInSnapshot(h.Name) {
			return fmt.Errorf("%w: unexpected file %q", ErrDamaged, h.Name)
		}
		if err := out.copy(h.Name, archive); err != nil {
			return err
		}
	}
}

// extractDocument extracts a document and checks that its file name is the HMAC of the document's hash. It does not
// rely on the file hash in the manifest. That hash can be outdated, because a later backup may have replaced a damaged
// file with a newly encrypted one.
func (b *Backup) extractDocument(ctx context.Context, name string, out extractTarget) error {
	damaged := func(err error) error { return fmt.Errorf("%w: %w: %s: %w", ErrDamaged, ErrDocumentDamaged, name, err) }
	f, err := b.fsys.Open(name)
	if err != nil {
		return damaged(err)
	}
	defer func() { _ = f.Close() }()

	plain, err := age.Decrypt(contextReader{ctx, f}, b.key.identity)
	if err != nil {
		return damaged(err)
	}

	const staged = "document"
	sum := newHashingWriter()
	if err := out.copy(staged, io.TeeReader(damageReportingReader{plain}, sum)); errors.Is(err, errSourceDamaged) {
		return damaged(errors.New("it is truncated or corrupt"))
	} else if err != nil {
		return err
	}

	if b.key.serverKey().documentFileName(sum.sum()) != name {
		return damaged(errors.New("it has other content"))
	}
	if out.databaseOnly {
		return nil
	}

	path := pathOfDocument(out.dir, sum.sum())
	if err := mkdirAllBelowRoot(out.dir, filepath.Dir(path)); err != nil {
		return err
	}

	return commitTempFile(filepath.Join(out.dir, staged), path)
}

func (b *Backup) verifyHashes(ctx context.Context) error {
	if err := readVerified(ctx, b.fsys, b.manifest.Snapshot, nil); err != nil {
		return err
	}

	// A later backup may have rewritten a damaged document.
	current := map[string]encryptedFileInfo{}
	if newest := newestManifest(b.fsys, b.manifest.SignerPublicKey); newest != nil {
		for _, f := range newest.Documents {
			current[f.Name] = f
		}
	}

	for _, f := range b.manifest.Documents {
		if latest, ok := current[f.Name]; ok {
			f = latest
		}
		if err := readVerified(ctx, b.fsys, f, nil); err != nil {
			return err
		}
	}

	return nil
}

// newestManifest returns the manifest of the newest backup in fsys that signer signed. An empty signer matches any
// signer. The result is nil if no backup matches.
func newestManifest(fsys fs.FS, signer string) (newest *manifest) {
	entries, _ := fs.ReadDir(fsys, ".") // an unreadable directory has none
	for _, e := range entries {
		if !strings.HasSuffix(e.Name(), manifestSuffix) {
			continue
		}

		m, err := readManifest(fsys, e.Name())
		if err != nil || e.Name() != m.Name+manifestSuffix {
			continue
		}

		matchesSigner := signer == "" || m.SignerPublicKey == signer
		if matchesSigner && (newest == nil || m.Seq > newest.Seq) {
			newest = m
		}
	}

	return newest
}

func isCorruptZIP(err error) bool {
	return errors.Is(err, zip.ErrChecksum) || errors.Is(err, zip.ErrFormat) || errors.Is(err, io.ErrUnexpectedEOF)
}

package backup

import (
	"archive/tar"
	"archive/zip"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"time"

	"github.com/klauspost/compress/gzip"

	"phonghop/server/internal/auth/secretkey"
	"phonghop/server/internal/store/blob"
	"phonghop/server/internal/store/sqlite"
	"phonghop/server/internal/store/sqlite/ballots"
)

// tempDirPrefix is the name prefix of the directories in the data folder that hold a copy of the database during a
// backup. Unencrypted data is never written to the backup destination.
const tempDirPrefix = "backup-temp-"

// Report describes a backup that was written.
type Report struct {
	DocumentCount int
	WrittenBytes  int64 // bytes written; documents that were already stored do not count
	// DamagedHashes lists the hashes of documents that are corrupt or unreadable in the data folder. The backup has
	// them only if an earlier one stored an intact copy.
	DamagedHashes []string
	// MissingDocuments counts the documents that the database refers to, but that are neither in the data folder nor
	// in the backup: lost, just deleted, or kept in an S3 store.
	MissingDocuments int
	// SecretVoteWasOpen means that a secret vote was open. Its ballots and key are left out, and it must be repeated
	// after a restore.
	SecretVoteWasOpen bool
	// BallotsDamaged means that ballots.db is corrupt and was left out.
	BallotsDamaged bool
}

// destination stores the encrypted files of a backup.
type destination interface {
	// put calls write and stores its output in a file named f.Name. The write function sets the other fields of f.
	put(ctx context.Context, f *encryptedFile, write contentWriter) error
	// findReusableDocument returns a document that an earlier backup stored, if it is intact.
	findReusableDocument(ctx context.Context, name string) (encryptedFileInfo, bool)
}

// backupJob writes the files of one backup.
type backupJob struct {
	dataDir string
	key     serverKey
	dest    destination
	// fullCheck enables two slow checks. SQLite checks the integrity of the database, and documents in the data folder
	// are hashed even if an earlier backup already stored them.
	fullCheck bool

	manifest manifest
	report   Report
}

// run stores the snapshot and the documents and fills in the manifest. temp is an
// empty directory in the data folder.
func (j *backupJob) run(ctx context.Context, temp string) error {
	// The database is copied first, so every document that the copy refers to is already on disk.
	contents, err := j.copyDatabases(ctx, temp)
	if err != nil {
		return err
	}

	j.manifest.RoomID = contents.RoomID
	hashes, err := listDocuments(j.dataDir)
	if err != nil {
		return err
	}

	// If a document has disappeared from the data folder, the new backup still includes the copy that an earlier backup
	// stored.
	hashes = append(hashes, contents.DocumentHashes...)
	slices.Sort(hashes)
	for _, hash := range slices.Compact(hashes) {
		if err := j.addDocument(ctx, hash); err != nil {
			return err
		}
	}

	j.report.DocumentCount = len(j.manifest.Documents)
	j.manifest.Snapshot, err = j.encryptAndStore(ctx, j.manifest.Name+snapshotSuffix, func(w io.Writer) error {
		return j.writeSnapshot(ctx, temp, w)
	})

	return err
}

func (j *backupJob) copyDatabases(ctx context.Context, temp string) (c sqlite.Contents, err error) {
	if info, err := os.Stat(filepath.Join(j.dataDir, sqlite.FileName)); err == nil {
		// The temporary copy of the database must leave enough free disk space for a meeting in progress.
		if free, _, known := blob.DiskSpace(temp); !blob.HasFreeSpace(temp) || (known && free < 2*uint64(info.Size())) { //nolint:gosec // not negative
			return c, fmt.Errorf("copy the database within %s: %w", j.dataDir, blob.ErrNoSpace)
		}
	}

	db := filepath.Join(temp, sqlite.FileName)
	if err := sqlite.Copy(ctx, j.dataDir, db); err != nil {
		return c, err
	}

	if j.fullCheck {
		if err := sqlite.CheckFileIntegrity(ctx, db); err != nil {
			return c, err
		}
	}

	j.report.SecretVoteWasOpen, err = ballots.CopyClosedVotes(ctx, j.dataDir, temp)
	j.report.BallotsDamaged = errors.Is(err, ballots.ErrDamaged)
	if j.report.BallotsDamaged {
		err = os.Remove(filepath.Join(temp, ballots.FileName))
	}
	if err != nil {
		return c, err
	}

	return sqlite.ReadDatabaseSummary(ctx, db)
}

func (j *backupJob) encryptAndStore(ctx context.Context, name string, plain contentWriter) (encryptedFileInfo, error) {
	f := &encryptedFile{encryptedFileInfo: encryptedFileInfo{Name: name}}
	if err := j.dest.put(ctx, f, f.encrypt(j.key, plain)); err != nil {
		return encryptedFileInfo{}, fmt.Errorf("write %s: %w", name, err)
	}
	j.report.WrittenBytes += f.Size
	return f.encryptedFileInfo, nil
}

var (
	documentPathPattern    = regexp.MustCompile(`^documents/[0-9a-f]{2}/([0-9a-f]{64})$`)
	certificatePathPattern = regexp.MustCompile(`^(tls|authorities)/[^/\\:]+$`)
)

// belongsInSnapshot reports whether a snapshot may hold a file of this name.
func belongsInSnapshot(name string) bool {
	switch name {
	case sqlite.FileName, ballots.FileName, secretkey.FileName:
		return true
	}
	return certificatePathPattern.MatchString(name) && fs.ValidPath(name)
}

func pathOfDocument(dataDir, hash string) string {
	return filepath.Join(dataDir, "documents", hash[:2], hash)
}

func listDocuments(dataDir string) (hashes []string, err error) {
	err = fs.WalkDir(os.DirFS(dataDir), "documents", func(p string, _ fs.DirEntry, err error) error {
		if errors.Is(err, fs.ErrNotExist) {
			return nil // a finished upload, or a room without documents
		}
		if match := documentPathPattern.FindStringSubmatch(p); match != nil && err == nil {
			hashes = append(hashes, match[1])
		}
		return err
	})

	return hashes, err
}

// errSourceDamaged marks a document that cannot be read from the data folder. One such document must not prevent the
// backup of everything else.
var errSourceDamaged = errors.New("the document is damaged in the data folder")

func (j *backupJob) addDocument(ctx context.Context, hash string) (err error) {
	name := j.key.documentFileName(hash)
	source := func(w io.Writer) error { return copyDocument(ctx, j.dataDir, hash, w) }
	f, stored := j.dest.findReusableDocument(ctx, name)
	switch _, statErr := os.Lstat(pathOfDocument(j.dataDir, hash)); {
	case errors.Is(statErr, fs.ErrNotExist): // just deleted, lost, or kept in an S3 store
		if !stored {
			j.report.MissingDocuments++
		}
	case !stored:
		f, err = j.encryptAndStore(ctx, name, source)
		stored = err == nil
	case j.fullCheck:
		err = source(io.Discard)
	}

	if stored {
		j.manifest.Documents = append(j.manifest.Documents, f)
	}

	if errors.Is(err, errSourceDamaged) {
		j.report.DamagedHashes = append(j.report.DamagedHashes, hash)
		err = nil
	}

	return errors.Join(err, ctx.Err())
}

// damageReportingReader marks read errors with errSourceDamaged.
type damageReportingReader struct{ io.Reader }

func (r damageReportingReader) Read(p []byte) (int, error) {
	n, err := r.Reader.Read(p)
	if err != nil && !errors.Is(err, io.EOF) {
		err = fmt.Errorf("%w: %w", errSourceDamaged, err)
	}
	return n, err
}

func copyDocument(ctx context.Context, dataDir, hash string, w io.Writer) error {
	f, err := os.Open(pathOfDocument(dataDir, hash))
	if err != nil {
		return fmt.Errorf("%w: %w", errSourceDamaged, err)
	}
	defer func() { _ = f.Close() }()

	sum := newHashingWriter()
	if _, err := io.Copy(io.MultiWriter(w, sum), contextReader{ctx, damageReportingReader{f}}); err != nil {
		return err
	}
	if sum.sum() != hash {
		return errSourceDamaged
	}

	return nil
}

func (j *backupJob) writeSnapshot(ctx context.Context, temp string, w io.Writer) error {
	compressed, err := gzip.NewWriterLevel(w, gzip.BestSpeed)
	if err != nil {
		return err
	}

	archive := tar.NewWriter(compressed)
	for _, name := range []string{sqlite.FileName, ballots.FileName} {
		if err := addToTar(ctx, archive, temp, name); err != nil {
			return err
		}
	}

	if err := addToTar(ctx, archive, j.dataDir, secretkey.FileName); err != nil {
		return err
	}

	for _, dir := range []string{"tls", "authorities"} {
		entries, err := os.ReadDir(filepath.Join(j.dataDir, dir))
		if err != nil && !errors.Is(err, fs.ErrNotExist) && dir == "tls" {
			return err
		}
		for _, e := range entries {
			if err := addToTar(ctx, archive, j.dataDir, dir+"/"+e.Name()); err != nil {
				return err
			}
		}
	}

	return errors.Join(archive.Close(), compressed.Close())
}

// addToTar adds root/name to the archive if it is a regular file that belongs in a snapshot. It skips trusted CA
// certificates that it has no permission to read; signature verification skips them too.
func addToTar(ctx context.Context, archive *tar.Writer, root, name string) error {
	f, err := os.Open(filepath.Join(root, filepath.FromSlash(name))) //nolint:gosec // in the data folder
	if errors.Is(err, fs.ErrNotExist) || (err != nil && filepath.Dir(name) == "authorities") {
		return nil
	} else if err != nil {
		return err
	}
	defer func() { _ = f.Close() }()

	info, err := f.Stat()
	if err != nil || !info.Mode().IsRegular() || !belongsInSnapshot(name) {
		return err
	}
	if err := archive.WriteHeader(&tar.Header{Name: name, Mode: 0o600, Size: info.Size(), ModTime: info.ModTime()}); err != nil {
		return err
	}

	_, err = io.Copy(archive, contextReader{ctx, f})
	return err
}

// backupNameInsideZip is the name of the backup inside a file written by WriteFile.
const backupNameInsideZip = "backup"

// WriteFile writes a complete, encrypted backup of a data folder to a new file, and reads it back. The file appears
// complete or not at all. It shares nothing with scheduled backups, so both can run at the same time.
//
// It creates the key pair if there is none. The error wraps ErrTargetExists if the file exists.
func WriteFile(ctx context.Context, dataDir, file string) (r Report, err error) {
	if _, err := os.Lstat(file); err == nil {
		return r, fmt.Errorf("%s: %w", file, ErrTargetExists)
	}
	if _, err := os.Stat(filepath.Join(dataDir, sqlite.FileName)); err != nil {
		return r, fmt.Errorf("no room in %s: %w", dataDir, err)
	}

	key, err := currentKey(dataDir)
	if err != nil {
		return r, err
	}

	temp, err := os.MkdirTemp(dataDir, tempDirPrefix)
	if err != nil {
		return r, fmt.Errorf("write the backup: %w", err)
	}
	defer func() { err = errors.Join(err, os.RemoveAll(temp)) }()

	to := &zipDestination{}
	j := &backupJob{dataDir: dataDir, key: key, dest: to, fullCheck: true}
	j.manifest.Name = backupNameInsideZip
	j.manifest.Created = time.Now().UTC().Truncate(time.Second)

	part, err := writeTempFile(file, func(w io.Writer) error {
		freeSpaceCheck := blob.NewFreeSpaceCheckingWriter(filepath.Dir(file))
		to.zip = zip.NewWriter(io.MultiWriter(freeSpaceCheck, w))
		if err := j.run(ctx, temp); err != nil {
			return err
		}
		return to.finish(&j.manifest, key)
	})
	if err != nil {
		return r, fmt.Errorf("write the backup: %w", err)
	}
	if err := to.verifyWrittenZip(ctx, part); err != nil {
		return r, errors.Join(fmt.Errorf("read the backup back: %w", err), os.Remove(part))
	}

	return j.report, commitTempFile(part, file)
}

// zipDestination stores a backup in an uncompressed ZIP archive.
type zipDestination struct {
	zip   *zip.Writer
	files []*encryptedFile
}

func (*zipDestination) findReusableDocument(context.Context, string) (encryptedFileInfo, bool) {
	return encryptedFileInfo{}, false
}

func (d *zipDestination) put(_ context.Context, f *encryptedFile, write contentWriter) error {
	if err := d.add(f.Name, write); err != nil {
		return err
	}
	d.files = append(d.files, f)
	return nil
}

func (d *zipDestination) add(name string, write contentWriter) error {
	w, err := d.zip.CreateHeader(&zip.FileHeader{Name: name, Method: zip.Store, Modified: time.Now()})
	if err != nil {
		return err
	}
	return write(w)
}

func (d *zipDestination) finish(m *manifest, key serverKey) error {
	text, err := m.sign(key)
	if err != nil {
		return err
	}
	return errors.Join(d.add(backupNameInsideZip+manifestSuffix, writeBytes(text)), d.zip.Close())
}

func (d *zipDestination) verifyWrittenZip(ctx context.Context, path string) error {
	z, err := zip.OpenReader(path)
	if err != nil {
		return err
	}
	defer func() { _ = z.Close() }()

	for _, f := range d.files {
		if err := f.verifyAfterWrite(ctx, z); err != nil {
			return err
		}
	}

	_, err = readManifest(z, backupNameInsideZip+manifestSuffix)
	return err
}

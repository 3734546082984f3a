package backup

import (
	"cmp"
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"phonghop/server/internal/store/blob"
	"phonghop/shared/atomicfile"
)

const (
	scheduleStateFileName = "schedule.json"
	// checkpointBytes is how many bytes a backup writes before it saves its progress. An interrupted backup repeats at
	// most this amount.
	checkpointBytes = 64 << 20
)

// scheduleState is the state that the Scheduler saves across restarts. Backups do not include this state, so a restored
// server writes its backups to a new directory.
type scheduleState struct {
	SeriesDirName string `json:"series_dir_name"` // the directory name
	Signer        string `json:"signer"`          // a new key starts a new series

	LastBackupSeq     uint64 `json:"last_backup_seq"`               // sequence number of the last backup that this data folder wrote
	LastBackupName    string `json:"last_backup_name"`              // name of that backup
	RunningBackupName string `json:"running_backup_name,omitempty"` // the backup in progress
	// StoredDocuments lists the documents of the backup in progress, so that it can resume.
	StoredDocuments []encryptedFileInfo `json:"stored_documents,omitempty"`

	VerifiedAt                 time.Time `json:"verified_at,omitzero"`                     // time of the last backup with all checks
	ServerStartsSinceLastCheck int       `json:"server_starts_since_last_check,omitempty"` // server starts since the last completed check
}

// loadScheduleState reads the scheduler's saved state. It returns the zero state if the file is missing or corrupt.
// The only consequence is that later backups go to a new directory.
func loadScheduleState(dataDir string) *scheduleState {
	s := &scheduleState{}
	text, err := os.ReadFile(filepath.Join(dataDir, StateDir, scheduleStateFileName)) //nolint:gosec // in the data folder
	if err != nil || json.Unmarshal(text, s) != nil || !filepath.IsLocal(cmp.Or(s.SeriesDirName, ".")) {
		return &scheduleState{}
	}
	return s
}

func (s *scheduleState) save(dataDir string) error {
	text, err := json.Marshal(s)
	if err != nil {
		return fmt.Errorf("save the state of the backup schedule: %w", err)
	}
	if err := writeStateFile(dataDir, scheduleStateFileName, text); err != nil {
		return fmt.Errorf("save the state of the backup schedule: %w", err)
	}
	return nil
}

// wasWrittenByThisServer reports whether the server of this data folder wrote the backup. It is false if a server with
// a copy of the folder wrote it.
func (s *scheduleState) wasWrittenByThisServer(h manifestHeader) bool {
	return h.Seq < s.LastBackupSeq || h.Name == s.LastBackupName || h.Name == s.RunningBackupName
}

// backupSeries is the directory that holds the scheduled backups of one data folder. Only that folder's Scheduler
// writes to it. It is not safe for concurrent use.
type backupSeries struct {
	dataDir, folder string
	key             serverKey
	state           *scheduleState
	onProgress      func() // called for each file that is read or written

	backups          []manifestHeader        // the authentic ones, newest first
	headerByFileName map[string]cachedHeader // by file name; manifests can be large

	// These fields describe the backup in progress.
	storedDocuments map[string]encryptedFileInfo // documents that should already be stored
	fullCheck       bool
	unsavedBytes    int64 // bytes since the last checkpoint
}

type cachedHeader struct {
	manifestHeader
	size     int64
	modified time.Time
}

func (s *backupSeries) dir() string { return filepath.Join(s.folder, s.state.SeriesDirName) }
func (s *backupSeries) fs() fs.FS   { return os.DirFS(s.dir()) }

// switchToNewDirectory switches to a new backup directory. The files in the previous directory are kept.
func (s *backupSeries) switchToNewDirectory(room string) {
	*s.state = scheduleState{
		SeriesDirName:              "phonghop-" + room[:min(len(room), 8)] + "-" + randomName(8),
		Signer:                     s.key.signerPublicKeyHex(),
		ServerStartsSinceLastCheck: s.state.ServerStartsSinceLastCheck,
	}
	s.backups = nil
	s.headerByFileName = nil
}

func randomName(length int) string { return strings.ToLower(rand.Text()[:length]) }

// scanManifests stores the manifests with a valid signature in s.backups. It returns the names of the manifest files
// that it rejected.
func (s *backupSeries) scanManifests() (rejected []string, err error) {
	entries, err := os.ReadDir(s.dir())
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, fmt.Errorf("list the backups: %w", err)
	}

	cache := map[string]cachedHeader{}
	s.backups = nil
	for _, e := range entries {
		if !strings.HasSuffix(e.Name(), manifestSuffix) {
			continue
		}
		h, err := s.readHeader(e)
		if err != nil {
			rejected = append(rejected, e.Name())
			continue
		}
		cache[e.Name()] = h
		s.backups = append(s.backups, h.manifestHeader)
	}

	s.headerByFileName = cache
	slices.SortFunc(s.backups, func(a, b manifestHeader) int { return cmp.Compare(b.Seq, a.Seq) })
	return rejected, nil
}

func (s *backupSeries) readHeader(e fs.DirEntry) (cachedHeader, error) {
	info, err := e.Info()
	if err != nil {
		return cachedHeader{}, err
	}
	if h, ok := s.headerByFileName[e.Name()]; ok && h.size == info.Size() && h.modified.Equal(info.ModTime()) {
		return h, nil
	}

	m, err := s.readOwnManifest(strings.TrimSuffix(e.Name(), manifestSuffix))
	if err != nil {
		return cachedHeader{}, err
	}

	return cachedHeader{manifestHeader: m.manifestHeader, size: info.Size(), modified: info.ModTime()}, nil
}

// readOwnManifest reads the manifest with the given name. It accepts the manifest only if this room's server signed it
// for this backup directory and this name.
func (s *backupSeries) readOwnManifest(name string) (*manifest, error) {
	s.onProgress()
	m, err := readManifest(s.fs(), name+manifestSuffix)
	if err != nil {
		return nil, err
	}
	if m.SignerPublicKey != s.key.signerPublicKeyHex() || m.Series != s.state.SeriesDirName || m.Name != name {
		return nil, fmt.Errorf("%w: %s belongs elsewhere", ErrDamaged, name)
	}

	return m, nil
}

// indexOfNewestIntactBackup returns the index in s.backups of the newest backup whose files match its manifest, or -1.
func (s *backupSeries) indexOfNewestIntactBackup(ctx context.Context) int {
	return slices.IndexFunc(s.backups, func(h manifestHeader) bool {
		m, err := s.readOwnManifest(h.Name)
		for i := 0; err == nil && i < len(m.Documents); i++ {
			s.onProgress()
			err = m.Documents[i].verifyAgain(ctx, s.fs(), false)
		}
		return err == nil && m.Snapshot.verifyAgain(ctx, s.fs(), true) == nil
	})
}

// write adds a backup to the series. If full is true, it also verifies every document that is already stored.
func (s *backupSeries) write(ctx context.Context, now time.Time, full bool) (r Report, err error) {
	s.loadStoredDocuments()
	s.fullCheck = full
	j := &backupJob{dataDir: s.dataDir, key: s.key, dest: s, fullCheck: full}
	m := &j.manifest
	m.Series = s.state.SeriesDirName
	m.Seq = s.state.LastBackupSeq + 1
	m.Created = now.UTC().Truncate(time.Second)
	m.Name = fmt.Sprintf("%06d-%sz-%s", m.Seq, m.Created.Format("2006-01-02-1504"), randomName(4))
	s.state.RunningBackupName = m.Name

	if err := s.state.save(s.dataDir); err != nil {
		return r, err
	}
	defer func() { err = errors.Join(err, s.state.save(s.dataDir)) }()

	temp := filepath.Join(s.dataDir, tempDirPrefix+"scheduled")
	if err := errors.Join(os.RemoveAll(temp), os.Mkdir(temp, 0o700)); err != nil {
		return r, err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(temp)) }()

	if err := j.run(ctx, temp); err != nil {
		return r, err
	}

	return j.report, s.writeManifest(m)
}

// writeManifest writes the manifest, which lists the files of a backup. The stored files count as a backup only after
// the manifest exists.
func (s *backupSeries) writeManifest(m *manifest) error {
	text, err := m.sign(s.key)
	if err != nil {
		return err
	}
	if err := writeAtomic(filepath.Join(s.dir(), m.Name+manifestSuffix), writeBytes(text)); err != nil {
		return err
	}
	if _, err := s.readOwnManifest(m.Name); err != nil {
		return err
	}

	s.backups = slices.Insert(s.backups, 0, m.manifestHeader)
	s.state.LastBackupSeq = m.Seq
	s.state.LastBackupName = m.Name
	s.state.RunningBackupName = ""
	s.state.StoredDocuments = nil

	return nil
}

func (s *backupSeries) loadStoredDocuments() {
	s.storedDocuments = map[string]encryptedFileInfo{}
	for _, h := range s.backups {
		if m, err := s.readOwnManifest(h.Name); err == nil {
			for _, f := range m.Documents {
				s.storedDocuments[f.Name] = f
			}
			break
		}
	}

	for _, f := range s.state.StoredDocuments {
		s.storedDocuments[f.Name] = f
	}
}

// findReusableDocument implements destination.
func (s *backupSeries) findReusableDocument(ctx context.Context, name string) (encryptedFileInfo, bool) {
	s.onProgress()
	f, ok := s.storedDocuments[name]
	if !ok || f.verifyAgain(ctx, s.fs(), s.fullCheck) != nil {
		return encryptedFileInfo{}, false
	}
	return f, true
}

// put implements destination.
func (s *backupSeries) put(ctx context.Context, f *encryptedFile, write contentWriter) error {
	s.onProgress()
	path := filepath.Join(s.dir(), filepath.FromSlash(f.Name))
	if err := mkdirAllBelowRoot(s.folder, filepath.Dir(path)); err != nil {
		return err
	}

	// The backups may be on the same disk as the database, so they must not fill it.
	err := writeAtomic(path, func(w io.Writer) error { return write(io.MultiWriter(blob.NewFreeSpaceCheckingWriter(s.folder), w)) })
	if err != nil {
		return err
	}
	if err := f.verifyAfterWrite(ctx, s.fs()); err != nil {
		return err
	}

	if !documentFilePattern.MatchString(f.Name) {
		return nil
	}

	info, err := os.Stat(path)
	if err != nil {
		return err
	}

	f.ModTimeNanos = info.ModTime().UnixNano()
	s.state.StoredDocuments = append(s.state.StoredDocuments, f.encryptedFileInfo)

	s.unsavedBytes += f.Size
	if s.unsavedBytes < checkpointBytes {
		return nil
	}

	s.unsavedBytes = 0
	return s.state.save(s.dataDir)
}

// mkdirAllBelowRoot durably creates dir and its parents, but never root itself, which may be on a disk that has just
// been unmounted.
func mkdirAllBelowRoot(root, dir string) error {
	if _, err := os.Stat(dir); err == nil || dir == filepath.Clean(root) {
		return err
	}
	if err := mkdirAllBelowRoot(root, filepath.Dir(dir)); err != nil {
		return err
	}
	if err := os.Mkdir(dir, 0o700); err != nil {
		return err
	}

	return atomicfile.SyncDir(filepath.Dir(dir))
}

// These limits define which backups are kept. Hours and days without a backup do not count towards the limits. A clock
// change or a long shutdown therefore cannot make all backups expire.
const (
	latestBackupsKept = 8
	hourlyBackupsKept = 24
	dailyBackupsKept  = 30
)

// expiredBackups returns the backups that the retention rules no longer keep. The slice all must be ordered newest
// first.
func expiredBackups(all []manifestHeader, zone *time.Location) (drop []manifestHeader) {
	hours := map[string]bool{}
	days := map[string]bool{}
	newestOf := func(seen map[string]bool, period string, limit int) bool {
		if seen[period] || len(seen) >= limit {
			return false
		}
		seen[period] = true
		return true
	}

	for i, h := range all {
		hourly := newestOf(hours, h.Created.In(zone).Format("2006-01-02 15"), hourlyBackupsKept)
		daily := newestOf(days, h.Created.In(zone).Format(time.DateOnly), dailyBackupsKept)
		if i >= latestBackupsKept && !hourly && !daily {
			drop = append(drop, h)
		}
	}

	return drop
}

// damagedSnapshots returns the backups whose snapshot is missing or has changed.
func (s *backupSeries) damagedSnapshots(ctx context.Context) (bad []manifestHeader) {
	for _, h := range s.backups {
		s.onProgress()
		if errors.Is(readVerified(ctx, s.fs(), h.Snapshot, nil), ErrDamaged) {
			bad = append(bad, h)
		}
	}
	return bad
}

// remove deletes backups, but not their documents. The manifest goes first, so that
// no incomplete backup is ever listed.
func (s *backupSeries) remove(drop []manifestHeader) error {
	for _, h := range slices.Clone(drop) {
		for _, name := range []string{h.Name + manifestSuffix, h.Snapshot.Name} {
			if err := os.Remove(filepath.Join(s.dir(), name)); err != nil && !errors.Is(err, fs.ErrNotExist) {
				return fmt.Errorf("remove an old backup: %w", err)
			}
		}
		s.backups = slices.DeleteFunc(s.backups, func(b manifestHeader) bool { return b.Name == h.Name })
	}

	return nil
}

// collectGarbage deletes documents and snapshots that no manifest refers to, and
// files left by interrupted backups. It deletes nothing if a manifest is unreadable.
func (s *backupSeries) collectGarbage() error {
	used, err := s.usedFiles()
	if err != nil {
		return fmt.Errorf("find unused backup files: %w", err)
	}

	return fs.WalkDir(s.fs(), ".", func(name string, d fs.DirEntry, err error) error {
		s.onProgress()
		isBackupFile := documentFilePattern.MatchString(name) ||
			snapshotNamePattern.MatchString(name) ||
			strings.HasSuffix(name, tempFileSuffix)
		if err != nil || d.IsDir() || used[name] || !isBackupFile {
			return err
		}
		return os.Remove(filepath.Join(s.dir(), filepath.FromSlash(name)))
	})
}

func (s *backupSeries) usedFiles() (map[string]bool, error) {
	entries, err := os.ReadDir(s.dir())
	if err != nil {
		return nil, err
	}

	used := map[string]bool{}
	add := func(files []encryptedFileInfo) {
		for _, f := range files {
			used[f.Name] = true
		}
	}

	add(s.state.StoredDocuments)
	for _, e := range entries {
		name, ok := strings.CutSuffix(e.Name(), manifestSuffix)
		if !ok {
			continue
		}
		used[name+snapshotSuffix] = true // even with a bad manifest it can be decrypted by hand
		if m, err := s.readOwnManifest(name); err == nil {
			add(m.Documents)
		} else if !errors.Is(err, ErrDamaged) {
			return nil, err
		}
	}

	return used, nil
}

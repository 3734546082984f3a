package backup

import (
	"crypto/ed25519"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"sync"

	"filippo.io/age"

	"phonghop/server/internal/ops/backup/sheet"
	"phonghop/server/internal/ops/fileowner"
	"phonghop/shared/atomicfile"
)

// StateDir is the directory of a data folder that holds the backup keys and the
// state of the schedule. It is never part of a backup.
const StateDir = "backup-key"

const (
	unconfirmedKeyFileName = "recovery-key.txt" // an age identity file; exists until Confirm
	serverKeyFileName      = "server-key.json"  // a serverKey; written by Confirm
)

var (
	// ErrKeyNotOnServer means that the server does not hold a recovery key.
	ErrKeyNotOnServer = errors.New("the server does not hold a recovery key: it is only on the recovery sheet")
	// ErrWrongConfirmationCode means that the confirmation code given to ConfirmKeyStored does not match the last
	// characters of the recovery key.
	ErrWrongConfirmationCode = errors.New("these are not the last 6 characters of the recovery key")
)

// keyMu serialises changes to the key files within this process.
var keyMu sync.Mutex

// RecoveryKey is the private key that decrypts a room's backups.
type RecoveryKey struct {
	identity      *age.X25519Identity
	isUnconfirmed bool // it was read from a data folder, so nobody has confirmed storing it
}

// ParseKey parses a key as printed on the recovery sheet, or an age identity file.
// It ignores case, white space and comment lines. Errors do not contain the key.
func ParseKey(text string) (*RecoveryKey, error) {
	var key strings.Builder
	for line := range strings.Lines(strings.TrimPrefix(text, "\ufeff")) {
		if identity, err := age.ParseX25519Identity(normalizeKeyText(line)); err == nil {
			return &RecoveryKey{identity: identity}, nil // the text may be a whole sheet
		}
		if !strings.HasPrefix(line, "#") {
			key.WriteString(normalizeKeyText(line))
		}
	}

	identity, err := age.ParseX25519Identity(key.String())
	if err != nil {
		return nil, ErrMalformedKey
	}

	return &RecoveryKey{identity: identity}, nil
}

// ReadKey is ParseKey for the contents of a file.
func ReadKey(path string) (*RecoveryKey, error) {
	text, err := os.ReadFile(path) //nolint:gosec // named by the operator
	if err != nil {
		return nil, err
	}

	key, err := ParseKey(string(text))
	if err != nil {
		return nil, fmt.Errorf("%s: %w", path, err)
	}

	key.isUnconfirmed = filepath.Base(filepath.Dir(path)) == StateDir
	return key, nil
}

// normalizeKeyText converts typed key text to its canonical form. It replaces O with 0 and B with 8, because keys
// never contain O or B.
func normalizeKeyText(text string) string {
	withoutSpaces := strings.Join(strings.Fields(text), "")
	return strings.NewReplacer("O", "0", "B", "8").Replace(strings.ToUpper(withoutSpaces))
}

// Sheet returns the printable recovery sheet, which shows this key, the room's name, and how to restore dataDir.
func (k *RecoveryKey) Sheet(room, dataDir string) *sheet.Sheet {
	return &sheet.Sheet{
		Room:     room,
		Key:      k.identity.String(),
		KeyID:    keyID(k.serverKey().signerPublicKeyHex()),
		Commands: sheet.CommandsFor(dataDir),
	}
}

// serverKey contains the keys that the server needs to write and verify backups. These keys cannot decrypt a backup.
type serverKey struct {
	Recipient string `json:"recipient"` // the age public key
	// SigningSeed is the seed of the key that signs manifests. It is derived from the recovery key with a one-way
	// function. On a new machine, the printed recovery key is therefore enough to check a manifest's signature.
	SigningSeed []byte `json:"signing_seed"`
}

func hmacSHA256(key []byte, message string) []byte {
	h := hmac.New(sha256.New, key)
	h.Write([]byte(message))
	return h.Sum(nil)
}

func (k *RecoveryKey) serverKey() serverKey {
	return serverKey{
		Recipient:   k.identity.Recipient().String(),
		SigningSeed: hmacSHA256([]byte(k.identity.String()), "phonghop backup seed"),
	}
}

func (k serverKey) signingKey() ed25519.PrivateKey {
	return ed25519.NewKeyFromSeed(hmacSHA256(k.SigningSeed, "manifest"))
}

// signerPublicKeyHex returns the public half of the signing key in hex.
func (k serverKey) signerPublicKeyHex() string {
	return hex.EncodeToString(k.signingKey()[ed25519.SeedSize:])
}

// keyID returns a short form of the public key that signed a backup. The ID is printed on the recovery sheet, so an
// administrator can find the sheet that belongs to a backup.
func keyID(signer string) string { return strings.ToUpper(signer[:8]) }

// documentFileName returns the backup file name for the document with this SHA-256. The name is an HMAC, so someone
// who can read the backup folder cannot test whether it contains a known document.
func (k serverKey) documentFileName(hash string) string {
	id := hex.EncodeToString(hmacSHA256(k.SigningSeed, "document "+hash)[:16])
	return "documents/" + id[:2] + "/" + id + ".age"
}

// IsKeyUnconfirmed reports whether the recovery key is still in the data folder. The key stays there until an
// administrator confirms that it is stored elsewhere.
func IsKeyUnconfirmed(dataDir string) bool {
	_, err := os.Lstat(filepath.Join(dataDir, StateDir, unconfirmedKeyFileName))
	return err == nil
}

// LoadUnconfirmedKey returns the recovery key that is still in a data folder. It returns ErrKeyNotOnServer if no key
// has been created yet, or if ConfirmKeyStored has deleted the key.
func LoadUnconfirmedKey(dataDir string) (*RecoveryKey, error) {
	key, err := ReadKey(filepath.Join(dataDir, StateDir, unconfirmedKeyFileName))
	if errors.Is(err, fs.ErrNotExist) {
		return nil, ErrKeyNotOnServer
	}
	return key, err
}

// loadKey returns the current key. The error wraps fs.ErrNotExist if there is none.
func loadKey(dataDir string) (key serverKey, err error) {
	if pending, err := LoadUnconfirmedKey(dataDir); err == nil {
		return pending.serverKey(), nil
	} else if !errors.Is(err, ErrKeyNotOnServer) {
		return key, err
	}

	path := filepath.Join(dataDir, StateDir, serverKeyFileName)
	text, err := os.ReadFile(path) //nolint:gosec // in the data folder
	if err != nil {
		return key, err
	}

	var saved serverKeyWithChecksum
	if json.Unmarshal(text, &saved) != nil || saved.Checksum != saved.checksum() {
		return key, fmt.Errorf("%s is damaged: run phonghop-server backup-key replace", path)
	}

	return saved.serverKey, nil
}

// serverKeyWithChecksum is a serverKey with a checksum. Without the checksum, the server would not notice a corrupt
// signing seed, and would sign backups that cannot be restored.
type serverKeyWithChecksum struct {
	serverKey
	Checksum string `json:"checksum"`
}

func (k serverKey) checksum() string {
	return hex.EncodeToString(hmacSHA256(k.SigningSeed, k.Recipient)[:8])
}

func (k serverKey) save(dataDir string) error {
	text, err := json.Marshal(serverKeyWithChecksum{k, k.checksum()})
	if err != nil {
		return err
	}
	return writeStateFile(dataDir, serverKeyFileName, text)
}

func (k *RecoveryKey) saveUnconfirmed(dataDir string) error {
	return writeStateFile(dataDir, unconfirmedKeyFileName, []byte(k.identity.String()+"\n"))
}

// EnsureKey creates a key pair if the data folder has none, and reports whether it did.
func EnsureKey(dataDir string) (created bool, err error) {
	keyMu.Lock()
	defer keyMu.Unlock()
	if _, err := loadKey(dataDir); !errors.Is(err, fs.ErrNotExist) {
		return false, err
	}
	_, err = createKey(dataDir)
	return err == nil, err
}

func currentKey(dataDir string) (serverKey, error) {
	if _, err := EnsureKey(dataDir); err != nil {
		return serverKey{}, err
	}
	return loadKey(dataDir)
}

// ReplaceKey creates a new key pair for all later backups. Existing backups still need the previous key. The new key is
// unconfirmed until an administrator confirms storing it elsewhere. ReplaceKey fails if the current key is unconfirmed,
// because the server may have the only copy of that key.
func ReplaceKey(dataDir string) (*RecoveryKey, error) {
	keyMu.Lock()
	defer keyMu.Unlock()
	if _, err := LoadUnconfirmedKey(dataDir); err == nil {
		return nil, errors.New(
			"the server still holds the current key: store it (backup-key show) and confirm that (backup-key confirm) first",
		)
	}
	return createKey(dataDir)
}

func createKey(dataDir string) (*RecoveryKey, error) {
	identity, err := age.GenerateX25519Identity()
	if err != nil {
		return nil, fmt.Errorf("create the backup key: %w", err)
	}

	key := &RecoveryKey{identity: identity, isUnconfirmed: true}
	if err := key.saveUnconfirmed(dataDir); err != nil {
		return nil, fmt.Errorf("create the backup key: %w", err)
	}

	return key, nil
}

// ConfirmKeyStored deletes the recovery key from the data folder. The code must match the end of the key and have at
// least sheet.ConfirmationCodeLength characters. This proves that the caller has the current recovery sheet. A wrong
// code gives ErrWrongConfirmationCode, and a missing key gives ErrKeyNotOnServer.
func ConfirmKeyStored(dataDir, code string) error {
	keyMu.Lock()
	defer keyMu.Unlock()

	key, err := LoadUnconfirmedKey(dataDir)
	if err != nil {
		return err
	}

	code = normalizeKeyText(code)
	if len(code) < sheet.ConfirmationCodeLength || !strings.HasSuffix(key.identity.String(), code) {
		return ErrWrongConfirmationCode
	}
	if err := key.serverKey().save(dataDir); err != nil {
		return fmt.Errorf("save the public backup key: %w", err)
	}
	if err := overwriteAndRemove(filepath.Join(dataDir, StateDir, unconfirmedKeyFileName)); err != nil {
		return fmt.Errorf("delete the recovery key: %w", err)
	}

	return nil
}

// overwriteAndRemove overwrites and removes a small file. It renames the file first, so that a crash cannot leave a
// half-erased key under the real name.
func overwriteAndRemove(path string) error {
	renamed := path + ".deleted"
	if err := os.Rename(path, renamed); err != nil {
		return err
	}
	if err := atomicfile.SyncDir(filepath.Dir(path)); err != nil {
		return errors.Join(err, os.Rename(renamed, path))
	}

	err := overwriteWithZeros(renamed) // the file is removed even if this fails
	return errors.Join(err, os.Remove(renamed), atomicfile.SyncDir(filepath.Dir(path)))
}

// overwriteWithZeros overwrites the first 512 bytes of a key file, and flushes them to the disk.
func overwriteWithZeros(path string) error {
	f, err := fileowner.OpenFile(path, os.O_WRONLY)
	if err != nil {
		return err
	}

	_, err = f.Write(make([]byte, 512))
	return errors.Join(err, f.Sync(), f.Close())
}

// writeStateFile atomically replaces a file in StateDir.
func writeStateFile(dataDir, name string, content []byte) error {
	dir := filepath.Join(dataDir, StateDir)
	if err := os.Mkdir(dir, 0o700); err == nil {
		if err := atomicfile.SyncDir(dataDir); err != nil {
			return err
		}
	} else if !errors.Is(err, fs.ErrExist) {
		return err
	}

	path := filepath.Join(dir, name)
	part, err := writeTempFile(path, writeBytes(content))
	if err != nil {
		return err
	}

	// The command may be running as root. Change the owner now, so that a running server never finds a file that only
	// root can read.
	if err := fileowner.Inherit(dataDir, dir); err != nil {
		return errors.Join(err, os.Remove(part))
	}

	return commitTempFile(part, path)
}

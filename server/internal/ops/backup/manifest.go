package backup

import (
	"crypto/ed25519"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"io/fs"
	"regexp"
	"time"
)

const (
	formatVersion    = 3 // builds before 0.1.0 wrote lower numbers
	manifestSuffix   = ".json"
	snapshotSuffix   = ".tar.gz.age"
	maxManifestBytes = 64 << 20 // bytes; enough for about 300,000 documents

	// signatureContext is signed together with each manifest. A manifest signature is therefore not valid for any other
	// kind of data signed with that key.
	signatureContext = "phonghop backup manifest\n"
)

var (
	snapshotNamePattern = regexp.MustCompile(`^[0-9a-z-]+\.tar\.gz\.age$`)
	documentFilePattern = regexp.MustCompile(`^documents/[0-9a-f]{2}/[0-9a-f]{32}\.age$`)
)

// manifestHeader is a manifest without its list of documents.
type manifestHeader struct {
	FormatVersion int    `json:"format_version"`
	Name          string `json:"name"`             // name of the manifest file, without its suffix
	RoomID        string `json:"room_id"`          // the room's random ID
	Series        string `json:"series,omitempty"` // the directory name; empty for a single file
	// Seq is the number of the backup within its series. Created cannot be used for ordering, because the clock may be
	// changed.
	Seq             uint64            `json:"seq,omitempty"`
	Created         time.Time         `json:"created"`
	SignerPublicKey string            `json:"signer_public_key"` // Ed25519 public key, hex
	Snapshot        encryptedFileInfo `json:"snapshot"`
}

// manifest describes one backup. It is stored unencrypted, so it must not hold
// names, titles or hashes of plaintext.
type manifest struct {
	manifestHeader
	Documents []encryptedFileInfo `json:"documents"`
}

// encryptedFileInfo describes an encrypted file.
type encryptedFileInfo struct {
	Name   string `json:"name"` // relative to the manifest, with slashes
	Size   int64  `json:"size"`
	SHA256 string `json:"sha256"` // hash of the ciphertext, hex
	// ModTimeNanos is the modification time, in Unix nanoseconds, that the file had when its hash was last verified.
	ModTimeNanos int64 `json:"mod_time_nanos,omitempty"`
}

// sign signs the manifest with key and returns the contents of the manifest file.
func (m *manifest) sign(key serverKey) ([]byte, error) {
	m.FormatVersion = formatVersion
	m.SignerPublicKey = key.signerPublicKeyHex()
	body, err := json.MarshalIndent(m, "", " ")
	if err != nil {
		return nil, err
	}
	signature := ed25519.Sign(key.signingKey(), append([]byte(signatureContext), body...))
	return fmt.Appendf(nil, "{\"signature\": \"%x\", \"manifest\": %s}\n", signature, body), nil
}

// readManifest reads a manifest and verifies its signature with the SignerPublicKey stored in the manifest. The caller
// must decide whether to trust that key. If the file can be read but is invalid, the error wraps ErrDamaged.
func readManifest(fsys fs.FS, name string) (*manifest, error) {
	info, err := fs.Stat(fsys, name)
	if err != nil {
		return nil, err
	}
	if !info.Mode().IsRegular() || info.Size() > maxManifestBytes {
		return nil, fmt.Errorf("%w: %s is not a manifest", ErrDamaged, name)
	}

	text, err := fs.ReadFile(fsys, name)
	if err != nil {
		return nil, err
	}

	var signed struct {
		Signature string          `json:"signature"`
		Manifest  json.RawMessage `json:"manifest"`
	}

	m := &manifest{}
	if json.Unmarshal(text, &signed) != nil || json.Unmarshal(signed.Manifest, m) != nil {
		return nil, fmt.Errorf("%w: %s is not a manifest", ErrDamaged, name)
	}
	if m.FormatVersion < formatVersion { // before the signature, because such a manifest names its signer differently
		return nil, ErrPreReleaseFormat
	}

	signer, _ := hex.DecodeString(m.SignerPublicKey) // bad hex fails the checks below
	signature, _ := hex.DecodeString(signed.Signature)
	if len(signer) != ed25519.PublicKeySize || !ed25519.Verify(signer, append([]byte(signatureContext), signed.Manifest...), signature) {
		return nil, fmt.Errorf("%w: the signature of %s is invalid", ErrDamaged, name)
	}

	return m, m.validate()
}

func (m *manifest) validate() error {
	if m.FormatVersion > formatVersion {
		return fmt.Errorf("%w, or was written by a newer version: its format is %d", ErrDamaged, m.FormatVersion)
	}
	if !snapshotNamePattern.MatchString(m.Snapshot.Name) {
		return fmt.Errorf("%w: unexpected file %q", ErrDamaged, m.Snapshot.Name)
	}

	for _, f := range m.Documents {
		if !documentFilePattern.MatchString(f.Name) {
			return fmt.Errorf("%w: unexpected file %q", ErrDamaged, f.Name)
		}
	}

	return nil
}

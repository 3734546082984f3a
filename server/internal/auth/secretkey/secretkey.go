// Package secretkey encrypts the secrets that the server must be able to read again: TOTP secrets, the passwords of other
// systems, and the signing secrets of webhooks. The key is kept outside the database, so a dump or a replica does not reveal them.
// It does not protect against somebody who can write to the database.
package secretkey

import (
	"crypto/aes"
	"crypto/cipher"
	"crypto/rand"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"phonghop/shared/atomicfile"
)

// FileName is the name of the key's file in a single server's data folder.
const FileName = "secret.key"

// MinLength is the least number of characters in the text of a key.
const MinLength = 32

// Key is an AES-256 key. The zero value works, but protects nothing.
type Key [sha256.Size]byte

// ErrTooShort means that the text of a key is missing or has fewer than MinLength characters.
var ErrTooShort = fmt.Errorf("the secret key must have at least %d random characters", MinLength)

// Parse derives a key from random text, ignoring spaces around it. The error is ErrTooShort.
func Parse(text string) (Key, error) {
	text = strings.TrimSpace(text)
	if len(text) < MinLength {
		return Key{}, ErrTooShort
	}
	return sha256.Sum256([]byte("phonghop secret key " + text)), nil
}

// Load returns the key of a data folder, and creates it if there is none.
func Load(dataDir string) (Key, error) {
	path := filepath.Join(dataDir, FileName)
	text, err := os.ReadFile(path) //nolint:gosec // in the data folder
	if errors.Is(err, fs.ErrNotExist) {
		text = []byte(rand.Text() + rand.Text() + "\n")
		err = atomicfile.Write(path, ".part", func(f *os.File) error {
			_, err := f.Write(text)
			return errors.Join(err, f.Sync())
		})
		err = errors.Join(err, atomicfile.SyncDir(dataDir))
	}

	if err != nil {
		return Key{}, fmt.Errorf("load the secret key: %w", err)
	}

	key, err := Parse(string(text))
	if err != nil {
		return key, fmt.Errorf("%s is damaged; restore it from a backup, or delete it and enter the passwords again", path)
	}

	return key, nil
}

// ID identifies the key without revealing it.
func (k Key) ID() string {
	sum := sha256.Sum256(append([]byte("phonghop secret key id "), k[:]...))
	return hex.EncodeToString(sum[:8])
}

func (k Key) aead() cipher.AEAD {
	block, _ := aes.NewCipher(k[:])                // the length is valid
	aead, _ := cipher.NewGCMWithRandomNonce(block) // fails only for other ciphers
	return aead
}

// Encrypt encrypts with AES-GCM and a random nonce.
func (k Key) Encrypt(plaintext []byte) []byte {
	return k.aead().Seal(nil, nil, plaintext, nil) //nolint:gosec // the AEAD generates the nonce
}

// Decrypt reverses Encrypt. ok is false if the data was changed or encrypted with another key.
func (k Key) Decrypt(ciphertext []byte) (plaintext []byte, ok bool) {
	plaintext, err := k.aead().Open(nil, nil, ciphertext, nil)
	return plaintext, err == nil
}

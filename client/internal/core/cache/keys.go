//go:build !js

package cache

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
	"sync"
)

// An encrypted file starts with encryptedFileMagic and the key ID. It needs no checksum, because AES-GCM authenticates
// both the content and the file name.
const (
	encryptedFileMagic = "PHC2"
	keySizeBytes       = 32
	keyIDSizeBytes     = 8
	encryptedHeaderLen = len(encryptedFileMagic) + keyIDSizeBytes
)

// keysDir is the directory of the keys, separate from the encrypted files.
const keysDir = "keys"

// keyStore holds the encryption keys of a disk backend. Each area has a separate key, which is created on the first
// write. Destroying that key makes all files of the area unreadable at once.
type keyStore struct {
	disk disk // rooted at keysDir; files are AREA/ID

	mu             sync.Mutex
	keyByNamespace map[string]*key // current key of each area
	keyByFile      map[string]*key // loaded keys, by file name
}

type key struct {
	id   [keyIDSizeBytes]byte
	aead cipher.AEAD
}

func newKeyStore(dir string) *keyStore {
	return &keyStore{disk: disk{dir: filepath.Join(dir, keysDir)}, keyByNamespace: map[string]*key{}, keyByFile: map[string]*key{}}
}

// newEncryptionKey creates a key from its secret. The key's ID is a hash of the secret, so a corrupt secret can be
// detected.
func newEncryptionKey(secret []byte) (*key, error) {
	block, err := aes.NewCipher(secret)
	if err != nil {
		return nil, err
	}

	k := &key{}
	sum := sha256.Sum256(secret)
	copy(k.id[:], sum[:])
	k.aead, err = cipher.NewGCMWithRandomNonce(block)

	return k, err
}

func keyFileName(area string, id []byte) string { return area + "/" + hex.EncodeToString(id) }

// loadKeyFromFile loads the key stored in file. It returns fs.ErrNotExist if the key is destroyed or corrupt; other
// errors may be temporary. The caller holds s.mu.
func (s *keyStore) loadKeyFromFile(file string) (*key, error) {
	if k := s.keyByFile[file]; k != nil {
		return k, nil
	}

	secret, err := s.disk.read(file)
	if err != nil {
		return nil, err
	}
	if len(secret) != keySizeBytes {
		return nil, fs.ErrNotExist
	}

	k, err := newEncryptionKey(secret)
	if err != nil {
		return nil, err
	}
	if hex.EncodeToString(k.id[:]) != filepath.Base(file) {
		return nil, fs.ErrNotExist
	}

	s.keyByFile[file] = k
	return k, nil
}

// currentKey returns the key for writing to an area, creating it if needed.
func (s *keyStore) currentKey(area string) (*key, error) {
	s.mu.Lock()
	defer s.mu.Unlock()

	if k := s.keyByNamespace[area]; k != nil {
		_, err := os.Lstat(s.disk.path(keyFileName(area, k.id[:])))
		if !errors.Is(err, fs.ErrNotExist) { // another instance may have destroyed it
			return k, nil
		}
	}

	files, err := s.keyFiles(area)
	if err != nil {
		return nil, err
	}

	for _, file := range files {
		k, err := s.loadKeyFromFile(file)
		if err == nil {
			s.keyByNamespace[area] = k
			return k, nil
		}
		if !errors.Is(err, fs.ErrNotExist) {
			return nil, err
		}
	}

	return s.generateKey(area)
}

// generateKey creates a new key for an area. The caller holds s.mu.
func (s *keyStore) generateKey(area string) (*key, error) {
	secret := make([]byte, keySizeBytes)
	if _, err := rand.Read(secret); err != nil {
		return nil, err
	}

	k, err := newEncryptionKey(secret)
	if err != nil {
		return nil, err
	}

	file := keyFileName(area, k.id[:])
	if err := s.disk.create(file, secret); err != nil {
		return nil, errors.Join(errNoKey, err)
	}

	s.keyByNamespace[area], s.keyByFile[file] = k, k
	return k, nil
}

// keyFiles lists an area's key files, including leftover temporary ones.
func (s *keyStore) keyFiles(area string) (out []string, err error) {
	all, err := os.ReadDir(s.disk.path(area))
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	for _, e := range all {
		out = append(out, area+"/"+e.Name())
	}
	return out, err
}

// destroy overwrites and deletes key files. The files that were encrypted with those keys become unreadable. Flash
// storage may retain the old blocks for a while.
func (s *keyStore) destroy(files []string) error {
	s.mu.Lock()
	defer s.mu.Unlock()

	var errs []error
	for _, file := range files {
		if k := s.keyByFile[file]; k != nil {
			delete(s.keyByFile, file)
			if area := filepath.Dir(file); s.keyByNamespace[area] == k {
				delete(s.keyByNamespace, area)
			}
		}
		errs = append(errs, overwriteFile(s.disk.path(file)), s.disk.remove(file))
	}

	return errors.Join(errs...)
}

func overwriteFile(path string) error {
	f, err := os.OpenFile(path, os.O_WRONLY, 0)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err != nil {
		return fmt.Errorf("cannot destroy key: %w", err)
	}

	_, err = f.Write(make([]byte, keySizeBytes))
	return errors.Join(err, f.Sync(), f.Close())
}

// seal implements encryptingBackend.
func (d disk) seal(area, name string, data []byte) ([]byte, error) {
	k, err := d.keys.currentKey(area)
	if err != nil {
		return nil, fmt.Errorf("cannot write cache file: %w", err)
	}
	out := make([]byte, 0, encryptedHeaderLen+len(data)+k.aead.Overhead())
	out = append(append(out, encryptedFileMagic...), k.id[:]...)
	return k.aead.Seal(out, nil, data, []byte(name)), nil //nolint:gosec // the AEAD generates a random nonce
}

// unseal implements encryptingBackend.
func (d disk) unseal(area, name string, raw []byte) ([]byte, error) {
	if len(raw) < encryptedHeaderLen || string(raw[:len(encryptedFileMagic)]) != encryptedFileMagic {
		return nil, errCorrupt
	}

	d.keys.mu.Lock()
	k, err := d.keys.loadKeyFromFile(keyFileName(area, raw[len(encryptedFileMagic):encryptedHeaderLen]))
	d.keys.mu.Unlock()

	if errors.Is(err, fs.ErrNotExist) {
		return nil, errCorrupt
	}
	if err != nil {
		return nil, err
	}

	box := raw[encryptedHeaderLen:]
	data, err := k.aead.Open(box[:0], nil, box, []byte(name))
	if err != nil {
		return nil, errCorrupt
	}

	return data, nil
}

// rotateKey implements encryptingBackend.
func (d disk) rotateKey(area string, reencrypt func() error) error {
	d.keys.mu.Lock()
	old, err := d.keys.keyFiles(area)
	if err == nil && reencrypt != nil {
		_, err = d.keys.generateKey(area)
	}
	d.keys.mu.Unlock()

	if err == nil && reencrypt != nil {
		err = reencrypt()
	}
	if err != nil {
		return err
	}

	return d.keys.destroy(old)
}

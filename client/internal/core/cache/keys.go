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

// An encrypted file starts with sealedMagic and the key ID. AES-GCM replaces the checksum and binds the content to the
// file name.
const (
	sealedMagic     = "PHC2"
	keyBytes        = 32
	keyIDBytes      = 8
	sealedHeaderLen = len(sealedMagic) + keyIDBytes
)

// keysDir is the directory of the keys, separate from the encrypted files.
const keysDir = "keys"

// keyStore holds the encryption keys of a disk backend. Each area has its own key, created on the first write, so that
// an area can be erased at once.
type keyStore struct {
	disk disk // rooted at keysDir; files are AREA/ID

	mu        sync.Mutex
	keyByArea map[string]*key // current key of each area
	keyByFile map[string]*key // loaded keys, by file name
}

type key struct {
	id   [keyIDBytes]byte
	aead cipher.AEAD
}

func newKeyStore(dir string) *keyStore {
	return &keyStore{disk: disk{dir: filepath.Join(dir, keysDir)}, keyByArea: map[string]*key{}, keyByFile: map[string]*key{}}
}

// newKey creates a key from its secret. The ID is a hash of the secret, which detects corruption.
func newKey(secret []byte) (*key, error) {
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

func keyFile(area string, id []byte) string { return area + "/" + hex.EncodeToString(id) }

// find loads the key stored in file. It returns fs.ErrNotExist if the key is destroyed or corrupt; other errors may be
// temporary. The caller holds s.mu.
func (s *keyStore) find(file string) (*key, error) {
	if k := s.keyByFile[file]; k != nil {
		return k, nil
	}
	secret, err := s.disk.read(file)
	if err != nil {
		return nil, err
	}
	if len(secret) != keyBytes {
		return nil, fs.ErrNotExist
	}
	k, err := newKey(secret)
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
	if k := s.keyByArea[area]; k != nil {
		_, err := os.Lstat(s.disk.path(keyFile(area, k.id[:])))
		if !errors.Is(err, fs.ErrNotExist) { // another instance may have destroyed it
			return k, nil
		}
	}
	files, err := s.keyFiles(area)
	if err != nil {
		return nil, err
	}
	for _, file := range files {
		k, err := s.find(file)
		if err == nil {
			s.keyByArea[area] = k
			return k, nil
		}
		if !errors.Is(err, fs.ErrNotExist) {
			return nil, err
		}
	}
	return s.add(area)
}

// add creates a new key for an area. The caller holds s.mu.
func (s *keyStore) add(area string) (*key, error) {
	secret := make([]byte, keyBytes)
	if _, err := rand.Read(secret); err != nil {
		return nil, err
	}
	k, err := newKey(secret)
	if err != nil {
		return nil, err
	}
	file := keyFile(area, k.id[:])
	if err := s.disk.create(file, secret); err != nil {
		return nil, errors.Join(errNoKey, err)
	}
	s.keyByArea[area], s.keyByFile[file] = k, k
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

// destroy overwrites and deletes keys, which makes their files unreadable. Flash storage may retain the old blocks for
// a while.
func (s *keyStore) destroy(files []string) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	var errs []error
	for _, file := range files {
		if k := s.keyByFile[file]; k != nil {
			delete(s.keyByFile, file)
			if area := filepath.Dir(file); s.keyByArea[area] == k {
				delete(s.keyByArea, area)
			}
		}
		errs = append(errs, overwrite(s.disk.path(file)), s.disk.remove(file))
	}
	return errors.Join(errs...)
}

func overwrite(path string) error {
	f, err := os.OpenFile(path, os.O_WRONLY, 0)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err != nil {
		return fmt.Errorf("cannot destroy key: %w", err)
	}
	_, err = f.Write(make([]byte, keyBytes))
	return errors.Join(err, f.Sync(), f.Close())
}

// seal implements sealer.
func (d disk) seal(area, name string, data []byte) ([]byte, error) {
	k, err := d.keys.currentKey(area)
	if err != nil {
		return nil, fmt.Errorf("cannot write cache file: %w", err)
	}
	out := make([]byte, 0, sealedHeaderLen+len(data)+k.aead.Overhead())
	out = append(append(out, sealedMagic...), k.id[:]...)
	return k.aead.Seal(out, nil, data, []byte(name)), nil //nolint:gosec // the AEAD generates a random nonce
}

// unseal implements sealer.
func (d disk) unseal(area, name string, raw []byte) ([]byte, error) {
	if len(raw) < sealedHeaderLen || string(raw[:len(sealedMagic)]) != sealedMagic {
		return nil, errCorrupt
	}
	d.keys.mu.Lock()
	k, err := d.keys.find(keyFile(area, raw[len(sealedMagic):sealedHeaderLen]))
	d.keys.mu.Unlock()
	if errors.Is(err, fs.ErrNotExist) {
		return nil, errCorrupt
	}
	if err != nil {
		return nil, err
	}
	box := raw[sealedHeaderLen:]
	data, err := k.aead.Open(box[:0], nil, box, []byte(name))
	if err != nil {
		return nil, errCorrupt
	}
	return data, nil
}

// rotateKey implements sealer.
func (d disk) rotateKey(area string, reencrypt func() error) error {
	d.keys.mu.Lock()
	old, err := d.keys.keyFiles(area)
	if err == nil && reencrypt != nil {
		_, err = d.keys.add(area)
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

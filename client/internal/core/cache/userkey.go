package cache

import (
	"crypto/aes"
	"crypto/cipher"
	"crypto/rand"
	"slices"
	"strings"
)

// UserKeySize is the length of the key for Area.WithUserKey, in bytes.
const UserKeySize = 32

// nonceSize is the length of the random nonce that starts each encrypted value, in bytes.
const nonceSize = 12

// userKey encrypts the values of an area with AES-256-GCM. Unlike the keys of an encryptingBackend, it is never stored
// in the cache.
type userKey struct {
	secret        []byte
	aead          cipher.AEAD
	plainPrefixes []string
}

// WithUserKey returns a view of the area that encrypts all document parts and records with key, except the records
// whose names start with one of plainPrefixes. Record names are not encrypted. A value that was written with another
// key, or without one, is treated as missing. key must have UserKeySize bytes.
func (a *Area) WithUserKey(key [UserKeySize]byte, plainPrefixes ...string) *Area {
	block, _ := aes.NewCipher(key[:]) // cannot fail for this key size
	aead, _ := cipher.NewGCM(block)   // cannot fail for AES
	return &Area{store: a.store, dir: a.dir, key: &userKey{secret: key[:], aead: aead, plainPrefixes: plainPrefixes}}
}

// keyForRecord returns the key of a record, or nil if the record is not encrypted with a user key.
func (a *Area) keyForRecord(name string) *userKey {
	if a.key == nil || slices.ContainsFunc(a.key.plainPrefixes, func(p string) bool { return strings.HasPrefix(name, p) }) {
		return nil
	}
	return a.key
}

// encrypt returns the nonce followed by the encrypted data, bound to the file's path. A nil key returns data.
func (k *userKey) encrypt(path string, data []byte) []byte {
	if k == nil {
		return data
	}

	nonce := make([]byte, nonceSize)
	_, _ = rand.Read(nonce) // never fails
	if box, ok := cryptInBrowser("encrypt", k.secret, nonce, path, data); ok {
		return slices.Concat(nonce, box)
	}

	return k.aead.Seal(nonce, nonce, data, []byte(path)) //nolint:gosec // the nonce is random
}

// decrypt reverses encrypt. ok is false if the data is corrupt or has another key.
func (k *userKey) decrypt(path string, raw []byte) (data []byte, ok bool) {
	if k == nil {
		return raw, true
	}
	if len(raw) < nonceSize {
		return nil, false
	}
	if data, ok := cryptInBrowser("decrypt", k.secret, raw[:nonceSize], path, raw[nonceSize:]); ok {
		return data, true
	}

	data, err := k.aead.Open(nil, raw[:nonceSize], raw[nonceSize:], []byte(path))
	return data, err == nil
}

package keyring

import (
	"crypto/aes"
	"crypto/cipher"
	"crypto/hkdf"
	"crypto/hmac"
	"crypto/sha256"
	"errors"
)

// Key encrypts the stored data of one secret vote. A subkey is derived from it for each purpose.
type Key [32]byte

// ErrDecrypt means that the data was modified, or encrypted with another key or purpose.
var ErrDecrypt = errors.New("cannot decrypt the stored data of a secret vote")

func (k Key) deriveSubkey(purpose string) ([]byte, error) {
	return hkdf.Key(sha256.New, k[:], nil, "phonghop 1 "+purpose, sha256.Size)
}

func (k Key) cipherFor(purpose string) (cipher.AEAD, error) {
	sub, err := k.deriveSubkey(purpose)
	if err != nil {
		return nil, err
	}

	block, err := aes.NewCipher(sub)
	if err != nil {
		return nil, err
	}

	return cipher.NewGCMWithRandomNonce(block)
}

// Encrypt encrypts content with AES-GCM and a random nonce. Encrypting one content twice therefore gives two different
// ciphertexts of equal length.
func (k Key) Encrypt(purpose string, content []byte) ([]byte, error) {
	c, err := k.cipherFor(purpose)
	if err != nil {
		return nil, err
	}
	return c.Seal(nil, nil, content, nil), nil //nolint:gosec // the AEAD generates the nonce
}

// Decrypt decrypts the output of Encrypt for the same purpose, or returns ErrDecrypt.
func (k Key) Decrypt(purpose string, ciphertext []byte) ([]byte, error) {
	c, err := k.cipherFor(purpose)
	if err != nil {
		return nil, err
	}

	content, err := c.Open(nil, nil, ciphertext, nil)
	if err != nil {
		return nil, ErrDecrypt
	}

	return content, nil
}

// KeyedHash returns a deterministic keyed hash (HMAC) of a value, which can be used for lookups but reveals nothing
// without the key.
func (k Key) KeyedHash(value string) ([]byte, error) {
	sub, err := k.deriveSubkey("alias")
	if err != nil {
		return nil, err
	}
	sum := hmac.New(sha256.New, sub)
	_, _ = sum.Write([]byte(value)) // never fails
	return sum.Sum(nil), nil
}

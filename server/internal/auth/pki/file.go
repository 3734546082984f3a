package pki

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/x509"
	"encoding/pem"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"

	"phonghop/shared/atomicfile"
)

const (
	pemTypeKey  = "PRIVATE KEY"
	pemTypeCert = "CERTIFICATE"

	maxFileBytes = 1 << 20 // a key with its chain takes a few kB
)

var errInvalidKeyPair = errors.New("not a PEM key and certificate")

// readKeyPair reads a file written by writeKeyPair. The error is either a file system error or an error that wraps
// errInvalidKeyPair.
func readKeyPair(path string) (keyPair, error) {
	b, err := readFile(path)
	if err != nil {
		return keyPair{}, err
	}

	key, rest := pem.Decode(b)
	cert, _ := pem.Decode(rest)
	if key == nil || key.Type != pemTypeKey || cert == nil || cert.Type != pemTypeCert {
		return keyPair{}, errInvalidKeyPair
	}

	parsed, err := x509.ParsePKCS8PrivateKey(key.Bytes)
	if err != nil {
		return keyPair{}, fmt.Errorf("%w: %w", errInvalidKeyPair, err)
	}

	var p keyPair
	var ok bool
	if p.key, ok = parsed.(*ecdsa.PrivateKey); !ok || p.key.Curve != elliptic.P256() {
		return keyPair{}, fmt.Errorf("%w: not an ECDSA P-256 key", errInvalidKeyPair)
	}
	if p.cert, err = x509.ParseCertificate(cert.Bytes); err != nil {
		return keyPair{}, fmt.Errorf("%w: %w", errInvalidKeyPair, err)
	}
	if !p.key.PublicKey.Equal(p.cert.PublicKey) {
		return keyPair{}, fmt.Errorf("%w: the certificate does not match the key", errInvalidKeyPair)
	}

	return p, nil
}

// readFile reads a file of at most maxFileBytes.
func readFile(path string) ([]byte, error) {
	f, err := os.Open(path)
	if err != nil {
		return nil, err
	}

	b, err := io.ReadAll(io.LimitReader(f, maxFileBytes+1))
	closeErr := f.Close()

	switch {
	case err != nil:
		return b, err
	case closeErr != nil:
		return b, closeErr
	case len(b) > maxFileBytes:
		return b, fmt.Errorf("%s: %w: it is larger than %d bytes", path, errInvalidKeyPair, maxFileBytes)
	}

	return b, nil
}

// writeKeyPair saves a key and its certificate as PEM.
func writeKeyPair(path string, p keyPair) error {
	key, err := x509.MarshalPKCS8PrivateKey(p.key)
	if err != nil {
		return err
	}
	b := pem.EncodeToMemory(&pem.Block{Type: pemTypeKey, Bytes: key})
	b = append(b, pem.EncodeToMemory(&pem.Block{Type: pemTypeCert, Bytes: p.cert.Raw})...)
	return writeFile(path, b)
}

// writeFile replaces a file atomically and durably, with owner-only permissions.
func writeFile(path string, b []byte) error {
	err := atomicfile.Write(path, tempSuffix, func(f *os.File) error {
		_, err := f.Write(b)
		return errors.Join(err, f.Sync())
	})
	if err != nil {
		return err
	}
	return atomicfile.SyncDir(filepath.Dir(path))
}

const tempSuffix = ".part"

// removeTempFiles deletes temporary files left by an earlier run. They may contain keys.
func removeTempFiles(dir string) error {
	entries, err := os.ReadDir(dir)
	if err != nil {
		return err
	}

	for _, e := range entries {
		if !strings.HasSuffix(e.Name(), tempSuffix) {
			continue
		}
		if err := os.Remove(filepath.Join(dir, e.Name())); err != nil {
			return err
		}
	}

	return nil
}

// makePrivateDir durably creates a directory with owner-only permissions.
func makePrivateDir(dir string) error {
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return err
	}
	if err := restrictPermissions(dir, 0o700); err != nil {
		return err
	}
	return atomicfile.SyncDir(filepath.Dir(dir))
}

// restrictPermissions removes group and other permissions, which a restored backup may have added.
func restrictPermissions(path string, mode os.FileMode) error {
	info, err := os.Stat(path)
	if err != nil || info.Mode().Perm()&0o077 == 0 {
		return err
	}
	return os.Chmod(path, mode)
}

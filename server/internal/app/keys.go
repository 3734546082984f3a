package app

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"time"

	"phonghop/server/internal/auth/pki"
	"phonghop/server/internal/ops/fileowner"
)

// In a cluster, the room's TLS keys are also stored in the database. Every node can then present the same keys to the
// devices.

// tlsKeysSettingName is the name of the database setting that stores the files of the tls directory.
const tlsKeysSettingName = "tls_keys"

const keySaveTimeout = 10 * time.Second

// keyFilesNotSavedInDatabase lists the key files that are not saved in the database, because the server recreates them
// when they are missing.
var keyFilesNotSavedInDatabase = map[string]bool{pki.ServerCertFile: true}

// restoreKeys replaces the TLS keys in the local folder with the keys stored in the database. It does nothing if the
// database has no keys.
func (h *postgresDB) restoreKeys(ctx context.Context, folder string) error {
	h.keysDir = filepath.Join(folder, "tls")
	value, ok, err := h.Setting(ctx, tlsKeysSettingName)
	if err != nil || !ok {
		return err
	}

	var files map[string][]byte
	if err := json.Unmarshal([]byte(value), &files); err != nil {
		return fmt.Errorf("cannot decode the room's keys stored in the database: %w", err)
	}
	if err := os.RemoveAll(h.keysDir); err != nil {
		return err
	}
	if err := os.MkdirAll(h.keysDir, 0o700); err != nil {
		return err
	}

	for name, data := range files {
		if err := fileowner.WriteFile(filepath.Join(h.keysDir, filepath.Base(name)), data); err != nil {
			return err
		}
	}

	return nil
}

// saveKeys copies the local TLS keys to the database.
func (h *postgresDB) saveKeys() error {
	if h.keysDir == "" {
		return nil
	}

	files := map[string][]byte{}
	found, err := os.ReadDir(h.keysDir)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}

	for _, f := range found {
		if f.IsDir() || keyFilesNotSavedInDatabase[f.Name()] {
			continue
		}
		if files[f.Name()], err = os.ReadFile(filepath.Join(h.keysDir, f.Name())); err != nil {
			return err
		}
	}

	value, err := json.Marshal(files)
	if err != nil {
		return err
	}

	ctx, cancel := context.WithTimeout(context.Background(), keySaveTimeout)
	defer cancel()

	if was, ok, err := h.Setting(ctx, tlsKeysSettingName); err != nil || (ok && was == string(value)) {
		return err
	}

	return h.SetSetting(ctx, tlsKeysSettingName, string(value))
}

// saveKeys copies the TLS keys to the database if the room is in a cluster.
func (f *DataDir) saveKeys() error {
	if h, ok := f.db.(*postgresDB); ok {
		return h.saveKeys()
	}
	return nil
}

// databaseBackedCertAuthority wraps the room's certificate authority. It saves each certificate change to the database
// before it reports success.
type databaseBackedCertAuthority struct {
	*pki.Authority
	saveKeys func() error
}

// InstallInstitutionCert implements pages.CertificateStore.
func (a *databaseBackedCertAuthority) InstallInstitutionCert(bundle *pki.CertificateBundle) error {
	if err := a.Authority.InstallInstitutionCert(bundle); err != nil {
		return err
	}
	return a.saveKeys()
}

// RemoveInstitutionCert implements pages.CertificateStore.
func (a *databaseBackedCertAuthority) RemoveInstitutionCert() error {
	if err := a.Authority.RemoveInstitutionCert(); err != nil {
		return err
	}
	return a.saveKeys()
}

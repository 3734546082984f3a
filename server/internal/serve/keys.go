package serve

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"time"

	"phonghop/server/internal/pki"
)

// A room that can have any of several servers has its keys in the database, too: to
// devices it is the same room wherever it is.

// settingKeys has the files of the folder tls, by name.
const settingKeys = "keys"

// keysWithin is how long the database may take to keep them.
const keysWithin = 10 * time.Second

// keysAside are made again where they are missing.
var keysAside = map[string]bool{pki.ServerFile: true}

// bringKeys puts the room's keys into its folder, as the last server had them.
func (h *holding) bringKeys(ctx context.Context, folder string) error {
	h.keys = filepath.Join(folder, "tls")
	said, ok, err := h.Setting(ctx, settingKeys)
	if err != nil || !ok {
		return err
	}
	var files map[string][]byte
	if err := json.Unmarshal([]byte(said), &files); err != nil {
		return fmt.Errorf("the room's keys in the database: %w", err)
	}
	if err := os.RemoveAll(h.keys); err != nil {
		return err
	}
	if err := os.MkdirAll(h.keys, 0o700); err != nil {
		return err
	}
	for name, data := range files {
		if err := os.WriteFile(filepath.Join(h.keys, filepath.Base(name)), data, 0o600); err != nil {
			return err
		}
	}
	return nil
}

// keepKeys keeps the keys in the database as they are in the folder now.
func (h *holding) keepKeys() error {
	if h.keys == "" {
		return nil
	}
	files := map[string][]byte{}
	found, err := os.ReadDir(h.keys)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	for _, f := range found {
		if f.IsDir() || keysAside[f.Name()] {
			continue
		}
		if files[f.Name()], err = os.ReadFile(filepath.Join(h.keys, f.Name())); err != nil {
			return err
		}
	}
	said, err := json.Marshal(files)
	if err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(context.Background(), keysWithin)
	defer cancel()
	if was, ok, err := h.Setting(ctx, settingKeys); err != nil || ok && was == string(said) {
		return err
	}
	return h.SetSetting(ctx, settingKeys, string(said))
}

// keepKeys does so where the room can have another server.
func (f *Folder) keepKeys() error {
	if h, ok := f.db.(*holding); ok {
		return h.keepKeys()
	}
	return nil
}

// keptAuthority is an authority whose certificates are kept elsewhere as well. What
// it was given is not acknowledged before.
type keptAuthority struct {
	*pki.Authority
	keep func() error
}

// InstallInstitution implements web.Institution.
func (a *keptAuthority) InstallInstitution(g *pki.Bundle) error {
	if err := a.Authority.InstallInstitution(g); err != nil {
		return err
	}
	return a.keep()
}

// RemoveInstitution implements web.Institution.
func (a *keptAuthority) RemoveInstitution() error {
	if err := a.Authority.RemoveInstitution(); err != nil {
		return err
	}
	return a.keep()
}

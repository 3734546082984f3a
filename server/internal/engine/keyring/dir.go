package keyring

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"

	"phonghop/server/internal/ops/fileowner"
	"phonghop/shared/atomicfile"
)

// keyNamePattern matches key names. A key name consists of the name of the room's database schema, a dot and a random
// suffix. Key names are also used as file names.
var keyNamePattern = regexp.MustCompile(`^([a-z][a-z0-9_]{0,60})\.[A-Z2-7]{20,40}$`)

// roomOfKeyName returns the schema part of a key name, or "" if the name is invalid.
func roomOfKeyName(name string) string {
	if parts := keyNamePattern.FindStringSubmatch(name); parts != nil {
		return parts[1]
	}
	return ""
}

// keyDir is a directory with one file per key, so that keys survive a power cut of all nodes.
type keyDir string

func (f keyDir) load() (map[string]Key, error) {
	if err := os.MkdirAll(string(f), 0o700); err != nil {
		return nil, err
	}

	found, err := os.ReadDir(string(f))
	if err != nil {
		return nil, err
	}

	out := map[string]Key{}
	for _, e := range found {
		data, err := os.ReadFile(filepath.Join(string(f), e.Name()))
		if err != nil {
			return nil, err
		}
		var k Key
		if roomOfKeyName(e.Name()) != "" && copy(k[:], data) == len(k) { // otherwise the write was interrupted, and the key was never used
			out[e.Name()] = k
		}
	}

	return out, nil
}

// save durably writes a key.
func (f keyDir) save(name string, k Key) error {
	if err := f.write(name, os.O_CREATE, k[:]); err != nil {
		return fmt.Errorf("save the key of a secret vote: %w", err)
	}
	return atomicfile.SyncDir(string(f))
}

// destroy overwrites the contents of a key's file and then removes the file.
func (f keyDir) destroy(name string) error {
	err := f.write(name, 0, make([]byte, len(Key{})))
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}

	removeErr := os.Remove(filepath.Join(string(f), name))
	if errors.Is(removeErr, fs.ErrNotExist) { // removed concurrently
		removeErr = nil
	}
	if err = errors.Join(err, removeErr); err != nil {
		return fmt.Errorf("destroy the key of a secret vote: %w", err)
	}

	return atomicfile.SyncDir(string(f))
}

func (f keyDir) write(name string, flag int, data []byte) error {
	file, err := fileowner.OpenFile(filepath.Join(string(f), name), os.O_WRONLY|flag)
	if err != nil {
		return err
	}
	if _, err := file.Write(data); err != nil {
		return errors.Join(err, file.Close())
	}
	return errors.Join(file.Sync(), file.Close())
}

package secretkey

import (
	"context"
	"log/slog"
	"strings"

	"phonghop/server/internal/store/kvstore"
)

// Store is a kvstore.Store that encrypts the data of the files under kvstore.SecretKeyPrefix. A file that it cannot decrypt
// is logged and counts as missing, so that a room whose key is lost still holds meetings.
type Store struct {
	kvstore.Store
	Key Key
	Log *slog.Logger
}

// Open implements kvstore.Store.
func (s Store) Open(ctx context.Context, name string) (kvstore.File, bool, error) {
	f, ok, err := s.Store.Open(ctx, name)
	if err != nil || !ok || !strings.HasPrefix(name, kvstore.SecretKeyPrefix) {
		return f, ok, err
	}

	if f.Data, ok = s.Key.Decrypt(f.Data); !ok {
		s.Log.Error(
			"a setting was encrypted with another secret key; restore "+FileName+" and restart, or enter the setting again",
			"setting",
			name,
		)
	}

	return f, ok, nil
}

// Put implements kvstore.Store.
func (s Store) Put(ctx context.Context, f kvstore.File) error {
	if strings.HasPrefix(f.Name, kvstore.SecretKeyPrefix) {
		f.Data = s.Key.Encrypt(f.Data)
	}
	return s.Store.Put(ctx, f)
}

// Reencrypt encrypts with s.Key the files that are encrypted with the key old. It is safe to repeat.
func (s Store) Reencrypt(ctx context.Context, old Key) error {
	files, err := s.List(ctx, kvstore.SecretKeyPrefix)
	if err != nil {
		return err
	}

	for _, listed := range files {
		f, _, err := s.Store.Open(ctx, listed.Name)
		if plaintext, ok := old.Decrypt(f.Data); ok {
			f.Data = plaintext
			err = s.Put(ctx, f)
		}
		if err != nil {
			return err
		}
	}

	return nil
}

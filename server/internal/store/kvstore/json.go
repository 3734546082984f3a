package kvstore

import (
	"context"
	"encoding/json"
	"fmt"
	"strings"
)

// LoadJSON decodes all files whose names start with prefix. The keys of the result are the names without the prefix.
func LoadJSON[T any](ctx context.Context, s Store, prefix string) (map[string]T, error) {
	files, err := s.List(ctx, prefix)
	if err != nil {
		return nil, err
	}

	out := make(map[string]T, len(files))
	for _, listed := range files {
		f, ok, err := s.Open(ctx, listed.Name)
		if err != nil {
			return nil, err
		}
		if !ok {
			continue // deleted since it was listed
		}

		var value T
		if err := json.Unmarshal(f.Data, &value); err != nil {
			return nil, fmt.Errorf("decode %s: %w", f.Name, err)
		}

		out[strings.TrimPrefix(f.Name, prefix)] = value
	}

	return out, nil
}

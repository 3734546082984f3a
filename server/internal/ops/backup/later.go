package backup

import (
	"cmp"
	"context"
	"io/fs"
	"path/filepath"
	"slices"
)

// Later returns the backups that follow b in its series, newest first. They leave out their documents, so they are only for
// WithExtractedDatabase. They need no Close.
func (b *Backup) Later(ctx context.Context) (later []*Backup) {
	names, _ := fs.Glob(b.fsys, "*"+manifestSuffix) // the pattern is valid
	for _, name := range names {
		if ctx.Err() != nil {
			break
		}

		m, err := readManifest(b.fsys, name)
		if err != nil || m.SignerPublicKey != b.manifest.SignerPublicKey || m.Series != b.manifest.Series || m.Seq <= b.manifest.Seq {
			continue
		}

		later = append(later, &Backup{
			Path:     filepath.Join(filepath.Dir(b.Path), name),
			RoomID:   m.RoomID,
			Created:  m.Created,
			KeyID:    b.KeyID,
			manifest: &manifest{manifestHeader: m.manifestHeader},
			key:      b.key,
			fsys:     b.fsys,
		})
	}

	slices.SortFunc(later, func(x, y *Backup) int { return cmp.Compare(y.manifest.Seq, x.manifest.Seq) })
	return later
}

// WithExtractedDatabase is like WithExtractedDataDir, but the folder has only the database. Keys and ballots never reach the disk.
func (b *Backup) WithExtractedDatabase(ctx context.Context, use func(dir string) error) error {
	return b.withExtracted(ctx, true, use)
}

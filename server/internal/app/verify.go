package app

import (
	"context"
	"errors"
	"maps"
	"os"
	"path/filepath"

	"phonghop/server/internal/engine"
	"phonghop/server/internal/engine/ballotbox"
	"phonghop/server/internal/export"
	"phonghop/server/internal/ops/verifylog"
	"phonghop/server/internal/store/blob"
	"phonghop/server/internal/store/blob/s3"
	"phonghop/server/internal/store/codec"
	"phonghop/server/internal/store/postgres"
	"phonghop/server/internal/store/sqlcommon"
	"phonghop/server/internal/store/sqlite"
	"phonghop/server/internal/store/sqlite/ballots"
)

// VerifyResult is the result of Verify. Report is empty if the chain of events is broken.
type VerifyResult struct {
	codec.HashChainReports
	verifylog.Report
}

// Verify checks a room's hash chains and compares the room's stored data with its events (see package verifylog). It
// does not open the room, so a server may be running.
//
// location gives Dir, DatabaseURL and DocumentStoreURL as for Open; data whose location is omitted is reported as
// unchecked. room is the room's name in a cluster, otherwise "". knownHeads are hashes of the last chain entry that
// were written down earlier.
func Verify(ctx context.Context, location RoomStorageLocation, room string, knownHeads []string) (VerifyResult, error) {
	out, settings, err := verifyDatabase(ctx, location, room, knownHeads)
	if err != nil || out.Events.FirstBreak != nil {
		return out, err
	}
	err = verifyDocumentFiles(ctx, location, room, settings, &out.Report)
	return out, err
}

// verifyDatabase is Verify without the document files. It also returns the settings that locate those files.
func verifyDatabase(ctx context.Context, location RoomStorageLocation, room string, knownHeads []string) (
	out VerifyResult, settings map[string]string, err error,
) {
	settings = map[string]string{}
	inspect := func(view codec.View) (err error) {
		if view.Chains.Events.FirstBreak != nil {
			return nil // there is nothing trustworthy to compare with
		}

		if room == "" && location.Dir != "" {
			view.Ballots = func(vote string) ([]ballotbox.Ballot, error) {
				return ballots.ReadBallotsOfClosedVote(ctx, location.Dir, vote)
			}
		}

		if out.Report, err = verifylog.Verify(view); err != nil {
			return err
		}

		return view.Query(
			`SELECT name, value FROM setting WHERE name IN ($1, $2)`,
			[]any{sqlcommon.SettingRoomID, documentStoreSettingName},
			func(scan codec.ScanFunc) error {
				var name, value string
				err := scan(&name, &value)
				settings[name] = value
				return err
			},
		)
	}

	out.HashChainReports, err = verifyChains(ctx, location, room, knownHeads, inspect)
	return out, settings, err
}

func verifyChains(
	ctx context.Context,
	location RoomStorageLocation,
	room string,
	knownHeads []string,
	inspect func(codec.View) error,
) (codec.HashChainReports, error) {
	if location.DatabaseURL != "" {
		return postgres.VerifyChains(ctx, location.DatabaseURL, room, knownHeads, inspect)
	}
	return sqlite.VerifyChains(ctx, filepath.Join(location.Dir, sqlite.FileName), knownHeads, inspect)
}

// VerifyExport runs export.Verify against a room's log, whose chain must be unbroken. The arguments are as for Verify.
func VerifyExport(ctx context.Context, location RoomStorageLocation, room, file string) (report export.Report, err error) {
	_, err = verifyChains(ctx, location, room, nil, func(view codec.View) (err error) {
		if view.Chains.Events.FirstBreak != nil {
			return errors.New("the room's log was modified; run verify-log")
		}

		stored := export.Room{Log: func(owner string) ([]engine.LogEntry, error) { return verifylog.Entries(view, owner) }}
		summaries, err := verifylog.Summaries(view)
		if err != nil {
			return err
		}

		records, err := engine.StoredFileRecords(maps.Values(summaries))
		if err != nil {
			return err
		}
		stored.MayExport = records.MayExport

		report, err = export.Verify(file, stored)
		return err
	})

	return report, err
}

// verifyDocumentFiles verifies the room's document files. It locates the files in the same way as openDocumentStore,
// but writes nothing to the server's folders.
func verifyDocumentFiles(
	ctx context.Context,
	location RoomStorageLocation,
	room string,
	settings map[string]string,
	report *verifylog.Report,
) (err error) {
	if room != "" {
		if location, err = location.ForRoom(room, nil); err != nil {
			return err
		}
	}

	_, notS3 := os.Stat(filepath.Join(location.Dir, s3MarkerFile))
	root := location.DocumentStoreURL
	switch {
	case location.DocumentStoreURL == "" && room != "" && settings[documentStoreSettingName] == databaseStoreName:
		return postgres.VerifyBlobs(ctx, location.DatabaseURL, room, report.CheckFiles)
	case location.DocumentStoreURL == "" && location.Dir == "":
		return report.CheckFiles(nil)
	case location.DocumentStoreURL == "" && (room != "" || notS3 == nil):
		// The hash chain does not protect the document store setting or the S3 marker file. An attacker could change
		// them to skip this check, so report a problem.
		report.Problems = append(report.Problems, "document files: the room names another store; give --files as for serve. "+
			"If serve has no --files, the setting "+documentStoreSettingName+" or the file "+s3MarkerFile+" was tampered with")
		return nil
	case location.DocumentStoreURL == "":
		root = filepath.Join(location.Dir, "documents")
	case !filepath.IsAbs(location.DocumentStoreURL):
		return verifyS3Documents(ctx, location.DocumentStoreURL, settings[sqlcommon.SettingRoomID], report)
	}

	return report.CheckFiles(func(hash string) error { return blob.Verify(root, hash) })
}

// verifyS3Documents downloads one file at a time into a temporary folder.
func verifyS3Documents(ctx context.Context, address, roomID string, report *verifylog.Report) (err error) {
	scratch, err := os.MkdirTemp("", "phonghop-verify-")
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(scratch)) }()

	store, err := s3.Open(ctx, address, scratch, roomID, func(err error) error { return err })
	if err != nil {
		return err
	}

	return report.CheckFiles(func(hash string) error {
		path, err := store.Path(hash) // verifies the hash
		if err != nil {
			return err
		}
		return os.Remove(path)
	})
}

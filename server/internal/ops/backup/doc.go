// Package backup writes encrypted backups of a data folder, also while a server
// uses it, runs the backup schedule, and restores backups.
//
// A backup consists of these files:
//
//	NAME.json            plain manifest, signed with Ed25519: owner, time, file hashes
//	NAME.tar.gz.age      snapshot: phonghop.db, ballots.db, secret.key, tls/ and authorities/
//	documents/XX/ID.age  one file per document
//
// The .age files use the age format (https://age-encryption.org/v1) with one X25519
// recipient. Its private half is the RecoveryKey, which the server deletes once the
// administrator has stored it.
//
// The Scheduler writes a series of backups into one directory, where they share
// the document files. WriteFile puts one complete backup into a ZIP archive. Open
// reads both.
package backup

import "errors"

var (
	// ErrTargetExists means that the output file already exists, or that the target folder of a restore already
	// contains a room's data.
	ErrTargetExists = errors.New("it already exists")
	// ErrDamaged means that a backup is incomplete, corrupt or forged.
	ErrDamaged = errors.New("the backup is damaged")
	// ErrDocumentDamaged is returned together with ErrDamaged if the damaged file is a document.
	ErrDocumentDamaged = errors.New("a document cannot be read")
	// ErrPreReleaseFormat means that a build before version 0.1.0 wrote the backup.
	ErrPreReleaseFormat = errors.New("this backup was written by a pre-release build and cannot be read by this version: " +
		"open it with that build, or create a new room")
	// ErrNoBackup means that a folder has no backup, or none for the given key.
	ErrNoBackup = errors.New("holds no backup")
	// ErrSeveralServers means that a folder has several series of backups, so that one must be named.
	ErrSeveralServers = errors.New("holds the backups of several servers")
	// ErrMalformedKey means that a text is not a recovery key.
	ErrMalformedKey = errors.New("this is not a valid recovery key: it begins with AGE-SECRET-KEY-1; check for typing errors")
	// ErrKeyRequired means that the operation needs the RecoveryKey.
	ErrKeyRequired = errors.New("the backup is encrypted")
	// ErrWrongKey means that a backup was not signed with the signing key that belongs to the given RecoveryKey.
	ErrWrongKey = errors.New("the backup was made for another recovery key, or is forged")
)

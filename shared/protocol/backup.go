package protocol

import "time"

// Endpoints for the server's scheduled backups. See [H65] and [P7].
const (
	GetBackups           Endpoint[None, Backups]              = "GET /v1/backups"
	StartBackup          Endpoint[None, Backups]              = "POST /v1/backups"
	GetRecoverySheet     Endpoint[None, File]                 = "GET /v1/recovery-sheet"
	ConfirmRecoverySheet Endpoint[RecoveryConfirmation, None] = "POST /v1/recovery-sheet/confirmation"
)

// MaxRecoveryCode is the greatest length of RecoveryConfirmation.Code, in bytes.
const MaxRecoveryCode = 100

// Backups is the state of the scheduled backups. Folder is "" if the server makes none.
type Backups struct {
	Folder string `json:"folder,omitempty"` // on the server
	// Postgres is true if the room is in PostgreSQL. Last is then when the backup job last ran record-backup.
	Postgres bool `json:"postgres,omitempty"`
	// SameDisk is true if Folder is on the disk that holds the data.
	SameDisk bool `json:"same_disk,omitempty"`
	// WithinData is the path of Folder relative to the data folder, with the server's separator, or empty if it is outside.
	WithinData string `json:"within_data,omitempty"`
	// Running is true from a request for a backup until that attempt has ended.
	Running bool      `json:"running,omitempty"`
	Last    time.Time `json:"last,omitzero"`     // when the newest verified backup was made
	Problem string    `json:"problem,omitempty"` // as MaintenanceAlerts.Backup
	Backups []Backup  `json:"backups,omitempty"` // those made with the current key, newest first
}

// Backup identifies a backup.
type Backup struct {
	Name    string    `json:"name"` // the path of its manifest within the backup folder, with slashes
	Created time.Time `json:"created"`
}

// RecoveryConfirmation is the body of POST /v1/recovery-sheet/confirmation.
type RecoveryConfirmation struct {
	Code string `json:"code"` // at least the last 6 characters of the key
}

package sheet

import "os"

// Commands are the shell commands of a restore. The person replaces the words in capitals.
type Commands struct {
	Prepare []string // stop the service and rename its data folder; empty if that depends on the installation
	Restore string
	Start   []string // empty if that depends on the installation
	// DefaultBackups is the value of BACKUPS after Prepare, for a server without --backups. It is "" if that is not known.
	DefaultBackups string
}

const (
	serviceDataDir = "/var/lib/phonghop"
	renamedDataDir = serviceDataDir + ".old"
)

// SystemdCommands restore the service that the Linux packages and install.sh install. The package test runs them.
var SystemdCommands = Commands{
	Prepare: []string{
		"sudo systemctl stop phonghop",
		// The options keep the folder of an earlier restore under another name. Plain mv would move the data into it.
		"sudo mv -T --backup=numbered " + serviceDataDir + " " + renamedDataDir,
	},
	Restore:        "sudo phonghop-server restore --data " + serviceDataDir + " --old-data " + renamedDataDir + " BACKUPS",
	Start:          []string{"sudo systemctl start phonghop"},
	DefaultBackups: renamedDataDir + "/backups",
}

// CommandsFor returns the commands that restore the room in dataDir on this machine.
func CommandsFor(dataDir string) Commands {
	_, err := os.Stat("/run/systemd/system") // see sd_booted(3); the container image has the same data folder, and no systemd
	if err == nil && dataDir == serviceDataDir {
		return SystemdCommands
	}
	return Commands{Restore: "phonghop-server restore --data DATA --old-data OLD BACKUPS"}
}

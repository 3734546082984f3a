package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"os"
	"os/signal"
	"strings"
	"syscall"

	"github.com/alecthomas/kong"

	"phonghop/server/internal/app/service"
	"phonghop/server/internal/export/orgsheet"
	"phonghop/server/internal/files/ocr"
	"phonghop/server/internal/files/pdf"
	"phonghop/server/internal/officialdocs/signing"
	"phonghop/server/internal/ops/fileowner"
	"phonghop/server/internal/ops/logbuffer"
	"phonghop/server/internal/store/postgres"
	"phonghop/server/internal/store/sqlite"
	"phonghop/shared/release"
)

// version is set at link time to the output of packaging/version.sh.
var version = release.Version

func programVersion() string { return "phonghop-server " + version }

type cli struct {
	Config kong.ConfigFlag `help:"Also read settings from this JSON file. Keys are flag names: {\"data\": \"/var/lib/phonghop\"}." placeholder:"FILE" env:"PHONGHOP_CONFIG"`

	Serve           serveCommand           `cmd:"" help:"Run the server. The first start on an empty data folder creates the room."`
	Demo            demoCommand            `cmd:"" help:"Create a sample room in a new data folder, and print its PINs."`
	Setup           setupCommand           `cmd:"" help:"Create the room and its first secretary on a newly installed server."`
	Unlock          unlockCommand          `cmd:"" help:"Give a locked-out administrator a temporary PIN, while the server runs."`
	AllowInstallers allowInstallersCommand `cmd:"" name:"allow-installers" help:"Name the app's installers that administrators may upload. It replaces the previous list."`
	AddRoom         addRoomCommand         `cmd:"" name:"add-room" help:"Add a room to a cluster's PostgreSQL database."`
	SetHost         setHostCommand         `cmd:"" name:"set-host" help:"Set or remove the host name by which clients reach a room of a cluster."`
	Backup          backupCommand          `cmd:"" help:"Write an encrypted backup into one file, also while the server runs."`
	RecordBackup    recordBackupCommand    `cmd:"" name:"record-backup" help:"Record that a PostgreSQL database has just been backed up, so that administrators see it."`
	Restore         restoreCommand         `cmd:"" help:"Restore a backup into an empty data folder, or check it."`
	BackupKey       backupKeyCommand       `cmd:"" name:"backup-key" help:"Show, confirm or replace the recovery key that decrypts the backups."`
	VerifyVote      verifyVoteCommand      `cmd:"" name:"verify-vote" help:"Recount a secret vote from its ballot list, and verify every signature."`
	VerifyLog       verifyLogCommand       `cmd:"" name:"verify-log" help:"Check that the logs are unchanged, and that the stored meetings, documents and ballots match them."`
	VerifyArchive   verifyArchiveCommand   `cmd:"" name:"verify-archive" help:"Check an exported ZIP file offline: its checksums, event logs and secret ballots."`
	Doctor          doctorCommand          `cmd:"" help:"Check the server and its host, and suggest fixes."`
	Health          healthCommand          `cmd:"" help:"Exit with status 0 if the local server is healthy. For containers and watchdogs."`
	Version         versionCommand         `cmd:"" help:"Print the version."`

	SystemCommands
}

type versionCommand struct{}

// Run prints the program's version.
func (versionCommand) Run(out io.Writer) error {
	_, err := fmt.Fprintln(out, programVersion())
	return err
}

func main() {
	if pdf.IsWorker(os.Args) {
		os.Exit(pdf.WorkerMain(append(signing.Jobs, orgsheet.ReadJob)...))
	}
	if ocr.IsWorker(os.Args) {
		os.Exit(ocr.WorkerMain())
	}
	os.Exit(run(os.Args[1:], os.Stdout, os.Stderr))
}

// run runs the command line until it finishes or SIGINT or SIGTERM arrives, and returns the exit status.
func run(args []string, out, errOut io.Writer) (code int) {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	return runWithContext(ctx, args, out, errOut)
}

func runWithContext(ctx context.Context, args []string, out, errOut io.Writer) (code int) {
	var c cli
	exited := -1

	parser, err := kong.New(&c,
		kong.Name("phonghop-server"),
		kong.Description("The server of a paperless meeting room.\n\nA first room:  phonghop-server serve --data ./data\nA sample:      phonghop-server demo --data ./sample && phonghop-server serve --data ./sample"),
		kong.Resolvers(kong.ResolverFunc(flagValueFromServiceEnvFile)),
		kong.Configuration(loadConfigFile, service.DefaultSettingsPath()),
		kong.UsageOnError(), kong.ConfigureHelp(kong.HelpOptions{Compact: true}),
		kong.Writers(out, errOut), kong.Exit(func(code int) { exited = code }),
		kong.BindTo(out, (*io.Writer)(nil)),
		kong.ExplicitGroups([]kong.Group{
			{Key: "first", Title: "First start (asked for in the terminal when they are not given)"},
			{Key: "net", Title: "Network"},
			{Key: "cluster", Title: "Cluster timeouts (nodes may use different values)"},
			{Key: "acme", Title: "ACME certificates"},
			{Key: "audit", Title: "Audit log (optional)"},
			{Key: "mail", Title: "E-mail and webhooks (optional)"},
		}),
	)
	if err != nil {
		_, _ = fmt.Fprintln(errOut, err)
		return 2
	}

	parsed, err := parser.Parse(args)
	if exited >= 0 {
		return exited
	}

	if err != nil {
		parser.FatalIfErrorf(err)
		return 2
	}

	parsed.BindTo(ctx, (*context.Context)(nil))
	logHandler := logbuffer.New(slog.NewTextHandler(errOut, nil))
	parsed.Bind(slog.New(logHandler))

	err = runSelectedCommand(parsed)
	if errors.Is(err, errChecksFailed) {
		return 1
	} else if err != nil {
		_, _ = fmt.Fprintf(errOut, "phonghop-server: %s\n", errorWithHint(err))
		return 1
	}

	return 0
}

func runSelectedCommand(parsed *kong.Context) error {
	if err := checkDataDirFlags(parsed); err != nil {
		return err
	}

	err := parsed.Run()
	return errors.Join(err, returnFilesToService(parsed))
}

// returnFilesToService gives the installed service the files that a command of root has created in its data folder. It
// leaves other data folders alone, because there root may be the server's usual user.
func returnFilesToService(parsed *kong.Context) error {
	for _, flag := range parsed.Flags() {
		dir, _ := parsed.FlagValue(flag).(string)
		if flag.Name != "data" || dir == "" || dir != service.DefaultDataDir() {
			continue
		}

		err := fileowner.Inherit(dir, dir)
		if err != nil && !errors.Is(err, os.ErrNotExist) {
			return fmt.Errorf("give the files in %s to the service's user: %w", dir, err)
		}
	}

	return nil
}

// checkDataDirFlags calls checkDataDirFormat for each flag that names a data folder.
func checkDataDirFlags(parsed *kong.Context) error {
	for _, flag := range parsed.Flags() {
		if dir, _ := parsed.FlagValue(flag).(string); flag.Name == "data" || flag.Name == "from" {
			if err := checkDataDirFormat(dir); err != nil {
				return err
			}
		}
	}
	return nil
}

// checkDataDirFormat refuses a data folder of a build before version 0.1.0, without changing it. Call it before the
// folder is opened. dir may be empty.
func checkDataDirFormat(dir string) error {
	if dir != "" && (sqlite.IsPreReleaseFormat(dir) || postgres.HasPreReleaseMarkerFile(dir)) {
		return fmt.Errorf("%s: %w", dir, sqlite.ErrPreReleaseFormat)
	}
	return nil
}

// loadConfigFile reads a JSON settings file whose keys are flag names. Unlike kong's own loader, it accepts mail-from
// as well as mail_from.
func loadConfigFile(r io.Reader) (kong.Resolver, error) {
	var given map[string]any
	if err := json.NewDecoder(r).Decode(&given); err != nil {
		return nil, err
	}

	return kong.ResolverFunc(func(_ *kong.Context, _ *kong.Path, f *kong.Flag) (any, error) {
		if v, ok := given[f.Name]; ok {
			return v, nil
		}
		return given[strings.ReplaceAll(f.Name, "-", "_")], nil
	}), nil
}

var errSetupFlagsMissing = errors.New(
	"the data directory has no room yet, and there is no terminal to prompt on: pass --room, --secretary and --pin on the first start",
)

package main

import (
	"context"
	"io"

	"phonghop/server/internal/app/service"
)

// SystemCommands holds the Windows-specific commands.
type SystemCommands struct {
	Service struct {
		Install installCommand `cmd:"" help:"Install the service, open the firewall, and start it."`
		Remove  removeCommand  `cmd:"" help:"Stop and remove the service. The room's data is kept."`
		Run     runCommand     `cmd:"" hidden:"" help:"Run as a service. Used by Windows."`
	} `cmd:"" help:"Manage the Windows service. Needs administrator rights."`
}

type (
	installCommand struct{}
	removeCommand  struct{}
	runCommand     struct{}
)

// Run installs the Windows service.
func (installCommand) Run(ctx context.Context, out io.Writer) error { return service.Install(ctx, out) }

// Run uninstalls the Windows service.
func (removeCommand) Run(ctx context.Context, out io.Writer) error { return service.Remove(ctx, out) }

// Run runs the server as a Windows service. The settings come from the service's configuration file.
func (runCommand) Run() error {
	return service.Run(func(ctx context.Context, out io.Writer) int { return runWithContext(ctx, []string{"serve"}, out, out) })
}

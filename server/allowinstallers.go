package main

import (
	"fmt"
	"io"
	"path/filepath"
	"strings"

	"phonghop/server/internal/web/installers"
)

type allowInstallersCommand struct {
	Files   []string `arg:"" help:"The release's SHA256SUMS, or installers that you trust, or both." type:"existingfile"`
	DataDir string   `name:"data" help:"The server's data folder. In a cluster: DIR/rooms/NAME on the node that serves the room." required:"" type:"existingdir" placeholder:"DIR" env:"PHONGHOP_DATA"`
}

// Run replaces the list of allowed installers, and prints it. The server reads the list at each upload.
func (c allowInstallersCommand) Run(out io.Writer) error {
	var list strings.Builder
	for _, file := range c.Files {
		sums, err := installers.ReadChecksums(file)
		if err != nil {
			return err
		}
		if len(sums) == 0 {
			return fmt.Errorf("%s is neither an installer of the app nor a checksum file that lists one", file)
		}
		for _, sum := range sums {
			list.WriteString(sum.String() + "\n")
		}
	}

	if err := writeForServer(filepath.Join(c.DataDir, installers.AllowlistFile), list.String()); err != nil {
		return err
	}

	_, err := fmt.Fprintf(out, "Administrators can now upload these files, and no others, on the page /installers:\n%s", list.String())
	return err
}

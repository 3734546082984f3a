package office

import (
	"log/slog"
	"os"
	"os/exec"

	"phonghop/server/internal/files/sandbox"
)

// Capabilities reports which external conversion tools are available.
type Capabilities struct {
	LibreOffice    bool
	HasHEICDecoder bool // libheif's decoder
	HasSandbox     bool // bubblewrap: no network and no access to tenant files
	LacksSandbox   bool // the sandbox is required and does not work, so LibreOffice and libheif do not run
	HasFaketime    bool // date fields show the file's save date
	HasCarlitoFont bool // Carlito, the substitute for Calibri
}

// Capabilities returns the tools that the converter found when it was opened.
func (c *Converter) Capabilities() Capabilities {
	return Capabilities{
		LibreOffice:    c.libreOfficePath != "",
		HasHEICDecoder: c.heicDecoderPath != "",
		HasSandbox:     c.sandbox.bwrapPrefix != nil,
		LacksSandbox:   c.sandbox.lacksSandbox,
		HasFaketime:    c.sandbox.faketimePath != "",
		HasCarlitoFont: c.installedFonts == nil || c.installedFonts["carlito"],
	}
}

// DetectCapabilities returns the tools that a converter would find on this machine.
func DetectCapabilities() Capabilities {
	c := &Converter{libreOfficePath: findLibreOffice(), heicDecoderPath: findHEICDecoder()}
	c.sandbox = newRunner(os.TempDir(), sandbox.Optional, slog.New(slog.DiscardHandler))
	c.installedFonts = listFontFamilies(exec.Command("fc-list", ":", "family")) //nolint:noctx // exits immediately
	return c.Capabilities()
}

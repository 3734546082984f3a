package office

import (
	"log/slog"
	"os"
	"os/exec"
)

// Capabilities reports which external conversion tools are available.
type Capabilities struct {
	LibreOffice bool
	HEIC        bool // libheif's decoder
	Sandbox     bool // bubblewrap: no network and no access to tenant files
	Faketime    bool // date fields show the file's save date
	Fonts       bool // Carlito, the substitute for Calibri
}

// Capabilities returns the tools that the converter found when it was opened.
func (c *Converter) Capabilities() Capabilities {
	return Capabilities{
		LibreOffice: c.program != "", HEIC: c.heic != "", Sandbox: c.sandbox.bwrap != nil, Faketime: c.sandbox.faketime != "",
		Fonts: c.fonts == nil || c.fonts["carlito"],
	}
}

// DetectCapabilities returns the tools that a converter would find on this machine.
func DetectCapabilities() Capabilities {
	c := &Converter{program: findLibreOffice(), heic: findHEICDecoder(), sandbox: newSandbox(os.TempDir(), slog.New(slog.DiscardHandler))}
	c.fonts = listFontFamilies(exec.Command("fc-list", ":", "family")) //nolint:noctx // exits immediately
	return c.Capabilities()
}

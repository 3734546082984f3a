// Package fonts embeds the project's fonts: Tinos for official documents (metric-compatible with Times New Roman, with
// full Vietnamese coverage), Noto Sans for screens and slides, and Arimo (metric-compatible with Arial) for uploaded
// documents that do not embed their fonts. All are under the SIL Open Font License 1.1; see OFL.txt or [License].
//
// Each slice is a complete TrueType file. The slices are shared and must not be modified.
package fonts

import (
	_ "embed" // the font files below
)

// Tinos, for documents in the Decree 30/2020 format.
var (
	// TinosRegular is used for body text.
	//go:embed Tinos-Regular.ttf
	TinosRegular []byte

	// TinosBold is used for headings and names.
	//go:embed Tinos-Bold.ttf
	TinosBold []byte

	// TinosItalic is used for the place and date.
	//go:embed Tinos-Italic.ttf
	TinosItalic []byte

	// TinosBoldItalic is used for the label "Nơi nhận:".
	//go:embed Tinos-BoldItalic.ttf
	TinosBoldItalic []byte
)

// Noto Sans, for screens and slides. merge.py has added Khmer and common symbols to these files, and removed the hinting.
var (
	// NotoSansRegular is used for UI text.
	//go:embed NotoSans-Regular.ttf
	NotoSansRegular []byte

	// NotoSansBold is used for titles and buttons.
	//go:embed NotoSans-Bold.ttf
	NotoSansBold []byte
)

// Arimo substitutes for Arial and Helvetica. Only the server uses it.
var (
	// ArimoRegular is the regular face.
	//go:embed Arimo-Regular.ttf
	ArimoRegular []byte

	// ArimoBold is the bold face.
	//go:embed Arimo-Bold.ttf
	ArimoBold []byte

	// ArimoItalic is the italic face.
	//go:embed Arimo-Italic.ttf
	ArimoItalic []byte

	// ArimoBoldItalic is the bold italic face.
	//go:embed Arimo-BoldItalic.ttf
	ArimoBoldItalic []byte
)

// License is the licence text that must be distributed with the fonts.
//
//go:embed OFL.txt
var License string

// Package translations embeds the UI text, one flat JSON file per language, with Vietnamese as the source. It does not
// import Fyne; the client's i18n package reads it.
//
// {0}, {1}, ... are placeholders for values. Keys ending in ".one" and ".other" are the singular and plural forms,
// which are identical in Vietnamese. Keys under "fyne." are Fyne's own strings.
package translations

import _ "embed" // the files below

// Vietnamese is the source language: one JSON object of NFC strings.
//
//go:embed vi.json
var Vietnamese []byte

// English has the same keys as Vietnamese.
//
//go:embed en.json
var English []byte

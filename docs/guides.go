//go:build !no_desk

package docs

import "embed"

// Guides holds the files vi/*.md. Package images has their pictures.
//
//go:embed vi/*.md
var Guides embed.FS

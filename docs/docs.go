// Package docs embeds the Vietnamese user guides, so that the client's help shows the same files as the documentation.
package docs

import "embed"

// Guides holds the files vi/*.md. Package images has their pictures.
//
//go:embed vi/*.md
var Guides embed.FS

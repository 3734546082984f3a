// Package images embeds the pictures of the user guides. The server sends them to the client's help, so that they do not
// enlarge the browser client. `make pictures` takes them.
package images

import "embed"

// Files holds the files *.png.
//
//go:embed *.png
var Files embed.FS

//go:build no_desk

package docs

import "embed"

// Guides holds only the guides for members and chairs, so that their browsers download less.
//
//go:embed vi/dai-bieu.md vi/chu-tri.md vi/dang-nhap.md vi/tai-khoan-co-quan.md vi/lay-y-kien.md vi/thu-vien.md vi/ky-so.md
var Guides embed.FS

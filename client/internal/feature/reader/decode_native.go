//go:build !js

package reader

import (
	"image"
)

// decode decodes an image to RGBA.
func decode(data []byte) (*image.RGBA, error) { return decodeInGo(data) }

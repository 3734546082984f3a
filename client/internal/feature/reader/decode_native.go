//go:build !js

package reader

import (
	"image"
)

// decodeImage decodes an image to RGBA.
func decodeImage(data []byte) (*image.RGBA, error) { return decodeInGo(data) }

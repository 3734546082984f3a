package render

import (
	"image/color"
	"testing"

	"phonghop/assets/icons"
)

func TestIconCacheReusesImagesAndStaysBounded(t *testing.T) {
	black := cachedIcon(icons.X, color.Black, 48, 48)
	if cachedIcon(icons.X, color.NRGBA{A: 255}, 48, 48) != black {
		t.Error("the same icon was drawn again")
	}
	if cachedIcon(icons.X, color.White, 48, 48) == black || cachedIcon(icons.Copy, color.Black, 48, 48) == black {
		t.Error("another colour or icon got the cached image")
	}

	for width := range 40 {
		cachedIcon(icons.X, color.Black, 200+width, 200)
	}

	held := 0
	for _, img := range iconCache.images {
		held += len(img.Pix)
	}

	if held > maxIconCacheBytes {
		t.Errorf("the cache holds %d bytes, want at most %d", held, maxIconCacheBytes)
	}
}

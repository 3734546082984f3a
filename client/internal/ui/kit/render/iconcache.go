package render

import (
	"image"
	"image/color"
	"sync"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/kit/theme"
)

// maxIconCacheBytes holds about 200 icons at a pixel ratio of 2.
const maxIconCacheBytes = 2 << 20

type iconKey struct {
	name          icons.Name
	rgba          [4]uint32
	width, height int
}

// iconCache exists because Fyne asks for all icons of a screen again whenever the screen is refreshed.
var iconCache = struct {
	sync.Mutex
	images map[iconKey]*image.RGBA
	bytes  int
}{images: map[iconKey]*image.RGBA{}}

// cachedIcon is like theme.DrawIcon, but the result is shared and must not be modified.
func cachedIcon(name icons.Name, c color.Color, width, height int) *image.RGBA {
	r, g, b, a := c.RGBA()
	key := iconKey{name: name, rgba: [4]uint32{r, g, b, a}, width: width, height: height}
	iconCache.Lock()
	defer iconCache.Unlock()

	img, ok := iconCache.images[key]
	if !ok {
		img = theme.DrawIcon(name, c, width, height)
		iconCache.bytes += len(img.Pix)
		if iconCache.bytes > maxIconCacheBytes {
			clear(iconCache.images)
			iconCache.bytes = len(img.Pix)
		}
		iconCache.images[key] = img
	}

	return img
}

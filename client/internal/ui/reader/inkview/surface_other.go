//go:build !js

package inkview

// newOwnSurface returns the surface for a stroke of this user.
func newOwnSurface(v *View) surface { return newTileSurface(v) }

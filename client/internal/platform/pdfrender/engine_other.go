//go:build !js

package pdfrender

// New returns nil, because native clients show the server's page images.
func New() Engine { return nil }

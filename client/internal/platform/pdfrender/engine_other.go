//go:build !js

package pdfrender

// Start returns nil, because native clients show the server's page images.
func Start() Engine { return nil }

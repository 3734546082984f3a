package main

import "testing"

func TestPublicURLIsAnHTTPSOrigin(t *testing.T) {
	for value, want := range map[string]string{
		"https://hop.example.vn/":     "https://hop.example.vn",
		"https://hop.example.vn:8443": "https://hop.example.vn:8443",
		"hop.example.vn":              "",
		"http://hop.example.vn":       "",
		"https://example.vn/hop":      "",
		"https://an@hop.example.vn":   "",
		"https://hop.example.vn?a":    "",
	} {
		if got, err := parsePublicURL(value); got != want || (err == nil) != (want != "") {
			t.Errorf("parsePublicURL(%q) = %q, %v", value, got, err)
		}
	}
}

package main

import (
	"bytes"
	"slices"
	"strings"
	"testing"

	cdx "github.com/CycloneDX/cyclonedx-go"
)

func TestSBOMListsEveryComponent(t *testing.T) {
	linked, err := allLinkedPackages()
	if err != nil {
		t.Fatal(err)
	}

	var out bytes.Buffer
	if err := writeSBOM(&out, "1.2.3", linked); err != nil {
		t.Fatal(err)
	}

	for _, part := range []string{
		`"specVersion": "1.6"`,
		`"version": "1.2.3"`,
		"pkg:golang/stdlib@1.",
		`"pdfium.wasm"`,
		`"FreeType"`,
		`"Tinos-Regular.ttf"`,
	} {
		if !strings.Contains(out.String(), part) {
			t.Errorf("the SBOM lacks %s", part)
		}
	}

	if strings.Contains(out.String(), "chromedp") {
		t.Error("the SBOM lists a module that only tests use")
	}

	var bom cdx.BOM
	if err := cdx.NewBOMDecoder(&out, cdx.BOMFileFormatJSON).Decode(&bom); err != nil {
		t.Fatal(err)
	}

	for _, p := range linked {
		if !p.Module.Main &&
			!slices.ContainsFunc(*bom.Components, func(c cdx.Component) bool {
				return c.Name == p.Module.Path && c.Version == p.Module.Version
			}) {
			t.Errorf("the SBOM lacks the module of %s", p.ImportPath)
		}
	}
}

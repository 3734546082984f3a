package main

import (
	"context"
	"crypto/sha256"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	cdx "github.com/CycloneDX/cyclonedx-go"
)

// bundledLibraryPattern matches the headings in the notice of an embedded binary. Each names a library inside it.
var bundledLibraryPattern = regexp.MustCompile(`(?m)^--- ([^,\n]+) ---$`)

// writeSBOM writes a CycloneDX 1.6 document that lists the Go version, the modules, and the embedded fonts and binaries
// of all programs. It has no time stamp or serial number, so that the packages stay reproducible.
func writeSBOM(out io.Writer, version string, linked []goListPackage) error {
	goVersion, err := exec.CommandContext(context.Background(), "go", "env", "GOVERSION").Output()
	if err != nil {
		return err
	}

	components := []cdx.Component{moduleComponent("stdlib", strings.TrimSpace(strings.TrimPrefix(string(goVersion), "go")))}
	for _, p := range linked {
		if !p.Module.Main {
			components = append(components, moduleComponent(p.Module.Path, p.Module.Version))
		} else if len(licenceDirs(p)) > 0 { // third-party files that were copied into this module
			components = append(components, cdx.Component{Type: cdx.ComponentTypeLibrary, BOMRef: p.ImportPath, Name: p.ImportPath})
		}

		for _, file := range p.EmbedFiles {
			embedded, err := embeddedComponents(p, file)
			if err != nil {
				return err
			}
			components = append(components, embedded...)
		}
	}

	slices.SortFunc(components, func(a, b cdx.Component) int { return strings.Compare(a.BOMRef, b.BOMRef) })
	components = slices.CompactFunc(components, func(a, b cdx.Component) bool { return a.BOMRef == b.BOMRef })
	bom := cdx.NewBOM()

	bom.Metadata = &cdx.Metadata{Component: &cdx.Component{
		Type:     cdx.ComponentTypeApplication,
		BOMRef:   "phonghop",
		Name:     "phonghop",
		Version:  version,
		Licenses: &cdx.Licenses{{License: &cdx.License{ID: "Apache-2.0"}}},
	}}

	bom.Components = &components
	return cdx.NewBOMEncoder(out, cdx.BOMFileFormatJSON).SetPretty(true).EncodeVersion(bom, cdx.SpecVersion1_6)
}

// moduleComponent has the package URL by which vulnerability scanners look a module up.
func moduleComponent(module, version string) cdx.Component {
	purl := "pkg:golang/" + module + "@" + strings.ReplaceAll(version, "+", "%2B")
	return cdx.Component{Type: cdx.ComponentTypeLibrary, BOMRef: purl, Name: module, Version: version, PackageURL: purl}
}

// embeddedComponents returns the component of an embedded font or binary, and nothing for other files.
func embeddedComponents(p goListPackage, file string) ([]cdx.Component, error) {
	notices, err := componentsOfEmbeddedFile(filepath.Join(p.Dir, file))
	if err != nil || len(notices) == 0 {
		return nil, err
	}

	data, err := os.ReadFile(filepath.Join(p.Dir, file)) //nolint:gosec // a file of a linked module
	if err != nil {
		return nil, err
	}

	c := cdx.Component{
		Type:   cdx.ComponentTypeFile,
		BOMRef: path.Join(p.ImportPath, file),
		Name:   path.Base(file),
		Hashes: &[]cdx.Hash{{Algorithm: cdx.HashAlgoSHA256, Value: fmt.Sprintf("%x", sha256.Sum256(data))}},
	}

	var bundled []cdx.Component
	for _, m := range bundledLibraryPattern.FindAllStringSubmatch(notices[0].noticeTexts[0], -1) {
		if !strings.HasPrefix(m[1], "end of ") {
			bundled = append(bundled, cdx.Component{Type: cdx.ComponentTypeLibrary, Name: m[1]})
		}
	}

	if len(bundled) > 0 {
		c.Components = &bundled
	}

	return []cdx.Component{c}, nil
}

// Command notices writes the copyright notices and licences of everything in the released programs to one file, and
// the same components to a CycloneDX software bill of materials (SBOM). It fails if a licence is missing:
//
//	notices NOTICES SBOM VERSION
//
// It asks go list what is linked on each platform and reads the texts from the modules. Fonts provide their own.
// Embedded binaries without a notice have one in the texts directory.
package main

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"runtime"
	"slices"
	"strings"
)

func main() {
	if len(os.Args) != 4 {
		fmt.Fprintln(os.Stderr, "notices NOTICES SBOM VERSION")
		os.Exit(2)
	}
	if err := writeFiles(os.Args[1], os.Args[2], os.Args[3]); err != nil {
		fmt.Fprintln(os.Stderr, "notices:", err)
		os.Exit(1)
	}
}

func writeFiles(noticesFile, sbomFile, version string) error {
	linked, err := allLinkedPackages()
	if err != nil {
		return err
	}

	var notices, sbom bytes.Buffer
	if err := writeNotices(&notices, linked); err != nil {
		return err
	}
	if err := writeSBOM(&sbom, version, linked); err != nil {
		return err
	}

	return errors.Join(os.WriteFile(noticesFile, notices.Bytes(), 0o644), os.WriteFile(sbomFile, sbom.Bytes(), 0o644)) //nolint:gosec // the files are public
}

// goListPackage is a package as reported by go list.
type goListPackage struct {
	ImportPath string
	Dir        string
	Standard   bool
	CgoFiles   []string
	EmbedFiles []string
	Module     *goListModule
}

type goListModule struct {
	Path, Version, Dir string
	Main               bool
}

// allLinkedPackages returns the non-standard packages of all programs on all platforms.
func allLinkedPackages() ([]goListPackage, error) {
	seen := map[string]bool{}
	var all []goListPackage
	for _, program := range []struct{ system, folder string }{
		{"linux/amd64", "server"}, {"linux/arm64", "server"}, {"windows/amd64", "server"}, {"darwin/arm64", "server"},
		{"js/wasm", "client"}, {"windows/amd64", "client"}, {runtime.GOOS + "/" + runtime.GOARCH, "client"},
	} {
		packages, err := listDeps(program.system, "phonghop/"+program.folder)
		if err != nil {
			return nil, err
		}
		for _, p := range packages {
			if !seen[p.ImportPath] && !p.Standard {
				all = append(all, p)
			}
			seen[p.ImportPath] = true
		}
	}

	slices.SortFunc(all, func(a, b goListPackage) int { return strings.Compare(a.ImportPath, b.ImportPath) })
	return all, nil
}

// listDeps returns a program's dependencies for a GOOS/GOARCH pair.
func listDeps(platform, program string) (all []goListPackage, err error) {
	goos, goarch, _ := strings.Cut(platform, "/")
	//nolint:gosec // fixed arguments
	cmd := exec.CommandContext(
		context.Background(),
		"go",
		"list",
		"-deps",
		"-json=ImportPath,Dir,Standard,CgoFiles,EmbedFiles,Module",
		program,
	)

	cmd.Env = append(os.Environ(), "GOOS="+goos, "GOARCH="+goarch, "CGO_ENABLED=1")
	var stderr bytes.Buffer
	cmd.Stderr = &stderr

	out, err := cmd.Output()
	if err != nil {
		return nil, fmt.Errorf("list %s for %s: %w\n%s", program, platform, err, stderr.String())
	}

	for d := json.NewDecoder(bytes.NewReader(out)); ; {
		var p goListPackage
		if err := d.Decode(&p); errors.Is(err, io.EOF) {
			return all, nil
		} else if err != nil {
			return nil, err
		}
		all = append(all, p)
	}
}

package main

import (
	"context"
	"embed"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"golang.org/x/image/font/sfnt"
)

// noticeFilesForEmbeddedBinaries holds the notices for embedded binaries that ship without a notice, by file name.
//
//go:embed texts
var noticeFilesForEmbeddedBinaries embed.FS

// noticeFilePattern matches the names of the files to collect. Each component needs at least one file that matches
// licenceFilePattern.
var (
	noticeFilePattern  = regexp.MustCompile(`(?i)^(un)?(licen[cs]e|copying|notice|copyright|patents|ofl)([-_.].*)?$`)
	licenceFilePattern = regexp.MustCompile(`(?i)^(un)?(licen[cs]e|copying|ofl)([-_.].*)?$`)
)

// thirdPartyComponent is a third-party work with its notices.
type thirdPartyComponent struct {
	name        string
	noticeTexts []string
}

// writeNotices writes the licence notices of all linked packages. If some packages have no notice, it returns an error
// that lists these packages.
func writeNotices(out io.Writer, linked []goListPackage) error {
	own, err := goStdlibComponent()
	parts := []thirdPartyComponent{own}

	missing := []error{err}
	folders := map[string][]string{}
	names := []string{} // by module: the directories in use
	for _, p := range linked {
		if p.Module == nil {
			missing = append(missing, fmt.Errorf("%s belongs to no module", p.ImportPath))
			continue
		}

		name := p.Module.Path + " " + p.Module.Version
		if p.Module.Main { // third-party code in our module has its licence in its own directory
			name = p.ImportPath
		}

		if own := licenceDirs(p); len(own) > 0 {
			if _, ok := folders[name]; !ok {
				names = append(names, name)
			}
			folders[name] = append(folders[name], own...)
		}

		for _, file := range p.EmbedFiles {
			more, err := componentsOfEmbeddedFile(filepath.Join(p.Dir, file))
			missing = append(missing, err)
			parts = append(parts, more...)
		}
	}

	for _, name := range names {
		p, err := readComponent(name, folders[name])
		missing = append(missing, err)
		parts = append(parts, p)
	}

	if err := errors.Join(missing...); err != nil {
		return err
	}

	return writeNoticesGroupedByText(out, parts)
}

// goStdlibComponent returns the Go standard library, which every program contains.
func goStdlibComponent() (thirdPartyComponent, error) {
	out, err := exec.CommandContext(context.Background(), "go", "env", "GOROOT", "GOVERSION").Output()
	if err != nil {
		return thirdPartyComponent{}, err
	}
	root, version, _ := strings.Cut(strings.TrimSpace(string(out)), "\n")
	return readComponent("Go "+version, []string{root})
}

// licenceDirs returns the directories to search for the licences of package p. They are the directories from the module
// root down to p, and the subdirectories that contain licensed C sources. For a package of this project, it returns
// only p's directory, and only if that directory has its own licence.
func licenceDirs(p goListPackage) []string {
	if p.Module.Main {
		if _, err := readComponent("", []string{p.Dir}); err != nil || p.Dir == p.Module.Dir {
			return nil
		}
		return []string{p.Dir}
	}

	out := []string{p.Module.Dir}
	for at := p.Dir; len(at) > len(p.Module.Dir); at = filepath.Dir(at) {
		out = append(out, at)
	}

	if len(p.CgoFiles) > 0 {
		below, _ := filepath.Glob(filepath.Join(p.Dir, "*", "LICEN*")) // the pattern is valid
		for _, file := range below {
			out = append(out, filepath.Dir(file))
		}
	}

	return out
}

// readComponent collects the notice files in the given directories. It returns an error if none of the files is a
// licence.
func readComponent(name string, folders []string) (thirdPartyComponent, error) {
	p := thirdPartyComponent{name: name}
	ok := false
	slices.Sort(folders)

	for _, folder := range slices.Compact(folders) {
		files, err := os.ReadDir(folder)
		if err != nil {
			return p, err
		}

		for _, f := range files {
			if f.IsDir() || !noticeFilePattern.MatchString(f.Name()) || filepath.Ext(f.Name()) == ".go" {
				continue
			}
			text, err := os.ReadFile(filepath.Join(folder, f.Name())) //nolint:gosec // a file of a linked module
			if err != nil {
				return p, err
			}
			p.noticeTexts = append(p.noticeTexts, string(text))
			ok = ok || licenceFilePattern.MatchString(f.Name())
		}
	}

	if !ok {
		return p, fmt.Errorf("%s has no licence: add its text or remove the dependency", name)
	}

	return p, nil
}

// componentsOfEmbeddedFile returns the notices of an embedded font or binary.
func componentsOfEmbeddedFile(file string) ([]thirdPartyComponent, error) {
	name := filepath.Base(file)
	switch strings.ToLower(filepath.Ext(name)) {
	case ".ttf", ".otf":
		return fontComponents(file)
	case ".wasm", ".so", ".dll", ".dylib", ".a", ".exe":
		text, err := noticeFilesForEmbeddedBinaries.ReadFile(path.Join("texts", strings.TrimSuffix(name, filepath.Ext(name))+".txt"))
		if errors.Is(err, fs.ErrNotExist) {
			return nil, fmt.Errorf("%s has no notice: add one to packaging/notices/texts", file)
		}
		return []thirdPartyComponent{{name: name, noticeTexts: []string{string(text)}}}, err
	}

	return nil, nil // text and images fall under the module's licence
}

// fontComponents returns the notices in a font's name table and the licence files next to it.
func fontComponents(file string) ([]thirdPartyComponent, error) {
	data, err := os.ReadFile(file) //nolint:gosec // a file of a linked module
	if err != nil {
		return nil, err
	}

	f, err := sfnt.Parse(data)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", file, err)
	}

	var words []string
	for _, id := range []sfnt.NameID{sfnt.NameIDCopyright, sfnt.NameIDTrademark, sfnt.NameIDLicense, sfnt.NameIDLicenseURL} {
		if s, err := f.Name(nil, id); err == nil && s != "" {
			words = append(words, s)
		}
	}

	licences, err := readComponent(filepath.Base(file), []string{filepath.Dir(file)})
	if own, _ := f.Name(nil, sfnt.NameIDLicense); err != nil && own == "" {
		return nil, err
	}

	return []thirdPartyComponent{
		{name: "The font " + filepath.Base(file), noticeTexts: append([]string{strings.Join(words, "\n")}, licences.noticeTexts...)},
	}, nil
}

// writeNoticesGroupedByText writes each distinct text once, under the names of all components that use it.
func writeNoticesGroupedByText(out io.Writer, components []thirdPartyComponent) error {
	var order []string
	of := map[string][]string{}
	for _, p := range components {
		for _, text := range p.noticeTexts {
			text = strings.TrimSpace(strings.ReplaceAll(text, "\r\n", "\n"))
			if _, ok := of[text]; !ok {
				order = append(order, text)
			}
			if !slices.Contains(of[text], p.name) {
				of[text] = append(of[text], p.name)
			}
		}
	}

	// The Mozilla Public License 2.0, section 3.2, requires telling recipients how to get the source code.
	const heading = "phonghop includes the following third-party software, under these licences.\n" +
		"To get the source code of a Go module that is named below, run: go mod download PATH@VERSION\n"
	if _, err := io.WriteString(out, heading); err != nil {
		return err
	}

	for _, text := range order {
		if _, err := fmt.Fprintf(out, "\n%s\n%s\n\n%s\n", strings.Repeat("=", 72), strings.Join(of[text], "\n"), text); err != nil {
			return err
		}
	}

	return nil
}

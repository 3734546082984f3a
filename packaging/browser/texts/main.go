// Command texts writes copies of the translation files that have only the texts which some Go files can name. The members' browser program
// embeds them, so that it does not download the texts of the desk and the server.
//
//	texts DIR < the paths of the Go files, one on each line
//
// It runs in the repository's root. It also writes DIR/overlay.json, for go build -overlay. That includes the overlay file which the
// environment variable OVERLAY names, because the go command takes only one.
package main

import (
	"encoding/json"
	"errors"
	"io"
	"log"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"strings"
)

func main() {
	log.SetFlags(0)
	if err := run(os.Args[1:], os.Stdin); err != nil {
		log.Fatal("texts: ", err)
	}
}

var literalPattern = regexp.MustCompile(`"([a-z][a-z0-9_.]*)"`)

// isNamed reports whether code with these string literals can name a key: as a whole, or by adding to a start that has a dot and ends at a
// dot or an underscore of the key.
func isNamed(key string, literals map[string]bool) bool {
	for i := strings.IndexByte(key, '.'); i >= 0 && i < len(key); i++ {
		isSeparator := key[i] == '.' || key[i] == '_'
		if isSeparator && (literals[key[:i+1]] || (literals[key[:i]] && strings.Contains(key[:i], "."))) {
			return true
		}
	}
	return literals[key]
}

func run(args []string, paths io.Reader) error {
	list, err := io.ReadAll(paths)
	if err != nil || len(args) != 1 || len(list) == 0 {
		return errors.Join(errors.New("usage: texts DIR < the paths of the Go files"), err)
	}

	literals := map[string]bool{}
	for path := range strings.FieldsFuncSeq(string(list), func(r rune) bool { return r == '\n' }) {
		source, err := os.ReadFile(path) //nolint:gosec // the build names the files
		if err != nil {
			return err
		}
		for _, match := range literalPattern.FindAllSubmatch(source, -1) {
			literals[string(match[1])] = true
		}
	}

	replace, err := readOverlay(os.Getenv("OVERLAY"))
	if err != nil {
		return err
	}

	for _, name := range []string{"vi.json", "en.json"} {
		original := filepath.Join("assets", "translations", name)
		replace[original] = filepath.Join(args[0], name)
		if err := filter(original, replace[original], literals); err != nil {
			return err
		}
	}
	return writeJSON(filepath.Join(args[0], "overlay.json"), map[string]any{"Replace": replace})
}

// readOverlay returns the replacements of an overlay file, or none if path is "".
func readOverlay(path string) (map[string]string, error) {
	overlay := struct{ Replace map[string]string }{map[string]string{}}
	if path == "" {
		return overlay.Replace, nil
	}

	data, err := os.ReadFile(path) //nolint:gosec // the build names the file
	if err != nil {
		return nil, err
	}
	err = json.Unmarshal(data, &overlay)
	return overlay.Replace, err
}

func filter(from, to string, literals map[string]bool) error {
	data, err := os.ReadFile(from) //nolint:gosec // a file of the repository
	if err != nil {
		return err
	}

	var texts map[string]string
	if err := json.Unmarshal(data, &texts); err != nil {
		return err
	}

	maps.DeleteFunc(texts, func(key, _ string) bool { return !isNamed(key, literals) })
	return writeJSON(to, texts)
}

func writeJSON(path string, value any) error {
	data, err := json.Marshal(value)
	if err != nil {
		return err
	}
	return os.WriteFile(path, data, 0o600) //nolint:gosec // the build names the folder
}

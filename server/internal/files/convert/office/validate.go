package office

import (
	"archive/zip"
	"errors"
	"fmt"
	"path"
	"strings"
)

var errNoSheet = errors.New("workbook has no sheets")

// validateWorkbook returns an error for a corrupt workbook, which LibreOffice would show as an empty page or with rows
// missing.
func validateWorkbook(file string) error {
	z, err := zip.OpenReader(file)
	if err != nil {
		return err
	}
	defer func() { _ = z.Close() }() // read-only

	parts := map[string]*zip.File{}
	for _, f := range z.File {
		parts[strings.ToLower(f.Name)] = f
	}

	sheets := 0
	for name, f := range parts {
		if path.Ext(name) != ".rels" {
			continue
		}

		data, err := readZipFile(f)
		if err != nil {
			return fmt.Errorf("%s: %w", name, err)
		}

		for needed, sheet := range requiredWorkbookParts(name, data) {
			f := parts[needed]
			if f == nil {
				return fmt.Errorf("%s is missing", needed)
			}

			content, err := readZipFile(f)
			if err != nil && !errors.Is(err, errPartTooLarge) {
				return fmt.Errorf("%s is damaged: %w", needed, err)
			}
			if err == nil && !isBalancedXML(content) {
				return fmt.Errorf("%s is damaged: its XML tags are not balanced", needed)
			}
			if sheet {
				sheets++
			}
		}
	}

	if sheets == 0 {
		return errNoSheet
	}

	return nil
}

// requiredWorkbookParts reads a workbook's relationships file and returns the archive parts that are needed to show
// all rows. The map key is the part's name. The value is true if the part is a sheet.
func requiredWorkbookParts(name string, relations []byte) map[string]bool {
	out := map[string]bool{}
	folder := path.Dir(path.Dir(name))
	m := &xmlEditor{data: relations}

	m.walk(func(e xmlToken) {
		if e.start == nil || e.start.Name.Local != "Relationship" || e.attr("TargetMode") == "External" {
			return
		}

		switch relType := path.Base(e.attr("Type")); relType {
		case "worksheet", "chartsheet", "sharedStrings", "officeDocument":
			target := strings.ToLower(strings.ReplaceAll(e.attr("Target"), `\`, "/"))
			if !strings.HasPrefix(target, "/") {
				target = path.Join(folder, target)
			}
			out[strings.TrimPrefix(target, "/")] = relType == "worksheet" || relType == "chartsheet"
		}
	})

	return out
}

// isBalancedXML reports whether data has at least one element and all elements are closed.
func isBalancedXML(data []byte) bool {
	m := &xmlEditor{data: data}
	depth := 0
	hasElement := false

	ok := m.walk(func(e xmlToken) {
		switch {
		case e.start != nil:
			depth++
			hasElement = true
		case e.endTagName != "":
			depth--
		}
	})

	return ok && hasElement && depth == 0
}

package doctor

import "phonghop/server/internal/document/convert/office"

// checkConverters checks that the converters for non-PDF files are installed and sandboxed.
func checkConverters(m office.Capabilities) Finding {
	const id = "office"
	var lacks []string
	for _, part := range []struct {
		name  string
		there bool
	}{{"faketime", m.Faketime}, {"Carlito", m.Fonts}, {"libheif", m.HEIC}} {
		if !part.there {
			lacks = append(lacks, part.name)
		}
	}
	switch {
	case !m.LibreOffice:
		return warning(id, "none", office.InstallCommand)
	case !m.Sandbox:
		return warning(id, "open")
	case len(lacks) > 0:
		return warning(id, "lacks", office.InstallCommand, lacks)
	}
	return good(id, "whole")
}

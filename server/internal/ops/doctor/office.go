package doctor

import "phonghop/server/internal/files/convert/office"

// checkConverters checks that the converters for non-PDF files are installed and sandboxed.
func checkConverters(tools office.Capabilities) Finding {
	const id = "office"
	var missing []string
	for _, part := range []struct {
		name      string
		installed bool
	}{{"faketime", tools.HasFaketime}, {"Carlito", tools.HasCarlitoFont}, {"libheif", tools.HasHEICDecoder}} {
		if !part.installed {
			missing = append(missing, part.name)
		}
	}

	switch {
	case tools.LacksSandbox:
		return failedFinding(id, "blocked")
	case !tools.LibreOffice:
		return warningFinding(id, "none", office.InstallCommand)
	case !tools.HasSandbox:
		return warningFinding(id, "open")
	case len(missing) > 0:
		return warningFinding(id, "lacks", office.InstallCommand, missing)
	}

	return okFinding(id, "whole")
}

package doctor

import "phonghop/server/internal/files/ocr"

// checkOCR checks that text recognition is installed and sandboxed.
func checkOCR(tools ocr.Capabilities) Finding {
	const id = "ocr"
	switch {
	case !tools.Tesseract:
		return warningFinding(id, "missing", ocr.InstallCommand)
	case tools.LacksSandbox:
		return failedFinding(id, "blocked")
	case !tools.HasVietnamese:
		return warningFinding(id, "no_vietnamese", ocr.InstallCommand)
	case !tools.HasSandbox:
		return warningFinding(id, "no_sandbox")
	}

	return okFinding(id, "ready")
}

func (c Config) ocrCapabilities() ocr.Capabilities {
	if c.Live == nil {
		return ocr.DetectCapabilities()
	}
	return c.Live.OCRCapabilities
}

package document

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"phonghop/server/internal/document/textcheck"
	"phonghop/shared/protocol"
)

// Conversion is the result of converting a file to PDF.
type Conversion struct {
	PDF           string   // path; the file is deleted when the Converter's callback returns
	ReplacedFonts []string // fonts that were substituted
	// LegacyTextConverted means that text in a pre-Unicode encoding (TCVN3, VNI) was converted to Unicode.
	LegacyTextConverted bool
	// SourceText is the text that the PDF must contain. It is empty if the format is not checked.
	SourceText []textcheck.Passage
	Omissions  []protocol.Omission
}

// ConversionWarnings describes how a converted document may differ from the uploaded file.
type ConversionWarnings struct {
	// ReplacedFonts lists fonts of the original file that were substituted. Line breaks may differ as a result.
	ReplacedFonts []string `json:"replaced_fonts,omitempty"`
	// LegacyTextConverted means that text in a pre-Unicode encoding (TCVN3, VNI) was converted to Unicode.
	LegacyTextConverted bool `json:"legacy_text_converted,omitempty"`
	// MissingText lists the first MaxMissingText places whose words or numbers are not all in the PDF.
	// MissingTextCount is the number of all such places.
	MissingText      []textcheck.Loss `json:"missing_text,omitempty"`
	MissingTextCount int              `json:"missing_text_count,omitempty"`
	// Omissions lists what the original file has and no PDF shows, such as comments.
	Omissions []protocol.Omission `json:"omissions,omitempty"`
}

// MaxMissingText limits ConversionWarnings.MissingText.
const MaxMissingText = 5

// maxComparedPages limits the comparison with the source, because the uploader waits for it.
const maxComparedPages = 500

// checkConversion compares the PDF with the text of its source. It skips the comparison if the PDF has more than
// maxComparedPages pages, or if the text of a page cannot be read completely.
func (s *Service) checkConversion(ctx context.Context, hash string, c Conversion) ConversionWarnings {
	warnings := ConversionWarnings{ReplacedFonts: c.ReplacedFonts, LegacyTextConverted: c.LegacyTextConverted, Omissions: c.Omissions}
	if len(c.SourceText) == 0 {
		return warnings
	}
	text, err := s.readAllText(ctx, hash)
	if err != nil {
		s.config.Log.Warn("converted document was not compared with its source", "document", hash, "error", err)
		return warnings
	}
	losses := textcheck.Compare(c.SourceText, text)
	warnings.MissingText, warnings.MissingTextCount = append(warnings.MissingText, losses[:min(len(losses), MaxMissingText)]...), len(losses)
	return warnings
}

// readAllText returns the text of a stored PDF that has no record yet. Each page is a separate job, so that readers of
// other documents do not wait for the whole file.
func (s *Service) readAllText(ctx context.Context, hash string) (string, error) {
	path, err := s.config.Blobs.Path(hash)
	if err != nil {
		return "", err
	}
	info, err := runJob(ctx, s.jobs, hash+"/compare", false, func(ctx context.Context) (Info, error) { return s.config.Renderer.Inspect(ctx, path) })
	if err != nil {
		return "", err
	}
	if info.PageCount() > maxComparedPages {
		return "", fmt.Errorf("it has more than %d pages", maxComparedPages)
	}
	var all strings.Builder
	for page := 1; page <= info.PageCount(); page++ {
		text, err := runJob(ctx, s.jobs, fmt.Sprintf("%s/compare/%d", hash, page), false, func(ctx context.Context) (Text, error) {
			return s.config.Renderer.Text(ctx, path, page)
		})
		if err != nil {
			return "", err
		}
		if text.Truncated {
			return "", errors.New("a page has too much text")
		}
		all.WriteString(text.String())
	}
	return all.String(), nil
}

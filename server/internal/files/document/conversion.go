package document

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"phonghop/server/internal/files/convert/textcheck"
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
	// GeneratedText is what the PDF may contain besides SourceText.
	GeneratedText textcheck.Generated
	Omissions     []protocol.Omission
}

// ConversionWarnings describes how a converted document may differ from the uploaded file.
type ConversionWarnings struct {
	// ReplacedFonts lists fonts of the original file that were substituted. Line breaks may differ as a result.
	ReplacedFonts []string `json:"replaced_fonts,omitempty"`
	// LegacyTextConverted means that text in a pre-Unicode encoding (TCVN3, VNI) was converted to Unicode.
	LegacyTextConverted bool `json:"legacy_text_converted,omitempty"`
	// MissingText lists the first MaxMissingText places where the PDF has added or lost words or numbers.
	// MissingTextCount is the number of all such places.
	MissingText      []textcheck.Difference `json:"missing_text,omitempty"`
	MissingTextCount int                    `json:"missing_text_count,omitempty"`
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

	pages, err := s.readAllText(ctx, hash)
	if err != nil {
		s.config.Log.Warn("converted document was not compared with its source", "document", hash, "error", err)
		return warnings
	}

	differences := textcheck.FindAdditions(c.SourceText, c.GeneratedText, pages) // first, because a changed figure looks right
	differences = append(differences, textcheck.Compare(c.SourceText, strings.Join(pages, ""))...)
	warnings.MissingText = append(warnings.MissingText, differences[:min(len(differences), MaxMissingText)]...)
	warnings.MissingTextCount = len(differences)

	return warnings
}

// readAllText returns the text of each page of a stored PDF that has no record yet. Each page is a separate job, so that
// readers of other documents do not wait for the whole file.
func (s *Service) readAllText(ctx context.Context, hash string) ([]string, error) {
	path, err := s.config.Blobs.Path(hash)
	if err != nil {
		return nil, err
	}

	info, err := runJob(ctx, s.jobs, hash+"/compare", false, func(ctx context.Context) (Info, error) {
		return s.config.Renderer.Inspect(ctx, path)
	})
	if err != nil {
		return nil, err
	}
	if info.PageCount() > maxComparedPages {
		return nil, fmt.Errorf("it has more than %d pages", maxComparedPages)
	}

	var pages []string
	for page := 1; page <= info.PageCount(); page++ {
		text, err := runJob(ctx, s.jobs, fmt.Sprintf("%s/compare/%d", hash, page), false, func(ctx context.Context) (Text, error) {
			return s.config.Renderer.Text(ctx, path, page)
		})
		if err != nil {
			return nil, err
		}
		if text.Truncated {
			return nil, errors.New("a page has too much text")
		}
		pages = append(pages, text.String())
	}

	return pages, nil
}

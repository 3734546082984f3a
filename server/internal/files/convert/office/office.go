// Package office converts office documents to PDF so that pages look as their authors saw them. [Converter] runs
// LibreOffice, if installed, with time and memory limits and a fresh profile for each run. Where the system allows it,
// a sandbox blocks access to the network and to tenant files.
package office

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"os"
	"path/filepath"
	"slices"
	"time"

	"phonghop/server/internal/files/convert/textcheck"
	"phonghop/server/internal/files/document"
	"phonghop/server/internal/files/sandbox"
	"phonghop/shared/protocol"
)

// runTimeout limits one run of LibreOffice.
const runTimeout = 2 * time.Minute

// vietnamZone is the time zone for dates in documents, regardless of the host's zone.
var vietnamZone = time.FixedZone("+07", 7*60*60)

// Converter converts files to PDF. It is safe for concurrent use.
type Converter struct {
	libreOfficePath string // path of LibreOffice; "" if not installed
	heicDecoderPath string // path of the HEIC decoder; "" if not installed
	sandbox         runner
	installedFonts  map[string]bool // installed families in lower case; nil if unknown
	dir             string
	imageConverter  ImageConverter
	prewarmer       prewarmer
	log             *slog.Logger
}

// ImageConverter converts photos and scans to PDF without LibreOffice. If the input file causes the failure, the error
// is a *document.Refusal.
type ImageConverter interface {
	FromImage(ctx context.Context, file, out string) error
}

// Open creates a Converter that works in dir. It deletes any previous contents of dir. If policy requires a sandbox and none
// works, the Converter refuses every file that needs LibreOffice or libheif with document.CodeSandboxUnavailable.
func Open(dir string, photos ImageConverter, policy sandbox.Policy, log *slog.Logger) (*Converter, error) {
	c := &Converter{
		libreOfficePath: findLibreOffice(),
		heicDecoderPath: findHEICDecoder(),
		dir:             dir,
		imageConverter:  photos,
		log:             log,
	}

	c.prewarmer.converter = c
	if err := removeAllWithRetry(dir); err != nil {
		return nil, err
	}
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return nil, err
	}
	if c.heicDecoderPath == "" {
		log.Warn("HEIC photos will be refused because libheif's heif-convert is not installed; on Debian: apt install libheif-examples")
	}

	if c.libreOfficePath == "" {
		log.Warn(
			"LibreOffice is not installed: Word, Excel and PowerPoint files are rejected; PDF files still work. On Debian: " +
				InstallCommand,
		)
	}

	if c.libreOfficePath != "" || c.heicDecoderPath != "" {
		c.sandbox = newRunner(dir, policy, log)
	}
	if c.libreOfficePath == "" {
		return c, nil
	}
	if err := writeFonts(filepath.Join(dir, "fonts")); err != nil {
		return nil, fmt.Errorf("prepare LibreOffice: %w", err)
	}
	if err := writeProfile(filepath.Join(dir, "profile")); err != nil {
		return nil, fmt.Errorf("prepare LibreOffice: %w", err)
	}

	c.installedFonts = c.sandbox.listInstalledFonts()
	return c, nil
}

// removeAllWithRetry deletes dir. It retries because a LibreOffice process of the previous server run may still be
// writing there.
func removeAllWithRetry(dir string) (err error) {
	for range 20 {
		if err = os.RemoveAll(dir); err == nil {
			break
		}
		time.Sleep(100 * time.Millisecond)
	}
	return err
}

// InstallCommand is the Debian command that installs the required tools.
const InstallCommand = "apt install --no-install-recommends libreoffice-writer-nogui libreoffice-calc-nogui libreoffice-impress-nogui bubblewrap faketime fonts-crosextra-carlito libheif-examples"

// Convert implements document.Converter.
func (c *Converter) Convert(ctx context.Context, file, name string, use func(document.Conversion) error) error {
	format, err := detectFormat(file)
	if err != nil {
		return err
	}
	if err := c.checkConvertible(format); err != nil {
		return err
	}

	work, err := os.MkdirTemp(c.dir, "run-")
	if err != nil {
		return err
	}
	defer func() { _ = os.RemoveAll(work) }() // the next startup removes leftovers

	if format == heic {
		if file, err = c.heicToJPEG(ctx, file, work); err != nil {
			return err
		}
	}

	if format == formatPhoto || format == heic {
		output := filepath.Join(work, "photo.pdf")
		if err := c.imageConverter.FromImage(ctx, file, output); err != nil {
			return err
		}
		return use(document.Conversion{PDF: output})
	}

	r := conversion{
		decoder:         newTextDecoder(),
		fileName:        fileNameField{name: name},
		usesCurrentDate: true,
		converter:       c,
		dir:             work,
		format:          format,
		savedAt:         lastSaveTime(file, format),
	}
	if err := r.copyInputFile(file); err != nil {
		return err
	}
	if err := r.prepareXML(); err != nil {
		return err
	}

	if err := r.toPDF(ctx); err != nil {
		return err
	}

	c.prewarmer.start() // warm up while this result is inspected
	if err := makeDeterministic(r.currentFilePath()); err != nil {
		return err
	}

	return use(r.result())
}

// checkConvertible refuses a format that cannot be converted, or not with the tools and the sandbox of this machine.
func (c *Converter) checkConvertible(format fileFormat) error {
	switch {
	case format == formatUnknown:
		return document.Refuse(document.CodeNotPDF, "unknown format")
	case format == formatEncrypted:
		return document.Refuse(document.CodeEncrypted, "an office file")
	case format == heic && c.heicDecoderPath == "":
		return document.Refuse(document.CodeHEICDecoderMissing, "heif-convert is not installed")
	case format != formatPhoto && format != heic && c.libreOfficePath == "":
		return document.Refuse(document.CodeLibreOfficeMissing, "LibreOffice is not installed")
	case format != formatPhoto && c.sandbox.lacksSandbox:
		return errNoSandbox
	}

	return nil
}

func (r *conversion) result() document.Conversion {
	return document.Conversion{
		PDF:                 r.currentFilePath(),
		ReplacedFonts:       r.converter.missingFonts(r.decoder.usedFonts),
		LegacyTextConverted: r.decoder.converted,
		SourceText:          r.sourceText,
		GeneratedText:       r.generatedText,
		Omissions:           r.omissions,
	}
}

// conversion is the state of one multi-step conversion. The current file is DIR/STEP/document.FORMAT.
type conversion struct {
	converter       *Converter
	dir             string
	format          fileFormat
	stepNumber      int
	savedAt         time.Time // from the file's metadata; zero if unknown
	usesCurrentDate bool      // the file may show the current date
	usedWarmProcess bool      // in the last step
	fileName        fileNameField
	decoder         *textDecoder
	omissions       omissionList
	sourceText      []textcheck.Passage // of the input of the last step
	generatedText   textcheck.Generated
}

func (r *conversion) currentFilePath() string { return r.pathFor(r.stepNumber, r.format) }

func (r *conversion) pathFor(step int, format fileFormat) string {
	return filepath.Join(r.dir, fmt.Sprintf("%d", step), "document."+format.extension())
}

// nextPath returns the output path of the next step and creates its directory.
func (r *conversion) nextPath(format fileFormat) (string, error) {
	path := r.pathFor(r.stepNumber+1, format)
	return path, os.MkdirAll(filepath.Dir(path), 0o700)
}

func (r *conversion) advanceStep(format fileFormat) {
	r.stepNumber++
	r.format = format
}

// copyInputFile copies the input file into the work directory.
func (r *conversion) copyInputFile(file string) (err error) {
	path, err := r.nextPath(r.format)
	if err != nil {
		return err
	}

	in, err := os.Open(file) //nolint:gosec // an uploaded file
	if err != nil {
		return err
	}
	defer func() { _ = in.Close() }() // read-only

	out, err := os.OpenFile(path, os.O_CREATE|os.O_WRONLY|os.O_EXCL, 0o600) //nolint:gosec // private work directory
	if err != nil {
		return err
	}

	_, err = io.Copy(out, in)
	r.advanceStep(r.format)
	return errors.Join(err, out.Close())
}

// intermediateFormats maps each format that this package cannot edit to an editable format. A file is first converted
// to the editable format and then to PDF.
var intermediateFormats = map[fileFormat]fileFormat{
	formatDOC: docx,
	rtf:       docx,
	wordXML:   docx,
	xls:       xlsx,
	excelXML:  xlsx,
	ods:       xlsx,
	ppt:       pptx,
}

// exportFilters maps formats to LibreOffice export filter names.
var exportFilters = map[fileFormat]string{docx: "MS Word 2007 XML", xlsx: "Calc MS Excel 2007 XML", pptx: "Impress MS PowerPoint 2007 XML"}

// toPDF runs all steps from the input file to the PDF.
func (r *conversion) toPDF(ctx context.Context) error {
	if to, needsConversion := intermediateFormats[r.format]; needsConversion {
		if err := r.convertToEditable(ctx, to); err != nil {
			return err
		}
	}

	if err := r.validateAndEditBeforeConversion(); err != nil {
		return err
	}

	return r.convert(ctx, "pdf", "pdf")
}

// convertToEditable converts the current file to DOCX, XLSX or PPTX.
func (r *conversion) convertToEditable(ctx context.Context, to fileFormat) error {
	if err := r.convert(ctx, to, string(to)+":"+exportFilters[to]); err != nil {
		return err
	}
	return r.repairEditable()
}

// repairEditable corrects what LibreOffice changed when it wrote the current file.
func (r *conversion) repairEditable() error {
	r.fileName.overwrite = true
	if r.format != docx {
		return nil
	}

	path, err := r.nextPath(docx)
	if err != nil {
		return err
	}

	from := r.currentFilePath()
	r.advanceStep(docx)
	return rewriteArchive(from, path, func(part string) func([]byte) []byte {
		if part == "word/settings.xml" {
			return useWord2003Layout
		}
		return nil
	})
}

// validateAndEditBeforeConversion validates the file. It also edits content that LibreOffice would silently change
// during conversion, so that the content stays as the author saw it.
func (r *conversion) validateAndEditBeforeConversion() error {
	if r.format == formatHTML {
		return r.prepareHTML()
	}

	if r.format == xlsx {
		if err := validateWorkbook(r.currentFilePath()); err != nil {
			return document.Refuse(document.CodeBroken, "%v", err)
		}
	}

	if r.format == docx && hasUnsupportedAltChunk(r.currentFilePath()) {
		return r.prepareWrappedHTML()
	}

	edit := r.partEditors()
	if edit == nil {
		return nil
	}

	path, err := r.nextPath(r.format)
	if err != nil {
		return err
	}

	found := findOmissions(r.currentFilePath(), r.format)
	err = r.decoder.run(func() error {
		r.omissions = slices.Clone(found) // the edits add to it
		return rewriteArchive(r.currentFilePath(), path, r.withDateDetection(edit))
	})
	if err != nil {
		return document.Refuse(document.CodeBroken, "%v", err)
	}

	r.advanceStep(r.format)
	r.sourceText = readSourceText(path, r.format)
	r.generatedText = readGeneratedText(path, r.format, r.sourceText)
	r.generatedText.Text = append(r.generatedText.Text, r.fileName.name)

	return nil
}

// partEditors returns a function that selects the edit for each part of the file, or nil if the format needs no edits.
func (r *conversion) partEditors() func(part string) func([]byte) []byte {
	switch r.format {
	case docx:
		return wordEditors(readWordStyles(r.currentFilePath()), r.fileName, r.decoder)
	case xlsx:
		recalculate := asksForRecalculation(r.currentFilePath())
		return r.scanCellFonts().addTranscodingToEditors(
			workbookPartEditors(r.savedAt, r.fileName.name, fitColumnWidths(r.currentFilePath()),
				func(sheet []byte) []byte {
					return editFormulas(sheet, recalculate, func(cell string) { r.omissions.add(protocol.OmittedValues, cell) })
				}),
		)
	case pptx:
		return presentationPartEditors(readSlideFonts(r.currentFilePath()), r.decoder)
	case odt, odp:
		return odfPartEditors(readODFStyles(r.currentFilePath()), r.decoder)
	}

	return nil
}

// convert runs LibreOffice to convert the current file to the given format. LibreOffice's exit status is unreliable, so
// the conversion counts as successful if the output file exists.
func (r *conversion) convert(ctx context.Context, to fileFormat, filter string) error {
	path, err := r.nextPath(to)
	if err != nil {
		return err
	}

	args := append(r.format.importOptions(), "--convert-to", filter, "--outdir", filepath.Dir(path), r.currentFilePath())
	output, err := r.converter.sandbox.run(ctx, r, args)
	if errors.Is(err, errTimeout) {
		return document.Refuse(document.CodeTimeout, "%v", err)
	}
	if ctx.Err() != nil {
		return context.Cause(ctx)
	}

	if info, statErr := os.Stat(path); statErr != nil || info.Size() == 0 {
		if r.usedWarmProcess { // the pre-warmed process may be at fault; retry with a new one
			r.usesCurrentDate = true
			return r.convert(ctx, to, filter)
		}
		if r.format == xls && isEncryptedWorkbook(r.currentFilePath()) {
			return document.Refuse(document.CodeEncrypted, "an Excel 97-2003 file")
		}
		r.converter.log.Info("LibreOffice produced no output", "kind", r.format, "error", err, "output", output)
		return document.Refuse(document.CodeBroken, "LibreOffice cannot read it")
	}

	r.advanceStep(to)
	return nil
}

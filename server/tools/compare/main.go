// Command compare uploads PDF and office files to the server's document service, and reports where the results differ
// from those of LibreOffice and Poppler (pdftotext, pdftoppm, pdfsig). README.md explains the report.
//
//	compare [-pages N] [-images FOLDER] [FILE or FOLDER ...]
//	compare -changes N [-images FOLDER] WORD FILE or FOLDER ...
//	compare -marks N WORD FILE or FOLDER ...
//
// With -changes, it instead checks the comparison of versions, with N single changes in each file. With -marks, it checks that marks
// follow their words into N revised versions of each file.
//
// Without arguments it uses the sample meeting's documents and the samples directory. It exits with 1 if a file differs
// for no known reason.
package main

import (
	"context"
	"embed"
	"errors"
	"flag"
	"fmt"
	"io"
	"io/fs"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"phonghop/server/internal/app/demodata"
	"phonghop/server/internal/files/ocr"
	"phonghop/server/internal/files/pdf"
)

func main() {
	if pdf.IsWorker(os.Args) {
		os.Exit(pdf.WorkerMain())
	}
	if ocr.IsWorker(os.Args) {
		os.Exit(ocr.WorkerMain())
	}

	var o options
	flag.IntVar(&o.maxPages, "pages", 3, "number of pages of each PDF file whose images are compared")
	flag.StringVar(&o.imageDir, "images", "", "folder for side-by-side images of the pages that differ, and for the converted files that differ")
	flag.IntVar(&o.changes, "changes", -1, "check the comparison of versions, with this many single changes in each Word file")
	flag.IntVar(&o.marks, "marks", 0, "check that marks follow their words, with this many revised versions of each Word file")

	flag.Parse()
	found, err := run(context.Background(), os.Stdout, o, flag.Args())
	switch {
	case err != nil:
		fmt.Fprintln(os.Stderr, "compare:", err)
		os.Exit(2)
	case found > 0:
		os.Exit(1)
	}
}

// options holds the flags. changes is negative unless the comparison of versions is checked.
type options struct {
	maxPages, changes, marks int
	imageDir                 string
}

// run compares the files and returns how many of them differ for no known reason.
func run(ctx context.Context, out io.Writer, o options, args []string) (unexplained int, err error) {
	dir, err := os.MkdirTemp("", "compare")
	if err != nil {
		return 0, err
	}
	defer os.RemoveAll(dir)

	if len(args) == 0 {
		if args, err = writeSamples(dir); err != nil {
			return 0, err
		}
	}

	files, err := findFiles(args)
	if err != nil {
		return 0, err
	}

	if o.imageDir != "" {
		if err := os.MkdirAll(o.imageDir, 0o750); err != nil {
			return 0, err
		}
	}

	// The first start compiles pdfium, which takes minutes on a busy machine.
	pool, err := pdf.NewPool(pdf.Config{CacheDir: compiledPDFiumCacheDir(dir), StartTimeout: 15 * time.Minute, Timeout: pageTimeout})
	if err != nil {
		return 0, err
	}
	defer func() { err = errors.Join(err, pool.Close()) }()

	uploader, err := newUploader(dir, pool)
	if err != nil {
		return 0, err
	}
	defer func() { err = errors.Join(err, uploader.close()) }()

	random := rand.New(rand.NewPCG(1, 1)) //nolint:gosec // the same changes in each run
	switch {
	case o.marks > 0:
		trial := markTrial{uploader: uploader, out: out, random: random}
		return trial.run(ctx, files, o.marks)
	case o.changes >= 0:
		trial := changeTrial{uploader: uploader, out: out, dir: dir, keepDir: o.imageDir, random: random}
		return trial.run(ctx, files, o.changes)
	}

	c := comparison{
		uploader:        uploader,
		ourRenderer:     pool,
		popplerRenderer: poppler{dir: dir},
		dir:             dir,
		maxPagesPerFile: o.maxPages,
		outputDir:       o.imageDir,
		report:          newReport(out),
	}

	for _, f := range files {
		differences, err := c.compareFile(ctx, f)
		if err != nil {
			return 0, fmt.Errorf("%s: %w", f, err)
		}
		if err := c.report.addFile(f, differences); err != nil {
			return 0, fmt.Errorf("%s: %w", f, err)
		}
	}

	return c.report.total.unexplained, c.report.printTotals()
}

// compiledPDFiumCacheDir returns the directory in which the compiled code of pdfium, the PDF engine, is cached between
// runs.
func compiledPDFiumCacheDir(fallback string) string {
	dir, err := os.UserCacheDir()
	if err != nil {
		dir = fallback
	}
	return filepath.Join(dir, "phonghop", "wasm")
}

// samplePDFs are fictional documents as produced by office software, signing software and copiers.
//
//go:embed samples
var samplePDFs embed.FS

// writeSamples writes samplePDFs and the sample meeting's documents to dir.
func writeSamples(dir string) (files []string, err error) {
	for _, d := range demodata.Documents() {
		path := filepath.Join(dir, d.Key+".pdf")
		f, err := os.Create(path) //nolint:gosec // in a temporary directory
		if err != nil {
			return nil, err
		}
		if err := errors.Join(d.WritePDF(f), f.Close()); err != nil {
			return nil, err
		}
		files = append(files, path)
	}

	return append(files, filepath.Join(dir, "samples")), os.CopyFS(dir, samplePDFs)
}

// officeExtensions lists the types of file that are compared with LibreOffice.
var officeExtensions = []string{".doc", ".docx", ".odp", ".ods", ".odt", ".ppt", ".pptx", ".rtf", ".xls", ".xlsx"}

// findFiles returns the files to compare, in order. Each argument is a file, which is returned as it is, or a directory,
// whose PDF and office files are returned.
func findFiles(args []string) (files []string, err error) {
	for _, a := range args {
		err := filepath.WalkDir(a, func(path string, d fs.DirEntry, err error) error {
			if err != nil || d.IsDir() {
				return err
			}

			extension := strings.ToLower(filepath.Ext(path))
			if path == a || extension == ".pdf" || slices.Contains(officeExtensions, extension) {
				files = append(files, path)
			}
			return nil
		})
		if err != nil {
			return nil, err
		}
	}

	if len(files) == 0 {
		return nil, errors.New("no PDF or office files found")
	}

	return files, nil
}

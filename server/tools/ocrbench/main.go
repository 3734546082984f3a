//go:build linux

// Command ocrbench compares the server's text recognition with plain Tesseract on the same page images, and prints the
// ratios of their word errors and CPU time.
//
//	ocrbench [-pages N] [-seed N] [-v] [FOLDER]
//
// It always simulates scans of text pages, ruled tables and rotated pages; each seed gives different ones. FOLDER adds
// real scans: each NAME.pdf needs a NAME.txt that contains its correct text, and may contain more. It exits with 1 if a
// target is missed.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"log/slog"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"time"

	"golang.org/x/sys/unix"

	"phonghop/server/internal/files/document"
	"phonghop/server/internal/files/ocr"
	"phonghop/server/internal/files/pdf"
	"phonghop/server/internal/files/sandbox"
)

// Targets.
const (
	maxErrorRatio       = 0.8
	maxCPURatio         = 1.2
	minNumbersRead      = 0.95
	maxRotatedErrorRate = 0.05
)

// scan is a page image with its correct text.
type scan struct {
	name  string
	size  document.Size
	image document.Image
	words []string
}

// result is what one program read on a set of pages.
type result struct {
	errors, words int
	cpu           time.Duration
}

func (r result) errorRate() float64 { return float64(r.errors) / float64(max(r.words, 1)) }

type benchmark struct {
	dir     string
	engine  *ocr.Engine
	verbose bool
	missed  bool
}

func main() {
	if pdf.IsWorker(os.Args) {
		os.Exit(pdf.WorkerMain())
	}
	if ocr.IsWorker(os.Args) {
		os.Exit(ocr.WorkerMain())
	}

	var b benchmark
	pages := flag.Int("pages", 4, "number of pages of each simulated kind, and of each real scan")
	seed := flag.Uint64("seed", 0, "selects the simulated scans; 0 picks new ones")
	flag.BoolVar(&b.verbose, "v", false, "print each page's errors")
	flag.Parse()

	if *seed == 0 {
		*seed = uint64(time.Now().Unix()) //nolint:gosec // positive
	}

	fmt.Println("seed", *seed)
	if err := b.run(context.Background(), *pages, *seed, flag.Arg(0)); err != nil {
		fmt.Fprintln(os.Stderr, "ocrbench:", err)
		os.Exit(2)
	}

	if b.missed {
		os.Exit(1)
	}
}

func (b *benchmark) run(ctx context.Context, pages int, seed uint64, folder string) (err error) {
	if b.dir, err = os.MkdirTemp("", "ocrbench"); err != nil {
		return err
	}
	defer os.RemoveAll(b.dir)

	if b.engine, err = ocr.Open(filepath.Join(b.dir, "ocr"), sandbox.Optional, slog.Default()); err != nil || !b.engine.IsAvailable() {
		return errors.Join(err, errors.New("cannot run Tesseract"))
	}

	b.engine.UseNormalPriority()
	sets, err := loadScans(ctx, b.dir, pages, seed, folder)
	if err != nil {
		return err
	}

	// The sandbox's first process outlives bubblewrap. Its CPU time counts only if this process adopts it.
	if err := unix.Prctl(unix.PR_SET_CHILD_SUBREAPER, 1, 0, 0, 0); err != nil {
		return err
	}

	return errors.Join(b.compareText(ctx, "real scans", sets.real), b.compareText(ctx, "simulated scans", sets.text),
		b.compareTables(ctx, sets.tables), b.compareRotated(ctx, sets.rotated))
}

func (b *benchmark) compareText(ctx context.Context, title string, scans []scan) error {
	if len(scans) == 0 {
		return nil
	}

	ours, plain, err := b.measure(ctx, scans, countWordErrors)
	if err != nil {
		return err
	}

	n := float64(len(scans))
	errorRatio := float64(ours.errors) / float64(max(plain.errors, 1))
	cpuRatio := ours.cpu.Seconds() / plain.cpu.Seconds()
	fmt.Printf("%s: %d pages, %d words\n", title, len(scans), ours.words)

	b.report(
		errorRatio <= maxErrorRatio,
		"word errors %.2f %%, plain Tesseract %.2f %%: ratio %.2f (at most %.1f)",
		100*ours.errorRate(),
		100*plain.errorRate(),
		errorRatio,
		maxErrorRatio,
	)

	b.report(
		cpuRatio <= maxCPURatio,
		"CPU per page %.2f s, plain Tesseract %.2f s: ratio %.2f (at most %.1f)",
		ours.cpu.Seconds()/n,
		plain.cpu.Seconds()/n,
		cpuRatio,
		maxCPURatio,
	)

	return nil
}

func (b *benchmark) compareTables(ctx context.Context, scans []scan) error {
	ours, plain, err := b.measure(ctx, scans, countMissingNumbers)
	if err != nil {
		return err
	}
	fmt.Printf("ruled tables skewed by up to 2°: %d pages, %d numbers\n", len(scans), ours.words)
	b.report(1-ours.errorRate() >= minNumbersRead, "numbers read %.1f %%, plain Tesseract %.1f %% (at least %.0f %%); CPU ratio %.2f",
		100-100*ours.errorRate(), 100-100*plain.errorRate(), 100*minNumbersRead, ours.cpu.Seconds()/plain.cpu.Seconds())
	return nil
}

func (b *benchmark) compareRotated(ctx context.Context, scans []scan) error {
	ours, plain, err := b.measure(ctx, scans, countWordErrors)
	if err != nil {
		return err
	}

	fmt.Printf("rotated by 90°, 180° and 270°: %d pages, %d words\n", len(scans), ours.words)
	b.report(
		ours.errorRate() <= maxRotatedErrorRate,
		"word errors %.2f %%, plain Tesseract %.2f %% (at most %.0f %%)",
		100*ours.errorRate(),
		100*plain.errorRate(),
		100*maxRotatedErrorRate,
	)

	return nil
}

func (b *benchmark) report(ok bool, format string, args ...any) {
	verdict := "ok    "
	if !ok {
		verdict = "MISSED"
		b.missed = true
	}
	fmt.Println(" ", verdict, fmt.Sprintf(format, args...))
}

// scorer compares what the two programs read with the correct words. It returns their errors and the number of words
// that it compared.
type scorer func(correct, ours, plain []string) (ourErrors, plainErrors []string, words int)

// measure reads each scan with both programs. Our CPU time includes image processing and orientation detection.
func (b *benchmark) measure(ctx context.Context, scans []scan, score scorer) (ours, plain result, err error) {
	for _, s := range scans {
		start := cpuTime()
		lines, err := b.engine.Recognize(ctx, s.size, func(int) (document.Image, error) { return s.image, nil })
		if err != nil {
			return ours, plain, err
		}

		middle := cpuTime()
		plainText, err := b.runPlainTesseract(ctx, s.image)
		if err != nil {
			return ours, plain, err
		}

		ours.cpu = ours.cpu + middle - start
		plain.cpu = plain.cpu + cpuTime() - middle
		ourErrors, plainErrors, words := score(s.words, splitWords(document.Text{Lines: lines}.String()), splitWords(plainText))
		ours.errors += len(ourErrors)
		plain.errors += len(plainErrors)
		ours.words += words
		plain.words += words

		if b.verbose {
			fmt.Printf("    %s: %d words, %d errors, plain Tesseract %d: %s\n",
				s.name, words, len(ourErrors), len(plainErrors), strings.Join(ourErrors, " "))
		}
	}

	return ours, plain, nil
}

func (b *benchmark) runPlainTesseract(ctx context.Context, img document.Image) (string, error) {
	path := filepath.Join(b.dir, "page")
	if err := os.WriteFile(path, img.Data, 0o600); err != nil {
		return "", err
	}
	cmd := exec.CommandContext(ctx, "tesseract", path, "stdout", "-l", "vie") //nolint:gosec // a temporary file
	cmd.Env = append(os.Environ(), "OMP_THREAD_LIMIT=1")
	output, err := cmd.Output()
	return string(output), err
}

// cpuTime waits for all child processes, and returns the CPU time that they and this process have used.
func cpuTime() (total time.Duration) {
	for {
		if _, err := unix.Wait4(-1, nil, 0, nil); err != nil && !errors.Is(err, unix.EINTR) {
			break
		}
	}

	for _, who := range []int{unix.RUSAGE_SELF, unix.RUSAGE_CHILDREN} {
		var usage unix.Rusage
		_ = unix.Getrusage(who, &usage) // cannot fail with these arguments
		total += time.Duration(usage.Utime.Nano() + usage.Stime.Nano())
	}

	return total
}

// Command browser copies the built web client to the directory that the server embeds. It compresses the client with
// brotli and gzip, and records its hash in built.json. With -pdfium, it does the same for pdfium and its fonts, and
// with -desk for the program that includes the secretary's and administrator's screens.
//
//	browser [-quality N] [-pdfium PDFIUM.wasm] [-desk DESK.wasm] PROGRAM.wasm WASM_EXEC.js FOLDER
package main

import (
	"bytes"
	"compress/gzip"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"io"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"sync"

	"github.com/andybalholm/brotli"

	"phonghop/assets/fonts/pdffonts"
)

// maxProgramBytes limits the download of the members' program. It applies to the gzip file, whose size does not depend on
// -quality. If you raise the limit, write the reason here.
const maxProgramBytes = 8.9e6

func main() {
	quality := flag.Int("quality", brotli.BestCompression, "brotli compression level, 0 to 11")
	pdfium := flag.String("pdfium", "", "pdfium as WebAssembly; without it, browsers show the server's page images")
	desk := flag.String("desk", "", "the program with the desk, if PROGRAM was built with the tag no_desk")
	flag.Parse()

	if flag.NArg() != 3 {
		fmt.Fprintln(os.Stderr, "browser [-quality N] [-pdfium PDFIUM.wasm] [-desk DESK.wasm] PROGRAM.wasm WASM_EXEC.js FOLDER")
		os.Exit(2)
	}

	if err := writeWebClientFiles(flag.Arg(0), flag.Arg(1), *pdfium, *desk, flag.Arg(2), *quality); err != nil {
		fmt.Fprintln(os.Stderr, "browser:", err)
		os.Exit(1)
	}
}

// fileInfo describes a compressed file.
type fileInfo struct {
	Hash              string `json:"hash"` // SHA-256 of the content, hex
	UncompressedBytes int    `json:"uncompressed_bytes"`
	Quality           int    `json:"quality"`
}

// buildInfo is the content of built.json.
type buildInfo struct {
	fileInfo          // the program
	Desk     fileInfo `json:"desk,omitzero"`
	PDFium   fileInfo `json:"pdfium,omitzero"`
	PDFFonts fileInfo `json:"pdf_fonts,omitzero"` // the index of Fonts

	Fonts map[string]fileInfo `json:"fonts,omitempty"` // by file name
}

// writeWebClientFiles writes the files of the web client to outputDir. It writes built.json last, so that an
// interrupted build does not look complete.
func writeWebClientFiles(wasmPath, wasmExecPath, pdfiumPath, deskPath, outputDir string, quality int) error {
	data, err := os.ReadFile(wasmPath) //nolint:gosec // the path comes from the command line
	if err != nil {
		return err
	}

	exec, err := os.ReadFile(wasmExecPath) //nolint:gosec // the path comes from the command line
	if err != nil {
		return err
	}

	var previous, built buildInfo
	described := filepath.Join(outputDir, "built.json")
	if old, err := os.ReadFile(described); err == nil { //nolint:gosec // the path comes from the command line
		_ = json.Unmarshal(old, &previous) // without it, everything is compressed again
	}
	if err := os.Remove(described); err != nil && !errors.Is(err, os.ErrNotExist) {
		return err
	}
	if built.fileInfo, err = writeCompressed(filepath.Join(outputDir, "phonghop.wasm"), data, quality, previous.fileInfo); err != nil {
		return err
	}
	if err := checkDownloadSize(filepath.Join(outputDir, "phonghop.wasm.gz")); err != nil {
		return err
	}

	if deskPath != "" {
		if built.Desk, err = copyCompressed(deskPath, filepath.Join(outputDir, "phonghop-desk.wasm"), quality, previous.Desk); err != nil {
			return err
		}
	}

	if pdfiumPath != "" {
		if err := built.writePDFEngine(pdfiumPath, outputDir, quality, previous); err != nil {
			return err
		}
	}

	description, err := json.Marshal(built)
	if err != nil {
		return err
	}
	if err := writePublicFile(filepath.Join(outputDir, "wasm_exec.js"), exec); err != nil {
		return err
	}

	return writePublicFile(described, append(description, '\n'))
}

func checkDownloadSize(path string) error {
	file, err := os.Stat(path)
	if err == nil && file.Size() > maxProgramBytes {
		err = fmt.Errorf(
			"the client is %.2f MB with gzip, over the limit of %.1f MB: check its dependencies with go list -deps and the rules in test/conventions",
			bytesToMegabytes(int(file.Size())),
			bytesToMegabytes(maxProgramBytes),
		)
	}

	return err
}

// indexedFont is an entry of pdf-fonts.json, which pdf-worker.js reads.
type indexedFont struct {
	Path  string          `json:"path"` // where pdfium finds it
	Hash  string          `json:"hash"` // SHA-256, hex
	Size  int             `json:"size"` // in bytes
	Parts []pdffonts.Part `json:"parts"`
}

// writePDFEngine writes pdfium, each of its fonts and their index, and records them in b.
func (b *buildInfo) writePDFEngine(pdfiumPath, outputDir string, quality int, previous buildInfo) (err error) {
	if b.PDFium, err = copyCompressed(pdfiumPath, filepath.Join(outputDir, "pdfium.wasm"), quality, previous.PDFium); err != nil {
		return err
	}

	b.Fonts = map[string]fileInfo{}
	var index []indexedFont
	fonts := pdffonts.Files()
	for _, path := range slices.Sorted(maps.Keys(fonts)) {
		name := filepath.Base(path)
		font := fonts[path]
		if b.Fonts[name], err = writeCompressed(filepath.Join(outputDir, name), font, quality, previous.Fonts[name]); err != nil {
			return err
		}
		index = append(index, indexedFont{path, b.Fonts[name].Hash, len(font), pdffonts.ListedParts(font)})
	}

	encoded, err := json.Marshal(index)
	if err != nil {
		return err
	}

	b.PDFFonts, err = writeCompressed(filepath.Join(outputDir, "pdf-fonts.json"), encoded, quality, previous.PDFFonts)
	return err
}

func copyCompressed(from, to string, quality int, previous fileInfo) (fileInfo, error) {
	data, err := os.ReadFile(from) //nolint:gosec // the path comes from the command line
	if err != nil {
		return fileInfo{}, err
	}
	return writeCompressed(to, data, quality, previous)
}

// writeCompressed writes data to path.br and path.gz, unless the previous build wrote the same.
func writeCompressed(path string, data []byte, quality int, previous fileInfo) (fileInfo, error) {
	sum := sha256.Sum256(data)
	info := fileInfo{Hash: hex.EncodeToString(sum[:]), UncompressedBytes: len(data), Quality: quality}
	if info == previous {
		_, err := fmt.Printf("%s: unchanged\n", filepath.Base(path))
		return info, err
	}

	br, gz, err := compressBrotliAndGzip(data, quality)
	if err != nil {
		return info, err
	}
	if err := errors.Join(writePublicFile(path+".br", br), writePublicFile(path+".gz", gz)); err != nil {
		return info, err
	}

	_, err = fmt.Printf("%s: %.1f MB, as brotli %.2f MB, as gzip %.2f MB\n",
		filepath.Base(path), bytesToMegabytes(len(data)), bytesToMegabytes(len(br)), bytesToMegabytes(len(gz)))
	return info, err
}

func writePublicFile(path string, data []byte) error {
	return os.WriteFile(path, data, 0o644) //nolint:gosec // the file is public
}

func bytesToMegabytes(n int) float64 { return float64(n) / 1e6 }

// compressBrotliAndGzip runs brotli and gzip concurrently, because brotli takes a minute.
func compressBrotliAndGzip(data []byte, quality int) (br, gz []byte, err error) {
	var wait sync.WaitGroup
	var brErr, gzErr error
	wait.Go(func() {
		br, brErr = compress(data, func(to io.Writer) (io.WriteCloser, error) {
			return brotli.NewWriterOptions(to, brotli.WriterOptions{Quality: quality, LGWin: 24}), nil
		})
	})

	wait.Go(func() {
		gz, gzErr = compress(data, func(to io.Writer) (io.WriteCloser, error) {
			return gzip.NewWriterLevel(to, gzip.BestCompression)
		})
	})

	wait.Wait()
	return br, gz, errors.Join(brErr, gzErr)
}

func compress(data []byte, compressor func(io.Writer) (io.WriteCloser, error)) ([]byte, error) {
	var out bytes.Buffer
	w, err := compressor(&out)
	if err != nil {
		return nil, err
	}
	if _, err := w.Write(data); err != nil {
		return nil, err
	}
	if err := w.Close(); err != nil {
		return nil, err
	}

	return out.Bytes(), nil
}

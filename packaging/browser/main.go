// Command browser copies the built web client to the directory that the server embeds. It compresses the client with
// brotli and gzip, and records its hash in built.json.
//
//	browser PROGRAM.wasm WASM_EXEC.js FOLDER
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
	"os"
	"path/filepath"
	"sync"

	"github.com/andybalholm/brotli"
)

// maxWasmBytes limits the uncompressed size of the client, because a device must load and compile all of it. If you
// raise the limit, write the reason here. The client grew beyond 35 MB through new features, not new libraries: e-mail,
// search across meetings, editing documents in place, and tasks.
const maxWasmBytes = 39e6

func main() {
	quality := flag.Int("quality", brotli.BestCompression, "brotli compression level, 0 to 11")
	flag.Parse()
	if flag.NArg() != 3 {
		fmt.Fprintln(os.Stderr, "browser [-quality N] PROGRAM.wasm WASM_EXEC.js FOLDER")
		os.Exit(2)
	}
	if err := writeWebClientFiles(flag.Arg(0), flag.Arg(1), flag.Arg(2), *quality); err != nil {
		fmt.Fprintln(os.Stderr, "browser:", err)
		os.Exit(1)
	}
}

// writeWebClientFiles writes the files of the web client to outputDir. It writes built.json last, so that an
// interrupted build does not look complete.
func writeWebClientFiles(wasmPath, wasmExecPath, outputDir string, quality int) error {
	data, err := os.ReadFile(wasmPath) //nolint:gosec // the path comes from the command line
	if err != nil {
		return err
	}
	if len(data) > maxWasmBytes {
		return fmt.Errorf("the client is %.1f MB, over the limit of %.1f MB: check its dependencies with go list -deps and the rules in imports_test.go", bytesToMegabytes(len(data)), bytesToMegabytes(maxWasmBytes))
	}
	exec, err := os.ReadFile(wasmExecPath) //nolint:gosec // the path comes from the command line
	if err != nil {
		return err
	}
	described := filepath.Join(outputDir, "built.json")
	if err := os.Remove(described); err != nil && !errors.Is(err, os.ErrNotExist) {
		return err
	}
	br, gz, err := compressBrotliAndGzip(data, quality)
	if err != nil {
		return err
	}
	sum := sha256.Sum256(data)
	description, err := json.Marshal(map[string]any{"hash": hex.EncodeToString(sum[:]), "bytes": len(data), "quality": quality})
	if err != nil {
		return err
	}
	for _, f := range []struct {
		name string
		data []byte
	}{{"phonghop.wasm.br", br}, {"phonghop.wasm.gz", gz}, {"wasm_exec.js", exec}, {"built.json", append(description, '\n')}} {
		if err := os.WriteFile(filepath.Join(outputDir, f.name), f.data, 0o644); err != nil { //nolint:gosec // the file is public
			return err
		}
	}
	_, err = fmt.Printf("browser client: %.1f MB, as brotli %.2f MB, as gzip %.2f MB\n", bytesToMegabytes(len(data)), bytesToMegabytes(len(br)), bytesToMegabytes(len(gz)))
	return err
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

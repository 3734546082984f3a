// Package pdf renders PDF pages and extracts their text with pdfium.
//
// Uploaded files are untrusted, so the server never opens one in its own process. A [Pool] runs sandboxed worker
// processes: the same binary with [WorkerArg] as its first argument. In a worker, pdfium runs as WebAssembly with a
// memory limit and a file system that holds only fonts. The pool sends one request at a time over a pipe, and kills
// and replaces a worker that exceeds its time or memory limit.
//
// The program's main function must start with:
//
//	if pdf.IsWorker(os.Args) {
//		os.Exit(pdf.WorkerMain())
//	}
package pdf

// WorkerArg is the hidden first argument that makes the binary a worker.
const WorkerArg = "pdf-worker"

// IsWorker reports whether args, which include the program name, select worker mode.
func IsWorker(args []string) bool {
	return len(args) == 2 && args[1] == WorkerArg
}

// Command worker is a standalone PDF worker for tests that run under the race detector.
package main

import (
	"os"

	"phonghop/server/internal/document/pdf"
)

func main() { os.Exit(pdf.WorkerMain()) }

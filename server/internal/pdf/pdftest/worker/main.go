// Command worker is a standalone PDF worker for tests that run under the race detector.
package main

import (
	"os"

	"phonghop/server/internal/pdf"
)

func main() { os.Exit(pdf.WorkerMain()) }

// Command worker is a PDF worker and nothing else, for tests that are themselves watched by the race detector.
package main

import (
	"os"

	"phonghop/server/internal/pdf"
)

func main() { os.Exit(pdf.WorkerMain()) }

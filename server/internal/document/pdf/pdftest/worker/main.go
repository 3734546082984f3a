// Command worker is a standalone PDF worker for tests that run under the race detector.
package main

import (
	"os"

	"phonghop/server/internal/document/pdf"
	"phonghop/server/internal/orgsheet"
	"phonghop/server/internal/signing"
)

func main() {
	os.Exit(pdf.WorkerMain(append(signing.Jobs, orgsheet.ReadJob)...))
}

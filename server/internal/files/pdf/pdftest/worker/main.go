// Command worker is a standalone PDF worker for tests that run under the race detector.
package main

import (
	"os"

	"phonghop/server/internal/export/orgsheet"
	"phonghop/server/internal/files/pdf"
	"phonghop/server/internal/officialdocs/signing"
)

func main() {
	os.Exit(pdf.WorkerMain(append(signing.Jobs, orgsheet.ReadJob)...))
}

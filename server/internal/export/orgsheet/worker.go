package orgsheet

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"

	"phonghop/server/internal/files/document"
)

// ReadJob runs Read, and returns the Sheet as JSON.
var ReadJob = document.Job{Name: "read workbook", Do: func(file, _ []byte) ([]byte, error) {
	sheet, err := Read(file)
	if err != nil {
		return nil, document.Refuse(document.CodeBroken, "%v", document.FirstLine(err))
	}
	return json.Marshal(sheet)
}}

// ReadInWorker is Read in a sandboxed process. A file that exceeds the worker's limits gives ErrUnreadable.
func ReadInWorker(ctx context.Context, worker document.JobRunner, data []byte) (sheet Sheet, err error) {
	body, err := worker.RunJob(ctx, ReadJob, data, nil)
	if refusal, ok := errors.AsType[*document.Refusal](err); ok {
		for _, known := range []error{ErrNoHeader, ErrTooManyRows} { // these cross the process boundary as the detail
			if refusal.Detail == known.Error() {
				return sheet, known
			}
		}
		return sheet, fmt.Errorf("%w: %w", ErrUnreadable, err)
	}
	if err != nil {
		return sheet, err
	}

	err = json.Unmarshal(body, &sheet)
	return sheet, err
}

package pdf

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"

	"phonghop/server/internal/document"
	"phonghop/server/internal/orgsheet"
)

// workbookErrors are the errors of orgsheet.Read that keep their identity across processes, as a refusal's detail.
var workbookErrors = []error{orgsheet.ErrNoHeader, orgsheet.ErrTooManyRows}

// ReadWorkbook implements orgsheet.Worker. A file that exceeds the worker's limits gives orgsheet.ErrUnreadable.
func (p *Pool) ReadWorkbook(ctx context.Context, data []byte) (sheet orgsheet.Sheet, err error) {
	_, body, err := p.callWithFile(ctx, data, request{Op: opWorkbook})
	if refusal, ok := errors.AsType[*document.Refusal](err); ok {
		for _, known := range workbookErrors {
			if refusal.Detail == known.Error() {
				return sheet, known
			}
		}
		return sheet, fmt.Errorf("%w: %w", orgsheet.ErrUnreadable, err)
	}
	if err == nil {
		err = json.Unmarshal(body, &sheet)
	}
	return sheet, err
}

// readWorkbook handles opWorkbook.
func readWorkbook(req request) ([]byte, error) {
	data, err := os.ReadFile(req.File)
	if err != nil {
		return nil, err
	}
	sheet, err := orgsheet.Read(data)
	if err != nil {
		return nil, document.Refuse(document.CodeBroken, "%v", firstLine(err))
	}
	return json.Marshal(sheet)
}

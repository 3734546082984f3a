package pdf

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"runtime/debug"

	"phonghop/server/internal/files/document"
	"phonghop/server/internal/store/blob"
)

// WorkerMain runs a worker process. It serves requests from standard input until that is closed, and returns the exit
// status. jobs are those that Pool.RunJob may ask for.
func WorkerMain(jobs ...document.Job) int {
	in := os.Stdin
	out := os.Stdout
	os.Stdout = os.Stderr // keep stray output out of the frame stream
	raiseOOMScore()
	if err := serve(context.Background(), bufio.NewReader(in), out, jobs); err != nil {
		fmt.Fprintln(os.Stderr, "pdf worker:", err)
		return 1
	}
	return 0
}

// serve answers requests until r ends.
func serve(ctx context.Context, r io.Reader, w io.Writer, jobs []document.Job) error {
	var config workerSettings
	if _, err := readFrame(r, &config); err != nil {
		return fmt.Errorf("settings: %w", err)
	}

	// The Go heap holds only images; pdfium's memory is outside it.
	debug.SetMemoryLimit(config.MemoryLimitBytes)
	e, err := newEngine(ctx, config)
	if err != nil {
		return err
	}
	defer e.close()

	debug.FreeOSMemory() // compiling took 300 MB
	if err := writeFrame(w, response{Ready: true}, nil); err != nil {
		return err
	}

	for {
		var req request
		if _, err := readFrame(r, &req); errors.Is(err, io.EOF) {
			return nil
		} else if err != nil {
			return err
		}
		res, body := e.handle(req, jobs)
		if err := writeFrame(w, res, body); err != nil {
			return err
		}
	}
}

func (e *engine) handle(req request, jobs []document.Job) (response, []byte) {
	var res response
	var body []byte
	var err error
	e.markupMode = req.Markup

	switch req.Op {
	case opInspect:
		res.Info, err = e.inspect(req.File)
	case opSignatures:
		res.Signatures, err = e.verifySignatures(req)
	case opAddedSignatures:
		res.Added, err = e.verifyAdded(req)
	case opJob:
		body, err = runJob(jobs, req)
	case opAnnotate:
		err = e.annotateFile(req)
	case opFragment:
		res.Fragment, err = e.writeFragment(req)
	case opMarks:
		res.Marks, res.Distance, err = e.readMarks(req)
	case opRotate:
		err = e.rotate(req)
	case opFromImage:
		err = e.convertImageToPDF(req)
	case opText:
		res.Text, err = e.extractText(req.File, req.Page)
	case opDraw:
		var p document.Image
		if p, err = e.draw(req.File, req.Page, req.Width, req.Tile); err == nil {
			res.Picture = &imageHeader{ContentType: p.ContentType, Width: p.Width, Height: p.Height}
			body = p.Data
		}
	default:
		err = fmt.Errorf("unknown operation %q", req.Op)
	}

	var refusal *document.Refusal
	switch {
	case errors.As(err, &refusal):
		return response{Code: refusal.Code, Detail: refusal.Detail}, nil
	case blob.IsDiskFull(err):
		return response{Code: document.CodeNoSpace, Detail: err.Error()}, nil
	case err != nil:
		return response{Failure: err.Error()}, nil
	}

	return res, body
}

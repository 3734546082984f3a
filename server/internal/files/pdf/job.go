package pdf

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"slices"

	"phonghop/server/internal/files/document"
)

// RunJob implements document.JobRunner. The job must be one of those passed to WorkerMain.
func (p *Pool) RunJob(ctx context.Context, job document.Job, file []byte, args any) ([]byte, error) {
	encoded, err := json.Marshal(args)
	if err != nil {
		return nil, err
	}
	_, result, err := p.callWithData(ctx, request{Op: opJob, Job: job.Name, Args: encoded}, file)
	return result, err
}

// callWithData runs a request on a temporary file with the given content.
func (p *Pool) callWithData(ctx context.Context, req request, file []byte) (response, []byte, error) {
	f, err := os.CreateTemp("", "phonghop-job-*")
	if err != nil {
		return response{}, nil, err
	}
	defer os.Remove(f.Name())

	_, err = f.Write(file)
	if err := errors.Join(err, f.Close()); err != nil {
		return response{}, nil, err
	}

	req.File = f.Name()
	return p.call(ctx, req)
}

// runJob handles opJob.
func runJob(jobs []document.Job, req request) ([]byte, error) {
	i := slices.IndexFunc(jobs, func(j document.Job) bool { return j.Name == req.Job })
	if i < 0 {
		return nil, fmt.Errorf("unknown job %q", req.Job)
	}

	file, err := os.ReadFile(req.File)
	if err != nil {
		return nil, err
	}

	return jobs[i].Do(file, req.Args)
}

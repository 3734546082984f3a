package document

import "context"

// Job is work on an untrusted file that needs no renderer, such as reading a workbook. It must run in a sandboxed worker
// process, so the program passes every Job to pdf.WorkerMain.
type Job struct {
	// Name identifies the job to the worker.
	Name string
	// Do runs in the worker. args is JSON. Only a *Refusal keeps its identity on the way back; other errors become text.
	Do func(file, args []byte) ([]byte, error)
}

// JobRunner runs jobs with limited time and memory. *pdf.Pool implements it.
type JobRunner interface {
	// RunJob returns the result of job.Do for the file's content and for args encoded as JSON. It returns a *Refusal if the
	// job exceeds a limit.
	RunJob(ctx context.Context, job Job, file []byte, args any) ([]byte, error)
}

// Package jobs runs a room's background jobs. A job states what it does and when; the Runner schedules it, retries it, contains
// its panics and reports its state. Package app has the list of all jobs.
//
// It imports nothing else of the server.
package jobs

package doctor

import (
	"fmt"
	"strings"

	"phonghop/shared/protocol"
)

func (c Config) checkJobs() Finding {
	if c.Live == nil || c.Live.Jobs == nil {
		return Finding{}
	}
	return jobsFinding(c.Live.Jobs())
}

// jobsFinding reports a failed job as a warning, because meetings continue without it.
func jobsFinding(all []protocol.JobStatus) Finding {
	var failed []string
	for _, job := range all {
		if job.Error != "" {
			failed = append(failed, job.Name)
		}
	}

	if len(failed) > 0 {
		return warningFinding("jobs", "failed", failed)
	}
	return okFinding("jobs", "work", len(all))
}

// formatJobs lists each job with its last run, its state and its error. It returns "" if there are no jobs.
func (l Language) formatJobs(all []protocol.JobStatus, width int) string {
	if len(all) == 0 {
		return ""
	}

	nameWidth := 0
	for _, job := range all {
		nameWidth = max(nameWidth, len(job.Name))
	}

	var b strings.Builder
	fmt.Fprintf(&b, "\n%s\n", l.messages["state.jobs"])
	for _, job := range all {
		lastRun := l.messages["state.not_yet"]
		if !job.LastRun.IsZero() {
			lastRun = l.formatValue(job.LastRun)
		}

		fmt.Fprintf(&b, "  %-*s  %s", nameWidth, job.Name, lastRun)
		if job.State != protocol.JobIdle {
			fmt.Fprintf(&b, " (%s)", l.messages["state."+job.State])
		}
		if job.Error != "" {
			fmt.Fprintf(&b, "\n    ! %s", wrapText(job.Error, "      ", width))
		}
		b.WriteByte('\n')
	}

	return b.String()
}

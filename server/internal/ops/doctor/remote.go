package doctor

import (
	"context"
	"encoding/json"
	"net/http"
	"slices"

	"phonghop/shared/protocol"
)

// checkIDsAlwaysRunLocally lists the checks that always run in the calling process, because the server cannot fully
// check its own port and version.
var checkIDsAlwaysRunLocally = []string{"port", "version"}

// Diagnose checks a server from a separate process on the server's host. It first asks the running server for its check
// results and uses the conclusive ones. It runs the remaining checks in the calling process.
func Diagnose(ctx context.Context, c Config, lang Language) (protocol.HealthReport, error) {
	served := fetchServerReport(ctx, c.ListenAddr, lang)
	remote := map[string]protocol.HealthCheck{}
	for _, one := range served.Checks {
		remote[one.ID] = one
	}

	all := c.checks()
	d := New(c)

	d.checks = func() []check {
		return slices.DeleteFunc(slices.Clone(all), func(one check) bool {
			reported, ok := remote[one.id]
			return ok && reported.State != protocol.HealthCheckUnknown && !slices.Contains(checkIDsAlwaysRunLocally, one.id)
		})
	}

	found, err := d.RunChecks(ctx)
	if err != nil {
		return protocol.HealthReport{}, err
	}

	out := found.Report(c.ProgramVersion, lang)
	local := map[string]protocol.HealthCheck{}
	for _, one := range out.Checks {
		local[one.ID] = one
	}

	out.Jobs = served.Jobs
	out.Checks = nil
	for _, one := range all {
		check, ranLocally := local[one.id]
		reported, ok := remote[one.id]
		onlyServerKnows := check.State == protocol.HealthCheckUnknown && reported.State != protocol.HealthCheckUnknown
		if ok && (!ranLocally || onlyServerKnows) {
			check = reported
		}
		if check.ID != "" { // a check may have nothing to report
			out.Checks = append(out.Checks, check)
		}
	}

	return out, nil
}

// fetchServerReport asks the server on this host for its report. The report is empty if no server is running or the server's
// version is too old to provide one.
func fetchServerReport(ctx context.Context, listen string, lang Language) protocol.HealthReport {
	addr, err := localAddr(listen)
	if err != nil {
		return protocol.HealthReport{}
	}

	ctx, cancel := context.WithTimeout(ctx, runTimeout+probeTimeout)
	defer cancel()

	var r protocol.HealthReport
	status, body, _ := httpGet(ctx, "https://"+addr+"/v1/health-report?lang="+lang.name)
	if status != http.StatusOK || json.Unmarshal(body, &r) != nil {
		return protocol.HealthReport{}
	}

	return r
}

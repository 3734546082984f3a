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
	remote := fetchServerChecks(ctx, c.ListenAddr, lang)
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

// fetchServerChecks asks the server on this host for its check results and returns them by check ID. It returns nil if
// no server is running or the server's version is too old to provide results.
func fetchServerChecks(ctx context.Context, listen string, lang Language) map[string]protocol.HealthCheck {
	addr, err := localAddr(listen)
	if err != nil {
		return nil
	}

	ctx, cancel := context.WithTimeout(ctx, runTimeout+probeTimeout)
	defer cancel()

	var r protocol.HealthReport
	status, body, _ := httpGet(ctx, "https://"+addr+"/v1/health-report?lang="+lang.name)
	if status != http.StatusOK || json.Unmarshal(body, &r) != nil {
		return nil
	}

	remote := map[string]protocol.HealthCheck{}
	for _, one := range r.Checks {
		remote[one.ID] = one
	}

	return remote
}

package doctor

import (
	"context"
	"encoding/json"
	"net/http"
	"slices"

	"phonghop/shared/protocol"
)

// ownLook are checks for which a visitor's own look counts before what the server
// says: it cannot see them from inside, or not all of them.
var ownLook = []string{"port", "version"}

// Visit examines a server from a terminal of its machine. Of most things the running
// server knows best how they are for it; what it does not know, and all where it does not
// run, is looked at from here.
func Visit(ctx context.Context, c Config, in Language) (protocol.HealthReport, error) {
	told := toldAt(ctx, c.Listen, in)
	all := c.checks()
	d := New(c)
	d.checks = func() []check {
		return slices.DeleteFunc(slices.Clone(all), func(one check) bool {
			t, ok := told[one.id]
			return ok && t.State != protocol.CheckUnknown && !slices.Contains(ownLook, one.id)
		})
	}
	found, err := d.Examine(ctx)
	if err != nil {
		return protocol.HealthReport{}, err
	}
	out := found.Report(c.Program, in)
	seen := map[string]protocol.HealthCheck{}
	for _, one := range out.Checks {
		seen[one.ID] = one
	}
	out.Checks = nil
	for _, one := range all {
		mine, looked := seen[one.id]
		if t, ok := told[one.id]; ok && (!looked || mine.State == protocol.CheckUnknown && t.State != protocol.CheckUnknown) {
			mine = t
		}
		if mine.ID != "" { // a check may have nothing to report
			out.Checks = append(out.Checks, mine)
		}
	}
	return out, nil
}

// toldAt is what the server on this machine says of itself, by check; nothing where
// none runs, or an earlier version.
func toldAt(ctx context.Context, listen string, in Language) map[string]protocol.HealthCheck {
	at, err := here(listen)
	if err != nil {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, within+answerWithin)
	defer cancel()
	var r protocol.HealthReport
	status, body, _ := get(ctx, "https://"+at+"/v1/health-report?lang="+in.name)
	if status != http.StatusOK || json.Unmarshal(body, &r) != nil {
		return nil
	}
	told := map[string]protocol.HealthCheck{}
	for _, one := range r.Checks {
		told[one.ID] = one
	}
	return told
}

package serverstatus

import (
	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/protocol"
)

// buildHealthCheckCards shows the server's overall health, followed by the health checks that report errors or
// warnings. The remaining checks are collapsed into one expandable row.
func (s *Screen) buildHealthCheckCards() []fyne.CanvasObject {
	if !s.healthReport.loaded {
		return nil
	}
	by := map[string][]protocol.HealthCheck{}
	for _, c := range s.healthReport.value.Checks {
		by[c.State] = append(by[c.State], c)
	}
	bad, warnings := by[protocol.HealthCheckBad], by[protocol.HealthCheckWarning]
	var out []fyne.CanvasObject
	switch {
	case len(bad) > 0:
		out = append(out, widget.NewText(i18n.N("machine.bad", len(bad)), widget.StyleHeading))
	case len(warnings) > 0:
		out = append(out, widget.NewText(i18n.N("machine.warning", len(warnings)), widget.StyleHeading))
	default:
		out = append(out, widget.NewCard(widget.CardData{Badge: widget.Badge{ShowsCheckMark: true}, Title: i18n.T("machine.well"), Subtitle: i18n.T("machine.checked", formatDateTime(s.healthReport.value.Checked))}, nil))
	}
	for _, c := range bad {
		out = append(out, widget.NewBanner(widget.BannerError, i18n.Join("\n", c.Summary, c.Advice), "", nil))
	}
	for _, c := range warnings {
		out = append(out, widget.NewBanner(widget.BannerNotice, i18n.Join("\n", c.Summary, c.Advice), "", nil))
	}
	good, unknown := by[protocol.HealthCheckGood], by[protocol.HealthCheckUnknown]
	if len(good)+len(unknown) == 0 {
		return out
	}
	var counts []string
	if len(good) > 0 {
		counts = append(counts, i18n.N("machine.good", len(good)))
	}
	if len(unknown) > 0 {
		counts = append(counts, i18n.N("machine.unknown", len(unknown)))
	}
	out = append(out, widget.NewCard(widget.CardData{Badge: widget.Badge{Icon: icons.ShieldCheck}, Title: i18n.JoinWithDots(counts...), ShowChevron: !s.showPassedChecks, Compact: true}, func() {
		s.showPassedChecks = !s.showPassedChecks
		s.host.Refresh()
	}))
	if s.showPassedChecks {
		for _, c := range unknown {
			out = append(out, healthCheckCard(c, widget.Badge{Icon: icons.Info}))
		}
		for _, c := range good {
			out = append(out, healthCheckCard(c, widget.Badge{ShowsCheckMark: true}))
		}
	}
	return out
}

// healthCheckCard returns the card for a server health check whose result needs no action from the administrator.
func healthCheckCard(c protocol.HealthCheck, badge widget.Badge) fyne.CanvasObject {
	return widget.NewCard(widget.CardData{Badge: badge, Title: c.Summary, Subtitle: c.Advice, Compact: true}, nil)
}

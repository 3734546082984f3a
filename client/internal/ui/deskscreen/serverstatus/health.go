package serverstatus

import (
	"regexp"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/protocol"
)

// buildHealthCheckCards shows the server's overall health, followed by the health checks that report errors or
// warnings. The remaining checks are collapsed into one expandable row.
func (s *Screen) buildHealthCheckCards() []fyne.CanvasObject {
	if !s.healthReport.IsLoaded {
		return nil
	}
	by := map[string][]protocol.HealthCheck{}
	hasTechnicalDetails := false
	for _, c := range s.healthReport.Value.Checks {
		if plain := withoutTechnicalDetails(c); plain != c && !s.showTechnicalDetails {
			c, hasTechnicalDetails = plain, hasTechnicalDetails || s.showPassedChecks || c.State == protocol.HealthCheckBad || c.State == protocol.HealthCheckWarning
		}
		by[c.State] = append(by[c.State], c)
	}
	bad, warnings := by[protocol.HealthCheckBad], by[protocol.HealthCheckWarning]
	var out []fyne.CanvasObject
	switch {
	case len(bad) > 0:
		out = append(out, widget.NewText(i18n.N("server_status.bad", len(bad)), widget.StyleHeading))
	case len(warnings) > 0:
		out = append(out, widget.NewText(i18n.N("server_status.warning", len(warnings)), widget.StyleHeading))
	default:
		out = append(out, widget.NewCard(widget.CardData{Badge: widget.Badge{ShowsCheckMark: true}, Title: i18n.T("server_status.well"), Subtitle: i18n.T("server_status.checked", formatDateTime(s.healthReport.Value.Checked))}, nil))
	}
	for _, c := range bad {
		out = append(out, widget.NewBanner(widget.BannerError, i18n.Join("\n", c.Summary, c.Advice), "", nil))
	}
	for _, c := range warnings {
		out = append(out, widget.NewBanner(widget.BannerNotice, i18n.Join("\n", c.Summary, c.Advice), "", nil))
	}
	out = append(out, s.buildPassedCheckCards(by[protocol.HealthCheckGood], by[protocol.HealthCheckUnknown])...)
	if hasTechnicalDetails {
		out = append(out, widget.NewWrappingRow(0, widget.NewButton(i18n.T("server_status.technical"), widget.ButtonPlain, func() {
			s.showTechnicalDetails = true
			s.host.Refresh()
		})))
	}
	return out
}

// The health checks are those of the server's doctor command, and are written for an IT officer.
var (
	systemPathPattern = regexp.MustCompile(`(^|[ (])(/[^ /]+/[^(),:]*|([A-Za-z]:|\\)\\[^(),:]*)[^ (),:.]`)
	commandPattern    = regexp.MustCompile(`--[a-z]|sudo|phonghop-server|netsh|services\.msc|pg_dump|systemd|PHONGHOP_`)
)

// withoutTechnicalDetails returns c without commands, flags and system paths.
func withoutTechnicalDetails(c protocol.HealthCheck) protocol.HealthCheck {
	c.Summary = systemPathPattern.ReplaceAllString(c.Summary, "$1…")
	if systemPathPattern.MatchString(c.Advice) || commandPattern.MatchString(c.Advice) {
		c.Advice = i18n.T("server_status.ask_it")
	}
	return c
}

// buildPassedCheckCards returns the expandable row with the checks that passed or have no result.
func (s *Screen) buildPassedCheckCards(good, unknown []protocol.HealthCheck) (out []fyne.CanvasObject) {
	if len(good)+len(unknown) == 0 {
		return nil
	}
	var counts []string
	if len(good) > 0 {
		counts = append(counts, i18n.N("server_status.good", len(good)))
	}
	if len(unknown) > 0 {
		counts = append(counts, i18n.N("server_status.unknown", len(unknown)))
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

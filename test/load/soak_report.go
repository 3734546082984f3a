package main

import (
	"fmt"
	"slices"
	"strings"
	"time"
)

// ServerMetricsSample holds the server's metrics at one moment of a soak test.
type ServerMetricsSample struct {
	Elapsed      time.Duration // since the start
	Memory, Heap float64       // MB
	Goroutines   float64
	OpenFiles    float64
	Median, P99  float64 // page turn latency since the previous sample, in ms
}

// metricColumn describes one metric of a Sample.
type metricColumn struct {
	name, title, unit string
	value             func(ServerMetricsSample) float64
	// allowedAbsoluteGrowth is the absolute growth of the metric that is always allowed. 0 means that the metric is
	// reported but not checked. Latencies use 0, because they depend more on the machine than on the server.
	allowedAbsoluteGrowth float64
}

var metricColumns = []metricColumn{
	{"seconds", "", "", func(s ServerMetricsSample) float64 { return s.Elapsed.Seconds() }, 0},
	{"memory_mb", "Memory", "MB", func(s ServerMetricsSample) float64 { return s.Memory }, 20},
	{"heap_mb", "Go heap in use", "MB", func(s ServerMetricsSample) float64 { return s.Heap }, 10},
	{"goroutines", "Goroutines", "", func(s ServerMetricsSample) float64 { return s.Goroutines }, 20},
	{"files", "Open files and connections", "", func(s ServerMetricsSample) float64 { return s.OpenFiles }, 10},
	{"turn_median_ms", "Page turn, median", "ms", func(s ServerMetricsSample) float64 { return s.Median }, 0},
	{"turn_99_ms", "Page turn, p99", "ms", func(s ServerMetricsSample) float64 { return s.P99 }, 0},
}

// allowedRelativeGrowth is the relative growth that is always allowed.
const allowedRelativeGrowth = 0.1

// minSamplesForGrowthCheck is the number of samples that checkResourceGrowth needs.
const minSamplesForGrowthCheck = 12

// checkResourceGrowth reports for each metric whether it grows over time. It compares the last quarter of the samples
// with the second quarter; the first quarter is the warm-up. It compares lower quartiles, so that peaks before garbage
// collection do not matter.
func checkResourceGrowth(samples []ServerMetricsSample) (text string, passed bool) {
	if len(samples) < minSamplesForGrowthCheck {
		return fmt.Sprintf("%d samples are too few to detect growth", len(samples)), true
	}

	var b strings.Builder
	passed = true
	for _, c := range metricColumns[1:] {
		values := make([]float64, len(samples))
		for i, s := range samples {
			values[i] = c.value(s)
		}

		n := len(values)
		from := lowerQuartile(values[n/4 : n/2])
		to := lowerQuartile(values[n-n/4:])

		word := "not checked"
		if c.allowedAbsoluteGrowth > 0 {
			word = "steady"
			if to-from > max(c.allowedAbsoluteGrowth, from*allowedRelativeGrowth) {
				word = "GROWS"
				passed = false
			}
		}

		fmt.Fprintf(&b, "%-30s %8.1f → %8.1f %-3s %s\n", c.title, from, to, c.unit, word)
	}

	return b.String(), passed
}

func lowerQuartile(values []float64) float64 {
	return slices.Sorted(slices.Values(values))[len(values)/4]
}

// Chart dimensions in SVG units.
const (
	chartWidth, chartHeight = 720.0, 150.0
	chartLeft, chartTop     = 60.0, 30.0
)

// drawChart plots each metric over time as SVG, scaled from 0 to its maximum.
func drawChart(samples []ServerMetricsSample) string {
	var b strings.Builder
	fmt.Fprintf(
		&b,
		`<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 %v %v" font-family="sans-serif" font-size="12">`+
			"\n<rect width=\"100%%\" height=\"100%%\" fill=\"white\"/>\n",
		chartWidth,
		chartHeight*float64(len(metricColumns)-1),
	)

	for i, c := range metricColumns[1:] {
		high := 1.0
		for _, s := range samples {
			high = max(high, c.value(s))
		}

		top := chartHeight*float64(i) + chartTop
		width := chartWidth - chartLeft - 10
		height := chartHeight - chartTop - 20

		fmt.Fprintf(
			&b,
			`<text x="%v" y="%v" font-weight="bold">%s</text>`+"\n",
			chartLeft,
			top-8,
			strings.TrimSuffix(c.title+", "+c.unit, ", "),
		)

		fmt.Fprintf(
			&b,
			`<text x="%v" y="%v" text-anchor="end">%.0f</text><text x="%v" y="%v" text-anchor="end">0</text>`+"\n",
			chartLeft-6,
			top+10,
			high,
			chartLeft-6,
			top+height,
		)

		fmt.Fprintf(
			&b,
			`<path d="M%v %vh%vM%v %vh%v" stroke="#bbb"/>`+"\n<polyline fill=\"none\" stroke=\"#0b5a8f\" stroke-width=\"1.5\" points=\"",
			chartLeft,
			top,
			width,
			chartLeft,
			top+height,
			width,
		)

		for _, s := range samples {
			x := chartLeft + width*s.Elapsed.Seconds()/samples[len(samples)-1].Elapsed.Seconds()
			fmt.Fprintf(&b, "%.1f,%.1f ", x, top+height*(1-c.value(s)/high))
		}

		b.WriteString("\"/>\n")
	}

	if len(samples) > 0 {
		fmt.Fprintf(
			&b,
			`<text x="%v" y="%v" text-anchor="end">%v</text>`+"\n",
			chartWidth-10,
			chartHeight*float64(len(metricColumns)-1)-4,
			samples[len(samples)-1].Elapsed.Round(time.Second),
		)
	}

	b.WriteString("</svg>\n")
	return b.String()
}

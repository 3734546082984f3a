package web

import (
	"bufio"
	"net"
	"net/http"
	"strconv"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promhttp"
)

// httpMetrics holds the HTTP metrics. Labels are routes and statuses, never people or meetings.
type httpMetrics struct {
	requests *prometheus.CounterVec
	seconds  *prometheus.HistogramVec
	panics   prometheus.Counter
}

func newHTTPMetrics(reg prometheus.Registerer, sockets func() int) httpMetrics {
	c := httpMetrics{
		requests: prometheus.NewCounterVec(prometheus.CounterOpts{
			Name: "phonghop_http_requests_total", Help: "HTTP requests answered.",
		}, []string{"route", "status"}),
		seconds: prometheus.NewHistogramVec(prometheus.HistogramOpts{
			Name: "phonghop_http_seconds", Help: "Time until an HTTP request was answered, sockets not counted.",
			Buckets: []float64{.001, .005, .02, .1, .5, 2, 10, 60},
		}, []string{"route"}),
		panics: prometheus.NewCounter(prometheus.CounterOpts{
			Name: "phonghop_http_panics_total", Help: "Requests that failed by a mistake in the program.",
		}),
	}
	if reg != nil {
		reg.MustRegister(c.requests, c.seconds, c.panics, prometheus.NewGaugeFunc(prometheus.GaugeOpts{
			Name: "phonghop_sockets", Help: "Sockets open now.",
		}, func() float64 { return float64(sockets()) }))
	}
	return c
}

// instrument counts and times the requests that next serves.
func (c httpMetrics) instrument(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		began := time.Now()
		seen := &statusRecorder{ResponseWriter: w, status: http.StatusOK}
		next.ServeHTTP(seen, r)
		route := r.Pattern // set by the mux, from a fixed list
		c.requests.WithLabelValues(route, strconv.Itoa(seen.status)).Inc()
		if seen.status != http.StatusSwitchingProtocols {
			c.seconds.WithLabelValues(route).Observe(time.Since(began).Seconds())
		}
	})
}

// statusRecorder records the status of a response.
type statusRecorder struct {
	http.ResponseWriter
	status int
}

func (w *statusRecorder) WriteHeader(status int) {
	w.status = status
	w.ResponseWriter.WriteHeader(status)
}

// Unwrap lets http.ResponseController set deadlines.
func (w *statusRecorder) Unwrap() http.ResponseWriter { return w.ResponseWriter }

// Hijack implements http.Hijacker, for the upgrade.
func (w *statusRecorder) Hijack() (net.Conn, *bufio.ReadWriter, error) {
	w.status = http.StatusSwitchingProtocols
	return http.NewResponseController(w.ResponseWriter).Hijack()
}

// Metrics returns an unauthenticated handler for GET /metrics, for a port that only the operator can reach.
func (s *Server) Metrics() http.Handler {
	m := http.NewServeMux()
	m.Handle("GET /metrics", promhttp.HandlerFor(s.Gatherer, promhttp.HandlerOpts{}))
	return m
}

// localMetrics serves metrics to programs on the server's host, and 404 to everyone else.
func (s *Server) localMetrics(w http.ResponseWriter, r *http.Request) {
	if !onThisMachine(r) {
		s.writeError(w, r, errNoRoute)
		return
	}
	s.Metrics().ServeHTTP(w, r)
}

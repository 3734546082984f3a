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
	duration *prometheus.HistogramVec
	panics   prometheus.Counter
}

func newHTTPMetrics(reg prometheus.Registerer, sockets func() int) httpMetrics {
	m := httpMetrics{
		requests: prometheus.NewCounterVec(prometheus.CounterOpts{
			Name: "phonghop_http_requests_total",
			Help: "HTTP requests answered.",
		}, []string{"route", "status"}),
		duration: prometheus.NewHistogramVec(prometheus.HistogramOpts{
			Name:    "phonghop_http_seconds",
			Help:    "Time until an HTTP request was answered, sockets not counted.",
			Buckets: []float64{.001, .005, .02, .1, .5, 2, 10, 60},
		}, []string{"route"}),
		panics: prometheus.NewCounter(prometheus.CounterOpts{
			Name: "phonghop_http_panics_total",
			Help: "Requests that failed by a mistake in the program.",
		}),
	}
	if reg != nil {
		reg.MustRegister(m.requests, m.duration, m.panics, prometheus.NewGaugeFunc(prometheus.GaugeOpts{
			Name: "phonghop_sockets",
			Help: "Sockets open now.",
		}, func() float64 { return float64(sockets()) }))
	}

	return m
}

// instrument counts and times the requests that next serves.
func (m httpMetrics) instrument(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		start := time.Now()
		recorder := &statusRecorder{ResponseWriter: w, status: http.StatusOK}
		next.ServeHTTP(recorder, r)
		route := r.Pattern // set by the mux, from a fixed list
		m.requests.WithLabelValues(route, strconv.Itoa(recorder.status)).Inc()
		if recorder.status != http.StatusSwitchingProtocols {
			m.duration.WithLabelValues(route).Observe(time.Since(start).Seconds())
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

// Hijack implements http.Hijacker. The WebSocket upgrade needs this method.
func (w *statusRecorder) Hijack() (net.Conn, *bufio.ReadWriter, error) {
	w.status = http.StatusSwitchingProtocols
	return http.NewResponseController(w.ResponseWriter).Hijack()
}

// Metrics returns an unauthenticated handler for GET /metrics, for a port that only the operator can reach.
func (s *Server) Metrics() http.Handler {
	m := http.NewServeMux()
	m.Handle("GET /metrics", promhttp.HandlerFor(s.gatherer, promhttp.HandlerOpts{}))
	return m
}

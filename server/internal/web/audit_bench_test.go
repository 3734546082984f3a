package web_test

import (
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"slices"
	"sync"
	"testing"
	"time"

	"phonghop/server/internal/auth/audit"
	"phonghop/server/internal/web"
	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// BenchmarkAuditOverhead prints how much longer 100 devices need to fetch a meeting's documents with the audit log than
// without it. The target is at most 1.10. The devices use TLS on the loopback interface and the pages are cached, so
// no network or rendering time hides the cost. The time with auditing includes writing all records to SQLite.
func BenchmarkAuditOverhead(b *testing.B) {
	const devices, documents, pages = 100, 8, 12
	r := servertest.New(b)
	tokens, paths := preparePack(b, r, devices, documents, pages)
	server, _ := r.Handler().(*web.Server)
	audited := newPackFetcher(b, server, tokens, paths)
	plain := newPackFetcher(b, server.HandlerWithoutAudit(), tokens, paths)
	plain() // renders the pages
	audited()

	var ratios []float64
	var totalWith, totalWithout time.Duration
	for b.Loop() {
		r.AdvanceClock(time.Hour + time.Minute) // otherwise the deliveries would count as repeats
		before := plain()
		with := audited()
		start := time.Now()
		if err := r.Services().AuditLog.Flush(b.Context()); err != nil {
			b.Fatal(err)
		}

		with += time.Since(start)
		without := (before + plain()) / 2
		ratios = append(ratios, float64(with)/float64(without))
		totalWith += with
		totalWithout += without
	}

	found, err := r.Services().AuditLog.Find(b.Context(), audit.Query{
		Categories: []protocol.AuditCategory{protocol.AuditDelivery},
		Limit:      1 << 30,
	})
	if want := (len(ratios) + 1) * devices * documents; err != nil || len(found) != want {
		b.Fatalf("%d deliveries were recorded, want %d; error: %v", len(found), want, err)
	}

	slices.Sort(ratios)
	b.ReportMetric(ratios[len(ratios)/2], "median-ratio")
	b.ReportMetric(totalWith.Seconds()/float64(len(ratios)), "s-with")
	b.ReportMetric(totalWithout.Seconds()/float64(len(ratios)), "s-without")
}

// preparePack publishes a meeting, and returns a session token for each participant and the paths that a device
// prefetches.
func preparePack(b *testing.B, r *servertest.Room, devices, documents, pages int) (tokens, paths []string) {
	secretary, _, _ := prepareMeeting(b, r)
	for i := range documents {
		name := fmt.Sprintf("pack-%d.pdf", i)
		hash := secretary.upload(name, servertest.PDF(name, pages)).Hash
		secretary.runCommand(testMeetingID, meeting.AttachDocument{
			Item:     "open",
			Document: meeting.DocumentID(fmt.Sprint("pack-", i)),
			Title:    name,
			Hash:     hash,
			Name:     name,
		})

		paths = append(paths, openDocumentPath(hash)+"/info")
		for page := 1; page <= pages; page++ {
			paths = append(paths,
				fmt.Sprintf("%s/pages/%d?width=800", openDocumentPath(hash), page),
				fmt.Sprintf("%s/pages/%d/text", openDocumentPath(hash), page),
			)
		}
	}

	for i := range devices {
		id := fmt.Sprint("reader-", i)
		err := r.Services().AddPerson(
			b.Context(),
			roster.Person{ID: roster.PersonID(id), Kind: roster.KindPerson, Name: id},
			servertest.PIN,
		)
		if err != nil {
			b.Fatal(err)
		}

		secretary.runCommand(testMeetingID, meeting.SetParticipant{Participant: meeting.Participant{Person: meeting.PersonID(id)}})
		tokens = append(tokens, r.SignIn(id))
	}

	return tokens, paths
}

// newPackFetcher returns a function that fetches all paths with all tokens at once, and returns the time needed.
func newPackFetcher(b *testing.B, handler http.Handler, tokens, paths []string) func() time.Duration {
	server := httptest.NewTLSServer(handler)
	b.Cleanup(server.Close)
	transport, _ := server.Client().Transport.(*http.Transport)
	transport.MaxIdleConnsPerHost = len(tokens)

	fetch := func(token, path string) {
		request, _ := http.NewRequestWithContext(b.Context(), http.MethodGet, server.URL+path, nil)
		request.Header.Set("Authorization", "Bearer "+token)

		response, err := transport.RoundTrip(request)
		if err != nil {
			b.Error(err)
			return
		}
		defer func() { _ = response.Body.Close() }()

		if _, err := io.Copy(io.Discard, response.Body); err != nil || response.StatusCode != http.StatusOK {
			b.Errorf("%s: %s, %v", path, response.Status, err)
		}
	}

	return func() time.Duration {
		start := time.Now()
		var wait sync.WaitGroup
		for _, token := range tokens {
			wait.Go(func() {
				for _, path := range paths {
					fetch(token, path)
				}
			})
		}

		wait.Wait()
		return time.Since(start)
	}
}

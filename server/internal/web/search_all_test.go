package web_test

import (
	"database/sql" // the benchmark compares with a raw query
	"fmt"
	"net/http"
	"net/url"
	"path/filepath"
	"reflect"
	"strings"
	"sync"
	"testing"
	"time"

	"golang.org/x/text/unicode/norm"

	"phonghop/server/internal/files/document"
	"phonghop/server/internal/store/sqlite"
	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/org"
	"phonghop/shared/protocol"
)

func (d *testDevice) searchAll(query string) (found protocol.MeetingSearchResponse) {
	d.t.Helper()
	if status := d.callJSON("GET", "/v1/search?"+query, nil, &found); status != 200 {
		d.t.Fatalf("search %s: %d", query, status)
	}
	return found
}

// formatMeetingSearchResults formats search results as "meeting 20: item/page …". ~ marks a near miss, and ~~ words in any order.
func formatMeetingSearchResults(f protocol.MeetingSearchResponse) string {
	var out []string
	for _, m := range f.Meetings {
		one := fmt.Sprintf("%s %d:", m.Meeting.ID, m.Pages)
		for _, p := range m.Hits {
			one += fmt.Sprintf(" %s%s/%s/%d", strings.Repeat("~", int(p.Fit)), p.In, p.Item, p.Page)
		}
		out = append(out, one)
	}

	return strings.Join(out, " | ")
}

// A search across meetings returns no hits or counts from content that the user cannot read.
func TestSearchAcrossAllMeetings(t *testing.T) { // [H24a]
	r := servertest.New(t)
	secretary, open, closed := prepareMeeting(t, r)
	delegate := newSignedInDevice(t, r, servertest.Delegate)
	chair := newSignedInDevice(t, r, servertest.Chair)
	secretary.extractText("open", open, 20)
	secretary.extractText("closed", closed, 3)

	// The delegate is not a participant of the second meeting, which has the same file.
	secretary.runCommand("m2", meeting.Create{
		Description: meeting.Description{Title: "Họp báo cáo riêng", Kind: "Họp riêng", Starts: time.Now()},
	})
	secretary.runCommand("m2", meeting.AddItem{ID: "i1", Type: meeting.ItemReport, Details: meeting.ItemDetails{Title: "Một"}})
	secretary.runCommand("m2", meeting.AttachDocument{Item: "i1", Document: "d1", Hash: open, Name: "a.pdf"})

	for _, c := range []struct {
		who         *testDevice
		query, want string
	}{
		{delegate, "q=report", "m1 20: page/open/1 page/open/2 page/open/3"},
		{delegate, "q=report+7", "m1 1: page/open/7"},
		{delegate, "q=bao+cao", "m1 0: item/open/0 document/open/0"},
		{delegate, "q=" + url.QueryEscape("báo cao"), "m1 0: ~item/open/0 ~document/open/0"},
		{delegate, "q=cao+bao", "m1 0: ~~item/open/0 ~~document/open/0"},
		{delegate, "q=%22cao+bao%22", ""},
		{delegate, "q=7+report", "m1 1: ~~page/open/7"},
		{delegate, "q=su+nhan", ""},
		{delegate, "q=personnel", ""},
		{delegate, "q=" + url.QueryEscape("nhân sự"), ""},
		{chair, "q=personnel", "m1 3: page/closed/1 page/closed/2 page/closed/3"},
		{chair, "q=" + url.QueryEscape("nhân sự"), "m1 0: item/closed/0"},
		{secretary, "q=report", "m2 20: page/i1/1 page/i1/2 page/i1/3 | m1 20: page/open/1 page/open/2 page/open/3"},
		{secretary, "kind=" + url.QueryEscape("Họp riêng"), "m2 0:"},
		{secretary, "before=2001-01-01T00:00:00Z", "m1 0:"}, // without a time
		{delegate, "after=2001-01-01T00:00:00%2B07:00&q=report", ""},
	} {
		if got := formatMeetingSearchResults(c.who.searchAll(c.query)); got != c.want {
			t.Errorf("%s: %q, want %q", c.query, got, c.want)
		}
	}

	got := delegate.searchAll("q=report+7").Meetings[0].Hits[0]
	if !reflect.DeepEqual(got, protocol.MeetingHit{
		In:       protocol.HitInPage,
		Item:     "open",
		Number:   "1",
		Title:    "Báo cáo",
		Document: "d1",
		Hash:     open,
		Version:  1,
		Page:     7,
		Excerpt:  protocol.Excerpt{Match: "report 7"},
	}) {
		t.Errorf("the place: %+v", got)
	}

	for _, bad := range []string{
		"",
		"?q=",
		"?q=%20-%20",
		"?q=" + strings.Repeat("a", 201),
		"?q=a&from=-1",
		"?q=a&after=2026",
		"?q=a&before=x",
		"?q=a&unit=-",
		"?from=3",
	} {
		delegate.expectError("GET", "/v1/search"+bad, nil, 400, protocol.CodeInvalid)
	}

	newSignedInDevice(t, r, "").expectError("GET", "/v1/search?q=a", nil, 401, protocol.CodeSignInRequired)
	secretary.runCommand(testMeetingID, meeting.SetAudience{ID: "open", Restricted: true, Audience: []meeting.PersonID{servertest.Chair}})
	if got := formatMeetingSearchResults(delegate.searchAll("q=report")); got != "" {
		t.Errorf("found %s in an item that is now restricted", got)
	}
}

// Different ways of typing the same query give the same results. Content that the user may not read does not affect the
// hits, the hit counts or the pagination.
func TestSearchNormalizesQuery(t *testing.T) { // [H24a]
	r := servertest.New(t)
	secretary, _, _ := prepareMeeting(t, r)
	delegate := newSignedInDevice(t, r, servertest.Delegate)
	secretary.runCommand(testMeetingID, meeting.ChangeItem{
		ID:      "closed",
		Type:    meeting.ItemReport,
		Details: meeting.ItemDetails{Title: norm.NFD.String("Hoà giải về nhân sự"), Unit: "Sở Nội vụ"},
	})

	for _, phrase := range []string{"hoà giải", "hòa giải", "HÒA GIẢI", "hoa giai", "  hòa,  giải "} {
		for _, form := range []norm.Form{norm.NFC, norm.NFD} {
			query := "q=" + url.QueryEscape(form.String(phrase))
			if got := formatMeetingSearchResults(secretary.searchAll(query)); got != "m1 0: item/closed/0" {
				t.Errorf("%q in form %d: %q", phrase, form, got)
			}
			if got := delegate.searchAll(query); len(got.Meetings) > 0 || got.Next != 0 {
				t.Errorf("%q: restricted item found by a user outside its audience: %+v", phrase, got)
			}
		}
	}

	if got := delegate.searchAll("unit=" + url.QueryEscape("Sở Nội vụ")); len(got.Meetings) > 0 || got.Next != 0 {
		t.Errorf("the unit of a closed item is known: %+v", got)
	}

	delegate.expectError("GET", "/v1/search?q="+strings.Repeat("a", 10_000), nil, 400, protocol.CodeInvalid)
}

// Each meeting appears exactly once across the result pages.
func TestSearchAllMeetingsPagination(t *testing.T) { // [H24a]
	r := servertest.New(t)
	s := newSignedInDevice(t, r, servertest.Secretary)
	const all = 2*protocol.MaxFoundMeetings + 3
	for i := range all {
		s.runCommand(fmt.Sprintf("m%02d", i), meeting.Create{
			Description: meeting.Description{Title: "Họp tuần", Starts: time.Now().Add(-time.Duration(i) * time.Hour)},
		})
	}

	var got []string
	from := 0
	for range 4 {
		found := s.searchAll(fmt.Sprintf("q=hop+tuan&from=%d", from))
		for _, m := range found.Meetings {
			got = append(got, m.Meeting.ID)
		}
		from = found.Next
		if from == 0 {
			break
		}
	}

	for i, id := range got {
		if id != fmt.Sprintf("m%02d", i) {
			t.Fatalf("found %v", got)
		}
	}

	if len(got) != all {
		t.Errorf("%d meetings, want %d", len(got), all)
	}
}

// BenchmarkFind measures a search request over 25 meetings with 10,000 pages. It also times a direct query for the same
// phrase, without the server. The metric x-raw is the ratio of the two times. The target is 100 ms per response.
func BenchmarkFind(b *testing.B) {
	r := servertest.New(b)
	s := newSignedInDevice(b, r, servertest.Secretary)
	records := r.DocumentStore()
	for doc := range 50 {
		hash := fmt.Sprintf("%064x", doc)
		err := records.PutDocument(b.Context(), document.Record{
			Hash:      hash,
			SizeBytes: 1,
			Info:      document.Info{PageSizes: make([]document.Size, 200)},
		})
		if err != nil {
			b.Fatal(err)
		}
		if err := records.PutUploader(b.Context(), hash, servertest.Secretary); err != nil {
			b.Fatal(err)
		}

		var wait sync.WaitGroup
		for page := range 200 { // concurrently, so that the writes share disk syncs
			wait.Go(func() {
				if err := records.PutText(b.Context(), hash, page+1, benchmarkPageText(doc*200+page)); err != nil {
					b.Error(err)
				}
			})
		}

		wait.Wait()
		id := fmt.Sprint("m", doc/2)
		if doc%2 == 0 {
			s.runCommand(id, meeting.Create{Description: meeting.Description{Title: "Phiên họp thường kỳ"}})
			s.runCommand(id, meeting.AddItem{ID: "i1", Type: meeting.ItemReport, Details: meeting.ItemDetails{Title: "Kế hoạch"}})
		}

		s.runCommand(id, meeting.AttachDocument{Item: "i1", Document: meeting.DocumentID(fmt.Sprint("d", doc)), Hash: hash, Name: "a.pdf"})
	}

	raw, err := sql.Open("sqlite", "file:"+filepath.ToSlash(filepath.Join(r.Dir(), sqlite.FileName))+"?_query_only=1")
	if err != nil {
		b.Fatal(err)
	}

	b.Cleanup(func() { _ = raw.Close() })
	for _, c := range []struct {
		name, phrase string
		pages        int
	}{{"everywhere", "uy ban", 10_000}, {"often", "đầu tư", 2_000}, {"never", "đầu tư 2027", 0}} {
		b.Run(c.name, func(b *testing.B) {
			column := "exact"
			if c.name == "everywhere" {
				column = "folded"
			}

			var ours, plain, slowest time.Duration
			for b.Loop() {
				start := time.Now()
				found := s.searchAll("q=" + url.QueryEscape(c.phrase))
				took := time.Since(start)
				ours, slowest = ours+took, max(slowest, took)
				if len(found.Meetings) != min(c.pages, protocol.MaxFoundMeetings) {
					b.Fatal(formatMeetingSearchResults(found))
				}

				start = time.Now()
				hits := 0

				err := raw.QueryRow(`SELECT count(*) FROM search_index WHERE search_index MATCH ?`, column+` : "`+c.phrase+`"`).Scan(&hits)
				if err != nil || hits != c.pages {
					b.Fatal(hits, err)
				}

				plain += time.Since(start)
			}

			b.ReportMetric(float64(ours.Microseconds())/1000/float64(b.N), "ms/search")
			b.ReportMetric(float64(slowest.Microseconds())/1000, "ms/slowest")
			b.ReportMetric(float64(ours)/float64(plain), "x-raw")
		})
	}
}

// benchmarkPageText returns a page with 45 lines of 12 words. Every fifth page is about investment.
func benchmarkPageText(page int) (text document.Text) {
	for y := range 45 {
		var line document.Line
		for x := range 12 {
			word := fmt.Sprintf("từ%d", (page*31+y*17+x*x)%5_000)
			switch {
			case y == 3 && x < 2:
				word = []string{"Ủy", "ban"}[x]
			case y == 20 && x < 2 && page%5 == 0:
				word = []string{"đầu", "tư"}[x]
			}

			line.Words = append(line.Words, document.Word{
				Text: word,
				Box:  document.Box{X: float32(x) * 41.37, Y: float32(y)*16.1 + 50, W: 30, H: 12.6},
			})
		}

		text.Lines = append(text.Lines, line)
	}

	return text
}

func (d *testDevice) wantFound(phrase, want string) {
	d.t.Helper()
	if got := formatMeetingSearchResults(d.searchAll("q=" + url.QueryEscape(phrase))); got != want {
		d.t.Errorf("%q: found %q, want %q", phrase, got, want)
	}
}

func TestSearchFindsConsultations(t *testing.T) { // [H24a]
	f := newOfficialFixture(t, servertest.New(t))
	hash := f.submitConsultation()
	f.secretary.callJSON("GET", "/v1/meetings/plan/items/opinion/documents/"+hash+"/pages/1/text", nil, nil)
	f.chair.wantFound("kinh phí", "plan 0: poll/opinion/0")
	f.delegate.wantFound("kinh phí", "")
	f.chair.runCommand("plan", meeting.SendConsultation{Submission: 1})

	const inTitle = "plan 0: document/opinion/0"
	for phrase, want := range map[string]string{"sap nhap": "plan 0: meeting//0", "kinh phí": "plan 0: poll/opinion/0",
		"đề án": inTitle, "lộ trình": "plan 1: page/opinion/1"} {
		f.delegate.wantFound(phrase, want)
		f.guest.wantFound(phrase, "")
	}

	for rules, want := range map[meeting.Handling]string{{Watermark: true}: inTitle, {Recall: meeting.RecallNow}: ""} {
		f.secretary.runCommand("plan", meeting.SetDocumentHandling{Item: meeting.ConsultationItem, Document: "d1", Handling: rules})
		f.delegate.wantFound("lộ trình", "")
		f.delegate.wantFound("đề án", want)
	}

	f.secretary.runCommand("plan", meeting.SetDocumentHandling{Item: meeting.ConsultationItem, Document: "d1"})
	f.delegate.wantFound("đề án", inTitle)
	f.markErased(hash)
	f.delegate.wantFound("đề án", "")
}

func TestSearchFindsIssuedDocumentsByNumber(t *testing.T) { // [H24a] [O9]
	f := newOfficialFixture(t, servertest.New(t))
	f.issue(restrictedMinutesRef, 1)
	for _, phrase := range []string{"01/BB-UBND", "01/bb", "số 01"} {
		f.chair.wantFound(phrase, "m1 0: official/closed/0")
		f.delegate.wantFound(phrase, "")
	}

	f.chair.wantFound("1/BB-UBND", "m1 0: ~official/closed/0")
	f.chair.wantFound(f.scan(minutesRef, 1).NumberText(), "") // not issued

	f = f.withAnotherMeeting("m2")
	f.configure(minutesRef, official.Settings{Issuing: signedBy(servertest.Chair, org.Recipient{Person: servertest.Guest})})
	v := f.issue(minutesRef, 1)
	f.delegate.wantFound(v.NumberText(), "")
	f.guest.wantFound(v.NumberText(), "m2 0: official//0")
	f.guest.wantFound("Phiên họp m2", "")
	if m := f.guest.searchAll("q=bien+ban").Meetings; len(m) != 1 || !m[0].External || m[0].Meeting.Place != "" {
		t.Errorf("a recipient outside the meeting finds %+v", m)
	}

	f.markErased(v.File.Hash)
	f.guest.wantFound(v.NumberText(), "")
}

func TestRecipientDoesNotGetSubjectOfUnissuedCorrection(t *testing.T) { // [H24a] [O9]
	f := newOfficialFixture(t, servertest.New(t)).withAnotherMeeting("m2")
	ref := meeting.OfficialRef{Type: official.Report, Key: "figures"}
	today := org.DateOf(f.room.Now())
	settings := official.Settings{
		Subject:    "Tổng hợp quý",
		Statistics: org.Period{From: today, Until: today},
		Issuing:    signedBy(servertest.Chair, org.Recipient{Person: servertest.Guest}),
	}

	wantSubject := func(want, hidden string) {
		t.Helper()
		f.guest.wantFound(want, "m2 0: official//0")
		f.guest.wantFound(hidden, "")
		if got := f.room.Services().Registry.Catalog().Received(servertest.Guest)[0].Official[0].Subject; got != want {
			t.Errorf("the meeting list has the subject %q, want %q", got, want)
		}
	}

	f.configure(ref, settings)
	f.issue(ref, 1)
	f.secretary.runCommand("m2", meeting.CorrectOfficial{OfficialRef: ref, Version: 1, Reason: "Ghi nhầm"})
	settings.Subject = "Kiểm điểm cán bộ"
	f.secretary.expectStatus("PUT", f.path(ref, "/settings"), protocol.ConfigureOfficial{Version: 2, Settings: settings}, http.StatusOK)
	wantSubject("Tổng hợp quý", settings.Subject)
	f.issue(ref, 2)
	wantSubject(settings.Subject, "Tổng hợp quý")
}

func TestTitleComesBeforeMoreRecentPages(t *testing.T) { // [H24a]
	secretary := newSignedInDevice(t, servertest.New(t), servertest.Secretary)
	create := func(id, title string, daysAgo int) {
		secretary.runCommand(id, meeting.Create{Description: meeting.Description{Title: title, Starts: time.Now().AddDate(0, 0, -daysAgo)}})
	}

	hash := secretary.upload("a.pdf", servertest.PDF("ke hoach tet", 1)).Hash
	create("words", "Kế hoạch tổ chức Tết", 0)
	create("title", "Kế hoạch Tết", 100)
	for n := range protocol.MaxFoundMeetings + 2 {
		id := fmt.Sprint("m", n)
		create(id, "Giao ban", n+1)
		secretary.runCommand(id, meeting.AddItem{ID: "i", Type: meeting.ItemReport, Details: meeting.ItemDetails{Title: "Một"}})
		secretary.runCommand(id, meeting.AttachDocument{Item: "i", Document: "d", Hash: hash, Name: "a.pdf"})
	}

	secretary.extractText("i", hash, 1)
	first := secretary.searchAll("q=ke+hoach+tet")
	var got []string
	for _, m := range append(first.Meetings, secretary.searchAll(fmt.Sprint("q=ke+hoach+tet&from=", first.Next)).Meetings...) {
		got = append(got, m.Meeting.ID)
	}
	if want := "title m0 m1 m2 m3 m4 m5 m6 m7 m8 m9 m10 m11 words"; strings.Join(got, " ") != want {
		t.Errorf("got %v, want %s", got, want)
	}
}

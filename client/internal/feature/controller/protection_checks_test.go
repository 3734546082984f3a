//go:build !js

package controller_test

import (
	"archive/zip"
	"bytes"
	"cmp"
	"compress/gzip"
	"compress/zlib"
	"crypto/sha256"
	"encoding/base64"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"image"
	_ "image/jpeg" // the formats of page images
	_ "image/png"
	"io"
	"net/http"
	"net/url"
	"path/filepath"
	"reflect"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"phonghop/client/internal/core/session"
	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

var (
	plantedWord       = regexp.MustCompile(`planted\d+x`)
	convertedFileName = regexp.MustCompile(`planted\d+x \.docx`)
	// base64Text matches an attachment of an e-mail.
	base64Text = regexp.MustCompile(`(?:[A-Za-z0-9+/]{4}\r?\n?){8,}(?:[A-Za-z0-9+/=]{4})?`)
)

// plantedWordsIn returns the planted words in data, also those in a ZIP file, in gzip streams at any offset, and in the streams of a
// typeset PDF, whose text is UTF-16.
func plantedWordsIn(data []byte) (words []string) {
	for _, word := range plantedWord.FindAll(bytes.ReplaceAll(data, []byte{0}, nil), -1) {
		words = append(words, string(word))
	}

	search := func(r io.Reader, err error) {
		if err == nil {
			content, _ := io.ReadAll(r) // other data may follow a stream
			words = append(words, plantedWordsIn(content)...)
		}
	}

	if archive, err := zip.NewReader(bytes.NewReader(data), int64(len(data))); err == nil {
		for _, f := range archive.File {
			search(f.Open())
		}
	}

	for _, stream := range bytes.Split(data, []byte("stream\n"))[1:] {
		search(zlib.NewReader(bytes.NewReader(stream)))
	}

	gzipMagic := []byte{0x1f, 0x8b, 8}
	for at := bytes.Index(data, gzipMagic); at >= 0; at = bytes.Index(data, gzipMagic) {
		search(gzip.NewReader(bytes.NewReader(data[at:])))
		data = data[at+1:]
	}

	return words
}

// isCleanPage reports whether data is an image without a watermark. The fake renderer fills a page with one colour.
func isCleanPage(data []byte) bool {
	img, _, err := image.Decode(bytes.NewReader(data))
	if err != nil {
		return false
	}

	first := img.At(0, 0)
	for y := range img.Bounds().Dy() {
		for x := range img.Bounds().Dx() {
			if img.At(x, y) != first {
				return false
			}
		}
	}

	return true
}

// searchForSecrets fails the test if data has the word of a protected file. It returns all planted words.
func (s *simulation) searchForSecrets(where string, data []byte) (words []string) {
	words = plantedWordsIn(data)
	if at := slices.IndexFunc(words, s.isSecret); at >= 0 {
		s.t.Errorf("%s has the protected word %s", where, words[at])
	}
	return words
}

// fill returns a route's path for a file in a place, or "" if the route is for another kind of place.
func (s *simulation) fill(route protocol.Template, d *modelDocument, f *modelFile) string {
	values := map[string]string{
		"meeting":  d.place.Meeting,
		"item":     string(d.place.Item),
		"task":     string(d.place.Task),
		"document": string(d.id),
		"hash":     f.hash,
		"person":   string(d.place.owner()),
		"kind":     string(cmp.Or(d.official, minutes).Type),
		"export":   cmp.Or(s.oldExport, "none"),
		"$":        "",
	}

	if route == protocol.Template(protocol.GetOfficialDraft) {
		values["kind"] += ".pdf"
	}

	segments := strings.Split(strings.TrimPrefix(route.Pattern(), route.Method()+" "), "/")
	for i, segment := range segments {
		value, isKnown := values[strings.Trim(segment, "{}")]
		switch {
		case !strings.HasPrefix(segment, "{"):
		case !isKnown:
			segments[i] = "1"
		case value == "":
			return ""
		default:
			segments[i] = value
		}
	}

	parameters := map[string]string{"q": sharedWords, "library": "1", "handling": "1", "width": strconv.Itoa(protocol.WidthThumb)}
	if d.official == letter {
		parameters["key"] = letter.Key
		parameters["page"] = "1"
	}
	if strings.Contains(route.Pattern(), "{hash}") {
		parameters["from"] = d.versions[0].hash
	}
	if route == protocol.Template(protocol.GetPageTile) || route == protocol.Template(protocol.GetTaskPageTile) {
		parameters["width"] = strconv.Itoa(protocol.TileWidth)
		parameters["x"] = "0"
		parameters["y"] = "0"
	}

	query := url.Values{}
	for _, name := range route.QueryNames() {
		if value, ok := parameters[name]; ok {
			query.Set(name, value)
		}
	}

	return strings.Join(segments, "/") + "?" + query.Encode()
}

// checkRoutes requests every GET route of the server for every file in every place that has ever had it.
func (s *simulation) checkRoutes() {
	wordsByRequest := map[[2]string][]string{} // by person and path
	for _, d := range s.documents {
		for _, f := range d.versions {
			var showsWord []string
			for _, route := range s.room.Routes() {
				pattern := route.Template.Pattern()
				isStatic := route.Public && !strings.Contains(pattern, "{") // it is the same for all rooms
				if route.Template.Method() != http.MethodGet || isStatic {
					continue
				}

				person := d.place.owner()
				if route.Scope != "" {
					person = otherSystem
				}

				path := s.fill(route.Template, d, f)
				request := [2]string{string(person), path}
				if _, isDone := wordsByRequest[request]; !isDone && path != "" {
					wordsByRequest[request] = s.checkRoute(person, pattern, path, s.access(d.place, f))
				}
				if slices.Contains(wordsByRequest[request], f.word) {
					showsWord = append(showsWord, pattern)
				}
			}

			for _, pattern := range s.routesThatMustShow(d, f) {
				if !slices.Contains(showsWord, pattern) {
					s.t.Errorf("%s lacks the ordinary file %s of %s", pattern, f, d)
				}
			}

			if !s.isOrdinary(f) {
				s.checkWritingRoutes(d, f, readsFile)
			}
		}
	}

	s.checkExports()
}

// routesThatMustShow proves that the search for words can find them, and that a file comes back after its rules have ended.
func (s *simulation) routesThatMustShow(d *modelDocument, f *modelFile) (patterns []string) {
	switch {
	case !s.isListed(d) || !s.isOrdinary(f), d.official == letter: // checkRoute requires the picture of its page
		return nil
	case d.place == ownTask:
		return []string{protocol.GetTaskFile.Pattern(), protocol.GetTaskPageText.Pattern()}
	case d.official == minutes:
		return []string{protocol.GetDocument.Pattern(), "GET /api/v1/meetings/{meeting}/files/{hash}"}
	}

	patterns = []string{protocol.GetDocument.Pattern(), protocol.GetDocumentInfo.Pattern(), protocol.GetTextRun.Pattern()}
	if f == d.latest() {
		patterns = append(patterns, protocol.SearchMeeting.Pattern())
	}
	if f == d.latest() && slices.Contains(meetingItems, d.place) {
		patterns = append(patterns, "GET /api/v1/meetings/{meeting}/files/{hash}")
	}
	if f == d.latest() && d.hasHighlight {
		patterns = append(patterns, protocol.GetNoteSummary.Pattern())
	}

	return patterns
}

// readsFile reports whether a route that is not a GET works on a file of a meeting. It must refuse a protected file, so a request
// changes nothing.
func readsFile(pattern string) bool {
	return strings.Contains(pattern, "{meeting}") && strings.Contains(pattern, "{hash}")
}

// checkWritingRoutes sends a file to the routes that are not a GET, and that meet a condition. A JSON body names the file in each field
// for a hash.
func (s *simulation) checkWritingRoutes(d *modelDocument, f *modelFile, condition func(pattern string) bool) {
	for _, route := range s.room.Routes() {
		pattern := route.Template.Pattern()
		path := s.fill(route.Template, d, f)
		if route.Template.Method() == http.MethodGet || path == "" || !condition(pattern) {
			continue
		}

		person := d.place.owner()
		if route.Scope != "" {
			person = otherSystem
		}

		var body []byte
		if route.Body != nil {
			value := reflect.New(route.Body)
			nameFile(value.Elem(), f.hash)

			var err error
			body, err = json.Marshal(value.Interface())
			s.must(err)
		}

		response := s.send(person, route.Template.Method(), path, body)
		s.searchForSecrets(pattern+" for "+f.String(), response.Body.Bytes())
		isRefused := slices.Contains([]int{http.StatusForbidden, http.StatusNotFound, http.StatusGone}, response.Code)
		if readsFile(pattern) && !isRefused {
			s.t.Errorf("%s has the status %d for the protected file %s", path, response.Code, f)
		}
		if !route.Public && strings.Contains(response.Body.String(), protocol.CodeSignInRequired) {
			s.t.Fatalf("%s was not searched: %s", pattern, response.Body)
		}
		if !readsFile(pattern) && person != otherSystem { // the route may have ended the session
			s.tokens[person] = s.room.SignIn(string(person))
		}
	}
}

// nameFile sets the fields of a request's body with which it gets as far as the file.
func nameFile(body reflect.Value, hash string) {
	if body.Kind() != reflect.Struct {
		return
	}

	for field, value := range body.Fields() {
		switch {
		case !field.IsExported():
		case value.Kind() == reflect.String && (field.Name == "Hash" || field.Name == "SHA256"):
			value.SetString(hash)
		case value.CanInt() && field.Name == "Version":
			value.SetInt(1)
		case value.CanInt() && field.Name == "Degrees":
			value.SetInt(90)
		default:
			nameFile(value, hash)
		}
	}
}

// checkAllWritingRoutes searches the responses of the routes that may change the room, so it ends a run. It omits those that would end
// a protection, or remove the person who sends the requests.
func (s *simulation) checkAllWritingRoutes() {
	for _, d := range s.documents {
		for _, f := range filter(d.versions, func(f *modelFile) bool { return s.isSecret(f.word) }) {
			s.checkWritingRoutes(d, f, func(pattern string) bool {
				return pattern != protocol.LiftRecall.Pattern() && pattern != protocol.RemovePerson.Pattern()
			})
		}
	}
}

// checkEmails returns the planted words in the e-mails that have arrived since the last call.
func (s *simulation) checkEmails() (words []string) {
	messages := s.room.SMTPServer.Messages()
	for _, m := range messages[s.searchedEmails:] {
		content := fmt.Append(slices.Clone(m.Body), m.Header)
		for _, encoded := range base64Text.FindAll(m.Body, -1) {
			decoded, _ := base64.StdEncoding.DecodeString(string(encoded)) // other text may look like it
			content = append(content, decoded...)
		}
		words = append(words, s.searchForSecrets("an e-mail to "+m.To, content)...)
	}

	s.searchedEmails = len(messages)
	return words
}

// checkRoute returns the planted words in the response. allowed applies to the file that the path names, if any.
func (s *simulation) checkRoute(person meeting.PersonID, pattern, path string, allowed access) (words []string) {
	response := s.send(person, http.MethodGet, path, nil)
	body := response.Body.Bytes()
	isOfPlace := strings.Contains(pattern, "{meeting}") || strings.Contains(pattern, "{task}")
	isHTML := strings.HasPrefix(response.Header().Get("Content-Type"), "text/html") // it shows the reason
	isContent := isOfPlace && strings.Contains(pattern, "{hash}") && response.Code == http.StatusOK && !isHTML

	switch {
	case response.Code == http.StatusUnauthorized, response.Code == http.StatusTooManyRequests:
		s.t.Errorf("%s was not searched: status %d", path, response.Code)
	case isContent && allowed == withheld:
		s.t.Errorf("%s serves a withheld file", path)
	case isContent && allowed != ordinary && pattern == protocol.GetPageImage.Pattern() && isCleanPage(body):
		s.t.Errorf("%s has no watermark", path)
	}

	isOwnText := strings.Contains(path, "key="+letter.Key)
	if pattern == protocol.GetDraftPage.Pattern() && isOwnText && (response.Code == http.StatusOK) != (allowed == ordinary) {
		s.t.Errorf("%s has the status %d for a file that is %s", path, response.Code, allowed)
	}

	if pattern == protocol.ReadAuditLog.Pattern() { // no rule covers the name of a file
		body = convertedFileName.ReplaceAll(body, nil)
	}

	return s.searchForSecrets(path, body)
}

func (s *simulation) checkExports() {
	data := protocol.ExportRequest{Kind: protocol.ExportData}
	s.checkExport(servertest.Secretary, data)
	s.checkExport(servertest.Delegate, data)
	s.checkExport(servertest.Secretary, protocol.ExportRequest{Kind: protocol.ExportOffice})

	dossier := protocol.Dossier{Office: "H26.12.34", Number: "07.VP", Retention: 1}
	for _, id := range []string{"m1", "m2"} {
		s.checkExport(servertest.Secretary, protocol.ExportRequest{Kind: protocol.ExportPack, Meeting: id, Notes: true})
		if s.isClosed[id] {
			s.checkExport(servertest.Secretary, protocol.ExportRequest{Kind: protocol.ExportArchive, Meeting: id, Dossier: dossier})
		}
	}

	s.oldExport = call(s, servertest.Secretary, protocol.CreateExport.With(data)).ID
}

// checkExport requires the words of the ordinary documents in an export, and no others.
func (s *simulation) checkExport(person meeting.PersonID, request protocol.ExportRequest) {
	id := call(s, person, protocol.CreateExport.With(request)).ID
	file := s.send(person, http.MethodGet, protocol.DownloadExport.At(id).Path, nil)
	name := fmt.Sprintf("the export %s %s of the %s", request.Kind, request.Meeting, person)
	if file.Code != http.StatusOK {
		s.t.Errorf("%s was not searched: %d %s", name, file.Code, file.Body)
		return
	}

	words := s.searchForSecrets(name, file.Body.Bytes())
	for _, d := range s.documents {
		isInScope := slices.Contains(meetingItems, d.place) && (request.Meeting == "" || request.Meeting == d.place.Meeting)
		if isInScope && s.isListed(d) && s.isOrdinary(d.latest()) && !slices.Contains(words, d.latest().word) {
			s.t.Errorf("%s lacks %s", name, d)
		}
	}
}

// storedCopy is the clean or the watermarked copy of a file on a tablet.
type storedCopy struct {
	file          *modelFile
	isWatermarked bool
}

// storedParts lists the files on a tablet's disk, and returns the decrypted parts of each copy.
func (s *simulation) storedParts(d *tablet) map[storedCopy][][]byte {
	cacheName := func(c storedCopy) string { return c.file.hash + map[bool]string{true: "-marked"}[c.isWatermarked] }
	copyByFolder := map[string]storedCopy{}
	for _, f := range s.files {
		for _, c := range []storedCopy{{f, false}, {f, true}} {
			sum := sha256.Sum256([]byte(cacheName(c)))
			copyByFolder[hex.EncodeToString(sum[:12])] = c
		}
	}

	paths, err := filepath.Glob(filepath.Join(d.dir, "*/*/page/*/*"))
	s.must(err)

	parts := map[storedCopy][][]byte{}
	for _, path := range paths {
		c, isKnown := copyByFolder[filepath.Base(filepath.Dir(path))]
		if !isKnown {
			s.t.Fatalf("%s is of no known file", path)
		}

		data, ok := d.Device.CurrentLogin().UserCache.GetDocumentPart(cacheName(c), filepath.Base(path))
		if !ok {
			s.t.Fatalf("the cache of the %s has lost track of a part of %s", d, c.file)
		}
		parts[c] = append(parts[c], data)
	}

	return parts
}

func (s *simulation) isAllowed(c storedCopy) bool {
	if c.isWatermarked {
		return s.bestAccess(c.file) == watermarked
	}
	return s.isOrdinary(c.file)
}

func (s *simulation) checkTablets() {
	lists := map[*modelDocument][]protocol.Delivery{}
	for _, doc := range s.documents {
		if len(doc.protectedFiles()) > 0 || (doc.place.isItem() && s.isListed(doc)) {
			request := protocol.ListDeliveries.At(doc.place.Meeting, string(doc.place.Item), string(doc.id))
			lists[doc] = call(s, servertest.Secretary, request).Devices
		}
	}

	for _, d := range s.tablets {
		if state := d.Device.SessionView().ConnState; (state == session.ConnLive) == d.isOffline {
			s.t.Fatalf("the %s is %s", d, state)
		}

		parts := s.storedParts(d)
		for c := range parts {
			d.hasStored[c.file.word] = true
		}

		s.checkLists(d, parts, lists)
		if !d.isOffline {
			s.checkNothingForbiddenIsStored(d, parts)
			s.checkFollowedFilesAreStored(d, parts)
		}
	}
}

// checkLists checks a tablet's entries in the secretary's lists of devices.
func (s *simulation) checkLists(d *tablet, parts map[storedCopy][][]byte, lists map[*modelDocument][]protocol.Delivery) {
	entriesFor := func(documents []*modelDocument) (entries []protocol.Delivery) {
		for _, doc := range documents {
			entries = append(entries, filter(lists[doc], func(e protocol.Delivery) bool { return e.Device.Name == d.String() })...)
		}
		return entries
	}
	isUnconfirmed := func(e protocol.Delivery) bool { return e.Unconfirmed }

	if !d.isOffline && slices.ContainsFunc(entriesFor(s.documents), isUnconfirmed) {
		s.t.Errorf("the connected %s stays unconfirmed", d)
	}

	for word := range d.hasStored {
		if protectors := s.protectors(word); len(protectors) > 0 && len(entriesFor(protectors)) == 0 {
			s.t.Errorf("the %s has stored %s, and is in no list of %s", d, word, protectors)
		}
	}

	for c := range parts {
		isForbidden := !s.isAllowed(c)
		protectors := s.protectors(c.file.word)
		if len(protectors) > 0 && isForbidden && !slices.ContainsFunc(entriesFor(protectors), isUnconfirmed) {
			s.t.Errorf("the %s still has %s, and no list shows that", d, c.file)
		}
	}
}

func (s *simulation) checkNothingForbiddenIsStored(d *tablet, parts map[storedCopy][][]byte) {
	for c, all := range parts {
		if !s.isAllowed(c) {
			s.t.Errorf("the %s has %s (watermarked: %t), which is %s", d, c.file, c.isWatermarked, s.bestAccess(c.file))
		}
		if c.isWatermarked && slices.ContainsFunc(all, isCleanPage) {
			s.t.Errorf("the %s has a page of %s without a watermark", d, c.file)
		}
		for _, data := range all {
			s.searchForSecrets("a part on the "+d.String(), data)
		}
	}

	area := d.Device.CurrentLogin().UserCache
	for _, name := range area.RecordNames("") {
		data, _ := area.LoadRecord(name)
		s.searchForSecrets("the record "+name+" on the "+d.String(), data)
	}
}

// checkFollowedFilesAreStored proves that the search of the storage can find files, and that they come back after a recall.
func (s *simulation) checkFollowedFilesAreStored(d *tablet, parts map[storedCopy][][]byte) {
	view := d.Device.SessionView()
	for _, doc := range s.documents {
		if _, isFollowed := view.Meetings[doc.place.Meeting]; !isFollowed || !s.isListed(doc) || !slices.Contains(meetingItems, doc.place) {
			continue
		}

		f := doc.latest()
		hasWord := func(data []byte) bool { return slices.Contains(plantedWordsIn(data), f.word) }
		switch allowed := s.access(doc.place, f); {
		case allowed == ordinary && !slices.ContainsFunc(parts[storedCopy{f, false}], hasWord),
			allowed == watermarked && len(parts[storedCopy{f, true}]) == 0:
			s.t.Errorf("the %s has not stored %s, which is %s", d, doc, allowed)
		}
	}
}

// checkReading reads a page as the reader does. A tablet without a connection may not know the file's state.
func (s *simulation) checkReading(d *tablet, ref session.DocumentRef, allowed access) {
	documents := d.Device.CurrentLogin().Session.Documents
	page, pageErr := documents.PageImage(s.t.Context(), ref, 1, protocol.WidthLarge)
	text, _ := documents.PageText(s.t.Context(), ref, 1) // a refusal leaves it empty
	if d.isOffline {
		return
	}

	hasText := plantedWord.MatchString(fmt.Sprint(text))
	if (pageErr != nil) != (allowed == withheld) || isCleanPage(page) != (allowed == ordinary) || hasText != (allowed == ordinary) {
		s.t.Errorf("the file is %s; error: %v, clean page: %t, text: %t", allowed, pageErr, isCleanPage(page), hasText)
	}
}

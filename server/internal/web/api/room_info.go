package api

import (
	"bytes"
	"compress/flate"
	"encoding/binary"
	"encoding/json"
	"hash/crc32"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"sync"

	"phonghop/server/internal/web/httpx"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// precompressedResponseEnd holds the final part of a frequently requested response. This part is identical for all
// clients, so it is compressed only once. The part that differs between requests is sent before it.
type precompressedResponseEnd struct{ uncompressed, deflated []byte }

func (h *RoomHandler) registerRoomInfo(r *httpx.Router) {
	httpx.Handle(r, protocol.GetRoom, h.serveRoomInfo, httpx.Route{Summary: "Get the room's name and people", Public: true})
}

func precompressResponseEnd(plain []byte) (precompressedResponseEnd, error) {
	var out bytes.Buffer
	w, err := flate.NewWriter(&out, flate.BestCompression)
	if err != nil {
		return precompressedResponseEnd{}, err
	}
	if _, err := w.Write(plain); err != nil {
		return precompressedResponseEnd{}, err
	}
	if err := w.Close(); err != nil {
		return precompressedResponseEnd{}, err
	}

	return precompressedResponseEnd{plain, out.Bytes()}, nil
}

// gzipWholeResponse returns a gzip stream (RFC 1952) of the whole response. The stream contains head, stored without
// compression, followed by the precompressed data of p.
func (p precompressedResponseEnd) gzipWholeResponse(head []byte) []byte {
	out := make([]byte, 0, len(head)+len(p.deflated)+32)
	out = append(out, 0x1f, 0x8b, 8, 0, 0, 0, 0, 0, 0, 0xff) // deflate; no time, no system
	sum := crc32.Update(crc32.ChecksumIEEE(head), crc32.IEEETable, p.uncompressed)
	size := uint32(len(head) + len(p.uncompressed)) //nolint:gosec // the format stores the size modulo 2^32

	for len(head) > 0 {
		part := head[:min(len(head), 0xffff)]
		head = head[len(part):]
		n := uint16(len(part)) //nolint:gosec // at most 0xffff
		out = append(out, 0)   // a stored block, and not the last
		out = binary.LittleEndian.AppendUint16(out, n)
		out = binary.LittleEndian.AppendUint16(out, ^n)
		out = append(out, part...)
	}

	out = append(out, p.deflated...)
	out = binary.LittleEndian.AppendUint32(out, sum)
	return binary.LittleEndian.AppendUint32(out, size)
}

// acceptsGzip reports whether the client accepts gzip encoding.
func acceptsGzip(r httpx.Request) bool {
	for part := range strings.SplitSeq(r.Header.Get("Accept-Encoding"), ",") {
		name, weight, _ := strings.Cut(part, ";")
		if strings.EqualFold(strings.TrimSpace(name), "gzip") {
			value, weighted := strings.CutPrefix(strings.ReplaceAll(strings.ToLower(weight), " ", ""), "q=")
			q, err := strconv.ParseFloat(value, 64)
			return !weighted || (err == nil && q > 0)
		}
	}

	return false
}

// peopleCache caches the encoded list of people for one roster state and day.
type peopleCache struct {
	mu    sync.Mutex
	state *roster.State
	day   org.Date
	precompressedResponseEnd
	buildCount int // for tests
}

func (p *peopleCache) get(state *roster.State, day org.Date) (precompressedResponseEnd, error) {
	p.mu.Lock()
	defer p.mu.Unlock()

	if p.state == state && p.day == day {
		return p.precompressedResponseEnd, nil
	}

	people := slices.DeleteFunc(state.SortedPeople(), func(p roster.Person) bool { return state.StandingOn(p.ID, day).HasExpired })
	for i, p := range people { // only these fields are public; roles are not
		people[i] = roster.Person{
			ID:       p.ID,
			Kind:     p.Kind,
			Name:     p.Name,
			Position: p.Position,
			Unit:     p.Unit,
			Order:    p.Order,
		}
	}

	list, err := json.Marshal(people)
	if err != nil {
		return precompressedResponseEnd{}, err
	}
	if p.precompressedResponseEnd, err = precompressResponseEnd(append(list, '}')); err != nil {
		return precompressedResponseEnd{}, err
	}

	p.state = state
	p.day = day
	p.buildCount++
	return p.precompressedResponseEnd, nil
}

// serveRoomInfo returns the room's details and people. Every device calls it when connecting, so it must be cheap.
func (h *RoomHandler) serveRoomInfo(r httpx.Request) error {
	state := h.Registry.Roster().StatePointer()
	info := protocol.RoomInfo{
		Room:        h.RoomID,
		Name:        state.Name,
		Protocol:    protocol.Version,
		Program:     h.ProgramVersion,
		Fingerprint: h.Fingerprint,
		Now:         h.Now(),
		Profile:     state.Profile,
		Identity:    h.Identity.Method(),
	}
	if !h.Auth.MaySeeNames(r.Request, r.Header.Get(protocol.DeviceKeyHeader)) {
		info.NamesHidden = true
		info.People = []roster.Person{}
		r.WriteJSON(http.StatusOK, info)
		return nil
	}

	suffix, err := h.peopleListCache.get(state, h.Auth.ExpiryDay())
	if err != nil {
		return err
	}

	head, err := json.Marshal(info)
	if err != nil {
		return err
	}

	head = bytes.TrimSuffix(head, []byte("null}")) // the people come last
	header := r.Writer.Header()
	header.Set("Content-Type", "application/json")
	header.Set("Vary", "Accept-Encoding")

	var body []byte
	if acceptsGzip(r) {
		header.Set("Content-Encoding", "gzip")
		body = suffix.gzipWholeResponse(head)
	} else {
		body = slices.Concat(head, suffix.uncompressed)
	}

	header.Set("Content-Length", strconv.Itoa(len(body)))
	r.Writer.WriteHeader(http.StatusOK)
	_, _ = r.Writer.Write(body) // a disconnected client will retry
	return nil
}

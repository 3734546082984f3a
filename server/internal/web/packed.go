package web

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

	"phonghop/shared/protocol"
	"phonghop/shared/roster"
)

// packed is the end of an answer that many ask for. It is compressed once; what
// differs from answer to answer stands before it.
type packed struct{ plain, deflated []byte }

func pack(plain []byte) (packed, error) {
	var out bytes.Buffer
	w, err := flate.NewWriter(&out, flate.BestCompression)
	if err != nil {
		return packed{}, err
	}
	if _, err := w.Write(plain); err != nil {
		return packed{}, err
	}
	if err := w.Close(); err != nil {
		return packed{}, err
	}
	return packed{plain, out.Bytes()}, nil
}

// gzip is a gzip file (RFC 1952) of the head, as it is, and the packed end.
func (p packed) gzip(head []byte) []byte {
	out := make([]byte, 0, len(head)+len(p.deflated)+32)
	out = append(out, 0x1f, 0x8b, 8, 0, 0, 0, 0, 0, 0, 0xff) // deflate; no time, no system
	sum := crc32.Update(crc32.ChecksumIEEE(head), crc32.IEEETable, p.plain)
	size := uint32(len(head) + len(p.plain)) //nolint:gosec // as the format has it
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

// takesGzip reports whether an answer may be compressed.
func takesGzip(r *http.Request) bool {
	for part := range strings.SplitSeq(r.Header.Get("Accept-Encoding"), ",") {
		name, weight, _ := strings.Cut(part, ";")
		if strings.EqualFold(strings.TrimSpace(name), "gzip") {
			value, weighted := strings.CutPrefix(strings.ReplaceAll(strings.ToLower(weight), " ", ""), "q=")
			q, err := strconv.ParseFloat(value, 64)
			return !weighted || err == nil && q > 0
		}
	}
	return false
}

// people has the list of people as devices get it, for one state of the roster.
type people struct {
	mu sync.Mutex
	of *roster.State
	packed
	made int // how often, for tests
}

func (p *people) now(state *roster.State) (packed, error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.of == state {
		return p.packed, nil
	}
	list, err := json.Marshal(state.Sorted())
	if err != nil {
		return packed{}, err
	}
	if p.packed, err = pack(append(list, '}')); err != nil {
		return packed{}, err
	}
	p.of = state
	p.made++
	return p.packed, nil
}

// roomInfo answers every device that comes, and all of them at once when the
// meeting begins.
func (s *Server) roomInfo(w http.ResponseWriter, r *http.Request) (int, any, error) {
	state := s.Hall.Lobby().Present()
	end, err := s.people.now(state)
	if err != nil {
		return 0, nil, err
	}
	head, err := json.Marshal(protocol.RoomInfo{
		Room: s.Room, Name: state.Name, Protocol: protocol.Version, Program: s.Program, Fingerprint: s.Fingerprint, Now: s.Now(),
	})
	if err != nil {
		return 0, nil, err
	}
	head = bytes.TrimSuffix(head, []byte("null}")) // the people come last
	h := w.Header()
	h.Set("Content-Type", "application/json")
	h.Set("Vary", "Accept-Encoding")
	var body []byte
	if takesGzip(r) {
		h.Set("Content-Encoding", "gzip")
		body = end.gzip(head)
	} else {
		body = slices.Concat(head, end.plain)
	}
	h.Set("Content-Length", strconv.Itoa(len(body)))
	w.WriteHeader(http.StatusOK)
	_, _ = w.Write(body) // a device that has gone asks again
	return 0, nil, nil
}

package room

import (
	"encoding/json"
	"fmt"
	"log/slog"
	"slices"
	"sync"
	"sync/atomic"

	"phonghop/shared/protocol"
)

// Frame is one message, encoded once for all who get it: at once, or when the
// first of them is about to send it. Its methods may be called from any
// goroutine.
type Frame struct {
	weight  int64
	ready   bool
	content func() (data []byte, prepared any)
}

// NewFrame is an encoded message. It is for one reader alone, unless it was
// prepared for many.
func NewFrame(data []byte, prepared any) *Frame {
	f := &Frame{ready: true, content: func() ([]byte, any) { return data, prepared }}
	if prepared == nil {
		f.weight = int64(len(data))
	}
	return f
}

// Content is the encoded message, and what Options.Prepare made of it.
func (f *Frame) Content() (data []byte, prepared any) { return f.content() }

// Ready reports whether it was encoded when it was made: then Content never waits.
func (f *Frame) Ready() bool { return f.ready }

// Weight is the memory that the frame takes for each reader in whose queue it
// is, as far as that was known when it was made. It never changes.
func (f *Frame) Weight() int64 { return f.weight }

// Reader is a connection. Its methods never block.
type Reader interface {
	// Revision is the protocol's, as both ends of the connection know it. It
	// never changes after the first stream was asked for.
	Revision() int
	// Deliver queues a frame. A reader that cannot keep up closes itself and
	// resumes later; nothing is lost, because it knows its position.
	Deliver(*Frame)
	// Person is whose connection it is.
	Person() string
}

// maker encodes messages.
type maker struct{ prepare func([]byte) any }

func (m maker) frame(msg protocol.Message) (*Frame, error) {
	data, err := json.Marshal(msg)
	if err != nil {
		return nil, fmt.Errorf("encode %s: %w", msg.Type, err)
	}
	if m.prepare == nil {
		return NewFrame(data, nil), nil
	}
	return NewFrame(data, m.prepare(data)), nil
}

// later is a frame that is encoded by whoever sends it first, in his
// goroutine. What cannot be encoded becomes the refusal.
func (m maker) later(weight int64, encode func() (protocol.Message, error), refusal protocol.Message) *Frame {
	return &Frame{weight: weight, content: sync.OnceValues(func() ([]byte, any) {
		msg, err := encode()
		var fr *Frame
		if err == nil {
			fr, err = m.frame(msg)
		}
		if err != nil {
			slog.Error("stream not sent", "stream", refusal.Stream, "err", err)
			if fr, err = m.frame(refusal); err != nil {
				return nil, nil // of a message with a name and a code, which does not happen
			}
		}
		return fr.Content()
	})}
}

// feed is one stream: its number, its newest events for those who resume, and
// who reads it. It belongs to the goroutine of its owner.
type feed struct {
	name    string
	epoch   *Epoch
	seq     uint64
	recent  []protocol.Event // the newest, consecutive, the last is seq
	horizon uint64           // whoever is before it gets a snapshot
	readers readers

	snapshot func() ([]byte, error) // at seq, once somebody has asked for it
	views    map[viewKey]*Frame     // at seq
	size     *atomic.Int64          // of the snapshot that was encoded last
	keep     keep
}

// viewKey is what an answer to who asks where the stream stands depends on.
type viewKey struct {
	epoch string
	after uint64 // the events after it; 0: a snapshot
	old   bool   // for who holds something of another epoch
}

// viewsKept bounds the answers that are held for one number of a stream: who
// comes back after a torn network has come as far as most others.
const viewsKept = 16

func newFeed(name string, epoch *Epoch, seq uint64) *feed {
	return &feed{name: name, epoch: epoch, seq: seq, size: new(atomic.Int64)}
}

// moves takes the stream to a number.
func (f *feed) moves(seq uint64) { f.seq, f.snapshot, f.views = seq, nil, nil }

// remember keeps an event for those who resume.
func (f *feed) remember(e protocol.Event) {
	f.moves(e.Seq)
	if len(f.recent) >= 2*protocol.MaxResume {
		f.recent = append(f.recent[:0:0], f.recent[len(f.recent)-protocol.MaxResume:]...)
	}
	f.recent = append(f.recent, e)
}

// missed lists the events after a number, or says that only a snapshot will do.
func (f *feed) missed(at uint64) (events []protocol.Event, ok bool) {
	if at > f.seq || at < f.horizon {
		return nil, false
	}
	n := f.seq - at
	if n > uint64(len(f.recent)) || n > protocol.MaxResume {
		return nil, false
	}
	events = slices.Clip(f.recent[uint64(len(f.recent))-n:])
	return events, protocol.TotalBodySize(events) <= protocol.MaxResumeSize
}

// standing says where the stream stands for a reader who has come to at. All
// who have come as far get the same frame, and none of them is waited for:
// snapshot is called when the first one's is sent, from any goroutine.
func (f *feed) standing(r Reader, at protocol.Position, m maker, snapshot func() ([]byte, error)) *Frame {
	if at.Seq > f.seq {
		f.epoch.Ahead(r.Person(), at, f.seq)
	}
	k := viewKey{epoch: f.epoch.Name()}
	events, ok := f.missed(at.Seq)
	if ok && at.Seq > 0 && at.Epoch == k.epoch {
		k.after = at.Seq
	} else {
		k.old = at.Epoch != "" && at.Epoch != k.epoch
	}
	if fr, ok := f.views[k]; ok {
		return fr
	}
	msg := protocol.Message{Type: protocol.TypeStream, Stream: f.name, Epoch: k.epoch, Seq: f.seq}
	weight, encode := int64(protocol.TotalBodySize(events)), func() (protocol.Message, error) { msg.Events = events; return msg, nil }
	if k.after == 0 {
		weight = f.size.Load()
		kept, epoch := f.kept(snapshot), f.epoch
		encode = func() (_ protocol.Message, err error) {
			msg.Before = epoch.Before("", protocol.Position{Stream: msg.Stream, Epoch: at.Epoch})
			msg.Snapshot, err = kept()
			return msg, err
		}
	}
	if len(f.views) >= viewsKept || f.views == nil {
		f.views = map[viewKey]*Frame{}
	}
	fr := m.later(weight, encode, refusedStream(f.name, protocol.CodeUnavailable))
	f.views[k] = fr
	return fr
}

// kept is the stream's snapshot at its present number: made once, by who needs
// it first.
func (f *feed) kept(snapshot func() ([]byte, error)) func() ([]byte, error) {
	if f.snapshot == nil {
		name, size := f.name, f.size
		f.snapshot = sync.OnceValues(func() ([]byte, error) {
			data, err := snapshot()
			if err != nil {
				return nil, fmt.Errorf("snapshot of %s: %w", name, err)
			}
			size.Store(int64(len(data)))
			return data, nil
		})
	}
	return f.snapshot
}

func (f *feed) deliver(fr *Frame) {
	for r := range f.readers.all() {
		r.Deliver(fr)
	}
}

func refusedStream(name, code string) protocol.Message {
	return protocol.Message{Type: protocol.TypeStream, Stream: name, Code: code}
}

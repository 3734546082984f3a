package engine

import (
	"encoding/json"
	"fmt"
	"log/slog"
	"slices"
	"sync"
	"sync/atomic"

	"phonghop/shared/protocol"
)

// Frame is a message that is encoded only once for all recipients. It is encoded either when it is created or when it
// is first sent. A Frame is safe for concurrent use.
type Frame struct {
	queuedSizeBytes int64
	isEncoded       bool
	content         func() (data []byte, prepared any)
}

// NewFrame wraps an encoded message. If prepared is nil, the frame may be sent to only one subscriber.
func NewFrame(data []byte, prepared any) *Frame {
	f := &Frame{isEncoded: true, content: func() ([]byte, any) { return data, prepared }}
	if prepared == nil {
		f.queuedSizeBytes = int64(len(data))
	}
	return f
}

// Content returns the encoded message and the result of Options.PrepareFrame.
func (f *Frame) Content() (data []byte, prepared any) { return f.content() }

// IsEncoded reports whether the frame was encoded eagerly, so that Content never blocks.
func (f *Frame) IsEncoded() bool { return f.isEncoded }

// QueuedSizeBytes returns the size in bytes that the frame occupies in a subscriber's send queue. The size is
// estimated when the frame is created and never changes.
func (f *Frame) QueuedSizeBytes() int64 { return f.queuedSizeBytes }

// Subscriber is a client connection that receives stream messages. Its methods must not block.
type Subscriber interface {
	// Deliver queues a frame for sending. If the client reads too slowly, the subscriber closes the connection. The
	// client later reconnects and resumes from its last stream position, so no event is lost.
	Deliver(*Frame)
	// Person returns the ID of the connected person.
	Person() string
}

// frameEncoder encodes messages into frames.
type frameEncoder struct{ prepare func([]byte) any }

func (e frameEncoder) encodeFrame(msg protocol.Message) (*Frame, error) {
	data, err := json.Marshal(msg)
	if err != nil {
		return nil, fmt.Errorf("encode %s: %w", msg.Type, err)
	}
	if e.prepare == nil {
		return NewFrame(data, nil), nil
	}
	return NewFrame(data, e.prepare(data)), nil
}

// lazyFrame returns a frame that is encoded later, by the first goroutine that sends it. If encoding fails, the given
// refusal message is sent instead.
func (e frameEncoder) lazyFrame(weight int64, encode func() (protocol.Message, error), refusal protocol.Message) *Frame {
	return &Frame{queuedSizeBytes: weight, content: sync.OnceValues(func() ([]byte, any) {
		msg, err := encode()
		var frame *Frame
		if err == nil {
			frame, err = e.encodeFrame(msg)
		}

		if err != nil {
			slog.Error("cannot encode stream message", "stream", refusal.Stream, "err", err)
			if frame, err = e.encodeFrame(refusal); err != nil {
				return nil, nil // cannot happen: the refusal has only a name and a code
			}
		}

		return frame.Content()
	})}
}

// streamFeed holds the in-memory state of one stream: its sequence number, its subscribers, and recent events for
// clients that reconnect. Only the goroutine that owns the stream may use it.
type streamFeed struct {
	name         string
	epoch        *LogEpochTracker
	seq          uint64
	recentEvents []protocol.Event // consecutive, ending at seq
	minResumeSeq uint64           // clients before this position get a snapshot
	subscribers  subscriberSet

	snapshot        func() ([]byte, error)          // at seq; created on first use
	cachedResponses map[subscribeResponseKey]*Frame // cached subscribe responses at seq
	snapshotBytes   *atomic.Int64                   // of the last encoded snapshot
	storedSnapshot  storedSnapshot
}

// subscribeResponseKey holds everything that a subscribe response depends on.
type subscribeResponseKey struct {
	epoch        string
	afterSeq     uint64 // send the events after this number; 0 means a snapshot
	isOtherEpoch bool   // the client's position is in another epoch
}

// maxCachedSubscribeResponses limits how many subscribe responses a stream caches for its current sequence number. A
// few are enough, because most clients that reconnect after an outage resume from one position.
const maxCachedSubscribeResponses = 16

func newFeed(name string, epoch *LogEpochTracker, seq uint64) *streamFeed {
	return &streamFeed{name: name, epoch: epoch, seq: seq, snapshotBytes: new(atomic.Int64)}
}

// setSeq moves the stream to seq and clears its caches.
func (f *streamFeed) setSeq(seq uint64) {
	f.seq = seq
	f.snapshot = nil
	f.cachedResponses = nil
}

// addRecentEvent stores an event so that it can be sent to clients that missed it and reconnect.
func (f *streamFeed) addRecentEvent(e protocol.Event) {
	f.setSeq(e.Seq)
	if len(f.recentEvents) >= 2*protocol.MaxResume {
		f.recentEvents = append(f.recentEvents[:0:0], f.recentEvents[len(f.recentEvents)-protocol.MaxResume:]...)
	}
	f.recentEvents = append(f.recentEvents, e)
}

// eventsAfter returns the events after the given sequence number. ok is false if the client needs a snapshot.
func (f *streamFeed) eventsAfter(at uint64) (events []protocol.Event, ok bool) {
	if at > f.seq || at < f.minResumeSeq {
		return nil, false
	}

	n := f.seq - at
	if n > uint64(len(f.recentEvents)) || n > protocol.MaxResume {
		return nil, false
	}

	events = slices.Clip(f.recentEvents[uint64(len(f.recentEvents))-n:])
	return events, protocol.TotalBodySize(events) <= protocol.MaxResumeSize
}

// subscribeResponse returns the response for a client that subscribes from the given position. The response has either
// the missed events or a snapshot. Clients with equal positions share one frame. The method does not block: the
// snapshot callback runs later, on the goroutine that first sends the frame.
func (f *streamFeed) subscribeResponse(
	sub Subscriber,
	position protocol.Position,
	encoder frameEncoder,
	snapshot func() ([]byte, error),
) *Frame {
	if position.Seq > f.seq {
		f.epoch.HandleClientAheadOfLog(sub.Person(), position, f.seq)
	}

	key := subscribeResponseKey{epoch: f.epoch.Name()}
	events, ok := f.eventsAfter(position.Seq)
	if ok && position.Seq > 0 && position.Epoch == key.epoch {
		key.afterSeq = position.Seq
	} else {
		key.isOtherEpoch = position.Epoch != "" && position.Epoch != key.epoch
	}

	if frame, ok := f.cachedResponses[key]; ok {
		return frame
	}

	msg := protocol.Message{Type: protocol.TypeStream, Stream: f.name, Epoch: key.epoch, Seq: f.seq}
	weight := int64(protocol.TotalBodySize(events))

	encode := func() (protocol.Message, error) {
		msg.Events = events
		return msg, nil
	}
	if key.afterSeq == 0 {
		weight = f.snapshotBytes.Load()
		encodeSnapshot := f.cachedSnapshot(snapshot)
		epoch := f.epoch

		encode = func() (_ protocol.Message, err error) {
			msg.PreviousEpochEnd = epoch.LastPositionSharedWithPreviousEpoch("", protocol.Position{
				Stream: msg.Stream,
				Epoch:  position.Epoch,
			})
			msg.Snapshot, err = encodeSnapshot()
			return msg, err
		}
	}

	if len(f.cachedResponses) >= maxCachedSubscribeResponses || f.cachedResponses == nil {
		f.cachedResponses = map[subscribeResponseKey]*Frame{}
	}

	frame := encoder.lazyFrame(weight, encode, subscriptionRefusedMessage(f.name, protocol.CodeUnavailable))
	f.cachedResponses[key] = frame
	return frame
}

// cachedSnapshot returns a function that encodes the snapshot at the current sequence number at most once.
func (f *streamFeed) cachedSnapshot(snapshot func() ([]byte, error)) func() ([]byte, error) {
	if f.snapshot == nil {
		name := f.name
		size := f.snapshotBytes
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

func (f *streamFeed) deliver(frame *Frame) {
	for sub := range f.subscribers.all() {
		sub.Deliver(frame)
	}
}

func subscriptionRefusedMessage(name, code string) protocol.Message {
	return protocol.Message{Type: protocol.TypeStream, Stream: name, Code: code}
}

func refuseSubscription(sub Subscriber, stream, code string) error {
	frame, err := frameEncoder{}.encodeFrame(subscriptionRefusedMessage(stream, code))
	if err == nil {
		sub.Deliver(frame)
	}
	return err
}

func eventMessage(stream string, e protocol.Event) protocol.Message {
	return protocol.Message{
		Type:    protocol.TypeEvent,
		Stream:  stream,
		Seq:     e.Seq,
		Command: e.Command,
		At:      e.At,
		By:      e.By,
		For:     e.For,
		Body:    e.Body,
	}
}

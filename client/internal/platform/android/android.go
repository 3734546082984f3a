// Package android holds the Android locks that the client needs: a multicast lock for discovery, and a wake lock that
// keeps the screen on. It calls the Android framework through JNI. On other systems its functions do nothing.
package android

import "sync"

// lockKind selects a lock. The values match those in locks_android.c.
type lockKind int

const (
	multicastLock lockKind = iota
	screenLock
)

// AllowMulticast makes the Wi-Fi driver deliver multicast packets until release is called, which must happen once. A
// failure is only logged, because discovery also works with unicast responses.
func AllowMulticast() (release func()) { return acquire(multicastLock) }

// Screen keeps the display on while the app is in the foreground and needs it. It is safe for concurrent use.
//
// It replaces Fyne's SetDisableScreenBlanking, which changes the window's flags from a thread that Android rejects.
type Screen struct {
	acquire func(lockKind) (release func())

	mu                   sync.Mutex
	needed, inBackground bool
	release              func() // nil unless the lock is held
}

// NewScreen returns a Screen for an app that is in the foreground and does not need the display yet.
func NewScreen() *Screen { return &Screen{acquire: acquire} }

// SetNeeded sets whether the display should stay on.
func (s *Screen) SetNeeded(needed bool) { s.set(&s.needed, needed) }

// SetInBackground sets whether the app is hidden. A wake lock would also keep the display on for other apps.
func (s *Screen) SetInBackground(inBackground bool) { s.set(&s.inBackground, inBackground) }

func (s *Screen) set(field *bool, value bool) {
	s.mu.Lock()
	defer s.mu.Unlock()

	*field = value
	switch want := s.needed && !s.inBackground; {
	case want && s.release == nil:
		s.release = s.acquire(screenLock)
	case !want && s.release != nil:
		s.release()
		s.release = nil
	}
}

package cache

// CachedPageBytes returns the total size of the cached pages.
func (s *Store) CachedPageBytes() int64 {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.totalPageBytes
}

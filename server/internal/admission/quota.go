package admission

import (
	"errors"
	"io"
	"time"
)

// ErrQuotaExceeded reports that an account has used up its uploads for the day.
var ErrQuotaExceeded = errors.New("the daily upload quota is used up")

// dailyCounts holds the bytes that each account has uploaded on one day.
type dailyCounts struct {
	day            time.Time
	bytesByAccount map[string]int64
}

// Quota is what an account may upload on one day (UTC). A restart resets the counts.
type Quota struct {
	Account string
	Bytes   int64
	Now     time.Time
}

// LimitUpload returns a reader that counts the bytes of body against a quota. length is that of body, or -1 if unknown. It, or
// later the reader, returns ErrQuotaExceeded if the quota does not suffice.
func (c *Controller) LimitUpload(body io.Reader, length int64, quota Quota) (io.Reader, error) {
	c.beginDay(quota.Now.Truncate(24 * time.Hour))
	if max(length, 1) > c.spend(quota, 0) {
		return nil, ErrQuotaExceeded
	}

	return readerFunc(func(p []byte) (int, error) {
		n, err := body.Read(p)
		if c.spend(quota, int64(n)) < 0 {
			err = ErrQuotaExceeded
		}
		return n, err
	}), nil
}

func (c *Controller) beginDay(day time.Time) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if !day.Equal(c.uploads.day) {
		c.uploads = dailyCounts{day, map[string]int64{}}
	}
}

// spend counts n bytes, and returns how many the quota still allows.
func (c *Controller) spend(quota Quota, n int64) (remaining int64) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.uploads.bytesByAccount[quota.Account] += n
	return quota.Bytes - c.uploads.bytesByAccount[quota.Account]
}

type readerFunc func([]byte) (int, error)

func (f readerFunc) Read(p []byte) (int, error) { return f(p) }

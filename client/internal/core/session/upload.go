package session

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"io"
	"net/http"
	"net/url"
	"strconv"
	"sync"
	"time"

	"phonghop/shared/protocol"
)

// uploadStallTimeout is how long an upload may make no progress before it is aborted.
const uploadStallTimeout = 30 * time.Second

// UploadFile describes a file to upload.
type UploadFile struct {
	// ID identifies a resumable upload. If it is "", the upload cannot be resumed.
	ID   string
	Name string
	Size int64 // in bytes, or -1 if unknown
	// Open opens the file at its start. It is called once or twice per attempt.
	Open func() (io.ReadCloser, error)
	// OnProgress, if not nil, is called with the number of bytes sent so far, from one goroutine at a time. After the
	// last call the server may still be processing the file.
	OnProgress func(sent int64)
	// Resume means that an earlier attempt may have left partial data on the server.
	Resume bool
}

// Upload uploads a file. The server detects its type from the content.
func (s *Server) Upload(ctx context.Context, f UploadFile) (protocol.UploadResponse, error) {
	var out protocol.UploadResponse
	body, from, err := s.openForResume(ctx, f)
	if err != nil {
		return out, err
	}
	defer body.Close()
	err = s.postFile(ctx, "/v1/documents?"+f.query(from), f, body, from, &out)
	return out, err
}

// postFile sends body, which is the content of f after its first from bytes, and decodes the response into result.
func (s *Server) postFile(ctx context.Context, path string, f UploadFile, body io.Reader, from int64, result any) error {
	reqCtx, cancel := context.WithCancel(ctx)
	defer cancel()
	counted := &progressReader{source: body, size: f.Size, sentBytes: from, onProgress: f.OnProgress}
	counted.startStallTimer(uploadStallTimeout, cancel)
	defer counted.stop()
	r, err := s.newRequest(reqCtx, http.MethodPost, path, counted)
	if err != nil {
		return err
	}
	r.Header.Set("Content-Type", "application/octet-stream")
	if f.Size >= 0 {
		r.ContentLength = f.Size - from
	}
	resp, err := s.transferClient.Do(r)
	if err != nil {
		if bad := counted.failure(); bad != nil {
			return &Error{Code: CodeFileUnreadable, Err: bad}
		}
		return wrapTransportError(ctx, err)
	}
	return s.decodeResponse(ctx, resp, result)
}

func (f UploadFile) query(offset int64) string {
	q := url.Values{"name": {f.Name}}
	if f.ID != "" {
		q.Set("upload", f.ID)
		q.Set("from", strconv.FormatInt(offset, 10))
		if f.Size >= 0 {
			q.Set("size", strconv.FormatInt(f.Size, 10))
		}
	}
	return q.Encode()
}

// openForResume opens the file and skips the bytes that the server already has. It first compares the hash of the
// server's bytes with the hash of the file's first bytes. If the hashes differ, because the file changed or a power cut
// damaged the partial upload, it skips nothing.
func (s *Server) openForResume(ctx context.Context, f UploadFile) (body io.ReadCloser, offset int64, err error) {
	var part protocol.UploadProgress
	if f.ID != "" && f.Resume {
		if err := s.callJSON(ctx, http.MethodGet, "/v1/uploads/"+url.PathEscape(f.ID), nil, &part); err != nil {
			return nil, 0, err
		}
	}
	body, err = f.Open()
	if err != nil {
		return nil, 0, &Error{Code: CodeFileUnreadable, Err: err}
	}
	if part.Bytes <= 0 || f.Size >= 0 && part.Bytes >= f.Size {
		return body, 0, nil
	}
	sum := sha256.New()
	n, err := io.CopyN(sum, body, part.Bytes)
	if err == nil && hex.EncodeToString(sum.Sum(nil)) == part.Hash {
		return body, n, nil
	}
	_ = body.Close() // read-only
	if body, err = f.Open(); err != nil {
		return nil, 0, &Error{Code: CodeFileUnreadable, Err: err}
	}
	return body, 0, nil
}

// DeleteUpload deletes a partial upload from the server.
func (s *Server) DeleteUpload(ctx context.Context, id string) error {
	return s.callJSON(ctx, http.MethodDelete, "/v1/uploads/"+url.PathEscape(id), nil, nil)
}

// RotatePages creates a new document with the given pages (1-based; all if empty) rotated clockwise by a multiple of
// 90 degrees.
func (s *Server) RotatePages(ctx context.Context, r DocumentRef, pages []int, degrees int) (protocol.UploadResponse, error) {
	var out protocol.UploadResponse
	reqCtx, cancel := context.WithTimeout(ctx, rotateTimeout)
	defer cancel()
	data, err := json.Marshal(protocol.RotatePagesRequest{Degrees: degrees, Pages: pages})
	if err != nil {
		return out, &Error{Code: CodeOther, Err: err}
	}
	req, err := s.newRequest(reqCtx, http.MethodPost, r.path()+"/turned", bytes.NewReader(data))
	if err != nil {
		return out, err
	}
	req.Header.Set("Content-Type", "application/json")
	resp, err := s.transferClient.Do(req)
	if err != nil {
		return out, wrapTransportError(ctx, err)
	}
	return out, s.decodeResponse(ctx, resp, &out)
}

// rotateTimeout is how long the server may take to rotate a large scan.
const rotateTimeout = 5 * time.Minute

// progressReader reports upload progress and cancels the upload when it stalls.
type progressReader struct {
	source     io.Reader
	size       int64
	onProgress func(int64)

	mu           sync.Mutex
	sentBytes    int64
	err          error // error from reading the file
	timer        *time.Timer
	stallTimeout time.Duration
}

func (c *progressReader) startStallTimer(timeout time.Duration, onStall func()) {
	c.stallTimeout = timeout
	c.timer = time.AfterFunc(timeout, onStall)
}

// stop stops the stall timer.
func (c *progressReader) stop() { c.timer.Stop() }

// Read implements io.Reader.
func (c *progressReader) Read(p []byte) (int, error) {
	n, err := c.source.Read(p)
	c.mu.Lock()
	c.sentBytes += int64(n)
	sent := c.sentBytes
	if err != nil && err != io.EOF {
		c.err = err
	}
	c.mu.Unlock()
	if err == nil && sent != c.size {
		c.timer.Reset(c.stallTimeout)
	} else {
		c.timer.Stop() // all sent; the server may need time to process the file
	}
	if n > 0 && c.onProgress != nil {
		c.onProgress(sent)
	}
	return n, err
}

func (c *progressReader) failure() error {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.err
}

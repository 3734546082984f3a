package session

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"io"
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

	request := protocol.Upload.At().Query("name", f.Name)
	if f.ID != "" {
		request = request.Query("upload", f.ID).Query("from", strconv.FormatInt(from, 10))
		if f.Size >= 0 {
			request = request.Query("size", strconv.FormatInt(f.Size, 10))
		}
	}

	err = s.postFile(ctx, request.Call, f, body, from, &out)
	return out, err
}

// SendFile streams a file as the body of a call, and discards the reply. It cannot resume, so f.ID is ignored.
func (s *Server) SendFile(ctx context.Context, call protocol.Call, f UploadFile) error {
	body, err := f.Open()
	if err != nil {
		return &Error{Code: CodeFileUnreadable, Err: err}
	}
	defer body.Close()
	return s.postFile(ctx, call, f, body, 0, nil)
}

// postFile sends body, which is the content of f after its first from bytes, and decodes the response into result.
func (s *Server) postFile(ctx context.Context, call protocol.Call, f UploadFile, body io.Reader, from int64, result any) error {
	reqCtx, cancel := context.WithCancel(ctx)
	defer cancel()

	counted := &progressReader{source: body, size: f.Size, sentBytes: from, onProgress: f.OnProgress}
	counted.startStallTimer(uploadStallTimeout, cancel)
	defer counted.stop()

	r, err := s.newRequest(reqCtx, call, counted)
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

	return decodeResponse(ctx, resp, result)
}

// openForResume opens the file and skips the bytes that the server already has. It first compares the hash of the
// server's bytes with the hash of the file's first bytes. If the hashes differ, because the file changed or a power cut
// damaged the partial upload, it skips nothing.
func (s *Server) openForResume(ctx context.Context, f UploadFile) (body io.ReadCloser, offset int64, err error) {
	var part protocol.UploadProgress
	if f.ID != "" && f.Resume {
		if err := s.Send(ctx, protocol.GetUploadProgress.At(f.ID).Call, &part); err != nil {
			return nil, 0, err
		}
	}

	body, err = f.Open()
	if err != nil {
		return nil, 0, &Error{Code: CodeFileUnreadable, Err: err}
	}
	if part.Bytes <= 0 || (f.Size >= 0 && part.Bytes >= f.Size) {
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

var errSizeChanged = errors.New("the file has changed since it was chosen")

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
	c.mu.Unlock()

	extra := 0
	if n > 0 && err == nil && sent == c.size { // with these bytes, the server would accept the start of a file that has grown
		extra, err = io.ReadFull(c.source, make([]byte, 1))
	}

	c.mu.Lock()
	hasGrown := sent > c.size || extra > 0
	hasShrunk := errors.Is(err, io.EOF) && sent < c.size
	if c.size >= 0 && (hasGrown || hasShrunk) {
		n = 0
		err = errSizeChanged
	}

	if err != nil && !errors.Is(err, io.EOF) {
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

// ReadAll reads a whole file. It fails with tooLargeCode if the file has more than maxBytes.
func (f UploadFile) ReadAll(maxBytes int, tooLargeCode string) ([]byte, error) {
	in, err := f.Open()
	if err != nil {
		return nil, &Error{Code: CodeFileUnreadable, Err: err}
	}
	defer func() { _ = in.Close() }() // read-only

	data, err := io.ReadAll(io.LimitReader(in, int64(maxBytes)+1))
	switch {
	case err != nil:
		return nil, &Error{Code: CodeFileUnreadable, Err: err}
	case len(data) > maxBytes:
		return nil, &Error{Code: tooLargeCode}
	}

	return data, nil
}

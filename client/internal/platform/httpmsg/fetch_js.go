package httpmsg

import (
	"context"
	"errors"
	"fmt"
	"io"
	"strconv"
	"strings"
	"syscall/js"

	"phonghop/client/internal/platform/jspromise"
)

// BrowserFetch sends requests through the browser's Fetch API, which handles certificates and connections. net/http's
// client is not used for two reasons. It links the whole HTTP, TLS and TCP stack, a tenth of the binary. It also waits
// forever for a stalled response body, even after the request's context has ended.
type BrowserFetch struct{}

// CloseIdleConnections does nothing.
func (BrowserFetch) CloseIdleConnections() {}

// Do sends a request, and does not follow redirects. It reads the whole request body before sending.
func (BrowserFetch) Do(r *Request) (resp *Response, err error) {
	defer func() {
		if e := recover(); e != nil { // synchronous JavaScript exception, e.g. an invalid header
			resp = nil
			err = fmt.Errorf("fetch: %v", e)
		}
	}()

	body, err := readRequestBody(r)
	if err != nil {
		return nil, err
	}

	ctx := r.Context()
	if err := ctx.Err(); err != nil {
		return nil, err
	}

	abort := js.Global().Get("AbortController").New()
	stop := context.AfterFunc(ctx, func() { abort.Call("abort") })

	answer, err := jspromise.Await(js.Global().Call("fetch", r.URL.String(), fetchOptions(r, body, abort)))
	if err != nil {
		stop()
		return nil, preferContextErr(ctx, err)
	}

	resp = &Response{
		StatusCode:    answer.Get("status").Int(),
		Header:        responseHeader(answer),
		Request:       r,
		ContentLength: -1,
		Body:          io.NopCloser(strings.NewReader("")),
	}
	if n, err := strconv.ParseInt(resp.Header.Get("Content-Length"), 10, 64); err == nil &&
		n >= 0 &&
		resp.Header.Get("Content-Encoding") == "" {
		resp.ContentLength = n
	}

	if stream := answer.Get("body"); stream.Truthy() {
		resp.Body = &streamBody{
			ctx:               ctx,
			abortController:   abort,
			stopAbortOnCancel: stop,
			reader:            stream.Call("getReader"),
		}
	} else {
		stop()
	}

	return resp, nil
}

func readRequestBody(r *Request) ([]byte, error) {
	if r.Body == nil {
		return nil, nil
	}
	data, err := io.ReadAll(r.Body)
	return data, errors.Join(err, r.Body.Close())
}

func fetchOptions(r *Request, body []byte, abort js.Value) js.Value {
	headers := js.Global().Get("Headers").New()
	credentials := "same-origin"
	if r.OmitCredentials {
		credentials = "omit"
	}

	for key, values := range r.Header {
		headers.Call("append", key, strings.Join(values, ", "))
	}

	out := js.ValueOf(map[string]any{
		"method": r.Method, "headers": headers, "credentials": credentials, "signal": abort.Get("signal"), "redirect": "error",
	})
	if len(body) > 0 {
		data := js.Global().Get("Uint8Array").New(len(body))
		js.CopyBytesToJS(data, body)
		out.Set("body", data)
	}

	return out
}

func responseHeader(response js.Value) Header {
	h := Header{}
	all := js.Global().Get("Array").Call("from", response.Get("headers"))
	for i := range all.Length() {
		h.Add(all.Index(i).Index(0).String(), all.Index(i).Index(1).String())
	}
	return h
}

// preferContextErr returns ctx.Err() if the context has ended, and err otherwise.
func preferContextErr(ctx context.Context, err error) error {
	if ctx.Err() != nil {
		return ctx.Err()
	}
	return err
}

// streamBody is a response body backed by a JavaScript ReadableStream.
type streamBody struct {
	ctx               context.Context // the request's context
	abortController   js.Value        // an AbortController
	stopAbortOnCancel func() bool     // stops ctx from aborting the request
	reader            js.Value        // a ReadableStreamDefaultReader
	chunk             js.Value        // received but not yet fully read
	offset            int             // bytes of chunk already read
	err               error
}

// Read implements io.Reader.
func (c *streamBody) Read(p []byte) (int, error) {
	for c.err == nil && len(p) > 0 {
		if c.chunk.Truthy() && c.offset < c.chunk.Length() {
			n := js.CopyBytesToGo(p, c.chunk.Call("subarray", c.offset))
			c.offset += n
			return n, nil
		}
		c.readChunk()
	}

	return 0, c.err
}

func (c *streamBody) readChunk() {
	step, err := jspromise.Await(c.reader.Call("read"))
	switch {
	case err != nil:
		c.end(preferContextErr(c.ctx, err))
	case step.Get("done").Bool():
		c.end(io.EOF)
	default:
		c.chunk = step.Get("value")
		c.offset = 0
	}
}

func (c *streamBody) end(err error) {
	c.err = err
	c.chunk = js.Undefined()
	c.stopAbortOnCancel()
}

// Close implements io.Closer. It aborts the rest of the download.
func (c *streamBody) Close() error {
	if c.err == nil {
		c.end(io.ErrClosedPipe)
		c.abortController.Call("abort")
	}
	return nil
}

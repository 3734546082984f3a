package pdf

import (
	"encoding/binary"
	"encoding/json"
	"errors"
	"fmt"
	"io"

	"phonghop/server/internal/files/annotate"
	"phonghop/server/internal/files/document"
	"phonghop/server/internal/files/pdfjoin"
	"phonghop/server/internal/files/signature"
	"phonghop/shared/protocol"
)

// The server and its workers exchange messages called frames. A frame consists of two big-endian 32-bit lengths, a JSON
// header and a raw body. The server and the workers run the same binary, so the protocol needs no version number.
const (
	maxHeaderBytes = 16 << 20
	maxBodyBytes   = 64 << 20
)

// workerSettings is the first frame a worker reads.
type workerSettings struct {
	CacheDir         string `json:"cache_dir,omitempty"`
	MemoryLimitBytes int64  `json:"memory_limit_bytes"`
	MaxPages         int    `json:"max_pages"`
}

type workerOperation string

const (
	opInspect   workerOperation = "inspect"
	opDraw      workerOperation = "draw"
	opText      workerOperation = "text"
	opAnnotate  workerOperation = "annotate"   // copy with annotations added
	opRotate    workerOperation = "rotate"     // copy with pages rotated
	opFromImage workerOperation = "from_image" // convert a photo or scan to PDF

	opMarks    workerOperation = "marks"    // convert the annotations of a copy to strokes
	opFragment workerOperation = "fragment" // copy the pages as a part of a joined file

	opSignatures      workerOperation = "signatures"
	opAddedSignatures workerOperation = "added_signatures"
	opJob             workerOperation = "job" // run a document.Job
)

// request is one operation on one file.
type request struct {
	Op    workerOperation `json:"op"`
	File  string          `json:"file"` // absolute path
	Page  int             `json:"page,omitempty"`
	Width int             `json:"width,omitempty"`
	Tile  document.Rect   `json:"tile,omitzero"`

	Markup markupMode `json:"markup,omitempty"`

	OutputFile string            `json:"output_file,omitempty"` // absolute path
	Strokes    []annotate.Stroke `json:"strokes,omitempty"`
	Pages      []int             `json:"pages,omitempty"`
	Degrees    int               `json:"degrees,omitempty"`

	Part *pdfjoin.Part `json:"part,omitempty"`

	AnnotatedFile string `json:"annotated_file,omitempty"` // absolute path
	KnownBytes    int64  `json:"known_bytes,omitempty"`

	Job  string          `json:"job,omitempty"`
	Args json.RawMessage `json:"args,omitempty"`
}

// response is a message from a worker to the server. A worker sends its first response after it has compiled pdfium,
// with only Ready set.
type response struct {
	Ready   bool           `json:"ready,omitempty"`
	Code    document.Code  `json:"code,omitempty"`    // set for a document.Refusal
	Failure string         `json:"failure,omitempty"` // any other error
	Detail  string         `json:"detail,omitempty"`
	Info    *document.Info `json:"info,omitempty"`
	Text    *document.Text `json:"text,omitempty"`
	Picture *imageHeader   `json:"picture,omitempty"`

	Fragment *pdfjoin.Fragment      `json:"fragment,omitempty"`
	Marks    protocol.ImportedNotes `json:"marks,omitzero"`
	Distance int                    `json:",omitempty"` // see Pool.ReadMarks

	Signatures []document.Signature `json:"signatures,omitempty"`
	Added      []signature.Added    `json:"added,omitempty"`
}

// imageHeader describes the image in a frame's body.
type imageHeader struct {
	ContentType string `json:"content_type"`
	Width       int    `json:"width"`
	Height      int    `json:"height"`
}

// writeFrame sends a header and a body in two writes at most.
func writeFrame(w io.Writer, header any, body []byte) error {
	h, err := json.Marshal(header)
	if err != nil {
		return fmt.Errorf("frame header: %w", err)
	}
	if len(h) > maxHeaderBytes || len(body) > maxBodyBytes {
		return fmt.Errorf("frame too large: header %d, body %d bytes", len(h), len(body))
	}

	pending := make([]byte, 8, 8+len(h))
	binary.BigEndian.PutUint32(pending, uint32(len(h)))
	binary.BigEndian.PutUint32(pending[4:], uint32(len(body)))

	if _, err := w.Write(append(pending, h...)); err != nil {
		return err
	}
	if len(body) == 0 {
		return nil
	}

	_, err = w.Write(body)
	return err
}

// readFrame reads what writeFrame wrote. It returns io.EOF only when the
// stream ends between two frames.
func readFrame(r io.Reader, header any) (body []byte, err error) {
	var pending [8]byte
	if _, err := io.ReadFull(r, pending[:]); err != nil {
		return nil, err
	}

	hn := binary.BigEndian.Uint32(pending[:])
	bn := binary.BigEndian.Uint32(pending[4:])
	if hn > maxHeaderBytes || bn > maxBodyBytes {
		return nil, fmt.Errorf("frame too large: header %d, body %d bytes", hn, bn)
	}

	h := make([]byte, hn)
	if _, err := io.ReadFull(r, h); err != nil {
		return nil, toUnexpectedEOF(err)
	}
	if err := json.Unmarshal(h, header); err != nil {
		return nil, fmt.Errorf("frame header: %w", err)
	}

	body = make([]byte, bn)
	if _, err := io.ReadFull(r, body); err != nil {
		return nil, toUnexpectedEOF(err)
	}

	return body, nil
}

func toUnexpectedEOF(err error) error {
	if errors.Is(err, io.EOF) {
		return io.ErrUnexpectedEOF
	}
	return err
}

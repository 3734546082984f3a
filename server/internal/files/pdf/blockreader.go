package pdf

import (
	"errors"
	"io"

	"github.com/hashicorp/golang-lru/v2/simplelru"
)

// pdfium reads about 512 bytes at a time, jumping between the cross-reference table and the objects. A cache of larger
// blocks bounds both memory and system calls.
const (
	blockSize       = 128 << 10
	maxCachedBlocks = 32
)

// blockReader is an io.ReadSeeker over a fixed-size file, with an LRU cache of blocks.
type blockReader struct {
	src    io.ReaderAt
	size   int64
	pos    int64
	blocks *simplelru.LRU[int64, []byte] // by index
}

func newBlockReader(src io.ReaderAt, size int64) *blockReader {
	blocks, _ := simplelru.NewLRU[int64, []byte](maxCachedBlocks, nil) // it fails only for a size below 1
	return &blockReader{src: src, size: size, blocks: blocks}
}

// Seek implements io.Seeker.
func (b *blockReader) Seek(offset int64, whence int) (int64, error) {
	switch whence {
	case io.SeekCurrent:
		offset += b.pos
	case io.SeekEnd:
		offset += b.size
	}

	if offset < 0 {
		return 0, errors.New("seek before the start of the file")
	}

	b.pos = offset
	return offset, nil
}

// Read implements io.Reader.
func (b *blockReader) Read(p []byte) (int, error) {
	if len(p) == 0 {
		return 0, nil
	}
	if b.pos >= b.size {
		return 0, io.EOF
	}

	index := b.pos / blockSize
	data, err := b.loadBlock(index)
	if err != nil {
		return 0, err
	}

	at := b.pos - index*blockSize
	if at >= int64(len(data)) {
		return 0, io.EOF
	}

	n := copy(p, data[at:])
	b.pos += int64(n)
	return n, nil
}

func (b *blockReader) loadBlock(index int64) ([]byte, error) {
	if data, ok := b.blocks.Get(index); ok {
		return data, nil
	}

	data := b.evictOrAllocate()
	start := index * blockSize

	n, err := b.src.ReadAt(data[:min(blockSize, b.size-start)], start)
	if err != nil && !errors.Is(err, io.EOF) {
		return nil, err
	}

	b.blocks.Add(index, data[:n])
	return data[:n], nil
}

// evictOrAllocate returns the buffer of the least recently used block, or a new one if the cache is not full.
func (b *blockReader) evictOrAllocate() []byte {
	if b.blocks.Len() < maxCachedBlocks {
		return make([]byte, blockSize)
	}
	_, data, _ := b.blocks.RemoveOldest()
	return data[:blockSize]
}

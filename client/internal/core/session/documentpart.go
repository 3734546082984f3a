package session

import (
	"bytes"
	"encoding/json"
	"fmt"
	"image"
	_ "image/jpeg" // register the decoders for page images
	_ "image/png"
	"strconv"

	"phonghop/client/internal/core/cache"
	"phonghop/shared/domain/ink/reanchor"
	"phonghop/shared/protocol"
)

// DocumentRef identifies one version of a document on the server.
type DocumentRef protocol.FileRef

// documentRequest returns a request about a document, by the endpoint for a meeting's documents or for a task's. more
// holds the path arguments after the hash.
func documentRequest[Reply any](
	r DocumentRef,
	ofMeeting, ofTask protocol.Endpoint[protocol.None, Reply],
	more ...string,
) protocol.Request[Reply] {
	if r.Task != "" {
		return ofTask.At(append([]string{string(r.Task), r.Hash}, more...)...)
	}
	return ofMeeting.At(append([]string{r.Meeting, string(r.Item), r.Hash}, more...)...)
}

func (r DocumentRef) pdf() protocol.Request[protocol.File] {
	return documentRequest(r, protocol.GetDocument, protocol.GetTaskFile)
}

// PageImage returns the request for the image of a page (1-based) with a width in pixels.
func (r DocumentRef) PageImage(page, width int) protocol.Request[protocol.File] {
	return documentRequest(r, protocol.GetPageImage, protocol.GetTaskPageImage, strconv.Itoa(page)).Number("width", int64(width))
}

// documentPart is a piece of a document (info, page image, tile, text, piece of the PDF) that is fetched and cached as a unit.
type documentPart struct {
	ref           DocumentRef
	cacheBaseName string
	call          protocol.Call
	validate      func([]byte) error
	// byteRange is the Range header for a piece of the PDF. Such a part does not depend on the renderer version.
	byteRange string
	// mayBeProvisional is set for infos, page texts and anchor maps; see recognitionPoller. page is set for page texts,
	// and is the first page of a run of them.
	mayBeProvisional bool
	isTextRun        bool
	page             int
	// isConfidential and cacheKey follow from the file's state when the download starts; see fileStates.cacheKey.
	isConfidential bool
	cacheKey       string
}

// key identifies the part among those of all documents.
func (p documentPart) key() string { return p.ref.Hash + "/" + p.cacheBaseName }

// maxImageSidePixels is the largest accepted image width or height, in pixels.
const maxImageSidePixels = 20000

func documentInfoPart(r DocumentRef) documentPart {
	call := documentRequest(r, protocol.GetDocumentInfo, protocol.GetTaskFileInfo).Call
	return documentPart{ref: r, cacheBaseName: "info", mayBeProvisional: true, call: call, validate: func(data []byte) error {
		var info protocol.DocumentInfo
		if err := json.Unmarshal(data, &info); err != nil {
			return err
		}
		if info.Pages < 1 || len(info.Sizes) != info.Pages {
			return fmt.Errorf("%d pages with %d sizes", info.Pages, len(info.Sizes))
		}

		for _, size := range info.Sizes {
			if !(size[0] > 0 && size[1] > 0) {
				return fmt.Errorf("invalid page size %v (points)", size)
			}
		}

		return nil
	}}
}

// pageImageNameFormat is the format of a page image's cache name: page number and width.
const pageImageNameFormat = "p%d-%d"

func pageImageCacheName(page, width int) string { return fmt.Sprintf(pageImageNameFormat, page, width) }

func pageImagePart(r DocumentRef, page, width int) documentPart {
	call := r.PageImage(page, width).Call
	return documentPart{ref: r, cacheBaseName: pageImageCacheName(page, width), call: call, validate: validateImage}
}

func tilePart(r DocumentRef, page, width, x, y int) documentPart {
	call := documentRequest(r, protocol.GetPageTile, protocol.GetTaskPageTile, strconv.Itoa(page)).
		Number("width", int64(width)).Query("x", strconv.Itoa(x)).Query("y", strconv.Itoa(y)).Call
	return documentPart{
		ref:           r,
		cacheBaseName: fmt.Sprintf("%s%d-%d-%d-%d", cache.TileNamePrefix, page, width, x, y),
		call:          call,
		validate:      validateImage,
	}
}

// anchorMapPart returns the document part that contains an anchor map. The map converts positions in an earlier
// document version (earlierVersionHash) to positions in version r.
func anchorMapPart(r DocumentRef, oldHash string) documentPart {
	call := protocol.GetPositionMap.At(r.Meeting, string(r.Item), r.Hash).Query("from", oldHash).Call
	return documentPart{ref: r, cacheBaseName: "map-" + oldHash, mayBeProvisional: true, call: call, validate: func(data []byte) error {
		return json.Unmarshal(data, new(reanchor.Map))
	}}
}

func validateImage(data []byte) error {
	c, _, err := image.DecodeConfig(bytes.NewReader(data))
	if err != nil {
		return err
	}
	if c.Width < 1 || c.Height < 1 || c.Width > maxImageSidePixels || c.Height > maxImageSidePixels {
		return fmt.Errorf("invalid image size %d x %d", c.Width, c.Height)
	}
	return nil
}

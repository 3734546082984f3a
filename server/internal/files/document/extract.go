package document

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"sync"
)

// Text returns the text of a page (1-based), extracting it first if it is missing or from an older RendererVersion. An
// unreadable page has no words and Truncated set. The text of a page with ScanPending may be replaced later.
func (s *Service) Text(ctx context.Context, hash string, page int) (Text, error) {
	return s.getOrExtractText(ctx, hash, page, false)
}

func (s *Service) getOrExtractText(ctx context.Context, hash string, page int, background bool) (Text, error) {
	found, err := s.findText(ctx, hash, page, background)
	if err != nil {
		return Text{}, err
	}

	if err = found.save(); err != nil && !background { // the caller still gets the text
		s.config.Log.Warn("cannot save page text", "error", err)
		err = nil
	}

	return found.text, err
}

// extractTexts stores the text of the pages first to last in the background. It saves a page while it extracts the next,
// but only one at a time, so that a meeting's command waits for at most one of these writes.
func (s *Service) extractTexts(ctx context.Context, hash string, first, last int) error {
	unsaved := make(chan foundText, last+1-first)
	var saving sync.WaitGroup
	var extractErr, saveErr error
	saving.Go(func() {
		for found := range unsaved {
			saveErr = cmp.Or(saveErr, found.save())
		}
	})

	for page := first; page <= last && extractErr == nil; page++ {
		var found foundText
		if found, extractErr = s.findText(ctx, hash, page, true); extractErr == nil {
			unsaved <- found
		}
	}

	close(unsaved)
	saving.Wait()
	return cmp.Or(saveErr, extractErr)
}

// foundText is the text of a page that may not be stored yet. Saving it is not part of the job that extracts it, so that a
// slow database does not hold up a PDF worker.
type foundText struct {
	text Text
	save func() error // does its work only once
}

func storedText(t Text) foundText { return foundText{t, func() error { return nil }} }

// findText returns the stored text of a page, or extracts it.
func (s *Service) findText(ctx context.Context, hash string, page int, background bool) (foundText, error) {
	record, err := s.loadRecord(ctx, hash)
	if err != nil {
		return foundText{}, err
	}
	if page < 1 || page > record.Info.PageCount() {
		return foundText{}, Refuse(CodeNoSuchPage, "page %d of %d", page, record.Info.PageCount())
	}

	previous, err := s.config.Store.Text(ctx, hash, page)
	if err != nil && !errors.Is(err, ErrNotFound) {
		return storedText(previous), err
	}

	stored := err == nil
	if stored && previous.RendererVersion >= RendererVersion {
		return storedText(previous), nil
	}

	found, err := runJob(ctx, s.jobs, fmt.Sprintf("%s/p%d-text", hash, page), background, func(ctx context.Context) (foundText, error) {
		return s.extractText(ctx, hash, page, record.Info.PageSizes[page-1], previous)
	})
	if err != nil && !background && stored && ctx.Err() == nil {
		s.config.Log.Warn("cannot extract page text again", "page", page, "error", err)
		return storedText(previous), nil
	}

	return found, err
}

// extractText extracts the text of a page, falling back to the previous text if the page is unreadable.
func (s *Service) extractText(ctx context.Context, hash string, page int, size Size, previous Text) (foundText, error) {
	path, err := s.blobPath(hash)
	if errors.Is(err, &Refusal{Code: CodeDamaged}) && previous.RendererVersion > 0 {
		return storedText(previous), nil
	}
	if err != nil {
		return foundText{}, err
	}

	text, err := s.config.Renderer.Text(ctx, path, page)
	var refusal *Refusal
	if errors.As(err, &refusal) {
		s.config.Log.Info("cannot extract page text", "page", page, "code", refusal.Code)
		text = previous
		if previous.RendererVersion == 0 {
			text = Text{Truncated: true}
		}
	} else if err != nil {
		return foundText{}, err
	} else {
		text = classifyPage(text, size)
		if text.Scan == ScanPending && previous.Scan > ScanPending {
			text.Lines = previous.Lines
			text.Scan = previous.Scan // a new renderer is no reason to recognise it again
		}
	}

	text.RendererVersion = RendererVersion
	return foundText{text, sync.OnceValue(func() error {
		if err := s.config.Store.PutText(ctx, hash, page, text); err != nil {
			return fmt.Errorf("cannot save page text: %w", err)
		}
		if text.Scan == ScanPending {
			s.queueRecognition(hash)
		}
		return nil
	})}, nil
}

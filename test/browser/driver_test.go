package browser

import (
	"context"
	"encoding/json"
	"strconv"
	"strings"

	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
)

// browserDriver has the operations that all browsers support. Chromium-only features use callCDP.
type browserDriver interface {
	navigate(ctx context.Context, url string) error
	// evaluate returns the value of a JavaScript expression as JSON.
	evaluate(ctx context.Context, expression string) (json.RawMessage, error)
	screenshot(ctx context.Context) (png []byte, err error)
	// touch sends a touch event. at lists all fingers that are down, and is empty when they lift.
	touch(ctx context.Context, kind input.DispatchTouchEventType, at []point) error
	// pressKeys sends key presses. typeText enters text through an input method, if the browser supports that.
	pressKeys(ctx context.Context, keys string) error
	typeText(ctx context.Context, text string) error
}

// chrome drives a Chromium tab, identified by the context.
type chrome struct{}

func (chrome) navigate(ctx context.Context, url string) error {
	return chromedp.Do(ctx, chromedp.Navigate(url))
}

// evaluate returns the value of a JavaScript expression. If the tab navigates to another page during the call, evaluate
// tries again on the new page.
func (chrome) evaluate(ctx context.Context, expression string) (json.RawMessage, error) {
	for {
		out, err := chromedp.Run(ctx, chromedp.Evaluate[json.RawMessage](expression))
		if err == nil || ctx.Err() != nil || !strings.Contains(err.Error(), "Inspected target navigated or closed") {
			return out, err
		}
	}
}

func (chrome) screenshot(ctx context.Context) ([]byte, error) {
	shot, err := chromedp.Call(ctx, page.CaptureScreenshot, page.CaptureScreenshotParams{
		Format:           page.CaptureScreenshotFormatPng,
		OptimizeForSpeed: new(true),
	})
	if err != nil {
		return nil, err
	}
	return shot.Data, nil
}

func (chrome) touch(ctx context.Context, kind input.DispatchTouchEventType, at []point) error {
	points := []*input.TouchPoint{}
	for i, p := range at {
		id := float64(i)
		points = append(points, &input.TouchPoint{X: p.x, Y: p.y, ID: &id})
	}
	_, err := chromedp.Call(ctx, input.DispatchTouchEvent, input.DispatchTouchEventParams{Type: kind, TouchPoints: points})
	return err
}

func (chrome) pressKeys(ctx context.Context, keys string) error {
	return chromedp.Do(ctx, chromedp.KeyEvent(keys))
}

// typeText types text as an input method does: it composes each word letter by letter and then commits the word.
func (chrome) typeText(ctx context.Context, text string) error {
	for _, word := range strings.SplitAfter(text, " ") {
		letters := []rune(strings.TrimSuffix(word, " "))
		for n := 1; n <= len(letters); n++ {
			at := int64(n)
			_, err := chromedp.Call(ctx, input.ImeSetComposition, input.ImeSetCompositionParams{
				Text:           string(letters[:n]),
				SelectionStart: at,
				SelectionEnd:   at,
			})
			if err != nil {
				return err
			}
		}

		if _, err := chromedp.Call(ctx, input.InsertText, input.InsertTextParams{Text: word}); err != nil {
			return err
		}
	}

	return nil
}

// WebDriver actions: each input source has its own list of steps, and steps with the same index happen together.

func inputSource(kind, id string, extraFields map[string]any, steps ...map[string]any) map[string]any {
	s := map[string]any{"type": kind, "id": id, "actions": steps}
	for k, v := range extraFields {
		s[k] = v
	}
	return s
}

// pointerSteps returns the WebDriver actions for a touch or mouse event at a position.
func pointerSteps(kind input.DispatchTouchEventType, at point) []map[string]any {
	move := map[string]any{"type": "pointerMove", "x": int(at.x), "y": int(at.y), "duration": 0, "origin": "viewport"}
	switch kind {
	case input.DispatchTouchEventTypeTouchStart:
		return []map[string]any{move, {"type": "pointerDown", "button": 0}}
	case input.DispatchTouchEventTypeTouchMove:
		return []map[string]any{move}
	default:
		return []map[string]any{{"type": "pointerUp", "button": 0}}
	}
}

func fingerActions(kind input.DispatchTouchEventType, at []point) (all []any) {
	for i, p := range at {
		all = append(all, touchInputSource(i, pointerSteps(kind, p)))
	}
	return all
}

func touchInputSource(number int, steps []map[string]any) map[string]any {
	return inputSource(
		"pointer",
		"finger"+strconv.Itoa(number),
		map[string]any{"parameters": map[string]any{"pointerType": "touch"}},
		steps...,
	)
}

// webdriverKeys maps non-printing keys to their WebDriver codes.
var webdriverKeys = map[rune]string{[]rune(kb.ArrowRight)[0]: "\uE014", '\r': "\uE007", '\b': "\uE003"}

func keyActions(keys string) []any {
	var steps []map[string]any
	for _, r := range keys {
		key, ok := webdriverKeys[r]
		if !ok {
			key = string(r)
		}
		steps = append(steps, map[string]any{"type": "keyDown", "value": key}, map[string]any{"type": "keyUp", "value": key})
	}

	return []any{inputSource("key", "keyboard", nil, steps...)}
}

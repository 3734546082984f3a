package browser

import (
	"bytes"
	"encoding/base64"
	"image/png"
	"testing"
	"time"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/heapprofiler"
	"github.com/chromedp/cdproto/runtime"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
)

// Performance limits of the reader.
const (
	maxBlockingMillis = 50  // ms for which the page's thread may be blocked
	maxFrameGapMillis = 33  // ms between frames during a pinch
	maxMemoryMB       = 350 // MB after 300 pages
)

// frameRecorderScript records the time between frames, in ms, and keeps a reference to each WebAssembly memory.
const frameRecorderScript = `(() => {
	window.gaps = []; window.memories = [];
	let last = 0;
	const frame = now => { if (last) window.gaps.push(now - last); last = now; requestAnimationFrame(frame) };
	requestAnimationFrame(frame);
	for (const name of ["instantiate", "instantiateStreaming"]) {
		const made = WebAssembly[name];
		if (made) WebAssembly[name] = async (...all) => { const out = await made.apply(WebAssembly, all); window.memories.push((out.instance || out).exports.mem); return out };
	}
})()`

// baselineScript performs, in an empty page, the minimum work of any document viewer. It decodes an image and uploads
// it to the GPU 50 times, then zooms the image for two seconds.
const baselineScript = `(async () => {
	window.gaps = []; window.uploads = 0; window.finished = false;
	const canvas = document.createElement("canvas");
	canvas.width = innerWidth; canvas.height = innerHeight;
	document.body.style.margin = 0; document.body.append(canvas);
	const gl = canvas.getContext("webgl"), program = gl.createProgram();
	for (const [kind, text] of [[gl.VERTEX_SHADER, "attribute vec2 at; uniform float by; varying vec2 on; void main() { on = at * .5 + .5; gl_Position = vec4(at * by, 0, 1); }"],
		[gl.FRAGMENT_SHADER, "precision mediump float; uniform sampler2D page; varying vec2 on; void main() { gl_FragColor = texture2D(page, on); }"]]) {
		const shader = gl.createShader(kind);
		gl.shaderSource(shader, text); gl.compileShader(shader); gl.attachShader(program, shader);
	}
	gl.linkProgram(program); gl.useProgram(program);
	gl.bindBuffer(gl.ARRAY_BUFFER, gl.createBuffer());
	gl.bufferData(gl.ARRAY_BUFFER, new Float32Array([-1, -1, 1, -1, -1, 1, 1, 1]), gl.STATIC_DRAW);
	gl.enableVertexAttribArray(0); gl.vertexAttribPointer(0, 2, gl.FLOAT, false, 0, 0);
	gl.bindTexture(gl.TEXTURE_2D, gl.createTexture());
	for (const [name, to] of [["TEXTURE_WRAP_S", "CLAMP_TO_EDGE"], ["TEXTURE_WRAP_T", "CLAMP_TO_EDGE"], ["TEXTURE_MIN_FILTER", "LINEAR"]]) gl.texParameteri(gl.TEXTURE_2D, gl[name], gl[to]);
	const by = gl.getUniformLocation(program, "by");
	const draw = scale => { gl.uniform1f(by, scale); gl.clear(gl.COLOR_BUFFER_BIT); gl.drawArrays(gl.TRIANGLE_STRIP, 0, 4) };
	const blob = new Blob([Uint8Array.from(atob(window.picture), c => c.charCodeAt(0))]);
	const frame = () => new Promise(requestAnimationFrame);
	for (; window.uploads < 50; window.uploads++) {
		await frame();
		const bitmap = await createImageBitmap(blob);
		const pixels = new OffscreenCanvas(bitmap.width, bitmap.height).getContext("2d", {willReadFrequently: true, alpha: false});
		pixels.drawImage(bitmap, 0, 0);
		gl.texImage2D(gl.TEXTURE_2D, 0, gl.RGBA, bitmap.width, bitmap.height, 0, gl.RGBA, gl.UNSIGNED_BYTE, new Uint8Array(pixels.getImageData(0, 0, bitmap.width, bitmap.height).data.buffer));
		draw(1);
		bitmap.close();
		console.timeStamp("mark");
	}
	for (let from = await frame(), last = from, now; (now = await frame()) - from < 2000; last = now) {
		window.gaps.push(now - last);
		draw(1 + (now - from) / 2000);
	}
	window.finished = true;
})(), 0`

// frameIntervalsMillis returns the gaps between frames in ms, in ascending order.
func (b *browserTab) frameIntervalsMillis() []float64 {
	return eval[[]float64](b, `window.gaps.sort((a, b) => a - b)`)
}

// measureBaseline runs baselineScript and returns the thread CPU time per page and the gap between frames, in ms.
func (srv *testServer) measureBaseline(b *testing.B, tab *browserTab) (pageMillis, frameMillis float64) {
	b.Helper()
	var file bytes.Buffer
	if err := png.Encode(&file, srv.renderPage(1, 1600)); err != nil {
		b.Fatal(err)
	}
	eval[int](tab, `(window.picture = "`+base64.StdEncoding.EncodeToString(file.Bytes())+`", 0)`)
	all := tab.traceThreadTasks(func() {
		eval[int](tab, baselineScript)
		tab.waitFor("the baseline script has finished", func() bool { return eval[bool](tab, `window.finished`) })
	})
	for i := range all { // each task sets its own mark at its end
		all[i].earlierTraceMarkerCount++
	}
	return quantile(longestTaskPerTraceMarker(all), 0.5), quantile(tab.frameIntervalsMillis(), 0.95)
}

// setUpReaderBench opens the document reader in a delegate's tab and starts recording frame times. It also returns the
// baseline measurements for the same browser.
func setUpReaderBench(b *testing.B) (srv *testServer, refPages referencePages, tab *browserTab, pageMillis, frameMillis float64) {
	b.Helper()
	srv = startServerWithAllDocuments(b)
	srv.signInChair()
	srv.openMeeting()
	refPages = srv.renderReferencePages()
	tab = newTab(b, startFullBrowser(b, srv), portraitTablet)
	pageMillis, frameMillis = srv.measureBaseline(b, tab)
	tab.addInitScript(frameRecorderScript)
	tab.visit(srv.proxyURL + "/")
	tab.signIn(srv.personWithRole("delegate"))
	tab.tapPrimaryButtonUntilPage(refPages, 1)
	tab.waitUntilAllDocumentsAreCached()
	return srv, refPages, tab, pageMillis, frameMillis
}

// pressRepeatedly presses a key several times at the given interval. Before each press, it adds a marker to the
// browser's performance trace.
func (b *browserTab) pressRepeatedly(key string, times int, interval time.Duration) {
	b.t.Helper()
	for range times {
		b.addTraceMarker()
		b.pressKeys(key)
		b.do("read", chromedp.Sleep(interval))
	}
}

// memoryUsage returns the page's memory in MB after garbage collection: the total, and the WebAssembly part.
func (b *browserTab) memoryUsage() (totalMB, wasmMB float64) {
	b.t.Helper()
	callCDP(b, heapprofiler.CollectGarbage, cdp.Empty{})
	used := callCDP(b, runtime.GetHeapUsage, cdp.Empty{})
	wasmMB = eval[float64](b, `window.memories.reduce((n, m) => n + m.buffer.byteLength, 0)`)
	totalMB = used.UsedSize + used.EmbedderHeapUsedSize + max(used.BackingStorageSize, wasmMB) // the WebAssembly memory is one of the buffers
	return totalMB / 1e6, wasmMB / 1e6
}

// BenchmarkPageTurns turns 50 pages and then continues to page 300. It measures how long each turn blocks the browser's
// main thread, the time until the page is on screen, and the memory use. Metrics with "cpu" in their name exclude the
// time spent waiting for the emulated GPU and for other programs.
func BenchmarkPageTurns(b *testing.B) {
	h, all, t, page, _ := setUpReaderBench(b)
	all[51] = newIntegralImage(h.renderPage(51, 200))
	for b.Loop() {
		tasks := t.traceThreadTasks(func() { t.pressRepeatedly(kb.ArrowRight, 50, 400*time.Millisecond) })
		t.waitForPage(all, 51)
		stops := longestTaskPerTraceMarker(tasks)
		reportWithLimit(b, quantile(stops, 0.5), "ms-cpu-block-p50", maxBlockingMillis)
		reportWithLimit(b, quantile(stops, 0.95), "ms-cpu-block-p95", maxBlockingMillis)
		reportWithLimit(b, quantile(stops, 1), "ms-cpu-block-max", maxBlockingMillis)
		b.ReportMetric(page, "ms-bare-page")
		b.ReportMetric(quantile(stops, 0.5)/page, "block/bare")
		own, wall := 0.0, 0.0
		for _, x := range tasks {
			own, wall = own+x.cpuMillis, wall+x.wallMillis
		}
		b.ReportMetric(own/50, "ms-cpu/page")
		b.ReportMetric((wall-own)/50, "ms-waiting/page")
		t.pressRepeatedly(kb.ArrowLeft, 50, 150*time.Millisecond)
		t.waitForPage(all, 1)
		from := time.Now()
		t.pressKeys(kb.ArrowRight)
		t.waitForPage(all, 2)
		reportWithLimit(b, float64(time.Since(from).Milliseconds()), "ms-next-page", 500)
		for range 2 {
			t.pressRepeatedly(kb.ArrowRight, 50, 150*time.Millisecond)
			t.pressRepeatedly(kb.ArrowLeft, 50, 150*time.Millisecond)
		}
		t.waitForPage(all, 2)
		whole, program := t.memoryUsage()
		b.ReportMetric(program, "MB-wasm")
		reportWithLimit(b, whole, "MB-after-300-pages", maxMemoryMB)
		t.saveProfile("turning", func() { t.pressRepeatedly(kb.ArrowRight, 20, 400*time.Millisecond) })
		t.pressRepeatedly(kb.ArrowLeft, 21, 150*time.Millisecond)
	}
}

// BenchmarkPinchZoom measures the time between frames during a pinch zoom. It compares the result with a baseline
// measured in an empty web page.
func BenchmarkPinchZoom(b *testing.B) {
	_, _, t, _, frame := setUpReaderBench(b)
	for b.Loop() {
		eval[int](t, `(window.gaps.length = 0, 0)`)
		tasks := t.traceThreadTasks(func() {
			for range 4 {
				t.addTraceMarker()
				t.drag(30, [2]point{{360, 500}, {200, 500}}, [2]point{{440, 500}, {600, 500}})
				t.addTraceMarker()
				t.drag(30, [2]point{{200, 500}, {360, 500}}, [2]point{{600, 500}, {440, 500}})
			}
		})
		gaps := t.frameIntervalsMillis()
		reportWithLimit(b, quantile(gaps, 0.5), "ms-frame-p50", maxFrameGapMillis)
		reportWithLimit(b, quantile(gaps, 0.95), "ms-frame-p95", maxFrameGapMillis)
		b.ReportMetric(frame, "ms-bare-frame-p95")
		b.ReportMetric(quantile(gaps, 0.95)/frame, "frame/bare")
		reportWithLimit(b, quantile(longestTaskPerTraceMarker(tasks), 0.5), "ms-cpu-block-p50", maxBlockingMillis)
		reportWithLimit(b, quantile(longestTaskPerTraceMarker(tasks), 1), "ms-cpu-block-max", maxBlockingMillis)
		t.saveProfile("pinching", func() {
			t.drag(30, [2]point{{360, 500}, {200, 500}}, [2]point{{440, 500}, {600, 500}})
			t.drag(30, [2]point{{200, 500}, {360, 500}}, [2]point{{600, 500}, {440, 500}})
		})
	}
}

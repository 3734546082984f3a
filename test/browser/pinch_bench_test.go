package browser

import (
	"bytes"
	"encoding/base64"
	"image/png"
	"testing"
)

// Performance limits of the reader.
const (
	maxBlockingMillis = 50 // ms for which the page's thread may be blocked
	maxFrameGapMillis = 33 // ms between frames during a pinch
)

// frameRecorderScript records the time between frames, in ms.
const frameRecorderScript = `(() => {
	window.gaps = [];
	let last = 0;
	const frame = now => { if (last) window.gaps.push(now - last); last = now; requestAnimationFrame(frame) };
	requestAnimationFrame(frame);
})()`

// baselineScript performs, in an empty page, the minimum work of any document viewer. It uploads an image to the
// GPU, then zooms the image for two seconds.
const baselineScript = `(async () => {
	window.gaps = []; window.finished = false;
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
	gl.texImage2D(gl.TEXTURE_2D, 0, gl.RGBA, gl.RGBA, gl.UNSIGNED_BYTE, await createImageBitmap(blob));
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

// measureBaseline runs baselineScript and returns the gap between frames, in ms.
func (srv *testServer) measureBaseline(b *testing.B, tab *browserTab) float64 {
	b.Helper()
	var file bytes.Buffer
	if err := png.Encode(&file, srv.renderPage(1, 1600)); err != nil {
		b.Fatal(err)
	}
	eval[int](tab, `(window.picture = "`+base64.StdEncoding.EncodeToString(file.Bytes())+`", 0)`)
	eval[int](tab, baselineScript)
	tab.waitFor("the baseline script has finished", func() bool { return eval[bool](tab, `window.finished`) })
	return quantile(tab.frameIntervalsMillis(), 0.95)
}

// setUpReaderBench opens the document reader in a delegate's tab and starts recording frame times. It also returns the
// baseline measurement for the same browser.
func setUpReaderBench(b *testing.B) (tab *browserTab, frameMillis float64) {
	b.Helper()
	srv := startServerWithAllDocuments(b)
	srv.signInChair()
	srv.openMeeting()
	refPages := srv.renderReferencePages()
	tab = newTab(b, startFullBrowser(b, srv), portraitTablet)
	frameMillis = srv.measureBaseline(b, tab)
	tab.addInitScript(frameRecorderScript)
	tab.visit(srv.proxyURL + "/")
	tab.signIn(srv.personWithRole("delegate"))
	tab.followPresenter(refPages, 1)
	tab.waitUntilAllDocumentsAreCached()
	return tab, frameMillis
}

// BenchmarkPinchZoom measures the time between frames during a pinch zoom. It compares the result with a baseline
// measured in an empty web page.
func BenchmarkPinchZoom(b *testing.B) {
	t, frame := setUpReaderBench(b)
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

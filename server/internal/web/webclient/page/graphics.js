// Creates a WebGL context in a web worker. The first context is slow to create and would freeze the page.
"use strict";
(function () {
  try {
    var gl = new OffscreenCanvas(1, 1).getContext("webgl");
    var lose = gl && gl.getExtension("WEBGL_lose_context");
    if (lose) lose.loseContext();
  } catch (e) { /* the page checks WebGL too */ }
  postMessage("");
})();

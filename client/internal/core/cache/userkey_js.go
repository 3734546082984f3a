package cache

import (
	"syscall/js"
)

// minWebCryptoBytes is the size from which a value is worth the round trip to the browser.
const minWebCryptoBytes = 16 << 10

// cryptInBrowser runs the AES-GCM operation "encrypt" or "decrypt" with Web Crypto, because Go's AES is slow in
// WebAssembly and blocks the only thread. ok is false if the caller must do it: for small values, for values that the
// UI reads without waiting, over plain HTTP, and after any error.
func cryptInBrowser(operation string, secret, nonce []byte, path string, data []byte) (out []byte, ok bool) {
	if len(data) < minWebCryptoBytes || isHeldInMemory(path) {
		return nil, false
	}

	_ = catchJS(func() {
		subtle := js.Global().Get("crypto").Get("subtle")
		key, err := awaitPromise(subtle.Call("importKey", "raw", bytesToJS(secret), "AES-GCM", false, []any{operation}), 0)
		if err != nil {
			return
		}
		algorithm := map[string]any{"name": "AES-GCM", "iv": bytesToJS(nonce), "additionalData": bytesToJS([]byte(path))}
		if buffer, err := awaitPromise(subtle.Call(operation, algorithm, key, bytesToJS(data)), 0); err == nil {
			out = bytesFromJS(js.Global().Get("Uint8Array").New(buffer))
			ok = true
		}
	})

	return out, ok
}

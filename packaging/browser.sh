#!/bin/sh
# Builds the browser client into the directory that the server embeds.
#
#   browser.sh VERSION
#
# BROTLI sets the compression level: 11 (default) for releases, 5 for fast test builds.
# INTO sets another output directory. Compression is skipped if the binary has not changed.
set -eu
version=${1:-unknown}
cd "$(dirname "$0")/.."
go=${GO:-go}
into=${INTO:-server/internal/webclient/files}
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

echo "building the browser client (the first build takes a few minutes)"
GO=$go packaging/patch-fyne.sh "$work/go.mod"
GOOS=js GOARCH=wasm $go build -trimpath -modfile "$work/go.mod" -tags no_emoji,no_metadata \
    -ldflags "-s -w -X main.version=$version" -o "$work/phonghop.wasm" ./client

hash=$(sha256sum "$work/phonghop.wasm" | cut -d' ' -f1)
if grep -s "$hash" "$into/built.json" | grep -q "\"quality\":${BROTLI:-11}}"; then
    echo "unchanged"
    exit 0
fi

runtime=$($go env GOROOT)/lib/wasm/wasm_exec.js
[ -f "$runtime" ] || runtime=$($go env GOROOT)/misc/wasm/wasm_exec.js
$go run ./packaging/browser -quality "${BROTLI:-11}" "$work/phonghop.wasm" "$runtime" "$into"

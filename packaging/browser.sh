#!/bin/sh
# Builds the browser client into the directory that the server embeds.
#
#   browser.sh VERSION
#
# BROTLI sets the compression level: 11 (default) for releases, 5 for fast test builds.
# INTO sets another output directory. Files that have not changed are not compressed again.
# OVERLAY names a file for go build -overlay.
set -eu
version=${1:-$("$(dirname "$0")/version.sh")}
cd "$(dirname "$0")/.."
go=packaging/go.sh
into=${INTO:-server/internal/web/webclient/files}
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

# Inlining makes the program larger, so it is turned off except in the code that runs for every frame, pixel or pen point.
hot='client/internal/ui/reader/pageview client/internal/ui/reader/inkview client/internal/ui/reader/reflowview
    client/internal/ui/kit/widget client/internal/ui/kit/render client/internal/ui/kit/theme
    client/internal/feature/reader/resample client/internal/platform/pointer shared/domain/ink shared/text'
cold_libraries='github.com/BurntSushi/... github.com/hack-pad/... rsc.io/qr/... archive/zip encoding/asn1 regexp/syntax
    fyne.io/fyne/v2/app fyne.io/fyne/v2/internal/repository fyne.io/fyne/v2/data/binding fyne.io/fyne/v2/storage/...
    github.com/fredbi/uri github.com/nfnt/resize github.com/jsummers/gobmp golang.org/x/image/tiff golang.org/x/image/ccitt
    fyne.io/fyne/v2/widget net net/textproto net/netip mime regexp crypto/rsa golang.org/x/crypto/cryptobyte
    encoding/xml math/big net/url vendor/golang.org/x/net/... github.com/go-text/typesetting/fontscan github.com/google/uuid
    github.com/go-text/typesetting/font/opentype/... github.com/fyne-io/oksvg fyne.io/fyne/v2/container
    crypto/internal/fips140/rsa fmt os time'
# no_animations stops Fyne's text cursor, which an HTML input covers. Its blinking repaints the window a dozen times a second.
tags=no_emoji,no_metadata,no_animations
build() { # build FILE MORE_TAGS OVERLAY
    set -- -o "$work/$1" -tags "$tags$2" -overlay "$3"
    set -- "$@" -gcflags 'phonghop/...=-l -dwarf=false'
    for pattern in $hot; do set -- "$@" -gcflags "phonghop/$pattern=-dwarf=false"; done
    for pattern in $cold_libraries; do set -- "$@" -gcflags "$pattern=-l -dwarf=false"; done
    GOOS=js GOARCH=wasm $go build "$@" -ldflags "-s -w -X main.version=$version" ./client
}
# The members' program gets only the texts that its code can name.
own_files='{{if and .Module (eq .Module.Path "phonghop")}}{{range .GoFiles}}{{$.Dir}}/{{.}}{{"\n"}}{{end}}{{end}}'
GOOS=js GOARCH=wasm $go list -deps -tags "$tags,no_desk" -f "$own_files" ./client >"$work/files"
$go run ./packaging/browser/texts "$work" <"$work/files"
build phonghop.wasm ,no_desk "$work/overlay.json"
build phonghop-desk.wasm '' "${OVERLAY:-}"

# Browsers get the build of pdfium that the server uses. go.sum pins it.
$go mod download github.com/klippa-app/go-pdfium
pdfium=$($go list -m -f '{{.Dir}}' github.com/klippa-app/go-pdfium)/internal/pdfium_wasm/pdfium.wasm

runtime=$($go env GOROOT)/lib/wasm/wasm_exec.js
[ -f "$runtime" ] || runtime=$($go env GOROOT)/misc/wasm/wasm_exec.js
$go run ./packaging/browser -quality "${BROTLI:-11}" -pdfium "$pdfium" -desk "$work/phonghop-desk.wasm" "$work/phonghop.wasm" "$runtime" "$into"

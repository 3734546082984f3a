#!/bin/sh
# Builds the browser client into the directory that the server embeds.
#
#   browser.sh VERSION
#
# BROTLI sets the compression level: 11 (default) for releases, 5 for fast test builds.
# INTO sets another output directory. Files that have not changed are not compressed again.
set -eu
version=${1:-$("$(dirname "$0")/version.sh")}
cd "$(dirname "$0")/.."
go=packaging/go.sh
into=${INTO:-server/internal/web/webclient/files}
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

# These packages have no hot loops, so inlining there only makes the program larger.
cold='client/internal/ui/...screen... client/internal/ui/...form client/internal/feature/... client/internal/...guide...
    client client/internal/controller client/internal/core/device client/internal/ui/app client/internal/ui/shell client/internal/ui/display
    client/internal/ui/filepicker client/internal/ui/...list client/internal/ui/kit/dropdown client/internal/ui/kit/chart shared/protocol shared/domain/meeting
    shared/domain/official shared/domain/org shared/domain/poll shared/domain/roster shared/domain/secretariat shared/domain/task
    client/internal/ui/reader/docsearch client/internal/ui/filecomments client/internal/ui/sitting/scriptview client/internal/ui/waitingbar client/internal/ui/officialtext
    client/internal/ui/kit/table client/internal/ui/kit/input client/internal/ui/kit/pane client/internal/core/cache client/internal/core/session
    shared/discovery shared/notesummary shared/domain/floor shared/domain/seating shared/domain/workday
    shared/domain/security shared/letterhead shared/ballot client/internal/platform/sign... client/internal/platform/httpmsg
    client/internal/ui/kit/navigation client/internal/ui/kit/bar client/internal/ui/kit/excerpt client/internal/ui/kit/ballotbutton
    client/internal/ui/readertoast client/internal/ui/kit/layer shared/domain/notes'
cold_libraries='github.com/BurntSushi/... github.com/hack-pad/... rsc.io/qr/... archive/zip encoding/asn1 regexp/syntax
    fyne.io/fyne/v2/app fyne.io/fyne/v2/internal/repository fyne.io/fyne/v2/data/binding fyne.io/fyne/v2/storage/...
    github.com/fredbi/uri github.com/nfnt/resize github.com/jsummers/gobmp golang.org/x/image/tiff golang.org/x/image/ccitt
    fyne.io/fyne/v2/widget net net/textproto net/netip mime regexp crypto/rsa golang.org/x/crypto/cryptobyte'
# no_animations stops Fyne's text cursor, which an HTML input covers. Its blinking repaints the window a dozen times a second.
build() {
    set -- -o "$work/$1" -tags "no_emoji,no_metadata,no_animations$2"
    for pattern in $cold; do set -- "$@" -gcflags "phonghop/$pattern=-l -dwarf=false"; done
    for pattern in $cold_libraries; do set -- "$@" -gcflags "$pattern=-l -dwarf=false"; done
    GOOS=js GOARCH=wasm $go build "$@" -ldflags "-s -w -X main.version=$version" ./client
}
build phonghop.wasm ,no_desk
build phonghop-desk.wasm ''

# Browsers get the build of pdfium that the server uses. go.sum pins it.
$go mod download github.com/klippa-app/go-pdfium
pdfium=$($go list -m -f '{{.Dir}}' github.com/klippa-app/go-pdfium)/internal/pdfium_wasm/pdfium.wasm

runtime=$($go env GOROOT)/lib/wasm/wasm_exec.js
[ -f "$runtime" ] || runtime=$($go env GOROOT)/misc/wasm/wasm_exec.js
$go run ./packaging/browser -quality "${BROTLI:-11}" -pdfium "$pdfium" -desk "$work/phonghop-desk.wasm" "$work/phonghop.wasm" "$runtime" "$into"

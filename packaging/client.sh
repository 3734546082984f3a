#!/bin/sh
# Builds the native client for the system that GOOS and GOARCH select.
#
#   client.sh PROGRAM [GO_BUILD_FLAG]...
#
# It builds from patched copies of two modules; see docs/dev/browser-client.md. Fyne is patched to sleep while nothing
# changes, and to quit cleanly. On Linux, GLFW is patched because it forwards keys that an input method has already consumed and
# drops the preedit text on a click, so that Vietnamese input loses letters. Tests can add a patch to Fyne with FYNE_TEST_PATCH.
set -eu
program=$1
shift
case $program in
/*) ;;
*) program=$(pwd)/$program ;;
esac
cd "$(dirname "$0")/.."
go=${GO:-go}

work=$(mktemp -d)
trap 'rm -rf "$work" "${new:-$work}"' EXIT
cp go.mod "$work/go.mod"
cp go.sum "$work/go.sum"

# use_patched MODULE PACKAGE PATCH...: replaces a module with a patched copy. PACKAGE is the name of its root package.
# The copy is named after a checksum of the version and the patches, so concurrent builds are safe and a new patch gets a new copy.
use_patched() {
    module=$1 package=$2
    shift 2
    sum=$({ $go list -m -f '{{.Version}}' "$module"; cat "$@"; } | cksum | tr ' ' -)
    copy=.cache/$package-$sum
    if [ ! -d "$copy" ]; then
        $go mod download "$module"
        mkdir -p .cache
        new=$(mktemp -d ".cache/$package.XXXXXX")
        mkdir "$new/$package-$sum"
        cp -r "$($go list -m -f '{{.Dir}}' "$module")/." "$new/$package-$sum"
        chmod -R u+w "$new"
        for change; do
            patch -s -d "$new/$package-$sum" -p1 <"$change"
        done
        # A patch may change no Go file, so add one to invalidate Go's build cache.
        printf 'package %s\n\n// With the patches %s.\n' "$package" "$sum" >"$new/$package-$sum/patched.go"
        mv "$new/$package-$sum" .cache/ 2>/dev/null || [ -d "$copy" ]
        rm -rf "$new"
    fi
    $go mod edit -replace "$module=./$copy" "$work/go.mod"
}

patches=packaging/patches/fyne
use_patched fyne.io/fyne/v2 fyne $patches/frames.patch $patches/minsize.patch $patches/shutdown.patch ${FYNE_TEST_PATCH:+"$FYNE_TEST_PATCH"}
if [ "$($go env GOOS)" = linux ]; then
    use_patched github.com/go-gl/glfw/v3.3/glfw glfw packaging/patches/glfw/input-method.patch
fi
$go build -modfile "$work/go.mod" "$@" -o "$program" ./client

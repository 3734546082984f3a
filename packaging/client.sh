#!/bin/sh
# Builds the native client for the host system.
#
#   client.sh PROGRAM [GO_BUILD_FLAG]...
#
# On Linux, GLFW forwards keys that an input method has already consumed and drops the preedit text on a click,
# so Vietnamese input loses letters. The client is therefore built from a copy of GLFW with the patch in packaging/patches/glfw.
# The copy is named after a hash of the version and the patch, so concurrent builds are safe and a new patch gets a new copy.
set -eu
program=$1
shift
case $program in
/*) ;;
*) program=$(pwd)/$program ;;
esac
cd "$(dirname "$0")/.."
go=${GO:-go}

if [ "$($go env GOOS)" != linux ]; then
    exec $go build "$@" -o "$program" ./client
fi

module=github.com/go-gl/glfw/v3.3/glfw
patch=$(pwd)/packaging/patches/glfw/input-method.patch
version=$($go list -m -f '{{.Version}}' $module)
sum=$({ echo "$version"; cat "$patch"; } | sha256sum | cut -c1-16)
copy=.cache/glfw-$sum
if [ ! -d "$copy" ]; then
    $go mod download $module
    mkdir -p .cache
    new=$(mktemp -d .cache/glfw.XXXXXX)
    trap 'rm -rf "$new"' EXIT
    cp -r "$($go list -m -f '{{.Dir}}' $module)/." "$new"
    chmod -R u+w "$new"
    patch -s -d "$new" -p1 <"$patch"
    # The patch changes no Go file, so add one to invalidate Go's build cache.
    printf 'package glfw\n\n// With the patch %s.\n' "$sum" >"$new/patched.go"
    chmod 755 "$new"
    mv -T "$new" "$copy" 2>/dev/null || [ -d "$copy" ]
fi

work=$(mktemp -d)
trap 'rm -rf "$work" "${new:-$work}"' EXIT
cp go.mod "$work/go.mod"
cp go.sum "$work/go.sum"
$go mod edit -replace "$module=./$copy" "$work/go.mod"
$go build -modfile "$work/go.mod" "$@" -o "$program" ./client

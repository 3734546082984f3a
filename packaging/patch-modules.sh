#!/bin/sh
# Prints the folder with the patched copies of Fyne and its dependencies, and creates it first if necessary.
# The folder's go.work uses the project's module, and replaces the dependencies with the copies. See docs/dev/patches.md.
#
# The folder is named after a checksum of its inputs and appears at once, so concurrent builds are safe.
# A patch that no longer applies stops the build.
set -eu
cd "$(dirname "$0")/.."
go=${GO:-go}
patches=packaging/patches
checksum() { cat "$@" | cksum | cut -d ' ' -f 1; }
folder=.cache/modules-$(checksum go.mod go.sum packaging/patch-modules.sh $patches/*/*.patch $patches/*/*.awk $patches/*/*/*.go)
if [ -d "$folder" ]; then
    echo "$PWD/$folder"
    exit
fi

export GOFLAGS=-mod=readonly GOWORK=off # not the workspace of an earlier folder
mkdir -p .cache
new=$(mktemp -d .cache/new.XXXXXX)
trap 'rm -rf "$new"' EXIT
work=$new/${folder#.cache/}
mkdir "$work"
{ grep -E '^(go|godebug) ' go.mod && echo 'use ../..'; } >"$work/go.work"

# copy MODULE NAME PATH...: copies parts of a module, without its tests, and replaces the module with the copy.
copy() {
    module=$1 name=$2
    shift 2
    $go mod download "$module"
    mkdir "$work/$name"
    tar -c -f - -C "$($go list -m -f '{{.Dir}}' "$module")" --exclude testdata --exclude '*_test.go' "$@" | tar -x -f - -C "$work/$name"
    chmod -R u+w "$work/$name"
    echo "replace $module => ./$name" >>"$work/go.work"
}

# apply NAME PATCH...: applies patches to a copy.
apply() {
    name=$1
    shift
    for change; do
        # Without the ceiling, git would look for the patch's paths in this repository.
        GIT_CEILING_DIRECTORIES=$(cd "$work" && pwd -P) git -C "$work/$name" apply --whitespace=nowarn <"$patches/$name/$change.patch" ||
            { echo "$patches/$name/$change.patch does not apply; see docs/dev/patches.md" >&2 && exit 1; }
    done
}

copy fyne.io/fyne/v2 fyne .
apply fyne frames minsize shutdown bitmaps fonts markdown http regexp lang textcache time textures webgl mirror x11-device marker touch uploads drawframe textpixels taps icons
mkdir "$work/fyne/internal/textcache"
cp $patches/fyne/textcache/textcache.go "$work/fyne/internal/textcache/"
cp $patches/fyne/lang/lang.go "$work/fyne/lang/lang_wasm.go"

copy github.com/fyne-io/oksvg oksvg .
apply oksvg charsets

copy github.com/go-text/typesetting typesetting .
apply typesetting formats tiff

copy github.com/fyne-io/glfw-js glfw-js .
apply glfw-js http

copy github.com/go-gl/glfw/v3.3/glfw glfw .
apply glfw input-method press-age
# Go's build cache does not see changes to C files in subfolders.
printf 'package glfw\n\n// Patched: %s.\n' "$(checksum $patches/glfw/*.patch)" >"$work/glfw/patched.go"

copy github.com/go-gl/gl gl go.mod LICENSE v2.1 v3.1/gles2
for pair in v2.1/gl:gl_core.go v3.1/gles2:gl_es.go; do
    bindings=$work/gl/${pair%:*}/package.go
    awk -f $patches/gl/unused.awk "$work/fyne/internal/painter/gl/${pair#*:}" "$bindings" >"$new/package.go"
    mv "$new/package.go" "$bindings"
done

find .cache -maxdepth 1 -name 'modules-*' -mtime +7 -exec rm -rf {} +
mv "$work" .cache/ 2>/dev/null || [ -d "$folder" ]
echo "$PWD/$folder"

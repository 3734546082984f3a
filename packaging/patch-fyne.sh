#!/bin/sh
# Prepares patched copies of the browser client's dependencies and writes a go.mod that uses them.
#
#   patch-fyne.sh GO.MOD
#
# The patches in packaging/patches/fyne remove unused parts of Fyne and replace code that is slow in a browser.
# Fyne has no build options for this. The copies have a fixed path, because the path is embedded in the binary.
# A patch that no longer applies stops the build. See docs/dev/browser-client.md for the list of patches.
set -eu
mod=$1
cd "$(dirname "$0")/.."
go=${GO:-go}
copy=.cache/fyne

# copy_module MODULE FOLDER: copies a module to FOLDER and adds a replace directive for it.
copy_module() {
    $go mod download "$1"
    from=$(GOOS=js GOARCH=wasm $go list -m -f '{{.Dir}}' "$1")
    rm -rf "$2"
    mkdir -p .cache
    cp -r "$from" "$2"
    chmod -R u+w "$2"
    $go mod edit -replace "$1=./$2" "$mod"
}

# apply_patches FOLDER NAME...: applies the named patches, and exits if one does not apply.
apply_patches() {
    folder=$1
    shift
    for name; do
        change=$(pwd)/packaging/patches/fyne/$name.patch
        if ! (cd "$folder" && GIT_CEILING_DIRECTORIES=$(dirname "$(pwd)") git apply --whitespace=nowarn "$change"); then
            echo "$change does not apply to the version in $folder; the patch header explains its purpose" >&2
            exit 1
        fi
    done
}

cp go.mod "$mod"
cp go.sum "${mod%.mod}.sum"

copy_module fyne.io/fyne/v2 $copy
rm -r $copy/widget/markdown*.go $copy/internal/repository/http*.go $copy/lang
mkdir $copy/lang $copy/internal/textcache
cp packaging/browser/lang/lang.go $copy/lang/
cp packaging/browser/textcache/textcache.go $copy/internal/textcache/
apply_patches $copy frames minsize bitmaps fonts markdown http regexp textcache time textures webgl mirror

copy_module github.com/fyne-io/oksvg .cache/oksvg
apply_patches .cache/oksvg svg

#!/bin/sh
# Prepares patched copies of the browser client's dependencies and writes a go.mod that uses them.
#
#   toolkit.sh GO.MOD
#
# The patches in packaging/toolkit remove unused parts of Fyne and replace code that is slow in a browser.
# Fyne has no build options for this. The copies have a fixed path, because the path is embedded in the binary.
# A patch that no longer applies stops the build. See docs/dev/browser-client.md for the list of patches.
set -eu
mod=$1
cd "$(dirname "$0")/.."
go=${GO:-go}
copy=.cache/toolkit

# taken MODULE FOLDER: copies a module to FOLDER and adds a replace directive for it.
taken() {
    $go mod download "$1"
    from=$(GOOS=js GOARCH=wasm $go list -m -f '{{.Dir}}' "$1")
    rm -rf "$2"
    mkdir -p .cache
    cp -r "$from" "$2"
    chmod -R u+w "$2"
    $go mod edit -replace "$1=./$2" "$mod"
}

# patched FOLDER NAME...: applies the named patches, and exits if one does not apply.
patched() {
    folder=$1
    shift
    for name; do
        change=$(pwd)/packaging/toolkit/$name.patch
        if ! (cd "$folder" && GIT_CEILING_DIRECTORIES=$(dirname "$(pwd)") git apply --whitespace=nowarn "$change"); then
            echo "$change does not apply to the version in $folder; the patch header explains its purpose" >&2
            exit 1
        fi
    done
}

cp go.mod "$mod"
cp go.sum "${mod%.mod}.sum"

taken fyne.io/fyne/v2 $copy
rm -r $copy/widget/markdown*.go $copy/internal/repository/http*.go $copy/lang
mkdir $copy/lang $copy/internal/letters
cp packaging/browser/lang/lang.go $copy/lang/
cp packaging/browser/letters/letters.go $copy/internal/letters/
patched $copy fonts markdown http patterns letters time textures

taken github.com/fyne-io/oksvg .cache/oksvg
patched .cache/oksvg svg

#!/bin/sh
# Builds all release artifacts on one Debian host.
#
#   package.sh VERSION FOLDER
#
# It builds the browser client, the server for every supported platform, the native
# clients (host, linux/arm64 and Windows), installers, packages, licence notices, an SBOM and checksums.
# NFPM is the nfpm command. Unchanged artifacts are not rebuilt.
set -eu
version=${1:-$("$(dirname "$0")/version.sh")}
cd "$(dirname "$0")/.."
dist=${2:-./dist}
go=${GO:-go}
flags="-s -w -X main.version=$version"
stage=$(mktemp -d)
trap 'rm -rf "$stage" server/*.syso' EXIT
export GO="$go" NOTICES="$dist/phonghop-notices.txt" SBOM="$dist/phonghop.cdx.json"

mkdir -p "$dist"
packaging/browser.sh "$version"
packaging/windows/resources.sh server "$version"
for system in linux/amd64 linux/arm64 windows/amd64 darwin/arm64; do
    os=${system%/*}
    arch=${system#*/}
    suffix=''
    [ "$os" != windows ] || suffix=.exe
    echo "server for $system"
    CGO_ENABLED=0 GOOS=$os GOARCH=$arch packaging/go.sh build -ldflags "$flags" \
        -o "$dist/phonghop-server-$os-$arch$suffix" ./server
done

native=$($go env GOOS)-$($go env GOARCH)
suffix=$($go env GOEXE)
echo "client for $native"
packaging/go.sh build -o "$dist/phonghop-$native$suffix" -ldflags "$flags" ./client
if [ "$native" = linux-amd64 ]; then
    echo "client for linux-arm64 (the first build takes a few minutes)"
    packaging/linux/arm64.sh "$dist/phonghop-linux-arm64" -ldflags "$flags"
fi
echo "client for windows-amd64 (the first build takes a few minutes)"
packaging/windows/client.sh "$dist/phonghop-windows-amd64.exe" "$version"

echo "licence notices and SBOM"
$go run ./packaging/notices "$NOTICES" "$SBOM" "$version"

# Packaging is slow, so skip it if the inputs have not changed.
recipe=$(find packaging LICENSE CHANGELOG.md -type f | LC_ALL=C sort | xargs sha256sum | sha256sum)
if [ -z "${SIGN_CERT:-}" ] && [ "$(cat "$dist/.recipe" 2>/dev/null)" = "$version $recipe" ] && (cd "$dist" && sha256sum --status -c SHA256SUMS); then
    echo "$dist is up to date"
    exit 0
fi

for arch in amd64 arm64; do
    echo "server archive and packages for linux/$arch"
    packaging/linux/packages.sh server "$dist/phonghop-server-linux-$arch" "$arch" "$version" "$dist"
    folder=$stage/phonghop-$version
    mkdir "$folder"
    cp "$dist/phonghop-server-linux-$arch" "$folder/phonghop-server"
    cp packaging/linux/phonghop.service packaging/linux/server.env packaging/linux/install.sh packaging/linux/prepare-service.sh \
        packaging/container/Dockerfile packaging/nginx/phonghop.conf LICENSE CHANGELOG.md "$folder/"
    cp -r packaging/ha "$folder/"
    cp docs/admin/high-availability.md "$folder/ha/"
    cp "$NOTICES" "$folder/NOTICES.txt"
    cp "$SBOM" "$folder/"
    (cd "$folder" && find . -type f | LC_ALL=C sort | xargs sha256sum) >"$stage/SHA256SUMS"
    mv "$stage/SHA256SUMS" "$folder/"
    tar -C "$stage" --owner=0 --group=0 -czf "$dist/phonghop-server-linux-$arch.tar.gz" "phonghop-$version"
    rm -rf "$folder"
done
for client in "$dist"/phonghop-linux-*; do
    [ ! -e "$client" ] || packaging/linux/packages.sh client "$client" "${client##*-}" "$version" "$dist"
done

echo "installers for Windows"
packaging/windows/installers.sh "$version" "$dist"

(cd "$dist" && sha256sum phonghop* >SHA256SUMS)
echo "$version $recipe" >"$dist/.recipe"
echo "ready in $dist:"
ls -l "$dist"

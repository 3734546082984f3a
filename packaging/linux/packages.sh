#!/bin/sh
# Builds .deb and .rpm packages from an existing binary, using nfpm.
#
#   packages.sh server|client PROGRAM ARCH VERSION FOLDER [deb|rpm]...
#
# ARCH is a GOARCH value and FOLDER is the output directory.
# NFPM is the nfpm command. NOTICES and SBOM are the files from packaging/notices; tests may omit them.
set -eu
what=$1 program=$2 arch=$3 version=$4 folder=$5
shift 5
[ $# -gt 0 ] || set -- deb rpm
here=$(cd "$(dirname "$0")" && pwd)
top=$(cd "$here/../.." && pwd)
folder=$(cd "$folder" && pwd)
nfpm=$(command -v "$NFPM")
nfpm=$(cd "$(dirname "$nfpm")" && pwd)/$(basename "$nfpm")

stage=$(mktemp -d)
trap 'rm -rf "$stage"' EXIT
cat "$top/LICENSE" "${NOTICES:-/dev/null}" >"$stage/copyright"
cat "${SBOM:-/dev/null}" >"$stage/phonghop.cdx.json"
glibc=''
if [ "$what" = server ]; then
    cp "$program" "$stage/phonghop-server"
    cp "$here/server.env" "$here/prepare-service.sh" "$stage/"
    cp -r "$here/server" "$top/packaging/ha" "$stage/"
    cp "$top/docs/admin/high-availability.md" "$stage/ha/"
    sed 's,/usr/local/bin/,/usr/bin/,' "$here/phonghop.service" >"$stage/phonghop.service"
else
    cp "$program" "$stage/phonghop"
    cp "$here/phonghop.desktop" "$top/server/internal/web/webclient/page/icon.svg" "$top/server/internal/web/webclient/page/icon-512.png" "$stage/"
    # The minimum glibc version that the binary requires.
    glibc=$(objdump -T "$program" | grep -o 'GLIBC_[0-9.]*' | sort -Vu | tail -n 1 | cut -d_ -f2)
fi
SOURCE_DATE_EPOCH=$(git -C "$top" log -1 --format=%ct 2>/dev/null || echo 0)
VERSION=$("$top/packaging/format-version.sh" "$version")
export SOURCE_DATE_EPOCH VERSION ARCH="$arch" GLIBC="$glibc"
# Keep the packages reproducible.
find "$stage" -exec touch -d "@$SOURCE_DATE_EPOCH" {} +
cd "$stage"
for kind; do
    "$nfpm" package --config "$here/$what.yaml" --packager "$kind" --target "$folder/"
done

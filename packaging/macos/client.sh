#!/bin/sh
# Builds a disk image with the client for Apple silicon and Intel Macs. It needs a Mac with Xcode's command-line tools.
#
#   client.sh VERSION FILE.dmg
#
# The app has only an ad hoc signature and is not notarised, so macOS asks for confirmation on the first start.
set -eu
version=$1
mkdir -p "$(dirname "$2")"
image=$(cd "$(dirname "$2")" && pwd)/$(basename "$2")
cd "$(dirname "$0")/../.."
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
contents=$work/image/phonghop.app/Contents
mkdir -p "$contents/MacOS" "$contents/Resources"

for arch in arm64 amd64; do
    GOOS=darwin GOARCH=$arch CGO_ENABLED=1 packaging/go.sh build -o "$work/$arch" -ldflags "-s -w -X main.version=$version" ./client
done
lipo -create -output "$contents/MacOS/phonghop" "$work/arm64" "$work/amd64"
sips -s format icns server/internal/web/webclient/page/icon-512.png --out "$contents/Resources/icon.icns" >/dev/null
numbers=$(packaging/format-version.sh "$version" numbers)
cat >"$contents/Info.plist" <<PLIST
<?xml version="1.0" encoding="UTF-8"?>
<plist version="1.0"><dict>
<key>CFBundleIdentifier</key><string>vn.phonghop.client</string>
<key>CFBundleName</key><string>Phòng họp</string>
<key>CFBundleExecutable</key><string>phonghop</string>
<key>CFBundleIconFile</key><string>icon.icns</string>
<key>CFBundlePackageType</key><string>APPL</string>
<key>CFBundleShortVersionString</key><string>${numbers%.*}</string>
<key>NSHighResolutionCapable</key><true/>
<key>NSLocalNetworkUsageDescription</key><string>Tìm và vào phòng họp trong mạng nội bộ</string>
<key>NSBonjourServices</key><array><string>_phonghop._tcp</string></array>
</dict></plist>
PLIST
codesign --force --sign - "$work/image/phonghop.app"
ln -s /Applications "$work/image/Applications"
hdiutil create -ov -volname phonghop -srcfolder "$work/image" "$image"

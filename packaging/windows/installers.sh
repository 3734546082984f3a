#!/bin/sh
# Builds the Windows installers from the binaries, licence notices and SBOM in FOLDER.
#
#   installers.sh VERSION FOLDER
#
# To sign everything, set SIGN_CERT to a .p12 file, SIGN_PASSWORD to a file that
# contains only its password, and SIGN_TIME to the URL of a timestamp service.
# Without a timestamp, the signatures expire with the certificate.
set -eu
version=$1
cd "$(dirname "$0")/../.."
dist=$(cd "$2" && pwd)
here=packaging/windows

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
[ -z "${SIGN_CERT:-}" ] || for program in phonghop phonghop-server; do
    $here/sign.sh "$dist/$program-windows-amd64.exe"
done
$here/icon.sh "$work/phonghop.ico"
convert -size 164x314 'xc:#0b5a8f' '(' server/internal/web/webclient/page/icon-512.png -gravity center -extent 360x360 -resize 88x88 ')' \
    -gravity center -composite -type truecolor "BMP3:$work/side.bmp"
numbers=$(packaging/format-version.sh "$version" numbers)
makensis -V2 -INPUTCHARSET UTF8 "-DVERSION=$(packaging/format-version.sh "$version")" "-DNUMBERS=$numbers" "-DDIST=$dist" \
    "-DICON=$work/phonghop.ico" "-DSIDE=$work/side.bmp" ${SIGN_CERT:+-DSIGN="$(pwd)/$here/sign.sh"} "-XOutFile $dist/phonghop-windows-setup.exe" $here/installer.nsi

# Group Policy accepts only MSI packages. MSI compares only three version fields.
cp "$dist/phonghop-windows-amd64.exe" "$work/phonghop.exe"
cp "$dist/phonghop-notices.txt" "$work/NOTICES.txt"
cp $here/client.wxs "$dist/phonghop.cdx.json" "$work/"
three=$(echo "$numbers" | awk -F. '{ print $1 "." $2 "." $3 * 1000 + $4 }')
(cd "$work" && wixl -a x64 -D "VERSION=$three" -o "$dist/phonghop-windows.msi" client.wxs)

[ -z "${SIGN_CERT:-}" ] || for file in phonghop-windows-setup.exe phonghop-windows.msi; do
    $here/sign.sh "$dist/$file"
done

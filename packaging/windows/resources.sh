#!/bin/sh
# Compiles the icon, version information and manifest of a Windows binary into an
# object file next to its sources, where go build links it in.
#
#   resources.sh client|server VERSION
#
# The caller must remove the object file after the build.
set -eu
what=$1
cd "$(dirname "$0")/../.."
numbers=$(packaging/format-version.sh "$2" numbers)
text=$(packaging/format-version.sh "$2")
if [ "$what" = client ]; then
    name=phonghop.exe description='Phòng họp không giấy'
else
    name=phonghop-server.exe description='Máy chủ phòng họp không giấy'
fi

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
packaging/windows/icon.sh "$work/phonghop.ico"
cp packaging/windows/phonghop.manifest "$work/"
# GLFW uses the icon with this name for the window.
cat >"$work/phonghop.rc" <<RC
GLFW_ICON ICON "phonghop.ico"
1 24 "phonghop.manifest"
1 VERSIONINFO
FILEVERSION $(echo "$numbers" | tr . ,)
PRODUCTVERSION $(echo "$numbers" | tr . ,)
BEGIN
  BLOCK "StringFileInfo"
  BEGIN
    BLOCK "042a04b0"
    BEGIN
      VALUE "CompanyName", "phonghop"
      VALUE "FileDescription", "$description"
      VALUE "FileVersion", "$text"
      VALUE "InternalName", "$name"
      VALUE "LegalCopyright", "Apache License 2.0"
      VALUE "OriginalFilename", "$name"
      VALUE "ProductName", "Phòng họp không giấy"
      VALUE "ProductVersion", "$text"
    END
  END
  BLOCK "VarFileInfo"
  BEGIN
    VALUE "Translation", 0x042a, 1200
  END
END
RC
into=$(pwd)/$what/phonghop_windows_amd64.syso
(cd "$work" && x86_64-w64-mingw32-windres --codepage=65001 -O coff phonghop.rc "$into")

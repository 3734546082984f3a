# nfpm configuration of the client package. Paths are relative to the staging folder of packages.sh.
name: phonghop
arch: ${ARCH}
version: ${VERSION}
version_schema: none
section: misc
priority: optional
maintainer: phonghop
license: Apache-2.0
description: |
  Paperless meeting room
  Read and annotate meeting documents, follow the presenter, and vote.
umask: 0o022
contents:
  - src: phonghop
    dst: /usr/bin/phonghop
    file_info: {mode: 0755}
  - src: phonghop.desktop
    dst: /usr/share/applications/phonghop.desktop
    file_info: {mode: 0644}
  - src: icon.svg
    dst: /usr/share/icons/hicolor/scalable/apps/phonghop.svg
    file_info: {mode: 0644}
  - src: icon-512.png
    dst: /usr/share/icons/hicolor/512x512/apps/phonghop.png
    file_info: {mode: 0644}
  - src: copyright
    dst: /usr/share/doc/phonghop/copyright
    file_info: {mode: 0644}
  - src: phonghop.cdx.json
    dst: /usr/share/doc/phonghop/phonghop.cdx.json
    file_info: {mode: 0644}
overrides:
  # The X11 and OpenGL libraries are loaded at run time.
  deb:
    depends: ["libc6 (>= ${GLIBC})", libgl1, libx11-6, libxcursor1, libxi6, libxinerama1, libxrandr2, libxrender1, libxxf86vm1]
    recommends: [zenity, xdg-utils, cups-client]
  rpm:
    depends: ["glibc >= ${GLIBC}", libglvnd-glx, libX11, libXcursor, libXi, libXinerama, libXrandr, libXrender, libXxf86vm]
    recommends: [zenity, xdg-utils, cups-client]

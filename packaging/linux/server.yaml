# nfpm configuration of the server package. Paths are relative to the staging folder of packages.sh.
name: phonghop-server
arch: ${ARCH}
version: ${VERSION}
version_schema: none
section: net
priority: optional
maintainer: phonghop
license: Apache-2.0
description: |
  Server of a paperless meeting room
  Serves agendas, documents, annotations and votes to the devices on the room's network.
umask: 0o022
contents:
  - src: phonghop-server
    dst: /usr/bin/phonghop-server
    file_info: {mode: 0755}
  - src: phonghop.service
    dst: /usr/lib/systemd/system/phonghop.service
    file_info: {mode: 0644}
  - src: prepare-service.sh
    dst: /usr/lib/phonghop/prepare-service.sh
    file_info: {mode: 0755}
  - src: server.env
    dst: /etc/phonghop/server.env
    type: config|noreplace
    file_info: {mode: 0600}
  - src: ha
    dst: /usr/share/phonghop/ha
    type: tree
  - src: copyright
    dst: /usr/share/doc/phonghop-server/copyright
    file_info: {mode: 0644}
  - src: phonghop.cdx.json
    dst: /usr/share/doc/phonghop-server/phonghop.cdx.json
    file_info: {mode: 0644}
scripts:
  preinstall: server/before-install.sh
  postinstall: server/after-install.sh
  preremove: server/before-remove.sh
  postremove: server/after-remove.sh
deb:
  # Without bubblewrap the service refuses office files. With Depends, dpkg -i on a machine that lacks it would replace
  # the unit and then not create its user. With Pre-Depends it leaves the installed version alone.
  predepends: [bubblewrap, passwd]
rpm:
  requires:
    post: [shadow-utils, findutils, util-linux]
overrides:
  deb:
    # These convert Word, Excel and PowerPoint files, and iPhone photos, and read scans.
    recommends: [libreoffice-writer-nogui, libreoffice-calc-nogui, libreoffice-impress-nogui, faketime, fonts-crosextra-carlito, libheif-examples, tesseract-ocr, tesseract-ocr-vie]
  rpm:
    depends: [bubblewrap]
    recommends: [libreoffice-writer, libreoffice-calc, libreoffice-impress, libfaketime, google-carlito-fonts, libheif-tools, tesseract, tesseract-langpack-vie]

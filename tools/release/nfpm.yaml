name: coop
arch: ${GOARCH}
version: ${NUMBER}
section: net
maintainer: The authors of Coop
description: A cooperative's listings, decisions and money on its members' own computers
license: Apache-2.0
rpm:
  buildhost: coop
contents:
  - {src: coop, dst: /usr/bin/coop}
  - {src: phone, dst: /usr/share/coop-phone, type: tree}
  - {src: coop.1.gz, dst: /usr/share/man/man1/coop.1.gz}
  - {src: coop.desktop, dst: /usr/share/applications/coop.desktop}
  - {src: coop.svg, dst: /usr/share/icons/hicolor/scalable/apps/coop.svg}
  - {src: coop.service, dst: /usr/lib/systemd/user/coop.service}
  - {src: Containerfile, dst: /usr/share/doc/coop/examples/Containerfile}
  - {src: cloud-init.yaml, dst: /usr/share/doc/coop/examples/cloud-init.yaml}
  - {src: LICENSE, dst: /usr/share/doc/coop/copyright}
  - {src: NOTICES.txt, dst: /usr/share/doc/coop/NOTICES.txt}

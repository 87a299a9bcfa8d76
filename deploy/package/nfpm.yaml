# The packages for Debian and Red Hat systems; "make release" fills the names in.
name: amends
arch: ${ARCH}
platform: linux
version: ${VERSION}
section: net
priority: optional
maintainer: The Amends authors <https://github.com/amends-ledger/amends>
description: |-
  A ledger of small goodwill payouts
  Every payout is decided by rules, confirmed by SMS, paid by a rail, and can be
  explained and proved years later.
homepage: https://github.com/amends-ledger/amends
license: Apache-2.0
umask: 0o022
contents:
  - {src: "${BINARY}", dst: /usr/bin/amends, expand: true, file_info: {mode: 0755}}
  - {src: "${UNIT}", dst: /usr/lib/systemd/system/amends.service, expand: true, file_info: {mode: 0644}}
  - {src: "${SOURCE}/deploy/amends.yaml", dst: /etc/amends/amends.yaml, expand: true, type: "config|noreplace", file_info: {mode: 0640}}
  - {src: "${SOURCE}/deploy/prometheus-rules.yml", dst: /usr/share/amends/prometheus-rules.yml, expand: true, file_info: {mode: 0644}}
  - {src: "${SOURCE}/deploy/grafana-dashboard.json", dst: /usr/share/amends/grafana-dashboard.json, expand: true, file_info: {mode: 0644}}
  - {src: "${SOURCE}/deploy/nginx.conf", dst: /usr/share/amends/nginx.conf, expand: true, file_info: {mode: 0644}}
  - {src: "${SOURCE}/deploy/Caddyfile", dst: /usr/share/amends/Caddyfile, expand: true, file_info: {mode: 0644}}
  - {src: "${SOURCE}/deploy/haproxy.cfg", dst: /usr/share/amends/haproxy.cfg, expand: true, file_info: {mode: 0644}}
  - {src: "${SOURCE}/deploy/shops/amends-orders@.service", dst: /usr/share/amends/shops/amends-orders@.service, expand: true, file_info: {mode: 0644}}
  - {src: "${SOURCE}/deploy/shops/amends-orders@.timer", dst: /usr/share/amends/shops/amends-orders@.timer, expand: true, file_info: {mode: 0644}}
  - {src: "${SOURCE}/deploy/shops/crmeb.grants.sql", dst: /usr/share/amends/shops/crmeb.grants.sql, expand: true, file_info: {mode: 0644}}
  - {src: "${SOURCE}/deploy/shops/crmeb.sql", dst: /usr/share/amends/shops/crmeb.sql, expand: true, file_info: {mode: 0644}}
  - {src: "${SOURCE}/deploy/shops/import-orders", dst: /usr/share/amends/shops/import-orders, expand: true, file_info: {mode: 0755}}
  - {src: "${SOURCE}/deploy/shops/likeshop.grants.sql", dst: /usr/share/amends/shops/likeshop.grants.sql, expand: true, file_info: {mode: 0644}}
  - {src: "${SOURCE}/deploy/shops/likeshop.sql", dst: /usr/share/amends/shops/likeshop.sql, expand: true, file_info: {mode: 0644}}
  - {src: "${SOURCE}/deploy/shops/shopxo.grants.sql", dst: /usr/share/amends/shops/shopxo.grants.sql, expand: true, file_info: {mode: 0644}}
  - {src: "${SOURCE}/deploy/shops/shopxo.sql", dst: /usr/share/amends/shops/shopxo.sql, expand: true, file_info: {mode: 0644}}
  - {src: "${SOURCE}/LICENSE", dst: /usr/share/doc/amends/copyright, expand: true, file_info: {mode: 0644}}
  - {src: "${SOURCE}/CHANGELOG.md", dst: /usr/share/doc/amends/CHANGELOG.md, expand: true, file_info: {mode: 0644}}
scripts:
  postinstall: deploy/package/postinstall.sh
  preremove: deploy/package/preremove.sh
  postremove: deploy/package/postremove.sh
overrides:
  deb:
    depends: [passwd]
  rpm:
    depends: [shadow-utils]

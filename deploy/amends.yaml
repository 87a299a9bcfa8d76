# Configuration for amends serve. Flags and AMENDS_* environment variables override this
# file. "amends config reference" describes every setting, and "amends config check"
# validates them. Commented-out lines show defaults or examples.

home: /var/lib/amends

serve:
  # Serves this name over HTTPS on ports 443 and 80, with a certificate from Let's Encrypt.
  # domain: ledger.shop.example
  # Or, behind a proxy, the address at which people reach it:
  # url: https://ledger.shop.example
  # For a local proxy, and for metrics, which need a key on a live ledger. A non-loopback address requires tls_cert and tls_key.
  listen: 127.0.0.1:8787
  # tls_cert: /etc/amends/tls/fullchain.pem
  # tls_key: /etc/amends/tls/privkey.pem
  # request_timeout: 30s

log:
  format: json
  # level: info

limits:
  # person: 20/s burst 100
  # merchant: 500/s burst 1000
  routes:
    confirm-payout: 30/m burst 10

trace:
  exporter: none
  # exporter: otlp
  # endpoint: http://127.0.0.1:4318
  # sample: 0.01

# OpenID Connect providers that authenticate users and systems. Without one, use
# "amends token issue".
# identity:
#   providers:
#     - name: corporate
#       issuer: https://login.example.com/realms/shops
#       audience: amends
#       role_claim: [realm_access, roles]
#       merchant_claim: shop
#       roles:
#         amends-platform: platform
#         amends-owner: owner
#         amends-agent: agent
#         amends-auditor: auditor
#         amends-finance: finance
#       # Single sign-on to the console, with its own OAuth client:
#       client_id: amends-console
#       title: Corner Shop

# Build from the repository root:
#   docker build -f deploy/Dockerfile -t amends .
# "make release" builds the same image without a container engine. The binary is static
# and reproducible: it contains no build paths or timestamps.
# Use Go 1.27 or later, in its newest patch release: --pull --build-arg GO=SERIES.
ARG GO=1.27
FROM golang:${GO}-bookworm AS build
WORKDIR /src
COPY go.mod go.sum ./
RUN go mod download
COPY . .
ARG VERSION
RUN CGO_ENABLED=0 go build -pgo=cmd/amends/service.pgo -trimpath -buildvcs=false -ldflags "-s -w -buildid= ${VERSION:+-X main.version=$VERSION}" -o /out/amends ./cmd/amends
RUN mkdir -p /out/data /out/tmp

FROM scratch
# CA certificates for identity providers and trace collectors. Time zone data is embedded.
COPY --from=build /etc/ssl/certs/ca-certificates.crt /etc/ssl/certs/
COPY --from=build /out/amends /amends
COPY --from=build --chown=65532:65532 --chmod=0700 /out/data /data
# XLSX exports and large sorts use temporary files.
COPY --from=build --chown=65532:65532 --chmod=0700 /out/tmp /tmp
USER 65532:65532
ENV AMENDS_HOME=/data AMENDS_LOG_FORMAT=json
VOLUME /data
EXPOSE 8787
# 127.0.0.1 is not reachable from outside the container. For remote access, mount a
# certificate and set AMENDS_SERVE_TLS_CERT, AMENDS_SERVE_TLS_KEY and
# AMENDS_SERVE_LISTEN=:8787. Or use --network=host behind a TLS proxy on the host.
STOPSIGNAL SIGTERM
ENTRYPOINT ["/amends"]
CMD ["serve"]

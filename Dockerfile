# Builds Parley from a clone, for the builder's architecture. docs/operate/install.md has more.
#
#   docker build --tag parley:0.7.0 .                       the image
#   docker build --target packages --output ~/parley .      the packages of the server and two SDKs

# Debian 12 or 13.
ARG BASE=debian:12
# An image with /bin/micromamba, which installs the toolchains that Debian lacks.
ARG MICROMAMBA=docker.io/mambaorg/micromamba:2

FROM $MICROMAMBA AS micromamba

FROM $BASE AS compiler
ENV LANG=C.UTF-8
WORKDIR /parley
COPY tools/install-packages tools/install-libraft.sh tools/packages.txt tools/
RUN tools/install-packages git socat tini
COPY --from=micromamba /bin/micromamba /usr/bin/
COPY tools/with-toolchain.sh tools/
RUN XDG_DATA_HOME=/opt tools/with-toolchain.sh micromamba clean --all --force-pkgs-dirs --yes
ENV PATH=/opt/parley/toolchain/bin:$PATH
ENTRYPOINT ["tini", "--"]

# ./run and ./check mount the clone into these two.
FROM compiler AS run

FROM compiler AS check
COPY tools/checks/packages.txt tools/checks/
RUN tools/install-packages tools/checks/packages.txt

FROM compiler AS packager
COPY packaging/packages.txt packaging/
RUN tools/install-packages packaging/packages.txt

FROM packager AS server
COPY . .
# For --version, because the history is not copied.
ARG PARLEY_COMMIT
RUN --mount=type=cache,target=/ccache CCACHE_DIR=/ccache packaging/build.sh \
  && rm -r build-packages/source build-packages/*.buildinfo build-packages/*.changes

FROM compiler AS sdks
RUN micromamba create --yes --quiet --prefix /opt/sdks --override-channels --channel conda-forge \
  nodejs=26 python=3.14
ENV PATH=/opt/sdks/bin:$PATH
COPY . .
RUN mkdir build-packages && packaging/libraries.sh build-packages javascript python

FROM scratch AS packages
COPY --from=server /parley/build-packages /
COPY --from=sdks /parley/build-packages /

# The same as the image of packaging/image.py; tests/packaging/image_test.py checks both.
FROM $BASE AS image
RUN --mount=type=bind,from=server,source=/parley/build-packages,target=/mnt \
  echo parley:x:10001:10001::/var/lib/parley:/bin/false >>/etc/passwd \
  && echo parley:x:10001: >>/etc/group \
  && apt-get update -qq \
  && DEBIAN_FRONTEND=noninteractive apt-get install -qq -y --no-install-recommends \
    systemd-standalone-sysusers /mnt/parleyd_*.deb \
  && rm -rf /var/lib/apt/lists/* /var/cache/apt/*.bin /var/cache/apt/archives/*.deb \
  && install -d -m 700 -o 10001 -g 10001 /var/lib/parley
USER 10001:10001
ENV PATH=/usr/bin:/bin PARLEY_DATA_DIR=/var/lib/parley PARLEY_LISTEN=0.0.0.0:7710
EXPOSE 7710
VOLUME /var/lib/parley
HEALTHCHECK --interval=10s --start-period=600s CMD ["/usr/bin/parleyctl", "health"]
LABEL org.opencontainers.image.title=Parley org.opencontainers.image.version=0.7.0 \
  org.opencontainers.image.licenses=Apache-2.0
ENTRYPOINT ["/usr/bin/parleyd"]

# An image with dunlin-sim and the scenarios, made of what is committed:
#
#     git archive HEAD | docker build -t dunlin-sim -f docs/ci/Dockerfile -
FROM mambaorg/micromamba:2-debian12-slim AS build
USER 0
COPY . /dunlin
WORKDIR /dunlin
ENV PATH=/dunlin/build/tools/bin:$PATH
RUN scripts/install build && cmake --preset release -D DUNLIN_TESTS=OFF \
    && cmake --build --preset release --target dunlin-sim

FROM debian:12-slim
RUN apt-get update \
    && apt-get install -y --no-install-recommends libcyaml1 libxxhash0 liblz4-1 libzstd1 \
        libexpat1 libjansson4 liblua5.1-0 libmicrohttpd12 libnettle8 libssl3 gnuplot-nox \
        libdw1 libhiredis0.14 libutf8proc2 libuv1 \
    && rm -rf /var/lib/apt/lists/*
COPY --from=build /dunlin/build/release/bin/dunlin-sim /usr/local/bin/
COPY --from=build /dunlin/build/release/lib/dunlin /usr/local/lib/dunlin
COPY scenarios /scenarios
ENTRYPOINT ["dunlin-sim"]

# Container image for the server. This file ships next to the binary in
# phonghop-server-linux-ARCH.tar.gz. In the unpacked directory, run:
#
#   docker build -t phonghop .
#   docker run -d --name phonghop --init --stop-timeout 60 --restart always --network host -v phonghop:/var/lib/phonghop phonghop
#   docker exec -it phonghop phonghop-server setup
#
# Clients discover the server by multicast DNS, which requires host networking.
# To convert Word, Excel and PowerPoint files, add LibreOffice with --build-arg OFFICE=yes.
# To search scanned documents, add Tesseract with --build-arg OCR=yes.
FROM debian:12-slim
ARG OFFICE=no
ARG OCR=no
RUN apt-get update \
    && apt-get install -y --no-install-recommends ca-certificates tzdata $([ "$OFFICE" = no ] || echo \
        libreoffice-writer-nogui libreoffice-calc-nogui libreoffice-impress-nogui bubblewrap faketime fonts-crosextra-carlito libheif-examples) \
        $([ "$OCR" = no ] || echo tesseract-ocr tesseract-ocr-vie bubblewrap) \
    && rm -rf /var/lib/apt/lists/* \
    && install -d -m 0700 -o 8443 -g 8443 /var/lib/phonghop
COPY phonghop-server /usr/bin/
USER 8443:8443
ENV PHONGHOP_DATA=/var/lib/phonghop PHONGHOP_FIRST_PAGE=true TZ=Asia/Ho_Chi_Minh
VOLUME /var/lib/phonghop
EXPOSE 8443/tcp 5353/udp
HEALTHCHECK --start-period=30s CMD ["phonghop-server", "health"]
ENTRYPOINT ["phonghop-server"]
CMD ["serve"]

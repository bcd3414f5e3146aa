# The VMs' image: Debian with systemd, sshd and a Docker Engine.
ARG BASE
FROM $BASE
RUN DEBIAN_FRONTEND=noninteractive apt-get install -qq --yes --no-download --no-install-recommends docker.io docker-cli

# Each VM imports the service's image when it boots, so that no registry is needed.
COPY web-image.service /etc/systemd/system/
RUN apt-get update -qq && apt-get install -qq --yes busybox-static \
 && mkdir -p /tmp/web/bin /tmp/web/www && cp /bin/busybox /tmp/web/bin && echo hello > /tmp/web/www/index.html \
 && tar -cf /opt/web.tar -C /tmp/web . && systemctl enable web-image

ARG RELEASE
RUN echo "$RELEASE" > /etc/release

# Like a cloud's VM, each one generates its own host key. Its engine writes to /proc/sys, which Docker covers read-only.
CMD ["sh", "-c", "ssh-keygen -A && umount /proc/sys && exec skep-host-init"]

services:
  web: { image: nginx, volumes: [{ type: volume, source: share, target: /srv, read_only: true, volume: { nocopy: true } }] }
volumes:
  share:
    driver: local
    driver_opts: { type: nfs, o: "addr=10.40.0.199,nolock,soft,rw", device: ":/docker/example" }

services:
  web:
    image: nginx
    networks:
      proxy:
      inner: { aliases: [www, intranet] }
networks:
  proxy: { external: true, name: proxy }
  inner:
    internal: true
    labels: { zone: inner }
    ipam: { config: [{ subnet: 10.90.0.0/24, gateway: 10.90.0.1 }] }
    driver_opts: { encrypted: "" }

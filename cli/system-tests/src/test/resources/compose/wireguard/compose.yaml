services:
  wireguard: { image: "lscr.io/linuxserver/wireguard:latest", cap_add: [NET_ADMIN, SYS_MODULE], environment: [PUID=1000, PGID=1000, SERVERPORT=51820], volumes: [config:/config, /lib/modules:/lib/modules], ports: [51820:51820/udp], sysctls: [net.ipv4.conf.all.src_valid_mark=1] }
volumes: { config: }

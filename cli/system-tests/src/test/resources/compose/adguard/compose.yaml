services:
  adguard:
    image: adguard/adguardhome:v0.107.54
    ports: ["53:53/tcp", "53:53/udp", "3000:3000/tcp"]
    volumes: [work:/opt/adguardhome/work, conf:/opt/adguardhome/conf]
    restart: unless-stopped
volumes: { work: null, conf: null }

services:
  mattermost:
    image: mattermost/mattermost-team-edition:${TAG:-10.2}
    read_only: false
    pids_limit: 200
    security_opt: [no-new-privileges:true]
    tmpfs: [/tmp]
    environment: [TZ, "MM_SQLSETTINGS_DRIVERNAME=postgres"]
    ports: ["8065:8065", "8443:8443/udp"]
  postgres: { image: postgres:13-alpine, read_only: true, tmpfs: [/tmp, /var/run/postgresql], pids_limit: 100, volumes: ["db:/var/lib/postgresql/data"] }
volumes: { db: }

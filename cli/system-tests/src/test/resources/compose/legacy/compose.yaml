version: '2.4'
services:
  app:
    image: tomcat:10
    mem_limit: 512m
    mem_reservation: 256m
    cpus: 1.5
    pids_limit: 200
    scale: 2
    container_name: app
    privileged: true
    network_mode: bridge
    devices: ["/dev/ttyUSB0:/dev/ttyUSB0"]
    security_opt: ["no-new-privileges:true"]
    shm_size: 64m

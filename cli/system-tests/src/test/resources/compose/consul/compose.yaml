services:
  consul:
    image: hashicorp/consul:1.20
    command: agent -server -retry-join tasks.consul -bootstrap-expect 3 -client 0.0.0.0 -bind '{{ GetInterfaceIP "eth0" }}'
    hostname: '{{.Node.Hostname}}'
    environment: ['CONSUL_LOCAL_CONFIG={"leave_on_terminate": true}']
    deploy: { replicas: 1, endpoint_mode: dnsrr, update_config: { parallelism: 1, delay: 60s } }
    networks: { consul: }
networks: { consul: { driver: overlay, driver_opts: { encrypted: "true" } } }

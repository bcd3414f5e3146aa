services:
  web:
    image: nginx
    hostname: "{{.Service.Name}}-{{.Task.Slot}}"
    environment: { NODE: "{{.Node.Hostname}}" }
    volumes: [{ type: volume, source: data, target: /data }]
    configs: [{ source: page, target: /page }]
volumes: { data: { name: "data-{{.Task.Slot}}" } }
configs: { page: { content: "{{ env \"NODE\" }}", template_driver: golang } }

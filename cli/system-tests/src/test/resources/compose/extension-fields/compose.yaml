x-logging: &logging { driver: fluentd, options: { fluentd-address: "localhost:24224", tag: "{{.Name}}" } }
services:
  web: { image: nginx, logging: *logging, x-note: kept out }
x-end: true

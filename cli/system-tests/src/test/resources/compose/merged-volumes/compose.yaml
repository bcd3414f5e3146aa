services:
  a: { image: alpine, volumes: ["one:/one"], labels: [x=1] }
volumes: { one: }

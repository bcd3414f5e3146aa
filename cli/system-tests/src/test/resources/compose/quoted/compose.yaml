services:
  a:
    image: "alpine"
    command: ['sh', '-c', "echo \"it's\" $$HOME"]
    entrypoint: "/bin/sh -c 'exec \"$$@\"' --"
    environment: ["JSON={\"a\": [1, 2]}", 'SINGLE=''x''', "MULTI=a\nb"]
    labels: { "traefik.http.routers.a.rule": "Host(`a.example`) && PathPrefix(`/b`)" }

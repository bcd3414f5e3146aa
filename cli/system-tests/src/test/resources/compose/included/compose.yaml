include:
  - infra/compose.yaml
  - path: [tools/compose.yaml, tools/more.yaml]
    project_directory: tools
    env_file: tools/tools.env
services:
  app:
    image: nginx:1.27
    networks: [infra]
    depends_on: [cache]
